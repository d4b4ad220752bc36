// When leases are worth a warning, and when it ends.
#include "../../../../src/operations/warnings/decide_leases.hpp"
#include "../../../../src/operations/warnings/decide_servers.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::operations::warnings {
namespace leases_test {

using std::chrono::days;
using std::chrono::hours;
using std::chrono::minutes;
using std::chrono::seconds;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr std::int64_t kMiB = 1 << 20;

/// A leader whose metrics are read and judged as the operator does it.
struct WarningsOfLeases : testing::Test {
  /// Lets time pass, with a reading after each `step`.
  void pass(seconds length, double growth, seconds step = seconds{10}) {
    for (const Time end = now + length; now < end;) {
      now += step;
      leases = std::max(0.0, leases + growth * static_cast<double>(step.count()));
      history.add({.interval = {},
                   .leases = static_cast<std::int64_t>(leases),
                   .unused_data = 0,
                   .unused_log = unused_log,
                   .heap = heap,
                   .sources = sources},
                  now);
      auto found = decide_leases(history, facts, active);
      changes += found != active ? 1 : 0;
      active = std::move(found);
    }
  }

  std::vector<std::string> reasons() const {
    std::vector<std::string> all;
    all.reserve(active.size());
    for (const api::Warning& warning : active) {
      all.push_back(std::string(warning.reason) + " " + warning.subject);
    }
    return all;
  }

