// The pods: resources, metadata, identity, security context, and what runs beside the server.
#include "draft.hpp"

namespace baokeeper::plugin::chart {
namespace {

void carry_account(Draft& draft) {
  const Node account = draft.server["serviceAccount"];
  const bool of_the_chart = account["create"].flag(true);
  const Node annotations = draft.structured(account["annotations"]);
  draft.ledger.carried(account["create"]);
  draft.carry(kSpec.serviceAccount.annotations, annotations);
  if (!of_the_chart || draft.changes_namespace()) {
    draft.carry(kSpec.serviceAccount.name, account["name"]);
  } else {
    draft.ledger.otherwise(account["name"],
                           "Helm deletes that ServiceAccount with the release, so "
                           "the new servers get one of their own.");
  }
  const auto carried = text_at(draft.spec, kSpec.serviceAccount.name);
  const bool uses_identity =
      is_among(text_at(draft.spec, kSpec.unseal.type), "awskms gcpckms azurekeyvault ocikms") &&
      object_at(draft.spec, kSpec.unseal.credentialsSecretRef).empty();
  if ((annotations || uses_identity) && (carried.empty() || draft.changes_namespace())) {
    draft.made.steps.push_back(
        {"If a cloud identity trusts the old ServiceAccount, let it also trust " +
             (carried.empty() ? draft.name + "-serviceaccount" : std::string(carried)) +
             " in the new cluster's namespace.",
         {}});
  }
  const Node delegator = draft.server["authDelegator.enabled"];
  draft.ledger.carried(delegator);
  if (delegator.flag(true)) {
    draft.set(kSpec.serviceAccount.tokenReview, true);
  }
}

void carry_security_context(Draft& draft) {
  const auto& field = kSpec.securityContext;
  const Node given = draft.server["statefulSet.securityContext"];
  if (!draft.carry(field, draft.structured(given["pod"]))) {
    draft.carry(field.runAsUser, draft.server["uid"]);
    draft.carry(field.runAsGroup, draft.server["gid"]);
    draft.carry(field.fsGroup, draft.server["gid"]);
  }
  for (const Node& key : draft.structured(given["container"]).members()) {
    const bool adds = std::ranges::any_of(key["add"].items(), [](const Node& capability) {
      return !capability.mentions("ipc_lock");  // OpenBao does not lock its memory
    });
    if (is_among(
            key.name,
            "runAsUser runAsGroup runAsNonRoot seLinuxOptions seccompProfile appArmorProfile")) {
      draft.carry(path_of(field) + "." + key.name, key);
    } else if (adds || (key.name == "privileged" && key.flag())) {
      draft.ledger.lost(key, "The operator's containers have no privileges and no capabilities.");
    } else {
      draft.ledger.otherwise(
          key,
          "The operator's containers are always restricted, with a read-only root file system.");
    }
  }
}

/// By the words in it: a guess, which the row admits.
void judge_sidecar(Draft& draft, const Node& sidecar) {
  const auto mentions_any = [&sidecar](std::initializer_list<std::string_view> words) {
    return std::ranges::any_of(words,
                               [&](std::string_view word) { return sidecar.mentions(word); });
  };
  const std::string_view does =
      mentions_any({"plugin"}) ? ""
      : mentions_any({"unseal", "operator init", "vault-init", "bao-init", "raft join"})
          ? "initialize, join or unseal the servers"
      : mentions_any({"sighup", "kill -hup", "killall -hup", "cert-reload", "reloader"})
          ? "reload the certificate"
      : mentions_any({"chown"}) ? "set the owner of the volumes"
                                : "";
  if (!does.empty()) {
    draft.ledger.otherwise(
        sidecar,
        "It seems to " + std::string(does) +
            ", which the operator does itself. Check that it does nothing else.");
  } else if (!sidecar.mentions("plugin") &&
             mentions_any({"auth enable", "audit enable", "secrets enable", "policy write"})) {
    draft.ledger.otherwise(sidecar,
                           "It seems to set OpenBao up, and a move keeps what it made. For "
                           "an empty cluster, use spec.selfInit or a Job.");
  } else if (sidecar) {
    draft.ledger.lost(sidecar, "The operator's pods run no further containers or hooks.");
  }
}

}  // namespace

void carry_pods(Draft& draft) {
  const Node& server = draft.server;
  if (!draft.carry(kSpec.resources, server["resources"])) {
    draft.note("The values set no resources, so the servers request 100m CPU and 256Mi of memory.");
  }
  draft.carry(kSpec.podMetadata.labels, server["extraLabels"]);
  draft.carry(kSpec.podMetadata.annotations, draft.structured(server["annotations"]));
  for (const Node& secret : draft.values["global.imagePullSecrets"].items()) {
    draft.append(
        kSpec.imagePullSecrets, Object{{"name", secret["name"].text(secret.text())}}, secret);
  }
  carry_account(draft);
  carry_security_context(draft);
  for (const auto* key : {"extraInitContainers", "extraContainers"}) {
    for (const Node& container : draft.structured(server[key]).items()) {
      judge_sidecar(draft, container);
    }
  }
  judge_sidecar(draft, server["postStart"]);
  for (const Node& port : server["extraPorts"].items()) {
    draft.ledger.otherwise(port, "The operator declares a port for each listener.");
  }
  if (server["hostNetwork"].flag()) {
    draft.ledger.lost(server["hostNetwork"], "The operator's pods never use the node's network.");
  }
  if (server["hostAliases"]) {
    draft.ledger.lost(server["hostAliases"], "No field says it. Put the names into your DNS.");
  }
}

}  // namespace baokeeper::plugin::chart
