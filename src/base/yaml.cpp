#include "baokeeper/base/yaml.hpp"

#include "baokeeper/base/text.hpp"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <cctype>

namespace baokeeper {
namespace {

using boost::json::value;

bool is_plain(std::string_view text) {
  constexpr std::string_view kWords[] = {
      "true", "false", "null", "yes", "no", "on", "off", "y", "n"};
  return !text.empty() && std::isalpha(static_cast<unsigned char>(text.front())) != 0 &&
         std::all_of(text.begin(),
                     text.end(),
                     [](unsigned char letter) {
                       return std::isalnum(letter) != 0 || letter == '-' || letter == '.' ||
                              letter == '/' || letter == '_';
                     }) &&
         std::find(std::begin(kWords), std::end(kWords), lower(text)) == std::end(kWords);
}

/// JSON's way to quote is one of YAML's, too.
std::string scalar(const value& from, YamlStyle style) {
  const bool plain = style == YamlStyle::Plain && from.is_string() && is_plain(from.get_string());
  return plain ? std::string(from.get_string()) : boost::json::serialize(from);
}

bool is_nested(const value& from) {
  return (from.is_object() && !from.get_object().empty()) ||
         (from.is_array() && !from.get_array().empty());
}

void write(std::string& text, const value& from, std::size_t indent, YamlStyle style);

/// The first member of an object in a list stands behind its dash.
void write_object(std::string& text,
                  const boost::json::object& from,
                  std::size_t indent,
                  bool behind_dash,
                  YamlStyle style) {
  for (const auto& member : from) {
    text.append(behind_dash ? 0 : indent, ' ');
    behind_dash = false;
    const std::string_view key = member.key();
    text += style == YamlStyle::Quoted || is_plain(key) ? std::string(key)
                                                        : boost::json::serialize(value(key));
    text += ":";
    if (is_nested(member.value())) {
      text += "\n";
      write(text,
            member.value(),
            member.value().is_array() && style == YamlStyle::Plain ? indent : indent + 2,
            style);
    } else {
      text += " " + scalar(member.value(), style) + "\n";
    }
  }
}

void write(std::string& text, const value& from, std::size_t indent, YamlStyle style) {
  if (from.is_object()) {
    write_object(text, from.get_object(), indent, false, style);
    return;
  }
  for (const auto& item : from.get_array()) {
    text.append(indent, ' ').append("- ");
    if (item.is_object() && !item.get_object().empty()) {
      write_object(text, item.get_object(), indent + 2, true, style);
    } else {
      text += (is_nested(item) ? boost::json::serialize(item) : scalar(item, style)) + "\n";
    }
  }
}

}  // namespace

std::string yaml_text(const boost::json::object& object, YamlStyle style) {
  std::string text;
  write_object(text, object, 0, false, style);
  return text;
}

}  // namespace baokeeper
