// Tokens, reviews and the documents of the token issuer.
#include "contract/kube/contract.hpp"

#include "baokeeper/base/base64.hpp"

namespace baokeeper::contract {

CONTRACT(ATokenIsMadeForAnAccount) {
  const Ref account{kube::kServiceAccounts, {world.ns, "sa"}};
  co_await must_create(world, account, {});
  Object asked{
      {"spec",
       json::object{{"audiences", json::array{"https://kubernetes.default.svc.cluster.local"}},
                    {"expirationSeconds", 600}}}};
  const auto made = co_await world.api.post(account, "token", asked);
  CO_ASSERT_OK(made);
  EXPECT_EQ(kube::text_at(*made, {"kind"}), "TokenRequest");
  EXPECT_FALSE(kube::text_at(*made, {"status", "expirationTimestamp"}).empty());
  const std::string token(kube::text_at(*made, {"status", "token"}));
  EXPECT_EQ(std::count(token.begin(), token.end(), '.'), 2);
  Object review{{"spec", json::object{{"token", token}}}};
  const auto known = co_await world.api.post({kube::kTokenReviews, {}}, "", review);
  CO_ASSERT_OK(known);
  EXPECT_TRUE(kube::flag_at(*known, {"status", "authenticated"}));
  EXPECT_EQ(kube::text_at(*known, {"status", "user", "username"}),
            "system:serviceaccount:" + world.ns + ":sa");
}

CONTRACT(TheTokenOfAPodIsGoodForAYear) {
  const Ref account{kube::kServiceAccounts, {world.ns, "sa"}};
  const Ref pod{kube::kPods, {world.ns, "bao-0"}};
  co_await must_create(world, account, {});
  const json::array containers{json::object{{"name", "openbao"}, {"image", "openbao:1"}}};
  const auto made = co_await must_create(
      world,
      pod,
      {{"spec", json::object{{"serviceAccountName", "sa"}, {"containers", containers}}}});
  const json::object bound{
      {"kind", "Pod"}, {"apiVersion", "v1"}, {"name", "bao-0"}, {"uid", kube::uid_of(made)}};
  for (const auto& [seconds, lasts] : {std::pair(3600, 3600), std::pair(3607, 365 * 24 * 3600)}) {
    Object asked{{"spec", json::object{{"expirationSeconds", seconds}, {"boundObjectRef", bound}}}};
    const auto answer = co_await world.api.post(account, "token", asked);
    CO_ASSERT_OK(answer);
    const std::string token(kube::text_at(*answer, {"status", "token"}));
    const auto first = token.find('.') + 1;
    const auto claims = base64url_decode(token.substr(first, token.find('.', first) - first));
    CO_ASSERT_OK(claims);
    const auto parsed = kube::parse_or_null(*claims);
    const Object& read = parsed.as_object();
    EXPECT_EQ(kube::number_at(read, {"exp"}) - kube::number_at(read, {"iat"}), lasts);
  }
}

CONTRACT(ARequestWithoutAudiencesIsAnsweredWithThoseOfTheApiServer) {
  const Ref account{kube::kServiceAccounts, {world.ns, "sa"}};
  co_await must_create(world, account, {});
  Object asked{{"spec", json::object{{"audiences", json::array{}}, {"expirationSeconds", 600}}}};
  const auto made = co_await world.api.post(account, "token", asked);
  CO_ASSERT_OK(made);
  EXPECT_EQ(kube::array_at(*made, {"spec", "audiences"}),
            json::array{"https://kubernetes.default.svc.cluster.local"});
}

CONTRACT(AShortTokenIsInvalid) {
  const Ref account{kube::kServiceAccounts, {world.ns, "sa"}};
  co_await must_create(world, account, {});
  Object asked{{"spec", json::object{{"audiences", json::array{"x"}}, {"expirationSeconds", 60}}}};
  const auto refused = co_await world.api.post(account, "token", asked);
  EXPECT_TRUE(refused.is(ErrorKind::Invalid));
  const auto nobody = co_await world.api.post(
      {kube::kServiceAccounts, {world.ns, "none"}}, "token", {{"spec", json::object{}}});
  EXPECT_TRUE(nobody.is(ErrorKind::NotFound));
}

CONTRACT(AForgedTokenIsNobody) {
  Object review{{"spec", json::object{{"token", "a.b.c"}}}};
  const auto answer = co_await world.api.post({kube::kTokenReviews, {}}, "", review);
  CO_ASSERT_OK(answer);
  EXPECT_FALSE(kube::flag_at(*answer, {"status", "authenticated"}));
}

CONTRACT(AnAdministratorMay) {
  Object review{
      {"spec",
       json::object{
           {"user", "admin"},
           {"groups", json::array{"system:masters"}},
           {"resourceAttributes",
            json::object{{"namespace", world.ns}, {"verb", "get"}, {"resource", "secrets"}}}}}};
  const auto answer = co_await world.api.post({kube::kSubjectAccessReviews, {}}, "", review);
  CO_ASSERT_OK(answer);
  EXPECT_TRUE(kube::flag_at(*answer, {"status", "allowed"}));
}

CONTRACT(APatchReplacesTheSubjectsOfABinding) {
  const Ref binding{kube::kClusterRoleBindings, {"", "reviews-" + world.ns}};
  Object empty;
  empty["roleRef"] = {
      {"apiGroup", "rbac.authorization.k8s.io"}, {"kind", "ClusterRole"}, {"name", "of-nobody"}};
  const Object made = co_await must_create(world, binding, empty);
  const auto with = [&](const char* account, const Object& seen) {
    Object patch;
    kube::make_at(patch, {"metadata"})["resourceVersion"] = kube::resource_version_of(seen);
    patch["subjects"].emplace_array().push_back(
        Object{{"kind", "ServiceAccount"}, {"name", account}, {"namespace", world.ns}});
    return patch;
  };
  const Object first = co_await must_patch(world, binding, with("a", made));
  const auto late = co_await world.api.merge_patch(binding, with("b", made), {});
  EXPECT_TRUE(late.is(ErrorKind::Conflict));
  co_await must_patch(world, binding, with("b", first));
  const Object now = co_await must_get(world, binding);
  EXPECT_EQ(kube::at(now, {"subjects"}), with("b", now)["subjects"]);
  CO_ASSERT_OK(co_await world.api.remove(binding, {}));
}

CONTRACT(NamespacesAndConfigMapsAreListedByLabel) {
  kube::ListOptions by_name;
  by_name.label_selector = "kubernetes.io/metadata.name in (" + world.ns + ",none),!other";
  const auto namespaces = co_await world.api.list(kube::kNamespaces, "", by_name);
  CO_ASSERT_OK(namespaces);
  EXPECT_EQ(namespaces->items.size(), 1U);
  Object copy;
  kube::make_at(copy, {"metadata", "labels"})["copy-of"] = world.ns;
  co_await must_create(world, config_map(world, "c-connection.team"), copy);
  kube::ListOptions by_label;
  by_label.label_selector = "copy-of=" + world.ns;
  const auto copies = co_await world.api.list(kube::kConfigMaps, "", by_label);
  CO_ASSERT_OK(copies);
  EXPECT_EQ(copies->items.size(), 1U);
}

CONTRACT(TheIssuerPublishesItsKeys) {
  const auto configuration = co_await world.api.get_path("/.well-known/openid-configuration");
  CO_ASSERT_OK(configuration);
  EXPECT_EQ(kube::text_at(*configuration, {"issuer"}),
            "https://kubernetes.default.svc.cluster.local");
  EXPECT_FALSE(kube::text_at(*configuration, {"jwks_uri"}).empty());
  const auto keys = co_await world.api.get_path("/openid/v1/jwks");
  CO_ASSERT_OK(keys);
  const auto& list = kube::array_at(*keys, {"keys"});
  CO_ASSERT_FALSE(list.empty());
  EXPECT_EQ(list[0].at("kty"), "RSA");
  EXPECT_EQ(list[0].at("alg"), "RS256");
  EXPECT_TRUE(list[0].at("n").is_string());
  const auto version = co_await world.api.get_path("/version");
  CO_ASSERT_OK(version);
  EXPECT_EQ(kube::text_at(*version, {"major"}), "1");
  const auto nothing = co_await world.api.get_path("/no/such/path");
  EXPECT_TRUE(nothing.is(ErrorKind::NotFound));
}

}  // namespace baokeeper::contract
