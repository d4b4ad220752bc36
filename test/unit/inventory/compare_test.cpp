// Each difference between two inventories has a sentence and a grade.
#include "baokeeper/inventory/compare.hpp"

#include <gmock/gmock.h>

namespace baokeeper::inventory {
namespace compare_test {

using testing::ElementsAre;
using testing::HasSubstr;

Part part_of(Kind kind, std::string place, decltype(Part::items) items) {
  Part part{kind, std::move(place), "", std::move(items)};
  part.count = std::ssize(part.items);
  return part;
}

Inventory usual() {
  Part leases{Kind::Leases, "db/"};
  leases.count = 10;
  return {"1.21.4",
          {part_of(Kind::Cluster, "", {{"", {{fact::kId, "c1"}}}}),
           part_of(Kind::Engines,
                   "",
                   {{"db/", {{fact::kAnswers, "yes"}}},
                    {"kv/", {{fact::kAnswers, "yes"}, {fact::kUuid, "u1"}}}}),
           part_of(Kind::Policies, "", {{"shop", {{"text digest", "aa"}}}}),
           part_of(Kind::EntityAliases, "", {{"a1", {{fact::kMount, "auth/github/"}}}}),
           part_of(Kind::Secrets, "kv/", {{"a", {{fact::kVersion, "9"}}}, {"b/c", {}}}),
           part_of(Kind::Keys, "transit/", {{"k", {{fact::kKeyVersion, "2"}}}}),
           part_of(Kind::StaticRoles, "db/", {{"app", {{fact::kLastRotation, "monday"}}}}),
           leases}};
}

Part& in(Inventory& inventory, Kind kind) {
  return *std::ranges::find(inventory.parts, kind, &Part::kind);
}

void drop(Inventory& inventory, Kind kind) {
  std::erase_if(inventory.parts, [kind](const Part& part) { return part.kind == kind; });
}

/// "Grade: words" of all but the summary.
std::vector<std::string> said(const Inventory& before,
                              const Inventory& after,
                              const Circumstances& given = {}) {
  constexpr const char* kNames[] = {"Same", "Expected", "Changed", "Unknown", "Unreadable", "Lost"};
  std::vector<std::string> lines;
  for (const Difference& one : compare(before, after, given)) {
    if (one.grade != Difference::Grade::Same) {
      lines.push_back(kNames[static_cast<int>(one.grade)] + (": " + one.words));
    }
  }
  return lines;
}

TEST(Compare, CountsWhatIsTheSame) {
  const auto found = compare(usual(), usual());
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].words,
            "These are the same: the cluster ID, 2 secrets engines, 1 policy, 1 entity alias, 2 "
            "secrets, 1 key, 1 static role, 10 leases.");
}

TEST(Compare, GradesAChangeByWhatItIsAndWhetherTheSourceServed) {
  struct Row {
    Kind kind;
    const char *item, *fact, *value, *still, *live;
  };
  for (const Row& row : std::vector<Row>{
           {Kind::Cluster, "", fact::kId, "c2", "Lost", "Lost"},
           {Kind::Engines, "kv/", fact::kUuid, "u2", "Lost", "Lost"},
           {Kind::Engines, "kv/", fact::kAnswers, "no", "Lost", "Lost"},
           {Kind::Policies, "shop", "text digest", "bb", "Lost", "Changed"},
           {Kind::Secrets, "a", fact::kVersion, "10", "Changed", "Expected"},
           {Kind::Secrets, "a", fact::kVersion, "8", "Lost", "Lost"},
           {Kind::Secrets, "new", fact::kVersion, "1", "Changed", "Expected"},
           {Kind::Keys, "k", fact::kKeyVersion, "3", "Changed", "Expected"},
           {Kind::Keys, "k", fact::kKeyVersion, "1", "Lost", "Lost"},
           {Kind::StaticRoles, "app", fact::kLastRotation, "friday", "Changed", "Changed"}}) {
    SCOPED_TRACE(std::string(row.fact) + " " + row.value);
    Inventory after = usual();
    in(after, row.kind).items[row.item][row.fact] = row.value;
    EXPECT_THAT(said(usual(), after), ElementsAre(testing::StartsWith(row.still)));
    EXPECT_THAT(said(usual(), after, {.live = true}), ElementsAre(testing::StartsWith(row.live)));
  }
}

