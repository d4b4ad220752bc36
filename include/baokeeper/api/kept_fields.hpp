// A rule that a later release adds applies only to fields that an edit changes, so that no cluster
// is frozen by an update of the operator. A field that breaks such a rule is kept: status has a
// hash of its path and value, and validate() leaves it out while both stay the same. So whatever
// renders or decides has to bear every value that an earlier release accepted. Pure.
#pragma once

#include "baokeeper/api/supported.hpp"

#include <string>
#include <vector>

namespace baokeeper::api {

/// What status.workload.keptFields is to be: those that it has and that still break a rule, and
/// the fields that break one although status says that this generation of spec was accepted.
/// `broken`: broken_rules() of the cluster.
std::vector<std::string> fields_to_keep(const Cluster& cluster,
                                        const std::vector<FieldProblem>& broken);

/// status.workload.keptFields
std::vector<std::string> kept_fields(const Object& status);

/// `broken` without those that `kept` is about.
std::vector<FieldProblem> without_kept(const Cluster& cluster,
                                       std::vector<FieldProblem> broken,
                                       const std::vector<std::string>& kept);

}  // namespace baokeeper::api
