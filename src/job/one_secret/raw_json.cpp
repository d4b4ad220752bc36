#include "raw_json.hpp"

#include "baokeeper/kube/object.hpp"

namespace baokeeper::job {
namespace {

std::string_view without_json_blanks(std::string_view text) {
  constexpr std::string_view kBlanks = " \t\r\n";
  const auto first = text.find_first_not_of(kBlanks);
  return first == std::string_view::npos
             ? std::string_view()
             : text.substr(first, text.find_last_not_of(kBlanks) - first + 1);
}

/// Takes what stands before the first of `ends` that is in no string and no bracket, and that
/// letter. Nothing is left of `text` where there is none.
std::string_view take_json_until(std::string_view& text, std::string_view ends) {
  int depth = 0;
  bool quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char letter = text[at];
    if (quoted) {
      at += letter == '\\' ? 1 : 0;
      quoted = letter != '"';
    } else if (depth == 0 && ends.find(letter) != std::string_view::npos) {
      const std::string_view taken = text.substr(0, at);
      text.remove_prefix(at + 1);
      return without_json_blanks(taken);
    } else {
      quoted = letter == '"';
      depth += letter == '{' || letter == '[' ? 1 : 0;
      depth -= letter == '}' || letter == ']' ? 1 : 0;
    }
  }
  text = {};
  return {};
}

}  // namespace

std::map<std::string, std::string_view> raw_members(std::string_view text) {
  std::map<std::string, std::string_view> members;
  text = without_json_blanks(text);
  if (!text.starts_with('{')) {
    return members;
  }
  text.remove_prefix(1);
  while (!text.empty()) {
    const auto name = kube::parse_or_null(take_json_until(text, ":"));
    const auto value = take_json_until(text, ",}");
    if (!name.is_string() || value.empty()) {
      return {};
    }
    members.emplace(name.get_string(), value);
  }
  return members;
}

std::string_view raw_member(std::string_view text, const std::string& name) {
  const auto members = raw_members(text);
  const auto found = members.find(name);
  return found == members.end() || found->second == "null" ? std::string_view() : found->second;
}

}  // namespace baokeeper::job
