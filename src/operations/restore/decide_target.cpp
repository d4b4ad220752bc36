// The cluster that a restore with clusterTemplate makes for itself, up to the moment at which it is
// a cluster like any other that is restored into. It is reserved before it is made, known by the
// restore's UID on it, and from then on by its own UID: a cluster of somebody else is never taken
// for it, whichever comes first. Nothing is restored into one that has, or could have, data.
//
// The API requires spec.force here. The Job still sends the snapshot to the endpoint that checks
// the seal key: a new cluster without the right key is of no use, and this way the mistake does no
// harm. With the right key that endpoint answers 204, and the server has the old identity 5.6 s
// later (measured with OpenBao 2.6.2 and 2.7.2). The restore has worked when the cluster's identity
// has become the snapshot's. A login proves nothing, because nobody knows the logins in that data.
#include "decide_parts.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::restore {
namespace {

bool made_by(const api::Restore& restore, const std::optional<ClusterView>& cluster) {
  return cluster && !restore.uid.empty() && cluster->made_for == restore.uid;
}

Step name_taken(const api::Restore& restore) {
  return change(Change::Fail,
                "TargetNameTaken",
                fmt::format("Cluster {} exists already, and this restore did not create it, so it "
                            "was not touched. Create the restore again with a free name in "
                            "spec.cluster.",
                            restore.cluster().name));
}

Step decide_reservation(const api::Restore& restore, const Observation& seen) {
  if (seen.cluster) {
    return name_taken(restore);
  }
  for (const auto& problem : {seen.secret, seen.in_the_way}) {
    if (problem) {
      return refuse(*problem);
    }
  }
  return decide_own_policy(restore, seen).value_or(change(Change::Reserve));
}

Step decide_creation(const api::Restore& restore, const Observation& seen) {
  if (!seen.cluster) {
    if (auto proving = decide_proof(restore, seen)) {
      return *proving;
    }
    return decide_canary(restore, seen).value_or(act(Act::CreateTarget, Change::NoteTarget));
  }
  return made_by(restore, seen.cluster) ? change(Change::NoteTarget) : name_taken(restore);
}

/// Its one server, once that leads.
const Server* leader_of(const Observation& seen) {
  const bool leads = seen.servers.size() == 1 && seen.servers.front().serves() &&
                     seen.servers.front().active && !seen.servers.front().cluster_id.empty();
  return leads ? &seen.servers.front() : nullptr;
}

Step not_ready(const api::Restore& restore, const Observation& seen) {
  const auto& trouble = seen.cluster->trouble;
  const std::string why = trouble.empty() ? "" : " Its own condition says: " + as_sentence(trouble);
  const WallTime end = restore.status.target->reserved_at + kTargetPatience;
  if (seen.now >= end) {
    return change(
        Change::Fail,
        "TargetNotReady",
        fmt::format("The new cluster did not start within {} minutes.{} Nothing was sent to it.",
                    kTargetPatience.count(),
                    why));
  }
  Step waiting = wait("TargetStarting", "The new cluster starts." + why);
  waiting.until = end;
  return waiting;
}

Step decide_bootstrap(const api::Restore& restore, const Observation& seen) {
  const auto* server = leader_of(seen);
  if (!seen.cluster->initialized || server == nullptr || !seen.claim || seen.claim->deleting) {
    return not_ready(restore, seen);
  }
  const auto source = restore.source();
  // A copy for secrets runs the live cluster's version, and the Job refuses a newer snapshot.
  if (!seen.reader.wanted && api::plain_version(server->version) != source.expected_version) {
    return change(Change::Fail,
                  "TargetVersionMismatch",
                  fmt::format("The image of the new cluster has version {}, and the snapshot is of "
                              "{}. Nothing was sent to it. Create the restore again with an image "
                              "of {} in spec.clusterTemplate.",
                              server->version,
                              source.expected_version,
                              source.expected_version));
  }
  if (server->cluster_id == source.expected_cluster_id) {
    return change(Change::Fail,
                  "TargetNotFresh",
                  fmt::format("The new cluster did not start empty: it has the data of cluster {}, "
                              "which the snapshot was taken from. Nothing was sent to it. Create "
                              "the restore again with another name in spec.cluster.",
                              server->cluster_id));
  }
  return decide_isolation(restore, seen).value_or(change(Change::NoteBootstrap));
}

Step target_gone() {
  return change(Change::Fail,
                "ClusterGone",
                "The new cluster was deleted before the snapshot was restored into it.");
}

bool took_the_snapshot(const api::Restore& restore, const Server& server) {
  const auto& claim = restore.status.submission_claim;
  return claim && !server.uid.empty() && server.uid == claim->target_pod_uid;
}

/// OpenBao seals itself whenever it cannot set up the restored data, as when an audit file does
/// not open at the first try, and never unseals again. So the key is blamed only after a restart.
Step decide_sealed(const api::Restore& restore, const Observation& seen) {
  const Server& server = seen.servers.front();
  const bool is_first = took_the_snapshot(restore, server);
  if (server.sealed_for < (is_first ? kSealedPatience : kSealedForGood)) {
    return report("VoterHealthUnavailable", fmt::format("{} is sealed.", server.name));
  }
  return is_first ? restart(seen,
                            server,
                            {servers::Ground::TooFewServers},
                            fmt::format("{} stays sealed after the restore, so it is restarted.",
                                        server.name))
                  : target_of_another_seal(restore, true);
}

/// The server, as long as it is not what was restored. Nothing: it is.
Step decide_restored_server(const api::Restore& restore, const Observation& seen) {
  if (seen.servers.size() != 1) {
    return report("WaitingForPod", "The server's pod is not known yet.");
  }
  const auto& server = seen.servers.front();
  if (!server.running || server.deleting || !server.answered) {
    return report_silent(server);
  }
  if (server.sealed) {
    return decide_sealed(restore, seen);
  }
  if (const auto why = servers::why_it_cannot_lead(server, server);
      !server.setup_error.empty() && !why.empty()) {
    return report(servers::kCannotLead, why);
  }
  if (!server.active) {
    return report("VoterHealthUnavailable", fmt::format("{} does not lead yet.", server.name));
  }
  const auto source = restore.source();
  if (seen.reader.wanted) {
    return server.cluster_id != restore.status.target->bootstrap_cluster_id
               ? Step{}
               : report("VoterHealthUnavailable",
                        fmt::format("{} does not serve the restored data yet.", server.name));
  }
  if (server.cluster_id != source.expected_cluster_id ||
      api::plain_version(server.version) != source.expected_version) {
    return report("VoterHealthUnavailable",
                  fmt::format("{} does not serve the restored data yet: it says cluster {} and "
                              "version {} instead of {} and {}.",
                              server.name,
                              server.cluster_id,
                              server.version,
                              source.expected_cluster_id,
                              source.expected_version));
  }
  return {};
}

}  // namespace

