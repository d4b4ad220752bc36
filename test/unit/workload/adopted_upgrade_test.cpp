#include "../../../src/workload/prepare/decide_adopted_upgrade.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace adopted_upgrade_test {

/// Three servers, those from `partition` up with the new image, and what the Go operator says of
/// it.
Observation left_at(int partition) {
  Observation seen;
  seen.cluster.status =
      kube::json::parse(R"({"upgrade": {"fromVersion": "2.6.2", "targetVersion": "2.7.2",
                                        "currentPartition": 3}})")
          .as_object();
  seen.stateful_set.emplace();
  seen.stateful_set->replicas = 3;
  seen.stateful_set->partition = partition;
  seen.stateful_set->image = "openbao/openbao:2.7.2";
  for (int ordinal = 0; ordinal < 3; ++ordinal) {
    seen.pods[ordinal].image =
        ordinal < partition ? "openbao/openbao:2.6.2" : "docker.io/openbao/openbao:2.7.2";
  }
  return seen;
}

TEST(AdoptedUpgrade, GoesOnFromWhereThePodsAre) {
  const auto upgrade = adopted_upgrade(left_at(2), api::WallTime{});
  ASSERT_TRUE(upgrade);
  EXPECT_EQ(upgrade->from_version, "2.6.2");
  EXPECT_EQ(upgrade->from_image, "openbao/openbao:2.6.2");
  EXPECT_EQ(upgrade->target_image, "openbao/openbao:2.7.2");
  EXPECT_EQ(upgrade->current_partition, 2);
  EXPECT_EQ(upgrade->completed_pods, std::vector<int>{2});
  EXPECT_EQ(upgrade->phase, api::UpgradePhase::Preflight);
  EXPECT_EQ(upgrade->operation_id.size(), 8U);
}

TEST(AdoptedUpgrade, IsNothingWhereNoPodIsLeft) {
  EXPECT_FALSE(adopted_upgrade(left_at(0), api::WallTime{}));
  Observation untouched = left_at(3);
  untouched.stateful_set->image = "openbao/openbao:2.6.2";
  EXPECT_FALSE(adopted_upgrade(untouched, api::WallTime{})) << "the template is the old one still";
  Observation calm = left_at(2);
  calm.cluster.status.erase("upgrade");
  EXPECT_FALSE(adopted_upgrade(calm, api::WallTime{}));
}

}  // namespace adopted_upgrade_test
}  // namespace baokeeper::workload
