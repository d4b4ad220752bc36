#include "wording.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::warnings {

std::string rough_duration(std::chrono::duration<double> length) {
  const double seconds = length.count();
  if (seconds < 120) {
    return fmt::format("{:.0f} seconds", seconds);
  }
  if (seconds < 2 * 3600) {
    return fmt::format("{:.0f} minutes", seconds / 60);
  }
  return seconds < 2 * 86400 ? fmt::format("{:.0f} hours", seconds / 3600)
                             : fmt::format("{:.0f} days", seconds / 86400);
}

std::string rough_rate(double per_second) {
  if (per_second >= 2) {
    return fmt::format("{:.0f} a second", per_second);
  }
  return per_second * 60 >= 2 ? fmt::format("{:.0f} a minute", per_second * 60)
                              : fmt::format("{:.0f} an hour", per_second * 3600);
}

std::string rough_size(std::int64_t bytes) {
  const double mebibytes = static_cast<double>(bytes) / (1024 * 1024);
  return mebibytes < 1024 ? fmt::format("{:.0f} MiB", mebibytes)
                          : fmt::format("{:.1f} GiB", mebibytes / 1024);
}

std::string plugin_command(std::string_view command, const ClusterKey& cluster) {
  return fmt::format("kubectl baokeeper {} {} -n {}", command, cluster.name, cluster.namespace_);
}

}  // namespace baokeeper::operations::warnings
