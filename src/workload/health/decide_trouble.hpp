// What keeps the servers of a cluster from serving, in words for a condition: sealed servers,
// nobody who leads, pods that are never made or do not run. Pure. A trouble counts once it has
// lasted: an election, a restart and a new pod look the same for a few seconds.
//
// A message changes only when something changed, because each new message is a write of status. So
// it has no elapsed time, no count of tries, and no words of a registry that differ with every try.
#pragma once

#include "../ways.hpp"
#include "quota.hpp"

#include "baokeeper/api/problem.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/workload/observation.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace baokeeper::workload {

/// How long a trouble lasts before it is one: elections, restarts and unsealing take less.
inline constexpr std::chrono::seconds kTroublePatience{30};

/// The same for a failed setup: an upgrade takes such a server back in less.
inline constexpr std::chrono::seconds kSetupPatience{15};

/// Why nobody leads although every server runs, answers and is unsealed: Raft knows them by the
/// names that they had in another namespace, from which their volumes were copied.
inline constexpr Reason kOldNames = "RaftKnowsOldNames";

/// Nobody leads although a majority runs and is unsealed, so no volume has to be recovered.
inline constexpr Reason kNoLeaderElected = "NoLeaderElected";

inline constexpr Reason kNodeNotResponding = "NodeNotResponding";

/// The most telling first. `joining`: servers that were empty and have not been unsealed since.
/// `quota`: what may refuse a pod that is missing. REQUIRES: the servers were asked.
std::vector<api::Problem> find_trouble(const Observation& seen,
                                       const std::set<std::string>& joining = {},
                                       const std::optional<TightQuota>& quota = {});

/// Some servers are unsealed, and each of them is known to be unable to lead.
bool nobody_can_lead(const Observation& seen);

/// Why a server that led last and is Ready does not answer; "" where there is none.
std::string silent_leader(const Observation& seen);

/// Names of the pods that do not exist although the StatefulSet wants them, not even as ones that
/// still go.
std::vector<std::string> missing_pods(const Observation& seen);

/// The pod that says that it hears nothing of `pod`, or null.
const PodView* witness_of_silence(const Observation& seen, const PodView& pod);

/// "a, b"; "" of none.
std::string listed(const std::vector<std::string>& names);

/// Why a pod does not run, as a reason; "" when nothing is known to be wrong. Stays the same while
/// a container ends again and again.
Reason pod_trouble(const PodView& pod, WallTime now);

/// Of a pod of `set` that waits for a new volume. `field`: the block of spec that asks for it.
std::optional<api::Problem> volume_awaited(const PodView& pod,
                                           const ServerSet& set,
                                           std::string_view field = "spec.storage");

/// That trouble, with its ways out. Its sentence also fits several pods.
api::Problem pod_problem(const PodView& pod, const Reason& reason);

/// What Kubernetes says of the node of a server that the others have lost.
enum class NodeState {
  Missed,       // or it cannot be asked
  NotKnownYet,  // Kubernetes takes about a minute to miss a node
  Ready,        // long after that
};

struct LostServer {
  std::string pod;
  std::string node;
  WallTime since;
  bool answers = false;  // so its machine is on
  NodeState node_state = NodeState::Missed;
};

/// One kNodeNotResponding for all of them. REQUIRES: there is one.
api::Problem lost_nodes_problem(const std::vector<LostServer>& lost);

/// Of a pod that has a volume and finds no node, while another server leads.
api::Problem unschedulable_problem(const PodView& pod,
                                   const ClaimView& claim,
                                   const api::Cluster& cluster,
                                   const ServerSet& set);

/// Out of a blue-green run that waits for a server in vain. None without a leader, which a rollback
/// needs.
Ways rollback_ways(const Observation& seen);

/// A pod that was just made is allowed to wait for its volume and its node.
inline constexpr std::chrono::seconds kSchedulingPatience{15};

/// Its pod reports that a request would hang or fail. A server whose volume is full still answers.
bool fails_requests(const PodView& pod);

/// Its server ended last because it could not use its seal.
bool cannot_unseal(const PodView& pod);

}  // namespace baokeeper::workload
