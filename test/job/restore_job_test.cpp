// `baokeeper job restore` in memory: that it happens, for which doubts nothing is sent, and that
// nothing is ever sent twice. What holds after every run is asserted by the stage.
#include "job/restore_stage.hpp"

#include "baokeeper/api/restore.hpp"

namespace baokeeper::job::test {
namespace restore_job_test {

using job::RestoreFailure;
using job::Submission;
using objectstore::Problem;
using sim::BaoFault;
using sim::Fault;
using sim::MemoryStore;
using std::chrono::milliseconds;
using std::chrono::minutes;
using std::chrono::seconds;

struct RestoreJob : RestoreStage {
  std::string manifest() const { return snapshot::manifest_key(kKey); }
  std::string bytes() const { return store.objects().at(kKey).bytes; }
  void change_manifest(const std::function<void(snapshot::Manifest&)>& change) {
    auto parsed = snapshot::parse_manifest(store.objects().at(manifest()).bytes);
    change(*parsed);
    store.erase(manifest());
    store.place(manifest(), to_text(*parsed));
  }
  job::RestoreInputs forced() {
    request(true);
    auto made = inputs();
    made.force = true;
    return made;
  }
  /// The same for what `inputs` say.
  async::Task<void> ends_with(job::RestoreInputs inputs,
                              RestoreFailure failure,
                              std::string reason) {
    auto restoring = restore(std::move(inputs));
    const auto report = co_await std::move(restoring);
    EXPECT_EQ(report.failure, failure) << report.message;
    EXPECT_EQ(report.reason, reason) << report.message;
  }
};

CORO_TEST_F(RestoreJob, IsDoneVerifiedAndTold) {
  co_await begin();
  const auto report = co_await restore(inputs());
  EXPECT_TRUE(report.succeeded()) << report.message;
  EXPECT_EQ(report.submission, Submission::Accepted);
  EXPECT_TRUE(report.verified);
  EXPECT_EQ(report.target, "c-0");
  EXPECT_EQ(report.key, kKey);
  EXPECT_EQ(report.size, bytes().size());
  EXPECT_EQ(report.version, "2.7.2");
  EXPECT_EQ(report.snapshot_version, "2.7.2");
  EXPECT_EQ(report.cluster_id, leader().data().group->cluster_id());
  EXPECT_EQ(sent, 1);
  const auto restored = baokeeper::api::parse_restore(request_object());
  const auto& claim = restored->status.submission_claim;
  CO_ASSERT_TRUE(claim.has_value());
  EXPECT_EQ(claim->pod_uid, "restore-pod-uid");
  EXPECT_EQ(claim->target_pod_name, "c-0");
  EXPECT_EQ(claim->target_pod_ip, "10.0.0.0");
  EXPECT_EQ(claim->target_container_id, "containerd://0");
  EXPECT_EQ(claim->digest, report.digest);
  EXPECT_EQ(static_cast<std::uint64_t>(claim->size), report.size);
  co_await end();
}

// Known weakness 8 of the existing operator: its Job ran the destructive call again and again.
CORO_TEST_F(RestoreJob, IsNeverDoneTwice) {
  co_await begin();
  const auto first = co_await restore(inputs());
  EXPECT_TRUE(first.succeeded());
  co_await ends(RestoreFailure::Claim, "AlreadyClaimed");
  EXPECT_EQ(sent, 1);
  co_await end();
}

CORO_TEST_F(RestoreJob, WhoseAnswerIsLostIsUnknownForEver) {
  co_await begin();
  on_submission(BaoFault::LoseAnswer);
  co_await ends(RestoreFailure::Unknown, "UnknownOutcome");
  co_await ends(RestoreFailure::Claim, "AlreadyClaimed");
  EXPECT_EQ(sent, 1);
  co_await end();
}

CORO_TEST_F(RestoreJob, WhoseServerHangsIsUnknownWhenItsTimeIsOver) {
  co_await begin();
  on_submission(BaoFault::Hang);
  auto slow = inputs();
  slow.timeout = minutes{5};
  co_await ends_with(std::move(slow), RestoreFailure::Unknown, "Timeout");
  co_await end();
}

CORO_TEST_F(RestoreJob, ThatReachesNoServerHasSentNothingAndUsedItsClaim) {
  co_await begin();
  on_submission(BaoFault::FailBefore);
  const auto report = co_await restore(inputs());
  EXPECT_EQ(report.submission, Submission::NotSent) << report.message;
  EXPECT_EQ(report.failure, RestoreFailure::Leader);
  co_await ends(RestoreFailure::Claim, "AlreadyClaimed");
  co_await end();
}

CORO_TEST_F(RestoreJob, OfADamagedObjectSendsNothingAlsoWhenForced) {
  co_await begin();
  auto spoiled = bytes();
  spoiled[spoiled.size() / 2] = static_cast<char>(spoiled[spoiled.size() / 2] ^ 1);
  store.spoil(kKey, spoiled);
  const auto report = co_await restore(inputs());
  EXPECT_EQ(report.failure, RestoreFailure::Verification) << report.message;
  const auto with_force = co_await restore(forced());
  EXPECT_EQ(with_force.failure, RestoreFailure::Verification) << with_force.message;
  EXPECT_FALSE(claimed());
  co_await end();
}

CORO_TEST_F(RestoreJob, OfATruncatedObjectSendsNothingAlsoWhenForced) {
  co_await begin();
  store.cut(kKey, bytes().size() - 100);
  co_await ends(RestoreFailure::Verification, "ManifestMismatch");
  co_await ends_with(forced(), RestoreFailure::Verification, "Truncated");
  EXPECT_EQ(sent, 0);
  co_await end();
}

CORO_TEST_F(RestoreJob, OfAnObjectThatIsNotThereNamesIt) {
  co_await begin();
  store.erase(kKey);
  const auto report = co_await restore(inputs());
  EXPECT_EQ(report.reason, "ObjectMissing");
  EXPECT_NE(report.message.find(kKey), std::string::npos) << report.message;
  co_await end();
}

CORO_TEST_F(RestoreJob, OfADownloadThatBreaksOffSendsNothing) {
  co_await begin();
  int gets = 0;  // the manifest's is the first
  store.on_call([&gets](MemoryStore::Call call, unsigned) -> std::optional<MemoryStore::Fault> {
    const bool met = call == MemoryStore::Call::Get && ++gets == 2;
    return met ? std::optional(MemoryStore::Fault{
                     call, MemoryStore::When::Halfway, problem(Problem::Unreachable)})
               : std::nullopt;
  });
  const auto report = co_await restore(inputs());
  EXPECT_EQ(report.failure, RestoreFailure::Storage) << report.message;
  EXPECT_FALSE(claimed());
  co_await end();
}

CORO_TEST_F(RestoreJob, WithoutAManifestMustBeForced) {
  co_await begin();
  store.erase(manifest());
  co_await ends(RestoreFailure::Verification, "ManifestMissing");
  const auto report = co_await restore(forced());
  EXPECT_TRUE(report.succeeded()) << report.message;
  EXPECT_EQ(report.snapshot_version, "");
  co_await end();
}

// Whoever writes into the bucket must not get a cluster with data to skip its check of the seal.
CORO_TEST_F(RestoreJob, OfVaultsDataIsForcedOnlyIntoAnEmptyServer) {
  co_await begin(R"(path "sys/storage/raft/snapshot" { capabilities = ["read"] }
                    path "sys/storage/raft/snapshot-force" { capabilities = ["update"] })");
  change_manifest([](snapshot::Manifest& manifest) { manifest.vault = "1.21.4"; });
  EXPECT_EQ((co_await restore(inputs())).submission, Submission::Refused);
  request();
  auto into_empty = inputs();
  into_empty.into_empty = true;
  const auto report = co_await restore(std::move(into_empty));
  EXPECT_TRUE(report.succeeded()) << report.message;
  co_await end();
}

// S3 answers "access denied" of a missing object to whoever may not list the bucket.
CORO_TEST_F(RestoreJob, IsForcedWithoutAManifestByWhoMayOnlyRead) {
  co_await begin();
  store.erase(manifest());
  store.add_fault({sim::MemoryStore::Call::Get,
                   sim::MemoryStore::When::Before,
                   objectstore::make_problem(objectstore::Problem::AccessDenied, "no right")});
  const auto report = co_await restore(forced());
  EXPECT_TRUE(report.succeeded()) << report.message;
  co_await end();
}

CORO_TEST_F(RestoreJob, OfAnotherDigestThanExpectedSendsNothing) {
  co_await begin();
  auto other = forced();
  other.expected.digest = "sha256:" + std::string(64, 'b');
  store.erase(manifest());  // only the bytes tell
  co_await ends_with(std::move(other), RestoreFailure::Verification, "ExpectationFailed");
  EXPECT_FALSE(claimed());
  co_await end();
}

// Such data would leave the cluster without an active server.
CORO_TEST_F(RestoreJob, OfANewerVersionsSnapshotSendsNothing) {
  co_await begin();
  change_manifest([](snapshot::Manifest& manifest) { manifest.version = "2.8.0"; });
  co_await ends(RestoreFailure::Verification, "SnapshotTooNew");
  EXPECT_FALSE(claimed());
  co_await end();
}

CORO_TEST_F(RestoreJob, WithoutAScratchDirectorySendsNothing) {
  co_await begin();
  auto lost = inputs();
  lost.scratch += "/nowhere";
  co_await ends_with(std::move(lost), RestoreFailure::Storage, "ScratchUnusable");
  co_await end();
}

CORO_TEST_F(RestoreJob, NeedsALeaderAlsoWhenForced) {
  co_await begin();
  for (int number = 0; number < 3; ++number) {
    fleet.seal(server(number).spec.key);
  }
  const auto began = clock.now();
  const auto report = co_await restore(forced());
  EXPECT_EQ(report.failure, RestoreFailure::Leader);
  EXPECT_EQ(report.reason, "ServersSealed");
  EXPECT_NE(report.message.find("also with spec.force"), std::string::npos) << report.message;
  EXPECT_LE(clock.now() - began, seconds{70});
  co_await end();
}

CORO_TEST_F(RestoreJob, WhoseLoginIsRefusedSendsNothing) {
  co_await begin();
  auto stranger = inputs();
  stranger.login.role = "nobody";
  co_await ends_with(std::move(stranger), RestoreFailure::Login, "LoginRefused");
  EXPECT_FALSE(claimed());
  co_await end();
}

CORO_TEST_F(RestoreJob, ThatIsNotAllowedToIsRefused) {
  co_await begin("path \"sys/storage/raft/snapshot\" { capabilities = [\"read\"] }");
  const auto report = co_await restore(inputs());
  EXPECT_EQ(report.failure, RestoreFailure::Refused) << report.message;
  EXPECT_EQ(report.submission, Submission::Refused);
  EXPECT_TRUE(has_value("kv/after"));
  co_await end();
}

CORO_TEST_F(RestoreJob, OfAnotherSealIsRefusedWithoutTheServersAdviceToForceIt) {
  co_await begin();
  for (int number = 0; number < 3; ++number) {
    server(number).spec.seal_key = "another key";
  }
  const auto report = co_await restore(inputs());
  EXPECT_EQ(report.failure, RestoreFailure::Refused);
  EXPECT_EQ(report.reason, "SealMismatch");
  EXPECT_NE(report.message.find("Do not force it"), std::string::npos) << report.message;
  EXPECT_EQ(report.message.find("snapshot-force"), std::string::npos) << report.message;
  EXPECT_TRUE(has_value("kv/after"));
  co_await end();
}

CORO_TEST_F(RestoreJob, OfAnotherSealThatIsForcedSealsEverybodyAndIsNoSuccess) {
  co_await begin();
  for (int number = 0; number < 3; ++number) {
    server(number).spec.seal_key = "another key";
  }
  co_await ends_with(forced(), RestoreFailure::Unverified, "ServersSealed");
  co_await end();
}

// The server answers yes, restores nothing and seals itself: the worst answer there is.
CORO_TEST_F(RestoreJob, ToAServerThatJustLostLeadershipIsNoSuccess) {
  co_await begin();
  on_submission(BaoFault::None, [this] {
    leader().data().group->move_leadership("c-2");
    server(0).reloading_until = {};
  });
  const auto report = co_await restore(inputs());
  EXPECT_EQ(report.submission, Submission::Accepted) << report.message;
  EXPECT_EQ(report.failure, RestoreFailure::NotRestored);
  EXPECT_EQ(report.reason, "TargetWasStandby");
  EXPECT_TRUE(has_value("kv/after"));
  co_await end();
}

CORO_TEST_F(RestoreJob, WhoseTargetLostLeadershipBeforeSendsNothing) {
  co_await begin();
  on_claim([this] { leader().data().group->move_leadership("c-2"); });
  co_await ends(RestoreFailure::Leader, "LeaderChanged");
  EXPECT_EQ(sent, 0);
  EXPECT_TRUE(claimed());
  co_await end();
}

CORO_TEST_F(RestoreJob, WithATokenOfASecretCannotBeVerified) {
  co_await begin();
  auto by_token = inputs();
  by_token.login = {.mount = {}, .role = {}, .secret = root};
  const auto began = clock.now();
  const auto report = co_await restore(std::move(by_token));
  EXPECT_EQ(report.failure, RestoreFailure::Unverified);
  EXPECT_EQ(report.reason, "NoProbe");
  EXPECT_FALSE(report.verified);
  EXPECT_LT(clock.now() - began, seconds{60});
  EXPECT_FALSE(has_value("kv/after")) << "it was restored all the same";
  co_await end();
}

CORO_TEST_F(RestoreJob, OfAnotherClusterMakesThisOneThatOne) {
  co_await begin();
  leader().data().group->take_identity("another-id");
  auto by_token = inputs();
  by_token.login = {.mount = {}, .role = {}, .secret = root};
  const auto report = co_await restore(std::move(by_token));
  EXPECT_TRUE(report.succeeded()) << report.message;
  EXPECT_NE(report.cluster_id, "another-id");
  co_await end();
}

CORO_TEST_F(RestoreJob, WaitsUntilItsOperationHasNotedIt) {
  co_await begin();
  const auto set_stage = [this](const char* stage) {
    edit_request(
        [stage](kube::Object& object) {
          kube::make_at(object, {"status", "execution"})["stage"] = stage;
        },
        "status");
  };
  set_stage("Committed");
  fleet.timeline().after(seconds{20}, [set_stage] { set_stage("Created"); });
  const auto report = co_await restore(inputs());
  EXPECT_TRUE(report.succeeded()) << report.message;
  co_await end();
}

CORO_TEST_F(RestoreJob, OfARequestThatDoesNotRunSendsNothing) {
  co_await begin();
  edit_request([](kube::Object& object) { kube::make_at(object, {"status"})["phase"] = "Failed"; },
               "status");
  co_await ends(RestoreFailure::Claim, "NotRunning");
  auto other = inputs();
  other.operation = "another-uid";
  co_await ends_with(std::move(other), RestoreFailure::Claim, "RequestReplaced");
  auto late = inputs();
  late.deadline = clock.wall_now();
  request();
  late.operation = std::string(kube::uid_of(request_object()));
  late.request.name = "r2";
  co_await ends_with(std::move(late), RestoreFailure::Claim, "DeadlinePassed");
  EXPECT_EQ(sent, 0);
  co_await end();
}

CORO_TEST_F(RestoreJob, OfARequestThatChangesWhileItIsClaimedSendsNothing) {
  co_await begin();
  on_claim([this] {
    edit_request(
        [](kube::Object& object) { kube::make_at(object, {"status"})["message"] = "hello"; },
        "status");
  });
  co_await ends(RestoreFailure::Claim, "Conflict");
  EXPECT_FALSE(claimed());
  EXPECT_EQ(sent, 0);
  co_await end();
}

// Whether the claim is there or not: who is not certain of it does not send.
CORO_TEST_F(RestoreJob, WhoseClaimIsNotCertainSendsNothing) {
  co_await begin();
  for (const auto& fault :
       {Fault::lose_answer(), Fault::lose_request(), Fault::fail_before(), Fault::refuse(500)}) {
    request();
    kube_faults = sim::when([](const sim::Call& call) { return call.write != 0; }, fault, 1);
    const auto report = co_await restore(inputs());
    EXPECT_EQ(report.failure, RestoreFailure::Claim) << report.message;
    EXPECT_EQ(sent, 0);
  }
  co_await end();
}

CORO_TEST_F(RestoreJob, WaitsForAnApiServerThatRestarts) {
  co_await begin();
  kube_faults = sim::when([](const sim::Call&) { return true; }, Fault::fail_before(), 10);
  const auto report = co_await restore(inputs());
  EXPECT_EQ(sent, 1) << report.message;
  co_await end();
}

CORO_TEST_F(RestoreJob, ThatCannotLeaveAReportSendsNothing) {
  co_await begin();
  can_tell = false;
  const auto report = co_await restore(inputs());
  EXPECT_EQ(report.reason, "ReportUnwritable");
  EXPECT_EQ(sent, 0);
  co_await end();
}

// Told to stop at every moment of a run: what was sent is told, and what was not is not.
CORO_TEST_F(RestoreJob, ToldToStopAtAnyMomentKnowsWhatItSent) {
  co_await begin();
  store.take_time(milliseconds{1});
  int not_sent = 0;
  int in_doubt = 0;
  for (auto after = milliseconds{0}; in_doubt < 3; after += milliseconds{1}) {
    request();
    told.clear();
    const auto report = co_await restore_interrupted(inputs(), after);
    EXPECT_EQ(report.reason, "Interrupted") << report.message;
    (report.submission == Submission::NotSent ? not_sent : in_doubt) += 1;
    CO_ASSERT_TRUE(after < seconds{5});
  }
  EXPECT_GT(not_sent, 20);
  co_await clock.sleep_for(seconds{30});
  co_await end();
}

}  // namespace restore_job_test
}  // namespace baokeeper::job::test
