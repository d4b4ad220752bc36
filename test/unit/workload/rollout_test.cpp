#include "../../../src/workload/raft/decide_quorum.hpp"
#include "../../../src/workload/rollout/decide_rollout.hpp"
#include "observations.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace rollout_test {

using RolloutDecisionKind = RolloutDecision::Kind;

/// A new template r2 is in the StatefulSet and held back from every pod.
Observation held() {
  Observation seen = healthy();
  seen.stateful_set->update_revision = "r2";
  seen.stateful_set->partition = 3;
  return seen;
}

TEST(Rollout, NothingToDoWhenEveryPodHasTheNewestTemplate) {
  Observation seen = healthy();
  for (const int partition : {0, 3}) {
    seen.stateful_set->partition = partition;
    EXPECT_FALSE(rollout_pending(seen));
    EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Settled);
  }
}

TEST(Rollout, ANewStatefulSetRestartsNobody) {
  Observation seen = healthy();
  seen.stateful_set->update_revision.clear();
  seen.stateful_set->status_is_current = false;
  EXPECT_FALSE(rollout_pending(seen));
}

TEST(Rollout, TheHighestOrdinalGoesFirst) {
  const auto decision = decide_rollout(held());
  EXPECT_EQ(decision.kind, RolloutDecisionKind::Lower);
  EXPECT_EQ(decision.partition, 2);
}

TEST(Rollout, IsPacedBetweenTheHandOverOfAMoveAndTheOperatorsLogin) {
  api::Cluster cluster = healthy().cluster;
  cluster.status = {{"moveIn", kube::Object{{"phase", "Syncing"}}}};
  EXPECT_FALSE(is_paced(cluster));
  cluster.status["moveIn"] = {{"phase", "DemotingBlue"}, {"leadingSince", "2027-01-15T08:00:00Z"}};
  EXPECT_TRUE(is_paced(cluster));
}

TEST(Rollout, OneThatLetEveryPodThroughGoesOnWithOneAtATime) {
  Observation seen = held();
  seen.stateful_set->partition = 0;
  seen.pods.at(2).revision = "r2";
  EXPECT_EQ(paced_partition(seen, *seen.stateful_set), 2);
  seen.pods.at(1).revision = "r2";
  EXPECT_EQ(paced_partition(seen, *seen.stateful_set), 0) << "the last one has its turn";
}

TEST(Rollout, ReadyIsNotBack) {
  Observation seen = held();
  seen.stateful_set->partition = 2;
  seen.pods.at(2).revision = "r2";
  seen.servers.at(2).following = false;
  const auto decision = decide_rollout(seen);
  EXPECT_EQ(decision.kind, RolloutDecisionKind::Wait);
  EXPECT_EQ(decision.reason, "ServerNotBack");
}

TEST(Rollout, OneQuestionWithoutAnAnswerDoesNotMakeAServerDispensable) {
  Observation seen = held();
  seen.pods.at(1).ready = false;
  seen.servers.at(2).answered = false;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait) << "c-0 would be alone";
  seen.pods.at(2).revision = "abandoned";
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait);
}

TEST(Rollout, TwoOfFiveThatStartTogetherAreNotReplacedTogether) {
  Observation seen = held();
  seen.stateful_set->replicas = seen.stateful_set->partition = 5;
  for (const int ordinal : {3, 4}) {
    PodView& pod = seen.pods[ordinal] = seen.pods.at(2);
    pod.ordinal = ordinal;
    pod.ready = false;
    pod.revision = "abandoned";
    pod.created_at = seen.now;
    seen.servers[ordinal] = seen.servers.at(2);
  }
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait);
  seen.now += std::chrono::minutes{1};
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Delete);
}

TEST(Rollout, GoesOnWhenTheReplacedServerFollows) {
  Observation seen = held();
  seen.stateful_set->partition = 2;
  seen.pods.at(2).revision = "r2";
  const auto decision = decide_rollout(seen);
  EXPECT_EQ(decision.kind, RolloutDecisionKind::Lower);
  EXPECT_EQ(decision.partition, 1);
}

