// What a doctor's visit finds, from what kubectl answered. Pure.
#pragma once

#include "../command_line.hpp"
#include "../kubectl/kubectl.hpp"
#include "../output/text.hpp"

#include "baokeeper/kube/object.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::plugin {

enum class Grade { Good, Look, Broken };

struct Finding {
  Grade grade = Grade::Good;
  std::string subject;
  std::string words;    // what is the case
  std::string way_out;  // what to do; "" with Good
};

using Findings = std::vector<Finding>;

/// Its Deployments, and the Lease that the one at work renews. `now`: the API server's time.
Findings look_at_operator(const kube::json::array& deployments,
                          const kube::json::array& leases,
                          Time now);
/// Where each of these operators has its rights, and what they amount to.
Findings look_at_reach(const kube::json::array& deployments);
/// Clusters, and namespaces of their accesses, that none of these operators watches.
Findings look_at_unwatched(const kube::json::array& deployments,
                           const kube::json::array& clusters,
                           const Request& request);
/// Those of Baokeeper: the Go operator's have the same labels.
kube::json::array own_deployments(const kube::json::array& deployments);
/// The Go operator of the same API, where it works beside Baokeeper, and admission policies that it
/// left behind: they refuse what Baokeeper writes.
Findings look_at_other_operator(const kube::json::array& deployments,
                                const kube::json::array& policy_bindings);
/// The CustomResourceDefinitions are there, and of the operator's release.
Findings look_at_definitions(const kube::json::array& definitions,
                             const kube::json::array& deployments);
/// Each cluster's first problem, and what its operator cannot report, such as a storage class that
/// does not exist.
Findings look_at_clusters(const kube::json::array& clusters,
                          const kube::json::array* storage_classes,
                          const std::string& flags,
                          bool everywhere);
/// Accesses and configurations. `notes`: what could not be listed.
Findings look_at_manifests(const kube::json::array& objects, const std::vector<std::string>& notes);
/// This computer's clock beside the API server's, and that of the operator's node.
Findings look_at_clocks(Time here, Time server, const kube::json::array& leases);

std::string findings_text(const Findings& findings, const Style& style);

}  // namespace baokeeper::plugin
