// The step that checks a Vault before a move. It changes nothing there.
#pragma once

#include "../step.hpp"

namespace baokeeper::mover {

/// Besides the servers, the order has `manifest` (the OpenBaoCluster), `skip` (names of findings
/// that the person accepts) and `fileStorage` (it is migrated to Raft first). The answer is a
/// Verdict of judge.hpp.
StepResult check_vault(Tools& tools, json::object order);

}  // namespace baokeeper::mover
