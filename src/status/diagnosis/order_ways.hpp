// Ways out that can work now. Pure.
#pragma once

#include "baokeeper/status/diagnose.hpp"

#include <vector>

namespace baokeeper::status {

/// Takes out the ways that the situation contradicts, and gives the first finding those of the
/// others that have to come before its own. REQUIRES: `ranked` is sorted, and each has a way.
void order_ways(std::vector<Finding>& ranked, const Situation& situation);

}  // namespace baokeeper::status
