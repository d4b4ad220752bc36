#include "pod_extras.hpp"

#include "../canonical_quantity.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/pod_extras.hpp"

#include <fmt/format.h>

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr std::string_view kTrustVolume = "trust";
constexpr std::string_view kTrustDirectory = "/etc/bao/trust";
constexpr int kUsualTokenSeconds = 3600;

/// With a prefix, so that no name of a person's can be one of ours.
std::string extra_volume_name(const Object& volume) {
  return fmt::format("mnt-{}", text_at(volume, schema::kVolume.name));
}

array trust_sources(const api::Cluster& cluster) {
  array sources;
  for (const api::Reference& bundle : api::references(cluster)) {
    if (bundle.content != api::Reference::Content::CaBundle) {
      continue;
    }
    const Object file{{"key", bundle.keys.front()},
                      {"path", fmt::format("{}.pem", sources.size())}};
    Object from{{"name", bundle.name}};
    from["items"].emplace_array().push_back(file);
    if (bundle.optional) {
      from["optional"] = true;
    }
    Object source;
    source[bundle.kind == api::Reference::Kind::Secret ? "secret" : "configMap"] = std::move(from);
    sources.push_back(std::move(source));
  }
  return sources;
}

void make_canonical(Object& object, const schema::Field& amount) {
  if (const auto& value = at(object, amount); !value.is_null()) {
    put_at(object, amount) = canonical_quantity(value);
  }
}

/// As the API server will keep it; anything else would look like somebody's change.
Object extra_volume(const Object& wanted) {
  Object volume = as_stored(wanted);
  put_at(volume, schema::kVolume.name) = extra_volume_name(wanted);
  make_canonical(volume, schema::kVolume.emptyDir.sizeLimit);
  if (at(volume, schema::kVolume.projected.sources).is_array()) {
    for (auto& entry : put_at(volume, schema::kVolume.projected.sources).get_array()) {
      Object& source = entry.as_object();
      erase_at(source, schema::kProjectedSource.secret.defaultMode);
      erase_at(source, schema::kProjectedSource.configMap.defaultMode);
      if (at(source, schema::kProjectedSource.serviceAccountToken).is_object()) {
        make_at(source, schema::kProjectedSource.serviceAccountToken)
            .emplace("expirationSeconds", kUsualTokenSeconds);
      }
    }
  }
  return volume;
}

}  // namespace

array extra_volumes(const api::Cluster& cluster) {
  array volumes;
  if (array sources = trust_sources(cluster); !sources.empty()) {
    Object trust{{"name", kTrustVolume}};
    kube::make_at(trust, {"projected"})["sources"] = std::move(sources);
    volumes.push_back(std::move(trust));
  }
  for (const auto& volume : array_at(cluster.spec, schema::kSpec.volumes)) {
    volumes.push_back(extra_volume(volume.as_object()));
  }
  return volumes;
}

void add_extras_to_server(Object& container, const api::Cluster& cluster) {
  array& mounts = container["volumeMounts"].as_array();
  array& variables = container["env"].as_array();
  if (!array_at(cluster.spec, schema::kSpec.trust.caBundles).empty()) {
    mounts.push_back(
        Object{{"name", kTrustVolume}, {"mountPath", kTrustDirectory}, {"readOnly", true}});
    // Go reads the image's bundle file in any case; the variable replaces only its directories.
    variables.push_back(
        Object{{"name", "SSL_CERT_DIR"},
               {"value", fmt::format("{}:/etc/ssl/certs:/etc/pki/tls/certs", kTrustDirectory)}});
  }
  for (const auto& wanted : array_at(cluster.spec, schema::kSpec.volumes)) {
    const Object& volume = wanted.as_object();
    mounts.push_back(Object{
        {"name", extra_volume_name(volume)},
        {"mountPath",
         fmt::format("{}{}", api::kVolumesDirectory, text_at(volume, schema::kVolume.name))}});
  }
  for (const auto& entry : array_at(cluster.spec, schema::kSpec.env)) {
    Object variable = as_stored(entry.as_object());
    make_canonical(variable, schema::kVariable.valueFrom.resourceFieldRef.divisor);
    variables.push_back(std::move(variable));
  }
}

}  // namespace baokeeper::resources
