// The last line of a status page: what the person who reads it should do now.
#include "cluster_status.hpp"
#include "output/text.hpp"
#include "view.hpp"

#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/manual.hpp"

#include <fmt/format.h>

namespace baokeeper::plugin {
namespace {

/// Of the conditions, the one whose message says what to do about a cluster that does not serve.
const Warning* gravest(const View& view) {
  for (const auto& warning : view.warnings) {
    if (warning.type == "Degraded" || warning.type == "Stalled" ||
        warning.type == "OpenBaoSealed" || warning.type == "TLSReady") {
      return &warning;
    }
  }
  return nullptr;
}

std::string about_backups(const Object& cluster, const View& view, const std::string& flags) {
  const api::BackupStatus backup = read_status(cluster).backup;
  if (backup.last_failure && coming_backup_retry(cluster, *backup.last_failure)) {
    return "wait for the next try of the backup. To have one now: " +
           command_for("backup", view.name, flags) + " --wait";
  }
  if (backup.consecutive_failures > 0) {
    return "put right why the last backup failed, then: " +
           command_for("backup", view.name, flags) + " --wait";
  }
  if (backup.blocked) {
    return "a backup is due and cannot begin; the line \"backup\" says why.";
  }
  if (const auto kit = condition_of(cluster, api::condition::kRecoveryKitReady);
      kit.status == api::ConditionStatus::False) {
    return kit.reason == "RecoveryKitMissing" || kit.reason == "RecoveryKitOutdated"
               ? "take a recovery kit, and keep it outside Kubernetes: " +
                     command_for("recovery-kit", view.name, flags)
               : "do what RecoveryKitReady says above.";
  }
  if (!at(cluster, schema::kOpenBaoCluster.spec.backup).is_object() && !holds(cluster, "Standby") &&
      text_at(cluster, schema::kOpenBaoCluster.spec.profile) == "Hardened") {
    return "set spec.backup: nothing brings the data back when the volumes are lost. " +
           manual_page("docs/operations/backup.md") + " has an example.";
  }
  return {};
}

}  // namespace

std::string next_step(const Object& cluster, const View& view, const std::string& flags) {
  switch (view.state) {
    case State::Deleting:
      return "nothing to do: the cluster is being deleted. " +
             condition_of(cluster, "Available").message;
    case State::Paused:
      return (view.operations.empty() ? "when you are done with your own work: "
                                      : "when you are done with your own work, and want all that "
                                        "waits above to begin: ") +
             command_for("resume", view.name, flags);
    case State::Unknown:
      return "the operator has not looked at this cluster yet. If that lasts for a minute, its "
             "watchNamespaces or watchSelector may leave the cluster out. Whoever may read its "
             "Deployment can tell: kubectl baokeeper doctor" +
             flags;
    default:
      break;
  }
  if (const std::string command = open_move(cluster); !command.empty()) {
    return "the move goes on only while its command runs, and the old servers may be sealed or "
           "stopped. If it no longer runs, run it again: " +
           command;
  }
  if (!view.operations.empty() && view.operations.front().stopped) {
    const Operation& first = view.operations.front();
    const auto problem = text_at(cluster, schema::kOpenBaoCluster.status.workload.lastError.reason);
    return (first.can_wait || stop_to_blame(view) == nullptr) && !problem.empty()
               ? "first do what " + harmless(problem) + " says above.\nlater, " + first.next
               : first.next;
  }
  const Reason degraded = condition_of(cluster, "Degraded").reason;
  // Before the quorum: to bring servers back, or to recover, would make a second site lead.
  const auto role = read_status(cluster).standby;
  if (role && role->has_diverged()) {
    return fmt::format(
        "decide which site's writes to keep, because the operator does not choose. To give up "
        "those here, while the other site leads: {}\nTo keep them, this site has to lead, and the "
        "other has to rejoin: {}",
        command_for("rejoin", view.name, flags),
        manual_page("docs/operations/standby.md"));
  }
  if (degraded == "QuorumLost" || degraded == "PrimaryUnreachable") {
    const auto parsed = api::parse_cluster(cluster);
    if (parsed && api::awaits_peer(*parsed)) {
      return "check spec.standby.peer, its CA and the network between the sites. The servers join "
             "as soon as the primary answers: " +
             manual_page("docs/operations/standby.md");
    }
    return "bring the missing servers back if you can. " +
           (parsed ? api::standby_advice(*parsed) : "") +
           "Only if they are gone for good: " + command_for("recover", view.name, flags);
  }
  if (degraded == "OtherDataInStore" || degraded == "BackupStoreShared") {
    return "decide which data is meant, with one of the commands above. To see what the store "
           "has: " +
           command_for("backups", view.name, flags);
  }
  if (degraded == "Revoking") {
    return "wait until the operator has revoked the tokens. They work until then.";
  }
  if (degraded == "NodeNotResponding") {
    return "bring back the node that is named above, or go on without it: " +
           manual_page("docs/runbooks/node-gone.md");
  }
  if (const auto* warning = gravest(view)) {
    return "put right what " + warning->type +
           " names above; the operator then goes on by itself. More about it: " +
           command_for("doctor", view.name, flags);
  }
  const bool restarts = holds(cluster, "Restarting") && view.replicas < 3;
  if (view.state == State::Down && restarts) {
    return "nothing to do for now: with fewer than three servers, nobody is served while one "
           "restarts. If it lasts: kubectl describe pod NAME" +
           flags;
  }
  const bool is_idle = view.operations.empty() && !holds(cluster, "Reconciling");
  if (view.state == State::Down || (view.state == State::Busy && is_idle)) {
    return "look at the servers that are not ready: kubectl describe pod NAME" + flags;
  }
  if (!view.operations.empty() && view.operations.front().kind == "change" &&
      !view.operations.front().is_progress) {
    return "if this lasts, the operator does not run, and what is shown here is old: " +
           command_for("doctor", view.name, flags);
  }
  const Reason inside =
      holds(cluster, "Warnings") ? condition_of(cluster, "Warnings").reason : Reason();
  if (inside == "LeasesGrowing" || inside == "TooManyLeases") {
    return "stop what creates the leases, before the leader runs out of memory: " +
           command_for("leases", view.name, flags);
  }
  if (!view.operations.empty() || view.state != State::Ready) {
    return "nothing to do: it goes on by itself. To wait for the end: " +
           command_for("status", view.name, flags) + " --wait";
  }
  if (!inside.empty() && inside != "SpaceReclaimable") {
    return "do what the warning " + std::string(inside) + " says above.";
  }
  auto backups = about_backups(cluster, view, flags);
  for (const auto& warning : view.warnings) {
    if (backups.empty() && warning.of_manifest) {  // an application may be locked out
      return warning.reason == "Revoking" ? "wait until the operator has revoked the tokens of " +
                                                warning.type + ". They work until then."
                                          : "put right what " + warning.type + " says above.";
    }
  }
  if (backups.empty() && !view.warnings.empty() && view.warnings.front().reason != "NotRevocable") {
    return "nothing is urgent. In time, do what " + view.warnings.front().type + " says above.";
  }
  return backups.empty() ? "nothing to do." : backups;
}

}  // namespace baokeeper::plugin
