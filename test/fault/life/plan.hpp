// Makes a life from a seed: a cluster of some shape, a month of ordinary acts, and two to ten
// faults that may overlap. life.hpp says what the lines mean. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace baokeeper::fault {

/// The same lines for a seed on every machine.
std::vector<std::string> plan_life(std::uint64_t seed);

}  // namespace baokeeper::fault
