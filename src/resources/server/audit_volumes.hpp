// What a server's pod has for audit devices, besides the directories of log_directories.hpp: its
// own directory on the shared volume, the Secrets with headers, and the variables that tell our
// program in the pod what to prepare (pod/audit_files.hpp). These are variables and not flags,
// because spec.initContainer.image may name a release that would refuse a flag. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>
#include <vector>

namespace baokeeper::resources {

/// The directories at which Secrets with headers are mounted.
std::vector<std::string> audit_header_directories(const api::Cluster& cluster);

kube::json::array audit_volumes(const api::Cluster& cluster);
/// Adds mounts and variables to the server's container.
void add_audit_to_server(kube::Object& container, const api::Cluster& cluster);
/// The same for the init container, which makes the pod's directory on the shared volume. The
/// kubelet would make it as root, and on NFS the server could then not write to it.
void add_audit_to_init(kube::Object& container, const api::Cluster& cluster);

}  // namespace baokeeper::resources
