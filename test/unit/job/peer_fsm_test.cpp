// The actions on the Raft configuration as dialogues: what the servers show, and what is done.
#include "../../../src/job/raft/hand_over_fsm.hpp"
#include "../../../src/job/raft/join_fsm.hpp"
#include "../../../src/job/raft/promote_fsm.hpp"
#include "../../../src/job/raft/remove_fsm.hpp"
#include "../../../src/job/raft/repair_fsm.hpp"
#include "../../../src/job/raft/sync_fsm.hpp"
#include "peer_board.hpp"

namespace baokeeper::job {
namespace peer_fsm_test {

using std::chrono::seconds;

const Pods kBlue{"c-0", "c-1", "c-2"};
const Pods kGreen{"g-0", "g-1", "g-2"};
constexpr std::uint64_t kThreshold = 100;

Error refused() { return make_error(ErrorKind::ServerError, "words of the server"); }

struct PeerJoin : testing::Test {
  /// All of Green answers, and none of it joins by itself.
  void alone() {
    EXPECT_EQ(talk.see("c-0* c-1 c-2 | g-0 g-1 g-2"), "Wait NotJoined");
    talk.pass(seconds{3});
  }

  JoinFsm fsm{kGreen, kThreshold};
  Dialogue talk{fsm};
};

TEST_F(PeerJoin, AsksEachOnceAndWaitsUntilAllAreListed) {
  alone();
  EXPECT_EQ(talk.see("c-0* c-1 c-2 | g-0 g-1 g-2"), "Join g-0");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 | g-0 g-1 g-2"), "Join g-1");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- | g-1 g-2"), "Join g-2");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- | g-2"), "Wait NotJoined");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-"), "Finish Succeeded");
}

TEST_F(PeerJoin, OfServersThatJoinedByThemselvesIsNothing) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-!"), "Finish NothingToDo");
}

TEST_F(PeerJoin, AsksAgainAfterALongSilence) {
  alone();
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- | g-2"), "Join g-2");
  talk.pass(seconds{13});
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- | g-2"), "Wait NotJoined");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- | g-2"), "Join g-2");
}

TEST_F(PeerJoin, AsksAgainSoonAfterARefusal) {
  alone();
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- | g-2", refused()), "Join g-2");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- | g-2"), "Wait NotJoined");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- | g-2"), "Join g-2");
}

TEST_F(PeerJoin, GivesEachAMomentToJoinByItself) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 | g-0 g-1 g-2"), "Wait NotJoined");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- | g-1 g-2!"), "Wait NotJoined");
  talk.pass(seconds{3});
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- | g-2"), "Wait NotJoined");  // it has just come up
  talk.pass(seconds{3});
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- | g-2"), "Join g-2");
}

TEST_F(PeerJoin, AsksTheOthersWhileOneIsSilent) {
  alone();
  EXPECT_EQ(talk.see("c-0* c-1 c-2 | g-0! g-1 g-2"), "Join g-1");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-1- | g-0! g-2"), "Join g-2");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-1- g-2- | g-0!"), "Wait NotJoined");
}

TEST_F(PeerJoin, TakesAVoteBack) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1 g-2-"), "Demote g-1");
  EXPECT_EQ(talk.commits, 1U);
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1 g-2-"), "Wait AlreadyVoter");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-"), "Finish Succeeded");
  EXPECT_NE(talk.last.message.find("taken back from server g-1"), std::string::npos);
}

TEST_F(PeerJoin, NeverAtTheCostOfTheQuorum) {
  EXPECT_EQ(talk.see("c-0* c-1! c-2! g-0 g-1 g-2-"), "Wait AlreadyVoter");
}

TEST_F(PeerJoin, NeverOfALeader) {
  EXPECT_EQ(talk.see("c-0 c-1 c-2 g-0 g-1* g-2"), "Finish Failed AlreadyVoter");
  EXPECT_NE(talk.last.message.find("g-1"), std::string::npos);
}

TEST_F(PeerJoin, WaitsForAutopilotsOpinion) {
  const auto look = [&](std::optional<bool> wished) {
    auto survey = board("c-0* c-1 c-2 g-0- g-1- g-2-");
    survey.peers.at(4).wished = wished;
    return text_of(fsm.next(survey));
  };
  EXPECT_EQ(look(std::nullopt), "Wait NotJoined");
  EXPECT_EQ(look(true), "Wait AlreadyVoter");
  EXPECT_EQ(look(false), "Finish NothingToDo");
}

