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
  kube::make_at(access, {"metadata"}) = {{"namespace", ns}, {"name", name}, {"uid", "first"}};
  kube::make_at(access, {"spec"})["read"].emplace_array().emplace_back(path);
  return access;
}

/// The policy, or the reason why there is none.
std::string policy_of(const kube::Object& access,
                      std::string prefix = "secret/{namespace}/",
                      std::string_view own_former = {}) {
  const Mounts mounts(
      parsed(
          R"({"secret/": {"type": "kv", "options": {"version": "2"}}, "teams/old/": {"type": "kv"},
                                 "sys/": {"type": "system"}, "openbao-operator-records/": {"type": "kv"}})"),
      parsed(R"({"token/": {"type": "token"}})"));
  const auto decided = decide_grant(access, {.prefix = std::move(prefix)}, mounts, own_former);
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

TEST(Access, AnObjectThatIsCreatedAgainHasAnotherPolicy) {
  kube::Object access = access_to("db", "a-b", "c-d");
  const std::string first = access_policy(access);
  EXPECT_EQ(former_name(first), "openbao-access.a-b.c-d.8d9001d32c6a");
  EXPECT_EQ(former_name(former_name(first)), former_name(first));
  kube::make_at(access, {"spec"})["serviceAccount"] = "till";
  EXPECT_TRUE(is_of_same_object(first, access_policy(access)));
  kube::make_at(access, {"spec"})["serviceAccount"] = "shop";
  kube::make_at(access, {"metadata"})["uid"] = "second";
  EXPECT_NE(access_policy(access), first);
  EXPECT_FALSE(is_of_same_object(first, access_policy(access)));
  EXPECT_FALSE(is_of_same_object(former_name(first), former_name(first)));
}

TEST(Access, AFormerPolicyNeedsProofOfItsOwner) {
  const auto judged = [](const std::string& text, std::string_view modified) {
    return is_own_by_policy(
        {{"policy", text}, {"modified", modified}}, "first", "2030-01-01T12:00:00Z");
  };
  EXPECT_EQ(judged("# Of", "2030-01-01T13:00:00.25+01:00"), true);
  EXPECT_EQ(judged("# Of", "2030-01-01T11:59:59.9Z"), std::nullopt);
  EXPECT_EQ(judged("# Of", ""), std::nullopt);
  EXPECT_EQ(judged(owner_line("first"), "2029-01-01T00:00:00Z"), true);
  EXPECT_EQ(judged(owner_line("first-of-all"), "2031-01-01T00:00:00Z"), false);

  auto map = parsed(R"({"metadata": {"ownerReferences": [{"uid": "first", "controller": true}]}})");
  EXPECT_TRUE(is_own_by_map(map, "first"));
  EXPECT_FALSE(is_own_by_map(map, "second"));
  kube::make_at(map, {"metadata", "annotations"})[kPolicyAnnotation] = "a";
  EXPECT_FALSE(is_own_by_map(map, "first"));
}

TEST(Access, APrefixWithDataInItIsRefusedUnlessItWasInUse) {
  const kube::Object access = access_to("db");
  EXPECT_EQ(policy_of(access, "secret/data/{namespace}/"), "AccessInvalid");
  EXPECT_EQ(policy_of(access_to("db", "secret"), "{namespace}/data/"), "AccessInvalid");
  EXPECT_THAT(policy_of(access, "secret/data/{namespace}/", former_name(access_policy(access))),
              HasSubstr("secret/data/data/shop/db"));
  EXPECT_THAT(policy_of(access_to("db", "data")), HasSubstr("secret/data/data/db"));
}

TEST(Access, OnlyPushMayChangeMetadata) {
  kube::Object access = access_to("tls/a");
  kube::make_at(access, {"spec"})["write"].emplace_array().emplace_back("uploads/*");
  EXPECT_EQ(policy_of(access), R"(# Of OpenBaoAccess shop/a. The operator undoes changes.
path "secret/data/shop/tls/a" { capabilities = ["read"] }
path "secret/data/shop/uploads/*" { capabilities = ["create", "delete", "patch", "update"] }
path "secret/metadata/shop/tls/a" { capabilities = ["list", "read"] }
path "secret/undelete/shop/uploads/*" { capabilities = ["update"] }
)");
  kube::make_at(access, {"spec"})["push"].emplace_array().emplace_back("tls/*");
  // The narrower rule alone counts for its path, so it needs the limit as well.
  EXPECT_THAT(
      policy_of(access),
      HasSubstr(R"(tls/a" { capabilities = ["create", "delete", "list", "read", "update"], )"
                "allowed_parameters = { custom_metadata = [] } }"));
  kube::make_at(access, {"spec"})["push"].emplace_array().emplace_back("../blog/*");
  EXPECT_EQ(policy_of(access), "AccessInvalid");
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
