#include "baokeeper/api/diagnosis/diagnosis.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/status_tables.hpp"

#include <utility>

namespace baokeeper::api {
namespace {

template <class Enum>
std::vector<std::pair<std::string_view, Enum>> names_of() {
  std::vector<std::pair<std::string_view, Enum>> names;
  for (const Enum value : enumerators<Enum>()) {
    names.emplace_back(enum_name(value), value);
  }
  return names;
}

}  // namespace

void describe(MemberTable& table, WayOut& way) {
  static const auto actions = names_of<Remedy>();
  const auto& key = schema::kWayOut;
  table.add_named(key.action, way.action, actions);
  table.add(key.subject, way.subject);
  table.add(key.value, way.value);
  table.add(key.when, way.when);
}

void describe(MemberTable& table, RankedProblem& problem) {
  static const auto classes = names_of<ProblemClass>();
  const auto& key = schema::kProblem;
  table.add(key.reason, problem.reason);
  table.add_named(key.class_, problem.problem_class, classes);
  table.add(key.subjects, problem.subjects);
  table.add(key.since, problem.since);
  table.add(key.message, problem.message);
  table.add(key.needsPerson, problem.needs_person);
  table.add(key.waysOut, problem.ways);
}

std::vector<RankedProblem> ranked_problems(const kube::Object& status) {
  std::vector<RankedProblem> problems;
  MemberTable::reader(status).add(schema::kStatus.problems, problems);
  return problems;
}

kube::json::array to_json(const std::vector<RankedProblem>& problems) {
  kube::json::array list;
  for (const RankedProblem& problem : problems) {
    list.emplace_back(MemberTable::write(problem));
  }
  return list;
}

}  // namespace baokeeper::api
