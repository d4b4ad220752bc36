// Labels on everything that we own. The base labels are also the StatefulSet's selector, which
// Kubernetes never lets anyone change: exactly these four, or a running cluster could not be taken
// over. A selector that has kPoolLabel besides keeps it.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>
#include <string_view>

namespace baokeeper::api {

inline constexpr std::string_view kNameLabel = "app.kubernetes.io/name";
inline constexpr std::string_view kInstanceLabel = "app.kubernetes.io/instance";
inline constexpr std::string_view kManagedByLabel = "app.kubernetes.io/managed-by";
inline constexpr std::string_view kClusterLabel = "openbao.org/cluster";
/// Tells servers from Jobs, which carry the base labels too. On pods and in Service selectors,
/// never in the StatefulSet's selector.
inline constexpr std::string_view kComponentLabel = "openbao.org/component";
inline constexpr std::string_view kRevisionLabel = "openbao.org/revision";
/// On read replicas. Later releases of the other operator have it on voters, too, and in the
/// selector of their StatefulSet.
inline constexpr std::string_view kPoolLabel = "openbao.org/workload-pool";
inline constexpr std::string_view kReadPool = "read-replica";

/// On running servers, never in a template. The scheduler puts no further server on a node that has
/// one with the first value, or two with the second.
inline constexpr std::string_view kSpreadLabel = "openbao.org/spread";
inline constexpr std::string_view kSpreadAlone = "alone";
inline constexpr std::string_view kSpreadPair = "pair";
/// "true" on a pod whose server answers no read from its own data while it is a standby.
inline constexpr std::string_view kForwardsReadsLabel = "openbao.org/forwards-reads";
/// Written on pods by the StatefulSet controller: the template that each was made from.
inline constexpr std::string_view kControllerRevisionLabel = "controller-revision-hash";

inline constexpr std::string_view kNameValue = "openbao";
inline constexpr std::string_view kManagedByValue = "openbao-operator";
inline constexpr std::string_view kServerComponent = "openbaocluster";
/// Of a server that is about to leave Raft: no Service selects it any more.
inline constexpr std::string_view kLeavingComponent = "leaving";
inline constexpr std::string_view kUpgradeComponent = "upgrade";
inline constexpr std::string_view kValidationHookComponent = "validation-hook";

/// Written on pods by their program, or by OpenBao in older ones, with the values "true" and
/// "false" (the version aside).
inline constexpr std::string_view kActiveLabel = "openbao-active";
inline constexpr std::string_view kInitializedLabel = "openbao-initialized";
inline constexpr std::string_view kSealedLabel = "openbao-sealed";
inline constexpr std::string_view kVersionLabel = "openbao-version";

/// On the Service that a ServiceMonitor finds the servers by.
inline constexpr std::string_view kMetricsServiceLabel = "openbao.org/metrics";

/// name, instance, managed-by and cluster.
Object base_labels(std::string_view cluster);
/// The base labels, and the revision where it is not "": the selector of a StatefulSet.
Object base_labels(std::string_view cluster, std::string_view revision);
/// The base labels and the component that marks a server's pod.
Object server_labels(std::string_view cluster);
/// The same of the servers of one revision; "" is that of a StatefulSet without one.
Object server_labels(std::string_view cluster, std::string_view revision);
/// The selector of the read replicas' StatefulSet.
Object read_labels(std::string_view cluster);
/// True for a label key that a person may not set on pods: ours, the StatefulSet controller's, or
/// those that tell a server's state.
bool is_reserved_pod_label(std::string_view key);
/// "key=value,…" that selects one cluster's objects, those too that have no owner and so no label
/// `instance` (resources/unowned.hpp).
std::string cluster_selector(std::string_view cluster);

}  // namespace baokeeper::api
