#include "cursor.hpp"

#include <charconv>
#include <cstdint>

namespace baokeeper::plugin::chart {
namespace {

void append_utf8(std::string& text, std::uint32_t code) {
  const unsigned more = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
  constexpr unsigned kFirstBits[] = {0x00, 0xC0, 0xE0, 0xF0};
  text += static_cast<char>(kFirstBits[more] | (code >> (6 * more)));
  for (unsigned left = more; left > 0; --left) {
    text += static_cast<char>(0x80U | ((code >> (6 * (left - 1))) & 0x3FU));
  }
}

}  // namespace

std::size_t placeholder_length(std::string_view text) {
  constexpr std::size_t kLongest = 512;  // or a line of opening braces would take quadratic time
  if (!text.starts_with("${") && !text.starts_with("%{") && !text.starts_with("{{")) {
    return 0;
  }
  int open = 0;
  for (std::size_t at = 0; at < std::min(text.size(), kLongest) && text[at] != '\n'; ++at) {
    open += text[at] == '{' ? 1 : 0;
    if (text[at] == '}' && --open == 0) {
      return at + 1;
    }
  }
  return 0;
}

std::string with_plain_lines(std::string_view text) {
  text.remove_prefix(text.starts_with("\xEF\xBB\xBF") ? 3 : 0);
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!text.substr(at).starts_with("\r\n")) {
      plain += text[at] == '\r' ? '\n' : text[at];
    }
  }
  return plain;
}

void read_escape(Cursor& in, std::string& text) {
  constexpr std::string_view kLetters = "abtnvfre";
  constexpr std::string_view kMeanings = "\a\b\t\n\v\f\r\x1b";
  const char letter = in.peek();
  ++in.at;
  const std::size_t digits = letter == 'x' ? 2 : letter == 'u' ? 4 : letter == 'U' ? 8 : 0;
  if (digits == 0) {
    const auto known = kLetters.find(letter);
    text += known == std::string_view::npos ? letter : kMeanings[known];
    return;
  }
  const auto number = in.rest().substr(0, digits);
  std::uint32_t code = 0;
  const auto* end = std::from_chars(number.data(), number.data() + number.size(), code, 16).ptr;
  if (end != number.data() + digits || code > 0x10FFFF) {
    in.stop("has an escape that is no character");
  }
  in.at += digits;
  append_utf8(text, code);
}

}  // namespace baokeeper::plugin::chart
