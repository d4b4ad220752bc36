// How clients reach the servers: Service, Ingress, route and network policy. The chart has up to
// four Services for clients, and the operator has NAME-public and NAME-active.
#include "draft.hpp"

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
  if (type.text() == "LoadBalancer") {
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
    draft.note(
        "The chart gives server.service.type to its active and standby Services, too. Here only "
        "Service " +
        draft.name + "-public has it.");
  }
}

/// Of an Ingress or a route: the first host is carried.
void carry_hosts(Draft& draft, const schema::Text& field, const std::vector<Node>& hosts) {
  draft.set(field, kFillIn);
  for (std::size_t index = 0; index < hosts.size(); ++index) {
    if (index == 0) {
      draft.carry(field, hosts[0].is_map() ? hosts[0]["host"] : hosts[0]);
    } else {
      draft.ledger.lost(
          hosts[index],
          "The operator routes one host. Write an Ingress or a route of your own for more.");
    }
  }
}

void lead_to_leader(Draft& draft, const Node& edge) {
  draft.ledger.carried(edge["activeService"]);
  if (draft.highly_available && edge["activeService"].flag(true)) {
    draft.set(kSpec.service.target, "Active");
  }
}

void carry_ingress(Draft& draft, const Node& ingress) {
  const auto& field = kSpec.ingress;
  draft.set(field.enabled, true);
  draft.origins[path_of(field)] = ingress;
  const auto hosts = ingress["hosts"].items();
  carry_hosts(draft, field.host, hosts);
  const auto paths = hosts.empty() ? hosts : hosts[0]["paths"].items();
  const auto is_root = [](const Node& path) {
    return is_among(path["path"].text(path.text()), "/ /*");
  };
  const auto root = std::ranges::find_if(paths, is_root);
  for (auto path = paths.begin(); path != paths.end(); ++path) {
    if (path == (root == paths.end() ? paths.begin() : root)) {
      draft.carry(field.path, json::value((*path)["path"].text(path->text())), *path);
    } else if (root != paths.end()) {
      draft.ledger.carried(*path);  // the root covers it
    } else {
      draft.ledger.lost(*path, "The operator's Ingress has one path.");
    }
  }
  const Mapping keys[] = {{"ingressClassName", field.className},
                          {"pathType", field.pathType},
                          {"labels", field.labels}};
  draft.carry(ingress, keys);
  draft.carry(field.annotations, draft.structured(ingress["annotations"]));
  draft.set(field.certificate, "None");
  const auto entries = ingress["tls"].items();
  const auto own = std::ranges::find_if(entries, [&](const Node& entry) {
    return entry["hosts"].mentions(text_at(draft.spec, field.host));
  });
  for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
    if (entry == (own == entries.end() ? entries.begin() : own)) {
      draft.set(field.certificate,
                draft.carry(field.tlsSecretName, (*entry)["secretName"]) ? "Secret"
                                                                         : "ControllerDefault");
    }
    draft.ledger.carried(*entry);  // the others are for hosts that have rows of their own
  }
  if (ingress["extraPaths"]) {
    draft.ledger.lost(ingress["extraPaths"], "The operator's Ingress has one path.");
  }
  lead_to_leader(draft, ingress);
}

