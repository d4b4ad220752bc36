// After the Job: servers, login, a person's word, and the deletion of the restore.
#include "restore_fixture.hpp"

namespace baokeeper::operations::restore {
namespace restore_recovery_test {

using api::ConditionStatus;
using api::Disposition;
using testing::HasSubstr;

using RestoreRecovery = RestoreDecision;

TEST_F(RestoreRecovery, NotRestoredEndsAsFailedWhenTheServersAreWell) {
  create();
  claim();
  job_ends(RestoreFailure::NotRestored);
  go();
  EXPECT_EQ(restore.status.phase, RestorePhase::Running);
  EXPECT_EQ(go().act, Act::Unhold);
  seen.servers[1].sealed = true;
  EXPECT_EQ(decided().change, Change::Report);
  seen.servers[1].sealed_for = kSealedPatience;
  const Step step = go();
  EXPECT_EQ(step.act, Act::RestartServer) << "a standby that took a snapshot stays sealed";
  EXPECT_EQ(pod_of(step), "c-1");
  EXPECT_EQ(step.pod_uid, "old-1");
  seen.servers[1].sealed = false;
  expect_failed("RestoreNotRestored");
}

TEST_F(RestoreRecovery, ASealedServerIsRestartedOnlyBesideALeaderAndWhileNoOtherIsAway) {
  create();
  claim();
  job_ends(RestoreFailure::None);
  go();
  go();
  seen.servers[2].sealed = true;
  seen.servers[2].sealed_for = kSealedPatience;
  EXPECT_EQ(decided().act, Act::RestartServer);
  seen.servers[1].answered = false;
  EXPECT_EQ(decided().act, Act::None);
  EXPECT_EQ(decided().reason, "WaitingForPod");
  seen.servers[1].answered = true;
  seen.servers[0].active = false;
  EXPECT_EQ(decided().act, Act::None);
  EXPECT_EQ(decided().reason, "VoterHealthUnavailable");
}

TEST_F(RestoreRecovery, EveryServerHasToFollowAndVote) {
  create();
  claim();
  job_ends(RestoreFailure::None);
  go();
  go();
  seen.servers[1].following = false;
  EXPECT_EQ(decided().reason, "VoterHealthUnavailable");
  seen.servers[1].following = true;
  seen.peers[1].wished = seen.peers[1].voter = false;
  EXPECT_EQ(decided().reason, "VoterHealthUnavailable");
  EXPECT_TRUE(decided().message.ends_with("bao operator raft promote " + seen.servers[1].name))
      << "a new volume would not bring the vote back";
  seen.peers.erase(seen.peers.begin() + 1);
  EXPECT_EQ(go().reason, "MembershipChanged");
  EXPECT_EQ(reason_of(api::condition::kRecoveryReleased), "MembershipChanged");
  EXPECT_FALSE(passes("MembershipChanged")) << "a person has to look";
}

TEST_F(RestoreRecovery, ALoginThatTheDataDoesNotKnowIsToldAndKeepsNobody) {
  create();
  claim();
  job_ends(RestoreFailure::None);
  go();
  go();
  seen.login = Login::Refused;
  seen.login_error = "role unknown";
  EXPECT_EQ(decided().change, Change::Report);
  EXPECT_THAT(decided().message, HasSubstr("create-login"));
  seen.cluster->site_mount = "jwt-site-west";
  EXPECT_THAT(decided().message, HasSubstr("jwt-site-west"));
  EXPECT_THAT(decided().message, HasSubstr("spec.standby.tokenSecretRef"));
  seen.login_failing = kLoginPatience;
  EXPECT_EQ(go().change, Change::Complete);
  EXPECT_EQ(restore.status.phase, RestorePhase::Completed);
  EXPECT_EQ(reason_of(api::condition::kRestoreComplete), "RestoreSucceeded");
  const auto* released = api::find(restore.status.conditions, api::condition::kRecoveryReleased);
  ASSERT_NE(released, nullptr);
  EXPECT_EQ(released->status, ConditionStatus::False);
  EXPECT_EQ(released->reason, "OperatorAccessUnavailable");
  EXPECT_THAT(released->message, HasSubstr("role unknown"));
  expect_lets_go();
}

TEST_F(RestoreRecovery, ALoginThatThereIsNotIsNotSaidToWork) {
  create();
  claim();
  job_ends(RestoreFailure::None);
  go();
  go();
  seen.login = Login::Missing;
  EXPECT_EQ(go().change, Change::Complete);
  const auto* released = api::find(restore.status.conditions, api::condition::kRecoveryReleased);
  ASSERT_NE(released, nullptr);
  EXPECT_EQ(released->reason, "Recovered");
  EXPECT_EQ(released->message, "Every server serves.");
}

// ---- The data of another cluster ----

class DataOfAnotherCluster : public RestoreDecision {
 protected:
  void SetUp() override {
    create();
    claim();
    restore.status.submission_claim->target_cluster_id = "empty-one";
    job_ends(RestoreFailure::None);
    go();
    go();
    for (auto& each : seen.servers) {
      each.cluster_id = "restored-one";
    }
  }
};

TEST_F(DataOfAnotherCluster, RestartsAllTogetherAndTheLeaderLast) {
  EXPECT_EQ(go().change, Change::BeginRestart);
  std::vector<std::string> order;
  for (int count = 0; count < 3; ++count) {
    const Step step = go();
    ASSERT_EQ(step.act, Act::RestartServer) << "none waits for another one";
    order.push_back(pod_of(step));
    for (auto& each : seen.servers) {
      if (each.name == pod_of(step)) {
        each.answered = each.following = each.active = false;
        each.cluster_id.clear();
      }
    }
  }
  EXPECT_EQ(order, (std::vector<std::string>{"c-1", "c-2", "c-0"}));
  EXPECT_EQ(decided().reason, "WaitingForPod");
  seen.servers = {server(0), server(1, true), server(2)};
  for (auto& each : seen.servers) {
    each.uid = "new";
    each.cluster_id = "restored-one";
  }
  EXPECT_EQ(go().change, Change::Complete);
  EXPECT_TRUE(restore.status.restart->completed_at);
  expect_lets_go();
}

TEST_F(DataOfAnotherCluster, WaitsForEveryServerToHaveIt) {
  seen.servers[2].cluster_id = "empty-one";
  EXPECT_EQ(decided().change, Change::Report) << "it would come back with the old data";
  seen.servers[2].cluster_id = "restored-one";
  seen.servers[2].answered = false;
  EXPECT_EQ(decided().reason, "WaitingForPod");
}

TEST_F(DataOfAnotherCluster, DoesNotWaitForOneThatTheOthersRefuse) {
  seen.servers[1].sealed = true;
  seen.servers[1].cluster_id.clear();
  EXPECT_EQ(decided().change, Change::Report);
  seen.servers[1].sealed_for = kSealedPatience;
  EXPECT_EQ(decided().change, Change::BeginRestart);
}

TEST_F(DataOfAnotherCluster, AServerAloneAndTheSameClusterNeedNoRestart) {
  seen.servers.resize(1);
  EXPECT_EQ(decided().change, Change::Complete);
  seen.servers = {server(0, true), server(1), server(2)};
  for (auto& each : seen.servers) {
    each.cluster_id = "empty-one";
  }
  EXPECT_EQ(decided().change, Change::Complete);
}

// ---- Not known ----

TEST_F(RestoreRecovery, UnknownHoldsTheClusterAndWaitsForAPerson) {
  be_unknown();
  EXPECT_EQ(restore.status.phase, RestorePhase::Unknown);
  EXPECT_EQ(go().reason, "AwaitingAcknowledgement");
  EXPECT_TRUE(decided().wait);
  seen.cluster->hold.clear();
  EXPECT_EQ(go().act, Act::Hold) << "somebody let go of it by mistake";
  restore.annotations[std::string(api::kRestoreAcknowledgeAnnotation)] = "another-uid/Resume";
  EXPECT_EQ(decided().reason, "AwaitingAcknowledgement");
  acknowledge("Perhaps");
  EXPECT_EQ(decided().reason, "AwaitingAcknowledgement");
}

TEST_F(RestoreRecovery, ResumeWaitsUntilItCanBeDone) {
  be_unknown();
  acknowledge("Resume");
  seen.executors = Executors::MayRun;
  EXPECT_EQ(decided().reason, "RecoveryBlocked");
  seen.executors = Executors::Ended;
  seen.cluster->paused = true;
  EXPECT_EQ(decided().reason, "RecoveryBlocked");
  seen.cluster->paused = false;
  seen.cluster->deleting = true;
  EXPECT_EQ(decided().reason, "RecoveryBlocked");
  seen.cluster->deleting = false;
  const auto servers = std::exchange(seen.servers, {});
  EXPECT_EQ(decided().reason, "RecoveryBlocked");
  seen.servers = servers;
  others_lock("Backup", "openbaocluster/backup");
  EXPECT_EQ(decided().reason, "RecoveryBlocked");
}

TEST_F(RestoreRecovery, ResumeRestartsOneServerAtATimeAndTheLeaderLast) {
  be_unknown();
  acknowledge("Resume");
  EXPECT_EQ(go().change, Change::BeginResume);
  ASSERT_EQ(restore.status.restart->pods.size(), 3U);
  std::vector<std::string> order;
  for (int count = 0; count < 3; ++count) {
    const Step step = go();
    ASSERT_EQ(step.act, Act::RestartServer);
    order.push_back(pod_of(step));
    auto& restarted = *std::find_if(seen.servers.begin(),
                                    seen.servers.end(),
                                    [&](const Server& each) { return each.name == pod_of(step); });
    restarted.deleting = true;
    EXPECT_EQ(decided().reason, "WaitingForPod");
    restarted.deleting = false;
    restarted.following = false;
    if (count < 2) {
      EXPECT_EQ(decided().reason, "WaitingForPod") << "the next goes when this one is back";
    }
    restarted.following = true;
  }
  EXPECT_EQ(order, (std::vector<std::string>{"c-1", "c-2", "c-0"}));
  EXPECT_EQ(go().act, Act::Unhold);
  EXPECT_EQ(go().change, Change::EndResume);
  EXPECT_EQ(restore.status.phase, RestorePhase::Unknown) << "that does not become known by it";
  EXPECT_EQ(reason_of(api::condition::kRecoveryReleased), "Resumed");
  EXPECT_TRUE(restore.settled());
  expect_lets_go();
}

TEST_F(RestoreRecovery, ResumeGoesOnWhereNobodyLeads) {
  be_unknown();
  acknowledge("Resume");
  for (auto& each : seen.servers) {
    each.sealed = true;
    each.sealed_for = kSealedPatience;
    each.active = each.following = false;
  }
  go();
  for (int count = 0; count < 3; ++count) {
    EXPECT_EQ(go().act, Act::RestartServer);
  }
  EXPECT_EQ(decided().reason, "VoterHealthUnavailable");
}

TEST_F(RestoreRecovery, ResumeGivesARestartedServerTimeToUnseal) {
  be_unknown();
  acknowledge("Resume");
  go();
  ASSERT_EQ(pod_of(go()), "c-1");
  for (auto& each : seen.servers) {
    each.active = each.following = false;
  }
  seen.servers[1].sealed = true;
  seen.servers[1].sealed_for = kSealedPatience - std::chrono::seconds{1};
  EXPECT_EQ(decided().reason, "WaitingForPod");
  seen.servers[1].sealed_for = kSealedPatience;
  EXPECT_EQ(decided().act, Act::RestartServer);
}

TEST_F(RestoreRecovery, ResumeWaitsForAnElectionButNotForEver) {
  be_unknown();
  acknowledge("Resume");
  go();
  ASSERT_EQ(pod_of(go()), "c-1");
  for (auto& each : seen.servers) {
    each.active = each.following = false;
  }
  seen.servers[1].serving_for = kElectionPatience - std::chrono::seconds{1};
  EXPECT_EQ(decided().reason, "WaitingForPod");
  seen.servers[1].serving_for = kElectionPatience;
  EXPECT_EQ(decided().act, Act::RestartServer);
}

TEST_F(RestoreRecovery, AbandonPausesAndLetsGoAlsoInTheMiddleOfAResume) {
  be_unknown();
  acknowledge("Resume");
  go();
  go();
  acknowledge("Abandon");
  const Step step = go();
  EXPECT_EQ(step.act, Act::PauseAndUnhold);
  EXPECT_EQ(step.change, Change::Abandon);
  EXPECT_TRUE(seen.cluster->paused);
  EXPECT_EQ(restore.status.administrator_disposition, Disposition::Abandon);
  EXPECT_EQ(reason_of(api::condition::kRecoveryReleased), "Abandoned");
  EXPECT_EQ(decided().act, Act::ReleaseLock);
  expect_lets_go();
}

TEST_F(RestoreRecovery, AnAnnotationBeforeUnknownDoesNothing) {
  create();
  acknowledge("Resume");
  EXPECT_TRUE(decided().wait);
  EXPECT_EQ(decided().reason, "RestoreRunning");
}

// ---- Deleted ----

class Deleted : public RestoreDecision {
 protected:
  /// Until the finalizer goes.
  void expect_goes() {
    for (int turn = 0; turn < 8; ++turn) {
      const Step step = decided();
      if (step.act == Act::RemoveFinalizer) {
        EXPECT_TRUE(seen.cluster->hold.empty());
        EXPECT_FALSE(seen.cluster->lock);
        return;
      }
      ASSERT_FALSE(step.wait) << step.reason;
      go();
      if (step.act == Act::DeleteJob) {
        job_is(JobKind::Absent);
      }
    }
    ADD_FAILURE() << "it keeps its finalizer";
  }
};

TEST_F(Deleted, BeforeItsJobItGoesAtOnce) {
  restore.deleting = true;
  expect_goes();
}

TEST_F(Deleted, WhilePreparedOrCommittedItSendsNothing) {
  prepare();
  const auto prepared_restore = restore;
  const auto prepared_seen = seen;
  restore.deleting = true;
  expect_goes();
  EXPECT_EQ(restore.status.phase, RestorePhase::Failed);
  restore = prepared_restore;
  seen = prepared_seen;
  go();
  go();
  ASSERT_EQ(stage(), ExecutionStage::Committed);
  restore.deleting = true;
  expect_goes();
  EXPECT_THAT(restore.status.message, HasSubstr("Nothing was sent"));
}

TEST_F(Deleted, WhileItsJobRunsTheJobGoesWhenItHasNotClaimed) {
  create();
  restore.deleting = true;
  EXPECT_EQ(decided().reason, "RestoreDeleted");
  claim();
  EXPECT_TRUE(decided().wait) << "it may be sending";
  job_ends(RestoreFailure::None);
  EXPECT_EQ(go().change, Change::Observe);
  expect_goes();
}

TEST_F(Deleted, WithoutAClaimTheJobIsDeletedWithIt) {
  create();
  restore.deleting = true;
  expect_goes();
  EXPECT_EQ(seen.job.kind, JobKind::Absent);
  EXPECT_THAT(restore.status.message, HasSubstr("Nothing was sent"));
}

TEST_F(Deleted, WhileUnknownItStaysUntilAPersonHasSaid) {
  be_unknown();
  restore.deleting = true;
  EXPECT_EQ(decided().reason, "AwaitingAcknowledgement");
  acknowledge("Abandon");
  EXPECT_EQ(go().change, Change::Abandon);
  expect_goes();
}

TEST_F(Deleted, WithoutItsClusterNothingKeepsIt) {
  be_unknown();
  restore.deleting = true;
  seen.cluster.reset();
  job_is(JobKind::Absent);
  EXPECT_EQ(decided().act, Act::RemoveFinalizer);
}

TEST_F(Deleted, AtItsEndItGoes) {
  create();
  claim();
  job_ends(RestoreFailure::Refused);
  go();
  ASSERT_EQ(restore.status.phase, RestorePhase::Failed);
  restore.deleting = true;
  expect_goes();
}

}  // namespace restore_recovery_test
}  // namespace baokeeper::operations::restore
