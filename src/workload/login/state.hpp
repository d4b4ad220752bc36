// The state of the steps in this folder. Lifetime: members of Memory.
#pragma once

#include "baokeeper/async/clock.hpp"

#include <optional>
#include <set>
#include <string>

namespace baokeeper::workload {

/// Kept between passes.
struct LoginMemory {
  std::optional<async::TimePoint> next_keys_try;  // set while sending the signing keys fails
  std::set<std::string> failed_jobs;              // UIDs, as the last pass saw them
  bool others_sign_in = false;  // the cluster has logins that spec.selfInit did not ask for
};

}  // namespace baokeeper::workload
