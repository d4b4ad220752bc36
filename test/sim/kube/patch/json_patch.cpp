#include "sim/kube/patch/json_patch.hpp"

#include <string_view>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

/// A step of a JSON pointer as the name of a field: "~1" is a slash, "~0" a tilde.
std::string field_of(std::string_view step) {
  std::string field;
  for (std::size_t at = 0; at < step.size(); ++at) {
    const bool escape = step[at] == '~' && at + 1 < step.size();
    field += !escape ? step[at] : step[at + 1] == '1' ? '/' : '~';
    at += escape ? 1 : 0;
  }
  return field;
}

/// Sets the field that `pointer` leads to. False where it leads into a list, or nowhere.
bool put(kube::Object& patch, std::string_view pointer, json::value value) {
  kube::Object* inside = &patch;
  while (pointer.starts_with('/')) {
    pointer.remove_prefix(1);
    const auto end = std::min(pointer.find('/'), pointer.size());
    const std::string field = field_of(pointer.substr(0, end));
    pointer.remove_prefix(end);
    if (field == "-" || (!field.empty() && field.find_first_not_of("0123456789") == field.npos)) {
      return false;
    }
    if (pointer.empty()) {
      (*inside)[field] = std::move(value);
      return true;
    }
    auto& next = (*inside)[field];
    if (!next.is_object()) {
      next = kube::Object{};
    }
    inside = &next.get_object();
  }
  return false;
}

}  // namespace

Result<kube::Object> merge_patch_of(const std::string& json_patch) {
  const auto operations = kube::parse_or_null(json_patch);
  if (!operations.is_array()) {
    return make_error(ErrorKind::Invalid, "a JSON patch is a list of operations");
  }
  kube::Object patch;
  for (const auto& entry : operations.get_array()) {
    const auto* operation = entry.if_object();
    const auto name = operation ? kube::text_at(*operation, {"op"}) : std::string_view();
    const bool sets = name == "add" || name == "replace";
    const bool known = sets || name == "remove";
    const json::value value = sets ? kube::at(*operation, {"value"}) : json::value();
    if (!known || !put(patch, kube::text_at(*operation, {"path"}), value)) {
      return make_error(ErrorKind::Invalid,
                        "only fields of objects can be added, replaced and removed here");
    }
  }
  return patch;
}

}  // namespace baokeeper::sim
