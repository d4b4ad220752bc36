#include "baokeeper/resources/secrets.hpp"

#include "../metadata.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_from/recovery_login.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/restore_from/snapshot_key.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/resources/unowned.hpp"

#include <algorithm>
#include <string_view>

namespace baokeeper::resources {
namespace {

Object secret(const api::Cluster& cluster, const std::string& name, std::string_view type) {
  Object object = new_object(kube::kSecrets, cluster, name);
  object["type"] = type;
  return object;
}

/// A Secret that data may depend on: with an owner, the garbage collector would decide when it goes
/// (first of all, in a deletion with --cascade=foreground).
Object lasting_secret(const api::Cluster& cluster, const std::string& name) {
  Object object = secret(cluster, name, "Opaque");
  Object& metadata = kube::make_at(object, {"metadata"});
  metadata.erase("ownerReferences");
  // Tells later whether it was made for this very cluster or for an earlier one of its name.
  kube::make_at(metadata, {"annotations"})[api::kOwnerUidAnnotation] = cluster.uid;
  keep_from_pruning(metadata);
  return object;
}

void add_key(Object& object, const Sensitive<std::string>& key, const std::string& key_id) {
  object["immutable"] = true;
  Object data{{"key", base64_encode(key.reveal())}};
  if (!key_id.empty()) {
    data["key-id"] = base64_encode(key_id);
  }
  object["data"] = std::move(data);
}

bool is_key(const kube::json::key_value_pair& member) {
  return member.key() == "key" || member.key().starts_with(api::kEarlierKeyEntry);
}

bool has(const Object& data, const kube::json::key_value_pair& key) {
  return std::any_of(
      data.begin(), data.end(), [&key](const auto& known) { return known.value() == key.value(); });
}

/// A key keeps its name in its entry, because that is how a snapshot asks for it.
void add_earlier_keys(Object& data, const Object& before) {
  const auto key_id = base64_decode(kube::text_at(before, {"key-id"}));
  int count = 0;
  for (const auto& member : before) {
    if (!is_key(member) || has(data, member)) {
      continue;
    }
    std::string entry(member.key().starts_with(api::kNamedKeyEntry) ? member.key() : "");
    if (member.key() == "key" && key_id) {
      entry = api::earlier_key_entry(*key_id);
    }
    while (entry.empty() || data.contains(entry)) {
      entry = std::string(api::kEarlierKeyEntry) + std::to_string(++count);
    }
    data[entry] = member.value();
  }
}

Desired copy_named(const std::string& name,
                   const api::Cluster& cluster,
                   const Sensitive<std::string>& key,
                   const std::string& key_id,
                   const Object& before) {
  Object object = lasting_secret(cluster, name);
  Object& metadata = kube::make_at(object, {"metadata"});
  metadata.erase("labels");
  kube::make_at(metadata, {"annotations"})[api::kClusterLabel] = cluster.key.name;
  add_key(object, key, key_id);
  add_earlier_keys(kube::make_at(object, {"data"}), before);
  return sealed(kube::kSecrets, std::move(object));
}

}  // namespace

Desired tls_ca_secret(const api::Cluster& cluster,
                      const std::string& certificate_pem,
                      const Sensitive<std::string>& key_pem) {
  Object object = lasting_secret(cluster, api::tls_ca_name(cluster));
  object["data"] = {{"ca.crt", base64_encode(certificate_pem)},
                    {"ca.key", base64_encode(key_pem.reveal())}};
  return sealed(kube::kSecrets, std::move(object));
}

Desired tls_server_secret(const api::Cluster& cluster,
                          const std::string& certificate_pem,
                          const Sensitive<std::string>& key_pem,
                          const std::string& ca_pem) {
  Object object = secret(cluster, api::tls_server_secret_name(cluster), "kubernetes.io/tls");
  object["data"] = {{"tls.crt", base64_encode(certificate_pem)},
                    {"tls.key", base64_encode(key_pem.reveal())},
                    {"ca.crt", base64_encode(ca_pem)}};
  return sealed(kube::kSecrets, std::move(object));
}

Desired unseal_key_secret(const api::Cluster& cluster,
                          const Sensitive<std::string>& key,
                          const std::string& key_id) {
  Object object = lasting_secret(cluster, api::unseal_key_name(cluster));
  add_key(object, key, key_id);
  return sealed(kube::kSecrets, std::move(object));
}

Desired seal_credentials_secret(const api::Cluster& cluster,
                                const std::map<std::string, Sensitive<std::string>>& values) {
  Object object = lasting_secret(cluster, api::seal_credentials_name(cluster));
  Object data;
  for (const auto& [key, value] : values) {
    data[key] = base64_encode(value.reveal());
  }
  object["data"] = std::move(data);
  return sealed(kube::kSecrets, std::move(object));
}

Desired unseal_key_next_secret(const api::Cluster& cluster,
                               const Sensitive<std::string>& key,
                               const std::string& key_id) {
  Object object = lasting_secret(cluster, api::unseal_key_next_name(cluster));
  add_key(object, key, key_id);
  return sealed(kube::kSecrets, std::move(object));
}

Desired unseal_key_previous_secret(const api::Cluster& cluster,
                                   const Sensitive<std::string>& key,
                                   const std::string& key_id) {
  Object object = lasting_secret(cluster, api::unseal_key_previous_name(cluster));
  add_key(object, key, key_id);
  return sealed(kube::kSecrets, std::move(object));
}

Desired unseal_key_copy(const api::Cluster& cluster,
                        const Sensitive<std::string>& key,
                        const std::string& key_id,
                        const Object& before) {
  return copy_named(api::unseal_key_copy_name(cluster), cluster, key, key_id, before);
}

Desired unseal_key_next_copy(const api::Cluster& cluster,
                             const Sensitive<std::string>& key,
                             const std::string& key_id,
                             const Object& before) {
  return copy_named(api::unseal_key_next_copy_name(cluster), cluster, key, key_id, before);
}

bool has_earlier_keys(const Object& copy) {
  const Object& data = kube::object_at(copy, {"data"});
  return std::any_of(data.begin(), data.end(), [](const auto& member) {
    return member.key().starts_with(api::kEarlierKeyEntry);
  });
}

bool has_keys_of(const Object& copy, const Object& other) {
  const Object& data = kube::object_at(copy, {"data"});
  const Object& others = kube::object_at(other, {"data"});
  return std::all_of(others.begin(), others.end(), [&data](const auto& member) {
    return !is_key(member) || has(data, member);
  });
}

Desired recovery_login_secret(const api::Cluster& cluster, const Sensitive<std::string>& key) {
  Object object = lasting_secret(cluster, api::recovery_login_name(cluster));
  add_key(object, key, {});
  return sealed(kube::kSecrets, std::move(object));
}

Desired root_token_secret(const api::Cluster& cluster,
                          const Sensitive<std::string>& token,
                          const Sensitive<std::string>& recovery_key,
                          const std::string& volume_uid) {
  Object object = lasting_secret(cluster, api::root_token_name(cluster));
  // A kubelet keeps an immutable Secret by its name, and each empty server has another token.
  object["immutable"] = !api::awaits_snapshot(cluster);
  kube::make_at(object, {"metadata", "annotations"})[api::kVolumeUidAnnotation] = volume_uid;
  Object data{{"token", base64_encode(token.reveal())}};
  if (!recovery_key.empty()) {
    data["recovery-key"] = base64_encode(recovery_key.reveal());
  }
  object["data"] = std::move(data);
  return sealed(kube::kSecrets, std::move(object));
}

}  // namespace baokeeper::resources
