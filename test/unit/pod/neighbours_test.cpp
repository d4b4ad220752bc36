// Who takes whom out of the Services, and that nobody takes out the last server.
#include "../../../src/pod/health_request.hpp"
#include "../../../src/pod/serving/decide_neighbours.hpp"

#include <gtest/gtest.h>

namespace baokeeper::pod {
namespace neighbours_test {

using std::chrono::seconds;

Neighbour well(std::string name) { return {.name = std::move(name), .passes = true}; }
Neighbour sick(std::string name) { return {.name = std::move(name)}; }
Neighbour dead(std::string name, Elapsed time = seconds{30}) {
  return {.name = std::move(name), .unreachable = time, .silent = time, .passes = true};
}
Neighbour behind_firewall(std::string name) {
  return {.name = std::move(name), .silent = seconds{30}};
}
Neighbour without_vote(Neighbour other) {
  other.votes = false;
  return other;
}

Neighbourhood leader(std::vector<Neighbour> others) {
  return {"c-0", true, true, std::move(others)};
}
Neighbourhood follower(std::vector<Neighbour> others) {
  return {"c-0", true, false, std::move(others)};
}
bool gives_up_last(const Neighbourhood& site) { return gives_up(site, site.others.back()); }

const Fault kStalledDisk{.answers_reads = true};
const Fault kHungAudit{.answers_reads = false};

TEST(Neighbours, OnlyALeaderWithItsMajorityGivesAServerUp) {
  EXPECT_TRUE(gives_up_last(leader({well("c-1"), dead("c-2")})));
  EXPECT_TRUE(gives_up_last(leader({without_vote(dead("c-read-0"))})));
  EXPECT_FALSE(gives_up_last(leader({well("c-1"), dead("c-2", seconds{2})})));
  EXPECT_FALSE(gives_up_last(leader({well("c-1"), behind_firewall("c-2")})));
  EXPECT_FALSE(gives_up_last(follower({well("c-1"), dead("c-2")})));
  EXPECT_FALSE(gives_up_last(leader({without_vote(well("c-read-0")), dead("c-1"), dead("c-2")})));
}

TEST(Neighbours, AtAStandbyTheMajorityOfItsServersDoes) {
  Neighbourhood site{"c-0", false, false, {without_vote(well("c-1")), without_vote(dead("c-2"))}};
  EXPECT_TRUE(gives_up_last(site));
  site.others.front() = without_vote(dead("c-1"));
  EXPECT_FALSE(gives_up_last(site));
}

TEST(Neighbours, AnAddressIsGivenUpOnlyWhileDnsAnswers) {
  Neighbourhood site = follower({});
  EXPECT_TRUE(keeps_address(site, dead("c-2", std::chrono::hours{1})));
  site.dns_answers = true;
  EXPECT_TRUE(keeps_address(site, dead("c-2", seconds{1})));
  EXPECT_FALSE(keeps_address(site, dead("c-2", seconds{2})));
}

TEST(Neighbours, AServerLeavesOnlyForOneThatDoesBetter) {
  for (const Fault& fault : {kStalledDisk, kHungAudit}) {
    EXPECT_TRUE(leaves_services(follower({sick("c-1"), well("c-2")}), fault));
    EXPECT_FALSE(leaves_services(follower({sick("c-1"), sick("c-2")}), fault));
    EXPECT_FALSE(leaves_services(follower({sick("c-1"), dead("c-2")}), fault));
    EXPECT_FALSE(leaves_services(leader({}), fault));
  }
}

TEST(Neighbours, TheLastServerOfAServiceStaysWhileItAnswersReads) {
  for (const Neighbourhood& site : {leader({well("c-1")}),
                                    follower({without_vote(well("c-read-0"))}),
                                    follower({behind_firewall("c-1")})}) {
    EXPECT_FALSE(leaves_services(site, kStalledDisk));
    EXPECT_TRUE(leaves_services(site, kHungAudit));
  }
}

TEST(Neighbours, AServerThatIsBehindLeavesForALeaderWhoseDatagramsAreBlocked) {
  const Fault behind{.cause = "it applies no writes", .answers_reads = true, .is_behind = true};
  Neighbourhood site = follower({behind_firewall("c-1"), behind_firewall("c-2")});
  EXPECT_FALSE(leaves_services(site, behind));
  site.others.back().leads = true;
  EXPECT_TRUE(leaves_services(site, behind));
  EXPECT_FALSE(leaves_services(site, kStalledDisk));
}

TEST(Neighbours, SilenceIsReportedByTheLeaderOrByWhoeverIsLeftAlone) {
  EXPECT_EQ(silent_neighbours(leader({behind_firewall("c-1"), dead("c-2")})), "c-1 c-2");
  EXPECT_EQ(silent_neighbours(leader({well("c-1"), dead("c-2", seconds{10})})), "");
  EXPECT_EQ(silent_neighbours(follower({well("c-1"), dead("c-2")})), "");
  EXPECT_EQ(silent_neighbours(follower({dead("c-1"), dead("c-2", seconds{5})})), "c-1 c-2");
  Neighbour crashing = dead("c-2");
  crashing.refuses = true;
  EXPECT_EQ(silent_neighbours(leader({well("c-1"), crashing})), "");
}

TEST(Neighbours, APodArrivesInChunks) {
  const std::string head = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
  EXPECT_EQ(body_of(head + "a\r\n{\"kind\":\"P\r\n4\r\nod\"}\r\n0\r\n\r\n")["kind"], "Pod");
  EXPECT_TRUE(body_of(head + "ffff\r\n{\"kind\"").empty());
  EXPECT_TRUE(body_of("HTTP/1.1 200").empty());
}

}  // namespace neighbours_test
}  // namespace baokeeper::pod
