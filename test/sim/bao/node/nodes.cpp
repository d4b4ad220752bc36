#include "sim/bao/node/nodes.hpp"

#include "sim/bao/node/scheduler.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/server_report.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::sim {
namespace {

constexpr std::chrono::seconds kLeaderNotices{4};
constexpr std::chrono::seconds kNodeGracePeriod{50};
constexpr std::chrono::seconds kPodsCollected{45};
constexpr std::chrono::seconds kEvictionRetry{5};
constexpr std::string_view kUnreachableTaint = "node.kubernetes.io/unreachable";
constexpr const char* kNodeManager = "kube-controller-manager";

Ref node_ref(const std::string& node) { return {Nodes::kResource, {"", node}}; }

bool has_ready_status(const kube::Object& pod) {
  return std::ranges::any_of(kube::array_at(pod, {"status", "conditions"}), [](const auto& entry) {
    return kube::text_at(entry.as_object(), {"type"}) == "Ready" &&
           kube::text_at(entry.as_object(), {"status"}) == "True";
  });
}

}  // namespace

Nodes::Nodes(
    ApiServer& server, async::TaskGroup& group, Fleet& fleet, Kubelet& kubelet, JobController& jobs)
    : Controller("node controller", server, group, std::chrono::milliseconds{5}),
      fleet_(fleet),
      kubelet_(kubelet),
      jobs_(jobs) {
  kubelet_.nodes = this;
  jobs_.is_silent = [this](const std::string& node) { return is_silent(node); };
  jobs_.has_room = [this](const kube::Object& pod) { return kubelet_.has_room(pod); };
  fleet_.on_change([this](Server&) {
    for (const auto& [name, worker] : workers_) {
      if (worker.silent_since && !worker.tainted) {
        enqueue(node_ref(name));
      }
    }
  });
}

std::string Nodes::add(const std::string& zone) {
  const std::string name = fmt::format("node-{}", workers_.size());
  workers_[name].zone = zone;
  jobs_.counts_deleted_pods = true;
  kube::Object node;
  kube::make_at(node, {"metadata", "labels"}) = {{kHostLabel, name}, {kZoneLabel, zone}};
  server_.add(node_ref(name), std::move(node), "kubelet");
  publish(name);
  for (const StoredObject& pod : pods_on(name)) {
    for (const std::string& claim : claims_of(*pod)) {
      first_nodes_.emplace(claim, name);
    }
  }
  return name;
}

void Nodes::cut_off(const std::string& node) {
  workers_.at(node).cut_off = link_of(node).down = true;
  go_unheard(node);
  workers_.at(node).cut_since = *workers_.at(node).silent_since;
}

void Nodes::cut_pods_off(const std::string& node) {
  Worker& worker = workers_.at(node);
  worker.cut_off = link_of(node).down = true;
  worker.cut_since = server_.clock().now();
  kubelet_.node_changed(node);
  enqueue(node_ref(node));
}

void Nodes::go_unheard(const std::string& node) {
  Worker& worker = workers_.at(node);
  worker.silent_since = worker.silent_since.value_or(server_.clock().now());
  kubelet_.node_changed(node);
  enqueue(node_ref(node));
}

void Nodes::power_off(const std::string& node) {
  workers_.at(node).off = true;
  cut_off(node);
}

void Nodes::cordon(const std::string& node) {
  workers_.at(node).cordoned = true;
  publish(node);
}

void Nodes::reserve(const std::string& node) {
  workers_.at(node).reserved = true;
  publish(node);
}

void Nodes::drain(const std::string& node) {
  for (const StoredObject& pod : pods_on(node)) {
    workers_.at(node).to_evict.emplace(kube::uid_of(*pod));
  }
  cordon(node);
  enqueue(node_ref(node));
}

void Nodes::bring_back(const std::string& node) {
  Worker& worker = workers_.at(node);
  if (worker.deleted_at) {
    return;
  }
  const bool was_silent = is_silent(node) || worker.cut_off;
  worker = Worker{.zone = worker.zone, .reserved = worker.reserved};
  link_of(node).down = false;
  publish(node);
  if (was_silent) {
    kubelet_.node_changed(node);
  }
}

void Nodes::remove(const std::string& node) {
  Worker& worker = workers_.at(node);
  worker.deleted_at = worker.deleted_at.value_or(server_.clock().now());
  power_off(node);
  server_.remove(node_ref(node));
}

bool Nodes::is_silent(const std::string& node) const {
  return has(node) && workers_.at(node).silent_since.has_value();
}

