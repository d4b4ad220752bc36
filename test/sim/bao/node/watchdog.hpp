// What the watchdog of `baokeeper pod run` makes of a simulated server whose disk, audit device or
// seal fails; test/live/health shows the same of the real one. Lifetime: a member of a PodWorker.
#pragma once

#include "sim/bao/fleet.hpp"

#include <optional>
#include <string>

namespace baokeeper::sim {

class Watchdog {
 public:
  /// Brings the reports up to date, and may kill the server. Gives when to look again.
  /// `may_kill`: spec.probes.hungLeader, as the pod sees it. `ending`: the server got SIGTERM.
  async::TimePoint look(Fleet& fleet, Server& server, bool may_kill, bool ending);

  /// The texts of the pod's annotations; "" where nothing is wrong.
  std::string not_serving;
  std::string seal_error;
  std::string leader_killed;  // with its time
  bool stays_ready = false;   // it fails a check, but leads and answers reads, or all fail
  async::TimePoint sits_out_until{};

 private:
  async::TimePoint look_at_seal(Fleet& fleet, const Server& server);

  bool has_seen_hang_ = false;
  std::optional<async::TimePoint> hangs_since_;
  std::optional<async::TimePoint> seal_fails_since_;
};

}  // namespace baokeeper::sim
