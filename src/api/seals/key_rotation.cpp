#include "baokeeper/api/key_rotation.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_change.hpp"

#include <algorithm>
#include <iterator>

namespace baokeeper::api {
namespace {

constexpr std::string_view kRotationStages[] = {
    "NewKeyKnown", "NewKeyUsed", "NewKeyAlone", "OldSecretLeaves"};  // in the order of Stage
constexpr std::string_view kNameOfOld = "operator-generated-v1";

}  // namespace

std::optional<KeyRotation> key_rotation(const Object& status) {
  const auto& written = kube::object_at(status, {"workload", "keyRotation"});
  const auto found = std::find(
      std::begin(kRotationStages), std::end(kRotationStages), kube::text_at(written, {"stage"}));
  if (found == std::end(kRotationStages)) {
    return std::nullopt;
  }
  return KeyRotation{static_cast<KeyRotation::Stage>(found - std::begin(kRotationStages)),
                     std::string(kube::text_at(written, {"keyID"})),
                     std::string(kube::text_at(written, {"fingerprint"}))};
}

Object to_json(const KeyRotation& rotation) {
  return {{"stage", kRotationStages[static_cast<std::size_t>(rotation.stage)]},
          {"keyID", rotation.key_id},
          {"fingerprint", rotation.fingerprint}};
}

bool gets_other_seal(const Object& status) {
  return key_rotation(status).has_value() || seal_change(status).has_value();
}

bool needs_both_keys(const std::optional<KeyRotation>& rotation) {
  return rotation && rotation->stage <= KeyRotation::Stage::Used;
}

std::optional<PreviousKey> previous_key(const Cluster& cluster) {
  if (!has_static_seal(cluster) || needs_both_keys(key_rotation(cluster.status))) {
    return std::nullopt;
  }
  const auto& seal = object_at(cluster.spec, schema::kSpec.unseal.static_);
  const auto secret = text_at(seal, schema::kStaticSeal.previousKeySecretRef.name);
  if (!secret.empty()) {
    return PreviousKey{std::string(secret),
                       std::string(text_at(seal, schema::kStaticSeal.previousKeyID))};
  }
  const auto known = kube::text_at(cluster.status, {"workload", "previousKeyID"});
  return known.empty()
             ? std::nullopt
             : std::optional(PreviousKey{unseal_key_previous_name(cluster), std::string(known)});
}

std::string wanted_key_id(const Cluster& cluster) {
  const auto wanted = text_at(cluster.spec, schema::kSpec.unseal.static_.currentKeyID);
  return has_static_seal(cluster) && wanted != kNameOfOld ? std::string(wanted) : std::string();
}

}  // namespace baokeeper::api
