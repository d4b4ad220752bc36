// What happens next to the read replicas. Pure. No quorum needs them and the leader fills an empty
// one again, so the rules are shorter than those for voters:
//
// - One that is not wanted stops first. Then its volume goes, then its entry in Raft. Both wait for
//   a leader, because without one that volume may be the last copy.
// - None starts again on the volume of one that was stopped: it gets an empty one.
// - One that was removed from Raft would answer with old data for ever, so it gets an empty volume.
// - For another template they restart one by one, each when all others are Ready.
// - One that somebody gave a vote is not touched, and neither are the others, until it is
//   demoted (raft/decide_votes.hpp).
//
// All of them stop for a restore, once a leader has said that none votes. OpenBao keeps its list of
// non-voters in the data, so after a restore it would give them votes. They also stop while the
// seal changes, because each server would have to take part in every round of that.
#pragma once

#include "baokeeper/status/summary.hpp"
#include "baokeeper/workload/observation.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::workload {

/// What a pod gets that is made from now on.
struct ReadTemplate {
  std::string settings;   // resources::read_settings(); "" = the pods stay as they are
  bool in_place = false;  // the StatefulSet's controller knows it, and the ConfigMap is there
};

struct ReadReplicas : ServerSet {
  api::Cluster cluster;  // api::as_read_replicas() of it
  WallTime now{};
  int wanted = 0;
  std::string stopped_for;      // why none may run now, as the end of a sentence; "" = they may
  bool restoring = false;       // that is why
  bool frozen = false;          // a blue-green upgrade is under way: what runs stays as it is
  bool voters_replace = false;  // an edit of spec.storage has yet to reach the voters
  std::optional<ServerView> leader;
  std::vector<servers::Peer> peers;  // empty: not read in this pass
  bool without_peers = false;        // the operator cannot read them, and has waited for that
  ReadTemplate pods_get;
};

struct ReadReplicaStep {
  enum class Kind {
    None,
    Scale,         // the StatefulSet gets `ordinal` replicas
    RemoveVolume,  // of server `ordinal`
    RemovePeer,    // the same
    Restart,       // the same
    RemoveAll,     // StatefulSet and ConfigMap, of which nothing is left to remember
  };
  Kind kind = Kind::None;
  int ordinal = 0;
  std::string why;           // a sentence, for an Event or for what is waited for
  bool needs_peers = false;  // it would be done, or decided, if the Raft configuration were known
};

/// How many the StatefulSet runs; where somebody deleted it, as many as it left.
int running_replicas(const ReadReplicas& seen);

/// A step of kind None with a sentence: there is more to do, and that says what it waits for.
ReadReplicaStep decide_read_replicas(const ReadReplicas& seen);

/// Whether one is Ready and stays so during `step`.
bool one_serves(const ReadReplicas& seen, const ReadReplicaStep& step);

/// What the operator cannot mend.
std::vector<api::Problem> read_replica_problems(const ReadReplicas& seen);

}  // namespace baokeeper::workload
