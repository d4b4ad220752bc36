// Which volume a survey proposes, and what it says may be lost.
#include "../../../src/operations/recovery/decide_survey.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::recovery {
namespace survey_test {

api::SurveyedVolume with_data(std::string server, std::uint64_t term, std::uint64_t index) {
  api::SurveyedVolume volume;
  volume.server = std::move(server);
  volume.state = api::VolumeState::Data;
  volume.term = term;
  volume.index = index;
  return volume;
}

std::string proposal(const std::vector<api::SurveyedVolume>& volumes) {
  const auto* newest = newest_volume(volumes);
  return newest == nullptr ? "none" : newest->server;
}

TEST(Survey, ALeaderThatWasCutOffLosesToAFollowerOfTheNextTerm) {
  EXPECT_EQ(proposal({with_data("ex-leader", 3, 173), with_data("follower", 4, 145)}), "follower");
  EXPECT_EQ(proposal({with_data("behind", 4, 140), with_data("ahead", 4, 145)}), "ahead");
}

TEST(Survey, AVolumeThatWasSetAsideCountsLast) {
  auto aside = with_data("aside", 9, 900);
  aside.set_aside = true;
  EXPECT_EQ(proposal({aside, with_data("present", 2, 20)}), "present");
  EXPECT_EQ(proposal({api::SurveyedVolume{}, aside}), "aside");
  EXPECT_EQ(proposal({api::SurveyedVolume{}}), "none");
}

TEST(Survey, SaysHowManyEntriesAreKnownToBeMissing) {
  api::RecoveryStatus status;
  status.highest_index = 175;
  auto volume = with_data("c-0", 4, 145);
  volume.last_write = WallTime(std::chrono::seconds{1798117200});
  EXPECT_EQ(loss_of(status, volume),
            "Writes that were acknowledged after 2026-12-24T13:00:00Z may be lost. At least 30 "
            "Raft entries are missing.");
}

}  // namespace survey_test
}  // namespace baokeeper::operations::recovery
