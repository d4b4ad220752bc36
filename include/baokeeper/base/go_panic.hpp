// How a Go program begins to report its crash. The stack frames that follow push this line out of
// the termination message, so a server's pod repeats it at the end of the log, where the operator
// finds it. Pure.
#pragma once

#include <string_view>

namespace baokeeper {

constexpr bool is_panic_line(std::string_view line) {
  return line.starts_with("panic: ") || line.starts_with("fatal error: ");
}

}  // namespace baokeeper
