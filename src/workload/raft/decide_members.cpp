#include "decide_members.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/members.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// From then on one that is Ready loses its name also while others are still on their way.
constexpr std::chrono::minutes kSettled{1};

void add_range(std::set<std::string>& names, const api::Cluster& cluster, int from, int to) {
  for (int ordinal = from; ordinal < to; ++ordinal) {
    names.insert(api::pod_name(cluster, ordinal));
  }
}

/// All of them at first, so that one write serves all; none once they have data. `servers`: how
/// many there are; a name of anything else is not ours.
std::set<std::string> still_coming_in(const Observation& seen, int servers) {
  std::set<std::string> ours;
  add_range(ours, seen.cluster, 0, servers);
  std::set<std::string> left;
  for (const std::string& name : seen.named) {
    left.insert(name.substr(0, name.find(kLaterMark)));  // its turn has come
  }
  std::erase_if(left, [&](const std::string& name) {
    if (!ours.contains(name)) {
      return true;
    }
    const PodView* pod = ready_pod(seen, name);
    return pod != nullptr && seen.now - pod->created_at > kSettled;
  });
  const bool all_in = std::all_of(left.begin(), left.end(), [&](const std::string& name) {
    return ready_pod(seen, name) != nullptr;
  });
  return all_in ? std::set<std::string>() : left;
}

/// The servers of a blue-green upgrade, until they get votes: none may have one before.
void add_green(std::set<std::string>& names, const api::Cluster& cluster) {
  const auto status = api::blue_green_colours(cluster);
  const auto green = api::green_colour(cluster);
  if (green && status->phase && *status->phase < api::BlueGreenPhase::Promoting) {
    for (int ordinal = 0; ordinal < green->replicas; ++ordinal) {
      names.insert(api::pod_name(cluster, green->revision, ordinal) + std::string(kNonVoterMark));
    }
  }
}

}  // namespace

const PodView* ready_pod(const Observation& seen, const std::string& name) {
  for (const ServerSet* set : {static_cast<const ServerSet*>(&seen), &seen.green}) {
    const auto pod = set->pods.find(servers::ordinal_of(name, set->name).value_or(-1));
    if (pod != set->pods.end() && pod->second.ready) {
      return &pod->second;
    }
  }
  return nullptr;
}

std::string decide_members(const Observation& seen,
                           const std::set<std::string>& admitted,
                           int replicas) {
  const api::Cluster& cluster = seen.cluster;
  const int running = seen.stateful_set ? seen.stateful_set->replicas : 0;
  std::set<std::string> names;
  if (api::has_no_votes(cluster)) {
    for (int ordinal = 0; ordinal < replicas; ++ordinal) {
      names.insert(api::pod_name(cluster, ordinal) + std::string(kNonVoterMark));
    }
    return fmt::format("{}", fmt::join(names, " "));
  }
  if (cluster.initialized()) {
    names = still_coming_in(seen, std::max(running, replicas));
    add_range(names, cluster, seen.stateful_set ? running : replicas, replicas);
  } else if (api::awaits_data(cluster)) {
    // One that has a vote and lost its volume must not start: see decide_empty_volume.hpp.
    // A server reads the old servers' addresses once, so it also waits until they are given.
    const bool may_join = !api::are_votes_moving(cluster) && api::move_from(cluster) &&
                          api::may_have_servers(cluster);
    for (int ordinal = 0; may_join && ordinal < std::max(running, replicas); ++ordinal) {
      names.insert(api::pod_name(cluster, ordinal) + std::string(kNonVoterMark));
    }
  } else if (!seen.lived_before) {
    // Server 0 is alone until its keys are kept; the pods of the others are made meanwhile.
    add_range(names, cluster, 0, 1);
    for (int ordinal = 1; ordinal < std::max(running, replicas); ++ordinal) {
      names.insert(api::pod_name(cluster, ordinal) + std::string(kLaterMark));
    }
  }
  if (api::recovery_phase(cluster) == api::RecoveryPhase::Recovering) {
    add_range(
        names, cluster, 1, replicas);  // server 0 has the survivor's data, and is alone in Raft
  }
  for (const std::string& name : admitted) {
    if (ready_pod(seen, name) == nullptr) {
      names.insert(name);
    }
  }
  add_green(names, cluster);
  return fmt::format("{}", fmt::join(names, " "));
}

bool may_have_data(const Observation& seen, int ordinal) {
  const auto claim = seen.claims.find(ordinal);
  const auto pod = seen.pods.find(ordinal);
  if (claim == seen.claims.end() || (pod != seen.pods.end() && pod->second.waits_for_name)) {
    return false;
  }
  const bool made_for_this = seen.cluster.has_uid(claim->second.owner_uid);
  return !made_for_this || seen.named.contains(api::pod_name(seen.cluster, ordinal));
}

bool later_servers_may_have_data(const Observation& seen) {
  return std::ranges::any_of(seen.claims, [&seen](const auto& entry) {
    return entry.first > 0 && may_have_data(seen, entry.first);
  });
}

}  // namespace baokeeper::workload
