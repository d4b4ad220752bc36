// The services on the cluster that a restore makes for itself. Each is idempotent: the cluster is
// known by the restore's UID on it, and what is deleted by its own. Reactor thread only.
#pragma once

#include "perform.hpp"

namespace baokeeper::operations::restore {

/// Creates it. One of its name that is there already is read into the store, where the next
/// decision finds whose it is.
/// `canary`: the address that its pod checks its isolation with; "" = it does not.
async::Task<Outcome> create_target(const Services& services,
                                   std::shared_ptr<const api::Restore> restore,
                                   std::string canary);

/// Deletes the OpenBaoCluster with the UID that was noted, and no other.
async::Task<Outcome> delete_target(const Services& services,
                                   std::shared_ptr<const api::Restore> restore);

/// Deletes the claim of its volume, likewise.
async::Task<Outcome> delete_claim(const Services& services,
                                  std::shared_ptr<const api::Restore> restore);

}  // namespace baokeeper::operations::restore
