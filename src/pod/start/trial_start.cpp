#include "trial_start.hpp"

#include "../atomic_file.hpp"
#include "../server_notes.hpp"
#include "../serving/measurements.hpp"
#include "trial_config.hpp"

#include "baokeeper/base/json.hpp"
#include "baokeeper/base/version.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <sys/wait.h>
#include <utility>

namespace baokeeper::pod {
namespace {

/// A fifth of the time that a server has to start, by default.
constexpr std::chrono::seconds kLongestTrial{60};
/// A server that is still sealed then has a problem that its real start shows, too.
constexpr std::chrono::seconds kTimeToUnseal{10};
constexpr std::chrono::milliseconds kBetweenTrialQuestions{20};
constexpr std::chrono::milliseconds kTimeToAnswer{500};
/// A server that applies fewer entries between two questions has caught up.
constexpr std::uint64_t kEntriesAtRest = 1000;
/// So does one that never applies fewer, because its cluster is busy.
constexpr int kMostAnswers = 20;

std::string config_of(const SupervisorOptions& options) {
  const auto config = read_file(config_file_of(options.command));
  return config && !options.notes_directory.empty() ? *config : std::string();
}

bool is_own(const Member& member) {
  const char* name = std::getenv("HOSTNAME");
  return name != nullptr && member.name == name;
}

/// A recovery has left peers.json, and makes the server the only voter.
bool would_be_standby(const std::string& data_directory) {
  std::error_code error;
  return !std::filesystem::exists(data_directory + "/raft/peers.json", error) &&
         std::ranges::any_of(members_in(data_directory),
                             [](const Member& member) { return member.votes && !is_own(member); });
}

/// The command for the trial; empty where its configuration could not be written.
std::vector<std::string> trial_command(const SupervisorOptions& options, std::string_view config) {
  const std::string own = config_file_of(options.command);
  const std::string path = own + ".trial.hcl";
  auto file = AtomicFile::create(path, 0600);
  if (!file || !file->write(trial_config(config)) || !file->commit()) {
    return {};
  }
  std::vector<std::string> command = options.command;
  std::ranges::replace(command, "-config=" + own, "-config=" + path);
  return command;
}

/// Whether the server has shown all that it will. `sealed` runs from its first answer.
bool has_shown_enough(std::optional<Countdown>& sealed) {
  const Target server{.tls = false, .host = "127.0.0.1", .port = kTrialPort};
  const auto health = get_text(server, "/v1/sys/health", Countdown(kTimeToAnswer));
  if (!health) {
    return false;
  }
  if (status_of(*health) == 503) {
    return (sealed ? *sealed : sealed.emplace(kTimeToUnseal)).over();
  }
  // Standbys of earlier versions do not tell about their setup.
  const auto version = parse_version(json_members::text_at(body_of(*health), {"version"}));
  return status_of(*health) != 429 ||
         (version && std::pair(version->major, version->minor) < std::pair(2U, 6U)) ||
         has_completed_setup(server, Countdown(kTimeToAnswer));
}

/// Waits until the trial is over. False if the container was told to end.
bool await_trial(pid_t server, const Signals& signals, ServerWatch& watch) {
  const Countdown time(kLongestTrial);
  std::optional<Countdown> sealed;
  while (!time.over() && watch.notes().setup_error().empty()) {
    const Countdown pause(kBetweenTrialQuestions);
    while (pause.wait(watch.log_events().fd, watch.log_events().events) && !pause.over()) {
      watch.work();
    }
    while (const int signal = signals.next()) {
      if (signal == SIGTERM || signal == SIGINT || signal == SIGQUIT) {
        return false;
      }
    }
    siginfo_t ended{};
    ::waitid(P_PID, server, &ended, WEXITED | WNOHANG | WNOWAIT);
    if (ended.si_pid != 0 || has_shown_enough(sealed)) {
      break;
    }
  }
  return true;
}

}  // namespace

bool make_trial_start(const SupervisorOptions& options, const Signals& signals) {
  const ServerNotes notes(options.notes_directory);
  const std::string config = config_of(options);
  if (!needs_trial(config) || notes.has_passed_trial()) {
    return true;
  }
  const auto command = would_be_standby(options.data_directory) ? trial_command(options, config)
                                                                : std::vector<std::string>();
  if (command.empty()) {
    notes.note_trial("");  // so that it is not held up after a crash
    return true;
  }
  say("a trial start, which nobody can reach, shows whether this server can lead");
  ServerWatch watch(options.notes_directory + "-of-trial", {});
  const pid_t server = start_server(command, signals, watch, {}, true);
  if (server < 0) {
    return true;
  }
  const bool goes_on = await_trial(server, signals, watch);
  const std::string error = watch.notes().setup_error();
  // It has written nothing, and would take half a second to end by itself.
  ::kill(-server, SIGKILL);
  ::waitpid(server, nullptr, 0);
  watch.finish();
  if (goes_on) {
    notes.note_trial(error);
    say(error.empty() ? "the trial start is over" : "the trial start has failed: " + error);
  }
  return goes_on;
}

TrialAfterJoin::TrialAfterJoin(const SupervisorOptions& options) : options_(options) {
  const std::string config = config_of(options);
  const ServerNotes notes(options.notes_directory);
  if (needs_trial(config) && members_in(options.data_directory).empty()) {
    if (!joins_without_vote(config)) {
      notes.note_joining(true);
    } else if (!notes.awaits_trial()) {
      // One that awaits it already has had its chance, and is not restarted again and again.
      server_ = read_watched_config(config).server;
    }
  }
  notes.note_trial_awaited(is_awaited());
}

void TrialAfterJoin::give_up() {
  server_.reset();
  ServerNotes(options_.notes_directory).note_trial_awaited(false);
}

bool TrialAfterJoin::is_due() {
  if (!server_) {
    return false;
  }
  const auto health = get_status(*server_, "/v1/sys/health", Countdown(kTimeToAnswer));
  if (!health || *health == 501 || *health == 503) {
    return false;
  }
  // It leads, or people have unsealed it, and they would have to do that again.
  if (*health != 429) {
    give_up();
    return false;
  }
  const auto leader = get_text(*server_, "/v1/sys/leader", Countdown(kTimeToAnswer));
  const auto index = static_cast<std::uint64_t>(
      json_members::number_at(body_of(leader ? *leader : ""), {"raft_applied_index"}));
  const std::uint64_t before = std::exchange(index_, index);
  if ((before == 0 || index - before >= kEntriesAtRest) && ++answers_ < kMostAnswers) {
    return false;
  }
  // The quorum may depend on a voter.
  if (std::ranges::any_of(members_in(options_.data_directory),
                          [](const Member& member) { return member.votes && is_own(member); })) {
    give_up();
    return false;
  }
  server_.reset();
  return true;
}

}  // namespace baokeeper::pod
