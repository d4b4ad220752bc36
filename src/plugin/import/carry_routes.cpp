// The Ingress and the routes in front of the Service.
#include "draft.hpp"

namespace baokeeper::plugin::chart {
namespace {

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
                      "The operator creates no OpenShift Route. kubectl baokeeper move keeps the "
                      "old one in the same namespace. Otherwise write one to Service NAME-public.");
  }
  const auto& made = draft.spec;
  if (at(made, kSpec.ingress).is_object() || at(made, kSpec.gateway).is_object() ||
      !at(made, kSpec.service.nodePort).is_null() ||
      !at(made, kSpec.service.loadBalancerIP).is_null()) {
    draft.note_by_hand(
        "A host name, node port or load balancer address can lead to only one of the two "
        "installations. kubectl baokeeper move keeps the old ones working in the same namespace. "
        "For a move by hand, leave these fields out until phase AwaitingRelease, then take them "
        "from the release and add them here.");
  }
}

}  // namespace baokeeper::plugin::chart
