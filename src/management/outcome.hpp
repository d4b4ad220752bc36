// How an access, a configuration or one of its items stands: what its status says.
#pragma once

#include "baokeeper/base/reason.hpp"

#include <string>

namespace baokeeper::management {

struct Outcome {
  Reason reason;
  std::string message;

  bool good() const { return reason == "InSync" || reason == "AccessGranted"; }
  /// It passes without a person, so it gets no Warning.
  bool waits() const { return reason == "ClusterBusy" || reason == "DeletionWaits"; }
  /// The cluster takes no manifests from there.
  bool turns_away() const { return reason == "NamespaceNotAllowed" || reason == "ManagementOff"; }
  /// It does not come from the order in which manifests arrive, so Flux and Argo CD need not wait.
  bool stalls() const {
    return !good() && !waits() && reason != "ClusterMissing" && reason != "ManagementOff" &&
           reason != "MountMissing" && reason != "PolicyMissing" && reason != "ValueMissing" &&
           reason != "RefusedByOpenBao" && reason != "AccessObjectRefused";
  }
  bool operator==(const Outcome&) const = default;
};

}  // namespace baokeeper::management