TEST(Compare, OnlyAnHmacKeyOfVaultMayChangeItsType) {
  Inventory before = usual();
  Inventory after = usual();
  in(after, Kind::Keys).items["k"][fact::kType] = "xchacha20-poly1305";
  in(before, Kind::Keys).items["k"][fact::kType] = "hmac";
  EXPECT_THAT(said(before, after), ElementsAre(testing::StartsWith("Changed")));
  in(before, Kind::Keys).items["k"][fact::kType] = "aes256-gcm96";
  EXPECT_THAT(said(before, after), ElementsAre(testing::StartsWith("Lost")));
}

TEST(Compare, WhatIsMissingIsLostAlsoFromASourceThatServed) {
  Inventory after = usual();
  in(after, Kind::Secrets).items.clear();
  EXPECT_THAT(said(usual(), after, {.live = true}),
              ElementsAre("Lost: The secrets a, b/c in kv/ are missing."));
}

TEST(Compare, AMountThatIsGoneIsSaidOnceAndAPartThatIsGoneAloneIsNoPass) {
  Inventory after = usual();
  drop(after, Kind::Secrets);
  EXPECT_THAT(said(usual(), after),
              ElementsAre(HasSubstr("Unreadable: The secrets in kv/ were not")));
  in(after, Kind::Engines).items.erase("kv/");
  EXPECT_THAT(said(usual(), after), ElementsAre("Lost: The secrets engine kv/ is missing."));
}

TEST(Compare, AnExcuseCoversAMountWithAllThatIsItsAndNothingElse) {
  Inventory after = usual();
  in(after, Kind::Engines).items.erase("db/");
  in(after, Kind::StaticRoles).items.clear();
  in(after, Kind::Leases).count = 0;
  in(after, Kind::EntityAliases).items.clear();
  in(after, Kind::Policies).items.clear();
  const Circumstances given{.excuses = {{Kind::Engines, "db/", "So be it."},
                                        {Kind::AuthMethods, "auth/git*", "That too."},
                                        {Kind::Engines, "shop", "Of another kind."}}};
  EXPECT_THAT(said(usual(), after, given),
              ElementsAre("Expected: The secrets engine db/ is missing. So be it.",
                          "Lost: The policy shop is missing.",
                          "Expected: The entity alias a1 is missing. That too."));
}

TEST(Compare, LeasesComeAndGo) {
  Inventory after = usual();
  in(after, Kind::Leases).count = 9;
  EXPECT_THAT(said(usual(), after),
              ElementsAre(HasSubstr("Changed: The number of leases in db/ is 9 instead of 10.")));
  in(after, Kind::Leases).count = 11;
  EXPECT_THAT(said(usual(), after), ElementsAre(testing::StartsWith("Expected")));
  in(after, Kind::Leases).counted_all = false;
  EXPECT_THAT(said(usual(), after), ElementsAre(testing::StartsWith("Unknown")));
}

TEST(Compare, WhatWasNotReadIsNeitherTheSameNorMissing) {
  Inventory blind = usual();
  in(blind, Kind::Policies) = {Kind::Policies, "", "permission denied"};
  in(blind, Kind::Secrets).items = {{"a", {{fact::kUnread, "internal error"}}},
                                    {"b/", {{fact::kUnread, "permission denied"}}}};
  EXPECT_THAT(said(blind, usual()),
              ElementsAre(HasSubstr("Unknown: The policies could not be read before"),
                          HasSubstr("Unknown: The secret a in kv/"),
                          HasSubstr("Unknown: The secret b/ in kv/")));
  EXPECT_THAT(said(usual(), blind),
              ElementsAre(HasSubstr("Unreadable: The policies cannot be read any more"),
                          HasSubstr("Unreadable: The secret a in kv/"),
                          HasSubstr("Unreadable: The secret b/ in kv/")));
  Inventory after = usual();
  in(after, Kind::Secrets).items.erase("a");
  EXPECT_THAT(said(blind, after), testing::Contains("Lost: The secret a in kv/ is missing."));
  in(blind, Kind::Engines).items["db/"] = {{fact::kUnread, "internal error"}};
  in(after, Kind::Engines).items["db/"][fact::kAnswers] = "no";
  EXPECT_THAT(said(blind, after).front(),
              HasSubstr("Lost: The secrets engine db/ does not answer"));
}

