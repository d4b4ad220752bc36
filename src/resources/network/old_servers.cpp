#include "baokeeper/resources/old_servers.hpp"

#include "../server/log_directories.hpp"
#include "address_range.hpp"
#include "service_host.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/hcl.hpp"

#include <fmt/format.h>

#include <set>

namespace baokeeper::resources {
namespace {

using kube::Object;
using kube::json::array;

std::vector<api::ServerAddress> old_addresses(const api::Cluster& cluster) {
  std::vector<api::ServerAddress> found;
  if (!api::reaches_old_servers(cluster)) {
    return found;
  }
  std::vector<std::string> texts;
  if (auto from = api::move_from(cluster)) {
    texts = std::move(from->addresses);
  } else if (const auto move = api::move_in_status(cluster)) {
    // spec.moveFrom was removed too early. Closing the network now could cost the quorum.
    for (const api::OldServer& server : move->old_servers) {
      texts.push_back(server.address);
    }
  }
  for (const std::string& text : texts) {
    if (auto address = api::parse_server_address(text)) {
      found.push_back(std::move(*address));
    }
  }
  return found;
}

/// Who the old servers are to a policy, which knows namespaces and addresses: a name outside of
/// this Kubernetes cluster may be any address.
array old_peers(const std::vector<api::ServerAddress>& addresses) {
  std::set<std::string> namespaces, ranges;
  for (const auto& address : addresses) {
    const std::string range = address_range(address.host);
    const std::string ns(namespace_in(address.host));
    if (!range.empty()) {
      ranges.insert(range);
    } else if (!ns.empty()) {
      namespaces.insert(ns);
    } else {
      ranges.insert({"0.0.0.0/0", "::/0"});
    }
  }
  array peers;
  for (const auto& ns : namespaces) {
    peers.push_back(
        Object{{"namespaceSelector", {{"matchLabels", {{"kubernetes.io/metadata.name", ns}}}}}});
  }
  for (const auto& range : ranges) {
    peers.push_back(Object{{"ipBlock", {{"cidr", range}}}});
  }
  return peers;
}

array tcp_ports(std::set<int> numbers) {
  array list;
  for (const int port : numbers) {
    list.push_back(Object{{"port", port}, {"protocol", "TCP"}});
  }
  return list;
}

/// `direction`: "to" or "from".
array peer_site_rules(const api::Cluster& cluster, std::string_view direction) {
  const auto peer = api::peer_site(cluster);
  if (!peer) {
    return {};
  }
  array peers;
  for (const std::string& range : peer->cidrs) {
    peers.push_back(Object{{"ipBlock", {{"cidr", address_range(range)}}}});
  }
  if (peers.empty()) {
    peers = old_peers({{.host = peer->domain()}});
  }
  array ports = tcp_ports({api::kApiPort, api::kClusterPort});
  // In a switch-over both sites vote, so a leader that hangs has to ask the other one, too.
  ports.push_back(Object{{"port", api::kClusterPort}, {"protocol", "UDP"}});
  return {Object{{direction, std::move(peers)}, {"ports", std::move(ports)}}};
}

}  // namespace

std::string join_blocks(const api::PeerSite& peer, std::string_view ca_pem) {
  HclWriter hcl(Placeholders::Literal);
  hcl.begin("retry_join");
  hcl.attribute(
      "leader_api_addr",
      fmt::format("{}://{}:{}", ca_pem.empty() ? "http" : "https", peer.domain(), api::kApiPort));
  if (!ca_pem.empty()) {
    hcl.attribute("leader_tls_servername", peer.server_name());
    hcl.attribute("leader_ca_cert", ca_pem);
  }
  hcl.end();
  return hcl.text();
}

std::string join_blocks(const api::MoveFrom& from,
                        std::string_view ca_pem,
                        std::string_view server_name) {
  HclWriter hcl(Placeholders::Literal);
  for (const std::string& address : from.addresses) {
    hcl.begin("retry_join");
    hcl.attribute("leader_api_addr", address);
    if (!server_name.empty() && address.starts_with("https://")) {
      hcl.attribute("leader_tls_servername", server_name);
    }
    if (!ca_pem.empty()) {
      hcl.attribute("leader_ca_cert", ca_pem);
    }
    hcl.end();
  }
  return hcl.text();
}

Object old_servers_dns(const api::Cluster& cluster, std::string_view usual) {
  std::set<std::string> domains;
  for (const auto& address : old_addresses(cluster)) {
    const std::string ns(namespace_in(address.host));
    if (ns.empty() || ns == cluster.key.namespace_) {
      continue;
    }
    const auto end = address.host.find(".svc") + std::string_view(".svc").size();
    const std::string rest = address.host.substr(end);
    domains.insert(
        fmt::format("{}.svc.{}", ns, rest.size() > 1 ? rest.substr(1) : std::string(usual)));
  }
  array searches;
  for (const auto& domain : domains) {
    searches.emplace_back(domain);
  }
  return searches.empty() ? Object{} : Object{{"searches", std::move(searches)}};
}

array old_servers_egress(const api::Cluster& cluster) {
  const auto addresses = old_addresses(cluster);
  if (addresses.empty()) {
    return peer_site_rules(cluster, "to");
  }
  std::set<int> numbers{api::kApiPort, api::kClusterPort};
  for (const auto& address : addresses) {
    numbers.insert({address.port, address.port + 1});  // OpenBao's own rule for the second
  }
  return {Object{{"to", old_peers(addresses)}, {"ports", tcp_ports(std::move(numbers))}}};
}

array old_servers_ingress(const api::Cluster& cluster) {
  const auto addresses = old_addresses(cluster);
  if (addresses.empty()) {
    return peer_site_rules(cluster, "from");
  }
  return {Object{{"from", old_peers(addresses)},
                 {"ports", tcp_ports({api::kApiPort, api::kClusterPort})}}};
}

std::vector<std::string> writable_log_directories(const api::Cluster& cluster) {
  std::vector<std::string> found = log_directories(cluster);
  if (const auto audit = api::audit_storage(cluster)) {
    found.push_back(audit->directory);
  }
  return found;
}

}  // namespace baokeeper::resources
