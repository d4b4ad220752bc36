// The parts of a status that rolling and blue-green upgrades share, as members of their JSON.
#pragma once

#include "baokeeper/api/operation.hpp"

#include <optional>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// `from`.checks, `from`.snapshot and a failure under the name of `member`.
std::vector<UpgradeCheck> checks(const Object& from);
std::optional<UpgradeSnapshot> snapshot(const Object& from);
std::optional<UpgradeFailure> failure(const Object& from, std::string_view member);

/// Members "checks" and "snapshot", and a failure; what is empty is left out.
void put(Object& object, const std::vector<UpgradeCheck>& checks);
void put(Object& object, const std::optional<UpgradeSnapshot>& snapshot);
void put(Object& object, std::string_view member, const std::optional<UpgradeFailure>& failure);

}  // namespace baokeeper::api
