#include "decide_room.hpp"

#include "../health/active_server.hpp"
#include "../health/decide_trouble.hpp"
#include "../raft/decide_quorum.hpp"
#include "../ways.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

Ways ways_to_make_room() {
  return {way::edit("spec.storage.size", "To grow the volumes"),
          way::repair({}, "If audit logs are on the volume, move old ones away"),
          way::replace({}, "If much data was deleted, to win that space back")};
}

std::string claim_of(const PodView& pod) { return "data-" + pod.name; }

bool fails_clients(const Observation& seen, const PodView& pod) {
  const auto server = seen.servers.find(pod.ordinal);
  // A pod that reports it itself knows the cause.
  return server != seen.servers.end() && server->second.fails_clients && pod.not_serving.empty();
}

/// The leader answers every request with an error.
api::Problem dead_leader(const Observation& seen, const PodView& leader) {
  const VolumeRoom room = room_of(seen, leader.ordinal);
  const bool others = std::any_of(seen.pods.begin(), seen.pods.end(), [&](const auto& entry) {
    return entry.first != leader.ordinal && entry.second.ready &&
           room_of(seen, entry.first) != VolumeRoom::Full;
  });
  const bool full = room == VolumeRoom::Full;
  Ways ways;
  if (others) {
    ways.push_back(way::delete_pods({leader.name}, "To let another server lead"));
  }
  return degrading(
      "LeaderCannotServe",
      fmt::format("The leader {} fails every request, {}.",
                  leader.name,
                  full ? fmt::format("because its volume {} is too full for the audit log",
                                     claim_of(leader))
                       : "probably because it cannot write to an audit device"),
      joined(std::move(ways),
             full ? ways_to_make_room()
                  : Ways{way::read_log(leader.name),
                         way::edit("spec.audit", "If a device is wrong"),
                         way::edit("spec.storage.size", "If its volume is full")}),
      {leader.name});
}

}  // namespace

VolumeRoom room_of(const Observation& seen, int ordinal) {
  const auto pod = seen.pods.find(ordinal);
  const auto server = seen.servers.find(ordinal);
  const VolumeRoom told = pod == seen.pods.end() ? VolumeRoom::Unknown : pod->second.room;
  return told != VolumeRoom::Unknown || server == seen.servers.end() ? told : server->second.room;
}

bool leader_lacks_room(const Observation& seen) {
  const auto leader = active_pod(seen);
  return leader && seen.pods.contains(leader->ordinal) &&
         seen.pods.at(leader->ordinal).name == leader->name &&
         room_of(seen, leader->ordinal) == VolumeRoom::Full;
}

bool leader_fails_clients(const Observation& seen) {
  const auto leader = active_pod(seen);
  return leader && fails_clients(seen, *leader);
}

HandOverDecision decide_hand_over(const Observation& seen) {
  if (!leader_lacks_room(seen)) {
    return {};
  }
  const PodView leader = *active_pod(seen);
  if (seen.stateful_set && seen.stateful_set->replicas <= 1) {
    return {false, "There is no other server that could lead."};
  }
  // Raft chooses who leads next, so one that is short of room must not be needed either.
  servers::Quorum quorum = quorum_in(seen, true);
  for (const auto& [ordinal, pod] : seen.pods) {
    quorum.member(pod.name).stays &= pod.ready && room_of(seen, ordinal) < VolumeRoom::NearlyFull;
  }
  if (is_hopeless(quorum, servers::Change::StepDown, leader.name)) {
    return {false,
            fmt::format("{} still leads, because too few others are Ready and have room.",
                        leader.name)};
  }
  return {true, {}};
}

std::vector<api::Problem> room_troubles(const Observation& seen, const std::string& why_not) {
  std::vector<api::Problem> found;
  const auto active = active_pod(seen);
  std::vector<std::string> full, nearly;
  for (const auto& [ordinal, pod] : seen.pods) {
    const bool leads = active && active->name == pod.name;
    if (leads && fails_clients(seen, pod)) {
      found.insert(found.begin(), dead_leader(seen, pod));
      continue;
    }
    const VolumeRoom room = room_of(seen, ordinal);
    if (room == VolumeRoom::Full) {
      full.push_back(pod.name);
    } else if (room == VolumeRoom::NearlyFull) {
      nearly.push_back(pod.name);
    }
  }
  if (!full.empty()) {
    found.push_back(degrading(
        "VolumeFull",
        fmt::format(
            "Less than 5 % is free on the volume of {}, and a full volume fails every request.{}{}",
            some_of(full),
            why_not.empty() ? "" : " ",
            why_not),
        ways_to_make_room(),
        full));
  }
  if (!nearly.empty()) {
    found.push_back(
        degrading("VolumeNearlyFull",
                  fmt::format("Less than 10 % is free on the volume of {}.", some_of(nearly)),
                  ways_to_make_room(),
                  nearly));
  }
  return found;
}

}  // namespace baokeeper::workload
