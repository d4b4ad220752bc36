// Copies of ConfigMap <c>-connection, which tells clients the servers' address and CA. A copy has
// the cluster's namespace in its name, so that no cluster can put its own address in the place of
// another's. It has neither an owner nor the labels that the watches select by. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>

namespace baokeeper::resources {

/// The keys of the ConfigMap and of its copies. `authority`: PEM; "" without TLS.
kube::Object connection_data(const api::Cluster& cluster, const std::string& authority);

std::string connection_copy_name(const api::Cluster& cluster);
/// Selects the copies of this cluster in every namespace.
std::string connection_copy_selector(const api::Cluster& cluster);
kube::Object connection_copy(const api::Cluster& cluster,
                             const std::string& ns,
                             const kube::Object& data);

/// A LabelSelector as a list request takes it.
std::string selector_text(const kube::Object& selector);
/// The same of spec.clientConfig.namespaceSelector.
std::string connection_namespaces(const api::Cluster& cluster);

}  // namespace baokeeper::resources
