#include "../builders.hpp"
#include "../config/acme.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"

namespace baokeeper::resources {
namespace {

/// Where an ACME directory asks for the proof that a name is ours.
constexpr int kHttps = 443;

/// Jobs carry the base labels too and must not answer for servers.
Object selector(const Inputs& inputs) {
  const auto& name = inputs.cluster.key.name;
  return api::with_generation(
      inputs.pods_carry_component ? api::server_labels(name) : api::base_labels(name),
      inputs.cluster);
}

kube::json::array api_port() {
  return {{{"name", "api"},
           {"port", api::kApiPort},
           {"targetPort", api::kApiPort},
           {"protocol", "TCP"}}};
}

kube::json::array client_port(const Inputs& inputs, std::string_view name, int port) {
  return {{{"name", name},
           {"port", port},
           {"targetPort", clients_use_acme(inputs) ? api::kAcmePort : api::kApiPort},
           {"protocol", "TCP"}}};
}

/// Adds a port for each of spec.configuration.extraListeners that other pods can reach.
kube::json::array with_extra_ports(kube::json::array ports, const api::Cluster& cluster) {
  for (const api::ExtraListener& listener : api::extra_listeners(cluster)) {
    if (!listener.loopback) {
      // By name, so that a pod that has not been restarted with it yet is no endpoint.
      ports.push_back(Object{{"name", listener.name},
                             {"port", listener.port},
                             {"targetPort", listener.name},
                             {"protocol", "TCP"}});
    }
  }
  return ports;
}

/// Whichever set it is of: there is one leader, and only a server that votes becomes it.
Object leader_selector(const Inputs& inputs) {
  Object leader = selector(inputs);
  leader[api::kActiveLabel] = "true";
  return leader;
}

/// The servers that clients reach. Of those that share no ACME certificate only the leader: the
/// directory asks for the proof at the same address, and whoever wants the certificate has to
/// answer.
Object client_selector(const Inputs& inputs) {
  Object servers = selector(inputs);
  // Where two StatefulSets run, the servers of one of them.
  if (!inputs.traffic.first.empty()) {
    servers[inputs.traffic.first] = inputs.traffic.second;
  }
  // That leaves the read replicas out, which give old values.
  if (api::forwards_reads(inputs.cluster) && inputs.pods_forward_reads) {
    servers[api::kForwardsReadsLabel] = "true";
  }
  if (clients_use_acme(inputs) && api::acme(inputs.cluster)->cache_claim.empty() &&
      inputs.cluster.replicas() + api::read_replicas(inputs.cluster) > 1) {
    servers[api::kActiveLabel] = "true";
  }
  return servers;
}

/// No pod has this label, so nobody reaches the empty server of a cluster whose data is still to
/// come.
Object unless_empty(Object pods, const api::Cluster& cluster) {
  if (api::awaits_snapshot(cluster)) {
    pods["openbao.org/awaits-snapshot"] = "never";
  }
  return pods;
}

/// `wanted`: the block of spec that describes it.
Object service_as_asked(const api::Cluster& cluster,
                        const std::string& name,
                        const Object& wanted,
                        Object pods,
                        kube::json::array ports) {
  Object object = new_object(kube::kServices, cluster, name);
  const auto& annotations = object_at(wanted, schema::kService.annotations);
  if (!annotations.empty()) {
    kube::make_at(object, {"metadata"})["annotations"] = annotations;
  }
  const auto type = text_at(wanted, schema::kService.type);
  object["spec"] = {{"type", type.empty() ? "ClusterIP" : type},
                    {"selector", unless_empty(std::move(pods), cluster)},
                    {"ports", std::move(ports)}};
  for (const auto field :
       {name_of(schema::kService.ipFamilyPolicy), name_of(schema::kService.ipFamilies)}) {
    if (const auto* value = wanted.if_contains(field)) {
      object["spec"].get_object()[field] = *value;
    }
  }
  return object;
}

}  // namespace

Object headless_service(const Inputs& inputs) {
  Object object =
      new_object(kube::kServices, inputs.cluster, api::headless_service_name(inputs.cluster));
  // Servers must find each other before they are ready: they become ready by joining.
  object["spec"] = {{"clusterIP", "None"},
                    {"publishNotReadyAddresses", true},
                    {"selector", selector(inputs)},
                    {"ports", api_port()}};
  return object;
}

Object public_service(const Inputs& inputs) {
  const api::Cluster& cluster = inputs.cluster;
  const Object& wanted = object_at(cluster.spec, schema::kSpec.service);
  kube::json::array ports = client_port(inputs, "api", api::service_port(cluster));
  if (inputs.pods_serve_acme && api::has_public_listener(cluster)) {
    ports.front().as_object()["targetPort"] = api::kAcmePort;
  }
  if (const auto number = number_at(wanted, schema::kService.nodePort); number > 0) {
    ports.front().as_object()["nodePort"] = number;
  }
  // An extra listener may speak plain HTTP, so it never gets a port outside of Kubernetes.
  if (const auto type = text_at(wanted, schema::kService.type);
      type.empty() || type == "ClusterIP") {
    ports = with_extra_ports(std::move(ports), cluster);
  }
  Object object = service_as_asked(
      cluster,
      api::public_service_name(cluster),
      wanted,
      api::service_targets_leader(cluster) ? leader_selector(inputs) : client_selector(inputs),
      std::move(ports));
  add_labels(object, object_at(wanted, schema::kService.labels));
  const Object given = as_stored(wanted);
  for (const auto* field : schema::Fields{&schema::kService.loadBalancerIP,
                                          &schema::kService.loadBalancerClass,
                                          &schema::kService.loadBalancerSourceRanges,
                                          &schema::kService.externalTrafficPolicy}) {
    if (const auto& value = at(given, *field); !value.is_null()) {
      kube::make_at(object, {"spec"})[name_of(*field)] = value;
    }
  }
  return object;
}

Object service_of_read_replicas(const Inputs& inputs, bool by_voters) {
  const api::Cluster& cluster = inputs.cluster;
  // Without a shared cache only the leader has the certificate of an ACME directory.
  const bool lacks_acme = api::acme(cluster) && api::acme(cluster)->cache_claim.empty();
  return service_as_asked(cluster,
                          api::read_service_name(cluster),
                          object_at(cluster.spec, schema::kSpec.readReplicas.service),
                          by_voters
                              ? client_selector(inputs)
                              : api::with_generation(api::read_labels(cluster.key.name), cluster),
                          lacks_acme ? api_port() : client_port(inputs, "api", api::kApiPort));
}

Object acme_service(const Inputs& inputs) {
  Object object =
      new_object(kube::kServices, inputs.cluster, api::acme_service_name(inputs.cluster));
  object["spec"] = {{"type", "ClusterIP"},
                    {"selector", client_selector(inputs)},
                    {"ports", client_port(inputs, "https", kHttps)}};
  return object;
}

/// The label alone decides. After an outage of its own, Kubernetes calls the pods of living nodes
/// not Ready, and can then be unable to change the endpoints for a minute.
Object active_service(const Inputs& inputs) {
  Object object =
      new_object(kube::kServices, inputs.cluster, api::active_service_name(inputs.cluster));
  object["spec"] = {
      {"type", "ClusterIP"},
      {"selector", unless_empty(leader_selector(inputs), inputs.cluster)},
      {"ports", with_extra_ports(client_port(inputs, "api", api::kApiPort), inputs.cluster)}};
  if (inputs.pods_label_themselves) {
    object["spec"].get_object()["publishNotReadyAddresses"] = true;
  }
  return object;
}

}  // namespace baokeeper::resources
