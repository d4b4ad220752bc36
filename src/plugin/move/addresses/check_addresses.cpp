// Says before anything stops which of the old addresses are kept, and what is in their way.
#include "../ending/take_out.hpp"
#include "../join/old_release.hpp"
#include "../printed_commands.hpp"
#include "addresses.hpp"
#include "client_policies.hpp"
#include "service_plan.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving {
namespace {

using Grade = Finding::Grade;

/// With a limit, kubectl's complaint that there is no OpenShift stays off the terminal.
constexpr std::chrono::seconds kRoutesLimit{60};

/// An ExternalName has to be whole, and only a pod knows how names end here.
Result<Done> note_domain(Move& move, const json::value& stateful_set) {
  if (move.namespace_ == move.old.namespace_) {
    return Done{};
  }
  const std::string container =
      chart::server_container(chart::Node{&stateful_set, {}, {}}["spec.template"])["name"].text();
  const auto settings = kubectl_in(move,
                                   move.old.namespace_,
                                   {"exec",
                                    move.old.pods.front(),
                                    "--container=" + container,
                                    "--",
                                    "sh",
                                    "-c",
                                    "[ ! -e /etc/resolv.conf ] || cat /etc/resolv.conf"},
                                   "read the domain of Kubernetes in pod " + move.old.pods.front());
  RETURN_IF_ERROR(settings);
  move.progress["domain"] = cluster_domain_in(*settings);
  return Done{};
}

/// A dry run also meets the policies of the API server, which often forbid an ExternalName.
Finding try_patch(Move& move, const Object& entry) {
  const std::string name(kube::text_at(entry, {"name"}));
  const auto tried = kubectl_in(move,
                                move.old.namespace_,
                                {"patch",
                                 "--dry-run=server",
                                 "service",
                                 name,
                                 "--type=merge",
                                 "--patch=" + json::serialize(kube::at(entry, {"forward"}))},
                                "change Service " + name);
  if (!tried) {
    return {Grade::Blocks, "Addresses", tried.error().message};
  }
  const std::string alias(kube::text_at(entry, {"forward", "spec", "externalName"}));
  if (alias.empty()) {
    return {Grade::Passed, "Addresses", "Service " + name + " will lead to the new servers."};
  }
  return {Grade::Note,
          "Addresses",
          "Service " + name + " will be another name of " + alias +
              ". It loses its IP address, so its clients fail until their DNS cache expires."};
}

Findings check_policies(Move& move, const Object& stateful_set) {
  Findings found;
  const Answer all =
      move.world.kubectl.run({"get", "networkpolicies", "--all-namespaces", "--output=json"});
  const json::value list = kube::parse_or_null(all.ok() ? all.out : "");
  std::vector<Object> policies;
  for (const chart::Node& one : chart::Node{&list, {}, {}}["items"].items()) {
    policies.push_back(one.value->as_object());
  }
  if (!list.is_object()) {
    found.push_back({Grade::Warning,
                     "ClientPolicies",
                     "The network policies of other namespaces could not be read. Those of clients "
                     "must let them reach port " +
                         std::to_string(arrival_port(planned_cluster(move))) +
                         " of the new servers."});
    auto own = joining::list_objects(move, move.namespace_, "networkpolicies");
    if (!own) {
      return {{Grade::Warning, "ClientPolicies", own.error().message}};
    }
    policies = std::move(*own);
  }
  std::ranges::move(policies_in_the_way(move, policies, stateful_set), std::back_inserter(found));
  return found;
}

/// An OpenShift Route names the port of the pods, not that of the Service. By its name it finds
/// that before and after the move.
Findings check_routes(Move& move, const json::array& services) {
  const Answer answer = move.world.kubectl
                            .run(std::vector<Call>{{{"get",
                                                     "routes.route.openshift.io",
                                                     "--namespace=" + move.old.namespace_,
                                                     "--output=json"},
                                                    {},
                                                    kRoutesLimit}})
                            .front();
  if (!answer.ok() && !chart::has_text(answer.err, "doesn't have a resource type")) {
    return {{Grade::Warning,
             "Routes",
             "OpenShift Routes could not be read. Those in front of the old Services must give "
             "their targetPort by name."}};
  }
  const json::value list = kube::parse_or_null(answer.out);
  Findings found;
  for (const chart::Node& route : chart::Node{&list, {}, {}}["items"].items()) {
    const auto port = renumbered_port(
        services, route["spec.to.name"].text(), route["spec.port.targetPort"].text());
    if (!port) {
      continue;
    }
    const std::string name = route["metadata.name"].text();
    Object fields;
    fields["port"] = port->empty() ? json::value() : Object{{"targetPort", *port}};
    found.push_back({Grade::Blocks,
                     "Routes",
                     "Route " + name +
                         " has the number of the old pods' port, and the new ones have another. "
                         "Without the number it works with both.",
                     patch_command(move, "route " + name, move.old.namespace_, fields),
                     "Routes"});
  }
  return found;
}

/// Only the person's own manifest can have these.
bool has_second_entrance(const Move& move) {
  const Object& spec = kube::object_at(move.manifest, {"spec"});
  return move.namespace_ == move.old.namespace_ &&
         (chart::is_among(kube::text_at(spec, {"service", "type"}), "NodePort LoadBalancer") ||
          kube::flag_at(spec, {"ingress", "enabled"}) ||
          kube::flag_at(spec, {"gateway", "enabled"}));
}

Result<Findings> address_findings(Move& move) {
  const auto set = read_release_set(move);
  RETURN_IF_ERROR(set);
  const auto noted = note_domain(move, *set);
  RETURN_IF_ERROR(noted);
  const auto plan = look_at_services(move, *set);
  RETURN_IF_ERROR(plan);
  Findings found;
  for (const auto& entry : plan->services) {
    found.push_back(try_patch(move, entry.get_object()));
  }
  for (const std::string& words : plan->notes) {
    found.push_back({Grade::Note, "Addresses", words});
  }
  for (const std::string& words : plan->changes) {
    found.push_back({Grade::Warning, "Addresses", words});
  }
  if (has_second_entrance(move)) {
    found.push_back({Grade::Warning,
                     "Addresses",
                     "The manifest has a load balancer, node port, Ingress or route, and those of "
                     "the release are kept. Leave it out unless you want a second one, which needs "
                     "another address."});
  }
  if (move.namespace_ == move.old.namespace_) {
    std::ranges::move(check_routes(move, plan->services), std::back_inserter(found));
  }
  std::ranges::move(check_policies(move, *set), std::back_inserter(found));
  std::ranges::move(check_take_out(move, *set, plan->services), std::back_inserter(found));
  return found;
}

}  // namespace

Findings check_addresses(Move& move) {
  if (move.release.empty()) {
    return {{Grade::Warning,
             "Addresses",
             "The old addresses are no Services here, so they end with the old servers. Afterwards "
             "point their DNS name or load balancer at the new cluster, or change the clients."}};
  }
  auto found = address_findings(move);
  return found ? std::move(*found) : Findings{{Grade::Blocks, "Addresses", found.error().message}};
}

}  // namespace baokeeper::plugin::moving
