#include "restart_pod.hpp"

#include "../raft/ask_gate.hpp"

#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/base/server_report.hpp"

namespace baokeeper::workload {

void note_restart(Pass& pass, const servers::Permit& permit, const PodView& pod, std::string why) {
  pass.event(false, "RestartingServer", "Restart", std::move(why));
  if (std::string words = permit.outage(); !words.empty()) {
    pass.event(false, servers::kOutage, "Restart", std::move(words));
  }
  if (!api::is_read_replica(pass.cluster, pod.name)) {
    pass.memory.raft.taken_down = pod.start();
    pass.memory.raft.taken_down_at = pass.services.clock.now();
  }
}

async::Task<void> try_restart(Pass& pass, api::Action action, PodView pod, std::string why) {
  if (api::is_blocked(action, pass.cluster)) {
    co_return;
  }
  const GateAnswer gate = co_await ask_gate(pass, servers::Change::Restart, pod);
  if (gate.permit) {
    co_await restart_pod(pass, *gate.permit, std::move(pod), std::move(why));
  }
}

async::Task<void> restart_pod(Pass& pass, servers::Permit permit, PodView pod, std::string why) {
  kube::DeleteOptions options;
  options.permit = permit.server();
  options.uid = pod.uid;
  options.resource_version = pod.resource_version;
  const bool gone = co_await pass.remove(pass.ref(kube::kPods, pod.name), std::move(options));
  if (!gone) {
    co_return;
  }
  pass.audit("PodDeleted", {{"pod", pod.name}, {"reason", "RestartingServer"}});
  note_restart(pass, permit, pod, std::move(why));
}

async::Task<void> restart_container(Pass& pass,
                                    servers::Permit permit,
                                    PodView pod,
                                    std::string why) {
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
  note_restart(pass, permit, pod, std::move(why));
}

}  // namespace baokeeper::workload
