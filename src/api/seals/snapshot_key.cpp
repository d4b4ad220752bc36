#include "baokeeper/api/restore_from/snapshot_key.hpp"

#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/base64.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::api {
namespace {

/// The name of the key under "key". A Secret that a person made has its name in spec.
std::string id_of_main_key(const Cluster& cluster, const Object& secret) {
  const std::string name = kube::key_of(secret).name;
  if (const auto previous = previous_key(cluster); previous && previous->secret == name) {
    return previous->key_id;
  }
  if (auto id = base64_decode(kube::text_at(secret, {"data", "key-id"})); id && !id->empty()) {
    return std::move(id).value();
  }
  return name == unseal_key_name(cluster) ? current_key_id(cluster) : std::string(kUnnamedKeyId);
}

}  // namespace

std::string earlier_key_entry(std::string_view key_id) {
  constexpr std::size_t kLongestId = 200;
  const auto fits = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '_' || c == '.';
  };
  key_id = key_id.empty() ? kUnnamedKeyId : key_id;
  return key_id.size() <= kLongestId && std::ranges::all_of(key_id, fits)
             ? fmt::format("{}{}", kNamedKeyEntry, key_id)
             : std::string();
}

std::string former_keys_name(std::string_view cluster) {
  return std::string(cluster) + "-former-seal-keys";
}

std::string current_key_id(const Cluster& cluster) {
  const auto id = text_at(cluster.status, schema::kStatus.workload.sealKeyID);
  return std::string(id.empty() ? kUnnamedKeyId : id);
}

std::vector<std::string> server_key_ids(const Cluster& cluster) {
  if (!has_static_seal(cluster)) {
    return {};
  }
  std::vector<std::string> ids{current_key_id(cluster)};
  if (const auto rotation = key_rotation(cluster.status)) {
    ids.push_back(rotation->key_id);
  }
  if (const auto previous = previous_key(cluster)) {
    ids.push_back(previous->key_id);
  }
  return ids;
}

std::vector<std::string> seal_key_secrets(const Cluster& cluster) {
  std::vector<std::string> names{unseal_key_name(cluster)};
  const auto previous = previous_key(cluster);
  if (previous) {
    names.push_back(previous->secret);
  }
  if (key_rotation(cluster.status)) {
    names.push_back(unseal_key_next_name(cluster));
  }
  if (!previous || previous->secret != unseal_key_previous_name(cluster)) {
    names.push_back(unseal_key_previous_name(cluster));
  }
  names.push_back(unseal_key_copy_name(cluster));
  names.push_back(former_keys_name(cluster.key.name));
  return names;
}

std::optional<Object> key_named(const Cluster& cluster,
                                const Object& secret,
                                std::string_view key_id) {
  const Object& data = kube::object_at(secret, {"data"});
  const auto* key = id_of_main_key(cluster, secret) == key_id ? data.if_contains("key") : nullptr;
  if (key == nullptr) {
    key = data.if_contains(earlier_key_entry(key_id));
  }
  if (key == nullptr) {
    return std::nullopt;
  }
  return Object{{"key", *key}, {"key-id", base64_encode(key_id)}};
}

std::string lost_cluster_advice() {
  return "If its cluster was lost, use that cluster's recovery kit.";
}

std::string missing_key_advice(std::string_view key_id, std::string_view readable) {
  return fmt::format(
      "Name a Secret with key {} in spec.unseal.static.previousKeySecretRef, and that name in "
      "previousKeyID.{}",
      key_id,
      readable.empty() ? "" : fmt::format(" Or restore {}.", readable));
}

}  // namespace baokeeper::api
