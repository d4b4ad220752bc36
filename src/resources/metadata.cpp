#include "metadata.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/hash.hpp"

#include <charconv>

namespace baokeeper::resources {
namespace {

constexpr std::size_t kHashDigits = 16;

std::uint64_t number_of(std::string_view hex) {
  std::uint64_t number = 0;
  const auto end = hex.data() + hex.size();
  return std::from_chars(hex.data(), end, number, 16).ptr == end ? number : 0;
}

/// Secret data stays out of the hash, which anyone who may list objects can read.
std::string hashed_text(const Object& object) {
  if (!object.contains("data") || kube::text_at(object, {"kind"}) != "Secret") {
    return kube::canonical_text(object);
  }
  Object without = object;
  without.erase("data");
  return kube::canonical_text(without);
}

}  // namespace

Object new_object(const kube::Resource& resource,
                  const api::Cluster& cluster,
                  const std::string& name) {
  return {{"apiVersion", resource.api_version()},
          {"kind", resource.kind},
          {"metadata",
           {{"name", name},
            {"namespace", cluster.key.namespace_},
            {"labels", api::base_labels(cluster.key.name)},
            {"ownerReferences",
             kube::json::array{{{"apiVersion", kube::kOpenBaoClusters.api_version()},
                                {"kind", kube::kOpenBaoClusters.kind},
                                {"name", cluster.key.name},
                                {"uid", cluster.uid},
                                {"controller", true},
                                {"blockOwnerDeletion", true}}}}}}};
}

Desired sealed(const kube::Resource& resource, Object object) {
  const std::string hash = sha256_hex(hashed_text(object)).substr(0, kHashDigits);
  kube::make_at(object, {"metadata", "annotations"})[api::kRenderedHashAnnotation] = hash;
  kube::Ref ref{resource, kube::key_of(object)};
  return {std::move(ref), std::move(object), number_of(hash)};
}

Object as_stored(const Object& written) {
  Object stored;
  for (const auto& member : written) {
    const auto& value = member.value();
    const bool is_map = member.key() == "matchLabels" || member.key() == "volumeAttributes";
    if (value.is_null() || value == false || value == "" || value == kube::json::array() ||
        (is_map && value == Object())) {
      continue;
    }
    auto& kept = stored[member.key()] = value;
    if (value.is_object() && !is_map) {
      kept = as_stored(value.get_object());
    } else if (value.is_array()) {
      for (auto& element : kept.get_array()) {
        if (element.is_object()) {
          element = as_stored(element.get_object());
        }
      }
    }
  }
  return stored;
}

void add_labels(Object& object, const Object& labels) {
  for (const auto& label : labels) {
    kube::make_at(object, {"metadata", "labels"}).emplace(label.key(), label.value());
  }
}

kube::json::array texts(const std::vector<std::string>& list) {
  kube::json::array array;
  for (const auto& text : list) {
    array.emplace_back(text);
  }
  return array;
}

std::uint64_t rendered_hash(const Object& object) {
  return number_of(kube::annotation_of(object, api::kRenderedHashAnnotation));
}

}  // namespace baokeeper::resources
