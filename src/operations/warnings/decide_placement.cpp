#include "decide_placement.hpp"

#include "../blue_green/capacity/room_nodes.hpp"

#include "baokeeper/api/volumes/replacement.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

namespace baokeeper::operations::warnings {
namespace {

/// The voters of each node or zone that has some, or could take some.
using Domains = std::map<std::string, std::vector<std::string>>;

std::size_t spare_voters(std::size_t voters) { return (voters - 1) / 2; }

/// Null if the cluster can spare each.
const Domains::value_type* crowded_domain(const Domains& domains, std::size_t voters) {
  const auto fullest =
      std::ranges::max_element(domains, {}, [](const auto& one) { return one.second.size(); });
  return fullest != domains.end() && fullest->second.size() > spare_voters(voters) ? &*fullest
                                                                                   : nullptr;
}

/// "" if there are enough of them to spread the voters.
std::string lack_of_domains(const Domains& domains, std::size_t voters, std::string_view kind) {
  const std::size_t needed = 1 + ((voters - 1) / spare_voters(voters));
  return domains.size() >= needed
             ? ""
             : fmt::format("The servers need {} {} and can use {}, so add some first. ",
                           needed,
                           kind,
                           domains.size());
}

/// A new volume is made where the scheduler puts its pod, so the command works with any storage.
api::Warning crowding(Reason reason,
                      const ClusterKey& cluster,
                      const Domains::value_type& domain,
                      std::size_t voters,
                      const std::string& first) {
  const auto& [name, pods] = domain;
  const std::string_view kind = reason == "MajorityOnOneNode" ? "node" : "zone";
  return {std::move(reason),
          name,
          fmt::format("The cluster loses its quorum with {0} {1}, which has {2} of its {3} voters "
                      "({4}). {5}To move {6} to another {0}: {7}",
                      kind,
                      name,
                      pods.size(),
                      voters,
                      fmt::join(pods, ", "),
                      first,
                      pods.back(),
                      api::replace_command(cluster.namespace_, cluster.name, pods.back())),
          {},
          std::ssize(pods)};
}

}  // namespace

kube::Object lasting_part(const kube::Object& node) {
  kube::Object part;
  kube::make_at(part, {"metadata"})["name"] = kube::text_at(node, {"metadata", "name"});
  kube::make_at(part, {"metadata"})["labels"] = kube::object_at(node, {"metadata", "labels"});
  auto& taints = kube::make_at(part, {"spec"})["taints"].emplace_array();
  for (const auto& taint : kube::array_at(node, {"spec", "taints"})) {
    if (taint.is_object() &&
        !kube::text_at(taint.get_object(), {"key"}).starts_with("node.kubernetes.io/")) {
      taints.push_back(taint);
    }
  }
  return part;
}

std::optional<api::Warning> decide_placement(const api::Cluster& cluster,
                                             const std::vector<PlacedVoter>& voters,
                                             std::span<const kube::Object> nodes,
                                             Time now) {
  const std::size_t count = voters.size();
  if (count < 3) {
    return std::nullopt;  // no placement lets it spare one
  }
  Domains hosts;
  for (const PlacedVoter& voter : voters) {
    hosts[voter.node].push_back(voter.pod);
  }
  Domains zones;
  for (const kube::Object& node : nodes) {
    const std::string name = kube::key_of(node).name;
    // spec.scheduling spells selector, affinity and tolerations as a pod does.
    if (!hosts.contains(name) &&
        !blue_green::takes(node, object_at(cluster.spec, schema::kSpec.scheduling))) {
      continue;
    }
    const auto& pods = hosts[name];
    if (const std::string zone(kube::label_of(node, "topology.kubernetes.io/zone"));
        !zone.empty()) {
      zones[zone].insert(zones[zone].end(), pods.begin(), pods.end());
    }
  }
  if (hosts.size() == 1 && cluster.profile() != api::Profile::Hardened) {
    return std::nullopt;  // a laptop
  }
  std::optional<api::Warning> found;
  if (const auto* host = crowded_domain(hosts, count)) {
    found = crowding("MajorityOnOneNode",
                     cluster.key,
                     *host,
                     count,
                     nodes.empty() ? "" : lack_of_domains(hosts, count, "nodes"));
  } else if (const auto* zone = crowded_domain(zones, count); zone != nullptr && zones.size() > 1) {
    found = crowding(
        "MajorityInOneZone", cluster.key, *zone, count, lack_of_domains(zones, count, "zones"));
  }
  if (found) {
    found->since = now;
  }
  return found;
}

}  // namespace baokeeper::operations::warnings
