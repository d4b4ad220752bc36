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
constexpr std::chrono::milliseconds kTimeForApiServer{1000};
/// Controllers and kube-proxy need up to a minute longer than the API server to return.
constexpr std::chrono::minutes kTimeForServices{2};

bool is_recent(std::optional<std::chrono::milliseconds> age) {
  return age && *age < kTimeForServices;
}

bool can_services_change(const SupervisorOptions& options) {
  return !is_recent(ServerNotes(options.notes_directory).since_api_server_away()) &&
         api_server_answers(options.account, Countdown(kTimeForApiServer));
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
  if (!knows_own_pod() || !is_worth_own_restart(crash)) {
    return false;
  }
  const ServerNotes notes(options_.notes_directory);
  // A pod at rest makes no requests, so it may have missed an outage that has just ended.
  const bool has_just_led = is_recent(notes.since_leading());
  if (!has_just_led && can_services_change(options_)) {
    return false;
  }
  say(fmt::format(
      "the server has ended with exit code {}. It restarts in this container, because {}, and the "
      "kubelet would delay the restart",
      exit_code,
      has_just_led ? "the leader's Service may still lead here"
                   : "the API server is away or has only just returned"));
  kill_children();
  notes.note_restart(exit_code);
  return true;
}

}  // namespace baokeeper::pod
