// How the members of an object merge: which lists are maps (and by which keys), which are sets,
// which objects are atomic. Built-in kinds come from a table of field names; custom resources from
// their schema. Pure. Source: the listType, listMapKey and mapType markers of k8s.io/api, and
// x-kubernetes-list-type of a CRD.
#pragma once

#include "sim/kube/patch/field_set.hpp"

#include <boost/json.hpp>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace baokeeper::sim {

struct ListRule {
  enum class Kind { Atomic, Set, Map };
  Kind kind = Kind::Atomic;
  std::vector<std::string> keys;  // Map only
};

/// What a schema says of the list that it describes.
ListRule list_rule(const boost::json::object& schema);

class FieldRules {
 public:
  virtual ~FieldRules() = default;
  /// How the list at `path` merges.
  virtual ListRule list(const FieldPath& path) const = 0;
  /// True when the object at `path` is owned and replaced as a whole.
  virtual bool atomic(const FieldPath& path) const = 0;
  /// True when the type names the member at `path`; false for a key of a map, or of an object that
  /// takes anything.
  virtual bool declared(const FieldPath& path) const = 0;
};

/// The rules of every built-in kind.
const FieldRules& built_in_rules();

/// The rules that an openAPIV3Schema declares; metadata follows the built-in ones. `schema`
/// outlives the rules.
std::unique_ptr<FieldRules> schema_rules(const boost::json::object& schema);

/// The element that names `item` in a list under `rule`: k:{...} or v:... ; "" for an atomic list
/// or an item without its keys. Absent key members take their default ("protocol" is TCP).
std::string element_of(const ListRule& rule, const boost::json::value& item);

/// Every path that an applied object owns: its leaves, the elements of its keyed lists, and its
/// empty containers.
FieldSet owned_by(const boost::json::object& object, const FieldRules& rules);

/// The same paths with their values, which live as long as `object`.
using FieldValues = std::map<FieldPath, const boost::json::value*>;
FieldValues values_owned_by(const boost::json::object& object, const FieldRules& rules);

/// As owned_by(), and every object and keyed list on the way as a path of its own: what an update
/// that adds them owns.
FieldSet nodes_of(const boost::json::object& object, const FieldRules& rules);

}  // namespace baokeeper::sim
