// Whether twice the servers fit: quotas, nodes, and what Kubernetes makes of a template.
#include "../../../../src/operations/blue_green/capacity/room.hpp"

#include "baokeeper/api/cluster.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::blue_green {
namespace blue_green_room_test {

using kube::Object;

Object parsed(std::string_view text) {
  const auto value = kube::parse_or_null(text);
  EXPECT_TRUE(value.is_object()) << text;
  return value.is_object() ? value.get_object() : Object{};
}

/// A pod of one container `openbao`.
Object pod_spec(std::string_view resources) {
  return parsed(R"({"containers":[{"name":"openbao","resources":)" + std::string(resources) +
                "}]}");
}

constexpr auto kUsual = R"({"requests":{"cpu":"500m","memory":"1Gi"}})";

GreenDemand green(std::string_view resources = kUsual) {
  GreenDemand demand;
  demand.replicas = 3;
  demand.pod_spec = pod_spec(resources);
  demand.claim = parsed(R"({"resources":{"requests":{"storage":"10Gi"}}})");
  demand.job_spec = pod_spec(
      R"({"requests":{"cpu":"10m","memory":"32Mi"},"limits":{"cpu":"1","memory":"128Mi"}})");
  return demand;
}

/// A pod of Blue to which admission added nothing but what every pod has.
Twin twin(std::string_view resources = kUsual) {
  Twin one;
  one.pod_template = pod_spec(kUsual);
  one.pod = pod_spec(resources);
  one.pod["priority"] = 0;
  one.claim = parsed(R"({"storageClassName":"fast"})");
  return one;
}

Object quota(std::string_view hard, std::string_view used, std::string_view spec = "{}") {
  return parsed(R"({"metadata":{"name":"team"},"spec":)" + std::string(spec) +
                R"(,"status":{"hard":)" + std::string(hard) + R"(,"used":)" + std::string(used) +
                "}}");
}

RoomView with_quota(const Object& one,
                    const GreenDemand& demand = green(),
                    const Twin& of = twin()) {
  return decide_room(namespace_demand(demand, of), {one}, std::nullopt);
}

bool says(const RoomView& room, std::string_view words) {
  return room.message.find(words) != std::string::npos;
}

TEST(RoomQuota, ThatIsNotThereLeavesRoom) {
  const auto room = decide_room(namespace_demand(green(), twin()), {}, std::nullopt);
  EXPECT_TRUE(room.enough);
  EXPECT_TRUE(says(room, "nodes may not be read")) << room.message;
}

TEST(RoomQuota, WithoutRoomIsNamedWithWhatItLacks) {
  const auto room =
      with_quota(quota(R"({"requests.memory":"6Gi"})", R"({"requests.memory":"4Gi"})"));
  EXPECT_FALSE(room.enough);
  EXPECT_EQ(
      room.message,
      "3 new servers do not fit: ResourceQuota team lacks "
      "requests.memory 1056Mi (3104Mi needed, 2Gi of 6Gi left). Raise it, or make room in the "
      "namespace.");
}

TEST(RoomQuota, CountsThePodOfAJobToo) {
  EXPECT_TRUE(with_quota(quota(R"({"pods":"7"})", R"({"pods":"3"})")).enough);
  EXPECT_FALSE(with_quota(quota(R"({"count/pods":"6"})", R"({"count/pods":"3"})")).enough);
  EXPECT_TRUE(with_quota(quota(R"({"count/jobs.batch":"1"})", "{}")).enough);
  EXPECT_FALSE(with_quota(quota(R"({"count/jobs.batch":"0"})", "{}")).enough);
}

TEST(RoomQuota, ReadsEveryNotation) {
  const auto fits = [](std::string_view hard, std::string_view used) {
    const std::string name = R"({"requests.cpu":)";
    return with_quota(quota(name + std::string(hard) + "}", name + std::string(used) + "}")).enough;
  };
  // 3 * 500m + 10m
  EXPECT_TRUE(fits(R"("2510m")", R"("1")"));
  EXPECT_TRUE(fits(R"("2.51")", R"("1000m")"));
  EXPECT_TRUE(fits(R"("251e-2")", "1"));
  EXPECT_TRUE(fits("3", R"("1490m")"));
  EXPECT_FALSE(fits(R"("2509m")", R"("1")"));
  EXPECT_FALSE(fits(R"("2.5")", "1"));
  EXPECT_FALSE(fits(R"("3k")", R"("2999")"));
}

TEST(RoomQuota, CountsLimitsAndWhatIsLeftOpen) {
  const auto limits = quota(R"({"limits.memory":"8Gi"})", "{}");
  const auto open = with_quota(limits);
  EXPECT_FALSE(open.enough);
  EXPECT_TRUE(says(open, "takes no pod whose containers leave limits.memory open")) << open.message;
  EXPECT_TRUE(says(open, "spec.resources.limits.memory")) << open.message;
  // A LimitRange gave it to Blue's pods, and will to Green's.
  const auto filled =
      with_quota(limits,
                 green(),
                 twin(R"({"requests":{"cpu":"500m","memory":"1Gi"},"limits":{"memory":"2Gi"}})"));
  EXPECT_TRUE(filled.enough) << filled.message;
  const auto tight =
      with_quota(limits,
                 green(),
                 twin(R"({"requests":{"cpu":"500m","memory":"1Gi"},"limits":{"memory":"3Gi"}})"));
  EXPECT_FALSE(tight.enough);
  EXPECT_TRUE(says(tight, "9344Mi needed, 8Gi of 8Gi left")) << tight.message;
  Twin none;
  EXPECT_TRUE(with_quota(limits, green(), none).enough) << "nobody knows what admission fills in";
}

TEST(RoomQuota, TakesALimitForARequest) {
  const auto room = with_quota(quota(R"({"requests.cpu":"6"})", R"({"requests.cpu":"1"})"),
                               green(R"({"limits":{"cpu":"2","memory":"1Gi"}})"));
  EXPECT_FALSE(room.enough);
  EXPECT_TRUE(says(room, "requests.cpu 1010m (6010m needed, 5 of 6 left)")) << room.message;
}

TEST(RoomQuota, CountsVolumesByTheirClass) {
  EXPECT_FALSE(
      with_quota(quota(R"({"requests.storage":"59Gi"})", R"({"requests.storage":"30Gi"})")).enough);
  EXPECT_TRUE(
      with_quota(quota(R"({"requests.storage":"60Gi"})", R"({"requests.storage":"30Gi"})")).enough);
  EXPECT_FALSE(
      with_quota(quota(R"({"persistentvolumeclaims":"5"})", R"({"persistentvolumeclaims":"3"})"))
          .enough);
  const auto by_class =
      quota(R"({"fast.storageclass.storage.k8s.io/requests.storage":"10Gi"})", "{}");
  EXPECT_FALSE(with_quota(by_class).enough) << "the default class is that of Blue's volume";
  auto demand = green();
  demand.claim["storageClassName"] = "slow";
  EXPECT_TRUE(with_quota(by_class, demand).enough);
}

TEST(RoomQuota, OfAScopeCountsThePodsInIt) {
  const auto scoped = [](std::string_view spec) {
    return with_quota(quota(R"({"pods":"0"})", "{}", spec)).enough;
  };
  EXPECT_FALSE(scoped(R"({"scopes":["NotTerminating"]})"));
  EXPECT_TRUE(scoped(R"({"scopes":["Terminating"]})"));
  EXPECT_FALSE(scoped(R"({"scopes":["NotBestEffort","NotTerminating"]})"));
  EXPECT_TRUE(scoped(R"({"scopes":["BestEffort"]})"));
  EXPECT_TRUE(scoped(R"({"scopes":["CrossNamespacePodAffinity"]})"));
  EXPECT_TRUE(scoped(R"({"scopes":["SomethingNew"]})")) << "nobody knows whether it counts";
  // Volumes are in no scope of pods.
  EXPECT_TRUE(
      with_quota(quota(R"({"requests.storage":"0"})", "{}", R"({"scopes":["NotTerminating"]})"))
          .enough);
}

TEST(RoomQuota, OfAPriorityClassCountsWhereTheClassIsKnown) {
  const auto of_class = [](std::string_view how, const Twin& of) {
    const std::string spec =
        R"({"scopeSelector":{"matchExpressions":[{"scopeName":"PriorityClass",)" +
        std::string(how) + "}]}}";
    return with_quota(quota(R"({"pods":"0"})", "{}", spec), green(), of).enough;
  };
  Twin high = twin();
  high.pod["priorityClassName"] = "high";  // the namespace's default
  EXPECT_FALSE(of_class(R"("operator":"In","values":["high"])", high));
  EXPECT_TRUE(of_class(R"("operator":"NotIn","values":["high"])", high));
  EXPECT_FALSE(of_class(R"("operator":"Exists")", high));
  EXPECT_TRUE(of_class(R"("operator":"In","values":["high"])", twin()));
  EXPECT_FALSE(of_class(R"("operator":"DoesNotExist")", twin()));
  EXPECT_TRUE(of_class(R"("operator":"DoesNotExist")", Twin{})) << "not known";
}

TEST(RoomQuota, ThatWasNotCountedYetTakesNothing) {
  const auto fresh = parsed(R"({"metadata":{"name":"team"},"spec":{"hard":{"pods":"100"}}})");
  EXPECT_FALSE(with_quota(fresh).enough);
  EXPECT_TRUE(says(with_quota(fresh), "has not been counted yet"));
  const auto other = parsed(R"({"metadata":{"name":"team"},"spec":{"hard":{"services":"1"}}})");
  EXPECT_TRUE(with_quota(other).enough);
}

TEST(RoomQuota, EveryOneThatLacksIsNamed) {
  const auto demand = namespace_demand(green(), twin());
  Object second = quota(R"({"configmaps":"5"})", R"({"configmaps":"5"})");
  second["metadata"] = {{"name", "objects"}};
  const auto room =
      decide_room(demand, {quota(R"({"pods":"3"})", R"({"pods":"3"})"), second}, std::nullopt);
  EXPECT_TRUE(says(room, "team lacks pods 4 (4 needed, 0 of 3 left)")) << room.message;
  EXPECT_TRUE(says(room, "objects lacks configmaps 2 (2 needed, 0 of 5 left)")) << room.message;
}

Object node(std::string_view name, std::string_view allocatable, std::string_view spec = "{}") {
  return parsed(R"({"metadata":{"name":")" + std::string(name) + R"(","labels":{"disk":"ssd",)" +
                R"("cores":"8"}},"spec":)" + std::string(spec) + R"(,"status":{"allocatable":)" +
                std::string(allocatable) + "}}");
}

Object on(std::string_view node, std::string_view resources, std::int64_t priority = 0) {
  Object pod{{"metadata", {{"name", "p"}}}, {"spec", pod_spec(resources)}};
  kube::make_at(pod, {"spec"})["nodeName"] = node;
  kube::make_at(pod, {"spec"})["priority"] = priority;
  return pod;
}

constexpr auto kRoomy = R"({"cpu":"4","memory":"8Gi","pods":"110"})";

RoomView with_nodes(std::vector<Object> nodes,
                    const std::vector<Object>& pods = {},
                    const GreenDemand& demand = green(),
                    bool grows = false) {
  const auto needs = namespace_demand(demand, twin());
  NodeSupply supply;
  supply.nodes = std::move(nodes);
  supply.grows = grows;
  add_loads(pods, needs.pods.front().priority, supply.loads);
  return decide_room(needs, {}, supply);
}

TEST(RoomNodes, WithRoomForAllAreEnough) {
  const auto room = with_nodes({node("a", kRoomy)});
  EXPECT_TRUE(room.enough) << room.message;
  EXPECT_EQ(room.message, "");
}

TEST(RoomNodes, ThatAreFullAreNamedWithWhatIsLeft) {
  const auto room = with_nodes({node("a", kRoomy), node("b", kRoomy, R"({"unschedulable":true})")},
                               {on("a", R"({"requests":{"cpu":"3400m","memory":"2Gi"}})")});
  EXPECT_FALSE(room.enough);
  EXPECT_EQ(room.message,
            "3 new servers do not fit: the nodes have room for 1 of 3 "
            "more servers of cpu 500m, memory 1Gi: 1 of 2 nodes take none, and the best other one "
            "has cpu 600m, memory 6Gi and 109 places for pods left. Add a node, or with an "
            "autoscaler add RoomForGreen to spec.upgrade.skipChecks.");
}

TEST(RoomNodes, AddUp) {
  const auto small = R"({"cpu":"600m","memory":"8Gi","pods":"110"})";
  EXPECT_TRUE(with_nodes({node("a", small), node("b", small), node("c", small)}).enough);
  EXPECT_FALSE(with_nodes({node("a", small), node("b", small)}).enough);
  EXPECT_FALSE(with_nodes({node("a", R"({"cpu":"64","memory":"1Ti","pods":"2"})")}).enough)
      << "places for pods count";
}

TEST(RoomNodes, TakeOneServerEachWhereTheyMustBeApart) {
  GreenDemand apart = green();
  apart.pod_spec["affinity"] = parsed(
      R"({"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":)"
      R"("kubernetes.io/hostname","labelSelector":{"matchLabels":{"openbao.org/cluster":"a"}}}]}})");
  const auto room = with_nodes({node("a", kRoomy), node("b", kRoomy)}, {}, apart);
  EXPECT_TRUE(says(room, "room for 2 of 3")) << room.message;
  EXPECT_TRUE(says(room, "spec.scheduling keeps the servers apart")) << room.message;
  EXPECT_TRUE(
      with_nodes({node("a", kRoomy), node("b", kRoomy), node("c", kRoomy)}, {}, apart).enough);
}

TEST(RoomNodes, OfAFullZoneLimitTheOthers) {
  GreenDemand spread = green();
  spread.pod_spec["topologySpreadConstraints"].emplace_array().push_back(parsed(
      R"({"maxSkew":1,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"DoNotSchedule"})"));
  std::vector<Object> nodes{node("a", kRoomy), node("b", kRoomy)};
  EXPECT_FALSE(with_nodes(nodes, {}, spread).enough) << "no node has a zone";
  kube::make_at(nodes[0], {"metadata", "labels"})["topology.kubernetes.io/zone"] = "a";
  kube::make_at(nodes[1], {"metadata", "labels"})["topology.kubernetes.io/zone"] = "b";
  EXPECT_TRUE(with_nodes(nodes, {}, spread).enough);
  EXPECT_TRUE(
      says(with_nodes(nodes, {on("b", R"({"requests":{"cpu":"4"}})")}, spread), "room for 1 of 3"));
}

TEST(RoomQuota, CountsTheAuditVolumes) {
  GreenDemand audited = green();
  audited.audit_claim = parsed(R"({"resources":{"requests":{"storage":"5Gi"}}})");
  EXPECT_TRUE(with_quota(quota(R"({"requests.storage":"45Gi"})", "{}"), audited).enough);
  EXPECT_FALSE(with_quota(quota(R"({"requests.storage":"44Gi"})", "{}"), audited).enough);
}

TEST(RoomNodes, CountWhatRunsThereAndCannotBePushedAside) {
  const auto heavy = R"({"requests":{"cpu":"4"}})";
  EXPECT_FALSE(with_nodes({node("a", kRoomy)}, {on("a", heavy)}).enough);
  EXPECT_TRUE(with_nodes({node("a", kRoomy)}, {on("b", heavy)}).enough);
  EXPECT_TRUE(with_nodes({node("a", kRoomy)}, {on("a", heavy, -10)}).enough) << "it gives way";
  Object ended = on("a", heavy);
  ended["status"] = {{"phase", "Succeeded"}};
  EXPECT_TRUE(with_nodes({node("a", kRoomy)}, {ended}).enough);
}

TEST(RoomNodes, ThatAreTaintedTakeWhatToleratesThem) {
  const auto tainted =
      node("a", kRoomy, R"({"taints":[{"key":"only","value":"bao","effect":"NoSchedule"}]})");
  EXPECT_FALSE(with_nodes({tainted}).enough);
  const auto with = [&](std::string_view toleration) {
    auto demand = green();
    demand.pod_spec["tolerations"] = kube::json::array{parsed(toleration)};
    return with_nodes({tainted}, {}, demand).enough;
  };
  EXPECT_TRUE(with(R"({"key":"only","operator":"Equal","value":"bao"})"));
  EXPECT_TRUE(with(R"({"key":"only","operator":"Exists","effect":"NoSchedule"})"));
  EXPECT_TRUE(with(R"({"operator":"Exists"})"));
  EXPECT_FALSE(with(R"({"key":"only","operator":"Equal","value":"gpu"})"));
  EXPECT_FALSE(with(R"({"key":"only","operator":"Exists","effect":"NoExecute"})"));
  const auto preferred =
      node("a", kRoomy, R"({"taints":[{"key":"only","effect":"PreferNoSchedule"}]})");
  EXPECT_TRUE(with_nodes({preferred}).enough);
}

TEST(RoomNodes, AreSelected) {
  const auto selected = [](std::string_view selector) {
    auto demand = green();
    demand.pod_spec["nodeSelector"] = parsed(selector);
    return with_nodes({node("a", kRoomy)}, {}, demand).enough;
  };
  EXPECT_TRUE(selected(R"({"disk":"ssd"})"));
  EXPECT_FALSE(selected(R"({"disk":"tape"})"));
  EXPECT_FALSE(selected(R"({"gpu":"yes"})"));
}

TEST(RoomNodes, AreSelectedByARequiredAffinity) {
  const auto fits = [](std::string_view expression) {
    auto demand = green();
    demand.pod_spec["affinity"] =
        parsed(R"({"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":)"
               R"({"nodeSelectorTerms":[{"matchExpressions":[)" +
               std::string(expression) + "]}]}}}");
    return with_nodes({node("a", kRoomy)}, {}, demand).enough;
  };
  EXPECT_TRUE(fits(R"({"key":"disk","operator":"In","values":["ssd","nvme"]})"));
  EXPECT_FALSE(fits(R"({"key":"disk","operator":"NotIn","values":["ssd"]})"));
  EXPECT_TRUE(fits(R"({"key":"gpu","operator":"DoesNotExist"})"));
  EXPECT_FALSE(fits(R"({"key":"gpu","operator":"Exists"})"));
  EXPECT_TRUE(fits(R"({"key":"cores","operator":"Gt","values":["4"]})"));
  EXPECT_FALSE(fits(R"({"key":"cores","operator":"Lt","values":["4"]})"));
  EXPECT_TRUE(fits(R"({"key":"gpu","operator":"Newer"})")) << "nobody knows";
}

TEST(RoomNodes, ThatAreAddedOnDemandAreNoObstacle) {
  const auto room = with_nodes({node("a", "{\"cpu\":\"1\"}")}, {}, green(), true);
  EXPECT_TRUE(room.enough);
  EXPECT_TRUE(says(room, "Nodes are added on demand here")) << room.message;
  EXPECT_TRUE(with_nodes({}).enough) << "none is shown";
}

TEST(PodAmounts, CountInitContainersAsTheSchedulerDoes) {
  const auto spec = parsed(R"({
    "containers":[{"name":"a","resources":{"requests":{"cpu":"100m"}}},
                  {"name":"b","resources":{"requests":{"cpu":"200m"}}}],
    "initContainers":[{"name":"i","resources":{"requests":{"cpu":"250m"}}},
                      {"name":"s","restartPolicy":"Always","resources":{"requests":{"cpu":"50m"}}},
                      {"name":"j","resources":{"requests":{"cpu":"400m"}}}],
    "overhead":{"cpu":"10m"}})");
  EXPECT_EQ(pod_amounts(spec, "requests").at("cpu"), 460) << "s stays while j runs";
  EXPECT_TRUE(pod_amounts(spec, "limits").empty());
}

TEST(GreenDemands, AreThoseOfTheRenderedServers) {
  auto cluster = api::parse_cluster(
      {{"metadata", {{"name", "c"}, {"namespace", "ns"}}},
       {"spec",
        {{"version", "2.7.2"},
         {"replicas", 3},
         {"storage", {{"size", "2Gi"}, {"storageClassName", "fast"}}},
         {"resources", {{"requests", {{"cpu", "2"}, {"memory", "4Gi"}}}}},
         {"upgrade", {{"jwtAuthRole", "r"}}}}},
       {"status", {{"release", {{"version", "2.6.2"}, {"image", "openbao:2.6.2"}}}}}});
  ASSERT_TRUE(cluster.ok());
  const api::Colour colour{"0123456789abcdef", "2.7.2", "openbao:2.7.2", 3};
  const auto demand = green_demand(*cluster, colour, "op:1", resources::Platform::Kubernetes);
  EXPECT_EQ(pod_amounts(demand.pod_spec, "requests").at("cpu"), 2000);
  EXPECT_EQ(kube::text_at(demand.claim, {"storageClassName"}), "fast");
  EXPECT_FALSE(demand.job_spec.empty());
}

}  // namespace blue_green_room_test
}  // namespace baokeeper::operations::blue_green
