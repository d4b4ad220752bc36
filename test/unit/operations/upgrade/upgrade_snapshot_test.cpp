// The snapshot before an upgrade, decision by decision: what the stories show in a whole world.
#include "../../../../src/operations/rolling/decide_phases.hpp"
#include "../../../../src/operations/upgrade/preflight.hpp"
#include "upgrade_cluster.hpp"

#include "baokeeper/snapshot/object_key.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <utility>

namespace baokeeper::operations::upgrade {
namespace upgrade_snapshot_test {

using testing::HasSubstr;
using JobKind = JobReading::Kind;

/// A cluster whose upgrade has a snapshot to take first.
class Snapshot : public testing::Test {
 protected:
  Snapshot() {
    seen.wish.snapshot_first = true;
    seen.snapshot_secrets = SecretsView{};
    record = running(seen, UpgradePhase::Snapshot);
    look();
  }

  /// What observe() derives from the record.
  void look() {
    api::Cluster cluster;
    cluster.key = {"ns", "c"};
    cluster.uid = "u1";
    cluster.spec["backup"] = kube::json::object{};
    seen.next_snapshot = next_order(cluster, gate_of(*record.upgrade), seen.now);
  }
  Step decided() { return decide(record, seen); }
  void take(const Step& step, Outcome::Kind kind = Outcome::Kind::Done) {
    Outcome outcome;
    outcome.kind = kind;
    outcome.message = "words";
    record = next_status(record, step, outcome, seen);
    look();
  }
  void job_is(JobKind kind) {
    seen.snapshot = SnapshotJobReading{};
    seen.snapshot->job.kind = kind;
    seen.snapshot->job.sentence = "Job x: words";
  }
  void report_is(job::SnapshotFailure failure) {
    job_is(failure == job::SnapshotFailure::None ? JobKind::Succeeded : JobKind::Failed);
    job::SnapshotReport report;
    report.operation = record.upgrade->operation_id;
    report.failure = failure;
    report.reason = failure == job::SnapshotFailure::None ? Reason() : Reason("StoreFull");
    report.message = "The store is full.";
    report.key = kept().key;
    report.size = 17400;
    report.digest = "sha256:" + std::string(64, 'a');
    seen.snapshot->report = report;
  }
  /// As far as a Job that runs.
  void begin() {
    const Step step = decided();
    ASSERT_EQ(step.note, Note::BeginSnapshot) << step.message;
    take(step);
    job_is(JobKind::Absent);
    ASSERT_EQ(decided().act, Act::CreateSnapshotJob);
    job_is(JobKind::Running);
  }
  /// One attempt that fails, and the time until the next.
  void fail_once() {
    begin();
    report_is(job::SnapshotFailure::Storage);
    const Step step = decided();
    ASSERT_EQ(step.note, Note::FailSnapshot);
    take(step);
    seen.snapshot.reset();
  }
  const api::UpgradeSnapshot& kept() const { return *record.upgrade->snapshot; }

