// The state of the steps in this folder. Lifetime: members of Memory.
#pragma once

#include "baokeeper/status/summary.hpp"

#include <set>
#include <string>

namespace baokeeper::workload {

/// Kept between passes.
struct ReportMemory {
  bool troubled = false;   // the last pass found a problem
  bool restarted = false;  // servers were, for changed settings; that it is over was not told yet
  std::set<int> served;    // ordinals that were Ready while this process ran
  std::string unwritten;   // why status could not be written last, once that is told
  status::RecoveryKit kit;
  std::string kit_basis;  // what `kit` was judged by
};

}  // namespace baokeeper::workload
