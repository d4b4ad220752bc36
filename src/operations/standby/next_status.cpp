#include "next_status.hpp"

#include "../phased/progress.hpp"
#include "../recovery/decide.hpp"

#include "baokeeper/servers/ask.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::standby {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

/// Without Raft's list the known ones stay: an upgrade of the primary has to wait for a standby
/// that is cut off, too.
void note_peer_servers(api::StandbyStatus& status, const Observation& seen) {
  std::vector<api::PeerServer> servers = status.peer_servers;
  if (seen.raft && seen.peer) {
    servers.clear();
    for (const servers::Peer& entry : seen.listed(seen.peer->domain())) {
      const auto before =
          std::ranges::find(status.peer_servers, entry.name, &api::PeerServer::name);
      servers.push_back(before == status.peer_servers.end() ? api::PeerServer{entry.name, {}}
                                                            : *before);
    }
    std::ranges::sort(servers, {}, &api::PeerServer::name);
  }
  for (api::PeerServer& server : servers) {
    const auto answer = seen.theirs.find(server.name);
    if (answer != seen.theirs.end() && !answer->second.version.empty()) {
      server.version = answer->second.version;
    }
  }
  status.peer_servers = std::move(servers);
}

/// Each write of status causes another measurement, so only news is written.
void note_lag(api::StandbyStatus& status, const Observation& seen) {
  constexpr seconds kBetweenWrites{30};
  constexpr milliseconds kNoise{100};
  if (!seen.caught_up_at) {
    return;
  }
  const bool behind = seen.peer_leader.empty() ||
                      seen.lag > (seen.spec ? seen.spec->max_lag : api::StandbySpec{}.max_lag);
  const milliseconds told{status.lag_milliseconds};
  const bool differs = std::max(seen.lag, told) > 2 * std::min(seen.lag, told) + kNoise;
  if (!status.measured_at || behind != status.behind_since.has_value() ||
      (differs && seen.now - *status.measured_at >= kBetweenWrites)) {
    status.lag_milliseconds = seen.lag.count();
    status.measured_at = std::chrono::floor<seconds>(seen.now);
  }
  if (!behind) {
    status.behind_since.reset();
  } else if (!status.behind_since) {
    status.behind_since = std::chrono::floor<seconds>(*seen.caught_up_at);
  }
}

/// A link that worked only one way is proven by its repair under the same leader. An election lets
/// servers with other data forward again too, so after it they count as such.
void note_divergence(api::StandbyStatus& status, const Observation& seen) {
  status.was_ahead =
      status.was_ahead || seen.was_ahead ||
      std::ranges::any_of(seen.ours.pods, [](const auto& pod) { return pod.second.overwritten; });
  if (seen.leadership.empty()) {
    return;
  }
  if (status.cannot_forward_to.empty()) {
    status.cannot_forward_to = seen.cannot_forward && !status.was_ahead ? seen.leadership : "";
  } else if (status.cannot_forward_to != seen.leadership) {
    status.was_ahead = true;
    status.cannot_forward_to.clear();
  } else if (seen.all_forward) {
    status.cannot_forward_to.clear();
  }
}

}  // namespace

std::vector<std::string> Observation::our_ids() const {
  std::vector<std::string> ids;
  ids.reserve(static_cast<std::size_t>(replicas));
  for (int ordinal = 0; ordinal < replicas; ++ordinal) {
    ids.push_back(ours.pod_name(ordinal));
  }
  return ids;
}

std::vector<servers::Peer> Observation::listed(const std::string& of_domain) const {
  std::vector<servers::Peer> found = raft ? raft->peers : std::vector<servers::Peer>();
  std::erase_if(found, [&of_domain](const servers::Peer& entry) {
    return servers::host_in_raft(entry.address) != entry.name + "." + of_domain;
  });
  return found;
}

api::StandbyStatus& standby_of(Record& record) {
  return record.standby ? *record.standby : record.standby.emplace();
}

void enter(api::StandbyStatus& status,
           api::StandbyPhase phase,
           std::string_view cluster_uid,
           WallTime now) {
  api::StandbyStatus next;
  next.phase = phase;
  phased::start_phase(next, now);
  next.nonce = recovery::new_nonce(cluster_uid, status.nonce, now);
  next.peer = std::move(status.peer);
  next.peer_leader = std::move(status.peer_leader);
  next.peer_servers = std::move(status.peer_servers);
  status = std::move(next);
}

void note_observation(api::StandbyStatus& status, const Observation& seen) {
  status.peer = seen.peer;
  status.peer_leader = seen.peer_leader;
  phased::stop_waiting(status);
  note_peer_servers(status, seen);
  if (status.phase == api::StandbyPhase::Following) {
    note_lag(status, seen);
    note_divergence(status, seen);
  }
}

Step go_on(Record next, Reason event, std::string message) {
  Step step;
  step.next = std::move(next);
  step.event = std::move(event);
  step.message = std::move(message);
  return step;
}

Step wait(Record record, Reason reason, std::string message) {
  api::StandbyStatus& status = standby_of(record);
  status.waiting_reason = std::move(reason);
  status.waiting_for = std::move(message);
  return go_on(std::move(record));
}

Step advance(Record record,
             api::StandbyPhase phase,
             const Observation& seen,
             std::string_view words) {
  enter(standby_of(record), phase, seen.cluster_uid, seen.now);
  return go_on(
      std::move(record), "StandbyPhase", fmt::format("{}: {}", api::to_string(phase), words));
}

}  // namespace baokeeper::operations::standby
