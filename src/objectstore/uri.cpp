#include "uri.hpp"

#include "digest.hpp"

#include "baokeeper/base/text.hpp"

namespace baokeeper::objectstore {

std::string unescape(std::string_view text) {
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::string byte =
        text[i] == '%' && i + 2 < text.size() ? from_hex(text.substr(i + 1, 2)) : std::string();
    plain += byte.empty() ? std::string(1, text[i]) : byte;
    i += byte.empty() ? 0 : 2;
  }
  return plain;
}

std::string query_text(const Query& query) {
  std::string text;
  for (const auto& [name, value] : query) {
    text += (text.empty() ? "" : "&") + percent_encoded(name) + "=" + percent_encoded(value);
  }
  return text;
}

}  // namespace baokeeper::objectstore
