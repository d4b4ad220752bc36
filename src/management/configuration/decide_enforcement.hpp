// A login that a manifest protects with MFA must not work without it in the meantime. So a write
// that opens a new way in waits for the manifest's enforcements. Pure.
#pragma once

#include "decide_write.hpp"

namespace baokeeper::management {

/// EnforcementMissing while one of `enforcements` that may concern this write is not in sync.
std::optional<Outcome> why_login_waits(const WriteView& view,
                                       const std::vector<Item>& enforcements,
                                       const std::vector<Line>& lines);

}  // namespace baokeeper::management
