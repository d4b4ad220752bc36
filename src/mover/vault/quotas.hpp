// Turns Vault's clients away with rate limit quotas. Unlike a change of Services or network
// policies, that also stops clients whose connections are open, wherever Vault runs. It is not
// tight: each address gets one request through. So it only makes the index stand still, and the
// index is the proof.
#pragma once

#include "../step.hpp"

namespace baokeeper::mover {

/// `quotas`: as read_quotas() gave them.
async::Task<Result<Done>> turn_clients_away(Server leader, json::object quotas);
async::Task<Result<Done>> let_clients_in(Server leader, json::object quotas);

}  // namespace baokeeper::mover
