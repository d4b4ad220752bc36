// Asks the leader to hand over to another server, before it is restarted or removed.
#pragma once

#include "../pass.hpp"

#include "baokeeper/base/reason.hpp"

#include <string>

namespace baokeeper::workload {

enum class HandOver {
  Asked,    // another server leads within a second, or this one leads on: look again
  NotNow,   // a server that gave leadership up sits out ten seconds, or did not answer the login
  Refused,  // the operator cannot log in, or lacks the right
};

/// `reason`: for the audit log.
async::Task<HandOver> step_down(Pass& pass, PodView leader, Reason reason);

/// False during the pause after the last step-down. The cluster is then requeued for its end.
bool is_step_down_due(Pass& pass);

/// The request alone, for a caller with checks of its own. No other one follows within `pause`.
async::Task<Result<Done>> send_step_down(
    Pass& pass, PodView leader, bao::Token token, Reason reason, async::Duration pause);

}  // namespace baokeeper::workload
