#include "addresses.hpp"

#include "../ending/take_out.hpp"
#include "../join/old_release.hpp"
#include "client_policies.hpp"
#include "service_plan.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving {
namespace {

using Grade = Finding::Grade;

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

Result<ServicePlan> look_at_services(Move& move, const Object& stateful_set) {
  auto services = joining::list_objects(move, move.old.namespace_, "services");
  RETURN_IF_ERROR(services);
  // An earlier release of the plugin noted here which labels it had taken from a selector.
  for (Object& service : *services) {
    const std::string name = kube::key_of(service).name;
    for (const auto& label : kube::object_at(move.progress, {"join", "services", name})) {
      kube::make_at(service, {"spec", "selector"})[label.key()] = label.value();
    }
  }
  const std::string domain(kube::text_at(move.progress, {"domain"}));
  return plan_services(
      move, *services, stateful_set, domain.empty() ? cluster_domain_in("") : domain);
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
  for (std::string& words : policies_in_the_way(move, policies, stateful_set)) {
    found.push_back({Grade::Warning, "ClientPolicies", std::move(words)});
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
  std::ranges::move(check_policies(move, *set), std::back_inserter(found));
  std::ranges::move(check_take_out(move, *set, plan->services), std::back_inserter(found));
  return found;
}

Result<Object> patch_service(Move& move, const std::string& name, Object patch) {
  auto patched = joining::patch_object(move, move.old.namespace_, "service", name, patch);
  if (patched || !chart::has_text(patched.error().message, "already allocated")) {
    return patched;
  }
  // Another Service has got its IP address while it was an ExternalName.
  kube::make_at(patch, {"spec"}).erase("clusterIP");
  kube::make_at(patch, {"spec"}).erase("clusterIPs");
  return joining::patch_object(move, move.old.namespace_, "service", name, patch);
}

/// Patches those Services of the record that exist and are not yet as `patch_of` has them.
Result<Done> lead(Move& move, Object (*patch_of)(const Object& entry)) {
  json::array entries = kube::array_at(move.progress, {"addresses", "services"});
  std::ranges::copy(kube::array_at(move.progress, {"addresses", "others"}),
                    std::back_inserter(entries));
  if (entries.empty()) {
    return Done{};
  }
  const auto services = joining::list_objects(move, move.old.namespace_, "services");
  RETURN_IF_ERROR(services);
  for (const Object& service : *services) {
    const std::string name = kube::key_of(service).name;
    for (const auto& entry : entries) {
      const bool is_its = kube::text_at(entry.as_object(), {"name"}) == name;
      const Object patch = is_its ? patch_of(entry.as_object()) : Object();
      if (!kube::same(merge_patched(service, patch), service)) {
        const auto patched = patch_service(move, name, patch);
        RETURN_IF_ERROR(patched);
      }
    }
  }
  return Done{};
}

}  // namespace

Result<Object> read_release_set(Move& move) {
  const std::string before(kube::text_at(move.progress, {"files", "statefulSet"}));
  return read_object(
      move, move.old.namespace_, "statefulset", before.empty() ? move.old.stateful_set : before);
}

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

Result<Done> plan_addresses(Move& move) {
  if (move.release.empty() || move.progress.contains("addresses")) {
    return Done{};
  }
  const auto set = read_release_set(move);
  RETURN_IF_ERROR(set);
  const auto plan = set->empty() ? ServicePlan() : look_at_services(move, *set);
  RETURN_IF_ERROR(plan);
  move.progress["addresses"] = Object{{"services", plan->services},
                                      {"others", plan->others},
                                      {"changes", json::value_from(plan->changes)},
                                      {"notes", json::value_from(plan->notes)},
                                      {"refuses", plan->refuses}};
  return save(move);
}

Result<Done> lead_to_new(Move& move) {
  return lead(move, [](const Object& entry) { return kube::object_at(entry, {"forward"}); });
}

Result<Done> lead_to_any_old(Move& move) {
  return lead(move, [](const Object& entry) {
    return without_leader_label(kube::object_at(entry, {"back"}));
  });
}

Result<Done> lead_to_old(Move& move) {
  return lead(move, [](const Object& entry) { return kube::object_at(entry, {"back"}); });
}

}  // namespace baokeeper::plugin::moving
