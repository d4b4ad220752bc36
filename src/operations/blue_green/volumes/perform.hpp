// The effects that only a replacement of volumes has. Contracts: Act in ../step.hpp. Lifetime: as
// in
// ../perform.hpp. Reactor thread only.
#pragma once

#include "../perform.hpp"

#include "baokeeper/servers/quorum.hpp"

namespace baokeeper::operations::blue_green {

/// Runs the action of status.job in the operator, with its own token, where Jobs have no role to
/// log in with. It ends after a while if the action has not, and is then called again.
async::Task<Outcome> run_own_action(const Services& services,
                                    std::shared_ptr<const api::Cluster> cluster,
                                    Record record,
                                    Endpoints servers,
                                    bao::Endpoint leader,
                                    Memory& memory);

async::Task<Outcome> fill_log(const Services& services,
                              std::shared_ptr<const api::Cluster> cluster,
                              bao::Endpoint leader,
                              std::uint64_t entries,
                              Memory& memory);

/// Deletes the object of this name and UID, if it is still there.
async::Task<Outcome> delete_claim(const Services& services,
                                  std::shared_ptr<const api::Cluster> cluster,
                                  api::Replacement replacement,
                                  servers::Quorum quorum);
}  // namespace baokeeper::operations::blue_green
