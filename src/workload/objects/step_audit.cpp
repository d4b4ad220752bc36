// Keeps status.workload.audit (resources/audit_history.hpp) ahead of every template: a device is
// noted before any pod is rendered with it. It writes only when spec names a new device or file.
#include "../steps.hpp"
#include "keep_template.hpp"
#include "live_set.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/resources/audit_history.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::workload {
namespace {

using resources::AuditHistory;

/// Whether the pods have a directory that a device may write to, which spec no longer shows if it
/// was edited while no operator of this release looked. The store drops the volumes of a template
/// only after a pass has come by here.
bool has_log_volume(const LiveSet& live) {
  const auto& volumes = kube::array_at(live.object, {"spec", "template", "spec", "volumes"});
  return std::ranges::any_of(volumes, [](const kube::json::value& volume) {
    const auto name = volume.is_object() ? kube::text_at(volume.get_object(), {"name"}) : "";
    return name == "logs" || name.starts_with("audit");
  });
}

/// The history of a cluster whose status has none: it is new, an earlier release or another
/// operator made it, or status was lost. What its servers are configured with is in their data.
async::Task<AuditHistory> first_audit_history(Pass& pass) {
  const LiveSet& live = live_set(pass, api::stateful_set_name(pass.cluster));
  const bool begins = !live.view && !pass.workload.initialized;
  if (begins && !pass.cluster.annotation(api::kRestoreTargetAnnotation).empty()) {
    co_return resources::unknown_audit_history();
  }
  if (resources::audit_files(pass.cluster).empty() &&
      resources::declared_audit(pass.cluster).empty() && !has_log_volume(live)) {
    co_return AuditHistory{};
  }
  const Observation& seen = pass.observe();
  const bool has_data = pass.workload.initialized || seen.lived_before || !seen.claims.empty();
  const resources::Inputs inputs = rendering_inputs(pass, api::serving_colour(pass.cluster), live);
  std::optional<resources::Accepted> running;
  if (live.view && is_new_to_us(live)) {
    running = co_await accept_running(pass, inputs);
  } else if (live.view || has_data) {
    std::string hash = live.view ? live.view->template_hash : std::string();
    running = co_await read_accepted(pass, inputs.revision, std::move(hash));
  }
  if (running) {
    co_return resources::audit_history_of(running->config);
  }
  co_return has_data ? resources::unknown_audit_history() : AuditHistory{};
}

}  // namespace

async::Task<Next> step_audit(Pass& pass) {
  if (pass.workload.audit != kube::object_at(pass.cluster.status, {"workload", "audit"})) {
    // It was put back from what outlives the cluster, and rendering reads it from status.
    const bool stored = co_await persist(pass);
    if (!stored) {
      co_return Next::Stop;
    }
  }
  AuditHistory history = resources::audit_history(pass.cluster);
  if (history == AuditHistory{}) {
    // What an earlier step was refused must not keep the cluster from being repaired.
    const bool refused_before = std::exchange(pass.forbidden, false);
    history = co_await first_audit_history(pass);
    const bool refused = pass.forbidden;
    pass.forbidden = refused || refused_before;
    if (pass.error || refused) {
      co_return Next::Stop;
    }
  }
  kube::Object kept = resources::to_json(resources::with_spec(std::move(history), pass.cluster));
  if (kept == pass.workload.audit) {
    co_return Next::Continue;
  }
  pass.workload.audit = std::move(kept);
  const bool stored = co_await persist(pass);
  co_return continue_if(stored);
}

}  // namespace baokeeper::workload
