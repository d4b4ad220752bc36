// Ends one pod, which its StatefulSet makes anew, or only its container.
#pragma once

#include "../pass.hpp"

#include "baokeeper/servers/quorum.hpp"

#include <string>

namespace baokeeper::workload {

/// Deletes exactly this pod as it was seen. `why`: a sentence for an Event.
async::Task<void> restart_pod(Pass& pass, servers::Permit permit, PodView pod, std::string why);

/// The same for a pod that has reported a stale cache: asks it to end its container.
async::Task<void> restart_container(Pass& pass,
                                    servers::Permit permit,
                                    PodView pod,
                                    std::string why);

/// Restarts it unless `action` has to wait, or the gate refuses. For a caller that tries again.
async::Task<void> try_restart(Pass& pass, api::Action action, PodView pod, std::string why);

/// Emits the Events of a restart that has been ordered, and keeps the gate from counting on `pod`.
void note_restart(Pass& pass, const servers::Permit& permit, const PodView& pod, std::string why);

}  // namespace baokeeper::workload
