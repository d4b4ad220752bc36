#include "baokeeper/api/least_versions.hpp"

#include "field_rules.hpp"
#include "value_checks.hpp"

#include "baokeeper/api/schema/types.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::api {
namespace {

using schema::kSpec;

constexpr std::string_view kIgnoresIt = "ignores it";
constexpr bool kHarms = true;

bool uses_metrics_listener(const Cluster& cluster) {
  return cluster.metrics_only_port().has_value();
}

bool asks_for_read_replicas(const Cluster& cluster) {
  return number_at(cluster.spec, kSpec.readReplicas.replicas) > 0;
}

// field, value, since, what an earlier server does, harms, in use
constexpr LeastVersion kLeastVersions[] = {
    {each(kSpec.audit).type, "http", "2.5.0", "cannot lead with it", kHarms},
    {each(kSpec.selfInit.requests).auditDevice.type, "http", "2.5.0", "fails to initialize"},
    {kSpec.observability.metrics.metricsOnlyListener,
     "",
     "2.5.0",
     "serves the whole API on that port",
     kHarms,
     uses_metrics_listener},
    {kSpec.readReplicas.replicas,
     "",
     "2.5.0",
     "passes every read on to the leader",
     false,
     asks_for_read_replicas},
    {kSpec.plugins, "", kDeclaredPluginsSince, kIgnoresIt},
    {kSpec.configuration.plugin.autoDownload, "", kDeclaredPluginsSince, kIgnoresIt},
    {kSpec.configuration.plugin.autoRegister, "", kDeclaredPluginsSince, kIgnoresIt},
    {kSpec.configuration.plugin.downloadBehavior, "", kDeclaredPluginsSince, kIgnoresIt},
    // No harm during an upgrade, because plugin_set() keeps such an entry from earlier servers.
    {each(kSpec.plugins).type,
     "kms",
     kKmsPluginsSince,
     "has no such plugins, and its seals built in"},
    {kSpec.unseal.type, "kms", kKmsPluginsSince, "does not start", kHarms},
    {kSpec.unseal.azureKeyVault.authMethod, "", "2.6.0", kIgnoresIt},
    {each(kSpec.selfInit.requests).when, "", "2.6.0", "runs the request in any case"},
    {each(kSpec.selfInit.requests).headers, "", "2.6.0", "sends the request without them"},
    {kSpec.configuration.listener.tlsKeyExchangePreferences, "", "2.7.0", kIgnoresIt},
};

bool has_content(const kube::json::value& value) {
  if (const auto* list = value.if_array()) {
    return !list->empty();
  }
  if (const auto* object = value.if_object()) {
    return !object->empty();
  }
  return value.is_string() ? !value.get_string().empty() : !value.is_null();
}

struct FoundField {
  std::string path;
  const kube::json::value* value = nullptr;
};

/// Everything at `pattern`, outside of blocks that `enabled: false` switches off.
std::vector<FoundField> fields_at(const kube::json::value& spec, std::string_view pattern) {
  std::vector<FoundField> found{{"spec", &spec}};
  while (!pattern.empty()) {
    const std::string_view step = pattern.substr(0, pattern.find('.'));
    pattern.remove_prefix(std::min(pattern.size(), step.size() + 1));
    const std::string_view name = step.substr(0, step.find('['));
    std::vector<FoundField> below;
    for (const FoundField& parent : found) {
      const auto* block = parent.value->if_object();
      if (block == nullptr || !kube::flag_at(*block, {"enabled"}, true)) {
        continue;
      }
      const std::string path = fmt::format("{}.{}", parent.path, name);
      if (name == step) {
        below.push_back({path, &kube::at(*block, {name})});
        continue;
      }
      std::size_t index = 0;
      for (const auto& element : kube::array_at(*block, {name})) {
        below.push_back({fmt::format("{}[{}]", path, index++), &element});
      }
    }
    found = std::move(below);
  }
  return found;
}

bool needs_version(const Cluster& cluster, const LeastVersion& row, const FoundField& field) {
  if (row.in_use != nullptr) {
    return row.in_use(cluster);
  }
  return row.value.empty() ? has_content(*field.value) : text_of(*field.value) == row.value;
}

}  // namespace

std::span<const LeastVersion> least_versions() { return kLeastVersions; }

bool is_before(std::string_view version, std::string_view since) {
  auto parsed = parse_version(version);
  const auto least = parse_version(since);
  if (!parsed.ok() || !least.ok()) {
    return false;
  }
  parsed->prerelease.clear();
  return *parsed < *least;
}

void check_least_versions(const Cluster& cluster, Problems& problems) {
  const auto release = cluster.release();
  kube::json::value spec;  // copied only for the few clusters that some row applies to
  for (const LeastVersion& row : kLeastVersions) {
    const bool too_old = is_before(cluster.version(), row.since);
    const bool too_early = row.harms && release && is_before(release->version, row.since);
    if (!too_old && !too_early) {
      continue;
    }
    if (spec.is_null()) {
      spec = cluster.spec;
    }
    for (FoundField& field : fields_at(spec, path_of(row.field))) {
      if (!needs_version(cluster, row, field)) {
        continue;
      }
      const std::string way_out =
          too_old ? "remove it or change spec.version"
                  : fmt::format("the servers still run {}, so set it after the upgrade",
                                release->version);
      invalid(problems,
              std::move(field.path),
              fmt::format("{}needs OpenBao {} or newer, because an earlier server {}; {}",
                          row.value.empty() ? "" : fmt::format("is {}, which ", row.value),
                          row.since,
                          row.otherwise,
                          way_out));
    }
  }
}

}  // namespace baokeeper::api
