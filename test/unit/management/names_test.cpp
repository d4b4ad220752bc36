// Names in the place of IDs: their spellings, references, aliases, and who declares an item.
#include "../../../src/management/configuration/names/names.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace baokeeper::management {
namespace names_test {

kube::Object configuration_with(std::string_view name, std::string_view writes) {
  return kube::parse_or_null(
             fmt::format(
                 R"({{"metadata": {{"name": "{}"}}, "spec": {{"writes": {}}}}})", name, writes))
      .as_object();
}

TEST(Names, HaveOneForm) {
  EXPECT_EQ(plain_name("/auth/ldap/groups/DevOps%20Admins/"), "auth/ldap/groups/DevOps Admins");
  EXPECT_EQ(plain_name("secret/b%C3%BCro"), "secret/büro");
  EXPECT_EQ(name_of_write("identity/group", {{"name", "a b"}}), "identity/group/name/a b");
  EXPECT_EQ(name_of_write("identity/group", {{"name", "a"}, {"id", "1"}}), "identity/group");
  EXPECT_EQ(name_of_write("identity/mfa/method/totp", {{"method_name", "a"}}),
            "identity/mfa/method/totp/name/a");
  EXPECT_EQ(folded("BÜRO Łódź ΑΘΗΝΑ Київ 東京"), "büro łódź αθηνα київ 東京");
}

TEST(Names, ThatTheServerWouldChangeAreRefused) {
  for (const std::string_view path : {"a/%FF",
                                      "a/%2e%2e/b",
                                      "a/b%3Flist=true",
                                      "a/100%",
                                      "a/%0Ab",
                                      "a/b%20",
                                      "a/%C2%A0b",
                                      "a/*"}) {
    EXPECT_TRUE(why_refused({Kind::Write, "", plain_name(path)}, false)) << path;
  }
  EXPECT_TRUE(why_refused({Kind::Policy, "", " openbao-operator"}, false));
  EXPECT_FALSE(why_refused({Kind::Write, "", "identity/group/name/Büro (Nord)"}, false));
}

TEST(References, AreReplacedAtAnyDepthUnlessTheyAreEscaped) {
  const auto given = kube::parse_or_null(
      R"({"a": [{"b": "x ${id:g/a b}.${accessor:auth/k}"}], "c": "$${id:g} ${HOME} ${id:open"})");
  const Resolved resolved{{{false, "g/a b"}, "1"}, {{true, "auth/k"}, "2"}};
  EXPECT_EQ(references_in(given).size(), resolved.size());
  EXPECT_EQ(with_references(given, resolved),
            kube::parse_or_null(R"({"a": [{"b": "x 1.2"}], "c": "${id:g} ${HOME} ${id:open"})"));
}

TEST(References, ReadNothingThatCouldMakeALeaseOrShowASecret) {
  EXPECT_FALSE(source_of_id({"db", {{"type", "database"}}}, "db/creds/a"));
  EXPECT_FALSE(source_of_id({"kv", {{"type", "kv"}}}, "kv/group/name/a"));
  EXPECT_TRUE(source_of_id({"identity", {{"type", "ns_identity"}}}, "identity/group/name/a"));
}

TEST(Aliases, OfAFormerMountAndThoseAddedByHandGo) {
  const Item entity{{Kind::Write, "", "identity/entity/name/a"}};
  const kube::Object live = kube::parse_or_null(R"({"id": "e", "aliases": [
      {"id": "1", "name": "alice", "mount_accessor": "former"},
      {"id": "2", "name": "mallory", "mount_accessor": "other"},
      {"id": "3", "name": "alice", "mount_accessor": "kept"}]})")
                                .as_object();
  const auto requests = decide_aliases(
      entity, live, {{.name = "alice", .accessor = "new"}, {.name = "alice", .accessor = "kept"}});
  ASSERT_EQ(requests.size(), 3U);
  EXPECT_EQ(requests[0].path, "identity/entity-alias/id/1");
  EXPECT_EQ(requests[1].path, "identity/entity-alias/id/2");
  EXPECT_FALSE(requests[1].body);
  EXPECT_EQ(requests[2].body,
            (kube::Object{{"name", "alice"}, {"mount_accessor", "new"}, {"canonical_id", "e"}}));
}

TEST(Owners, TheOlderOneHasEverySpellingAndEveryAlias) {
  const kube::Object newer = configuration_with("newer", R"([
      {"path": "auth/userpass/users/ALICE"},
      {"path": "identity/entity/name/b", "aliases": [{"mount": "auth/oidc/", "name": "Alice"}]}])");
  Owners owners;
  owners.add(configuration_with("older", R"([
      {"path": "auth/userpass/users/alice"},
      {"path": "identity/entity/name/a", "aliases": [{"mount": "auth/oidc", "name": "alice"}]}])"));
  owners.add(newer);
  const std::vector<Item> items = read_items(newer);
  EXPECT_TRUE(owners.why_declared_twice(items[0], {items[0], "newer", 0}, true));
  EXPECT_FALSE(owners.why_declared_twice(items[0], {items[0], "newer", 0}, false));
  EXPECT_TRUE(owners.why_declared_twice(items[1], {items[1], "newer", 1}, false));
}

}  // namespace names_test
}  // namespace baokeeper::management
