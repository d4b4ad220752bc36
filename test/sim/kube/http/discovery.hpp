// What kubectl asks before anything else: groups, versions and resources. Pure.
#pragma once

#include "sim/kube/resource_table.hpp"

#include <optional>
#include <string>

namespace baokeeper::sim {

/// The document at /api, /apis, /api/v1, /apis/GROUP or /apis/GROUP/VERSION; nullopt for any other
/// path.
std::optional<Object> discovery(const ResourceTable& resources, const std::string& path);

}  // namespace baokeeper::sim
