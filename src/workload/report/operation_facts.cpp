#include "operation_facts.hpp"

#include "../rollout/decide_rollout.hpp"
#include "../seal/decide_seal_change.hpp"
#include "replacement_facts.hpp"
#include "upgrade_facts.hpp"
#include "waiting_facts.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/resources/audit_history.hpp"
#include "baokeeper/servers/circumstances.hpp"
#include "baokeeper/servers/edited_volumes.hpp"

namespace baokeeper::workload {
namespace {

constexpr const char* kAuditRestarting = "restarting";

/// A rolling upgrade waits for this. Only a leader opens a new device, and a 2.7 that fails there
/// has already changed the data so that 2.6 cannot lead.
void note_audit_devices(Pass& pass) {
  std::string wanted = resources::audit_devices_hash(pass.cluster);
  if (!pass.objects.rendered || wanted == pass.workload.audit_devices) {
    return;
  }
  const Observation& seen = pass.observe();
  const bool settled = pass.objects.settings_in_place && seen.stateful_set &&
                       seen.stateful_set->status_is_current && !rollout_pending(seen);
  // Devices that are taken back also have to leave the servers that got them.
  pass.workload.audit_devices = settled ? std::move(wanted) : kAuditRestarting;
}

api::Circumstances circumstances_of(const Pass& pass) {
  if (!servers::wants_other_release(pass.cluster, pass.services.settings.openbao_repository)) {
    return {};
  }
  return servers::upgrade_circumstances(pass.services.store,
                                        pass.cluster,
                                        pass.observe(),
                                        pass.workload.audit_devices == kAuditRestarting);
}

/// While the cluster is paused or upgraded, an edit does not even reach the template.
bool lacks_restart_at(const Pass& pass) {
  const auto* set = pass.services.store.find(
      kube::kStatefulSets, {pass.cluster.key.namespace_, api::stateful_set_name(pass.cluster)});
  return set != nullptr &&
         kube::annotation_of(kube::object_at(kube::Store::parse(*set), {"spec", "template"}),
                             api::kRestartAtAnnotation) != pass.cluster.restart_at();
}

/// A cluster that is being created or recovered has no servers yet that could be compared.
Requests requests_of(const Pass& pass, const Observation& seen) {
  const api::Cluster& cluster = pass.cluster;
  if (!pass.workload.initialized || api::are_servers_fenced(cluster)) {
    return {};
  }
  Requests asked;
  asked.servers = seen.stateful_set ? seen.stateful_set->replicas : 0;
  if (api::is_blocked(api::Action::Restore, cluster)) {
    asked.restores = servers::waiting_restores(pass.services.store, cluster);
  }
  if (api::is_blocked(api::Action::Restart, cluster)) {
    // In a rolling upgrade, pods with an older template are that upgrade's own work.
    const bool upgrades = !object_at(cluster.status, schema::kStatus.upgrade).empty();
    asked.restart = (!upgrades && rollout_pending(seen)) || lacks_restart_at(pass);
  }
  const std::string key = api::wanted_key_id(cluster);
  const bool other_key =
      !key.empty() && !pass.workload.seal_key.empty() && key != pass.workload.seal_key_id;
  asked.other_seal = !pass.workload.seal_change && !pass.workload.key_rotation &&
                     (other_key || pass.seal_waits ||
                      seal_of_data(cluster, pass.workload) != api::seal_name(cluster));
  // At other times, status.backup says why one waits.
  asked.backup = cluster.paused() && !api::manual_trigger(cluster).empty();
  return asked;
}

void note_replacement(Pass& pass, const Observation& seen, bool idle) {
  const api::Cluster& cluster = pass.cluster;
  if (!pass.workload.initialized) {
    return;
  }
  // The servers of a standby have no votes to move, and step_storage says what to do there.
  const bool edited = !api::has_no_votes(cluster) &&
                      servers::has_edited_volumes(api::wanted_volumes(cluster), seen);
  if (!edited && object_at(cluster.spec, schema::kSpec.storage.replace).empty() &&
      object_at(cluster.status, schema::kStatus.blueGreen.replacement).empty()) {
    return;
  }
  ReplacementFacts facts = replacement_facts(
      cluster, edited, servers::upgrade_circumstances(pass.services.store, cluster, seen, false));
  const bool has_failed = !facts.ways.empty();
  if (has_failed && !idle) {
    pass.problem({.reason = "ReplacementFailed",
                  .message = facts.condition.message,
                  .needs_person = true,
                  .ways = facts.ways,
                  .subjects = facts.server.empty() ? std::vector<std::string>()
                                                   : std::vector{facts.server}});
  }
  const bool green_waits = edited && pass.facts.upgrade.begins &&
                           text_at(cluster.spec, schema::kSpec.upgrade.strategy) == "BlueGreen";
  if (green_waits && has_failed) {
    pass.facts.upgrade = {.state = status::Upgrade::State::Waiting,
                          .message =
                              "The upgrade waits for the volumes of spec.storage, because its "
                              "new servers would get those. Condition ReplacingVolumes says more."};
  }
  if (facts.condition.active || facts.is_pending) {
    pass.facts.operation = {facts.condition.reason, facts.condition.message};
  }
  pass.facts.replacing = std::move(facts.condition);
}

}  // namespace

void note_operations(Pass& pass, const Observation& seen, bool idle) {
  note_audit_devices(pass);
  pass.facts.upgrade = upgrade_facts(pass.cluster,
                                     pass.services.settings.openbao_repository,
                                     pass.facts.refused,
                                     circumstances_of(pass));
  pass.facts.waiting = waiting_message(pass.cluster, requests_of(pass, seen));
  if (!idle && !pass.facts.upgrade.refusal.empty()) {
    const status::Upgrade& upgrade = pass.facts.upgrade;
    pass.problem({upgrade.refusal, upgrade.message, true, {}, upgrade.ways});
  }
  if (const api::OperationKind* kind = api::busy_operation(pass.cluster)) {
    const api::Blocker busy = api::report_of(*kind->busy, pass.cluster);
    pass.facts.operation = {busy.reason, busy.message()};
  }
  note_replacement(pass, seen, idle);
}

}  // namespace baokeeper::workload
