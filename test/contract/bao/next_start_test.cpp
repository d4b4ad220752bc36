// What the operator asks to learn whether a server would start again.
#include "story.hpp"

namespace baokeeper::contract {
namespace next_start_test {

using std::chrono::seconds;

class BaoNextStart : public testing::TestWithParam<Subject> {};

INSTANTIATE_TEST_SUITE_P(,
                         BaoNextStart,
                         testing::ValuesIn(subjects({"2.6.2", "2.7.2"})),
                         [](const auto& info) { return info.param.name(); });

CONTRACT_STORY(BaoNextStart, TheSealIsTestedWithoutATokenAndWithoutAWrite) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  co_await wait(seconds{3});
  const auto before = co_await client().leader(at(0));
  const auto tested = co_await client().test_seal(at(0));
  const auto served = co_await client().serves(at(0));
  const auto after = co_await client().leader(at(0));
  CO_ASSERT_TRUE(before.ok() && after.ok());
  EXPECT_TRUE(tested.ok());
  EXPECT_TRUE(served.ok());
  EXPECT_EQ(after->committed_index, before->committed_index);
}

CONTRACT_STORY(BaoNextStart, TheLeaderShowsItsLeasesWithoutTelemetrySettings) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  auto leases = co_await client().count_leases(at(0), root);
  for (int second = 0; second < 60 && leases.is(ErrorKind::NotFound); ++second) {
    co_await wait(seconds{1});
    leases = co_await client().count_leases(at(0), root);
  }
  CO_ASSERT_TRUE(leases.ok());
  EXPECT_EQ(*leases, 0);
}

}  // namespace next_start_test
}  // namespace baokeeper::contract
