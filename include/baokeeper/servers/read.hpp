// From objects of the store to the picture that decisions read. Pure but for reading the store.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/kube/store.hpp"
#include "baokeeper/servers/server_set.hpp"

#include <optional>
#include <string_view>
#include <utility>

namespace baokeeper::servers {

/// Ordinal of "<stateful_set>-<n>"; nothing for other names ("a" does not own the pods of "a-b").
std::optional<int> ordinal_of(std::string_view name, std::string_view stateful_set);

/// Of the server's container in a list of containers; "" where there is none.
std::string server_image(const kube::json::array& containers);

// Views of single objects. A pod or claim of another StatefulSet gives nothing.
StatefulSetView view_stateful_set(const kube::Object& object);
std::optional<PodView> view_pod(const kube::Object& object, std::string_view stateful_set);
std::optional<std::pair<int, ClaimView>> view_claim(const kube::Object& object,
                                                    std::string_view stateful_set);

/// How many servers the cluster runs. A changed spec.replicas waits until an operation has ended.
int running_replicas(const kube::Store& store, const api::Cluster& cluster);

/// Adds what only its PVC shows.
PodView with_claim(const kube::Store& store, PodView pod);

/// The pods that have the names of a StatefulSet's, by ordinal; whoever made them.
std::map<int, PodView> pods_of(const kube::Store& store,
                               const ClusterKey& cluster,
                               std::string_view stateful_set);

/// The StatefulSet of `revision` ("" for none) with its pods and volumes. `ours` of what provably
/// belongs to `cluster`: a name proves nothing, because anybody may have taken it.
ServerSet read_set(const kube::Store& store,
                   const api::Cluster& cluster,
                   std::string_view revision);
/// The same of the read replicas. A StatefulSet that is being deleted, or is not ours, is left out.
ServerSet read_replica_set(const kube::Store& store, const api::Cluster& cluster);

}  // namespace baokeeper::servers
