// How clients reach the servers: the Service and the network policy. The chart has up to
// four Services for clients, and the operator has NAME-public and NAME-active.
#include "draft.hpp"

#include "baokeeper/api/acme.hpp"

namespace baokeeper::plugin::chart {
namespace {

constexpr std::string_view kOtherService =
    "Only Service NAME-public takes settings, and it has those of another Service of the chart.";

bool is_exposed(const Node& type) { return type.text("ClusterIP") != "ClusterIP"; }

void carry_load_balancer(Draft& draft,
                         const Node& service,
                         const Node& type,
                         const Node& node_port) {
  const auto& field = kSpec.service;
  draft.carry(field.type, type);
  const Mapping balancer[] = {{"loadBalancerIP", field.loadBalancerIP},
                              {"loadBalancerClass", field.loadBalancerClass},
                              {"loadBalancerSourceRanges", field.loadBalancerSourceRanges}};
  if (type.text() == "LoadBalancer" && service.name == "ui") {  // the charts read them only there
    draft.carry(service, balancer);
  }
  if (is_exposed(type)) {
    draft.carry(field.externalTrafficPolicy, service["externalTrafficPolicy"]);
    draft.carry(field.nodePort, node_port);
  }
}

/// Adds to what an earlier Service has given.
void add_metadata(Draft& draft, const schema::Block& field, const Node& given) {
  const Object before = object_at(draft.spec, field);
  if (draft.carry(field, draft.structured(given))) {
    make_at(draft.spec, field).insert(before.begin(), before.end());
  }
}

void carry_ui_service(Draft& draft, const Node& ui) {
  const auto& field = kSpec.service;
  carry_load_balancer(draft, ui, ui["serviceType"], ui["serviceNodePort"]);
  const Mapping keys[] = {{"externalPort", field.port},
                          {"serviceIPFamilyPolicy", field.ipFamilyPolicy},
                          {"serviceIPFamilies", field.ipFamilies}};
  draft.carry(ui, keys);
  add_metadata(draft, field.annotations, ui["annotations"]);
  add_metadata(draft, field.labels, ui["extraLabels"]);
  if (const Node active = either(ui["activeOpenbaoPodOnly"], ui["activeVaultPodOnly"]);
      active.flag()) {
    draft.carry(field.target, "Active", active);
  }
}

void carry_server_service(Draft& draft, const Node& service) {
  const auto& field = kSpec.service;
  const bool on_nodes = service["type"].text() == "NodePort";
  const bool to_leader = on_nodes && !service["nodePort"] && service["activeNodePort"];
  carry_load_balancer(draft,
                      service,
                      service["type"],
                      on_nodes ? service[to_leader ? "activeNodePort" : "nodePort"] : Node());
  const Mapping keys[] = {{"port", field.port},
                          {"ipFamilyPolicy", field.ipFamilyPolicy},
                          {"ipFamilies", field.ipFamilies}};
  draft.carry(service, keys);
  for (const Node& one : {service, service["active"]}) {
    add_metadata(draft, field.annotations, one["annotations"]);
    add_metadata(draft, field.labels, one["extraLabels"]);
  }
  if (to_leader || (is_exposed(service["type"]) && service["active.annotations"])) {
    draft.set(field.target, "Active");
  }
  for (const auto* key : {"activeNodePort", "standbyNodePort"}) {
    if (on_nodes && service[key] && !draft.ledger.is_marked(service[key])) {
      draft.ledger.lost(service[key], "Only Service NAME-public has a port on the nodes.");
    }
  }
  if (is_exposed(service["type"]) && draft.highly_available) {
    draft.note_by_hand(
        "The chart gives server.service.type to its active and standby Services, too. Here only "
        "Service " +
        draft.name + "-public has it.");
  }
}

/// Whether extraObjects has a network policy, of Kubernetes or of a network plugin.
bool judge_own_policies(Draft& draft) {
  const Node objects = draft.values["extraObjects"];
  bool found = false;
  for (const Node& object : objects.is_map() ? objects.members() : objects.items()) {
    // An item may be a template, which is text.
    if (object["kind"].text().ends_with("NetworkPolicy") ||
        has_text(object.text(), "NetworkPolicy\n") || object.text().ends_with("NetworkPolicy")) {
      found = true;
      draft.ledger.lost(
          object,
          "This network policy is written for the old pods. Say the same in spec.network to guard "
          "the new ones. For a move it must let them and the operator reach the old servers on "
          "ports 8200 and 8201.");
    }
  }
  return found;
}

/// Services lead the clients of port 8200 to the public listener, where there is one.
void admit_to_public_listener(Draft& draft) {
  if (array_at(draft.spec, kSpec.network.ingressRules).empty() ||
      (text_at(draft.spec, kSpec.tls.publicSecretName).empty() &&
       text_at(draft.spec, kSpec.tls.mode) != "ACME")) {
    return;
  }
  for (json::value& rule : put_at(draft.spec, kSpec.network.ingressRules).get_array()) {
    // The charts name port 8200 after its scheme.
    if (const Node node{&rule, {}, {}};
        opens_port(node, api::kApiPort, "http https") && !opens_port(node, api::kAcmePort, "")) {
      rule.get_object()["ports"].get_array().push_back(Object{{"port", api::kAcmePort}});
    }
  }
}

}  // namespace

bool opens_port(const Node& rule, int port, std::string_view names) {
  const auto ports = rule["ports"].items();
  return ports.empty() || std::ranges::any_of(ports, [&](const Node& entry) {
           const auto first = std::strtoll(entry["port"].text().c_str(), nullptr, 10);
           const auto last = std::strtoll(entry["endPort"].text().c_str(), nullptr, 10);
           return entry["protocol"].text("TCP") == "TCP" &&
                  (!entry["port"] || is_among(entry["port"].text(), names) ||
                   (first <= port && port <= std::max(first, last)));
         });
}

void carry_service(Draft& draft) {
  const Node service = draft.server["service"];
  const Node ui = draft.values["ui"];
  const bool has_service = is_switched_on(draft, service, true);
  const bool has_ui = is_switched_on(draft, ui);
  const bool ui_exposed = has_ui && is_exposed(ui["serviceType"]);
  const bool exposed = has_service && is_exposed(service["type"]);
  if (has_service || has_ui) {
    draft.set(kSpec.service.type, "ClusterIP");
  }
  if (has_ui && (!has_service || (ui_exposed && !exposed))) {
    carry_ui_service(draft, ui);
  } else if (has_service) {
    carry_server_service(draft, service);
  }
  if (ui_exposed && exposed) {
    draft.ledger.lost(ui["serviceType"],
                      "The operator exposes one Service, which serves the UI, too. kubectl "
                      "baokeeper move keeps the old Service of the UI in the same namespace. "
                      "Otherwise this address goes away, unless you write a Service of your own.");
    for (const Node& key : ui.members()) {
      if (key &&
          (is_among(key.name, "serviceNodePort annotations") ||
           (key.name == "externalTrafficPolicy" && key.text() != "Cluster") ||
           (is_among(key.name, "loadBalancerIP loadBalancerClass loadBalancerSourceRanges") &&
            ui["serviceType"].text() == "LoadBalancer"))) {
        draft.ledger.lost(key, "It belongs to the Service of the UI, which the manifest lacks.");
      }
    }
  }
  if (has_service && !is_among(service["clusterIP"].text("None"), "None")) {
    draft.ledger.lost(service["clusterIP"],
                      "Kubernetes chooses the address of the new Service. kubectl baokeeper move "
                      "keeps the old one in the same namespace.");
  }
  for (const Node& one : {has_service ? service : Node(), has_ui ? ui : Node()}) {
    for (const Node& key : one.members()) {
      if (key.name == "targetPort" && key.text() != "8200") {
        draft.ledger.lost(key, "The Service leads to port 8200.");
      } else if (is_among(key.name, "targetPort") ||
                 is_among(key.name + "=" + key.text(),
                          "port=8200 externalPort=8200 type=ClusterIP serviceType=ClusterIP "
                          "externalTrafficPolicy=Cluster "
                          "activeOpenbaoPodOnly=false activeVaultPodOnly=false")) {
        draft.ledger.carried(key);
      } else if (is_among(key.name,
                          "active standby headless instanceSelector publishNotReadyAddresses "
                          "clusterIP extraPorts")) {
        draft.ledger.otherwise(
            key, "The operator has its own Services: NAME, NAME-active and NAME-public.");
      } else if (key.name.starts_with("loadBalancer") || key.name.ends_with("odePort") ||
                 key.name == "externalTrafficPolicy") {
        draft.ledger.no_effect(
            key,
            "The chart does not use it for this Service. If you want it, set it in spec.service.");
      } else if (is_among(key.name,
                          "port externalPort annotations extraLabels ipFamilyPolicy ipFamilies "
                          "serviceIPFamilyPolicy "
                          "serviceIPFamilies activeOpenbaoPodOnly activeVaultPodOnly")) {
        draft.ledger.otherwise(key, kOtherService);
      }
    }
  }
}

void carry_network_policy(Draft& draft) {
  const Node policy = draft.server["networkPolicy"];
  const auto& field = kSpec.network;
  const bool has_own = judge_own_policies(draft);
  if (!is_switched_on(draft, policy)) {
    draft.set(field.policy, "Disabled");
    draft.note(std::string("spec.network.policy is Disabled, because ") +
               (has_own ? "import does not translate the release's own network policy, so every "
                          "port of the new servers is open"
                        : "the values have no network policy") +
               ". Name "
               "your clients in spec.network.trustedIngressPeers before you enable it.");
    return;
  }
  draft.set(field.policy,
            draft.carry(field.egressRules, policy["egress"]) ? "Enabled" : "IngressOnly");
  if (policy["ingress"].value == nullptr) {  // the chart's default
    draft.set(field.trustedIngressPeers, json::array{Object{{"namespaceSelector", Object()}}});
  }
  draft.carry(field.ingressRules, policy["ingress"]);
  admit_to_public_listener(draft);
  if (policy["ingress"] || policy["egress"]) {
    draft.note_by_hand(
        "For a move, the release's network policy must let the operator and the new servers "
        "reach ports 8200 and 8201, and the old servers reach the new ones there.");
  }
}

}  // namespace baokeeper::plugin::chart
