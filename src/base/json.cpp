#include "baokeeper/base/json.hpp"

namespace baokeeper::json_members {
namespace {

const json::value kNull;
const json::object kEmptyObject;
const json::array kEmptyArray;

/// Boost compares the bytes of every name of a small object, and hashes the name for a larger one.
/// Most names differ in their length, and a pass looks for a thousand.
const json::value* find_member(const json::object& object, std::string_view name) {
  constexpr std::size_t kQuickerByHash = 32;
  if (object.size() > kQuickerByHash) {
    return object.if_contains(name);
  }
  for (const auto& member : object) {
    if (std::string_view(member.key()) == name) {
      return &member.value();
    }
  }
  return nullptr;
}

}  // namespace

const json::value& at(const json::object& object, std::initializer_list<std::string_view> path) {
  const json::object* current = &object;
  const json::value* value = nullptr;
  for (const auto name : path) {
    if (current == nullptr) {
      return kNull;
    }
    value = find_member(*current, name);
    if (value == nullptr) {
      return kNull;
    }
    current = value->if_object();
  }
  return value == nullptr ? kNull : *value;
}

std::string_view text_at(const json::object& object, std::initializer_list<std::string_view> path) {
  const auto* text = at(object, path).if_string();
  return text == nullptr ? std::string_view{} : std::string_view(text->data(), text->size());
}

std::int64_t number_at(const json::object& object,
                       std::initializer_list<std::string_view> path,
                       std::int64_t otherwise) {
  const json::value& value = at(object, path);
  if (!value.is_number()) {
    return otherwise;
  }
  boost::system::error_code error;
  const auto number = value.to_number<std::int64_t>(error);
  return error ? otherwise : number;
}

bool flag_at(const json::object& object,
             std::initializer_list<std::string_view> path,
             bool otherwise) {
  const auto* flag = at(object, path).if_bool();
  return flag == nullptr ? otherwise : *flag;
}

const json::object& object_at(const json::object& object,
                              std::initializer_list<std::string_view> path) {
  const auto* inner = at(object, path).if_object();
  return inner == nullptr ? kEmptyObject : *inner;
}

const json::array& array_at(const json::object& object,
                            std::initializer_list<std::string_view> path) {
  const auto* inner = at(object, path).if_array();
  return inner == nullptr ? kEmptyArray : *inner;
}

json::object& make_at(json::object& object, std::initializer_list<std::string_view> path) {
  json::object* current = &object;
  for (const auto name : path) {
    json::value& value = (*current)[name];
    if (!value.is_object()) {
      value.emplace_object();
    }
    current = &value.get_object();
  }
  return *current;
}

}  // namespace baokeeper::json_members
