// YAML to JSON, by the core schema of YAML 1.2 as far as Kubernetes manifests use it.
#include "sim/kube/schema/custom_schemas.hpp"

#include <yaml-cpp/yaml.h>

#include <charconv>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

template <class Number>
bool parse_number(const std::string& text, Number& number) {
  const auto end = text.data() + text.size();
  const auto parsed = std::from_chars(text.data(), end, number);
  return !text.empty() && parsed.ec == std::errc{} && parsed.ptr == end;
}

json::value scalar(const YAML::Node& node) {
  const auto& text = node.Scalar();
  if (node.Tag() == "!") {
    return json::value(text);  // quoted
  }
  if (text.empty() || text == "null" || text == "~") {
    return nullptr;
  }
  if (text == "true" || text == "false") {
    return text == "true";
  }
  std::int64_t integer = 0;
  if (parse_number(text, integer)) {
    return integer;
  }
  double number = 0;
  if (parse_number(text, number)) {
    return number;
  }
  return json::value(text);
}

json::value to_json(const YAML::Node& node) {
  if (node.IsMap()) {
    json::object object;
    for (const auto& member : node) {
      if (member.first.Scalar() != "<<") {
        object[member.first.Scalar()] = to_json(member.second);
      }
    }
    // The merge key: members that are not given take those of the other mapping.
    if (const auto merged = node["<<"]; merged && merged.IsMap()) {
      for (const auto& member : merged) {
        object.emplace(member.first.Scalar(), to_json(member.second));
      }
    }
    return object;
  }
  if (node.IsSequence()) {
    json::array array;
    for (const auto& item : node) {
      array.push_back(to_json(item));
    }
    return array;
  }
  return node.IsScalar() ? scalar(node) : json::value(nullptr);
}

}  // namespace

std::vector<json::value> read_yaml(const std::string& text) {
  std::vector<json::value> documents;
  for (const auto& document : YAML::LoadAll(text)) {
    documents.push_back(to_json(document));
  }
  return documents;
}

}  // namespace baokeeper::sim
