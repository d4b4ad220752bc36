// The OpenAPI v3 documents that kubectl reads before it applies, edits or explains: which
// parameters a write takes, and the schemas of custom resources. Pure.
#pragma once

#include "sim/kube/resource_table.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include <optional>
#include <string>

namespace baokeeper::sim {

/// The document at /openapi/v3, or at /openapi/v3/apis/GROUP/VERSION and /openapi/v3/api/v1;
/// nullopt for any other path.
std::optional<Object> openapi(const ResourceTable& resources,
                              const CustomSchemas& schemas,
                              const std::string& path);

}  // namespace baokeeper::sim
