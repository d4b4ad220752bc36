#include "for_git.hpp"

#include "../../import/secrets.hpp"
#include "../../view.hpp"
#include "../addresses/service_plan.hpp"
#include "outliving.hpp"

#include "baokeeper/base/yaml.hpp"

#include <boost/crc.hpp>

#include <algorithm>

namespace baokeeper::plugin::moving {
namespace {

using chart::Node;

/// `fields`: what each manager has set of it. Nobody manages a default.
Object managed_part(const Object& object, const std::vector<const Object*>& fields) {
  Object part;
  for (const auto& member : object) {
    std::vector<const Object*> below;
    bool is_whole = !member.value().is_object();
    for (const Object* manager : fields) {
      if (const auto* set = manager->if_contains("f:" + std::string(member.key()))) {
        below.push_back(&set->as_object());
        is_whole = is_whole || below.back()->empty();
      }
    }
    if (!below.empty()) {
      part[member.key()] =
          is_whole ? member.value() : managed_part(member.value().get_object(), below);
    }
  }
  return part;
}

/// Without status, and with those of its metadata that a person writes.
Object as_written(const Object& live) {
  Object object{{"apiVersion", kube::at(live, {"apiVersion"})}, {"kind", kube::at(live, {"kind"})}};
  Object metadata;
  for (const auto* key : {"name", "namespace"}) {
    if (const auto value = kube::text_at(live, {"metadata", key}); !value.empty()) {
      metadata[key] = value;
    }
  }
  for (const auto* part : {"labels", "annotations"}) {
    for (const auto& note : kube::object_at(live, {"metadata", part})) {
      if (!chart::is_among(note.key(),
                           "kubectl.kubernetes.io/last-applied-configuration "
                           "deployment.kubernetes.io/revision "
                           "deprecated.daemonset.template.generation")) {
        kube::make_at(metadata, {part})[note.key()] = note.value();
      }
    }
  }
  object["metadata"] = std::move(metadata);
  for (const auto& member : live) {
    if (!chart::is_among(member.key(), "status secrets")) {
      object.emplace(member.key(), member.value());
    }
  }
  return object;
}

bool has_secret_value(const Node& node) {
  if (chart::has_text(node.path, "env") && node.is_map() && node["value"]) {
    const std::string value = node["value"].text();
    const bool is_plain = value.starts_with('/') || chart::is_among(value, "true false");
    return chart::looks_secret(value) || (chart::names_secret(node["name"].text()) && !is_plain);
  }
  return chart::has_text(node.text(), "PRIVATE KEY") ||
         std::ranges::any_of(node.is_map() ? node.members() : node.items(), has_secret_value);
}

bool may_have_secret(const Object& object) {
  const json::value tree = object;
  const Node all{&tree, {}, {}};
  const auto is_secret = [](const Node& one) {
    return chart::names_secret(one.name) || chart::looks_secret(one.text());
  };
  // Certificates look random, and are no secret.
  return all["kind"].text() == "Secret" || has_secret_value(all) ||
         std::ranges::any_of(all["data"].members(), [&is_secret](const Node& one) {
           return !one.text().starts_with("-----BEGIN CERTIFICATE") && is_secret(one);
         });
}

/// Whether the injector or cert-manager writes the CA into this webhook configuration.
bool gets_its_ca(const Object& webhooks, const std::vector<Object>& objects) {
  const std::string value = R"("value":")" + kube::key_of(webhooks).name + "\"";
  return !kube::annotation_of(webhooks, "cert-manager.io/inject-ca-from").empty() ||
         std::ranges::any_of(objects, [&value](const Object& one) {
           return chart::has_text(json::serialize(kube::at(one, {"spec"})), value);
         });
}

/// Git would otherwise put back what Kubernetes or a controller has chosen at one time.
void drop_assigned(Object& object, const std::vector<Object>& objects) {
  const auto kind = kube::text_at(object, {"kind"});
  if (kind == "Service" && kube::text_at(object, {"spec", "clusterIP"}) != "None") {
    for (const auto* field : {"clusterIP", "clusterIPs", "healthCheckNodePort"}) {
      kube::make_at(object, {"spec"}).stable_erase(field);
    }
  } else if (chart::is_among(kind, "Deployment DaemonSet")) {
    kube::make_at(object, {"spec", "template", "metadata"}).stable_erase("creationTimestamp");
  } else if (!kube::array_at(object, {"webhooks"}).empty() && gets_its_ca(object, objects)) {
    for (json::value& webhook : object["webhooks"].get_array()) {
      kube::make_at(webhook.as_object(), {"clientConfig"}).stable_erase("caBundle");
    }
  }
}

}  // namespace

Object end_of_move_patch() {
  Object patch;
  kube::make_at(patch, {"metadata", "annotations"})[kOpenMoveAnnotation] = nullptr;
  kube::make_at(patch, {"spec"})["moveFrom"] = nullptr;
  return patch;
}

Object cluster_for_git(const Object& live) {
  std::vector<const Object*> fields;
  for (const auto& entry : kube::array_at(live, {"metadata", "managedFields"})) {
    fields.push_back(&kube::object_at(entry.as_object(), {"fieldsV1", "f:spec"}));
  }
  Object cluster = as_written(merge_patched(live, end_of_move_patch()));
  Object& spec = kube::make_at(cluster, {"spec"});
  spec = fields.empty() ? spec : managed_part(spec, fields);
  spec.stable_erase("restoreFrom");
  kube::make_at(spec, {"upgrade"}).stable_erase("requests");
  if (kube::object_at(spec, {"upgrade"}).empty()) {
    spec.stable_erase("upgrade");
  }
  return cluster;
}

KeptManifests kept_for_git(const std::vector<Object>& objects) {
  KeptManifests made;
  for (const Object& live : objects) {
    // Whoever prunes a volume or a namespace loses data, so Git is not given them.
    if (chart::is_among(kube::text_at(live, {"kind"}), "PersistentVolumeClaim Namespace")) {
      continue;
    }
    Object object = as_written(live);
    if (may_have_secret(object)) {
      made.left_out.push_back(title_of(object));
      continue;
    }
    drop_assigned(object, objects);
    made.yaml += "---\n" + yaml_text(object, YamlStyle::Blocks);
  }
  return made;
}

std::string with_checksum(const std::string& text) {
  boost::crc_32_type sum;
  sum.process_bytes(text.data(), text.size());
  return "# Written by kubectl baokeeper move, which leaves this file alone once you edit it (" +
         std::to_string(sum.checksum()) + ").\n" + text;
}

bool is_unedited(std::string_view file) {
  return with_checksum(std::string(file.substr(file.find('\n') + 1))) == file;
}

}  // namespace baokeeper::plugin::moving
