// Keeps a server from starting where that would cost data (decide_start.hpp). Only the first server
// of a pod can wait for others: a container's restart, and a node's, find the volume that they
// left. A TERM ends the process while it waits.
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

/// The server was told to end and did so. A backup of a running server has no such mark.
void mark_clean_stop(const std::string& data_directory);

}  // namespace baokeeper::pod
