#include "copied_volumes.hpp"

#include "../annotate_cluster.hpp"
#include "../objects/write_object.hpp"
#include "prove_isolation.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/servers/quorum.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// The cluster of another namespace that had the volume last.
std::optional<ClusterKey> copied_from(const api::Cluster& cluster,
                                      const kube::Object& claim,
                                      const std::optional<DataRecord>& record) {
  if (record && record->cluster.contains('/')) {
    const std::string& last = record->cluster;
    ClusterKey key{last.substr(0, last.find('/')), last.substr(last.find('/') + 1)};
    return key == cluster.key ? std::nullopt : std::optional(std::move(key));
  }
  // An earlier record does not say. The names in Raft do, where there were several servers.
  const std::string domain(kube::annotation_of(claim, api::kRaftDomainAnnotation));
  const auto dot = domain.find('.');
  if (dot == std::string::npos || domain == api::raft_domain(cluster) ||
      cluster.has_uid(kube::annotation_of(claim, api::kOwnerUidAnnotation))) {
    return std::nullopt;
  }
  return ClusterKey{domain.substr(dot + 1, domain.rfind('.') - dot - 1), domain.substr(0, dot)};
}

bool is_copied_server(const api::Cluster& cluster,
                      const kube::Ref& ref,
                      const kube::Cached& object) {
  if (ref.resource == kube::kPods) {
    return !kube::label_of(kube::Store::parse(object), "statefulset.kubernetes.io/pod-name")
                .empty();
  }
  return ref.resource == kube::kStatefulSets ||
         api::revision_of_accepted_map(cluster, ref.key.name).has_value();
}

/// Pods and templates that came along have the original's addresses in their configuration, so
/// their servers would join it, and send clients there. False: some are still there.
async::Task<bool> remove_copied_servers(Pass& pass) {
  std::vector<std::pair<kube::Ref, std::string>> copied;  // with their UIDs
  bool is_clear = true;
  for (const kube::Resource& resource : {kube::kStatefulSets, kube::kConfigMaps, kube::kPods}) {
    for (const auto* object : pass.services.store.of_cluster(pass.cluster.key, resource)) {
      kube::Ref ref = pass.ref(resource, std::string(object->name()));
      if (!is_copied_server(pass.cluster, ref, *object)) {
        continue;
      }
      if (object->controller_uid() == pass.cluster.uid) {
        co_return true;  // this cluster has started them, and only its status was lost
      }
      is_clear = false;
      if (!object->deleting()) {
        copied.emplace_back(std::move(ref), object->uid());
      }
    }
  }
  for (auto& [ref, uid] : copied) {
    kube::DeleteOptions options;
    options.uid = std::move(uid);
    options.permit =
        servers::vouch<servers::Ground::Disposed>(servers::Change::Retire, ref.key.name).server();
    const bool gone = co_await pass.remove(std::move(ref), std::move(options));
    if (!gone) {
      break;
    }
  }
  co_return is_clear;
}

}  // namespace

async::Task<bool> isolate_if_copied(Pass& pass,
                                    kube::Object claim,
                                    std::optional<DataRecord> record) {
  const std::string marked(pass.cluster.annotation(api::kCopyOfAnnotation));
  std::string original = marked.empty() && record ? record->copy_of : marked;
  auto source = copied_from(pass.cluster, claim, record);
  if (source && record) {  // without a record, only they tell what the data needs
    const bool is_clear = co_await remove_copied_servers(pass);
    if (!is_clear) {
      pass.facts.progress =
          fmt::format("The pods that were copied from {} are being replaced.", source->text());
      co_return false;
    }
  }
  if (api::policy_mode(pass.cluster) != api::PolicyMode::Enabled) {
    source.reset();  // whoever keeps policies of their own isolates copies, too
  }
  if (source && original.empty()) {
    const kube::Ref ref{kube::kOpenBaoClusters, *source};
    const auto found = co_await pass.services.api.get(ref);
    const auto exists = api::original_may_exist(found);
    if (!exists) {
      pass.failed(exists.error(),
                  "The cluster that the volumes were copied from could not be read");
      co_return false;
    }
    original = *exists ? source->text() : "";
  }
  if (source && !original.empty()) {
    const bool proven = co_await prove_isolation(pass, original);
    if (!proven) {
      co_return false;
    }
  }
  if (original != marked) {
    const bool noted =
        co_await annotate_cluster(pass, std::string(api::kCopyOfAnnotation), std::move(original));
    if (!noted) {
      co_return false;
    }
  }
  co_return co_await remove_proof(pass);
}

bool awaits_isolation(Pass& pass,
                      const kube::Ref& ref,
                      const std::vector<resources::Desired>& desired) {
  if (!pass.workload.returning || !api::is_kept_copy(pass.cluster) ||
      (ref.resource != kube::kStatefulSets &&
       ref.key.name != api::members_map_name(pass.cluster))) {
    return false;
  }
  return std::ranges::any_of(desired, [&pass](const resources::Desired& object) {
    return object.ref.resource == kube::kNetworkPolicies &&
           needed_write(pass, object) != NeededWrite::None;
  });
}

}  // namespace baokeeper::workload
