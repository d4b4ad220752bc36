// A recovery kit has only today's seal, so after a change of the seal it opens no earlier snapshot.
// The operator therefore asks for a backup when the change ends. The request has that time in it,
// so that the plugin can tell whether a snapshot with the new seal exists. Pure.
#pragma once

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/cluster.hpp"

#include <string>

namespace baokeeper::api {

/// A value for kTriggerBackupAnnotation.
std::string backup_request_after_seal(WallTime now);

/// Whether that request is the latest one, and no backup has succeeded since.
bool lacks_backup_with_new_seal(const Cluster& cluster);

}  // namespace baokeeper::api
