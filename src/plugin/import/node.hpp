// A value of the chart or of its HCL, with the path by which a person finds it. Pure.
#pragma once

#include "readers/yaml_reader.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::plugin::chart {

struct Node {
  const json::value* value = nullptr;  // null where it is absent
  std::string path;
  std::string name;  // the last key of the path

  /// Below it, by keys with dots between them.
  Node operator[](std::string_view keys) const;
  /// By one key, which may have dots itself.
  Node member(std::string_view key) const;
  std::vector<Node> members() const;
  std::vector<Node> items() const;
  /// The bodies of an HCL block: none, one, or several where it is repeated.
  std::vector<Node> blocks() const;
  /// Those of a block with a label, which is their name.
  std::vector<Node> labelled() const;

  /// It is there, and is not null, "", [] or {}.
  explicit operator bool() const;
  bool is_map() const { return value != nullptr && value->is_object(); }
  bool is_list() const { return value != nullptr && value->is_array(); }
  /// Numbers and flags, too; `otherwise` for what is empty, a map or a list.
  std::string text(std::string_view otherwise = {}) const;
  /// "true" and 1 count, as they do for the server; `otherwise` for what is no flag.
  bool flag(bool otherwise = false) const;
  /// Whether `word`, in lower case, is in any key or value below it.
  bool mentions(std::string_view word) const;
};

/// The first that is not empty, or else the second.
Node either(const Node& first, const Node& second);

bool has_text(std::string_view text, std::string_view part);

/// Whether `word` is among `words`, which have a blank between them.
bool is_among(std::string_view word, std::string_view words);
std::vector<std::string> split_at(std::string_view text, char separator);

}  // namespace baokeeper::plugin::chart
