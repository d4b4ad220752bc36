#include "../../../src/workload/health/decide_trouble.hpp"
#include "observations.hpp"
#include "ways_of.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/base/duration.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace trouble_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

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
  const api::Problem lost = find_trouble(seen).front();
  EXPECT_EQ(lost.message, "No server leads, so nothing can be read or written. Away: c-0 and c-1.");
  EXPECT_THAT(lost.subjects, ElementsAre("c-0", "c-1"));
  EXPECT_THAT(ways_of(lost.ways), ElementsAre("BringBack pod/c-0", "Recover"));
  EXPECT_NE(lost.ways.back().when, "");
}

TEST(Trouble, SealedServersNeedNoRecovery) {
  Observation seen = healthy();
  for (int ordinal : {0, 1}) {
    seen.pods.at(ordinal).ready = seen.servers.at(ordinal).active = false;
    seen.servers.at(ordinal).sealed = true;
  }
  ASSERT_THAT(reasons(seen), ElementsAre("ServerSealed", "QuorumLost"));
  EXPECT_THAT(ways_of(find_trouble(seen).back().ways), ElementsAre("BringBack pod/c-0"));
}

TEST(Trouble, WaitingDoesNotHelpAMajorityOfEmptyVolumes) {
  Observation seen = healthy();
  for (int ordinal : {0, 1}) {
    seen.pods.at(ordinal).ready = false;
    seen.pods.at(ordinal).waits_for_name = true;
    seen.servers.erase(ordinal);
  }
  ASSERT_THAT(reasons(seen), ElementsAre("QuorumLost"));
  EXPECT_THAT(ways_of(find_trouble(seen).front().ways),
              ElementsAre("Recover", "Delete pod/c-0 pod/c-1"));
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
  EXPECT_THAT(ways_of(find_trouble(seen).front().ways), ElementsAre("Delete pod/c-0 kill"));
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

TEST(Trouble, AKeyThatIsKnownToBeRightIsNotBlamed) {
  Observation seen = healthy();
  seen.servers.at(2).sealed = true;
  kube::make_at(seen.cluster.status, {"workload"})["sealKeyFingerprint"] = "0123456789abcdef";
  const api::Problem sealed = find_trouble(seen).at(0);
  EXPECT_THAT(sealed.message, Not(HasSubstr("c-unseal-key")));
  EXPECT_EQ(sealed.ways.at(0), way::delete_pods({"c-2"}));
}

TEST(Trouble, NorIsTheKeyOfAServerThatJoins) {
  Observation seen = healthy();
  seen.servers.at(2).sealed = true;
  EXPECT_THAT(find_trouble(seen, {"c-2"}).at(0).message, Not(HasSubstr("key")));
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
  EXPECT_THAT(ways_of(find_trouble(seen).front().ways), ElementsAre("Repair statefulset/c"));
}

TEST(Trouble, TheQuotaThatRefusesAPodIsNamed) {
  Observation seen = healthy();
  seen.pods.erase(2);
  const auto quota =
      [](const char* name, const char* resource, const char* used, const char* hard) {
        kube::Object made;
        kube::make_at(made, {"metadata"})["name"] = name;
        kube::make_at(made, {"status", "used"})[resource] = used;
        kube::make_at(made, {"status", "hard"})[resource] = hard;
        return made;
      };
  std::vector quotas{quota("roomy", "pods", "2", "50"), quota("other", "secrets", "9", "9")};
  EXPECT_FALSE(tightest_quota(quotas));
  quotas.push_back(quota("team", "limits.memory", "2048Mi", "2Gi"));
  const api::Problem missing = find_trouble(seen, {}, tightest_quota(quotas)).at(0);
  EXPECT_EQ(
      missing.message,
      "The StatefulSet cannot create c-2. ResourceQuota team has nothing left of limits.memory.");
  EXPECT_EQ(missing.ways.at(0).subject, "resourcequota/team");
}

TEST(PodTrouble, LostNodesShareASentenceAndOneThatAnswersIsNotToBeDeleted) {
  const api::Problem lost = lost_nodes_problem({{"c-0", "a", {}, false}, {"c-1", "b", {}, true}});
  EXPECT_EQ(lost.message,
            "Nodes a and b, which run c-0 and c-1, have not responded since 1970-01-01T00:00:00Z.");
  EXPECT_THAT(ways_of(lost.ways), ElementsAre("BringBack node/a node/b", "Delete node/a"));
}

TEST(PodTrouble, AStorageClassThatWorksIsNotBlamedForALateVolume) {
  Observation seen = healthy();
  PodView& pod = seen.pods.at(2);
  pod.waiting_reason = "Unschedulable";
  pod.waiting_message = "pod has unbound immediate PersistentVolumeClaims.";
  seen.claims = {{2, {.name = "data-c-2", .storage_class = "fast"}}};
  EXPECT_THAT(ways_of(volume_awaited(pod, seen).value().ways),
              ElementsAre("Repair pvc/data-c-2", "EditSpec spec.storage.storageClassName"));
  seen.claims[0] = {.name = "data-c-0", .bound = true, .storage_class = "fast"};
  EXPECT_THAT(ways_of(volume_awaited(pod, seen).value().ways), ElementsAre("Repair pvc/data-c-2"));
}

TEST(PodTrouble, AServerWhoseVolumeHasNoNodeGetsANewVolume) {
  Observation seen = healthy();
  PodView& pod = seen.pods.at(2);
  pod.waiting_message =
      "0/2 nodes are available: 2 node(s) had volume node affinity conflict. preemption: 0/2 nodes";
  const api::Problem problem = unschedulable_problem(pod, {.name = "data-c-2"}, seen.cluster, seen);
  EXPECT_EQ(
      problem.message,
      "No node can run c-2: 0/2 nodes are available: 2 node(s) had volume node affinity conflict.");
  EXPECT_THAT(ways_of(problem.ways), ElementsAre("Replace c-2", "Repair pod/c-2"));
}

TEST(PodTrouble, SaysTheSameWhileTheBackOffGrows) {
  PodView pod = make_pod(0);
  pod.ready = false;
  pod.restarts = 3;
  pod.last_exit = 1;
  pod.waiting_reason = "CrashLoopBackOff";
  pod.waiting_message = "back-off 20s restarting failed container";
  const auto first = pod_problem(pod, pod_trouble(pod, {}));
  pod.waiting_reason.clear();
  pod.waiting_message.clear();
  EXPECT_EQ(first, pod_problem(pod, pod_trouble(pod, {})));
  EXPECT_EQ(first.ways.at(0), way::read_log("c-0"));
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
  EXPECT_THAT(ways_of(pod_problem(pod, "ImagePullBackOff").ways),
              testing::IsSupersetOf({"EditSpec spec.version", "EditSpec spec.image"}));
  pod.waiting_image = "example.org/operator:1";
  const auto of_init = pod_problem(pod, "ImagePullBackOff");
  EXPECT_NE(of_init.message.find("image example.org/operator:1"), std::string::npos);
  EXPECT_EQ(of_init.ways.at(0).subject, "spec.initContainer.image");
}

TEST(PodTrouble, APodThatItsNodeEndedSaysWhy) {
  PodView pod = make_pod(1);
  pod.ready = false;
  pod.failed = true;
  pod.waiting_reason = "Evicted";
  pod.waiting_message = "The node was low on resource: memory.";
  EXPECT_EQ(pod_problem(pod, pod_trouble(pod, {})).message,
            "Kubernetes ended c-1 (Evicted): The node was low on resource: memory.");
}

TEST(PodTrouble, AServerWithoutMemorySaysItsLimitAndWhatToRaise) {
  PodView pod = make_pod(2);
  pod.ready = false;
  pod.restarts = 2;
  pod.last_exit = 137;
  pod.end_reason = "OOMKilled";
  pod.memory_limit = "24Mi";
  EXPECT_EQ(pod_trouble(pod, {}), "OOMKilled");
  const auto told = pod_problem(pod, "OOMKilled").message;
  EXPECT_NE(told.find("24Mi"), std::string::npos);
  EXPECT_NE(told.find("Raise spec.resources.limits.memory"), std::string::npos);
  pod.memory_limit.clear();
  pod.node = "node-7";
  EXPECT_NE(pod_problem(pod, "OOMKilled").message.find("Node node-7 ran out of memory"),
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
  EXPECT_THAT(ways_of(pod_problem(pod, "Terminating").ways),
              ElementsAre("BringBack node/node-7", "Delete pod/c-1 force"));
  pod.finalizers = {"example.com/flush"};
  const auto told = pod_problem(pod, "Terminating");
  EXPECT_NE(told.message.find("finalizer example.com/flush holds it"), std::string::npos);
  EXPECT_THAT(ways_of(told.ways), ElementsAre("Repair pod/c-1")) << "force would not help";
}

}  // namespace trouble_test
}  // namespace baokeeper::workload
