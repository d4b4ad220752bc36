// The question whether twice the servers fit, at an API server that has quotas, nodes and pods, and
// at one that refuses or fails.
#include "../../src/operations/blue_green/capacity/ask_room.hpp"
#include "coro.hpp"
#include "sim/kube/api_client.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::blue_green {
namespace room_test {

namespace json = boost::json;

constexpr kube::Resource kQuotas{"", "v1", "resourcequotas", "ResourceQuota"};
constexpr kube::Resource kNodes{"", "v1", "nodes", "Node", false};

json::object pod_spec(std::string_view memory) {
  const json::object requests{{"cpu", "500m"}, {"memory", memory}};
  return {{"containers",
           json::array{json::object{{"name", "openbao"},
                                    {"image", "openbao:2.7.2"},
                                    {"resources", json::object{{"requests", requests}}}}}}};
}

struct Room : test::CoroTest {
  Room() {
    for (const auto* name : {"ns", "other", "kube-system"}) {
      if (server.object({kube::kNamespaces, {"", name}}).empty()) {
        server.add({kube::kNamespaces, {"", name}}, {});
      }
    }
    auto blue = pod_spec("1Gi");
    blue["nodeName"] = "one";
    server.add({kube::kPods, {"ns", "c-0"}}, {{"spec", blue}});
    node("one", "4Gi");
  }
  void quota(std::string_view pods) {
    const json::object hard{{"pods", pods}};
    server.add({kQuotas, {"ns", "team"}},
               {{"spec", json::object{{"hard", hard}}},
                {"status", json::object{{"hard", hard}, {"used", json::object{{"pods", "1"}}}}}});
  }
  void node(std::string_view name, std::string_view memory) {
    server.add({kNodes, {"", std::string(name)}},
               {{"status",
                 json::object{{"allocatable",
                               json::object{{"cpu", "8"}, {"memory", memory}, {"pods", "110"}}}}}});
  }
  RoomQuestion question() {
    RoomQuestion asked;
    asked.ns = "ns";
    asked.green.replicas = 3;
    asked.green.pod_spec = pod_spec("1Gi");
    asked.blue_template = pod_spec("1Gi");
    asked.blue_pod = "c-0";
    return asked;
  }
  /// Every read of `resource` fails so.
  void fail(kube::Resource resource, int status, std::string reason) {
    client.faults = sim::when(
        [resource](const sim::Call& call) { return call.request.ref.resource == resource; },
        sim::Fault::refuse(status, std::move(reason)));
  }

  sim::ApiServer server{context, clock};
  sim::ApiClient client{server, "operator"};
};

CORO_TEST_F(Room, IsThere) {
  quota("4");
  const auto room = co_await ask_room(client, question());
  EXPECT_TRUE(room.enough) << room.message;
  EXPECT_EQ(room.message, "");
}

CORO_TEST_F(Room, ThatAQuotaLacks) {
  quota("3");
  const auto room = co_await ask_room(client, question());
  EXPECT_FALSE(room.enough);
  EXPECT_NE(room.message.find("team lacks pods 1"), std::string::npos) << room.message;
}

CORO_TEST_F(Room, ThatNodesLackBecauseOfPodsOfOtherNamespaces) {
  auto other = pod_spec("1Gi");
  other["nodeName"] = "one";
  for (int i = 0; i < 2; ++i) {
    server.add({kube::kPods, {"other", "p" + std::to_string(i)}}, {{"spec", other}});
  }
  const auto room = co_await ask_room(client, question());
  EXPECT_FALSE(room.enough);
  EXPECT_NE(room.message.find("room for 1 of 3"), std::string::npos) << room.message;
  const kube::Ref status{kube::kConfigMaps, {"kube-system", "cluster-autoscaler-status"}};
  server.add(status, {{"data", json::object{{"status", "x"}}}});
  const auto grows = co_await ask_room(client, question());
  EXPECT_TRUE(grows.enough) << grows.message;
}

CORO_TEST_F(Room, IsAQuestionOfQuotasWhereNodesMayNotBeRead) {
  fail(kNodes, 403, "Forbidden");
  const auto room = co_await ask_room(client, question());
  EXPECT_TRUE(room.enough);
  EXPECT_NE(room.message.find("nodes may not be read"), std::string::npos) << room.message;
}

CORO_TEST_F(Room, IsNotKnownWhereSomethingCannotBeRead) {
  for (const auto& resource : {kQuotas, kNodes, kube::kPods}) {
    fail(resource, 500, "InternalError");
    const auto room = co_await ask_room(client, question());
    EXPECT_FALSE(room.enough) << resource.kind;
    EXPECT_NE(room.message.find("is not known"), std::string::npos) << room.message;
  }
  fail(kQuotas, 403, "Forbidden");
  const auto room = co_await ask_room(client, question());
  EXPECT_FALSE(room.enough) << "the quotas of the namespace are never left out";
}

CORO_TEST_F(Room, IsAskedForInThePreflightAndKeptForAMoment) {
  auto parsed = api::parse_cluster(
      {{"metadata", {{"name", "c"}, {"namespace", "ns"}}},
       {"spec", {{"version", "2.7.2"}, {"replicas", 3}, {"storage", {{"size", "1Gi"}}}}},
       {"status", {{"release", {{"version", "2.6.2"}, {"image", "openbao:2.6.2"}}}}}});
  CO_ASSERT_TRUE(parsed.ok());
  const auto cluster = std::make_shared<const api::Cluster>(std::move(parsed).value());
  Record record;
  api::BlueGreenStatus& status = record.blue_green.emplace();
  status.operation_id = "bg-v2-00000001";
  status.blue = {"", "2.6.2", "openbao:2.6.2", 3};
  status.green = {"0123456789abcdef", "2.7.2", "openbao:2.7.2", 3};
  kube::Store store;
  Memory memory;
  const RoomSettings settings{"operator:1"};
  status.phase = api::BlueGreenPhase::Syncing;
  const auto later =
      co_await ask_room_in_preflight(client, clock, store, cluster, record, settings, memory);
  EXPECT_FALSE(later);
  status.phase = api::BlueGreenPhase::Preflight;
  const auto first =
      co_await ask_room_in_preflight(client, clock, store, cluster, record, settings, memory);
  CO_ASSERT_TRUE(first.has_value());
  EXPECT_TRUE(first->enough) << first->message;
  const auto asked = client.requests();
  const auto again =
      co_await ask_room_in_preflight(client, clock, store, cluster, record, settings, memory);
  EXPECT_TRUE(again.has_value());
  EXPECT_EQ(client.requests(), asked);
  co_await clock.sleep_until(clock.now() + std::chrono::seconds(10));
  const auto anew =
      co_await ask_room_in_preflight(client, clock, store, cluster, record, settings, memory);
  EXPECT_TRUE(anew.has_value());
  EXPECT_GT(client.requests(), asked);
}

}  // namespace room_test
}  // namespace baokeeper::operations::blue_green
