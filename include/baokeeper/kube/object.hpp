// A Kubernetes object as JSON, with the few accessors that everyone needs. Pure: no client, no
// Asio. Missing members read as null or empty, because in Kubernetes absent and empty mean the
// same.
#pragma once

#include "baokeeper/base/cluster_key.hpp"
#include "baokeeper/base/json.hpp"

#include <boost/json.hpp>

#include <string>
#include <string_view>

namespace baokeeper::kube {

namespace json = boost::json;
using Object = json::object;

using json_members::array_at;
using json_members::at;
using json_members::flag_at;
using json_members::make_at;
using json_members::number_at;
using json_members::object_at;
using json_members::text_at;

/// metadata.namespace and metadata.name.
ObjectKey key_of(const Object& object);
std::string_view uid_of(const Object& object);
std::string_view resource_version_of(const Object& object);
std::string_view label_of(const Object& object, std::string_view label);
std::string_view annotation_of(const Object& object, std::string_view annotation);
/// True while metadata.deletionTimestamp is set.
bool is_deleting(const Object& object);
/// UID of the owner reference with controller=true, or "".
std::string_view controller_uid_of(const Object& object);

/// JSON text whose object members are in lexical order at every level: equal values give equal
/// text.
std::string canonical_text(const json::value& value);
std::string canonical_text(const Object& object);
/// What == says, at a fraction of its price: Boost 1.81 copies every member of an object that it
/// compares.
bool same(const json::value& a, const json::value& b);
bool same(const Object& a, const Object& b);
/// True when every member of `desired` is in `live` with an equal value (objects recursively;
/// arrays of objects that carry "name" or "type"+"..." element by element in order; other arrays
/// whole). This is "live already has what we would apply".
bool contains(const json::value& live, const json::value& desired);
bool contains(const Object& live, const Object& desired);

/// Parses JSON up to depth 128; null otherwise. `storage`: where the value lives, and its copies.
json::value parse_or_null(std::string_view text, json::storage_ptr storage = {});

}  // namespace baokeeper::kube
