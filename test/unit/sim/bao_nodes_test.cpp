// What Kubernetes does with the pods and Jobs of a node that stops answering. Real workers keep the
// same clauses.
#include "coro.hpp"
#include "sim/bao/node/nodes.hpp"

namespace baokeeper::sim {
namespace bao_nodes_test {

using namespace std::chrono_literals;

struct NodesTest : test::CoroTest {
  ApiServer server{context, clock};
  ApiClient api{server};
  Fleet fleet{context, clock};
  Kubelet kubelet{context, api, fleet};
  JobController jobs{server, group, 5ms};
  Nodes nodes{server, group, fleet, kubelet, jobs};
  const Ref job{kube::kJobs, {"default", "j"}};

  /// A Job runs on node-0 for ten minutes, if that node lives.
  async::Task<void> begin(bool dead_before = false) {
    group.spawn("kubelet", kubelet.run());
    nodes.favourite = nodes.add("a");
    nodes.add("b");
    if (dead_before) {
      nodes.power_off("node-0");
    }
    server.add(job,
               kube::json::parse(R"({"spec": {"backoffLimit": 0, "template": {"spec": {
      "restartPolicy": "Never",
      "containers": [{"name": "c", "image": "i", "command": ["/bin/sleep", "600"]}]}}}})")
                   .as_object());
    co_await clock.sleep_for(10s);
  }

  kube::Object pod() const {
    const auto pods = server.store().list(kube::kPods, "default");
    return pods.empty() ? kube::Object() : *pods.front();
  }

  static std::string status(const kube::Object& object, std::string_view type) {
    for (const auto& condition : kube::array_at(object, {"status", "conditions"})) {
      if (kube::text_at(condition.as_object(), {"type"}) == type) {
        return std::string(kube::text_at(condition.as_object(), {"status"}));
      }
    }
    return {};
  }
};

CORO_TEST_F(NodesTest, PodsStayReadyForFiftySeconds) {
  co_await begin();
  nodes.power_off("node-0");
  co_await clock.sleep_for(49s);
  EXPECT_EQ(status(pod(), "Ready"), "True");
  co_await clock.sleep_for(2s);
  EXPECT_EQ(status(pod(), "Ready"), "False");
  EXPECT_EQ(status(pod(), "ContainersReady"), "True");
  co_await fleet.stop();
}

CORO_TEST_F(NodesTest, PodsNeverEndAndJobsNeverFailUntilTheNodeIsDeleted) {
  co_await begin();
  nodes.power_off("node-0");
  co_await clock.sleep_for(349s);
  EXPECT_FALSE(kube::is_deleting(pod()));
  co_await clock.sleep_for(2s);
  EXPECT_TRUE(kube::is_deleting(pod()));
  EXPECT_EQ(status(pod(), "DisruptionTarget"), "True");
  co_await clock.sleep_for(10min);
  nodes.remove("node-0");
  co_await clock.sleep_for(44s);
  EXPECT_TRUE(kube::is_deleting(pod()));
  EXPECT_EQ(status(server.object(job), "FailureTarget"), "True");
  EXPECT_EQ(status(server.object(job), "Failed"), "");
  co_await clock.sleep_for(2s);
  EXPECT_TRUE(pod().empty());
  EXPECT_EQ(status(server.object(job), "Failed"), "True");
  co_await fleet.stop();
}

CORO_TEST_F(NodesTest, ADeadNodeGetsPodsUntilItIsTainted) {
  co_await begin(true);
  EXPECT_EQ(kube::at(pod(), {"spec", "nodeName"}), "node-0");
  co_await clock.sleep_for(1min);
  EXPECT_EQ(status(pod(), "Ready"), "");
  server.add(
      {kube::kPods, {"default", "a"}},
      kube::json::parse(R"({"spec": {"containers": [{"name": "c", "image": "i"}]}})").as_object());
  co_await clock.sleep_for(1s);
  EXPECT_EQ(kube::at(pod(), {"spec", "nodeName"}), "node-1");
  co_await fleet.stop();
}

CORO_TEST_F(NodesTest, AJobThatWasCutOffRunsOn) {
  co_await begin();
  nodes.cut_off("node-0");
  co_await clock.sleep_for(1min);
  nodes.bring_back("node-0");
  co_await clock.sleep_for(5s);
  EXPECT_EQ(status(pod(), "Ready"), "True");
  co_await clock.sleep_for(10min);
  EXPECT_EQ(status(server.object(job), "Complete"), "True");
  co_await fleet.stop();
}

CORO_TEST_F(NodesTest, AJobFailsWhenItsNodeHasRestarted) {
  co_await begin();
  nodes.power_off("node-0");
  co_await clock.sleep_for(1min);
  nodes.bring_back("node-0");
  co_await clock.sleep_for(5s);
  EXPECT_EQ(status(server.object(job), "Failed"), "True");
  co_await fleet.stop();
}

}  // namespace bao_nodes_test
}  // namespace baokeeper::sim
