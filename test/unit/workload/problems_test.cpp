#include "../../../src/workload/problems.hpp"

#include "../../../src/workload/debounce.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::workload::problems_test {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::IsEmpty;

const api::Problem kRefused{"OperatorLoginRefused", "It is refused."};
const api::Problem kEvicted{"Evicted", "The node ended it.", false, "c-1"};

/// The parameter says whether the operator has restarted since the problem was found.
class AfterAProblem : public testing::TestWithParam<bool> {
 protected:
  AfterAProblem() {
    if (!GetParam()) {
      problems.found(kRefused);
    }
    problems.begin_pass(kRefused);
  }
  Problems problems;
};

TEST_P(AfterAProblem, ACheckThatIsNotDueKeepsIt) {
  problems.unchanged(kRefused.reason);
  EXPECT_THAT(problems.current(), ElementsAre(kRefused));
}

TEST_P(AfterAProblem, OnlyItsOwnCheckCanLeaveItUnknown) {
  problems.unknown("QuorumLost");
  EXPECT_TRUE(problems.is_conclusive());
  problems.unknown(kRefused.reason);
  EXPECT_FALSE(problems.is_conclusive());
}

TEST_P(AfterAProblem, OnlyACompletePassClearsIt) {
  problems.mark_incomplete();
  problems.begin_pass(std::nullopt);
  EXPECT_TRUE(problems.is_reported(kRefused.reason));
  problems.begin_pass(std::nullopt);
  problems.unchanged(kRefused.reason);
  EXPECT_THAT(problems.current(), IsEmpty());
}

TEST_P(AfterAProblem, TheNextRoundKeepsTheNewerResult) {
  const api::Problem newer{kRefused.reason, "It is still refused."};
  problems.found(kEvicted);
  problems.found(newer);
  problems.repeat_from(1);
  problems.unchanged(kRefused.reason);
  EXPECT_THAT(problems.current(), ElementsAre(kEvicted, newer));
}

INSTANTIATE_TEST_SUITE_P(Restarted, AfterAProblem, testing::Bool());

TEST(Problems, AreKeptBySubject) {
  Problems problems;
  problems.found(kEvicted);
  problems.begin_pass(std::nullopt);
  EXPECT_FALSE(problems.unchanged_about("c-2"));
  EXPECT_TRUE(problems.unchanged_about("c-1"));
  EXPECT_THAT(problems.current(), ElementsAre(kEvicted));
}

TEST(Problems, OneFromStatusMayBeAboutAnySubject) {
  Problems problems;
  problems.begin_pass(api::Problem{kEvicted.reason, kEvicted.message});
  EXPECT_TRUE(problems.unchanged_about("c-2"));
  EXPECT_FALSE(problems.is_conclusive());
}

constexpr async::TimePoint kStart{};

TEST(Debounce, StartsAgainWhenTheSubjectChangesOrGoes) {
  Debounce timers;
  EXPECT_EQ(timers.update("k", "a", 30s, kStart).remaining, 30s);
  EXPECT_FALSE(timers.update("k", "a", 30s, kStart + 29s).fired);
  EXPECT_TRUE(timers.update("k", "a", 30s, kStart + 30s).fired);
  EXPECT_TRUE(timers.first_attempt("k"));
  EXPECT_FALSE(timers.first_attempt("k"));
  EXPECT_FALSE(timers.update("k", "b", 30s, kStart + 31s, true).fired);
  EXPECT_TRUE(timers.first_attempt("k"));
  EXPECT_FALSE(timers.update("k", "", 30s, kStart + 90s).fired);
  EXPECT_EQ(timers.update("k", "b", 30s, kStart + 91s).remaining, 30s);
}

TEST(Debounce, ContinuesALostTimerUntilItFiresByItself) {
  Debounce timers;
  EXPECT_TRUE(timers.update("k", "a", 30s, kStart, true).fired);
  EXPECT_TRUE(timers.update("k", "b", 30s, kStart + 10s).fired);
  EXPECT_FALSE(timers.update("k", "c", 30s, kStart + 50s).fired);
}

}  // namespace baokeeper::workload::problems_test
