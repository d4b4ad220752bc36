// Rules about what people add to the servers' pods. Whatever would break the operator's hold on a
// pod is refused by name.

#include "../seals/seal_rules.hpp"
#include "field_rules.hpp"
#include "fields.hpp"
#include "value_checks.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/pod_extras.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <set>

namespace baokeeper::api {
namespace {

/// After BAO_ or VAULT_. Every other such variable wins over the configuration file, or redirects
/// the client of the transit seal.
constexpr std::string_view kTuningVariables[] = {"ALLOW_PENDING_REMOVAL_MOUNTS",
                                                 "DISABLE_KV_GAUGE",
                                                 "DISABLE_PUBLIC_ACME",
                                                 "DISABLE_USER_LOCKOUT",
                                                 "GRPC_MAX_STREAMS",
                                                 "LEASE_REVOCATION_WORKERS",
                                                 "POSTUNSEAL_FUNC_CONCURRENCY",
                                                 "RAFT_DISABLE_MAP_POPULATE",
                                                 "RAFT_FREELIST_SYNC",
                                                 "RAFT_FREELIST_TYPE",
                                                 "RAFT_INITIAL_MMAP_SIZE",
                                                 "ROLLBACK_WORKERS",
                                                 "SKIP_LOGGING_LEASE_EXPIRATIONS"};

/// By seal: the variables of its cloud's library, which win over spec.unseal.
constexpr std::pair<std::string_view, std::string_view> kCloudPrefixes[] = {
    {"awskms", "AWS_"}, {"azurekeyvault", "AZURE_"}, {"gcpckms", "GOOGLE_"}, {"ocikms", "OCI_"}};

bool is_seal_variable(const Cluster& cluster, std::string_view name) {
  const SealKind& kind = seal_kind(cluster);
  const auto is_of_cloud = [&](const auto& row) {
    return row.first == kind.type && name.starts_with(row.second);
  };
  const auto is_named = [name](const kube::json::value& entry) {
    return entry.is_object() && text_at(entry.get_object(), schema::kPkcs11Variable.name) == name;
  };
  const auto& runtime = object_at(cluster.spec, schema::kSpec.unseal.pkcs11.runtime);
  return name.find("_WRAPPER_") != std::string_view::npos ||
         std::ranges::any_of(kCloudPrefixes, is_of_cloud) ||
         std::ranges::count(kind.credentials, name, &SealCredential::target) > 0 ||
         std::ranges::any_of(array_at(runtime, schema::kPkcs11Runtime.env), is_named) ||
         std::ranges::any_of(array_at(runtime, schema::kPkcs11Runtime.fileEnv), is_named);
}

/// The way out for a variable that may not be set; "" for one that may.
std::string_view why_variable_refused(const Cluster& cluster, std::string_view name) {
  const std::string folded = lower(name);
  if (folded == "https_proxy" || folded == "http_proxy" || folded == "no_proxy") {
    return "set spec.network.httpsProxy and noProxy instead";
  }
  if (name == "SSL_CERT_DIR" || name == "SSL_CERT_FILE") {
    return "name the certificates in spec.trust.caBundles instead";
  }
  if (is_seal_variable(cluster, name)) {
    return "it would change the seal, so use spec.unseal";
  }
  if (name.starts_with("BAO_") || name.starts_with("VAULT_")) {
    return std::ranges::count(kTuningVariables, name.substr(name.find('_') + 1)) > 0
               ? ""
               : "it would win over the operator's configuration, so use spec.configuration";
  }
  const bool reserved = name == "HOSTNAME" || name == "POD_IP" || name == "UMASK" ||
                        name == "PATH" || name.starts_with("LD_") ||
                        name.starts_with("BAOKEEPER_") || name.starts_with("KUBERNETES_SERVICE_");
  return reserved ? "the server's start depends on it, so remove it" : "";
}

std::size_t count_given(const Object& object, std::string_view except = {}) {
  return static_cast<std::size_t>(std::ranges::count_if(object, [except](const auto& member) {
    return member.key() != except && !member.value().is_null();
  }));
}

void check_variables(const Cluster& cluster, Problems& problems) {
  std::set<std::string> names;
  std::size_t index = 0;
  for (const auto& entry : array_at(cluster.spec, schema::kSpec.env)) {
    const std::string path = fmt::format("spec.env[{}]", index++);
    const Object variable = entry.is_object() ? entry.get_object() : Object();
    const auto name = text_at(variable, schema::kVariable.name);
    const auto is_plain = [](unsigned char c) {
      return std::isalnum(c) != 0 || c == '_' || c == '.' || c == '-';
    };
    if (name.empty() || !std::ranges::all_of(name, is_plain) || !names.emplace(name).second) {
      invalid(problems, path + ".name", "must be unique, and made of letters, digits, _, . and -");
    } else if (const auto way_out = why_variable_refused(cluster, name); !way_out.empty()) {
      invalid(problems, path + ".name", fmt::format("must not be {}: {}", name, way_out));
    }
    const auto& from = at(variable, schema::kVariable.valueFrom);
    if (from.is_object() &&
        (count_given(from.get_object()) != 1 || !is_missing(variable, schema::kVariable.value))) {
      invalid(problems, path + ".valueFrom", "must name exactly one source, and excludes value");
    }
  }
}

void check_volumes(const Cluster& cluster, Problems& problems) {
  const auto audit = audit_storage(cluster);
  std::set<std::string> names;
  std::size_t index = 0;
  for (const auto& entry : array_at(cluster.spec, schema::kSpec.volumes)) {
    const std::string path = fmt::format("spec.volumes[{}]", index++);
    const Object volume = entry.is_object() ? entry.get_object() : Object();
    const std::string name(text_at(volume, schema::kVolume.name));
    const std::string directory = std::string(kVolumesDirectory) + name;
    if (name.empty() || !is_dns_label("mnt-" + name) || !names.insert(name).second) {
      invalid(problems,
              path + ".name",
              "must be unique, and made of lower-case letters, digits and hyphens");
    } else if (audit && (audit->directory == directory || audit->holds(directory))) {
      invalid(problems,
              path + ".name",
              "gives a directory that spec.auditFileStorage.mountPath has; choose another");
    }
    if (!at(volume, schema::kVolume.hostPath).is_null()) {
      invalid(problems,
              path + ".hostPath",
              "is refused, because restricted pods may not mount a node's files; use a PVC, a "
              "Secret or a ConfigMap");
    } else if (count_given(volume, name_of(schema::kVolume.name)) != 1) {
      invalid(problems,
              path,
              "must have exactly one of secret, configMap, projected, emptyDir, "
              "persistentVolumeClaim, csi and image");
    }
  }
}

void check_references(const Cluster& cluster, Problems& problems) {
  const std::string& own = cluster.key.name;
  for (const Reference& reference : references(cluster)) {
    if (reference.name.empty() || !check_dns_subdomain(kube::json::value(reference.name)).empty()) {
      invalid(problems, reference.field, "must name an object of this namespace");
    } else if (reference.kind == Reference::Kind::Secret && is_operators_own(reference.name)) {
      invalid(problems,
              reference.field,
              "must not name a Secret in which the operator keeps keys or tokens; a cluster's CA "
              "certificate is in its ConfigMap NAME-connection");
    } else if (reference.kind == Reference::Kind::Claim &&
               (reference.name.starts_with(fmt::format("data-{}-", own)) ||
                reference.name.starts_with(fmt::format("{}-{}-", kAuditClaimTemplate, own)))) {
      invalid(problems, reference.field, "must not name the PVC of a server");
    }
  }
  std::size_t index = 0;
  for (const auto& bundle : array_at(cluster.spec, schema::kSpec.trust.caBundles)) {
    if (bundle.is_object() && count_given(bundle.get_object()) != 1) {
      invalid(problems,
              fmt::format("spec.trust.caBundles[{}]", index),
              "must have exactly one of configMapKeyRef and secretKeyRef");
    }
    ++index;
  }
}

std::string check_plugin_directory(const kube::json::value& value) {
  const std::string path = std::string(text_of(value)) + "/";
  const auto is_below = [&path](std::string_view taken) { return path.starts_with(taken); };
  constexpr std::string_view kTaken[] = {
      "/bao/", "/etc/", "/utils/", "/tmp/", "/var/run/", "/proc/", "/sys/", "/dev/"};
  const bool plain = path.starts_with('/') && path.find("//") == std::string::npos &&
                     path.find("/.") == std::string::npos && check_lines(value).empty();
  // An empty volume may be mounted there, which must not hide the image's programs.
  const bool deep = std::ranges::count(path, '/') > 2 && !path.ends_with("bin/");
  return plain && (deep || path == "/plugins/") && std::ranges::none_of(kTaken, is_below)
             ? ""
             : "must be a directory of its own without a slash at the end, such as /opt/plugins, "
               "and not below /bao, /etc, /tmp or /utils";
}

}  // namespace

void add_pod_extra_rules(FieldTable& table) {
  using schema::kSpec;
  table.add({
      {.field = kSpec.scheduling.tolerations, .opaque = true},
      {.field = kSpec.scheduling.affinity, .opaque = true},
      {.field = kSpec.scheduling.topologySpreadConstraints, .opaque = true},
      {kSpec.scheduling.priorityClassName, check_dns_subdomain},
      {kSpec.readReplicas.template_.scheduling.priorityClassName, check_dns_subdomain},
      {kSpec.configuration.plugin.directory, check_plugin_directory},
  });
}

void check_pod_extras(const Cluster& cluster, Problems& problems) {
  check_variables(cluster, problems);
  check_volumes(cluster, problems);
  check_references(cluster, problems);
  check_pod_metadata(
      object_at(cluster.spec, schema::kSpec.storage.metadata), "spec.storage.metadata", problems);
}

void notice_scheduling(const Cluster& cluster, Problems& notices) {
  const auto& field = schema::kSpec.scheduling.affinity.podAntiAffinity
                          .requiredDuringSchedulingIgnoredDuringExecution;
  const std::string terms = kube::canonical_text(kube::json::value(array_at(cluster.spec, field)));
  if (terms.find("\"openbao\"") != std::string::npos ||
      terms.find(fmt::format("\"{}\"", cluster.key.name)) != std::string::npos) {
    notices.push_back(
        {"spec." + path_of(field),
         "AntiAffinityTooWide",
         "spec.scheduling.affinity.podAntiAffinity selects pods of this cluster. That also keeps "
         "its Jobs and the new servers of a blue-green upgrade away from every server. Use "
         "spec.scheduling.spread instead."});
  }
}

}  // namespace baokeeper::api
