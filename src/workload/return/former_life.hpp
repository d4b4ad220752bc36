// Data volumes that an earlier cluster of the same name left behind, when a new one begins. Pure. A
// blue-green upgrade leaves a cluster under a revision, and its volumes stay with that name: made
// again as `<cluster>`, it would start empty beside its data. And volumes that an upgrade retired
// may still be there, whose data is old: nobody can say from their names which set is the newest.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <set>
#include <string>
#include <vector>

namespace baokeeper::workload {

/// The revisions ("" for none) whose servers the claims of these names are of.
std::set<std::string> revisions_with_volumes(const api::Cluster& cluster,
                                             const std::vector<std::string>& claims);

/// Why a new cluster does not begin beside the volumes of these revisions, and what a person can
/// do;
/// "" when it may.
std::string obstacle(const api::Cluster& cluster, const std::set<std::string>& revisions);

}  // namespace baokeeper::workload
