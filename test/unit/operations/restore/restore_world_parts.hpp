// The parts of successors(): who does something in the world. See restore_world.hpp.
#pragma once

#include "restore_world.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/resources/restore_job.hpp"

namespace baokeeper::operations::restore::model {

inline WallTime start_time() { return parse_rfc3339("2027-01-16T03:00:00Z").value(); }

/// Half an hour is what may pass.
inline WallTime now_in(const World& world) {
  return world.is_late ? start_time() + resources::kRestorePreparation : start_time();
}

/// What tells one status from another; appended to `key`.
void add_to(std::string& key, const api::RestoreStatus& status);

void operator_events(const World& world, const Seeds& seeds, std::vector<Successor>& made);
void job_events(const World& world, const Seeds& seeds, std::vector<Successor>& made);

/// The newest pod of the Job that exists.
std::optional<std::size_t> last_pod(const World& world);
/// False: there is none left to start.
bool start_pod(World& world);
/// The Job is deleted, and its pods with it; their processes may go on.
void delete_job(World& world);
/// It is in the API server.
void land_job(World& world);

// The operator's turn, step by step, with what the API server knows. REQUIRES of act() and write():
// world.turn, not acted or acted.
Turn begin_turn(const World& world, const Seeds& seeds);
std::vector<Successor> act(const World& world);
std::vector<Successor> write(const World& world, const Seeds& seeds);
/// Its act is done: next comes the write, or nothing.
void after_act(World& world, const Outcome& outcome);

}  // namespace baokeeper::operations::restore::model
