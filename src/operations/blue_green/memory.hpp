// What the loop of one cluster's blue-green upgrade keeps between its turns: what that of a rolling
// one keeps, and whether its Jobs were asked for. Losing it costs a login and a commit, a minute
// where a Job is to be stopped, and an answer to whether the hook ran; whatever must survive is in
// status. Lifetime: owned by the loop, one a cluster. Reactor thread only.
#pragma once

#include "../upgrade/memory.hpp"
#include "observation.hpp"

#include <optional>
#include <string>

namespace baokeeper::operations::blue_green {

/// `created` has the names of executor, hook and snapshot Jobs; `commits` those of both colours;
/// `difference` is not used.
struct Memory : upgrade::Memory {
  /// Name of the hook's Job from the moment its receipt was stored as Committed by this process
  /// (the answer was there) to the moment before its creation is sent; "" otherwise. Whoever sends
  /// it clears this first, and sets it again only where the Job certainly was not made.
  std::string hook_unsent;
  /// The same of the executor Job whose attempt this process has begun.
  std::string job_unsent;
  /// How the action ended that the operator ran itself, in the place of the Job of this name.
  std::optional<JobView> own_action;
  /// Whether twice the servers fit, as it was asked last for the operation `room_of`; good until.
  std::optional<RoomView> room;
  std::string room_of;
  async::TimePoint room_until{};
};

}  // namespace baokeeper::operations::blue_green
