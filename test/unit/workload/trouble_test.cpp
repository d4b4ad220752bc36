#include "../../../src/workload/health/decide_trouble.hpp"
#include "observations.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/base/duration.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace trouble_test {

std::vector<std::string> reasons(const Observation& seen) {
  std::vector<std::string> list;
  for (const auto& trouble : find_trouble(seen)) {
    list.push_back(trouble.reason);
  }
  return list;
}

TEST(Trouble, AHealthyClusterHasNone) { EXPECT_TRUE(find_trouble(healthy()).empty()); }

TEST(Trouble, NobodyLeadsAndThePodsThatAreAwayAreNamed) {
  Observation seen = healthy();
  for (int ordinal : {0, 1}) {
    seen.pods.at(ordinal).ready = false;
    seen.pods.at(ordinal).waiting_reason = "Unschedulable";
    seen.pods.at(ordinal).created_at = seen.now - std::chrono::minutes{1};
    seen.servers.erase(ordinal);
  }
  ASSERT_EQ(reasons(seen), std::vector<std::string>{"QuorumLost"});
  const std::string message = find_trouble(seen).front().message;
  EXPECT_NE(message.find("c-0 (Unschedulable), c-1 (Unschedulable)"), std::string::npos) << message;
  EXPECT_EQ(message.find("c-2"), std::string::npos) << message;
}

TEST(Trouble, AReadyServerThatTheOperatorCannotHearMayLead) {
  Observation seen = healthy();
  seen.servers.at(0) = ServerView{};
  EXPECT_TRUE(find_trouble(seen).empty());
  seen.servers.at(0) = make_server(false);
  EXPECT_EQ(reasons(seen), std::vector<std::string>{"NoLeaderElected"}) << "everybody was heard";
}

TEST(Trouble, ReadyServersThatTheLastOneCannotHearEitherAreAway) {
  Observation seen = healthy();
  seen.servers.at(0) = seen.servers.at(1) = ServerView{};
  EXPECT_TRUE(find_trouble(seen).empty());
  seen.pods.at(2).silent_peers = "c-0 c-1";
  EXPECT_EQ(reasons(seen), std::vector<std::string>{"QuorumLost"});
}

TEST(Trouble, ANodeWithVotersOfBothColoursIsNamedAsTheCause) {
  Observation seen = healthy();
  api::BlueGreenStatus upgrade;
  upgrade.phase = api::BlueGreenPhase::DemotingBlue;
  upgrade.blue = {"", "2.6.2", "openbao:2.6.2", 3};
  upgrade.green = {"30b1090d66549592", "2.7.2", "openbao:2.7.2", 3};
  seen.cluster.status["blueGreen"] = api::to_json(upgrade);
  seen.servers.at(0) = ServerView{};
  PodView& green = seen.green.pods.emplace(0, make_pod(0)).first->second;
  green.name = "c-30b1090d66549592-0";
  green.node = "node-7";
  seen.pods.at(1).silent_peers = "c-0 " + green.name;
  ASSERT_EQ(reasons(seen), std::vector<std::string>{"QuorumLost"});
  EXPECT_NE(find_trouble(seen).front().message.find("node node-7"), std::string::npos);
}

TEST(Trouble, AHungLeaderThatGotSigtermIsNamedAndNoRecoveryIsOffered) {
  Observation seen = healthy();
  seen.pods.at(0).ready = false;
  seen.pods.at(0).running = seen.pods.at(0).labelled_active = true;
  seen.servers.at(0) = ServerView{};
  ASSERT_EQ(reasons(seen), std::vector<std::string>{"NoLeaderElected"});
  const std::string message = find_trouble(seen).front().message;
  EXPECT_NE(message.find("data-c-0"), std::string::npos) << message;
  EXPECT_EQ(message.find("recover"), std::string::npos) << message;
}

TEST(Trouble, AClusterThatNeverLivedHasNoQuorumToLose) {
  Observation seen = healthy();
  seen.cluster = make_cluster(false);
  seen.servers.clear();
  EXPECT_TRUE(find_trouble(seen).empty());
}

TEST(Trouble, ASealedServerIsNamedWithItsSecret) {
  Observation seen = healthy();
  seen.servers.at(2).sealed = true;
  seen.pods.at(2).ready = false;
  ASSERT_EQ(reasons(seen), std::vector<std::string>{"ServerSealed"});
  const std::string message = find_trouble(seen).front().message;
  EXPECT_NE(message.find("c-2"), std::string::npos);
  EXPECT_NE(message.find("c-unseal-key"), std::string::npos);
}

TEST(Trouble, AnEmptyServerIsNotSealedItJoins) {
  Observation seen = healthy();
  seen.servers.at(2).sealed = true;
  seen.servers.at(2).initialized = false;
  EXPECT_TRUE(find_trouble(seen).empty());
}

