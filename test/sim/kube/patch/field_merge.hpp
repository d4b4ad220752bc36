// Merging, comparing and cutting objects by field rules. Pure. Source:
// sigs.k8s.io/structured-merge-diff/v6/typed.
#pragma once

#include "sim/kube/patch/field_rules.hpp"

#include <boost/json.hpp>

namespace baokeeper::sim {

/// `live` with every field of `applied` set: objects and keyed lists merge, everything else is
/// replaced.
boost::json::object merged_objects(const boost::json::object& live,
                                   const boost::json::object& applied,
                                   const FieldRules& rules);

struct Comparison {
  FieldSet added;    // paths that only the second object has
  FieldSet changed;  // leaves of both with different values
  FieldSet removed;  // paths that only the first object has
};
/// Compares the fields that can be owned (not uid, resourceVersion and the like).
Comparison compare(const boost::json::object& before,
                   const boost::json::object& after,
                   const FieldRules& rules);

/// Removes `paths` and the containers that this leaves empty.
void remove_fields(boost::json::object& object, const FieldSet& paths, const FieldRules& rules);

/// RFC 7386.
void merge_patch(boost::json::value& target, const boost::json::value& patch);

}  // namespace baokeeper::sim
