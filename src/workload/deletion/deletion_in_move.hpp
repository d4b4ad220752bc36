// Once votes have moved, the old servers of a move depend on the new ones: deleting those stops a
// cluster that clients may still be using. So the deletion waits while the move gives the votes
// back (operations/move_in/decide.cpp). Where that is not possible any more, it waits for a person.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// True: the deletion waits, and the pass says for what.
bool waits_for_move(Pass& pass);

}  // namespace baokeeper::workload