std::vector<std::string> Nodes::undrained(const std::string& node) const {
  std::vector<std::string> names;
  for (const StoredObject& pod : pods_on(node)) {
    if (workers_.at(node).to_evict.contains(std::string(kube::uid_of(*pod)))) {
      names.push_back(kube::key_of(*pod).name);
    }
  }
  return names;
}

NodeLink& Nodes::link_of(const std::string& node) {
  return links_.try_emplace(node, server_, kubelet_.executors().transport()).first->second;
}

Result<std::string> Nodes::schedule(const kube::Object& pod, const std::string& by_ordinal) {
  const auto claims = claims_of(pod);
  SchedulerInput input{.nodes = server_.store().list(kResource, ""),
                       .pods = server_.store().list(kube::kPods, kube::key_of(pod).namespace_),
                       .favourite = claims.empty() && !favourite.empty() ? favourite : by_ordinal};
  for (const std::string& claim : claims) {
    if (const auto first = first_nodes_.find(claim);
        first != first_nodes_.end() && !volume_label.empty()) {
      input.volume_labels.emplace_back(
          volume_label, volume_label == kHostLabel ? first->second : zone_of(first->second));
    }
  }
  auto node = choose_node(pod, input);
  if (node.ok()) {
    for (const std::string& claim : claims) {
      first_nodes_.emplace(claim, *node);
    }
    const auto bind = [&](kube::Object& live) {
      if (kube::uid_of(live) == kube::uid_of(pod)) {
        kube::make_at(live, {"spec"})["nodeName"] = *node;
      }
    };
    server_.edit({kube::kPods, kube::key_of(pod)}, bind, {}, kNodeManager);
    set_condition(pod, {{"type", "PodScheduled"}, {"status", "True"}});
  }
  return node;
}

void Nodes::notice(const Change& change) {
  if (!empty() && change.ref.resource == kube::kPods) {
    if (const std::string node(kube::text_at(*change.object, {"spec", "nodeName"}));
        is_silent(node)) {
      enqueue(node_ref(node));
    }
  }
}

bool Nodes::is_due(const std::string& node, async::TimePoint time) {
  const async::TimePoint now = server_.clock().now();
  if (time > now && workers_.at(node).alarms.insert(time).second) {
    enqueue_after(node_ref(node), time - now);
  }
  return time <= now;
}

void Nodes::reconcile(const Ref& ref) {
  const std::string& node = ref.key.name;
  acting_ = true;
  Worker& worker = workers_.at(node);
  if (worker.silent_since && !worker.tainted && !worker.deleted_at &&
      is_due(node, *worker.silent_since + kNodeGracePeriod)) {
    worker.tainted = true;
    publish(node);
  }
  for (const StoredObject& pod : pods_on(node)) {
    if (worker.to_evict.contains(std::string(kube::uid_of(*pod))) && !kube::is_deleting(*pod)) {
      const Reply reply = perform({.verb = Verb::Post,
                                   .ref = {kube::kPods, kube::key_of(*pod)},
                                   .subresource = "eviction"});
      if (!reply.ok()) {
        is_due(node, server_.clock().now() + kEvictionRetry);
      }
    }
    if (worker.silent_since || worker.cut_off) {
      tend_silent(node, *pod);
    }
  }
  acting_ = false;
}

void Nodes::tend_silent(const std::string& node, const kube::Object& pod) {
  const Worker& worker = workers_.at(node);
  const Ref ref{kube::kPods, kube::key_of(pod)};
  const auto made = parse_rfc3339(kube::text_at(pod, {"metadata", "creationTimestamp"})).value();
  const async::TimePoint made_at = server_.clock().now() - (server_.clock().wall_now() - made);
  if (has_ready_status(pod) && worker.tainted) {
    set_condition(pod, {{"type", "Ready"}, {"status", "False"}});
  } else if (has_ready_status(pod) && is_missed_by_leader(node, pod)) {
    set_condition(pod, {{"type", "Ready"}, {"status", "False"}, {"reason", kUnreachableReason}});
    const auto demote = [](kube::Object& live) {
      kube::make_at(live, {"metadata", "labels"})["openbao-active"] = "false";
    };
    server_.edit(ref, demote, {}, "openbao");
  }
  if (worker.deleted_at) {
    if (is_due(node, std::max(made_at, *worker.deleted_at) + kPodsCollected)) {
      server_.remove(ref, {.grace_seconds = 0});
    }
    return;
  }
  const auto* toleration = toleration_of(pod, kUnreachableTaint, "NoExecute");
  if (!worker.tainted || kube::is_deleting(pod) ||
      (toleration != nullptr && !toleration->contains("tolerationSeconds"))) {
    return;
  }
  const std::chrono::seconds tolerated(
      toleration == nullptr ? 0 : kube::number_at(*toleration, {"tolerationSeconds"}));
  if (is_due(node, std::max(made_at, *worker.silent_since + kNodeGracePeriod) + tolerated)) {
    set_condition(
        pod,
        {{"type", "DisruptionTarget"}, {"status", "True"}, {"reason", "DeletionByTaintManager"}});
    server_.remove(ref);
  }
}

