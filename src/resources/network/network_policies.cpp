// Who may talk to whom. Everything that is not listed is refused, in both directions; spec.network
// adds rules, except for the servers of a copy, and only spec.network.policy takes any away.

#include "../builders.hpp"
#include "../metadata.hpp"
#include "../server/server_proxy.hpp"
#include "address_range.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/api/store_target.hpp"
#include "baokeeper/resources/identity_egress.hpp"
#include "baokeeper/resources/isolation.hpp"
#include "baokeeper/resources/management.hpp"
#include "baokeeper/resources/old_servers.hpp"

#include <set>

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr int kDnsPort = 53;
constexpr std::string_view kUsualDns = "kube-system";
constexpr std::string_view kOpenShiftDns = "openshift-dns";
constexpr int kOpenShiftDnsPort = 5353;  // of the pods there, behind port 53 of their Service
constexpr int kServicePort = 443;        // of the Kubernetes API's Service
constexpr int kApiServerPort = 6443;     // where spec names an address alone

Object tcp(int port) { return {{"port", port}, {"protocol", "TCP"}}; }

/// Over UDP a leader that does not serve asks the others whether they do.
array ports_between_servers() {
  return {tcp(api::kApiPort),
          tcp(api::kClusterPort),
          Object{{"port", api::kClusterPort}, {"protocol", "UDP"}}};
}

Object block(const std::string& range) { return {{"ipBlock", {{"cidr", range}}}}; }

Object requirement(std::string_view key, std::string_view relation, array values) {
  return {{"key", key}, {"operator", relation}, {"values", std::move(values)}};
}

Object labelled(Object labels) { return {{"matchLabels", std::move(labels)}}; }

Object in_namespace(std::string_view name) {
  return labelled({{"kubernetes.io/metadata.name", name}});
}

Object cluster_pods(const api::Cluster& cluster) {
  return {{"podSelector", labelled(api::base_labels(cluster.key.name))}};
}

/// The cluster's Jobs, by what they do.
Object job_pods(const api::Cluster& cluster, array components) {
  return {
      {"matchLabels", {{api::kClusterLabel, cluster.key.name}}},
      {"matchExpressions", array{requirement(api::kComponentLabel, "In", std::move(components))}}};
}

Object operator_pods(const Inputs& inputs) {
  return {
      {"namespaceSelector", in_namespace(inputs.operator_namespace)},
      {"podSelector",
       {{"matchLabels", {{api::kNameLabel, "openbao-operator"}}},
        {"matchExpressions",
         array{requirement("app.kubernetes.io/component", "In", {"controller", "provisioner"})}}}}};
}

void append(array& rules, const array& more) {
  for (const auto& rule : more) {
    rules.push_back(rule);
  }
}

/// DNS and the Kubernetes API: what every pod needs.
array common_egress(const Inputs& inputs) {
  const auto& network = object_at(inputs.cluster.spec, schema::kSpec.network);
  std::string_view dns = text_at(network, schema::kNetwork.dnsNamespace);
  if (dns.empty() || dns == kUsualDns) {  // the schema's default, on OpenShift, too
    dns = inputs.platform == Platform::OpenShift ? kOpenShiftDns : kUsualDns;
  }
  array resolvers{Object{{"namespaceSelector", in_namespace(dns)}}};
  for (const auto& address : array_at(network, schema::kNetwork.dnsEndpointIPs)) {
    if (address.is_string()) {
      resolvers.push_back(block(address_range(address.get_string())));
    }
  }
  array ports{Object{{"port", kDnsPort}, {"protocol", "UDP"}}, tcp(kDnsPort)};
  if (dns == kOpenShiftDns) {
    ports.push_back(Object{{"port", kOpenShiftDnsPort}, {"protocol", "UDP"}});
    ports.push_back(tcp(kOpenShiftDnsPort));
  }
  array rules{Object{{"to", std::move(resolvers)}, {"ports", std::move(ports)}}};
  const auto wanted = text_at(network, schema::kNetwork.apiServerCIDR);
  const auto range = address_range(wanted.empty() ? inputs.api_server.cidr : wanted);
  if (!range.empty()) {
    rules.push_back(Object{{"to", array{block(range)}}, {"ports", array{tcp(kServicePort)}}});
  }
  // Most policies are applied after the Service's address was replaced by one of these.
  std::set<std::pair<std::string, int>> endpoints;
  for (const auto& endpoint : inputs.api_server.endpoints) {
    endpoints.emplace(address_range(endpoint.address), endpoint.port);
  }
  for (const auto& address : array_at(network, schema::kNetwork.apiServerEndpointIPs)) {
    if (address.is_string()) {
      endpoints.emplace(address_range(address.get_string()), kApiServerPort);
    }
  }
  for (const auto& [endpoint, port] : endpoints) {
    if (!endpoint.empty()) {
      rules.push_back(Object{{"to", array{block(endpoint)}}, {"ports", array{tcp(port)}}});
    }
  }
  return rules;
}

