// Fills a new pod's /etc/hosts (serving/peer_hosts.hpp) before its server starts, if DNS does not
// answer. The watchdog would be too late: the server's first question to a silent DNS holds up its
// connections to that name for half a minute.
#pragma once

#include "baokeeper/pod/supervisor.hpp"

namespace baokeeper::pod {

/// It waits for two seconds at most, and not at all where an earlier container has left peers in
/// the file. A server that has yet to join waits up to nine more, unless DNS answers sooner.
void fill_first_hosts(const SupervisorOptions& options, const std::string& name);

}  // namespace baokeeper::pod
