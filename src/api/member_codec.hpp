// Small helpers for reading a spec and for the member tables of a status.
#pragma once

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/status_tables.hpp"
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

std::string text(const Object& object, const schema::Text& field);
/// A number of at least 0; 0 for anything else.
std::int64_t count(const Object& object, const schema::Integer& field);

/// The row for a list of conditions, which is read sorted and with one entry of each type.
void add_conditions(MemberTable& table, const schema::List& key, std::vector<Condition>& list);

}  // namespace baokeeper::api