TEST_F(PeerJoin, NamesDataThatKeepsAServerOut) {
  auto survey = board("c-0* c-1 c-2 | g-0 g-1 g-2");
  survey.servers["g-0"].initialized = survey.servers["g-0"].unsealed = true;
  EXPECT_EQ(text_of(fsm.next(survey)), "Finish Failed OldData");
}

TEST_F(PeerJoin, RemovesAnEntryWhoseServerStaysWithoutData) {
  const auto look = [&](seconds at) {
    auto survey = board("c-0* c-1 c-2 g-0- g-1- g-2-", at);
    survey.servers["g-2"].initialized = survey.servers["g-2"].unsealed = false;
    const auto step = fsm.next(survey);
    if (step.kind == PeerStep::Kind::RemovePeer) {
      fsm.answered(step, Done{}, at);
    }
    return text_of(step);
  };
  EXPECT_EQ(look(seconds{1}), "Wait NotJoined");  // one that joins right now looks like this, too
  EXPECT_EQ(look(seconds{15}), "Wait NotJoined");
  EXPECT_EQ(look(seconds{16}), "RemovePeer g-2");
  EXPECT_EQ(look(seconds{17}), "Wait NotJoined");
}

TEST_F(PeerJoin, KnowsNamesByTheWholeOfThem) {
  alone();
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-20- xg-2 | g-2"), "Join g-2");
}

struct PeerSync : testing::Test {
  SyncFsm fsm{kGreen, kThreshold};
  Dialogue talk{fsm};
};

TEST_F(PeerSync, HoldsTwiceAfterACommit) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0-@5 g-1- g-2-"), "Wait NotSynced");
  EXPECT_EQ(talk.commits, 0U);
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-"), "Wait NotSynced");
  EXPECT_EQ(talk.commits, 1U);
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-"), "Finish Succeeded");
}

TEST_F(PeerSync, BeginsAgainWhenOneFallsBehind) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-"), "Wait NotSynced");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1-@800 g-2-"), "Wait NotSynced");
  EXPECT_NE(talk.last.message.find("server g-1 is 201 entries behind"), std::string::npos)
      << talk.last.message;
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-"), "Wait NotSynced");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-"), "Finish Succeeded");
}

TEST_F(PeerSync, IsNotTakenInByAServerThatReceivesNothing) {
  for (int look = 0; look < 5; ++look) {  // near enough, and it stands still
    EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-@990"), "Wait NotSynced");
  }
  EXPECT_NE(talk.last.message.find("server g-2 gets no new data"), std::string::npos);
}

TEST_F(PeerSync, NeverSucceedsWithoutAnIndex) {
  auto survey = board("c-0* c-1 c-2 g-0- g-1- g-2-");
  survey.servers["g-1"].applied_index.reset();
  EXPECT_EQ(text_of(fsm.next(survey)), "Wait NoIndex");
  survey = board("c-0* c-1 c-2 g-0- g-1- g-2-");
  survey.servers["c-0"].applied_index.reset();
  EXPECT_EQ(text_of(fsm.next(survey)), "Wait NoIndex");
  survey = board("c-0* c-1 c-2 g-0- g-1- g-2-");
  survey.servers["g-2"].cluster_id = "another";
  EXPECT_EQ(text_of(fsm.next(survey)), "Wait NoIndex");
}

TEST_F(PeerSync, ComparesTheOthersWhenTheLeaderDoesNotNameItsCluster) {
  auto survey = board("c-0* c-1 c-2 g-0- g-1- g-2-");
  survey.servers["c-0"].changes_seal = true;
  survey.servers["c-0"].cluster_id.clear();
  EXPECT_EQ(survey.lag("g-2"), 0);
  survey.servers["g-2"].cluster_id = "another";
  EXPECT_EQ(text_of(fsm.next(survey)), "Wait NoIndex");
}

TEST_F(PeerSync, WaitsForWhoIsMissingSilentOrSealed) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- | g-2"), "Wait NotJoined");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-!"), "Wait NotSynced");
  auto survey = board("c-0* c-1 c-2 g-0- g-1- g-2-");
  survey.servers["g-0"].unsealed = false;
  EXPECT_EQ(text_of(fsm.next(survey)), "Wait NotSynced");
}

