// The gate, for every cluster of up to five members. It is compared with a plain count over every
// configuration that autopilot can make of the votes.
#include "baokeeper/servers/quorum.hpp"

#include <gtest/gtest.h>

#include <sstream>

namespace baokeeper::servers {
namespace quorum_test {

using enum Known;

/// One word a member, named 0, 1 and so on; 0 leads. The first letter is its vote now and the
/// second its next (y, n, ?). Then: + it follows, ? it is silent, - it is down, b it is behind,
/// e it is about to end, 0 its pod found no data, f its volume is full, d its node is dead,
/// x it is about to lose its volume.
Quorum quorum(const std::string& text) {
  const auto fact = [](char letter) { return letter == 'y' ? Yes : letter == 'n' ? No : Unknown; };
  Quorum made{.votes = Quorum::Votes::Read, .members = {}, .wanted = 3, .serves = Yes};
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    const auto has = [&word](char flag) { return word.find(flag, 2) != std::string::npos; };
    made.members.push_back({.name = std::to_string(made.members.size()),
                            .leads = made.members.empty(),
                            .listed = Yes,
                            .votes = fact(word[0]),
                            .will_vote = fact(word[1]),
                            .runs = has('?') ? Unknown : known(!has('-')),
                            .node_lives = known(!has('d')),
                            .stays = !has('e'),
                            .caught_up = has('?') || has('-') ? Unknown : known(!has('b')),
                            .can_append = known(!has('f')),
                            .has_data = has('0') ? No : Unknown,
                            .keeps_volume = !has('x')});
  }
  return made;
}

bool permits(const std::string& text, Change change, const char* server = "1") {
  return may(quorum(text), change, server).permit.has_value();
}

/// Whether those that follow are a majority, whichever votes have changed so far.
bool always_has_majority(const std::vector<RaftMember>& members) {
  for (unsigned voting = 0; voting < 1U << members.size(); ++voting) {
    bool possible = true;
    int voters = 0;
    int following = 0;
    for (std::size_t index = 0; index < members.size(); ++index) {
      const RaftMember& one = members[index];
      const bool votes = (voting >> index & 1U) != 0;
      possible = possible && (one.votes != known(!votes) || one.will_vote != known(!votes));
      voters += votes ? 1 : 0;
      following += votes && one.caught_up == Yes ? 1 : 0;
    }
    if (possible && 2 * following <= voters) {
      return false;
    }
  }
  return true;
}

/// What should be said of a change to member 1, or to the leader.
bool is_harmless(std::vector<RaftMember> members, Change change, std::size_t index) {
  RaftMember& target = members[index];
  const bool loses_vote = change == Change::Demote || change == Change::RemovePeer;
  if (change != Change::Restart && target.leads) {
    return false;
  }
  if ((target.votes == No && (loses_vote || target.will_vote == No)) ||
      (change == Change::Restart && target.runs == No)) {
    return true;
  }
  target.caught_up = No;
  if (loses_vote) {
    target.votes = target.will_vote = No;
  }
  return always_has_majority(members);
}

/// `members`, and each cluster of up to five that begins with them. The order of those after the
/// first two makes no difference, so only one order is tried.
int compare_all(Quorum& cluster, const std::vector<RaftMember>& kinds, std::size_t first_kind) {
  auto& members = cluster.members;
  int compared = 1;
  for (std::size_t index = 0; index < std::min<std::size_t>(members.size(), 2); ++index) {
    for (const Change change : {Change::Restart, Change::RemovePeer, Change::EmptyVolume}) {
      if (may(cluster, change, members[index].name).permit.has_value() !=
          is_harmless(members, change, index)) {
        std::ostringstream text;
        for (const RaftMember& one : members) {
          text << "?ny"[static_cast<int>(one.votes)] << "?ny"[static_cast<int>(one.will_vote)]
               << "?-+"[static_cast<int>(one.runs)] << ' ';
        }
        ADD_FAILURE() << "change " << static_cast<int>(change) << " of " << index << " in "
                      << text.str();
      }
    }
  }
  for (std::size_t kind = first_kind;
       members.size() < 5 && kind < kinds.size() && !testing::Test::HasFailure();
       ++kind) {
    members.push_back(kinds[kind]);
    members.back().name = std::to_string(members.size() - 1);
    members.back().leads = false;
    compared += compare_all(cluster, kinds, members.size() == 2 ? 0 : kind);
    members.pop_back();
  }
  return compared;
}

TEST(Gate, PermitsExactlyWhatLeavesAMajorityInEveryOrderOfVotes) {
  std::string kinds;
  for (const char* votes : {"yy", "yn", "y?", "ny", "nn", "n?"}) {
    for (const char* life : {"+0 ", "?0 ", "-0 "}) {
      kinds += std::string(votes) + life;
    }
  }
  for (const char* leader : {"yy+", "yn+"}) {
    Quorum cluster = quorum(leader);
    EXPECT_EQ(compare_all(cluster, quorum(kinds).members, 0), 1 + 18 * 1330);
  }
}

TEST(Gate, CountsNobodyWhoIsBehindOrAboutToEnd) {
  EXPECT_TRUE(permits("yy+ yy+ yy+", Change::Restart));
  EXPECT_FALSE(permits("yy+ yy+ yyb", Change::Restart));
  EXPECT_FALSE(permits("yy+ yy+ yye", Change::Restart));
  EXPECT_FALSE(permits("yy+ yy+ yyb", Change::Demote));
  EXPECT_TRUE(permits("yy+ yyb yy+", Change::Demote));
  EXPECT_TRUE(permits("yy+ yy+ yy+ yy+ yye", Change::Restart));
}

TEST(Gate, NamesWhatItWaitsFor) {
  const auto words = [](const std::string& text) {
    const Verdict verdict = may(quorum(text), Change::Restart, "1");
    return std::string(verdict.reason.text()) + ": " + verdict.message;
  };
  EXPECT_EQ(words("yy+ yy+ yy-"), "NotFollowing: The quorum needs 1 while 2 is down.");
  EXPECT_EQ(words("yy+ yy+ yy?d"),
            "NotFollowing: The quorum needs 1 while 2 is on a node that does not respond.");
  EXPECT_EQ(words("yy+ yy+ nn+"),
            "VotersMissing: The quorum needs 1 while 2 has no vote, or may lose it.");
}

TEST(Gate, RestartsAServerThatIsDownAnywayButNoneThatCouldNotUnsealAgain) {
  Quorum cluster = quorum("yy+ yy+ yy+ yy- yy+");
  cluster.members[1].can_unseal = cluster.members[3].can_unseal = No;
  EXPECT_EQ(may(cluster, Change::Restart, "1", {Ground::OtherData}).reason, "SealNotAnswering");
  EXPECT_TRUE(may(cluster, Change::Restart, "3").permit);
}

TEST(Gate, DeletesTheVolumeOfAVoterOnlyOnTheWordOfItsOwnPod) {
  EXPECT_TRUE(permits("yy+ yy-0 yy+", Change::EmptyVolume));
  EXPECT_FALSE(permits("yy+ yy- yy+", Change::EmptyVolume));
  EXPECT_FALSE(permits("yy+ yy? yy+", Change::EmptyVolume));
  EXPECT_FALSE(permits("yy+ yy-0 yy?", Change::EmptyVolume)) << "silence is no evidence";
}

TEST(Gate, GivesUpNoCopyWhileTheOthersAreAboutToLoseTheirs) {
  EXPECT_FALSE(permits("yy+x yy+ yy+", Change::RemovePeer));
  EXPECT_FALSE(permits("yy+x", Change::Retire, "another"));
  EXPECT_TRUE(permits("yy+x yy+ yy+ yy+", Change::RemovePeer));
  EXPECT_TRUE(permits("yy+ yy+x yy+", Change::RemovePeer));
  EXPECT_TRUE(permits("yy+x yy-0 yy+x", Change::RemovePeer)) << "the repair that gives it a copy";
}

TEST(Gate, GrantsNoOutageThatADeletedVolumeWouldMakeLast) {
  const auto restarts = [](const std::string& text) {
    Quorum cluster = quorum(text);
    cluster.wanted = static_cast<int>(cluster.members.size());
    const Outages any{Ground::TooFewServers, Ground::NoService, Ground::OtherData};
    return may(cluster, Change::Restart, "1", any).permit.has_value();
  };
  EXPECT_FALSE(restarts("yy+ yy+x"));
  EXPECT_FALSE(restarts("yy+ yy-x"));
  EXPECT_FALSE(restarts("yy+ yy+x yy-0"));
  EXPECT_TRUE(restarts("yy+x yy+"));
  EXPECT_TRUE(restarts("yy+ yy+x yy-"));
  EXPECT_TRUE(restarts("yy+x yy+x yy+")) << "it gets the data back from the other two";
  EXPECT_FALSE(restarts("yy+x yy+x yy+x")) << "no copy would last";
  EXPECT_FALSE(restarts("yy+x yy?x yy+x"));
}

TEST(Gate, SaysWhetherSomeServersCouldStandAlone) {
  const std::vector<std::string> green{"1", "2", "3"};
  EXPECT_TRUE(could_stand_alone(quorum("yy+ nn+ nn+ nn-"), green));
  EXPECT_FALSE(could_stand_alone(quorum("yy+ yy+ yy? yyb"), green));
  Quorum cluster = quorum("yy+ nn+ nn+");
  EXPECT_TRUE(could_stand_alone(cluster, green));
  cluster.members[2].listed = No;
  EXPECT_FALSE(could_stand_alone(cluster, green));
}

TEST(Gate, RetiresOnlyAServerThatTheLeaderDoesNotList) {
  EXPECT_FALSE(permits("yy+ nn+ yy+", Change::Retire));
  EXPECT_TRUE(permits("yy+ yy+ yy+", Change::Retire, "another"));
  EXPECT_FALSE(may(Quorum(), Change::Retire, "another").permit);
}

TEST(Gate, LetsALeaderStepDownOnlyForASuccessor) {
  EXPECT_TRUE(permits("yy+ yy+ yy-", Change::StepDown, "0"));
  EXPECT_FALSE(permits("yy+ yy+ yy+", Change::StepDown, "1"));
  for (const char* others : {"nn+ nn+", "yn+ nn+", "yyb yy-", "yy+f yy+f", "yy+d yy+f"}) {
    EXPECT_FALSE(permits(std::string("yy+ ") + others, Change::StepDown, "0")) << others;
  }
  EXPECT_FALSE(permits("yy+f yy+ yy-", Change::StepDown, "0")) << "it could not follow";
}

TEST(Gate, WithoutTheVotesPermitsOnlyWhatCannotHurt) {
  Quorum cluster = quorum("yy+ yy+ yy+ yy+ yy+");
  cluster.votes = Quorum::Votes::Unread;
  for (const Change change : {Change::Restart, Change::RemovePeer, Change::EmptyVolume}) {
    EXPECT_EQ(may(cluster, change, "1").reason, "LeaderUnknown");
  }
  cluster.votes = Quorum::Votes::Assumed;
  EXPECT_TRUE(may(cluster, Change::Restart, "1").permit);
  EXPECT_FALSE(may(cluster, Change::Demote, "1").permit);
  cluster.members[2].caught_up = Unknown;
  EXPECT_FALSE(may(cluster, Change::Restart, "1").permit) << "all others have to be there";
}

TEST(Gate, GrantsAnOutageOnlyWhereItIsAcceptedAndDue) {
  const Outages accepted{Ground::TooFewServers, Ground::NoService};
  Quorum two = quorum("yy+ yy+");
  EXPECT_FALSE(may(two, Change::Restart, "1", accepted).permit) << "spec asks for three";
  two.wanted = 2;
  EXPECT_FALSE(may(two, Change::Restart, "1").permit);
  const auto permit = may(two, Change::Restart, "1", accepted).permit;
  EXPECT_EQ(permit ? permit->outage() : "",
            "1 restarts without a quorum, because one or two servers have no quorum while one "
            "restarts.");

  Quorum broken = quorum("yy? yy+ yy-");
  broken.serves = Unknown;
  EXPECT_FALSE(may(broken, Change::Restart, "1", accepted).permit);
  broken.serves = No;
  EXPECT_TRUE(may(broken, Change::Restart, "1", accepted).permit);
  const auto safe = may(quorum("yy+ yy+ yy+"), Change::Restart, "1", accepted).permit;
  EXPECT_TRUE(safe && safe->outage().empty());
}

}  // namespace quorum_test
}  // namespace baokeeper::servers
