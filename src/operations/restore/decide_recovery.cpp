// After the Job: until every server is well and the operator can log in, or it is said what does
// not work.
#include "decide_parts.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::restore {
namespace {

/// `server` stays sealed. It is restarted only beside a leader and while no other one is away.
Step decide_sealed(const Observation& seen, const Server& server, bool restarts) {
  const bool others_are_there = std::all_of(seen.servers.begin(),
                                            seen.servers.end(),
                                            [](const Server& other) { return other.is_there(); });
  if (restarts && leaders(seen) == 1 && others_are_there && server.sealed_for >= kSealedPatience) {
    return restart(
        seen,
        server,
        {},
        fmt::format("{} stays sealed after the restore, so it is restarted.", server.name));
  }
  return report("VoterHealthUnavailable", fmt::format("{} is sealed.", server.name));
}

/// Only after the hold is over, because the workload pass promotes and lets servers join.
Step decide_membership(const Observation& seen) {
  for (const auto& server : seen.servers) {
    if (server.is_surplus) {
      continue;  // nobody promotes it, and it leaves only when the restore has ended
    }
    const servers::Peer* peer = servers::find_peer(seen.peers, server.name);
    if (peer == nullptr && !seen.peers.empty()) {
      return report("MembershipChanged",
                    fmt::format("{0} is not in Raft. If that lasts, delete PersistentVolumeClaim "
                                "data-{0} and the pod: the server joins the others again.",
                                server.name));
    }
    if (peer != nullptr && !peer->voter) {
      return report("VoterHealthUnavailable",
                    fmt::format("{0} does not vote, because the snapshot lists it as a non-voter. "
                                "The operator promotes it. If the cluster's condition Degraded "
                                "says that it may not, run: bao operator raft promote {0}",
                                server.name));
    }
  }
  return {};
}

}  // namespace

std::ptrdiff_t leaders(const Observation& seen) {
  return std::count_if(seen.servers.begin(), seen.servers.end(), [](const Server& server) {
    return server.serves() && server.active;
  });
}

Step restart(const Observation& seen,
             const Server& server,
             const servers::Outages& outages,
             std::string why) {
  constexpr std::chrono::seconds kTimeToAnswer{30};
  servers::ServerSet set{.name = server.name.substr(0, server.name.rfind('-'))};
  for (const Server& one : seen.servers) {
    const int ordinal = servers::ordinal_of(one.name, set.name).value_or(0);
    set.pods[ordinal] = one;
    set.servers[ordinal] = one;
  }
  servers::Quorum quorum = servers::quorum_of({&set}, seen.peers);
  quorum.wanted = static_cast<int>(seen.servers.size());
  if (seen.login == Login::Missing || (seen.peers.empty() && seen.login_failing >= kTimeToAnswer)) {
    assume_votes(quorum, {&set});
  }
  quorum.member(server.name).can_unseal = servers::known(!seen.seal_fails);
  servers::Verdict verdict = may(quorum, servers::Change::Restart, server.name, outages);
  if (!verdict.permit) {
    return report("WaitingForPod", fmt::format("{} is next. {}", server.name, verdict.message));
  }
  Step made = act(Act::RestartServer, Change::Report);
  made.reason = "Restarting";
  made.message = std::move(why);
  made.permit = std::move(verdict.permit);
  made.pod_uid = server.uid;
  return made;
}

Step report(Reason reason, std::string message) {
  Step made = change(Change::Report, std::move(reason), std::move(message));
  made.wait = true;
  return made;
}

Step report_silent(const Server& server) {
  return report(
      "WaitingForPod",
      server.lost_since
          ? fmt::format("{} does not answer, and neither does its node {}. Bring the "
                        "node back, or make sure that it is off and delete the Node.",
                        server.name,
                        server.node)
          : fmt::format(
                "{} {}.", server.name, server.is_lost() ? "waits for a node" : "does not answer"));
}

