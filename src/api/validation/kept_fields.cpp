#include "baokeeper/api/kept_fields.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/base/hash.hpp"

#include <algorithm>
#include <charconv>

namespace baokeeper::api {
namespace {

/// The value at "spec.a[2].b" or "spec.a.labels[key]"; null where there is none.
const kube::json::value* value_at(const kube::json::value& spec, std::string_view path) {
  const kube::json::value* value = &spec;
  path.remove_prefix(std::min(path.find_first_of(".["), path.size()));
  while (!path.empty() && value != nullptr) {
    const bool bracket = path.front() == '[';
    const auto end = std::min(path.find_first_of(bracket ? "]" : ".[", 1), path.size());
    const std::string_view step = path.substr(1, end - 1);
    path.remove_prefix(std::min(end + (bracket ? 1 : 0), path.size()));
    if (const auto* list = value->if_array()) {
      std::size_t index = 0;
      std::from_chars(step.data(), step.data() + step.size(), index);
      value = list->if_contains(index);
    } else {
      value = value->is_object() ? value->get_object().if_contains(step) : nullptr;
    }
  }
  return value;
}

/// With the cluster's UID, so that nobody looks a short secret up by its hash in a table.
std::string mark_of(const Cluster& cluster, const FieldProblem& problem) {
  const kube::json::value spec = cluster.spec;
  const auto* value = problem.path.starts_with("spec.") ? value_at(spec, problem.path) : nullptr;
  const std::string text = value == nullptr ? "null" : kube::canonical_text(*value);
  return sha256_hex(cluster.uid + " " + problem.path + " " + text).substr(0, 16);
}

/// A refused spec is always Stalled.
bool was_accepted(const Cluster& cluster) {
  const auto conditions = parse_conditions(at(cluster.status, schema::kStatus.conditions));
  const Condition* stalled = find(conditions, condition::kStalled);
  return cluster.initialized() && cluster.release() && stalled != nullptr &&
         stalled->status == ConditionStatus::False &&
         stalled->observed_generation == cluster.generation;
}

}  // namespace

std::vector<std::string> kept_fields(const Object& status) {
  std::vector<std::string> marks;
  for (const auto& mark : array_at(status, schema::kStatus.workload.keptFields)) {
    if (mark.is_string()) {
      marks.emplace_back(mark.get_string());
    }
  }
  return marks;
}

std::vector<std::string> fields_to_keep(const Cluster& cluster,
                                        const std::vector<FieldProblem>& broken) {
  if (broken.empty()) {
    return {};
  }
  const std::vector<std::string> before = kept_fields(cluster.status);
  std::vector<FieldProblem> of_spec_alone;
  if (was_accepted(cluster)) {
    // Some rules look at status, and begin to apply without an edit or another release.
    Cluster bare = cluster;
    bare.status.clear();
    of_spec_alone = broken_rules(bare);
  }
  std::vector<std::string> marks;
  for (const FieldProblem& problem : broken) {
    std::string mark = mark_of(cluster, problem);
    // An unknown field comes from a newer release, and this one would not do what it says.
    const bool is_new_rule =
        !problem.unknown_field && std::ranges::count(of_spec_alone, problem) > 0;
    if ((is_new_rule || std::ranges::count(before, mark) > 0) &&
        std::ranges::count(marks, mark) == 0) {
      marks.push_back(std::move(mark));
    }
  }
  return marks;
}

std::vector<FieldProblem> without_kept(const Cluster& cluster,
                                       std::vector<FieldProblem> broken,
                                       const std::vector<std::string>& kept) {
  std::erase_if(broken, [&](const FieldProblem& problem) {
    return !kept.empty() && std::ranges::count(kept, mark_of(cluster, problem)) > 0;
  });
  return broken;
}

}  // namespace baokeeper::api
