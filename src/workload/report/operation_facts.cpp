#include "operation_facts.hpp"

#include "../rollout/decide_rollout.hpp"
#include "upgrade_facts.hpp"

#include "baokeeper/resources/audit_history.hpp"
#include "baokeeper/servers/waiting_restore.hpp"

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

}  // namespace

void note_operations(Pass& pass, const Observation& seen, bool idle) {
  note_audit_devices(pass);
  pass.facts.upgrade =
      upgrade_facts(pass.cluster,
                    pass.services.settings.openbao_repository,
                    pass.facts.refused,
                    {.servers = seen.stateful_set ? seen.stateful_set->replicas : 0,
                     .restart_pending = !pass.facts.restarting.empty(),
                     .audit_pending = pass.workload.audit_devices == kAuditRestarting},
                    servers::waiting_restore(pass.services.store, pass.cluster));
  if (!idle && !pass.facts.upgrade.refusal.empty()) {
    pass.problem(pass.facts.upgrade.refusal, pass.facts.upgrade.message, true);
  }
  if (const api::OperationKind* kind = api::busy_operation(pass.cluster)) {
    const api::Blocker busy = api::report_of(*kind->busy, pass.cluster);
    pass.facts.operation = {busy.reason, busy.message()};
  }
}

}  // namespace baokeeper::workload
