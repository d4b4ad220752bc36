#include "recovery_kit.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/restore_from/recovery_login.hpp"
#include "baokeeper/api/restore_from/snapshot_key.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/hash.hpp"

#include <algorithm>
#include <set>

namespace baokeeper::plugin {
namespace {

using kube::Object;
using schema::kSpec;

constexpr std::size_t kMarkDigits = 12;

/// The operator keeps the key from before a rotation. The newest snapshot may need it, so it goes
/// before another one that spec names.
bool keeps_previous_key(const api::Cluster& cluster) {
  const auto kept = text_at(cluster.status, schema::kStatus.workload.previousKeyID);
  return api::has_static_seal(cluster) && !kept.empty() &&
         (text_at(cluster.spec, kSpec.unseal.static_.previousKeySecretRef.name).empty() ||
          text_at(cluster.spec, kSpec.unseal.static_.previousKeyID) != kept);
}

/// The operator finds these by the cluster's name.
std::vector<KitSecret> own_secrets(const api::Cluster& cluster) {
  std::vector<KitSecret> own;
  if (api::has_static_seal(cluster)) {
    own.push_back({api::unseal_key_name(cluster), "the seal key", true});
  } else {
    const bool prepared = !text_at(cluster.status, schema::kStatus.workload.recoveryLogin).empty();
    own.push_back({api::recovery_login_name(cluster), "the new operator's login", prepared});
  }
  if (keeps_previous_key(cluster)) {
    own.push_back({api::unseal_key_previous_name(cluster), "the seal key of older snapshots"});
  }
  own.push_back({api::root_token_name(cluster), "the root token and the recovery key"});
  if (cluster.tls_enabled() && cluster.tls_mode() == api::TlsMode::OperatorManaged) {
    own.push_back({api::tls_ca_name(cluster), "the CA that clients trust"});
  }
  return own;
}

bool has_named(const std::vector<KitSecret>& secrets, std::string_view name) {
  return std::ranges::any_of(secrets, [name](const KitSecret& one) { return one.name == name; });
}

std::string name_in_kit(const api::Cluster& cluster,
                        const KitOrder& order,
                        const std::string& name) {
  if (name == api::unseal_key_previous_name(cluster)) {
    return order.name + "-former-seal-key";  // spec may not name a Secret of the operator's
  }
  return has_named(own_secrets(cluster), name) ? order.name + name.substr(cluster.key.name.size())
                                               : name;
}

Object kept_secret(const api::Cluster& cluster, const KitOrder& order, const Object& live) {
  const std::string name = kube::key_of(live).name;
  Object metadata{{"name", name_in_kit(cluster, order, name)},
                  {"namespace", cluster.key.namespace_}};
  if (has_named(own_secrets(cluster), name)) {
    kube::make_at(metadata, {"labels"})[api::kClusterLabel] = order.name;
  }
  Object data = kube::object_at(live, {"data"});
  if (name == api::unseal_key_name(cluster)) {
    data.emplace("key-id", base64_encode(api::current_key_id(cluster)));
  }
  const auto type = kube::text_at(live, {"type"});
  return {{"apiVersion", "v1"},
          {"kind", "Secret"},
          {"metadata", std::move(metadata)},
          {"type", type.empty() ? "Opaque" : type},
          {"data", std::move(data)}};
}

/// Snapshots may have audit devices that spec no longer shows, and no server leads unless it can
/// open their files.
void add_audit_files(api::Cluster& cluster) {
  const std::size_t problems = api::validate(cluster).size();
  for (const auto& file : array_at(cluster.status, schema::kStatus.workload.audit.files)) {
    const Object before = cluster.spec;
    kube::json::array files = array_at(cluster.spec, kSpec.formerAuditFiles);
    const bool named =
        kube::json::serialize(at(cluster.spec, kSpec.audit)).find(kube::json::serialize(file)) !=
        std::string::npos;
    if (named || std::ranges::count(files, file) > 0) {
      continue;
    }
    files.push_back(file);
    put_at(cluster.spec, kSpec.formerAuditFiles) = std::move(files);
    if (api::validate(cluster).size() > problems) {
      cluster.spec = before;  // a directory that the operator only guessed
    }
  }
}

Object spec_in_kit(const api::Cluster& live, const KitOrder& order) {
  api::Cluster cluster = live;
  // These were meant for a moment that will have passed.
  for (const auto* field : schema::Fields{&kSpec.moveFrom,
                                          &kSpec.restoreFrom,
                                          &kSpec.standby,
                                          &kSpec.paused,
                                          &kSpec.breakGlassAck,
                                          &kSpec.upgrade.requests}) {
    erase_at(cluster.spec, *field);
  }
  add_audit_files(cluster);
  Object spec = std::move(cluster.spec);
  put_at(spec, kSpec.restoreFrom.cluster) = live.key.name;
  put_at(spec, kSpec.restoreFrom.namespace_) = live.key.namespace_;
  put_at(spec, kSpec.restoreFrom.snapshot) = "latest";
  if (const auto peer = api::other_site(live)) {
    put_at(spec, kSpec.restoreFrom.peer) = api::snapshot_site_json(*peer);
  }
  if (flag_at(spec, kSpec.selfInit.enabled)) {
    put_at(spec, kSpec.selfInit.oidc.enabled) = true;
  }
  if (const std::string token(text_at(spec, kSpec.backup.tokenSecretRef.name)); !token.empty()) {
    put_at(spec, kSpec.backup.tokenSecretRef.name) = name_in_kit(live, order, token);
  }
  const std::string previous = api::unseal_key_previous_name(live);
  if (keeps_previous_key(live) && order.secrets.contains(previous)) {
    put_at(spec, kSpec.unseal.static_.previousKeySecretRef.name) =
        name_in_kit(live, order, previous);
    put_at(spec, kSpec.unseal.static_.previousKeyID) =
        text_at(live.status, schema::kStatus.workload.previousKeyID);
  }
  return spec;
}

/// `field` is the member that holds `value`, or the list that does.
void collect_secret_names(std::string_view field,
                          const kube::json::value& value,
                          std::set<std::string>& names) {
  if (const auto* text = value.if_string(); text != nullptr && field.ends_with("ecretName")) {
    names.emplace(*text);
  } else if (const auto* list = value.if_array()) {
    for (const auto& item : *list) {
      collect_secret_names(field, item, names);
    }
  } else if (const auto* object = value.if_object()) {
    if (field.ends_with("SecretRef") || field == "secretKeyRef" || field == "imagePullSecrets") {
      names.emplace(kube::text_at(*object, {"name"}));
    }
    for (const auto& member : *object) {
      collect_secret_names(member.key(), member.value(), names);
    }
  }
}

}  // namespace

std::vector<KitSecret> kit_secrets(const api::Cluster& cluster) {
  std::vector<KitSecret> all = own_secrets(cluster);
  const std::pair<const schema::Text*, const char*> named[] = {
      {&kSpec.unseal.credentialsSecretRef.name, "the seal's credentials"},
      {&kSpec.unseal.static_.previousKeySecretRef.name, "the seal key of older snapshots"},
      {&kSpec.backup.target.credentialsSecretRef.name, "the object store's credentials"},
      {&kSpec.backup.tokenSecretRef.name, "the token of backups"}};
  for (const auto& [field, purpose] : named) {
    std::string name(text_at(cluster.spec, *field));
    if (!name.empty() && !has_named(all, name)) {
      all.push_back({std::move(name), purpose, field != &kSpec.backup.tokenSecretRef.name});
    }
  }
  return all;
}

std::vector<std::string> secrets_outside_kit(const api::Cluster& cluster) {
  Object spec = cluster.spec;
  for (const auto* field : schema::Fields{
           &kSpec.moveFrom, &kSpec.restoreFrom, &kSpec.standby, &kSpec.selfInit.requests}) {
    erase_at(spec, *field);  // the new cluster reads none of theirs
  }
  std::set<std::string> names;
  collect_secret_names({}, spec, names);
  if (cluster.tls_enabled() && cluster.tls_mode() == api::TlsMode::External) {
    names.insert({api::tls_ca_name(cluster), api::tls_server_secret_name(cluster)});
  }
  const auto kept = kit_secrets(cluster);
  std::erase_if(names,
                [&kept](const std::string& name) { return name.empty() || has_named(kept, name); });
  return {names.begin(), names.end()};
}

std::string kit_mark(const api::Cluster& cluster) {
  const auto& workload = schema::kStatus.workload;
  std::string what = api::current_key_id(cluster);
  if (!api::has_static_seal(cluster)) {
    const auto login = api::parse_recovery_login(text_at(cluster.status, workload.recoveryLogin));
    what = api::seal_name(cluster) + "\n" +
           std::string(text_at(cluster.status, workload.sealKeyLocation)) + "\n" +
           (login ? login->secret_id : "");
  }
  return sha256_hex(what).substr(0, kMarkDigits);
}

std::string kit_annotation(const api::Cluster& cluster, const std::string& time) {
  const std::string peer = api::site_text(api::other_site(cluster));
  return kit_mark(cluster) + " " + time + (peer.empty() ? "" : " " + peer);
}

void keep_earlier_keys(KitOrder& order, const Object& secret) {
  Object& kept = order.earlier_keys;
  for (const auto& member : kube::object_at(secret, {"data"})) {
    const auto is_same = [&member](const auto& one) { return one.value() == member.value(); };
    if (!member.key().starts_with(api::kEarlierKeyEntry) ||
        (!member.key().starts_with(api::kNamedKeyEntry) && std::ranges::any_of(kept, is_same))) {
      continue;
    }
    std::string entry(member.key());
    while (kept.contains(entry) && kept.at(entry) != member.value()) {
      entry += "-former";
    }
    kept[entry] = member.value();
  }
}

std::vector<Object> kit_objects(const api::Cluster& cluster, const KitOrder& order) {
  std::vector<Object> objects;
  objects.push_back({{"apiVersion", "v1"},
                     {"kind", "Namespace"},
                     {"metadata", Object{{"name", cluster.key.namespace_}}}});
  const auto& seal = kSpec.unseal.static_;
  const bool names_kept_key =
      keeps_previous_key(cluster) && order.secrets.contains(api::unseal_key_previous_name(cluster));
  Object earlier_keys = order.earlier_keys;
  for (const auto& [name, live] : order.secrets) {
    if (names_kept_key && name == text_at(cluster.spec, seal.previousKeySecretRef.name)) {
      earlier_keys.emplace(api::earlier_key_entry(text_at(cluster.spec, seal.previousKeyID)),
                           kube::at(live, {"data", "key"}));
    } else {
      objects.push_back(kept_secret(cluster, order, live));
    }
  }
  if (!earlier_keys.empty()) {
    objects.push_back({{"apiVersion", "v1"},
                       {"kind", "Secret"},
                       {"metadata",
                        Object{{"name", api::former_keys_name(order.name)},
                               {"namespace", cluster.key.namespace_}}},
                       {"type", "Opaque"},
                       {"data", earlier_keys}});
  }
  Object metadata{{"name", order.name}, {"namespace", cluster.key.namespace_}};
  Object& annotations = kube::make_at(metadata, {"annotations"});
  if (order.name == cluster.key.name) {  // under another name, the kit does not find its backups
    annotations[kRecoveryKitAnnotation] = order.annotation;
  }
  for (const auto& [name, refusal] :
       {std::pair{api::kRecoveryLoginAnnotation, std::string_view("false")},
        std::pair{api::kRecoveryLoginAnnotation, std::string_view("true")},
        std::pair{api::kCreateLoginAnnotation, api::kNoLogin}}) {
    if (cluster.annotation(name) == refusal) {
      annotations[name] = refusal;
    }
  }
  objects.push_back({{"apiVersion", order.api_version},
                     {"kind", "OpenBaoCluster"},
                     {"metadata", std::move(metadata)},
                     {"spec", spec_in_kit(cluster, order)}});
  return objects;
}

}  // namespace baokeeper::plugin
