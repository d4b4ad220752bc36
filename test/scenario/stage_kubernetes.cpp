// What of Kubernetes itself differs from place to place: where its API servers listen, how its
// StatefulSet controller counts, which volumes can be had.
#include "scenario/reading.hpp"
#include "scenario/stage.hpp"
#include "sim/kube/schema/before_1_33.hpp"

#include <fmt/format.h>

#include <fstream>

namespace baokeeper::scenario {
namespace {

/// Calls `change` for every list of rules in a schema.
void change_rules(kube::json::value& schema,
                  const std::function<void(kube::json::array&)>& change) {
  if (auto* object = schema.if_object()) {
    for (auto& member : *object) {
      if (member.key() == "x-kubernetes-validations") {
        change(member.value().as_array());
      } else {
        change_rules(member.value(), change);
      }
    }
  }
}

void remove_excuses(kube::json::array& rules) {
  for (auto& rule : rules) {
    const std::string text(kube::text_at(rule.as_object(), {"rule"}));
    rule.as_object()["rule"] = text.substr(0, text.find(" || (oldSelf.hasValue() && self =="));
  }
}

}  // namespace

/// api-servers ADDRESS:PORT... | api-servers forbidden: where they listen from now on, or that the
/// operator may not read it.
std::string Stage::api_servers(Arguments& arguments) {
  std::vector<std::string> endpoints;
  for (std::string one; arguments >> one;) {
    endpoints.push_back(one);
  }
  if (endpoints == std::vector<std::string>{"forbidden"}) {
    world_.server.authorize = [](const sim::Request& request) -> std::optional<sim::Reply> {
      if (request.ref.resource != kube::kEndpointSlices) {
        return std::nullopt;
      }
      return sim::failure(403, "Forbidden", "endpointslices.discovery.k8s.io is forbidden");
    };
    return {};
  }
  world_.server.authorize = {};
  world_.server.listen_at(endpoints);
  return {};
}

/// may-reach POLICY: the addresses that it lets pods connect to, with their ports.
std::string Stage::may_reach(Arguments& arguments) {
  std::string name, text;
  arguments >> name;
  const auto policy = world_.object(kube::kNetworkPolicies, name);
  for (const auto& rule : kube::array_at(policy, {"spec", "egress"})) {
    const auto& allowed = rule.as_object();
    for (const auto& peer : kube::array_at(allowed, {"to"})) {
      const auto range = kube::text_at(peer.as_object(), {"ipBlock", "cidr"});
      for (const auto& port : kube::array_at(allowed, {"ports"})) {
        text +=
            range.empty()
                ? ""
                : fmt::format("{} port {}\n", range, kube::number_at(port.as_object(), {"port"}));
      }
    }
  }
  return text;
}

/// kubernetes VERSION: its StatefulSet controller, and the rules of schemas, behave as that
/// version's.
std::string Stage::kubernetes(Arguments& arguments) {
  std::string version;
  arguments >> version;
  world_.controllers().stateful_sets.counts_unavailable =
      version >= "1.35.0" && version <= "1.35.3";
  world_.controllers().stateful_sets.replaces_unavailable_first = version >= "1.37";
  if (version < "1.33") {
    sim::run_all_rules_for_status(world_.server);
  }
  return {};
}

/// schema-rules none | unexcused | ours: the definition of clusters has no CEL rules, or rules that
/// an unchanged value can break, or is ours again.
std::string Stage::schema_rules(Arguments& arguments) {
  std::string which;
  arguments >> which;
  std::ostringstream text;
  text << std::ifstream("config/crd/openbaoclusters.yaml").rdbuf();
  kube::json::value definition = sim::read_yaml(text.str()).front();
  auto& schema = definition.at_pointer("/spec/versions/0/schema");
  if (which == "none") {
    change_rules(schema, [](kube::json::array& rules) { rules.clear(); });
  } else if (which == "unexcused") {
    change_rules(schema, remove_excuses);
  } else if (which != "ours") {
    throw std::runtime_error("no such rules: " + which);
  }
  const kube::Ref crds{kube::kCustomResourceDefinitions, {"", "openbaoclusters.openbao.org"}};
  world_.server.remove(crds);
  world_.server.add(crds, std::move(definition.as_object()), "somebody");
  return {};
}

/// controller-says KIND NAME JSON: the status that the controller of such an object gives it.
std::string Stage::controller_says(Arguments& arguments) {
  std::string kind;
  std::string name;
  arguments >> kind >> name;
  const kube::Object status = parse_object(rest_of(arguments));
  const bool there = world_.server.edit(
      {resource_of(kind), {World::kNamespace, name}},
      [&status](kube::Object& object) { object["status"] = status; },
      "status",
      "its-controller");
  return there ? "" : "not there\n";
}

/// volumes LARGEST [CLASS...]: no larger one can be had, and none of these classes.
std::string Stage::volumes(Arguments& arguments) {
  auto& claims = world_.controllers().claims;
  claims.unknown_classes.clear();
  arguments >> claims.largest;
  for (std::string name; arguments >> name;) {
    claims.unknown_classes.insert(name);
  }
  claims.try_again();
  return {};
}

/// claims: each with its class, what it asks for and what it has.
std::string Stage::claims(Arguments&) {
  std::string text;
  for (const auto& claim :
       world_.server.store().list(kube::kPersistentVolumeClaims, World::kNamespace)) {
    const auto storage_class = kube::text_at(*claim, {"spec", "storageClassName"});
    const auto has = kube::text_at(*claim, {"status", "capacity", "storage"});
    text += fmt::format("{} class {} asks for {} has {}\n",
                        kube::key_of(*claim).name,
                        storage_class.empty() ? "(default)" : storage_class,
                        kube::text_at(*claim, {"spec", "resources", "requests", "storage"}),
                        has.empty() ? "nothing" : has);
  }
  return text;
}

/// members NAME: which servers may start on an empty volume.
std::string Stage::members(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const auto map = world_.object(kube::kConfigMaps, name + "-members");
  return fmt::format("members \"{}\"\n", kube::text_at(map, {"data", "members"}));
}

}  // namespace baokeeper::scenario
