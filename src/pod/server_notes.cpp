#include "server_notes.hpp"

#include "atomic_file.hpp"
#include "own_pod.hpp"

#include "baokeeper/base/server_report.hpp"

#include <boost/json.hpp>

#include <charconv>
#include <ctime>
#include <sys/stat.h>
#include <unistd.h>

namespace baokeeper::pod {
namespace {

constexpr std::string_view kStandbyErrorNote = "standby-error";
constexpr std::string_view kLeaderErrorNote = "leader-error";
constexpr std::string_view kTrialNote = "trial";  // with its error, if it has failed
constexpr std::string_view kTrialAwaitedNote = "trial-awaited";
constexpr std::string_view kJoiningNote = "joining";
constexpr std::string_view kSnapshotNote = "snapshot";
constexpr std::string_view kStaleNote = "stale";  // it was a standby after that snapshot
constexpr std::string_view kNotServingNote = "not-serving";
constexpr std::string_view kStaysNote = "stays";
constexpr std::string_view kSilentPeersNote = "silent-peers";
constexpr std::string_view kSealErrorNote = "seal-error";
constexpr std::string_view kSealWarningNote = "seal-warning";
constexpr std::string_view kKilledNote = "killed";
constexpr std::string_view kAnyKilledNote = "any-killed";
constexpr std::string_view kWaitingNote = "waiting";
constexpr std::string_view kStartedNote = "started";
constexpr std::string_view kRestartNote = "restart";
constexpr std::string_view kLeadingNote = "leading";  // without a text once that is over
constexpr std::string_view kApiServerAwayNote = "api-server-away";
constexpr std::string_view kReportedNote = "reported";

/// After that the fault may be the leader's, and the usual checks tell whose it is.
constexpr std::chrono::minutes kTimeToReachLeader{2};
/// With the minute that the liveness probe needs to fail, this is the default time to start.
constexpr std::chrono::minutes kTimeToRestart{4};
/// A standby of 2.7 repeats a failed setup, and an error that is over by then is not reported.
constexpr std::chrono::seconds kTimeToRetry{5};
/// A server repeats a failed test of its seal every minute, and at most log levels says nothing
/// when it passes.
constexpr std::chrono::seconds kSealWarningLasts{130};
/// A server that nobody can spare does not ask for ever. The operator then deletes its pod.
constexpr std::chrono::minutes kAwaitsRestart{5};
/// What the kubelet leaves a probe after its own timeout.
constexpr std::chrono::milliseconds kReportingTime{900};

}  // namespace

bool has_completed_setup(const Target& server, const Countdown& time) {
  Request request;
  request.path = "/v1/sys/host-info";
  request.headers = "X-Vault-Namespace: " + std::string(kUnknownNamespace) + "\r\n";
  const auto status = get_status(server, request, time);
  return status && *status == 404;
}

std::chrono::system_clock::time_point time_of_day() {
  timespec now{};
  ::clock_gettime(CLOCK_REALTIME, &now);
  return std::chrono::system_clock::time_point{std::chrono::seconds{now.tv_sec}} +
         std::chrono::microseconds{now.tv_nsec / 1000};
}

std::optional<ServerNotes::Note> ServerNotes::read(std::string_view name) const {
  if (directory_.empty()) {
    return std::nullopt;
  }
  const auto content = read_file(directory_ + "/" + std::string(name));
  const auto blank = content ? content->find(' ') : std::string::npos;
  if (blank == std::string::npos) {
    return std::nullopt;
  }
  std::chrono::system_clock::rep ticks = 0;
  std::from_chars(content->data(), content->data() + blank, ticks);
  return Note{std::chrono::system_clock::time_point{std::chrono::system_clock::duration{ticks}},
              content->substr(blank + 1)};
}

void ServerNotes::write(std::string_view name, std::string_view text) const {
  if (directory_.empty()) {
    return;
  }
  ::mkdir(directory_.c_str(), 0700);
  auto file = AtomicFile::create(directory_ + "/" + std::string(name), 0600);
  const auto ticks = time_of_day().time_since_epoch().count();
  if (file && file->write(std::to_string(ticks) + " " + std::string(text))) {
    [[maybe_unused]] const auto committed = file->commit();
  }
}

void ServerNotes::remove(std::string_view name) const {
  if (!directory_.empty()) {
    ::unlink((directory_ + "/" + std::string(name)).c_str());
  }
}

void ServerNotes::begin() const {
  for (const auto name : {kStandbyErrorNote,
                          kLeaderErrorNote,
                          kSnapshotNote,
                          kStaleNote,
                          kNotServingNote,
                          kSilentPeersNote,
                          kWaitingNote,
                          kSealErrorNote,
                          kSealWarningNote}) {
    remove(name);
  }
  if (!read(kLeadingNote).value_or(Note{}).text.empty()) {
    note_leading(false);
  }
  // The operator ignores a report from before this start, so the same text has to be sent again.
  if (const auto reported = read(kReportedNote); reported && !reported->text.empty()) {
    write(kReportedNote, "of an earlier container");
  }
}

void ServerNotes::note(const SetupEvent& event) const {
  if (event.kind == SetupEvent::Kind::Started) {
    if (const auto installed = snapshot(); installed && *installed < event.at) {
      remove(kSnapshotNote);
      remove(kStaleNote);
    }
    return;
  }
  if (event.kind == SetupEvent::Kind::SealFailed) {
    write(kSealWarningNote, "");
    return;
  }
  // The first error stays: the next may differ in a port number, and would be another report.
  const auto name =
      event.kind == SetupEvent::Kind::FailedAsLeader ? kLeaderErrorNote : kStandbyErrorNote;
  if (!read(name)) {
    write(name, event.error);
  }
}

void ServerNotes::note_waiting(bool waits) const {
  write_or_remove(kWaitingNote, waits ? "yes" : "");
}

bool ServerNotes::is_waiting() const { return read(kWaitingNote).has_value(); }

void ServerNotes::note_started() const { write(kStartedNote, ""); }

bool ServerNotes::has_started() const { return directory_.empty() || read(kStartedNote); }

void ServerNotes::note_trial(std::string_view error) const { write(kTrialNote, error); }

void ServerNotes::forget_trial() const { remove(kTrialNote); }

bool ServerNotes::has_passed_trial() const { return read(kTrialNote) && trial_error().empty(); }

std::string ServerNotes::trial_error() const { return read(kTrialNote).value_or(Note{}).text; }

void ServerNotes::note_trial_awaited(bool awaited) const {
  write_or_remove(kTrialAwaitedNote, awaited ? "yes" : "");
}

bool ServerNotes::awaits_trial() const { return read(kTrialAwaitedNote).has_value(); }

void ServerNotes::note_joining(bool joins) const {
  write_or_remove(kJoiningNote, joins ? "yes" : "");
}

bool ServerNotes::is_joining() const {
  const auto age = age_of(kJoiningNote);
  return age && *age < kTimeToReachLeader;
}

void ServerNotes::note_snapshot() const { write(kSnapshotNote, ""); }

void ServerNotes::write_or_remove(std::string_view name, std::string_view text) const {
  if (text.empty()) {
    remove(name);
  } else {
    write(name, text);
  }
}

void ServerNotes::note_not_serving(std::string_view cause, bool stays) const {
  if (!cause.empty()) {
    write_or_remove(kStaysNote, stays ? cause : "");
  }
  write_or_remove(kNotServingNote, cause);
}

void ServerNotes::note_silent_peers(std::string_view names) const {
  write_or_remove(kSilentPeersNote, names);
}

bool ServerNotes::stays_in_services() const { return read(kStaysNote).has_value(); }

bool ServerNotes::is_stale() const { return read(kStaleNote) && snapshot(); }

void ServerNotes::note_seal_error(std::string_view error) const {
  write_or_remove(kSealErrorNote, error);
}

void ServerNotes::note_leader_killed(std::string_view cause) const {
  write(kKilledNote, cause);
  write(kAnyKilledNote, "");
}

void ServerNotes::note_other_leader_killed() const { write(kAnyKilledNote, ""); }

void ServerNotes::note_restart(int exit_code) const {
  const int before = restarts_in(read(kRestartNote).value_or(Note{}).text);
  write(kRestartNote, restarts_text(before + 1, exit_code));
}

void ServerNotes::note_api_server_away() const { write(kApiServerAwayNote, ""); }

std::optional<std::chrono::milliseconds> ServerNotes::since_api_server_away() const {
  return age_of(kApiServerAwayNote);
}

void ServerNotes::note_leading(bool leads) const { write(kLeadingNote, leads ? "yes" : ""); }

std::optional<std::chrono::milliseconds> ServerNotes::since_leading() const {
  const bool leads = !read(kLeadingNote).value_or(Note{}).text.empty();
  return leads ? std::chrono::milliseconds{} : age_of(kLeadingNote);
}

bool ServerNotes::has_just_restarted() const {
  const auto age = age_of(kRestartNote);
  return age && *age < kTimeToRestart;
}

bool ServerNotes::is_asked_to_restart(const std::string& account, const Countdown& time) const {
  const auto stale_for = age_of(kStaleNote);
  if (!stale_for || *stale_for > kAwaitsRestart || !knows_own_pod()) {
    return false;
  }
  const auto asked = time_of_restart_request(account, time);
  return asked && std::chrono::abs(time_of_day() - *asked) <= kRestartLasts;
}

std::string ServerNotes::not_serving() const { return read(kNotServingNote).value_or(Note{}).text; }

std::string ServerNotes::seal_error() const {
  if (const auto error = read(kSealErrorNote)) {
    return error->text;
  }
  const auto warning = read(kSealWarningNote);
  return warning && time_of_day() - warning->at < kSealWarningLasts
             ? "it encrypts, and does not decrypt"
             : "";
}

std::optional<std::chrono::milliseconds> ServerNotes::age_of(std::string_view name) const {
  const auto note = read(name);
  if (!note) {
    return std::nullopt;
  }
  // The clock may have been set back since.
  return std::chrono::abs(std::chrono::floor<std::chrono::milliseconds>(time_of_day() - note->at));
}

std::optional<std::chrono::milliseconds> ServerNotes::since_leader_killed() const {
  return age_of(kAnyKilledNote);
}

std::optional<std::chrono::milliseconds> ServerNotes::since_own_kill() const {
  return age_of(kKilledNote);
}

std::optional<std::chrono::system_clock::time_point> ServerNotes::snapshot() const {
  const auto installed = read(kSnapshotNote);
  return installed ? std::optional(installed->at) : std::nullopt;
}

void ServerNotes::review(int health,
                         std::optional<std::chrono::system_clock::time_point> snapshot_before,
                         const Target& server,
                         const Countdown& time) const {
  const bool leads = health == 200;
  const bool is_standby = health == 429;
  // A server that joins is still sealed when its snapshot comes, and has nothing cached yet.
  const bool is_sealed = health == 501 || health == 503;
  if (snapshot_before && snapshot_before == snapshot() && (leads || is_sealed)) {
    remove(kSnapshotNote);
    remove(kStaleNote);
  } else if (snapshot_before && is_standby && !read(kStaleNote)) {
    write(kStaleNote, "");
  }
  if (leads) {
    remove(kLeaderErrorNote);
  }
  if (leads && !trial_error().empty()) {
    note_trial("");
  }
  if (read(kStandbyErrorNote) && (leads || (is_standby && has_completed_setup(server, time)))) {
    remove(kStandbyErrorNote);
  }
}

std::string ServerNotes::setup_error() const {
  if (const auto as_leader = read(kLeaderErrorNote)) {
    return as_leader->text;
  }
  const auto as_standby = read(kStandbyErrorNote);
  return as_standby && time_of_day() - as_standby->at >= kTimeToRetry ? as_standby->text
                                                                      : trial_error();
}

bool ServerNotes::report(const std::string& account) const {
  const std::string error = setup_error();
  const bool stale = is_stale();
  const std::string silent = read(kSilentPeersNote).value_or(Note{}).text;
  const std::string fault = not_serving();
  const std::string seal = seal_error();
  const auto killed = read(kKilledNote);
  const std::string kill = killed ? server_report(killed->at, killed->text) : "";
  const auto restarted = read(kRestartNote);
  const std::string restart = restarted ? server_report(restarted->at, restarted->text) : "";
  const std::string news =
      (stale ? "stale\n" : "") + error + fault + seal + kill + restart + silent;
  const auto reported = read(kReportedNote);
  if (news == (reported ? reported->text : "") || !knows_own_pod()) {
    return true;
  }
  const auto value = [](bool holds, std::string_view text) {
    return holds ? boost::json::value(server_report(time_of_day(), text)) : boost::json::value();
  };
  boost::json::object annotations;
  annotations[kSetupErrorAnnotation] = value(!error.empty(), error);
  annotations[kStaleCacheAnnotation] = value(stale, kStaleUntilAsked);
  annotations[kNotServingAnnotation] = value(!fault.empty(), fault);
  annotations[kSealErrorAnnotation] = value(!seal.empty(), seal);
  annotations[kSilentPeersAnnotation] = value(!silent.empty(), silent);
  if (killed) {
    annotations[kLeaderKilledAnnotation] = kill;
  }
  if (restarted) {
    annotations[kServerRestartedAnnotation] = restart;
  }
  const auto status =
      patch_own_pod(R"({"metadata":{"annotations":)" + boost::json::serialize(annotations) + "}}",
                    account,
                    Countdown(kReportingTime));
  // Without an answer the patch may have been applied, so the next state is sent in any case.
  const bool accepted = status && *status == 200;
  write(kReportedNote, accepted ? news : "not known");
  return accepted;
}

}  // namespace baokeeper::pod
