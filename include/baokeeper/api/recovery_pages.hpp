// Which page of docs/recovery says what to do where an upgrade stands for a reason. Pure.
#pragma once

#include "baokeeper/base/reason.hpp"

#include <string_view>

namespace baokeeper::api {

/// The page, or docs/operations/blue-green.md for a reason without a page of its own.
inline std::string_view recovery_page(const Reason& reason) {
  return reason.recovery_page().empty() ? "docs/operations/blue-green.md" : reason.recovery_page();
}

}  // namespace baokeeper::api
