// How status.standby changes. Pure.
#pragma once

#include "observation.hpp"

namespace baokeeper::operations::standby {

/// status.standby of `record`, which gets that of a primary where it has none.
api::StandbyStatus& standby_of(Record& record);

/// A new phase has a new nonce, so that no request of before counts in it.
void enter(api::StandbyStatus& status,
           api::StandbyPhase phase,
           std::string_view cluster_uid,
           WallTime now);

/// Brings what status says of the peer and the lag up to date, and forgets the last wait.
void note_observation(api::StandbyStatus& status, const Observation& seen);

Step go_on(Record next, Reason event = {}, std::string message = {});
Step wait(Record record, Reason reason, std::string message);
Step advance(Record record,
             api::StandbyPhase phase,
             const Observation& seen,
             std::string_view words);

}  // namespace baokeeper::operations::standby
