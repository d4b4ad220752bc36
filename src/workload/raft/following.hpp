// Who follows the leader again since its last start: Ready comes ten seconds earlier. Before a
// server is restarted or taken out of Raft, the others have to.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Marks the servers that follow: active ones, and those whose own applied index reached a commit
/// made after they became Ready.
async::Task<void> confirm_following(Pass& pass);

}  // namespace baokeeper::workload
