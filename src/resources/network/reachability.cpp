#include "baokeeper/resources/reachability.hpp"

#include "address_range.hpp"
#include "service_host.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/store_target.hpp"
#include "baokeeper/resources/isolation.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

namespace baokeeper::resources {
namespace {

using kube::json::array;
using kube::json::value;

const Object& as_rule(const value& entry) {
  static const Object kNothing;
  return entry.is_object() ? entry.get_object() : kNothing;
}

/// A port that is given by name may be any.
bool allows_port(const Object& rule, int port) {
  const auto covers = [port](const value& entry) {
    const Object& given = as_rule(entry);
    const auto protocol = kube::text_at(given, {"protocol"});
    const auto first = kube::number_at(given, {"port"});
    return (protocol.empty() || protocol == "TCP") &&
           (first == 0 || (port >= first && port <= kube::number_at(given, {"endPort"}, first)));
  };
  const array& ports = kube::array_at(rule, {"ports"});
  return ports.empty() || std::ranges::any_of(ports, covers);
}

bool is_address_peer(const value& peer) { return as_rule(peer).contains("ipBlock"); }

bool lies_in(std::string_view address, std::string_view range) {
  const std::string normal = address_range(range);
  return !normal.empty() &&
         address_range(std::string(address) + normal.substr(normal.find('/'))) == normal;
}

bool block_holds(const Object& block, std::string_view address) {
  const auto excepts = [address](const value& range) {
    return range.is_string() && lies_in(address, range.get_string());
  };
  return lies_in(address, kube::text_at(block, {"cidr"})) &&
         std::ranges::none_of(kube::array_at(block, {"except"}), excepts);
}

/// The namespace of a name that can only be a Service's; "" for every other host.
std::string_view service_namespace(const api::Cluster& cluster, std::string_view host) {
  const bool bare = host.find_first_of(".:") == std::string_view::npos;
  return bare ? std::string_view(cluster.key.namespace_) : namespace_in(host);
}

/// Whether a peer that is given by selectors can be pods of `ns`.
bool may_select(const api::Cluster& cluster, const Object& peer, std::string_view ns) {
  if (!peer.contains("namespaceSelector")) {
    return ns == cluster.key.namespace_;
  }
  const auto named =
      kube::text_at(peer, {"namespaceSelector", "matchLabels", "kubernetes.io/metadata.name"});
  return named.empty() || named == ns;
}

bool is_private(std::string_view address) {
  constexpr std::string_view kRanges[] = {
      "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7"};
  return std::ranges::any_of(kRanges, [address](auto range) { return lies_in(address, range); });
}

bool rule_reaches(const api::Cluster& cluster, const Object& rule, const api::Destination& to) {
  const bool is_address = !address_range(to.host).empty();
  const std::string_view ns = is_address ? "" : service_namespace(cluster, to.host);
  const bool port_fits = allows_port(rule, to.port);
  const auto reaches = [&](const value& entry) {
    const Object& peer = as_rule(entry);
    if (is_address_peer(entry)) {
      const Object& block = kube::object_at(peer, {"ipBlock"});
      // A name outside may have any address, and a range may be that of the pods.
      const bool may_hold = ns.empty() || !kube::text_at(block, {"cidr"}).ends_with("/32");
      return port_fits && (is_address ? block_holds(block, to.host) : may_hold);
    }
    if (is_address) {
      return port_fits && is_private(to.host);
    }
    // A Service may lead to another port than its own, and "db.team" may be a Service.
    const bool two_labels = std::ranges::count(to.host, '.') == 1 && port_fits;
    return ns.empty()
               ? two_labels && may_select(cluster, peer, to.host.substr(to.host.find('.') + 1))
               : may_select(cluster, peer, ns);
  };
  const array& peers = kube::array_at(rule, {"to"});
  return peers.empty() ? port_fits : std::ranges::any_of(peers, reaches);
}

bool goes_through_proxy(const api::Cluster& cluster, const api::Destination& to) {
  const auto is_direct = [&to](const value& entry) {
    const std::string_view name = entry.is_string() ? std::string_view(entry.get_string()) : "";
    return !name.empty() && to.host.ends_with(name.substr(name.starts_with('*') ? 1 : 0));
  };
  return to.https && !text_at(cluster.spec, schema::kSpec.network.httpsProxy).empty() &&
         address_range(to.host).empty() && namespace_in(to.host).empty() &&
         std::ranges::none_of(array_at(cluster.spec, schema::kSpec.network.noProxy), is_direct);
}

bool is_own_api_server(const api::Cluster& cluster,
                       const api::Destination& to,
                       const ApiServer* known) {
  if (to.host == "kubernetes" || to.host.starts_with("kubernetes.default")) {
    return true;
  }
  if (known == nullptr) {
    return to.kubernetes && !address_range(to.host).empty();
  }
  const auto& network = object_at(cluster.spec, schema::kSpec.network);
  return lies_in(to.host, known->cidr) ||
         lies_in(to.host, text_at(network, schema::kNetwork.apiServerCIDR)) ||
         std::ranges::count(known->endpoints, to.host, &ApiEndpoint::address) > 0 ||
         std::ranges::count(array_at(network, schema::kNetwork.apiServerEndpointIPs),
                            value(to.host)) > 0;
}

std::string rule_text(const api::Cluster& cluster, std::string_view host, int port) {
  const std::string range = host.empty() ? "" : address_range(host);
  const std::string_view ns =
      host.empty() || !range.empty() ? "" : service_namespace(cluster, host);
  const std::string peer =
      ns.empty()
          ? fmt::format("ipBlock: {{cidr: \"{}\"}}", range.empty() ? "0.0.0.0/0" : range)
          : fmt::format("namespaceSelector: {{matchLabels: {{kubernetes.io/metadata.name: {}}}}}",
                        ns);
  return fmt::format("{{to: [{{{}}}], ports: [{{protocol: TCP, port: {}}}]}}", peer, port);
}

/// Whether something of spec.network lets addresses outside of Kubernetes reach `port`.
bool admits_outside(const api::Cluster& cluster, int port) {
  const array& trusted = array_at(cluster.spec, schema::kSpec.network.trustedIngressPeers);
  const auto admits = [port](const value& entry) {
    const array& peers = kube::array_at(as_rule(entry), {"from"});
    return allows_port(as_rule(entry), port) &&
           (peers.empty() || std::ranges::any_of(peers, is_address_peer));
  };
  const bool open_to_all =
      trusted.empty() &&
      (api::acme(cluster) || flag_at(cluster.spec, schema::kSpec.ingress.enabled));
  return open_to_all || std::ranges::any_of(trusted, is_address_peer) ||
         std::ranges::any_of(array_at(cluster.spec, schema::kSpec.network.ingressRules), admits);
}

bool leads_outside(std::string_view type) { return type == "LoadBalancer" || type == "NodePort"; }

}  // namespace

std::string why_clients_are_shut_out(const api::Cluster& cluster) {
  const auto& service = schema::kSpec.service;
  const auto type = text_at(cluster.spec, service.type);
  const auto read_type = api::read_service_wanted(cluster)
                             ? text_at(cluster.spec, schema::kSpec.readReplicas.service.type)
                             : "";
  if ((!leads_outside(type) && !leads_outside(read_type)) ||
      api::policy_mode(cluster) == api::PolicyMode::Disabled ||
      admits_outside(cluster, api::has_public_listener(cluster) ? api::kAcmePort : api::kApiPort)) {
    return {};
  }
  if (!array_at(cluster.spec, service.loadBalancerSourceRanges).empty()) {
    if (text_at(cluster.spec, service.externalTrafficPolicy) == "Local") {
      return {};
    }
    return "The network policy blocks the load balancer's clients, which arrive with a node's "
           "address. Set spec.service.externalTrafficPolicy: Local, or add the nodes to "
           "spec.network.trustedIngressPeers.";
  }
  return fmt::format(
      "{} is {}, and the network policy admits nobody from outside. Add the clients{} to "
      "spec.network.trustedIngressPeers: [{{ipBlock: {{cidr: RANGE}}}}].",
      leads_outside(type) ? "spec.service.type" : "spec.readReplicas.service.type",
      leads_outside(type) ? type : read_type,
      text_at(cluster.spec, service.externalTrafficPolicy) == "Local" ? "" : " and the nodes");
}

bool admits_clients(const api::Cluster& cluster) {
  const auto is_open = [](const api::ExtraListener& listener) { return !listener.from.empty(); };
  return api::policy_mode(cluster) == api::PolicyMode::Disabled ||
         !array_at(cluster.spec, schema::kSpec.network.trustedIngressPeers).empty() ||
         !array_at(cluster.spec, schema::kSpec.network.ingressRules).empty() ||
         !array_at(cluster.spec, schema::kSpec.service.loadBalancerSourceRanges).empty() ||
         flag_at(cluster.spec, schema::kSpec.gateway.enabled) ||
         admits_outside(cluster, api::kApiPort) ||
         std::ranges::any_of(api::extra_listeners(cluster), is_open);
}

std::string why_mounts_are_cut_off(const api::Cluster& cluster,
                                   std::span<const api::Destination> destinations,
                                   const ApiServer* api_server,
                                   std::size_t most_named) {
  if (destinations.empty() || api::policy_mode(cluster) != api::PolicyMode::Enabled ||
      api::is_kept_copy(cluster)) {
    return {};
  }
  const array& given = array_at(cluster.spec, schema::kSpec.network.egressRules);
  array rules = outside_egress(cluster);
  rules.insert(rules.end(), given.begin(), given.end());
  std::size_t more = 0;
  std::vector<std::string> cut_off;
  std::set<std::string> to_add;
  for (const api::Destination& to : destinations) {
    const auto reaches = [&](const value& rule) {
      return rule_reaches(cluster, as_rule(rule), to);
    };
    const bool is_local = to.host == "localhost" || lies_in(to.host, "127.0.0.0/8");
    if (!is_local && !is_own_api_server(cluster, to, api_server) &&
        !goes_through_proxy(cluster, to) && std::ranges::none_of(rules, reaches)) {
      if (cut_off.size() == most_named) {
        ++more;
        continue;
      }
      cut_off.push_back(fmt::format("{} port {} for {}", to.host, to.port, to.mount));
      to_add.insert(rule_text(cluster, to.host, to.port));
    }
  }
  if (cut_off.empty()) {
    return {};
  }
  // The Jobs of a Development cluster reach every object store only while there is no rule.
  const auto& backup = at(cluster.spec, schema::kSpec.backup);
  const bool store_needs_rule = given.empty() && backup.is_object();
  if (store_needs_rule) {
    const auto proxy = text_at(cluster.spec, schema::kSpec.backup.target.httpsProxy);
    const auto endpoint = text_at(cluster.spec, schema::kSpec.backup.target.endpoint);
    to_add.insert(rule_text(cluster, {}, api::store_port(proxy.empty() ? endpoint : proxy)));
  }
  return fmt::format("The network policy blocks {}{}. Add to spec.network.egressRules{}: [{}].",
                     fmt::join(cut_off, ", "),
                     more == 0 ? "" : fmt::format(" and {} more", more),
                     store_needs_rule ? ", also for the object store" : "",
                     fmt::join(to_add, ", "));
}

}  // namespace baokeeper::resources
