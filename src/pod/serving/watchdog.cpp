#include "watchdog.hpp"

#include "../atomic_file.hpp"
#include "../hold.hpp"
#include "measurements.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>

namespace baokeeper::pod {
namespace {

constexpr timespec kTick{0, 500'000'000};
constexpr Elapsed kAtRest{4000};
/// While something is suspect here, or at the leader.
constexpr Elapsed kInTrouble{900};
constexpr std::chrono::seconds kSuspect{2};
/// Each request leaves entries in the audit log. Files are watched without them, so there it is
/// sent at once only when a file is suspect.
constexpr std::chrono::seconds kBetweenRequests{60};
constexpr std::chrono::seconds kBetweenNetworkRequests{10};
constexpr std::chrono::seconds kBetweenSealChecks{60};
constexpr std::chrono::seconds kBetweenFailedSealChecks{10};
/// A KMS that fails one call is not away.
constexpr int kSealFailures = 2;

std::string config_file_of(const std::vector<std::string>& command) {
  constexpr std::string_view kFlag = "-config=";
  const auto flag = std::ranges::find_if(
      command, [kFlag](const std::string& word) { return word.starts_with(kFlag); });
  return flag == command.end() ? "" : flag->substr(kFlag.size());
}

/// How long ago a moment was; zero of none.
Elapsed since(Elapsed moment, Elapsed now) { return moment == Elapsed{} ? moment : now - moment; }

bool is_within(Elapsed moment, Elapsed now, Elapsed time) {
  return moment != Elapsed{} && now - moment < time;
}

/// The first failure of a series stays.
Elapsed failing_since(std::string_view result, Elapsed before, Elapsed now) {
  return !result.starts_with(kFailed) ? Elapsed{} : before == Elapsed{} ? now : before;
}

/// The log's reader may be what hangs.
void log_without_waiting(const std::string& sentence) {
  pollfd output{STDERR_FILENO, POLLOUT, 0};
  if (::poll(&output, 1, 0) == 1) {
    std::fprintf(stderr, "baokeeper pod run: %s\n", sentence.c_str());
  }
}

}  // namespace

Watchdog::Watchdog(const SupervisorOptions& options)
    : options_(options), notes_(options.notes_directory) {
  const auto config = read_file(config_file_of(options.command));
  const char* name = std::getenv("HOSTNAME");
  if (options.notes_directory.empty() || !config || name == nullptr) {
    return;
  }
  config_ = read_watched_config(*config);
  name_ = name;
  places_.push_back({{"its data volume data-" + name_, true}, options.data_directory});
  for (const AuditFile& audit : config_.audit_files) {
    places_.push_back(
        {{fmt::format("audit device {} ({})", audit.device, audit.file)}, audit.file});
  }
  port_.open();
  timer_ = Descriptor(::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK));
  const itimerspec every{kTick, kTick};
  ::timerfd_settime(timer_.get(), 0, &every, nullptr);
}

void Watchdog::collect_place(Place& place, Elapsed now) {
  if (place.check.waiting(now) >= kInTrouble) {
    std::string writes = completed_writes(place.device);
    if (!place.device_writes.empty() && writes != place.device_writes) {
      place.device_wrote_at = now;
    }
    place.device_writes = std::move(writes);
  }
  const auto result = place.check.collect(now);
  if (!result) {
    return;
  }
  const auto lines = lines_of(*result);
  place.passed = result->starts_with(kPassed);
  place.failing_since = failing_since(*result, place.failing_since, now);
  place.state.error = result->starts_with(kFailed) ? lines[0].substr(kFailed.size()) : "";
  place.device = lines.size() > 1 ? lines[1] : "";
  place.device_writes.clear();
}

/// Those of before stay where the disk no longer lets them be read.
void Watchdog::collect_voters(Elapsed now) {
  const auto listed = voter_check_.collect(now);
  if (!listed || listed->empty()) {
    return;
  }
  voters_.clear();
  for (const std::string_view line : lines_of(*listed)) {
    const auto blank = line.find(' ');
    voters_.push_back({std::string(line.substr(0, blank)), std::string(line.substr(blank + 1))});
  }
}

