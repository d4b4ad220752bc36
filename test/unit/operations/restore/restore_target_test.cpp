// The cluster that a restore makes for itself, one decision after the other, from its reservation
// to its end. restore_target_model_test.cpp shows all orders of events.
#include "baokeeper/api/restore_target.hpp"

#include "../../../../src/operations/restore/history.hpp"
#include "restore_fixture.hpp"

namespace baokeeper::operations::restore {
namespace restore_target_test {

using api::Disposition;
using std::chrono::minutes;
using std::chrono::seconds;
using testing::HasSubstr;

constexpr const char* kTarget = "u-target";
constexpr const char* kClaim = "u-claim";
constexpr const char* kSpec = R"({"cluster": "c", "force": true, "targetLifecycle": "Disposable",
  "cleanupAfterSeconds": 60, "source": {"key": "a/b.snap", "expectedClusterID": "id",
  "expectedVersion": "2.6.2"}, "clusterTemplate": {"version": "2.6.2"}})";

class RestoreTarget : public RestoreDecision {
 protected:
  RestoreTarget() {
    restore.spec = kube::parse_or_null(kSpec).as_object();
    seen.cluster.reset();
    seen.servers.clear();
  }

  void retain() {
    restore.spec["targetLifecycle"] = "Retain";
    restore.spec.erase("cleanupAfterSeconds");
  }
  void reserve() {
    ASSERT_EQ(go().change, Change::Begin);
    ASSERT_EQ(go().change, Change::Reserve);
  }
  /// It is in the API server; whoever made it.
  void exists(const char* uid, const std::string& made_for) {
    seen.cluster = ClusterView{};
    seen.cluster->uid = uid;
    seen.cluster->made_for = made_for;
  }
  void make() {
    reserve();
    exists(kTarget, restore.uid);
    seen.cluster.reset();
    ASSERT_EQ(go(with_uid(kTarget)).act, Act::CreateTarget);
    exists(kTarget, restore.uid);
  }
  /// `id`: the cluster that it says it is.
  void serves(const char* id) {
    seen.cluster->initialized = true;
    seen.claim = claim_of_uid(kClaim);
    Server one = server(0, true);
    one.cluster_id = id;
    one.version = "2.6.2";
    seen.servers = {one};
    seen.peers.clear();
  }
  void bring_up() {
    make();
    serves("empty");
    ASSERT_EQ(go().change, Change::NoteBootstrap);
  }
  void send() {
    bring_up();
    ASSERT_EQ(go().change, Change::Prepare);
    ASSERT_EQ(go().act, Act::Hold);
    ASSERT_EQ(go().change, Change::Commit);
    ASSERT_EQ(go(with_uid(words::job_uid(1))).act, Act::CreateJob);
    claim();
  }
  void restored() {
    send();
    job_ends(RestoreFailure::None);
    ASSERT_EQ(go().change, Change::Observe);
    ASSERT_EQ(go().act, Act::Unhold);
    serves("id");
  }
  void let_go() {
    while (decided().act == Act::Unhold || decided().act == Act::ReleaseLock) {
      go();
    }
    job_is(JobKind::Absent);
  }
  const api::RestoreTarget& target() const { return *restore.status.target; }
};

TEST_F(RestoreTarget, IsReservedMadeAwaitedAndThenRestoredInto) {
  reserve();
  EXPECT_EQ(target().reserved_at, seen.now);
  EXPECT_EQ(restore.status.phase, RestorePhase::Validating);
  EXPECT_EQ(go(with_uid(kTarget)).change, Change::NoteTarget);
  EXPECT_EQ(target().uid, kTarget);
  exists(kTarget, restore.uid);
  EXPECT_TRUE(decided().wait);
  EXPECT_EQ(decided().until, seen.now + kTargetPatience);
  serves("empty");
  EXPECT_TRUE(concludes_of_cluster(restore, decided()));
  go();
  EXPECT_EQ(target().bootstrap_cluster_id, "empty");
  EXPECT_EQ(target().data_claim_uid, kClaim);
  EXPECT_EQ(decided().act, Act::TakeLock) << "from here on it is a cluster like any other";
  EXPECT_EQ(go().change, Change::Prepare);
  EXPECT_EQ(restore.status.execution->target_uid, kTarget);
}

