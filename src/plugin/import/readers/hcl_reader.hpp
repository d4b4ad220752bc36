// Reads a server's configuration, in HCL 1 or in JSON. Pure.
#pragma once

#include "yaml_reader.hpp"

#include <string_view>

namespace baokeeper::plugin::chart {

/// The key under which a placeholder stands that takes the place of whole settings.
inline constexpr std::string_view kUnknownPart = "(placeholder)";

/// The labels of a block are nested keys: listener "tcp" {} is {"listener": {"tcp": {}}}. A block
/// that is there several times becomes a list. Malformed: the message names the line and never
/// quotes it.
Result<Object> read_hcl(std::string_view text);

}  // namespace baokeeper::plugin::chart
