// The two defaults of a server's pod that give way to a person's own values.
#include "golden/golden.hpp"

#include "baokeeper/resources/accepted.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::resources {
namespace go_memory_test {

using testing::ElementsAre;
using testing::IsEmpty;

Object pod_with(const char* spec) {
  golden::Case example = golden::read_case("test/golden/resources/self_init.yaml");
  const auto more = kube::json::parse(spec);
  for (const auto& member : more.as_object()) {
    example.cluster.spec[member.key()] = member.value();
  }
  return kube::object_at(render_accepted(example.inputs()).pods, {"spec"});
}

std::vector<std::string> limits_with(const char* spec) {
  const Object pod = pod_with(spec);
  std::vector<std::string> values;
  for (const auto& variable : pod.at("containers").at(0).at("env").as_array()) {
    if (variable.at("name") == "GOMEMLIMIT") {
      values.emplace_back(kube::text_at(variable.as_object(), {"value"}));
    }
  }
  return values;
}

TEST(GoMemoryLimit, FollowsTheContainersLimitUnlessSomebodySetsIt) {
  EXPECT_THAT(limits_with(R"({"resources": {"requests": {"memory": "1Gi"}}})"), IsEmpty());
  EXPECT_THAT(limits_with(R"({"resources": {"limits": {"memory": "1Gi"}}})"),
              ElementsAre("819MiB"));
  EXPECT_THAT(limits_with(R"({"resources": {"limits": {"memory": 524288000}}})"),
              ElementsAre("400MiB"));
  EXPECT_THAT(limits_with(R"({"resources": {"limits": {"memory": "1Gi"}},
                              "env": [{"name": "GOMEMLIMIT", "value": "off"}]})"),
              ElementsAre("off"));
}

TEST(FsGroupChangePolicy, IsOnRootMismatchUnlessSomebodySetsIt) {
  const auto policy_with = [](const char* spec) {
    return std::string(kube::text_at(pod_with(spec), {"securityContext", "fsGroupChangePolicy"}));
  };
  EXPECT_EQ(policy_with("{}"), "OnRootMismatch");
  EXPECT_EQ(policy_with(R"({"securityContext": {"fsGroupChangePolicy": "Always"}})"), "Always");
}

}  // namespace go_memory_test
}  // namespace baokeeper::resources
