// What says that a restore has run when its status does not. Backup tools and Git bring an
// OpenBaoRestore back without status, and running it again would replace today's data. Two notes
// outlive status: a mark on the restore itself, and a list on the cluster's data PVCs, which lives
// exactly as long as the data does. Pure.
#pragma once

#include "baokeeper/api/restore.hpp"
#include "baokeeper/base/reason.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::operations::restore {

/// On the restore, written after its first status: "<request>/<uid>".
inline constexpr std::string_view kMarkAnnotation = "openbao.org/restore-seen-as";
/// On the data PVCs: the marks of the restores that may have replaced the data, oldest first.
inline constexpr std::string_view kHistoryAnnotation = "openbao.org/restore-history";
/// On the restore: its own UID, which no manifest in Git can know, confirms a repetition.
inline constexpr std::string_view kRepeatAnnotation = "openbao.org/restore-again";
/// Velero puts it on everything that it restores.
inline constexpr std::string_view kVeleroRestoredLabel = "velero.io/restore-name";
inline constexpr std::string_view kVeleroExcludeLabel = "velero.io/exclude-from-backup";

/// Reasons of condition RestoreConfigurationReady.
inline constexpr Reason kCameBack = "RestoreCameBack";
inline constexpr Reason kAlreadyRestored = "AlreadyRestored";

using History = std::vector<std::string>;

/// A hash of name and snapshot key, a slash, and the UID.
std::string mark_of(const api::Restore& restore);
/// The UID in the restore's mark. Empty without a mark, or with that of another name or key: a
/// person who copies and edits an old restore makes a new request.
std::string marked_uid(const api::Restore& restore);
/// Whether an operator has worked on this restore before, and status does not show what it did.
bool came_back(const api::Restore& restore, bool restored_by_velero);

History parse_history(std::string_view annotation);
std::string history_text(const History& history);
/// What every data PVC should list, given what each lists now and the cluster's restores.
History wanted_history(const std::vector<History>& on_volumes,
                       const std::vector<api::Restore>& restores,
                       std::string_view cluster_uid);
/// Whether a restore with the same name and key is in `history`. Asked before it begins.
bool repeats(const api::Restore& restore, const History& history);
bool repetition_is_confirmed(const api::Restore& restore);
/// It waits for that confirmation, which may never come: nothing else should wait for it.
bool awaits_confirmation(const api::Restore& restore);

}  // namespace baokeeper::operations::restore
