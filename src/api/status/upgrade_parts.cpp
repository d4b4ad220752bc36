#include "upgrade_parts.hpp"

#include "../member_codec.hpp"

#include <array>
#include <utility>

namespace baokeeper::api {
namespace {

constexpr std::array<std::pair<std::string_view, CheckVerdict>, 4> kVerdicts{{
    {"Passed", CheckVerdict::Passed},
    {"Refused", CheckVerdict::Refused},
    {"Unknown", CheckVerdict::Unknown},
    {"Overridden", CheckVerdict::Overridden},
}};

}  // namespace

std::string_view to_string(CheckVerdict verdict) { return name_of(kVerdicts, verdict); }

std::vector<UpgradeCheck> checks(const Object& from) {
  std::vector<UpgradeCheck> found;
  for (const auto& element : kube::array_at(from, {"checks"})) {
    const auto* check = element.if_object();
    if (check == nullptr || text(*check, "name").empty()) {
      continue;
    }
    const auto verdict = find_value(kVerdicts, text(*check, "verdict"));
    found.push_back(
        {text(*check, "name"), verdict.value_or(CheckVerdict::Unknown), text(*check, "message")});
  }
  return found;
}

std::optional<UpgradeSnapshot> snapshot(const Object& from) {
  const Object& part = kube::object_at(from, {"snapshot"});
  UpgradeSnapshot found{.attempts = small_count(part, "attempts"),
                        .job = text(part, "job"),
                        .key = text(part, "key"),
                        .started_at = time(part, "startedAt"),
                        .completed_at = time(part, "completedAt"),
                        .size = count(part, "size"),
                        .digest = text(part, "digest"),
                        .failed_at = time(part, "failedAt"),
                        .failure_reason = Reason::from_text(text(part, "failureReason")),
                        .failure_message = text(part, "failureMessage")};
  return found.attempts > 0 ? std::optional(std::move(found)) : std::nullopt;
}

std::optional<UpgradeFailure> failure(const Object& from, std::string_view member) {
  const Object& part = kube::object_at(from, {member});
  if (text(part, "reason").empty()) {
    return std::nullopt;
  }
  return UpgradeFailure{Reason::from_text(text(part, "reason")),
                        text(part, "message"),
                        time(part, "at").value_or(WallTime{})};
}

void put(Object& object, const std::vector<UpgradeCheck>& checks) {
  if (checks.empty()) {
    return;
  }
  auto& list = object["checks"].emplace_array();
  for (const UpgradeCheck& check : checks) {
    Object shown{{"name", check.name}, {"verdict", to_string(check.verdict)}};
    put(shown, "message", check.message);
    list.emplace_back(std::move(shown));
  }
}

void put(Object& object, const std::optional<UpgradeSnapshot>& snapshot) {
  if (!snapshot) {
    return;
  }
  Object part;
  put(part, "attempts", snapshot->attempts);
  put(part, "job", snapshot->job);
  put(part, "key", snapshot->key);
  put(part, "startedAt", snapshot->started_at);
  put(part, "completedAt", snapshot->completed_at);
  put(part, "size", snapshot->size);
  put(part, "digest", snapshot->digest);
  put(part, "failedAt", snapshot->failed_at);
  put(part, "failureReason", snapshot->failure_reason);
  put(part, "failureMessage", snapshot->failure_message);
  object["snapshot"] = std::move(part);
}

void put(Object& object, std::string_view member, const std::optional<UpgradeFailure>& failure) {
  if (!failure) {
    return;
  }
  Object part{{"reason", failure->reason}};
  put(part, "message", failure->message);
  put(part, "at", failure->at);
  object[member] = std::move(part);
}

}  // namespace baokeeper::api
