#include "readings.hpp"

#include "measurements.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>
#include <system_error>

namespace baokeeper::pod {
namespace {

constexpr Elapsed kAtRest{4000};
/// All writes wait for a leader that hangs, and the time until it is killed begins with a check.
constexpr Elapsed kAtRestAsLeader{2000};
constexpr std::chrono::seconds kSuspect{2};
/// Each request leaves entries in the audit log. Files are watched without them, so there it is
/// sent at once only when a file is suspect.
constexpr std::chrono::seconds kBetweenRequests{60};
constexpr std::chrono::seconds kBetweenNetworkRequests{10};
/// The first request keeps its place in a long queue. Others follow it, because it may only have
/// been unlucky, with a lost packet to a collector for example.
constexpr std::chrono::hours kFirstRequestTimeout{1};
constexpr std::chrono::seconds kSecondRequestTimeout{5};
constexpr std::chrono::seconds kBetweenSealChecks{60};
constexpr std::chrono::seconds kBetweenFailedSealChecks{10};

/// How long ago a moment was; zero of none.
Elapsed since(Elapsed moment, Elapsed now) { return moment == Elapsed{} ? moment : now - moment; }

bool is_within(Elapsed moment, Elapsed now, Elapsed time) {
  return moment != Elapsed{} && now - moment < time;
}

/// The first failure of a series stays.
Elapsed failing_since(std::string_view result, Elapsed before, Elapsed now) {
  return !result.starts_with(kFailed) ? Elapsed{} : before == Elapsed{} ? now : before;
}

}  // namespace

Readings::Readings(WatchedConfig config, const std::string& data_directory, const std::string& name)
    : config_(std::move(config)) {
  places_.push_back({{"its data volume data-" + name, true}, data_directory});
  for (const AuditFile& audit : config_.audit_files) {
    places_.push_back(
        {{fmt::format("audit device {} ({})", audit.device, audit.file)}, audit.file});
  }
}

void Readings::collect_place(Place& place, Elapsed now) {
  if (place.check.waiting(now) >= kInTrouble) {
    std::string writes = completed_writes(place.device);
    if (!place.device_writes.empty() && writes != place.device_writes) {
      place.device_wrote_at = now;
    }
    place.device_writes = std::move(writes);
  }
  if (std::max(place.check.waiting(now), since(place.failing_since, now)) >= kSuspect) {
    place.stalled_at = now;
  }
  const auto result = place.check.collect(now);
  if (!result) {
    return;
  }
  const auto lines = lines_of(*result);
  place.passed = result->starts_with(kPassed);
  place.failing_since = failing_since(*result, place.failing_since, now);
  place.state.error = result->starts_with(kFailed) ? lines[0].substr(kFailed.size()) : "";
  place.state.full = place.state.error == std::generic_category().message(ENOSPC) ||
                     place.state.error == std::generic_category().message(EDQUOT);
  if (!place.device.empty() && lines.size() < 2) {
    place.check = Check();  // it has become a pipe, which is measured at once
  }
  place.device = lines.size() > 1 ? lines[1] : "";
  place.device_writes.clear();
}

/// Those of before stay where the disk no longer lets them be read.
void Readings::collect_members(Elapsed now) {
  const auto listed = member_check_.collect(now);
  if (!listed || listed->empty()) {
    return;
  }
  members_.clear();
  std::istringstream words(*listed);
  for (Member member; words >> member.votes >> member.name >> member.host;) {
    members_.push_back(member);
  }
}

void Readings::collect(Elapsed now, std::uint64_t leader_index) {
  for (Place& place : places_) {
    collect_place(place, now);
  }
  if (const auto role = role_check_.collect(now)) {
    answers_ = !role->empty();
    knows_index_ = role->find(' ') != std::string::npos;
    if (answers_ && *role != "throttled") {
      unsealed_ = *role != "sealed";
      leads_ = role->starts_with("leader");
      const std::uint64_t index = knows_index_ ? std::stoull(role->substr(role->find(' '))) : 0;
      has_applied_ = has_applied_ || (index_ != 0 && index > index_);
      applied_at_ = std::exchange(index_, index) == index ? applied_at_ : now;
    }
  }
  followed_at_ = knows_index_ && index_ < leader_index ? std::max(followed_at_, applied_at_) : now;
  // A request that hung and then fails continues the same fault, without a healthy moment between.
  const bool hung = answers_ && serving_state(now).request_waiting >= kTimeToFailInDoubt;
  if (const auto result = request_check_.collect(now)) {
    request_passed_ = result->starts_with(kPassed);
    request_failing_since_ =
        failing_since(*result, request_failing_since_, hung ? now - kTimeToFail : now);
  }
  if (const auto result = collector_check_.collect(now)) {
    reaches_collector_ = result->starts_with(kPassed);
  }
  reaches_collector_ = reaches_collector_ && doubts_collectors();
  if (second_request_.collect(now).value_or("").starts_with(kPassed)) {
    second_answered_at_ = now;
  }
  const std::string seal = seal_check_.collect(now).value_or("");
  if (seal.starts_with(kFailed) && seal_failures_++ == 0) {
    seal_error_ = seal.substr(kFailed.size());
  } else if (seal.starts_with(kPassed) || !leads_) {
    seal_failures_ = 0;  // only a leader can tell, and the next one does
  }
  collect_members(now);
}

bool Readings::is_suspect(Elapsed now) const {
  return request_failing_since_ != Elapsed{} || request_check_.waiting(now) >= kSuspect ||
         now - followed_at_ >= kAtRest + kSuspect ||
         std::ranges::any_of(places_, [now](const Place& place) {
           return place.check.waiting(now) >= kSuspect || place.failing_since != Elapsed{};
         });
}

void Readings::start_checks(Elapsed now, bool asked, bool ending, bool election) {
  began_ = began_ == Elapsed{} ? now : began_;
  const bool suspect = is_suspect(now);
  const Elapsed period = asked || suspect ? kInTrouble : leads_ ? kAtRestAsLeader : kAtRest;
  for (Place& place : places_) {
    // A pipe's reader may end when we close it, unless the server has it open, too.
    if (place.state.is_data) {
      place.check.repeat(now, period, [&place] { return measure_disk(place.path); });
    } else if (unsealed_) {
      place.check.repeat(
          now, period, [&place] { return measure_audit_file(place.path, !place.device.empty()); });
    }
  }
  const Target& server = config_.server;
  const Elapsed between_roles = !unsealed_ || election ? kInTrouble : period;
  role_check_.repeat(now, between_roles, [&server] { return measure_role(server); });
  // The pod is Ready as soon as it is unsealed, and has to know the other servers by then.
  const Elapsed between_lists = now - began_ < kTimeToFailInDoubt ? kInTrouble : period;
  member_check_.repeat(now, between_lists, [this] { return list_members(places_.front().path); });
  if (!unsealed_ || ending) {
    return;
  }
  const Elapsed at_rest =
      config_.network_devices.empty() ? kBetweenRequests : kBetweenNetworkRequests;
  const Elapsed between_requests = asked ? kInTrouble : suspect ? kSuspect : at_rest;
  request_check_.repeat(
      now, between_requests, [&server] { return measure_request(server, kFirstRequestTimeout); });
  if (request_check_.waiting(now) >= kSuspect) {
    second_request_.repeat(
        now, kSuspect, [&server] { return measure_request(server, kSecondRequestTimeout); });
  }
  if (doubts_collectors()) {
    collector_check_.repeat(now, period, [this] { return measure_collectors(config_.collectors); });
  }
  if (config_.has_remote_seal && leads_) {
    const Elapsed between = seal_failures_ > 0 ? kBetweenFailedSealChecks
                            : suspect          ? kAtRest
                                               : Elapsed{kBetweenSealChecks};
    seal_check_.repeat(now, between, [&server] { return measure_seal(server); });
  }
}

ServingState Readings::serving_state(Elapsed now) const {
  ServingState state;
  for (const Place& place : places_) {
    state.places.push_back(place.state);
    state.places.back().waiting = place.check.waiting(now);
    state.places.back().failing = since(place.failing_since, now);
    state.places.back().disk_busy = is_within(place.device_wrote_at, now, kTimeToFail);
    state.places.back().disk_seen = !place.device_writes.empty();
  }
  state.network_devices = fmt::format("{}", fmt::join(config_.network_devices, ", "));
  state.request_waiting = std::min(request_check_.waiting(now), now - second_answered_at_);
  state.request_failing = unsealed_ ? since(request_failing_since_, now) : Elapsed{};
  state.forwards = forwards();
  state.answers = answers_;
  state.applies = is_within(applied_at_, now, kTimeToFail);
  state.behind = now - followed_at_;
  state.has_applied = has_applied_;
  return state;
}

bool Readings::passes_promptly(Elapsed now) const {
  const bool places_work = std::ranges::all_of(places_, [now](const Place& place) {
    return place.passed && place.check.was_prompt(now) &&
           !is_within(place.stalled_at, now, kTimeAfterOwnStall);
  });
  // A forwarded request fails with the leader, and says nothing about its successor.
  return places_work && answers_ && unsealed_ && role_check_.was_prompt(now) &&
         (forwards() ? !doubts_collectors() || reaches_collector_
                     : request_passed_ && request_check_.was_prompt(now));
}

/// The leader's audit devices fail, and this server's may well fail too.
bool Readings::doubts_collectors() const {
  return forwards() && request_failing_since_ != Elapsed{} && !config_.collectors.empty();
}

bool Readings::doubts_seal(Elapsed now) const {
  return seal_failures_ > 0 ||
         (seal_check_.waiting(now) >= kSuspect && request_check_.was_prompt(now));
}

}  // namespace baokeeper::pod
