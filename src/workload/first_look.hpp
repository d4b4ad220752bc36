// An operator that starts over thousands of clusters needs a minute for their first passes, which
// read Secrets and ask servers. So it first compares each cluster with its lists, which takes a
// fraction of that. Clusters in which something changed while it was away get their pass at once.
// The look needs no request. For that reason it leaves the pods' template and configuration to the
// pass: they cannot be rendered without Secrets, and they only reach a server that restarts.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/workload/services.hpp"

#include <optional>

namespace baokeeper::workload {

/// How long the first pass of `cluster` can wait; nothing if it cannot.
std::optional<async::Duration> first_look(Services& services, api::Cluster cluster);

}  // namespace baokeeper::workload
