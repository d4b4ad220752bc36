// The condition Warnings, from status.warnings. A cluster gets it with its first warning, so that
// a healthy one costs no write, and nothing claims that it was checked before it was.
#include "baokeeper/api/warnings/warnings.hpp"

#include "make_condition.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/base/sentences.hpp"

namespace baokeeper::status {
namespace {

api::Condition warnings_condition(const api::Cluster& cluster,
                                  const Facts& facts,
                                  const api::WarningsStatus& found) {
  using api::ConditionStatus;
  constexpr auto kType = api::condition::kWarnings;
  constexpr std::size_t kLongest = 285;  // status.problems has each of them
  std::vector<std::string> messages;
  for (const auto* list : {&found.active, &found.unchecked}) {
    for (const api::Warning& warning : *list) {
      messages.push_back(warning.message);
    }
  }
  if (!found.active.empty()) {
    return make_condition(
        kType, ConditionStatus::True, found.active.front().reason, sentences(messages, kLongest));
  }
  if (!found.unchecked.empty()) {
    return make_condition(kType,
                          ConditionStatus::Unknown,
                          found.unchecked.front().reason,
                          sentences(messages, kLongest));
  }
  if (const auto blocker = api::blocker(api::Action::Inspect, cluster)) {
    return make_condition(kType,
                          ConditionStatus::Unknown,
                          "NotInspected",
                          "Nothing is checked while the cluster " + blocker->what + ".");
  }
  if (facts.leaderless || !facts.unserved.empty()) {
    return make_condition(kType,
                          ConditionStatus::Unknown,
                          "NotInspected",
                          "Nothing is checked while no leader serves.");
  }
  return make_condition(kType, ConditionStatus::False, "NoWarnings", "Every warning has ended.");
}

}  // namespace

void set_warnings(const api::Cluster& cluster,
                  const Facts& facts,
                  std::vector<api::Condition>& list,
                  std::string_view now) {
  const api::WarningsStatus found = api::warnings_status(cluster.status);
  if (found.empty() && api::find(list, api::condition::kWarnings) == nullptr) {
    return;
  }
  if (found.empty() && !api::warning_settings(cluster).enabled) {
    api::remove_condition(list, api::condition::kWarnings);
    return;
  }
  api::set_condition(list, warnings_condition(cluster, facts, found), cluster.generation, now);
}

}  // namespace baokeeper::status
