// What each stage of a rehearsal's examiner leaves as its container's termination message. It is
// the whole interface between the examiner and the operator. Findings name paths, and never hold
// the value of a secret. Pure.
#pragma once

#include "baokeeper/api/operation.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::job {

struct RehearsalReport {
  std::string failure;  // why the stage could not do its work; nothing else counts then
  std::string version;  // that the copy's server said it has
  std::optional<api::WallTime> leads_since;
  std::int64_t memory = 0;  // bytes; 0 is unknown
  std::vector<api::UpgradeCheck> findings;

  bool operator==(const RehearsalReport&) const = default;
};

/// At most kMessageLimit bytes. Differences come first. Findings that do not fit are counted in one
/// more, which has the worst of their verdicts.
std::string to_termination_message(RehearsalReport report);
/// Nothing when `text` is no report.
std::optional<RehearsalReport> parse_rehearsal_report(std::string_view text);

}  // namespace baokeeper::job
