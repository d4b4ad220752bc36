// What is believed of a server that took a snapshot, by what is seen afterwards.
#include "../../../src/job/restore/restore_effect.hpp"

#include <gtest/gtest.h>

namespace baokeeper::job {
namespace restore_effect_test {

Leader leader(std::string pod, std::string cluster_id = "id") {
  Leader made{.pod = std::move(pod)};
  made.health.cluster_id = std::move(cluster_id);
  return made;
}

Before before(std::string snapshot_cluster_id = "id") {
  return {.target = leader("c-0"), .snapshot_cluster_id = std::move(snapshot_cluster_id)};
}

std::string doubt(const Before& of, const Sight& sight) {
  const auto outcome = doubt_of_effect(of, sight);
  return outcome ? std::string(to_string(outcome->failure)) + " " + outcome->reason : "";
}

TEST(RestoreEffect, ADeadProbeAtTheLeaderOfTheRightClusterIsProof) {
  EXPECT_EQ(doubt(before(), {.leader = leader("c-0"), .probe_alive = false}), "");
  EXPECT_EQ(doubt(before(""), {.leader = leader("c-1"), .probe_alive = false}), "");
  EXPECT_EQ(doubt(before("new"), {.leader = leader("c-0", "new"), .probe_alive = false}), "");
}

TEST(RestoreEffect, ThatTheClusterBecameAnotherIsProofToo) {
  EXPECT_EQ(doubt(before("new"), {.leader = leader("c-0", "new")}), "");
  EXPECT_EQ(doubt(before(), {.leader = leader("c-0")}), "Unverified NoProbe");
  EXPECT_EQ(doubt(before(""), {.leader = leader("c-0", "new")}), "Unverified NoProbe");
}

TEST(RestoreEffect, ALivingProbeIsProofOfTheContrary) {
  EXPECT_EQ(doubt(before(), {.leader = leader("c-0"), .probe_alive = true}),
            "NotRestored DataUnchanged");
  EXPECT_EQ(doubt(before("new"), {.leader = leader("c-0", "new"), .probe_alive = true}),
            "NotRestored DataUnchanged");
}

TEST(RestoreEffect, AnotherClusterThanTheSnapshotsIsADoubt) {
  EXPECT_EQ(doubt(before("new"), {.leader = leader("c-0"), .probe_alive = false}),
            "Unverified ClusterMismatch");
}

TEST(RestoreEffect, WithoutALeaderNothingIsKnown) {
  EXPECT_EQ(doubt(before(), {}), "Unverified NoLeader");
}

// A standby gives the same answer, seals itself, and leaves the data alone.
TEST(RestoreEffect, ATargetThatIsSealedHasNotRestoredIt) {
  EXPECT_EQ(doubt(before(), {.leader = leader("c-1"), .target_sealed = true, .probe_alive = true}),
            "NotRestored TargetWasStandby");
  EXPECT_EQ(doubt(before(), {.leader = leader("c-1"), .target_sealed = true}),
            "NotRestored TargetWasStandby");
  EXPECT_EQ(doubt(before(), {.target_sealed = true}), "Unverified ServersSealed");
}

// As real servers do it: "leadership lost while committing log", after the others have the
// snapshot.
TEST(RestoreEffect, ALeaderThatSealedItselfAfterwardsHasRestoredIt) {
  EXPECT_FALSE(doubt_of_effect(
      before(), {.leader = leader("c-1"), .target_sealed = true, .probe_alive = false}));
}

}  // namespace restore_effect_test
}  // namespace baokeeper::job
