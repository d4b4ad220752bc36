#include "schedule_check.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/schedule/schedule.hpp"

#include <fmt/format.h>

namespace baokeeper::api {

std::string check_cron(const kube::json::value& value, std::string_view two) {
  const auto schedule = schedule::parse_schedule(std::string_view(value.get_string()));
  if (!schedule.ok()) {
    return schedule.error().message;
  }
  const auto interval = schedule->shortest_interval();
  if (interval >= kShortestBackupInterval) {
    return {};
  }
  return fmt::format("comes again after {} {}; at least 15 must lie between {}",
                     interval.count(),
                     interval.count() == 1 ? "minute" : "minutes",
                     two);
}

}  // namespace baokeeper::api
