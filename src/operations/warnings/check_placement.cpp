// Looks where the voters run. Their pods are in the store. Nodes are not watched, so they are
// listed when a server has moved, and never at rest.
#include "checks.hpp"
#include "decide_placement.hpp"
#include "next_status.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/servers/read.hpp"

#include <algorithm>

namespace baokeeper::operations::warnings {
namespace {

using SharedNodes = std::shared_ptr<const std::vector<kube::Object>>;

/// Nothing while one of them is between two nodes, or on one that does not respond.
std::optional<std::vector<PlacedVoter>> placed_voters(const Visit& visit) {
  const api::Cluster& cluster = *visit.cluster;
  const auto pods =
      servers::pods_of(visit.services.store, cluster.key, api::stateful_set_name(cluster));
  std::vector<PlacedVoter> voters;
  for (int ordinal = 0; ordinal < cluster.replicas(); ++ordinal) {
    const auto pod = pods.find(ordinal);
    if (pod == pods.end() || pod->second.node.empty() || pod->second.deleting ||
        pod->second.lost_since) {
      return std::nullopt;
    }
    voters.push_back({pod->second.name, pod->second.node});
  }
  return voters;
}

std::size_t placement_hash(const api::Cluster& cluster, const std::vector<PlacedVoter>& voters) {
  std::string text = kube::canonical_text(at(cluster.spec, schema::kSpec.scheduling));
  for (const PlacedVoter& voter : voters) {
    text.append(" ").append(voter.pod).append(" ").append(voter.node);
  }
  return std::hash<std::string>()(text);
}

/// A drain moves servers of many clusters, and a new operator looks at all of them.
bool has_recent_nodes(const Visit& visit, const std::vector<PlacedVoter>& voters) {
  const SharedNodes& nodes = visit.services.last_nodes;
  const auto is_listed = [&nodes](const PlacedVoter& voter) {
    return std::ranges::any_of(*nodes, [&voter](const kube::Object& node) {
      return kube::text_at(node, {"metadata", "name"}) == voter.node;
    });
  };
  const std::chrono::seconds good_for{visit.hurries() ? 2 : 60};
  return nodes && visit.now() < visit.services.last_nodes_at + good_for &&
         (nodes->empty() || std::ranges::all_of(voters, is_listed));
}

/// An empty list for an operator that is limited to namespaces, and so may read no Node.
async::Task<Result<SharedNodes>> list_lasting_nodes(kube::Api& api) {
  auto nodes = std::make_shared<std::vector<kube::Object>>();
  kube::ListOptions options;
  options.limit = 100;  // a Node lists its images, and is large
  for (bool more = true; more; more = !options.continue_token.empty()) {
    const auto page = co_await api.list(kube::kNodes, std::string(), options);
    if (page.is(ErrorKind::Forbidden)) {
      nodes->clear();
      break;
    }
    CO_RETURN_IF_ERROR(page);
    std::ranges::transform(page->items, std::back_inserter(*nodes), lasting_part);
    options.continue_token = page->continue_token;
  }
  co_return SharedNodes(std::move(nodes));
}

}  // namespace

async::Task<void> check_placement(Visit& visit) {
  constexpr auto kCheck = api::WarningCheck::Placement;
  PlacementWatch& watch = visit.memory.placement;
  if (!visit.settings.wants(kCheck) || visit.cluster->replicas() < 3) {
    watch = {};
    put_findings(visit.status, kCheck, {});
    co_return;
  }
  // During an operation other servers may vote.
  if (api::busy_operation(*visit.cluster) != nullptr || visit.now() < watch.failing.next_try) {
    co_return;
  }
  const auto voters = placed_voters(visit);
  if (!voters) {
    co_return;
  }
  const std::size_t hash = placement_hash(*visit.cluster, *voters);
  if (watch.judged != hash) {
    if (!has_recent_nodes(visit, *voters)) {
      const auto nodes = co_await list_lasting_nodes(visit.services.api);
      if (!nodes) {
        watch.failing.note(visit.now());
        co_return;
      }
      visit.services.last_nodes = *nodes;
      visit.services.last_nodes_at = visit.now();
    }
    watch = {
        hash,
        decide_placement(
            *visit.cluster, *voters, *visit.services.last_nodes, visit.services.clock.wall_now()),
        {}};
  }
  // Each time, because status may have been lost.
  std::vector<api::Warning> found;
  if (watch.warning) {
    found.push_back(*watch.warning);
    if (const auto known = found_by(kCheck, visit.status); has_same(known, found.front())) {
      found.front().since = known.front().since;
    }
  }
  put_findings(visit.status, kCheck, std::move(found));
}

}  // namespace baokeeper::operations::warnings
