#include "decide_requests.hpp"

#include "../upgrade/preflight.hpp"
#include "decide.hpp"
#include "decide_phases.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::upgrade {
namespace {

using api::WayBack;

// The longest that the schema takes; what comes by another way is kept by its digest.
constexpr std::size_t kLongestToken = 256;

bool is_target(const api::UpgradeStatus& upgrade, const Wish& wish) {
  return wish.version == upgrade.target_version && wish.image == upgrade.target_image;
}

bool is_start(const api::UpgradeStatus& upgrade, const Wish& wish) {
  return wish.version == upgrade.from_version && wish.image == upgrade.from_image;
}

/// The attempt's own pods go before its id does. Nothing: there are none.
std::optional<Step> clear_away(const Record& record, const Observation& seen) {
  return !seen.pulls.empty() ? std::optional(act(Act::DeletePullPods)) : cancel_snapshot(record);
}

Step retarget(const Record& record, const Observation& seen) {
  if (const auto first = clear_away(record, seen)) {
    return *first;
  }
  Step step;
  step.kind = Step::Kind::Retarget;
  step.message = fmt::format("spec asks for {} now.", seen.wish.version);
  return step;
}

/// A later version than `version` has led, or none has. Nothing: nobody can say yet.
std::optional<bool> later_has_led(const Record& record,
                                  const Observation& seen,
                                  std::string_view version) {
  const auto& upgrade = *record.upgrade;
  const auto leader = leader_of(seen);
  if (leader && is_newer(seen.servers.at(*leader).version, version)) {
    return true;
  }
  if (seen.versions_led) {
    return std::any_of(seen.versions_led->begin(), seen.versions_led->end(), [&](const auto& led) {
      return is_newer(led, version);
    });
  }
  if (leader && !seen.raft_withheld) {
    return std::nullopt;  // it can be asked
  }
  // Nobody can be asked: what was seen so far counts. Trying loses no data.
  // On the way back, the target no longer names the later version.
  return upgrade.way_back == WayBack::Closed &&
         (is_newer(upgrade.target_version, version) || !is_newer(version, upgrade.from_version) ||
          (record.release && is_newer(record.release->version, version)));
}

bool is_untouched(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  return record.release && record.release->version == upgrade.from_version &&
         record.release->image == upgrade.from_image && !release_that_overtook(record, seen);
}

Step release_or_idle(const Record& record) {
  return upgrade_has_lock(record) ? act(Act::ReleaseLock) : idle();
}

}  // namespace

std::optional<api::Release> release_that_overtook(const Record& record, const Observation& seen) {
  if (!record.release || record.upgrade->way_back != WayBack::Closed) {
    return std::nullopt;
  }
  for (const auto& [ordinal, server] : seen.servers) {
    const auto pod = seen.pods.find(ordinal);
    // A pod that goes back in place has the earlier image before its server ends.
    if (server.answered && is_newer(server.version, record.release->version) &&
        pod != seen.pods.end() && !may_stand_for(pod->second.image, record.release->image)) {
      return api::Release{server.version, pod->second.image, record.release->fast_raft_timings};
    }
  }
  // If no server of that version answers, only the tag of an image that has run names it.
  for (const auto& [ordinal, pod] : seen.pods) {
    const std::string tag(image_tag(pod.image));
    const auto server = seen.servers.find(ordinal);
    const bool answers = server != seen.servers.end() && server->second.answered;
    const bool has_run = pod.runs_spec_image || (!pod.running && pod.last_exit && !pod.lacks_image);
    if (!answers && has_run && is_newer(tag, record.release->version) &&
        !may_stand_for(pod.image, record.release->image)) {
      return api::Release{tag, pod.image, record.release->fast_raft_timings};
    }
  }
  return std::nullopt;
}

std::string pending_retry(const Record& record, const Observation& seen) {
  if (seen.wish.retry_token.empty()) {
    return {};
  }
  std::string token = bounded_name(seen.wish.retry_token, kLongestToken);
  return token == record.handled.retry ? std::string() : token;
}