void carry_gateway(Draft& draft, const Node& route, bool passthrough) {
  const auto& field = kSpec.gateway;
  if (flag_at(draft.spec, field.enabled)) {
    draft.ledger.lost(
        route, "The operator creates one route. Write this one yourself, to Service NAME-public.");
    return;
  }
  draft.set(field.enabled, true);
  draft.origins[path_of(field)] = route;
  carry_hosts(draft, field.hostname, either(route["hosts"], route["hostnames"]).items());
  draft.set(field.gatewayRef.name, kFillIn);
  const Mapping keys[] = {{"name", field.gatewayRef.name},
                          {"namespace", field.gatewayRef.namespace_},
                          {"sectionName", field.listenerName}};
  const auto parents = route["parentRefs"].items();
  for (std::size_t index = 0; index < parents.size(); ++index) {
    if (index > 0) {
      draft.ledger.lost(parents[index], "The operator's route has one parent.");
      continue;
    }
    draft.carry(parents[0], keys);
    draft.ledger.carried(parents[0]["group"]);
    draft.ledger.carried(parents[0]["kind"].text() == "Gateway" ? parents[0]["kind"] : Node());
  }
  if (const auto matches = route["matches"].blocks();
      matches.size() == 1 && matches[0]["path.type"].text("PathPrefix") == "PathPrefix") {
    draft.carry(field.path, matches[0]["path.value"]);
    draft.ledger.carried(matches[0]["path"]);
  }
  draft.carry(field.annotations, draft.structured(route["annotations"]));
  if (passthrough) {
    draft.set(field.tlsPassthrough, true);
  }
  draft.ledger.otherwise(route["apiVersion"],
                         "The operator takes the version that the cluster serves.");
  for (const Node& key : route.members()) {
    if (key && is_among(key.name, "labels filters timeouts additionalRules")) {
      draft.ledger.lost(key, "No field says it. Write the route yourself, to Service NAME-public.");
    }
  }
  lead_to_leader(draft, route);
}

}  // namespace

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
                      "The operator exposes one Service, which serves the UI, too, "
                      "so this address goes away. Write a Service of your own to keep it.");
  }
  if (has_service && !is_among(service["clusterIP"].text("None"), "None")) {
    draft.ledger.lost(service["clusterIP"], "Kubernetes chooses the address of the Service.");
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
        draft.ledger.no_effect(key, "The chart does not use it with this type of Service.");
      } else if (is_among(key.name,
                          "port externalPort annotations extraLabels ipFamilyPolicy ipFamilies "
                          "serviceIPFamilyPolicy "
                          "serviceIPFamilies activeOpenbaoPodOnly activeVaultPodOnly")) {
        draft.ledger.otherwise(key, kOtherService);
      }
    }
  }
}

void carry_routes(Draft& draft) {
  if (const Node ingress = draft.server["ingress"]; is_switched_on(draft, ingress)) {
    carry_ingress(draft, ingress);
  }
  for (const auto* key : {"gateway.httpRoute", "httproute", "gateway.tlsRoute"}) {
    if (const Node route = draft.server[key]; is_switched_on(draft, route)) {
      carry_gateway(draft, route, route.name == "tlsRoute");
    }
  }
  if (const Node policy = draft.server["gateway.tlsPolicy"]; is_switched_on(draft, policy)) {
    draft.ledger.otherwise(policy, "The operator writes the BackendTLSPolicy of its route.");
  }
  if (const Node route = draft.server["route"]; is_switched_on(draft, route)) {
    draft.ledger.lost(route,
                      "The operator creates no OpenShift Route. Write one to Service NAME-public.");
  }
  const auto& made = draft.spec;
  if (at(made, kSpec.ingress).is_object() || at(made, kSpec.gateway).is_object() ||
      !at(made, kSpec.service.nodePort).is_null() ||
      !at(made, kSpec.service.loadBalancerIP).is_null()) {
    draft.note(
        "A host name, node port or load balancer address can lead to only one of the two "
        "installations. For a move, leave these fields out until phase AwaitingRelease, then "
        "take them from the release and add them here.");
  }
}

void carry_network_policy(Draft& draft) {
  const Node policy = draft.server["networkPolicy"];
  const auto& field = kSpec.network;
  if (!is_switched_on(draft, policy)) {
    draft.set(field.policy, "Disabled");
    draft.note(
        "spec.network.policy is Disabled, because the release has no network policy. Name "
        "your clients in spec.network.trustedIngressPeers before you enable it.");
    return;
  }
  draft.set(field.policy,
            draft.carry(field.egressRules, policy["egress"]) ? "Enabled" : "IngressOnly");
  if (policy["ingress"].value == nullptr) {  // the chart's default
    draft.set(field.trustedIngressPeers, json::array{Object{{"namespaceSelector", Object()}}});
  }
  draft.carry(field.ingressRules, policy["ingress"]);
  if (policy["ingress"] || policy["egress"]) {
    draft.note(
        "For a move, the release's network policy must let the operator and the new servers "
        "reach ports 8200 and 8201, and the old servers reach the new ones there.");
  }
}

}  // namespace baokeeper::plugin::chart
