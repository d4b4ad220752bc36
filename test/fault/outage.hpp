// What befalls the servers in the middle of a story: a node, a vote, a volume or the seal goes
// away, or somebody else answers for them. The person waits, and then does what status advises.
// Reactor thread only.
#pragma once

#include "fault/desk.hpp"
#include "fault/oracle.hpp"

namespace baokeeper::fault {

std::vector<sim::StoredObject> unfinished_pods(const Desk& desk);
bool is_of_stateful_set(const kube::Object& pod);
/// The servers of the cluster whose pods exist.
std::vector<const sim::Server*> servers_with_pods(const Desk& desk);
bool is_vote_needed(const Desk& desk, const sim::RaftGroup& group, const sim::Member& one);
/// No other volume of its Raft group has all that this one has.
bool is_last_copy(const Desk& desk, const sim::Server& server);

/// `variant` chooses the node, how long it stays away, and whether it comes back or is replaced.
void let_node_die(Desk& desk, std::size_t variant, Complaints& complaints);
/// The same for a drain, after which the node always comes back.
void drain_node(Desk& desk, std::size_t variant);
/// Demotes a voter, but none whose vote the quorum needs at that moment.
void demote_voter(Desk& desk, std::size_t variant);
/// Empties the volume of a server of either colour, but not the last copy of a write.
void lose_volume(Desk& desk, std::size_t variant);
void take_seal_away(Desk& desk, std::size_t variant);
/// For some minutes one server, or each, is behind something that answers in its place.
void answer_for_servers(Desk& desk, std::size_t variant, Complaints& complaints);

}  // namespace baokeeper::fault
