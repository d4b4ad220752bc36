#include "../../../src/workload/login/decide_trust.hpp"
#include "ways_of.hpp"

#include "baokeeper/api/login/audience.hpp"
#include "baokeeper/api/restore_from/recovery_login.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::workload::login_trust_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

api::Cluster west(std::string_view spec = "{}", std::string_view status = "{}") {
  api::Cluster cluster;
  cluster.key = {"ns", "west"};
  cluster.spec = kube::parse_or_null(spec).as_object();
  cluster.status = kube::parse_or_null(status).as_object();
  return cluster;
}

std::string pem(const std::string& body) {
  return "-----BEGIN PUBLIC KEY-----\n" + body + "\n-----END PUBLIC KEY-----\n";
}

std::vector<Stranger> strangers(const MountTrust& mount, const api::Cluster& cluster = west()) {
  return find_strangers(cluster, {"jwt-operator", "here", {pem("A")}, pem("R")}, {mount});
}

TEST(LoginTrust, OwnKeysAndTheRecoveryKeyAreNoStrangers) {
  const std::string labelled = api::labelled_key({"id", "salt", "i", "s", "a"}, pem("R"));
  EXPECT_THAT(strangers({"jwt-operator", "here", {" " + pem("A") + "\n", labelled}}), IsEmpty());
  EXPECT_THAT(strangers({"jwt-operator-discovery"}), IsEmpty());
}

TEST(LoginTrust, ALabelMakesNoKeyOurs) {
  const std::string labelled = api::labelled_key({"id", "salt", "i", "s", "a"}, pem("X"));
  const auto found = strangers({"jwt-operator", "here", {pem("A"), labelled}});
  ASSERT_EQ(found.size(), 1U);
  EXPECT_THAT(found[0].message, HasSubstr("trusts 1 signing key"));
  EXPECT_EQ(found[0].way_out.action, api::Remedy::CreateLogin);
}

TEST(LoginTrust, TheRecoveryKeyBelongsToOneMount) {
  EXPECT_EQ(strangers({"jwt-operator-configuration", "here", {pem("A"), pem("R")}}).size(), 1U);
}

TEST(LoginTrust, KeysFromAUrlAreAStrangers) {
  for (const auto* field : {"jwks_url", "oidc_discovery_url"}) {
    const kube::Object config{{field, "https://elsewhere.example"}};
    EXPECT_EQ(strangers(parse_mount_trust("jwt-operator", config)).size(), 1U) << field;
  }
}

TEST(LoginTrust, OnlyAMountThatNothingNeedsIsToBeDisabled) {
  const MountTrust lost{"jwt-operator-configuration", "lost", {pem("X")}};
  EXPECT_EQ(ways_of({strangers(lost).at(0).way_out}).at(0),
            "RunBao auth disable jwt-operator-configuration");
  const auto managed = strangers(lost, west(R"({"management": {"enabled": true}})"));
  EXPECT_EQ(managed.at(0).way_out.action, api::Remedy::CreateLogin);
  EXPECT_TRUE(managed.at(0).is_managed);
}

TEST(LoginTrust, TheMountOfApplicationsCountsOnlyWithAnotherIssuer) {
  EXPECT_THAT(strangers({"jwt-apps", "here", {pem("OLD")}}), IsEmpty());
  EXPECT_EQ(strangers({"jwt-apps", "lost", {pem("OLD")}}).size(), 1U);
}

TEST(LoginTrust, ThePeersMountsAreLeftToThePeer) {
  const api::Cluster paired = west(R"({"standby": {"peer": {"name": "east"}}})");
  std::vector<std::string> mounts{
      "jwt", "jwt-operator", "jwt-operator-configuration", "jwt-site-$(x)", "jwt-site-west"};
  EXPECT_THAT(mounts_to_compare(paired, "jwt-site-west", mounts), ElementsAre("jwt-site-west"));
  // East was lost and has come back as a standby, so nobody has the first mount.
  mounts.emplace_back("jwt-site-east");
  EXPECT_THAT(mounts_to_compare(paired, "jwt-site-west", mounts),
              ElementsAre("jwt-operator", "jwt-operator-configuration", "jwt-site-west"));
}

TEST(LoginAudience, NoneOfAnotherNamespaceIsEverSent) {
  const auto related = [](std::string_view ns) {
    const std::string other(ns);
    return api::related_audiences(
        west(R"({"standby": {"peer": {"name": "a", "namespace": ")" + other + R"("}}})",
             R"({"workload": {"loginAudience": "urn:baokeeper:operator:)" + other +
                 R"(:b", "restoreFrom": {"former": ")" + other + R"(/c"}}})"));
  };
  EXPECT_THAT(related("ns2"), ElementsAre("urn:baokeeper:operator:ns:west"));
  EXPECT_EQ(related("ns").size(), 4U);
}

TEST(LoginAudience, AClusterWhoseJobsAreAdmittedMayOperateTheData) {
  const api::Cluster cluster = west(R"({"selfInit": {"oidc": {"additionalSubjects": {"restore":
      ["system:serviceaccount:dr:vault-restore-serviceaccount", "system:serviceaccount:a:b"]}}}})");
  EXPECT_THAT(api::role_audiences(cluster, "shared"),
              ElementsAre("urn:baokeeper:operator:ns:west", "urn:baokeeper:operator:dr:vault"));
}

}  // namespace baokeeper::workload::login_trust_test