Step report_cannot_lead(const std::string& why) {
  return report(servers::kCannotLead, "The snapshot was sent. " + why);
}

Step decide_login(const api::Restore& restore, const Observation& seen) {
  switch (seen.login) {
    case Login::Works:
    case Login::Missing:
      return {};
    case Login::Unasked:
      return report("VoterHealthUnavailable",
                    "The operator cannot check its login: no server answers as the leader.");
    case Login::Refused:
      break;
  }
  if (restore.fresh()) {
    return report("OperatorAccessUnavailable",
                  fmt::format("The operator cannot log in, because the token in Secret {} was that "
                              "of the empty cluster. All tokens are those of the snapshot now: put "
                              "one of them there, such as the root token of the old cluster.",
                              api::root_token_name(api::restore_target(restore))));
  }
  const std::string site_mount = seen.cluster ? seen.cluster->site_mount : "";
  return report(
      "OperatorAccessUnavailable",
      fmt::format(
          "The operator cannot log in any more ({}), because roles, policies and tokens "
          "are those of the snapshot now. Its Jobs may not either. {}",
          seen.login_error,
          site_mount.empty()
              ? fmt::format("Run kubectl baokeeper create-login {} -n {} with an administrator's "
                            "token of the restored data in BAO_TOKEN.",
                            restore.cluster().name,
                            restore.cluster().namespace_)
              : fmt::format(
                    "To create mount {} again, put an administrator's token of the restored "
                    "data into a Secret, under the key token, and name it in "
                    "spec.standby.tokenSecretRef.",
                    site_mount)));
}

Step decide_servers(const Observation& seen, bool restarts) {
  if (seen.servers.empty()) {
    return report("WaitingForPod", "The servers' pods are not known yet.");
  }
  for (const auto& server : seen.servers) {
    if (!server.is_there()) {
      return report_silent(server);
    }
  }
  if (leaders(seen) == 0 && !seen.cannot_lead.empty()) {
    return report_cannot_lead(seen.cannot_lead);
  }
  if (leaders(seen) != 1) {
    return report(
        "VoterHealthUnavailable",
        leaders(seen) == 0 ? "No server leads yet." : "More than one server says that it leads.");
  }
  for (const auto& server : seen.servers) {
    if (server.sealed) {
      return decide_sealed(seen, server, restarts);
    }
    if (!server.following) {
      return report("VoterHealthUnavailable",
                    fmt::format("{} does not follow the leader yet.", server.name));
    }
  }
  return {};
}

Step decide_recovery(const api::Restore& restore, const Observation& seen) {
  if (restore.fresh()) {
    return decide_arrival(restore, seen);
  }
  if (holds(restore, seen)) {
    return act(Act::Unhold);  // what was sent is known: repairs may help again
  }
  if (!restore.replaces().empty()) {
    // Restart and login are the cluster's own next steps: workload/restore_from/.
    return restore.status.execution->result == api::ExecutionResult::Failed
               ? change(Change::Fail, "RestoreNotRestored", restore.status.message)
               : change(Change::Complete);
  }
  if (auto restarting = decide_new_keys(restore, seen)) {
    return *restarting;
  }
  // A leader has a majority behind it, and gives the data to a server whose node comes back.
  Observation present = seen;
  if (leaders(seen) == 1) {
    std::erase_if(present.servers, [](const Server& server) { return server.is_lost(); });
  }
  Step servers = decide_servers(present, true);
  if (servers.change == Change::None) {
    servers = decide_membership(present);
  }
  if (servers.change != Change::None) {
    return servers;
  }
  Step login = decide_login(restore, seen);
  if (login.change != Change::None && seen.login_failing < kLoginPatience) {
    return login;
  }
  if (restore.status.execution->result == api::ExecutionResult::Failed) {
    return change(Change::Fail, "RestoreNotRestored", restore.status.message);
  }
  return change(Change::Complete, login.reason, login.message);
}

}  // namespace baokeeper::operations::restore
