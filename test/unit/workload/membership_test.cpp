#include "../../../src/workload/raft/decide_membership.hpp"
#include "../../../src/workload/raft/decide_quorum.hpp"
#include "observations.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace membership_test {

using MembershipDecisionKind = MembershipDecision::Kind;
using std::chrono::seconds;

/// Server 2 answers "not initialized" and is listed as a non-voter.
Observation stuck() {
  Observation seen = healthy();
  seen.servers.at(2) = ServerView{true, false, true, false, "2.6.2", "", 0, false, ""};
  seen.peers.at(2).voter = false;
  return seen;
}

TEST(Join, ASlowJoinIsLeftAlone) {
  const auto decision = decide_join(stuck(), 2, seconds{5});
  EXPECT_EQ(decision.kind, MembershipDecisionKind::Wait);
  EXPECT_EQ(decision.again, seconds{15});
}

TEST(Join, AnInterruptedJoinGetsAFreshVolume) {
  EXPECT_EQ(decide_join(stuck(), 2, kJoinPatience).kind, MembershipDecisionKind::ReplaceVolume);
}

TEST(Join, NoVolumeGoesWhileItsPodIsReady) {
  Observation seen = stuck();
  seen.pods.at(2).in_services = true;
  EXPECT_EQ(decide_join(seen, 2, seconds{600}).kind, MembershipDecisionKind::Settled);
}

bool volume_may_go(const Observation& seen) {
  return may(quorum_in(seen), servers::Change::EmptyVolume, "c-2").permit.has_value();
}

TEST(Join, AVoterGetsAFreshVolumeOnlyOnEvidenceFromItsPodAndFromTheOthers) {
  Observation seen = stuck();
  seen.peers.at(2).voter = true;
  EXPECT_EQ(decide_join(seen, 2, seconds{30}).kind, MembershipDecisionKind::Wait);
  EXPECT_EQ(decide_join(seen, 2, kVoterPatience).kind, MembershipDecisionKind::ReplaceVolume);
  EXPECT_FALSE(volume_may_go(seen)) << "its pod has found files";
  seen.pods.at(2).found_no_data = true;
  EXPECT_TRUE(volume_may_go(seen));
  seen.servers.at(1).sealed = true;
  EXPECT_FALSE(volume_may_go(seen));
  seen.servers.erase(1);
  EXPECT_FALSE(volume_may_go(seen));
}

TEST(Join, NothingIsReplacedWithoutALeaderToConfirmIt) {
  Observation seen = stuck();
  seen.pods.at(2).found_no_data = true;
  seen.peers.front().leader = false;
  EXPECT_FALSE(volume_may_go(seen));
  seen.peers.clear();
  EXPECT_EQ(decide_join(seen, 2, seconds{600}).kind, MembershipDecisionKind::ReadPeers);
}

TEST(Join, AServerThatHasDataIsNeverStuck) {
  Observation seen = stuck();
  seen.servers.at(2).initialized = true;
  EXPECT_EQ(decide_join(seen, 2, seconds{600}).kind, MembershipDecisionKind::Settled);
}

/// Server 0 of a cluster that never lived, ended by its failed self-initialisation.
Observation failed_self_init() {
  Observation seen = healthy();
  seen.cluster = make_cluster(false, true);
  for (const int other : {1, 2}) {
    seen.pods.erase(other);
    seen.claims.erase(other);
  }
  seen.servers.clear();
  seen.pods.at(0).ready = false;
  seen.pods.at(0).last_exit = 1;
  seen.pods.at(0).last_words = "request.[bad (4)] failed";
  seen.pods.at(0).found_no_data = true;
  seen.now = WallTime{seconds{1'800'000'000}};
  return seen;
}

TEST(SelfInit, FirstFailureStartsOverOnAFreshVolume) {
  const auto decision = decide_self_init(failed_self_init(), {}, "h1");
  EXPECT_EQ(decision.kind, MembershipDecisionKind::ReplaceVolume);
  EXPECT_NE(decision.message.find("request.[bad (4)] failed"), std::string::npos);
}

TEST(SelfInit, TheSameRequestsWaitLongerEachTime) {
  const Observation seen = failed_self_init();
  const auto once = decide_self_init(seen, {"h1", 1, seen.now, {}}, "h1");
  EXPECT_EQ(once.kind, MembershipDecisionKind::Wait);
  EXPECT_EQ(once.again, seconds{16});
  const auto often = decide_self_init(seen, {"h1", 9, seen.now, {}}, "h1");
  EXPECT_EQ(often.again, seconds{601});
}

TEST(SelfInit, CorrectedRequestsAreTriedAtOnce) {
  const Observation seen = failed_self_init();
  EXPECT_EQ(decide_self_init(seen, {"h1", 9, seen.now, {}}, "h2").kind,
            MembershipDecisionKind::ReplaceVolume);
}

TEST(SelfInit, AVolumeThatMayHoldDataIsLeftAlone) {
  Observation used = failed_self_init();
  used.pods.at(0).found_no_data = false;
  EXPECT_EQ(decide_self_init(used, {}, "h1").kind, MembershipDecisionKind::Report);
  Observation lived = failed_self_init();
  lived.pods.at(0).labelled_initialized = true;
  EXPECT_EQ(decide_self_init(lived, {}, "h1").kind, MembershipDecisionKind::Report);
  Observation others = failed_self_init();
  others.claims.emplace(1, ClaimView{"data-c-1", "x", "1", false, true});
  EXPECT_EQ(decide_self_init(others, {}, "h1").kind, MembershipDecisionKind::Report);
}

TEST(SelfInit, AVolumeThatOpensAfterItsFailureIsNoCluster) {
  Observation seen = failed_self_init();
  seen.pods.at(0).labelled_initialized = true;
  seen.pods.at(0).started_at = "2027-01-15T07:59:00Z";  // a minute ago
  seen.servers[0] = {.answered = true, .initialized = true, .sealed = false, .active = true};
  seen.servers[0].version = "2.5.2";
  EXPECT_NE(decide_initialization(seen, TokenSecret::Unread).kind,
            InitializationDecision::Kind::AcceptSelf);
  EXPECT_EQ(decide_self_init(seen, {}, "h1").kind, MembershipDecisionKind::ReplaceVolume);
  seen.pods.at(0).started_at = "2027-01-15T06:00:00Z";
  const auto later = decide_self_init(seen, {}, "h1");
  EXPECT_EQ(later.kind, MembershipDecisionKind::Report) << "somebody may have used it since";
  EXPECT_EQ(later.reason, "SelfInitFailed");
  seen.servers[0].version = "2.5.3";  // refuses such a volume, so this one is whole
  EXPECT_EQ(decide_initialization(seen, TokenSecret::Unread).kind,
            InitializationDecision::Kind::AcceptSelf);
}

TEST(SelfInit, NeverAfterTheClusterLived) {
  Observation seen = failed_self_init();
  seen.cluster = make_cluster(true, true);
  EXPECT_EQ(decide_self_init(seen, {}, "h1").kind, MembershipDecisionKind::Settled);
}

}  // namespace membership_test
}  // namespace baokeeper::workload
