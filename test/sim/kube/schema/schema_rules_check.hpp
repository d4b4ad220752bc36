// The rules of a schema (x-kubernetes-validations), asked for a whole object. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string>
#include <vector>

namespace baokeeper::sim {

/// Every rule that `object` breaks, as "field: sentence". `before` is what an update changes, empty
/// for a new object. What did not change is not asked again, as API servers have it since 1.30. No
/// rule is asked where `known` has a problem that leaves them nothing to count on; one more then
/// says so. `object` is unchanged afterwards.
std::vector<std::string> rule_problems(kube::Object& object,
                                       const kube::Object& before,
                                       const kube::Object& schema,
                                       const std::vector<std::string>& known);

/// Every rule that `object` breaks as its own old value, where nothing is excused for that.
std::vector<std::string> rule_problems_of_unchanged(const kube::Object& object,
                                                    const kube::Object& schema);

}  // namespace baokeeper::sim
