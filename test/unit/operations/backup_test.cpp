// Decisions about backups, one by one: what the stories of the scenario tier show in a whole world.
#include "../../../src/operations/backup/decide.hpp"
#include "../../../src/operations/backup/next_status.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/schedule/decide_window.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

namespace baokeeper::operations::backup {
namespace backup_test {

using StepKind = Step::Kind;
using testing::HasSubstr;

constexpr const char* kSchedule = "0 3 * * *";

WallTime at(const char* text) { return parse_rfc3339(text).value(); }

/// A cluster with a nightly backup, a minute after one has come due.
class Backup : public testing::Test {
 protected:
  Backup() {
    seen.namespace_ = "ns";
    seen.cluster = "c";
    seen.cluster_uid = "u-1";
    seen.now = at("2027-01-16T03:01:00Z");
    seen.initialized = true;
    seen.can_log_in = true;
    seen.restore.state = RestoreView::State::None;
    seen.spec = api::BackupSpec{
        .schedule = kSchedule, .starting_deadline = {}, .target = {}, .max_age = {}};
    record.current_version = "2.6.2";
    record.backup.schedule_hash = schedule::schedule_hash(kSchedule);
    record.backup.next_scheduled = at("2027-01-16T03:00:00Z");
  }

  Step decided() const { return decide(record, seen); }
  void begin() {
    const Step step = decided();
    ASSERT_EQ(step.act, Act::Begin);
    Outcome outcome;
    const auto claim = claim_of(*step.active);
    outcome.lock = api::OperationLock{
        claim.operation, claim.holder, claim.operation_id, claim.message, seen.now, seen.now};
    record = next_status(record, step, outcome, seen);
  }
  void job_is(JobReading::Kind kind) {
    seen.snapshot.job.kind = kind;
    seen.snapshot.job.sentence = "Job x: words";
  }
  void evict() {
    job_is(JobReading::Kind::Evicted);
    record = next_status(record, decided(), {}, seen);
  }
  void expect_blocked(const char* reason) const {
    const Step step = decided();
    EXPECT_EQ(step.kind, StepKind::Blocked);
    EXPECT_EQ(step.reason, reason);
    EXPECT_FALSE(step.message.empty());
  }

