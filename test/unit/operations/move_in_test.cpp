// Decisions about a move from servers elsewhere, each from one picture. The stories move_in*.txt
// play whole moves.
#include "../../../src/operations/move_in/decide.hpp"
#include "../../../src/operations/move_in/next_status.hpp"
#include "../../../src/operations/move_in/preflight.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace baokeeper::operations::move_in {
namespace move_in_test {

using api::BlueGreenPhase;

/// Three old servers, of which the first leads, and three of ours without a vote, all caught up.
class Move : public testing::Test {
 protected:
  Move() {
    seen.cluster = seen.ours.name = "c";
    seen.namespace_ = "ns";
    seen.cluster_uid = "uid";
    seen.now = WallTime(std::chrono::hours{1'000'000});
    seen.from = api::MoveFrom{{}, "ca", "token", ""};
    seen.wish.version = "2.6.2";
    seen.wish.seal = "transit";
    seen.raft.emplace();
    seen.raft->autopilot = servers::AutopilotView{true, 1};
    for (int number = 0; number < 3; ++number) {
      const std::string host = "old-" + std::to_string(number) + ".internal";
      seen.from->addresses.push_back("https://" + host + ".there.svc:8200");
      seen.old.push_back({seen.from->addresses.back(), server(number == 0)});
      add_peer("id-" + std::to_string(number), host + ":8201", true);
    }
    record.move_in = api::MoveInStatus{};
    for (int ordinal = 0; ordinal < 3; ++ordinal) {
      servers::PodView pod;
      pod.name = seen.ours.pod_name(ordinal);
      pod.ordinal = ordinal;
      pod.ready = pod.running = true;
      seen.ours.pods[ordinal] = pod;
      seen.ours.servers[ordinal] = server(false);
      add_peer(pod.name, pod.name + ".c.ns.svc:8201", false);
    }
    seen.raft->peers.front().leader = true;
    seen.before.seal = bao::SealStatus{.type = "transit"};
    seen.before.audit.emplace();
    seen.before.plugins.emplace();
    seen.before.mounts.emplace();
    seen.before.rights.emplace();
    record.release = api::Release{"2.6.2", "image", true};
    record.move_in->old_servers = matched(seen);
    in(BlueGreenPhase::Syncing);
  }

  static ServerView server(bool active) {
    ServerView view;
    view.answered = view.initialized = true;
    view.sealed = false;
    view.active = active;
    view.version = "2.6.2";
    view.cluster_id = "one";
    view.applied_index = 500;
    view.commit_after_start = 400;
    return view;
  }

  void add_peer(const std::string& id, const std::string& address, bool voter) {
    seen.raft->peers.push_back({id, voter, false, voter, address, false, true, true});
  }

  void in(BlueGreenPhase phase) {
    record.move_in->phase = phase;
    record.move_in->operation_id = "move-1";
    record.move_in->phase_started_at = seen.now;
    record.move_in->version = "2.6.2";
    const auto claim = claim_of(record, seen);
    record.lock = api::OperationLock{claim.operation, claim.holder, claim.operation_id, {}, {}, {}};
  }

  /// Every server votes, and the old ones are to be demoted.
  void after_the_promotion() {
    for (auto& peer : seen.raft->peers) {
      peer.wished = peer.voter = true;
    }
    in(BlueGreenPhase::DemotingBlue);
  }

  /// Ours lead and vote, the old ones do not.
  void hand_over() {
    for (auto& peer : seen.raft->peers) {
      peer.wished = peer.voter = peer.name.starts_with("c-");
      peer.leader = peer.name == "c-1";
    }
    seen.old[0].server.active = false;
    seen.ours.servers[1].active = true;
  }

  /// As they are before anything of ours is there.
  void nothing_of_ours() {
    seen.ours.pods.clear();
    seen.ours.servers.clear();
    std::erase_if(seen.raft->peers, [](const auto& peer) { return peer.name.starts_with("c-"); });
  }

