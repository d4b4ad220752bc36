#include "baokeeper/resources/accepted.hpp"

#include "builders.hpp"
#include "metadata.hpp"
#include "server/server_proxy.hpp"

#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/schema/types.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_change.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/resources/server_config.hpp"

#include <algorithm>

namespace baokeeper::resources {
namespace {

constexpr std::string_view kTemplateKey = "template.json";
constexpr std::string_view kSpecKey = "spec.json";

std::string short_hash(const Object& object) {
  return sha256_hex(kube::canonical_text(object)).substr(0, 16);
}

/// Without what a person may have written secrets into, and nobody needs once the cluster exists.
Object spec_to_keep(const api::Cluster& cluster) {
  Object spec = cluster.spec;
  erase_at(spec, schema::kSpec.selfInit.requests);
  if (const auto* unseal = at(spec, schema::kSpec.unseal).if_object()) {
    put_at(spec, schema::kSpec.unseal) = api::without_credentials(*unseal);
  }
  return spec;
}

/// Fields inside blocks that pods depend on. An edit of these alone restarts no server.
void erase_what_no_pod_has(Object& spec) {
  if (!at(spec, schema::kSpec.serviceAccount.tokenReview).is_null()) {
    erase_at(spec, schema::kSpec.serviceAccount.tokenReview);
    if (object_at(spec, schema::kSpec.serviceAccount).empty()) {
      erase_at(spec, schema::kSpec.serviceAccount);
    }
  }
  if (!at(spec, schema::kSpec.probes.hungLeader).is_null()) {
    erase_at(spec, schema::kSpec.probes.hungLeader);
    if (object_at(spec, schema::kSpec.probes).empty()) {
      erase_at(spec, schema::kSpec.probes);
    }
  }
  if (at(spec, schema::kSpec.configuration.extraListeners).is_array()) {
    for (auto& listener : put_at(spec, schema::kSpec.configuration.extraListeners).get_array()) {
      erase_at(listener.as_object(), schema::kExtraListener.from);
    }
  }
}

Object parse_object(std::string_view text) {
  boost::system::error_code error;
  auto value = kube::json::parse(text, error);
  return !error && value.is_object() ? std::move(value.get_object()) : Object{};
}

}  // namespace

std::string settings_hash(const Inputs& inputs) {
  Object spec = inputs.cluster.spec;
  for (const auto field : schema::fields_outside_pod_hash()) {
    spec.erase(field);
  }
  if (text_at(spec, schema::kSpec.controllerJWTMode) == "Target") {
    erase_at(spec,
             schema::kSpec
                 .controllerJWTMode);  // Shared stays, because earlier releases have it in the hash
  }
  // No pod depends on whose signatures count. A block that is switched off was always hashed.
  for (const auto* policy :
       {&schema::kSpec.imageVerification, &schema::kSpec.operatorImageVerification}) {
    if (flag_at(spec, policy->enabled)) {
      erase_at(spec, *policy);
    }
  }
  erase_at(spec, schema::kSpec.tls.rotationPeriod);
  erase_at(spec, schema::kSpec.tls.extraSANs);
  erase_what_no_pod_has(spec);
  if (const auto* unseal = at(spec, schema::kSpec.unseal).if_object()) {
    put_at(spec, schema::kSpec.unseal) =
        api::without_credentials(*unseal);  // a PIN could be guessed from a hash
  }
  Object settings{{"spec", std::move(spec)},
                  {"restartAt", inputs.cluster.restart_at()},
                  {"sealKey", inputs.seal_key_id}};
  if (auto proxy = proxy_variables(inputs); !proxy.empty()) {
    settings["proxy"] = std::move(proxy);  // all that pods have of spec.network
  }
  if (!inputs.trust_hash.empty()) {
    settings["trust"] = inputs.trust_hash;
  }
  if (!inputs.seal_credentials.empty()) {
    settings["sealCredentials"] = kube::json::value_from(inputs.seal_credentials);
  }
  if (const auto change = api::seal_change(inputs.cluster.status); change && change->both) {
    settings["sealBefore"] = change->before;
  }
  if (const auto rotation = api::key_rotation(inputs.cluster.status);
      api::needs_both_keys(rotation)) {
    settings["keyRotation"] = api::to_json(*rotation);
  }
  if (const auto previous = api::previous_key(inputs.cluster)) {
    settings["previousKey"] = previous->key_id;
  }
  return short_hash(settings);
}

std::string template_hash(const Object& pods) { return short_hash(pods); }

Accepted render_accepted(const Inputs& inputs) {
  const std::string_view key_id =
      inputs.seal_key_id.empty() ? kCommonSealKeyId : std::string_view(inputs.seal_key_id);
  Accepted accepted;
  accepted.config = server_config(inputs.cluster, inputs.release, key_id, inputs.seal_credentials);
  accepted.pods = pod_template(inputs, sha256_hex(accepted.config));
  accepted.settings = settings_hash(inputs);
  return accepted;
}

Object accepted_map(const Inputs& inputs, const Accepted& accepted) {
  Object object = new_object(
      kube::kConfigMaps, inputs.cluster, api::accepted_map_name(inputs.cluster, inputs.revision));
  kube::make_at(object, {"metadata", "annotations"})[api::kSettingsHashAnnotation] =
      accepted.settings;
  object["data"] = {{api::kConfigKey, accepted.config},
                    {kTemplateKey, kube::canonical_text(accepted.pods)},
                    {kSpecKey, kube::canonical_text(spec_to_keep(inputs.cluster))}};
  return object;
}

std::optional<Accepted> parse_accepted(const Object& config_map) {
  Accepted accepted;
  accepted.pods = parse_object(kube::text_at(config_map, {"data", kTemplateKey}));
  accepted.config = kube::text_at(config_map, {"data", api::kConfigKey});
  accepted.settings = kube::annotation_of(config_map, api::kSettingsHashAnnotation);
  const bool whole =
      !accepted.pods.empty() && !accepted.config.empty() && !accepted.settings.empty();
  return whole ? std::optional(std::move(accepted)) : std::nullopt;
}

Object accepted_spec(const Object& config_map) {
  return parse_object(kube::text_at(config_map, {"data", kSpecKey}));
}

std::string mounted_config(const Object& pods) {
  for (const auto& entry : kube::array_at(pods, {"spec", "volumes"})) {
    const auto* volume = entry.if_object();
    if (volume != nullptr && kube::text_at(*volume, {"name"}) == "config") {
      return std::string(kube::text_at(*volume, {"configMap", "name"}));
    }
  }
  return {};
}

bool needs_config_map(const Object& pods, std::string_view name) {
  const auto& volumes = kube::array_at(pods, {"spec", "volumes"});
  return std::any_of(volumes.begin(), volumes.end(), [name](const auto& entry) {
    const auto* volume = entry.if_object();
    return volume != nullptr && kube::text_at(*volume, {"configMap", "name"}) == name &&
           !kube::flag_at(*volume, {"configMap", "optional"});
  });
}

void use_server_image(Accepted& accepted, const std::string& image) {
  for (auto& entry : kube::make_at(accepted.pods, {"spec"})["containers"].as_array()) {
    auto& container = entry.as_object();
    if (kube::text_at(container, {"name"}) == api::kServerContainer) {
      container["image"] = image;
    }
  }
}

}  // namespace baokeeper::resources
