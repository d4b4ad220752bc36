// Which stop of an upgrade ends by itself. Both kinds of upgrade ask, and so does status. Pure.
#pragma once

#include "baokeeper/api/operation.hpp"

#include <string_view>
#include <vector>

namespace baokeeper::api {

/// The check of the servers' health at which an upgrade has stopped with `reason`; "" if it has
/// stopped at anything else. A drain or a reboot outlasts the timeout of the checks and leaves
/// nothing for a person to decide, so the upgrade begins again when that check passes.
std::string_view awaited_check(const Reason& reason, const std::vector<UpgradeCheck>& checks);

}  // namespace baokeeper::api
