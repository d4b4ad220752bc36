// Directories into which spec has the servers write logs, or in which an audit device of their data
// opens a file (audit_history.hpp). The image has none of them, and its files are read-only. Each
// is a volume that ends with the pod. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>
#include <vector>

namespace baokeeper::resources {

/// In the order of their names, without a slash at the end.
std::vector<std::string> log_directories(const api::Cluster& cluster);

/// Name of the volume for the `index`-th of them.
std::string log_volume(std::size_t index);

}  // namespace baokeeper::resources
