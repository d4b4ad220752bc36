#include "room_quota.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace baokeeper::operations::blue_green {
namespace {

using kube::Object;
using kube::text_at;

enum class Match { Yes, No, Unknown };

constexpr double kOneObject = 1000;

/// The names under which quotas count an amount that pods request or are limited to.
Amounts quota_names(const Amounts& amounts, std::string_view part) {
  Amounts named;
  for (const auto& [resource, amount] : amounts) {
    const bool basic = resource == "cpu" || resource == "memory" ||
                       resource == "ephemeral-storage" || resource.starts_with("hugepages-");
    if (part == "requests" && basic) {
      named[resource] = amount;
    }
    if (part == "requests" || basic) {
      named[fmt::format("{}.{}", part, resource)] = amount;
    }
  }
  return named;
}

void add_times(Amounts& to, const Amounts& each, int count) {
  for (const auto& [name, amount] : each) {
    to[name] += amount * count;
  }
}

Amounts needs_of(const PodDemand& pods) {
  Amounts needs;
  needs["pods"] = needs["count/pods"] = pods.count * kOneObject;
  for (const char* part : {"requests", "limits"}) {
    add_times(needs, quota_names(pod_amounts(pods.spec, part), part), pods.count);
  }
  return needs;
}

Amounts needs_of_claims(const NamespaceDemand& demand, const Object& claim) {
  Amounts each{{"persistentvolumeclaims", kOneObject}};
  const auto size = amounts_of(kube::object_at(claim, {"resources", "requests"}));
  if (const auto storage = size.find("storage"); storage != size.end()) {
    each["requests.storage"] = storage->second;
  }
  const std::string named(text_at(claim, {"storageClassName"}));
  const std::string storage_class = named.empty() ? demand.storage_class.value_or("") : named;
  if (!storage_class.empty()) {
    for (const auto& [name, amount] : Amounts(each)) {
      each[storage_class + ".storageclass.storage.k8s.io/" + name] = amount;
    }
  }
  each["count/persistentvolumeclaims"] = kOneObject;
  Amounts needs;
  add_times(needs, each, demand.claims);
  return needs;
}

bool is_best_effort(const Object& pod_spec) {
  for (const char* part : {"requests", "limits"}) {
    const auto amounts = pod_amounts(pod_spec, part);
    if (amounts.contains("cpu") || amounts.contains("memory")) {
      return false;
    }
  }
  return true;
}

Match yes_if(bool matches) { return matches ? Match::Yes : Match::No; }

Match class_matches(const PodDemand& pods, const Object& term) {
  const std::string named(text_at(pods.spec, {"priorityClassName"}));
  if (named.empty() && !pods.priority_class) {
    return Match::Unknown;
  }
  const std::string name = named.empty() ? *pods.priority_class : named;
  const auto how = text_at(term, {"operator"});
  const auto& values = kube::array_at(term, {"values"});
  const bool listed = std::any_of(values.begin(), values.end(), [&](const auto& value) {
    const auto* text = value.if_string();
    return text != nullptr && std::string_view(text->data(), text->size()) == name;
  });
  if (how == "In") {
    return yes_if(listed);
  }
  if (how == "NotIn") {
    return yes_if(!listed);
  }
  if (how == "Exists" || how.empty()) {
    return yes_if(!name.empty());
  }
  return how == "DoesNotExist" ? yes_if(name.empty()) : Match::Unknown;
}

/// `term`: of a scopeSelector, or an empty one for an entry of `scopes`.
Match scope_matches(const PodDemand& pods, std::string_view scope, const Object& term) {
  if (scope == "Terminating" || scope == "NotTerminating") {
    const bool ends = kube::number_at(pods.spec, {"activeDeadlineSeconds"}, -1) >= 0;
    return yes_if(ends == (scope == "Terminating"));
  }
  if (scope == "BestEffort" || scope == "NotBestEffort") {
    const bool best_effort = is_best_effort(pods.spec);
    // What a LimitRange makes of a pod that asks for nothing is not known.
    return best_effort && !pods.as_admitted ? Match::Unknown
                                            : yes_if(best_effort == (scope == "BestEffort"));
  }
  if (scope == "PriorityClass") {
    return class_matches(pods, term);
  }
  // Terms with other namespaces are none of those that we render.
  return scope == "CrossNamespacePodAffinity" ? Match::No : Match::Unknown;
}

bool has_scopes(const Object& quota) {
  return !kube::array_at(quota, {"spec", "scopes"}).empty() ||
         !kube::array_at(quota, {"spec", "scopeSelector", "matchExpressions"}).empty();
}

/// Whether the quota counts these pods: all of its scopes have to match.
Match counts(const Object& quota, const PodDemand& pods) {
  Match all = Match::Yes;
  const auto add = [&all](Match one) {
    all = all == Match::No || one == Match::No ? Match::No : one == Match::Unknown ? one : all;
  };
  for (const auto& scope : kube::array_at(quota, {"spec", "scopes"})) {
    const auto* text = scope.if_string();
    add(text == nullptr ? Match::Unknown
                        : scope_matches(pods, {text->data(), text->size()}, Object{}));
  }
  for (const auto& term : kube::array_at(quota, {"spec", "scopeSelector", "matchExpressions"})) {
    const auto* object = term.if_object();
    add(object == nullptr ? Match::Unknown
                          : scope_matches(pods, text_at(*object, {"scopeName"}), *object));
  }
  return all;
}

/// A quota that counts processors or memory takes no pod with a container that leaves them open.
std::string left_open(const Amounts& hard, const PodDemand& pods) {
  static constexpr std::array<std::array<std::string_view, 3>, 6> kWanted{
      {{"cpu", "requests", "cpu"},
       {"requests.cpu", "requests", "cpu"},
       {"limits.cpu", "limits", "cpu"},
       {"memory", "requests", "memory"},
       {"requests.memory", "requests", "memory"},
       {"limits.memory", "limits", "memory"}}};
  if (!pods.as_admitted) {
    return {};
  }
  for (const auto& [name, part, resource] : kWanted) {
    if (!hard.contains(name)) {
      continue;
    }
    for (const char* list : {"initContainers", "containers"}) {
      for (const auto& entry : kube::array_at(pods.spec, {list})) {
        const auto* container = entry.if_object();
        if (container != nullptr && kube::text_at(*container, {"name"}) != "" &&
            !kube::object_at(*container, {"resources", part}).contains(resource)) {
          return fmt::format(
              "takes no pod whose containers leave {} open, as {} does (set "
              "spec.resources.{}.{})",
              name,
              text_at(*container, {"name"}),
              part,
              resource);
        }
      }
    }
  }
  return {};
}

std::string lacks(const Amounts& hard, const Amounts& used, const Amounts& needs) {
  std::string all;
  for (const auto& [name, need] : needs) {
    const auto limit = hard.find(name);
    if (limit == hard.end() || need == 0) {
      continue;
    }
    const auto in_use = used.find(name);
    const double left =
        std::max(0.0, limit->second - (in_use == used.end() ? 0.0 : in_use->second));
    if (need > left) {
      all += fmt::format("{}{} {} ({} needed, {} of {} left)",
                         all.empty() ? "lacks " : ", ",
                         name,
                         shown_amount(name, need - left),
                         shown_amount(name, need),
                         shown_amount(name, left),
                         shown_amount(name, limit->second));
    }
  }
  return all;
}

}  // namespace

std::string quota_trouble(const Object& quota, const NamespaceDemand& demand) {
  const bool is_counted = kube::object_at(quota, {"status"}).contains("hard");
  const Amounts hard = amounts_of(kube::object_at(quota, {is_counted ? "status" : "spec", "hard"}));
  Amounts needs;
  for (const PodDemand& pods : demand.pods) {
    if (counts(quota, pods) != Match::Yes) {
      continue;
    }
    if (auto open = left_open(hard, pods); !open.empty()) {
      return open;
    }
    add_times(needs, needs_of(pods), 1);
  }
  if (!has_scopes(quota)) {
    add_times(needs, needs_of_claims(demand, demand.claim), 1);
    if (!demand.audit_claim.empty()) {
      add_times(needs, needs_of_claims(demand, demand.audit_claim), 1);
    }
    add_times(needs, demand.objects, 1);
  }
  const bool concerns = std::any_of(
      needs.begin(), needs.end(), [&](const auto& need) { return hard.contains(need.first); });
  if (!is_counted && concerns) {
    return "has not been counted yet, and takes nothing until it is";
  }
  return lacks(hard, amounts_of(kube::object_at(quota, {"status", "used"})), needs);
}

}  // namespace baokeeper::operations::blue_green
