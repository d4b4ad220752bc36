// What the old servers need to be unsealed, and the new ones must not get or cannot use: the keys
// of a hook, and an HSM that belongs to a node.
#include "draft.hpp"

#include <cctype>

namespace baokeeper::plugin::chart {
namespace {

constexpr std::string_view kGoesWithHook =
    "It seems to hold unseal keys for a hook or a sidecar, and no new server needs those. If the "
    "server reads it too, add it to the manifest.";

/// Whether `name` stands in `text`, and not only as the beginning of a longer name.
bool has_name(std::string_view text, const std::string& name) {
  for (auto at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1)) {
    const char next = at + name.size() < text.size() ? text[at + name.size()] : ' ';
    if (std::isalnum(static_cast<unsigned char>(next)) == 0 && next != '_' && next != '-') {
      return true;
    }
  }
  return false;
}

/// The text of those of the values that speak of unsealing.
std::string unsealers(const Draft& draft, std::string_view keys, bool are_lists) {
  std::string text;
  for (const std::string& key : split_at(keys, ' ')) {
    const Node value = draft.server[key];
    for (const Node& one : are_lists ? value.items() : std::vector{value}) {
      text += one.mentions("unseal") ? json::serialize(*one.value) : "";
    }
  }
  return text;
}

void leave_out_keys(Draft& draft) {
  const std::string hooks = unsealers(draft, "postStart preStop livenessProbe.execCommand", false);
  const std::string sidecars = unsealers(draft, "extraContainers extraInitContainers", true);
  for (const Mount& mount : draft.mounts) {
    const std::string name = R"("name":)" + json::serialize(json::value(mount.node["name"].text()));
    if (mount.volume.contains("secret") && !mount.needed && !mount.path.empty() &&
        (has_name(hooks, mount.path) || has_text(sidecars, name))) {
      draft.ledger.otherwise(mount.node, kGoesWithHook);
    }
  }
  for (const Variable& variable : draft.variables) {
    // Others may be settings that the hook only shares with the server.
    const bool may_be_key = variable.in_secret || names_secret(variable.name);
    if (may_be_key &&
        (has_name(hooks, "$" + variable.name) || has_name(hooks, "${" + variable.name))) {
      draft.ledger.otherwise(variable.node, kGoesWithHook);
    }
  }
}

void judge_hardware(Draft& draft) {
  if (!is_among(text_at(draft.spec, kSpec.unseal.type), "pkcs11 kms")) {
    return;
  }
  for (const Mount& mount : draft.mounts) {
    const std::string path(kube::text_at(mount.volume, {"hostPath", "path"}));
    if (path.empty() || is_among(path, "/dev/log /etc/localtime") ||
        (draft.ledger.is_marked(mount.node) && !mount.needed)) {
      continue;
    }
    const std::string volume = "Volume " + shown(mount.name());
    if (path == "/dev" || path.starts_with("/dev/")) {
      draft.cannot_move(volume +
                        " is a device of the node, such as a TPM, and the seal seems to use it. "
                        "The new servers may open no device, and may run on other nodes. Migrate "
                        "to another seal first.");
    } else {
      draft.made.refused.push_back(
          volume +
          " is a path of the node, which the seal may need and the new servers may not mount. Put "
          "what it holds into the image, a PVC or a Secret.");
    }
  }
}

}  // namespace

void judge_unsealing(Draft& draft) {
  leave_out_keys(draft);
  judge_hardware(draft);
}

}  // namespace baokeeper::plugin::chart
