// Checks on the cluster as it runs.
#include "preflight_checks.hpp"

#include "baokeeper/base/sentences.hpp"
#include "baokeeper/servers/quorum.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::operations::upgrade {
namespace {

using enum api::CheckVerdict;

/// A server that cannot get its image is the first to have another one, but only in its place.
std::string_view other_registry(bool rolling) {
  return rolling ? " Set spec.version back, and spec.image to a registry that has it."
                 : " With strategy RollingUpdate, set spec.version back and spec.image to a "
                   "registry that has it.";
}

Finding refused(const Trouble& trouble) { return {Refused, trouble.message}; }

Finding unread(const Checked& seen, std::string_view what) {
  const bool cannot = seen.login && !seen.login->ok;
  return {Unknown,
          fmt::format("{} could not be read{}",
                      what,
                      cannot ? fmt::format(": the operator cannot log in: {}.", seen.login->error)
                             : std::string("."))};
}

}  // namespace

Finding check_pods_ready(const Checked& seen) {
  if (!seen.stateful_set) {
    return {Refused, "The StatefulSet is not there."};
  }
  const int replicas = seen.replicas;
  if (seen.stateful_set->replicas != replicas || static_cast<int>(seen.pods.size()) != replicas) {
    return {Refused,
            fmt::format("The number of servers is changing: {} are wanted, the StatefulSet has {} "
                        "and {} pods.",
                        replicas,
                        seen.stateful_set->replicas,
                        seen.pods.size())};
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    if (!pod.ready || pod.deleting) {
      return {Refused,
              fmt::format("{} is not Ready{}{}",
                          seen.pod_name(ordinal),
                          words_of(pod),
                          pod.lacks_image ? other_registry(seen.rolling) : "")};
    }
  }
  return {};
}

Finding check_servers_healthy(const Checked& seen) {
  for (const auto& [ordinal, pod] : seen.pods) {
    if (seen.seal_failure && !servers::may_restart(*seen.seal_failure, seen, pod)) {
      return {Refused, std::string(servers::kWaitsForSeal)};
    }
  }
  for (int ordinal = 0; ordinal < seen.replicas; ++ordinal) {
    const auto found = seen.servers.find(ordinal);
    if (found == seen.servers.end() || !found->second.answered) {
      return {Unknown, fmt::format("{} does not answer.", seen.pod_name(ordinal))};
    }
    if (!found->second.initialized || found->second.sealed) {
      return {Refused,
              fmt::format("{} is {}.",
                          seen.pod_name(ordinal),
                          found->second.initialized ? "sealed" : "not initialized")};
    }
  }
  return {};
}

Finding check_one_leader(const Checked& seen) {
  if (!leader_of(seen)) {
    return refused(leader_trouble(seen));
  }
  return seen.raft ? Finding{} : unread(seen, "The leader's Raft configuration");
}

Finding check_servers_vote(const Checked& seen) {
  if (!seen.raft) {
    return unread(seen, "The leader's Raft configuration");
  }
  std::set<std::string> missing;
  for (int ordinal = 0; ordinal < seen.replicas; ++ordinal) {
    missing.insert(seen.pod_name(ordinal));
  }
  for (const auto& peer : seen.raft->peers) {
    if (peer.voter && missing.erase(peer.name) == 0) {
      return {Refused,
              fmt::format("The Raft configuration has a voter {} that is no server of this "
                          "cluster; remove it first.",
                          peer.name)};
    }
  }
  if (!missing.empty()) {
    return {Refused, fmt::format("{} is not a voter.", *missing.begin())};
  }
  if (seen.raft_withheld) {
    return {Passed,
            "OpenBao does not let the operator read who votes; every server counts as a voter."};
  }
  return {};
}

