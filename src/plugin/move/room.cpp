// Whether the ResourceQuotas of the new namespace have room for the new servers beside the old
// ones. It counts the least that they need, so that it stops no move that would have fitted.
#include "join/old_release.hpp"
#include "move.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/quantity.hpp"

#include <map>

namespace baokeeper::plugin::moving {
namespace {

double amount_of(const json::value& quantity) {
  const auto parsed = parse_milli_quantity(chart::Node{&quantity, {}, {}}.text());
  return parsed ? *parsed : 0;
}

std::string shown_amount(std::string_view resource, double thousandths) {
  const auto whole = static_cast<std::int64_t>(thousandths / 1000);
  if (resource.ends_with("cpu")) {
    return std::to_string(static_cast<std::int64_t>(thousandths)) + "m";
  }
  return resource.ends_with("storage") || resource.ends_with("memory") ? bytes(whole)
                                                                       : std::to_string(whole);
}

/// By the names that a quota has for them, in thousandths.
std::map<std::string, double, std::less<>> least_needed(const Move& move) {
  constexpr double kOne = 1000;
  const Object& spec = kube::object_at(move.manifest, {"spec"});
  const auto servers = static_cast<double>(number_at(spec, schema::kSpec.replicas, 1));
  const double interim =
      move.old.storage != "raft" && move.namespace_ == move.old.namespace_ ? 1 : 0;
  std::map<std::string, double, std::less<>> needed;
  needed["pods"] = needed["count/pods"] = (servers + (move.old.vault ? 1 : 0)) * kOne;  // and a Job
  needed["persistentvolumeclaims"] = needed["count/persistentvolumeclaims"] =
      (servers + interim) * kOne;
  needed["requests.storage"] =
      (servers + interim) * amount_of(at(spec, schema::kSpec.storage.size));
  for (const std::string side : {"requests", "limits"}) {
    for (const auto& one : kube::object_at(object_at(spec, schema::kSpec.resources), {side})) {
      needed[side + "." + std::string(one.key())] = servers * amount_of(one.value());
    }
  }
  needed["cpu"] = needed["requests.cpu"];
  needed["memory"] = needed["requests.memory"];
  return needed;
}

}  // namespace

Findings check_room(Move& move) {
  const auto quotas = joining::list_objects(move, move.namespace_, "resourcequotas");
  if (!quotas) {
    return {{Finding::Grade::Warning, "Room", quotas.error().message}};
  }
  const auto needed = least_needed(move);
  Findings found;
  for (const Object& quota : *quotas) {
    const Object& spec = kube::object_at(quota, {"spec"});
    if (spec.contains("scopes") || spec.contains("scopeSelector")) {
      continue;  // it may not count the new pods
    }
    for (const auto& hard : kube::object_at(spec, {"hard"})) {
      const auto need = needed.find(std::string_view(hard.key()));
      const json::value& used = kube::at(quota, {"status", "used", hard.key()});
      if (need != needed.end() && amount_of(used) + need->second > amount_of(hard.value())) {
        found.push_back({Finding::Grade::Blocks,
                         "Room",
                         "ResourceQuota " + kube::key_of(quota).name + " has used " +
                             chart::Node{&used, {}, {}}.text("0") + " of " +
                             chart::Node{&hard.value(), {}, {}}.text() + " " + need->first +
                             ", and the new servers need at least " +
                             shown_amount(need->first, need->second) +
                             " more beside the old ones. Raise "
                             "it until the old release and its volumes are gone.",
                         {},
                         "Room"});
      }
    }
  }
  return found;
}

}  // namespace baokeeper::plugin::moving
