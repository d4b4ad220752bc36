// Rules about the object's identity, its size and its pods.

#include "field_rules.hpp"

#include "value_checks.hpp"

#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/quantity.hpp"
#include "baokeeper/base/tagged_version.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::api {
namespace {

/// "<c>-<10 characters>" is the revision label on pods and must fit into 63.
constexpr std::size_t kLongestName = 52;
/// "<c>-<revision>-<hash>" as well, of a StatefulSet's second set of servers.
constexpr std::size_t kLongestBlueGreenName = 35;
constexpr std::int64_t kMostReplicas = 15;
constexpr std::int64_t kLeastHardened = 3;

/// The static seal and self-initialisation came with 2.4.0.
const Version kOldestVersion{2, 4, 0, {}};

std::string in_quotes(std::string_view text) { return "\"" + std::string(text) + "\""; }

void check_version(const Cluster& cluster, Problems& problems) {
  const auto version = parse_version(cluster.version());
  if (!version.ok()) {
    invalid(problems,
            "spec.version",
            "must be a whole version such as 2.7.2, with an optional leading v; " +
                in_quotes(cluster.version()) + " is none");
  } else if (*version < kOldestVersion) {
    not_supported(problems,
                  "spec.version",
                  "servers before 2.4.0 have no static seal; set 2.4.0 "
                  "or newer");
  } else if (cluster.image().empty() && cluster.version().find('+') != std::string::npos) {
    invalid(problems,
            "spec.version",
            "has a part behind +, which no image tag can have; name the image of that build in "
            "spec.image");
  }
}

/// What the profile asks for and this release has. Of its demands one is left out, and told by
/// condition ProductionReady: a seal other than the static one.
void check_hardened(const Cluster& cluster, Problems& problems) {
  if (!cluster.tls_enabled() ||
      (cluster.tls_mode() == TlsMode::OperatorManaged && !has_public_listener(cluster))) {
    invalid(problems,
            "spec.tls",
            "must have enabled: true and mode External or ACME, or publicSecretName, for profile "
            "Hardened: clients get certificates that the operator does not issue");
  }
  if (cluster.replicas() < kLeastHardened) {
    invalid(problems, "spec.replicas", "must be at least 3 for profile Hardened");
  }
  if (!cluster.self_init()) {
    invalid(problems,
            "spec.selfInit.enabled",
            "must be true for profile Hardened, so that no root token is ever kept");
  }
  if (flag_at(cluster.spec, schema::kSpec.configuration.listener.tlsDisable, false)) {
    invalid(
        problems, "spec.configuration.listener.tlsDisable", "must be false for profile Hardened");
  }
}

void check_profile(const Cluster& cluster, Problems& problems) {
  switch (cluster.profile()) {
    case Profile::Development:
      return;
    case Profile::Unset:
      problems.push_back({"spec.profile",
                          "ProfileNotSet",
                          "spec.profile is empty, so the operator does nothing; set it to "
                          "Development or Hardened"});
      return;
    case Profile::Hardened:
      check_hardened(cluster, problems);
      return;
    case Profile::Other:
      invalid(problems, "spec.profile", "must be one of: Development, Hardened");
      return;
  }
}

void check_replicas(const Cluster& cluster, Problems& problems) {
  const std::int64_t replicas = cluster.replicas();
  if (replicas < 1 || replicas > kMostReplicas) {
    invalid(problems,
            "spec.replicas",
            fmt::format("must be from 1 to {}, because every write waits for most of them; for "
                        "more servers that answer reads, set spec.readReplicas.replicas",
                        kMostReplicas));
  }
}

/// An image that says which version it is must be the one that spec.version names. Digests and
/// other tags say nothing and pass.
void check_image(const Cluster& cluster, Problems& problems) {
  for (const auto& skipped : array_at(cluster.spec, schema::kSpec.upgrade.skipChecks)) {
    if (skipped.is_string() && skipped.get_string() == "ImageMatchesVersion") {
      return;
    }
  }
  const std::string image = cluster.image();
  const auto wanted = parse_version(cluster.version());
  const auto tagged = parse_version(image_tag(image));
  if (wanted.ok() && tagged.ok() && !is_build_of(*tagged, *wanted)) {
    problems.push_back({"spec.image",
                        "ImageVersionMismatch",
                        "spec.image has the tag " + std::string(image_tag(image)) +
                            ", but spec.version is " + cluster.version() +
                            "; make both name the same version, or leave spec.image out"});
  }
}

}  // namespace