Step decide_idle(const Record& record, const Observation& seen) {
  const bool ready = seen.initialized && seen.wish.rolling && record.release;
  const bool differs = ready && (record.release->version != seen.wish.version ||
                                 record.release->image != seen.wish.image);
  if (!differs) {
    if (upgrade_has_lock(record)) {
      return act(Act::ReleaseLock);
    }
    return pending_retry(record, seen).empty()
               ? idle()
               : note(Note::AcknowledgeRetry, -1, "There is no failed upgrade to try again.");
  }
  const bool refused = seen.blocker && seen.blocker->refused;
  if (seen.wish.paused || refused || seen.held_by_person || !seen.spec_problem.empty()) {
    return release_or_idle(record);
  }
  const auto claim = claim_of(record, seen);
  const auto decision = lock::acquire(record.lock, claim, seen.lock_holder, seen.now);
  if (decision.kind == lock::Decision::Kind::Held) {
    return wait("OperationLockBlocked", decision.held->message);
  }
  if (seen.blocker) {
    return upgrade_has_lock(record) ? act(Act::ReleaseLock)
                                    : wait(seen.blocker->reason, seen.blocker->message());
  }
  return act(Act::AcquireLock, claim.message);
}

std::optional<Step> decide_rehearsal_first(const Record& record, const Observation& seen) {
  if (!seen.wish.rehearsal_first || seen.wish.paused || !record.upgrade->step_down_pod.empty() ||
      !is_untouched(record, seen)) {
    return std::nullopt;
  }
  return clear_away(record, seen)
      .value_or(note(
          Note::Abandon,
          -1,
          fmt::format("The upgrade to {} begins anew after its rehearsal.", seen.wish.version)));
}

std::optional<Step> decide_overtaken(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  if ((!is_midway(record) && !is_revert(upgrade)) ||
      !later_has_led(record, seen, upgrade.target_version).value_or(false)) {
    return std::nullopt;
  }
  return fail(kRevertRefused,
              fmt::format("A server later than {} has led, so there is no way back. Set "
                          "spec.version to that server's version.",
                          upgrade.target_version));
}

std::optional<Step> decide_retarget(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  if (is_target(upgrade, seen.wish)) {
    return std::nullopt;
  }
  const bool untouched = is_untouched(record, seen);
  if (is_start(upgrade, seen.wish)) {
    if (untouched) {
      return clear_away(record, seen)
          .value_or(note(Note::Abandon, -1, "spec asks for what the servers run."));
    }
  } else if (untouched || !is_newer(upgrade.target_version, seen.wish.version)) {
    return retarget(record, seen);  // forward, or nothing to go back from
  }
  const auto led = later_has_led(record, seen, seen.wish.version);
  if (!led) {
    return wait("LeaderUnknown",
                "Whether there is a way back is not known: the leader did not list the versions "
                "that have led.");
  }
  if (!*led) {
    return retarget(record, seen);
  }
  return fail(kRevertRefused,
              fmt::format("There is no way back to {}, because a server of a later version has "
                          "led. Set spec.version to {}.",
                          seen.wish.version,
                          upgrade.target_version));
}

Step decide_failed(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  if (seen.wish.paused) {
    return wait("Paused", "spec.paused is set.");
  }
  if (upgrade_has_lock(record)) {
    return clean_up(record, seen);
  }
  const Step stay = wait(
      upgrade.failure->reason,
      api::retry_may_help(upgrade.failure->reason)
          ? "The upgrade stopped. To try again, set spec.upgrade.requests.retry to a new value."
          : "The upgrade stopped. To go on, set spec.version to another version.");
  if (!seen.spec_problem.empty()) {
    return stay;
  }
  // Another attempt is a new upgrade if no server was changed, and is refused as one would be.
  const auto goes_on =
      why_begin_again(upgrade.failure->reason, upgrade.checks, seen, seen, seen.wish.replicas);
  const bool asked_again =
      goes_on || !is_target(upgrade, seen.wish) || !pending_retry(record, seen).empty();
  if (asked_again && seen.blocker && seen.blocker->refused && is_untouched(record, seen)) {
    return clear_away(record, seen).value_or(note(Note::Abandon, -1, seen.blocker->message()));
  }
  if (const auto step = decide_retarget(record, seen)) {
    const bool said = step->kind == Step::Kind::Fail && upgrade.failure->reason == step->reason;
    return said ? stay : *step;
  }
  if (!pending_retry(record, seen).empty()) {
    return cancel_snapshot(record).value_or(note(Note::Retry, -1, "A retry was asked for."));
  }
  if (goes_on) {
    return note(Note::Retry, -1, *goes_on);
  }
  if (upgrade.failure->reason == kRevertRefused && !decide_overtaken(record, seen)) {
    return note(Note::Retry, -1, "spec asks for the target again.");
  }
  return stay;
}

}  // namespace baokeeper::operations::upgrade
