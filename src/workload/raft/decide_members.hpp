// Who may start on an empty volume, as ConfigMap <c>-members says it: new servers, and those whose
// old peer has left Raft. Pure. Everybody else waits in front of an empty volume (`baokeeper pod
// render`), because a server that was wiped would keep its vote and have nothing. The ConfigMap is
// the record: what it says now decides what it says next, so that a restart of the operator forgets
// nothing; and where it was deleted, servers wait until decide_empty_volume() lets them in.
//
// Until server 0 is initialised and its keys are kept, the others are named for later: their pods
// are made, get a node and a volume, and wait (`kLaterMark`). On a cloud that takes most of the
// time.
//
// If a wiped server took part in an election, writes that were acknowledged could be lost. Only
// what the operator itself wrote into the ConfigMap last counts, and not an edit of somebody else.
#pragma once

#include "baokeeper/workload/observation.hpp"

#include <set>
#include <string>

namespace baokeeper::workload {

/// The pod of that name and of either colour, if it is Ready; or null.
const PodView* ready_pod(const Observation& seen, const std::string& name);

/// The names, with a blank between two. `admitted`: pods whose old peer is known to be gone;
/// `replicas`: how many servers are about to run.
std::string decide_members(const Observation& seen,
                           const std::set<std::string>& admitted,
                           int replicas);

/// Before the cluster is initialised: whether there may be data on the volume of that server. It is
/// empty where the volume was made for this very cluster and nobody has named the server yet, or
/// where the server itself says that it waits in front of it.
bool may_have_data(const Observation& seen, int ordinal);

/// The same for any server but the first.
bool later_servers_may_have_data(const Observation& seen);

}  // namespace baokeeper::workload
