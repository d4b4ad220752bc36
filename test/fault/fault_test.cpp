// Every story once more, spoiled at each point of a sample (spoil.hpp has the kinds). Whatever
// happens, the end state is the same, nothing is violated on the way, and the operator comes to
// rest. The number of points is a property of each test.
#include "fault/known.hpp"
#include "fault/reference.hpp"
#include "scenario/script.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <sstream>

namespace baokeeper::fault {
namespace fault_test {

// Requests of a window at rest may differ by what its moment decides: a relist and a watch's end of
// every kind more or less, a safety pass more or less. A loop that polls costs far more.
constexpr std::size_t kRequestsByMoment = 60;
constexpr std::size_t kBaoCallsByMoment = 60;

/// The command that plays this point alone.
std::string replay(const Spoil& spoil) {
  const auto* test = testing::UnitTest::GetInstance()->current_test_info();
  return fmt::format(
      "replay: BAOKEEPER_FAULT_POINT='{}' build/deep/test/fault/fault_test --gtest_filter={}.{}",
      text_of(spoil),
      test->test_suite_name(),
      test->name());
}

/// The lines that differ, each from a little before its first difference.
std::string differences(const std::string& expected_text, const std::string& got_text) {
  constexpr std::size_t before = 150, shown = 500;
  std::istringstream expected(expected_text), got(got_text);
  std::string a, b, told;
  for (int lines = 0; lines < 5 && std::getline(expected, a);) {
    b.clear();
    std::getline(got, b);
    if (a == b) {
      continue;
    }
    ++lines;
    const auto place = std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first - a.begin();
    const auto from = std::max<std::ptrdiff_t>(0, place - static_cast<std::ptrdiff_t>(before));
    const auto piece = [from](const std::string& line) {
      const auto begin = std::min(line.size(), static_cast<std::size_t>(from));
      return line.substr(begin, shown);
    };
    told += fmt::format(
        "{} ...\n  expected {}\n  got      {}\n", a.substr(0, a.find(' ')), piece(a), piece(b));
  }
  return told.empty() ? "more lines than expected" : told;
}

/// Only the answer to sys/init carries the root token: where the operator ends before it has kept
/// it, or the answer is lost, the end rightly differs. Then a person is told; that no second
/// cluster is made is among the violations.
bool lost_a_token(const Outcome& expected, const Outcome& outcome) {
  return outcome.tokens_at_risk > 0 && outcome.tokens_told_lost > expected.tokens_told_lost;
}

/// A seal key whose Secret somebody took away is known to the process that had read it, and to no
/// other: a story in which a person relies on that process ends otherwise with another one.
bool lost_a_key(const Outcome& expected, const Outcome& outcome) {
  return outcome.key_at_risk && outcome.keys_told_lost > expected.keys_told_lost;
}

/// How many keys, CAs and secret IDs the simulated engines have made.
int made_in(const Outcome& outcome) {
  constexpr std::string_view kCount = R"("made":)";
  int made = 0;
  for (auto at = outcome.state.find(kCount); at != std::string::npos;
       at = outcome.state.find(kCount, at + 1)) {
    made += std::atoi(outcome.state.c_str() + at + kCount.size());
  }
  return made;
}

/// A request that is sent once may be lost between its record and its answer. Then a person is
/// told, and nothing is made that nobody has asked for.
bool lost_a_request(const Outcome& expected, const Outcome& outcome) {
  const bool is_told = outcome.requests_told_lost > 0 ||
                       outcome.state.find("SentWithoutAnswer") != std::string::npos;
  return is_told && made_in(outcome) <= made_in(expected);
}

bool ends_alike(const Outcome& expected, const Outcome& outcome) {
  return outcome.state == expected.state || outcome.earlier_state == expected.state;
}

/// What a spoiled run did that `expected`, the unspoiled one, did not; "" for nothing.
std::string complaints(const Outcome& expected, const Outcome& outcome, const Spoil& spoil) {
  std::string found;
  const auto complain = [&found](std::string_view words) { found += fmt::format("- {}\n", words); };
  if (outcome.hit.empty()) {
    complain("the point was never reached");
  }
  if (outcome.alive != expected.alive) {
    complain("no operator ran at the end");
  }
  for (const auto& violation : outcome.violations) {
    complain(violation);
  }
  const bool may_stop = spoil.kind == Spoil::Kind::ClockFarAhead || outcome.elected_later_version;
  const bool rests_alike = !may_stop && !expected.rest.on_schedule;
  if (!outcome.rest.writes.empty()) {
    complain("it writes without end:\n" + outcome.rest.writes);
  }
  const auto& rest = expected.rest;
  if (rests_alike && outcome.rest.requests > rest.requests + kRequestsByMoment) {
    complain(fmt::format("{} requests at rest, not {}", outcome.rest.requests, rest.requests));
  }
  if (rests_alike && outcome.rest.bao_calls > rest.bao_calls + kBaoCallsByMoment) {
    complain(fmt::format("{} calls at rest, not {}", outcome.rest.bao_calls, rest.bao_calls));
  }
  if (!ends_alike(expected, outcome) && !may_stop && !lost_a_token(expected, outcome) &&
      !lost_a_key(expected, outcome) && !lost_a_request(expected, outcome)) {
    complain("another end state\n" + differences(expected.state, outcome.state));
  }
  return found.empty()
             ? found
             : fmt::format("{} ({})\n{}\n{}", text_of(spoil), outcome.hit, replay(spoil), found);
}

class Fault : public testing::TestWithParam<std::string> {};

std::string story_of(const std::string& path) { return std::filesystem::path(path).stem(); }

TEST_P(Fault, EndsAsWithoutIt) {
  const auto commands = commands_of(GetParam());
  if (const Spoil single = point_from_environment(); single.kind != Spoil::Kind::Nothing) {
    const Outcome expected = run_story(commands, {});
    const Outcome outcome = run_story(commands, single);
    std::cout << outcome.told << std::flush;
    EXPECT_EQ(complaints(expected, outcome, single), "");
    return;
  }
  Branches branches(story_of(GetParam()), sample_from_environment());
  const Outcome expected = run_story(commands, branches);
  if (branches.is_branch()) {
    branches.end(packed(expected));
  }
  ASSERT_THAT(expected.violations, testing::IsEmpty());
  ASSERT_EQ(expected.rest.writes, "");
  ASSERT_GT(branches.points(), 0U);
  RecordProperty("points", std::to_string(branches.visits().size()));
  RecordProperty("all_points", std::to_string(branches.points()));
  std::cout << fmt::format("{}: {} of {} points, seed {}\n",
                           story_of(GetParam()),
                           branches.visits().size(),
                           branches.points(),
                           sample_from_environment().seed);
  int known = 0;
  for (const auto& [spoil, status, report] : branches.visits()) {
    if (status != 0) {
      ADD_FAILURE() << fmt::format(
          "{}: its process ended with status {:#x}\n{}", text_of(spoil), status, replay(spoil));
      continue;
    }
    Outcome outcome = unpacked_outcome(report);
    if (!ends_alike(expected, outcome) &&
        is_known_failure(story_of(GetParam()), text_of(spoil), "end")) {
      ++known;
      outcome.state = expected.state;  // the other rules still count
    }
    if (const auto found = complaints(expected, outcome, spoil); !found.empty()) {
      ADD_FAILURE() << found;
    }
  }
  RecordProperty("known", std::to_string(known));
}

std::string name_of(const testing::TestParamInfo<std::string>& info) {
  return story_of(info.param);
}

INSTANTIATE_TEST_SUITE_P(Stories,
                         Fault,
                         testing::ValuesIn(scenario::scripts_in("test/scenario/stories")),
                         name_of);

}  // namespace fault_test
}  // namespace baokeeper::fault