TEST_F(RestoreTarget, WhatIsInTheWayIsToldBeforeAnythingIsReserved) {
  go();
  const auto as_begun = restore.status;
  const auto refused = [&](const char* reason) {
    EXPECT_EQ(go().reason, reason);
    EXPECT_EQ(restore.status.phase, RestorePhase::Failed);
    EXPECT_FALSE(restore.status.target);
    restore.status = as_begun;
  };
  exists("u-other", "");
  refused("TargetNameTaken");
  exists("u-other", "another restore");
  refused("TargetNameTaken");
  seen.cluster.reset();
  seen.secret = api::FieldProblem{"f", "RestoreSecretMissing", "Secret s."};
  refused("RestoreSecretMissing");
  seen.secret.reset();
  seen.in_the_way = api::FieldProblem{"f", "TargetKeyMissing", "Secret k."};
  refused("TargetKeyMissing");
}

TEST_F(RestoreTarget, AnAnswerThatWasLostIsFoundByTheUidOnTheCluster) {
  reserve();
  EXPECT_EQ(go({Outcome::Kind::Unknown, "no answer"}).act, Act::CreateTarget);
  EXPECT_EQ(target().uid, "");
  EXPECT_EQ(decided().act, Act::CreateTarget) << "of which at most one can succeed";
  exists(kTarget, restore.uid);
  EXPECT_EQ(decided().act, Act::None);
  EXPECT_EQ(go().change, Change::NoteTarget);
  EXPECT_EQ(target().uid, kTarget);
}

TEST_F(RestoreTarget, AClusterOfSomebodyElseIsNeverTakenNorDeleted) {
  reserve();
  exists("u-other", "");
  EXPECT_TRUE(concludes_of_cluster(restore, decided()));
  EXPECT_EQ(go().reason, "TargetNameTaken");
  EXPECT_EQ(target().cleanup, "Pending");
  seen.now += minutes{3};
  EXPECT_EQ(decided().act, Act::None);
  EXPECT_EQ(go().change, Change::EndCleanup);
  EXPECT_EQ(target().cleanup, "Complete");
  EXPECT_TRUE(decided().wait);
}

TEST_F(RestoreTarget, WhatTheApiServerRefusesIsTold) {
  reserve();
  go({Outcome::Kind::Refused, "A quota."});
  EXPECT_EQ(restore.status.phase, RestorePhase::Failed);
  EXPECT_EQ(reason_of(api::condition::kRestoreConfigurationReady), "TargetRefused");
  EXPECT_THAT(restore.status.message, HasSubstr("refused the new cluster: A quota."));
}

TEST_F(RestoreTarget, OneThatDoesNotComeUpIsGivenUpWithItsOwnWords) {
  make();
  seen.cluster->trouble = "ImageUnavailable: nobody has that image";
  EXPECT_TRUE(decided().wait);
  seen.now += kTargetPatience;
  EXPECT_EQ(go().reason, "TargetNotReady");
  EXPECT_THAT(restore.status.message, HasSubstr("nobody has that image"));
  EXPECT_THAT(restore.status.message, HasSubstr("Nothing was sent"));
}

TEST_F(RestoreTarget, OneThatIsAnotherThanWasAskedForIsNotRestoredInto) {
  make();
  serves("empty");
  seen.servers[0].version = "2.7.2";
  EXPECT_EQ(decided().reason, "TargetVersionMismatch");
  serves("id");
  EXPECT_EQ(decided().reason, "TargetNotFresh") << "it has the data that is to be restored";
  for (const auto spoil : {+[](Server& one) { one.active = false; },
                           +[](Server& one) { one.sealed = true; },
                           +[](Server& one) { one.answered = false; },
                           +[](Server& one) { one.cluster_id.clear(); }}) {
    serves("empty");
    spoil(seen.servers[0]);
    EXPECT_EQ(decided().reason, "TargetStarting");
  }
  serves("empty");
  seen.claim.reset();
  EXPECT_EQ(decided().reason, "TargetStarting") << "its volume is to be known by its UID";
}

TEST_F(RestoreTarget, OneThatIsGoneEndsIt) {
  bring_up();
  const auto up = restore.status;
  for (const bool gone : {true, false}) {
    exists("u-other", "");
    if (gone) {
      seen.cluster.reset();
    }
    EXPECT_TRUE(concludes_of_cluster(restore, decided()));
    EXPECT_EQ(go().reason, "ClusterGone");
    restore.status = up;
  }
}

