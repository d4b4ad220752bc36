// Velero drops the owners of what it restores, and the operator adopts only the objects that it
// renders. Servers that an operation has begun to remove are not rendered any more, so nothing
// would ever delete their StatefulSet and pods.
#include "../steps.hpp"
#include "find_remains.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/servers/quorum.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace baokeeper::workload {
namespace {

/// Status names it only after its servers have left Raft.
std::optional<std::string> revision_being_removed(const api::Cluster& cluster) {
  if (api::are_servers_removed(cluster)) {
    return std::string();
  }
  const auto colours = api::blue_green_colours(cluster);
  if (!colours || !colours->removing) {
    return std::nullopt;
  }
  return colours->removing == api::Side::Blue ? colours->blue.revision : colours->green.revision;
}

bool is_restored_orphan(const kube::Object& object) {
  return kube::controller_uid_of(object).empty() && !kube::is_deleting(object) &&
         is_restored(object) &&
         kube::label_of(object, api::kManagedByLabel) == api::kManagedByValue;
}

async::Task<void> adopt_restored_set(Pass& pass, kube::Object set) {
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["uid"] = kube::uid_of(set);
  metadata["resourceVersion"] = kube::resource_version_of(set);
  metadata["ownerReferences"] =
      kube::json::array{kube::Object{{"apiVersion", kube::kOpenBaoClusters.api_version()},
                                     {"kind", kube::kOpenBaoClusters.kind},
                                     {"name", pass.cluster.key.name},
                                     {"uid", pass.cluster.uid},
                                     {"controller", true}}};
  const std::string name = kube::key_of(set).name;
  const auto written = co_await pass.patch(pass.ref(kube::kStatefulSets, name), std::move(patch));
  if (written) {
    pass.services.store.write_through(kube::kStatefulSets, written.value(), 0);
  } else if (!written.is(ErrorKind::NotFound)) {
    pass.failed(written.error(), "The restored StatefulSet " + name + " could not be adopted");
  }
}

async::Task<void> delete_restored_pod(Pass& pass, kube::Object pod) {
  const std::string name = kube::key_of(pod).name;
  kube::DeleteOptions options;
  options.permit =
      servers::vouch<servers::Ground::Disposed>(servers::Change::Retire, name).server();
  options.uid = kube::uid_of(pod);
  options.resource_version = kube::resource_version_of(pod);
  const auto gone =
      co_await pass.services.api.remove(pass.ref(kube::kPods, name), std::move(options));
  if (gone) {
    pass.audit("PodDeleted", {{"pod", name}, {"reason", "RestoredWithoutStatefulSet"}});
  } else if (!gone.is(ErrorKind::NotFound)) {
    pass.failed(gone.error(), "The restored pod " + name + " could not be deleted");
  }
}

}  // namespace

/// Adopts the restored StatefulSet of such servers, which the operation then deletes. Where the
/// backup had only their pods, deletes those. Volumes are not touched.
async::Task<Next> step_restored_servers(Pass& pass) {
  const auto revision = revision_being_removed(pass.cluster);
  if (!revision) {
    co_return Next::Continue;
  }
  const ObjectKey key{pass.cluster.key.namespace_, api::stateful_set_name(pass.cluster, *revision)};
  if (const auto* cached = pass.services.store.find(kube::kStatefulSets, key)) {
    kube::Object set = kube::Store::parse(*cached);
    if (is_restored_orphan(set) &&
        kube::label_of(set, api::kClusterLabel) == pass.cluster.key.name) {
      co_await adopt_restored_set(pass, std::move(set));
    }
    co_return Next::Continue;
  }
  std::vector<kube::Object> pods;
  for (const auto* cached : pass.services.store.of_cluster(pass.cluster.key, kube::kPods)) {
    kube::Object pod = kube::Store::parse(*cached);
    if (api::revision_of_pod(pass.cluster, cached->name()) == revision && is_restored_orphan(pod)) {
      pods.push_back(std::move(pod));
    }
  }
  for (kube::Object& pod : pods) {
    co_await delete_restored_pod(pass, std::move(pod));
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
