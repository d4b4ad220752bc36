#include "shared_claim.hpp"

#include "../metadata.hpp"

namespace baokeeper::resources {

Object shared_claim(const api::Cluster& cluster, const std::string& name, const Object& wanted) {
  Object object = new_object(kube::kPersistentVolumeClaims, cluster, name);
  Object spec{
      {"accessModes", kube::json::array{"ReadWriteMany"}},
      {"resources", {{"requests", {{"storage", at(wanted, schema::kAuditFileStorage.size)}}}}}};
  if (const auto storage = text_at(wanted, schema::kAuditFileStorage.storageClassName);
      !storage.empty()) {
    spec["storageClassName"] = storage;
  }
  object["spec"] = std::move(spec);
  return object;
}

}  // namespace baokeeper::resources
