// From one node of a structural schema to those below it. Pure.
#pragma once

#include <boost/json.hpp>

#include <string_view>

namespace baokeeper::sim {

/// The schema of a member, or null where nothing is said of it.
const boost::json::object* schema_of_member(const boost::json::object& schema,
                                            std::string_view name);
/// The schema of a list's items, or null.
const boost::json::object* schema_of_items(const boost::json::object& schema);
/// True when objects under `schema` keep members that it does not name.
bool keeps_unknown(const boost::json::object& schema);

}  // namespace baokeeper::sim