TEST_F(RestoreTarget, ThatItServesWhatWasRestoredIsSeenByItsIdentity) {
  restored();
  for (const auto spoil : {+[](Server& one) { one.cluster_id = "empty"; },
                           +[](Server& one) { one.version = "2.7.2"; },
                           +[](Server& one) { one.active = false; },
                           +[](Server& one) { one.sealed = true; },
                           +[](Server& one) { one.answered = false; }}) {
    serves("id");
    spoil(seen.servers[0]);
    EXPECT_EQ(decided().change, Change::Report);
  }
  serves("id");
  EXPECT_EQ(go().change, Change::Complete);
  EXPECT_EQ(target().applied_at, seen.now);
  EXPECT_EQ(target().cleanup, "Pending");
}

TEST_F(RestoreTarget, OneThatStaysSealedAfterARestartHasAnotherKey) {
  restored();
  restore.status.submission_claim->target_pod_uid = seen.servers[0].uid;
  seen.servers[0].sealed = true;
  seen.servers[0].sealed_for = kSealedForGood;
  EXPECT_EQ(decided().act, Act::RestartServer);
  seen.servers[0].uid = "new-0";
  EXPECT_EQ(go().reason, "TargetSealed");
  EXPECT_THAT(restore.status.message, HasSubstr("Secret c-unseal-key"));
}

TEST_F(RestoreTarget, OneThatNeverServesIsGivenUp) {
  restored();
  seen.servers[0].answered = false;
  seen.now += kArrivalPatience;
  EXPECT_EQ(go().reason, "TargetNotServing");
  EXPECT_THAT(restore.status.message, HasSubstr("c-0 does not answer"));
}

/// The Job cannot tell, and the cluster's identity can.
TEST_F(RestoreTarget, WhatTheJobCouldNotVerifyIsVerifiedByTheCluster) {
  send();
  job_ends(RestoreFailure::Unverified);
  EXPECT_EQ(decided().change, Change::Observe);
  seen.report->reason = "ServersSealed";
  EXPECT_EQ(decided().change, Change::Observe) << "a restart may unseal it";
  job_ends(RestoreFailure::Unknown);
  EXPECT_EQ(decided().change, Change::Doubt) << "it may still be on its way";
  job_ends(RestoreFailure::Refused);
  EXPECT_EQ(decided().change, Change::Fail);
}

TEST_F(RestoreTarget, TheLoginOfARetainedOneIsToldAndKeepsNobody) {
  retain();
  restored();
  seen.login = Login::Refused;
  EXPECT_EQ(decided().reason, "OperatorAccessUnavailable");
  EXPECT_EQ(decided().change, Change::Report);
  seen.login_failing = kNewLoginPatience;
  EXPECT_EQ(go().change, Change::Complete);
  EXPECT_EQ(reason_of(api::condition::kRecoveryReleased), "OperatorAccessUnavailable");
  const auto* released = api::find(restore.status.conditions, api::condition::kRecoveryReleased);
  EXPECT_THAT(released->message, HasSubstr("Secret c-root-token"));
}

TEST_F(RestoreTarget, ARetainedOneIsLetGoAndStays) {
  retain();
  restored();
  go();
  ASSERT_EQ(restore.status.phase, RestorePhase::Completed);
  EXPECT_EQ(target().cleanup, "");
  let_go();
  EXPECT_FALSE(seen.cluster->lock);
  EXPECT_TRUE(decided().wait);
  EXPECT_FALSE(decided().until);
  restore.deleting = true;
  EXPECT_EQ(decided().act, Act::RemoveFinalizer);
}

/// Else it goes on with the empty cluster's keys, and no other server could join it.
TEST_F(RestoreTarget, ARetainedOneIsRestartedOnceItServes) {
  retain();
  restored();
  restore.status.submission_claim->target_pod_uid = seen.servers[0].uid;
  EXPECT_EQ(decided().act, Act::RestartServer);
  EXPECT_EQ(decided().pod_uid, seen.servers[0].uid);
  seen.servers[0].uid = "new-0";
  EXPECT_EQ(decided().change, Change::Complete);
  seen.servers[0].uid = restore.status.submission_claim->target_pod_uid;
  restore.spec["targetLifecycle"] = "Disposable";
  EXPECT_EQ(decided().change, Change::Complete) << "nobody joins it";
}