TEST(Rollout, AServerThatCannotRunIsReplacedWhereKubernetesDoesNot) {
  Observation seen = held();
  seen.stateful_set->partition = 2;  // it was let through
  seen.pods.at(2).ready = false;
  const auto decision = decide_rollout(seen);
  EXPECT_EQ(decision.kind, RolloutDecisionKind::Delete);
  EXPECT_EQ(decision.ordinal, 2);
  seen.pods.at(2).ready = true;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait) << "Kubernetes replaces that one";
}

TEST(Rollout, NeverASecondServerDown) {
  for (const int down : {0, 1}) {
    Observation seen = held();
    seen.pods.at(down).ready = false;
    EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait) << down;
  }
  Observation seen = held();
  seen.servers.at(1).sealed = true;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait);
}

TEST(Rollout, WaitsForExactlyOneActiveServer) {
  Observation none = held();
  none.servers.at(0).active = false;
  EXPECT_EQ(decide_rollout(none).reason, "LeaderUnknown");
  Observation two = held();
  two.servers.at(1).active = true;
  EXPECT_EQ(decide_rollout(two).reason, "LeaderUnknown");
}

TEST(Rollout, NoRestartTakesTheLastVolumesAlong) {
  Observation seen = held();
  const auto verdict = [&seen] {
    return may(quorum_in(seen, true), servers::Change::Restart, seen.pod_name(2));
  };
  seen.pods.at(0).loses_volume = seen.pods.at(2).loses_volume = true;
  EXPECT_TRUE(verdict().permit) << "c-1 keeps the data";
  seen.pods.at(1).loses_volume = true;
  EXPECT_EQ(verdict().reason, "VolumesDeleted");
  EXPECT_NE(verdict().message.find("Follow VolumeBeingDeleted"), std::string::npos);
  seen.pods.erase(1);
  EXPECT_EQ(verdict().message.find("No server keeps"), std::string::npos) << "its pod is replaced";
}

TEST(Rollout, AnUnseenTemplateIsNotActedOn) {
  Observation seen = held();
  seen.stateful_set->status_is_current = false;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait);
}

TEST(Rollout, PartitionEndsAtZeroSoThatTheRevisionBecomesCurrent) {
  Observation seen = held();
  for (auto& [ordinal, pod] : seen.pods) {
    pod.revision = "r2";
  }
  const auto decision = decide_rollout(seen);
  EXPECT_EQ(decision.kind, RolloutDecisionKind::Lower);
  EXPECT_EQ(decision.partition, 0);
}

TEST(Rollout, ABrokenPodOfAnAbandonedTemplateComesBackUnderTheLastGoodOne) {
  Observation seen = held();  // r1 good, r2 was tried and broke server 1, r3 is wanted
  seen.stateful_set->update_revision = "r3";
  seen.pods.at(1).revision = "r2";
  seen.pods.at(1).ready = false;
  const auto decision = decide_rollout(seen);
  EXPECT_EQ(decision.kind, RolloutDecisionKind::Delete);
  EXPECT_EQ(decision.ordinal, 1);
}

TEST(Rollout, AnUninitializedClusterIsNotRestarted) {
  Observation seen = held();
  seen.cluster = make_cluster(false);
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Settled);
}

TEST(Rollout, OneServerAloneRestartsWithoutALeaderCheck) {
  Observation seen = held();
  seen.stateful_set->replicas = 1;
  seen.stateful_set->partition = 1;
  seen.pods.erase(1);
  seen.pods.erase(2);
  const auto decision = decide_rollout(seen);
  EXPECT_EQ(decision.kind, RolloutDecisionKind::Lower);
  EXPECT_EQ(decision.partition, 0);
}

