#include "restart_pod.hpp"

#include "../seal/seal_health.hpp"

#include "baokeeper/base/server_report.hpp"
#include "baokeeper/telemetry/log.hpp"

namespace baokeeper::workload {

async::Task<void> restart_pod(Pass& pass, api::Action action, PodView pod, std::string why) {
  if (api::is_blocked(action, pass.cluster)) {
    co_return;
  }
  const bool waits = co_await restart_waits_for_seal(pass, pod);
  if (waits) {
    co_return;
  }
  kube::DeleteOptions options;
  options.uid = pod.uid;
  options.resource_version = pod.resource_version;
  const auto gone =
      co_await pass.services.api.remove(pass.ref(kube::kPods, pod.name), std::move(options));
  if (!gone && !gone.is(ErrorKind::NotFound)) {
    pass.failed(gone.error(), "Pod " + pod.name + " could not be deleted");
    co_return;
  }
  telemetry::audit("PodDeleted",
                   pass.cluster.key.namespace_,
                   pass.cluster.key.name,
                   {{"pod", pod.name}, {"reason", "RestartingServer"}});
  pass.event(false, "RestartingServer", "Restart", std::move(why));
}

async::Task<void> restart_container(Pass& pass, PodView pod, std::string why) {
  const bool waits = co_await restart_waits_for_seal(pass, pod);
  if (waits || api::is_blocked(api::Action::Repair, pass.cluster)) {
    co_return;
  }
  kube::Object body;
  kube::make_at(body, {"metadata"})["resourceVersion"] = pod.resource_version;
  kube::make_at(body, {"metadata", "annotations"})[kRestartAnnotation] =
      server_report(pass.services.clock.wall_now(), pod.stale_report);
  const auto asked =
      co_await pass.services.api.merge_patch(pass.ref(kube::kPods, pod.name), std::move(body), {});
  if (!asked) {
    pass.failed(asked.error(), "Pod " + pod.name + " could not be asked to restart");
    co_return;
  }
  pass.event(false, "RestartingServer", "Restart", std::move(why));
}

}  // namespace baokeeper::workload
