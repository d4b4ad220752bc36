#include "../builders.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"

namespace baokeeper::resources {

Object service_account(const api::Cluster& cluster) {
  Object object = new_object(kube::kServiceAccounts, cluster, api::service_account_name(cluster));
  Object annotations = api::seal_account_annotations(cluster);
  for (const auto& wanted : object_at(cluster.spec, schema::kSpec.serviceAccount.annotations)) {
    annotations[wanted.key()] = wanted.value();
  }
  if (!annotations.empty()) {
    kube::make_at(object, {"metadata"})["annotations"] = std::move(annotations);
  }
  return object;
}

}  // namespace baokeeper::resources
