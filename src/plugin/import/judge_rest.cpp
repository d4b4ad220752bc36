// The values that no field needs to say, and at last those that nobody has accounted for.
#include "draft.hpp"
#include "readers/hcl_reader.hpp"

namespace baokeeper::plugin::chart {
namespace {

struct Verdict {
  std::string_view paths;
  Fate fate;
  std::string_view why;
};

constexpr Verdict kVerdicts[] = {
    {"enabled nameOverride fullnameOverride global.enabled global.namespace global.tlsDisable "
     "server.enabled server.standalone.enabled server.hostNetwork "
     "server.enterpriseLicense.secretKey",
     Fate::Carried,
     ""},
    {"server.readinessProbe server.livenessProbe server.startupProbe",
     Fate::Otherwise,
     "The operator has its own probes."},
    {"server.updateStrategyType server.podManagementPolicy server.terminationGracePeriodSeconds "
     "server.preStopSleepSeconds server.preStop server.configAnnotation "
     "server.includeConfigAnnotation",
     Fate::Otherwise,
     "The operator starts, stops and restarts the servers one by one."},
    {"server.ha.disruptionBudget",
     Fate::Otherwise,
     "The operator has its own PodDisruptionBudget."},
    {"server.ha.clusterAddr",
     Fate::Otherwise,
     "The operator sets the addresses among the servers."},
    {"server.ha.raft.setNodeId",
     Fate::Otherwise,
     "The operator names the servers, stores their data and joins them."},
    {"server.persistentVolumeClaimRetentionPolicy",
     Fate::Otherwise,
     "The operator keeps the PVCs unless spec.deletionPolicy says otherwise."},
    {"server.serviceAccount.serviceDiscovery",
     Fate::Otherwise,
     "The operator's servers always label their pods."},
    {"server.serviceCA",
     Fate::Otherwise,
     "The operator issues the certificates among the servers."},
    {"global.openshift", Fate::Otherwise, "The operator recognizes OpenShift by itself."},
    {"server.statefulSet.annotations server.serviceAccount.extraLabels",
     Fate::Otherwise,
     "The operator writes the metadata of its StatefulSet and ServiceAccount. Pods do not see it."},
    {"server.uid server.gid",
     Fate::NoEffect,
     "server.statefulSet.securityContext.pod wins over it."},
    {"server.shareProcessNamespace",
     Fate::NoEffect,
     "The server is the only container of its pod."},
    {"global.psp", Fate::NoEffect, "Kubernetes no longer has PodSecurityPolicies."},
    {"extraObjects server.serviceAccount.createSecret",
     Fate::Beside,
     "These objects go away with the release. Apply them by themselves if you need them."},
};

/// Other parts of the chart, which can stay installed without its servers.
void judge_companions(Draft& draft) {
  const std::string address =
      std::string(flag_at(draft.spec, kSpec.tls.enabled) ? "https://" : "http://") + draft.name +
      "-active." + (draft.namespace_.empty() ? "NAMESPACE" : draft.namespace_) + ".svc:8200";
  const std::string keep = std::string(draft.changes_namespace()
                                           ? "Keep"
                                           : "kubectl baokeeper move takes it out of the release, "
                                             "and it goes on working. After a move by hand, keep") +
                           " the release for it, with global.external" +
                           (draft.chart == "vault" ? "Vault" : "Bao") + "Addr set to " + address +
                           " once the old servers may go.";
  const Node injector = draft.values["injector"];
  const bool injects = injector["enabled"].flag(draft.values["global.enabled"].flag(true));
  if (injects && !injector) {
    draft.note_by_hand("The chart runs its agent injector by default, and the operator has none. " +
                       keep);
  }
  if (is_switched_on(draft, injector, injects) && injector) {
    draft.ledger.carried(injector);
    draft.ledger.add({Fate::Beside, injector.path, "The operator has no agent injector. " + keep});
  }
  if (const Node csi = draft.values["csi"]; is_switched_on(draft, csi)) {
    draft.ledger.carried(csi);
    draft.ledger.add({Fate::Beside, csi.path, "The operator has no CSI provider. " + keep});
  }
  for (const auto* key : {"serverTelemetry.prometheusRules", "serverTelemetry.grafanaDashboard"}) {
    if (const Node block = draft.values[key]; is_switched_on(draft, block)) {
      draft.ledger.carried(block);
      draft.ledger.add(
          {Fate::Beside,
           block.path,
           "Alert rules and dashboards are objects of their own. Apply them by themselves."});
    }
  }
}

Row judge_unknown_value(const Draft& draft, const Node& node) {
  const bool read = std::ranges::any_of(draft.read_by_templates, [&](const std::string& path) {
    return (path + ".").starts_with("Values." + node.path + ".");
  });
  if (read) {
    return {};
  }
  // A newer chart may have values that import does not know. Helm's record shows them.
  const json::value defaults = draft.order.source.defaults;
  const Node usual = Node{&defaults, {}, {}}[node.path];
  if (usual.value != nullptr) {
    return *usual.value == *node.value
               ? Row()
               : Row{Fate::Lost, node.path, "import does not know this value of the chart."};
  }
  if (draft.facts.may_have_new_values && draft.order.source.defaults.empty()) {
    return {Fate::Lost,
            node.path,
            "import does not know this value, which a chart of this version may have."};
  }
  return {Fate::NoEffect,
          node.path,
          "The charts that import knows have no such value, so it does nothing. Check its spelling "
          "and its indentation."};
}

/// The maps of the charts, so that what is unknown is named by its own path.
constexpr std::string_view kGroups =
    "global server server.ha server.ha.raft server.standalone server.image server.service "
    "server.serviceAccount server.statefulSet server.gateway server.dataStorage serverTelemetry";

}  // namespace

void judge_rest(Draft& draft) {
  for (const Verdict& verdict : kVerdicts) {
    for (const std::string& path : split_at(verdict.paths, ' ')) {
      const Node node = draft.values[path];
      // Each of these is off unless it is switched on.
      const bool off = node.text() == "false";
      draft.ledger.mark(node, off ? Fate::Carried : verdict.fate, verdict.why);
    }
  }
  if (const Node license = draft.server["enterpriseLicense.secretName"]) {
    draft.ledger.lost(license,
                      "OpenBao has neither a license nor the features of Vault Enterprise.");
  }
  if (const Node zones = draft.server["ha.raft.redundancyZones"]; is_switched_on(draft, zones)) {
    draft.ledger.lost(
        zones,
        "OpenBao has no redundancy zones. spec.scheduling.spread.zones spreads the servers.");
  }
  judge_companions(draft);
  for (const std::string& path : draft.order.source.elsewhere) {
    if (draft.order.source.files > 1 && !path.ends_with("postRenderers")) {
      draft.note("import takes the other files that you gave for the values that " + path +
                 " names.");
      continue;
    }
    draft.ledger.add({Fate::Lost,
                      path,
                      "It names values or patches that import has not seen. Import the running "
                      "release, or add those values with a second -f."});
  }
  if (const auto line = draft.order.source.first_directive; line > 0) {
    draft.ledger.add({Fate::Lost,
                      "(template from line " + std::to_string(line) + " on)",
                      "Another tool decides over whole lines. import took each condition for true "
                      "and each loop once, and left out lines that are only a placeholder. Render "
                      "the file, then import it again."});
  }
  for (const std::string& key : draft.order.source.beside) {
    draft.ledger.add(
        {Fate::Beside, key, "It belongs to the parent chart, which import does not read."});
  }
}

void sweep_values(Draft& draft) {
  // The steps find nothing in a value of the wrong form, although the chart does have it.
  for (const auto* key : {"extraEnvironmentVars",
                          "extraSecretEnvironmentVars",
                          "extraVolumes",
                          "volumes",
                          "volumeMounts",
                          "extraContainers",
                          "extraInitContainers",
                          "extraArgs",
                          "extraPorts",
                          "affinity",
                          "topologySpreadConstraints",
                          "ingress.hosts",
                          "ingress.tls"}) {
    const Node node = draft.server[key];
    const bool wants_map = is_among(key, "extraEnvironmentVars affinity");
    if (node && !draft.ledger.is_marked(node) &&
        !draft.ledger.is_marked(draft.server[split_at(key, '.').front()]) &&
        (wants_map ? !node.is_map() : !node.is_list() || node.name == "extraArgs")) {
      draft.ledger.lost(node, "It does not have the form that the chart expects.");
    }
  }
  const std::function<Row(const Node&)> of_values = [&](const Node& node) {
    if (node.is_map() && is_among(node.path, kGroups)) {
      draft.ledger.sweep(node, of_values);
      return Row();
    }
    if (node.path.starts_with("server.affinity") || has_text(node.path, "oute.matches") ||
        has_text(node.path, "oute.parentRefs")) {
      return Row{Fate::Lost, node.path, "No field says it."};
    }
    return judge_unknown_value(draft, node);
  };
  draft.ledger.sweep(draft.values, of_values);
  const std::function<Row(const Node&)> of_text = [](const Node& node) {
    return Row{
        Fate::Lost,
        node.path,
        node.name == kUnknownPart
            ? "A placeholder stands for settings here. Render the file, then import it again."
            : "No field says it."};
  };
  for (const Node& root : draft.roots) {
    draft.ledger.sweep(root, of_text);
  }
}

}  // namespace baokeeper::plugin::chart
