// Whether the data moves to another seal now, and when each part of that is over. Pure. See
// api/seal_change.hpp for the way, and decide_rollout.hpp for how its servers restart.
#pragma once

#include "../raft/decide_membership.hpp"
#include "../ways.hpp"

#include "baokeeper/status/workload_status.hpp"
#include "baokeeper/workload/observation.hpp"

#include <string>

namespace baokeeper::workload {

struct SealDecision {
  enum class Kind {
    Keep,      // spec names the seal that the data has, or gets
    Begin,     // note both seals in status, then restart the servers with them
    TakeBack,  // spec names the old seal again, and the data will keep it: the new one goes
    Resume,    // the seal that was left unseals no server, and spec names the other: both again
    Correct,   // the new seal has opened no server yet, and spec names another key of it
    SameKey,   // a person says that the new address has the same key: the move is dropped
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

/// Whether both specs name the same seal, with the same key at the same address.
bool is_same_seal(const api::Cluster& one, const api::Cluster& other);

/// A server with the StatefulSet's newest template is Ready, so that template's seal opens the
/// data.
bool newest_template_unseals(const Observation& seen);

/// What a person can do where spec.unseal has only another address than `from`, a location. Empty
/// where it differs in more, or not at all.
Ways same_key_ways(const api::Cluster& cluster, std::string_view from);

/// Of another seal or key that waits until the servers may restart.
api::Problem waiting_seal_problem(const Observation& seen, std::string message);

/// Why no server may restart for another seal or key now; "" when they may.
std::string why_no_restarts(const Observation& seen);

/// A server leads that was started with both seals, so the data has the new one. REQUIRES: the
/// StatefulSet's template has both.
bool data_has_new_seal(const Observation& seen);

/// The server's answer to a recovery key blames its seal, so another key would not help.
bool seal_cannot_decrypt(std::string_view refusal);

/// Whether the old seal no longer opens a server that still needs it, although the data has moved.
/// That happens when a server stops after it has got only half of the leader's writes for the move.
/// `refusal`: its answer to the recovery key.
bool is_half_moved(const Observation& seen,
                   const status::WorkloadStatus& status,
                   std::string_view refusal);

/// Every server runs with the newest template and serves.
bool all_serve_with_newest(const Observation& seen);

/// One of two seals was dropped, and the other does not unseal the servers. The data may have moved
/// just after a returning cluster's last record, or just after the move was taken back.
bool needs_dropped_seal(const Observation& seen, const status::WorkloadStatus& status);

}  // namespace baokeeper::workload
