// Whether a restore may begin, one decision after the other: what restore_model_test.cpp shows of
// all orders of events, and the stories of the scenario tier in a whole world.
#include "restore_fixture.hpp"

namespace baokeeper::operations::restore {
namespace restore_checks_test {

using api::ExecutionResult;
using RestoreChecks = RestoreDecision;

TEST_F(RestoreChecks, GoesFromTheChecksToTheJobAndFromItsSuccessToTheEnd) {
  restore.finalizers.clear();
  EXPECT_EQ(go().change, Change::Begin) << "a finalizer without status must mean that it was lost";
  EXPECT_EQ(decided().act, Act::AddFinalizer);
  restore.finalizers.emplace_back(api::kRestoreFinalizer);
  restore.status = {};
  create();
  EXPECT_EQ(restore.status.execution->job_uid, words::job_uid(1));
  EXPECT_TRUE(decided().wait);
  claim();
  job_ends(RestoreFailure::None);
  EXPECT_EQ(go().result, ExecutionResult::Succeeded);
  EXPECT_EQ(restore.status.snapshot_size, 100);
  EXPECT_EQ(go().act, Act::Unhold) << "before anything is waited for: repairs may have to help";
  EXPECT_EQ(go().change, Change::Complete);
  EXPECT_EQ(restore.status.phase, RestorePhase::Completed);
  EXPECT_EQ(reason_of(api::condition::kRestoreComplete), "RestoreSucceeded");
  EXPECT_EQ(reason_of(api::condition::kRecoveryReleased), "Recovered");
  EXPECT_EQ(decided().act, Act::ReleaseLock);
  expect_lets_go();
}

TEST_F(RestoreChecks, WhatCannotWorkFailsForGoodAndTouchesNothing) {
  go();
  const auto as_checked = restore.status;
  const auto refused = [&](const char* reason) {
    const Step step = go();
    EXPECT_EQ(step.act, Act::None);
    EXPECT_EQ(step.change, Change::Fail);
    EXPECT_EQ(step.reason, reason);
    restore.status = as_checked;
  };
  seen.problems = {{"spec.source.key", "InvalidField", "It is needed."}};
  refused("InvalidField");
  seen.problems.clear();
  seen.obstacles = {{"spec.cluster", "ClusterNotInitialized", "It is not."}};
  refused("ClusterNotInitialized");
  seen.obstacles.clear();
  seen.secret = api::FieldProblem{"f", "RestoreSecretMissing", "Secret s."};
  refused("RestoreSecretMissing");
  seen.cluster.reset();
  refused("ClusterNotFound");
}

TEST_F(RestoreChecks, AServerThatIsAwayIsWaitedForButNotForEver) {
  go();
  seen.away = "c-1";
  EXPECT_EQ(decided().reason, "WaitingForPod");
  seen.now += std::chrono::minutes{2};
  EXPECT_EQ(decided().act, Act::TakeLock) << "the restore may be what brings it back";
}

TEST_F(RestoreChecks, WhatPassesIsWaitedFor) {
  go();
  seen.blocker = api::report_of(api::State::Paused, {});
  EXPECT_EQ(decided().change, Change::Block);
  EXPECT_EQ(go().reason, "Paused");
  EXPECT_EQ(restore.status.phase, RestorePhase::Validating);
  seen.blocker.reset();
  seen.cluster->hold = "another";
  EXPECT_EQ(go().reason, "OperationLockBlocked");
  seen.cluster->hold.clear();
  EXPECT_EQ(decided().act, Act::TakeLock);
}

TEST_F(RestoreChecks, ALockIsWaitedForTakenFromTheDeadOrByForce) {
  go();
  others_lock("Backup", "openbaocluster/backup");
  EXPECT_EQ(go().reason, "OperationLockBlocked");
  seen.lock_holder = lock::Existence::Gone;
  EXPECT_EQ(decided().act, Act::TakeLock);
  EXPECT_FALSE(decided().by_force);
  seen.lock_holder = lock::Existence::Exists;
  restore.spec["overrideOperationLock"] = true;
  EXPECT_EQ(decided().change, Change::Block) << "only with force";
  restore.spec["force"] = true;
  EXPECT_TRUE(decided().by_force);
  const auto before = restore.status;
  go();
  EXPECT_EQ(reason_of(api::condition::kOperationLockOverride), "OperationLockOverridden");
  restore.status = before;
  others_lock("Restore", "openbaorestore/other");
  EXPECT_EQ(decided().change, Change::Block) << "another restore may have sent its snapshot";
}

TEST_F(RestoreChecks, ALockThatIsLostBetweenReadAndWriteIsWaitedFor) {
  go();
  EXPECT_EQ(go({Outcome::Kind::Held, "Held by another."}).act, Act::TakeLock);
  EXPECT_EQ(reason_of(api::condition::kRestoreConfigurationReady), "OperationLockBlocked");
  EXPECT_EQ(restore.status.message, "The restore waits: Held by another.");
  EXPECT_EQ(restore.status.phase, RestorePhase::Validating);
  EXPECT_FALSE(restore.status.execution);
}

TEST_F(RestoreChecks, ALockThatIsTakenAwayBeforeTheJobEndsIt) {
  prepare();
  others_lock("Upgrade", "openbaocluster/upgrade");
  expect_failed("RestoreLockLost");
  EXPECT_EQ(seen.cluster->lock->operation, "Upgrade") << "only its holder lets go";
}

TEST_F(RestoreChecks, PreparationHasAnEnd) {
  prepare();
  seen.now += resources::kRestorePreparation;
  expect_failed("RestorePreparationTooSlow");
}

TEST_F(RestoreChecks, AClusterThatIsAnotherOneOrGoneEndsItAtEveryStage) {
  create();
  for (const auto stage : {ExecutionStage::Prepared,
                           ExecutionStage::Committed,
                           ExecutionStage::Created,
                           ExecutionStage::TerminalObserved}) {
    restore.status.execution->stage = stage;
    seen.cluster->uid = "another";
    EXPECT_EQ(decided().reason, "ClusterGone");
    seen.cluster->uid = words::kClusterUid;
  }
}

TEST_F(RestoreChecks, AClusterThatIsGoneEndsADoubt) {
  be_unknown();
  seen.cluster.reset();
  EXPECT_EQ(decided().change, Change::Fail);
  EXPECT_EQ(decided().reason, "ClusterGone");
}

}  // namespace restore_checks_test
}  // namespace baokeeper::operations::restore
