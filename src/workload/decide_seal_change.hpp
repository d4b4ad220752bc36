// Whether the data moves to another seal now, and when each part of that is over. Pure. See
// api/seal_change.hpp for the way, and decide_rollout.hpp for how its servers restart.
#pragma once

#include "baokeeper/status/workload_status.hpp"
#include "baokeeper/workload/observation.hpp"

#include <string>

namespace baokeeper::workload {

struct SealDecision {
  enum class Kind {
    Keep,      // spec names the seal that the data has, or gets
    Begin,     // note both seals in status, then restart the servers with them
    TakeBack,  // spec names the old seal again, and the data still has it: the new one goes
    Wait,      // spec.unseal counts later; `message`
  };
  Kind kind = Kind::Keep;
  std::string message;  // a sentence
};

/// The seal that the data is sealed with. Of a cluster that another operator made, spec is
/// believed.
std::string seal_of_data(const api::Cluster& cluster, const status::WorkloadStatus& status);

/// `seen.cluster` has spec as a person wrote it.
SealDecision decide_seal_change(const Observation& seen, const status::WorkloadStatus& status);

/// Why no server may restart for another seal or key now; "" when they may.
std::string why_no_restarts(const Observation& seen);

/// A server leads that was started with both seals, so the data has the new one. REQUIRES: the
/// StatefulSet's template has both.
bool data_has_new_seal(const Observation& seen);

/// What to do with a server that stopped after it had got half of the leader's move to the new
/// seal: neither seal opens its volume. "" where `refusal`, its answer to the recovery key, means
/// something else, or where the other servers could not give it the data again.
std::string half_moved(const Observation& seen, const PodView& pod, std::string_view refusal);

/// Every server runs with the newest template and serves.
bool all_serve_with_newest(const Observation& seen);

}  // namespace baokeeper::workload
