#include "read_replica_facts.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/servers/edited_volumes.hpp"
#include "baokeeper/servers/read.hpp"

namespace baokeeper::workload {
namespace {

std::string why_stopped(const Pass& pass) {
  if (pass.facts.restoring.state != status::Restoring::State::None) {
    return "while a restore replaces the data";
  }
  if (api::follows_peer(pass.cluster)) {
    return "while this cluster is the standby";
  }
  if (!pass.workload.initialized || api::is_moving_in(pass.cluster)) {
    return "until the voters have the data";
  }
  if (pass.workload.seal_change || pass.workload.key_rotation) {
    return "while the voters get another seal or unseal key";
  }
  return {};
}

}  // namespace

bool has_read_replicas(const Pass& pass) {
  const api::Cluster& cluster = pass.cluster;
  const auto is_there = [&](const kube::Resource& resource, std::string name) {
    const auto* found =
        pass.services.store.find(resource, {cluster.key.namespace_, std::move(name)});
    return found != nullptr && cluster.has_uid(found->controller_uid());
  };
  return api::read_replicas(cluster) > 0 || api::read_service_wanted(cluster) ||
         kube::at(cluster.status, {"readReplicas"}).is_object() ||
         is_there(kube::kStatefulSets, api::read_set_name(cluster)) ||
         is_there(kube::kServices, api::read_service_name(cluster));
}

ReadReplicas see_read_replicas(const Pass& pass) {
  ReadReplicas seen;
  static_cast<ServerSet&>(seen) = servers::read_replica_set(pass.services.store, pass.cluster);
  seen.cluster = api::as_read_replicas(pass.cluster);
  seen.now = pass.services.clock.wall_now();
  seen.wanted = api::follows_peer(pass.cluster) ? 0 : api::read_replicas(pass.cluster);
  seen.stopped_for = why_stopped(pass);
  seen.restoring = pass.facts.restoring.state != status::Restoring::State::None;
  seen.frozen = is_frozen(pass.cluster);
  const auto voters =
      servers::read_set(pass.services.store, pass.cluster, api::serving_revision(pass.cluster));
  seen.voters_replace = servers::has_edited_volumes(api::wanted_volumes(pass.cluster), voters);
  return seen;
}

void count_read_replicas(Pass& pass) {
  if (!has_read_replicas(pass)) {
    return;
  }
  const ReadReplicas seen = see_read_replicas(pass);
  status::ReadReplicas& facts = pass.facts.read_replicas;
  facts.wanted = seen.wanted;
  facts.shown = seen.wanted > 0 || seen.stateful_set || !seen.pods.empty() || !facts.work.empty();
  const std::set<std::string>& in_raft = pass.memory.read_replicas.in_raft;
  facts.raft_is_known = !pass.memory.read_replicas.unlisted;
  // Until a leader answers, what the previous operator read is the newest that anybody knows.
  facts.registered = static_cast<int>(
      pass.memory.read_replicas.asked
          ? std::ssize(in_raft)
          : kube::number_at(pass.cluster.status, {"readReplicas", "registeredReplicas"}));
  for (const auto& [ordinal, pod] : seen.pods) {
    facts.ready += pod.ready ? 1 : 0;
    facts.healthy += pod.ready && in_raft.contains(pod.name) ? 1 : 0;
  }
  std::set<std::string> classes;
  for (const auto& [ordinal, claim] : seen.claims) {
    facts.bound += claim.bound ? 1 : 0;
    classes.insert(claim.storage_class);
  }
  facts.storage_class = classes.size() == 1 ? *classes.begin() : std::string();
  const bool is_edited =
      kube::number_at(pass.cluster.status, {"observedGeneration"}) != pass.cluster.generation;
  if (!pass.read_replicas.reconciled && is_edited && facts.shown) {
    facts.work = "The last change of spec has not reached them yet.";
  }
}

}  // namespace baokeeper::workload
