// Which placements of the voters are worth a warning.
#include "../../../../src/operations/warnings/decide_placement.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::operations::warnings::placement_test {

using testing::HasSubstr;
using testing::StartsWith;

/// `places`: a digit for the node of each voter. `zones`: a letter for the zone of each node.
/// `taint`: of the last node.
std::string told(std::string_view places,
                 std::string_view zones,
                 std::string_view taint = {},
                 std::string_view profile = "Development") {
  api::Cluster cluster;
  cluster.key = {"ns", "c"};
  cluster.spec["profile"] = profile;
  std::vector<PlacedVoter> voters;
  for (const char place : places) {
    voters.push_back({"c-" + std::to_string(voters.size()), std::string(1, place)});
  }
  std::vector<kube::Object> nodes;
  for (const char zone : zones) {
    kube::Object node;
    kube::make_at(node, {"metadata"})["name"] = std::to_string(nodes.size());
    kube::make_at(node, {"metadata", "labels"})["topology.kubernetes.io/zone"] =
        std::string(1, zone);
    if (!taint.empty() && nodes.size() + 1 == zones.size()) {
      kube::make_at(node, {"spec"})["taints"].emplace_array().emplace_back(
          kube::Object{{"key", taint}, {"effect", "NoSchedule"}});
    }
    nodes.push_back(lasting_part(node));
  }
  const auto found = decide_placement(cluster, voters, nodes, {});
  return found ? std::string(found->reason) + " " + found->subject + ": " + found->message : "";
}

TEST(WarningsOfPlacement, ANodeCountsIfTheRestIsNoQuorum) {
  EXPECT_EQ(told("012", "aaa"), "");
  EXPECT_THAT(told("110", "aaa"),
              AllOf(StartsWith("MajorityOnOneNode 1"), HasSubstr("replace c c-1 -n ns")));
  EXPECT_EQ(told("00112", "abc"), "");
  EXPECT_THAT(told("0012", "aaa"), HasSubstr("need 4 nodes and can use 3"));
  EXPECT_EQ(told("00", "aaa"), "");
}

TEST(WarningsOfPlacement, AZoneCountsIfTheServersCanUseAnother) {
  EXPECT_THAT(told("012", "aabc"),
              AllOf(StartsWith("MajorityInOneZone a"), Not(HasSubstr("need"))));
  EXPECT_THAT(told("012", "aab"), HasSubstr("need 3 zones and can use 2"));
  EXPECT_EQ(told("012", "aaab", "example.com/gpu"), "");
  EXPECT_THAT(told("012", "aaab", "node.kubernetes.io/unschedulable"),
              StartsWith("MajorityInOneZone a"));
}

TEST(WarningsOfPlacement, TheOnlyNodeCountsOnlyInProduction) {
  EXPECT_EQ(told("000", "a"), "");
  EXPECT_EQ(told("000", "aa", "node-role.kubernetes.io/control-plane"), "");
  EXPECT_THAT(told("000", "aa"), StartsWith("MajorityOnOneNode 0"));
  EXPECT_THAT(told("000", "a", {}, "Hardened"), HasSubstr("need 3 nodes and can use 1"));
}

TEST(WarningsOfPlacement, WithoutNodesThePodsStillTell) {
  EXPECT_THAT(told("001", ""), AllOf(StartsWith("MajorityOnOneNode 0"), Not(HasSubstr("need"))));
  EXPECT_EQ(told("012", ""), "");
}

}  // namespace baokeeper::operations::warnings::placement_test
