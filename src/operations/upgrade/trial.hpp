// What the checks before an upgrade say of a version that a person only asks about, by annotation
// openbao.org/check-upgrade. The answer goes to status.upgradeCheck; nothing else changes.
#pragma once

#include "../driver.hpp"
#include "memory.hpp"
#include "preflight.hpp"

namespace baokeeper::operations::upgrade {

struct TrialMemory : Memory {
  std::string request;  // that is being answered
  WallTime began{};
};

/// What the checks say of the upgrade that `asked` has in its spec, from one look at the servers of
/// `cluster`. `memory` outlives the call. REQUIRES: record.release
async::Task<PreflightResult> check_as_if(const Services& services,
                                         std::shared_ptr<const api::Cluster> cluster,
                                         std::shared_ptr<const api::Cluster> asked,
                                         Record record,
                                         Memory& memory);

/// The next turn for the cluster; null where it cannot be read.
std::unique_ptr<Turn> begin_trial(const Services& services,
                                  const ClusterKey& key,
                                  Memories<TrialMemory>& memories);

}  // namespace baokeeper::operations::upgrade
