// Whole lives with many faults. BAOKEEPER_LIVES=N plays N of them, from the number that
// BAOKEEPER_FIRST_LIFE has; without it, BAOKEEPER_FAULT_SEED chooses lives that no other day has.
// A life that fails is shrunk, unless BAOKEEPER_SHRINK=0, and printed as a file for stories/.
// BAOKEEPER_LIFE=FILE plays that file and prints all that happens.
#include "fault/life/life.hpp"

#include "fault/life/plan.hpp"
#include "fault/life/shrink.hpp"
#include "fault/people_run.hpp"
#include "scenario/script.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <regex>

namespace baokeeper::fault::life_test {

using testing::ElementsAre;

constexpr std::uint64_t kLivesOfADay = 1000;

Lines lines_of(const std::string& path) {
  std::ifstream file(path);
  Lines lines;
  for (std::string line; std::getline(file, line);) {
    if (!line.empty() && !line.starts_with('#')) {
      lines.push_back(line);
    }
  }
  return lines;
}

Verdict play_in_copy(const Lines& lines) {
  return verdict_of_copy([&lines] { return play_life(lines); });
}

/// What a shorter life has to share with the long one: the rule and the reasons, without the times,
/// numbers and names that shrinking changes.
std::string kind_of(const Complaints& complaints) {
  if (complaints.empty()) {
    return {};
  }
  const auto& [rule, words] = *complaints.begin();
  const std::string text = rule == "ready" ? words.substr(0, words.find(':', words.find(';'))) : "";
  return std::regex_replace(rule + text, std::regex(R"(c-\S+|\d+)"), "N");
}

/// Whether known_failures.txt has "life | LINE | WORDS | why" for the start of a line of a shrunk
/// life, and words of each complaint.
bool is_known(const Lines& life, const Complaints& complaints) {
  const std::regex row(R"(life \| (.+?) \| (.+?) \| .+)");
  return std::ranges::any_of(lines_of("test/fault/known_failures.txt"), [&](const auto& line) {
    std::smatch known;
    const auto is_named = [&known](const auto& one) { return one.starts_with(known.str(1)); };
    return std::regex_match(line, known, row) && std::ranges::any_of(life, is_named) &&
           std::ranges::all_of(complaints, [&known](const auto& complaint) {
             return complaint.second.find(known.str(2)) != std::string::npos;
           });
  });
}

TEST(Lives, OfNewSeedsEndWell) {
  if (const char* path = std::getenv("BAOKEEPER_LIFE")) {
    const Verdict verdict = play_life(lines_of(path));
    std::cout << verdict.log;
    EXPECT_EQ(listed(verdict.complaints), "");
    return;
  }
  const auto first =
      number_in("BAOKEEPER_FIRST_LIFE", sample_from_environment().seed * kLivesOfADay);
  const auto count = number_in("BAOKEEPER_LIVES", 60);
  scenario::World{};  // reads the schemas once for all copies
  int known = 0;
  for (auto seed = first; seed < first + count; ++seed) {
    Lines life = plan_life(seed);
    const Complaints found = play_in_copy(life).complaints;
    if (found.empty()) {
      continue;
    }
    if (number_in("BAOKEEPER_SHRINK", 1) != 0) {
      life = shrink(life, [&found](const Lines& shorter) {
        return kind_of(play_in_copy(shorter).complaints) == kind_of(found);
      });
      if (is_known(life, found)) {
        RecordProperty("known", std::to_string(++known));
        std::cout << fmt::format("life {}: a known failure\n{}", seed, listed(found));
        continue;
      }
    }
    ADD_FAILURE() << fmt::format("life {}\n{}{}\n", seed, listed(found), fmt::join(life, "\n"));
  }
  RecordProperty("points", std::to_string(count));
  std::cout << fmt::format("{} lives, from number {}\n", count, first);
}

class FoundLife : public testing::TestWithParam<std::string> {};

TEST_P(FoundLife, EndsWell) {
  const Verdict verdict = play_life(lines_of(GetParam()));
  EXPECT_EQ(listed(verdict.complaints), "") << verdict.log;
}

INSTANTIATE_TEST_SUITE_P(Stories,
                         FoundLife,
                         testing::ValuesIn(scenario::scripts_in("test/fault/life/stories")),
                         [](const auto& info) {
                           return std::filesystem::path(info.param).stem().string();
                         });

TEST(LifeSearch, ShrinksToTheLinesAndFieldsThatMatter) {
  const auto fails = [](const Lines& life) {
    const std::string text = fmt::format("{}", fmt::join(life, "\n"));
    return std::regex_search(text, std::regex("backup[^]*wipe LAST[^]*velero"));
  };
  EXPECT_THAT(
      shrink({"workers a",
              R"(cluster c {"spec":{"backup":{},"replicas":5}})",
              "wipe FIRST",
              "settle",
              "wipe LAST",
              "run 4m",
              "settle",
              "velero",
              "settle"},
             fails),
      ElementsAre("workers a", R"(cluster c {"spec":{"backup":{}}})", "wipe LAST", "velero"));
}

TEST(LifeSearch, SeesThatWritesAreLost) {
  const Verdict verdict = play_life({"workers a",
                                     R"(cluster c {"spec": {"replicas": 1}})",
                                     "run 5s",
                                     "lose-namespace",
                                     "apply-again c"});
  EXPECT_THAT(listed(verdict.complaints), testing::HasSubstr("acknowledged writes"));
}

}  // namespace baokeeper::fault::life_test
