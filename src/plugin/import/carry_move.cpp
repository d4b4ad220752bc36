// spec.moveFrom, from the pods that run, and the Secrets that a move needs.
#include "draft.hpp"

#include "baokeeper/api/least_versions.hpp"
#include "baokeeper/base/manual.hpp"

namespace baokeeper::plugin::chart {

std::string_view kind_named_at(std::string_view path) {
  // Without the first letter where a longer name may end in the same word.
  constexpr std::pair<std::string_view, std::string_view> kOwners[] = {
      {"laim", "PersistentVolumeClaim"},
      {"onfigMap", "ConfigMap"},
      {"onfigMapRef", "ConfigMap"},
      {"onfigMapKeyRef", "ConfigMap"},
      {"caCertificateRefs", "ConfigMap"},
      {"ecret", "Secret"},
      {"ecrets", "Secret"},
      {"ecretRef", "Secret"},
      {"ecretKeyRef", "Secret"},
      {"issuerRef", "Issuer"},
      {"secretStoreRef", "SecretStore"},
      {"erviceAccount", "ServiceAccount"},
      {"erviceAccountRef", "ServiceAccount"}};
  if (!path.ends_with(".name") && !path.ends_with("Name")) {
    return {};
  }
  path.remove_suffix(path.ends_with("Name") ? 4 : 5);
  path = path.substr(0, path.ends_with(']') ? path.rfind('[') : path.size());
  const auto owner =
      std::ranges::find_if(kOwners, [path](const auto& one) { return path.ends_with(one.first); });
  return owner == std::end(kOwners) ? "" : owner->second;
}

void carry_move(Draft& draft) {
  const OldServers& old = draft.made.old;
  if (draft.made.immovable.empty() && draft.runs() && !old.vault && old.storage == "file" &&
      !old.version.empty() && !api::is_before(old.version, "2.7.0")) {
    draft.made.immovable =
        "OpenBao " + old.version +
        " does not start with file storage. Set the image back to 2.6, for example with helm "
        "rollback, delete the pod, unseal it, and move then.";
  }
  if (!draft.made.immovable.empty()) {
    return;
  }
  if (old.vault || old.storage != "raft") {
    draft.note_by_hand(
        "There is no spec.moveFrom, because new servers cannot join " +
        (old.vault ? "Vault" : "a server with " + old.storage + " storage") +
        ". Applied as it is, this cluster starts empty. kubectl baokeeper move creates it "
        "with the data: " +
        manual_page("docs/switch.md"));
    return;
  }
  if (!draft.runs()) {
    draft.note_by_hand(
        "There is no spec.moveFrom, so this cluster starts empty. To keep the data of a "
        "running release, name it: kubectl baokeeper import RELEASE");
    return;
  }
  const auto& field = kSpec.moveFrom;
  json::array addresses(old.addresses.begin(), old.addresses.end());
  if (std::ssize(addresses) != number_at(draft.spec, kSpec.replicas)) {
    draft.note("The release has " + std::to_string(addresses.size()) +
               " pods, which is not its number of "
               "replicas. spec.moveFrom.addresses must name every server in bao operator raft "
               "list-peers.");
  }
  draft.set(field.addresses, std::move(addresses));
  const std::string create = "kubectl create secret generic ";
  if (flag_at(draft.spec, kSpec.tls.enabled)) {
    draft.set(field.caSecretRef.name, "old-ca");
    draft.made.steps.push_back(draft.secret_step(
        "old-ca", {{"ca.crt", old.ca}}, "the CA that signed the old servers' certificates"));
  }
  if (!old.server_name.empty()) {
    draft.set(field.tlsServerName, json::value(old.server_name));
  }
  draft.set(field.tokenSecretRef.name, "old-token");
  draft.made.steps.push_back(
      {"Create Secret old-token with a token of an administrator of the old servers.",
       create + "old-token" + draft.namespace_flag() + " --from-literal=token=TOKEN"});
  if (draft.shamir) {
    draft.set(field.unsealKeysSecretRef.name, "old-keys");
    draft.made.steps.push_back(
        {"Create Secret old-keys with as many unseal keys as it takes to unseal a server.",
         create + "old-keys" + draft.namespace_flag() +
             " --from-literal=one=KEY --from-literal=two=KEY --from-literal=three=KEY"});
  }
  draft.note_by_hand(
      "After a move by hand, clients use Service " + draft.name + "-active or " + draft.name +
      "-public." +
      (draft.changes_namespace() ? "" : " After kubectl baokeeper move they change nothing."));
}

void ask_for_copies(Draft& draft) {
  if (!draft.changes_namespace()) {
    return;
  }
  std::vector<SecretNeed>& needs = draft.made.secrets;
  std::string list;
  const std::function<void(const Node&)> collect = [&](const Node& node) {
    const std::string kind(kind_named_at(node.path));
    const std::string name = node.text();
    const auto is_same = [&](const SecretNeed& one) {
      return one.kind == kind && one.name == name;
    };
    if (is_among(kind, "Secret ConfigMap PersistentVolumeClaim") && !name.empty() &&
        !node.path.starts_with("moveFrom.") && std::ranges::none_of(needs, is_same)) {
      needs.push_back({name, "what spec." + node.path + " names", {}, kind});
      list += (list.empty() ? "" : ", ") + name;
    }
    for (const Node& child : node.is_map() ? node.members() : node.items()) {
      collect(child);
    }
  };
  const json::value made = draft.spec;
  collect({&made, {}, {}});
  if (!list.empty()) {
    draft.made.steps.push_back({"Provide these Secrets, ConfigMaps or PVCs in namespace " +
                                    draft.namespace_ + ", too: " + list + ".",
                                {}});
    draft.made.by_hand.insert(draft.made.steps.back().words);
  }
}

}  // namespace baokeeper::plugin::chart
