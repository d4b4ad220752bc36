#include "baokeeper/api/one_secret/copy.hpp"

#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"

namespace baokeeper::api {
namespace {

/// `field` is a path from the spec of a cluster, and a template has the same names.
void take_field(Object& to, const Object& from, const schema::Field& field) {
  if (const auto& value = at(from, field); !value.is_null()) {
    put_at(to, field) = value;
  }
}

Object static_seal_of_copy(const Cluster& live, std::string_view name) {
  Object spec;
  take_field(spec, live.spec, schema::kSpec.unseal.static_.currentKey);
  put_at(spec, schema::kSpec.unseal.type) = "static";
  if (const auto previous = previous_key(live)) {
    put_at(spec, schema::kSpec.unseal.static_.previousKeySecretRef.name) = lent_secret_name(name);
    put_at(spec, schema::kSpec.unseal.static_.previousKeyID) = previous->key_id;
  }
  return object_at(spec, schema::kSpec.unseal);
}

Object outside_seal_of_copy(const Cluster& live, std::string_view name) {
  Object unseal = object_at(live.spec, schema::kSpec.unseal);
  const SealKind& kind = seal_kind(live);
  for (const SealSetting& setting : kind.settings) {
    if (setting.kind == SealSetting::Secret) {
      erase_at(make_at(unseal, kind.block), setting.field);
    }
  }
  if (!lent_secret(live).empty()) {
    put_at(unseal, schema::kUnseal.credentialsSecretRef.name) = lent_secret_name(name);
  }
  return unseal;
}

/// Labels stay behind: a Service or a NetworkPolicy that selects them must not select the copy.
void add_what_seals_need(Object& copy, const Cluster& live) {
  put_at(copy, schema::kClusterTemplate.serviceAccount.name) = service_account_name(live);
  for (const auto* field : schema::Fields{&schema::kSpec.podMetadata.annotations,
                                          &schema::kSpec.trust,
                                          &schema::kSpec.env,
                                          &schema::kSpec.volumes}) {
    take_field(copy, live.spec, *field);
  }
  constexpr std::string_view kAzureIdentity = "azure.workload.identity/use";
  const auto& labels = object_at(live.spec, schema::kSpec.podMetadata.labels);
  if (const auto* use = labels.if_contains(kAzureIdentity)) {
    make_at(copy, schema::kClusterTemplate.podMetadata.labels)[kAzureIdentity] = *use;
  }
  if (const Object* plugin = seal_plugin(live)) {
    put_at(copy, schema::kClusterTemplate.plugins).emplace_array().emplace_back(*plugin);
    take_field(copy, live.spec, schema::kSpec.configuration.plugin);
  }
}

}  // namespace

std::string secrets_for(const Restore& restore) {
  return std::string(text_at(restore.spec, schema::kRestoreSpec.secretsFor));
}

std::string reader_name(std::string_view copy) { return std::string(copy) + "-reader"; }

void prepare_for_reader(Cluster& copy) {
  Object reader;
  kube::make_at(reader, {"podSelector", "matchLabels"})[kReaderOfLabel] = copy.key.name;
  Object listener;
  put_at(listener, schema::kExtraListener.name) = kReaderContainer;
  put_at(listener, schema::kExtraListener.port) = kReaderPort;
  put_at(listener, schema::kExtraListener.allowGenerateRoot) = true;
  put_at(listener, schema::kExtraListener.from).emplace_array().emplace_back(std::move(reader));
  put_at(copy.spec, schema::kSpec.configuration.extraListeners)
      .emplace_array()
      .emplace_back(std::move(listener));
  if (!text_at(copy.spec, schema::kSpec.serviceAccount.name).empty()) {
    copy.annotations[std::string(kBorrowedAccountAnnotation)] = "true";
  }
}

bool borrows_account(const Cluster& cluster) {
  return cluster.annotation(kBorrowedAccountAnnotation) == "true";
}

std::string lent_secret(const Cluster& live) {
  if (const auto previous = previous_key(live)) {
    return previous->secret;
  }
  return written_credentials(live).empty() ? std::string() : seal_secret_name(live);
}

std::string lent_secret_name(std::string_view copy) { return std::string(copy) + "-lent"; }

Object copy_template(const Cluster& live, std::string_view name) {
  const Release release = live.release().value_or(Release{});
  Object copy;
  put_at(copy, schema::kClusterTemplate.version) = release.version;
  put_at(copy, schema::kClusterTemplate.image) = release.image;
  put_at(copy, schema::kClusterTemplate.tls.enabled) = true;
  for (const auto* field : schema::Fields{&schema::kSpec.storage.size,
                                          &schema::kSpec.storage.storageClassName,
                                          &schema::kSpec.resources,
                                          &schema::kSpec.jobResources,
                                          &schema::kSpec.initContainer,
                                          &schema::kSpec.imagePullSecrets,
                                          &schema::kSpec.probes,
                                          &schema::kSpec.scheduling.nodeSelector,
                                          &schema::kSpec.scheduling.tolerations,
                                          &schema::kSpec.scheduling.affinity.nodeAffinity}) {
    take_field(copy, live.spec, *field);
  }
  const bool is_static = has_static_seal(live);
  put_at(copy, schema::kClusterTemplate.unseal) =
      is_static ? static_seal_of_copy(live, name) : outside_seal_of_copy(live, name);
  if (!is_static) {
    add_what_seals_need(copy, live);
  }
  return copy;
}

void add_surroundings(Object& spec, const Cluster& live) {
  for (const auto* field : schema::Fields{&schema::kSpec.network.dnsNamespace,
                                          &schema::kSpec.network.dnsEndpointIPs,
                                          &schema::kSpec.network.apiServerCIDR,
                                          &schema::kSpec.network.apiServerEndpointIPs,
                                          &schema::kSpec.securityContext,
                                          &schema::kSpec.workloadHardening,
                                          &schema::kSpec.jobPodMetadata}) {
    take_field(spec, live.spec, *field);
  }
}

}  // namespace baokeeper::api
