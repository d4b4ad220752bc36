// What is written on data volumes. The StatefulSet controller puts the labels of its selector on
// every claim that it makes, and that selector can never change. Data volumes have no owner, so the
// label by which Argo CD finds what belongs to an Application is taken from each of them, also from
// those of earlier versions. And each is told by which names Raft knows its servers
// (old_names.hpp).
#include "pass.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/unowned.hpp"

namespace baokeeper::workload {
namespace {

/// A majority that found each other proves the names. One server leads whatever it is called.
bool proves_names(const Pass& pass) {
  return pass.facts.active.size() == 1 && pass.cluster.replicas() > 1;
}

/// The volumes are new, and soon there is more to be said of them. A move may wait for a person for
/// days.
bool begins(const Pass& pass) {
  const std::string phase = pass.cluster.phase();
  return !pass.cluster.deleting && !api::is_moving_in(pass.cluster) &&
         (phase.empty() || phase == "Initializing") &&
         !(pass.workload.initialized && pass.facts.active.size() == 1);
}

}  // namespace

async::Task<void> step_claims(Pass& pass) {
  if (begins(pass)) {
    co_return;  // one write a claim is enough, once the cluster exists
  }
  const std::string domain = api::raft_domain(pass.cluster);
  std::vector<kube::Object> patches;
  for (const auto* cached :
       pass.services.store.of_cluster(pass.cluster.key, kube::kPersistentVolumeClaims)) {
    if (cached->name() == api::audit_claim_name(pass.cluster) ||
        cached->name() == api::acme_claim_name(pass.cluster)) {
      continue;  // these have an owner, and each pass would put the label back
    }
    const kube::Object claim = kube::Store::parse(*cached);
    const auto known_as = kube::annotation_of(claim, api::kRaftDomainAnnotation);
    kube::Object metadata = resources::pruning_patch(claim);
    if (known_as != domain && proves_names(pass)) {
      kube::make_at(metadata, {"annotations"})[api::kRaftDomainAnnotation] = domain;
    }
    if (!metadata.empty() && !cached->deleting()) {
      metadata["name"] = cached->name();
      metadata["uid"] = cached->uid();
      patches.push_back(std::move(metadata));
    }
  }
  for (auto& metadata : patches) {
    const std::string name(kube::text_at(metadata, {"name"}));
    kube::Object patch;
    patch["metadata"] = std::move(metadata);
    const auto written = co_await pass.services.api.merge_patch(
        pass.ref(kube::kPersistentVolumeClaims, name),
        std::move(patch),
        kube::WriteOptions{std::string(status::kWorkloadManager), {}, false, false});
    if (written) {
      pass.services.store.write_through(kube::kPersistentVolumeClaims, written.value(), 0);
    } else if (!written.is(ErrorKind::NotFound)) {
      pass.failed(written.error(),
                  "PersistentVolumeClaim " + name +
                      " could not be protected from tools that prune by label");
    }
  }
}

}  // namespace baokeeper::workload
