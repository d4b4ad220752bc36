#include "../../../src/workload/raft/decide_shrink.hpp"
#include "observations.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace shrink_test {

using Kind = ShrinkDecision::Kind;

Observation wanting(int replicas) {
  Observation seen = healthy();
  seen.cluster.spec["replicas"] = replicas;
  return seen;
}

void lead(Observation& seen, int leader) {
  for (std::size_t ordinal = 0; ordinal < seen.peers.size(); ++ordinal) {
    seen.peers[ordinal].leader = static_cast<int>(ordinal) == leader;
  }
}

void expect(const Observation& seen, Kind kind, int ordinal) {
  const auto decision = decide_shrink(seen);
  EXPECT_EQ(static_cast<int>(decision.kind), static_cast<int>(kind)) << decision.message;
  EXPECT_EQ(decision.ordinal, ordinal);
}

TEST(Shrink, NothingLeavesAClusterThatIsAsWanted) {
  EXPECT_FALSE(shrink_pending(wanting(3)));
  EXPECT_FALSE(shrink_pending(wanting(5)));
  expect(wanting(3), Kind::Settled, 0);
}

TEST(Shrink, AServerLeavesServicesThenRaftThenItsVolumeThenItsPod) {
  Observation seen = wanting(1);
  expect(seen, Kind::Leave, 2);
  seen.pods.at(2).labelled_leaving = true;
  expect(seen, Kind::RemovePeer, 2);
  seen.peers.pop_back();
  expect(seen, Kind::RemoveVolume, 2);
  seen.claims.at(2).deleting = true;
  expect(seen, Kind::Scale, 2);
  seen.stateful_set->replicas = 2;
  expect(seen, Kind::Leave, 1);
}

TEST(Shrink, TheLeaderGivesLeadershipUpFirst) {
  Observation seen = wanting(1);
  lead(seen, 2);
  expect(seen, Kind::StepDown, 2);
}

TEST(Shrink, NobodyLeavesWhileOneThatStaysDoesNotFollow) {
  Observation seen = wanting(1);
  lead(seen, 1);
  seen.servers.at(0).following = false;
  expect(seen, Kind::Wait, 2);
  seen = wanting(1);
  seen.peers[0].voter = false;
  seen.peers[0].leader = false;
  seen.peers[1].leader = true;
  expect(seen, Kind::Wait, 2);
}

TEST(Shrink, ADeadServerGoesFirstOrTheQuorumWouldBeLost) {
  Observation seen = wanting(1);
  seen.servers.at(1).answered = false;
  expect(seen, Kind::Leave, 1);
  seen.pods.erase(1);
  seen.servers.erase(1);
  expect(seen, Kind::RemovePeer, 1);
  seen.servers.at(2).sealed = true;  // one of three is left: nothing could be committed
  expect(seen, Kind::Wait, 1);
}

TEST(Shrink, TheQuorumDoesNotCountOnAServerThatHasJustRestarted) {
  Observation seen = wanting(1);
  seen.servers.at(1).following = false;
  expect(seen, Kind::Leave, 1);
  seen.servers.at(2).following = false;
  expect(seen, Kind::Wait, 2);
}

TEST(Shrink, TheLastStandbysStayUntilAChangedTemplateHasWorked) {
  Observation seen = wanting(1);
  seen.now += std::chrono::hours{1};
  seen.stateful_set->status_is_current = false;
  expect(seen, Kind::Settled, 0);
  seen.stateful_set->status_is_current = true;
  seen.stateful_set->update_revision = "changed";
  seen.stateful_set->partition = 3;
  expect(seen, Kind::Settled, 0);
  seen.pods.at(2).ready = false;  // before its turn, so the template is not the cause
  expect(seen, Kind::Leave, 2);
  seen.pods.at(2).revision = "changed";
  expect(seen, Kind::Settled, 0);
  seen.pods.at(2).labelled_leaving = true;  // a removal that has begun is finished
  expect(seen, Kind::RemovePeer, 2);
}

TEST(Shrink, OnlyTheLeaderKnowsWhoIsInRaft) {
  Observation seen = wanting(1);
  seen.peers.clear();
  expect(seen, Kind::ReadPeers, 0);
}

TEST(Shrink, WhoIsWantedAgainStaysUnlessItHasLeftRaft) {
  Observation seen = wanting(3);
  seen.pods.at(2).labelled_leaving = true;
  expect(seen, Kind::Stay, 2);
  seen.peers.pop_back();
  expect(seen, Kind::RemoveVolume, 2);
  seen.claims.at(2).deleting = true;
  expect(seen, Kind::Scale, 2);
}

TEST(Shrink, OneThatIsHalfOutBelowOthersIsMadeAnew) {
  Observation seen = wanting(3);
  seen.pods.at(1).labelled_leaving = true;
  seen.peers.erase(seen.peers.begin() + 1);
  expect(seen, Kind::RemoveVolume, 1);
  seen.claims.at(1).deleting = true;
  expect(seen, Kind::Replace, 1);
}

TEST(Shrink, WhoWasElectedOnItsWayOutGetsItsNameBackBeforeItStepsDown) {
  Observation seen = wanting(1);
  lead(seen, 2);
  seen.pods.at(2).labelled_leaving = true;
  expect(seen, Kind::Stay, 2);  // nobody else could ask for its vote
  seen.pods.at(2).labelled_leaving = false;
  expect(seen, Kind::StepDown, 2);
}

TEST(Shrink, WhoStillVotesReturnsToTheServicesWhileOneThatStaysIsDown) {
  Observation seen = wanting(1);
  lead(seen, 1);
  seen.pods.at(2).labelled_leaving = true;
  seen.pods.at(0).ready = false;
  expect(seen, Kind::Stay, 2);
  seen.pods.at(2).labelled_leaving = false;
  expect(seen, Kind::Wait, 2);
  seen.peers.pop_back();  // a removal that got no answer has worked after all
  expect(seen, Kind::Leave, 2);
}

TEST(Shrink, NoVolumeGoesWhileOneThatStaysDoesNotFollow) {
  Observation seen = wanting(1);
  lead(seen, 1);
  seen.pods.at(2).labelled_leaving = true;
  seen.peers.pop_back();
  seen.servers.at(0).following = false;
  expect(seen, Kind::Wait, 2);
}

TEST(Shrink, AVolumeThatWasNeverThisClustersIsLeftAlone) {
  Observation seen = wanting(3);
  ClaimView stranger = seen.claims.at(2);
  stranger.owner_uid = "another";
  seen.claims.emplace(3, stranger);
  expect(seen, Kind::Settled, 0);
  seen.claims.at(3).owner_uid = "u1";
  expect(seen, Kind::RemoveVolume, 3);
}

}  // namespace shrink_test
}  // namespace baokeeper::workload
