// The parts of decide(), by the stage that a restore is in. Pure.
#pragma once

#include "decide.hpp"

#include "baokeeper/base/reason.hpp"

namespace baokeeper::operations::restore {

Step wait(Reason reason = {}, std::string message = {});
Step act(Act what, Change change = Change::None);
Step change(Change what, Reason reason = {}, std::string message = {});

/// Nobody knows what became of the data: `why`, and that a person decides.
Step doubt(const std::string& why);
/// It ended, and the servers have got nothing: `why`, and that the data is as it was.
Step nothing_sent(Reason reason, const std::string& why);
/// Words of a Job, which begin small, as a sentence of their own.
std::string as_told(std::string_view words);

/// With clusterTemplate, before the Job: the new cluster is made, and awaited. Nothing: it is
/// there.
std::optional<Step> decide_target(const api::Restore& restore, const Observation& seen);
/// Before a Disposable cluster is reserved: would its own NetworkPolicy isolate it? Nothing: yes.
std::optional<Step> decide_own_policy(const api::Restore& restore, const Observation& seen);
/// Before it is made: until its canary runs. Nothing: it does, or none is needed.
std::optional<Step> decide_canary(const api::Restore& restore, const Observation& seen);
/// Once it is up: has it shown that it is isolated? Nothing: yes, or it need not.
std::optional<Step> decide_isolation(const api::Restore& restore, const Observation& seen);
/// It fails: `why`, and which fields let it go on.
Step not_isolated(const api::Restore& restore, Reason reason, const std::string& why);
/// Until it is proven that a copy which is kept would be isolated. Nothing: it is, or need not be.
std::optional<Step> decide_proof(const api::Restore& restore, const Observation& seen);
/// Until a cluster that exists is marked and isolated as the restore asks. Nothing: it is.
std::optional<Step> decide_marks(const api::Restore& restore, const Observation& seen);
/// Whether it has marked a cluster that has kept its own data.
bool marked_in_vain(const api::Restore& restore, const Observation& seen);
/// Whether a cluster that is marked as a copy gets data of its own, which ends its isolation.
bool brings_own_data_back(const api::Restore& restore, const Observation& seen);
/// What the end of a restore changes of the marks, now that it is known which data the cluster has.
std::optional<Act> decide_final_marks(const api::Restore& restore, const Observation& seen);
/// The new cluster's seal is not that of the snapshot: it refused it, or took it and stays sealed.
Step target_of_another_seal(const api::Restore& restore, bool took_it);
/// With clusterTemplate, after the Job: until the new cluster serves what was restored.
Step decide_arrival(const api::Restore& restore, const Observation& seen);
/// Until nothing of a Disposable cluster is left; it has been let go. Nothing: none is owed.
std::optional<Step> decide_cleanup(const api::Restore& restore, const Observation& seen);

/// With spec.secretsFor: what becomes of the step that any other Disposable restore would take.
Step decide_with_reader(const api::Restore& restore, const Observation& seen, Step usual);

/// It came back without its status.
Step decide_return(const api::Restore& restore, const Observation& seen);
/// Whether the cluster is the Disposable one that it made before it lost its status.
bool left_its_copy(const api::Restore& restore, const Observation& seen);
/// Its name and key were restored into this cluster before. Nothing: no, or a person confirmed.
std::optional<Step> decide_repetition(const api::Restore& restore, const Observation& seen);

/// Before anything was done: may it begin at all?
Step decide_checks(const api::Restore& restore, const Observation& seen);
/// Prepared, Committed or Created: up to the end of the Job.
Step decide_execution(const api::Restore& restore, const Observation& seen);
/// The Job's pod was taken away before it claimed, and there is time for another Job.
bool begins_again(const api::Restore& restore, const Observation& seen);
/// What the Job did is known: until the servers are well.
Step decide_recovery(const api::Restore& restore, const Observation& seen);
/// What the Job did is not known.
Step decide_doubt(const api::Restore& restore, const Observation& seen);
/// Nothing more is to be done but to let go.
Step decide_release(const api::Restore& restore, const Observation& seen);
/// Somebody deleted it.
Step decide_deletion(const api::Restore& restore, const Observation& seen);

/// What the operator's login to the restored data is like: an empty step when it is well.
Step decide_login(const api::Restore& restore, const Observation& seen);
/// What is only waited for, and told once it lasts.
Step report(Reason reason, std::string message);
/// The pod of a Job that was made at `since` does not start, and that is borne until `end`.
Step report_stuck(
    Reason reason, const std::string& why, WallTime since, WallTime end, WallTime now);
/// The restored data is there, and a server's setup fails on it. `why`: servers/judge.hpp.
Step report_cannot_lead(const std::string& why);
Step refuse(const api::FieldProblem& problem);
/// Its pod is deleted, and the StatefulSet makes another one; or what the gate waits for.
Step restart(const Observation& seen,
             const Server& server,
             const servers::Outages& outages,
             std::string why);
/// Servers that serve and say that they lead.
std::ptrdiff_t leaders(const Observation& seen);
/// The servers have got the data of another cluster: until all are restarted together. Nothing:
/// they need not, or they were.
std::optional<Step> decide_new_keys(const api::Restore& restore, const Observation& seen);

/// The first server that is not as it must be: `reason` and `message`; an empty step when all are
/// well. `restarts`: one that stays sealed is restarted.
Step decide_servers(const Observation& seen, bool restarts);

/// Waits for a server that does not answer, and names its node if that is why.
Step report_silent(const Server& server);

}  // namespace baokeeper::operations::restore
