#include "service_plan.hpp"

#include "../join/old_release.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"

#include <algorithm>
#include <sstream>

namespace baokeeper::plugin::moving {
namespace {

using chart::Node;

constexpr std::string_view kLeaderLabels[] = {api::kActiveLabel, "vault-active"};
constexpr std::string_view kPodNameLabel = "statefulset.kubernetes.io/pod-name";

bool selects_old_servers(Object selector, const Object& stateful_set) {
  const std::string pod(kube::text_at(selector, {kPodNameLabel}));
  const bool is_of_one =
      !pod.empty() && pod.substr(0, pod.rfind('-')) == kube::key_of(stateful_set).name;
  // The servers and their StatefulSet set these on the pods, so the template lacks them.
  for (const std::string product : {"vault-", "openbao-"}) {
    for (const auto* state : {"active", "initialized", "sealed", "perf-standby", "version"}) {
      selector.erase(product + state);
    }
  }
  return is_of_one ||
         (!selector.empty() &&
          kube::contains(kube::object_at(stateful_set, {"spec", "template", "metadata", "labels"}),
                         selector));
}

/// The number of the pods' port that a port of a Service leads to; 0 where they have none.
std::int64_t old_target(const Object& port, const Object& stateful_set) {
  const auto name = kube::text_at(port, {"targetPort"});
  if (name.empty()) {
    return kube::number_at(port, {"targetPort"}, kube::number_at(port, {"port"}));
  }
  const json::value tree = stateful_set;
  for (const Node& container : Node{&tree, {}, {}}["spec.template.spec.containers"].items()) {
    for (const Node& one : container["ports"].items()) {
      if (one["name"].text() == name) {
        return kube::number_at(one.value->get_object(), {"containerPort"});
      }
    }
  }
  return 0;
}

struct ServicePorts {
  json::array forward;
  json::array back;
  std::vector<std::int64_t> of_api;  // as clients dial them
  std::vector<std::int64_t> ended;   // but for that of Raft
};

ServicePorts plan_ports(const Move& move, const Object& service, const Object& stateful_set) {
  const api::Cluster cluster = planned_cluster(move);
  const auto listeners = api::extra_listeners(cluster);
  const int old_api = joining::api_port(move.old);
  ServicePorts ports;
  for (const auto& item : kube::array_at(service, {"spec", "ports"})) {
    Object port = item.as_object();
    const auto target = old_target(port, stateful_set);
    const bool is_served = cluster.metrics_only_port() == target ||
                           std::ranges::any_of(listeners, [target](const auto& listener) {
                             return listener.port == target && !listener.loopback;
                           });
    if (target == old_api || (is_served && move.namespace_ == move.old.namespace_)) {
      ports.back.push_back(port);
      port["targetPort"] = target == old_api ? arrival_port(cluster) : target;
      ports.forward.push_back(port);
    } else {
      port.erase("nodePort");  // another Service may have it by the time of the way back
      ports.back.push_back(port);
    }
    if (target == old_api) {
      ports.of_api.push_back(kube::number_at(port, {"port"}));
    } else if (target != old_api + 1 && !(is_served && move.namespace_ == move.old.namespace_)) {
      ports.ended.push_back(kube::number_at(port, {"port"}));
    }
  }
  return ports;
}

/// The merge patch that makes `wanted` of `present`.
Object replacing_labels(const Object& present, Object wanted) {
  for (const auto& label : present) {
    wanted.emplace(label.key(), nullptr);
  }
  return wanted;
}

/// Standbys of OpenBao answer reads themselves, which may be stale, and those of Vault do not.
Object new_selector(const Move& move, const Object& old, const ServicePorts& ports) {
  Object selector = active_labels(move);
  if (!move.old.vault && kube::text_at(old, {api::kActiveLabel}) == "false") {
    selector[api::kActiveLabel] = "false";
  } else if (ports.of_api.empty()) {
    selector.erase(api::kActiveLabel);
  }
  return selector;
}

/// The new cluster's Service that has the old certificate at these ports; "" where none has.
std::string alias_target(const api::Cluster& cluster, const ServicePorts& ports) {
  const auto only = [&ports](int port) { return ports.of_api == std::vector<std::int64_t>{port}; };
  if (!api::has_public_listener(cluster) && only(api::kApiPort)) {
    return api::active_service_name(cluster);
  }
  return cluster.public_service_wanted() && only(api::service_port(cluster))
             ? api::public_service_name(cluster)
             : "";
}

/// The end of a sentence; "" where it can be kept.
std::string why_it_ends(const Move& move, const Object& spec, const ServicePorts& ports) {
  const api::Cluster cluster = planned_cluster(move);
  const bool is_headless = kube::text_at(spec, {"clusterIP"}) == "None";
  const auto type = kube::text_at(spec, {"type"});
  if (kube::object_at(spec, {"selector"}).contains(kPodNameLabel)) {
    return "it leads to one pod";
  }
  if (ports.forward.empty()) {
    return "the new servers have none of its ports";
  }
  if (move.namespace_ == move.old.namespace_) {
    return is_headless && arrival_port(cluster) != joining::api_port(move.old)
               ? "it is headless, and the new servers serve its clients at another port"
               : "";
  }
  if (is_headless || type == "NodePort" || type == "LoadBalancer") {
    return "a " + std::string(is_headless ? "headless" : type) +
           " Service cannot lead into another namespace; without --into it is kept";
  }
  return alias_target(cluster, ports).empty()
             ? "no Service of the new cluster has its port; set spec.service.port"
             : "";
}

Object kept_service(const Move& move,
                    const Object& service,
                    ServicePorts ports,
                    const std::string& domain) {
  const Object& spec = kube::object_at(service, {"spec"});
  const Object& old = kube::object_at(spec, {"selector"});
  Object forward;
  Object back;
  // The chart publishes servers that are not Ready, so that people can unseal them.
  forward["publishNotReadyAddresses"] = nullptr;
  back["publishNotReadyAddresses"] = kube::at(spec, {"publishNotReadyAddresses"});
  if (move.namespace_ == move.old.namespace_) {
    const Object selector = new_selector(move, old, ports);
    forward["selector"] = replacing_labels(old, selector);
    back["selector"] = replacing_labels(selector, old);
  } else {
    for (const auto* field : {"type",
                              "externalName",
                              "selector",
                              "clusterIP",
                              "clusterIPs",
                              "ipFamilies",
                              "ipFamilyPolicy",
                              "internalTrafficPolicy"}) {
      forward[field] = nullptr;
      back[field] = kube::at(spec, {field});
    }
    forward["type"] = "ExternalName";
    forward["externalName"] =
        alias_target(planned_cluster(move), ports) + "." + move.namespace_ + ".svc." + domain;
    // Ingress controllers that follow the name dial the target port.
    ports.forward.front().as_object()["targetPort"] = ports.of_api.front();
  }
  forward["ports"] = std::move(ports.forward);
  back["ports"] = std::move(ports.back);
  Object entry{{"name", kube::key_of(service).name}};
  kube::make_at(entry, {"forward"})["spec"] = std::move(forward);
  kube::make_at(entry, {"back"})["spec"] = std::move(back);
  return entry;
}

/// Why a client that changes nothing would fail at the new servers; "" where it would not.
std::string why_clients_fail(const Move& move) {
  const api::Cluster cluster = planned_cluster(move);
  const bool had_tls = move.old.addresses.front().starts_with("https://");
  if (had_tls != cluster.tls_enabled()) {
    return std::string("Clients have to change from ") +
           (had_tls ? "https to http" : "http to https") +
           ", because spec.tls.enabled differs from the old servers.";
  }
  const auto& imported = kube::at(move.progress, {"import", "publicSecretName"});
  const std::string secret = api::public_secret_name(cluster);
  if (!had_tls || api::acme(cluster) ||
      (!secret.empty() && (!imported.is_string() || imported.get_string() == secret))) {
    return {};
  }
  if (!secret.empty() || cluster.tls_mode() != api::TlsMode::OperatorManaged) {
    return "The manifest has another certificate than the release. Clients have to trust its CA, "
           "and it needs the names that they dial.";
  }
  return "The old certificate is not carried over, so clients need the new address and the CA in "
         "ConfigMap " +
         move.name +
         "-connection. To spare them that, name a Secret with the old tls.crt and tls.key in "
         "spec.tls.publicSecretName.";
}

}  // namespace

api::Cluster planned_cluster(const Move& move) {
  api::Cluster cluster;
  cluster.key.namespace_ = move.namespace_;
  cluster.key.name = move.name;
  cluster.spec = kube::object_at(move.manifest, {"spec"});
  return cluster;
}

int arrival_port(const api::Cluster& cluster) {
  return api::has_public_listener(cluster) ? api::kAcmePort : api::kApiPort;
}

Object active_labels(const Move& move) {
  Object labels = api::server_labels(move.name);
  labels[api::kActiveLabel] = "true";
  return labels;
}

ServicePlan plan_services(const Move& move,
                          const std::vector<Object>& services,
                          const Object& stateful_set,
                          const std::string& domain) {
  ServicePlan plan;
  for (const Object& service : services) {
    const Object& spec = kube::object_at(service, {"spec"});
    const std::string name = kube::key_of(service).name;
    if (!selects_old_servers(kube::object_at(spec, {"selector"}), stateful_set)) {
      continue;
    }
    if (name == kube::text_at(stateful_set, {"spec", "serviceName"})) {
      plan.notes.push_back("Service " + name + " and the names of single servers, such as " +
                           kube::key_of(stateful_set).name + "-0." + name +
                           ", end with the old servers.");
      continue;
    }
    const ServicePorts ports = plan_ports(move, service, stateful_set);
    if (const std::string why = why_it_ends(move, spec, ports); !why.empty()) {
      plan.changes.push_back("Service " + name + " ends with the old servers, because " + why +
                             ".");
      Object entry{{"name", name}};
      kube::make_at(entry, {"back", "spec"})["selector"] = kube::at(spec, {"selector"});
      plan.others.push_back(std::move(entry));
      continue;
    }
    for (const auto port : ports.ended) {
      plan.changes.push_back("Port " + std::to_string(port) + " of Service " + name +
                             " ends with the old servers.");
    }
    plan.services.push_back(kept_service(move, service, ports, domain));
  }
  if (std::string why = why_clients_fail(move); !why.empty()) {
    plan.refuses = true;
    plan.changes.push_back(std::move(why));
  }
  return plan;
}

std::optional<std::string> renumbered_port(const json::array& services,
                                           std::string_view service,
                                           std::string_view number) {
  for (const auto& item : services) {
    const Node entry{&item, {}, {}};
    for (const Node& before : entry["back.spec.ports"].items()) {
      for (const Node& after : entry["forward.spec.ports"].items()) {
        if (entry["name"].text() == service && before["port"].text() == after["port"].text() &&
            before["targetPort"].text() == number && after["targetPort"].text() != number &&
            before["name"].text() != number) {
          return before["name"].text();
        }
      }
    }
  }
  return std::nullopt;
}

Object without_leader_label(Object back) {
  Object& selector = kube::make_at(back, {"spec", "selector"});
  for (const std::string_view label : kLeaderLabels) {
    if (kube::text_at(selector, {label}) == "true") {
      selector[label] = nullptr;
    }
  }
  return back;
}

Object merge_patched(Object object, const Object& patch) {
  for (const auto& member : patch) {
    if (member.value().is_null()) {
      object.stable_erase(member.key());
    } else if (const auto* inner = member.value().if_object()) {
      Object merged = merge_patched(kube::object_at(object, {member.key()}), *inner);
      object[member.key()] = std::move(merged);
    } else {
      object[member.key()] = member.value();
    }
  }
  return object;
}

std::string cluster_domain_in(std::string_view resolver_settings) {
  constexpr std::string_view kOfServices = "svc.";
  std::istringstream words{std::string(resolver_settings)};
  for (std::string word; words >> word;) {
    if (word.starts_with(kOfServices) && !word.starts_with("svc.svc.")) {
      return word.substr(kOfServices.size());
    }
  }
  return "cluster.local";
}

}  // namespace baokeeper::plugin::moving