struct PeerPromote : testing::Test {
  PromoteFsm fsm{kGreen, kThreshold};
  Dialogue talk{fsm};
};

TEST_F(PeerPromote, MeasuresSendsAndReadsBack) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-"), "Promote g-0");
  EXPECT_EQ(talk.commits, 1U);
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-"), "Promote g-1");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-"), "Promote g-2");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1 g-2"), "Wait NotTakenUp");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2"), "Finish Succeeded");
}

TEST_F(PeerPromote, ForgivesAnErrorOfWhoCanVote) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2-", refused()), "Promote g-2");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2"), "Finish Succeeded");
}

TEST_F(PeerPromote, AsksAgainWhenNothingComesOfIt) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2-"), "Promote g-2");
  talk.pass(seconds{9});  // an autopilot of ten seconds is within its rights
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2-"), "Wait NotTakenUp");
  talk.pass(seconds{5});
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2-"), "Promote g-2");
}

TEST_F(PeerPromote, OfVotersIsNothingEvenIfOneIsAway) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2!"), "Finish NothingToDo");
}

TEST_F(PeerPromote, WaitsWhileAnyOfThemIsNotReady) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-!"), "Wait NotSynced");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-@3"), "Wait NotSynced");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-@999"), "Wait NotSynced");  // stands still
  EXPECT_EQ(talk.see("c-0* c-1! c-2! g-0- g-1- g-2-"), "Wait QuorumAtRisk");
}

TEST_F(PeerPromote, NeedsThemInTheConfiguration) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- | g-2"), "Finish Failed NotJoined");
}

struct PeerDemote : testing::Test {
  HandOverFsm fsm{kBlue, kGreen, kGreen.size(), kThreshold};
  Dialogue talk{fsm};
};

TEST_F(PeerDemote, StandbysFirstThenTheLeaderThenItsVote) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2"), "Demote c-1");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2"), "Demote c-2");
  EXPECT_EQ(talk.see("c-0* c-1- c-2 g-0 g-1 g-2"), "Wait NotTakenUp");
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "StepDown c-0");
  EXPECT_EQ(talk.see("c-0 c-1- c-2- g-0* g-1 g-2"), "Demote c-0");
  EXPECT_EQ(talk.see("c-0 c-1- c-2- g-0* g-1 g-2"), "Wait NotTakenUp");
  EXPECT_EQ(talk.see("c-0- c-1- c-2- g-0* g-1 g-2"), "Finish Succeeded");
}

TEST_F(PeerDemote, IsNothingWhenTheVotersAreExactlyGreen) {
  EXPECT_EQ(talk.see("c-0- c-1- c-2- g-0* g-1 g-2!"), "Finish NothingToDo");
  EXPECT_EQ(talk.see("g-0* g-1 g-2 | c-0 c-1 c-2"), "Finish NothingToDo");
}

TEST_F(PeerDemote, GoesOnWhereAnotherStopped) {
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "StepDown c-0");
  EXPECT_EQ(talk.see("c-0 c-1- c-2 g-0 g-1* g-2"), "Demote c-0");
  EXPECT_EQ(talk.see("c-0- c-1- c-2 g-0 g-1* g-2"), "Demote c-2");
}

TEST_F(PeerDemote, WaitsUntilAllOfGreenFollowsBeforeBlueLosesAnything) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2!"), "Wait NotSynced");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2@100"), "Wait NotSynced");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2@999"), "Wait NotSynced");
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2!"), "Wait NotSynced");  // nor its leadership
}

TEST_F(PeerDemote, GreenHasToVoteAndNobodyElse) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2-"), "Finish Failed NotVoter");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 | g-2"), "Finish Failed NotVoter");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2 x-0"), "Finish Failed StrangeVoter");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2 x-0-"),
            "Demote c-1");  // one without a vote is welcome
}

TEST_F(PeerDemote, OnceGreenLeadsItsQuorumIsEnough) {
  EXPECT_EQ(talk.see("c-0 c-1- c-2- g-0* g-1 g-2!"),
            "Demote c-0");  // of 4 voters 3 live; then 2 of 3
  EXPECT_EQ(talk.see("c-0! c-1- c-2- g-0* g-1 g-2!"), "Wait NotTakenUp");
}

