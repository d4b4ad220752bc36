// A field that the schema accepts works, or the object is refused with a message that names the
// field: this is where the refusals come from. Types come from config/schema. The rules for
// single fields and between fields are in src/api/validation.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/base/reason.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

inline constexpr Reason kFieldNotSupported = "FieldNotSupported";
inline constexpr Reason kInvalidField = "InvalidField";
inline constexpr std::string_view kUnknownField = "this release does not know the field; remove it";

struct FieldProblem {
  std::string path;     // "spec.upgrade.strategy", "spec.plugins[2].sha256sum", "metadata.name"
  Reason reason;        // CamelCase, fit for a condition
  std::string message;  // a sentence that says what to change; never holds a field's secret value
  bool unknown_field = false;  // the schema of this release does not have it

  bool operator==(const FieldProblem&) const = default;
};

/// Names of the pre-flight checks that spec.upgrade.skipChecks may hold.
const std::vector<std::string_view>& overridable_upgrade_checks();

/// Every rule that the object breaks, in the order of the object.
std::vector<FieldProblem> broken_rules(const Cluster& cluster);
/// Those of them that it is refused for: see kept_fields.hpp. Empty: render it.
std::vector<FieldProblem> validate(const Cluster& cluster);

/// `spec` without the fields that this release does not support, so that a cluster that runs can be
/// repaired meanwhile. Nothing where another field is wrong, too, or where what is left would ask
/// for other certificates, or another seal, than the servers have.
std::optional<Object> without_unsupported(const Cluster& cluster,
                                          const std::vector<FieldProblem>& problems);

/// Fields that are accepted but stand for something else here; the cluster runs all the same. To be
/// said once, in an Event.
std::vector<FieldProblem> notices(const Cluster& cluster);

/// One message for a condition: every problem with its way out. "" for none.
std::string summary(const std::vector<FieldProblem>& problems);

}  // namespace baokeeper::api
