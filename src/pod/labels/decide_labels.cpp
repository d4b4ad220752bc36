#include "decide_labels.hpp"

#include <algorithm>
#include <array>
#include <cctype>

namespace baokeeper::pod {
namespace {

constexpr const char* kActive = "openbao-active";
constexpr std::chrono::seconds kTimeToHandOver{1};
/// The new leader's pod may be in the middle of a request that will never be answered.
constexpr std::chrono::seconds kTimeToHandOverAfterOutage{4};
constexpr std::chrono::seconds kLongestElection{8};
constexpr std::size_t kLongestLabel = 63;

std::string as_label_value(std::string_view text) {
  const auto is_plain = [](unsigned char one) { return std::isalnum(one) != 0; };
  std::string value(text.substr(0, kLongestLabel));
  std::ranges::replace_if(
      value, [&](char one) { return !is_plain(one) && one != '.' && one != '_'; }, '-');
  while (!value.empty() && !is_plain(value.back())) {
    value.pop_back();
  }
  return value;
}

}  // namespace

LabelPlan::LabelPlan(Time now) : awaits_successor_until_(now + kLongestElection) {}

void LabelPlan::observe(Role role, std::string_view version, Time now) {
  if (role_ == Role::Leader && role != Role::Leader) {
    keep_until_ = now + kTimeToHandOver;
    awaits_successor_until_ = now + kLongestElection;
  }
  role_ = role;
  was_open_ = was_open_ || role != Role::Closed;
  version_ = version.empty() ? version_ : as_label_value(version);
}

bool LabelPlan::may_have_clients_without_leading() const {
  const auto active = on_pod_.find(kActive);
  return role_ != Role::Leader && (active == on_pod_.end() || active->second != "false");
}

/// A former leader hands requests on to the next one, so Service <c>-active is better off with it
/// than with nobody. So it is with one that has stopped, for the moment that a hand-over takes.
bool LabelPlan::hands_over(Time now) const {
  return (role_ == Role::Standby && has_failed_) || now < keep_until_;
}

/// The Service must not be empty even for a moment. kube-proxy would refuse all connections for a
/// second, and after an outage the EndpointSlice controller can stay at that moment for minutes.
bool LabelPlan::keeps_clients(Time now) const {
  return may_have_clients_without_leading() && (hands_over(now) || now < awaits_successor_until_);
}

bool LabelPlan::awaits_successor(Time now) const {
  return keeps_clients(now) && !hands_over(now) && !has_failed_;
}

std::optional<Labels> LabelPlan::due(Time now) const {
  const auto text = [](bool value) { return value ? "true" : "false"; };
  Labels wanted{{"openbao-initialized", text(was_open_)},
                {"openbao-sealed", text(role_ == Role::Closed)},
                {"openbao-perf-standby", "false"}};
  if (!keeps_clients(now)) {
    wanted[kActive] = text(role_ == Role::Leader);
  }
  if (!version_.empty()) {
    wanted["openbao-version"] = version_;
  }
  return std::ranges::includes(on_pod_, wanted) ? std::nullopt : std::optional(wanted);
}

void LabelPlan::written(const Labels& labels, Time now) {
  for (const auto& [name, value] : labels) {
    on_pod_[name] = value;
  }
  if (has_failed_) {
    keep_until_ = now + kTimeToHandOverAfterOutage;
    awaits_successor_until_ = now + kLongestElection;
  }
  has_failed_ = false;
}

void LabelPlan::failed() {
  on_pod_.clear();
  has_failed_ = true;
}

bool LabelPlan::leads(const Labels& labels) {
  const auto active = labels.find(kActive);
  return active != labels.end() && active->second == "true";
}

RoleHint role_hint_in(std::string_view log) {
  if (log.contains("acquired lock, enabling active operation")) {
    return RoleHint::Elected;
  }
  constexpr auto kWords = std::to_array<std::string_view>({"post-unseal setup",
                                                           "pre-seal teardown",

                                                           "leadership lost",
                                                           "stepping down",
                                                           "starting election",
                                                           "vault is unsealed",
                                                           "vault is sealed"});
  const auto is_there = [log](std::string_view words) { return log.contains(words); };
  return std::ranges::any_of(kWords, is_there) ? RoleHint::MayChange : RoleHint::None;
}

}  // namespace baokeeper::pod
