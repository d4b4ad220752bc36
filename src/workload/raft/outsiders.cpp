#include "outsiders.hpp"

#include "../health/active_server.hpp"
#include "decide_membership.hpp"
#include "read_peers.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr Reason kNotInCluster = "ServerNotInCluster";

/// Between two looks at the servers' applied indexes.
constexpr async::Duration kIndexPatience = std::chrono::minutes{1};

/// Notes where each server is, and gives where those were that were noted long enough ago.
std::map<int, std::uint64_t> note_indexes(Pass& pass) {
  const async::TimePoint now = pass.services.clock.now();
  std::map<int, std::uint64_t> before;
  for (auto& [ordinal, server] : pass.memory.health.servers) {
    if (server.index_before != 0 && now - server.index_at < kIndexPatience) {
      continue;
    }
    if (server.index_before != 0) {
      before[ordinal] = server.index_before;
    }
    server.index_before = server.view.applied_index;
    server.index_at = now;
  }
  return before;
}

/// While an outsider is reported, a server without a verdict is checked at once against the
/// leader's list. Comparing indexes would take two slow passes.
async::Task<void> check_unjudged_servers(Pass& pass) {
  const bool unjudged = std::ranges::any_of(pass.memory.health.servers, [](const auto& entry) {
    return !entry.second.outsider && entry.second.view.answered && !entry.second.view.sealed;
  });
  if (!pass.problems.is_reported(kNotInCluster) || !unjudged) {
    co_return;
  }
  const std::string unknown = co_await read_peers(pass);
  const Observation& seen = pass.observe();
  if (!active_pod(seen)) {
    pass.problems.unknown(kNotInCluster);  // step_servers looks again until somebody leads
    co_return;
  }
  // Without the configuration, a server that is behind is taken to be the one that was told of.
  const std::vector<int> outsiders = unknown.empty() ? find_outsiders(seen) : find_behind(seen);
  for (auto& [ordinal, server] : pass.memory.health.servers) {
    if (server.view.answered && !server.view.sealed) {
      server.outsider = std::ranges::find(outsiders, ordinal) != outsiders.end();
    }
  }
  pass.memory.raft.peers.clear();
}

/// A server that was removed from Raft looks healthy and answers reads with the data of that moment
/// for ever. It is told by its applied index, which every slow pass knows anyway; only one that
/// stands still is worth a login and a look at the configuration.
async::Task<void> compare_indexes(Pass& pass) {
  const std::map<int, std::uint64_t> before = note_indexes(pass);
  const std::vector<int> still = find_standing_still(pass.observe(), before);
  const async::TimePoint now = pass.services.clock.now();
  if (!pass.raft.compares_indexes && find_behind(pass.observe()).size() > still.size()) {
    pass.memory.raft.next_index_look = now + kIndexPatience;  // sooner than the next slow pass
  }
  std::string unknown;
  if (!still.empty()) {
    unknown = co_await read_peers(pass);
  }
  if (unknown.empty()) {
    const std::vector<int> outsiders =
        still.empty() ? std::vector<int>() : find_outsiders(pass.observe());
    for (const auto& [ordinal, index] : before) {
      pass.memory.health.servers[ordinal].outsider =
          std::find(outsiders.begin(), outsiders.end(), ordinal) != outsiders.end();
    }
  }
  pass.memory.raft.peers.clear();
}

}  // namespace

void report_outsider(Pass& pass, const std::string& name) {
  std::string message = fmt::format(
      "{0} runs, but it was removed from Raft, so it answers reads with old data. Delete "
      "PersistentVolumeClaim data-{0} and pod {0}: the server comes back empty and joins again.",
      name);
  if (std::ranges::count(pass.problems.current(), message, &api::Problem::message) == 0) {
    pass.problem(kNotInCluster, std::move(message));
  }
}

async::Task<void> look_for_outsiders(Pass& pass) {
  co_await check_unjudged_servers(pass);
  if (pass.full || pass.raft.compares_indexes) {
    co_await compare_indexes(pass);
  }
  if (pass.memory.raft.next_index_look) {
    pass.requeue_after(*pass.memory.raft.next_index_look - pass.services.clock.now());
  }
  const Observation& seen = pass.observe();
  for (const auto& [ordinal, server] : pass.memory.health.servers) {
    const auto pod = seen.pods.find(ordinal);
    if (server.outsider == true && pod != seen.pods.end()) {
      report_outsider(pass, pod->second.name);
    }
  }
}

}  // namespace baokeeper::workload