  Observation seen = healthy();
  Record record;
};

TEST_F(Snapshot, IsAPhaseOnlyWhereItIsAskedFor) {
  Record start = running(seen);
  Observation asked = seen;
  EXPECT_EQ(decide(start, asked).phase, UpgradePhase::Snapshot);
  asked.wish.snapshot_first = false;
  EXPECT_EQ(decide(start, asked).phase, UpgradePhase::PullImage);
}

TEST_F(Snapshot, IsBegunBeforeItsJobExists) {
  begin();
  EXPECT_EQ(kept().attempts, 1);
  EXPECT_EQ(kept().job, "upgrade-c-snapshot-" + record.upgrade->operation_id + "-1");
  const auto parts = snapshot::parse_object_key({"", "ns", "c"}, kept().key);
  ASSERT_TRUE(parts) << kept().key;
  EXPECT_EQ(parts->label, snapshot::kPreUpgradeLabel);
  EXPECT_EQ(decided().kind, StepKind::Wait);
  EXPECT_FALSE(kept().completed_at);
}

TEST_F(Snapshot, IsKeptWithItsKeyAndTheUpgradeGoesOn) {
  begin();
  report_is(job::SnapshotFailure::None);
  const Step step = decided();
  ASSERT_EQ(step.note, Note::FinishSnapshot);
  const std::string key = kept().key;
  take(step);
  EXPECT_EQ(kept().key, key);
  EXPECT_EQ(kept().size, 17400);
  EXPECT_TRUE(kept().completed_at);
  EXPECT_EQ(kept().job, "");
  seen.snapshot.reset();
  const Step on = decided();
  EXPECT_EQ(on.kind, StepKind::Advance);
  EXPECT_EQ(on.phase, UpgradePhase::PullImage);
  EXPECT_THAT(keys_in_use(record), testing::ElementsAre(key)) << "retention leaves it";
}

TEST_F(Snapshot, IsNotTakenAgainWhenItsJobIsGone) {
  begin();
  report_is(job::SnapshotFailure::None);
  take(decided());
  job_is(JobKind::Absent);
  EXPECT_EQ(decided().kind, StepKind::Advance);
}

TEST_F(Snapshot, IsNotedWhileAPersonHasTheWord) {
  begin();
  seen.wish.paused = true;
  take(decided());
  ASSERT_TRUE(record.upgrade->paused_at);
  EXPECT_EQ(decided().reason, "Paused");
  report_is(job::SnapshotFailure::None);
  EXPECT_EQ(decided().note, Note::FinishSnapshot) << "the Job may be gone before the pause is over";
}

TEST_F(Snapshot, IsTriedThreeTimesAndThenTheUpgradeStops) {
  fail_once();
  for (const int attempts : {1, 2}) {
    EXPECT_EQ(kept().attempts, attempts);
    const Step waiting = decided();
    ASSERT_EQ(waiting.kind, StepKind::Wait);
    EXPECT_THAT(waiting.message, HasSubstr("StoreFull"));
    EXPECT_EQ(*waiting.until, seen.now + seconds(30) * attempts);
    seen.now += seconds(30) * attempts;
    look();
    fail_once();
  }
  const Step step = decided();
  ASSERT_EQ(step.kind, StepKind::Fail);
  EXPECT_EQ(step.reason, "PreUpgradeBackupFailed");
  EXPECT_THAT(step.message, HasSubstr("(StoreFull): The store is full."));
  EXPECT_THAT(step.message, HasSubstr("3 times"));
  take(step);
  EXPECT_FALSE(record.lock) << "at once, there is nothing to clean away";
  EXPECT_EQ(record.release->version, "2.6.2") << "nothing was touched";
}

TEST_F(Snapshot, EachAttemptHasAJobAndAKeyOfItsOwn) {
  fail_once();
  const auto first = kept();
  seen.now += seconds(30);
  look();
  begin();
  EXPECT_NE(kept().job, first.job);
  EXPECT_NE(kept().key, first.key);
}

TEST_F(Snapshot, ARetryBeginsAnew) {
  for (int attempt = 1; attempt <= kSnapshotAttempts; ++attempt) {
    fail_once();
    seen.now += minutes(2);
    look();
  }
  take(decided());
  ASSERT_TRUE(record.upgrade->failure);
  const std::string before = record.upgrade->operation_id;
  seen.wish.retry_token = "again";
  const Step retry = decided();
  ASSERT_EQ(retry.note, Note::Retry);
  take(retry);
  EXPECT_NE(record.upgrade->operation_id, before);
  EXPECT_FALSE(record.upgrade->snapshot);
}

TEST_F(Snapshot, EveryEndThatIsNoneIsAFailedAttempt) {
  const std::pair<JobKind, const char*> ends[] = {
      {JobKind::Succeeded, "BackupReportUnreadable"},
      {JobKind::Failed, "BackupReportUnreadable"},
      {JobKind::Evicted, "BackupJobEvicted"},
      {JobKind::Deleted, "BackupJobDeleted"},
      {JobKind::NotOurs, "BackupJobNameTaken"},
  };
  begin();
  for (const auto& [kind, reason] : ends) {
    job_is(kind);
    const Step step = decided();
    EXPECT_EQ(step.note, Note::FailSnapshot) << reason;
    EXPECT_EQ(step.reason, reason);
  }
}

TEST_F(Snapshot, OfAnotherKeyIsNotBelieved) {
  begin();
  report_is(job::SnapshotFailure::None);
  seen.snapshot->report->key = "ns/c/other.snap";
  const Step step = decided();
  EXPECT_EQ(step.note, Note::FailSnapshot);
  EXPECT_EQ(step.reason, "BackupReportUnreadable");
}

TEST_F(Snapshot, AJobThatDoesNotGetToRunIsGivenUp) {
  begin();
  for (const JobKind kind : {JobKind::NeverScheduled, JobKind::CannotPull, JobKind::CannotStart}) {
    job_is(kind);
    EXPECT_EQ(decided().kind, StepKind::Wait);
  }
  seen.now += kSnapshotStartPatience;
  const Step step = decided();
  ASSERT_EQ(step.act, Act::DeleteSnapshotJob);
  EXPECT_EQ(step.reason, "BackupJobCannotStart");
  Record unsure = record;
  take(step, Outcome::Kind::Unknown);
  EXPECT_EQ(kept().job, unsure.upgrade->snapshot->job) << "it may be there still";
  take(step);
  EXPECT_EQ(kept().job, "");
  EXPECT_EQ(kept().attempts, 1);
  EXPECT_EQ(kept().failure_reason, "BackupJobCannotStart");
}

TEST_F(Snapshot, AJobThatIsRefusedIsAFailedAttempt) {
  take(decided());
  job_is(JobKind::Absent);
  const Step create = decided();
  take(create, Outcome::Kind::Unknown);
  EXPECT_NE(kept().job, "");
  EXPECT_EQ(decided().act, Act::CreateSnapshotJob) << "again, under the same name";
  take(create, Outcome::Kind::Refused);
  EXPECT_EQ(kept().failure_reason, "BackupJobRefused");
  EXPECT_EQ(kept().attempts, 1);
}

TEST_F(Snapshot, ASecretThatIsMissingIsAFailedAttemptWithoutAJob) {
  seen.snapshot_secrets->trouble = SecretTrouble{"spec.backup", "BackupSecretMissing", "Secret s."};
  const Step step = decided();
  ASSERT_EQ(step.note, Note::FailSnapshot);
  take(step);
  EXPECT_EQ(kept().attempts, 1);
  EXPECT_EQ(kept().failure_reason, "BackupSecretMissing");
  EXPECT_EQ(kept().job, "");
}

TEST_F(Snapshot, WhatWasNotAskedIsNotGood) {
  seen.snapshot_secrets.reset();
  EXPECT_EQ(decided().kind, StepKind::Wait);
}

TEST_F(Snapshot, IsAskedForInThePreflight) {
  Record start = running(seen);
  const auto verdict = [&] {
    const auto result = preflight(start, seen);
    const auto found =
        std::ranges::find(result.checks, "SnapshotPossible", &api::UpgradeCheck::name);
    return found->verdict;
  };
  EXPECT_EQ(verdict(), api::CheckVerdict::Passed);
  seen.snapshot_secrets->trouble = SecretTrouble{"spec.backup", "BackupSecretMissing", "Secret s."};
  EXPECT_EQ(verdict(), api::CheckVerdict::Refused);
  EXPECT_EQ(preflight(start, seen).reason, "PreUpgradeBackupFailed");
  seen.snapshot_secrets.reset();
  EXPECT_EQ(verdict(), api::CheckVerdict::Unknown);
  seen.snapshot_secrets = SecretsView{};
  seen.next_snapshot.reset();
  EXPECT_EQ(verdict(), api::CheckVerdict::Refused);
  EXPECT_THAT(preflight(start, seen).message, HasSubstr("spec.backup"));
  seen.wish.snapshot_first = false;
  EXPECT_EQ(verdict(), api::CheckVerdict::Passed);
}

TEST_F(Snapshot, GoesWithTheWishForIt) {
  begin();
  seen.wish.snapshot_first = false;
  const Step step = decided();
  ASSERT_EQ(step.act, Act::DeleteSnapshotJob);
  EXPECT_EQ(step.reason, "") << "no failure";
  take(step);
  seen.snapshot.reset();
  EXPECT_FALSE(kept().failed_at);
  EXPECT_EQ(decided().phase, UpgradePhase::PullImage);
}

TEST_F(Snapshot, GoesBeforeTheUpgradeTurnsToAnotherTarget) {
  begin();
  seen.wish.version = "2.7.3";
  seen.wish.image = image_of("2.7.3");
  take(decided());
  EXPECT_EQ(kept().job, "");
  seen.snapshot.reset();
  ASSERT_EQ(decided().kind, StepKind::Retarget);
  take(decided());
  EXPECT_FALSE(record.upgrade->snapshot) << "the other target gets one of its own";
}

TEST_F(Snapshot, GoesBeforeTheUpgradeIsAbandoned) {
  begin();
  seen.wish.version = "2.6.2";
  seen.wish.image = image_of("2.6.2");
  ASSERT_EQ(decided().act, Act::DeleteSnapshotJob);
  take(decided());
  seen.snapshot.reset();
  EXPECT_EQ(decided().note, Note::Abandon);
}

TEST_F(Snapshot, ThatIsAskedForLateIsTakenBeforeTheTemplateIsAccepted) {
  Record late = running(seen, UpgradePhase::AcceptTemplate);
  const Step step = decide(late, seen);
  EXPECT_EQ(step.kind, StepKind::Advance);
  EXPECT_EQ(step.phase, UpgradePhase::Snapshot);
  late = running(seen, UpgradePhase::Pods);
  EXPECT_FALSE(needs_snapshot(late, seen)) << "midway it is of no use any more";
}

TEST_F(Snapshot, StaysTheOneToGoBackToMidway) {
  begin();
  report_is(job::SnapshotFailure::None);
  take(decided());
  const auto before = kept();
  take(act(Act::AcceptRelease));
  take(fail("PodNotReady", "c-2 does not start."));
  seen.wish.retry_token = "again";
  take(act(Act::ReleaseLock));
  ASSERT_EQ(decided().note, Note::Retry);
  take(decided());
  ASSERT_TRUE(record.upgrade->snapshot);
  EXPECT_EQ(kept(), before);
}

TEST_F(Snapshot, IsNotedAfterAStopThatLeftItsJobAlone) {
  begin();
  record.lock->holder = "openbaorestore/r";
  record.lock->operation = "Restore";
  seen.lock_holder = lock::Existence::Exists;
  const Step step = decided();
  ASSERT_EQ(step.reason, "OperationLockLost");
  take(step);
  seen.wish.retry_token = "again";
  EXPECT_EQ(decided().act, Act::DeleteSnapshotJob) << "before a retry begins anew";
  report_is(job::SnapshotFailure::Storage);
  take(decided());
  EXPECT_EQ(kept().job, "");
  seen.snapshot.reset();
  EXPECT_EQ(decided().note, Note::Retry);
}

TEST_F(Snapshot, AStopTakesItsJobAway) {
  begin();
  seen.now += minutes(45);
  seen.looked_again = seen.now;
  const Step step = decided();
  ASSERT_EQ(step.kind, StepKind::Fail) << "the Job's own deadline did not end it";
  EXPECT_EQ(step.reason, "PreUpgradeBackupFailed");
  take(step);
  EXPECT_TRUE(record.lock);
  const Step cleaning = decided();
  ASSERT_EQ(cleaning.act, Act::DeleteSnapshotJob);
  take(cleaning);
  EXPECT_EQ(decided().act, Act::ReleaseLock);
}

}  // namespace upgrade_snapshot_test
}  // namespace baokeeper::operations::upgrade