Finding check_servers_follow(const Checked& seen) {
  for (int ordinal = 0; ordinal < seen.replicas; ++ordinal) {
    if (lacks_commit(seen, ordinal)) {
      return {Unknown,
              fmt::format(
                  "The operator could not see whether {} follows the leader: no commit was made.",
                  seen.pod_name(ordinal))};
    }
    if (const auto trouble = not_back(seen, ordinal)) {
      return refused(*trouble);
    }
  }
  return {};
}

Finding check_quorum(const Checked& seen) {
  const int replicas = seen.replicas;
  if (replicas <= 1) {
    return {};
  }
  if (replicas == 2 && seen.rolling && !seen.midway) {
    return {
        Refused,
        "With two servers the cluster loses its quorum at each restart. Set spec.replicas to 3."};
  }
  servers::Quorum quorum = servers::quorum_of({&seen}, seen.raft);
  if (!seen.raft) {
    assume_votes(quorum, {&seen});
  }
  for (int ordinal = 0; ordinal < replicas; ++ordinal) {
    servers::RaftMember& member = quorum.member(seen.pod_name(ordinal));
    member.stays = !not_up(seen, ordinal);
    member.caught_up = servers::Known::Yes;  // another check measures that
  }
  if (has_quorum(quorum)) {
    return {};
  }
  return {Refused, "Too few servers are up to hold the quorum."};
}

Finding check_autopilot(const Checked& seen) {
  if (seen.raft_withheld) {
    return {Passed, "OpenBao does not let the operator ask autopilot."};
  }
  if (!seen.autopilot) {
    return unread(seen, "Autopilot's state");
  }
  if (!seen.autopilot->healthy) {
    return {Refused, "Autopilot calls the cluster unhealthy."};
  }
  if (seen.replicas >= 3 && seen.autopilot->failure_tolerance < 1) {
    return {Refused, "Autopilot says that no server may fail."};
  }
  return {};
}

Finding check_claims(const Checked& seen) {
  for (int ordinal = 0; ordinal < seen.replicas; ++ordinal) {
    const auto found = seen.claims.find(ordinal);
    const std::string name = seen.pod_name(ordinal);
    if (found == seen.claims.end()) {
      return {Unknown, fmt::format("The volume of {} was not found.", name)};
    }
    if (!found->second.bound) {
      return {Refused, fmt::format("The volume of {} is not bound.", name)};
    }
    if (const auto loss = servers::loses_volume(seen, ordinal)) {
      return {Refused, loss->message};
    }
    if (found->second.nearly_full) {
      return {Refused, fmt::format("The volume of {} is nearly full.", name)};
    }
  }
  return {};
}

Finding check_snapshot(const Checked& seen) {
  if (!seen.snapshot_first) {
    return {};
  }
  if (!seen.next_snapshot) {
    return {Refused, "spec.upgrade.preUpgradeSnapshot needs spec.backup, which is not set."};
  }
  if (!seen.snapshot_secrets) {
    return {Unknown, "The Secrets of spec.backup could not be read yet."};
  }
  const auto& trouble = seen.snapshot_secrets->trouble;
  if (!trouble) {
    return {};
  }
  return {Refused,
          fmt::format("No snapshot can be taken first: {} {}",
                      as_sentence(trouble->message),
                      how_to_decline(seen.snapshot_field))};
}

Finding check_login(const Checked& seen) {
  if (!seen.login) {
    return {Unknown, "The login was not tried: no server leads."};
  }
  if (!seen.login->ok) {
    return {Refused,
            seen.login->missing
                ? fmt::format("The operator has no login. Create one, or put a token into Secret "
                              "{0}-root-token (key token, label openbao.org/cluster={0}).",
                              seen.cluster)
                : fmt::format("The operator cannot log in: {}",
                              abridged(as_sentence(seen.login->error), 160))};
  }
  if (!seen.step_down_jobs && seen.replicas > 1) {
    return {Passed,
            "Step-down Jobs have no JWT role to log in with (spec.upgrade.jwtAuthRole), so each "
            "leader hands over only when its server stops."};
  }
  return {};
}

}  // namespace baokeeper::operations::upgrade