TEST_F(PeerDemote, NeverBelowAQuorumOfLiveVoters) {
  EXPECT_EQ(talk.see("c-0 c-1- c-2- g-0* g-1! g-2!"), "Wait QuorumAtRisk");
  EXPECT_EQ(talk.see("c-0 c-1 c-2- g-0* g-1! g-2!"), "Wait QuorumAtRisk");
}

TEST_F(PeerDemote, StepsDownOnceAndAgainOnlyAfterTwelveSeconds) {
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "StepDown c-0");
  talk.leading_for = seconds{0};
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "Wait WrongLeader");
  talk.pass(seconds{12});
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "Wait WrongLeader");  // its clock decides, too
  talk.leading_for = seconds{12};
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "StepDown c-0");
  for (int more = 2; more < HandOverFsm::kMostStepDowns; ++more) {
    talk.pass(seconds{12});
    EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "StepDown c-0");
  }
  talk.pass(seconds{12});
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "Finish Failed WrongLeader");
}

TEST_F(PeerDemote, SaysWhatHelpsWhenTheLeaderIgnoresTheStepDown) {
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "StepDown c-0");
  talk.see("c-0* c-1- c-2- g-0 g-1 g-2");
  EXPECT_FALSE(talk.last.message.ends_with("restart it"));
  talk.pass(seconds{5});
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "Wait WrongLeader");
  EXPECT_TRUE(talk.last.message.ends_with("restart it")) << talk.last.message;
}

TEST_F(PeerDemote, ALeaderOfUnknownAgeGetsItsTwelveSeconds) {
  const auto look = [&](seconds at) {
    auto survey = board("c-0* c-1- c-2- g-0 g-1 g-2", at);
    survey.servers["c-0"].leading_for.reset();
    return text_of(fsm.next(survey));
  };
  EXPECT_EQ(look(seconds{1}), "Wait WrongLeader");
  EXPECT_EQ(look(seconds{12}), "Wait WrongLeader");
  EXPECT_EQ(look(seconds{13}), "Commit");
}

TEST_F(PeerDemote, ALostAnswerCountsAsAStepDown) {
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2", make_error(ErrorKind::Unknown, "lost")),
            "StepDown c-0");
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "Wait WrongLeader");
}

TEST_F(PeerDemote, OneThatNeverLeftDoesNot) {
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2", make_error(ErrorKind::Unreachable, "refused")),
            "StepDown c-0");
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "StepDown c-0");
}

TEST(PeerDemoteOfOne, MovesASingleServer) {
  HandOverFsm fsm({"c-0"}, {"g-0"}, 1, kThreshold);
  Dialogue talk(fsm);
  EXPECT_EQ(talk.see("c-0* g-0@999"), "Wait NotSynced");
  EXPECT_EQ(talk.see("c-0* g-0"), "StepDown c-0");
  EXPECT_EQ(talk.see("c-0 g-0*"), "Demote c-0");
  EXPECT_EQ(talk.see("c-0- g-0*"), "Finish Succeeded");
}

struct PeerRemove : testing::Test {
  RemoveFsm fsm{kBlue, kThreshold};
  Dialogue talk{fsm};
};

TEST_F(PeerRemove, OneAfterTheOtherReadingEachBack) {
  EXPECT_EQ(talk.see("c-0- c-1- c-2- g-0* g-1 g-2"), "RemovePeer c-0");
  EXPECT_EQ(talk.see("c-0- c-1- c-2- g-0* g-1 g-2"), "Wait NotTakenUp");
  EXPECT_EQ(talk.see("c-1- c-2- g-0* g-1 g-2 | c-0"), "RemovePeer c-1");
  EXPECT_EQ(talk.see("c-2- g-0* g-1 g-2 | c-0 c-1"), "RemovePeer c-2");
  EXPECT_EQ(talk.see("g-0* g-1 g-2 | c-0 c-1 c-2"), "Finish Succeeded");
  EXPECT_EQ(talk.commits, 0U);
}

TEST_F(PeerRemove, IsNothingWhenNoneIsThere) {
  EXPECT_EQ(talk.see("g-0* g-1 g-2 c-20 xc-1- | c-0! c-1! c-2!"), "Finish NothingToDo");
}

TEST_F(PeerRemove, RefusesTheLeaderBeforeItTouchesAnything) {
  EXPECT_EQ(talk.see("c-0 c-1 c-2* g-0 g-1 g-2"), "Finish Failed IsLeader");
}