  Record record;
  Observation seen;
};

TEST_F(Backup, ADueWindowBeginsOneAndIsUsedUp) {
  begin();
  ASSERT_TRUE(record.backup.active);
  EXPECT_EQ(record.backup.active->job, "backup-c-20270116-030000");
  EXPECT_EQ(record.backup.active->type, "scheduled");
  EXPECT_EQ(record.backup.next_scheduled, at("2027-01-17T03:00:00Z"));
  EXPECT_EQ(record.lock->operation_id, record.backup.active->operation_id);
  job_is(JobReading::Kind::Absent);
  EXPECT_EQ(decided().act, Act::CreateJob);
}

TEST_F(Backup, BeforeItsTimeNothingHappens) {
  seen.now = at("2027-01-16T02:59:59Z");
  const Step step = decided();
  EXPECT_EQ(step.kind, StepKind::Idle);
  EXPECT_EQ(step.until, at("2027-01-16T03:00:00Z"));
}

TEST_F(Backup, ANewScheduleIsKeptAndRunsNothing) {
  record.backup.schedule_hash = "another";
  const Step step = decided();
  EXPECT_EQ(step.kind, StepKind::Schedule);
  EXPECT_EQ(WallTime(*step.window), at("2027-01-17T03:00:00Z"));
}

TEST_F(Backup, WhatIsAskedForByHandTakesTheWindowWithIt) {
  seen.trigger = "now";
  begin();
  EXPECT_EQ(record.backup.active->type, "manual");
  EXPECT_EQ(record.backup.last_handled_manual_trigger, "now");
  EXPECT_EQ(record.backup.next_scheduled, at("2027-01-17T03:00:00Z"));
}

TEST_F(Backup, EachThatIsAskedForWithinOneSecondHasAJobOfItsOwn) {
  std::set<std::string> jobs;
  for (const auto* value : {"one", "two", "three"}) {
    seen.trigger = value;
    begin();
    jobs.insert(record.backup.active->job);
    record.backup.active.reset();
    record.lock.reset();
  }
  EXPECT_EQ(jobs.size(), 3U);
}

TEST_F(Backup, AWindowThatIsTooLateIsGivenUpAndTold) {
  seen.spec->starting_deadline = std::chrono::seconds{30};
  const Step step = decided();
  EXPECT_EQ(step.kind, StepKind::Schedule);
  EXPECT_EQ(step.reason, "BackupMissed");
  EXPECT_THAT(step.message, HasSubstr("2027-01-16T03:00:00Z"));
}

TEST_F(Backup, ObstaclesKeepItAway) {
  seen.restore = {RestoreView::State::Active, "r"};
  expect_blocked("RestoreInProgress");
  seen.restore.state = RestoreView::State::Unknown;
  expect_blocked("RestoreUnknown");
  seen.restore.state = RestoreView::State::None;
  seen.can_log_in = false;
  expect_blocked("BackupLoginMissing");
  seen.can_log_in = true;
  seen.secret = SecretTrouble{"f", "BackupSecretMissing", "Secret s."};
  expect_blocked("BackupSecretMissing");
  seen.secret.reset();
  seen.blocker = api::report_of(api::State::RollingUpgrade, {});
  expect_blocked("UpgradeInProgress");
  seen.blocker.reset();
  EXPECT_EQ(decided().act, Act::Begin);
}

TEST_F(Backup, AnotherLockIsWaitedForUntilItsHolderIsGone) {
  record.lock = api::OperationLock{"Restore", "openbaorestore/r", "", "", seen.now, seen.now};
  expect_blocked("OperationLockBlocked");
  seen.lock_holder = lock::Existence::Gone;
  EXPECT_EQ(decided().act, Act::Begin);
}

TEST_F(Backup, ALockThatNobodyAccountsForIsLetGo) {
  record.lock = api::OperationLock{"Backup", "openbaocluster/backup", "", "", seen.now, seen.now};
  seen.other_job = "old";
  EXPECT_EQ(decided().kind, StepKind::Wait);
  seen.other_job.clear();
  EXPECT_EQ(decided().kind, StepKind::Release);
  EXPECT_FALSE(next_status(record, decided(), {}, seen).lock);
}

TEST_F(Backup, EveryEndLetsGoOfTheLock) {
  using Job = JobReading::Kind;
  begin();
  for (const Job end : {Job::Succeeded, Job::Failed, Job::Evicted, Job::Deleted, Job::NotOurs}) {
    job_is(end);
    const Step step = decided();
    EXPECT_EQ(step.kind, StepKind::Fail) << "without a report nothing is good";
    const Record after = next_status(record, step, {}, seen);
    EXPECT_FALSE(after.lock);
    EXPECT_FALSE(after.backup.active);
    EXPECT_EQ(after.backup.consecutive_failures, 1);
    EXPECT_FALSE(after.backup.last_failure_reason.empty());
  }
}

TEST_F(Backup, EachWindowGetsThreeRetriesWithJobsOfTheirOwn) {
  std::set<std::string> jobs;
  std::vector<std::int64_t> pauses;
  for (int attempt = 0; attempt < 6; ++attempt) {
    begin();
    EXPECT_EQ(record.backup.active->type, "scheduled");
    jobs.insert(record.backup.active->job);
    evict();
    ASSERT_EQ(decided().kind, StepKind::Idle);
    pauses.push_back((*decided().until - seen.now) / std::chrono::seconds{1});
    seen.now = *decided().until;
  }
  EXPECT_THAT(pauses, testing::ElementsAre(20, 60, 300, testing::Gt(23 * 3600), 20, 60));
  EXPECT_EQ(jobs.size(), 6U);
}

TEST_F(Backup, ARetryKeepsItsTypeAndHeedsObstaclesAndTheDeadline) {
  seen.trigger = "now";
  begin();
  seen.trigger.clear();
  evict();
  seen.now += std::chrono::minutes{2};
  EXPECT_EQ(decided().active.value().type, "manual");
  seen.restore = {RestoreView::State::Active, "r"};
  expect_blocked("RestoreInProgress");
  seen.spec->starting_deadline = std::chrono::seconds{60};
  EXPECT_EQ(decided().until, at("2027-01-17T03:00:00Z"));
}

TEST_F(Backup, AJobThatDoesNotStartIsBorneForAWhile) {
  begin();
  job_is(JobReading::Kind::CannotPull);
  EXPECT_EQ(decided().kind, StepKind::Wait);
  EXPECT_EQ(decided().reason, "BackupImageUnavailable");
  EXPECT_FALSE(decided().stuck);
  seen.now = decided().until.value_or(seen.now);
  EXPECT_TRUE(decided().stuck) << "people are told before it is given up";
  seen.now += kSnapshotStartPatience;
  const Step step = decided();
  EXPECT_EQ(step.act, Act::DeleteJob);
  const Record after = next_status(record, step, {}, seen);
  EXPECT_EQ(after.backup.last_failure_reason, "BackupImageUnavailable");
  EXPECT_FALSE(after.lock);
}

TEST_F(Backup, AReportOfAnotherObjectIsNotBelieved) {
  begin();
  job_is(JobReading::Kind::Succeeded);
  seen.snapshot.report = job::SnapshotReport{};
  seen.snapshot.report->key = "ns/c/another.snap";
  EXPECT_EQ(decided().reason, "BackupReportUnreadable");
  seen.snapshot.report->key = record.backup.active->key;
  EXPECT_EQ(decided().kind, StepKind::Succeed);
}

TEST_F(Backup, ItIsBroughtToItsEndWhateverBecomesOfTheWish) {
  begin();
  seen.spec.reset();
  seen.paused = true;
  job_is(JobReading::Kind::Running);
  EXPECT_EQ(decided().kind, StepKind::Wait);
  job_is(JobReading::Kind::Succeeded);
  seen.snapshot.report = job::SnapshotReport{};
  seen.snapshot.report->key = record.backup.active->key;
  EXPECT_EQ(decided().kind, StepKind::Succeed);
}

}  // namespace backup_test
}  // namespace baokeeper::operations::backup
