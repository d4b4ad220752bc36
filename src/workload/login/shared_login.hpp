// One login for the steps that read OpenBao at a resync: mounts, logins and votes. A JWT login is a
// Raft write and a request to Kubernetes, and so these steps read only if the leader's index has
// moved. The login and its revocation move it too, which must not make the next resync read again.
// Lifetime: the token is revoked by step_end_shared_login, unless a step asked to keep it.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Logs in at most once in a pass; a failure is repeated to later callers. `index` is the leader's
/// applied index, as the caller read it before.
async::Task<Result<servers::OperatorLogin>> shared_login(Pass& pass,
                                                         bao::Endpoint leader,
                                                         std::uint64_t index);

/// Within five minutes of any write, OpenBao stores its count of encryptions in the keyring. After
/// the operator's own login that is no news either. Call it before `index` is compared.
void skip_keyring_write(Pass& pass, std::uint64_t index);

}  // namespace baokeeper::workload