TEST(Rollout, AServerThatIsDownAnywayGetsTheTemplateThatMayCureIt) {
  Observation seen = held();
  seen.pods.at(1).ready = seen.pods.at(2).ready = false;  // both wait for a node, say
  seen.servers.at(0).active = false;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait) << "they have only just started";
  seen.now += kTimeToBecomeReady;
  auto decision = decide_rollout(seen);
  EXPECT_EQ(decision.kind, RolloutDecisionKind::Lower);
  EXPECT_EQ(decision.partition, 2);

  seen.stateful_set->partition = 2;
  seen.pods.at(2).revision = "r2";
  EXPECT_EQ(decide_rollout(seen).reason, "ServerNotBack") << "the new template may be what fails";
  seen.pods.at(2).ready = true;
  EXPECT_EQ(decide_rollout(seen).partition, 1);

  seen.stateful_set->partition = 1;
  seen.pods.at(1).revision = "r2";
  seen.pods.at(1).ready = true;
  seen.servers.at(0).active = true;
  seen.servers.at(1).following = false;
  EXPECT_EQ(decide_rollout(seen).reason, "ServerNotBack") << "server 0 serves: the guard as always";
}

TEST(Rollout, AServerThatCannotRunGetsTheTemplateBeforeItsTurn) {
  Observation seen = held();  // server 2 is next, and may not restart without server 0
  seen.pods.at(0).ready = false;
  EXPECT_EQ(decide_rollout(seen).reason, "ServerNotBack") << "it may still be starting";
  seen.pods.at(0).waiting_reason = "ImagePullBackOff";
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Admit);
  EXPECT_FALSE(awaits_newest(seen)) << "nothing was changed for it yet";

  seen.stateful_set->on_delete = true;
  seen.stateful_set->partition = 0;
  EXPECT_TRUE(awaits_newest(seen));
  const auto decision = decide_rollout(seen);
  EXPECT_EQ(decision.kind, RolloutDecisionKind::Delete);
  EXPECT_EQ(decision.ordinal, 0);
  const PodView pod = seen.pods.at(0);
  seen.pods.erase(0);
  EXPECT_TRUE(awaits_newest(seen)) << "its pod is not made yet";
  EXPECT_EQ(decide_rollout(seen).reason, "PodMissing");

  seen.pods.emplace(0, pod).first->second.revision = "r2";
  EXPECT_FALSE(awaits_newest(seen)) << "and so it is, whatever becomes of it";
  EXPECT_EQ(partition_of_pods(seen), 3) << "the others have the old template";
}

TEST(Rollout, AServerThatRunsWaitsForItsTurn) {
  Observation seen = held();
  seen.pods.at(0).waiting_reason = "CrashLoopBackOff";  // of a container that is well again
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Lower);
  seen.stateful_set->partition = 2;
  seen.pods.at(2).revision = "r2";
  seen.pods.at(2).ready = false;
  seen.pods.at(2).waiting_reason = "CrashLoopBackOff";
  EXPECT_EQ(decide_rollout(seen).reason, "ServerNotBack") << "the new template is what fails";
}

/// Server 2 was down, got the changed template and crashed with it; server 0 is in trouble, too.
Observation crashed() {
  Observation seen = held();
  seen.stateful_set->partition = 2;
  PodView& first = seen.pods.at(2);
  first.revision = "r2";
  first.ready = false;
  first.restarts = 2;
  first.last_exit = 137;
  PodView& other = seen.pods.at(0);
  other.ready = false;
  other.restarts = 2;
  other.last_exit = 137;
  return seen;
}

TEST(Rollout, ATemplateThatCrashedAServerReachesNoSecondOne) {
  Observation seen = crashed();
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait);
  EXPECT_EQ(decide_rollout(seen).reason, "TemplateFails");
  seen.stateful_set->on_delete = true;
  EXPECT_FALSE(awaits_newest(seen)) << "a pod that somebody deletes would get it";
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait);
}

