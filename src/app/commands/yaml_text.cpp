#include "yaml_text.hpp"

namespace baokeeper::app {
namespace {

using kube::json::value;

bool is_filled(const value& found) {
  const auto* object = found.if_object();
  const auto* array = found.if_array();
  return (object != nullptr && !object->empty()) || (array != nullptr && !array->empty());
}

/// `found` is an object or an array with something in it; `indent` stands before each line.
void write(const value& found, const std::string& indent, std::string& out) {
  if (const auto* object = found.if_object()) {
    for (const auto& member : *object) {
      // Keys of these documents are names and paths; "true" and the like are not among them.
      out += indent + std::string(member.key()) + ':';
      if (is_filled(member.value())) {
        out += '\n';
        write(member.value(), indent + "  ", out);
      } else {
        out += ' ' + kube::json::serialize(member.value()) + '\n';
      }
    }
    return;
  }
  for (const auto& item : found.as_array()) {
    if (is_filled(item)) {
      const std::size_t dash = out.size() + indent.size();
      write(item, indent + "  ", out);
      out[dash] = '-';
    } else {
      out += indent + "- " + kube::json::serialize(item) + '\n';
    }
  }
}

}  // namespace

std::string yaml_text(const kube::Object& object) {
  std::string out = "---\n";
  write(object, "", out);
  return out;
}

}  // namespace baokeeper::app
