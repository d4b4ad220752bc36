#include "baokeeper/api/key_rotation.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_change.hpp"
#include "baokeeper/api/status_tables.hpp"

#include <algorithm>
#include <iterator>

namespace baokeeper::api {
namespace {

constexpr std::pair<std::string_view, KeyRotation::Stage> kRotationStages[] = {
    {"NewKeyKnown", KeyRotation::Stage::Known},
    {"NewKeyUsed", KeyRotation::Stage::Used},
    {"NewKeyAlone", KeyRotation::Stage::Alone},
    {"OldSecretLeaves", KeyRotation::Stage::Over},
};

constexpr std::string_view kNameOfOld = "operator-generated-v1";

}  // namespace

void describe(MemberTable& table, KeyRotation& rotation) {
  const auto& key = schema::kWorkloadStatus.keyRotation;
  table.require(table.add_named(key.stage, rotation.stage, kRotationStages));
  table.add(key.keyID, rotation.key_id, Write::Always);
  table.add(key.fingerprint, rotation.fingerprint, Write::Always);
}

std::optional<KeyRotation> key_rotation(const Object& status) {
  return MemberTable::read_optional<KeyRotation>(at(status, schema::kStatus.workload.keyRotation));
}

Object to_json(const KeyRotation& rotation) { return MemberTable::write(rotation); }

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
  const auto known = text_at(cluster.status, schema::kStatus.workload.previousKeyID);
  return known.empty()
             ? std::nullopt
             : std::optional(PreviousKey{unseal_key_previous_name(cluster), std::string(known)});
}

std::string wanted_key_id(const Cluster& cluster) {
  const auto wanted = text_at(cluster.spec, schema::kSpec.unseal.static_.currentKeyID);
  return has_static_seal(cluster) && wanted != kNameOfOld ? std::string(wanted) : std::string();
}

}  // namespace baokeeper::api
