// Reports an edit of spec.selfInit in a cluster that exists. Lifetime: as Pass.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// spec.selfInit is read once. What it says later is told and has no effect: acted on, it would
/// restart every server, or take the operator's login, and run no request.
void note_self_init_change(Pass& pass);

}  // namespace baokeeper::workload
