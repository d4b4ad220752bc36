// The care of a standby's servers. No quorum needs them and the primary fills an empty one again,
// so a volume may be replaced, and an upgrade only changes status.release: the workload pass then
// restarts one after the other, as for any other template. Pure.
#include "decide.hpp"
#include "next_status.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::standby {
namespace {

using servers::PodView;

/// A server joins and unseals within seconds of its start, unless the data is large.
constexpr std::chrono::minutes kTimeToJoin{1};

Step on_server(Record record, Act act, int ordinal, Reason event, std::string message) {
  Step step = go_on(std::move(record), std::move(event), std::move(message));
  step.act = act;
  step.ordinal = ordinal;
  return step;
}

bool had_time(const Observation& seen, const PodView& pod) {
  const auto started = parse_rfc3339(pod.started_at);
  return started && seen.now - *started >= kTimeToJoin;
}

/// Entries of servers that spec no longer asks for, of read replicas, and of earlier generations.
/// Autopilot removes none while there is a standby.
std::optional<Step> clear_away(Record record, const Observation& seen) {
  const auto ids = seen.our_ids();
  for (const servers::Peer& entry : seen.listed(seen.domain)) {
    const bool runs = std::ranges::any_of(
        seen.ours.pods, [&entry](const auto& pod) { return pod.second.name == entry.name; });
    if (!entry.voter && !runs && std::ranges::count(ids, entry.name) == 0) {
      Step step = go_on(std::move(record), "ServerRemoved", entry.name + " was removed from Raft.");
      step.act = Act::RemovePeer;
      step.subject = entry.name;
      return step;
    }
  }
  for (const auto& [ordinal, claim] : seen.ours.claims) {
    if (ordinal >= seen.replicas && claim.ours && !claim.deleting &&
        !seen.ours.pods.contains(ordinal)) {
      return on_server(
          std::move(record),
          Act::ReplaceVolume,
          ordinal,
          "ServerRemoved",
          fmt::format("PersistentVolumeClaim {} is deleted with its server.", claim.name));
    }
  }
  return std::nullopt;
}

std::optional<Step> mend(Record record, const Observation& seen) {
  for (const auto& [ordinal, pod] : seen.ours.pods) {
    const auto claim = seen.ours.claims.find(ordinal);
    if (pod.deleting || claim == seen.ours.claims.end()) {
      continue;
    }
    if (claim->second.deleting && !pod.node.empty()) {
      return on_server(std::move(record),
                       Act::RestartServer,
                       ordinal,
                       "RestartingServer",
                       pod.name + " restarts with an empty volume.");
    }
    const auto server = seen.ours.servers.find(ordinal);
    if (server == seen.ours.servers.end() || !server->second.answered || !server->second.sealed ||
        !had_time(seen, pod)) {
      continue;
    }
    const bool listed = servers::find_peer(seen.raft, pod.name) != nullptr;
    if (!server->second.initialized && listed && (!pod.found_no_data || pod.restarts > 0)) {
      return on_server(std::move(record),
                       Act::ReplaceVolume,
                       ordinal,
                       "VolumeReplaced",
                       pod.name + " stopped while it was joining, and gets an empty volume.");
    }
    return wait(
        std::move(record),
        "StandbyBlocked",
        fmt::format("{} has not joined and unsealed. It needs the primary's seal in spec.unseal, "
                    "and ports 8200 and 8201 open in both directions.",
                    pod.name));
  }
  return std::nullopt;
}

}  // namespace

std::vector<std::string> peer_ids(const Observation& seen) {
  std::vector<std::string> ids;
  if (!seen.peer) {
    return ids;
  }
  for (const servers::Peer& entry : seen.listed(seen.peer->domain())) {
    const auto server = seen.theirs.find(entry.name);
    const bool answers = server != seen.theirs.end() && server->second.answered;
    if (entry.voter || (answers && !entry.name.starts_with(seen.peer->name + "-read"))) {
      ids.push_back(entry.name);
    }
  }
  return ids;
}

/// A server that never led may go back to an earlier version, but none that is behind the primary's
/// could ever lead.
std::optional<Step> decide_release(Record record, const Observation& seen) {
  if (!record.release || !seen.spec_problem.empty()) {
    return std::nullopt;
  }
  api::Release& release = *record.release;
  const std::string least =
      seen.peer_leader.empty() ? release.version : seen.theirs.at(seen.peer_leader).version;
  if (is_newer(least, seen.wanted.version) || !parse_version(seen.wanted.version)) {
    return wait(
        std::move(record),
        "StandbyBlocked",
        fmt::format("Set spec.version to {} or later: a standby with an earlier version than "
                    "the primary's can never lead.",
                    least));
  }
  if (seen.upgrade_waits ||
      (release.version == seen.wanted.version && release.image == seen.wanted.image)) {
    return std::nullopt;
  }
  release.version = seen.wanted.version;
  release.image = seen.wanted.image;
  return go_on(std::move(record),
               "StandbyPhase",
               fmt::format("The standby's servers restart one by one with version {}.",
                           seen.wanted.version));
}

std::optional<Step> decide_servers(Record record, const Observation& seen) {
  if (!seen.spec_problem.empty()) {
    return std::nullopt;  // the number of servers in it may be the mistake
  }
  auto step = clear_away(record, seen);
  return step ? std::move(step) : mend(std::move(record), seen);
}

std::string why_no_switch(const Observation& seen) {
  constexpr std::chrono::seconds kMostLag{2};
  if (!seen.spec_problem.empty()) {
    return "spec is refused: " + seen.spec_problem;
  }
  if (seen.switch_blocker) {
    return seen.switch_blocker->message();
  }
  if (seen.peer_leader.empty() || !seen.raft || !seen.raft->autopilot || !seen.caught_up_at) {
    return "The primary's leader does not answer, or this cluster has not joined it yet. A "
           "switch-over needs both sites.";
  }
  const std::string& version = seen.theirs.at(seen.peer_leader).version;
  const auto& set = seen.ours.stateful_set;
  for (int ordinal = 0; ordinal < seen.replicas; ++ordinal) {
    const std::string id = seen.ours.pod_name(ordinal);
    if (const auto trouble = servers::not_up(seen.ours, ordinal)) {
      return trouble->message;
    }
    if (const auto trouble = servers::cannot_lead(seen.ours, ordinal)) {
      return trouble->message;
    }
    if (!set || seen.ours.pods.at(ordinal).revision != set->update_revision) {
      return id + " has yet to restart with the changed template.";
    }
    if (!same_version(seen.ours.servers.at(ordinal).version, version)) {
      return fmt::format("{} does not run version {}, as the primary does.", id, version);
    }
    if (const auto* peer = servers::find_peer(seen.raft, id); !peer || peer->healthy != true) {
      return fmt::format(
          "The leader does not call {} healthy: it has to reach the primary on port 8201.", id);
    }
  }
  for (const std::string& id : peer_ids(seen)) {
    const auto server = seen.theirs.find(id);
    if (server == seen.theirs.end() || !server->second.answered || server->second.sealed ||
        !same_version(server->second.version, version)) {
      return fmt::format("{} is away or has another version, and would keep its vote.", id);
    }
  }
  return seen.lag > kMostLag ? "The standby is behind the primary." : "";
}

}  // namespace baokeeper::operations::standby
