#include "addresses.hpp"

#include "../join/old_release.hpp"
#include "service_plan.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving {
namespace {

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
