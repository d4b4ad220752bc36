// What follows from data volumes that run out of room: who is told of, and whether leadership goes
// to a server that has room. A server that can write no audit log answers every request with an
// error and says that it is healthy; it cannot be asked to step down either, so that a leader goes
// before its last block is written. Pure.
//
// The operator never restarts a leader because its volume is full. Where it is too late for a
// step-down, a condition tells a person which command helps.
#pragma once

#include "baokeeper/api/problem.hpp"
#include "baokeeper/workload/observation.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace baokeeper::workload {

/// The room of a server's volume: the pod's own word, or what the server answered of one that was
/// made before pods told it.
VolumeRoom room_of(const Observation& seen, int ordinal);

/// The leader is to hand over, as far as volumes say.
bool leader_lacks_room(const Observation& seen);

/// The leader answers every request with an error.
bool leader_fails_clients(const Observation& seen);

struct HandOverDecision {
  bool now = false;
  std::string why_not;  // a sentence; "" where nothing is to be done, too
};

HandOverDecision decide_hand_over(const Observation& seen);

/// What a person has to know, a leader that cannot serve first; nothing where every volume has room
/// and the leader serves. `why_not`: why leadership stays with a server without room.
std::vector<api::Problem> room_troubles(const Observation& seen, const std::string& why_not);

}  // namespace baokeeper::workload
