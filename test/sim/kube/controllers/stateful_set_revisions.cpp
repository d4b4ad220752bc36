#include "sim/kube/controllers/stateful_set_revisions.hpp"

#include "sim/kube/controllers/controller.hpp"

#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

#include <charconv>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

std::string name_of(const Object& object) {
  return std::string(kube::text_at(object, {"metadata", "name"}));
}

std::string namespace_of(const Object& object) {
  return std::string(kube::text_at(object, {"metadata", "namespace"}));
}

std::int64_t newest(const ApiServer& server, const Object& stateful_set) {
  std::int64_t number = 0;
  for (const auto& one : server.store().list(kControllerRevisions, namespace_of(stateful_set))) {
    if (kube::controller_uid_of(*one) == kube::uid_of(stateful_set)) {
      number = std::max(number, kube::number_at(*one, {"revision"}));
    }
  }
  return number;
}

/// Revisions without an owner, as a backup tool brings them back. The real controller finds them by
/// their labels (adoptOrphanRevisions); these have none, so their name decides.
void adopt_revisions(ApiServer& server, const Object& stateful_set) {
  for (const auto& one : server.store().list(kControllerRevisions, namespace_of(stateful_set))) {
    const std::string name = name_of(*one);
    if (kube::controller_uid_of(*one).empty() &&
        name.substr(0, name.rfind('-')) == name_of(stateful_set)) {
      server.edit({kControllerRevisions, kube::key_of(*one)}, [&stateful_set](Object& revision) {
        kube::make_at(revision, {"metadata"})["ownerReferences"] =
            json::array{controller_reference(stateful_set)};
      });
    }
  }
}

/// A revision holds its template as a patch of the StatefulSet. Source: Kubernetes
/// pkg/controller/statefulset getPatch.
Object patch_of(const Object& stateful_set) {
  Object pod_template = kube::object_at(stateful_set, {"spec", "template"});
  pod_template["$patch"] = "replace";
  return {{"spec", json::object{{"template", std::move(pod_template)}}}};
}

}  // namespace

std::string revision_name(const Object& stateful_set) {
  const auto text = kube::canonical_text(kube::at(stateful_set, {"spec", "template"}));
  return fmt::format("{}-{:08x}", name_of(stateful_set), fnv1a(text) & 0xffffffffU);
}

std::string record_revision(ApiServer& server, const Object& stateful_set) {
  const auto name = revision_name(stateful_set);
  const Ref ref{kControllerRevisions, {namespace_of(stateful_set), name}};
  adopt_revisions(server, stateful_set);
  const auto last = newest(server, stateful_set);
  const auto known = server.store().find(ref);
  if (!known) {
    server.add(
        ref,
        {{"metadata",
          json::object{{"ownerReferences", json::array{controller_reference(stateful_set)}}}},
         {"data", patch_of(stateful_set)},
         {"revision", last + 1}},
        "kube-controller-manager");
  } else if (kube::number_at(*known, {"revision"}) != last) {
    server.edit(ref, [last](Object& revision) { revision["revision"] = last + 1; });
  }
  return name;
}

Object template_of(const ApiServer& server,
                   const Object& stateful_set,
                   const std::string& revision) {
  const auto known =
      server.store().find({kControllerRevisions, {namespace_of(stateful_set), revision}});
  if (!known) {
    return kube::object_at(stateful_set, {"spec", "template"});
  }
  Object pod_template = kube::object_at(*known, {"data", "spec", "template"});
  pod_template.erase("$patch");
  return pod_template;
}

Object pod_of(const Object& stateful_set,
              const Object& pod_template,
              const std::string& revision,
              int ordinal) {
  const auto name = fmt::format("{}-{}", name_of(stateful_set), ordinal);
  Object pod{{"metadata", kube::object_at(pod_template, {"metadata"})},
             {"spec", kube::object_at(pod_template, {"spec"})}};
  auto& metadata = kube::make_at(pod, {"metadata"});
  metadata.erase("creationTimestamp");
  metadata["name"] = name;
  metadata["namespace"] = namespace_of(stateful_set);
  metadata["ownerReferences"] = json::array{controller_reference(stateful_set)};
  auto& labels = kube::make_at(metadata, {"labels"});
  labels[kRevisionLabel] = revision;
  labels["statefulset.kubernetes.io/pod-name"] = name;
  labels["apps.kubernetes.io/pod-index"] = std::to_string(ordinal);
  auto& spec = kube::make_at(pod, {"spec"});
  spec["hostname"] = name;
  const auto service = kube::text_at(stateful_set, {"spec", "serviceName"});
  if (!service.empty()) {
    spec["subdomain"] = service;
  }
  json::array volumes;
  std::set<std::string> claimed;
  for (const auto& claim : kube::array_at(stateful_set, {"spec", "volumeClaimTemplates"})) {
    const auto volume = name_of(claim.as_object());
    claimed.insert(volume);
    volumes.push_back(
        json::object{{"name", volume},
                     {"persistentVolumeClaim",
                      json::object{{"claimName", fmt::format("{}-{}", volume, name)}}}});
  }
  for (const auto& volume : kube::array_at(spec, {"volumes"})) {
    if (!claimed.contains(std::string(kube::text_at(volume.as_object(), {"name"})))) {
      volumes.push_back(volume);
    }
  }
  if (!volumes.empty()) {
    spec["volumes"] = std::move(volumes);
  }
  return pod;
}

std::vector<Object> claims_of(const Object& stateful_set, int ordinal) {
  std::vector<Object> claims;
  for (const auto& value : kube::array_at(stateful_set, {"spec", "volumeClaimTemplates"})) {
    Object claim = value.as_object();
    claim.erase("status");
    auto& metadata = kube::make_at(claim, {"metadata"});
    metadata["name"] = fmt::format("{}-{}-{}", name_of(claim), name_of(stateful_set), ordinal);
    metadata["namespace"] = namespace_of(stateful_set);
    auto& labels = kube::make_at(metadata, {"labels"});
    for (const auto& label : kube::object_at(stateful_set, {"spec", "selector", "matchLabels"})) {
      labels[label.key()] = label.value();
    }
    claims.push_back(std::move(claim));
  }
  return claims;
}

int ordinal_of(const Object& stateful_set, const Object& pod) {
  const auto name = kube::text_at(pod, {"metadata", "name"});
  const auto prefix = name_of(stateful_set) + "-";
  int ordinal = -1;
  if (name.starts_with(prefix)) {
    const auto digits = name.substr(prefix.size());
    const auto parsed = std::from_chars(digits.data(), digits.data() + digits.size(), ordinal);
    if (parsed.ec != std::errc{} || parsed.ptr != digits.data() + digits.size()) {
      return -1;
    }
  }
  return ordinal;
}

}  // namespace baokeeper::sim
