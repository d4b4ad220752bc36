#include "left_to_do.hpp"

#include "../../import/secrets.hpp"
#include "../../kubectl/api_group.hpp"
#include "../../openbao/reply.hpp"
#include "../addresses/service_plan.hpp"
#include "../printed_commands.hpp"

#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/kube/resource.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving {
namespace {

bool starts_with_any(std::string_view text, std::initializer_list<std::string_view> starts) {
  return std::ranges::any_of(starts, [text](auto start) { return text.starts_with(start); });
}

bool is_kept(const chart::Row& row, bool stays) {
  return chart::is_among(row.path, "injector csi server.serviceAccount.createSecret") ||
         (stays && starts_with_any(row.path,
                                   {"ui.",
                                    "server.service.",
                                    "server.ingress",
                                    "server.route",
                                    "server.httproute",
                                    "server.gateway"}));
}

std::string list_item(const std::string& words, const std::vector<std::string>& commands = {}) {
  std::string text = paragraph("  -", printable(words), 4);
  for (const std::string& command : commands) {
    text += "      " + printable(command) + "\n";
  }
  return text;
}

std::string recorded_items(const Move& move, std::string_view part, std::string_view member) {
  std::string text;
  for (const std::string& words : strings_in(kube::array_at(move.progress, {part, member}))) {
    text += list_item(words);
  }
  return text;
}

/// People who come from Shamir keys believe that those still open the data.
std::string key_items(const Move& move) {
  const api::Cluster cluster = planned_cluster(move);
  const std::string secret = api::unseal_key_name(cluster);
  std::string text;
  if (api::has_static_seal(cluster)) {
    text = list_item("Only the key in Secret " + secret +
                         " opens the new volumes and their snapshots; your unseal keys do not. "
                         "Keep a copy outside Kubernetes, and not in Git:",
                     {"(umask 077; kubectl get secret " + secret +
                      flags_for(move, move.namespace_) + " -o yaml > ~/" + secret + ".yaml)"});
  }
  return text +
         list_item(
             "The unseal keys are recovery keys now. They have passed through Kubernetes, so "
             "rotate them. Keep the old ones for as long as the old volumes:",
             {"bao operator rotate-keys -target=recovery -init -key-shares=5 -key-threshold=3",
              "bao operator rotate-keys -target=recovery    # with each old key, until there are "
              "enough"});
}

std::string git_items(const Move& move, const std::vector<std::string>& left_out) {
  std::string text = list_item("Commit the manifests in " + manifests_directory(move) +
                               "/. Applying them changes nothing. If Argo CD or Flux is to apply "
                               "them, give them an Application or Kustomization of their own.");
  for (const std::string& title : left_out) {
    text += list_item(title +
                      " has been taken out of the release and stays. It may hold a secret, so it "
                      "is in no file. Keep it as you keep your other secrets.");
  }
  const auto foreign = strings_in(kube::array_at(move.progress, {"kept", "foreign"}));
  for (const auto& entry : kube::array_at(move.progress, {"addresses", "services"})) {
    const std::string name(kube::text_at(entry.as_object(), {"name"}));
    if (std::ranges::count(foreign, name) > 0) {
      text += list_item(
          "Service " + name +
              " is no part of the release, and was changed. Put that into its own manifest:",
          {"kubectl get service " + name + flags_for(move, move.old.namespace_) + " -o yaml"});
    }
  }
  return text;
}

std::string removal_item(const Move& move) {
  const auto keeper = kube::text_at(move.progress, {"kept", "keeper"});
  const std::string effect =
      " That ends the way back with --back. The old volumes stay, and so does what was taken out "
      "of the release.";
  const auto homes = strings_in(kube::array_at(move.progress, {"kept", "homes"}));
  if (keeper == "Argo CD") {
    return list_item(
        "Remove the release from Git and delete its Application, with or without cascade." +
        effect + " Do not sync it again: that would lead the Services back to the old servers.");
  }
  if (keeper == "Flux") {
    return list_item("Remove the release from Git while it is suspended." + effect +
                     " Do not resume it with the release in it: that would lead the Services back "
                     "to the old servers. Flux leaves the objects of what is suspended, so " +
                     (homes.empty() ? "delete the old StatefulSet" : "run helm uninstall") +
                     " afterwards.");
  }
  if (homes.empty()) {
    return list_item(
        "Remove the release, but not by its manifests, which still name the objects that are "
        "kept." +
            effect,
        {"kubectl delete statefulsets,services,configmaps,poddisruptionbudgets,serviceaccounts,"
         "roles,rolebindings,networkpolicies" +
         flags_for(move, move.old.namespace_) + " -l 'app.kubernetes.io/instance=" + move.release +
         ",app.kubernetes.io/managed-by!=openbao-operator'"});
  }
  std::string flags = flags_for(move, homes.front());
  if (const auto at = flags.find(" --context"); at != std::string::npos) {
    flags.insert(at + 3, "kube-");
  }
  return list_item("Remove the release." + effect, {"helm uninstall " + move.release + flags});
}

std::string release_items(const Move& move) {
  if (move.release.empty()) {
    return list_item(
        "Keep the old servers from starting again: they would revoke leases and rotate passwords "
        "that the new cluster owns now. Keep their data as the way back.");
  }
  std::string text = recorded_items(move, "kept", "failed");
  for (const std::string& kinds : strings_in(kube::array_at(move.progress, {"kept", "unread"}))) {
    text += list_item("You may not list all of " + kinds +
                      ". Those of the release go with it, so look whether any is still needed.");
  }
  text += move.progress.contains("kept")
              ? removal_item(move)
              : list_item(
                    "An earlier release of the plugin made this move, and took nothing out "
                    "of release " +
                    move.release +
                    ". Before you remove that, see to its injector, and to those of its "
                    "Secrets and volumes that you still need.");
  text += list_item(
      "Until then, leave the scheduling gate openbao.org/moved on the old StatefulSet. Its pods "
      "would revoke leases and rotate passwords that the new cluster owns now.");
  const Object& held = kube::object_at(move.progress, {"entrances"});
  if (!held.empty() &&
      (move.namespace_ != move.old.namespace_ || !move.progress.contains("addresses"))) {
    text += list_item(
        "A host name, node port or load balancer address can lead to only one installation, so the "
        "new cluster has none of the release's yet. Once the release has given them up, add them "
        "here and in cluster.yaml:",
        {patch_command(
            move, full_name(kube::kOpenBaoClusters) + " " + move.name, move.namespace_, held)});
  }
  return text;
}

}  // namespace

