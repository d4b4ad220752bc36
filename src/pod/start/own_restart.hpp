// A crashed server's restart inside its container. The kubelet delays a container's second restart
// within ten minutes, by up to five minutes. While the API server is away and for a moment after,
// no Service can leave that pod, so its clients would wait as long. At any other time only a server
// that has just led restarts so, because people and their alerts look for crashes in the pod's
// status.
#pragma once

#include "baokeeper/pod/supervisor.hpp"

#include <chrono>

namespace baokeeper::pod {

struct Crash {
  int exit_code = 0;
  bool is_first_container = false;  // of its pod
  std::chrono::milliseconds container_ran{};
  int short_runs = 0;  // in a row, with this one
};

/// Whether the kubelet would delay the next start, and that start may succeed. Pure.
bool is_worth_own_restart(const Crash& crash);

class OwnRestart {
 public:
  /// REQUIRES: this container has not started a server yet
  explicit OwnRestart(const SupervisorOptions& options);

  void server_starts();
  /// The server has ended unasked. True: its restart is noted, and what it has left is killed.
  bool follows(int exit_code);

 private:
  const SupervisorOptions& options_;
  bool is_first_container_;
  std::chrono::milliseconds container_began_;
  std::chrono::milliseconds server_began_{};
  int short_runs_ = 0;
};

}  // namespace baokeeper::pod
