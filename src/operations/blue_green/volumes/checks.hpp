// The preflight checks that only a replacement of volumes has. Pure. REQUIRES: one is under way.
#pragma once

#include "../../phased/preflight.hpp"
#include "../../record.hpp"
#include "../observation.hpp"

namespace baokeeper::operations::blue_green {

phased::Finding check_request(const Record& record, const Observation& seen);
phased::Finding check_enough_follow(const Record& record, const Observation& seen);

}  // namespace baokeeper::operations::blue_green
