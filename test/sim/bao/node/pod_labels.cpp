// The requests with which a simulated pod keeps its labels true, and those of a dead leader.
#include "sim/bao/node/pod_worker.hpp"

#include <algorithm>

namespace baokeeper::sim {

// A server that was killed leaves the last ones behind.
async::Task<async::TimePoint> PodWorker::publish_labels(const Server& server) {
  const bool is_cut_off = is_silent() || server.lacks_kubernetes;
  const auto labels =
      labeller_.due(server, kubelet_.clock_.now(), !is_cut_off && !is_only_active_pod(server));
  if (labels && !gone_ && is_cut_off) {
    labeller_.failed();
  } else if (labels && !gone_) {
    const bool is_written = co_await write_labels(ref(), *labels);
    is_written ? labeller_.written(*labels, kubelet_.clock_.now()) : labeller_.failed();
    if (is_written && !server.config.service_registration && pod::LabelPlan::leads(*labels)) {
      co_await unlabel_dead_leaders(server);
    }
  }
  co_return labeller_.next_look(kubelet_.clock_.now());
}

bool PodWorker::has_active_label() const {
  return kube::label_of(unheard_ ? *unheard_ : pod_, "openbao-active") == "true";
}

bool PodWorker::is_only_active_pod(const Server& server) const {
  const auto is_other_active = [this](const Server* other) {
    const auto worker = kubelet_.workers_.find(other->spec.key);
    return worker != kubelet_.workers_.end() && &*worker->second != this &&
           worker->second->has_active_label();
  };
  return has_active_label() &&
         std::ranges::none_of(kubelet_.fleet_.servers(server.spec.cluster), is_other_active);
}

async::Task<void> PodWorker::unlabel_dead_leaders(const Server& leader) {
  std::vector<kube::Ref> dead;
  for (const Server* other : kubelet_.fleet_.servers(leader.spec.cluster)) {
    const auto worker = kubelet_.workers_.find(other->spec.key);
    if (worker != kubelet_.workers_.end() && !(other->serving() && other->reaches(leader))) {
      const PodWorker& its = *worker->second;
      if (its.has_active_label()) {
        dead.push_back(its.ref());
      }
    }
  }
  const pod::Labels not_active{{"openbao-active", "false"}};
  for (const kube::Ref& pod : dead) {
    co_await write_labels(pod, not_active);
  }
}

async::Task<bool> PodWorker::write_labels(kube::Ref pod, pod::Labels labels) {
  kube::Object patch;
  kube::make_at(patch, {"metadata"})["labels"] = boost::json::value_from(labels);
  kube::WriteOptions options;
  options.field_manager = "openbao";
  const auto patched = co_await kubelet_.api_.merge_patch(std::move(pod), patch, options);
  co_return patched.ok();
}

}  // namespace baokeeper::sim
