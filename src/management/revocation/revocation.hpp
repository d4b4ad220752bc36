// The revocations of one cluster, for accesses and configurations alike. A duty is stored in
// OpenBao before the change that causes it, and deleted once it is carried out. So it outlives the
// operator, status and the object, and a restore brings it back together with the tokens. Passes
// store and judge duties; a controller of its own carries them out. Reactor thread only.
#pragma once

#include "../pass.hpp"

namespace baokeeper::management {

// duties.cpp
/// Reads the stored duties once a minute, and judges those that are new. It stops the pass as long
/// as it has never read them, because any object may have one.
async::Task<void> load_duties(Pass& pass);

/// Stores the duty, awaits `change`, and keeps the duty if the role has lost anything. Where the
/// duty cannot be stored, nothing is changed. Without a duty it only awaits `change`.
Effect with_duty(Pass& pass, std::optional<Duty> duty, Effect change);
/// For a change that somebody else has made.
Effect take_on(Pass& pass, Duty duty);
/// Deletes it, or keeps it as the note about what cannot be revoked. Its object is compared again.
Effect end_duty(Pass& pass, std::string id, std::shared_ptr<OpenDuty> open);
/// Its object says why, and it is tried again later.
void postpone_duty(Pass& pass, OpenDuty& open, const Outcome& why);

/// Whether one is judged, and waits for the tokens in Secrets to be replaced.
bool awaits_replacements(const OpenDuty& open);
/// Lets those begin.
void release_duties(Pass& pass, const OpenDuties& duties);

/// Adds what status says of these duties. A failure weighs most, then a revocation that runs.
Outcome with_duties(Outcome outcome, const std::vector<const OpenDuty*>& duties);
/// For the cluster's status: the duties that no object shows, because theirs is gone.
std::optional<api::Problem> problem_of_ownerless(const RevocationMemory& memory,
                                                 const Declarations& declared,
                                                 const ClusterKey& cluster);
/// Those that are not carried out, and whose tokens still have a right.
std::size_t count_pending(const RevocationMemory& memory);

// scan.cpp
/// Empty where it has ended. `id`: the accessor of a token, or the ID of a lease.
Answer look_up_issued(Pass& pass, std::string root, std::string id, bool is_token = true);
/// Goes on for a few seconds. True when it has come to its end, or to its failure.
async::Task<bool> advance_scan(Pass& pass, Scan& scan);
/// Takes up the stored progress of a scan, if there is any. It then serves only its own duties.
Effect resume_scan(Pass& pass, Scan& scan);
Effect forget_progress(Pass& pass, const Scan& scan);

// revoke.cpp
/// Does what is due for a few seconds, and requeues for the rest.
async::Task<void> carry_out_duties(Pass& pass);

}  // namespace baokeeper::management
