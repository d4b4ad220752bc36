#include "kinds.hpp"

#include "baokeeper/api/least_versions.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/version.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

constexpr const SealKind* kKinds[] = {&seals::kStatic,
                                      &seals::kTransit,
                                      &seals::kAwsKms,
                                      &seals::kAzureKeyVault,
                                      &seals::kGcpCloudKms,
                                      &seals::kKmip,
                                      &seals::kOciKms,
                                      &seals::kPkcs11,
                                      &seals::kPlugin};

/// Azure's workload identity: the only one that has to be named on both the pod and its account.
std::string_view azure_workload_client(const Cluster& cluster) {
  return &seal_kind(cluster) == &seals::kAzureKeyVault
             ? text_at(cluster.spec, schema::kSpec.unseal.azureKeyVault.workloadIdentity.clientID)
             : std::string_view{};
}

}  // namespace

std::string_view SealSetting::text_in(const Object& block) const {
  return kube::text_at(block, {name_of(field)});
}

std::span<const SealKind* const> seal_kinds() { return kKinds; }

const SealKind& seal_kind(const Cluster& cluster) {
  const auto type = text_at(cluster.spec, schema::kSpec.unseal.type);
  const auto found = std::find_if(std::begin(kKinds), std::end(kKinds), [type](const auto* kind) {
    return kind->type == type;
  });
  return found == std::end(kKinds) ? seals::kStatic : **found;
}

const Object& seal_block(const Cluster& cluster) {
  return object_at(object_at(cluster.spec, schema::kSpec.unseal), seal_kind(cluster).block);
}

bool has_static_seal(const Cluster& cluster) { return &seal_kind(cluster) == &seals::kStatic; }

bool brings_seal_key(const Cluster& cluster) {
  return has_static_seal(cluster) &&
         !text_at(cluster.spec, schema::kSpec.unseal.credentialsSecretRef.name).empty();
}

std::string seal_name(const Cluster& cluster) {
  const SealKind& kind = seal_kind(cluster);
  return std::string(&kind == &seals::kPlugin
                         ? text_at(cluster.spec, schema::kSpec.unseal.kms.pluginName)
                         : kind.type);
}

const Object* seal_plugin(const Cluster& cluster) {
  const std::string name = seal_name(cluster);
  for (const auto& element : array_at(cluster.spec, schema::kSpec.plugins)) {
    const auto* plugin = element.if_object();
    if (plugin != nullptr && text_at(*plugin, schema::kPlugin.type) == "kms" &&
        text_at(*plugin, schema::kPlugin.name) == name) {
      return plugin;
    }
  }
  return nullptr;
}

bool lacks_seal_plugin(const Cluster& cluster) {
  if (const auto release = cluster.release();
      release && is_before(release->version, kKmsPluginsSince)) {
    return false;  // these cannot run it, so it comes with the version
  }
  const auto since = parse_version(seal_kind(cluster).plugin_since);
  const auto version = parse_version(cluster.version());
  return since.ok() && version.ok() && *version >= *since &&
         text_at(cluster.status, schema::kStatus.workload.sealPlugin) != seal_name(cluster);
}

std::map<std::string, Sensitive<std::string>> written_credentials(const Cluster& cluster) {
  const SealKind& kind = seal_kind(cluster);
  std::map<std::string, Sensitive<std::string>> written;
  for (const SealSetting& setting : kind.settings) {
    const auto value = setting.text_in(seal_block(cluster));
    if (setting.kind == SealSetting::Secret && !value.empty()) {
      written.emplace(setting.key, std::string(value));
    }
  }
  return written;
}

Object without_credentials(Object unseal) {
  for (const SealKind* kind : kKinds) {
    for (const SealSetting& setting : kind->settings) {
      if (setting.kind == SealSetting::Secret &&
          !setting.text_in(object_at(unseal, kind->block)).empty()) {
        put_at(make_at(unseal, kind->block), setting.field) = kMovedToSecret;
      }
    }
  }
  return unseal;
}

std::string seal_secret_name(const Cluster& cluster) {
  if (has_static_seal(cluster)) {
    return {};
  }
  const auto name = text_at(cluster.spec, schema::kSpec.unseal.credentialsSecretRef.name);
  return name.empty() && !written_credentials(cluster).empty() ? seal_credentials_name(cluster)
                                                               : std::string(name);
}

Object seal_pod_labels(const Cluster& cluster) {
  return azure_workload_client(cluster).empty() ? Object{}
                                                : Object{{"azure.workload.identity/use", "true"}};
}

Object seal_account_annotations(const Cluster& cluster) {
  const auto client = azure_workload_client(cluster);
  return client.empty() ? Object{} : Object{{"azure.workload.identity/client-id", client}};
}

}  // namespace baokeeper::api
