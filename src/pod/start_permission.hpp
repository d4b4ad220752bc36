// Whether a server may start on the volume it finds. One with data may. On an empty volume only who
// is named in ConfigMap <c>-members: a wiped server would keep its vote and have nothing, so that
// the next election could lose what was acknowledged. Until the operator has taken it out of Raft
// and names it, it waits here, and costs nobody anything.
#pragma once

#include "baokeeper/base/members.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/pod/render.hpp"

#include <string>

namespace baokeeper::pod {

/// True where nothing but lost+found is in it. What cannot be read counts as data.
bool is_empty(const std::string& directory);

/// What the file says of the server; none where it cannot be read.
Naming naming_in(const std::string& members_file, const std::string& name);

/// Returns once `file` does not name another namespace than `own`.
void await_own_namespace(const std::string& file, const std::string& own);

/// Done: it may start, and is held (hold.hpp) unless it is new. Conflict: the volume is empty and
/// nobody named it; the kubelet shows that and starts the program again, which then waits for the
/// name. That run gives Conflict only after RenderOptions::report_again_after.
Result<Done> await_permission(const RenderOptions& options, const std::string& name);

/// For the server's own container, which is started by then: returns when it is the server's turn.
/// One that is named for later waits for the first one of its cluster.
void await_turn(const std::string& members_file,
                const std::string& data_directory,
                const std::string& name);

}  // namespace baokeeper::pod
