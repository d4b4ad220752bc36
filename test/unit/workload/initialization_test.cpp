#include "../../../src/workload/bootstrap/decide_initialization.hpp"
#include "observations.hpp"
#include "ways_of.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace initialization_test {

using InitializationDecisionKind = InitializationDecision::Kind;

/// Server 0 alone, started, answering "not initialized".
Observation fresh(bool self_init = false) {
  Observation seen = healthy();
  seen.cluster = make_cluster(false, self_init);
  for (const int other : {1, 2}) {
    seen.pods.erase(other);
    seen.servers.erase(other);
    seen.claims.erase(other);
  }
  seen.pods.at(0).ready = false;
  seen.servers.at(0) = ServerView{true, false, true, false, "2.6.2", "", 0, false, ""};
  return seen;
}

/// The initialisation of its volume was noted.
Observation with_intent() {
  Observation seen = fresh();
  kube::Object& noted = kube::make_at(seen.cluster.status, {"workload", "initialization"});
  noted["startedAt"] = "2026-11-23T03:00:00Z";
  noted["volume"] = "claim-0";
  return seen;
}

TEST(Initialization, AnInitializedClusterIsNeverInitializedAgain) {
  Observation seen = fresh();
  seen.cluster = make_cluster(true);  // its server 0 was wiped and answers "not initialized"
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Missing).kind,
            InitializationDecisionKind::Initialized);
}

TEST(Initialization, TheIntentIsPersistedBeforeTheRequestIsSent) {
  EXPECT_EQ(decide_initialization(fresh(), TokenSecret::Unread).kind,
            InitializationDecisionKind::ReadSecret);
  EXPECT_EQ(decide_initialization(fresh(), TokenSecret::Missing).kind,
            InitializationDecisionKind::PersistIntent);
  EXPECT_EQ(decide_initialization(with_intent(), TokenSecret::Missing).kind,
            InitializationDecisionKind::Send);
  Observation replaced = with_intent();
  replaced.claims.at(0).uid = "another";
  EXPECT_EQ(decide_initialization(replaced, TokenSecret::Missing).kind,
            InitializationDecisionKind::PersistIntent);
  replaced.claims.clear();
  EXPECT_EQ(decide_initialization(replaced, TokenSecret::Missing).kind,
            InitializationDecisionKind::Wait)
      << "its volume is not known yet";
}

TEST(Initialization, ATokenOfAnotherLifeIsNotOverwritten) {
  const auto decision = decide_initialization(fresh(), TokenSecret::Ours);
  EXPECT_EQ(decision.kind, InitializationDecisionKind::AskPerson);
  EXPECT_EQ(decision.reason, "RootTokenSecretExists");
}

TEST(Initialization, AStaleTokenGoesFirst) {
  EXPECT_EQ(decide_initialization(fresh(), TokenSecret::Stale).kind,
            InitializationDecisionKind::DropToken);
  Observation seen = with_intent();
  seen.servers.at(0) = make_server(true);
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Stale).kind,
            InitializationDecisionKind::DropToken);
}

TEST(Initialization, VolumesOfOtherServersForbidIt) {
  Observation seen = fresh();
  seen.claims.emplace(1, ClaimView{"data-c-1", "x", "1", false, true});
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Missing).kind,
            InitializationDecisionKind::PersistIntent)
      << "nothing was ever initialised, so nothing is on them";
  seen = with_intent();
  seen.claims.emplace(1, ClaimView{"data-c-1", "x", "1", false, true});
  const auto decision = decide_initialization(seen, TokenSecret::Missing);
  EXPECT_EQ(decision.kind, InitializationDecisionKind::AskPerson);
  EXPECT_EQ(decision.reason, "VolumesOfAnotherLife");
  seen.pods.emplace(1, make_pod(1)).first->second.waits_for_name = true;
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Missing).kind,
            InitializationDecisionKind::Send)
      << "it says itself that it is empty";
}

TEST(Initialization, ALostAnswerIsAskedForAgainOnAnEmptyVolume) {
  Observation seen = with_intent();
  seen.servers.at(0) = make_server(true);
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Missing).kind,
            InitializationDecisionKind::StartOver);
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Foreign).reason, "RootTokenLost");
  seen.claims.at(0).owner_uid = "of an earlier cluster";
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Missing).reason, "RootTokenLost");
}

TEST(Initialization, AVolumeWhoseKeysTheSealDidNotTakeIsGivenUp) {
  Observation seen = with_intent();
  seen.servers.at(0) = make_server(true);
  seen.servers.at(0).sealed = true;
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Missing).kind,
            InitializationDecisionKind::Wait)
      << "the static seal takes every key";
  seen.cluster.spec["unseal"] = {{"type", "pkcs11"}};
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Unread).kind,
            InitializationDecisionKind::ReadSecret);
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Missing).kind,
            InitializationDecisionKind::StartOver);
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Ours).kind, InitializationDecisionKind::Wait)
      << "somebody has its keys";
  seen.claims.at(0).uid = "another";
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Missing).kind,
            InitializationDecisionKind::Wait);
}

