// What is compared before a snapshot is sent: which doubts force may set aside, and which not.
#include "../../../src/job/restore/restore_checks.hpp"

#include <gtest/gtest.h>

namespace baokeeper::job {
namespace restore_checks_test {

const std::string kDigest = "sha256:" + std::string(64, 'a');

StoredSnapshot stored() {
  snapshot::Manifest manifest{
      .key = "p/x.snap", .cluster_id = "id", .version = "2.7.2", .size = 100, .digest = kDigest};
  return {.key = "p/x.snap", .size = 100, .has_manifest = true, .manifest = manifest};
}

snapshot::Facts facts() { return {.bytes = 100, .digest = kDigest, .sealed_sums = true}; }

std::string reason(const RestoreOutcome& doubt) {
  EXPECT_TRUE(!doubt || doubt->failure == RestoreFailure::Verification);
  return doubt ? doubt->reason : "";
}

std::string before(const StoredSnapshot& of, const Expected& expected, bool force = false) {
  return reason(doubt_of(of, expected, force));
}

TEST(RestoreChecks, WhatFitsIsNotDoubted) {
  EXPECT_EQ(before(stored(), {}), "");
  EXPECT_EQ(before(stored(), {kDigest, 100, "id", "2.7.2"}), "");
  EXPECT_EQ(reason(doubt_of(stored(), facts(), {kDigest, 100, "id", "2.7.2"}, false)), "");
}

TEST(RestoreChecks, WithoutAManifestOfItsOwnItMustBeForced) {
  auto none = stored();
  none.has_manifest = false;
  none.manifest.reset();
  EXPECT_EQ(before(none, {}), "ManifestMissing");
  EXPECT_EQ(before(none, {}, true), "");
  auto unreadable = stored();
  unreadable.manifest.reset();
  auto copied = stored();
  copied.manifest->key = "q/x.snap";
  auto other_size = stored();
  other_size.manifest->size = 99;
  for (const auto& unfit : {unreadable, copied, other_size}) {
    EXPECT_EQ(before(unfit, {}), "ManifestMismatch");
    EXPECT_EQ(before(unfit, {}, true), "");
  }
}

TEST(RestoreChecks, OneThatIsNotWholeIsSaidToBe) {
  auto cut = stored();
  cut.manifest->size = 400;
  const auto doubt = doubt_of(cut, Expected{}, false);
  ASSERT_TRUE(doubt);
  EXPECT_EQ(
      doubt->message,
      "the object has 100 bytes, but its manifest says 400, so it is damaged or was replaced. "
      "Restore another one");
}

TEST(RestoreChecks, ForceMakesNoExpectationTrue) {
  const Expected unmet[] = {{.digest = "sha256:" + std::string(64, 'b')},
                            {.size = 99},
                            {.cluster_id = "other"},
                            {.version = "2.7.1"}};
  for (const auto& expected : unmet) {
    EXPECT_EQ(before(stored(), expected), "ExpectationFailed");
    EXPECT_EQ(before(stored(), expected, true), "ExpectationFailed");
  }
}

TEST(RestoreChecks, WhatNothingTellsOfIsNotExpectedInVain) {
  auto none = stored();
  none.manifest.reset();
  EXPECT_EQ(before(none, {.cluster_id = "id"}, true), "ExpectationUnverifiable");
  EXPECT_EQ(before(none, {.version = "2.7.2"}, true), "ExpectationUnverifiable");
  EXPECT_EQ(before(none, {.digest = kDigest}, true), "") << "the bytes will tell";
  EXPECT_EQ(reason(doubt_of(none, facts(), {.digest = kDigest}, true)), "");
}

TEST(RestoreChecks, AnObjectHasTheSizeOfASnapshot) {
  auto wrong = stored();
  wrong.size = 0;
  EXPECT_EQ(before(wrong, {}, true), "Truncated");
  wrong.size = kUsualSnapshot + 1;
  EXPECT_EQ(before(wrong, {}, true), "TooLarge");
  EXPECT_EQ(before(wrong, {.largest = wrong.size}, true), "");
  const auto trouble = doubt_of(wrong, {}, true);
  EXPECT_NE(trouble->message.find("spec.source.maxSnapshotSizeBytes: 8589934593"),
            std::string::npos)
      << trouble->message;
}

TEST(RestoreChecks, BytesCountMoreThanWhatIsSaidOfThem) {
  auto other = facts();
  other.digest = "sha256:" + std::string(64, 'b');
  EXPECT_EQ(reason(doubt_of(stored(), other, {}, false)), "DigestMismatch");
  EXPECT_EQ(reason(doubt_of(stored(), other, {}, true)), "");
  EXPECT_EQ(reason(doubt_of(stored(), other, {.digest = kDigest}, true)), "ExpectationFailed");
  EXPECT_EQ(reason(doubt_of(stored(), other, {.cluster_id = "id"}, true)),
            "ExpectationUnverifiable");
  auto shorter = facts();
  shorter.bytes = 99;
  EXPECT_EQ(reason(doubt_of(stored(), shorter, {}, true)), "SizeMismatch");
  auto unsealed = facts();
  unsealed.sealed_sums = false;
  EXPECT_EQ(reason(doubt_of(stored(), unsealed, {}, false)), "SealUnknown");
  EXPECT_EQ(reason(doubt_of(stored(), unsealed, {}, true)), "");
}

// A newer minor version's data kills an older server.
TEST(RestoreChecks, AServerIsAtLeastAsNewAsTheSnapshot) {
  EXPECT_EQ(reason(doubt_of_version("2.6.2", "2.7.2", false)), "");
  EXPECT_EQ(reason(doubt_of_version("2.7.2", "2.7.0", false)), "");
  EXPECT_EQ(reason(doubt_of_version("2.7.0", "2.6.2", false)), "SnapshotTooNew");
  EXPECT_EQ(reason(doubt_of_version("3.0.0", "2.9.0", false)), "SnapshotTooNew");
  EXPECT_EQ(reason(doubt_of_version("3.0.0", "2.9.0", true)), "");
  for (const auto* unknown : {"", "latest"}) {
    EXPECT_EQ(reason(doubt_of_version(unknown, "2.7.2", false)), "VersionUnknown");
    EXPECT_EQ(reason(doubt_of_version("2.7.2", unknown, false)), "VersionUnknown");
    EXPECT_EQ(reason(doubt_of_version(unknown, "2.7.2", true)), "");
  }
}

}  // namespace restore_checks_test
}  // namespace baokeeper::job
