// What is believed of a server's word about who is in Raft and who will vote.
#include "baokeeper/servers/raft.hpp"

#include <gtest/gtest.h>

namespace baokeeper::servers {
namespace raft_view_test {

using Autopilot = Result<bao::AutopilotState>;

bao::RaftConfiguration configuration() {
  return {{{"c-0", "c-0:8201", true, true}, {"c-1", "c-1:8201", false, false}}};
}

Autopilot wants(const std::string& first, const std::string& second) {
  bao::AutopilotState state;
  state.servers = {{"c-0", true, "leader", first, 10}, {"c-1", true, "non-voter", second, 10}};
  return state;
}

std::optional<bool> wish_of_second(const Autopilot& autopilot) {
  const auto raft = raft_view("c-0", configuration(), autopilot);
  EXPECT_TRUE(raft);
  return raft ? raft->peers.at(1).wished : std::nullopt;
}

TEST(RaftOfALeader, IsItsOwnWordAboutItself) {
  const auto raft = raft_view("c-0", configuration(), wants("voter", "non-voter"));
  ASSERT_TRUE(raft);
  EXPECT_EQ(raft->read_from, "c-0");
  ASSERT_EQ(raft->peers.size(), 2U);
  EXPECT_TRUE(raft->peers[0].leader && raft->peers[0].voter && raft->peers[0].wished == true);
  EXPECT_TRUE(!raft->peers[1].leader && !raft->peers[1].voter && raft->peers[1].wished == false);
}

TEST(RaftOfALeader, IsNoneWhereItNamesAnotherOrNobodyOrTwo) {
  EXPECT_FALSE(raft_view("c-1", configuration(), Error{}));
  EXPECT_FALSE(raft_view("c", configuration(), Error{})) << "names are compared as a whole";
  EXPECT_FALSE(raft_view("c-0", {}, Error{}));
  auto changed = configuration();
  changed.servers[0].leader = false;
  EXPECT_FALSE(raft_view("c-0", changed, Error{}));
  changed.servers[0].leader = changed.servers[1].leader = true;
  EXPECT_FALSE(raft_view("c-0", changed, Error{}));
}

TEST(RaftOfALeader, TellsWhatAutopilotWillMakeOfIt) {
  EXPECT_EQ(wish_of_second(wants("voter", "voter")), true) << "promoted, and not taken up yet";
  EXPECT_EQ(wish_of_second(wants("voter", "read-replica")), std::nullopt);
  EXPECT_EQ(wish_of_second(wants("voter", "")), std::nullopt);
  EXPECT_EQ(wish_of_second(bao::AutopilotState{}), std::nullopt) << "it does not know the server";
}

TEST(RaftOfALeader, IsAsItIsWhereAutopilotIsOff) {
  const auto failed = [](ErrorKind kind) { return Autopilot(make_error(kind, "words")); };
  EXPECT_EQ(wish_of_second(failed(ErrorKind::NotFound)), false);
  EXPECT_EQ(wish_of_second(failed(ErrorKind::Timeout)), std::nullopt);
  EXPECT_EQ(wish_of_second(failed(ErrorKind::Forbidden)), std::nullopt);
}

}  // namespace raft_view_test
}  // namespace baokeeper::servers
