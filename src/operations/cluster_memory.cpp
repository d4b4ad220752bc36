#include "cluster_memory.hpp"

#include "known_cluster.hpp"

#include "baokeeper/api/image_verification.hpp"

namespace baokeeper::operations {

async::Duration next_question(unsigned waits) {
  if (waits < 60) {
    return std::chrono::milliseconds{100};
  }
  return waits < 120 ? std::chrono::milliseconds{500} : std::chrono::seconds{5};
}

std::shared_ptr<const api::Cluster> known_in(const Services& services,
                                             const ClusterKey& key,
                                             ClusterMemory& memory) {
  const auto* cached = services.store.find(kube::kOpenBaoClusters, key);
  if (cached == nullptr || cached->uid() != memory.uid) {
    return nullptr;
  }
  if (memory.cluster && memory.cluster->resource_version == cached->resource_version()) {
    return memory.cluster;
  }
  auto parsed = cluster_in(services, key);
  if (!parsed) {
    return nullptr;
  }
  memory.cluster = std::move(parsed);
  memory.spec_problem = spec_problem(*memory.cluster);
  if (memory.spec_problem.empty()) {
    memory.spec_problem = api::unverified_image(
        *memory.cluster, services.openbao_repository, services.operator_image);
  }
  return memory.cluster;
}

}  // namespace baokeeper::operations
