// What the backups of one cluster keep between their turns. Losing it costs a request, never
// correctness. Lifetime: owned by Backups, one a cluster with a backup. Reactor thread only.
#pragma once

#include <set>
#include <string>

namespace baokeeper::operations::backup {

struct Memory {
  std::string uid;                // of the OpenBaoCluster
  std::set<std::string> created;  // Jobs and accounts whose creation was answered to this process
};

}  // namespace baokeeper::operations::backup
