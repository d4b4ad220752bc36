// Makes a Raft commit at the leader: a server that applies it is known to follow. Lifetime:
// `services` and `memory` outlive every call. Reactor thread only.
#pragma once

#include "../outcome.hpp"
#include "questions.hpp"

#include "baokeeper/operations/operations.hpp"

namespace baokeeper::operations::upgrade {

/// Returns the commit's index in the outcome, and notes it in `memory`.
async::Task<Outcome> make_commit(const Services& services,
                                 std::shared_ptr<const api::Cluster> cluster,
                                 Observation seen,
                                 Endpoints servers,
                                 Memory& memory);

}  // namespace baokeeper::operations::upgrade
