#include "shared_claim.hpp"

#include "../metadata.hpp"

namespace baokeeper::resources {

Object shared_claim(const api::Cluster& cluster, const std::string& name, const Object& wanted) {
  Object object = new_object(kube::kPersistentVolumeClaims, cluster, name);
  Object spec{{"accessModes", kube::json::array{"ReadWriteMany"}},
              {"resources", {{"requests", {{"storage", kube::at(wanted, {"size"})}}}}}};
  if (const auto storage = kube::text_at(wanted, {"storageClassName"}); !storage.empty()) {
    spec["storageClassName"] = storage;
  }
  object["spec"] = std::move(spec);
  return object;
}

}  // namespace baokeeper::resources