/// Where the cluster's Jobs store and find snapshots.
array store_ports(const api::Cluster& cluster) {
  std::set<int> ports{kServicePort};
  const auto& backup = object_at(cluster.spec, schema::kSpec.backup);
  ports.insert(api::store_port(text_at(backup, schema::kBackup.target.endpoint)));
  ports.insert(api::store_port(text_at(backup, schema::kBackup.target.httpsProxy)));
  const auto& former = schema::kSpec.restoreFrom.target;
  ports.insert(api::store_port(text_at(cluster.spec, former.endpoint)));
  ports.insert(api::store_port(text_at(cluster.spec, former.httpsProxy)));
  // Of a cluster that a restore made: the store is the restore's.
  const std::string port_of_restore(cluster.annotation(api::kStorePortAnnotation));
  ports.insert(api::store_port(":" + port_of_restore));
  array all;
  for (const int port : ports) {
    all.push_back(tcp(port));
  }
  return all;
}

array ports_for_clients(const api::Cluster& cluster) {
  array ports{tcp(api::kApiPort)};
  if (api::has_public_listener(cluster)) {
    ports.push_back(tcp(api::kAcmePort));
  }
  return ports;
}

Object server_pods(const api::Cluster& cluster) {
  return {{"matchLabels", api::base_labels(cluster.key.name)},
          {"matchExpressions",
           array{requirement(
               api::kComponentLabel, "NotIn", {"backup", "restore", "upgrade-snapshot"})}}};
}

array server_ingress(const Inputs& inputs) {
  const auto& cluster = inputs.cluster;
  const auto& network = object_at(cluster.spec, schema::kSpec.network);
  const array peer_ports = ports_between_servers();
  const array client_ports = ports_for_clients(cluster);
  array rules{Object{{"from", array{cluster_pods(cluster)}}, {"ports", peer_ports}}};
  const auto& trusted = array_at(network, schema::kNetwork.trustedIngressPeers);
  if (!trusted.empty()) {
    array ports = client_ports;
    if (const auto metrics = cluster.metrics_only_port()) {
      ports.push_back(tcp(*metrics));
    }
    rules.push_back(Object{{"from", trusted}, {"ports", std::move(ports)}});
  }
  rules.push_back(Object{{"from", array{operator_pods(inputs)}}, {"ports", client_ports}});
  rules.push_back(
      Object{{"from", array{Object{{"podSelector", job_pods(cluster, {"backup", "restore"})}}}},
             {"ports", client_ports}});
  if (flag_at(cluster.spec, schema::kSpec.ingress.enabled, false) && trusted.empty()) {
    rules.push_back(Object{{"ports", client_ports}});  // nobody says where its controller runs
  }
  if (api::acme(cluster) && trusted.empty()) {
    rules.push_back(
        Object{{"ports", array{tcp(api::kAcmePort)}}});  // directories ask from anywhere
  }
  if (flag_at(cluster.spec, schema::kSpec.gateway.enabled, false)) {
    const auto other = text_at(cluster.spec, schema::kSpec.gateway.gatewayRef.namespace_);
    const auto ns = other.empty() ? std::string_view(cluster.key.namespace_) : other;
    rules.push_back(Object{{"from", array{Object{{"namespaceSelector", in_namespace(ns)}}}},
                           {"ports", client_ports}});
  }
  array balanced;
  for (const auto& range : array_at(cluster.spec, schema::kSpec.service.loadBalancerSourceRanges)) {
    balanced.push_back(block(address_range(range.as_string())));
  }
  if (!balanced.empty()) {
    rules.push_back(Object{{"from", std::move(balanced)}, {"ports", client_ports}});
  }
  for (const api::ExtraListener& listener : api::extra_listeners(cluster)) {
    if (!listener.from.empty()) {
      rules.push_back(Object{{"from", listener.from}, {"ports", array{tcp(listener.port)}}});
    }
  }
  append(rules, api::field_of_original(cluster).empty() ? old_servers_ingress(cluster) : array());
  append(rules, array_at(network, schema::kNetwork.ingressRules));
  return rules;
}

