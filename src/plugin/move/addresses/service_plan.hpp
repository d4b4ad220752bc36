// What becomes of each Service of the old servers. Pure.
#pragma once

#include "../move.hpp"

#include "baokeeper/api/cluster.hpp"

#include <optional>

namespace baokeeper::plugin::moving {

/// As addresses.hpp describes the record.
struct ServicePlan {
  json::array services;
  json::array others;
  std::vector<std::string> changes;
  bool refuses = false;
  std::vector<std::string> notes;  // differences that few clients notice
};

/// The cluster of the manifest, without a status.
api::Cluster planned_cluster(const Move& move);
/// The port of the new pods at which the clients of the old addresses arrive.
int arrival_port(const api::Cluster& cluster);
/// Those of the new cluster's active server.
Object active_labels(const Move& move);

/// `services`: all of the old namespace. `domain`: that of Kubernetes' DNS.
ServicePlan plan_services(const Move& move,
                          const std::vector<Object>& services,
                          const Object& stateful_set,
                          const std::string& domain);

/// The name of the port of `service` that leads to the pods' port `number` and will lead to
/// another. `services`: those of a plan.
std::optional<std::string> renumbered_port(const json::array& services,
                                           std::string_view service,
                                           std::string_view number);

/// The patch `back`, but for the label that only a leader has.
Object without_leader_label(Object back);
/// As RFC 7386 has it.
Object merge_patched(Object object, const Object& patch);
/// From a pod's /etc/resolv.conf; the usual one where that does not say.
std::string cluster_domain_in(std::string_view resolver_settings);

}  // namespace baokeeper::plugin::moving