  Step step() const { return decide(record, seen); }

  Observation seen;
  Record record;
};

TEST_F(Move, BeginsOnlyForAClusterWithoutData) {
  record.move_in.reset();
  record.lock.reset();
  EXPECT_EQ(step().kind, Step::Kind::Note);
  EXPECT_EQ(step().note, Note::Begin);
  seen.initialized = true;
  EXPECT_EQ(step().kind, Step::Kind::Idle);
}

TEST_F(Move, WaitsForAPersonBeforeAnybodyGetsAVote) {
  EXPECT_EQ(step().note, Note::Synced);
  record.move_in->synced_since = seen.now;
  EXPECT_EQ(step().reason, "AwaitingPromotion");
  seen.wish.requests.promote = "now";
  EXPECT_EQ(step().note, Note::ApprovePromotion);
  record.handled.promote = "now";
  record.move_in->promotion_approved_at = seen.now;
  EXPECT_EQ(step().phase, BlueGreenPhase::Promoting);
}

TEST_F(Move, PromotesNobodyWhoIsBehind) {
  record.move_in->promotion_approved_at = record.move_in->synced_since = seen.now;
  seen.old[0].server.applied_index = 5000;
  EXPECT_EQ(step().note, Note::Unsynced);
  seen.old[0].server.applied_index = 500;
  seen.raft->peers.back().healthy = seen.raft->peers.back().keeps_up =
      false;  // it does not reach the old ones
  EXPECT_EQ(step().note, Note::Unsynced);
}

TEST_F(Move, HandsNothingOverWhileAnOldVoterIsAway) {
  record.move_in->promotion_approved_at = record.move_in->synced_since = seen.now;
  seen.old[2].server.answered = false;
  EXPECT_EQ(step().reason, "OldServersAway");
  after_the_promotion();
  EXPECT_EQ(step().reason, "OldServersAway");
  std::erase_if(seen.raft->peers, [](const auto& peer) { return peer.name == "id-2"; });
  EXPECT_EQ(step().kind, Step::Kind::Act);
}

TEST_F(Move, PromotesNoServerOfANewerVersion) {
  seen.ours.servers[2].version = "2.7.2";
  EXPECT_EQ(step().reason, "VersionsDiffer");
}

TEST_F(Move, PromotesAgainAServerThatSomebodyHasDemoted) {
  after_the_promotion();
  seen.raft->peers.back().wished = seen.raft->peers.back().voter = false;
  EXPECT_EQ(step().phase, BlueGreenPhase::Promoting);
}

TEST_F(Move, LetsTheOldServersGoOnlyWhenAPersonSaysSo) {
  after_the_promotion();
  EXPECT_EQ(step().action, "demote");
  hand_over();
  EXPECT_EQ(step().note, Note::HandOver);
  record.move_in->leading_since = seen.now;
  EXPECT_EQ(step().reason, "MakingLogin");
  seen.initialized = true;
  EXPECT_EQ(step().act, Act::ReleaseLock);
  record.lock.reset();
  EXPECT_EQ(step().reason, "AwaitingRelease");
  seen.wish.requests.promote = "go";
  EXPECT_EQ(step().act, Act::AcquireLock);
  in(BlueGreenPhase::DemotingBlue);
  EXPECT_EQ(step().note, Note::ApproveRelease);
}

TEST_F(Move, RemovesNoOldServerWhileOneLeads) {
  in(BlueGreenPhase::Cleanup);
  EXPECT_EQ(step().action, "demote");
  hand_over();
  EXPECT_EQ(step().action, "remove-peers");
}

TEST_F(Move, GoesBackUntilOldServersLeave) {
  in(BlueGreenPhase::DemotingBlue);
  hand_over();
  seen.wish.requests.rollback = "back";
  EXPECT_EQ(step().kind, Step::Kind::TakeBack);
  EXPECT_EQ(step().phase, BlueGreenPhase::RollingBack);
  in(BlueGreenPhase::Cleanup);
  record.move_in->way_back = api::WayBack::Closed;
  EXPECT_EQ(step().note, Note::RefuseRollback);
}

TEST_F(Move, GoesNotBackOnceTheDataHasOurSeal) {
  record.move_in->seal = "shamir";
  in(BlueGreenPhase::DemotingBlue);
  seen.wish.requests.rollback = "back";
  EXPECT_EQ(step().kind, Step::Kind::TakeBack);
  hand_over();
  EXPECT_EQ(step().note, Note::RefuseRollback);
  record = next_status(record, step(), {}, seen);
  EXPECT_EQ(record.move_in->way_back, api::WayBack::Closed);
  in(BlueGreenPhase::RollingBack);  // an election was faster than the way back
  EXPECT_EQ(step().phase, BlueGreenPhase::Promoting);
}

TEST_F(Move, RestartsOnlyAServerThatStaysOutsideAndHasNoData) {
  in(BlueGreenPhase::JoiningMesh);
  auto& server = seen.ours.servers[1];
  server.sealed = true;
  server.initialized = false;
  seen.ours.pods[1].created_at = seen.now - std::chrono::minutes(3);
  seen.seen_for[1] = std::chrono::minutes(3);
  EXPECT_EQ(step().kind, Step::Kind::Wait) << "a large snapshot may be on its way";
  std::erase_if(seen.raft->peers, [](const auto& peer) { return peer.name == "c-1"; });
  EXPECT_EQ(step().act, Act::RestartServer);
  EXPECT_EQ(step().ordinal, 1);
  server.initialized = true;
  EXPECT_EQ(step().kind, Step::Kind::Wait);
  server.initialized = false;
  seen.seen_for[1] = std::chrono::seconds(1);
  EXPECT_EQ(step().kind, Step::Kind::Wait) << "the pod only looks old to a clock that is ahead";
}

TEST_F(Move, OpensNewServersWithThePeoplesKeysTwice) {
  record.move_in->seal = "shamir";
  in(BlueGreenPhase::JoiningMesh);
  seen.ours.servers[1].sealed = true;
  EXPECT_EQ(step().act, Act::OpenServers);
  seen.keys_taken[1] = KeysTaken::Stuck;
  EXPECT_EQ(step().kind, Step::Kind::Wait);  // it is in, and slow
  std::erase_if(seen.raft->peers, [](const auto& peer) { return peer.name == "c-1"; });
  EXPECT_EQ(step().act, Act::RestartServer);
  EXPECT_EQ(step().ordinal, 1);
  seen.keys_taken.clear();
  seen.keys_refused = true;
  EXPECT_EQ(step().reason, "UnsealKeysRefused");  // told at once
  seen.keys_refused = false;
  seen.ours.servers[1].sealed = false;
  add_peer("c-1", "c-1.c.ns.svc:8201", false);
  EXPECT_EQ(step().note, Note::UseOwnSeal);
  record.move_in->own_seal_since = seen.now;
  EXPECT_EQ(step().reason, "GreenNotJoined");
  for (auto& [ordinal, server] : seen.ours.servers) {
    server.changes_seal = true;
  }
  EXPECT_EQ(step().phase, BlueGreenPhase::Syncing);
}

TEST_F(Move, AnswersARequestThatComesTooEarlyOrTooLate) {
  in(BlueGreenPhase::JoiningMesh);
  seen.wish.requests.promote = "early";
  EXPECT_EQ(step().note, Note::AcknowledgeRequests);
  record = next_status(record, step(), {}, seen);
  EXPECT_EQ(record.handled.promote, "early");
  // What status has just said is true for a moment longer.
  in(BlueGreenPhase::Syncing);
  seen.wish.requests.promote = "in time";
  record.move_in->waiting_reason = "AwaitingPromotion";
  seen.ours.servers[1].commit_after_start.reset();
  EXPECT_EQ(step().act, Act::MakeCommit);
  // It was taken back.
  record.move_in = api::MoveInStatus{};
  record.move_in->failure = api::UpgradeFailure{"RollbackRequested", "", seen.now};
  EXPECT_EQ(step().note, Note::AcknowledgeRequests);
}

TEST_F(Move, DeletesNothingOfOursThatIsInRaftOrCountsAsData) {
  in(BlueGreenPhase::RollbackCleanup);
  EXPECT_EQ(step().action, "remove-peers");
  std::erase_if(seen.raft->peers, [](const auto& peer) { return peer.name.starts_with("c-"); });
  EXPECT_EQ(step().note, Note::BeginRemoval);
  record.move_in->removing = true;
  seen.ours.stateful_set.emplace();
  seen.initialized = true;
  EXPECT_EQ(step().kind, Step::Kind::Wait);
  seen.initialized = false;
  EXPECT_EQ(step().act, Act::DeleteWorkload);
}

TEST_F(Move, SaysOnceThatAPhaseTakesTooLong) {
  in(BlueGreenPhase::Promoting);
  seen.raft.reset();
  EXPECT_EQ(step().kind, Step::Kind::Wait);
  seen.now += std::chrono::minutes{6};
  EXPECT_EQ(step().note, Note::Overdue);
  record = next_status(record, step(), {}, seen);
  EXPECT_EQ(record.move_in->failure->reason, "LeaderUnknown");
  EXPECT_EQ(step().kind, Step::Kind::Wait);
}

TEST_F(Move, ChecksPassForACleanOldCluster) {
  nothing_of_ours();
  const auto result = preflight(seen);
  EXPECT_EQ(result.kind, phased::PreflightResult::Kind::Passed) << result.message;
  EXPECT_EQ(matched(seen).back().id, "id-2");
}

struct Difference {
  const char* reason;
  void (*make)(Observation&);
};

TEST_F(Move, ChecksFindEachDifference) {
  nothing_of_ours();
  const Difference differences[] = {
      {"OldServersAway", [](Observation& now) { now.old[1].server.answered = false; }},
      {"LeaderUnknown", [](Observation& now) { now.old[0].server.active = false; }},
      {"OldTokenRefused", [](Observation& now) { now.raft.reset(); }},
      {"OldTokenRefused",
       [](Observation& now) { now.before.rights->push_back({"sys/step-down", {"deny"}}); }},
      {"VersionsDiffer", [](Observation& now) { now.old[2].server.version = "2.5.4"; }},
      {"UnsealKeysMissing", [](Observation& now) { now.before.seal->type = "shamir"; }},
      {"UnsealKeysMissing",
       [](Observation& now) {
         now.before.seal = bao::SealStatus{.type = "shamir", .threshold = 3};
         now.from->keys_secret = "keys";
         now.keys.count = 2;
       }},
      {"SealsDiffer", [](Observation& now) { now.wish.seal = "static"; }},
      {"OldServersUnnamed", [](Observation& now) { now.raft->peers[1].address = "else:8201"; }},
      {"OldServersUnnamed", [](Observation& now) { now.raft->peers[1].name = "c-1"; }},
      {"GreenNameTaken", [](Observation& now) { now.ours.claims[0].name = "data-c-0"; }},
      {"AuditDevicesDiffer",
       [](Observation& now) {
         now.before.audit->push_back({"file/", "file", "/vault/audit.log"});
       }},
      {"PluginsDiffer",
       [](Observation& now) {
         now.before.plugins->registered.push_back({"secret", "own", "v1.0.0"});
         now.before.plugins->mounts = {{{"team", "own/", "secret", "own", true, "v1.0.0"}}};
       }},
      {"TokenReviewNotAllowed",
       [](Observation& now) { now.before.mounts->review_with_pod = {"auth/kubernetes/"}; }},
      {"MountUnreachable",
       [](Observation& now) { now.before.mounts->unread = {"auth/oidc/config"}; }},
      {"ClusterNotReady",
       [](Observation& now) { now.raft->peers[0].healthy = now.raft->autopilot->healthy = false; }},
  };
  for (const Difference& difference : differences) {
    Observation other = seen;
    difference.make(other);
    const auto result = preflight(other);
    EXPECT_EQ(result.reason, difference.reason);
    EXPECT_GT(result.message.size(), 30U) << "a sentence with the way out";
  }
}

TEST_F(Move, AServerThatWasAskedWronglyIsNotToLeaveRaft) {
  nothing_of_ours();
  seen.old[1].server.answered = false;
  for (const auto& [error, advice] :
       {std::pair("TLS: hostname mismatch (the certificate is for a.example.org)", "tlsServerName"),
        {"TLS: unable to get local issuer certificate", "caSecretRef"},
        {"TLS: certificate has expired", "valid now"},
        {"cannot resolve a: Host not found", "Correct the name"}}) {
    seen.old[1].server.error = error;
    const std::string message = preflight(seen).message;
    EXPECT_NE(message.find(error), std::string::npos) << message;
    EXPECT_NE(message.find(advice), std::string::npos) << message;
    EXPECT_EQ(message.find("remove-peer"), std::string::npos) << message;
  }
}

TEST_F(Move, VaultIsKnownByItsVersionOrItsConfiguration) {
  nothing_of_ours();
  seen.old[0].server.version = "1.21.4";
  EXPECT_EQ(preflight(seen).reason, "OldServersRunVault");
  EXPECT_NE(preflight(seen).message.find("kubectl baokeeper move"), std::string::npos);
  seen.old[0].server.version = "2.0.1";
  EXPECT_NE(preflight(seen).message.find("If they run Vault"), std::string::npos);
  seen.old[0].server.version = "2.6.2";
  seen.before.configuration = old_configuration({{"disable_mlock", true}}, {}, {});
  EXPECT_EQ(preflight(seen).reason, "OldServersRunVault");
}

TEST_F(Move, ADeclaredAuditDevicePassesOnlyWithTheSameOptions) {
  nothing_of_ours();
  const kube::Object options{{"file_path", "stdout"}};
  const kube::Object declares{{"audits", kube::json::array{kube::Object{{"path", "to/out"}}}}};
  const kube::Object devices{{"to/out/", kube::Object{{"type", "file"}, {"options", options}}}};
  resources::DeclaredAudit wanted;
  wanted.name = "to/out";
  wanted.type = "file";
  wanted.options = options;
  seen.wish.audit_paths = {"to/out"};
  seen.before.audit->push_back({"to/out/", "file", "stdout"});
  const auto says = [this](std::string_view words) {
    return preflight(seen).reason == "AuditDevicesDiffer" &&
           preflight(seen).message.find(words) != std::string::npos;
  };
  EXPECT_TRUE(says("sys/config/state/sanitized"));
  seen.before.configuration = old_configuration({}, devices, {wanted});
  EXPECT_TRUE(says("was made over the API and"));
  seen.before.configuration = old_configuration(declares, devices, {wanted});
  EXPECT_EQ(preflight(seen).kind, phased::PreflightResult::Kind::Passed);
  seen.before.audit->push_back({"file/", "file", "/vault/audit.log"});
  EXPECT_TRUE(says("writes to /vault/audit.log"));
  wanted.options["log_raw"] = "true";
  seen.before.configuration = old_configuration(declares, devices, {wanted});
  EXPECT_TRUE(says("another type, description or options"));
}

TEST_F(Move, ReadsBackWhatItWrites) {
  record.move_in->old_servers = {{"id-0", "https://a:8200", "a:8201"}};
  record.move_in->started_at = seen.now;
  record.move_in->leading_since = record.move_in->own_seal_since = seen.now;
  record.move_in->removing = true;
  api::Cluster cluster;
  cluster.status["moveIn"] = api::to_json(*record.move_in);
  EXPECT_EQ(api::move_in_status(cluster), record.move_in);
}

}  // namespace move_in_test
}  // namespace baokeeper::operations::move_in
