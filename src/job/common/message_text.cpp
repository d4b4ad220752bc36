#include "message_text.hpp"

#include "baokeeper/job/result.hpp"

#include <algorithm>

namespace baokeeper::job {

std::string shortened(std::string_view text, std::size_t limit) {
  if (text.size() > limit) {
    while (limit > 0 && (static_cast<unsigned char>(text[limit]) & 0xC0U) == 0x80U) {
      --limit;
    }
    text = text.substr(0, limit);
  }
  return std::string(text);
}

std::optional<boost::json::object> message_object(std::string_view text) {
  if (text.size() > kMessageLimit) {
    return std::nullopt;
  }
  boost::system::error_code failed;
  auto value = boost::json::parse(text, failed);
  return failed || !value.is_object() ? std::nullopt : std::optional(std::move(value).as_object());
}

std::optional<std::string> text_at(const boost::json::object& from, std::string_view member) {
  const auto* value = from.if_contains(member);
  const auto* text = value == nullptr ? nullptr : value->if_string();
  return text == nullptr ? std::nullopt : std::optional(std::string(*text));
}

std::optional<std::uint64_t> number_at(const boost::json::object& from, std::string_view member) {
  const auto* value = from.if_contains(member);
  if (value == nullptr) {
    return 0;
  }
  boost::system::error_code failed;
  const auto number = value->is_number() ? value->to_number<std::uint64_t>(failed) : 0;
  return failed || !value->is_number() ? std::nullopt : std::optional(number);
}

bool is_word(std::string_view text) {
  return text.size() <= kWordLimit && std::all_of(text.begin(), text.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
         });
}

bool is_printable(std::string_view text, std::size_t limit) {
  return !text.empty() && text.size() <= limit &&
         std::all_of(text.begin(), text.end(), [](char c) { return c > 0x20 && c < 0x7f; });
}

}  // namespace baokeeper::job
