// Volumes that a backup tool has copied from another namespace make a copy of the data, as a
// snapshot does (api/backup/restore_copy.hpp). The data is there already, so what waits for the
// proof of isolation is the start of the servers.
#pragma once

#include "../pass.hpp"
#include "data_record.hpp"

#include "baokeeper/resources/catalog.hpp"

#include <optional>
#include <vector>

namespace baokeeper::workload {

/// Marks a cluster that is new to `claim`, if that was a copy's, or if its original may still
/// exist. False: its servers may not start yet, or a request failed, which is noted.
async::Task<bool> isolate_if_copied(Pass& pass,
                                    kube::Object claim,
                                    std::optional<DataRecord> record);

/// Whether writing `ref` would let servers of a copy start before the NetworkPolicies among
/// `desired` are in place.
bool awaits_isolation(Pass& pass,
                      const kube::Ref& ref,
                      const std::vector<resources::Desired>& desired);

}  // namespace baokeeper::workload
