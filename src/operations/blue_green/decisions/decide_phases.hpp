// The decision of each phase, and what they share. Pure. REQUIRES of every function here:
// record.blue_green is set and active.
#pragma once

#include "../../record.hpp"
#include "../mesh.hpp"
#include "../observation.hpp"
#include "../phases.hpp"
#include "../step.hpp"

#include "baokeeper/base/reason.hpp"

namespace baokeeper::operations::blue_green {

/// Services must have shown the move this long ago before the servers that they left go.
inline constexpr std::chrono::seconds kDrain{5};
/// What the joins of servers that join by themselves may take before a Job is sent for them.
inline constexpr std::chrono::seconds kJoinsByItself{20};

Step decide_preflight(const Record& record, const Observation& seen);
Step decide_snapshot(const Record& record, const Observation& seen);
Step decide_deploying(const Record& record, const Observation& seen);
Step decide_joining(const Record& record, const Observation& seen);
Step decide_syncing(const Record& record, const Observation& seen);
/// Some failures of the setup show only when Blue hands over. Its leader then leads again, and the
/// upgrade is rolled back at once: each further hand-over would cost ten seconds without a leader.
std::optional<Step> decide_green_cannot_lead(const Record& record, const Observation& seen);
Step decide_promoting(const Record& record, const Observation& seen);
Step decide_demoting(const Record& record, const Observation& seen);
Step decide_cleanup(const Record& record, const Observation& seen);
Step decide_rolling_back(const Record& record, const Observation& seen);
Step decide_rollback_cleanup(const Record& record, const Observation& seen);

/// A commit to measure a server of either colour with. Nothing: none is needed, or nobody leads.
std::optional<Step> missing_commit(const Mesh& mesh);

/// The wait for a person to promote.
Step awaiting_promotion(const api::BlueGreenStatus& status);

/// The hook of this attempt. Nothing: there is none, or it succeeded.
std::optional<Step> decide_hook(const Record& record, const Observation& seen);
/// True when nothing is left to do about the hook.
bool hook_passed(const api::BlueGreenStatus& status, const Wish& wish);

/// The executor Job that is under way. REQUIRES: status.job
Step decide_job(const Record& record, const Observation& seen);
/// Begins an attempt at the Job of this phase, or says why not yet; unwinds after too many.
Step begin_job(const Record& record, const Observation& seen);
/// What must be so right before the Job of this phase acts. Nothing: it is.
std::optional<Trouble> job_trouble(const Record& record, const Observation& seen);
/// What the Job of this phase is for is so, in the leader's own configuration.
bool is_job_done(const api::BlueGreenStatus& status, const Observation& seen);

/// This cannot go on: takes the upgrade back as far as it can be, or stops and asks a person.
Step unwind(const Record& record, const Observation& seen, Reason reason, std::string message);
/// The same because a person wants it, which also ends the wait for a single server.
Step cancel(const Record& record, const Observation& seen, Reason reason, std::string message);
/// The same where spec.upgrade.blueGreen.autoRollback may say that a person decides. `allowed`: it
/// does not.
Step unwind_if(bool allowed,
               const Record& record,
               const Observation& seen,
               Reason reason,
               std::string message);
/// True while Green never voted, as far as is known: taking it away changes nothing for Blue.
bool is_early(const api::BlueGreenStatus& status, const Observation& seen);

/// Ends the attempt where a Green server was removed from Raft, as autopilot does after some
/// minutes without its node.
std::optional<Step> decide_dropped_green(const Record& record, const Observation& seen);

}  // namespace baokeeper::operations::blue_green
