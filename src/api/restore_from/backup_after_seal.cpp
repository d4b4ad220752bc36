#include "baokeeper/api/restore_from/backup_after_seal.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/duration.hpp"

namespace baokeeper::api {

constexpr std::string_view kNewSealRequest = "new-seal-";

std::string backup_request_after_seal(WallTime now) {
  return std::string(kNewSealRequest) +
         format_rfc3339(std::chrono::floor<std::chrono::seconds>(now));
}

bool lacks_backup_with_new_seal(const Cluster& cluster) {
  const std::string_view request = cluster.annotation(kTriggerBackupAnnotation);
  if (!request.starts_with(kNewSealRequest)) {
    return false;
  }
  const auto asked_at = parse_rfc3339(request.substr(kNewSealRequest.size()));
  return asked_at && backup_status(cluster).last_backup.value_or(WallTime{}) < *asked_at;
}

}  // namespace baokeeper::api
