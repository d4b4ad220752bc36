// The facts and effects behind decide_isolation.cpp: the canary, what the copy's pod found, and
// the other NetworkPolicies of its namespace.
// Lifetime: what it is given outlives every call. Reactor thread only.
#pragma once

#include "../outcome.hpp"
#include "observation.hpp"

#include "baokeeper/kube/store.hpp"
#include "baokeeper/operations/operations.hpp"

#include <memory>

namespace baokeeper::operations::restore {

void observe_canary(const kube::Object& pod, IsolationView& view);

/// Without other_policies.
IsolationView observe_isolation(const kube::Store& store, const api::Restore& restore);

/// `seen` with the policies and the server's pod as the API server has them now. The store has only
/// the operator's own policies.
async::Task<Result<Observation>> ask_isolation(kube::Api& api,
                                               std::shared_ptr<const api::Restore> restore,
                                               Observation seen);

async::Task<Outcome> create_canary(const Services& services,
                                   std::shared_ptr<const api::Restore> restore);
async::Task<Outcome> create_check_objects(const Services& services,
                                          std::vector<resources::Desired> objects);
async::Task<Outcome> delete_canary(const Services& services,
                                   std::shared_ptr<const api::Restore> restore);

}  // namespace baokeeper::operations::restore
