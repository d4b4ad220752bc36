// A login that a manifest protects with MFA must not work without it in the meantime. So a write
// that opens a new way in waits for the manifest's enforcements. Pure.
#pragma once

#include "decide_write.hpp"

namespace baokeeper::management {

/// The enforcements, and all groups, entities and aliases if an enforcement names any of those.
std::vector<Item> protections_among(const std::vector<Item>& items);

/// EnforcementMissing while one of `protections` is not in sync. It does not matter which mount an
/// enforcement names, because that may be its mistake.
std::optional<Outcome> why_login_waits(const WriteView& view,
                                       const std::vector<Item>& protections,
                                       const std::vector<Line>& lines);

}  // namespace baokeeper::management