TEST_F(RestoreTarget, NobodyAsksADisposableOneForItsLogin) {
  restored();
  seen.login = Login::Refused;
  EXPECT_EQ(decided().change, Change::Complete);
}

// ---- The end of a Disposable one ----

TEST_F(RestoreTarget, ADisposableOneGoesWhenItsTimeIsOverAndWithItsVolume) {
  restored();
  go();
  let_go();
  EXPECT_TRUE(decided().wait);
  EXPECT_EQ(decided().until, seen.now + seconds{60}) << "for inspection";
  seen.now += seconds{60};
  EXPECT_EQ(go().act, Act::DeleteTarget);
  seen.cluster->deleting = true;
  EXPECT_TRUE(decided().wait);
  seen.cluster.reset();
  EXPECT_EQ(decided().act, Act::DeleteClaim);
  seen.claim->deleting = true;
  EXPECT_TRUE(decided().wait);
  seen.claim.reset();
  EXPECT_TRUE(concludes_of_cluster(restore, decided()));
  EXPECT_EQ(go().change, Change::EndCleanup);
  EXPECT_EQ(target().cleanup, "Complete");
  EXPECT_TRUE(decided().wait);
  EXPECT_FALSE(decided().until);
}

TEST_F(RestoreTarget, OnlyWhatWasNotedIsDeleted) {
  restored();
  go();
  let_go();
  seen.now += seconds{60};
  exists("u-other", "");
  seen.claim = claim_of_uid("u-other-claim");
  EXPECT_EQ(go().change, Change::EndCleanup) << "both are of somebody else by now";
}

TEST_F(RestoreTarget, WhatDoesNotGoIsToldAndTriedOn) {
  restored();
  go();
  let_go();
  seen.now += seconds{60};
  go();
  seen.cluster->deleting = true;
  seen.cluster->trouble = "a finalizer of somebody";
  EXPECT_EQ(decided().change, Change::None);
  seen.now += kCleanupPatience;
  EXPECT_EQ(go().change, Change::MissCleanup);
  EXPECT_EQ(target().cleanup, "Failed");
  EXPECT_EQ(decided().change, Change::None) << "once";
  EXPECT_EQ(decided().until, seen.now + kCleanupAgain);
  seen.cluster.reset();
  seen.claim.reset();
  EXPECT_EQ(go().change, Change::EndCleanup);
  EXPECT_EQ(target().cleanup, "Complete");
}

TEST_F(RestoreTarget, AFailedRestoreCleansUpToo) {
  send();
  job_ends(RestoreFailure::Refused);
  EXPECT_EQ(go().change, Change::Fail);
  EXPECT_EQ(target().cleanup, "Pending");
  let_go();
  seen.now += seconds{60};
  EXPECT_EQ(decided().act, Act::DeleteTarget);
}

/// A request to make it may still be on its way when the restore has ended.
TEST_F(RestoreTarget, OneThatWasNeverSeenIsWaitedForBeforeNothingIsLeft) {
  reserve();
  go({Outcome::Kind::Unknown, "no answer"});
  restore.deleting = true;
  EXPECT_EQ(go().reason, "RestoreDeleted");
  EXPECT_TRUE(decided().wait);
  EXPECT_EQ(decided().until, seen.now + kCreationFlight);
  exists(kTarget, restore.uid);
  EXPECT_EQ(go().change, Change::NoteTarget);
  EXPECT_EQ(decided().act, Act::DeleteTarget);
  seen.cluster.reset();
  EXPECT_EQ(go().change, Change::EndCleanup);
  EXPECT_EQ(decided().act, Act::RemoveFinalizer);
}

TEST_F(RestoreTarget, AnUnknownOutcomeWaitsForAPersonOrForTheDeletion) {
  send();
  job_ends(std::nullopt);
  EXPECT_EQ(go().change, Change::Doubt);
  EXPECT_EQ(target().cleanup, "");
  EXPECT_EQ(decided().reason, "AwaitingAcknowledgement");
  const auto unknown = restore;
  const auto held = seen;
  restore.deleting = true;
  let_go();
  EXPECT_EQ(decided().act, Act::DeleteTarget) << "with the cluster goes the question";
  restore = unknown;
  seen = held;
  acknowledge("Abandon");
  EXPECT_EQ(go().change, Change::Abandon);
  let_go();
  EXPECT_TRUE(decided().wait);
  EXPECT_FALSE(decided().until) << "it is whose who took it over";
  restore.deleting = true;
  EXPECT_EQ(decided().act, Act::RemoveFinalizer);
}

