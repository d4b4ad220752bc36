// A thread finds what the check alone finds, and ends with its owner.
#include "../../../src/job/snapshot/check_beside.hpp"

#include "unit/snapshot/archive.hpp"

#include <gtest/gtest.h>

#include <random>

namespace baokeeper::job {
namespace check_beside_test {

/// Some megabytes that do not compress.
std::string large_snapshot() {
  std::mt19937 random(7);
  std::string state(3u << 20, '\0');
  for (auto& byte : state) {
    byte = static_cast<char>(random());
  }
  return snapshot::gzip(snapshot::tar(snapshot::files_of(state)));
}

snapshot::Verdict feed(CheckBeside& check, std::string_view bytes) {
  for (std::size_t at = 0; at < bytes.size() && check.feed(bytes.substr(at, 16'000));) {
    at += 16'000;
  }
  return check.finish();
}

TEST(CheckBeside, FindsWhatTheCheckAloneFinds) {
  const std::string bytes = large_snapshot();
  snapshot::ContainerCheck alone;
  alone.feed(bytes);
  ASSERT_TRUE(alone.finish().ok());
  for (const std::uint64_t small : {1u, 1u << 20, 64u << 20}) {
    CheckBeside check({}, small);
    const auto verdict = feed(check, bytes);
    ASSERT_TRUE(verdict.ok()) << verdict.message;
    EXPECT_EQ(check.facts(), alone.facts());
  }
}

TEST(CheckBeside, FindsADamagedByteAndAMissingEnd) {
  std::string bytes = large_snapshot();
  CheckBeside cut({}, 1);
  EXPECT_EQ(feed(cut, std::string_view(bytes).substr(0, bytes.size() - 1)).doubt,
            snapshot::Doubt::Truncated);
  bytes[bytes.size() / 2] ^= 1;
  CheckBeside damaged({}, 1);
  EXPECT_FALSE(feed(damaged, bytes).ok());
}

TEST(CheckBeside, EndsInTheMiddle) {
  const std::string bytes = large_snapshot();
  CheckBeside check({}, 1);
  EXPECT_TRUE(check.feed(std::string_view(bytes).substr(0, 1u << 20)));
}

}  // namespace check_beside_test
}  // namespace baokeeper::job
