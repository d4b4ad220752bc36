// What shows that a pod's node does not respond, and the patch that marks such a pod.
#include "baokeeper/base/lost_pod.hpp"

#include "baokeeper/base/json.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace baokeeper {
namespace lost_pod_test {

boost::json::object pod(const char* ready, const char* containers, const char* reason = "") {
  return boost::json::parse(fmt::format(R"({{"metadata": {{"resourceVersion": "7"}},
      "status": {{"conditions": [{{"type": "Ready", "status": "{}", "reason": "{}"}},
                                 {{"type": "ContainersReady", "status": "{}"}}]}}}})",
                                        ready,
                                        reason,
                                        containers))
      .as_object();
}

TEST(LostPod, OnlyAConditionThatNoKubeletWroteCounts) {
  EXPECT_TRUE(lost_since(pod("False", "True")));
  EXPECT_FALSE(lost_since(pod("True", "True")));
  EXPECT_FALSE(lost_since(pod("False", "False", "ContainersNotReady")));
  EXPECT_FALSE(lost_since(pod("False", "True", "ReadinessGatesNotReady")));
  EXPECT_FALSE(lost_since({}));
}

TEST(LostPod, TheMarkIsForThePodAsItWasRead) {
  const std::chrono::system_clock::time_point now{std::chrono::hours{500000}};
  const boost::json::object patch = mark_as_lost(pod("True", "True"), "c-1", now);
  EXPECT_EQ(lost_since(patch), now);
  EXPECT_FALSE(is_in_services(patch));
  EXPECT_EQ(json_members::text_at(patch, {"metadata", "resourceVersion"}), "7");
}

}  // namespace lost_pod_test
}  // namespace baokeeper
