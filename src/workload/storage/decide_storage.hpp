// What spec.storage asks of one volume that exists. Pure. A volume grows, and nothing else: a
// smaller size or another class needs a new one (servers/edited_volumes.hpp). What was asked for by
// mistake can be taken back as long as nobody has met it.
#pragma once

#include "../ways.hpp"

#include "baokeeper/base/reason.hpp"
#include "baokeeper/workload/observation.hpp"

#include <string>

namespace baokeeper::workload {

struct StorageDecision {
  enum class Kind {
    Settled,
    Grow,      // ask for `size`
    TakeBack,  // ask for `size`, which is less than was asked for and more than the volume has
    MakeAnew,  // no volume was ever found for the claim, and another one is wanted by now
    Remount,   // its pod does not run, and starts with the larger file system when it is made anew
    Report,    // a person has to look at it
  };
  Kind kind = Kind::Settled;
  Reason reason;
  std::string message;
  std::string size;
  Ways ways{};
};

/// `pod`: the one that mounts the volume, or nullptr. `field`: what messages call the block.
StorageDecision decide_storage(const api::Cluster& cluster,
                               const ClaimView& claim,
                               const PodView* pod = nullptr,
                               WallTime now = {},
                               std::string_view field = "spec.storage");

/// The Ready pods of both colours whose PVC or files a person deleted.
std::vector<PodView> pods_losing_volumes(const Observation& seen);

/// How the server of `claim` gets a volume as spec says.
api::WayOut way_to_new_volumes(const api::Cluster& cluster, const ClaimView& claim);

/// Whether the StatefulSet's claims are made as spec.storage says. They cannot be changed in it.
bool claims_are_as_wanted(const api::Cluster& cluster, const StatefulSetView& set);

}  // namespace baokeeper::workload
