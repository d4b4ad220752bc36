// The PersistentVolumeClaims that hold a cluster's Raft data: those of its voters, of any revision.
#pragma once

#include "../pass.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::workload {

/// The revision of the server that the PVC `name` is for. Nothing: it is no voter's.
std::optional<std::string> revision_of_claim(const api::Cluster& cluster, std::string_view name);

/// As the API server has them now, without those that are being deleted. Nothing: the request
/// failed, which is noted.
async::Task<std::optional<std::vector<kube::Object>>> list_data_claims(Pass& pass);

}  // namespace baokeeper::workload
