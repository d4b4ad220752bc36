#include "baokeeper/snapshot/object_key.hpp"

#include "baokeeper/base/duration.hpp"

#include <gtest/gtest.h>

#include <random>

namespace baokeeper::snapshot {
namespace object_key_test {

const KeyScope kScope{"prod", "ns", "c"};

std::chrono::sys_seconds at(std::string_view text) {
  return std::chrono::floor<std::chrono::seconds>(parse_rfc3339(text).value());
}

// The examples are those of the existing operator.
TEST(ObjectKey, IsTheOneThatBucketsHold) {
  const auto time = at("2025-01-15T03:00:00Z");
  EXPECT_EQ(object_key(kScope, {"pre-upgrade", time, "1a2b3c4d"}),
            "prod/ns/c/pre-upgrade-2025-01-15T03-00-00Z-1a2b3c4d.snap");
  EXPECT_EQ(object_key({"", "ns", "c"}, {"", time, "1a2b3c4d"}),
            "ns/c/2025-01-15T03-00-00Z-1a2b3c4d.snap");
  EXPECT_EQ(object_key({"/a/b//", "ns", "c"}, {"", time, "1a2b3c4d"}),
            "a/b/ns/c/2025-01-15T03-00-00Z-1a2b3c4d.snap");
}

TEST(ObjectKey, ListsOfOneClusterHoldNoOther) {
  EXPECT_EQ(list_prefix(kScope), "prod/ns/c/");
  EXPECT_EQ(list_prefix({"", "ns", "c"}), "ns/c/");
  EXPECT_FALSE(parse_object_key({"", "ns", "c"}, "ns/cc/2025-01-15T03-00-00Z-1a2b3c4d.snap"));
  EXPECT_FALSE(parse_object_key(kScope, "ns/c/2025-01-15T03-00-00Z-1a2b3c4d.snap"));
  EXPECT_FALSE(parse_object_key({"", "ns", "c"}, "prod/ns/c/2025-01-15T03-00-00Z-1a2b3c4d.snap"));
}

TEST(ObjectKey, WhatIsWrittenIsRead) {
  std::mt19937 random(20261128);
  for (int round = 0; round < 2000; ++round) {
    const char* labels[] = {"", "pre-upgrade", "a", "x-1", "2025-01-15T03-00-00Z"};
    KeyParts parts{labels[random() % std::size(labels)],
                   std::chrono::sys_seconds(std::chrono::seconds(random())),
                   ""};
    for (int digit = 0; digit < 8; ++digit) {
      parts.id += "0123456789abcdef"[random() % 16];
    }
    const auto key = object_key(kScope, parts);
    EXPECT_EQ(parse_object_key(kScope, key), parts) << key;
  }
}

TEST(ObjectKey, OnlyOneFormIsOurs) {
  const std::string good = "2025-01-15T03-00-00Z-1a2b3c4d.snap";
  ASSERT_TRUE(parse_object_key(kScope, "prod/ns/c/" + good));
  for (const std::string_view name : {"",
                                      ".snap",
                                      "1a2b3c4d.snap",
                                      "-1a2b3c4d.snap",
                                      "2025-01-15T03-00-00Z-1a2b3c4d",
                                      "2025-01-15T03-00-00Z-1a2b3c4d.snap.json",
                                      "2025-01-15T03-00-00Z-1a2b3c4d.SNAP",
                                      "2025-01-15T03-00-00Z-1a2b3c4.snap",
                                      "2025-01-15T03-00-00Z-1a2b3c4de.snap",
                                      "2025-01-15T03-00-00Z-1A2B3C4D.snap",
                                      "2025-01-15T03-00-00Z-1a2b3c4g.snap",
                                      "2025-01-15T03-00-00Z_1a2b3c4d.snap",
                                      "2025-01-15T03:00:00Z-1a2b3c4d.snap",
                                      "2025-02-30T03-00-00Z-1a2b3c4d.snap",
                                      "2025-01-15T24-00-00Z-1a2b3c4d.snap",
                                      "2025-01-15T03-00-60Z-1a2b3c4d.snap",
                                      "2025-01-15t03-00-00z-1a2b3c4d.snap",
                                      "-2025-01-15T03-00-00Z-1a2b3c4d.snap",
                                      "x2025-01-15T03-00-00Z-1a2b3c4d.snap",
                                      "a/2025-01-15T03-00-00Z-1a2b3c4d.snap",
                                      "a b-2025-01-15T03-00-00Z-1a2b3c4d.snap",
                                      "notes.txt"}) {
    EXPECT_FALSE(parse_object_key(kScope, "prod/ns/c/" + std::string(name))) << name;
  }
}

TEST(ObjectKey, AManifestLiesBesideItsSnapshot) {
  EXPECT_EQ(manifest_key("ns/c/x.snap"), "ns/c/x.snap.json");
  EXPECT_EQ(key_of_manifest("ns/c/x.snap.json"), "ns/c/x.snap");
  EXPECT_EQ(key_of_manifest("ns/c/x.snap"), "");
  EXPECT_EQ(key_of_manifest("ns/c/x.json"), "");
}

TEST(JobNames, AreThoseOfTheExistingOperatorWhereTheyFit) {
  const auto time = at("2025-01-15T03:04:05Z");
  EXPECT_EQ(backup_job_name("c", time), "backup-c-20250115-030405");
}

TEST(JobNames, AreDifferentAndFitHoweverLongTheirOwnersNameIs) {
  const std::string long_name(52, 'c');
  const auto time = at("2025-01-15T03:04:05Z");
  const auto name = backup_job_name(long_name, time);
  EXPECT_LE(name.size(), 63U);
  EXPECT_TRUE(name.ends_with("-20250115-030405")) << name;
  EXPECT_NE(name, backup_job_name(std::string(51, 'c') + "d", time));
  EXPECT_NE(name, backup_job_name(long_name, time + std::chrono::seconds(1)));
}

}  // namespace object_key_test
}  // namespace baokeeper::snapshot