TEST(Initialization, ALostRootTokenIsSaidWithWhatToDo) {
  Observation seen = fresh();  // somebody else initialised it: nothing was noted
  seen.servers.at(0) = make_server(true);
  const auto decision = decide_initialization(seen, TokenSecret::Missing);
  EXPECT_EQ(decision.kind, InitializationDecisionKind::AskPerson);
  EXPECT_EQ(decision.reason, "RootTokenLost");
  EXPECT_EQ(ways_of(decision.ways).back(), "Delete pvc/data-c-0 pod/c-0");
}

TEST(Initialization, AKeptTokenIsVerifiedThenAccepted) {
  Observation seen = with_intent();
  seen.servers.at(0) = make_server(true);
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Ours).kind,
            InitializationDecisionKind::VerifyToken);
}

TEST(Initialization, SelfInitWaitsThenIsAccepted) {
  EXPECT_EQ(decide_initialization(fresh(true), TokenSecret::Unread).kind,
            InitializationDecisionKind::Wait);
  Observation seen = fresh(true);
  seen.servers.at(0) = make_server(true);
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Unread).kind,
            InitializationDecisionKind::AcceptSelf);
}

TEST(Initialization, SelfInitIsOverWhenItsServerLeads) {
  Observation seen = fresh(true);
  seen.servers.at(0) = make_server(false);  // initialized, and its requests may still fail
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Unread).kind,
            InitializationDecisionKind::Wait);
}

TEST(Return, NothingIsInitializedWhereAClusterLivedBefore) {
  Observation seen = fresh();
  seen.lived_before = true;
  for (const auto secret : {TokenSecret::Missing, TokenSecret::Ours, TokenSecret::Foreign}) {
    const auto decision = decide_initialization(seen, secret);
    EXPECT_EQ(decision.kind, InitializationDecisionKind::Wait);
    EXPECT_EQ(decision.reason, "ServersReturning");
    EXPECT_NE(decision.message.find("Without data: c-0"), std::string::npos) << decision.message;
  }
}

TEST(Return, WhoeverLeadsHasEverything) {
  Observation seen = fresh();
  seen.lived_before = true;
  seen.pods.emplace(1, make_pod(1));
  seen.servers.emplace(1, make_server(false));
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Unread).kind,
            InitializationDecisionKind::Wait);
  seen.servers.at(1).active = true;
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Unread).kind,
            InitializationDecisionKind::AcceptReturn);
}

TEST(Return, AWrongKeyIsNamed) {
  Observation seen = fresh();
  seen.lived_before = true;
  seen.servers.at(0) = make_server(false);
  seen.servers.at(0).sealed = true;
  const auto decision = decide_initialization(seen, TokenSecret::Unread);
  EXPECT_NE(decision.message.find("c-unseal-key"), std::string::npos) << decision.message;
}

TEST(Initialization, WaitingNamesWhatItWaitsFor) {
  Observation seen = fresh();
  seen.servers.clear();
  seen.pods.at(0).running = false;
  seen.pods.at(0).waiting_reason = "ImagePullBackOff";
  seen.pods.at(0).waiting_message = "no such image";
  seen.pods.at(0).created_at = seen.now - std::chrono::minutes{1};
  const auto decision = decide_initialization(seen, TokenSecret::Unread);
  EXPECT_EQ(decision.kind, InitializationDecisionKind::Wait);
  EXPECT_NE(decision.message.find("ImagePullBackOff"), std::string::npos);
  // The ordinary steps of the first seconds are one sentence.
  seen.pods.at(0).created_at = seen.now - std::chrono::seconds{5};
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Unread).message,
            "Waiting for server 0 to start.");
}

TEST(InitializeBlock, OnlyForAClusterThatNeverLived) {
  Observation seen = fresh(true);
  EXPECT_TRUE(wants_initialize_block(seen));
  seen.lived_before = true;
  EXPECT_FALSE(wants_initialize_block(seen));
  seen.lived_before = false;
  seen.claims.emplace(2, ClaimView{"data-c-2", "x", "1", false, true});
  EXPECT_FALSE(wants_initialize_block(seen));
  seen = fresh(true);
  seen.cluster = make_cluster(true, true);
  EXPECT_FALSE(wants_initialize_block(seen));
  EXPECT_FALSE(wants_initialize_block(fresh(false)));
}

}  // namespace initialization_test
}  // namespace baokeeper::workload
