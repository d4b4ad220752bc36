#include "server_duration.hpp"

#include "baokeeper/base/digits.hpp"
#include "baokeeper/base/duration.hpp"

#include <algorithm>
#include <string>

namespace baokeeper::api {

std::optional<std::chrono::nanoseconds> server_duration(std::string_view text) {
  std::string spelled(text);
  if (is_digits(text)) {
    spelled += 's';
  } else if (text.ends_with('d') && is_digits(text.substr(0, text.size() - 1))) {
    const auto days = parse_duration(spelled.substr(0, spelled.size() - 1) + "h");
    return days.ok() && days->count() < std::chrono::nanoseconds::max().count() / 24
               ? std::optional(*days * 24)
               : std::nullopt;
  }
  const auto parsed = parse_duration(spelled);
  return parsed.ok() ? std::optional(*parsed) : std::nullopt;
}

}  // namespace baokeeper::api
