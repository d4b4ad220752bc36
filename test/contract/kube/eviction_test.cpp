// Evictions, as `kubectl drain` and the stories with real servers ask for them. No controller runs
// beside either server, so the clauses write the status of pods and budgets themselves.
#include "contract/kube/contract.hpp"

namespace baokeeper::contract {
namespace {

/// A pod with the label app=bao that is Ready, or that has not started.
async::Task<void> make_pod_to_evict(World& world, std::string name, bool runs) {
  const Ref account{kube::kServiceAccounts, {world.ns, name}};
  co_await must_create(world, account, {});
  const json::array containers{json::object{{"name", "openbao"}, {"image", "openbao:1"}}};
  const Ref pod{kube::kPods, {world.ns, name}};
  Object body{{"metadata", json::object{{"labels", json::object{{"app", "bao"}}}}},
              {"spec", json::object{{"serviceAccountName", name}, {"containers", containers}}}};
  co_await must_create(world, pod, std::move(body));
  if (runs) {
    const json::array ready{json::object{{"type", "Ready"}, {"status", "True"}}};
    Object status{{"status", json::object{{"phase", "Running"}, {"conditions", ready}}}};
    co_await must_patch(world, pod, std::move(status), "status");
  }
}

/// The HTTP status of a refusal; 201 where the pod was evicted.
async::Task<int> evict_pod(World& world, std::string name) {
  const Ref pod{kube::kPods, {world.ns, name}};
  Object body{{"apiVersion", "policy/v1"},
              {"kind", "Eviction"},
              {"metadata", json::object{{"name", name}, {"namespace", world.ns}}}};
  const auto answer = co_await world.api.post(pod, "eviction", std::move(body));
  co_return answer ? 201 : answer.error().http_status;
}

}  // namespace

CONTRACT(AnEvictionDeletesAPodThatHasNoBudget) {
  co_await make_pod_to_evict(world, "bao-0", true);
  const int first = co_await evict_pod(world, "bao-0");
  EXPECT_EQ(first, 201);
  const int again = co_await evict_pod(world, "bao-0");
  EXPECT_EQ(again, 404) << "it had no node, so it went at once";
}

CONTRACT(ABudgetRefusesTheEvictionThatIsOneTooMany) {
  co_await make_pod_to_evict(world, "bao-0", true);
  co_await make_pod_to_evict(world, "bao-1", true);
  co_await make_pod_to_evict(world, "bao-2", false);
  const Ref budget{kube::kPodDisruptionBudgets, {world.ns, "bao"}};
  const json::object selector{{"matchLabels", json::object{{"app", "bao"}}}};
  Object body{{"spec", json::object{{"minAvailable", 1}, {"selector", selector}}}};
  co_await must_create(world, budget, std::move(body));
  Object status{{"status",
                 json::object{{"observedGeneration", 1},
                              {"expectedPods", 3},
                              {"currentHealthy", 2},
                              {"desiredHealthy", 1},
                              {"disruptionsAllowed", 1}}}};
  co_await must_patch(world, budget, std::move(status), "status");

  const int first = co_await evict_pod(world, "bao-0");
  EXPECT_EQ(first, 201);
  const int second = co_await evict_pod(world, "bao-1");
  EXPECT_EQ(second, 429);
  const Ref spared{kube::kPods, {world.ns, "bao-1"}};
  const auto kept = co_await must_get(world, spared);
  EXPECT_FALSE(kube::is_deleting(kept));
  const int pending = co_await evict_pod(world, "bao-2");
  EXPECT_EQ(pending, 201) << "a pod that has not started counts for no budget";
}

}  // namespace baokeeper::contract
