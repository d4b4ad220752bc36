#include "decide_adopted_upgrade.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/image_reference.hpp"

#include <algorithm>

namespace baokeeper::workload {

std::optional<api::UpgradeStatus> adopted_upgrade(const Observation& seen, api::WallTime now) {
  const auto theirs = api::upgrade_status(seen.cluster);
  if (!theirs || !seen.stateful_set) {
    return std::nullopt;
  }
  const StatefulSetView& set = *seen.stateful_set;
  const auto left = std::find_if(seen.pods.begin(), seen.pods.end(), [&set](const auto& entry) {
    return !same_image(entry.second.image, set.image);
  });
  if (left == seen.pods.end()) {
    return std::nullopt;
  }
  api::UpgradeStatus upgrade;
  // Its lock has none, and names of Jobs need one.
  upgrade.operation_id =
      sha256_hex(seen.cluster.uid + theirs->target_version + format_rfc3339(now)).substr(0, 8);
  upgrade.from_version = theirs->from_version;
  upgrade.from_image = left->second.image;
  upgrade.target_version = theirs->target_version;
  upgrade.target_image = set.image;
  upgrade.replicas = set.replicas;
  // Pods that somebody added by scaling the StatefulSet never get a server.
  while (upgrade.replicas > seen.cluster.replicas() && seen.pods.contains(upgrade.replicas - 1) &&
         seen.pods.at(upgrade.replicas - 1).waits_for_name) {
    --upgrade.replicas;
  }
  upgrade.phase = api::UpgradePhase::Preflight;
  upgrade.started_at = upgrade.phase_started_at = std::chrono::floor<std::chrono::seconds>(now);
  // Below the partition the StatefulSet keeps the pods as they are; one of them may be new all the
  // same, and is recognised when its turn comes.
  upgrade.current_partition = std::min(set.partition, upgrade.replicas);
  for (int ordinal = upgrade.current_partition; ordinal < upgrade.replicas; ++ordinal) {
    upgrade.completed_pods.push_back(ordinal);
  }
  return upgrade;
}

}  // namespace baokeeper::workload
