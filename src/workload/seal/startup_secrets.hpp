// Secrets that a server reads once, when it starts: the seal's credentials, an earlier key of the
// static seal, and the CA of an ACME directory. A change of their data reaches no running server,
// and the operator restarts none for it. It records in status when the data changed, and reports
// the servers that are older until a person has restarted them.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Name and digest of `secret`, and when its data was last written, as far as its metadata says.
/// Pure. Nobody can test a guess of a short value, such as a PIN, against the digest without being
/// able to read the Secret.
status::StartupSecret describe_startup_secret(const kube::Object& secret);

/// Records a Secret that was just read and that servers could start with.
void note_startup_secret(Pass& pass, status::StartupSecret found);

}  // namespace baokeeper::workload
