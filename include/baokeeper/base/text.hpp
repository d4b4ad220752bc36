// Small conversions of ASCII text. None of them depends on the locale. Pure.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace baokeeper {

/// Removes spaces, tabs and line ends at both ends. The view points into `text`.
std::string_view trimmed_view(std::string_view text);
std::string trimmed(std::string_view text);

constexpr char lower(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
std::string lower(std::string_view text);

/// Writes two lower-case digits for each byte.
std::string to_hex(std::span<const unsigned char> bytes);
std::string to_hex(std::string_view bytes);

/// Encodes every byte except the unreserved characters of RFC 3986 and those in `also_plain`.
std::string percent_encoded(std::string_view text, std::string_view also_plain = {});

/// As a POSIX shell takes it for one word.
std::string shell_word(std::string_view text);

}  // namespace baokeeper
