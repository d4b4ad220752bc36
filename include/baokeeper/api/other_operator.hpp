// The Go operator of the same API, as its chart and its manifests leave it in a Kubernetes cluster.
// A name proves little, because a release may have any: its programs are known by how they are
// started, its admission policies by the chart's label or by their names. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"
#include "baokeeper/kube/resource.hpp"

#include <string_view>

namespace baokeeper::api {

inline constexpr kube::Resource kDeployments{"apps", "v1", "deployments", "Deployment"};
inline constexpr kube::Resource kAdmissionBindings{"admissionregistration.k8s.io",
                                                   "v1",
                                                   "validatingadmissionpolicybindings",
                                                   "ValidatingAdmissionPolicyBinding",
                                                   false};

/// Its field manager, with which it applies the objects of a cluster.
inline constexpr std::string_view kOtherManager = "openbao-operator";

inline constexpr std::string_view kHelmRelease = "meta.helm.sh/release-name";
inline constexpr std::string_view kHelmNamespace = "meta.helm.sh/release-namespace";

enum class OtherProgram {
  None,         // the Deployment is not of that operator
  Controller,   // looks after the clusters
  Provisioner,  // prepares namespaces for it
};

OtherProgram other_program(const kube::Object& deployment);

/// The ServiceAccount that its controller signs in to OpenBao with.
std::string_view other_service_account(const kube::Object& deployment);

/// Whether an entry of managedFields holds what it has applied.
bool is_others_apply(const kube::json::value& entry);

/// Whether it made the pod template of a cluster's StatefulSet: ours start our program.
bool has_others_pods(const kube::Object& stateful_set);

/// A ValidatingAdmissionPolicy of it, or the binding that puts one into force. Left behind, they
/// refuse what another operator writes.
bool is_others_policy(const kube::Object& policy_or_binding);

}  // namespace baokeeper::api
