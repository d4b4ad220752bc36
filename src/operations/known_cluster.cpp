#include "known_cluster.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations {

std::shared_ptr<const api::Cluster> cluster_in(const kube::Store& store, const ClusterKey& key) {
  const auto* cached = store.find(kube::kOpenBaoClusters, key);
  if (cached == nullptr) {
    return nullptr;
  }
  auto parsed = api::parse_cluster(kube::Store::parse(*cached));
  return parsed ? std::make_shared<const api::Cluster>(std::move(parsed).value()) : nullptr;
}

std::shared_ptr<const api::Cluster> cluster_in(const Services& services, const ClusterKey& key) {
  const auto* cached = services.store.find(kube::kOpenBaoClusters, key);
  auto& last = services.last_read;
  if (cached == nullptr || !last || last->key != key || last->uid != cached->uid() ||
      last->resource_version != cached->resource_version()) {
    last = cluster_in(services.store, key);
  }
  return last;
}

std::string spec_problem(const api::Cluster& cluster) {
  constexpr std::size_t kLongest = 200;
  return abridged(api::summary(api::validate(cluster)), kLongest);
}

async::Task<Result<Done>> read_workload(kube::Api& api,
                                        kube::Store& store,
                                        api::Cluster cluster,
                                        std::vector<kube::Ref> objects) {
  for (const auto& object : objects) {
    const auto found = co_await api.get(object);
    if (found) {
      store.write_through(object.resource, *found, 0);
    } else if (!found.is(ErrorKind::NotFound)) {
      co_return found.error();
    }
  }
  kube::ListOptions options;
  options.label_selector = fmt::format("{}={}", api::kClusterLabel, cluster.key.name);
  for (const kube::Resource& kind : {kube::kPods, kube::kPersistentVolumeClaims}) {
    const auto listed = co_await api.list(kind, cluster.key.namespace_, options);
    CO_RETURN_IF_ERROR(listed);
    for (const auto& object : listed->items) {
      store.write_through(kind, object, 0);
    }
  }
  co_return Done{};
}

}  // namespace baokeeper::operations
