#include "baokeeper/pod/supervisor.hpp"

#include "atomic_file.hpp"
#include "audit_files.hpp"
#include "countdown.hpp"
#include "data_volume.hpp"
#include "descriptor.hpp"
#include "labels/labeller.hpp"
#include "own_pod.hpp"
#include "reload_turn.hpp"
#include "server_watch.hpp"
#include "serving/server_files.hpp"
#include "serving/watchdog.hpp"
#include "start/first_hosts.hpp"
#include "start/own_restart.hpp"
#include "start/server_start.hpp"
#include "start/start_order.hpp"
#include "start/trial_start.hpp"
#include "start/volume_past.hpp"
#include "start_permission.hpp"
#include "watched_files.hpp"

#include "baokeeper/base/result.hpp"
#include "baokeeper/pod/survivor.hpp"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <iterator>
#include <optional>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/timerfd.h>
#include <sys/wait.h>

namespace baokeeper::pod {
namespace {

constexpr std::chrono::milliseconds kAskingTime{500};

constexpr int kUsage = 2;

std::string variable_or_empty(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

std::string pod_name() { return variable_or_empty("HOSTNAME"); }

Result<Done> set_umask() {
  const char* text = std::getenv("UMASK");
  if (text == nullptr || *text == '\0') {
    return Done{};
  }
  char* end = nullptr;
  const unsigned long mask = std::strtoul(text, &end, 8);
  if (*end != '\0' || mask > 0777) {
    return make_error(ErrorKind::Misconfigured,
                      "UMASK is \"" + std::string(text) + "\", which is no octal mask");
  }
  ::umask(static_cast<mode_t>(mask));
  return Done{};
}

/// True when process `pid` has a handler for `signal`: one without would die of it.
bool catches(pid_t pid, int signal) {
  const auto status = read_file("/proc/" + std::to_string(pid) + "/status");
  constexpr std::string_view kField = "\nSigCgt:";
  const auto at = status ? status->find(kField) : std::string::npos;
  if (at == std::string::npos) {
    return false;
  }
  const auto mask = std::strtoull(status->c_str() + at + kField.size(), nullptr, 16);
  return (mask >> (signal - 1) & 1) != 0;
}

constexpr std::chrono::seconds kBetweenGlances{1};
constexpr std::chrono::milliseconds kBetweenJoinQuestions{250};

/// Only a standby that answers reads has caches that a snapshot from the leader makes stale.
std::string database_to_watch(const SupervisorOptions& options) {
  const auto config = read_file(config_file_of(options.command));
  return config && read_watched_config(*config).forwards_reads ? "" : options.data_directory;
}

class Supervisor {
 public:
  Supervisor(const SupervisorOptions& options, const Signals& signals)
      : options_(options),
        signals_(signals),
        files_(options.watch_files),
        volume_(options.data_directory, options.account),
        watch_(options.notes_directory, database_to_watch(options)),
        trial_(options) {}

  int run();
  /// The server has joined, and was ended for its trial start.
  bool starts_again() const { return ended_for_trial_ && !told_to_end_; }
  bool has_crashed() const { return !told_to_end_ && !ended_for_trial_ && !restarts_; }
  /// The next one needs its port.
  void end_watchdog() const;

 private:
  bool start();
  void forward();
  void hand_on(int signal) const;
  bool serves_on(int signal);
  void end_now();
  void finish();
  void keep_address() const;
  void restart_if_asked();
  void stop_if_overwritten();
  bool reap();
  bool awaits_validity();
  bool is_its_turn();
  void settle();
  void tell_of_change();

  const SupervisorOptions& options_;
  const Signals& signals_;
  WatchedFiles files_;
  DataVolume volume_;
  ServerWatch watch_;
  TrialAfterJoin trial_;
  Labeller labeller_;
  Descriptor timer_;
  pid_t server_ = 0;
  pid_t watchdog_ = 0;
  int exit_code_ = kNotRunnable;
  bool restarts_ = false;
  bool is_marked_ = false;  // the volume as in use, which a new one is only once it has data
  bool told_to_end_ = false;
  bool ended_for_trial_ = false;
  bool looked_ = false;  // at the version, since a change was seen
  bool told_of_early_certificate_ = false;
  Departure departure_;
  std::optional<Countdown> turn_;
  std::optional<Countdown> leaving_;  // the pod is deleted, and clients may still come
};

bool Supervisor::start() {
  timer_ = Descriptor(::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK));
  const timespec period{static_cast<time_t>(options_.check_seconds), 0};
  const itimerspec every{period, period};
  if (!files_.empty() || volume_.exists()) {
    ::timerfd_settime(timer_.get(), 0, &every, nullptr);
  }
  server_ = start_server(options_.command, signals_, watch_, options_.message_file);
  if (server_ < 0) {
    return false;
  }
  watchdog_ = start_watchdog(options_, server_);
  labeller_.start(options_);
  return true;
}

void Supervisor::hand_on(int signal) const {
  ::kill(server_, signal);
  labeller_.wake(RoleHint::MayChange);
  if (watchdog_ > 0 && (signal == SIGTERM || signal == SIGINT)) {
    ::kill(watchdog_, SIGTERM);
  }
}

void Supervisor::forward() {
  while (const int signal = signals_.next()) {
    told_to_end_ = told_to_end_ || signal == SIGTERM || signal == SIGINT;
    if (!serves_on(signal)) {
      hand_on(signal);
    }
  }
}

/// Nodes learn within about a second that a deleted pod takes no clients any more. A server that
/// ended before would let those wait until their connection times out. And a leader that ended in
/// that second would leave Service <c>-active empty for another two. That holds for a leader that
/// gets a new image, too, because the server before it has just become Ready.
bool Supervisor::serves_on(int signal) {
  if (signal != SIGTERM || leaving_ || !knows_own_pod()) {
    return false;
  }
  departure_ = read_departure(options_.account, Countdown(kAskingTime));
  if (!departure_.is_deleted && !departure_.is_active) {
    return false;
  }
  leaving_.emplace(options_.leaving_time);
  return true;
}

void Supervisor::end_now() {
  leaving_.reset();
  hand_on(SIGTERM);
}

/// The next server of this pod may be of another image, unless this one has only crashed.
void Supervisor::finish() {
  watch_.finish();
  const auto config = read_file(config_file_of(options_.command));
  watch_.leave_message(exit_code_, config && config->contains("\ninitialize "));
  if (told_to_end_ || ended_for_trial_) {
    watch_.notes().forget_trial();
  }
  if (told_to_end_ && exit_code_ == 0) {
    mark_clean_stop(options_.data_directory);
  }
  if (departure_.is_deleted && departure_.is_active) {
    keep_address();
  }
}

/// Nodes send the clients of Service <c>-active here for up to a second after the hand-over. A pod
/// that is still there refuses them, so they try again at once. One that is gone lets them wait.
void Supervisor::keep_address() const {
  const Countdown time(options_.leaving_time);
  while (time.wait(signals_.descriptor(), POLLIN) && signals_.next() == 0) {
  }
}

void Supervisor::end_watchdog() const {
  if (watchdog_ > 0) {
    ::kill(watchdog_, SIGKILL);
    ::waitpid(watchdog_, nullptr, 0);
  }
}

/// The pod stays, and with it the address. A leader would call that of a deleted pod for ten
/// seconds.
void Supervisor::restart_if_asked() {
  if (!restarts_ && watch_.notes().is_asked_to_restart(options_.account, Countdown(kAskingTime))) {
    restarts_ = true;
    say("the server restarts, because it has old data in its cache");
    hand_on(SIGTERM);
  }
}

/// Clients would get its data as soon as it leads. The next container does not start it again.
void Supervisor::stop_if_overwritten() {
  if (!restarts_ && volume_.is_overwritten() &&
      stops_when_overwritten(options_.data_directory, pod_name())) {
    restarts_ = true;
    say("the server is stopped, because its data differs from that of the other servers");
    hand_on(SIGTERM);
  }
}

/// Collects every child that has ended. True when the server is one of them.
bool Supervisor::reap() {
  bool ended = false;
  int status = 0;
  for (pid_t pid = 0; (pid = ::waitpid(-1, &status, WNOHANG)) > 0;) {
    if (pid == server_) {
      ended = true;
      exit_code_ = WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
    }
    watchdog_ = pid == watchdog_ ? 0 : watchdog_;
    labeller_.ended(pid);
    volume_.ended(pid, status);
  }
  return ended;
}

/// Every client would refuse a certificate from an issuer whose clock is ahead.
bool Supervisor::awaits_validity() {
  const bool is_early = std::ranges::any_of(options_.watch_files, is_early_certificate);
  if (is_early && !told_of_early_certificate_) {
    say("the new certificate is not valid yet by this node's clock, so the server keeps the old "
        "one");
  }
  told_of_early_certificate_ = is_early;
  return is_early;
}

/// Where SIGHUP may end the server, the others get the time to come back first.
bool Supervisor::is_its_turn() {
  if (!looked_) {
    looked_ = true;
    const unsigned before = ordinal_of(pod_name());
    if (before > 0 && may_die_of_reload(version_of(options_.command[0]))) {
      turn_.emplace(std::chrono::seconds{before * options_.turn_seconds});
      say("a watched file has changed; this version may end at SIGHUP, so the server waits for its "
          "turn");
    }
  }
  return !turn_ || turn_->over();
}

/// No change is waiting.
void Supervisor::settle() {
  looked_ = false;
  turn_.reset();
}

void Supervisor::tell_of_change() {
  auto digest = files_.changed();
  if (!digest) {
    settle();
    return;
  }
  if (awaits_validity() || !is_its_turn()) {
    return;  // the next comparison looks again
  }
  // A server that has not set its handler yet reads the new content anyway, but SIGHUP would end
  // it: it is told at the next comparison.
  if (digest && catches(server_, SIGHUP)) {
    files_.accept(std::move(*digest));
    settle();
    ::kill(server_, SIGHUP);
    say("a watched file has changed; the server was told by SIGHUP");
  }
}

int Supervisor::run() {
  if (!start()) {
    return exit_code_;
  }
  Countdown glance(kBetweenGlances);
  Countdown question(kBetweenJoinQuestions);
  for (;;) {
    forward();
    if (reap()) {
      finish();
      return exit_code_;
    }
    pollfd waiting[] = {{signals_.descriptor(), POLLIN, 0},
                        {timer_.get(), POLLIN, 0},
                        {files_.descriptor(), POLLIN, 0},
                        {leaving_ ? leaving_->descriptor() : -1, POLLIN, 0},
                        watch_.log_events(),
                        watch_.database_events(),
                        {glance.descriptor(), POLLIN, 0},
                        {trial_.is_awaited() ? question.descriptor() : -1, POLLIN, 0}};
    if (::poll(waiting, std::size(waiting), -1) < 0 && errno != EINTR) {
      say(system_error("cannot wait").message);
    }
    watch_.work();
    labeller_.wake(watch_.take_role_hint());
    if (glance.over()) {
      volume_.glance();
      is_marked_ = is_marked_ || mark_in_use(options_.data_directory, options_.account);
      stop_if_overwritten();
      restart_if_asked();
      glance = Countdown(kBetweenGlances);
    }
    if (trial_.is_awaited() && question.over()) {
      ended_for_trial_ = trial_.is_due();
      if (ended_for_trial_) {
        hand_on(SIGTERM);
      }
      question = Countdown(kBetweenJoinQuestions);
    }
    if (waiting[3].revents != 0) {
      end_now();
    }
    if ((waiting[1].revents | waiting[2].revents) != 0) {
      std::uint64_t expirations = 0;
      [[maybe_unused]] const auto count = ::read(timer_.get(), &expirations, sizeof expirations);
      files_.drain();
      tell_of_change();
      if (waiting[1].revents != 0) {
        volume_.look();
        repair_audit_directories(audit_files_in_environment());
      }
    }
  }
}

/// All that a server waits for. A TERM ends the container meanwhile.
void prepare_start(const SupervisorOptions& options) {
  const EndAtTerm ends;
  const std::string name = pod_name();
  const std::string space = variable_or_empty("BAO_K8S_NAMESPACE");
  await_turn(options.members, options.data_directory, name);
  const auto renamed = rename_moved_voter(options.data_directory, name, space);
  if (!renamed || *renamed) {
    say(renamed ? "the data comes from another namespace, so Raft gets this server's new address"
                : renamed.error().message);
  }
  await_start(options, name, space);
  sit_out_election(options);
  fill_first_hosts(options, name);
  make_audit_files(audit_files_in_environment());
}

}  // namespace

int supervise(const SupervisorOptions& options) {
  if (options.command.empty()) {
    say("a command is missing");
    return kUsage;
  }
  const auto masked = set_umask();
  if (!masked) {
    say(masked.error().message);
    return kUsage;
  }
  OwnRestart restart(options);
  prepare_start(options);
  const Signals signals;
  // Orphans come to us even where we are not process 1 (shareProcessNamespace).
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  while (make_trial_start(options, signals)) {
    Supervisor supervisor(options, signals);
    restart.server_starts();
    const int exit_code = supervisor.run();
    if (!supervisor.starts_again() && !(supervisor.has_crashed() && restart.follows(exit_code))) {
      return exit_code;
    }
    supervisor.end_watchdog();
    if (supervisor.has_crashed()) {
      prepare_start(options);
    }
  }
  return 0;
}

}  // namespace baokeeper::pod
