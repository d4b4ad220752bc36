#include "decimal_text.hpp"

#include <array>
#include <charconv>

namespace baokeeper::resources {

std::string decimal_text(const boost::json::value& number) {
  if (number.is_int64()) {
    return std::to_string(number.get_int64());
  }
  if (number.is_uint64()) {
    return std::to_string(number.get_uint64());
  }
  // The longest double without an exponent has 309 digits before the point, or 343 characters after
  // it.
  std::array<char, 512> buffer;
  const auto end = std::to_chars(
      buffer.data(), buffer.data() + buffer.size(), number.get_double(), std::chars_format::fixed);
  return {buffer.data(), end.ptr};
}

}  // namespace baokeeper::resources
