#include "sim/kube/patch/field_set.hpp"

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

std::string element_text(const std::string& element) {
  if (element.starts_with("f:")) {
    return "." + element.substr(2);
  }
  if (element.starts_with("v:")) {
    return "[=" + element.substr(2) + "]";
  }
  const auto keys = json::parse(element.substr(2)).as_object();
  std::string shown;
  for (const auto& member : keys) {
    shown += (shown.empty() ? "" : ",") + std::string(member.key()) + "=" +
             json::serialize(member.value());
  }
  return "[" + shown + "]";
}

void collect(const json::object& fields, FieldPath& path, FieldSet& set) {
  if (fields.empty() && !path.empty()) {
    set.insert(path);
    return;
  }
  for (const auto& member : fields) {
    if (member.key() == ".") {
      set.insert(path);
      continue;
    }
    path.emplace_back(member.key());
    if (member.value().is_object()) {
      collect(member.value().get_object(), path, set);
    }
    path.pop_back();
  }
}

}  // namespace

std::string text(const FieldPath& path) {
  std::string shown;
  for (const auto& element : path) {
    shown += element_text(element);
  }
  return shown;
}

json::object to_fields_v1(const FieldSet& set) {
  json::object root;
  for (const auto& path : set) {
    json::object* at = &root;
    for (const auto& element : path) {
      at = &(*at).emplace(element, json::object{}).first->value().get_object();
    }
    // Marks the path itself where something lies below it; members follow their parent in the order
    // of the set.
    const auto below = set.upper_bound(path);
    const bool parent = below != set.end() && below->size() > path.size() &&
                        std::equal(path.begin(), path.end(), below->begin());
    if (parent) {
      at->emplace(".", json::object{});
    }
  }
  return root;
}

FieldSet from_fields_v1(const json::object& fields) {
  FieldSet set;
  FieldPath path;
  collect(fields, path, set);
  return set;
}

bool covers(const FieldSet& set, const FieldPath& path) {
  const auto found = set.lower_bound(path);
  return found != set.end() && found->size() >= path.size() &&
         std::equal(path.begin(), path.end(), found->begin());
}

FieldSet united(FieldSet a, const FieldSet& b) {
  a.insert(b.begin(), b.end());
  return a;
}

FieldSet without(const FieldSet& a, const FieldSet& b) {
  FieldSet rest;
  std::set_difference(a.begin(), a.end(), b.begin(), b.end(), std::inserter(rest, rest.end()));
  return rest;
}

}  // namespace baokeeper::sim
