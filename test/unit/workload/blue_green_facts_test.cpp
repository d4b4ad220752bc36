// What status says of a blue-green upgrade, for each state that its record can be in; and that
// whatever leaves something to a person has ways out.
#include "../../../src/workload/report/blue_green_facts.hpp"

#include "../../../src/workload/report/upgrade_facts.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace blue_green_facts_test {

using State = status::Upgrade::State;
using api::Remedy;
using Actions = std::vector<Remedy>;

status::Upgrade facts(const std::string& more, const std::string& spec = R"("version": "2.7.2")") {
  const std::string text =
      R"({"metadata": {"namespace": "ns", "name": "c", "uid": "u"}, "spec": {)" + spec +
      R"(}, "status": {"initialized": true, "release": {"version": "2.6.2", "image":)" +
      R"( "openbao:2.6.2"}, )" + more + "}}";
  const auto cluster = api::parse_cluster(kube::parse_or_null(text).get_object()).value();
  return upgrade_facts(cluster, "openbao", false);
}

/// An upgrade from 2.6.2 to 2.7.2 in `phase`.
std::string upgrade(const std::string& phase, const std::string& more = {}) {
  return R"("blueGreen": {"phase": ")" + phase + R"(", "operationID": "bg-v2-00000001",)" +
         R"( "blueVersion": "2.6.2", "blueImage": "openbao:2.6.2", "blueReplicas": 3,)" +
         R"( "greenRevision": "0123456789abcdef", "greenVersion": "2.7.2",)" +
         R"( "greenImage": "openbao:2.7.2", "greenReplicas": 3)" + more + "}";
}

bool says(const status::Upgrade& one, std::string_view words) {
  return one.message.find(words) != std::string::npos;
}

Actions actions(const status::Upgrade& one) {
  Actions all;
  for (const api::WayOut& way : one.ways) {
    all.push_back(way.action);
  }
  return all;
}

TEST(BlueGreenFacts, NothingToSayWithoutAnUpgrade) {
  EXPECT_EQ(facts(R"("blueGreen": {"phase": "Idle", "blueRevision": "0123456789abcdef"})").state,
            State::None);
}

TEST(BlueGreenFacts, UnderWayItSaysWhetherThereIsAWayBack) {
  const auto open = facts(upgrade("Syncing"));
  EXPECT_EQ(open.state, State::Running);
  EXPECT_EQ(open.reason, "");
  EXPECT_EQ(open.degraded_reason, "");
  EXPECT_TRUE(says(open, "from 2.6.2 to 2.7.2")) << open.message;
  EXPECT_TRUE(says(open, "can still be rolled back")) << open.message;
  const auto closed = facts(upgrade("Cleanup", R"(, "wayBack": "Closed")"));
  EXPECT_TRUE(says(closed, "cannot be rolled back")) << closed.message;
  EXPECT_FALSE(says(closed, "rollback")) << closed.message;
}

TEST(BlueGreenFacts, APersonWhoHasToPromoteIsTold) {
  const auto waits = facts(upgrade("Syncing", R"(, "waitingReason": "AwaitingPromotion")"));
  EXPECT_EQ(waits.state, State::Running);
  EXPECT_EQ(waits.reason, "AwaitingPromotion");
  EXPECT_EQ(actions(waits), (Actions{Remedy::Promote, Remedy::Rollback}));
}

TEST(BlueGreenFacts, WhileAPersonHasTheWordNobodyIsInTheWay) {
  const std::string lock =
      R"(, "operationLock": {"operation": "Backup", "holder": "openbaocluster/backup"})";
  EXPECT_EQ(facts(upgrade("Syncing") + lock).lock_reason, "HeldByBackup");
  EXPECT_EQ(
      facts(upgrade("Syncing", R"(, "waitingReason": "AwaitingPromotion")") + lock).lock_reason,
      "");
}

TEST(BlueGreenFacts, PausedAndGoingBack) {
  const auto paused = facts(upgrade(
      "Syncing", R"(, "pausedAt": "2026-11-28T03:00:00Z", "waitingFor": "spec.paused is set.")"));
  EXPECT_EQ(paused.state, State::Paused);
  EXPECT_TRUE(says(paused, "spec.paused is set."));
  const auto back = facts(upgrade("RollingBack",
                                  R"(, "rollbackReason": "GreenNotReady",)"
                                  R"( "rollbackMessage": "Timed out after 10 min.")"));
  EXPECT_EQ(back.state, State::Running);
  EXPECT_EQ(back.reason, "RollingBack");
  EXPECT_TRUE(says(back, "(GreenNotReady): Timed out after 10 min.")) << back.message;
}

