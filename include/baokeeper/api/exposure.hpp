// How clients reach the servers, and whom the servers reach: further listeners, the public
// certificate, the Service for clients and the mode of the network policy. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>
#include <vector>

namespace baokeeper::api {

/// spec.network.policy. A disposable copy always has Enabled.
enum class PolicyMode { Enabled, IngressOnly, Disabled };
PolicyMode policy_mode(const Cluster& cluster);

/// Whether a restore made this cluster beside the original, to be thrown away.
bool is_disposable_copy(const Cluster& cluster);

struct ExtraListener {
  std::string name;
  int port = 0;
  bool tls = true;
  bool loopback = false;
  bool allows_generate_root = false;
  kube::json::array from;  // peers of a NetworkPolicy
};
std::vector<ExtraListener> extra_listeners(const Cluster& cluster);

/// spec.tls.publicSecretName; "" without one.
std::string public_secret_name(const Cluster& cluster);
/// Whether the servers show a public CA's certificate on kAcmePort, from ACME or from that Secret.
bool has_public_listener(const Cluster& cluster);

/// The port of Service <c>-public, and whether it selects the leader alone.
int service_port(const Cluster& cluster);
bool service_targets_leader(const Cluster& cluster);

/// Where pods reach the servers and get a certificate of the cluster's own CA.
std::string client_address(const Cluster& cluster);

/// A server elsewhere that a mount connects to. It never holds credentials.
struct Destination {
  std::string mount;  // as messages name it
  std::string host;
  int port = 0;
  bool https = false;       // it goes through spec.network.httpsProxy
  bool kubernetes = false;  // an API server, maybe that of this Kubernetes

  bool operator==(const Destination&) const = default;
};

}  // namespace baokeeper::api
