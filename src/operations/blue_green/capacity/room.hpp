// Whether a second set of servers fits beside the one that serves, before it is made. Pure. It
// refuses only what it knows: what nobody can tell beforehand (volumes, other pods' rules, nodes
// that are made on demand, quotas of a class that is not known) is not held against it, and the
// sentence says what was not looked at. What a LimitRange fills in counts as far as one of Blue's
// pods shows it; its bounds do not, since Blue's pods passed them.
#pragma once

#include "../observation.hpp"
#include "room_nodes.hpp"
#include "room_quota.hpp"

#include "baokeeper/resources/inputs.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::blue_green {

/// What an upgrade of these servers adds, as it is rendered.
struct GreenDemand {
  int replicas = 0;
  kube::Object pod_spec;       // of a server
  kube::Object claim;          // spec of its volume
  kube::Object audit_claim{};  // ... and of its volume for audit files; empty: it has none
  kube::Object job_spec;       // of an executor Job's pod, of which one at a time runs; empty: none
};

/// REQUIRES: api::validate() found nothing, and cluster.release() is set
GreenDemand green_demand(const api::Cluster& cluster,
                         const api::Colour& green,
                         std::string_view operator_image,
                         resources::Platform platform);

/// One of Blue's pods and its volume, as they were admitted. Empty: it is not there.
struct Twin {
  kube::Object pod_template;  // spec of the template that it was made from
  kube::Object pod;           // its spec
  kube::Object claim;         // spec of its volume
};

/// Everything that Green adds to the namespace; of the pods the servers come first.
NamespaceDemand namespace_demand(const GreenDemand& green, const Twin& twin);

/// What the API server says of the nodes.
struct NodeSupply {
  std::vector<kube::Object> nodes;
  NodeLoads loads;
  bool grows = false;  // more are made when pods wait for them
};

/// `nodes`: nothing where they may not be read.
RoomView decide_room(const NamespaceDemand& demand,
                     const std::vector<kube::Object>& quotas,
                     const std::optional<NodeSupply>& nodes);

}  // namespace baokeeper::operations::blue_green
