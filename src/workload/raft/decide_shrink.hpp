// Which server leaves next where more run than spec asks for. Pure. One at a time, from the highest
// ordinal down: out of the Services, out of Raft, then its volume, then its pod. What is done is
// read from the world (the pod's label, the leader's Raft configuration, the claim), so that a new
// leader of the operator goes on where the last one stood, and a spec that grows again meanwhile
// gets an empty server, never one with old data.
#pragma once

#include "baokeeper/workload/observation.hpp"

#include <string>

namespace baokeeper::workload {

struct ShrinkDecision {
  enum class Kind {
    Settled,       // nothing to do, or a restart goes first
    ReadPeers,     // the leader's Raft configuration decides
    Wait,          // not safe, or not known yet; `message` says what it waits for
    Stay,          // server `ordinal` is wanted or needed after all: back into the Services
    StepDown,      // server `ordinal` leads and is to leave
    Leave,         // out of the Services
    RemovePeer,    // out of Raft
    RemoveVolume,  // its peer is gone: the claim goes, which waits for the pod that holds it
    Scale,         // the StatefulSet ends the pod
    Replace,  // the same of one that others follow by now: its StatefulSet makes it anew, empty
  };
  Kind kind = Kind::Settled;
  int ordinal = 0;
  std::string message;
  std::string awaited{};  // the server that a Wait is for, if it is one
  int replicas = 0;       // the spec.replicas that ends a Wait, if only that does

  bool operator==(const ShrinkDecision&) const = default;
};

/// Whether decide_shrink() may have something to do, for which it has to know the servers.
bool shrink_pending(const Observation& seen);

/// Whether a restart for a changed template comes before the next removal. Otherwise servers leave
/// first. Three servers are the fewest of which one can try a template without an outage, so the
/// cluster does not become smaller than that until the servers that stay have the template.
/// A move to another seal or key comes first at any size: a surplus server may be the only one that
/// shows which seal the data has.
bool restart_goes_first(const Observation& seen);

/// The next step. Rules: every server that stays is up, votes and follows; a peer goes only while
/// the voters that are left and up are a majority of those that are left, dead ones first; the
/// leader is never among the leaving.
ShrinkDecision decide_shrink(const Observation& seen);

}  // namespace baokeeper::workload
