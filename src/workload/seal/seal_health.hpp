// Whether the servers that run can still use their seal. Pods report it; for those of earlier
// releases, and before each restart, the operator has the leader encrypt something itself.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Whether the server of `pod` runs, and would not come back from a restart now.
async::Task<bool> restart_waits_for_seal(Pass& pass, PodView pod);

/// At the end of a pass: records how the servers reach their seal, once all of them do it that way.
void note_seal_access(Pass& pass);
/// The same of the seal's plugin, which an upgrade to a version without the built-in seal waits
/// for.
void note_seal_plugin(Pass& pass);

}  // namespace baokeeper::workload
