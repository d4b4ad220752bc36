#include "sim/kube/schema/schema_rules_check.hpp"

#include "sim/kube/schema/cel.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

const Result<CelNode>& parsed(const std::string& rule) {
  static std::map<std::string, Result<CelNode>> known;
  const auto found = known.find(rule);
  return found != known.end() ? found->second : known.emplace(rule, parse_cel(rule)).first->second;
}

bool has_rules(const json::value& schema) {
  if (const auto* object = schema.if_object()) {
    return object->contains("x-kubernetes-validations") ||
           std::ranges::any_of(*object,
                               [](const auto& member) { return has_rules(member.value()); });
  }
  return false;
}

/// A value of another kind than the rules expect.
bool blocks(const std::string& problem) {
  constexpr std::string_view kinds[] = {
      "Unsupported value", "Required value", "Too long", "Too many", "must be of type"};
  return std::ranges::any_of(
      kinds, [&](std::string_view kind) { return problem.find(kind) != problem.npos; });
}

constexpr std::string_view kOld = "oldSelf";

bool asks_for_old(const json::object& schema) {
  return std::ranges::any_of(
      kube::array_at(schema, {"x-kubernetes-validations"}), [](const json::value& rule) {
        return kube::text_at(rule.as_object(), {"rule"}).find(kOld) != std::string_view::npos;
      });
}

/// The old value of an item. Only a list with keys has one.
const json::value* item_before(const json::value& item,
                               const json::value* before,
                               const json::object& list_schema) {
  const auto& keys = kube::array_at(list_schema, {"x-kubernetes-list-map-keys"});
  if (before == nullptr || !before->is_array() || keys.empty() || !item.is_object()) {
    return nullptr;
  }
  for (const auto& old : before->get_array()) {
    const auto has_same = [&](const json::value& key) {
      const std::string_view name = key.as_string();
      return kube::at(old.get_object(), {name}) == kube::at(item.get_object(), {name});
    };
    if (old.is_object() && std::ranges::all_of(keys, has_same)) {
      return &old;
    }
  }
  return nullptr;
}

class Asking {
 public:
  std::vector<std::string> problems;
  bool skips_unchanged = true;

  void ask(const json::value& value,
           const json::value* before,
           const json::object& schema,
           const std::string& where) {
    if (skips_unchanged && before != nullptr && kube::same(*before, value)) {
      return;
    }
    check_all(value, before, schema, where);
    if (const auto* object = value.if_object()) {
      ask_members(*object, before != nullptr ? before->if_object() : nullptr, schema, where);
    } else if (const auto* list = value.if_array()) {
      const auto* below = schema.if_contains("items");
      for (std::size_t i = 0; below != nullptr && below->is_object() && i < list->size(); ++i) {
        const auto* old = item_before((*list)[i], before, schema);
        ask((*list)[i], old, below->get_object(), fmt::format("{}[{}]", where, i));
      }
    }
  }

  /// The rules of `value` itself, not of what is in it.
  void check_all(const json::value& value,
                 const json::value* before,
                 const json::object& schema,
                 const std::string& where) {
    for (const auto& rule : kube::array_at(schema, {"x-kubernetes-validations"})) {
      check(value, before, rule.as_object(), where, kube::text_at(schema, {"type"}));
    }
  }

  void ask_members(const json::object& object,
                   const json::object* before,
                   const json::object& schema,
                   const std::string& where) {
    const auto& properties = kube::object_at(schema, {"properties"});
    const auto* more = schema.if_contains("additionalProperties");
    for (const auto& member : object) {
      const auto* known = properties.if_contains(member.key());
      const auto* below = known != nullptr ? known : more;
      if (below != nullptr && below->is_object()) {
        const auto* had = before != nullptr ? before->if_contains(member.key()) : nullptr;
        const std::string name(member.key());
        ask(member.value(), had, below->get_object(), where.empty() ? name : where + "." + name);
      }
    }
  }

 private:
  void check(const json::value& value,
             const json::value* before,
             const json::object& rule,
             const std::string& where,
             std::string_view type) {
    const std::string text(kube::text_at(rule, {"rule"}));
    const bool of_change = text.find(kOld) != text.npos;
    if (of_change && before == nullptr && !kube::flag_at(rule, {"optionalOldSelf"})) {
      return;
    }
    const auto& node = parsed(text);
    static const json::value nothing;
    const CelScope scope{{"self", &value}, {kOld, before != nullptr ? before : &nothing}};
    const auto answer = node ? evaluate_cel(*node, scope) : Result<json::value>(node.error());
    if (answer && answer->is_bool() && answer->get_bool()) {
      return;
    }
    std::string message(kube::text_at(rule, {"message"}));
    if (!answer) {
      message = answer.error().message;
    } else if (message.empty()) {
      message = "failed rule: " + text;
    }
    std::string place = where + std::string(kube::text_at(rule, {"fieldPath"}));
    place.erase(0, place.starts_with('.') ? 1 : 0);
    problems.push_back(fmt::format(
        "{}: Invalid value: \"{}\": {}", place.empty() ? "<nil>" : place, type, message));
  }
};

}  // namespace

std::vector<std::string> rule_problems(kube::Object& object,
                                       const kube::Object& before,
                                       const kube::Object& schema,
                                       const std::vector<std::string>& known) {
  if (std::ranges::any_of(known, blocks) && has_rules(schema)) {
    return {
        "<nil>: Invalid value: null: some validation rules were not checked because the object "
        "was invalid; correct the existing errors to complete validation"};
  }
  if (kube::same(object, before)) {
    return {};
  }
  Asking asking;
  if (schema.contains("x-kubernetes-validations")) {
    const bool of_change = asks_for_old(schema);
    const json::value then = of_change && !before.empty() ? json::value(before) : json::value();
    json::value now = std::move(object);  // lent: a copy would cost more than the rules
    asking.check_all(now, then.is_null() ? nullptr : &then, schema, "");
    object = std::move(now.get_object());
  }
  asking.ask_members(object, before.empty() ? nullptr : &before, schema, "");
  return std::move(asking.problems);
}

std::vector<std::string> rule_problems_of_unchanged(const kube::Object& object,
                                                    const kube::Object& schema) {
  Asking asking;
  asking.skips_unchanged = false;
  const json::value whole = object;
  asking.ask(whole, &whole, schema, "");
  return std::move(asking.problems);
}

}  // namespace baokeeper::sim
