#include "decide_empty_volume.hpp"

#include "decide_quorum.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/standby.hpp"

#include <algorithm>

namespace baokeeper::workload {

EmptyVolume decide_empty_volume(const Observation& seen, const ServerSet& set, const PodView& pod) {
  using enum api::BlueGreenPhase;
  const api::Cluster& cluster = seen.cluster;
  const bool is_green = &set == &seen.green;
  // Until they get votes, new servers are named in any case (decide_members.hpp).
  const bool is_new = is_green ? votes_as_ever(cluster)
                               : api::has_no_votes(cluster) ||
                                     (!cluster.initialized() && !api::are_votes_moving(cluster));
  if (!pod.waits_for_name || pod.deleting || seen.named.contains(pod.name) || is_new) {
    return EmptyVolume::Nothing;
  }
  const auto colours = api::blue_green_colours(cluster);
  const auto phase = colours ? colours->phase.value_or(Idle) : Idle;
  const auto move = api::move_in_status(cluster);
  const bool leaves =
      is_green ? phase == RollingBack || phase == RollbackCleanup || phase == RemovingGreen
               : phase == Cleanup || (move && move->phase >= RollingBack) ||
                     pod.ordinal >= api::serving_colour(cluster).replicas;
  return leaves ? EmptyVolume::Leaves : EmptyVolume::Joins;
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
