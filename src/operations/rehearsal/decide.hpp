// The next step of a rehearsal. Pure.
//
// A rehearsal that cannot go on, for an edit, a pause or another operation, is withdrawn and begins
// anew later: its copy holds all secrets, and its result would be about data of the past. Whatever
// it has made is deleted whenever status does not show it at work, so a lost status leaves nothing.
#pragma once

#include "observation.hpp"

namespace baokeeper::operations::rehearsal {

BOOST_DEFINE_ENUM_CLASS(Act,
                        None,
                        Clear,  // deletes all that a rehearsal makes
                        CreatePolicy,
                        CreateCanary,
                        CreateCopy,
                        CreateExaminer,
                        RestartCopy,
                        UpgradeCopy)

using Status = std::optional<api::RehearsalStatus>;

struct Step {
  Status next;  // status.rehearsal after this step
  Act act = Act::None;
  std::string withdrawn{};  // why the rehearsal that was under way is given up
};

Step decide(const Status& status, const Observation& seen);

/// Whether the servers have to be asked for `refusal` and `has_leader`.
bool needs_checks(const Status& status, const Observation& seen);
/// Whether the API server has to be asked for other NetworkPolicies.
bool needs_isolation_proof(const Status& status, const Observation& seen);

/// The step of a rehearsal that is under way and still wanted.
Step decide_running(api::RehearsalStatus status, const Observation& seen);
api::RehearsalStatus failed_with(api::RehearsalStatus status, Problem problem, WallTime now);

/// What the examiner's last report means. REQUIRES: its failure is empty.
api::RehearsalStatus concluded(api::RehearsalStatus status,
                               const job::RehearsalReport& report,
                               WallTime now);

}  // namespace baokeeper::operations::rehearsal
