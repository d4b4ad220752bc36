// The Events that a write of status brings.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// What changed between the status that was there and the one that was written now.
void tell_transitions(Pass& pass, const kube::Object& before, const kube::Object& after);

/// What is done otherwise than spec says, once for each generation.
void tell_notices(Pass& pass, const kube::Object& before);

}  // namespace baokeeper::workload
