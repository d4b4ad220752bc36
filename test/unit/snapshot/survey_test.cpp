#include "baokeeper/snapshot/survey.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace baokeeper::snapshot {
namespace survey_test {

const KeyScope kScope{"", "ns", "c"};
const std::optional<std::string> kAlone = "";
const std::optional<std::string> kBesideOther = "some key";
const std::optional<std::string> kNotRecorded;

std::chrono::sys_seconds hour(int number) {
  return std::chrono::sys_seconds{std::chrono::hours{500'000 + number}};
}

StoredObject bare(int at) { return {object_key(kScope, {"", hour(at), "00000000"}), 1, {}}; }

StoredObject taken(int at, std::string owner, std::string id, std::optional<std::string> other) {
  StoredObject object = bare(at);
  object.manifest = Manifest{.key = object.key,
                             .namespace_ = "ns",
                             .cluster = "c",
                             .cluster_id = std::move(id),
                             .size = 1,
                             .taken_at = hour(at),
                             .owner = std::move(owner),
                             .other_data = std::move(other)};
  return object;
}

/// What cluster "me", which was created at hour 10 and has data "mine", makes of these.
std::string found(const std::vector<StoredObject>& newest_first, int acknowledged = -1) {
  StoreSurvey survey(kScope,
                     {.cluster_id = "mine", .uid = "me", .created = hour(10), .since = hour(10)},
                     hour(acknowledged));
  for (const auto& object : newest_first) {
    if (!survey.see(object)) {
      break;
    }
  }
  const auto other = survey.result();
  const auto hours = [](std::chrono::sys_seconds time) {
    return std::chrono::floor<std::chrono::hours>(time - hour(0)).count();
  };
  return !other ? "none"
                : fmt::format(
                      "{} until {}{}",
                      hours(parse_object_key(kScope, other->key).value_or(KeyParts{}).taken_at),
                      hours(other->until),
                      other->newcomer ? ", newcomer" : "");
}

TEST(StoreSurvey, AnEmptyClusterFindsTheLostDataAlsoBehindItsOwnSnapshots) {
  EXPECT_EQ(found({}), "none");
  EXPECT_EQ(found({taken(11, "me", "mine", kBesideOther),
                   taken(2, "lost", "real", kAlone),
                   taken(1, "lost", "real", kAlone)}),
            "2 until 2");
  EXPECT_EQ(found({taken(11, "", "mine", kNotRecorded), taken(2, "", "real", kNotRecorded)}),
            "2 until 2");
}

TEST(StoreSurvey, ASecondEmptyClusterNamesTheRealDataAndNotTheFirstEmptyOnes) {
  EXPECT_EQ(found({taken(5, "first", "empty", kBesideOther), taken(2, "lost", "real", kAlone)}),
            "2 until 5");
}

TEST(StoreSurvey, ASnapshotWithoutAManifestCountsIfItIsOlderThanTheCluster) {
  EXPECT_EQ(found({bare(11), bare(3), bare(2)}), "3 until 3");
  EXPECT_EQ(found({bare(11)}), "none");
  StoredObject under_way = bare(9);
  under_way.mark = "me/mine";
  EXPECT_EQ(found({under_way}), "none") << "the operator's clock is behind the API server's";
}

TEST(StoreSurvey, AnAcknowledgementCountsOnlyUpToItsTime) {
  EXPECT_EQ(found({taken(2, "lost", "real", kAlone), bare(1)}, 2), "none");
  EXPECT_EQ(found({taken(3, "later", "real", kAlone)}, 2), "3 until 3");
}

TEST(StoreSurvey, DataThatARestoreHasReplacedIsNoProblem) {
  EXPECT_EQ(found({taken(11, "me", "empty", kBesideOther), taken(2, "lost", "mine", kAlone)}),
            "none");
  EXPECT_EQ(found({taken(5, "first", "empty", kBesideOther), taken(2, "lost", "mine", kAlone)}),
            "none");
}

TEST(StoreSurvey, LostDataIsFoundAgainWhenItsRestoreIsUndone) {
  EXPECT_EQ(found({taken(12, "me", "real", kAlone),
                   taken(11, "me", "mine", kBesideOther),
                   taken(2, "lost", "real", kAlone)}),
            "12 until 2");
}

TEST(StoreSurvey, DataThatTheSameClusterHadBeforeItsVolumesWereLostIsOne) {
  EXPECT_EQ(found({taken(2, "me", "real", kAlone)}), "2 until 2");
}

TEST(StoreSurvey, TheClusterThatWasThereFirstIsNotToldToRestore) {
  EXPECT_EQ(found({taken(12, "twin", "other", kBesideOther), taken(11, "me", "mine", kAlone)}),
            "12 until 12, newcomer");
  EXPECT_EQ(found({taken(12, "copy", "mine", kAlone)}), "12 until 12, newcomer");
}

TEST(StoreSurvey, AClusterThatBeganFromASnapshotFindsTheNewerOnesOfItsFormerLife) {
  const Owner owner{.cluster_id = "mine", .uid = "me", .since = hour(10), .origin = "second"};
  const StoredObject newer = taken(5, "lost", "mine", kAlone);
  StoreSurvey survey(kScope, owner, hour(1));
  survey.see(newer);
  EXPECT_EQ(survey.result(), (OtherData{newer.key, "mine", hour(5), false}));
}

TEST(StoreSurvey, AManifestThatFoundNothingEndsTheSearch) {
  EXPECT_EQ(found({taken(11, "me", "mine", kAlone), taken(2, "lost", "real", kAlone)}), "none");
}

}  // namespace survey_test
}  // namespace baokeeper::snapshot
