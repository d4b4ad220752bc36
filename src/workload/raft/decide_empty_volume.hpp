// A server that waits in front of an empty volume: what has to happen before it may start. Pure.
// This is the one repair for it, of either colour and whatever else goes on: its old peer leaves
// Raft, and then it comes in as a new one. Where all wait, everything is lost, and only a person's
// word starts a new cluster in the place of the old.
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

enum class EmptyVolume {
  Nothing,  // it does not wait, or is named and will see it
  Joins,    // once its old peer has left Raft
  Leaves,   // the same, but a shrink or an operation is about to remove it, so it never starts
};

/// `pod` is of `set`, which is one of the two colours of `seen`.
EmptyVolume decide_empty_volume(const Observation& seen, const ServerSet& set, const PodView& pod);

/// Every server that the StatefulSet runs waits in front of an empty volume, and none of them is
/// new.
bool is_everything_lost(const Observation& seen);

/// The new servers of a blue-green upgrade whose volumes have, or may have, the data.
std::vector<std::string> green_with_data(const Observation& seen);

}  // namespace baokeeper::workload
