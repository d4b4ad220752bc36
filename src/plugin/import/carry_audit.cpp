// Audit devices and plugins that the HCL declares.
#include "draft.hpp"

#include "baokeeper/base/text.hpp"

namespace baokeeper::plugin::chart {
namespace {

/// Headers are where collectors get their tokens, so all of them move into a Secret.
void carry_http_device(Draft& draft, Object& device, const Node& options) {
  const auto& http = schema::kAuditDevice.httpOptions;
  put_at(device, http.uri) = options["uri"].text();
  const Node given = options["headers"];
  const json::value parsed = kube::parse_or_null(given.text());
  const Node headers = given.is_map() ? given : Node{&parsed, given.path, {}};
  const std::string secret =
      draft.name + "-audit-" + std::to_string(array_at(draft.spec, kSpec.audit).size());
  SecretKeys keys;
  json::array references;
  for (const Node& header : headers.members()) {
    keys.emplace_back(lower(header.name),
                      SecretSource{{}, {}, "that header's value in " + given.path});
    references.push_back(
        Object{{"name", header.name},
               {"secretKeyRef", Object{{"name", secret}, {"key", lower(header.name)}}}});
  }
  if (keys.empty()) {
    draft.ledger.lost(given, "It cannot be read as JSON. Add the headers to spec.audit yourself.");
    return;
  }
  put_at(device, http.headersFrom) = std::move(references);
  draft.ask_for_secret(secret, keys, "the headers of an audit device");
  for (const Node& option : options.members()) {
    if (!is_among(option.name, "uri headers")) {
      draft.ledger.lost(option, "A device with headers from a Secret has no further options.");
    }
  }
}

void carry_device(Draft& draft, const std::string& type, const Node& block) {
  Object device{{"path", block["path"].text(block.name)}, {"type", type}};
  for (const Node& key : block.members()) {
    if (key.name == "description") {
      put_at(device, schema::kAuditDevice.description) = key.text();
    } else if (!is_among(key.name, "options path type") &&
               !(key.name == "local" && !key.flag(true))) {
      draft.ledger.lost(key, "No field says it.");
    }
  }
  for (const Node& options : block["options"].blocks()) {
    if (type == "http" && options["headers"]) {
      carry_http_device(draft, device, options);
      continue;
    }
    // By OpenBao's names, because a new leader keeps only a device whose options are the same.
    for (const Node& option : options.members()) {
      make_at(device, schema::kAuditDevice.options)[option.name] = *option.value;
    }
    const std::string file = options["file_path"].text();
    const Mount* mount = draft.mount_of(file);
    if (mount != nullptr && mount->volume.contains("emptyDir") &&
        !draft.spec.contains(name_of(kSpec.auditFileStorage)) && file.starts_with("/var/log/")) {
      draft.ledger.otherwise(mount->node, "The operator gives files below /var/log an emptyDir.");
    }
  }
  // OpenBao refuses to lead with other options for a device that the data has.
  const std::string_view file =
      kube::text_at(object_at(device, schema::kAuditDevice.options), {"file_path"});
  if (draft.runs() && (!at(device, schema::kAuditDevice.httpOptions).is_null() ||
                       block["local"].flag() || is_among(file, "/dev/stdout stderr"))) {
    std::string path(text_at(device, schema::kAuditDevice.path));
    path.erase(path.find_last_not_of('/') + 1);
    put_at(device, schema::kAuditDevice.path) = path + "-moved";
    draft.note("The operator writes the options of audit device " + shown(path) +
               " differently, so it is called " + shown(path) +
               "-moved and hashes with a new salt.");
  }
  draft.append(kSpec.audit, std::move(device), block);
}

void carry_plugin(Draft& draft, const std::string& type, const Node& block) {
  constexpr Mapping kKeys[] = {{"image", schema::kPlugin.image},
                               {"command", schema::kPlugin.command},
                               {"version", schema::kPlugin.version},
                               {"binary_name", schema::kPlugin.binaryName},
                               {"sha256sum", schema::kPlugin.sha256sum}};
  Object plugin{{"type", type}, {"name", block.name}};
  for (const Node& key : block.members()) {
    const auto* known = std::ranges::find(kKeys, std::string_view(key.name), &Mapping::key);
    if (known != std::end(kKeys)) {
      put_at(plugin, known->field) = *key.value;
    } else if (key) {
      draft.ledger.lost(key,
                        is_among(key.name, "args env")
                            ? "It may hold a secret. Add it to spec.plugins yourself."
                            : "No field says it.");
    }
  }
  draft.append(kSpec.plugins, std::move(plugin), block);
}

void carry_plugin_directory(Draft& draft) {
  const Node directory = draft.config["plugin_directory"];
  std::string path = directory.text();
  path.erase(path.find_last_not_of('/') + 1);
  const Mount* mount = draft.mount_of(path);
  const std::string data = draft.server["dataStorage.mountPath"].text("/" + draft.chart + "/data");
  const bool scratch = (mount != nullptr && mount->volume.contains("emptyDir")) ||
                       path.starts_with(data) || path.starts_with("/tmp") ||
                       path.starts_with("/home/");
  if (scratch && draft.config["plugin"].mentions("image")) {
    constexpr std::string_view kWhy = "The operator provides the directory for downloaded plugins.";
    draft.ledger.otherwise(directory, kWhy);
    draft.ledger.otherwise(mount == nullptr ? Node() : mount->node, kWhy);
  } else if (directory && path.starts_with(data)) {
    draft.ledger.lost(directory,
                      "Files on the old PVCs do not move. Put the plugins into an image "
                      "or a volume, and set spec.configuration.plugin.directory.");
  } else if (directory) {
    draft.carry(
        kSpec.configuration.plugin.directory, json::value(draft.relocated(path)), directory);
  }
}

}  // namespace

void carry_audit_and_plugins(Draft& draft) {
  // OpenBao takes type and path from attributes, or else from two labels.
  const auto names_itself = [](const Node& block) {
    return !block["type"].text().empty() && !block["path"].text().empty();
  };
  for (const Node& block : draft.config["audit"].blocks()) {
    if (names_itself(block)) {
      carry_device(draft, block["type"].text(), block);
    }
  }
  for (const Node& type : draft.config["audit"].labelled()) {
    if (names_itself(type)) {
      carry_device(draft, type["type"].text(), type);
      continue;
    }
    for (const Node& device : type.labelled()) {
      if (device.name != "options") {  // of a block that lacks its second label
        carry_device(draft, device["type"].text(type.name), device);
      }
    }
  }
  for (const Node& type : draft.config["plugin"].labelled()) {
    for (const Node& plugin : type.labelled()) {
      carry_plugin(draft, type.name, plugin);
    }
  }
  carry_plugin_directory(draft);
}

}  // namespace baokeeper::plugin::chart