  LeaseFacts facts{{"team", "vault"}, "1Gi", std::nullopt};
  History history;
  Time now{days{20000}};
  double leases = 100;
  std::int64_t heap = 0;
  std::int64_t unused_log = 0;
  std::vector<Source> sources;
  std::vector<api::Warning> active;
  int changes = 0;
};

TEST_F(WarningsOfLeases, AFloodIsNamedInHalfAMinuteAndOnlyOnce) {
  pass(hours{1}, 0);
  sources = {{"shop/", "auth/approle/", days{32}, 300}};
  pass(seconds{30}, 300);
  ASSERT_THAT(reasons(), ElementsAre("LeasesGrowing shop/auth/approle/"));
  EXPECT_THAT(active[0].message, HasSubstr("kubectl baokeeper leases vault -n team"));
  pass(minutes{2}, 300);
  EXPECT_EQ(changes, 1);
}

TEST_F(WarningsOfLeases, ASlowLeakIsNamedDaysAheadAlthoughNoReadingSeesALogin) {
  pass(hours{12}, 0.25, minutes{5});
  ASSERT_THAT(reasons(), ElementsAre("LeasesGrowing "));
  EXPECT_THAT(active[0].message, HasSubstr("15 a minute"));
  EXPECT_THAT(active[0].message, HasSubstr("in 5 days"));
  pass(days{1}, 0.25, minutes{5});
  EXPECT_EQ(changes, 1);
  EXPECT_LT(history.samples().size(), 60U);
}

TEST_F(WarningsOfLeases, GrowthThatNeedsMonthsIsNoWarning) {
  pass(days{10}, 0.02, minutes{5});
  EXPECT_EQ(changes, 0);
}

TEST_F(WarningsOfLeases, AClientThatWorksInBurstsDoesNotMakeItFlap) {
  for (int burst = 0; burst < 40; ++burst) {
    sources = {{"", "auth/jwt/", days{32}, 50}};
    pass(seconds{10}, 50);
    sources.clear();
    pass(minutes{5}, 0, minutes{1});
  }
  EXPECT_THAT(reasons(), ElementsAre("LeasesGrowing auth/jwt/"));
  EXPECT_EQ(changes, 1);
}

TEST_F(WarningsOfLeases, OneStepIsNoTrend) {
  pass(minutes{30}, 0);
  sources = {{"", "auth/jwt/", days{32}, 900}};
  pass(seconds{10}, 900);
  sources.clear();
  pass(hours{2}, 0);
  EXPECT_EQ(changes, 0);
}

TEST_F(WarningsOfLeases, ANewLeaderThatLoadsItsLeasesDoesNotGrow) {
  leases = 0;
  pass(minutes{1}, 800);
  pass(hours{1}, 0);
  EXPECT_EQ(changes, 0);
}

TEST_F(WarningsOfLeases, AWarningOutlastsANewLeadersCountFromZero) {
  active = {{"TooManyLeases", "auth/jwt/", "earlier words", now, 90'000}};
  leases = 0;
  pass(minutes{3}, 500);
  pass(minutes{5}, 0);
  EXPECT_EQ(changes, 0);
}

TEST_F(WarningsOfLeases, TheLeakIsNamedAndNotTheBusiestMount) {
  sources = {{"", "auth/kubernetes/", minutes{1}, 200}, {"", "database/", days{32}, 5}};
  pass(minutes{30}, 5);
  EXPECT_THAT(reasons(), ElementsAre("LeasesGrowing database/"));
}

TEST_F(WarningsOfLeases, ShortTtlsLevelOffByThemselves) {
  sources = {{"", "auth/kubernetes/", minutes{10}, 50}};
  pass(minutes{10}, 50);
  pass(hours{1}, 0);
  EXPECT_EQ(changes, 0);
}

TEST_F(WarningsOfLeases, AShortTtlInAWideRangeGetsTimeToLevelOff) {
  facts.memory_limit = "128Mi";
  sources = {{"", "auth/approle/", minutes{10}, 25}};
  pass(seconds{90}, 25);
  EXPECT_EQ(changes, 0);
  pass(seconds{30}, 25);
  EXPECT_THAT(reasons(), ElementsAre("LeasesGrowing auth/approle/"));
}

TEST_F(WarningsOfLeases, TooManyBeginsAtHalfOfWhatFitsAndEndsWellBelow) {
  leases = 62'000;
  pass(minutes{2}, 0);
  EXPECT_THAT(active, IsEmpty());
  for (const double number : {63'000.0, 61'000.0, 63'000.0, 51'000.0}) {
    leases = number;
    pass(minutes{2}, 0);
  }
  EXPECT_THAT(reasons(), ElementsAre("TooManyLeases "));
  EXPECT_EQ(changes, 1);
  facts.memory_limit = "2Gi";
  pass(seconds{10}, 0);
  EXPECT_THAT(active, IsEmpty());
}

TEST_F(WarningsOfLeases, HeavyLeasesCountByTheHeapAndOtherDataDoesNot) {
  heap = 800 * kMiB;
  pass(minutes{2}, 0);
  EXPECT_THAT(active, IsEmpty());
  history = {};
  leases = 30'000;
  for (const std::int64_t mebibytes : {800, 400, 800, 400}) {
    heap = mebibytes * kMiB;
    pass(minutes{2}, 0);
  }
  ASSERT_EQ(changes, 1);
  EXPECT_THAT(active[0].message, HasSubstr("800 MiB of its memory limit of 1Gi"));
}

TEST_F(WarningsOfLeases, OnlyLogPagesThatStayFreeAreReclaimable) {
  api::WarningSettings settings;
  settings.reclaimable_bytes = 128 * kMiB;
  const auto space = [&] { return decide_space(history, settings, facts.cluster, "vault-0", {}); };
  for (int snapshot = 0; snapshot < 5; ++snapshot) {
    unused_log = 0;
    pass(minutes{1}, 0);
    unused_log = 500 * kMiB;
    pass(minutes{1}, 0);
    EXPECT_THAT(space(), IsEmpty());
  }
  pass(minutes{6}, 0);
  ASSERT_EQ(space().size(), 1U);
  EXPECT_THAT(space()[0].message, HasSubstr("kubectl baokeeper replace vault -n team"));
}

TEST(WarningsReading, LeavesOutBatchTokensAndTheOperatorsOwnLogins) {
  const auto counter = [](const char* name, const char* ns, const char* mount, const char* type) {
    return bao::Measurement{
        name,
        5,
        {{"namespace", ns}, {"mount_point", mount}, {"creation_ttl", "2d"}, {"token_type", type}}};
  };
  const Reading reading =
      reading_of({"now",
                  {{"own.vault-0.expire.num_leases", 1.2e6}},
                  {counter("own.token.creation", "root", "auth/jwt-operator/", "service"),
                   counter("own.token.creation", "root", "auth/jwt/", "batch"),
                   counter("own.identity.entity.creation", "root", "auth/jwt/", ""),
                   counter("own.secret.lease.creation", "a/b", "database/", "")}},
                 "auth/jwt-operator/");
  EXPECT_EQ(reading.leases, 1'200'000);
  EXPECT_EQ(reading.unused_data, std::nullopt);
  ASSERT_EQ(reading.sources.size(), 1U);
  EXPECT_EQ(reading.sources[0].path(), "a/b/database/");
  EXPECT_EQ(reading.sources[0].plateau(), 0.5 * 2 * 86400);
}

}  // namespace leases_test
}  // namespace baokeeper::operations::warnings