void check_identity(const Cluster& cluster, Problems& problems) {
  const auto& name = cluster.key.name;
  if (!is_dns_label(name)) {
    invalid(problems,
            "metadata.name",
            "must begin with a letter and hold only lower-case letters, digits and hyphens; create "
            "the cluster under another name");
  } else if (name.size() > kLongestName) {
    invalid(problems,
            "metadata.name",
            "is longer than 52 characters, so the names of pods would be too long; create the "
            "cluster under a shorter name");
  } else if (name.size() > kLongestBlueGreenName &&
             text_at(cluster.spec, schema::kSpec.upgrade.strategy) == "BlueGreen") {
    invalid(problems,
            "spec.upgrade.strategy",
            "can be BlueGreen only for a cluster whose name has at most 35 characters, because the "
            "second set of servers adds 17; set it to RollingUpdate");
  }
  check_version(cluster, problems);
  check_image(cluster, problems);
  check_profile(cluster, problems);
}

void check_size(const Cluster& cluster, Problems& problems) {
  check_replicas(cluster, problems);
  const auto size = parse_quantity(text_at(cluster.spec, schema::kSpec.storage.size));
  if (!size.ok() || !(*size > 0)) {
    problems.push_back({"spec.storage.size",
                        "StorageInvalidSize",
                        "spec.storage.size must be a quantity above zero, such as 10Gi"});
  }
  check_resources(object_at(cluster.spec, schema::kSpec.resources), "spec.resources", problems);
  check_resources(
      object_at(cluster.spec, schema::kSpec.jobResources), "spec.jobResources", problems);
}

void check_resources(const Object& resources, const std::string& path, Problems& problems) {
  for (const auto* part : {&schema::kResources.requests, &schema::kResources.limits}) {
    for (const auto& quantity : object_at(resources, *part)) {
      const auto* text = quantity.value().if_string();
      if (!quantity.value().is_number() && (text == nullptr || !parse_quantity(*text).ok())) {
        invalid(problems,
                fmt::format("{}.{}.{}", path, name_of(*part), std::string_view(quantity.key())),
                "must be a quantity such as 500m or 1Gi");
      }
    }
  }
  if (!array_at(resources, schema::kResources.claims).empty()) {
    not_supported(problems,
                  path + ".claims",
                  "the pods have no resourceClaims that this could name, so Kubernetes would "
                  "refuse them; remove it");
  }
}

void check_pod_metadata(const Object& metadata, const std::string& path, Problems& problems) {
  for (const auto& label : object_at(metadata, schema::kPodMetadata.labels)) {
    if (is_reserved_pod_label(label.key())) {
      invalid(problems,
              path + ".labels[" + std::string(label.key()) + "]",
              "belongs to the operator or the server; choose another key");
    }
  }
  for (const auto& annotation : object_at(metadata, schema::kPodMetadata.annotations)) {
    if (std::string_view(annotation.key()).starts_with("openbao.org/")) {
      invalid(problems,
              path + ".annotations[" + std::string(annotation.key()) + "]",
              "belongs to the operator; choose another key");
    }
  }
}

void check_pods(const Cluster& cluster, Problems& problems) {
  check_pod_metadata(
      object_at(cluster.spec, schema::kSpec.podMetadata), "spec.podMetadata", problems);
  check_pod_metadata(
      object_at(cluster.spec, schema::kSpec.jobPodMetadata), "spec.jobPodMetadata", problems);
  if (!flag_at(cluster.spec, schema::kSpec.initContainer.enabled, true)) {
    not_supported(problems,
                  "spec.initContainer.enabled",
                  "servers have no configuration without it; set it to true or remove the block");
  }
  const auto older = text_at(cluster.spec, schema::kSpec.maintenance.restartAt);
  const auto newer = text_at(cluster.spec, schema::kSpec.runtime.restartAt);
  if (!older.empty() && !newer.empty() && older != newer) {
    invalid(problems,
            "spec.maintenance.restartAt",
            "is the older spelling of spec.runtime.restartAt and has another value; remove it");
  }
}

}  // namespace baokeeper::api
