// Shows that a server can lead, before it starts. A standby that forwards reads loads no plugins,
// mounts or audit devices, so a setting or a version that fails at them would show only at an
// election, when the other servers have it too. The server is therefore first started once as a
// standby that does load them, where nobody reaches it. What fails there goes into the notes, and
// the operator then changes no other server.
#pragma once

#include "../countdown.hpp"
#include "../health_request.hpp"
#include "server_start.hpp"

#include "baokeeper/pod/supervisor.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace baokeeper::pod {

/// Makes the trial start, unless the server needs none, has no data, is the only voter, or has
/// passed one and has crashed since. False if the container was told to end meanwhile.
bool make_trial_start(const SupervisorOptions& options, const Signals& signals);

/// A server that joins without a vote has no data to try until it has joined. It is not Ready
/// until it has been started again for its trial. Any other that joins is only noted for the probe.
class TrialAfterJoin {
 public:
  /// Before the server starts.
  explicit TrialAfterJoin(const SupervisorOptions& options);

  bool is_awaited() const { return server_.has_value(); }
  /// Asks the server. True when it has the data and still has no vote; the wait is over then.
  bool is_due();

 private:
  void give_up();

  const SupervisorOptions& options_;
  std::optional<Target> server_;  // while a trial is awaited
  std::uint64_t index_ = 0;       // that it had applied at the last question
  int answers_ = 0;               // as a standby
};

}  // namespace baokeeper::pod