TEST(Compare, BeyondTheBoundOnlyTheCountIsComparedAndTheBoundIsSaid) {
  Inventory before{"", {part_of(Kind::Secrets, "kv/", {{"b", {}}, {"c", {}}})}};
  before.parts[0].below = "d";
  before.parts[0].count = 100;
  // A new name pushes the last one over the bound.
  Inventory after{"", {part_of(Kind::Secrets, "kv/", {{"a", {}}, {"b", {}}})}};
  after.parts[0].below = "c";
  after.parts[0].count = 99;
  EXPECT_THAT(said(before, after),
              ElementsAre("Changed: The secret a in kv/ is new.",
                          "Lost: The number of secrets in kv/ is 99 instead of 100.",
                          HasSubstr("unknown: of 100, the first 2 by name.")));
  EXPECT_THAT(said(before, after, {.live = true}),
              testing::Contains("Lost: The number of secrets in kv/ is 99 instead of 100."));
}

TEST(Compare, ManyDifferencesAreCounted) {
  Inventory before{"", {{Kind::Secrets, "kv/"}}};
  Inventory after = before;
  for (int number = 100; number < 200; ++number) {
    before.parts[0].items[std::to_string(number)][fact::kVersion] = std::to_string(number);
    after.parts[0].items[std::to_string(number)][fact::kVersion] = "1";
  }
  const auto lines = said(before, after);
  ASSERT_EQ(lines.size(), 21U);
  EXPECT_THAT(lines.back(), testing::MatchesRegex("Lost: .* 139 and 60 more in kv/ differ too."));
}

TEST(Compare, AnOidcKeyIdIsLostOnlyWithAllThatARoleCouldSignWith) {
  const Facts ec{{fact::kAlgorithm, "ES256"}};
  const Facts rsa{{fact::kAlgorithm, "RS256"}};
  const Inventory before{"",
                         {part_of(Kind::OidcKeys, "", {{"default", rsa}, {"shop", ec}}),
                          part_of(Kind::OidcKeyIds, "", {{"e1", ec}, {"e2", ec}, {"r", rsa}}),
                          part_of(Kind::OidcRoles, "", {{"shop", {{fact::kSigningKey, "shop"}}}})}};
  Inventory after = before;
  for (const auto& [id, grade] : {std::pair("r", "Expected"), {"e1", "Changed"}, {"e2", "Lost"}}) {
    in(after, Kind::OidcKeyIds).items.erase(id);
    EXPECT_THAT(said(before, after).back(), testing::StartsWith(grade));
  }
}

TEST(InventoryJson, ComesBackAsItWasAndNothingElseDoes) {
  Inventory inventory = usual();
  in(inventory, Kind::Policies) = {Kind::Policies, "", "permission denied"};
  in(inventory, Kind::Secrets).below = "x";
  in(inventory, Kind::Secrets).detailed = 1;
  in(inventory, Kind::Secrets).counted_all = false;
  json::object written = to_json(inventory);
  EXPECT_TRUE(*parse_inventory(written) == inventory);
  written["parts"].as_array()[0].as_object()["kind"] = "of a later release";
  EXPECT_TRUE(parse_inventory(written).is(ErrorKind::Malformed));
  EXPECT_TRUE(parse_inventory({}).is(ErrorKind::Malformed));
  for (const KindWords& words : kinds()) {
    EXPECT_EQ(&words_of(words.kind), &words);
  }
}

}  // namespace compare_test
}  // namespace baokeeper::inventory
