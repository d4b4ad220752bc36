// The rule of a NetworkPolicy that lets servers reach something outside of the cluster. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string_view>

namespace baokeeper::resources {

/// A policy knows addresses, not names: a name of the Internet may be any address, and one of a
/// Service is its namespace, with the port that the pods behind it usually have.
/// An empty `host` is anywhere.
kube::Object egress_to(const api::Cluster& cluster, std::string_view host, int number);

}  // namespace baokeeper::resources
