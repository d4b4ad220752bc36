#include "sim/kube/controllers/instant_node.hpp"

#include <fmt/format.h>

namespace baokeeper::sim {
namespace json = boost::json;

InstantNode::InstantNode(ApiServer& server, async::TaskGroup& group, ReactionTime delay)
    : Controller("instant node", server, group, delay) {
  notice_existing();
}

void InstantNode::look_again() {
  for (const auto& pod : server_.store().list(kube::kPods, "")) {
    enqueue({kube::kPods, kube::key_of(*pod)});
  }
}

void InstantNode::notice(const Change& change) {
  if (change.ref.resource == kube::kPods && change.type != Change::Type::Deleted) {
    enqueue(change.ref);
  }
}

void InstantNode::reconcile(const Ref& ref) {
  const auto pod = server_.object(ref);
  if (pod.empty()) {
    return;
  }
  if (kube::is_deleting(pod)) {
    server_.remove(ref, {.uid = std::string(kube::uid_of(pod)), .grace_seconds = 0});
    return;
  }
  const bool of_job = !controlling(kube::kJobs, pod).key.name.empty();
  const bool settled = kube::text_at(pod, {"status", "phase"}) != "Pending";
  if (of_job || settled || (runs && !runs(pod))) {
    return;
  }
  if (kube::text_at(pod, {"spec", "nodeName"}).empty()) {
    server_.edit(
        ref,
        [](Object& object) { kube::make_at(object, {"spec"})["nodeName"] = "node"; },
        {},
        "kube-scheduler");
  }
  const auto number = ++addresses_;
  const auto address = fmt::format("10.244.{}.{}", number / 250, number % 250 + 1);
  server_.edit(
      ref,
      [&address](Object& object) {
        auto& status = kube::make_at(object, {"status"});
        status["podIP"] = address;
        status["podIPs"] = json::array{json::object{{"ip", address}}};
      },
      "status",
      "kubelet");
  set_pod_ready(server_, ref, true);
}

void set_pod_ready(ApiServer& server, const Ref& pod, bool ready) {
  const auto now = server.timestamp();
  server.edit(
      pod,
      [ready, &now](Object& object) {
        auto& status = kube::make_at(object, {"status"});
        status["phase"] = "Running";
        json::array conditions;
        for (const auto type : {"Initialized", "Ready", "ContainersReady", "PodScheduled"}) {
          const bool is = ready || std::string_view(type).find("Ready") == std::string_view::npos;
          conditions.push_back(json::object{
              {"type", type}, {"status", is ? "True" : "False"}, {"lastTransitionTime", now}});
        }
        status["conditions"] = std::move(conditions);
        json::array containers;
        for (const auto& value : kube::array_at(object, {"spec", "containers"})) {
          const auto& container = value.as_object();
          containers.push_back(
              json::object{{"name", kube::at(container, {"name"})},
                           {"image", kube::at(container, {"image"})},
                           {"ready", ready},
                           {"restartCount", 0},
                           {"state", json::object{{"running", json::object{{"startedAt", now}}}}}});
        }
        status["containerStatuses"] = std::move(containers);
      },
      "status",
      "kubelet");
}

}  // namespace baokeeper::sim
