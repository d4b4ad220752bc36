#include "own_restart.hpp"

#include "../hold.hpp"
#include "../own_pod.hpp"
#include "../server_notes.hpp"
#include "server_start.hpp"

#include <fmt/format.h>

#include <fstream>

namespace baokeeper::pod {
namespace {

/// After such a run the kubelet forgets a container's earlier crashes.
constexpr std::chrono::minutes kKubeletRemembers{10};
constexpr std::chrono::seconds kShortRun{3};
constexpr int kMostShortRuns = 5;
/// OpenBao's exit code when it refuses its configuration or its seal.
constexpr int kGaveUp = 1;
constexpr std::chrono::seconds kTimeForApiServer{1};
/// Controllers and kube-proxy need up to a minute longer than the API server to return.
constexpr std::chrono::minutes kTimeForServices{2};

bool can_services_change(const SupervisorOptions& options) {
  const auto away = ServerNotes(options.notes_directory).since_api_server_away();
  return (!away || *away >= kTimeForServices) &&
         api_server_answers(options.account, Countdown(kTimeForApiServer));
}

bool has_active_label(const SupervisorOptions& options) {
  return read_departure(options.account, Countdown(kTimeForApiServer)).is_active;
}

/// Plugins outlive their server, and are then ours. Nobody waits for them, because their disk may
/// hang.
void kill_children() {
  std::ifstream children("/proc/thread-self/children");
  for (pid_t child = 0; children >> child;) {
    ::kill(child, SIGKILL);
  }
}

}  // namespace

bool is_worth_own_restart(const Crash& crash) {
  return !crash.is_first_container && crash.container_ran < kKubeletRemembers &&
         crash.exit_code != kGaveUp && crash.short_runs <= kMostShortRuns;
}

OwnRestart::OwnRestart(const SupervisorOptions& options)
    : options_(options),
      is_first_container_(options.notes_directory.empty() ||
                          !ServerNotes(options.notes_directory).has_started()),
      container_began_(uptime()) {}

void OwnRestart::server_starts() { server_began_ = uptime(); }

bool OwnRestart::follows(int exit_code) {
  short_runs_ = uptime() - server_began_ < kShortRun ? short_runs_ + 1 : 0;
  const Crash crash{exit_code, is_first_container_, uptime() - container_began_, short_runs_};
  if (!is_worth_own_restart(crash) || !knows_own_pod()) {
    return false;
  }
  const bool is_outage = !can_services_change(options_);
  // A pod at rest makes no requests, so it may have missed an outage that has just ended.
  if (!is_outage && (has_restarted_ || !has_active_label(options_))) {
    return false;
  }
  has_restarted_ = true;
  say(fmt::format(
      "the server has ended with exit code {}. It restarts in this container, because {}, and the "
      "kubelet would delay the restart",
      exit_code,
      is_outage ? "the API server is away or has only just returned" : "it was the leader"));
  kill_children();
  ServerNotes(options_.notes_directory).note_restart(exit_code);
  return true;
}

}  // namespace baokeeper::pod
