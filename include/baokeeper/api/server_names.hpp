// The names that a server certificate must carry. Pod addresses never do: a pod is reached by name,
// or by tls_server_name().
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>
#include <vector>

namespace baokeeper::api {

struct ServerNames {
  std::vector<std::string> dns;           // sorted, without doubles
  std::vector<std::string> ip_addresses;  // sorted, without doubles

  bool operator==(const ServerNames&) const = default;
};

/// What the names of Services end with, unless the Kubernetes cluster was set up with another one.
inline constexpr std::string_view kUsualDomain = "cluster.local";

/// The cluster's domain from a pod's /etc/resolv.conf, which lists svc.DOMAIN; the usual one where
/// it lists none.
std::string cluster_domain_in(std::string_view resolv_conf);

/// Subject alternative names for the cluster's servers. No namespace-wide wildcard: it would let a
/// server pass for any Service beside it.
ServerNames server_names(const Cluster& cluster, std::string_view domain = kUsualDomain);

/// Whether a DNS name in a certificate is that of a server that a blue-green upgrade retired.
bool is_retired_server_name(const Cluster& cluster, const std::string& name);

}  // namespace baokeeper::api
