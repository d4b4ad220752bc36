#include "baokeeper/api/pod_extras.hpp"

#include "baokeeper/api/exposure.hpp"

#include <fmt/format.h>

namespace baokeeper::api {
namespace {

using References = std::vector<Reference>;

void add_key_reference(References& all,
                       const Object& ref,
                       std::string field,
                       Reference::Kind kind,
                       Reference::Content content = Reference::Content::Any) {
  if (!ref.empty()) {
    all.push_back({.field = std::move(field),
                   .kind = kind,
                   .name = std::string(text_at(ref, schema::kDataKeyRef.name)),
                   .keys = {std::string(text_at(ref, schema::kDataKeyRef.key))},
                   .content = content,
                   .optional = flag_at(ref, schema::kDataKeyRef.optional)});
  }
}

std::string_view secret_name_in(const Object& volume) {
  return text_at(volume, schema::kSecretVolume.secretName);
}

/// `source`: a Secret or ConfigMap as the source of a volume.
void add_files_reference(References& all,
                         const Object& source,
                         const std::string& field,
                         Reference::Kind kind) {
  if (source.empty()) {
    return;
  }
  const auto name = text_at(source, schema::kKeyFiles.name);
  Reference reference{.field = field,
                      .kind = kind,
                      .name = std::string(name.empty() ? secret_name_in(source) : name),
                      .optional = flag_at(source, schema::kKeyFiles.optional)};
  for (const auto& item : array_at(source, schema::kKeyFiles.items)) {
    if (const auto* file = item.if_object()) {
      reference.keys.emplace_back(text_at(*file, schema::kKeysAsFilesItem.key));
    }
  }
  all.push_back(std::move(reference));
}

void add_volume_references(References& all, const Object& volume, const std::string& field) {
  using Kind = Reference::Kind;
  add_files_reference(all, object_at(volume, schema::kVolume.secret), field, Kind::Secret);
  add_files_reference(all, object_at(volume, schema::kVolume.configMap), field, Kind::ConfigMap);
  for (const auto& entry : array_at(volume, schema::kVolume.projected.sources)) {
    if (const auto* source = entry.if_object()) {
      add_files_reference(
          all, object_at(*source, schema::kProjectedSource.secret), field, Kind::Secret);
      add_files_reference(
          all, object_at(*source, schema::kProjectedSource.configMap), field, Kind::ConfigMap);
    }
  }
  add_files_reference(
      all, object_at(volume, schema::kVolume.csi.nodePublishSecretRef), field, Kind::Secret);
  if (const auto claim = text_at(volume, schema::kVolume.persistentVolumeClaim.claimName);
      !claim.empty()) {
    all.push_back({.field = field, .kind = Kind::Claim, .name = std::string(claim)});
  }
}

/// Calls `visit` with each object of a list of spec and its path.
template <class Visit>
void for_each_listed(const Cluster& cluster, const schema::List& list, const Visit& visit) {
  std::size_t index = 0;
  for (const auto& entry : array_at(cluster.spec, list)) {
    if (const auto* object = entry.if_object()) {
      visit(*object, fmt::format("spec.{}[{}]", path_of(list), index));
    }
    ++index;
  }
}

constexpr std::string_view kMetadataParts[] = {"labels", "annotations"};

}  // namespace

std::vector<Reference> references(const Cluster& cluster) {
  using Kind = Reference::Kind;
  References all;
  if (std::string name = public_secret_name(cluster); !name.empty()) {
    all.push_back({.field = "spec.tls.publicSecretName",
                   .name = std::move(name),
                   .keys = {"tls.crt", "tls.key"},
                   .content = Reference::Content::KeyPair});
  }
  for_each_listed(
      cluster, schema::kSpec.trust.caBundles, [&](const Object& bundle, const std::string& field) {
        const auto content = Reference::Content::CaBundle;
        add_key_reference(
            all, object_at(bundle, schema::kCaBundle.secretKeyRef), field, Kind::Secret, content);
        add_key_reference(all,
                          object_at(bundle, schema::kCaBundle.configMapKeyRef),
                          field,
                          Kind::ConfigMap,
                          content);
      });
  for_each_listed(cluster, schema::kSpec.env, [&](const Object& entry, const std::string& field) {
    add_key_reference(
        all, object_at(entry, schema::kVariable.valueFrom.secretKeyRef), field, Kind::Secret);
    add_key_reference(
        all, object_at(entry, schema::kVariable.valueFrom.configMapKeyRef), field, Kind::ConfigMap);
  });
  for_each_listed(
      cluster, schema::kSpec.volumes, [&](const Object& volume, const std::string& field) {
        add_volume_references(all, volume, field);
      });
  return all;
}

Object claim_metadata(const Cluster& cluster) {
  const Object& wanted = object_at(cluster.spec, schema::kSpec.storage.metadata);
  Object metadata;
  Object keys;
  for (const auto part : kMetadataParts) {
    for (const auto& member : kube::object_at(wanted, {part})) {
      kube::make_at(metadata, {part})[member.key()] = member.value();
      kube::make_at(keys, {part})[member.key()] = true;
    }
  }
  if (!keys.empty()) {
    kube::make_at(metadata, {"annotations"})[kClaimMetadataAnnotation] = kube::canonical_text(keys);
  }
  return metadata;
}

Object claim_metadata_patch(const Cluster& cluster, const Object& claim) {
  const Object wanted = claim_metadata(cluster);
  const auto recorded = kube::annotation_of(claim, kClaimMetadataAnnotation);
  if (wanted.empty() && recorded.empty()) {
    return {};
  }
  const auto parsed = kube::parse_or_null(recorded);
  Object before = parsed.is_object() ? parsed.get_object() : Object();
  kube::make_at(before, {"annotations"})[kClaimMetadataAnnotation] = true;
  Object patch;
  for (const auto part : kMetadataParts) {
    const Object& live = kube::object_at(claim, {"metadata", part});
    const Object& now = kube::object_at(wanted, {part});
    for (const auto& member : kube::object_at(before, {part})) {
      if (!now.contains(member.key()) && live.contains(member.key())) {
        kube::make_at(patch, {part})[member.key()] = nullptr;
      }
    }
    for (const auto& member : now) {
      if (kube::at(live, {member.key()}) != member.value()) {
        kube::make_at(patch, {part})[member.key()] = member.value();
      }
    }
  }
  return patch;
}

}  // namespace baokeeper::api
