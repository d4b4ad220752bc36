// What conditions say of a move, a recovery from a surviving volume and the role beside a peer,
// from the status that these operations write. Lifetime: Pass outlives the calls.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Each fills in its part of pass.facts, and reports what has lasted as a problem.
void note_move(Pass& pass);
void note_recovery(Pass& pass);
void note_standby(Pass& pass);

}  // namespace baokeeper::workload
