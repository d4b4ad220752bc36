// Asks both sides of a move: our servers, those that spec.moveFrom names, and whoever leads. All
// are asked at once under one deadline. Lifetime: everything in Services outlives every call.
// Reactor thread only.
#pragma once

#include "../record.hpp"
#include "memory.hpp"
#include "observation.hpp"

#include "baokeeper/operations/operations.hpp"

#include <map>
#include <memory>
#include <string>

namespace baokeeper::operations::move_in {

/// Where each answers: ours by ordinal, the old ones by their place in spec.moveFrom.addresses.
struct Endpoints {
  servers::Endpoints ours;
  servers::Endpoints old;
};

/// CA and token, into `memory`; at most once in a while.
async::Task<void> read_secrets(const Services& services,
                               const api::Cluster& cluster,
                               Memory& memory);

Endpoints endpoints_of(const Services& services, const api::Cluster& cluster, const Memory& memory);

/// The whole picture. Never fails: what was not answered is absent.
async::Task<Observation> observe(const Services& services,
                                 std::shared_ptr<const api::Cluster> cluster,
                                 Record record,
                                 Endpoints servers,
                                 Memory& memory);

/// What spec and the store say, before anybody is asked.
Observation glance(const Services& services, const api::Cluster& cluster, const Memory& memory);

// The parts of observe() that need no Kubernetes, which a dry run uses, too.

Wish wish_of(const api::Cluster& cluster);
/// The configuration of Raft, and what autopilot makes of it. `ours`: `at` is one of our servers.
async::Task<void> ask_leader(async::Clock& clock,
                             bao::Client& bao,
                             bao::Endpoint at,
                             bao::Token token,
                             bool ours,
                             Observation& seen);
/// What only the checks read.
async::Task<void> ask_before(bao::Client& bao,
                             const api::Cluster& cluster,
                             bao::Endpoint at,
                             bao::Token token,
                             BeforeMove& before);

}  // namespace baokeeper::operations::move_in
