// What a kubelet writes about one pod: its phase, conditions and container states, as Kubernetes
// spells them. Pure.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/base/render_report.hpp"
#include "baokeeper/kube/object.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace baokeeper::sim {

struct ContainerState {
  std::string waiting = "ContainerCreating";  // reason; "" while running
  std::string waiting_message;
  async::WallTime started_at{};
  bool started = false;
  bool ready = false;
  int restart_count = 0;
  std::string image;
  struct Termination {
    int exit_code = 0;
    std::string reason;  // "" = what the exit code says
    std::string message;
    async::WallTime started_at{};
    async::WallTime finished_at{};
  };
  std::optional<Termination> terminated;  // ended for good
  std::optional<Termination> last;        // of the run before
};

struct PodState {
  std::string phase = "Pending";
  std::string address;
  std::string node_address;
  async::WallTime start_time{};
  async::WallTime ready_since{};
  bool scheduled = true;
  std::string unschedulable;  // message while not scheduled
  bool initialized = false;
  bool waits_for_name = false;  // `baokeeper pod render` ended once and runs again
  RenderReport report;          // what `baokeeper pod render` leaves behind
  std::string isolation;        // what `baokeeper pod check-isolation` does; "" = it has not run
  /// Names and termination messages of further init containers that have ended well.
  std::vector<std::pair<std::string, std::string>> stages;
  ContainerState container;
};

/// The pod's status. `container` is its name.
kube::Object pod_status(const PodState& state, std::string_view container);

}  // namespace baokeeper::sim
