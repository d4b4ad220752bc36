#include "sim/bao/node/pod_status.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"

namespace baokeeper::sim {
namespace {

namespace json = boost::json;

json::object condition(std::string_view type, bool holds, async::WallTime since) {
  return {{"type", type},
          {"status", holds ? "True" : "False"},
          {"lastTransitionTime", format_rfc3339(since)}};
}

json::object termination(const ContainerState::Termination& ended) {
  const std::string_view by_code = ended.exit_code == 0 ? "Completed" : "Error";
  return {{"exitCode", ended.exit_code},
          {"reason", ended.reason.empty() ? by_code : std::string_view(ended.reason)},
          {"message", ended.message},
          {"startedAt", format_rfc3339(ended.started_at)},
          {"finishedAt", format_rfc3339(ended.finished_at)}};
}

/// Each start has another, in the form that container runtimes give.
std::string container_id(const ContainerState& state, std::string_view name) {
  return "containerd://" + sha256_hex(std::string(name) + format_rfc3339(state.started_at) +
                                      std::to_string(state.restart_count));
}

json::object container_status(const ContainerState& state, std::string_view name) {
  json::object current;
  if (state.terminated) {
    current["terminated"] = termination(*state.terminated);
  } else if (!state.waiting.empty()) {
    current["waiting"] =
        json::object{{"reason", state.waiting}, {"message", state.waiting_message}};
  } else {
    current["running"] = json::object{{"startedAt", format_rfc3339(state.started_at)}};
  }
  json::object last;
  if (state.last) {
    last["terminated"] = termination(*state.last);
  }
  return {{"name", name},
          // Once it has the image, a runtime shows any of its names for the same content.
          {"image", state.waiting.empty() ? "another-name.example/" + state.image : state.image},
          {"imageID", state.image},
          {"containerID", state.waiting.empty() ? container_id(state, name) : ""},
          {"ready", state.ready},
          {"started", state.started},
          {"restartCount", state.restart_count},
          {"state", std::move(current)},
          {"lastState", std::move(last)}};
}

}  // namespace

kube::Object pod_status(const PodState& state, std::string_view container) {
  json::object scheduled = condition("PodScheduled", state.scheduled, state.start_time);
  kube::Object status{{"phase", state.phase}};
  if (!state.scheduled) {
    scheduled["reason"] = "Unschedulable";
    scheduled["message"] = state.unschedulable;
    status["conditions"] = json::array{std::move(scheduled)};
    return status;
  }
  const bool ready = state.container.ready;
  status["conditions"] = json::array{condition("Initialized", state.initialized, state.start_time),
                                     condition("Ready", ready, state.ready_since),
                                     condition("ContainersReady", ready, state.ready_since),
                                     std::move(scheduled)};
  status["startTime"] = format_rfc3339(state.start_time);
  status["hostIP"] = state.node_address;
  if (!state.address.empty()) {
    status["podIP"] = state.address;
    status["podIPs"] = json::array{json::object{{"ip", state.address}}};
  }
  if (state.waits_for_name) {
    RenderReport told;
    told.waits_for_name = true;
    ContainerState waiting;
    waiting.waiting.clear();
    waiting.started_at = state.start_time;
    waiting.restart_count = 1;
    waiting.last =
        ContainerState::Termination{1, {}, told.text(), state.start_time, state.start_time};
    status["initContainerStatuses"] = json::array{container_status(waiting, "bao-config-init")};
  }
  if (state.initialized) {
    ContainerState prepared;
    prepared.terminated =
        ContainerState::Termination{0, {}, state.report.text(), state.start_time, state.start_time};
    status["initContainerStatuses"] = json::array{container_status(prepared, "bao-config-init")};
    for (const auto& [name, message] : state.stages) {
      prepared.terminated->message = message;
      status["initContainerStatuses"].as_array().emplace_back(container_status(prepared, name));
    }
  }
  status["containerStatuses"] = json::array{container_status(state.container, container)};
  return status;
}

}  // namespace baokeeper::sim
