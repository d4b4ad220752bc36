// Keeps a server from starting where that would cost data (decide_start.hpp). A container's
// restart, and a node's, find the volume that they left, and wait for nobody. A TERM ends the
// process while it waits.
#pragma once

#include "baokeeper/pod/supervisor.hpp"

#include <string>

namespace baokeeper::pod {

/// Returns when the server of pod `name` in namespace `space` may start.
void await_start(const SupervisorOptions& options,
                 const std::string& name,
                 const std::string& space);

/// Whether a server whose log was overwritten must not run. At a standby it goes on, because its
/// data may be the one to keep, and it cannot be elected.
bool stops_when_overwritten(const std::string& data_directory, const std::string& name);

}  // namespace baokeeper::pod