// ---- Deleted meanwhile ----

TEST_F(RestoreTarget, DeletingTheRestoreTakesADisposableOneAlongAtOnceAtEveryStage) {
  const auto goes = [this] {
    restore.deleting = true;
    for (int turn = 0; turn < 8 && decided().act != Act::DeleteTarget; ++turn) {
      ASSERT_FALSE(decided().wait) << decided().reason;
      EXPECT_NE(decided().act, Act::RemoveFinalizer);
      go();
    }
    EXPECT_EQ(decided().act, Act::DeleteTarget);
    seen.cluster.reset();
    seen.claim.reset();
    job_is(JobKind::Absent);
    EXPECT_EQ(go().change, Change::EndCleanup);
    EXPECT_EQ(decided().act, Act::RemoveFinalizer);
  };
  restored();
  go();
  goes();
}

TEST_F(RestoreTarget, DeletingTheRestoreWhileItStartsTakesItAlong) {
  make();
  restore.deleting = true;
  EXPECT_EQ(go().reason, "RestoreDeleted");
  EXPECT_EQ(decided().act, Act::DeleteTarget);
}

TEST_F(RestoreTarget, DeletingTheRestoreWhileItsJobSendsTakesItAlong) {
  send();
  job_is(JobKind::Running);
  restore.deleting = true;
  EXPECT_EQ(go().act, Act::Unhold);
  EXPECT_EQ(go().act, Act::ReleaseLock);
  EXPECT_EQ(decided().act, Act::DeleteJob);
}

TEST_F(RestoreTarget, DeletingTheRestoreLeavesARetainedOne) {
  retain();
  make();
  restore.deleting = true;
  EXPECT_EQ(decided().act, Act::RemoveFinalizer);
}

TEST_F(RestoreTarget, GoesAlsoWithARestoreThatCameBackAndIsDeletedAtOnce) {
  api::Restore former = restore;
  former.uid = "former";
  restore.annotations[std::string(kMarkAnnotation)] = mark_of(former);
  restore.deleting = true;
  seen.came_back = came_back(restore, false);
  exists(kTarget, former.uid);
  EXPECT_EQ(go().reason, kCameBack);
  seen.came_back = came_back(restore, false);
  EXPECT_EQ(decided().act, Act::DeleteTarget);
}

TEST_F(RestoreTarget, IsNotMadeWithoutItsCanary) {
  seen.isolation.required = true;
  reserve();
  EXPECT_EQ(decided().act, Act::CreateCanary);
  seen.isolation.canary_exists = true;
  seen.isolation.canary_trouble = "no node takes its pod";
  EXPECT_TRUE(decided().wait);
  seen.now += kStartPatience;
  EXPECT_EQ(go().reason, "IsolationNotProven");
  EXPECT_THAT(restore.status.message, HasSubstr("no node takes its pod"));
  EXPECT_EQ(decided().act, Act::DeleteCanary);
}

TEST_F(RestoreTarget, GetsTheSnapshotOnlyAfterAForbiddenConnectionHasFailed) {
  using Finding = IsolationView::Finding;
  make();
  seen.cluster->initialized = true;
  seen.claim = claim_of_uid(kClaim);
  seen.servers = {server(0, true)};
  seen.servers.front().cluster_id = "empty";
  seen.servers.front().version = "2.6.2";
  seen.isolation.required = true;
  EXPECT_EQ(decided().reason, "IsolationNotProven") << "a pod without the check";
  seen.isolation.finding = Finding::NoCanary;
  EXPECT_EQ(decided().reason, "IsolationNotProven");
  seen.isolation.finding = Finding::Open;
  EXPECT_EQ(decided().reason, "NetworkPolicyNotEnforced");
  seen.isolation.finding = Finding::Blocked;
  EXPECT_EQ(decided().change, Change::NoteBootstrap);
}

}  // namespace restore_target_test
}  // namespace baokeeper::operations::restore
