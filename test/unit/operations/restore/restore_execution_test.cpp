// One Job, and what it says at its end.
#include "restore_fixture.hpp"

#include "baokeeper/api/backup/stuck_job.hpp"

namespace baokeeper::operations::restore {
namespace restore_execution_test {

using api::ExecutionResult;
using testing::HasSubstr;

using RestoreExecution = RestoreDecision;

TEST_F(RestoreExecution, CommittedFindsItsJobOrMakesIt) {
  commit();
  for (const auto kind : {JobKind::Running,
                          JobKind::NeverScheduled,
                          JobKind::CannotPull,
                          JobKind::CannotStart,
                          JobKind::Succeeded,
                          JobKind::Failed,
                          JobKind::Evicted}) {
    job_is(kind);
    EXPECT_EQ(decided().act, Act::None);
    EXPECT_EQ(decided().change, Change::NoteJob);
  }
  for (const auto kind : {JobKind::Absent, JobKind::Deleted}) {
    job_is(kind);
    EXPECT_EQ(decided().act, Act::CreateJob);
    EXPECT_TRUE(concludes(restore, decided())) << "only when the API server knows of none either";
  }
  seen.job_uid = words::job_uid(1);
  EXPECT_EQ(decided().change, Change::NoteJob) << "it is there, its pod is not";
  seen.job_uid.clear();
  EXPECT_EQ(go({Outcome::Kind::Unknown, "no answer"}).act, Act::CreateJob);
  EXPECT_EQ(stage(), ExecutionStage::Committed);
}

TEST_F(RestoreExecution, CommittedIsOverWithTheLockTheTimeOrTheName) {
  commit();
  seen.now += resources::kRestorePreparation;
  EXPECT_EQ(decided().reason, "RestorePreparationTooSlow");
  seen.now -= resources::kRestorePreparation;
  const auto lock = std::exchange(seen.cluster->lock, std::nullopt);
  EXPECT_EQ(decided().reason, "RestoreLockLost");
  seen.cluster->lock = lock;
  job_is(JobKind::NotOurs);
  EXPECT_EQ(decided().change, Change::Fail);
  expect_failed("RestoreJobNameTaken");
  EXPECT_THAT(restore.status.message, HasSubstr("Nothing was sent"));
}

TEST_F(RestoreExecution, CommittedWithAClaimAndNoJobIsUnknown) {
  commit();
  claim();
  for (const auto kind : {JobKind::Absent, JobKind::Deleted, JobKind::NotOurs}) {
    job_is(kind);
    EXPECT_EQ(decided().change, Change::Doubt);
  }
}

TEST_F(RestoreExecution, AJobThatWasNotedIsNeverMadeAgain) {
  create();
  for (const auto kind : {JobKind::Absent, JobKind::Deleted}) {
    job_is(kind);
    for (const bool sent : {false, true}) {
      restore.status.submission_claim.reset();
      if (sent) {
        claim();
      }
      EXPECT_NE(decided().act, Act::CreateJob);
      EXPECT_EQ(decided().change, sent ? Change::Doubt : Change::Fail);
    }
  }
}

TEST_F(RestoreExecution, AJobThatIsRefusedSendsNothing) {
  commit();
  go({Outcome::Kind::Refused, "A quota."});
  EXPECT_EQ(restore.status.phase, RestorePhase::Failed);
  EXPECT_THAT(restore.status.message, HasSubstr("A quota. Nothing was sent"));
  EXPECT_EQ(stage(), ExecutionStage::TerminalObserved) << "no Job may claim any more";
}

TEST_F(RestoreExecution, WhatWasRefusedIsNotToldAsDone) {
  commit();
  const Step create_job = decided();
  ASSERT_EQ(create_job.change, Change::NoteJob);
  const Step refused = came_to(create_job, {Outcome::Kind::Refused, "A quota"});
  EXPECT_EQ(refused.change, Change::Fail);
  EXPECT_EQ(refused.reason, "RestoreJobRefused");
  EXPECT_THAT(refused.message, HasSubstr("refused the Job: A quota. "));
  EXPECT_EQ(came_to(create_job, {}), create_job);
}

TEST_F(RestoreExecution, AnOutdatedJobIsMadeAnewOnlyIfItHasNotClaimed) {
  create();
  job_is(JobKind::NeverScheduled);
  seen.job_outdated = true;
  EXPECT_EQ(decided().change, Change::Commit);
  seen.cluster->unverified = "the new image has no signature";
  EXPECT_EQ(decided().change, Change::None);
  seen.cluster->unverified.clear();
  claim();
  EXPECT_EQ(decided().change, Change::None);
  EXPECT_EQ(decided().act, Act::None);
}

TEST_F(RestoreExecution, AJobThatDoesNotStartIsGivenUpUnlessItClaimed) {
  create();
  for (const auto& [kind, reason] : {std::pair{JobKind::NeverScheduled, "RestoreJobNotScheduled"},
                                     std::pair{JobKind::CannotPull, "RestoreImageUnavailable"},
                                     std::pair{JobKind::CannotStart, "RestoreJobCannotStart"}}) {
    job_is(kind);
    EXPECT_TRUE(decided().wait);
    EXPECT_EQ(decided().change, Change::None);
    EXPECT_EQ(decided().until, seen.now + api::kUsualJobStart);
    const WallTime end = seen.now + kStartPatience;
    seen.now += api::kUsualJobStart;
    EXPECT_EQ(decided().change, Change::Report);
    EXPECT_EQ(decided().until, end);
    seen.now = end;
    EXPECT_EQ(decided().change, Change::Fail);
    EXPECT_EQ(decided().reason, reason);
    seen.now -= kStartPatience;
  }
  claim();
  seen.now += kStartPatience;
  EXPECT_TRUE(decided().wait);
  EXPECT_FALSE(decided().until) << "a time that has passed would be a loop without a pause";
  restore.status.submission_claim.reset();
  const Step step = go();
  EXPECT_EQ(step.change, Change::Fail);
  job_is(JobKind::CannotStart);
  EXPECT_EQ(go().act, Act::Unhold);
  EXPECT_EQ(go().act, Act::ReleaseLock);
  EXPECT_EQ(decided().act, Act::DeleteJob) << "it must not begin after all";
}

// ---- What it says at its end ----

TEST_F(RestoreExecution, EveryReportIsUnderstood) {
  const std::pair<RestoreFailure, Change> with_claim[] = {
      {RestoreFailure::None, Change::Observe},
      {RestoreFailure::NotRestored, Change::Observe},
      {RestoreFailure::Config, Change::Fail},
      {RestoreFailure::Login, Change::Fail},
      {RestoreFailure::Leader, Change::Fail},
      {RestoreFailure::Storage, Change::Fail},
      {RestoreFailure::Verification, Change::Fail},
      {RestoreFailure::Claim, Change::Fail},
      {RestoreFailure::Refused, Change::Fail},
      {RestoreFailure::Unverified, Change::Doubt},
      {RestoreFailure::Unknown, Change::Doubt},
  };
  create();
  for (const auto& [failure, expected] : with_claim) {
    job_ends(failure);
    restore.status.submission_claim.reset();
    const bool sent = words::submission_of(failure) != job::Submission::NotSent;
    EXPECT_EQ(decided().change, sent ? Change::None : Change::Fail)
        << to_string(failure) << ": a claim that is still to be read";
    claim();
    EXPECT_EQ(decided().change, expected) << to_string(failure);
  }
}

TEST_F(RestoreExecution, AnEndWithoutWordsIsJudgedByTheClaim) {
  create();
  for (const auto kind :
       {JobKind::Succeeded, JobKind::Failed, JobKind::Evicted, JobKind::Deleted, JobKind::Absent}) {
    job_is(kind);
    restore.status.submission_claim.reset();
    EXPECT_EQ(decided().change, Change::Fail);
    EXPECT_THAT(decided().message, HasSubstr("Nothing was sent"));
    claim();
    EXPECT_EQ(decided().change, Change::Doubt);
  }
}

TEST_F(RestoreExecution, NothingIsConcludedWhileAPodMayRun) {
  create();
  claim();
  seen.executors = Executors::MayRun;
  job_ends(RestoreFailure::None);
  EXPECT_TRUE(decided().wait);
  job_is(JobKind::Deleted);
  EXPECT_TRUE(decided().wait);
}

TEST_F(RestoreExecution, OnlyThePodThatClaimedTellsWhatBecameOfIt) {
  create();
  claim();
  api::Cluster cluster;
  cluster.uid = words::kClusterUid;
  const auto good = to_termination_message(words::report(RestoreFailure::None));
  const auto late = to_termination_message(words::report(RestoreFailure::Claim));
  const auto job = words::job(true);
  const auto first = words::pod(0, &good, true);
  const auto second = words::pod(1, &late);
  read_restore_job(restore, cluster, true, &job, {first, second}, seen);
  EXPECT_EQ(decided().result, ExecutionResult::Succeeded);
  read_restore_job(restore, cluster, true, &job, {second}, seen);
  EXPECT_EQ(decided().change, Change::Doubt)
      << "that the second one sent nothing says nothing of the first";
  restore.status.submission_claim.reset();
  read_restore_job(restore, cluster, true, &job, {second}, seen);
  EXPECT_EQ(decided().change, Change::Fail);
  read_restore_job(restore, cluster, true, &job, {words::pod(0, nullptr), second}, seen);
  EXPECT_EQ(seen.executors, Executors::MayRun);
}

TEST_F(RestoreExecution, ConclusionsAreDrawnFromWhatIsTrueNow) {
  create();
  job_is(JobKind::Deleted);
  EXPECT_TRUE(concludes(restore, decided()));
  job_is(JobKind::Running);
  EXPECT_FALSE(concludes(restore, decided()));
}

/// The operator before this one wrote down nothing of its Job, and may have sent the snapshot.
TEST_F(RestoreExecution, WhatAnotherOperatorBeganIsADoubtUntilAPersonHasSaid) {
  restore.status.phase = api::RestorePhase::Running;
  EXPECT_EQ(go().change, Change::Doubt);
  EXPECT_EQ(restore.status.phase, api::RestorePhase::Unknown);
  EXPECT_EQ(decided().act, Act::None);
  restore.deleting = true;
  EXPECT_EQ(decided().act, Act::None) << "it stays, also when it is deleted";
  restore.annotations[std::string(api::kRestoreAcknowledgeAnnotation)] = restore.uid + "/Abandon";
  EXPECT_EQ(go().change, Change::Abandon);
  EXPECT_EQ(go().act, Act::RemoveFinalizer);
}

TEST_F(RestoreExecution, AStageThatIsNotKnownIsADoubt) {
  create();
  restore.status.execution->stage = ExecutionStage::Unknown;
  EXPECT_EQ(decided().change, Change::Doubt);
}

TEST_F(RestoreExecution, AnEvictionForStorageNamesTheFieldsToSet) {
  create();
  api::Cluster cluster;
  cluster.uid = words::kClusterUid;
  kube::Object job;
  kube::make_at(job, {"metadata"})["uid"] = "job";
  const kube::Object pod = kube::parse_or_null(R"({
    "metadata": {"ownerReferences": [{"uid": "job", "controller": true}]},
    "status": {"phase": "Failed", "reason": "Evicted", "message":
      "Pod ephemeral local storage usage exceeds the total limit of containers 128Mi. "}})")
                               .as_object();
  read_restore_job(restore, cluster, true, &job, {pod}, seen);
  job_is(JobKind::Evicted);
  expect_failed("ScratchEvicted");
  EXPECT_THAT(restore.status.message, testing::HasSubstr("spec.source.expectedSize"));
  EXPECT_THAT(restore.status.message, testing::HasSubstr("spec.scratchVolume"));
}

}  // namespace restore_execution_test
}  // namespace baokeeper::operations::restore
