// What people are told of undoing a restore, by the operator and by the plugin alike. Pure.
#pragma once

#include "baokeeper/api/restore.hpp"

#include <string>

namespace baokeeper::api {

/// The command that restores the snapshot from before `restore`, with the login that it has used.
/// It ends with the namespace, so that further flags of kubectl may follow.
std::string undo_command(const Restore& restore, const std::string& key);

/// "The restore cannot be undone: ...", where status.undo says why; else "".
std::string why_it_is_final(const RestoreStatus& status);

/// Of the snapshot that the restore with this UID takes first.
std::string undo_operation_id(std::string_view restore_uid);

}  // namespace baokeeper::api
