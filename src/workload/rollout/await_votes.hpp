// Holds a restart back until every server has its vote. Before that, a restart can take the quorum
// away, and a leader that steps down has no successor. A new server gets its vote some seconds
// after it follows, and a restore or a person can take it away at any time, so the votes are read
// before each restart.
#pragma once

#include "../pass.hpp"

#include <optional>
#include <string>

namespace baokeeper::workload {

/// Why `next` may not restart yet, as a sentence; "" if it may. Votes that do not come, or cannot
/// be read, only delay a restart, because it may be what cures them. It waits without a timeout for
/// a vote that only a person can give. Call it in every pass of a rollout, to keep its timers.
async::Task<std::string> await_votes(Pass& pass, std::optional<PodView> next);

}  // namespace baokeeper::workload
