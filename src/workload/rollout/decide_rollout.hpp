// Which pods may be restarted for a changed template that needs no upgrade: configuration, restart
// request, labels. Pure. The StatefulSet's partition is the record of how far the restart has come,
// so a new leader of the operator simply goes on. At rest it stands above all pods, so that a
// template which somebody else changes reaches none of them.
//
// A changed template reaches no pod by itself: the apply that writes it also sets the partition to
// the number of replicas (step_objects.cpp). Then the decisions here lower the partition, one
// server at a time. While status.upgrade or an operation's lock is there, no server is restarted
// from here (step_rollout.cpp). For `Admit` the StatefulSet has the update strategy OnDelete until
// that pod is back with the new template.
#pragma once

#include "baokeeper/base/reason.hpp"
#include "baokeeper/servers/quorum.hpp"
#include "baokeeper/workload/observation.hpp"

#include <string>

namespace baokeeper::workload {

/// A pod that is not Ready after this time counts as down, not as starting.
inline constexpr std::chrono::minutes kTimeToBecomeReady{1};

struct RolloutDecision {
  enum class Kind {
    Settled,  // every pod has the StatefulSet's newest template, or there is nothing to do
    Lower,    // set the partition to `partition`: the next pod restarts, or the restart is complete
    HandOver,  // the leader, which is the next pod, steps down first; if it cannot: Lower
    Delete,    // delete pod `ordinal`; `message` says why
    Admit,     // let deleted pods come back with the newest template, whoever's turn it is
    Wait,      // not safe or not known yet; `reason` and `message` say what it waits for
  };
  Kind kind = Kind::Settled;
  int partition = 0;
  int ordinal = 0;
  Reason reason;
  std::string message;

  bool operator==(const RolloutDecision&) const = default;
};

/// The outages that a changed template is worth for `pod`.
servers::Outages outages_for(const Observation& seen, const PodView& pod);

/// Whether a changed template is held back from the pods: there is, or may be, a cluster that a
/// restart can hurt. Before sys/init was sent a corrected spec has to reach server 0 by itself, or
/// a mistake in the first one could never be mended.
bool is_paced(const api::Cluster& cluster);

/// Whether `pod` was started with a configuration that is not its template's: its ConfigMap had
/// been replaced by somebody.
bool runs_other_configuration(const PodView& pod);

/// Whether decide_rollout() may have something to do, for which it has to know the servers.
bool rollout_pending(const Observation& seen);

/// Whether a pod is to come back with the newest template before its turn, and has not yet: so long
/// the StatefulSet stays as RolloutDecision::Kind::Admit made it.
bool awaits_newest(const Observation& seen);

/// Whether the servers of a returning cluster may elect a leader at any moment. The StatefulSet
/// controller would go on replacing pods after that, so it must not begin.
bool awaits_election(const api::Cluster& cluster);

/// The partition from which a paced restart goes on. One that began without a leader has let every
/// pod through.
int paced_partition(const Observation& seen, const StatefulSetView& set);

/// How far the restart under way has come, by the pods: each from this ordinal up has the newest
/// template.
int partition_of_pods(const Observation& seen);

/// The next step of a restart under way in `seen`. Rules: from the highest ordinal down; the
/// partition is lowered by one only when every other server is Ready, unsealed and follows the
/// leader again, and exactly one server is active, so that the restart of one more never takes the
/// quorum. A broken pod of an abandoned template comes back under the last good one first; a pod
/// that runs another configuration is deleted, so that it starts with the right one: at once when
/// it does not serve anyway, otherwise under the same guard. A server that is down anyway gets the
/// new template without waiting for those below it, which may need it too; those above have it and
/// must be back, because it may be what breaks them. One that cannot run under the template that it
/// has, and would have to wait for others above it that cannot restart without it, gets the new one
/// before its turn: its node is gone, say, and the new template is what fits the ones that are
/// left. The last server restarts only when another one has led with the new template.
RolloutDecision decide_rollout(const Observation& seen);

}  // namespace baokeeper::workload