void Watchdog::collect_seal(Elapsed now) {
  const auto result = seal_check_.collect(now);
  if (result && result->starts_with(kFailed) && ++seal_failures_ == kSealFailures) {
    notes_.note_seal_error(result->substr(kFailed.size()));
  } else if (result && result->starts_with(kPassed) && std::exchange(seal_failures_, 0) > 0) {
    notes_.note_seal_error("");
  }
}

void Watchdog::collect(Elapsed now) {
  for (Place& place : places_) {
    collect_place(place, now);
  }
  if (const auto role = role_check_.collect(now)) {
    answers_ = !role->empty();
    if (answers_) {
      unsealed_ = *role != "sealed";
      leads_ = role->starts_with("leader");
      const std::string index = role->substr(role->find(' ') + 1);
      applied_at_ = std::exchange(index_, index) == index ? applied_at_ : now;
    }
  }
  if (const auto result = request_check_.collect(now)) {
    request_passed_ = result->starts_with(kPassed);
    request_failing_since_ = failing_since(*result, request_failing_since_, now);
  }
  collect_seal(now);
  collect_voters(now);
  if (auto answers = peer_check_.collect(now)) {
    peer_answers_ = std::move(*answers);
  }
}

void Watchdog::start_checks(Elapsed now) {
  const bool asked = is_within(asked_at_, now, kTimeToConfirm);
  bool suspect = request_failing_since_ != Elapsed{} || request_check_.waiting(now) >= kSuspect;
  for (Place& place : places_) {
    suspect = suspect || place.check.waiting(now) >= kSuspect || place.failing_since != Elapsed{};
  }
  const Elapsed period = asked || suspect ? kInTrouble : kAtRest;
  for (Place& place : places_) {
    // A pipe's reader may end when we close it, unless the server has it open, too.
    if (place.state.is_data) {
      place.check.repeat(now, period, [&place] { return measure_data_volume(place.path); });
    } else if (unsealed_) {
      place.check.repeat(now, period, [&place] { return measure_audit_file(place.path); });
    }
  }
  const Target& server = config_.server;
  role_check_.repeat(now, unsealed_ ? period : kAtRest, [&server] { return measure_role(server); });
  if (!unsealed_ || ending_) {
    return;
  }
  const Elapsed at_rest = config_.audits_over_network ? kBetweenNetworkRequests : kBetweenRequests;
  const Elapsed between_requests = asked ? kInTrouble : suspect ? kSuspect : at_rest;
  request_check_.repeat(now, between_requests, [&server] { return measure_request(server); });
  if (leads_) {
    voter_check_.repeat(now, period, [this] { return list_voters(options_.data_directory); });
  }
  if (config_.has_remote_seal && leads_) {
    const Elapsed between = seal_failures_ > 0 ? kBetweenFailedSealChecks
                            : suspect          ? kAtRest
                                               : Elapsed{kBetweenSealChecks};
    seal_check_.repeat(now, between, [&server] { return measure_seal(server); });
  } else if (std::exchange(seal_failures_, 0) > 0) {
    notes_.note_seal_error("");  // only a leader can tell, and the next one does
  }
}

ServingState Watchdog::serving_state(Elapsed now) const {
  ServingState state;
  for (const Place& place : places_) {
    state.places.push_back(place.state);
    state.places.back().waiting = place.check.waiting(now);
    state.places.back().failing = since(place.failing_since, now);
    state.places.back().disk_busy = is_within(place.device_wrote_at, now, kTimeToFail);
  }
  state.request_waiting = request_check_.waiting(now);
  state.request_failing = unsealed_ ? since(request_failing_since_, now) : Elapsed{};
  state.answers = answers_;
  state.applies = is_within(applied_at_, now, kTimeToFail);
  state.ending = ending_;
  return state;
}

