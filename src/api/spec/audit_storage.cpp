#include "baokeeper/api/audit_storage.hpp"

#include "baokeeper/api/names.hpp"

namespace baokeeper::api {

std::optional<AuditStorage> audit_storage(const Cluster& cluster) {
  const auto& wanted = object_at(cluster.spec, schema::kSpec.auditFileStorage);
  const auto mode = text_at(wanted, schema::kAuditFileStorage.mode);
  if (mode.empty()) {
    return std::nullopt;
  }
  AuditStorage storage;
  storage.makes_claim = mode == "ManagedPVC";
  storage.claim = storage.makes_claim
                      ? audit_claim_name(cluster)
                      : std::string(text_at(wanted, schema::kAuditFileStorage.existingClaimName));
  storage.directory = text_at(wanted, schema::kAuditFileStorage.mountPath);
  if (storage.directory.empty()) {
    storage.directory = "/openbao/audit";
  }
  while (storage.directory.size() > 1 && storage.directory.ends_with('/')) {
    storage.directory.pop_back();
  }
  return storage;
}

}  // namespace baokeeper::api
