// Durations as the server reads them: Go's, with days, or whole seconds. Source: OpenBao's
// parseutil.
#pragma once

#include <chrono>
#include <optional>
#include <string_view>

namespace baokeeper::api {

/// Nothing for an empty text or one that the server would not take.
std::optional<std::chrono::nanoseconds> server_duration(std::string_view text);

}  // namespace baokeeper::api
