// The gate's share of fuzzing: every target gets its seeds and some changes of them, the same each
// time. It finds crashes, exceptions and broken properties; dev/fuzz adds sanitizers and coverage.
#include "fuzz/mutate.hpp"
#include "fuzz/target.hpp"

#include <gtest/gtest.h>

namespace baokeeper::fuzz {
namespace fuzz_test {

constexpr unsigned kSeed = 1;
constexpr int kChanges = 200;

class Fuzz : public testing::TestWithParam<Target> {};

TEST_P(Fuzz, TakesItsSeedsAndChangesOfThem) {
  SCOPED_TRACE("seed " + std::to_string(kSeed));
  std::mt19937 random(kSeed);
  Seeds inputs = seeds_of(GetParam());
  for (int change = 0; change < kChanges; ++change) {
    const std::string from = inputs[random() % inputs.size()];
    const auto changed = mutated_json(from, random);
    inputs.push_back(changed ? *changed : mutated_bytes(from, random));
  }
  for (const auto& input : inputs) {
    ASSERT_NO_THROW(GetParam().run(input)) << testing::PrintToString(input);
  }
}

INSTANTIATE_TEST_SUITE_P(Targets, Fuzz, testing::ValuesIn(all_targets()), [](const auto& info) {
  return std::string(info.param.name);
});

}  // namespace fuzz_test
}  // namespace baokeeper::fuzz
