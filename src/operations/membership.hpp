// Asks a cluster's servers who is there: the health of each and, where one leads, the operator's
// login and the Raft configuration. Upgrades and restores both begin with that. Nothing fails: what
// was not answered is absent. Lifetime: everything in Sources outlives every call. Reactor thread
// only.
#pragma once

#include "membership_view.hpp"

#include "baokeeper/kube/store.hpp"
#include "baokeeper/servers/ask.hpp"

#include <memory>

namespace baokeeper::operations {

/// The servers that may answer, as their pods in the cache show. REQUIRES: read_authority().
servers::Endpoints endpoints_of(const kube::Store& store,
                                const api::Cluster& cluster,
                                const servers::Access& access);

/// The one that says that it leads, when exactly one does.
std::optional<int> only_leader(const std::map<int, servers::ServerView>& answers);

/// Logs in at `leader`, and puts what it says of Raft into `answers`. Nothing without a login.
async::Task<std::optional<bao::Token>> ask_leader(const servers::Sources& sources,
                                                  std::shared_ptr<const api::Cluster> cluster,
                                                  int leader,
                                                  servers::Endpoints servers,
                                                  Membership& answers,
                                                  servers::Access& access);

async::Task<Membership> ask_membership(const servers::Sources& sources,
                                       std::shared_ptr<const api::Cluster> cluster,
                                       servers::Endpoints servers,
                                       servers::Access& access);

}  // namespace baokeeper::operations
