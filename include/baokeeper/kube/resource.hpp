// The kinds of Kubernetes objects that the operator knows: how they are spelled in a URL and in a
// manifest. Pure.
#pragma once

#include "baokeeper/base/cluster_key.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::kube {

struct Resource {
  std::string_view group;    // "" is the core group
  std::string_view version;  // "v1"
  std::string_view plural;   // "statefulsets"
  std::string_view kind;     // "StatefulSet"
  bool namespaced = true;

  bool operator==(const Resource&) const = default;
  auto operator<=>(const Resource&) const = default;
  /// "apps/v1", or "v1" for the core group.
  std::string api_version() const;
};

/// The API is served in one of these groups. Its kinds, fields, labels and annotations are the same
/// in both: an annotation is openbao.org/NAME under either.
inline constexpr std::string_view kApiGroups[] = {"openbao.org", "kubebao.org"};

/// The environment variable that says to every process of an installation which one it is.
inline constexpr std::string_view kApiGroupVariable = "OPENBAO_API_GROUP";

namespace served {
inline constinit Resource clusters{kApiGroups[0], "v1alpha1", "openbaoclusters", "OpenBaoCluster"};
inline constinit Resource restores{kApiGroups[0], "v1alpha1", "openbaorestores", "OpenBaoRestore"};
inline constinit Resource tenants{kApiGroups[0], "v1alpha1", "openbaotenants", "OpenBaoTenant"};
inline constinit Resource accesses{kApiGroups[0], "v1alpha1", "openbaoaccesses", "OpenBaoAccess"};
inline constinit Resource configurations{
    kApiGroups[0], "v1alpha1", "openbaoconfigurations", "OpenBaoConfiguration"};
}  // namespace served

/// The API's own kinds, in the group that this process serves: the first until serve_api_group().
inline constexpr const Resource& kOpenBaoClusters = served::clusters;
inline constexpr const Resource& kOpenBaoRestores = served::restores;
inline constexpr const Resource& kOpenBaoTenants = served::tenants;
inline constexpr const Resource& kOpenBaoAccesses = served::accesses;
inline constexpr const Resource& kOpenBaoConfigurations = served::configurations;

/// Chooses the group for the life of the process, so that no function has to hand it on. False,
/// and nothing happens, where it is none of kApiGroups. REQUIRES: nothing has used a Resource yet.
bool serve_api_group(std::string_view group);
/// The group of kApiGroups that this process does not serve.
std::string_view other_api_group();
/// One of the API's kinds in that group.
Resource in_other_group(Resource resource);

inline constexpr Resource kStatefulSets{"apps", "v1", "statefulsets", "StatefulSet"};
inline constexpr Resource kPods{"", "v1", "pods", "Pod"};
inline constexpr Resource kPersistentVolumeClaims{
    "", "v1", "persistentvolumeclaims", "PersistentVolumeClaim"};
inline constexpr Resource kConfigMaps{"", "v1", "configmaps", "ConfigMap"};
inline constexpr Resource kSecrets{"", "v1", "secrets", "Secret"};
inline constexpr Resource kServices{"", "v1", "services", "Service"};
inline constexpr Resource kServiceAccounts{"", "v1", "serviceaccounts", "ServiceAccount"};
inline constexpr Resource kNamespaces{"", "v1", "namespaces", "Namespace", false};
inline constexpr Resource kNodes{"", "v1", "nodes", "Node", false};
inline constexpr Resource kRoles{"rbac.authorization.k8s.io", "v1", "roles", "Role"};
inline constexpr Resource kRoleBindings{
    "rbac.authorization.k8s.io", "v1", "rolebindings", "RoleBinding"};
inline constexpr Resource kClusterRoleBindings{
    "rbac.authorization.k8s.io", "v1", "clusterrolebindings", "ClusterRoleBinding", false};
inline constexpr Resource kNetworkPolicies{
    "networking.k8s.io", "v1", "networkpolicies", "NetworkPolicy"};
inline constexpr Resource kEndpointSlices{
    "discovery.k8s.io", "v1", "endpointslices", "EndpointSlice"};
inline constexpr Resource kIngresses{"networking.k8s.io", "v1", "ingresses", "Ingress"};
inline constexpr Resource kPodDisruptionBudgets{
    "policy", "v1", "poddisruptionbudgets", "PodDisruptionBudget"};
inline constexpr Resource kJobs{"batch", "v1", "jobs", "Job"};
inline constexpr Resource kLeases{"coordination.k8s.io", "v1", "leases", "Lease"};
inline constexpr Resource kEvents{"events.k8s.io", "v1", "events", "Event"};
inline constexpr Resource kCustomResourceDefinitions{
    "apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition", false};
inline constexpr Resource kTokenReviews{
    "authentication.k8s.io", "v1", "tokenreviews", "TokenReview", false};
inline constexpr Resource kSubjectAccessReviews{
    "authorization.k8s.io", "v1", "subjectaccessreviews", "SubjectAccessReview", false};

/// Every resource above, for servers and tests that need the whole table.
const std::vector<Resource>& all_resources();

/// One object: its resource and key.
struct Ref {
  Resource resource;
  ObjectKey key;

  bool operator==(const Ref&) const = default;
  auto operator<=>(const Ref&) const = default;
  /// "StatefulSet ns/name", for messages.
  std::string text() const;
};

/// "/api/v1/namespaces/ns/pods" or "/apis/apps/v1/statefulsets" (namespace "" = all, or
/// cluster-scoped).
std::string collection_path(const Resource& resource, std::string_view ns);
/// The object's path, with "/status" and the like appended when `subresource` is not empty.
std::string object_path(const Ref& ref, std::string_view subresource = {});

}  // namespace baokeeper::kube
