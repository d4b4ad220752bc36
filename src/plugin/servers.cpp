#include "servers.hpp"

#include "cluster_status.hpp"
#include "output/text.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/lost_pod.hpp"
#include "baokeeper/base/server_report.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

using kube::array_at;
using kube::flag_at;
using kube::label_of;
using kube::number_at;
using kube::text_at;

const Object& server_container(const Object& pod) {
  static const Object kNone;
  for (const auto& status : array_at(pod, {"status", "containerStatuses"})) {
    if (status.is_object() && text_at(status.get_object(), {"name"}) == "openbao") {
      return status.get_object();
    }
  }
  return kNone;
}

bool is_ready(const Object& pod) { return holds(pod, "Ready") && !kube::is_deleting(pod); }

/// Kubernetes' own word for what keeps a pod from running.
std::string obstacle(const Object& pod) {
  const Object& container = server_container(pod);
  if (const auto waiting = text_at(container, {"state", "waiting", "reason"});
      !waiting.empty() && waiting != "PodInitializing") {
    return std::string(waiting);
  }
  for (const auto& status : array_at(pod, {"status", "initContainerStatuses"})) {
    const auto reason =
        status.is_object() ? text_at(status.get_object(), {"state", "waiting", "reason"}) : "";
    if (!reason.empty() && reason != "PodInitializing") {
      return std::string(reason);
    }
  }
  const auto scheduled = condition_of(pod, "PodScheduled").reason;
  return scheduled.empty() ? std::string(text_at(pod, {"status", "reason"}))
                           : std::string(scheduled);
}

/// A server sets its own labels, so they stay as they were when it has ended.
bool has_ended(const Object& pod) {
  const Object& state = kube::object_at(server_container(pod), {"state"});
  const auto phase = text_at(pod, {"status", "phase"});
  return state.contains("terminated") || state.contains("waiting") || phase == "Failed" ||
         phase == "Succeeded";
}

/// `is_silent`: other servers have answered, and this one has not.
std::string state_of(const Object& pod, const Object* answer, bool is_silent) {
  if (lost_since(pod)) {
    const std::string node(text_at(pod, {"spec", "nodeName"}));
    return answer != nullptr ? "answers, but is not Ready on node " + node
                             : "does not respond on node " + node;
  }
  if (kube::is_deleting(pod)) {
    return "being stopped";
  }
  const Object& container = server_container(pod);
  const auto reports = [&](std::string_view annotation) {
    return reported_since(kube::annotation_of(pod, annotation),
                          text_at(container, {"state", "running", "startedAt"}));
  };
  std::string state = is_silent ? "does not answer, although its pod is Ready" : "ready";
  if (reports(kNotServingAnnotation)) {
    state = is_ready(pod) ? "fails its health check, but still gets requests"
                          : "fails its health check, and gets no requests";
  } else if (reports(kStaleCacheAnnotation)) {
    state = "may answer with outdated data, and waits for a restart";
  } else if (!is_ready(pod)) {
    const auto why = obstacle(pod);
    const bool is_sealed = answer != nullptr ? flag_at(*answer, {"sealed"})
                                             : label_of(pod, api::kSealedLabel) == "true";
    if (!why.empty()) {
      state = why;
    } else if (has_ended(pod)) {
      state = "not running";
    } else if (text_at(pod, {"status", "phase"}) != "Running") {
      state = "starting";
    } else {
      state = is_silent ? "does not answer" : is_sealed ? "sealed" : "running, not ready";
    }
  }
  const std::string_view report = kube::annotation_of(pod, kServerRestartedAnnotation);
  const int inside = restarts_in(report.substr(report.find(' ') + 1));
  const auto restarts = number_at(container, {"restartCount"}) + inside;
  const std::string times = restarts == 1 ? "once" : std::to_string(restarts) + " times";
  const auto last = text_at(container, {"lastState", "terminated", "reason"});
  if (inside > 0) {
    return state + ", restarted " + times + ", " + std::to_string(inside) + " inside its container";
  }
  // An upgrade restarts each server once, which is no news.
  if (restarts > 0 && !last.empty() && last != "Completed") {
    state += ", restarted " + times + ", last after " + std::string(last);
  }
  return state;
}

std::string role_of(const Object& cluster, const Object& pod, const Object* answer) {
  const bool active =
      answer != nullptr
          ? flag_at(*answer, {"is_self"}) && !flag_at(*answer, {"sealed"})
          : label_of(pod, api::kActiveLabel) == "true" && is_ready(pod) && !lost_since(pod);
  if (active && !kube::is_deleting(pod)) {
    return "leader";
  }
  if (label_of(pod, api::kComponentLabel) == api::kLeavingComponent) {
    return "leaving";
  }
  if (label_of(pod, api::kPoolLabel) == api::kReadPool) {
    return "read replica";
  }
  const ClusterStatus status = read_status(cluster);
  if (status.in_blue_green() &&
      label_of(pod, api::kRevisionLabel) != status.blue_green.blue_revision) {
    return "new";
  }
  return is_ready(pod) ? "standby" : "-";
}

}  // namespace

bool is_server(const Object& pod) {
  const auto component = label_of(pod, api::kComponentLabel);
  return component == api::kServerComponent || component == api::kLeavingComponent;
}

std::vector<Server> servers_of(const Object& cluster,
                               const kube::json::array& pods,
                               const std::map<std::string, Object>& answers) {
  std::int64_t committed = 0;
  for (const auto& [name, answer] : answers) {
    committed = std::max(committed, number_at(answer, {"raft_committed_index"}));
  }
  std::vector<Server> servers;
  for (const auto& item : pods) {
    if (!item.is_object() || !is_server(item.get_object())) {
      continue;
    }
    const Object& pod = item.get_object();
    Server server{.name = std::string(text_at(pod, {"metadata", "name"}))};
    const auto found = answers.find(server.name);
    const Object* answer = found == answers.end() ? nullptr : &found->second;
    const bool is_silent = answer == nullptr && !answers.empty();
    server.role = is_silent && label_of(pod, api::kActiveLabel) == "true"
                      ? "-"
                      : role_of(cluster, pod, answer);
    server.state = state_of(pod, answer, is_silent);
    server.is_silent = is_silent;
    server.version =
        answer != nullptr ? text_at(*answer, {"version"}) : label_of(pod, api::kVersionLabel);
    server.version = server.version.empty() ? "-" : server.version;
    const auto applied = answer == nullptr ? 0 : number_at(*answer, {"raft_applied_index"});
    if (applied > 0 && committed > 0) {
      server.behind = std::max<std::int64_t>(committed - applied, 0);
    }
    servers.push_back(std::move(server));
  }
  std::sort(servers.begin(), servers.end(), [](const Server& one, const Server& other) {
    return one.name.size() != other.name.size() ? one.name.size() < other.name.size()
                                                : one.name < other.name;
  });
  return servers;
}

}  // namespace baokeeper::plugin
