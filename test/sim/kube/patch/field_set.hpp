// Sets of field paths, as server-side apply tracks them. A path is a list of elements spelled as in
// FieldsV1: "f:spec" for a member, k:{"name":"x"} for an element of a list that is a map, v:"x" for
// an element of a list that is a set. Pure. Source: sigs.k8s.io/structured-merge-diff/v6/fieldpath.
#pragma once

#include <boost/json.hpp>

#include <set>
#include <span>
#include <string>
#include <vector>

namespace baokeeper::sim {

using FieldPath = std::vector<std::string>;
using FieldSet = std::set<FieldPath>;

/// ".spec.containers[name="x"].image", as conflict messages show it.
std::string text(const FieldPath& path);

/// FieldsV1 JSON of a set, and back.
boost::json::object to_fields_v1(const FieldSet& set);
FieldSet from_fields_v1(const boost::json::object& fields);

/// True when `set` has `path` itself or anything below it.
bool covers(const FieldSet& set, const FieldPath& path);

/// Set algebra by exact path.
FieldSet united(FieldSet a, const FieldSet& b);
FieldSet without(const FieldSet& a, const FieldSet& b);

}  // namespace baokeeper::sim
