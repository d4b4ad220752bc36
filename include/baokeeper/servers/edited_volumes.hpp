// Whether an edit of spec.storage asks for volumes that the present ones cannot become. A volume
// may also differ from spec because somebody expanded or restored it. That is only reported: nobody
// asked for a replacement, and a tool that expands volumes would undo it. Pure.
#pragma once

#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/servers/server_set.hpp"

namespace baokeeper::servers {

/// `made_by`: the StatefulSet, whose claim template says what spec was when it was created.
bool is_outdated_by_edit(const api::WantedVolumes& wanted,
                         const StatefulSetView& made_by,
                         const ClaimView& claim);

/// Whether that is so of any volume of `set`.
bool has_edited_volumes(const api::WantedVolumes& wanted, const ServerSet& set);

}  // namespace baokeeper::servers
