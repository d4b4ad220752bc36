// What the operator checks in each field of a spec. Paths, types and enum values come from
// config/schema, so a field needs a rule here only for a further check, a refusal, or content that
// is passed on unchecked. Rules between fields are in field_rules.hpp.
#pragma once

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/schema/types.hpp"

#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>

namespace baokeeper::api {

using schema::Shape;

/// "" when the value can work, else the end of a sentence that begins with the field's name: "must
/// be a duration such as 10m". Values of the right shape only.
using Check = std::string (*)(const kube::json::value&);

struct FieldRule {
  const schema::Field& field;  // its path starts at spec
  Check check = nullptr;
  // Only the outer type is checked, not the members or the enum. Kubernetes, OpenBao or a rule
  // between fields checks the content.
  bool opaque = false;
  // Replaces the schema's enum. Values are separated by '|', and an empty string is always allowed.
  std::string_view one_of = {};
  // Refused where it would have an effect: not for false, 0, "", or empty containers.
  bool refused = false;
  // What to do instead of a refused field, or of a value that `one_of` lacks.
  std::string_view message = {};
  // The block's members are checked even with `enabled: false`, which switches other blocks off.
  bool always_counts = false;
};

/// A field's type from the schema, with its rule applied.
struct FieldRow {
  Shape shape = Shape::Text;
  bool refused = false;
  bool always_counts = false;
  std::string_view one_of;
  std::string_view message;
  Check check = nullptr;
};

/// Rows by their path. It refers to the strings of its types and rules, which must be static.
class FieldTable {
 public:
  explicit FieldTable(std::span<const schema::FieldType> types);

  /// Throws std::logic_error for a field whose path does not start at this table's spec.
  void add(std::initializer_list<FieldRule> rules);
  /// The row of a path pattern such as "plugins[].args", or nullptr.
  const FieldRow* find(std::string_view pattern) const;

 private:
  std::unordered_map<std::string_view, FieldRow> rows_;
};

/// The fields of OpenBaoCluster.spec.
const FieldTable& spec_fields();

// Parts of it (outside_fields.cpp).
void add_observability_rules(FieldTable& table);
void add_network_rules(FieldTable& table);
void add_move_rules(FieldTable& table);
void add_restore_from_rules(FieldTable& table);
// Those beside their rules between fields.
void add_listener_rules(FieldTable& table);
void add_pod_extra_rules(FieldTable& table);

}  // namespace baokeeper::api
