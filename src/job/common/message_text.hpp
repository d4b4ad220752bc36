// What termination messages are made of: words of closed sets, and texts of bounded length.
#pragma once

#include <boost/json.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::job {

template <class Word>
struct WordName {
  Word word;
  std::string_view text;
};

template <class Names, class Word>
std::string_view word_text(const Names& names, Word word) {
  for (const auto& name : names) {
    if (name.word == word) {
      return name.text;
    }
  }
  return "";
}

template <class Names>
auto word_of(const Names& names, std::string_view text) -> std::optional<decltype(names[0].word)> {
  for (const auto& name : names) {
    if (name.text == text) {
      return name.word;
    }
  }
  return std::nullopt;
}

/// Cut before a character of several bytes rather than in it.
std::string shortened(std::string_view text, std::size_t limit);

/// What a termination message is: a JSON object, not longer than the kubelet keeps. Nothing for
/// anything else.
std::optional<boost::json::object> message_object(std::string_view text);

std::optional<std::string> text_at(const boost::json::object& from, std::string_view member);

/// A number that may be absent, which is 0; nothing for what is none.
std::optional<std::uint64_t> number_at(const boost::json::object& from, std::string_view member);

inline constexpr std::size_t kWordLimit = 64;
inline constexpr std::size_t kKeyLimit = 1024;  // of an object in a store

/// Letters and digits, not too many.
bool is_word(std::string_view text);

/// At least one character, at most `limit`, all of ASCII and no blank among them.
bool is_printable(std::string_view text, std::size_t limit);

}  // namespace baokeeper::job
