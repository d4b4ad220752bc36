// What the picture of the servers comes to, alike for everybody who decides on it.
#include "baokeeper/servers/judge.hpp"

#include <gtest/gtest.h>

namespace baokeeper::servers {
namespace judge_test {

ServerSet three(const std::string& name) {
  ServerSet set;
  set.name = name;
  for (int ordinal = 0; ordinal < 3; ++ordinal) {
    PodView pod;
    pod.name = set.pod_name(ordinal);
    pod.ready = pod.running = true;
    set.pods.emplace(ordinal, pod);
    ServerView server;
    server.answered = server.initialized = true;
    server.sealed = false;
    server.applied_index = 5000;
    server.commit_after_start = 4000;
    set.servers.emplace(ordinal, server);
  }
  return set;
}

RaftView led_by(const std::string& leader, const std::string& read_from) {
  RaftView raft{read_from, {}};
  for (const char* name : {"c-0", "c-1", "c-2"}) {
    raft.peers.push_back({name, true, name == leader});
  }
  return raft;
}

TEST(Leader, SaysSoItselfAndIsNamedByItsOwnConfiguration) {
  ServerSet set = three("c");
  EXPECT_FALSE(leader_of({&set}, std::nullopt)) << "nobody says so";
  set.servers.at(1).active = true;
  EXPECT_EQ(leader_of({&set}, std::nullopt)->name(), "c-1");
  EXPECT_EQ(leader_of({&set}, led_by("c-1", "c-1"))->ordinal, 1);
  EXPECT_FALSE(leader_of({&set}, led_by("c-0", "c-1"))) << "it names another";
  EXPECT_FALSE(leader_of({&set}, led_by("c-1", "c-0"))) << "another said so";
  EXPECT_EQ(
      leader_trouble({&set}).message,
      "The active server's Raft configuration could not be read, or does not name it leader.");
}

TEST(Leader, IsTakenAtItsWordWhereNobodyMayReadTheConfiguration) {
  ServerSet set = three("c");
  set.stateful_set.emplace().replicas = 3;
  EXPECT_FALSE(as_they_say(set)) << "nobody says so";
  set.servers.at(1).active = true;
  set.servers.at(2).answered = false;
  const auto raft = as_they_say(set);
  ASSERT_TRUE(raft);
  EXPECT_EQ(leader_of({&set}, raft)->name(), "c-1");
  EXPECT_TRUE(raft->peers.at(2).voter) << "one that is silent votes all the same";
  set.servers.at(0).active = true;
  EXPECT_FALSE(as_they_say(set)) << "two say so";
}

TEST(Leader, IsOneOfAllSets) {
  ServerSet blue = three("c");
  ServerSet green = three("c-new");
  green.servers.at(2).active = true;
  EXPECT_EQ(leader_of({&blue, &green}, std::nullopt)->name(), "c-new-2");
  blue.servers.at(0).active = true;
  EXPECT_FALSE(leader_of({&blue, &green}, std::nullopt)) << "two say so";
}

TEST(Server, FollowsOnceItHasWhatWasCommittedSinceItStarted) {
  ServerSet set = three("c");
  ServerView& server = set.servers.at(1);
  EXPECT_FALSE(not_following(set, 1, 5000));
  EXPECT_FALSE(not_following(set, 1, 5000 + kMaxLag));
  EXPECT_TRUE(not_following(set, 1, 5001 + kMaxLag)) << "it is left behind";
  EXPECT_TRUE(not_following(set, 1, 5101, 100)) << "whoever gets a vote has to be closer";
  server.applied_index = 3999;
  EXPECT_TRUE(not_following(set, 1, 3999));
  server.commit_after_start.reset();
  EXPECT_TRUE(not_following(set, 1, 3999)) << "Ready proves nothing";
  EXPECT_TRUE(lacks_commit(set, 1));
}

TEST(Server, IsBrokenOnlyWhereItSaysSo) {
  ServerSet set = three("c");
  PodView& pod = set.pods.at(0);
  pod.ready = pod.running = false;
  EXPECT_FALSE(is_broken(set, 0)) << "it is being made";
  pod.waiting_reason = "Unschedulable";
  EXPECT_FALSE(is_broken(set, 0)) << "a node may come";
  pod.waiting_reason = "CrashLoopBackOff";
  EXPECT_TRUE(is_broken(set, 0));
  set.pods[0].waiting_reason = "CreateContainerError";
  set.pods[0].waiting_message = "error reserving ctr name k8s_openbao_c-0: name is reserved";
  EXPECT_FALSE(is_broken(set, 0)) << "its node is slow, and the kubelet tries again";
  set.pods[0].waiting_message = "executable file `bao` not found in $PATH";
  EXPECT_TRUE(is_broken(set, 0));
  pod.failed = true;
  EXPECT_FALSE(is_broken(set, 0)) << "its node ended it, and another pod takes its place";
}

}  // namespace judge_test
}  // namespace baokeeper::servers