TEST(Rollout, ATemplateHasToRunBeforeAnotherServerGetsItOutOfTurn) {
  Observation seen = crashed();
  seen.now = WallTime{std::chrono::seconds{1'800'000'000}};
  seen.pods.at(0).started_at = "2027-01-15T07:59:55Z";  // it still crashes again and again
  seen.pods.at(2).last_exit.reset();
  seen.pods.at(2).started_at = "2027-01-15T07:59:50Z";  // ten seconds ago
  EXPECT_EQ(decide_rollout(seen).reason, "ServerNotBack");
  seen.now += std::chrono::seconds{5};
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Admit);
}

TEST(Rollout, BeforeTheClusterLivesATemplateNeedsNoGuard) {
  Observation seen = healthy();
  seen.cluster = make_cluster(false);
  seen.now = WallTime{std::chrono::seconds{1'800'000'000}};
  EXPECT_FALSE(is_paced(seen.cluster));
  seen.peers.clear();
  seen.stateful_set->update_revision = "r2";
  seen.pods.at(0).ready = false;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Delete);
  seen.pods.at(0).created_at = seen.now;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Settled) << "it may still be starting";
  kube::make_at(seen.cluster.status, {"workload", "initialization"})["startedAt"] =
      "2026-11-23T03:00:00Z";
  EXPECT_TRUE(is_paced(seen.cluster)) << "sys/init was sent: there may be data";
  seen.pods.at(0).created_at = {};
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Settled);
}

/// Servers 1 and 2 have the changed template; server 0 leads and does not.
Observation all_but_the_last() {
  Observation seen = held();
  seen.now = WallTime{std::chrono::seconds{1'800'000'000}};  // 2027-01-15T08:00:00Z
  seen.stateful_set->partition = 1;
  seen.pods.at(1).revision = seen.pods.at(2).revision = "r2";
  return seen;
}

TEST(Rollout, TheLastServerRestartsWhenAnotherHasLedWithTheChangedTemplate) {
  Observation seen = all_but_the_last();
  auto decision = decide_rollout(seen);
  EXPECT_EQ(decision.kind, RolloutDecisionKind::HandOver);
  EXPECT_EQ(decision.partition, 0);

  seen.servers.at(0).active = false;
  seen.servers.at(2).active = true;
  seen.servers.at(2).leads_since = seen.now - std::chrono::seconds{2};
  EXPECT_EQ(decide_rollout(seen).reason, "ServerNotBack");
  seen.now += std::chrono::seconds{3};
  decision = decide_rollout(seen);
  EXPECT_EQ(decision.kind, RolloutDecisionKind::Lower);
  EXPECT_EQ(decision.partition, 0);
}

TEST(Rollout, ATemplateThatCrashedTheLeaderDoesNotReachTheLastServer) {
  Observation seen = all_but_the_last();
  PodView& led = seen.pods.at(2);
  led.last_exit = 137;
  led.end_reason = "OOMKilled";
  led.memory_limit = "24Mi";
  led.started_at = "2027-01-15T07:50:00Z";
  EXPECT_EQ(decide_rollout(seen).reason, "TemplateFails");
  EXPECT_NE(decide_rollout(seen).message.find("limit of 24Mi"), std::string::npos);
  seen.now += std::chrono::minutes{20};
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::HandOver) << "its node had restarted";
}

TEST(Rollout, EachCrashThatMayBeAnAccidentHoldsTheLastServerForTwoMinutes) {
  Observation seen = all_but_the_last();
  PodView& killed = seen.pods.at(2);
  killed.last_exit = 137;
  killed.restarts = 1;
  killed.started_at = "2027-01-15T07:59:00Z";
  EXPECT_EQ(decide_rollout(seen).reason, "CrashedLately");
  seen.now += std::chrono::minutes{1};
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::HandOver);
  killed.restarts = 2;
  EXPECT_NE(decide_rollout(seen).message.find("after 4 minutes"), std::string::npos);
  killed.restarts = 3;
  EXPECT_EQ(decide_rollout(seen).reason, "TemplateFails");
  EXPECT_NE(decide_rollout(seen).message.find("for 6 minutes"), std::string::npos);
  killed.last_exit = 1;
  killed.last_words = R"(Error configuring seal "transit": dial tcp: connection refused)";
  EXPECT_EQ(decide_rollout(seen).reason, "CrashedLately") << "the KMS was away, and is back";
  killed.ended_by_node = true;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::HandOver) << "the kubelet restarted";
}

