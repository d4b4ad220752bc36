#include "sim/kube/controllers/sidecar.hpp"

#include <algorithm>
#include <cstdlib>

namespace baokeeper::sim {
namespace {

bool is_sidecar(const kube::json::value& container) {
  return container.is_object() && kube::text_at(container.get_object(), {"name"}) == kSidecar;
}

bool has_sidecar(const kube::Object& pod) {
  return std::ranges::any_of(kube::array_at(pod, {"spec", "containers"}), is_sidecar);
}

}  // namespace

void inject_sidecar(kube::Object& pod) {
  static const bool kSwitchedOn = std::getenv("BAOKEEPER_SIDECAR") != nullptr;
  if (!kSwitchedOn || has_sidecar(pod) || kube::array_at(pod, {"spec", "containers"}).empty()) {
    return;
  }
  auto& containers = kube::make_at(pod, {"spec"})["containers"].as_array();
  containers.insert(containers.begin(),
                    kube::Object{{"name", kSidecar}, {"image", "mesh.example/proxy:1"}});
}

void add_sidecar_status(const kube::Object& pod, kube::Object& status) {
  auto* listed = status.if_contains("containerStatuses");
  if (listed == nullptr || !has_sidecar(pod)) {
    return;
  }
  auto& containers = listed->as_array();
  containers.erase(std::remove_if(containers.begin(), containers.end(), is_sidecar),
                   containers.end());
  kube::Object sidecar{{"name", kSidecar}, {"ready", true}, {"restartCount", 0}};
  kube::make_at(sidecar, {"state", "running"})["startedAt"] =
      kube::text_at(pod, {"metadata", "creationTimestamp"});
  containers.insert(containers.begin(), std::move(sidecar));
  if (const auto phase = kube::text_at(status, {"phase"});
      phase == "Succeeded" || phase == "Failed") {
    status["phase"] = "Running";
  }
}

const kube::Object& main_container(const kube::Object& pod) {
  static const kube::Object kNoContainer;
  const auto& containers = kube::array_at(pod, {"spec", "containers"});
  const auto* found = std::ranges::find_if_not(containers, is_sidecar);
  return found == containers.end() ? kNoContainer : found->as_object();
}

}  // namespace baokeeper::sim
