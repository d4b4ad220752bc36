// The targets for libFuzzer, one at a time; dev/fuzz runs it. BAOKEEPER_FUZZ_TARGET names the
// target, and without it the names are printed. BAOKEEPER_FUZZ_SEEDS: a directory for its seeds.
#include "fuzz/mutate.hpp"
#include "fuzz/target.hpp"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <fstream>
#include <iostream>

namespace {

baokeeper::fuzz::Target chosen;

std::string_view text_of(const std::uint8_t* data, std::size_t size) {
  return {reinterpret_cast<const char*>(data), size};
}

}  // namespace

// NOLINTBEGIN(readability-identifier-naming): libFuzzer's names
extern "C" {

std::size_t LLVMFuzzerMutate(std::uint8_t* data, std::size_t size, std::size_t most);

int LLVMFuzzerInitialize(int*, char***) {
  const char* name = std::getenv("BAOKEEPER_FUZZ_TARGET");
  for (const auto& target : baokeeper::fuzz::all_targets()) {
    if (name == nullptr) {
      std::cout << target.name << '\n';
    } else if (target.name == name) {
      chosen = target;
    }
  }
  if (chosen.run == nullptr) {
    std::exit(name == nullptr ? 0 : 2);
  }
  if (const char* directory = std::getenv("BAOKEEPER_FUZZ_SEEDS")) {
    int number = 0;
    for (const auto& seed : baokeeper::fuzz::seeds_of(chosen)) {
      std::ofstream(std::string(directory) + "/seed-" + std::to_string(++number)) << seed;
    }
  }
  return 0;
}

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  chosen.run(text_of(data, size));
  return 0;
}

std::size_t LLVMFuzzerCustomMutator(std::uint8_t* data,
                                    std::size_t size,
                                    std::size_t most,
                                    unsigned seed) {
  if (seed % 4 != 0 && text_of(data, size).starts_with('{')) {
    std::mt19937 random(seed);
    const auto changed = baokeeper::fuzz::mutated_json(text_of(data, size), random);
    if (changed && changed->size() <= most) {
      std::ranges::copy(*changed, data);
      return changed->size();
    }
  }
  return LLVMFuzzerMutate(data, size, most);
}
}
// NOLINTEND(readability-identifier-naming)