Object import_leftovers(const chart::Imported& imported, bool stays) {
  json::array warnings;
  json::array notes;
  for (const chart::Step& step : imported.steps) {
    if (step.command.empty() && !imported.by_hand.contains(step.words)) {
      warnings.emplace_back(step.words);
    }
  }
  for (const chart::Row& row : imported.rows) {
    if (row.fate == chart::Fate::Lost && !is_kept(row, stays)) {
      warnings.emplace_back(chart::shown(row.path) + " is not carried over. " + row.why);
    } else if (row.fate == chart::Fate::Beside && !is_kept(row, stays)) {
      warnings.emplace_back(chart::shown(row.path) + " is no part of the new cluster. " + row.why);
    }
  }
  for (const std::string& note : imported.notes) {
    if (!imported.by_hand.contains(note)) {
      notes.emplace_back(note);
    }
  }
  return {
      {"warnings", std::move(warnings)},
      {"notes", std::move(notes)},
      {"publicSecretName", kube::text_at(imported.manifest, {"spec", "tls", "publicSecretName"})}};
}

std::string manifests_directory(const Move& move) { return move.name + "-manifests"; }

std::string client_changes(const Move& move) {
  std::string text = recorded_items(move, "addresses", "changes");
  if (text.empty() && !kube::array_at(move.progress, {"addresses", "services"}).empty()) {
    return {};
  }
  const api::Cluster cluster = planned_cluster(move);
  const std::string address =
      "Clients whose address ends use " + std::string(cluster.tls_enabled() ? "https" : "http") +
      "://" + api::active_service_name(cluster) + "." + move.namespace_ +
      ".svc:" + std::to_string(api::kApiPort) + ". Tokens, logins and paths stay as they are.";
  if (!cluster.tls_enabled()) {
    return text + list_item(address);
  }
  return text + list_item(address + " Its CA is in ConfigMap " + move.name + "-connection:",
                          {"kubectl get configmap " + move.name + "-connection" +
                           flags_for(move, move.namespace_) + " -o jsonpath='{.data.ca\\.crt}'"});
}

std::string left_to_do(const Move& move, const std::vector<std::string>& left_out) {
  std::string text = "LEFT TO DO\n" + client_changes(move);
  if (move.old.vault) {
    text += list_item(
        "New tokens begin with s. instead of hvs., and batch tokens with b. instead of hvb. Change "
        "programs that test the prefix.");
  }
  text += move.old.shamir ? key_items(move) : "";
  text +=
      git_items(move, left_out) + recorded_items(move, "import", "warnings") + release_items(move) +
      list_item(
          "Delete the record of the move, which --back needs:",
          {"kubectl delete configmap " + record_name(move) + flags_for(move, move.old.namespace_)});
  std::string notes =
      recorded_items(move, "addresses", "notes") + recorded_items(move, "import", "notes");
  const std::string secret = api::public_secret_name(planned_cluster(move));
  if (!secret.empty() && !kube::array_at(move.progress, {"addresses", "services"}).empty()) {
    notes += list_item("The old addresses show the certificate in Secret " + secret +
                       ". Go on renewing it, and keep spec.tls.publicSecretName while they are "
                       "in use.");
  }
  return text + (notes.empty() ? "" : "\nDIFFERENT FROM BEFORE\n" + notes);
}

}  // namespace baokeeper::plugin::moving