TEST_F(PeerRemove, RefusesAVoterThatTheQuorumNeeds) {
  EXPECT_EQ(talk.see("c-0 g-0* g-1! | c-1 c-2"), "Wait QuorumAtRisk");
  talk.pass(seconds{10});
  EXPECT_EQ(talk.see("c-0 g-0* g-1! | c-1 c-2"), "Finish Failed QuorumAtRisk");
}

TEST_F(PeerRemove, RemovesAVoterThatIsNotNeeded) {
  EXPECT_EQ(talk.see("c-0! g-0* g-1 g-2 | c-1 c-2"), "RemovePeer c-0");
  EXPECT_EQ(talk.commits, 1U);
}

struct PeerRepair : testing::Test {
  RepairFsm fsm{kBlue, kGreen, kThreshold, seconds{30}};
  Dialogue talk{fsm};
};

TEST_F(PeerRepair, GivesBlueItsVotesAndTakesThoseOfGreen) {
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "Promote c-1");
  EXPECT_EQ(talk.see("c-0* c-1- c-2- g-0 g-1 g-2"), "Promote c-2");
  EXPECT_EQ(talk.see("c-0* c-1 c-2- g-0 g-1 g-2"), "Wait NotTakenUp");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2"), "Demote g-0");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0 g-1 g-2"), "Demote g-1");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1 g-2"), "Demote g-2");
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-"), "Finish Succeeded");
}

TEST_F(PeerRepair, IsNothingWhenTheVotersAreBlue) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2 g-0- g-1- g-2-!"), "Finish NothingToDo");
  EXPECT_EQ(talk.see("c-0* c-1 c-2! | g-0! g-1! g-2!"), "Finish NothingToDo");
}

TEST_F(PeerRepair, RefusesWithoutAQuorumOfBluePeers) {
  EXPECT_EQ(talk.see("c-0 g-0* g-1 g-2 | c-1 c-2"), "Finish Failed BelowQuorum");
}

TEST_F(PeerRepair, KnowsThatThereIsNoWayBackAfterANewerLeader) {
  EXPECT_EQ(talk.see("c-0 c-1 c-2 g-0* g-1 g-2"), "Finish Failed OneWay");
}

TEST_F(PeerRepair, BringsLeadershipBackWithinAMinorVersion) {
  const auto look = [&](const std::string& text, seconds at) {
    auto survey = board(text, at);
    for (auto& [pod, view] : survey.servers) {
      view.version = "2.7.1";
      view.applied_index = kIndex + static_cast<std::uint64_t>(at.count());
    }
    const auto step = fsm.next(survey);
    if (step.kind == PeerStep::Kind::StepDown || step.kind == PeerStep::Kind::Demote) {
      fsm.answered(step, Done{}, at);
    }
    return text_of(step);
  };
  EXPECT_EQ(look("c-0 c-1 c-2 g-0* g-1- g-2-", seconds{1}), "Commit");
  EXPECT_EQ(look("c-0 c-1 c-2 g-0* g-1- g-2-", seconds{2}), "StepDown g-0");
  EXPECT_EQ(look("c-0* c-1 c-2 g-0 g-1- g-2-", seconds{3}), "Demote g-0");
  EXPECT_EQ(look("c-0* c-1 c-2 g-0- g-1- g-2-", seconds{4}), "Finish Succeeded");
}

TEST_F(PeerRepair, GoesOnWithoutOneThatStaysAway) {
  EXPECT_EQ(talk.see("c-0* c-1 c-2-! g-0 g-1 g-2"), "Wait NotSynced");
  talk.pass(seconds{30});
  EXPECT_EQ(talk.see("c-0* c-1 c-2-! g-0 g-1 g-2"), "Demote g-0");
}

TEST_F(PeerRepair, NeverWithFewerVotersThanAQuorumOfBlue) {
  talk.pass(seconds{60});
  EXPECT_EQ(talk.see("c-0* c-1-! c-2-! g-0 g-1 g-2"), "Wait NotSynced");
  EXPECT_EQ(talk.see("c-0* c-1! c-2! g-0 g-1 g-2"), "Wait QuorumAtRisk");
}

}  // namespace peer_fsm_test
}  // namespace baokeeper::job
