// Asks the servers, and the API server where no watch tells, what a turn of the upgrade has to
// know. All servers are asked at once under one deadline, so that a silent one costs a turn two
// seconds and nobody else anything. Lifetime: everything in Sources outlives every call. Reactor
// thread only.
#pragma once

#include "../membership.hpp"
#include "../record.hpp"
#include "memory.hpp"
#include "observation.hpp"
#include "observe.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/kube/store.hpp"

#include <vector>

namespace baokeeper::operations::upgrade {

using servers::Endpoints;
using servers::Sources;

/// Health and leader of every server, then what the phase needs of the leader, and how the
/// templates of `revisions` differ while that matters. `memory` gets the login, the certificate
/// authority and the difference that were read. Never fails: what was not answered is absent.
async::Task<Answers> ask(const Sources& sources,
                         std::shared_ptr<const api::Cluster> cluster,
                         Record record,
                         Endpoints servers,
                         Revisions revisions,
                         Memory& memory);

/// The Secrets that a snapshot Job would mount, from memory where they were asked for a moment ago:
/// no watch tells of them, and turns come faster than people make them. Nothing: the API server
/// gave no answer just now.
async::Task<std::optional<SecretsView>> ask_snapshot_secrets(
    const Sources& sources, std::shared_ptr<const api::Cluster> cluster, Memory& memory);

/// What only the checks before the start read: autopilot, seal, mounts and plugins.
async::Task<void> ask_before_start(const Sources& sources,
                                   std::shared_ptr<const api::Cluster> cluster,
                                   bao::Endpoint leader,
                                   bao::Token token,
                                   BeforeStart& answers);

/// How full the servers' data volumes are, by their own words: pods that were made before they
/// could tell are no other way to be known. Nothing of one that does not say, or may not be asked.
async::Task<void> ask_rooms(const Sources& sources,
                            Endpoints servers,
                            bao::Token token,
                            std::map<int, VolumeRoom>& into);

}  // namespace baokeeper::operations::upgrade
