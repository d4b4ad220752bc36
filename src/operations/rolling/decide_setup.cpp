// Ends the walk at a server that has the target version and cannot lead with it. Most causes show
// while that server is a standby. The others show at the first election, when the last server is
// restarted: that one is then taken back, and leads again.
#include "decide_phases.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::upgrade {
namespace {

/// A leader that is restarted hands over within five seconds. Only pods of an earlier release of
/// the operator, which report no errors, make the upgrade wait this long.
constexpr std::chrono::seconds kTimeToElect{20};

}  // namespace

bool nobody_leads_with_target(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  if (upgrade.way_back != api::WayBack::Open || !servers::active_servers({&seen}).empty()) {
    return false;
  }
  for (int ordinal = 0; ordinal < upgrade.replicas; ++ordinal) {
    if (!is_updated(record, seen, ordinal) || not_up(seen, ordinal)) {
      return false;
    }
  }
  return std::ranges::all_of(seen.pods, [&seen](const auto& entry) {
    const auto started = parse_rfc3339(entry.second.started_at);
    return entry.second.runs_spec_image && started && seen.now - *started >= kTimeToElect;
  });
}

std::optional<Step> decide_failed_setup(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  if (is_revert(upgrade)) {
    return std::nullopt;
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    const auto trouble = failed_setup(seen, ordinal);
    if (trouble && is_updated(record, seen, ordinal) && pod.runs_spec_image) {
      return stop(record,
                  seen,
                  trouble->reason,
                  fmt::format("With {}, {}", upgrade.target_version, trouble->message));
    }
  }
  if (in_flight(upgrade) && nobody_leads_with_target(record, seen)) {
    return stop(record,
                seen,
                servers::kCannotLead,
                fmt::format("No server leads with {}, although all of them run. Look for "
                            "\"post-unseal setup failed\" in their logs.",
                            upgrade.target_version));
  }
  return std::nullopt;
}

}  // namespace baokeeper::operations::upgrade
