#include "scenario/promises/message_promise.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/diagnosis/diagnosis.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::scenario {
namespace {

constexpr std::size_t kLongestMessage = 300;

/// A command stands after a colon, and ends with its line or its sentence.
std::size_t length_without_commands(std::string_view text) {
  std::size_t length = text.size();
  for (auto at = text.find(": "); at != std::string_view::npos; at = text.find(": ", at + 1)) {
    if (begins_command(text.substr(at + 2))) {
      const auto end = std::min({text.find('\n', at), text.find(". ", at), text.size()});
      length -= end - at - 2;
      at = end - 1;
    }
  }
  return length;
}

/// The first problem names a majority of the servers, none leads, and it only speaks of redundancy.
bool hides_outage(const kube::Object& cluster) {
  const kube::Object& status = kube::object_at(cluster, {"status"});
  const auto problems = api::ranked_problems(status);
  const bool has_all_votes = kube::flag_at(status, {"initialized"}) &&
                             !status.contains("standby") && !status.contains("moveIn") &&
                             !status.contains("operationLock");
  return has_all_votes && !problems.empty() && problems.front().reason == "NodeNotResponding" &&
         kube::text_at(status, {"activeLeader"}).empty() &&
         2 * std::ssize(problems.front().subjects) >
             kube::number_at(cluster, {"spec", "replicas"}, 3);
}

}  // namespace

MessagePromise::MessagePromise(World& world) : world_(world) {
  world.hear = [this](std::string_view note) { see_text(note); };
  observer_ = world.server.store().observe([this](const sim::Change& change) {
    const bool is_ours = change.ref.resource.group == kube::kOpenBaoClusters.group;
    if (!is_ours || !change.object) {
      return;
    }
    see_value(kube::at(*change.object, {"status"}));
    const bool is_news = change.before && kube::at(*change.before, {"status", "message"}) !=
                                              kube::at(*change.object, {"status", "message"});
    if (change.ref.resource == kube::kOpenBaoClusters && is_news) {
      see_problems(kube::object_at(*change.object, {"status"}));
      if (hides_outage(*change.object)) {
        breaches_.insert(fmt::format("Degraded says less than that the quorum is lost: {}",
                                     kube::text_at(*change.object, {"status", "message"})));
      }
    }
  });
}

std::string MessagePromise::breaches() const {
  return fmt::format("{}", fmt::join(breaches_, "\n"));
}

void MessagePromise::see_text(std::string_view text) {
  const bool is_prose = text.contains(' ') && !text.starts_with('{') && !text.starts_with("-----");
  if (const auto length = length_without_commands(text); is_prose && length > kLongestMessage) {
    breaches_.insert(fmt::format("{} characters: {}", length, text));
  }
  if (text.contains("Baokeeper's source")) {
    breaches_.insert(fmt::format("names the source: {}", text));
  }
}

void MessagePromise::see_value(const kube::json::value& value) {
  if (const auto* text = value.if_string()) {
    see_text(*text);
  } else if (const auto* list = value.if_array()) {
    std::ranges::for_each(*list, [this](const auto& item) { see_value(item); });
  } else if (const auto* object = value.if_object()) {
    for (const auto& member : *object) {
      see_value(member.value());
    }
  }
}

void MessagePromise::see_problems(const kube::Object& status) {
  const auto problems = api::ranked_problems(status);
  const auto degraded = api::read_condition(status, api::condition::kDegraded);
  const bool is_degraded = degraded && degraded->status == api::ConditionStatus::True;
  const auto shown = kube::text_at(status, {"reason"});
  if (is_degraded && !shown.empty() && shown != "Deleting" &&
      (problems.empty() || problems.front().reason != degraded->reason ||
       degraded->reason != shown)) {
    breaches_.insert(
        fmt::format("Degraded says {}, and the list or the column does not", degraded->reason));
  }
  const bool is_unled = std::ranges::any_of(problems, [](const api::RankedProblem& problem) {
    return problem.reason == "QuorumLost" && problem.problem_class == api::ProblemClass::Outage;
  });
  for (const api::RankedProblem& problem : problems) {
    if (problem.ways.empty()) {
      breaches_.insert(problem.reason + " has no way out");
    } else if (const api::Remedy action = problem.ways.front().action;
               is_unled && (action == api::Remedy::Backup || action == api::Remedy::Retry ||
                            action == api::Remedy::Replace)) {
      breaches_.insert(
          fmt::format("{} advises {} without a leader", problem.reason, enum_name(action)));
    }
  }
}

}  // namespace baokeeper::scenario
