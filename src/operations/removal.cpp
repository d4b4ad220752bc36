#include "removal.hpp"

#include "audit.hpp"
#include "job/make_once.hpp"
#include "teller.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

#include <set>

namespace baokeeper::operations {
namespace {

bool is_workload_of(const kube::Object& set,
                    const api::Cluster& cluster,
                    const std::string& revision) {
  const auto& selector = kube::object_at(set, {"spec", "selector", "matchLabels"});
  // Velero drops the owner, and nobody adopts a StatefulSet that is about to be removed.
  const bool restored = kube::controller_uid_of(set).empty() &&
                        !kube::label_of(set, "velero.io/restore-name").empty() &&
                        kube::label_of(set, api::kManagedByLabel) == api::kManagedByValue;
  return (kube::controller_uid_of(set) == cluster.uid || restored) &&
         kube::label_of(set, api::kClusterLabel) == cluster.key.name &&
         kube::text_at(selector, {api::kRevisionLabel}) == revision;
}

bool is_volume_of(const kube::Object& claim, const api::Cluster& cluster) {
  return cluster.has_uid(kube::annotation_of(claim, api::kOwnerUidAnnotation)) &&
         kube::label_of(claim, api::kClusterLabel) == cluster.key.name &&
         kube::label_of(claim, api::kManagedByLabel) == api::kManagedByValue;
}

bool mounts(const kube::Object& pod, const std::set<std::string>& claims) {
  for (const auto& entry : kube::array_at(pod, {"spec", "volumes"})) {
    const auto* volume = entry.if_object();
    if (volume != nullptr && claims.contains(std::string(
                                 kube::text_at(*volume, {"persistentVolumeClaim", "claimName"})))) {
      return true;
    }
  }
  return false;
}

/// Done when no pod of the namespace, whoever made it, has one of `claims`.
async::Task<Outcome> unused(kube::Api& api, std::string ns, std::set<std::string> claims) {
  std::string next;
  do {
    kube::ListOptions options;
    options.continue_token = std::move(next);
    auto page = co_await api.list(kube::kPods, ns, std::move(options));
    if (!page) {
      co_return outcome_of(page.error());
    }
    for (const auto& pod : page->items) {
      if (mounts(pod, claims)) {
        co_return failed(
            fmt::format("Pod {} still has one of the volumes.", kube::key_of(pod).name));
      }
    }
    next = std::move(page->continue_token);
  } while (!next.empty());
  co_return Outcome{};
}

Outcome not_retired(const servers::Quorum& quorum, servers::Verdict verdict) {
  return quorum.votes == servers::Quorum::Votes::Read ? refused(std::move(verdict.message))
                                                      : failed(std::move(verdict.message));
}

}  // namespace

void announce_outage(const Services& services,
                     const api::Cluster& cluster,
                     const servers::Permit& permit) {
  if (std::string words = permit.outage(); !words.empty()) {
    Teller(services, cluster, "Restart").event(servers::kOutage, std::move(words));
  }
}

async::Task<Outcome> take_down(const Services& services,
                               std::shared_ptr<const api::Cluster> cluster,
                               servers::Verdict verdict,
                               kube::Resource kind,
                               std::string uid,
                               std::optional<int> grace_seconds) {
  if (!verdict.permit) {
    co_return failed(std::move(verdict.message));
  }
  const std::string& server = verdict.permit->server();
  kube::Ref ref{kind, {cluster->key.namespace_, kind == kube::kPods ? server : "data-" + server}};
  kube::DeleteOptions options{.uid = uid, .grace_seconds = grace_seconds, .permit = server};
  const auto gone = co_await remove_if_there(services, std::move(ref), std::move(options));
  if (gone) {
    announce_outage(services, *cluster, *verdict.permit);
  }
  co_return outcome_of(gone);
}

async::Task<Outcome> delete_volume(const Services& services,
                                   api::Cluster cluster,
                                   kube::Ref ref,
                                   servers::Permit permit) {
  const auto live = co_await services.api.get(ref);
  if (live.is(ErrorKind::NotFound)) {
    co_return Outcome{};
  }
  if (!live) {
    co_return outcome_of(live.error());
  }
  if (kube::is_deleting(*live) || !is_volume_of(*live, cluster)) {
    co_return Outcome{};
  }
  kube::DeleteOptions options;
  options.uid = std::string(kube::uid_of(*live));
  options.resource_version = std::string(kube::resource_version_of(*live));
  options.permit = permit.server();
  audit(cluster, "VolumeDeleted", {{"object", ref.text()}});
  co_return co_await delete_object(services, std::move(ref), std::move(options));
}

async::Task<Outcome> remove_workload(const Services& services,
                                     api::Cluster cluster,
                                     std::string revision,
                                     servers::Quorum quorum) {
  kube::Ref ref{kube::kStatefulSets,
                {cluster.key.namespace_, api::stateful_set_name(cluster, revision)}};
  const auto live = co_await services.api.get(ref);
  if (live.is(ErrorKind::NotFound)) {
    co_return Outcome{};
  }
  if (!live) {
    co_return outcome_of(live.error());
  }
  if (!is_workload_of(*live, cluster, revision)) {
    co_return refused(
        fmt::format("StatefulSet {} is not this cluster's, so it is left alone.", ref.key.name));
  }
  if (kube::is_deleting(*live)) {
    co_return Outcome{};
  }
  for (int ordinal = 0; ordinal < kube::number_at(*live, {"spec", "replicas"}); ++ordinal) {
    auto verdict = may(quorum, servers::Change::Retire, api::pod_name(cluster, revision, ordinal));
    if (!verdict.permit) {
      co_return not_retired(quorum, std::move(verdict));
    }
  }
  kube::DeleteOptions options;
  options.uid = std::string(kube::uid_of(*live));
  options.resource_version = std::string(kube::resource_version_of(*live));
  options.propagation = "Background";  // its pods too
  audit(cluster, "WorkloadDeleted", {{"object", ref.text()}});
  co_return co_await delete_object(services, std::move(ref), std::move(options));
}

async::Task<Outcome> remove_volumes(const Services& services,
                                    api::Cluster cluster,
                                    std::string revision,
                                    int replicas,
                                    servers::Quorum quorum) {
  const std::string& ns = cluster.key.namespace_;
  const auto set = co_await services.api.get(
      kube::Ref{kube::kStatefulSets, {ns, api::stateful_set_name(cluster, revision)}});
  if (!set.is(ErrorKind::NotFound)) {
    co_return set ? failed("Their StatefulSet is still there.") : outcome_of(set.error());
  }
  std::set<std::string> claims;
  std::vector<servers::Permit> permits;
  for (int ordinal = 0; ordinal < replicas; ++ordinal) {
    auto verdict = may(quorum, servers::Change::Retire, api::pod_name(cluster, revision, ordinal));
    if (!verdict.permit) {
      co_return not_retired(quorum, std::move(verdict));
    }
    claims.insert("data-" + permits.emplace_back(*verdict.permit).server());
  }
  auto free = co_await unused(services.api, ns, claims);
  if (free.kind != Outcome::Kind::Done) {
    co_return free;
  }
  for (const servers::Permit& permit : permits) {
    const kube::Ref ref{kube::kPersistentVolumeClaims, {ns, "data-" + permit.server()}};
    auto gone = co_await delete_volume(services, cluster, ref, permit);
    if (gone.kind != Outcome::Kind::Done) {
      co_return gone;
    }
  }
  co_return Outcome{};
}

}  // namespace baokeeper::operations
