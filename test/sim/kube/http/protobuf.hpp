// Bodies in protobuf, in which kubectl's typed commands write: `create secret`, `create token` ...
#pragma once

#include "baokeeper/kube/object.hpp"

#include <optional>
#include <string_view>

namespace baokeeper::sim {

/// Whether a body claims to be Kubernetes' protobuf.
bool is_protobuf(std::string_view body);

/// The object in it; nothing where it is of a kind, or has a field, that is not in the tables.
std::optional<kube::Object> read_protobuf(std::string_view body);

}  // namespace baokeeper::sim
