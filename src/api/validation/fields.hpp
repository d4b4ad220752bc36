// The table of spec fields: which shape each has, whether it works in this release, and what to say
// when it does not. Adding a field is a row in fields.cpp, its schema in config/crd, whatever makes
// it work, and a golden file that shows what it renders. Paths are relative to spec; "[]" stands
// for each element of a list.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace baokeeper::api {

enum class Shape {
  Text,
  Flag,
  Integer,
  Texts,    // list of strings
  TextMap,  // string to string
  Tree,     // any JSON: the Kubernetes core schema, or a payload that goes to the server as it is
  Trees,    // list of objects of the Kubernetes core schema
  Object,   // members have rows of their own
  Objects,  // list of such objects
  Any,      // `check` judges it
};

enum class Support {
  Works,
  Refused,  // refused where it would have an effect: not for false, 0, "", or empty containers
  RefusedPresent,  // refused whatever its value
};

/// "" when the value can work, else the end of a sentence that begins with the field's name: "must
/// be a duration such as 10m". Values of the right shape only.
using Check = std::string (*)(const kube::json::value&);

struct FieldRow {
  std::string_view path;
  Shape shape = Shape::Text;
  Support support = Support::Works;
  // For Refused…: what to do instead. For a field with `one_of`: why other values that the schema
  // knows are refused.
  std::string_view message = {};
  std::string_view one_of = {};  // allowed texts, separated by '|'; empty text is always allowed
  Check check = nullptr;
  // Its other members count whatever its member `enabled` says. Elsewhere `enabled: false` switches
  // them off, and nobody judges them.
  bool always_counts = false;
};

/// Rows by their path. Immutable; rows point into it, so it is neither copied nor moved.
class FieldTable {
 public:
  explicit FieldTable(std::vector<FieldRow> rows);
  FieldTable(const FieldTable&) = delete;
  FieldTable& operator=(const FieldTable&) = delete;

  /// The row of a path pattern such as "plugins[].args", or nullptr.
  const FieldRow* find(std::string_view pattern) const;

 private:
  std::vector<FieldRow> rows_;
  std::unordered_map<std::string_view, const FieldRow*> by_path_;
};

/// The fields of OpenBaoCluster.spec.
const FieldTable& spec_fields();

// Parts of it (outside_fields.cpp).
std::vector<FieldRow> observability_rows();
std::vector<FieldRow> network_rows();
std::vector<FieldRow> move_rows();

}  // namespace baokeeper::api
