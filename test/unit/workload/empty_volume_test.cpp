#include "../../../src/workload/raft/decide_empty_volume.hpp"
#include "../../../src/workload/raft/decide_quorum.hpp"
#include "observations.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace empty_volume_test {

/// Server 2 lost its volume; Raft still lists it as a voter.
Observation wiped() {
  Observation seen = healthy();
  seen.pods.at(2).waits_for_name = true;
  seen.pods.at(2).ready = false;
  seen.servers.erase(2);
  return seen;
}

EmptyVolume of_last(const Observation& seen) {
  return decide_empty_volume(seen, seen, seen.pods.at(2));
}

/// Whether the gate lets its old peer go, which has to happen first.
bool old_peer_may_go(const Observation& seen) {
  return may(quorum_in(seen), servers::Change::RemovePeer, "c-2").permit.has_value();
}

TEST(EmptyVolume, ItJoinsUnlessItIsAboutToBeRemoved) {
  Observation seen = wiped();
  EXPECT_EQ(of_last(seen), EmptyVolume::Joins);
  seen.cluster.spec["replicas"] = 2;
  EXPECT_EQ(of_last(seen), EmptyVolume::Leaves);
  seen.named = {"c-2"};
  EXPECT_EQ(of_last(seen), EmptyVolume::Nothing) << "it will see its name";
}

TEST(EmptyVolume, OnlyTheLeaderKnowsWhoIsAPeer) {
  Observation seen = wiped();
  EXPECT_TRUE(old_peer_may_go(seen));
  seen.peers.front().leader = false;
  EXPECT_FALSE(old_peer_may_go(seen));
  seen.peers.clear();
  EXPECT_FALSE(old_peer_may_go(seen));
}

TEST(EmptyVolume, NoPeerGoesWithoutAQuorumOfTheOthers) {
  Observation seen = wiped();
  seen.servers.at(1).sealed = true;
  EXPECT_FALSE(old_peer_may_go(seen));
}

TEST(EmptyVolume, AServerWithDataIsLeftAlone) {
  EXPECT_EQ(of_last(healthy()), EmptyVolume::Nothing);
}

TEST(Loss, IsOnlyCertainWhenEveryServerSaysSo) {
  Observation seen = wiped();
  EXPECT_FALSE(is_everything_lost(seen));
  for (auto& [ordinal, pod] : seen.pods) {
    pod.waits_for_name = true;
  }
  EXPECT_TRUE(is_everything_lost(seen));
  Observation one_is_away = seen;
  one_is_away.pods.erase(1);
  EXPECT_FALSE(is_everything_lost(one_is_away)) << "it may have everything";
  Observation one_was_joining = seen;
  one_was_joining.pods.at(2).waits_for_name = false;
  one_was_joining.servers[2] = ServerView{.answered = true};
  EXPECT_FALSE(is_everything_lost(one_was_joining)) << "it may have data";
  one_was_joining.pods.at(2).found_no_data = true;
  EXPECT_TRUE(is_everything_lost(one_was_joining));
  one_was_joining.servers.at(2).initialized = true;
  EXPECT_FALSE(is_everything_lost(one_was_joining)) << "it has joined";
  seen.cluster = make_cluster(false);
  EXPECT_FALSE(is_everything_lost(seen)) << "there was nothing";
  seen.lived_before = true;
  EXPECT_TRUE(is_everything_lost(seen));
}

}  // namespace empty_volume_test
}  // namespace baokeeper::workload
