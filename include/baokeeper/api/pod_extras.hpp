// What people add to the servers' pods with spec.trust, env, volumes and tls.publicSecretName, and
// which other objects those fields name. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// Each of spec.volumes is mounted below it, under its name.
inline constexpr std::string_view kVolumesDirectory = "/mnt/";
/// On pods: status.workload.trustHash, so that other certificates make another template.
inline constexpr std::string_view kTrustHashAnnotation = "openbao.org/trust-hash";
/// On a PVC: the keys that spec.storage.metadata has put there, so that they can be removed again.
inline constexpr std::string_view kClaimMetadataAnnotation = "openbao.org/claim-metadata";

/// An object in the cluster's namespace without which a pod does not start.
struct Reference {
  enum class Kind { Secret, ConfigMap, Claim };
  enum class Content { Any, CaBundle, KeyPair };

  std::string field;  // "spec.trust.caBundles[0]"
  Kind kind = Kind::Secret;
  std::string name;
  std::vector<std::string> keys{};  // that it must have
  Content content = Content::Any;
  bool optional = false;
};
std::vector<Reference> references(const Cluster& cluster);

/// spec.storage.metadata as the metadata of a PVC, with kClaimMetadataAnnotation; empty without it.
Object claim_metadata(const Cluster& cluster);
/// A merge patch of `claim`'s metadata that brings it to claim_metadata(); empty when it is there.
Object claim_metadata_patch(const Cluster& cluster, const Object& claim);

}  // namespace baokeeper::api
