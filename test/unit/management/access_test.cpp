// What a tenant's OpenBaoAccess becomes, without the CRD's validation in front of it.
#include "../../../src/management/access/decide_access.hpp"

#include "baokeeper/kube/store.hpp"
#include "baokeeper/resources/management.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::management {
namespace access_test {

using testing::HasSubstr;
using testing::Not;

kube::Object parsed(std::string_view text) { return kube::parse_or_null(text).as_object(); }

kube::Object access_to(std::string_view path,
                       std::string_view ns = "shop",
                       std::string_view name = "a") {
  kube::Object access = parsed(R"({"spec": {"cluster": {"name": "c"}, "serviceAccount": "shop"}})");
  kube::make_at(access, {"metadata"}) = {{"namespace", ns}, {"name", name}};
  kube::make_at(access, {"spec"})["read"].emplace_array().emplace_back(path);
  return access;
}

/// The policy, or the reason why there is none.
std::string policy_of(const kube::Object& access, std::string prefix = "secret/{namespace}/") {
  const Mounts mounts(
      parsed(
          R"({"secret/": {"type": "kv", "options": {"version": "2"}}, "teams/old/": {"type": "kv"},
                                 "sys/": {"type": "system"}, "openbao-operator-records/": {"type": "kv"}})"),
      parsed(R"({"token/": {"type": "token"}})"));
  const auto decided = decide_grant(access, {.prefix = std::move(prefix)}, mounts);
  const auto* grant = std::get_if<Grant>(&decided);
  return grant != nullptr ? grant->policy : std::string(std::get<Outcome>(decided).reason);
}

TEST(Access, NoPathLeadsOutOfThePrefix) {
  for (const auto* path : {"",
                           "/",
                           "/db",
                           "db/",
                           "..",
                           "../blog",
                           "a/../../blog",
                           "..*",
                           "./db",
                           "a//b",
                           "*/db",
                           "+/db",
                           "a**",
                           "%2e%2e/x",
                           "a\"",
                           "a\\",
                           "a\nb",
                           "{{identity.entity.id}}",
                           "${x}",
                           "a b",
                           "secret/blog/db"}) {
    EXPECT_EQ(policy_of(access_to(path)), "AccessInvalid") << path;
  }
  EXPECT_THAT(policy_of(access_to("*")),
              HasSubstr(R"(path "secret/data/shop/*" { capabilities = ["read"] })"));
  EXPECT_THAT(policy_of(access_to(".env")), HasSubstr("secret/data/shop/.env"));
}

TEST(Access, NoNamespaceNameLeadsIntoAnothersFolder) {
  EXPECT_EQ(policy_of(access_to("*", "sys"), "{namespace}/"), "MountMissing");
  EXPECT_EQ(policy_of(access_to("*", "auth"), "{namespace}/token/"), "MountMissing");
  EXPECT_EQ(policy_of(access_to("*", "openbao-operator-records"), "{namespace}/"), "MountMissing");
  // After an upgrade of the mount to version 2, this folder would hold all others.
  EXPECT_EQ(policy_of(access_to("*", "data"), "teams/old/{namespace}/"), "AccessInvalid");
  EXPECT_THAT(policy_of(access_to("*"), "teams/old/{namespace}/"),
              HasSubstr("\"teams/old/shop/*\""));
  for (const auto* prefix :
       {"secret/", "secret/{namespace}", "secret/*/{namespace}/", "secret/{namespace}/../"}) {
    EXPECT_EQ(policy_of(access_to("*"), prefix), "AccessInvalid") << prefix;
  }
}

TEST(Access, TwoAccessesNeverShareAName) {
  const kube::Object first = access_to("db", "a-b", "c.d");
  const kube::Object second = access_to("db", "a", "b-c.d");
  EXPECT_NE(access_policy(first), access_policy(second));
  for (const auto& access : {first, second}) {
    EXPECT_EQ(access_of_policy(access_policy(access)), kube::key_of(access));
    EXPECT_EQ(access_of_role(api::access_role(kube::key_of(access))), kube::key_of(access));
  }
  EXPECT_FALSE(access_of_policy("admin.of.all"));
}

TEST(ManagementStore, AConfigurationBelongsToItsOwnNamespace) {
  const auto object = parsed(
      R"({"metadata": {"namespace": "shop", "name": "a"}, "spec": {"cluster": "c", "namespace": "vault"}})");
  EXPECT_EQ(kube::cluster_of(kube::kOpenBaoConfigurations, object), (ClusterKey{"shop", "c"}));
}

TEST(ManagementLogin, IsNotAmongWhatTheOtherLoginRebinds) {
  api::Cluster cluster;
  cluster.key = {"ns", "c"};
  const resources::Inputs inputs{.cluster = cluster, .release = {.version = "2.7.2"}};
  EXPECT_TRUE(resources::management_login_requests(inputs).empty());
  cluster.spec = parsed(R"({"management": {"enabled": true}})");
  for (const auto& request : resources::rebinding_requests(inputs)) {
    EXPECT_THAT(request.path, Not(HasSubstr("configuration")));
  }
  const auto requests = resources::management_login_requests(inputs);
  ASSERT_FALSE(requests.empty());
  for (const auto& request : requests) {
    EXPECT_TRUE(api::reserved_for_operator(request.path)) << request.path;
    EXPECT_THAT(request.path, Not(HasSubstr("auth/jwt-operator/")));
  }
}

}  // namespace access_test
}  // namespace baokeeper::management
