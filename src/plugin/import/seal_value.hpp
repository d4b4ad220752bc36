// Finds a setting of the seal: in its block, or in a variable that wins over that. Pure.
#pragma once

#include "draft.hpp"

namespace baokeeper::plugin::chart {

/// One setting of the seal, wherever it was given.
struct SealValue {
  Node node;
  std::optional<SecretSource> hidden;  // where only the running server sees the value
  std::string_view otherwise;
};

/// Marks every place that has the setting.
SealValue seal_value(Draft& draft, const Node& block, std::string_view key);

}  // namespace baokeeper::plugin::chart