TEST(Trouble, APodThatIsNeverMadeIsAskedForAtTheStatefulSet) {
  Observation seen = healthy();
  seen.pods.erase(2);
  seen.servers.erase(2);
  ASSERT_EQ(reasons(seen), std::vector<std::string>{"PodMissing"});
  EXPECT_NE(find_trouble(seen).front().message.find("kubectl describe statefulset c"),
            std::string::npos);
}

TEST(PodTrouble, SaysTheSameWhileTheBackOffGrows) {
  PodView pod = make_pod(0);
  pod.ready = false;
  pod.restarts = 3;
  pod.last_exit = 1;
  pod.waiting_reason = "CrashLoopBackOff";
  pod.waiting_message = "back-off 20s restarting failed container";
  const auto first = pod_trouble_message(pod, pod_trouble(pod, {}));
  pod.waiting_reason.clear();
  pod.waiting_message.clear();
  EXPECT_EQ(first, pod_trouble_message(pod, pod_trouble(pod, {})));
  EXPECT_NE(first.find("kubectl logs c-0"), std::string::npos);
}

TEST(PodTrouble, EarlierCrashesDoNotExplainAServerThatRunsOn) {
  PodView pod = make_pod(0);
  pod.ready = false;
  pod.running = true;
  pod.started_at = format_rfc3339(WallTime{});
  pod.restarts = 2;
  pod.last_exit = 137;
  EXPECT_EQ(pod_trouble(pod, WallTime{std::chrono::seconds{59}}), "CrashLoopBackOff");
  EXPECT_EQ(pod_trouble(pod, WallTime{std::chrono::seconds{60}}), "");
  pod.restarts = 1;
  pod.restarts_inside = 1;
  EXPECT_EQ(pod_trouble(pod, WallTime{std::chrono::seconds{59}}), "CrashLoopBackOff");
}

TEST(PodTrouble, AnImageNamesTheFieldsThatItComesFrom) {
  PodView pod = make_pod(0);
  pod.ready = false;
  pod.image = "example.org/openbao:2.6.2";
  pod.waiting_reason = "ImagePullBackOff";
  EXPECT_NE(pod_trouble_message(pod, "ImagePullBackOff").find("spec.image and spec.version"),
            std::string::npos);
  pod.waiting_image = "example.org/operator:1";
  const auto of_init = pod_trouble_message(pod, "ImagePullBackOff");
  EXPECT_NE(of_init.find("image example.org/operator:1"), std::string::npos);
  EXPECT_NE(of_init.find("spec.initContainer.image"), std::string::npos);
}

TEST(PodTrouble, APodThatItsNodeEndedSaysWhy) {
  PodView pod = make_pod(1);
  pod.ready = false;
  pod.failed = true;
  pod.waiting_reason = "Evicted";
  pod.waiting_message = "The node was low on resource: memory.";
  EXPECT_EQ(pod_trouble_message(pod, pod_trouble(pod, {})),
            "The node ended pod c-1: Evicted. The node was low on resource: memory.");
}

TEST(PodTrouble, AServerWithoutMemorySaysItsLimitAndWhatToRaise) {
  PodView pod = make_pod(2);
  pod.ready = false;
  pod.restarts = 2;
  pod.last_exit = 137;
  pod.end_reason = "OOMKilled";
  pod.memory_limit = "24Mi";
  EXPECT_EQ(pod_trouble(pod, {}), "OOMKilled");
  const auto told = pod_trouble_message(pod, "OOMKilled");
  EXPECT_NE(told.find("24Mi"), std::string::npos);
  EXPECT_NE(told.find("raise spec.resources.limits.memory"), std::string::npos);
  pod.memory_limit.clear();
  pod.node = "node-7";
  EXPECT_NE(pod_trouble_message(pod, "OOMKilled").find("Node node-7 ran out of memory"),
            std::string::npos);
}

TEST(PodTrouble, APodThatDoesNotGoNamesWhoHoldsIt) {
  PodView pod = make_pod(1);
  pod.deleting = true;
  pod.ready = false;
  pod.ends_by = WallTime{std::chrono::seconds{1'800'000'000}};
  pod.node = "node-7";
  EXPECT_EQ(pod_trouble(pod, pod.ends_by + std::chrono::seconds{29}), "") << "it may still end";
  EXPECT_EQ(pod_trouble(pod, pod.ends_by + std::chrono::seconds{30}), "Terminating");
  EXPECT_NE(pod_trouble_message(pod, "Terminating").find("kubectl describe node node-7"),
            std::string::npos);
  pod.finalizers = {"example.com/flush"};
  const auto told = pod_trouble_message(pod, "Terminating");
  EXPECT_NE(told.find("finalizer example.com/flush holds it"), std::string::npos);
  EXPECT_EQ(told.find("--force"), std::string::npos) << "that would not help";
}

}  // namespace trouble_test
}  // namespace baokeeper::workload
