// What keeps a copy from acting as the original, and what checks it: the canary of
// base/isolation_report.hpp, and the egress rules that no canary can vouch for. Pure.
#pragma once

#include "baokeeper/api/restore.hpp"
#include "baokeeper/resources/catalog.hpp"
#include "baokeeper/resources/inputs.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::resources {

/// Whom the objects of a check belong to.
struct CheckOwner {
  CheckOwner(const api::Restore& restore);  // NOLINT(google-explicit-constructor)
  CheckOwner(const api::Cluster& cluster);  // NOLINT(google-explicit-constructor)

  kube::Resource resource;
  ObjectKey key;
  std::string uid;
  std::string cluster_name;
};

/// Of the canary's pod and of its NetworkPolicy.
std::string canary_name(const CheckOwner& owner);

/// The NetworkPolicy that lets the copy reach both ports as far as ingress goes, then the pod. Both
/// belong to the restore. `inputs` are those of the cluster that it will make.
std::vector<Desired> canary_objects(const Inputs& inputs, const api::Restore& restore);

/// For a copy that is kept, a pod of this name does the check instead of the server's.
std::string checker_name(const CheckOwner& owner);
/// Without `canary` the canary and a policy for each pod; with its address, the checker. No other
/// policy of the cluster and none of its Services selects them.
std::vector<Desired> proof_objects(const Inputs& inputs,
                                   const CheckOwner& owner,
                                   const std::string& canary);

/// The init container of a copy that has a canary; nothing for every other cluster.
std::optional<Object> isolation_container(const Inputs& inputs);

/// The servers' egress rules for the ACME directory, the seal and the registries of plugins. In a
/// copy, its KMS networks take the place of "every address".
kube::json::array outside_egress(const api::Cluster& cluster);

/// A copy of volumes would need a rule to every address, and does not get it.
bool lacks_kms_networks(const api::Cluster& cluster);

/// What a kept copy has instead of spec.network's own egress, by which it may reach its seal.
kube::json::array kms_egress(const api::Cluster& cluster);

/// A port that outside_egress() opens to every address, if there is one.
std::optional<int> port_open_to_all(const api::Cluster& cluster);

/// Whether NetworkPolicy `policy` lets a pod with `labels` reach anything but DNS.
bool allows_egress(const Object& policy, const Object& labels);

/// The names of those `policies` that would let the cluster's servers out, without its own.
std::vector<std::string> other_egress_policies(const api::Cluster& cluster,
                                               const std::vector<Object>& policies);

enum class IsolationFinding : std::uint8_t { None, Blocked, Open, NoCanary };
/// What the pod's init container has found.
IsolationFinding isolation_finding(const Object& pod);

}  // namespace baokeeper::resources
