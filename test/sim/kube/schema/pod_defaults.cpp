// Source: pkg/apis/core/v1/defaults.go and zz_generated.defaults.go.
#include "sim/kube/schema/defaults.hpp"

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

void fill_in(Object& object, std::string_view member, json::value value) {
  if (!object.contains(member)) {
    object[member] = std::move(value);
  }
}

json::array* list_in(Object& object, std::string_view member) {
  const auto found = object.if_contains(member);
  return found ? found->if_array() : nullptr;
}

Object* object_in(Object& object, std::string_view member) {
  const auto found = object.if_contains(member);
  return found ? found->if_object() : nullptr;
}

void fill_action(Object& action) {
  if (const auto get = object_in(action, "httpGet")) {
    fill_in(*get, "path", "/");
    fill_in(*get, "scheme", "HTTP");
  }
  if (const auto grpc = object_in(action, "grpc")) {
    fill_in(*grpc, "service", "");
  }
}

void fill_probe(Object& container, std::string_view member) {
  const auto probe = object_in(container, member);
  if (!probe) {
    return;
  }
  fill_in(*probe, "timeoutSeconds", 1);
  fill_in(*probe, "periodSeconds", 10);
  fill_in(*probe, "successThreshold", 1);
  fill_in(*probe, "failureThreshold", 3);
  fill_action(*probe);
}

/// Always for the tag latest or none, IfNotPresent for any other tag or a digest.
std::string_view pull_policy(std::string_view image) {
  if (image.find('@') != std::string_view::npos) {
    return "IfNotPresent";
  }
  const auto slash = image.rfind('/');
  const auto name = slash == std::string_view::npos ? image : image.substr(slash + 1);
  const auto colon = name.find(':');
  return colon == std::string_view::npos || name.substr(colon + 1) == "latest" ? "Always"
                                                                               : "IfNotPresent";
}

void fill_container(Object& container, bool in_pod) {
  fill_in(container, "terminationMessagePath", "/dev/termination-log");
  fill_in(container, "terminationMessagePolicy", "File");
  fill_in(
      container, "imagePullPolicy", json::value(pull_policy(kube::text_at(container, {"image"}))));
  fill_in(container, "resources", json::object{});
  if (const auto ports = list_in(container, "ports")) {
    for (auto& port : *ports) {
      fill_in(port.as_object(), "protocol", "TCP");
    }
  }
  if (const auto environment = list_in(container, "env")) {
    for (auto& variable : *environment) {
      auto& members = variable.as_object();
      if (kube::text_at(members, {"value"}).empty()) {
        members.erase("value");  // omitempty
      }
      if (const auto from = object_in(members, "valueFrom")) {
        if (const auto field = object_in(*from, "fieldRef")) {
          fill_in(*field, "apiVersion", "v1");
        }
      }
    }
  }
  for (const auto probe : {"livenessProbe", "readinessProbe", "startupProbe"}) {
    fill_probe(container, probe);
  }
  if (const auto lifecycle = object_in(container, "lifecycle")) {
    for (const auto hook : {"postStart", "preStop"}) {
      if (const auto action = object_in(*lifecycle, hook)) {
        fill_action(*action);
      }
    }
  }
  const auto resources = object_in(container, "resources");
  if (in_pod && resources) {
    if (const auto limits = object_in(*resources, "limits")) {
      const Object copy = *limits;
      auto& requests = kube::make_at(*resources, {"requests"});
      for (const auto& limit : copy) {
        fill_in(requests, limit.key(), limit.value());
      }
    }
  }
}

void fill_downward_items(Object& source) {
  if (const auto items = list_in(source, "items")) {
    for (auto& item : *items) {
      if (const auto field = object_in(item.as_object(), "fieldRef")) {
        fill_in(*field, "apiVersion", "v1");
      }
    }
  }
}

