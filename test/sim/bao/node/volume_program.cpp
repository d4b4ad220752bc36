#include "sim/bao/node/volume_program.hpp"

#include "sim/kube/controllers/sidecar.hpp"

#include "baokeeper/api/job_containers.hpp"
#include "baokeeper/base/volume_report.hpp"

#include <algorithm>

namespace baokeeper::sim {
namespace {

/// Null where the pod has no such volume, or its claim is gone.
async::Task<std::shared_ptr<DataDirectory>> mounted_data(Kubelet& kubelet,
                                                         kube::Api& api,
                                                         kube::Object pod,
                                                         std::string volume) {
  auto& volumes = kube::make_at(pod, {"spec"})["volumes"].as_array();
  volumes.erase(std::remove_if(volumes.begin(),
                               volumes.end(),
                               [&volume](const auto& one) {
                                 return kube::text_at(one.as_object(), {"name"}) != volume;
                               }),
                volumes.end());

  const auto uid = co_await find_pod_claim(api, std::move(pod));
  if (!uid || uid->empty()) {
    co_return nullptr;
  }
  if (!kubelet.data_of(*uid)) {
    kubelet.attach(*uid, std::make_shared<DataDirectory>());
  }
  co_return kubelet.data_of(*uid);
}

/// "value" of "--name=value", "true" of "--name", else "".
std::string volume_flag(const kube::Object& pod, std::string_view name) {
  for (const auto& word : kube::array_at(main_container(pod), {"args"})) {
    const std::string_view text = word.as_string();
    if (text.starts_with(name)) {
      return text == name ? "true" : std::string(text.substr(name.size() + 1));
    }
  }
  return {};
}

}  // namespace

bool is_volume_pod(const kube::Object& pod) {
  return kube::text_at(main_container(pod), {"name"}) == api::kRecoveryContainer;
}

async::Task<ProgramEnd> run_volume_program(Kubelet& kubelet,
                                           kube::Api& api,
                                           Fleet& fleet,
                                           kube::Object pod) {
  constexpr std::chrono::milliseconds kMoment{50};
  async::Clock& clock = fleet.timeline().clock();
  const auto source = co_await mounted_data(kubelet, api, pod, "old");
  const auto target = co_await mounted_data(kubelet, api, pod, "new");
  const std::string server = volume_flag(pod, "--server");
  co_await clock.sleep_for(kMoment);
  if (!source || source->damaged) {
    co_return ProgramEnd{1, "raft/raft.db is damaged"};
  }
  const bool locks = !server.empty() || !volume_flag(pod, "--stopped").empty();
  while (locks && fleet.is_open(*source)) {
    co_await clock.sleep_for(kMoment);
  }
  VolumeReport report;
  if (source->group && source->has_keys) {
    report = {source->term,
              source->last_index,
              std::chrono::floor<std::chrono::seconds>(source->last_write)};
  }
  if (server.empty() || report.index == 0) {
    co_return ProgramEnd{0, report.text()};
  }
  if (!target || target->free_percent == 0) {
    co_return ProgramEnd{1, "cannot write /new/vault.db: No space left on device"};
  }
  if (target->used && target->recovered_for != volume_flag(pod, "--request")) {
    co_return ProgramEnd{1, "the new volume is not empty, so it is left alone"};
  }
  if (!target->used) {
    fleet.copy_for_recovery(*source, *target);
    target->recovered_for = volume_flag(pod, "--request");
    target->peers_file = server;
  }
  co_return ProgramEnd{0, report.text()};
}

}  // namespace baokeeper::sim
