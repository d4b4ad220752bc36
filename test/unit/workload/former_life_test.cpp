// Whether a new cluster may begin beside volumes of an earlier one.
#include "../../../src/workload/return/former_life.hpp"

#include "observations.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace former_life_test {

using Revisions = std::set<std::string>;

TEST(FormerLife, IsKnownByTheNamesOfItsVolumes) {
  const api::Cluster cluster = make_cluster(false);
  EXPECT_EQ(revisions_with_volumes(cluster, {}), Revisions());
  EXPECT_EQ(
      revisions_with_volumes(
          cluster, {"data-c-0", "data-c-9a193fe604dd8ef0-2", "data-c-b-0", "logs-c-0", "data-c"}),
      (Revisions{"", "9a193fe604dd8ef0"}));
}

TEST(FormerLife, OfTheSameStatefulSetIsGoneOnWith) {
  const api::Cluster cluster = make_cluster(false);
  EXPECT_EQ(obstacle(cluster, {}), "");
  EXPECT_EQ(obstacle(cluster, {""}), "");
}

TEST(FormerLife, OfAnotherIsForAPersonToDecide) {
  const api::Cluster cluster = make_cluster(false);
  EXPECT_EQ(obstacle(cluster, {"9a193fe604dd8ef0"}),
            "An earlier cluster was upgraded blue-green and left volumes "
            "(data-c-9a193fe604dd8ef0-0), and the operator cannot tell which are the newest. "
            "Delete those that you do not need. To go on with data-c-9a193fe604dd8ef0-0: "
            "kubectl -n ns patch openbaocluster c --subresource=status --type=merge -p "
            "'{\"status\":{\"blueGreen\":{\"phase\":\"Idle\",\"blueRevision\":"
            "\"9a193fe604dd8ef0\"}}}'");
  EXPECT_THAT(obstacle(cluster, {"", "9a193fe604dd8ef0"}),
              testing::HasSubstr("(data-c-0 and data-c-9a193fe604dd8ef0-0)"));
}

}  // namespace former_life_test
}  // namespace baokeeper::workload