bool Nodes::is_missed_by_leader(const std::string& node, const kube::Object& pod) {
  const Server* server = fleet_.find(kube::key_of(pod).text());
  if (server == nullptr || !server->data().group || kubelet_.earlier_release || !is_cut_off(node)) {
    return false;
  }
  const RaftGroup& group = *server->data().group;
  const Server* leader = group.leader();
  return leader != nullptr && leader->island.empty() && !leader->lacks_kubernetes &&
         group.has_quorum() && leader->spec.cluster == server->spec.cluster &&
         group.find(server->node_id()) != nullptr &&
         is_due(node,
                std::max(workers_.at(node).cut_since, group.leading_since()) + kLeaderNotices);
}

void Nodes::set_condition(const kube::Object& pod, kube::Object condition) {
  condition["lastTransitionTime"] = server_.timestamp();
  const auto set = [&condition](kube::Object& live) {
    kube::json::array conditions;
    conditions.emplace_back(condition);
    for (const auto& other : kube::array_at(live, {"status", "conditions"})) {
      if (other.at("type") != condition.at("type")) {
        conditions.push_back(other);
      }
    }
    kube::make_at(live, {"status"})["conditions"] = std::move(conditions);
  };
  server_.edit({kube::kPods, kube::key_of(pod)}, set, "status", kNodeManager);
}

void Nodes::publish(const std::string& node) {
  const Worker& worker = workers_.at(node);
  kube::json::array taints;
  if (worker.cordoned) {
    taints.push_back({{"key", "node.kubernetes.io/unschedulable"}, {"effect", "NoSchedule"}});
  }
  if (worker.reserved) {
    taints.push_back({{"key", "node-role.kubernetes.io/control-plane"}, {"effect", "NoSchedule"}});
  }
  if (worker.tainted) {
    taints.push_back({{"key", kUnreachableTaint}, {"effect", "NoSchedule"}});
    taints.push_back({{"key", kUnreachableTaint}, {"effect", "NoExecute"}});
  }
  const auto describe = [&](kube::Object& live) {
    live["spec"] = kube::Object{{"unschedulable", worker.cordoned}, {"taints", taints}};
    kube::make_at(live, {"status", "allocatable"}) = {
        {"cpu", "64"}, {"memory", "256Gi"}, {"ephemeral-storage", "1Ti"}, {"pods", "110"}};
    kube::make_at(live, {"status"})["conditions"].emplace_array().push_back(
        {{"type", "Ready"},
         {"status", worker.tainted ? "Unknown" : "True"},
         {"lastTransitionTime", server_.timestamp()}});
  };
  server_.edit(node_ref(node), describe, {}, kNodeManager);
  server_.edit(node_ref(node), describe, "status", kNodeManager);
}

std::vector<StoredObject> Nodes::pods_on(const std::string& node) const {
  auto pods = server_.store().list(kube::kPods, "");
  std::erase_if(pods, [&node](const StoredObject& pod) {
    return kube::text_at(*pod, {"spec", "nodeName"}) != node;
  });
  return pods;
}

/// Their UIDs, without those of volumes that many nodes share.
std::vector<std::string> Nodes::claims_of(const kube::Object& pod) const {
  std::vector<std::string> uids;
  for (const auto& volume : kube::array_at(pod, {"spec", "volumes"})) {
    const std::string name(
        kube::text_at(volume.as_object(), {"persistentVolumeClaim", "claimName"}));
    const auto claim =
        server_.store().find({kube::kPersistentVolumeClaims, {kube::key_of(pod).namespace_, name}});
    if (claim && std::ranges::count(kube::array_at(*claim, {"spec", "accessModes"}),
                                    kube::json::value("ReadWriteMany")) == 0) {
      uids.emplace_back(kube::uid_of(*claim));
    }
  }
  return uids;
}

}  // namespace baokeeper::sim
