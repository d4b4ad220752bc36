#include "baokeeper/api/blue_green.hpp"

#include <gtest/gtest.h>

namespace baokeeper::api {
namespace blue_green_test {

using std::chrono::hours;
using std::chrono::seconds;

const WallTime kStart{seconds(1'790'000'000)};

Cluster cluster_with(Object status) {
  auto parsed = parse_cluster({{"metadata", {{"name", "c"}, {"namespace", "ns"}}},
                               {"spec", {{"version", "2.7.2"}, {"replicas", 3}}},
                               {"status", std::move(status)}});
  return std::move(parsed).value();
}

Object status_with(const BlueGreenStatus& status) {
  Object object;
  object["release"] = to_json(Release{"2.6.2", "openbao:2.6.2", true});
  object["blueGreen"] = to_json(status);
  return object;
}

BlueGreenStatus full() {
  BlueGreenStatus status;
  status.phase = BlueGreenPhase::DemotingBlue;
  status.operation_id = "bg-v2-0a1b2c3d";
  status.started_at = kStart;
  status.phase_started_at = kStart + seconds(60);
  status.paused = seconds(7);
  status.paused_at = kStart + seconds(70);
  status.blue_revision = "9a193fe604dd8ef0";
  status.blue = {"9a193fe604dd8ef0", "2.6.2", "openbao:2.6.2", 5};
  status.green = {"30b1090d66549592", "2.7.2", "openbao:2.7.2", 3};
  status.manual_promotion = true;
  status.promotion_approved_at = kStart + seconds(50);
  status.job = MeshAction::Demote;
  status.job_attempt = 4;
  status.job_started_at = kStart + seconds(61);
  status.job_failures = 2;
  status.last_job_failure = "upgrade-c-demote-3";
  status.snapshot = UpgradeSnapshot{.attempts = 1, .key = "k", .completed_at = kStart};
  status.hook = HookReceipt{"bg-v2-0a1b2c3d",
                            "30b1090d66549592",
                            "ab",
                            HookStage::TerminalObserved,
                            "hook",
                            "u9",
                            kStart,
                            kStart + seconds(1),
                            kStart + seconds(2),
                            true,
                            kStart + seconds(3)};
  status.synced_since = kStart + seconds(40);
  status.announced_at = kStart + seconds(59);
  status.last_step_down = kStart + seconds(62);
  status.way_back = WayBack::Closed;
  status.traffic = Side::Green;
  status.traffic_since = kStart + seconds(65);
  status.removing = Side::Blue;
  status.elections = 1;
  status.leader = "c-30b1090d66549592-0";
  status.rollback_reason = "VersionMismatch";
  status.rollback_message = "spec asks for another version.";
  status.rollback_started_at = kStart + seconds(66);
  status.rollback_attempt = 2;
  status.waiting_for = "A Green server leads.";
  status.waiting_reason = "LeaderUnknown";
  status.waiting_since = kStart + seconds(67);
  status.checks = {{"Quorum", CheckVerdict::Passed, ""}};
  status.failure = UpgradeFailure{Reason::from_text("JobFailed"), "It failed.", kStart};
  status.failed_target = FailedTarget{
      "2.7.1", "openbao:2.7.1", "430e99cd8243bf2e", "GreenPodBroken", "It crashes.", kStart};
  status.retired = {{"", "2.5.0", "openbao:2.5.0", 3, kStart, kStart + hours(24)},
                    {"430e99cd8243bf2e", "2.6.0", "openbao:2.6.0", 3, kStart, {}}};
  return status;
}

TEST(BlueGreenStatus, EverythingSurvivesTheWayThroughJson) {
  EXPECT_EQ(blue_green_status(cluster_with(status_with(full()))), full());
}

TEST(BlueGreenStatus, OfAnotherShapeReadsAsAbsent) {
  EXPECT_FALSE(blue_green_status(cluster_with({})));
  EXPECT_FALSE(blue_green_status(cluster_with({{"blueGreen", nullptr}})));
  EXPECT_FALSE(blue_green_status(cluster_with({{"blueGreen", "Idle"}})));
  const auto odd = blue_green_status(cluster_with(
      {{"blueGreen",
        {{"phase", 7}, {"blueRevision", "r"}, {"retired", {1, Object{}}}, {"traffic", "Red"}}}}));
  ASSERT_TRUE(odd);
  EXPECT_EQ(odd->phase, BlueGreenPhase::Idle);
  EXPECT_EQ(odd->blue_revision, "r");
  EXPECT_EQ(odd->traffic, Side::Blue);
  EXPECT_TRUE(odd->retired.empty());
}

TEST(BlueGreenStatus, APhaseThatNobodyKnowsIsNotIdle) {
  const auto odd = blue_green_status(cluster_with({{"blueGreen", {{"phase", "Dancing"}}}}));
  ASSERT_TRUE(odd);
  EXPECT_FALSE(odd->phase);
  EXPECT_EQ(to_json(*odd)["phase"], "Dancing") << "nor is it written over";
}

TEST(BlueGreenStatus, AnotherOperatorsUpgradeIsNotContinued) {
  Object theirs{{"phase", "Syncing"}, {"blueRevision", "a"}, {"greenRevision", "b"}};
  const auto left = blue_green_status(cluster_with({{"blueGreen", theirs}}));
  EXPECT_FALSE(left->phase);
  EXPECT_EQ(to_json(*left)["phase"], "Syncing");
  theirs["greenVersion"] = "2.7.2";
  EXPECT_EQ(blue_green_status(cluster_with({{"blueGreen", theirs}}))->phase,
            BlueGreenPhase::Syncing);
}

TEST(BlueGreenStatus, APhaseOfReadReplicasIsAfterTheMove) {
  const auto other =
      blue_green_status(cluster_with({{"blueGreen", {{"phase", "RestoringReadReplicas"}}}}));
  EXPECT_EQ(other->phase, BlueGreenPhase::Cleanup);
}

TEST(BlueGreenStatus, AHookOfAnUnknownStageIsNotRunAgain) {
  const auto odd = blue_green_status(cluster_with(
      {{"blueGreen", {{"validationHook", {{"jobName", "h"}, {"stage", "Halfway"}}}}}}));
  EXPECT_EQ(odd->hook->stage, HookStage::Unknown);
}

TEST(BlueGreenStatus, ThePauseDoesNotCount) {
  BlueGreenStatus status;
  pause(status, kStart + seconds(10));
  EXPECT_EQ(counted_time(status, kStart, kStart + seconds(500)), seconds(10));
  resume(status, kStart + seconds(500));
  EXPECT_EQ(counted_time(status, kStart, kStart + seconds(501)), seconds(11));
}

TEST(BreakGlass, SurvivesTheWayThroughJson) {
  const BreakGlass glass{true,
                         "RollbackConsensusRepairFailed",
                         "The Job failed.",
                         "00ff",
                         kStart,
                         kStart + seconds(5),
                         "0000",
                         {"1. Look.", "2. Act."}};
  EXPECT_EQ(break_glass(cluster_with({{"breakGlass", to_json(glass)}})), glass);
  EXPECT_FALSE(break_glass(cluster_with({})));
}

TEST(HandledRequests, SurviveTheWayThroughJson) {
  const HandledRequests requests{"a", "b", "c", "true"};
  EXPECT_EQ(handled_requests(cluster_with({{"upgradeRequests", to_json(requests)}})), requests);
  EXPECT_EQ(handled_requests(cluster_with({{"upgradeRequests", 7}})), HandledRequests{});
}

TEST(Revision, HasTheDigitsThatRunningClustersHave) {
  EXPECT_EQ(revision_of("1.0.0", "openbao:1.0.0", 3), "9a193fe604dd8ef0");
  EXPECT_EQ(revision_of("1.0.1", "openbao:1.0.0", 3), "30b1090d66549592");
  EXPECT_EQ(revision_of("1.0.0", "openbao:1.0.0", 5), "430e99cd8243bf2e");
}

TEST(Colours, AClusterWithoutBlueGreenStatusHasNoRevision) {
  Object status;
  status["release"] = to_json(Release{"2.6.2", "openbao:2.6.2", true});
  const Cluster cluster = cluster_with(std::move(status));
  const Colour expected{"", "2.6.2", "openbao:2.6.2", 3};
  EXPECT_EQ(serving_colour(cluster), expected);
  EXPECT_FALSE(green_colour(cluster));
  EXPECT_EQ(traffic_colour(cluster), expected);
  EXPECT_EQ(rendered_colours(cluster), std::vector{expected});
}

TEST(Colours, AnAdoptedClusterServesByItsRevision) {
  BlueGreenStatus status;
  status.phase = BlueGreenPhase::Idle;
  status.blue_revision = "9a193fe604dd8ef0";
  EXPECT_EQ(serving_colour(cluster_with(status_with(status))).revision, "9a193fe604dd8ef0");
  status.blue_controller_revision = "c-7c9f";
  EXPECT_EQ(serving_colour(cluster_with(status_with(status))).revision, "");
}

// Seen in another operator: Blue is rendered with the new image meanwhile.
TEST(Colours, BlueIsFrozenWhileAnUpgradeRuns) {
  BlueGreenStatus status = full();
  EXPECT_EQ(serving_colour(cluster_with(status_with(status))), status.blue);
  status.phase = BlueGreenPhase::Idle;
  EXPECT_EQ(serving_colour(cluster_with(status_with(status))).replicas, 3);
  EXPECT_EQ(serving_colour(cluster_with(status_with(status))).version, "2.6.2");
}

TEST(Colours, GreenIsThereFromItsDeploymentToItsRemoval) {
  BlueGreenStatus status = full();
  status.removing.reset();
  for (const auto phase : {BlueGreenPhase::Preflight, BlueGreenPhase::Snapshot}) {
    status.phase = phase;
    EXPECT_FALSE(green_colour(cluster_with(status_with(status)))) << to_string(phase);
  }
  for (const auto phase :
       {BlueGreenPhase::DeployingGreen, BlueGreenPhase::Cleanup, BlueGreenPhase::RollbackCleanup}) {
    status.phase = phase;
    const Cluster cluster = cluster_with(status_with(status));
    EXPECT_EQ(green_colour(cluster), status.green) << to_string(phase);
    EXPECT_EQ(rendered_colours(cluster), (std::vector{status.blue, status.green}));
  }
  status.removing = Side::Blue;
  EXPECT_EQ(rendered_colours(cluster_with(status_with(status))), std::vector{status.green});
  status.removing = Side::Green;
  EXPECT_EQ(rendered_colours(cluster_with(status_with(status))), std::vector{status.blue});
}

TEST(Colours, TrafficFollowsTheStatusAlone) {
  BlueGreenStatus status = full();
  EXPECT_EQ(traffic_colour(cluster_with(status_with(status))), status.green);
  status.traffic = Side::Blue;
  EXPECT_EQ(traffic_colour(cluster_with(status_with(status))), status.blue);
}

TEST(Colours, NamesOfWorkloads) {
  EXPECT_EQ(workload_name("c", ""), "c");
  EXPECT_EQ(workload_name("c", "30b1090d66549592"), "c-30b1090d66549592");
}

}  // namespace blue_green_test
}  // namespace baokeeper::api
