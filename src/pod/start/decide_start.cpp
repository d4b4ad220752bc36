#include "decide_start.hpp"

#include <algorithm>
#include <tuple>

namespace baokeeper::pod {
namespace {

using State = OtherVoter::State;

std::ptrdiff_t voters_in(const StartView& seen, State state) {
  return std::ranges::count(seen.voters, state, &OtherVoter::state);
}

std::ptrdiff_t majority_of_voters(const StartView& seen) {
  return (std::ssize(seen.voters) + 1) / 2 + 1;
}

/// This volume lacks entries that the standby has applied. That is normal for a minority, and one
/// of the others then has them and starts first.
StartVerdict decide_behind_standby(const StartView& seen) {
  const bool another_has_them = std::ranges::any_of(seen.voters, [&seen](const OtherVoter& voter) {
    return voter.end.index >= seen.standby_index;
  });
  if (another_has_them) {
    return seen.is_patient ? StartVerdict::Wait : StartVerdict::Start;
  }
  return voters_in(seen, State::Waits) + 1 >= majority_of_voters(seen)
             ? StartVerdict::StandbyMayBeAhead
             : StartVerdict::Wait;
}

}  // namespace

StartVerdict decide_start(const StartView& seen) {
  if (seen.has_leader) {
    return StartVerdict::Start;
  }
  // One that runs has made these checks, or has never stopped.
  const std::ptrdiff_t running = voters_in(seen, State::Runs);
  if (running == 0 && seen.awaits_standby) {
    return StartVerdict::Wait;
  }
  // A leader would send its log as soon as the standby is back, before anybody could compare them.
  if (running == 0 && seen.past == VolumePast::Restored && seen.is_standby_silent) {
    return StartVerdict::StandbyMayBeAhead;
  }
  if (running == 0 && seen.end.index < seen.standby_index) {
    return decide_behind_standby(seen);
  }
  if (seen.past == VolumePast::StoppedCleanly || !seen.is_patient) {
    return StartVerdict::Start;
  }
  if (running == 0 && voters_in(seen, State::Silent) > 0) {
    return StartVerdict::Wait;
  }
  const auto goes_first = [&seen](const OtherVoter& voter) {
    return voter.state == State::Waits &&
           std::tie(seen.end, voter.name) < std::tie(voter.end, seen.name);
  };
  return running + std::ranges::count_if(seen.voters, goes_first) < majority_of_voters(seen)
             ? StartVerdict::Start
             : StartVerdict::Wait;
}

}  // namespace baokeeper::pod
