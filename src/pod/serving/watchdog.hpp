// Measures whether the server serves, notes for the readiness probe what keeps it from that, and
// kills it where that helps: a leader that another server can replace, or any server that hangs and
// was told to end. It also keeps clients away from lost servers (neighbours.hpp). It needs no
// operator, and writes nothing to Raft. It is a
// process of its own, because the supervisor looks at volumes and may hang with them. Lifetime: it
// ends with the supervisor.
#pragma once

#include "baokeeper/pod/supervisor.hpp"

#include <sys/types.h>

namespace baokeeper::pod {

/// Gives its process, to which SIGTERM says that the server was told to end. There is none, and the
/// result is 0, without notes or for a command without "-config=FILE". REQUIRES: SIGTERM is
/// blocked.
pid_t start_watchdog(const SupervisorOptions& options, pid_t server);

/// Before the server starts. One that was killed a moment ago has the longest log, and would win
/// the election with the same disk or device. So it waits until another server leads.
void sit_out_election(const SupervisorOptions& options);

}  // namespace baokeeper::pod
