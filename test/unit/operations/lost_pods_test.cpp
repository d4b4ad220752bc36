// Which pods of a lost node the operator deletes, and when.
#include "../../../src/operations/job/lost_pods.hpp"

#include "baokeeper/base/duration.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations {
namespace lost_pods_test {

/// When a pod with these containers is deleted, whose node was missed at 08:01:00.
std::string deleted_at(const std::vector<std::string>& containers,
                       bool evicted,
                       NodeEvidence evidence = {.is_confirmed = true}) {
  kube::Object pod = kube::json::parse(R"({
    "metadata": {"creationTimestamp": "2027-01-15T08:00:00Z"},
    "status": {"phase": "Running", "conditions": [
      {"type": "Ready", "status": "False", "lastTransitionTime": "2027-01-15T08:01:00Z"},
      {"type": "ContainersReady", "status": "True"}]}})")
                         .as_object();
  auto& listed = kube::make_at(pod, {"spec"})["containers"].emplace_array();
  for (const std::string& name : containers) {
    listed.emplace_back(kube::Object{{"name", name}});
  }
  if (evicted) {
    kube::make_at(pod, {"metadata"})["deletionTimestamp"] = "2027-01-15T08:01:50Z";
  }
  const auto time = abandoned_at(pod, evidence);
  return time ? format_rfc3339(*time) : "never";
}

TEST(LostPods, GetTimeToReportWhereOnlyKubernetesMissesThem) {
  EXPECT_EQ(deleted_at({"backup"}, false, {}), "2027-01-15T08:03:00Z");
  const auto back = parse_rfc3339("2027-01-15T08:30:00Z").value();
  EXPECT_EQ(deleted_at({"backup"}, false, {.operator_started = back}), "2027-01-15T08:32:00Z");
  EXPECT_EQ(deleted_at({"backup"}, true, {.operator_started = back}), "2027-01-15T08:32:00Z");
}

TEST(LostPods, AreDeletedEvenIfKubernetesEvictsNothing) {
  EXPECT_EQ(deleted_at({"backup"}, false), "2027-01-15T08:01:20Z");
  EXPECT_EQ(deleted_at({"restore"}, false), "2027-01-15T08:01:20Z");
}

TEST(LostPods, GoByForceOnlyWhenTheyCanDoNoHarm) {
  EXPECT_EQ(deleted_at({"a-sidecar", "backup"}, true), "2027-01-15T08:02:20Z");
  EXPECT_EQ(deleted_at({"upgrade-executor"}, true), "2027-01-15T08:03:00Z");
  EXPECT_EQ(deleted_at({"restore"}, true), "never");
}

TEST(LostPods, AreNeverServersOrThoseOfOthers) {
  for (const bool evicted : {false, true}) {
    EXPECT_EQ(deleted_at({"backup", "openbao"}, evicted), "never");
    EXPECT_EQ(deleted_at({"client"}, evicted), "never");
  }
}

}  // namespace lost_pods_test
}  // namespace baokeeper::operations
