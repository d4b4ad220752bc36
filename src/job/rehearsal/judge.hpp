// What the inventories of a copy before and after its upgrade mean for that upgrade. Pure.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/inventory/inventory.hpp"

#include <string_view>
#include <vector>

namespace baokeeper::job::rehearsal {

/// The names of all that trials make begin so.
inline constexpr std::string_view kTrialPrefix = "baokeeper-rehearsal";

/// Refused: something is lost, or cannot be read any more. Unknown: it was not read before either.
std::vector<api::UpgradeCheck> judge(const inventory::Inventory& before,
                                     const inventory::Inventory& after);

}  // namespace baokeeper::job::rehearsal
