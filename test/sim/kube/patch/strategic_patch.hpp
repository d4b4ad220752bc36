// Strategic merge patches: what kubectl sends for built-in kinds when somebody edits, applies or
// labels. Keyed lists are merged element by element. Pure. Source:
// apimachinery/pkg/util/strategicpatch.
#pragma once

#include "sim/kube/patch/field_rules.hpp"

namespace baokeeper::sim {

/// Changes `target` as `patch` says, its directives ($patch, $retainKeys,
/// $deleteFromPrimitiveList) among it. The order of lists ($setElementOrder) stays as it is.
void strategic_merge(boost::json::object& target,
                     const boost::json::object& patch,
                     const FieldRules& rules);

}  // namespace baokeeper::sim
