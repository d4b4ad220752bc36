// Ends one pod, which its StatefulSet makes anew, or only its container.
#pragma once

#include "../pass.hpp"

#include <string>

namespace baokeeper::workload {

/// Deletes exactly this pod as it was seen, unless `action` has to wait. `why`: a sentence for an
/// Event. REQUIRES: the caller has found that the others bear it, or that it does not serve anyway.
async::Task<void> restart_pod(Pass& pass, api::Action action, PodView pod, std::string why);

/// The same as a repair, for a pod that has reported a stale cache: asks it to end its container.
async::Task<void> restart_container(Pass& pass, PodView pod, std::string why);

}  // namespace baokeeper::workload
