// Every object of a steady cluster: which ones, in which order, and which ones must not exist.
// Secrets are not here: they are made once, from random bytes or keys (resources/secrets.hpp), not
// rendered from spec.
#pragma once

#include "baokeeper/kube/resource.hpp"
#include "baokeeper/resources/inputs.hpp"

#include <cstdint>
#include <vector>

namespace baokeeper::resources {

struct Desired {
  kube::Ref ref;
  Object body;             // ready for a server-side apply
  std::uint64_t hash = 0;  // the number in the rendered-hash annotation
};

/// The objects in apply order: the StatefulSet after what its pods need, the disruption budget and
/// the leader's Service last. Deterministic.
std::vector<Desired> render(const Inputs& inputs);
/// The same without the StatefulSet, ConfigMaps and volumes: what surrounds the pods.
std::vector<Desired> render_surroundings(const Inputs& inputs);

/// What one revision has of its own beside the serving servers: its ConfigMaps and its
/// StatefulSet, in apply order.
std::vector<Desired> render_revision(const Inputs& inputs);

/// What render() gives instead of the self-initialisation file where pods of another operator's
/// making mount it and the cluster exists. A server that lost its volume makes no second one then.
Desired empty_self_init_map(const api::Cluster& cluster);

/// Objects that must not exist for these inputs; delete the ones that are ours.
std::vector<kube::Ref> unwanted(const Inputs& inputs);

/// The hash in an object's rendered-hash annotation; 0 when it has none.
std::uint64_t rendered_hash(const Object& object);

}  // namespace baokeeper::resources
