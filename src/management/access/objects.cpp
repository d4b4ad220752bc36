// The ConfigMap and the SecretStore beside an OpenBaoAccess. The access owns them, so Kubernetes
// deletes them with it. Reactor thread only.
#include "accesses.hpp"

#include "baokeeper/base/sentences.hpp"
#include "baokeeper/resources/management.hpp"

namespace baokeeper::management {
namespace {

using resources::kSecretStores;

/// It says whose the object is: a backup tool restores it without its owner.
constexpr std::string_view kAccessAnnotation = "openbao.org/access";

kube::Object beside(const kube::Object& access,
                    const kube::Resource& resource,
                    std::string_view name) {
  const ObjectKey key = kube::key_of(access);
  const kube::Object owner{{"apiVersion", kube::kOpenBaoAccesses.api_version()},
                           {"kind", kube::kOpenBaoAccesses.kind},
                           {"name", key.name},
                           {"uid", kube::uid_of(access)},
                           {"controller", true}};
  return {{"apiVersion", resource.api_version()},
          {"kind", resource.kind},
          {"metadata",
           {{"name", name},
            {"namespace", key.namespace_},
            {"annotations", kube::Object{{kAccessAnnotation, key.name}}},
            {"ownerReferences", kube::json::array{owner}}}}};
}

kube::Object render_map(const kube::Object& access, const Grant& grant, kube::Object data) {
  kube::Object map =
      beside(access, kube::kConfigMaps, api::access_map_name(kube::key_of(access).name));
  data[api::kAccessMountKey] = api::kAccessMount;
  data[api::kAccessRoleKey] = grant.role_name;
  data[api::kAccessAudienceKey] = grant.audience;
  data[api::kAccessPrefixKey] = grant.prefix;
  if (grant.former_policy.empty()) {
    kube::make_at(map, {"metadata", "annotations"})[kPolicyAnnotation] = grant.policy_name;
  }
  map["data"] = std::move(data);
  return map;
}

/// With provider vault: External Secrets' own provider for OpenBao has no JWT login.
kube::Object render_store(const kube::Object& access,
                          const Grant& grant,
                          const kube::Object& connection) {
  const std::string name = kube::key_of(access).name;
  kube::Object store = beside(access, kSecretStores, name);
  kube::Object& vault = kube::make_at(store, {"spec", "provider", "vault"});
  vault["server"] = kube::text_at(connection, {"address"});
  vault["path"] = grant.kv_mount;
  vault["version"] = fmt::format("v{}", grant.kv_version);
  if (connection.contains("ca.crt")) {
    vault["caProvider"] = {
        {"type", "ConfigMap"}, {"name", api::access_map_name(name)}, {"key", "ca.crt"}};
  }
  kube::Object& jwt = kube::make_at(vault, {"auth", "jwt"});
  jwt["path"] = api::kAccessMount;
  jwt["role"] = grant.role_name;
  kube::Object& token = kube::make_at(jwt, {"kubernetesServiceAccountToken"});
  kube::make_at(token, {"serviceAccountRef"})["name"] = grant.service_account;
  // Audiences of serviceAccountRef would come on top of the default, "vault".
  token["audiences"].emplace_array().emplace_back(grant.audience);
  return store;
}

bool belongs_to(const kube::Object& live, std::string_view access) {
  return kube::annotation_of(live, kAccessAnnotation) == access;
}

/// A new one is created and not applied, so that it never overwrites one that has just come.
Answer put_beside(kube::Api& api, kube::Resource resource, kube::Object wanted) {
  const kube::Ref ref{resource, kube::key_of(wanted)};
  const kube::WriteOptions options{.field_manager = kFieldManager};
  const auto live = co_await api.get(ref);
  if (live.is(ErrorKind::NotFound)) {
    co_return co_await api.create(ref, std::move(wanted), options);
  }
  if (!live || kube::contains(*live, wanted)) {
    co_return live;
  }
  if (!belongs_to(*live, kube::annotation_of(wanted, kAccessAnnotation))) {
    co_return make_error(
        ErrorKind::AlreadyExists,
        "it exists and is somebody else's; delete it, or give the access another name");
  }
  kube::make_at(wanted, {"metadata"})["uid"] = kube::uid_of(*live);
  co_return co_await api.merge_patch(ref, std::move(wanted), options);
}

/// A user who never asked for one need not have its CRD, nor the operator the right to it.
Answer drop_store(kube::Api& api, ObjectKey access) {
  const kube::Ref ref{kSecretStores, access};
  const auto live = co_await api.get(ref);
  if (!live || !belongs_to(*live, access.name)) {
    co_return live || !is_transient(live.error().kind) ? Result<kube::Object>(kube::Object())
                                                       : live;
  }
  const auto removed = co_await api.remove(ref, {.uid = std::string(kube::uid_of(*live))});
  co_return removed.is(ErrorKind::NotFound) ? Result<kube::Object>(kube::Object()) : removed;
}

Outcome object_refused(std::string_view what, const Error& error) {
  const Reason reason =
      is_transient(error.kind) ? Reason("ClusterBusy") : Reason("AccessObjectRefused");
  return {reason,
          as_sentence(fmt::format("The operator could not write {}: {}", what, error.message))};
}

}  // namespace

Problem write_access_objects(Pass& pass, kube::Object access, Grant grant) {
  kube::Api& api = pass.services.api;
  const ObjectKey key = kube::key_of(access);
  const kube::Object connection = pass.memory.access.connection;
  const auto map =
      co_await put_beside(api, kube::kConfigMaps, render_map(access, grant, connection));
  if (!map) {
    co_return object_refused("ConfigMap " + api::access_map_name(key.name), map.error());
  }
  Result<kube::Object> store = kube::Object();
  if (flag_at(access, schema::kOpenBaoAccess.spec.secretStore)) {
    store = co_await put_beside(api, kSecretStores, render_store(access, grant, connection));
  } else if (kube::number_at(access, {"metadata", "generation"}) > 1) {
    store = co_await drop_store(api, key);
  }
  if (store.is(ErrorKind::NotFound)) {
    co_return Outcome{
        "AccessObjectRefused",
        "spec.secretStore: Kubernetes has no SecretStore of external-secrets.io/v1. Install "
        "External Secrets 0.16.2 or later, or remove the field. The ServiceAccount can log in."};
  }
  if (!store) {
    co_return object_refused("SecretStore " + key.name, store.error());
  }
  co_return std::nullopt;
}

}  // namespace baokeeper::management