TEST(Rollout, CrashesInsideAContainerCountAgainstTheTemplate) {
  Observation seen = all_but_the_last();
  PodView& crashed = seen.pods.at(2);
  crashed.last_exit = 2;
  crashed.restarts = 1;
  crashed.restarts_inside = 2;
  crashed.started_at = "2027-01-15T07:57:00Z";
  EXPECT_EQ(decide_rollout(seen).reason, "TemplateFails");
}

TEST(Rollout, OneEndOfAServerThatIsNotBackYetIsNotBlamedOnTheTemplate) {
  Observation seen = all_but_the_last();
  PodView& killed = seen.pods.at(2);
  killed.ready = false;
  killed.last_exit = 137;
  killed.restarts = 1;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait);
  EXPECT_EQ(decide_rollout(seen).reason, "ServerNotBack");
  killed.end_reason = "OOMKilled";
  EXPECT_EQ(decide_rollout(seen).reason, "TemplateFails");
  killed.end_reason = {};
  killed.restarts = 2;
  EXPECT_EQ(decide_rollout(seen).reason, "TemplateFails");
}

/// Server `ordinal` was started with a configuration that nobody wanted.
Observation with_other_configuration(int ordinal) {
  Observation seen = healthy();
  seen.now = WallTime{std::chrono::seconds{1'800'000'000}};
  for (auto& [each, pod] : seen.pods) {
    pod.config_hash = "wanted";
    pod.rendered_hash = each == ordinal ? "tampered" : "wanted";
  }
  return seen;
}

TEST(OtherConfiguration, AServingPodRestartsUnderTheGuard) {
  Observation seen = with_other_configuration(1);
  EXPECT_TRUE(rollout_pending(seen));
  const auto decision = decide_rollout(seen);
  EXPECT_EQ(decision.kind, RolloutDecisionKind::Delete);
  EXPECT_EQ(decision.ordinal, 1);
  seen.servers.at(2).following = false;
  EXPECT_EQ(decide_rollout(seen).reason, "ServerNotBack");
  seen.servers.at(2).following = true;
  seen.servers.at(0).active = false;
  EXPECT_EQ(decide_rollout(seen).reason, "LeaderUnknown");
  seen.servers.at(0).active = true;
  seen.pods.at(1).deleting = true;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Settled) << "it is on its way";
}

TEST(OtherConfiguration, ABrokenPodIsReplacedWhateverTheOthersDo) {
  Observation seen = with_other_configuration(1);
  seen.pods.at(1).ready = false;
  seen.pods.at(2).ready = seen.pods.at(2).running = false;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait) << "it may vote for the leader";
  seen.servers.at(1).answered = seen.pods.at(1).running = false;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Delete);
  EXPECT_EQ(decide_rollout(seen).ordinal, 1);
  seen.pods.at(1).created_at = seen.now;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Wait) << "it may still be starting";
}

TEST(OtherConfiguration, ARestartUnderWayIsNotHeldUpByIt) {
  Observation seen = with_other_configuration(2);
  seen.stateful_set->update_revision = "r2";
  seen.stateful_set->partition = 2;
  seen.pods.at(2).revision = "r2";
  seen.pods.at(2).ready = false;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecisionKind::Delete);
  EXPECT_EQ(decide_rollout(seen).ordinal, 2);
}

TEST(OtherConfiguration, AnInitContainerThatDoesNotTellIsBelieved) {
  Observation seen = with_other_configuration(1);
  seen.pods.at(1).rendered_hash.clear();
  EXPECT_FALSE(rollout_pending(seen));
}

}  // namespace rollout_test
}  // namespace baokeeper::workload