/// Without the type Egress the policy says nothing about it, so that others can.
Object in_mode(Object policy, const api::Cluster& cluster) {
  if (api::policy_mode(cluster) == api::PolicyMode::IngressOnly) {
    Object& spec = kube::make_at(policy, {"spec"});
    spec["policyTypes"] = array{"Ingress"};
    spec.erase("egress");
  }
  return policy;
}

/// workload/return/copy_policy.hpp deletes such a policy, and reads its annotations.
void mark_policy_of_copy(Object& policy, const api::Cluster& cluster) {
  kube::make_at(policy, {"metadata"}).erase("ownerReferences");
  Object& annotations = kube::make_at(policy, {"metadata", "annotations"});
  annotations[api::kOwnerUidAnnotation] = cluster.uid;
  for (const std::string_view name : api::kCopyAnnotations) {
    if (api::is_kept_copy(cluster) && !cluster.annotation(name).empty()) {
      annotations[name] = cluster.annotation(name);
    }
  }
}

}  // namespace

Object dns_egress(const Inputs& inputs) { return common_egress(inputs).front().as_object(); }

Object network_policy(const Inputs& inputs) {
  const auto& cluster = inputs.cluster;
  Object object = new_object(kube::kNetworkPolicies, cluster, api::network_policy_name(cluster));
  array egress = common_egress(inputs);
  egress.push_back(
      Object{{"to", array{cluster_pods(cluster)}}, {"ports", ports_between_servers()}});
  append(egress, outside_egress(cluster));
  const bool is_copy = api::is_kept_copy(cluster);
  append(egress, is_copy ? array() : proxy_egress(cluster));
  append(egress, api::field_of_original(cluster).empty() ? old_servers_egress(cluster) : array());
  append(egress,
         is_copy ? kms_egress(cluster) : array_at(cluster.spec, schema::kSpec.network.egressRules));
  if (api::is_any_copy(cluster)) {
    mark_policy_of_copy(object, cluster);
  }
  object["spec"] = {{"podSelector", server_pods(cluster)},
                    {"policyTypes", array{"Ingress", "Egress"}},
                    {"ingress", server_ingress(inputs)},
                    {"egress", std::move(egress)}};
  return in_mode(std::move(object), cluster);
}

std::string access_policy_name(const ClusterKey& cluster) { return cluster.name + "-access"; }

Desired access_network_policy(const api::Cluster& cluster,
                              const std::set<std::string>& namespaces) {
  Object object = new_object(kube::kNetworkPolicies, cluster, access_policy_name(cluster.key));
  array names(namespaces.begin(), namespaces.end());
  const Object selector{
      {"matchExpressions",
       array{requirement("kubernetes.io/metadata.name", "In", std::move(names))}}};
  const Object rule{{"from", array{Object{{"namespaceSelector", selector}}}},
                    {"ports", ports_for_clients(cluster)}};
  object["spec"] = {{"podSelector", server_pods(cluster)},
                    {"policyTypes", array{"Ingress"}},
                    {"ingress", array{rule}}};
  return sealed(kube::kNetworkPolicies, std::move(object));
}

Object jobs_network_policy(const Inputs& inputs) {
  const auto& cluster = inputs.cluster;
  Object object =
      new_object(kube::kNetworkPolicies, cluster, api::jobs_network_policy_name(cluster));
  array egress = common_egress(inputs);
  egress.push_back(
      Object{{"to", array{cluster_pods(cluster)}}, {"ports", array{tcp(api::kApiPort)}}});
  const auto& wanted = array_at(cluster.spec, schema::kSpec.network.egressRules);
  if (wanted.empty() && cluster.profile() == api::Profile::Development) {
    // Object stores are somewhere on the Internet; a development cluster need not say where.
    egress.push_back(
        Object{{"to", array{block("0.0.0.0/0"), block("::/0")}}, {"ports", store_ports(cluster)}});
  }
  if (const auto backup = api::backup_spec(cluster)) {
    append(egress, identity_egress(backup->target));
  }
  append(egress, wanted);
  object["spec"] = {{"podSelector", job_pods(cluster, {"backup", "restore", "upgrade-snapshot"})},
                    {"policyTypes", array{"Ingress", "Egress"}},
                    {"ingress", array{}},
                    {"egress", std::move(egress)}};
  return in_mode(std::move(object), cluster);
}

}  // namespace baokeeper::resources
