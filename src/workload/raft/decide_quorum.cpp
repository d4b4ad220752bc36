#include "decide_quorum.hpp"

#include "../rollout/decide_rollout.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/standby.hpp"

namespace baokeeper::workload {

bool votes_as_ever(const api::Cluster& cluster) {
  const auto status = api::blue_green_colours(cluster);
  return !api::are_votes_moving(cluster) &&
         (!status || (status->phase && *status->phase < api::BlueGreenPhase::Promoting));
}

servers::Quorum quorum_in(const Observation& seen, bool assumes_votes) {
  servers::Quorum quorum = servers::quorum_of({&seen, &seen.green}, seen.peers);
  quorum.wanted = std::min(quorum.wanted, api::serving_colour(seen.cluster).replicas);
  if (seen.peers.empty() && (api::has_no_votes(seen.cluster) || !is_paced(seen.cluster))) {
    assume_votes(quorum, {});
  } else if (seen.peers.empty() && assumes_votes) {
    assume_votes(quorum, {&seen, votes_as_ever(seen.cluster) ? &seen : &seen.green});
  }
  return quorum;
}

}  // namespace baokeeper::workload
