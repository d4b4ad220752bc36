#include "baokeeper/base/yaml.hpp"

#include "baokeeper/base/text.hpp"

#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <utility>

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

/// JSON takes some characters as they are that YAML refuses, or reads as the end of a line.
std::string with_yaml_escapes(std::string_view text) {
  constexpr std::pair<std::string_view, std::string_view> kEscapes[] = {{"\x7f", "\\u007f"},
                                                                        {"\u2028", "\\u2028"},
                                                                        {"\u2029", "\\u2029"},
                                                                        {"\ufeff", "\\ufeff"},
                                                                        {"\ufffe", "\\ufffe"},
                                                                        {"\uffff", "\\uffff"}};
  std::string escaped;
  while (!text.empty()) {
    const auto* found = std::ranges::find_if(
        kEscapes, [text](const auto& escape) { return text.starts_with(escape.first); });
    if (found != std::end(kEscapes)) {
      escaped += found->second;
      text.remove_prefix(found->first.size());
    } else if (text.size() > 1 && text[0] == '\xc2' && static_cast<unsigned char>(text[1]) < 0xa0) {
      escaped += "\\u00" + to_hex(text.substr(1, 1));
      text.remove_prefix(2);
    } else {
      escaped += text.front();
      text.remove_prefix(1);
    }
  }
  return escaped;
}

/// JSON's way to quote is one of YAML's, too.
std::string scalar(const value& from, YamlStyle style) {
  if (from.is_double()) {
    return fmt::format("{}", from.get_double());  // Boost's 5.5E0 is text for YAML 1.1
  }
  const bool plain = style != YamlStyle::Quoted && from.is_string() && is_plain(from.get_string());
  return plain ? std::string(from.get_string()) : with_yaml_escapes(boost::json::serialize(from));
}

/// A block has no escapes, and editors remove blanks at the ends of its lines.
bool fits_a_block(std::string_view text) {
  const auto is_control = [](unsigned char c) { return c < ' ' && c != '\n' && c != '\t'; };
  const auto has = [text](std::string_view part) { return text.find(part) != text.npos; };
  return has("\n") && text.find_first_not_of('\n') != text.npos && !has(" \n") && !has("\t\n") &&
         !text.ends_with(' ') && !text.ends_with('\t') && std::ranges::none_of(text, is_control) &&
         with_yaml_escapes(text) == text;
}

/// `indent` is that of its key.
std::string block_scalar(std::string_view text, std::size_t indent) {
  // A reader would take blanks at the start for the block's own indentation.
  std::string block = text.find_first_of(" \t\n") == 0 ? "|2" : "|";
  block += text.ends_with("\n\n") ? "+\n" : text.ends_with('\n') ? "\n" : "-\n";
  while (!text.empty()) {
    const auto line = text.substr(0, text.find('\n'));
    block.append(line.empty() ? 0 : indent + 2, ' ').append(line).append("\n");
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  return block;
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
    text +=
        style == YamlStyle::Quoted || is_plain(key) ? std::string(key) : scalar(value(key), style);
    text += ":";
    if (is_nested(member.value())) {
      text += "\n";
      write(text,
            member.value(),
            member.value().is_array() && style != YamlStyle::Quoted ? indent : indent + 2,
            style);
    } else if (style == YamlStyle::Blocks && member.value().is_string() &&
               fits_a_block(member.value().get_string())) {
      text += " " + block_scalar(member.value().get_string(), indent);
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
      text += scalar(item, style) + "\n";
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
