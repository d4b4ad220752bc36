#include "own_restore.hpp"

#include "../read_again.hpp"
#include "../ways.hpp"

#include "baokeeper/resources/restore_from.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {

std::optional<api::Restore> own_restore(const Pass& pass) {
  const kube::Ref ref = pass.ref(kube::kOpenBaoRestores, api::restore_from_name(pass.cluster));
  const auto* cached = pass.services.store.find(ref.resource, ref.key);
  if (cached == nullptr) {
    return std::nullopt;
  }
  auto restore = api::parse_restore(kube::Store::parse(*cached));
  return restore && restore->cluster() == pass.cluster.key
             ? std::optional(std::move(restore).value())
             : std::nullopt;
}

bool is_wanted(const Pass& pass, const api::Restore& restore) {
  const std::string& origin = pass.workload.restore_from.origin;
  const auto from = api::restore_from(pass.cluster);
  const bool for_this_server = !origin.empty() && restore.replaces() == origin;
  if (!from || !for_this_server) {
    return for_this_server;
  }
  const auto wish = restore.annotations.find(std::string(resources::kRestoreWishAnnotation));
  const resources::Desired wanted = resources::restore_of_former(pass.cluster, *from, origin);
  return wish != restore.annotations.end() &&
         wish->second == kube::annotation_of(wanted.body, resources::kRestoreWishAnnotation);
}

async::Task<bool> remove_by_uid(Pass& pass,
                                kube::Ref ref,
                                std::string uid,
                                std::optional<servers::Permit> permit) {
  kube::DeleteOptions options;
  options.permit = permit ? permit->server() : "";
  options.uid = std::move(uid);
  options.propagation = "Background";
  const bool gone = co_await pass.remove(ref, std::move(options));
  if (gone) {
    co_await read_again(pass, std::move(ref));
  }
  co_return gone;
}

void tell_restored(Pass& pass) {
  const auto from = api::restore_from(pass.cluster);
  std::string other_site;
  if (from && from->peer) {
    const ClusterKey& other = *from->peer == pass.cluster.key ? from->former : *from->peer;
    other_site = fmt::format(
        " The other site, {0}, may have newer data on its volumes. To go on from that, run there: "
        "kubectl baokeeper recover {0} -n {1}",
        other.name,
        other.namespace_);
  }
  pass.event(false,
             "RestoredFromBucket",
             "Initialize",
             fmt::format("The cluster has the data of snapshot {}.{}",
                         pass.workload.restore_from.snapshot_key,
                         other_site));
}

void note_field_removed(Pass& pass) {
  pass.problem(stalling(
      "RestoreFromRemoved",
      "spec.restoreFrom was removed before the data had arrived, and the operator opens no empty "
      "cluster in its place. Put the field back.",
      {way::edit("spec.restoreFrom"),
       way::repair(
           {},
           "For an empty cluster, delete the OpenBaoCluster and its PVCs, and apply it again")}));
}

}  // namespace baokeeper::workload
