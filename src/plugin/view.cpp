#include "view.hpp"

#include "cluster_status.hpp"
#include "output/text.hpp"

#include "baokeeper/api/backup/retry.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/duration.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

using api::ProblemClass;
using kube::text_at;

/// An operator of an earlier release keeps no list, and has its advice in the message.
std::vector<api::RankedProblem> problem_of_conditions(const Object& cluster) {
  const bool degraded = holds(cluster, "Degraded");
  const bool stalled = holds(cluster, "Stalled");
  const api::Condition said = condition_of(cluster, degraded ? "Degraded" : "Ready");
  if (said.reason.empty() || (!degraded && said.status != api::ConditionStatus::False)) {
    return {};
  }
  const auto began = parse_rfc3339(said.last_transition_time);
  return {{.reason = said.reason,
           .problem_class = stalled    ? ProblemClass::StoppedOperation
                            : degraded ? ProblemClass::ReducedRedundancy
                                       : ProblemClass::Notice,
           .since = began ? *began : Time{},
           .message = said.message,
           .needs_person = stalled}};
}

State state_of(const Object& cluster, const View& view) {
  if (kube::is_deleting(cluster)) {
    return State::Deleting;
  }
  if (flag_at(cluster, schema::kOpenBaoCluster.spec.paused)) {
    return State::Paused;
  }
  if (array_at(cluster, schema::kOpenBaoCluster.status.conditions).empty()) {
    return State::Unknown;
  }
  if (std::ranges::count(view.problems, ProblemClass::Outage, &api::RankedProblem::problem_class) >
      0) {
    return State::Down;
  }
  const bool wrong = holds(cluster, "Degraded") || holds(cluster, "Stalled");
  const bool begun = flag_at(cluster, schema::kOpenBaoCluster.status.initialized);
  const bool led = holds(cluster, "OpenBaoLeader") ||
                   condition_of(cluster, "OpenBaoLeader").reason == "LeaderNotAnswering";
  const bool serves = holds(cluster, "Available") || (begun && led);
  const bool waits = std::ranges::any_of(view.problems, waits_for_person) ||
                     (!view.operations.empty() && !view.operations.front().failure.empty());
  // During a move the old servers serve.
  if (waits && (serves || is_active(read_status(cluster).move_in))) {
    return State::NeedsYou;
  }
  if (!serves) {
    return wrong || begun ? State::Down : State::Starting;
  }
  const bool busy = !view.operations.empty() || !holds(cluster, "Available");
  return wrong ? State::Warning : busy ? State::Busy : State::Ready;
}

/// The operator writes the end of the certificate into the message of this condition, and nowhere
/// else where a person may read it without a right to Secrets.
std::string certificate_until(const Object& cluster) {
  const auto message = condition_of(cluster, "TLSReady").message;
  constexpr std::size_t kLength = std::string_view("2027-01-16T03:00:00Z").size();
  for (std::size_t i = 0; i + kLength <= message.size(); ++i) {
    const auto word = message.substr(i, kLength);
    if (word[4] == '-' && word.back() == 'Z' && parse_rfc3339(word)) {
      return std::string(word);
    }
  }
  return {};
}

}  // namespace

std::string_view to_string(State state) { return enum_name(state); }

api::Condition condition_of(const Object& object, std::string_view type) {
  return api::read_condition(kube::object_at(object, {"status"}), type).value_or(api::Condition{});
}

bool holds(const Object& object, std::string_view type) {
  return condition_of(object, type).status == api::ConditionStatus::True;
}

std::vector<api::RankedProblem> problems_of(const Object& cluster) {
  const bool has_list = !text_at(cluster, schema::kOpenBaoCluster.status.reason).empty();
  auto problems = has_list
                      ? api::ranked_problems(object_at(cluster, schema::kOpenBaoCluster.status))
                      : problem_of_conditions(cluster);
  for (api::RankedProblem& problem : problems) {
    problem.reason = Reason::from_text(printable(problem.reason));
    problem.message = harmless(problem.message);
  }
  return problems;
}

bool waits_for_person(const api::RankedProblem& problem) {
  return (problem.needs_person && problem.problem_class <= ProblemClass::StoppedOperation) ||
         problem.reason == "AwaitingApproval" ||
         std::ranges::count(problem.ways, api::Remedy::Promote, &api::WayOut::action) > 0;
}

const api::RankedProblem* worst_problem(const View& view) {
  const api::RankedProblem* first = view.problems.empty() ? nullptr : &view.problems.front();
  const bool is_shown = first != nullptr && (first->problem_class != ProblemClass::Notice ||
                                             view.reason.empty() || first->reason == view.reason);
  return is_shown ? first : nullptr;
}

std::optional<api::RankedProblem> server_trouble(const Object& cluster) {
  if (!holds(cluster, "Degraded") && !holds(cluster, "Stalled")) {
    return std::nullopt;
  }
  const Reason degraded = condition_of(cluster, "Degraded").reason;
  for (api::RankedProblem& problem : problems_of(cluster)) {
    const bool degrades = problem.reason == degraded || waits_for_person(problem) ||
                          problem.reason.appears_under("Degraded=True");
    // Every reason of the backups begins with that word.
    if (degrades && (!problem.reason.text().starts_with("Backup") || holds(cluster, "Stalled"))) {
      return std::move(problem);
    }
  }
  return std::nullopt;
}

bool is_status_old(const Object& cluster) {
  const auto observed = number_at(cluster, schema::kOpenBaoCluster.status.observedGeneration);
  return observed > 0 && observed < kube::number_at(cluster, {"metadata", "generation"});
}

std::optional<Time> coming_backup_retry(const Object& cluster, Time now) {
  // An operator of an earlier release never retries.
  constexpr std::chrono::minutes kOverdue{1};
  const auto parsed = api::parse_cluster(cluster);
  const auto spec = parsed ? api::backup_spec(*parsed) : std::nullopt;
  const auto due = spec ? api::backup_retry(*spec, api::backup_status(*parsed), now) : std::nullopt;
  return due && now < *due + kOverdue ? due : std::nullopt;
}

std::string command_for(std::string_view verb, std::string_view name, const std::string& flags) {
  return "kubectl baokeeper " + std::string(verb) + " " + std::string(name) + flags;
}

std::string ready_servers(const View& view) {
  if (view.ready > view.replicas) {
    return counted(view.ready, "server") + " ready, " + std::to_string(view.replicas) + " wanted";
  }
  return std::to_string(view.ready) + " of " + counted(view.replicas, "server") + " ready";
}

View view_of(const Object& cluster, const std::string& flags) {
  View view;
  view.name = text_at(cluster, {"metadata", "name"});
  view.where = text_at(cluster, {"metadata", "namespace"});
  view.ready = number_at(cluster, schema::kOpenBaoCluster.status.readyReplicas);
  view.replicas = number_at(cluster, schema::kOpenBaoCluster.spec.replicas, 3);
  view.version = text_at(cluster, schema::kOpenBaoCluster.status.currentVersion);
  view.leader = text_at(cluster, schema::kOpenBaoCluster.status.activeLeader);
  view.operations = operations_of(cluster, flags);
  view.problems = problems_of(cluster);
  view.reason = text_at(cluster, schema::kOpenBaoCluster.status.reason);
  view.certificate_until = certificate_until(cluster);
  view.state = state_of(cluster, view);
  return view;
}

}  // namespace baokeeper::plugin
