// What a restore has to ask because no watch tells: the Secrets that its Job mounts, whether who
// holds the lock still exists, and the servers. Lifetime: what it is given outlives every call.
// Reactor thread only.
#pragma once

#include "../membership.hpp"
#include "memory.hpp"
#include "observation.hpp"

#include "baokeeper/kube/store.hpp"

#include <memory>

namespace baokeeper::operations::restore {

/// Before it begins. REQUIRES: seen.cluster
async::Task<Result<Observation>> ask_before(kube::Api& api,
                                            std::shared_ptr<const api::Restore> restore,
                                            std::shared_ptr<const api::Cluster> cluster,
                                            Observation seen);

/// The Job and its pods as the API server has them, which a watch that lags may not show yet, or
/// has never shown: nothing is concluded from no answer, which is an error.
async::Task<Result<Observation>> ask_job(kube::Api& api,
                                         std::shared_ptr<const api::Restore> restore,
                                         std::shared_ptr<const api::Cluster> cluster,
                                         bool made,
                                         Observation seen);

/// Makes a commit where some server has started since the last one, so that it can be seen whether
/// it follows. Without a leader or a login nothing is done.
async::Task<void> measure_followers(const servers::Sources& sources,
                                    const kube::Store& store,
                                    std::shared_ptr<const api::Cluster> cluster,
                                    servers::Endpoints servers,
                                    const Membership& answers,
                                    Memory& memory);

}  // namespace baokeeper::operations::restore
