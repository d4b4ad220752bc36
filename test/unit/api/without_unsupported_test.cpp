#include "baokeeper/api/supported.hpp"

#include <gtest/gtest.h>

namespace baokeeper::api {
namespace without_unsupported_test {

Cluster cluster(const char* more) {
  auto object = kube::json::parse(R"({"metadata": {"name": "c", "namespace": "ns"}, "spec":
    {"version": "2.6.2", "profile": "Development", "replicas": 3, "storage": {"size": "1Gi"},
     "tls": {"enabled": true}}})")
                    .as_object();
  const auto added = kube::json::parse(more);
  for (const auto& member : added.as_object()) {
    object["spec"].as_object()[member.key()] = member.value();
  }
  return parse_cluster(std::move(object)).value();
}

TEST(WithoutUnsupported, KeepsTheRestOfTheSpec) {
  const auto asked =
      cluster(R"({"resources": {"claims": [{"name": "a"}]}, "selfInit": {"enabled": true,
    "requests": [{"name": "a", "operation": "update", "path": "sys/auth/userpass",
                  "headers": {"X-A": ["b"]}, "authMethod": {"type": "userpass"}}]}})");
  auto problems = validate(asked);
  ASSERT_EQ(problems.size(), 1U);
  problems.push_back({"spec.selfInit.requests[0].headers", kFieldNotSupported, ""});
  const auto rest = without_unsupported(asked, problems);
  ASSERT_TRUE(rest);
  EXPECT_FALSE(kube::object_at(*rest, {"resources"}).contains("claims"));
  const auto& request = kube::array_at(*rest, {"selfInit", "requests"}).at(0).as_object();
  EXPECT_FALSE(request.contains("headers"));
  EXPECT_TRUE(request.contains("authMethod"));
  EXPECT_EQ(kube::number_at(*rest, {"replicas"}), 3);
}

TEST(WithoutUnsupported, IsNothingWhereServersWouldGetOtherCertificates) {
  const auto asked = cluster("{}");
  const Reason reason(kFieldNotSupported);
  EXPECT_TRUE(without_unsupported(asked, {{"spec.resources.claims", reason, ""}}));
  EXPECT_FALSE(without_unsupported(asked, {{"spec.tls.mode", reason, ""}}));
  EXPECT_FALSE(without_unsupported(asked, {{"spec.unseal.type", reason, ""}}));
}

TEST(WithoutUnsupported, IsNothingWhereAFieldIsWrong) {
  const auto asked =
      cluster(R"({"resources": {"claims": [{"name": "a"}]}, "storage": {"size": "much"}})");
  EXPECT_FALSE(without_unsupported(asked, validate(asked)));
}

}  // namespace without_unsupported_test
}  // namespace baokeeper::api
