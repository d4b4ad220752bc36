// The decisions about items that no story reaches: odd spellings, and moments between two requests.
#include "../../../src/management/configuration/decide_write.hpp"
#include "../../../src/management/decide_values.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace baokeeper::management {
namespace configuration_test {

kube::Object parsed(std::string_view text) { return kube::parse_or_null(text).as_object(); }

bool same(std::string_view wanted, std::string_view shown) {
  return means_same(kube::parse_or_null(wanted), kube::parse_or_null(shown));
}

TEST(Values, AreComparedByMeaning) {
  const std::pair<const char*, const char*> alike[] = {{R"("1h")", "3600"},
                                                       {R"("2d")", R"("48h0m0s")"},
                                                       {R"("a, b")", R"(["b", "a"])"},
                                                       {R"(["10.0.0.1/32"])", R"(["10.0.0.1"])"},
                                                       {R"("true")", "true"},
                                                       {"[]", "null"},
                                                       {"{}", "null"},
                                                       {R"("GRANT a, b;")", R"(["GRANT a, b;"])"},
                                                       {R"({"n": 1})", R"({"n": "1"})"}};
  for (const auto& [wanted, shown] : alike) {
    EXPECT_TRUE(same(wanted, shown)) << wanted;
  }
  const std::pair<const char*, const char*> different[] = {
      {R"("1h")", "60"},
      {R"(["a"])", R"(["a", "admin"])"},
      {"{}", R"({"sub": "x"})"},
      {"0", R"("x")"},
      {R"("A")", R"("a")"},
      {R"("10.0.0.0/8")", R"("10.0.0.0")"},
      {R"({"a": ""})", R"({"a": "", "b": ""})"},
      {R"("500ms")", R"("900ms")"}};
  for (const auto& [wanted, shown] : different) {
    EXPECT_FALSE(same(wanted, shown)) << wanted;
  }
}

TEST(Items, NoSpellingReachesWhatIsTheOperators) {
  const Place refused[] = {{Kind::Policy, "", "OpenBao-Operator"},
                           {Kind::Policy, "", "../../auth/jwt-operator"},
                           {Kind::Mount, "", "auth/jwt-site-west"},
                           {Kind::Mount, "", "auth/jwt-apps"},
                           {Kind::Mount, "", "secret/tune"},
                           {Kind::Write, "auth", "jwt-operator/config"},
                           {Kind::Write, "", "sys/policy/openbao-operator"},
                           {Kind::Write, "", "sys/seal"},
                           {Kind::Write, "", "openbao-operator-records/x"},
                           {Kind::Write, "", "secret/data/a?x=y"},
                           {Kind::Write, "team", "sys/mounts/secret"},
                           {Kind::Write, "", "sys/namespaces/team"}};
  for (const Place& place : refused) {
    EXPECT_TRUE(why_refused(place, true)) << place.text();
  }
  EXPECT_FALSE(why_refused({Kind::Mount, "", "auth/jwt"}, true));
  EXPECT_FALSE(why_refused({Kind::Write, "", "auth/userpass/users/a@b.example"}, true));
}

WriteView view_of(std::string_view type, std::string_view path, std::string_view fields) {
  WriteView view;
  view.item.kind = Kind::Write;
  view.item.name = path;
  view.fields = parsed(fields);
  view.traits = traits_of({std::string(path.substr(0, path.find('/'))), {{"type", type}}}, path);
  return view;
}

TEST(Write, NoPieceOfASecretStaysInAnError) {
  WriteView view = view_of("database",
                           "db/config/pg",
                           R"({"connection_url": "root:hunter2hunter2@db", "password": "ab"})");
  view.from_secrets = {"connection_url", "password"};
  EXPECT_EQ(without_secrets("'ab' failed for hunter2hun...", view), "*** failed for ***");
}

TEST(Write, WhatMayHaveBeenGeneratedIsNotSentAgain) {
  WriteView view = view_of("pki", "pki/root/generate/internal", R"({"common_name": "a"})");
  const WriteStep first = decide_write(view);
  ASSERT_TRUE(first.sends);
  view.record = first.record;
  view.record.pending = true;
  EXPECT_EQ(decide_write(view).outcome.reason, "SentWithoutAnswer");
  view.item.written["revision"] = "2";
  EXPECT_TRUE(decide_write(view).sends);
}

TEST(Write, ACaThatIsThereIsNotReplacedUnlessTheManifestBringsItsKey) {
  WriteView view = view_of("ssh", "ssh/config/ca", R"({"key_type": "ed25519"})");
  view.endpoint.readable = true;
  view.live = parsed(R"({"public_key": "trusted by every host"})");
  EXPECT_FALSE(decide_write(view).sends);
  view.fields = parsed(R"({"public_key": "ours", "private_key": "ours"})");
  EXPECT_TRUE(decide_write(view).sends);
}

TEST(Write, AFormerKeyDoesNotProveThatANewRevisionArrived) {
  WriteView view = view_of("ssh", "ssh/config/ca", "{}");
  view.live = parsed(R"({"public_key": "a"})");
  view.endpoint.readable = true;
  view.record = {.exists = true, .pending = true};
  EXPECT_TRUE(decide_write(view).outcome.good());
  view.item.written["revision"] = view.record.revision = "2";
  EXPECT_EQ(decide_write(view).outcome.reason, "SentWithoutAnswer");
}

TEST(Write, EachRotationKnowsItsSettings) {
  const std::array<std::string, 4> rows[] = {
      {"database", "team/db", "rotate-root/pg", "config/pg"},
      {"ldap", "ldap", "rotate-root", "config"},
      {"gcp", "gcp", "config/rotate-root", "config"},
      {"aws", "aws", "config/rotate-root", "config/root"},
      {"aws", "auth/aws", "config/rotate-root", "config/client"}};
  for (const auto& [type, path, rotation, settings] : rows) {
    const Mount mount{path, {{"type", type}}};
    const std::string rotated = traits_of(mount, fmt::format("{}/{}", path, rotation)).rotates;
    EXPECT_EQ(rotated, fmt::format("{}/{}", path, settings));
    EXPECT_NE(traits_of(mount, rotated).passwords, Passwords::Replaced) << rotated;
  }
}

TEST(Write, AConfigThatIsReplacedAsAWholeKeepsItsRotatedKey) {
  WriteView view =
      view_of("aws", "aws/config/root", R"({"access_key": "first", "secret_key": "s"})");
  view.endpoint.readable = true;
  view.record = decide_write(view).record;
  view.live = parsed(R"({"access_key": "rotated"})");
  const WriteStep step = decide_write(view);
  EXPECT_FALSE(step.sends);
  EXPECT_EQ(step.outcome.reason, "PasswordRotated");
}

TEST(Write, APasswordThatJoinsAnEditedExportIsNotSent) {
  WriteView view = view_of("database", "db/config/pg", R"({"allowed_roles": "b"})");
  view.endpoint.readable = true;
  view.live = parsed(R"({"allowed_roles": ["a"]})");
  view.record = decide_write(view).record;
  view.fields["password"] = "the first, which was rotated long ago";
  EXPECT_EQ(decide_write(view).body, parsed(R"({"allowed_roles": "b"})"));
  view.live = parsed(R"({"allowed_roles": ["b"]})");
  const WriteStep adopted = decide_write(view);
  EXPECT_FALSE(adopted.sends);
  view.record = adopted.record;
  view.fields["password"] = "a new one";
  EXPECT_TRUE(decide_write(view).body.contains("password"));
}

TEST(Write, AReviewersTokenIsNotErased) {
  WriteView view = view_of("kubernetes", "k/config", R"({"kubernetes_host": "new"})");
  view.endpoint.readable = true;
  view.endpoint.fields = parsed(R"({"token_reviewer_jwt": {"type": "string"}})");
  view.live = parsed(R"({"kubernetes_host": "old", "token_reviewer_jwt_set": true})");
  EXPECT_EQ(decide_write(view).outcome.reason, "ValueMissing");
}

TEST(Write, AFieldIsNotResetWhereItsOtherNameTakesItsPlace) {
  WriteView view = view_of("jwt", "j/role/a", R"({"policies": ["a", "b"]})");
  view.line.fields = {"token_policies", "token_ttl"};
  view.endpoint.readable = true;
  view.endpoint.fields =
      parsed(R"({"token_policies": {"type": "array"}, "token_ttl": {"type": "integer"}})");
  view.live = parsed(R"({"token_policies": ["a"], "token_ttl": 60})");
  EXPECT_EQ(decide_write(view).body, parsed(R"({"policies": ["a", "b"], "token_ttl": 0})"));
}

TEST(Removal, ASecretNeedsASnapshotUnlessItIsAsSent) {
  const WriteView view = view_of("kv", "kv/a", R"({"a": "b"})");
  const Record record = decide_write(view).record;
  EXPECT_TRUE(is_as_sent(view.item, parsed(R"({"a": "b"})"), record));
  EXPECT_FALSE(is_as_sent(view.item, parsed(R"({"a": "changed"})"), record));
  EXPECT_FALSE(is_as_sent(view.item, parsed(R"({"a": "b", "added": "b"})"), record));
  EXPECT_FALSE(is_as_sent(view.item, parsed(R"({"a": "b"})"), {})) << "it was only found there";
}

TEST(Removal, EveryPathOfAnUnknownEngineMayHoldData) {
  EXPECT_TRUE(view_of("gpg", "gpg/keys/release", "{}").traits.holds_data);
  EXPECT_FALSE(view_of("database", "database/roles/reader", "{}").traits.holds_data);
  EXPECT_FALSE(view_of("system", "sys/quotas/rate-limit/all", "{}").traits.holds_data);
  EXPECT_FALSE(traits_of({"auth/a", {{"type", "github"}}}, "auth/a/map/teams/b").holds_data);
}

TEST(Removal, OnlyANewSnapshotFromAfterTheRequestCounts) {
  const auto at = [](int minute) {
    return parse_rfc3339(fmt::format("2027-01-15T08:{:02}:00Z", minute)).value();
  };
  api::Cluster cluster;
  cluster.spec = parsed(R"({"backup": {"schedule": "0 3 * * *", "target": {"bucket": "b"}}})");
  cluster.status = parsed(
      R"({"backup": {"lastAttemptTime": "2027-01-15T08:10:00Z", "lastBackupTime": "2027-01-15T08:12:00Z"}})");
  const auto action = [&cluster](std::optional<api::WallTime> requested, api::WallTime now) {
    Line line;
    line.snapshot_requested = requested;
    return decide_snapshot(cluster, line, now).action;
  };
  using Action = SnapshotStep::Action;
  EXPECT_EQ(action(at(10), at(13)), Action::Delete);
  EXPECT_EQ(action(std::nullopt, at(13)), Action::Request);
  EXPECT_EQ(action(at(11), at(12)), Action::Trigger) << "it began too early";
  EXPECT_EQ(action(at(10), at(30)), Action::Request) << "it is too old";
}

}  // namespace configuration_test
}  // namespace baokeeper::management
