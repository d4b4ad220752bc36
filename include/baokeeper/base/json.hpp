// Reads members of JSON from any source: Kubernetes, OpenBao, registries, clouds. A member that is
// missing or has another type reads as empty. Views point into the object. Pure.
#pragma once

#include <boost/json/value.hpp>

#include <string_view>

namespace baokeeper::json_members {

namespace json = boost::json;

/// The value at a path of member names, or null: at(object, {"metadata", "labels", "app"}). Never
/// throws.
const json::value& at(const json::object& object, std::initializer_list<std::string_view> path);
/// The string at `path`, or "" when absent or of another type.
std::string_view text_at(const json::object& object, std::initializer_list<std::string_view> path);
/// The integer at `path`, or `otherwise`.
std::int64_t number_at(const json::object& object,
                       std::initializer_list<std::string_view> path,
                       std::int64_t otherwise = 0);
/// The boolean at `path`, or `otherwise`.
bool flag_at(const json::object& object,
             std::initializer_list<std::string_view> path,
             bool otherwise = false);
/// The object or array at `path`, or an empty one.
const json::object& object_at(const json::object& object,
                              std::initializer_list<std::string_view> path);
const json::array& array_at(const json::object& object,
                            std::initializer_list<std::string_view> path);
/// The object at `path`, made (with all parents) where absent or of another type.
json::object& make_at(json::object& object, std::initializer_list<std::string_view> path);

}  // namespace baokeeper::json_members
