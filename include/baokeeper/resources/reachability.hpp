// What the cluster's network policy cuts off, as messages with the lines to add. The operator
// resolves no name and reads no other policy, so whatever a rule could allow counts as allowed.
// Pure.
#pragma once

#include "baokeeper/api/exposure.hpp"
#include "baokeeper/resources/inputs.hpp"

#include <span>
#include <string>

namespace baokeeper::resources {

/// "" unless a Service of type LoadBalancer or NodePort leads to a port that admits nobody outside.
std::string why_clients_are_shut_out(const api::Cluster& cluster);

/// Whether the policy admits any client at all besides the operator and its Jobs.
bool admits_clients(const api::Cluster& cluster);

/// "" unless the servers may not reach some of `destinations`. `api_server`: null where it is not
/// known; an API server that is named by its address then counts as this Kubernetes' own. Beyond
/// `most_named`, destinations are only counted: the rule for one takes half of a message.
std::string why_mounts_are_cut_off(const api::Cluster& cluster,
                                   std::span<const api::Destination> destinations,
                                   const ApiServer* api_server,
                                   std::size_t most_named = 1);

}  // namespace baokeeper::resources
