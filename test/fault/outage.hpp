// A node dies or is drained in the middle of a story. The person waits, and then does what a
// message that names the node advises. Reactor thread only.
#pragma once

#include "fault/desk.hpp"
#include "fault/oracle.hpp"

namespace baokeeper::fault {

/// `variant` chooses the node, how long it stays away, and whether it comes back or is replaced.
void let_node_die(Desk& desk, std::size_t variant, Complaints& complaints);
/// The same for a drain, after which the node always comes back.
void drain_node(Desk& desk, std::size_t variant);

}  // namespace baokeeper::fault
