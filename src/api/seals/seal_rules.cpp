#include "seal_rules.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::api {
namespace {

constexpr std::string_view kOwnSecrets[] = {"-unseal-key",
                                            "-unseal-key-copy",
                                            "-unseal-key-copy-next",
                                            "-unseal-key-next",
                                            "-unseal-key-previous",
                                            "-seal-credentials",
                                            "-root-token",
                                            "-login-token",
                                            "-interim-token",
                                            "-recovery-login",
                                            "-tls-ca",
                                            "-tls-server"};

void check_blocks(const Cluster& cluster, const SealKind& kind, Problems& problems) {
  const auto& unseal = object_at(cluster.spec, schema::kSpec.unseal);
  for (const SealKind* other : seal_kinds()) {
    if (other != &kind && at(unseal, other->block).is_object()) {
      invalid(problems,
              fmt::format("spec.unseal.{}", name_of(other->block)),
              fmt::format("belongs to type {}; remove it or change spec.unseal.type", other->type));
    }
  }
  if (!has_static_seal(cluster) && !at(unseal, kind.block).is_object()) {
    invalid(problems,
            fmt::format("spec.unseal.{}", name_of(kind.block)),
            fmt::format("is needed for type {}", kind.type));
  }
}

void check_credentials(const Cluster& cluster, Problems& problems) {
  const std::string path = "spec.unseal.credentialsSecretRef";
  const auto name = text_at(cluster.spec, schema::kSpec.unseal.credentialsSecretRef.name);
  if (!name.empty() && !written_credentials(cluster).empty()) {
    invalid(problems,
            path,
            "names a Secret with credentials, and spec.unseal has some as well; remove those");
  } else if (is_operators_own(name)) {
    invalid(problems,
            path + ".name",
            "must not name a Secret in which the operator keeps keys or tokens; make one of your "
            "own for the seal");
  }
}

void check_previous_key(const Cluster& cluster, Problems& problems) {
  if (is_operators_own(
          text_at(cluster.spec, schema::kSpec.unseal.static_.previousKeySecretRef.name))) {
    invalid(problems,
            "spec.unseal.static.previousKeySecretRef.name",
            "must not name a Secret in which the operator keeps keys or tokens; copy the key into "
            "one of your own");
  }
}

void check_plugin(const Cluster& cluster, const SealKind& kind, Problems& problems) {
  const auto version = parse_version(cluster.version());
  const auto since = parse_version(kind.plugin_since);
  const std::string name = seal_name(cluster);
  if (!since.ok() || !version.ok() || *version < *since || seal_plugin(cluster) != nullptr) {
    return;
  }
  const std::string entry =
      kind.plugin_image.empty()
          ? fmt::format("type: kms and name: {}", name)
          : fmt::format(
                "type: kms, name: {}, image: {}, version: {}, binaryName: {} and the "
                "sha256sum of the binary",
                name,
                kind.plugin_image,
                kind.plugin_version,
                kind.plugin_image.substr(kind.plugin_image.rfind('/') + 1));
  invalid(problems,
          "spec.plugins",
          fmt::format("needs an entry for the seal, because OpenBao {} has {} only as a plugin: {}",
                      cluster.version(),
                      name,
                      entry));
}

}  // namespace

bool is_operators_own(std::string_view secret) {
  return std::any_of(std::begin(kOwnSecrets), std::end(kOwnSecrets), [secret](const auto& end) {
    return secret.ends_with(end);
  });
}

void check_seal(const Cluster& cluster, Problems& problems) {
  const auto type = text_at(cluster.spec, schema::kSpec.unseal.type);
  const SealKind& kind = seal_kind(cluster);
  if (!type.empty() && type != kind.type) {
    std::string types;
    for (const SealKind* known : seal_kinds()) {
      types += (types.empty() ? "" : ", ") + std::string(known->type);
    }
    invalid(problems, "spec.unseal.type", "must be one of: " + types);
    return;
  }
  check_blocks(cluster, kind, problems);
  check_credentials(cluster, problems);
  check_previous_key(cluster, problems);
  check_plugin(cluster, kind, problems);
  if (kind.check != nullptr) {
    kind.check(cluster, problems);
  }
}

void notice_seal(const Cluster& cluster, Problems& notices) {
  const SealKind& kind = seal_kind(cluster);
  if (!written_credentials(cluster).empty()) {
    const std::string path = fmt::format("spec.unseal.{}", name_of(kind.block));
    notices.push_back(
        {path,
         "SecretInSpec",
         fmt::format(
             "{0} has secrets, which everybody sees who may read the OpenBaoCluster. Copy Secret "
             "{1}, name the copy in spec.unseal.credentialsSecretRef, and remove them from {0}.",
             path,
             seal_credentials_name(cluster))});
  }
  const auto& block = seal_block(cluster);
  for (const SealSetting& setting : kind.settings) {
    if (setting.key.empty() && block.contains(name_of(setting.field))) {
      const std::string path =
          fmt::format("spec.unseal.{}.{}", name_of(kind.block), name_of(setting.field));
      notices.push_back(
          {path,
           "SettingWithoutEffect",
           path + " has no effect, because OpenBao has no such setting. Remove the field."});
    }
  }
}

}  // namespace baokeeper::api
