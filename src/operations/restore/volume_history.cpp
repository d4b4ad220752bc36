#include "volume_history.hpp"

#include "../job/make_once.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::restore {
namespace {

struct DataVolume {
  ClusterKey key;
  std::string uid;
  std::string history;
  bool deleting = false;
};

std::vector<DataVolume> data_volumes(const kube::Store& store, const ClusterKey& cluster) {
  std::vector<DataVolume> volumes;
  for (const auto* cached : store.of_cluster(cluster, kube::kPersistentVolumeClaims)) {
    const kube::Object claim = kube::Store::parse(*cached);
    if (auto key = kube::key_of(claim); key.name.starts_with("data-")) {
      volumes.push_back({std::move(key),
                         std::string(kube::uid_of(claim)),
                         std::string(kube::annotation_of(claim, kHistoryAnnotation)),
                         kube::is_deleting(claim)});
    }
  }
  return volumes;
}

History history_with(const kube::Store& store,
                     const ClusterKey& cluster,
                     const std::vector<DataVolume>& volumes) {
  std::vector<History> on_volumes;
  on_volumes.reserve(volumes.size());
  for (const auto& volume : volumes) {
    on_volumes.push_back(parse_history(volume.history));
  }
  std::vector<api::Restore> restores;
  for (const auto* cached : store.of_cluster(cluster, kube::kOpenBaoRestores)) {
    if (auto restore = api::parse_restore(kube::Store::parse(*cached))) {
      restores.push_back(std::move(restore).value());
    }
  }
  const auto* live = store.find(kube::kOpenBaoClusters, cluster);
  return wanted_history(on_volumes, restores, live == nullptr ? "" : std::string(live->uid()));
}

kube::Object history_patch(const DataVolume& volume, const std::string& history) {
  kube::Object body;
  kube::make_at(body, {"metadata"})["uid"] = volume.uid;
  kube::make_at(body, {"metadata", "annotations"})[kHistoryAnnotation] =
      history.empty() ? kube::json::value() : kube::json::value(history);
  return body;
}

}  // namespace

History history_of(const kube::Store& store, const ClusterKey& cluster) {
  return history_with(store, cluster, data_volumes(store, cluster));
}

async::Task<Outcome> write_history(const Services& services, ClusterKey cluster) {
  const auto volumes = data_volumes(services.store, cluster);
  const std::string wanted = history_text(history_with(services.store, cluster, volumes));
  for (const auto& volume : volumes) {
    if (volume.history == wanted || volume.deleting) {
      continue;
    }
    kube::Ref ref{kube::kPersistentVolumeClaims, volume.key};
    kube::Object body = history_patch(volume, wanted);
    kube::WriteOptions options = as_operations(false);
    const auto written =
        co_await services.api.merge_patch(std::move(ref), std::move(body), std::move(options));
    if (written) {
      services.store.write_through(kube::kPersistentVolumeClaims, written.value(), 0);
    } else if (!written.is(ErrorKind::NotFound)) {
      Outcome outcome = outcome_of(written.error());
      outcome.reason = "RestoreHistoryRefused";
      outcome.message =
          fmt::format("PersistentVolumeClaim {}: {}", volume.key.name, outcome.message);
      co_return outcome;
    }
  }
  co_return Outcome{};
}

}  // namespace baokeeper::operations::restore
