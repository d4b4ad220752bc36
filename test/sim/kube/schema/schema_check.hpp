// One value against one node of a structural schema. Pure. Source:
// apiextensions-apiserver/pkg/apiserver/validation.
#pragma once

#include <boost/json.hpp>

#include <string>
#include <vector>

namespace baokeeper::sim {

/// True when `value` has the type that `schema` declares (null only where nullable).
bool has_declared_type(const boost::json::value& value, const boost::json::object& schema);

/// Adds "where: sentence" for each violation of type, enum, pattern, length, bound, required member
/// or set/map uniqueness.
void check_value(const boost::json::value& value,
                 const boost::json::object& schema,
                 const std::string& where,
                 std::vector<std::string>& problems);

}  // namespace baokeeper::sim
