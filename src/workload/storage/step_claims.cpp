// What is written on data volumes. The StatefulSet controller puts the labels of its selector on
// every claim that it makes, and that selector can never change. Data volumes have no owner, so the
// label by which Argo CD finds what belongs to an Application is taken from each of them, also from
// those of earlier versions. Each is told by which names Raft knows its servers (old_names.hpp),
// and gets the record of what its data needs (data_record.hpp) and spec.storage.metadata. All that
// is one request.
#include "../return/data_record.hpp"
#include "../steps.hpp"
#include "data_claims.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/pod_extras.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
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
         !api::awaits_snapshot(pass.cluster) && (phase.empty() || phase == "Initializing") &&
         !(pass.workload.initialized && pass.facts.active.size() == 1);
}

std::vector<kube::Object> unowned_claims(const Pass& pass) {
  std::vector<kube::Object> claims;
  for (const auto* cached :
       pass.services.store.of_cluster(pass.cluster.key, kube::kPersistentVolumeClaims)) {
    // These have an owner, and each pass would put the label back.
    const bool owned = cached->name() == api::audit_claim_name(pass.cluster) ||
                       cached->name() == api::acme_claim_name(pass.cluster);
    if (!owned && !cached->deleting()) {
      claims.push_back(kube::Store::parse(*cached));
    }
  }
  return claims;
}

/// The record that is due on each volume. Volumes that an upgrade has retired keep an older one.
class DueRecord {
 public:
  DueRecord(const Pass& pass, const std::vector<kube::Object>& claims) : cluster_(pass.cluster) {
    if (const auto record = wanted_record(cluster_, pass.workload, newest_record(claims))) {
      text_ = record_text(*record);
    }
  }

  /// Adds it to the patch of `claim` where that says something else.
  void add(const kube::Object& claim, kube::Object& metadata) const {
    if (text_.empty() || kube::annotation_of(claim, kDataRecordAnnotation) == text_) {
      return;
    }
    const auto revision = revision_of_claim(cluster_, kube::key_of(claim).name);
    const auto green = api::green_colour(cluster_);
    if (revision == api::serving_revision(cluster_) || (green && revision == green->revision) ||
        (revision && is_from_before_recovery(claim))) {
      kube::make_at(metadata, {"annotations"})[kDataRecordAnnotation] = text_;
      if (!kube::annotation_of(claim, api::kUnusedVolumeAnnotation).empty()) {
        kube::make_at(metadata, {"annotations"})[api::kUnusedVolumeAnnotation] = nullptr;
      }
    }
  }

 private:
  /// Such a volume learns of the recovery once. Otherwise it would bring its old servers back where
  /// status and the new volumes are lost.
  bool is_from_before_recovery(const kube::Object& claim) const {
    const int generation = api::raft_generation(cluster_);
    const auto record = generation > 0 ? record_on(claim) : std::nullopt;
    return generation > 0 &&
           (!record || api::raft_generation(as_recorded({}, *record)) < generation);
  }

  const api::Cluster& cluster_;
  std::string text_;
};

void add_patch(std::vector<kube::Object>& patches,
               const kube::Object& claim,
               kube::Object metadata) {
  if (!metadata.empty()) {
    metadata["name"] = kube::key_of(claim).name;
    metadata["uid"] = kube::uid_of(claim);
    patches.push_back(std::move(metadata));
  }
}

async::Task<void> patch_claims(Pass& pass, std::vector<kube::Object> patches) {
  for (auto& metadata : patches) {
    const std::string name(kube::text_at(metadata, {"name"}));
    const bool records = !kube::text_at(metadata, {"annotations", kDataRecordAnnotation}).empty();
    kube::Object patch;
    patch["metadata"] = std::move(metadata);
    const auto written =
        co_await pass.patch(pass.ref(kube::kPersistentVolumeClaims, name), std::move(patch));
    if (written) {
      pass.services.store.write_through(kube::kPersistentVolumeClaims, written.value(), 0);
    } else if (!written.is(ErrorKind::NotFound)) {
      pass.failed(written.error(),
                  "PersistentVolumeClaim " + name +
                      (records ? " could not be given the record of what its data needs"
                               : " could not be protected from tools that prune by label"));
    }
  }
}

}  // namespace

async::Task<Next> step_data_records(Pass& pass) {
  auto& in_place = pass.derived().records_in_place;
  if (in_place == pass.workload) {
    co_return Next::Continue;
  }
  const std::vector<kube::Object> claims = unowned_claims(pass);
  const DueRecord record(pass, claims);
  std::vector<kube::Object> patches;
  for (const kube::Object& claim : claims) {
    if (!kube::annotation_of(claim, kDataRecordAnnotation).empty() ||
        api::raft_generation(pass.cluster) > 0) {
      kube::Object metadata;
      record.add(claim, metadata);
      add_patch(patches, claim, std::move(metadata));
    }
  }
  if (patches.empty()) {
    in_place = pass.workload;
  }
  co_await patch_claims(pass, std::move(patches));
  co_return Next::Continue;
}

async::Task<Next> step_claims(Pass& pass) {
  if (begins(pass)) {
    co_return Next::Continue;  // one write a claim is enough, once the cluster exists
  }
  const std::string domain = api::raft_domain(pass.cluster);
  auto& in_place = pass.derived().claims_in_place;
  if (in_place == std::pair(pass.workload, proves_names(pass))) {
    co_return Next::Continue;
  }
  const std::vector<kube::Object> claims = unowned_claims(pass);
  const DueRecord record(pass, claims);
  std::vector<kube::Object> patches;
  for (const kube::Object& claim : claims) {
    kube::Object metadata = resources::pruning_patch(claim);
    for (const auto& part : api::claim_metadata_patch(pass.cluster, claim)) {
      for (const auto& member : part.value().as_object()) {
        kube::make_at(metadata, {part.key()})[member.key()] = member.value();
      }
    }
    if (kube::annotation_of(claim, api::kRaftDomainAnnotation) != domain && proves_names(pass)) {
      kube::make_at(metadata, {"annotations"})[api::kRaftDomainAnnotation] = domain;
    }
    record.add(claim, metadata);
    add_patch(patches, claim, std::move(metadata));
  }
  if (patches.empty()) {
    in_place = std::pair(pass.workload, proves_names(pass));
  }
  co_await patch_claims(pass, std::move(patches));
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
