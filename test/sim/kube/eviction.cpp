#include "sim/kube/eviction.hpp"

#include "sim/kube/api_server.hpp"
#include "sim/kube/selector.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace baokeeper::sim {
namespace {

struct DisruptionBudget {
  std::int64_t healthy = 0;
  std::int64_t desired = 0;
  std::int64_t allowed = 0;
};

bool is_ready_for_budget(const Object& pod) {
  return std::ranges::any_of(kube::array_at(pod, {"status", "conditions"}), [](const auto& entry) {
    return kube::text_at(entry.as_object(), {"type"}) == "Ready" &&
           kube::text_at(entry.as_object(), {"status"}) == "True";
  });
}

bool budget_selects(const Object& budget, const Object& pod) {
  return kube::at(budget, {"spec", "selector"}).is_object() &&
         label_selector_matches(kube::object_at(budget, {"spec", "selector"}),
                                kube::object_at(pod, {"metadata", "labels"}));
}

/// A number of pods, or a percentage of `all` that is rounded up.
std::int64_t pods_meant_by(const boost::json::value& amount, std::int64_t all) {
  constexpr std::int64_t kWhole = 100;
  return amount.is_string()
             ? (std::stoll(std::string(amount.get_string())) * all + kWhole - 1) / kWhole
             : amount.to_number<std::int64_t>();
}

/// Pods of a StatefulSet count as many as it asks for, so that one that is gone is missed.
DisruptionBudget budget_from_pods(const Store& store, const Object& budget, const std::string& ns) {
  std::map<std::string, std::int64_t, std::less<>> replicas;  // by UID
  for (const auto& set : store.list(kube::kStatefulSets, ns)) {
    replicas.emplace(kube::uid_of(*set), kube::number_at(*set, {"spec", "replicas"}));
  }
  DisruptionBudget found;
  std::int64_t expected = 0;
  for (const auto& pod : store.list(kube::kPods, ns)) {
    if (budget_selects(budget, *pod)) {
      const auto owner = replicas.find(kube::controller_uid_of(*pod));
      expected += owner == replicas.end() ? 1 : std::exchange(owner->second, 0);
      found.healthy += is_ready_for_budget(*pod) && !kube::is_deleting(*pod) ? 1 : 0;
    }
  }
  const auto& most = kube::at(budget, {"spec", "maxUnavailable"});
  const auto& least = kube::at(budget, {"spec", "minAvailable"});
  if (!most.is_null()) {
    found.desired = std::max<std::int64_t>(expected - pods_meant_by(most, expected), 0);
  } else if (!least.is_null()) {
    found.desired = pods_meant_by(least, expected);
  }
  found.allowed = std::max<std::int64_t>(found.healthy - found.desired, 0);
  return found;
}

}  // namespace

std::optional<Reply> eviction_refusal(ApiServer& server, const Request& request) {
  const auto pod = server.store().find(request.ref);
  if (!pod) {
    return not_found(request.ref);
  }
  const auto phase = kube::text_at(*pod, {"status", "phase"});
  if (phase == "Pending" || phase == "Succeeded" || phase == "Failed" || kube::is_deleting(*pod)) {
    return std::nullopt;
  }
  const std::string& ns = request.ref.key.namespace_;
  auto budgets = server.store().list(kube::kPodDisruptionBudgets, ns);
  std::erase_if(budgets, [&pod](const auto& budget) { return !budget_selects(*budget, *pod); });
  if (budgets.empty()) {
    return std::nullopt;
  }
  if (budgets.size() > 1) {
    return failure(500,
                   "",
                   "This pod has more than one PodDisruptionBudget, which the eviction subresource "
                   "does not support.");
  }
  const Object& budget = *budgets.front();
  const auto said = [&budget](std::string_view name) {
    return kube::number_at(budget, {"status", name});
  };
  const bool written =
      said("observedGeneration") > 0 &&
      said("observedGeneration") >= kube::number_at(budget, {"metadata", "generation"});
  const DisruptionBudget now = written ? DisruptionBudget{said("currentHealthy"),
                                                          said("desiredHealthy"),
                                                          said("disruptionsAllowed")}
                                       : budget_from_pods(server.store(), budget, ns);
  const bool unready_may_go =
      kube::text_at(budget, {"spec", "unhealthyPodEvictionPolicy"}) == "AlwaysAllow" ||
      (now.healthy >= now.desired && now.desired > 0);
  if (!is_ready_for_budget(*pod) && unready_may_go) {
    return std::nullopt;
  }
  if (now.allowed == 0) {
    return failure(429,
                   "TooManyRequests",
                   "Cannot evict pod as it would violate the pod's disruption budget.");
  }
  if (written && !request.write.dry_run) {
    server.edit(
        {kube::kPodDisruptionBudgets, kube::key_of(budget)},
        [&now](Object& object) {
          kube::make_at(object, {"status"})["disruptionsAllowed"] = now.allowed - 1;
        },
        "status",
        "kube-apiserver");
  }
  return std::nullopt;
}

}  // namespace baokeeper::sim
