// What an inventory cannot see: whether the server can still change what an earlier version has
// written. Each trial works on things of its own, which the old version makes in the copy. It never
// deletes the user's, because that would revoke leases, some of them at the Kubernetes API, which
// the copy reaches. A trial counts only if it worked before the upgrade. Reactor thread only.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/inventory/inventory.hpp"
#include "baokeeper/inventory/server.hpp"

#include <vector>

namespace baokeeper::job::rehearsal {

struct TrialPlace {
  async::Clock& clock;
  const inventory::Server& server;
  const inventory::Inventory& before;
};

/// Runs each trial with the old version, and prepares it once more. Gives what repeat_trials()
/// needs to know. `place` outlives the call.
async::Task<boost::json::object> first_trials(const TrialPlace& place);
async::Task<std::vector<api::UpgradeCheck>> repeat_trials(const TrialPlace& place,
                                                          boost::json::object first);

}  // namespace baokeeper::job::rehearsal
