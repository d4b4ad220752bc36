#include "../../../src/workload/raft/decide_members.hpp"
#include "observations.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace members_test {

/// Before anything runs.
Observation unborn() {
  Observation seen = healthy();
  seen.cluster = make_cluster(false);
  seen.stateful_set.reset();
  seen.pods.clear();
  seen.claims.clear();
  return seen;
}

TEST(Members, TheOthersWaitForServerZero) {
  EXPECT_EQ(decide_members(unborn(), {}, 3), "c-0 c-1:later c-2:later");
  EXPECT_EQ(decide_members(unborn(), {}, 1), "c-0");
}

TEST(Members, NobodyIsNewWhereAClusterLivedBefore) {
  Observation seen = unborn();
  seen.lived_before = true;
  EXPECT_EQ(decide_members(seen, {}, 3), "");
}

TEST(Members, TheyAreNamedOnceItsKeysAreKept) {
  Observation seen = healthy();
  seen.named = {"c-0", "c-1:later", "c-2:later"};
  seen.pods.at(1).ready = seen.pods.at(2).ready = false;
  EXPECT_EQ(decide_members(seen, {}, 3), "c-0 c-1 c-2");
}

TEST(Members, AVolumeMadeForThisClusterIsEmptyUntilItsServerIsNamed) {
  Observation seen = healthy();
  seen.cluster = make_cluster(false);
  seen.claims.at(1).owner_uid = seen.cluster.uid;
  seen.claims.at(2).owner_uid = "of another";
  seen.named = {"c-0", "c-1:later"};
  EXPECT_FALSE(may_have_data(seen, 1));
  seen.named = {"c-0", "c-1"};
  EXPECT_TRUE(may_have_data(seen, 1));
  seen.pods.at(1).waits_for_name = true;
  EXPECT_FALSE(may_have_data(seen, 1)) << "the server looked itself";
  EXPECT_TRUE(may_have_data(seen, 2)) << "made for another cluster";
  EXPECT_FALSE(may_have_data(seen, 7));
}

TEST(Members, NobodyIsNamedOnceAllHaveData) {
  Observation seen = healthy();
  seen.named = {"c-0", "c-1", "c-2"};
  EXPECT_EQ(decide_members(seen, {}, 3), "");
  seen.pods.at(2).ready = false;
  EXPECT_EQ(decide_members(seen, {}, 3), "c-0 c-1 c-2") << "one write for all of them";
  seen.now = seen.pods.at(0).created_at + std::chrono::minutes{2};
  EXPECT_EQ(decide_members(seen, {}, 3), "c-2") << "one that never comes does not hold up the rest";
}

TEST(Members, WhoIsNoServerIsNotNamed) {
  Observation seen = healthy();
  seen.named = {"somebody", "c-7"};
  EXPECT_EQ(decide_members(seen, {}, 3), "");
}

TEST(Members, NewServersAreNamedBeforeTheyAreMade) {
  Observation seen = healthy();
  EXPECT_EQ(decide_members(seen, {}, 5), "c-3 c-4");
  seen.stateful_set->replicas = 5;
  seen.named = {"c-3", "c-4"};
  EXPECT_EQ(decide_members(seen, {}, 5), "c-3 c-4") << "they are on their way";
}

TEST(Members, AnAdmittedServerIsNamedUntilItIsReady) {
  Observation seen = healthy();
  seen.pods.at(1).ready = false;
  EXPECT_EQ(decide_members(seen, {"c-1"}, 3), "c-1");
  seen.pods.at(1).ready = true;
  EXPECT_EQ(decide_members(seen, {"c-1"}, 3), "");
}

TEST(Members, ALostStatefulSetMakesNobodyNew) {
  Observation seen = healthy();
  seen.stateful_set.reset();
  EXPECT_EQ(decide_members(seen, {}, 3), "");
}

}  // namespace members_test
}  // namespace baokeeper::workload
