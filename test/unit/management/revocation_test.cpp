// What a change of a role takes, which tokens that concerns, and who is an administrator.
#include "../../../src/management/configuration/withdrawal/withdrawal.hpp"
#include "../../../src/management/revocation/duty.hpp"

#include <gtest/gtest.h>

namespace baokeeper::management {
namespace revocation_test {

kube::Object parsed(std::string_view text) { return kube::parse_or_null(text).as_object(); }

Duty duty_at(std::string_view type,
             std::string mount,
             std::string_view rest,
             std::string_view before) {
  const Place item{Kind::Write, {}, fmt::format("{}/{}", mount, rest)};
  Duty duty = duty_for(item, {std::move(mount), {{"type", type}}}, {}).value_or(Duty());
  duty.before = parsed(before);
  return duty;
}

bool revokes(const Duty& duty, std::string_view now, std::string_view token) {
  const Loss loss = decide_loss(duty, parsed(now));
  return loss.concerns_issued() && is_too_wide(duty, loss, parsed(token));
}

TEST(Loss, IsNoneWhereARoleOnlyAdmitsMore) {
  const std::array<std::array<std::string_view, 2>, 20> wider{{
      {R"j({"creation_statements": ["GRANT a,b(c) TO d; REVOKE e FROM d"]})j",
       R"j({"creation_statements": ["GRANT a, b ( c ) TO d"]})j"},
      {R"({"creation_statements": ["GRANT a TO b;"]})",
       R"({"creation_statements": ["-- Don't revoke it\nGRANT  a /* c */\n TO b;", "GRANT notes TO b"]})"},
      {R"({"token_ttl": 1})", R"({"token_bound_cidrs": ["0.0.0.0/0", "::/0"]})"},
      {R"({"token_bound_cidrs": ["10.0.0.0/8"]})",
       R"({"token_bound_cidrs": ["10.0.0.0/9", "10.128.0.0/10", "10.192.0.0/10"]})"},
      {R"({"certificate": "-----BEGIN A\nx\ny\n-----END A\n"})",
       R"({"certificate": "# Ours\r\n-----BEGIN A\r\nxy\r\n-----END A\r\n# The end"})"},
      {R"({"bound_claims": {"t": "heads/*n"}, "bound_claims_type": "glob"})",
       R"({"bound_claims": {"t": "h*n"}, "bound_claims_type": "glob"})"},
      {R"({"token_policies": ["a"]})", R"({"token_policies": ["A"]})"},
      {R"({"token_bound_cidrs": ["172.30.0.0/16", "10.1.2.3"]})",
       R"({"token_bound_cidrs": ["172.16.0.0/12", "10.0.0.0/8"]})"},
      {R"({"token_bound_cidrs": ["0.0.0.0/1", "fd00::1"]})",
       R"({"token_bound_cidrs": ["0.0.0.0/0", "fd00::/8"]})"},
      {R"({"certificate": "-----BEGIN A\nx\n"})",
       R"({"certificate": "-----BEGIN B\ny\n-----BEGIN A\nx"})"},
      {R"({"bound_claims": {"t": "a"}, "bound_claims_type": "string"})",
       R"({"bound_claims": {"t": "a*"}, "bound_claims_type": "glob"})"},
      {R"({"token_policies": ["a"]})", R"({"token_policies": ["b", "a"]})"},
      {R"({"token_bound_cidrs": ["10.0.0.0/8"]})", R"({"token_ttl": 1})"},
      {R"({"token_max_ttl": 60})", R"({"token_max_ttl": 0})"},
      {R"({"token_num_uses": 5})", R"({"token_num_uses": 6})"},
      {R"({"bound_subject": "a"})", R"({"bound_subject": ""})"},
      {R"({"bound_claims": {"a": "1", "b": "2"}})", R"({"bound_claims": {"a": ["1", "3"]}})"},
      {R"({"bound_service_account_names": ["a"]})", R"({"bound_service_account_names": ["*"]})"},
      {R"({"allowed_redirect_uris": ["a", "b"]})", R"({"allowed_redirect_uris": ["a"]})"},
      {R"({"token_ttl": 3600})", R"({"token_ttl": 60})"},
  }};
  for (const auto& [before, now] : wider) {
    EXPECT_FALSE(
        decide_loss(duty_at("jwt", "auth/jwt", "role/ci", before), parsed(now)).concerns_issued())
        << now;
  }
}

TEST(Loss, ConcernsAllWhereNoTokenShowsIt) {
  const std::array<std::array<std::string_view, 2>, 16> narrower{{
      {R"({"creation_statements": ["GRANT a TO b;"]})",
       R"({"creation_statements": ["GRANT a TO b; -- why\nREVOKE a FROM b;"]})"},
      {R"({"creation_statements": ["GRANT a TO b;"]})",
       R"({"creation_statements": ["GRANT a TO b;", "DO $$ BEGIN REVOKE a FROM b; END $$"]})"},
      {R"({"creation_statements": ["GRANT a TO b;"]})",
       R"({"creation_statements": ["GRANT a TO b;", "ALTER ROLE b NOINHERIT"]})"},
      {R"({"creation_statements": ["GRANT 'a--b' TO c"]})",
       R"({"creation_statements": ["GRANT 'a--c' TO c"]})"},
      {R"({"token_ttl": 1})", R"({"token_bound_cidrs": ["0.0.0.0/0"]})"},
      {R"({"token_bound_cidrs": ["10.0.0.0/8"]})",
       R"({"token_bound_cidrs": ["10.0.0.0/9", "10.128.0.0/10"]})"},
      {R"({"creation_statements": ["GRANT a TO b;"]})",
       R"({"creation_statements": ["GRANT a TO b;", "revoke a FROM b;"]})"},
      {R"({"token_bound_cidrs": ["10.0.0.0/8"]})",
       R"({"token_bound_cidrs": ["10.0.0.0/9", "::/0"]})"},
      {R"({"certificate": "-----BEGIN A\n-----BEGIN B"})", R"({"certificate": "-----BEGIN B"})"},
      {R"({"bound_claims": {"t": "a"}})", R"({"bound_claims": {"t": "a*"}})"},
      {R"({"bound_audiences": ["a"]})", R"({"bound_audiences": ["*"]})"},
      {R"({"token_ttl": 1})", R"({"token_bound_cidrs": ["10.0.0.0/8"]})"},
      {R"({"token_num_uses": 0})", R"({"token_num_uses": 6})"},
      {R"({"bound_claims": {"a": "1"}})", R"({"bound_claims": {"a": "1", "b": "2"}})"},
      {R"({"bound_audiences": ["a", "b"]})", R"({"bound_audiences": ["a"]})"},
      {R"({"field_of_a_plugin": "a"})", R"({"field_of_a_plugin": "b"})"},
  }};
  for (const auto& [before, now] : narrower) {
    EXPECT_TRUE(decide_loss(duty_at("jwt", "auth/jwt", "role/ci", before), parsed(now)).of_all)
        << now;
  }
}

TEST(Glob, TakesAStarAnywhere) {
  for (const std::string_view glob : {"*", "app-*-prod", "*-a-*", "a*p*p*d", "app-a-prod*"}) {
    EXPECT_TRUE(fits_glob(glob, "app-a-prod")) << glob;
  }
  for (const std::string_view glob : {"", "app-*-test", "*-b-*", "app-a-*-prod", "app-?-prod"}) {
    EXPECT_FALSE(fits_glob(glob, "app-a-prod")) << glob;
  }
}

TEST(Revocation, SparesTheServiceAccountsThatStay) {
  const Duty duty = duty_at(
      "kubernetes", "auth/k8s", "role/shop", R"({"bound_service_account_names": ["web-1", "db"]})");
  const auto token = [](std::string_view mount, std::string_view role, std::string_view account) {
    return fmt::format(
        R"({{"path": "auth/{}/login", "policies": [], "meta": {{"role": "{}", "service_account_name": "{}"}}}})",
        mount,
        role,
        account);
  };
  constexpr std::string_view kNow = R"({"bound_service_account_names": ["web-*"]})";
  EXPECT_TRUE(revokes(duty, kNow, token("k8s", "Shop", "db")));
  EXPECT_FALSE(revokes(duty, kNow, token("k8s", "shop", "web-1")));
  EXPECT_FALSE(revokes(duty, kNow, token("k8s", "shop-2", "db")));
  EXPECT_FALSE(revokes(duty, kNow, token("k8s-2", "shop", "db")));
}

TEST(Revocation, OfADirectorysGroupGoesByItsPolicies) {
  const Duty duty =
      duty_at("ldap", "auth/ldap", "groups/Domain Admins", R"({"policies": ["admin"]})");
  EXPECT_TRUE(revokes(duty, "{}", R"({"path": "auth/ldap/login/a", "policies": ["admin"]})"));
  EXPECT_FALSE(revokes(duty, "{}", R"({"path": "auth/ldap/login/b", "policies": ["default"]})"));
}

TEST(Revocation, OfADirectorysConfigGoesByItsPoliciesAlone) {
  const kube::Object before = parsed(R"({"token_policies": ["staff"], "url": "a"})");
  Duty duty =
      duty_for({Kind::Write, {}, "auth/ldap/config"}, {"auth/ldap", {{"type", "ldap"}}}, before)
          .value_or(Duty());
  duty.before = before;
  constexpr std::string_view kToken = R"({"path": "auth/ldap/login/a", "policies": ["staff"]})";
  EXPECT_TRUE(revokes(duty, R"({"token_policies": [], "url": "a"})", kToken));
  EXPECT_FALSE(revokes(duty, R"({"token_policies": ["staff"], "url": "b"})", kToken));
}

TEST(Revocation, OfAFormerServiceAccountSparesThatOfTheNextOne) {
  Duty duty =
      duty_at("jwt",
              "auth/jwt-apps",
              "role/shop.shop",
              R"({"bound_subject": "a", "token_policies": ["openbao-access.shop.shop.1"]})");
  duty.deleted = true;
  const auto token = [](std::string_view policy) {
    return fmt::format(
        R"({{"path": "auth/jwt-apps/login", "policies": ["default", "{}"], "meta": {{"role": "shop.shop"}}}})",
        policy);
  };
  EXPECT_TRUE(revokes(duty, "{}", token("openbao-access.shop.shop.1")));
  EXPECT_TRUE(revokes(duty, "{}", token("admin")));
  EXPECT_FALSE(revokes(duty, "{}", token("openbao-access.shop.shop.2")));
}

TEST(Revocation, TheStoredFormOpens) {
  const Duty duty =
      Duty::from_json(parsed(R"({"ns": "team", "role": "auth/ci/role/a", "mount": "auth/ci",
      "mount_type": "approle", "before": {"token_policies": ["a"]}, "deleted": true, "configuration": "c"})"));
  EXPECT_EQ(duty.root() + duty.role, "team/auth/ci/role/a");
  EXPECT_TRUE(duty.deleted && duty.before.contains("token_policies"));
  EXPECT_EQ(Duty::from_json(duty.to_json()).to_json(), duty.to_json());
}

TEST(Access, IsGrantedByNoItemWithData) {
  const auto grants = [](std::string_view type, const std::string& mount, std::string_view rest) {
    return grants_access({mount, {{"type", type}}}, fmt::format("{}/{}", mount, rest));
  };
  EXPECT_TRUE(grants("database", "db", "roles/a") && grants("cert", "auth/cert", "certs/a"));
  EXPECT_FALSE(grants("kv", "secret", "roles/a") || grants("database", "db", "static-roles/a"));
  EXPECT_FALSE(grants("a-plugin", "plugin", "roles/a") || grants("jwt", "auth/jwt", "config"));
  EXPECT_FALSE(grants("identity", "identity", "mfa/login-enforcement/a"));
}

TEST(Administrator, IsWhoMayWritePolicies) {
  EXPECT_TRUE(is_administrators_policy(R"(path "*" { capabilities = ["read", "update"] })"));
  EXPECT_TRUE(is_administrators_policy(
      R"({"path": {"sys/policies/acl/*": {"capabilities": ["update"]}}})"));
  EXPECT_TRUE(
      is_administrators_policy("# a \"quote\npath \"sys/*\" { capabilities = [\"update\"] }"));
  EXPECT_FALSE(is_administrators_policy(
      R"(path "*" { capabilities = ["read"] } path "secret/*" { capabilities = ["update"] })"));
  EXPECT_FALSE(is_administrators_policy(R"(/* path "*" { capabilities = ["update"] } */ path ")"));
}

}  // namespace revocation_test
}  // namespace baokeeper::management
