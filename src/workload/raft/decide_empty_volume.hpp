// A server that waits in front of an empty volume: what has to happen before it may start. Pure.
// Its old peer leaves Raft first, by its exact id and only while the others hold the quorum without
// it; then it comes in as a new one. Where all wait, everything is lost, and only a person's word
// starts a new cluster in the place of the old.
//
// In order: the init container ends once with the word EmptyVolume as its message, and waits from
// its next start on. The operator removes the old peer from Raft by its id and reads the leader's
// configuration again to see that it is gone. It writes the server's name into <c>-members and
// changes an annotation of the pod, because the kubelet then reads the ConfigMap anew at once.
#pragma once

#include "baokeeper/base/reason.hpp"
#include "baokeeper/workload/observation.hpp"

#include <string>

namespace baokeeper::workload {

struct EmptyVolumeDecision {
  enum class Kind {
    Nothing,     // it does not wait, or was named and will see it
    ReadPeers,   // the leader's Raft configuration decides
    RemovePeer,  // the old one of that name
    Admit,       // no old peer (any more): name it in <c>-members
    Report,      // not now; `reason`, `message`
  };
  Kind kind = Kind::Nothing;
  Reason reason;
  std::string message;
};

/// REQUIRES: the cluster is initialised.
EmptyVolumeDecision decide_empty_volume(const Observation& seen, int ordinal);

/// Every server that the StatefulSet runs waits in front of an empty volume, and none of them is
/// new.
bool is_everything_lost(const Observation& seen);

/// The new servers of a blue-green upgrade whose volumes have, or may have, the data.
std::vector<std::string> green_with_data(const Observation& seen);

}  // namespace baokeeper::workload
