// How members of a spec or status are read and written: a member of the wrong type reads as absent,
// an empty one is left out, and times have whole seconds, as Kubernetes writes them.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/text.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::api {

/// The value of a name in a table of (name, value), and the way back ("" for a value without one).
template <class Table>
auto find_value(const Table& table, std::string_view name)
    -> std::optional<typename Table::value_type::second_type> {
  for (const auto& [text, value] : table) {
    if (text == name) {
      return value;
    }
  }
  return std::nullopt;
}

template <class Table, class Value>
std::string_view name_of(const Table& table, Value wanted) {
  for (const auto& [text, value] : table) {
    if (value == wanted) {
      return text;
    }
  }
  return {};
}

std::string text(const Object& object, std::string_view member);
std::string text(const Object& object, const schema::Text& field);
std::optional<WallTime> time(const Object& object, std::string_view member);
/// A number of at least 0; 0 for anything else.
std::int64_t count(const Object& object, std::string_view member);
std::int64_t count(const Object& object, const schema::Integer& field);
int small_count(const Object& object, std::string_view member);

void put(Object& object, std::string_view member, std::string_view value);
void put(Object& object, std::string_view member, std::optional<WallTime> value);
void put(Object& object, std::string_view member, std::int64_t value);

}  // namespace baokeeper::api
