// The OpenBaoRestore that spec.restoreFrom makes, and what both of its steps ask. Lifetime: as
// Pass.
#pragma once

#include "../pass.hpp"

#include "baokeeper/api/restore.hpp"
#include "baokeeper/servers/quorum.hpp"

#include <optional>
#include <string>

namespace baokeeper::workload {

/// As the watch shows it. A copy that somebody applied again counts too, and is not wanted.
std::optional<api::Restore> own_restore(const Pass& pass);

/// Whether it was made for this empty server and for what spec.restoreFrom says now. Without the
/// field it counts as wanted: an edit that may be a mistake cancels nothing.
bool is_wanted(const Pass& pass, const api::Restore& restore);

/// Deletes exactly this object. One that is gone is a success; a failure is noted.
async::Task<bool> remove_by_uid(Pass& pass,
                                kube::Ref ref,
                                std::string uid,
                                std::optional<servers::Permit> permit = {});

void note_field_removed(Pass& pass);
/// The Event for a cluster that is initialized now, with the snapshot's data.
void tell_restored(Pass& pass);

/// The empty server is initialized. Once it leads, its id is recorded.
async::Task<void> note_empty_server(Pass& pass);

}  // namespace baokeeper::workload