Step target_of_another_seal(const api::Restore& restore, bool took_it) {
  const auto target = api::restore_target(restore);
  const bool has_secret = api::has_static_seal(target);
  const std::string place =
      has_secret ? "Secret " + api::unseal_key_name(target) : "spec.clusterTemplate.unseal";
  return change(Change::Fail,
                took_it ? Reason("TargetSealed") : Reason("SealMismatch"),
                fmt::format("The new cluster {}, because {} does not have the seal key of the "
                            "snapshot. Delete this restore and "
                            "the new cluster, put that key {}, and create the restore again.",
                            took_it ? "took the snapshot and stays sealed" : "refused the snapshot",
                            place,
                            has_secret ? "into the Secret" : "there"));
}

std::optional<Step> decide_target(const api::Restore& restore, const Observation& seen) {
  const auto& target = restore.status.target;
  if (!target) {
    return decide_reservation(restore, seen);
  }
  if (target->uid.empty()) {
    return decide_creation(restore, seen);
  }
  if (!seen.cluster || seen.cluster->uid != target->uid || seen.cluster->deleting) {
    return target_gone();
  }
  if (target->bootstrap_cluster_id.empty()) {
    return decide_bootstrap(restore, seen);
  }
  return std::nullopt;
}

Step decide_arrival(const api::Restore& restore, const Observation& seen) {
  if (holds(restore, seen)) {
    return act(Act::Unhold);
  }
  const auto& execution = *restore.status.execution;
  if (execution.result == api::ExecutionResult::Failed) {
    return change(Change::Fail, "RestoreNotRestored", restore.status.message);
  }
  Step server = decide_restored_server(restore, seen);
  const WallTime end = execution.terminal_observed_at.value_or(seen.now) + kArrivalPatience;
  if (server.change == Change::Report && seen.now >= end) {
    return change(Change::Fail,
                  "TargetNotServing",
                  fmt::format("The new cluster took the snapshot and did not serve it within {} "
                              "minutes: {}",
                              kArrivalPatience.count(),
                              server.message));
  }
  if (server.change != Change::None) {
    return server;
  }
  // The server that the snapshot was sent to may go on with the keys that the empty cluster had for
  // the traffic between servers: OpenBao takes those of the snapshot only where their term is
  // another one, and two clusters in their first day have the same. A server that joins gets the
  // snapshot's, and the two refuse each other ("tls: unrecognized name") for up to a day. A restart
  // reads them.
  if (!restore.disposable() && took_the_snapshot(restore, seen.servers.front())) {
    return restart(seen,
                   seen.servers.front(),
                   {servers::Ground::TooFewServers},
                   fmt::format("{} serves the restored data, and is restarted once, so that other "
                               "servers can join it.",
                               seen.servers.front().name));
  }
  // Nobody will ask a Disposable cluster for anything.
  Step login = restore.disposable() ? Step{} : decide_login(restore, seen);
  if (login.change != Change::None && seen.login_failing < kNewLoginPatience) {
    return login;
  }
  return change(Change::Complete, login.reason, login.message);
}

}  // namespace baokeeper::operations::restore
