#include "sim/kube/schema/cel.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/quantity.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <regex>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

using Value = Result<json::value>;
using Kind = CelNode::Kind;

Error wrong(std::string message) { return make_error(ErrorKind::Invalid, std::move(message)); }

bool holds(const Value& value) { return value && value->is_bool() && value->get_bool(); }

using Place = Result<const json::value*>;

/// Where a name's value stands.
Place named(const CelNode& node, const CelScope& scope) {
  const auto found = std::find_if(scope.rbegin(), scope.rend(), [&node](const auto& entry) {
    return entry.first == node.text;
  });
  return found == scope.rend() ? Place(wrong("unknown name " + node.text)) : Place(found->second);
}

/// Where the value of a node stands, without a copy of what is only looked into: in the scope, or
/// computed in `room`.
Place locate(const CelNode& node, const CelScope& scope, json::value& room);

/// A member of an object, or null where the object has none of the name.
Place member(const CelNode& node, const CelScope& scope, json::value& room) {
  const Place target = locate(node.parts.front(), scope, room);
  const auto* object = target ? (*target)->if_object() : nullptr;
  if (object == nullptr) {
    return target ? wrong("no object has ." + node.text) : target;
  }
  return object->if_contains(node.text);
}

Place locate(const CelNode& node, const CelScope& scope, json::value& room) {
  if (node.kind == Kind::Name) {
    return named(node, scope);
  }
  if (node.kind == Kind::Member) {
    const Place found = member(node, scope, room);
    return found && *found == nullptr ? wrong("no such key: " + node.text) : found;
  }
  Value computed = evaluate_cel(node, scope);
  if (!computed) {
    return computed.error();
  }
  room = std::move(computed).value();
  return &room;
}

/// An answer that decides counts, whatever is wrong with the other side.
Value logical(const CelNode& node, const CelScope& scope, bool decides) {
  const Value left = evaluate_cel(node.parts[0], scope);
  if (left && left->is_bool() && left->get_bool() == decides) {
    return left;
  }
  const Value right = evaluate_cel(node.parts[1], scope);
  const bool decided = right && right->is_bool() && right->get_bool() == decides;
  return decided || left ? right : left;
}

Value compare(const std::string& sign, const json::value& left, const json::value& right) {
  if (sign == "==" || sign == "!=") {
    return json::value(kube::same(left, right) == (sign == "=="));
  }
  if (sign == "in") {
    const auto* list = right.if_array();
    return list == nullptr
               ? Value(wrong("\"in\" wants a list"))
               : Value(json::value(std::find(list->begin(), list->end(), left) != list->end()));
  }
  if (!left.is_number() || !right.is_number()) {
    return wrong("only numbers have an order here");
  }
  const auto a = left.to_number<double>();
  const auto b = right.to_number<double>();
  return json::value(sign == "<" ? a < b : sign == "<=" ? a <= b : sign == ">" ? a > b : a >= b);
}

Value apply_operator(const CelNode& node, const CelScope& scope) {
  if (node.text == "||" || node.text == "&&") {
    return logical(node, scope, node.text == "||");
  }
  if (node.text == "!") {
    const Value operand = evaluate_cel(node.parts[0], scope);
    return operand && operand->is_bool() ? Value(json::value(!operand->get_bool())) : operand;
  }
  json::value rooms[2];
  const Place left = locate(node.parts[0], scope, rooms[0]);
  const Place right = left ? locate(node.parts[1], scope, rooms[1]) : left;
  return right ? compare(node.text, **left, **right) : Value(right.error());
}

