// Phase Measuring: whether the data fits the new volumes, and what makes them compact.
//
// A server that joins gets a snapshot only if the leader no longer has the first entry of its Raft
// log. Otherwise it replays the log, and its files become as large as the leader's, whatever was
// deleted since. No request shortens the log. OpenBao keeps trailing_logs entries: up to 2.6 it
// drops older ones at every snapshot, and from 2.7 on a timer does once snapshot_threshold more
// have gathered. So a young cluster's log is filled up with entries that change nothing. Pure.
#include "../decisions/decide_phases.hpp"
#include "decide.hpp"

#include "baokeeper/base/quantity.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

constexpr std::int64_t kMebibyte = std::int64_t{1} << 20;
/// For the pod to see that the log is shorter, and to say so.
constexpr std::chrono::seconds kTimeToReport{20};
/// The phase has 20 minutes, and filling and waiting must each leave it time to end.
constexpr std::chrono::seconds kLongestEffort = std::chrono::minutes{7};
/// Whoever has raised trailing_logs this far wants to keep the log.
constexpr std::uint64_t kMostEntries = 50'000;

std::int64_t mebibytes(std::int64_t bytes) { return (bytes + kMebibyte - 1) / kMebibyte; }

bool drops_on_a_timer(const api::BlueGreenStatus& status) {
  return !is_newer("2.7.0-alpha", status.blue.version);
}

/// Volumes that do not become smaller have held the data so far.
std::optional<std::string> why_it_does_not_fit(const api::Replacement& replacement,
                                               const Observation& seen) {
  const auto size = parse_quantity(replacement.size);
  const bool shrinks = std::ranges::any_of(seen.blue.claims, [&size](const auto& entry) {
    const auto has = parse_quantity(entry.second.capacity);
    return size && has && *size < *has;
  });
  const std::int64_t least = api::least_volume_bytes(replacement.data_bytes);
  if (!shrinks || *size >= static_cast<double>(least)) {
    return std::nullopt;
  }
  return fmt::format(
      "The data has {} MiB and needs a volume of {}Mi or more, but spec.storage.size is {}.",
      mebibytes(replacement.data_bytes),
      mebibytes(least),
      replacement.size);
}

Step go_on_uncompacted(std::string_view why) {
  Step step = blue_green::advance(api::BlueGreenPhase::DeployingGreen);
  step.reason = "NotCompacted";
  step.message = fmt::format(
      "{}, so the new servers replay the whole Raft log. Their volumes may become as full as the "
      "old ones.",
      why);
  return step;
}

Step shorten_log(const api::BlueGreenStatus& status, const Observation& seen, int leader) {
  const LogSettings& log = seen.wish.log;
  const bool on_timer = drops_on_a_timer(status);
  if (const auto filled = status.replacement->log_filled_at) {
    // The timer fires after one to two intervals.
    const auto time = kTimeToReport + (on_timer ? 2 * log.interval : std::chrono::seconds{});
    const WallTime until = *filled + std::min(time, kLongestEffort);
    if (seen.now >= until) {
      return go_on_uncompacted("The leader has not shortened its log in time");
    }
    Step step = wait("LogFilled",
                     "The leader has yet to drop the beginning of its Raft log, so that the new "
                     "servers get only today's data. OpenBao does that every few minutes.");
    step.until = until;
    return step;
  }
  const std::uint64_t needed = log.trailing + (on_timer ? log.threshold : 0) + 2;
  const std::uint64_t index = seen.blue.servers.at(leader).applied_index;
  if (index >= needed) {
    return note(Note::LogFilled);
  }
  if (needed - index > kMostEntries) {
    return go_on_uncompacted("spec.configuration.raft keeps very many log entries");
  }
  if (counted_time(status, status.phase_started_at, seen.now) >= kLongestEffort) {
    return go_on_uncompacted("The leader has not taken enough empty entries in time");
  }
  const bool full = std::ranges::any_of(
      seen.blue.pods, [](const auto& entry) { return entry.second.room == VolumeRoom::Full; });
  if (full) {
    return go_on_uncompacted("An old volume is too full for more entries");
  }
  Step step = act(Act::FillLog, "Write empty entries into the Raft log.");
  step.entries = needed - index;
  return step;
}

}  // namespace

Step decide_measuring(const Record& record, const Observation& seen) {
  const api::BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  const auto leader = mesh.leader();
  if (!leader || leader->side != Side::Blue) {
    return wait(mesh.leader_trouble());
  }
  if (status.replacement->data_bytes == 0) {
    return begin_job(record, seen);
  }
  if (auto why = why_it_does_not_fit(*status.replacement, seen)) {
    return unwind(record, seen, "DataDoesNotFit", std::move(*why));
  }
  const auto pod = seen.blue.pods.find(leader->ordinal);
  return pod != seen.blue.pods.end() && pod->second.has_whole_log
             ? shorten_log(status, seen, leader->ordinal)
             : advance(api::BlueGreenPhase::DeployingGreen);
}

}  // namespace baokeeper::operations::blue_green