void fill_volume(Object& volume) {
  if (volume.size() == 1 && volume.contains("name")) {
    volume["emptyDir"] = json::object{};
  }
  for (const auto member : {"secret", "configMap", "projected", "downwardAPI"}) {
    if (const auto source = object_in(volume, member)) {
      fill_in(*source, "defaultMode", 420);
    }
  }
  if (const auto host = object_in(volume, "hostPath")) {
    fill_in(*host, "type", "");
  }
  if (const auto downward = object_in(volume, "downwardAPI")) {
    fill_downward_items(*downward);
  }
  const auto projected = object_in(volume, "projected");
  const auto sources = projected ? list_in(*projected, "sources") : nullptr;
  if (sources) {
    for (auto& source : *sources) {
      auto& members = source.as_object();
      if (const auto token = object_in(members, "serviceAccountToken")) {
        fill_in(*token, "expirationSeconds", 3600);
      }
      if (const auto downward = object_in(members, "downwardAPI")) {
        fill_downward_items(*downward);
      }
    }
  }
}

}  // namespace

void set_pod_spec_defaults(Object& spec, bool in_pod) {
  fill_in(spec, "restartPolicy", "Always");
  fill_in(spec, "dnsPolicy", "ClusterFirst");
  fill_in(spec, "schedulerName", "default-scheduler");
  fill_in(spec, "terminationGracePeriodSeconds", 30);
  fill_in(spec, "securityContext", json::object{});
  if (in_pod) {
    fill_in(spec, "enableServiceLinks", true);
  }
  if (const auto account = spec.if_contains("serviceAccountName")) {
    spec["serviceAccount"] = json::value(*account);
  }
  for (const auto list : {"initContainers", "containers", "ephemeralContainers"}) {
    if (const auto containers = list_in(spec, list)) {
      for (auto& container : *containers) {
        fill_container(container.as_object(), in_pod);
      }
    }
  }
  if (const auto volumes = list_in(spec, "volumes")) {
    for (auto& volume : *volumes) {
      fill_volume(volume.as_object());
    }
  }
}

namespace {

/// Source: pkg/apis/core/v1/helper/qos.
std::string_view quality_of_service(const Object& spec) {
  bool guaranteed = true;
  bool best_effort = true;
  for (const auto list : {"initContainers", "containers"}) {
    for (const auto& value : kube::array_at(spec, {list})) {
      const auto& container = value.as_object();
      const auto& requests = kube::object_at(container, {"resources", "requests"});
      const auto& limits = kube::object_at(container, {"resources", "limits"});
      best_effort = best_effort && requests.empty() && limits.empty();
      for (const auto resource : {"cpu", "memory"}) {
        const auto limit = limits.if_contains(resource);
        const auto request = requests.if_contains(resource);
        guaranteed = guaranteed && limit && request && *limit == *request;
      }
    }
  }
  return best_effort ? "BestEffort" : guaranteed ? "Guaranteed" : "Burstable";
}

}  // namespace

void admit_pod(Object& pod) {
  auto& spec = kube::make_at(pod, {"spec"});
  fill_in(spec, "serviceAccountName", "default");
  fill_in(spec, "serviceAccount", json::value(spec.at("serviceAccountName")));
  fill_in(spec, "preemptionPolicy", "PreemptLowerPriority");
  fill_in(spec, "priority", 0);
  auto tolerations = kube::array_at(spec, {"tolerations"});
  for (const auto taint : {"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"}) {
    const bool there =
        std::any_of(tolerations.begin(), tolerations.end(), [taint](const json::value& toleration) {
          return kube::text_at(toleration.as_object(), {"key"}) == taint;
        });
    if (!there) {
      tolerations.push_back(json::object{{"key", taint},
                                         {"operator", "Exists"},
                                         {"effect", "NoExecute"},
                                         {"tolerationSeconds", 300}});
    }
  }
  spec["tolerations"] = std::move(tolerations);
  auto& status = kube::make_at(pod, {"status"});
  fill_in(status, "phase", "Pending");
  fill_in(status, "qosClass", json::value(quality_of_service(spec)));
}

}  // namespace baokeeper::sim
