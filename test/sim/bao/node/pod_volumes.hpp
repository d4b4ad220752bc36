// What a pod's volumes give to the server in it: the rendered configuration, key files, the
// certificate's issuer and the claim of its data. Read through the Kubernetes API when the pod
// starts, as a kubelet mounts them.
#pragma once

#include "baokeeper/kube/api.hpp"

#include <map>
#include <string>
#include <vector>

namespace baokeeper::sim {

/// Absolute path in the container -> content.
using PodFiles = std::map<std::string, std::string>;

/// What a node's kubelet knows of immutable ConfigMaps and Secrets, by Ref::text(). It never asks
/// for one again while a pod of the node mounts it, whatever took its place since.
using Unchanging = std::map<std::string, kube::Object>;

/// Reads every ConfigMap and Secret that `pod` mounts into `container`, or into an init container
/// only. `known` outlives the call. NotFound: one that is not optional is missing. Others as the
/// API says.
async::Task<Result<PodFiles>> read_pod_files(kube::Api& api,
                                             kube::Object pod,
                                             std::string container,
                                             Unchanging* known = nullptr);

/// Refs of the ConfigMaps and Secrets that the pod mounts.
std::vector<kube::Ref> mounted_by(const kube::Object& pod);

/// The UID of the pod's claim, "" when it has none. NotFound: it is missing; Conflict: it is being
/// deleted.
async::Task<Result<std::string>> find_pod_claim(kube::Api& api, kube::Object pod);

/// The container of that name in spec.containers, or an empty object.
const kube::Object& container_of(const kube::Object& pod, std::string_view name);

}  // namespace baokeeper::sim
