#include "decide_empty_volume.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {

EmptyVolumeDecision decide_empty_volume(const Observation& seen, int ordinal) {
  using Kind = EmptyVolumeDecision::Kind;
  const auto pod = seen.pods.find(ordinal);
  if (pod == seen.pods.end() || !pod->second.waits_for_name || pod->second.deleting ||
      seen.named.contains(pod->second.name) ||
      (seen.cluster.initialized() && ordinal >= api::serving_colour(seen.cluster).replicas)) {
    return {};
  }
  const std::string& name = pod->second.name;
  if (seen.peers.empty()) {
    return {Kind::ReadPeers, {}, {}};
  }
  if (!servers::names_leader(seen.peers)) {
    return {Kind::Report,
            "JoinWaitsForLeader",
            fmt::format("The volume of {} is empty. The server starts once a leader has removed "
                        "its old entry from Raft.",
                        name)};
  }
  const servers::Peer* old_entry = servers::find_peer(seen.peers, name);
  if (old_entry == nullptr) {
    return {Kind::Admit, {}, {}};
  }
  // Green still votes in a rollback, and while one server's volume is replaced.
  const int others = servers::other_living_voters(seen, seen.peers, name) +
                     servers::other_living_voters(seen.green, seen.peers, name);
  // No quorum counts an entry without a vote, such as that of a server whose volume is replaced.
  if (old_entry->voter && !servers::is_majority(others, servers::voters_in(seen.peers))) {
    return {Kind::Report,
            "VoterWithoutData",
            fmt::format("The volume of {} is empty, and the other servers have no quorum without "
                        "it. Bring them back first; then this one joins by itself.",
                        name)};
  }
  return {Kind::RemovePeer, {}, {}};
}

std::vector<std::string> green_with_data(const Observation& seen) {
  const auto colours = api::blue_green_colours(seen.cluster);
  const bool all_had_it = colours && colours->phase >= api::BlueGreenPhase::Promoting;
  std::vector<std::string> names;
  for (const auto& [ordinal, pod] : seen.green.pods) {
    const auto server = seen.green.servers.find(ordinal);
    const bool answered = server != seen.green.servers.end() && server->second.answered;
    if (!pod.waits_for_name && (answered ? server->second.initialized : all_had_it)) {
      names.push_back(pod.name);
    }
  }
  return names;
}

bool is_everything_lost(const Observation& seen) {
  // One that was allowed to start on an empty volume may still have been joining. Server 0 of an
  // earlier cluster created its files before that cluster was initialized.
  const auto never_joined = [&](int ordinal, const PodView& pod) {
    const auto server = seen.servers.find(ordinal);
    const bool was_first = ordinal == 0 && !seen.cluster.initialized();
    return (pod.found_no_data || was_first) && server != seen.servers.end() &&
           server->second.answered && !server->second.initialized;
  };
  const bool lived = seen.cluster.initialized() || seen.lived_before;
  return lived && green_with_data(seen).empty() && seen.stateful_set &&
         seen.stateful_set->replicas > 0 &&
         static_cast<int>(seen.pods.size()) == seen.stateful_set->replicas &&
         std::all_of(seen.pods.begin(), seen.pods.end(), [&](const auto& entry) {
           return !entry.second.deleting &&
                  (entry.second.waits_for_name || never_joined(entry.first, entry.second));
         });
}

}  // namespace baokeeper::workload
