#include "baokeeper/status/diagnose.hpp"

#include "order_ways.hpp"

#include "baokeeper/api/diagnosis/ranking.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <tuple>

namespace baokeeper::status {
namespace {

using api::ProblemClass;
using Kind = Finding::Kind;
using Names = std::vector<std::string>;

constexpr std::size_t kMostProblems = 20;  // as in the schema of status.problems
constexpr std::size_t kShortMessage = 300;
constexpr std::size_t kLongestMessage = 600;  // status.problems keeps all of a longer one

/// A stop may have the reason of a problem that is over, such as QuorumLost.
const api::Ranking& ranking_of(const Finding& finding) {
  const api::Ranking& own = api::ranking_of(finding.problem.reason);
  const bool is_misplaced =
      finding.kind == Kind::Stop && own.problem_class != ProblemClass::StoppedOperation;
  return is_misplaced ? api::ranking_of("NotDone") : own;
}

/// Neither age nor the order of the checks counts, so that the same faults always read the same.
bool is_worse(const Finding& one, const Finding& other) {
  const auto key = [](const Finding& finding) {
    const api::Problem& problem = finding.problem;
    const int level = finding.is_fault() ? 0 : finding.kind == Kind::Notice ? 1 : 2;
    return std::tuple_cat(
        std::tuple(level, ranking_of(finding).place),
        std::tie(problem.reason, problem.subjects, problem.message, finding.kind));
  };
  return key(one) < key(other);
}

/// A cause that names servers explains only the problems of those.
bool is_explained(const Finding& finding, std::span<const Finding> worse) {
  Names left = finding.problem.subjects;
  for (const Finding& cause : worse) {
    const bool is_same =
        !finding.is_fault() && cause.problem.reason == finding.problem.reason && cause.is_fault();
    if (is_same) {
      return true;
    }
    if (finding.kind == Kind::Stop || !cause.is_fault() ||
        !ranking_of(cause).explains_reason(finding.problem.reason)) {
      continue;
    }
    const Names& named = cause.problem.subjects;
    std::erase_if(left, [&named](const auto& name) { return std::ranges::count(named, name) > 0; });
    if (left.empty() || named.empty() || ranking_of(cause).problem_class <= ProblemClass::Outage) {
      return true;
    }
  }
  return false;
}

/// The message with `names` for its first subject; "" unless it names that exactly once.
std::string said_of(const api::Problem& problem, std::string_view names) {
  std::string text = problem.message;
  const std::string& name = problem.subjects.front();
  const auto at = text.find(name);
  return at == std::string::npos || at != text.rfind(name) ? ""
                                                           : text.replace(at, name.size(), names);
}

bool share_sentence(const api::Problem& one, const api::Problem& other) {
  if (one.reason != other.reason || one.message == other.message) {
    return one.reason == other.reason;
  }
  return !one.subjects.empty() && other.subjects.size() == 1 && !said_of(one, "\n").empty() &&
         said_of(one, "\n") == said_of(other, "\n");
}

/// The ways stay those of the first server: one at a time is safe, and the next is named after it.
std::vector<Finding> share_sentences(const std::vector<Finding>& ranked) {
  std::vector<Finding> merged;
  std::vector<bool> is_joined;
  for (const Finding& finding : ranked) {
    const auto same = std::ranges::find_if(merged, [&finding](const Finding& other) {
      return other.kind == finding.kind && share_sentence(other.problem, finding.problem);
    });
    if (same == merged.end()) {
      merged.push_back(finding);
      is_joined.push_back(false);
      continue;
    }
    same->problem.needs_person = same->problem.needs_person || finding.problem.needs_person;
    if (same->problem.message != finding.problem.message) {
      same->problem.subjects.push_back(finding.problem.subjects.front());
      is_joined[static_cast<std::size_t>(same - merged.begin())] = true;
    }
  }
  for (std::size_t i = 0; i < merged.size(); ++i) {
    api::Problem& problem = merged[i].problem;
    problem.message = is_joined[i] ? said_of(problem, some_of(problem.subjects)) : problem.message;
  }
  return merged;
}

api::RankedProblem entry_of(const Finding& finding,
                            const std::vector<api::RankedProblem>& before,
                            std::chrono::system_clock::time_point now) {
  const api::Problem& problem = finding.problem;
  auto since = now;
  for (const api::RankedProblem& earlier : before) {
    const bool of_others =
        !problem.subjects.empty() && !earlier.subjects.empty() &&
        std::ranges::find_first_of(problem.subjects, earlier.subjects) == problem.subjects.end();
    since = earlier.reason == problem.reason && !of_others ? std::min(since, earlier.since) : since;
  }
  return {.reason = problem.reason,
          .problem_class =
              finding.is_fault() ? ranking_of(finding).problem_class : ProblemClass::Notice,
          .subjects = problem.subjects,
          .since = since,
          .message = problem.message,
          .needs_person = problem.needs_person,
          .ways = problem.ways};
}

/// The sentences of the worst reason, and the names of the others. Helm and Flux show no more.
api::Problem worst_fault(const std::vector<Finding>& ranked) {
  if (ranked.empty() || !ranked.front().is_fault()) {
    return {};
  }
  const Reason& reason = ranked.front().problem.reason;
  Names messages;
  Names others;
  for (const Finding& finding : ranked) {
    const api::Problem& problem = finding.problem;
    if (finding.kind == ranked.front().kind && problem.reason == reason) {
      messages.push_back(problem.message);
    } else if (finding.is_fault() && problem.reason != reason &&
               std::ranges::count(others, problem.reason.text()) == 0) {
      others.push_back(problem.reason);
    }
  }
  constexpr std::size_t kRoomForCount = 15;
  const std::string worst = sentences(messages, kShortMessage - kRoomForCount);
  if (others.empty()) {
    return {reason, abridged(worst, kLongestMessage)};
  }
  const std::string all = sentences({worst, fmt::format("Also: {}.", some_of(others))});
  return {reason, abridged(all.size() > kShortMessage ? worst : all, kLongestMessage)};
}

}  // namespace

Diagnosis diagnose(std::vector<Finding> findings,
                   const Situation& situation,
                   const std::vector<api::RankedProblem>& before,
                   std::chrono::system_clock::time_point now) {
  for (Finding& finding : findings) {
    api::Problem& problem = finding.problem;
    problem.message = sentences({problem.message});
    problem.ways = problem.ways.empty() ? ranking_of(finding).ways : problem.ways;
    const bool is_quiet = finding.kind == Kind::Notice && ranking_of(finding).quiet;
    finding.kind = is_quiet ? Kind::Remark : finding.kind;
  }
  std::ranges::sort(findings, is_worse);
  std::vector<Finding> ranked;
  for (const Finding& finding : findings) {
    if (!is_explained(finding, {findings.data(), &finding})) {
      ranked.push_back(finding);
    }
  }
  ranked = share_sentences(ranked);
  order_ways(ranked, situation);

  Diagnosis made;
  made.degraded = worst_fault(ranked);
  for (const Finding& finding : std::span(ranked).first(std::min(ranked.size(), kMostProblems))) {
    made.problems.push_back(entry_of(finding, before, now));
  }
  if (const auto stall = std::ranges::find_if(findings, &Finding::stalls);
      stall != findings.end()) {
    made.stalled = stall->is_fault() ? made.degraded : stall->problem;
  }
  if (!ranked.empty() && ranked.front().kind != Kind::Remark) {
    made.headline = ranked.front().is_fault() ? made.degraded : ranked.front().problem;
  }
  return made;
}

}  // namespace baokeeper::status
