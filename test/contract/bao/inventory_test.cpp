// What a server has mounted, and what a version can mount: the questions of an upgrade's
// pre-flight.
#include "story.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::contract {
namespace inventory_test {

namespace json = boost::json;
using std::chrono::seconds;

class BaoInventory : public testing::TestWithParam<Subject> {};

INSTANTIATE_TEST_SUITE_P(,
                         BaoInventory,
                         testing::ValuesIn(subjects({"2.6.2", "2.7.2"})),
                         [](const auto& info) { return info.param.name(); });

class BaoRemovals : public testing::TestWithParam<Subject> {};

INSTANTIATE_TEST_SUITE_P(,
                         BaoRemovals,
                         testing::Values(Subject{"2.6.2", false},
                                         Subject{"2.6.2", true, {"2.7.2"}}),
                         [](const auto& info) { return info.param.name(); });

/// "ldap v2.6.2+builtin.bao" of the mount at `path`; "" when there is none.
std::string mount_at(const Result<std::vector<bao::Mount>>& mounts, std::string_view path) {
  if (!mounts.ok()) {
    return "error: " + mounts.error().message;
  }
  const auto found = std::ranges::find(*mounts, path, &bao::Mount::path);
  return found == mounts->end() ? ""
                                : fmt::format("{} {}", found->type, found->running_plugin_version);
}

CONTRACT_STORY(BaoInventory, NamesMountsOfEveryNamespace) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const auto builtin = fmt::format("v{}+builtin.bao", subject.version);
  const auto none = co_await client().namespaces(at(0), root);
  CO_ASSERT_OK(none);
  EXPECT_TRUE(none->empty());
  const auto team = co_await put(0, "sys/namespaces/team", {});
  const auto sub = co_await put(0, "sys/namespaces/sub", {}, "team");
  EXPECT_EQ(team, 200);
  EXPECT_EQ(sub, 200);
  const auto two = co_await client().namespaces(at(0), root);
  CO_ASSERT_OK(two);
  EXPECT_EQ(*two, (std::vector<std::string>{"team", "team/sub"}));

  const int wanted = subject.is_2_6() ? 204 : 400;
  const auto ldap = co_await put(0, "sys/mounts/people", {{"type", "ldap"}});
  const auto login = co_await put(0, "sys/auth/people", {{"type", "ldap"}}, "team/sub");
  const auto radius = co_await put(0, "sys/auth/radius", {{"type", "radius"}});
  const auto kv = co_await put(0, "sys/mounts/kv", {{"type", "kv"}}, "team");
  EXPECT_EQ(ldap, wanted);
  EXPECT_EQ(login, wanted);
  EXPECT_EQ(radius, wanted);
  EXPECT_EQ(kv, 204);

  const auto secret = co_await client().secret_mounts(at(0), root, "");
  const auto auth = co_await client().auth_mounts(at(0), root, "");
  const auto inner_secret = co_await client().secret_mounts(at(0), root, "team");
  const auto inner_auth = co_await client().auth_mounts(at(0), root, "team/sub");
  EXPECT_EQ(mount_at(secret, "sys/"), "system " + builtin);
  EXPECT_EQ(mount_at(secret, "people/"), subject.is_2_6() ? "ldap " + builtin : "");
  EXPECT_EQ(mount_at(secret, "kv/"), "");
  EXPECT_EQ(mount_at(auth, "token/"), "token " + builtin);
  EXPECT_EQ(mount_at(inner_secret, "kv/"), "kv " + builtin);
  EXPECT_EQ(mount_at(inner_secret, "sys/"), "ns_system " + builtin);
  EXPECT_EQ(mount_at(inner_auth, "token/"), "ns_token " + builtin);
  EXPECT_EQ(mount_at(inner_auth, "people/"), subject.is_2_6() ? "ldap " + builtin : "");
  const auto nowhere = co_await client().auth_mounts(at(0), root, "nowhere");
  EXPECT_TRUE(nowhere.is(ErrorKind::NotFound));
}

CONTRACT_STORY(BaoInventory, KnowsWhatItCanMount) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const auto catalog = co_await client().plugin_catalog(at(0), root);
  CO_ASSERT_OK(catalog);
  for (const auto* name : {"approle", "cert", "jwt", "kubernetes", "oidc", "userpass"}) {
    EXPECT_TRUE(catalog->has("auth", name)) << name;
  }
  for (const auto* name : {"kubernetes", "kv", "pki", "rabbitmq", "ssh", "totp", "transit"}) {
    EXPECT_TRUE(catalog->has("secret", name)) << name;
  }
  for (const auto* name : {"kerberos", "ldap", "radius"}) {
    EXPECT_EQ(catalog->has("auth", name), subject.is_2_6()) << name;
  }
  for (const auto* name : {"ldap", "openldap"}) {
    EXPECT_EQ(catalog->has("secret", name), subject.is_2_6()) << name;
  }
  const auto seal = co_await client().seal_status(at(0));
  CO_ASSERT_OK(seal);
  EXPECT_EQ(seal->type, "static");
  EXPECT_TRUE(seal->initialized);
  EXPECT_FALSE(seal->sealed);
  EXPECT_EQ(seal->version, subject.version);
}

