// What a rehearsal needs that spec alone can tell, so that it is said before anything is made.
// Pure.
#pragma once

#include "observation.hpp"

namespace baokeeper::operations::rehearsal {

/// Nothing: it lacks nothing. REQUIRES: live.release()
std::optional<Problem> unmet_need(const api::Cluster& live, const api::Release& target);

}  // namespace baokeeper::operations::rehearsal
