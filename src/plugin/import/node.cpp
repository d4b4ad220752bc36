#include "node.hpp"

#include "readers/template.hpp"

#include "baokeeper/base/text.hpp"

namespace baokeeper::plugin::chart {

Node Node::member(std::string_view key) const {
  return {is_map() ? value->get_object().if_contains(key) : nullptr,
          (path.empty() ? "" : path + ".") + std::string(key),
          std::string(key)};
}

Node Node::operator[](std::string_view keys) const {
  Node found = *this;
  for (const auto& key : split_at(keys, '.')) {
    found = found.member(key);
  }
  return found;
}

std::vector<Node> Node::members() const {
  std::vector<Node> found;
  if (is_map()) {
    for (const auto& one : value->get_object()) {
      found.push_back(member(one.key()));
    }
  }
  return found;
}

std::vector<Node> Node::items() const {
  std::vector<Node> found;
  if (is_list()) {
    for (const auto& one : value->get_array()) {
      found.push_back({&one, path + "[" + std::to_string(found.size()) + "]", name});
    }
  }
  return found;
}

std::vector<Node> Node::blocks() const { return is_map() ? std::vector{*this} : items(); }

std::vector<Node> Node::labelled() const {
  std::vector<Node> found;
  for (const Node& group : blocks()) {
    for (const Node& label : group.members()) {
      const auto bodies = label.blocks();
      found.insert(found.end(), bodies.begin(), bodies.end());
    }
  }
  return found;
}

Node::operator bool() const {
  return value != nullptr && (value->is_bool() || value->is_number() || is_truthy(*value));
}

std::string Node::text(std::string_view otherwise) const {
  return *this && value->is_primitive() ? printed(*value) : std::string(otherwise);
}

bool Node::flag(bool otherwise) const {
  const std::string word = lower(text());
  return is_among(word, "true 1 t") || (otherwise && !is_among(word, "false 0 f"));
}

bool Node::mentions(std::string_view word) const {
  return value != nullptr && has_text(lower(json::serialize(*value)), word);
}

Node either(const Node& first, const Node& second) { return first ? first : second; }

bool has_text(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

std::vector<std::string> split_at(std::string_view text, char separator) {
  std::vector<std::string> parts;
  for (Cursor in{text}; !in.ended(); ++in.at) {
    if (const auto part = trimmed_view(in.until({&separator, 1})); !part.empty()) {
      parts.emplace_back(part);
    }
  }
  return parts;
}

bool is_among(std::string_view word, std::string_view words) {
  return std::ranges::count(split_at(words, ' '), word) > 0;
}

}  // namespace baokeeper::plugin::chart
