// The checks of what the old data needs of the new servers. Rows of preflight.cpp. Pure.
#pragma once

#include "../phased/preflight.hpp"
#include "observation.hpp"

namespace baokeeper::operations::move_in {

phased::Finding check_audit(const Observation& seen);
phased::Finding check_plugins(const Observation& seen);
phased::Finding check_token_review(const Observation& seen);
phased::Finding check_mounts_reachable(const Observation& seen);

}  // namespace baokeeper::operations::move_in
