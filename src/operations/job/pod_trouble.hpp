// Why a pod that should run for a moment and end does not get there: shared by executor Jobs and
// pull pods. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <optional>
#include <string>

namespace baokeeper::operations {

struct PodTrouble {
  enum class Kind { NeverScheduled, CannotPull, CannotStart, Evicted, NodeLost };
  Kind kind = Kind::NeverScheduled;
  std::string sentence;  // "no node takes its pod: 0/3 nodes are available"
  bool of_node = false;  // CannotStart: the node broke the start off, and tries again
};

/// Whether the pod was deleted before its end because its node does not respond. It will never
/// report a result, and on a node that is only cut off it may run on for a while.
bool is_lost(const kube::Object& pod);

/// Nothing for a pod that is on its way, runs or has ended by itself.
std::optional<PodTrouble> trouble_of(const kube::Object& pod);

/// The end of our container in the pod, or an empty object while it has none.
const kube::Object& termination_of(const kube::Object& pod);
/// Whether our container can do nothing more. A sidecar may keep the pod running for good.
bool work_has_ended(const kube::Object& pod);
/// Which init container made the pod fail, as the end of a sentence; "" if none did.
std::string failure_before_start(const kube::Object& pod);

}  // namespace baokeeper::operations
