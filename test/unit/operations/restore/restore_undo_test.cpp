// The snapshot before a restore: how long it is waited for, and what the restore says in the end.
#include "../../../../src/operations/restore/undo/undo.hpp"
#include "restore_fixture.hpp"

#include "baokeeper/api/backup/stuck_job.hpp"

namespace baokeeper::operations::restore {
namespace restore_undo_test {

using std::chrono::minutes;
using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;

class RestoreUndo : public RestoreDecision {
 protected:
  RestoreUndo() {
    seen.undo.applies = seen.undo.wanted = seen.undo.sight.secrets_asked = true;
    seen.undo.sight.next = resources::SnapshotOrder{{"o", 1}, "pre-restore", "my keys/k", "j"};
  }
  void snapshot_job_is(JobKind kind) {
    seen.undo.sight.job = SnapshotJobReading{};
    seen.undo.sight.job->job.kind = kind;
  }
  void begin_snapshot() {
    prepare();
    ASSERT_EQ(go().change, Change::BeginSnapshot);
    ASSERT_EQ(go().act, Act::CreateSnapshotJob);
  }
  void store_snapshot() {
    snapshot_job_is(JobKind::Succeeded);
    seen.undo.sight.job->report = job::SnapshotReport{};
    seen.undo.sight.job->report->key = "my keys/k";
    ASSERT_EQ(go().change, Change::FinishSnapshot);
  }
  /// Up to the last message, with a Job that claims and ends so.
  std::string end_with(RestoreFailure failure, const char* reason = nullptr) {
    while (stage() != ExecutionStage::Created && !restore.settled()) {
      go();
    }
    claim();
    job_ends(failure);
    if (reason != nullptr) {
      seen.report->reason = Reason::from_text(reason);
    }
    for (int turn = 0; turn < 5; ++turn) {
      go();
    }
    return restore.status.message;
  }
};

TEST_F(RestoreUndo, ASlowSnapshotLeavesTheRestoreItsWholeTime) {
  restore.spec["tokenSecretRef"] = kube::Object{{"name", "root"}};
  begin_snapshot();
  seen.now += minutes{31};
  store_snapshot();
  EXPECT_THAT(end_with(RestoreFailure::None),
              EndsWith("To undo the restore: kubectl baokeeper restore c --key 'my keys/k' "
                       "--token-secret root -n ns"));
}

TEST_F(RestoreUndo, AJobThatNeverEndsIsGivenUp) {
  begin_snapshot();
  snapshot_job_is(JobKind::Running);
  seen.now = decided().until.value();
  EXPECT_EQ(go().act, Act::DeleteSnapshotJob);
  EXPECT_EQ(go().change, Change::SkipSnapshot);
  EXPECT_THAT(end_with(RestoreFailure::None), HasSubstr("cannot be undone"));
}

TEST_F(RestoreUndo, AJobWithoutANodeHoldsItUpForThreeMinutes) {
  begin_snapshot();
  snapshot_job_is(JobKind::NeverScheduled);
  const WallTime end = seen.now + kUndoStartPatience;
  EXPECT_EQ(decided().until, seen.now + api::kUsualJobStart);
  seen.now += api::kUsualJobStart;
  EXPECT_EQ(go().change, Change::Report);
  EXPECT_EQ(decided().until, end);
  seen.now = end;
  EXPECT_EQ(go().change, Change::FailSnapshot);
}

TEST_F(RestoreUndo, ARefusedJobIsAFailedAttempt) {
  prepare();
  go();
  go(refused("a quota"));
  EXPECT_EQ(restore.status.undo->snapshot->failure_message, "a quota");
}

TEST_F(RestoreUndo, ADeletedRestoreEndsItsSnapshotJob) {
  begin_snapshot();
  snapshot_job_is(JobKind::Running);
  restore.deleting = true;
  EXPECT_EQ(go().reason, "RestoreDeleted");
  EXPECT_THAT(restore.status.message, Not(HasSubstr("kubectl")));
  EXPECT_EQ(go().act, Act::ReleaseLock);
  EXPECT_EQ(go().act, Act::DeleteSnapshotJob);
}

TEST_F(RestoreUndo, SealedServersGetNoCommandThatCannotWork) {
  begin_snapshot();
  store_snapshot();
  EXPECT_THAT(end_with(RestoreFailure::Unverified, "ServersSealed"),
              testing::AllOf(HasSubstr("my keys/k"), Not(HasSubstr("baokeeper restore"))));
}

TEST_F(RestoreUndo, WhoeverUndoesAnUnknownOutcomeResumes) {
  begin_snapshot();
  store_snapshot();
  EXPECT_THAT(end_with(RestoreFailure::Unknown), HasSubstr("kubectl baokeeper restore c --key"));
  seen.undo.is_asked_for = true;
  EXPECT_EQ(go().change, Change::BeginResume);
  seen.electing = true;
  EXPECT_EQ(decided().act, Act::None) << "no server goes during an election";
  seen.electing = false;
  EXPECT_EQ(decided().act, Act::RestartServer);
}

}  // namespace restore_undo_test
}  // namespace baokeeper::operations::restore
