#include "decide_serving.hpp"

#include <algorithm>

namespace baokeeper::pod {
namespace {

/// Where a wait may be overload or a restore, and where nothing shows which device is to blame.
constexpr std::chrono::seconds kTimeToFailInDoubt{30};
constexpr std::chrono::seconds kTimeToKillInDoubt{60};

/// `kTimeToFail` and `kTimeToConfirm` after `lasted` began.
std::optional<Fault> after_short_wait(Elapsed lasted, std::string cause, bool hangs) {
  if (lasted < kTimeToFail) {
    return std::nullopt;
  }
  return Fault{std::move(cause), hangs, lasted >= kTimeToFail + kTimeToConfirm};
}

std::optional<Fault> hang_of(const PlaceState& place, const ServingState& state) {
  if (place.is_data && state.applies) {
    return std::nullopt;
  }
  // An audit file counts only while requests wait, too: appends may well go into the page cache.
  const Elapsed lasted = place.is_data || state.ending
                             ? place.waiting
                             : std::min(place.waiting, state.request_waiting);
  std::string cause = "a write to " + place.name + " does not return";
  const bool locked = !state.answers && !state.ending;
  // A restore locks the server, and may keep a disk busy that we cannot see. So does a step-down
  // that waits for the disk.
  if (!place.disk_busy && (!locked || place.disk_seen)) {
    return after_short_wait(lasted, std::move(cause), true);
  }
  if ((locked && place.disk_busy) || lasted < kTimeToKillInDoubt) {
    return std::nullopt;
  }
  return Fault{std::move(cause), true, lasted >= kTimeToKillInDoubt + kTimeToConfirm};
}

std::optional<Fault> audit_error(const ServingState& state) {
  const auto failing = std::ranges::find_if(
      state.places, [](const PlaceState& place) { return !place.is_data && !place.error.empty(); });
  return after_short_wait(
      state.request_failing,
      failing == state.places.end()
          ? "every request fails, because no audit device of spec.audit takes its entry"
          : "every request fails, because " + failing->name + " fails: " + failing->error,
      false);
}

}  // namespace

std::optional<Fault> find_fault(const ServingState& state) {
  for (const PlaceState& place : state.places) {
    auto fault = hang_of(place, state);
    if (!fault && place.is_data && !state.applies) {
      fault = after_short_wait(
          place.failing, "a write to " + place.name + " fails: " + place.error, false);
    }
    if (fault) {
      return fault;
    }
  }
  if (auto fault = audit_error(state)) {
    return fault;
  }
  if (state.answers && state.request_waiting >= kTimeToFailInDoubt) {
    return Fault{"a request that passes the audit devices does not return",
                 true,
                 !state.applies && state.request_waiting >= kTimeToKillInDoubt};
  }
  return std::nullopt;
}

std::string why_not_killed(const Succession& succession) {
  if (!succession.allowed) {
    return "spec.probes.hungLeader is Report";
  }
  if (succession.seal_fails) {
    return "the seal does not answer, so the server could not start again";
  }
  if (succession.since_kill && *succession.since_kill < kBetweenKills) {
    return "a leader was killed less than ten minutes ago";
  }
  if (succession.voters == 0) {
    return "it could not read which servers vote";
  }
  if (succession.voters < 3) {
    return "with fewer than three voters the others cannot elect a leader";
  }
  if (2 * succession.able <= succession.voters) {
    return "too few of the other voters pass the same checks, or answer on UDP port 8201";
  }
  return {};
}

}  // namespace baokeeper::pod
