// Which voters start first on volumes that may come from a backup.
#include "../../../src/pod/start/decide_start.hpp"

#include <gtest/gtest.h>

namespace baokeeper::pod {
namespace decide_start_test {

using State = OtherVoter::State;

/// Voter `own` of those whose logs end at these indexes; 0 is a voter that is silent.
StartView view_of(std::size_t own, const std::vector<std::uint64_t>& ends) {
  StartView seen{"c-" + std::to_string(own), {1, ends.at(own)}, VolumePast::InUse};
  for (std::size_t at = 0; at < ends.size(); ++at) {
    if (at != own) {
      seen.voters.push_back(
          {"c-" + std::to_string(at), ends[at] == 0 ? State::Silent : State::Waits, {1, ends[at]}});
    }
  }
  return seen;
}

/// A letter for each voter: it Starts, Waits, is Behind the standby, or is silent.
std::string verdicts(const std::vector<std::uint64_t>& ends, std::uint64_t standby_index = 0) {
  std::string letters;
  for (std::size_t own = 0; own < ends.size(); ++own) {
    StartView seen = view_of(own, ends);
    seen.standby_index = standby_index;
    letters += ends[own] == 0 ? '-' : std::string_view("SWB").at(std::size_t(decide_start(seen)));
  }
  return letters;
}

TEST(DecideStart, StartsABareMajorityWithTheNewestLog) {
  EXPECT_EQ(verdicts({100}), "S");
  EXPECT_EQ(verdicts({100, 110}), "SS");
  EXPECT_EQ(verdicts({100, 100, 110}), "SWS");
  EXPECT_EQ(verdicts({100, 100, 100}), "SSW");
  EXPECT_EQ(verdicts({100, 101, 102, 103}), "WSSS");
  EXPECT_EQ(verdicts({104, 100, 103, 101, 102}), "SWSWS");
}

TEST(DecideStart, GoesByTheTermBeforeTheIndex) {
  StartView seen = view_of(2, {110, 110, 100});
  seen.end.term = 2;
  EXPECT_EQ(decide_start(seen), StartVerdict::Start);
}

TEST(DecideStart, WaitsForASilentVoterOnlyWhereNoneRuns) {
  EXPECT_EQ(verdicts({100, 100, 0}), "WW-");
  StartView seen = view_of(0, {100, 0, 0});
  seen.voters[0].state = State::Runs;
  EXPECT_EQ(decide_start(seen), StartVerdict::Start) << "the other one needs it for a majority";
  seen.voters[1].state = State::Runs;
  EXPECT_EQ(decide_start(seen), StartVerdict::Wait) << "those two are electing";
  seen.has_leader = true;
  EXPECT_EQ(decide_start(seen), StartVerdict::Start);
}

TEST(DecideStart, DoesNotWaitForEverOrAfterACleanStop) {
  StartView seen = view_of(0, {100, 0, 0});
  seen.is_patient = false;
  EXPECT_EQ(decide_start(seen), StartVerdict::Start);
  seen.is_patient = true;
  seen.past = VolumePast::StoppedCleanly;
  EXPECT_EQ(decide_start(seen), StartVerdict::Start);
  seen.awaits_standby = true;
  EXPECT_EQ(decide_start(seen), StartVerdict::Wait);
}

TEST(DecideStart, StartsNobodyBehindTheStandby) {
  EXPECT_EQ(verdicts({100}, 100), "S");
  EXPECT_EQ(verdicts({100}, 101), "B");
  EXPECT_EQ(verdicts({100, 105, 100}, 110), "BBB");
  EXPECT_EQ(verdicts({100, 110, 100}, 110), "WSW");
  EXPECT_EQ(verdicts({100, 0, 0}, 110), "W--") << "a minority may be behind";
  StartView seen = view_of(0, {100, 100, 0});
  seen.standby_index = 110;
  seen.is_patient = false;
  EXPECT_EQ(decide_start(seen), StartVerdict::StandbyMayBeAhead);
  seen.voters[1].state = State::Runs;
  EXPECT_EQ(decide_start(seen), StartVerdict::Start);
}

TEST(DecideStart, WaitsForASilentStandbyOnlyOnARestoredVolume) {
  StartView seen = view_of(0, {100});
  seen.is_standby_silent = true;
  EXPECT_EQ(decide_start(seen), StartVerdict::Start);
  seen.past = VolumePast::Restored;
  seen.is_patient = false;
  EXPECT_EQ(decide_start(seen), StartVerdict::StandbyMayBeAhead);
  seen.standby_index = 90;
  EXPECT_EQ(decide_start(seen), StartVerdict::StandbyMayBeAhead) << "only a stale server answers";
  seen.is_standby_silent = false;
  EXPECT_EQ(decide_start(seen), StartVerdict::Start);
}

}  // namespace decide_start_test
}  // namespace baokeeper::pod
