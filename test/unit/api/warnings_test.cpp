// The thresholds of warnings, and who holds a token.
#include "baokeeper/api/warnings/warnings.hpp"

#include "golden/golden.hpp"

#include "baokeeper/api/policies.hpp"

#include <gtest/gtest.h>

namespace baokeeper::api {
namespace warnings_test {

WarningSettings settings_of(const char* spec) {
  Cluster cluster;
  cluster.spec = kube::json::parse(spec).as_object();
  return warning_settings(cluster);
}

std::string holder_of(const char* lookup) {
  return token_holder(kube::json::parse(lookup).as_object()).text();
}

TEST(WarningSettings, DefaultsFollowTheVolumeAndTheProbe) {
  EXPECT_EQ(settings_of(R"({"storage": {"size": "1Gi"}})").reclaimable_bytes, 128 << 20);
  EXPECT_EQ(settings_of(R"({"storage": {"size": "10Gi"}})").reclaimable_bytes, 512 << 20);
  EXPECT_EQ(settings_of(R"({"storage": {"size": "1Ti"}})").reclaimable_bytes, 1024 << 20);
  EXPECT_EQ(settings_of("{}").slow_start.count(), 150);
  EXPECT_EQ(settings_of(R"({"probes": {"startup": {"failureThreshold": 240}}})").slow_start.count(),
            600);
}

TEST(WarningSettings, AnIgnoredMountLeavesTheCheckOnForOthers) {
  const auto settings = settings_of(
      R"({"warnings": {"ignore": [{"check": "CRLs", "mount": "/pki"}, {"check": "Space"}]}})");
  EXPECT_FALSE(settings.wants(WarningCheck::CRLs, "pki/"));
  EXPECT_TRUE(settings.wants(WarningCheck::CRLs, "pki-int/"));
  EXPECT_TRUE(settings.wants(WarningCheck::CRLs));
  EXPECT_TRUE(settings.wants(WarningCheck::Issuers, "pki/"));
  EXPECT_FALSE(settings.wants(WarningCheck::Space));
}

TEST(TokenHolder, IsNamedInTheWordsOfEachAuthMethod) {
  EXPECT_EQ(holder_of(R"({"meta": {"role_name": "ci", "other": "hidden"}})"), "role ci");
  EXPECT_EQ(holder_of(R"({"meta": {"username": "al\u001bice"}})"), "user al?ice");
  EXPECT_EQ(
      holder_of(
          R"({"meta": {"role": "web"}, "display_name": "jwt-system:serviceaccount:shop:web"})"),
      "role web, ServiceAccount shop/web");
  EXPECT_EQ(holder_of(R"({"meta": null, "display_name": "token"})"), "");
}

TEST(OperatorPolicy, WithoutTheRightForCrlsIsOneOfAnEarlierRelease) {
  EXPECT_TRUE(is_policy_of_earlier_release(
      golden::read_text("test/golden/operator_policy_without_crls.hcl")));
  EXPECT_FALSE(is_policy_of_earlier_release(operator_policy()));
}

}  // namespace warnings_test
}  // namespace baokeeper::api
