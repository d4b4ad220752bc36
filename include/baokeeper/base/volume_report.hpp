// What `baokeeper pod survey` and `pod save` tell the operator in their termination message: how
// far the Raft log on a data volume reaches. Values only.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper {

struct VolumeReport {
  /// Of the last entry. An index of 0: no server has ever stored anything there.
  std::uint64_t term = 0;
  std::uint64_t index = 0;
  /// When the leader appended it; unknown where the log is empty.
  std::optional<std::chrono::sys_seconds> last_write;

  /// "term=3 index=145 written=1800000000"
  std::string text() const;
  bool operator==(const VolumeReport&) const = default;
};

/// Nothing for any other text.
std::optional<VolumeReport> parse_volume_report(std::string_view message);

}  // namespace baokeeper
