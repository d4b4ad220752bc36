// Who is promoted or demoted, and what people are told.
#include "../../../src/workload/raft/decide_votes.hpp"
#include "ways_of.hpp"

#include <gtest/gtest.h>

#include <sstream>

namespace baokeeper::workload {
namespace votes_test {

/// "a-0:vl a-1:b b-0:vd". Servers named a-* should vote and s-* are being removed. v: it votes,
/// b: it is on the list of non-voters, l: it leads, d: it is down, x: it is not in Raft.
std::vector<Vote> votes_of(const std::string& text) {
  std::vector<Vote> votes;
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    const std::string flags = word.substr(word.find(':'));
    const auto has = [&flags](char flag) { return flags.find(flag) != std::string::npos; };
    Vote vote;
    vote.name = word.substr(0, word.find(':'));
    if (word.starts_with("a-")) {
      vote.role = Vote::Role::Voter;
    } else if (word.starts_with("s-")) {
      vote.role = Vote::Role::Either;
    }
    vote.in_raft = !has('x');
    vote.votes = has('v');
    vote.barred = has('b');
    vote.leads = has('l');
    vote.caught_up = !has('d');
    votes.push_back(vote);
  }
  return votes;
}

/// "+a-1 -b-0 " for a promotion and a demotion.
std::string changes(const std::string& text) {
  std::string all;
  const auto votes = votes_of(text);
  servers::Quorum quorum{.votes = servers::Quorum::Votes::Read, .members = {}};
  for (const Vote& vote : votes) {
    quorum.members.push_back({.name = vote.name,
                              .leads = vote.leads,
                              .votes = servers::known(vote.votes),
                              .will_vote = servers::known(!vote.barred),
                              .runs = servers::known(vote.caught_up),
                              .caught_up = servers::known(vote.caught_up)});
  }
  for (const VoteChange& change : decide_votes(votes)) {
    if (change.promote || may_demote(quorum, votes, change.name).permit) {
      all += (change.promote ? "+" : "-") + change.name + " ";
    }
  }
  return all;
}

TEST(Votes, RightOnesAreLeftAlone) {
  const std::string right = "a-0:vl a-1:v a-2:vd b-0:b s-3:v s-4:b";
  EXPECT_EQ(changes(right), "");
  EXPECT_TRUE(describe_votes(votes_of(right), VoteObstacle::None).reason.empty());
}

TEST(Votes, OnlyAServerThatHasCaughtUpIsPromoted) {
  EXPECT_EQ(changes("a-0:vl a-1:b a-2:bd"), "+a-1 ");
  EXPECT_EQ(changes("a-0:vl a-1:v a-2:x"), "");
}

TEST(Votes, AListedServerThatStillVotesKeepsItsVote) {
  EXPECT_EQ(changes("a-0:vlb a-1:v a-2:vbd"), "+a-0 +a-2 ");
}

TEST(Votes, ThoseThatWouldGetAVoteAreListedAtOnce) {
  EXPECT_EQ(changes("a-0:vl b-0: b-1:d"), "-b-0 -b-1 ");
}

TEST(Votes, VotersAreDemotedOneAtATimeAfterThePromotions) {
  EXPECT_EQ(changes("a-0:vl a-1:b b-0:v b-1:v"), "+a-1 ");
  EXPECT_EQ(changes("a-0:vl a-1: b-0:v b-1:v"), "") << "autopilot is about to promote a-1";
  EXPECT_EQ(changes("a-0:vl a-1:v b-0:v b-1:v"), "-b-0 ");
  EXPECT_EQ(changes("a-0:vl a-1:v b-0:vb b-1:v"), "") << "b-0 still votes";
  EXPECT_EQ(changes("a-0:vl a-1:v b-0:b b-1:v"), "-b-1 ");
}

TEST(Votes, AVoterThatIsDownIsDemotedFirst) {
  EXPECT_EQ(changes("a-0:vl b-0:v b-1:vd b-2:v"), "-b-1 ");
}

TEST(Votes, NoVoterIsDemotedThatTheQuorumNeeds) {
  EXPECT_EQ(changes("a-0:vl a-1:vd a-2:vd b-0:v b-1:v b-2:v"), "");
  EXPECT_EQ(changes("a-0:vl a-1:vd b-0:v"), "");
  EXPECT_EQ(changes("a-0:vl a-1:v a-2:vd b-0:v"), "-b-0 ");
}

TEST(Votes, WithoutTheRightAPersonGetsTheCommandsInASafeOrder) {
  const auto votes = votes_of("b-0:v a-0:vl a-1:b");
  const api::Problem refused = describe_votes(votes, VoteObstacle::Forbidden);
  EXPECT_EQ(refused.reason, "VotersMissing");
  EXPECT_TRUE(refused.needs_person);
  EXPECT_EQ(
      ways_of(refused.ways),
      (std::vector<std::string>{
          "RunBao operator raft promote a-1", "RunBao operator raft demote b-0", "CreateLogin"}));
  EXPECT_FALSE(describe_votes(votes, VoteObstacle::None).needs_person);
  EXPECT_EQ(describe_votes(votes_of("a-0:vl b-0:v"), VoteObstacle::None).reason, "UnexpectedVoter");
}

}  // namespace votes_test
}  // namespace baokeeper::workload
