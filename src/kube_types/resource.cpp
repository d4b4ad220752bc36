#include "baokeeper/kube/resource.hpp"

namespace baokeeper::kube {

std::string Resource::api_version() const {
  return group.empty() ? std::string(version) : std::string(group) + "/" + std::string(version);
}

bool serve_api_group(std::string_view group) {
  for (const auto known : kApiGroups) {
    if (group == known) {
      served::clusters.group = served::restores.group = served::tenants.group = known;
      served::accesses.group = served::configurations.group = known;
      return true;
    }
  }
  return false;
}

std::string_view other_api_group() {
  return kOpenBaoClusters.group == kApiGroups[0] ? kApiGroups[1] : kApiGroups[0];
}

Resource in_other_group(Resource resource) {
  resource.group = other_api_group();
  return resource;
}

const std::vector<Resource>& all_resources() {
  static const std::vector<Resource> resources = {
      kOpenBaoClusters,
      kOpenBaoRestores,
      kOpenBaoTenants,
      kOpenBaoAccesses,
      kOpenBaoConfigurations,
      kStatefulSets,
      kPods,
      kPersistentVolumeClaims,
      kConfigMaps,
      kSecrets,
      kServices,
      kServiceAccounts,
      kNamespaces,
      kRoles,
      kRoleBindings,
      kClusterRoleBindings,
      kNetworkPolicies,
      kEndpointSlices,
      kIngresses,
      kPodDisruptionBudgets,
      kJobs,
      kLeases,
      kEvents,
      kCustomResourceDefinitions,
      kTokenReviews,
      kSubjectAccessReviews,
  };
  return resources;
}

std::string Ref::text() const { return std::string(resource.kind) + " " + key.text(); }

std::string collection_path(const Resource& resource, std::string_view ns) {
  std::string path =
      resource.group.empty() ? "/api/" : "/apis/" + std::string(resource.group) + "/";
  path += resource.version;
  if (resource.namespaced && !ns.empty()) {
    path += "/namespaces/";
    path += ns;
  }
  path += '/';
  path += resource.plural;
  return path;
}

std::string object_path(const Ref& ref, std::string_view subresource) {
  std::string path = collection_path(ref.resource, ref.key.namespace_) + "/" + ref.key.name;
  if (!subresource.empty()) {
    path += '/';
    path += subresource;
  }
  return path;
}

}  // namespace baokeeper::kube