PeerAnswer Watchdog::own_answer(Elapsed now) const {
  const bool places_work = std::ranges::all_of(
      places_, [now](const Place& place) { return place.passed && place.check.was_prompt(now); });
  const bool serves = answers_ && unsealed_ && role_check_.was_prompt(now) && request_passed_ &&
                      request_check_.was_prompt(now);
  return {places_work && serves && !ending_ && notes_.setup_error().empty(),
          !notes_.seal_error().empty(),
          notes_.since_leader_killed()};
}

std::string Watchdog::replace_leader(pid_t server, Elapsed now) {
  std::vector<std::string> hosts;
  for (const Voter& voter : voters_) {
    if (voter.name != name_) {
      hosts.push_back(voter.host);
    }
  }
  const auto mode =
      read_file(std::filesystem::path(options_.members).parent_path() / kHungLeaderKey);
  const bool seal_hangs = seal_check_.waiting(now) >= kSuspect && request_check_.was_prompt(now);
  Succession succession{
      .allowed = !mode || *mode != kOnlyReport,
      .voters = static_cast<int>(voters_.size()),
      .able = static_cast<int>(hosts.size()),
      .seal_fails = seal_hangs || seal_failures_ > 0 || !notes_.seal_error().empty(),
      .since_kill = notes_.since_leader_killed()};
  // Each question makes the others write to their audit logs, so none is asked in vain.
  if (why_not_killed(succession).empty()) {
    peer_check_.repeat(now, kInTrouble, [&hosts] { return ask_peers(hosts); });
    succession.able = 0;
    count_answers(peer_check_.was_prompt(now) ? peer_answers_ : "", succession);
  }
  if (!fault_->confirmed) {
    return {};
  }
  if (const std::string why = why_not_killed(succession); !why.empty()) {
    return ". It leads, and is not killed, because " + why;
  }
  announce_kill(peer_answers_);
  ::kill(server, SIGKILL);
  ending_ = killed_ = true;
  notes_.note_leader_killed(fault_->cause);
  log_without_waiting("the leader was killed, so that another server can lead");
  return {};
}

void Watchdog::note_fault(const std::string& text) {
  if (std::exchange(noted_, text) != text) {
    notes_.note_not_serving(text);
    log_without_waiting(text.empty() ? "the server serves again"
                                     : "the server does not serve: " + text);
  }
}

void Watchdog::work(pid_t server) {
  if (!timer_) {
    return;
  }
  const Elapsed now = uptime();
  if (pollfd datagrams = peer_events(); ::poll(&datagrams, 1, 0) == 1) {
    const PeerPort::News news = port_.receive(own_answer(now));
    asked_at_ = news.asked ? now : asked_at_;
    if (news.leader_killed) {
      notes_.note_other_leader_killed();
    }
  }
  std::uint64_t ticks = 0;
  if (::read(timer_.get(), &ticks, sizeof ticks) <= 0) {
    return;
  }
  collect(now);
  fault_ = find_fault(serving_state(now));
  start_checks(now);
  if (fault_ && fault_->hangs && ending_ && !std::exchange(killed_, true)) {
    ::kill(server, SIGKILL);
  }
  const std::string more = fault_ && leads_ && !ending_ ? replace_leader(server, now) : "";
  note_fault(fault_ ? fault_->cause + more : "");
}

void sit_out_election(const SupervisorOptions& options) {
  const auto killed = ServerNotes(options.notes_directory).since_own_kill();
  if (!killed || *killed >= kTimeToSitOut) {
    return;
  }
  // Process 1 gets no signal that it does not ask for.
  const auto before = std::signal(SIGTERM, [](int) { ::_exit(0); });
  Countdown(kTimeToSitOut - *killed).wait(-1, 0);
  std::signal(SIGTERM, before);
}

bool Watchdog::hangs_at_its_end() {
  ending_ = true;
  return fault_ && fault_->hangs;
}

}  // namespace baokeeper::pod