TEST(BlueGreenFacts, WhereItStandsThereAreTwoWays) {
  const auto stands = facts(
      upgrade("Promoting",
              R"(, "failure": {"reason": "PromotionFailed", "message": "Job promote failed."})"));
  EXPECT_EQ(stands.state, State::Failed);
  EXPECT_EQ(stands.reason, "PromotionFailed");
  EXPECT_EQ(stands.degraded_reason, "PromotionFailed");
  EXPECT_EQ(stands.message, "The upgrade to 2.7.2 has stopped: Job promote failed.");
  EXPECT_EQ(actions(stands), (Actions{Remedy::Retry, Remedy::Rollback}));
}

TEST(BlueGreenFacts, WithoutALoginNoRollbackIsOffered) {
  const std::string status =
      upgrade("Promoting", R"(, "failure": {"reason": "ExecutorLoginRefused"})");
  EXPECT_EQ(actions(facts(status)), (Actions{Remedy::CreateLogin, Remedy::Retry}));
  EXPECT_EQ(actions(facts(status, R"("version": "2.7.2", "upgrade": {"jwtAuthRole": "mine"})")),
            Actions{Remedy::Retry});
}

TEST(BlueGreenFacts, WithoutAWayBackItGoesOnAndSaysWhatIsWrong) {
  const auto late = facts(
      upgrade("Cleanup",
              R"(, "wayBack": "Closed",)"
              R"( "failure": {"reason": "CleanupFailed", "message": "Timed out after 15 min."})"));
  EXPECT_EQ(late.state, State::Running);
  EXPECT_EQ(late.degraded_reason, "CleanupFailed");
  EXPECT_TRUE(says(late, "no way back: Timed out after 15 min.")) << late.message;
  EXPECT_EQ(actions(late), Actions{Remedy::Retry});
}

TEST(BlueGreenFacts, ATargetThatWasTakenBackStaysNamedWhileSpecAsksForIt) {
  const std::string failed =
      R"("blueGreen": {"phase": "Idle", "failedTarget": {"version": "2.7.2",)"
      R"( "image": "openbao:2.7.2", "reason": "GreenPodBroken", "message": "c-x-1 cannot start."}})";
  const auto back = facts(failed);
  EXPECT_EQ(back.state, State::Failed);
  EXPECT_EQ(back.reason, "GreenPodBroken");
  EXPECT_TRUE(says(back, "c-x-1 cannot start.")) << back.message;
  ASSERT_EQ(actions(back), (Actions{Remedy::Retry, Remedy::EditSpec}));
  EXPECT_EQ(back.ways[1].subject, "spec.version");
  EXPECT_EQ(back.ways[1].value, R"("2.6.2")");
  const auto own_image =
      facts(failed, R"("version": "2.7.2", "image": "openbao:2.7.2")").ways.at(1);
  EXPECT_EQ(own_image.subject, "spec");
  EXPECT_EQ(own_image.value, R"({"version":"2.6.2","image":"openbao:2.6.2"})");
  EXPECT_EQ(facts(failed, R"("version": "2.6.2")").state, State::None);
}

TEST(BlueGreenFacts, WhatAPersonTookBackIsNoTrouble) {
  const auto back = facts(
      R"("blueGreen": {"phase": "Idle", "failedTarget": {"version": "2.7.2",)"
      R"( "image": "openbao:2.7.2", "reason": "RollbackRequested", "message": "Asked for."}})");
  EXPECT_EQ(back.state, State::TakenBack);
  EXPECT_EQ(back.degraded_reason, "");
}

TEST(BlueGreenFacts, BrokenGlassIsAcknowledged) {
  const auto broken =
      facts(upgrade("RollingBack") +
            R"(, "breakGlass": {"active": true, "reason": "RollbackConsensusRepairFailed",)"
            R"( "message": "Job repair failed.", "nonce": "0123abcd"})");
  EXPECT_EQ(broken.state, State::Failed);
  EXPECT_EQ(broken.reason, "RollbackConsensusRepairFailed");
  EXPECT_EQ(broken.degraded_reason, "BreakGlassRequired");
  EXPECT_TRUE(says(broken, "Job repair failed.")) << broken.message;
  EXPECT_EQ(actions(broken), Actions{Remedy::Acknowledge});
}

TEST(BlueGreenFacts, APhaseOfAnotherOperatorIsLeftAlone) {
  const auto unknown = facts(upgrade("Dancing"));
  EXPECT_EQ(unknown.state, State::Failed);
  EXPECT_EQ(unknown.reason, "PhaseUnknown");
  EXPECT_TRUE(says(unknown, "Dancing")) << unknown.message;
}

}  // namespace blue_green_facts_test
}  // namespace baokeeper::workload
