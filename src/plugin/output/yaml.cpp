#include "yaml.hpp"

#include <algorithm>
#include <cctype>

namespace baokeeper::plugin {
namespace {

using kube::json::value;

bool is_plain(std::string_view text) {
  constexpr std::string_view kWords[] = {
      "true", "false", "null", "yes", "no", "on", "off", "y", "n"};
  std::string lower(text);
  std::transform(lower.begin(), lower.end(), lower.begin(), [](unsigned char letter) {
    return static_cast<char>(std::tolower(letter));
  });
  return !text.empty() && std::isalpha(static_cast<unsigned char>(text.front())) != 0 &&
         std::all_of(text.begin(),
                     text.end(),
                     [](unsigned char letter) {
                       return std::isalnum(letter) != 0 || letter == '-' || letter == '.' ||
                              letter == '/' || letter == '_';
                     }) &&
         std::find(std::begin(kWords), std::end(kWords), lower) == std::end(kWords);
}

/// JSON's way to quote is one of YAML's, too.
std::string scalar(const value& from) {
  const bool plain = from.is_string() && is_plain(from.get_string());
  return plain ? std::string(from.get_string()) : kube::json::serialize(from);
}

bool is_nested(const value& from) {
  return (from.is_object() && !from.get_object().empty()) ||
         (from.is_array() && !from.get_array().empty());
}

void write(std::string& text, const value& from, std::size_t indent);

/// The first member of an object in a list stands behind its dash.
void write_object(std::string& text,
                  const kube::Object& from,
                  std::size_t indent,
                  bool behind_dash) {
  for (const auto& member : from) {
    text.append(behind_dash ? 0 : indent, ' ');
    behind_dash = false;
    const std::string_view key = member.key();
    text += is_plain(key) ? std::string(key) : kube::json::serialize(value(key));
    text += ":";
    if (is_nested(member.value())) {
      text += "\n";
      write(text, member.value(), member.value().is_array() ? indent : indent + 2);
    } else {
      text += " " + scalar(member.value()) + "\n";
    }
  }
}

void write(std::string& text, const value& from, std::size_t indent) {
  if (from.is_object()) {
    write_object(text, from.get_object(), indent, false);
    return;
  }
  for (const auto& item : from.get_array()) {
    text.append(indent, ' ').append("- ");
    if (item.is_object() && !item.get_object().empty()) {
      write_object(text, item.get_object(), indent + 2, true);
    } else {
      text += (is_nested(item) ? kube::json::serialize(item) : scalar(item)) + "\n";
    }
  }
}

}  // namespace

std::string yaml_text(const kube::Object& object) {
  std::string text;
  write_object(text, object, 0, false);
  return text;
}

}  // namespace baokeeper::plugin