Value call_function(const CelNode& node, const CelScope& scope) {
  if (node.parts.size() != 1) {
    return wrong(node.text + "() wants one argument");
  }
  if (node.text == "has") {
    json::value room;
    const Place field = node.parts[0].kind == Kind::Member ? member(node.parts[0], scope, room)
                                                           : wrong("has() wants a field");
    return field ? Value(json::value(*field != nullptr)) : Value(field.error());
  }
  Value argument = evaluate_cel(node.parts[0], scope);
  if (node.text == "dyn") {
    return argument;  // only the type checker sees a difference
  }
  const std::string text = argument && argument->is_string() ? std::string(argument->get_string())
                           : argument                        ? json::serialize(*argument)
                                                             : std::string();
  if (!argument) {
    return argument;
  }
  if (node.text == "string") {
    return json::value(text);
  }
  if (node.text == "isQuantity" || node.text == "quantity") {
    const auto size = parse_milli_quantity(text);
    return node.text == "isQuantity" ? Value(json::value(size.ok()))
           : size                    ? Value(json::value(*size))
                                     : Value(size.error());
  }
  if (node.text == "duration") {
    const auto time = parse_duration(text);
    return time ? Value(json::value(time->count())) : time.error();
  }
  return wrong(node.text + "() is not known here");
}

/// list.exists(name, rule) and list.all(name, rule)
Value each(const CelNode& node, const json::value& target, const CelScope& scope) {
  const auto* list = target.if_array();
  if (list == nullptr || node.parts.size() != 3) {
    return wrong(node.text + "() wants a list, a name and a rule");
  }
  const bool any = node.text == "exists";
  for (const auto& element : *list) {
    CelScope inner = scope;
    inner.emplace_back(node.parts[1].text, &element);
    if (holds(evaluate_cel(node.parts[2], inner)) == any) {
      return json::value(any);
    }
  }
  return json::value(!any);
}

Value size_of(const json::value& target) {
  return target.is_string()   ? Value(json::value(target.get_string().size()))
         : target.is_array()  ? Value(json::value(target.get_array().size()))
         : target.is_object() ? Value(json::value(target.get_object().size()))
                              : Value(wrong("it has no size"));
}

bool matches_pattern(const std::string& text, const std::string& pattern) {
  static std::map<std::string, std::regex> compiled;
  auto found = compiled.find(pattern);
  if (found == compiled.end()) {
    found = compiled.emplace(pattern, std::regex(pattern)).first;
  }
  return std::regex_search(text, found->second);
}

Value call_method(const CelNode& node, const CelScope& scope) {
  json::value room;
  const Place place = locate(node.parts[0], scope, room);
  if (!place) {
    return place.error();
  }
  const json::value* target = *place;
  if (node.text == "value") {
    return *target;
  }
  if (node.text == "hasValue") {
    return json::value(!target->is_null());
  }
  if (node.text == "size") {
    return size_of(*target);
  }
  if (node.text == "exists" || node.text == "all") {
    return each(node, *target, scope);
  }
  const Value argument = node.parts.size() == 2 ? evaluate_cel(node.parts[1], scope)
                                                : Value(wrong(node.text + "() wants an argument"));
  if (!argument) {
    return argument;
  }
  if (node.text == "isGreaterThan") {
    return compare(">", *target, *argument);
  }
  if (node.text == "compareTo") {
    const double apart = target->to_number<double>() - argument->to_number<double>();
    return json::value(apart < 0 ? -1 : apart > 0 ? 1 : 0);
  }
  if (!target->is_string() || !argument->is_string()) {
    return wrong(node.text + "() wants text");
  }
  const std::string text(target->get_string()), other(argument->get_string());
  return node.text == "matches"      ? Value(json::value(matches_pattern(text, other)))
         : node.text == "startsWith" ? Value(json::value(text.starts_with(other)))
                                     : Value(wrong(node.text + "() is not known here"));
}

Value list_of(const CelNode& node, const CelScope& scope) {
  json::array list;
  for (const auto& part : node.parts) {
    Value element = evaluate_cel(part, scope);
    if (!element) {
      return element;
    }
    list.push_back(std::move(element).value());
  }
  return json::value(std::move(list));
}

}  // namespace

Result<json::value> evaluate_cel(const CelNode& node, const CelScope& scope) {
  switch (node.kind) {
    case Kind::Literal:
      return node.literal;
    case Kind::List:
      return list_of(node, scope);
    case Kind::Operator:
      return apply_operator(node, scope);
    case Kind::Function:
      return call_function(node, scope);
    case Kind::Method:
      return call_method(node, scope);
    case Kind::Name:
    case Kind::Member:
      break;
  }
  json::value room;
  const Place place = locate(node, scope, room);
  return place ? Value(**place) : Value(place.error());
}

}  // namespace baokeeper::sim
