#include "share.hpp"

#include "baokeeper/telemetry/log.hpp"

#include <utility>

namespace baokeeper::app {
namespace {

/// Longer than a pass takes whose requests are all answered late.
constexpr std::chrono::seconds kHandover{30};

/// The one that asked first decides for all, so that no two installations can.
kube::Object oldest_restore(const kube::Store& store, const ClusterKey& key) {
  kube::Object oldest;
  std::string created;
  for (const auto* cached : store.of_cluster(key, kube::kOpenBaoRestores)) {
    kube::Object restore = kube::Store::parse(*cached);
    std::string when(kube::text_at(restore, {"metadata", "creationTimestamp"}));
    if (oldest.empty() || when < created) {
      oldest = std::move(restore);
      created = std::move(when);
    }
  }
  return oldest;
}

/// The schema gives a new cluster a status that says no more than this.
bool is_untouched(const kube::Object& cluster) {
  const kube::Object& status = kube::object_at(cluster, {"status"});
  return status.empty() || (status.size() == 1 && status.contains("observedGeneration"));
}

}  // namespace

bool Share::concerns(const ClusterKey& key, const kube::Resource& resource) {
  if (selector_.selects_all()) {
    return true;
  }
  if (resource == kube::kOpenBaoClusters) {
    notice(key);
    return true;
  }
  return resource == kube::kOpenBaoRestores || known_.contains(key);
}

void Share::notice(const ClusterKey& key) {
  const auto* cached = store_.find(kube::kOpenBaoClusters, key);
  if (cached == nullptr) {
    known_.erase(key);
    return;
  }
  const auto [entry, fresh] = known_.try_emplace(key);
  // Before the first list is complete it is this installation that is new, not the cluster.
  if (!fresh || !store_.synced(kube::kOpenBaoClusters) ||
      is_untouched(kube::Store::parse(*cached))) {
    return;
  }
  entry->second = clock_.now() + kHandover;
  telemetry::log(telemetry::Level::Info,
                 "The cluster was another installation's; work on it begins in 30 s",
                 {{"cluster_namespace", key.namespace_}, {"cluster_name", key.name}});
}

async::Duration Share::rest(const ClusterKey& key) const {
  const auto found = known_.find(key);
  const async::Duration left =
      found == known_.end() ? async::Duration::zero() : found->second - clock_.now();
  return std::max(left, async::Duration::zero());
}

async::Task<Result<bool>> Share::operates(ClusterKey key) {
  if (selector_.selects_all() || store_.find(kube::kOpenBaoClusters, key) != nullptr) {
    co_return true;
  }
  const kube::Object restore = oldest_restore(store_, key);
  if (restore.empty() || !selector_.matches(restore)) {
    co_return false;
  }
  const auto live = co_await api_.get(kube::Ref{kube::kOpenBaoClusters, std::move(key)});
  if (live.is(ErrorKind::NotFound)) {
    co_return true;
  }
  CO_RETURN_IF_ERROR(live);
  co_return false;  // another's; or ours, and the watch is about to tell
}

}  // namespace baokeeper::app
