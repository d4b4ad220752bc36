#include "sim/kube/patch/strategic_patch.hpp"

#include "baokeeper/kube/object.hpp"

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

constexpr std::string_view kDirective = "$patch";
constexpr std::string_view kRetainKeys = "$retainKeys";
constexpr std::string_view kDeleteValues = "$deleteFromPrimitiveList/";

std::string_view directive_of(const json::value& patch) {
  return patch.is_object() ? kube::text_at(patch.get_object(), {kDirective}) : std::string_view();
}

class Merging {
 public:
  explicit Merging(const FieldRules& rules) : rules_(rules) {}

  void members(json::object& target, const json::object& patch) {
    if (const auto kept = patch.if_contains(kRetainKeys)) {
      retain(target, kept->as_array());
    }
    for (const auto& member : patch) {
      const std::string_view name = member.key();
      if (name.starts_with(kDeleteValues)) {
        remove_values(target, name.substr(kDeleteValues.size()), member.value());
      } else if (member.value().is_null() || directive_of(member.value()) == "delete") {
        target.erase(name);
      } else if (!name.starts_with('$')) {
        path_.push_back("f:" + std::string(name));
        value(target[name], member.value());
        path_.pop_back();
      }
    }
  }

 private:
  void value(json::value& target, const json::value& patch) {
    if (patch.is_object()) {
      if (!target.is_object() || directive_of(patch) == "replace") {
        target = json::object{};
      }
      members(target.get_object(), patch.get_object());
    } else if (patch.is_array() && rules_.list(path_).kind != ListRule::Kind::Atomic) {
      if (!target.is_array()) {
        target = json::array{};
      }
      items(target.get_array(), patch.get_array());
    } else {
      target = patch;
    }
  }

  void items(json::array& target, const json::array& patch) {
    const auto rule = rules_.list(path_);
    for (const auto& item : patch) {
      const auto directive = directive_of(item);
      if (directive == "replace") {
        target.clear();
        continue;
      }
      const auto element = element_of(rule, item);
      const auto found = std::find_if(target.begin(), target.end(), [&](const json::value& one) {
        return !element.empty() && element_of(rule, one) == element;
      });
      if (directive == "delete") {
        if (found != target.end()) {
          target.erase(found);
        }
      } else {
        path_.push_back(element);
        value(found != target.end() ? *found : target.emplace_back(nullptr), item);
        path_.pop_back();
      }
    }
  }

  static void retain(json::object& target, const json::array& names) {
    std::vector<std::string> gone;
    for (const auto& member : target) {
      if (std::find(names.begin(), names.end(), json::value(member.key())) == names.end()) {
        gone.emplace_back(member.key());
      }
    }
    for (const auto& name : gone) {
      target.erase(name);
    }
  }

  static void remove_values(json::object& target, std::string_view name, const json::value& gone) {
    const auto list = target.if_contains(name);
    if (!list || !list->is_array() || !gone.is_array()) {
      return;
    }
    auto& values = list->get_array();
    for (const auto& one : gone.get_array()) {
      const auto found = std::find(values.begin(), values.end(), one);
      if (found != values.end()) {
        values.erase(found);
      }
    }
  }

  const FieldRules& rules_;
  FieldPath path_;
};

}  // namespace

void strategic_merge(json::object& target, const json::object& patch, const FieldRules& rules) {
  Merging(rules).members(target, patch);
}

}  // namespace baokeeper::sim