CONTRACT_STORY(BaoInventory, AnswersAboutItsSealBeforeItIsInitialised) {
  world->start(0, {});
  const bool fresh = co_await answers(0, 501, seconds{10});
  CO_ASSERT_TRUE(fresh);
  const auto seal = co_await client().seal_status(at(0));
  CO_ASSERT_OK(seal);
  EXPECT_EQ(seal->type, "static");
  EXPECT_FALSE(seal->initialized);
  EXPECT_TRUE(seal->sealed);
  const auto mounts = co_await client().secret_mounts(at(0), root, "");
  EXPECT_TRUE(mounts.is(ErrorKind::Sealed));
}

CONTRACT_STORY(BaoInventory, NamesNamespacesWithoutTheRightToScan) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const auto team = co_await put(0, "sys/namespaces/team", {});
  const auto sub = co_await put(0, "sys/namespaces/sub", {}, "team");
  EXPECT_EQ(team, 200);
  EXPECT_EQ(sub, 200);
  const bool enabled = co_await enable_jwt({{"*", {"read", "list"}}});
  CO_ASSERT_TRUE(enabled);
  const auto login =
      co_await client().login_jwt(at(0), "jwt-operator", "operator", jwt("operator", "bao"));
  CO_ASSERT_OK(login);
  const auto listed = co_await client().namespaces(at(0), login->token);
  CO_ASSERT_OK(listed);
  EXPECT_EQ(*listed, (std::vector<std::string>{"team", "team/sub"}));
}

CONTRACT_STORY(BaoInventory, ReadsNoDeeperThanThePolicySays) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const auto team = co_await put(0, "sys/namespaces/team", {});
  const auto sub = co_await put(0, "sys/namespaces/sub", {}, "team");
  EXPECT_EQ(team, 200);
  EXPECT_EQ(sub, 200);
  const bool enabled = co_await enable_jwt({{"sys/namespaces", {"scan"}},
                                            {"sys/plugins/catalog", {"read"}},
                                            {"sys/version-history", {"list"}},
                                            {"sys/mounts", {"read"}},
                                            {"+/sys/mounts", {"read"}},
                                            {"+/+/sys/auth", {"read"}}});
  CO_ASSERT_TRUE(enabled);
  const auto login =
      co_await client().login_jwt(at(0), "jwt-operator", "operator", jwt("operator", "bao"));
  CO_ASSERT_OK(login);
  const auto& token = login->token;
  const auto scanned = co_await client().namespaces(at(0), token);
  const auto catalog = co_await client().plugin_catalog(at(0), token);
  const auto history = co_await client().version_history(at(0), token);
  EXPECT_TRUE(scanned.ok());
  EXPECT_TRUE(catalog.ok());
  EXPECT_TRUE(history.ok());
  const auto own = co_await client().secret_mounts(at(0), token, "");
  const auto inner = co_await client().secret_mounts(at(0), token, "team");
  const auto deeper = co_await client().secret_mounts(at(0), token, "team/sub");
  EXPECT_TRUE(own.ok());
  EXPECT_TRUE(inner.ok());
  EXPECT_TRUE(deeper.is(ErrorKind::Forbidden));
  const auto own_auth = co_await client().auth_mounts(at(0), token, "");
  const auto inner_auth = co_await client().auth_mounts(at(0), token, "team");
  const auto deeper_auth = co_await client().auth_mounts(at(0), token, "team/sub");
  EXPECT_TRUE(own_auth.is(ErrorKind::Forbidden));
  EXPECT_TRUE(inner_auth.is(ErrorKind::Forbidden));
  EXPECT_TRUE(deeper_auth.ok());
}

CONTRACT_STORY(BaoRemovals, AMountWhosePluginLeftIsListedAndRunsNothing) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const auto mounted = co_await put(0, "sys/auth/people", {{"type", "ldap"}});
  EXPECT_EQ(mounted, 204);
  world->kill(0);
  StartOptions newer;
  newer.version = "2.7.2";
  world->start(0, newer);
  const bool active = co_await answers(0, 200, seconds{10});
  CO_ASSERT_TRUE(active);
  const auto mounts = co_await client().auth_mounts(at(0), root, "");
  EXPECT_EQ(mount_at(mounts, "people/"), "ldap ");
  EXPECT_EQ(mount_at(mounts, "token/"), "token v2.7.2+builtin.bao");
}

}  // namespace inventory_test
}  // namespace baokeeper::contract
