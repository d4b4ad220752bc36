#include "decide_membership.hpp"

#include "decide_members.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

using MembershipDecisionKind = MembershipDecision::Kind;

/// So long after its start a server that nobody knows of is surely unused.
constexpr std::chrono::minutes kUnused{5};

/// Doubles from 15 s to 10 min.
std::chrono::seconds retry_delay(int attempts) {
  const int doublings = std::clamp(attempts - 1, 0, 6);
  return std::min(std::chrono::seconds{15} * (1 << doublings), std::chrono::seconds{600});
}

}  // namespace

MembershipDecision decide_join(const Observation& seen,
                               int ordinal,
                               std::chrono::seconds uninitialized_for) {
  const auto pod = seen.pods.find(ordinal);
  const auto server = seen.servers.find(ordinal);
  if (!seen.cluster.initialized() || pod == seen.pods.end() || server == seen.servers.end() ||
      !server->second.answered || server->second.initialized || pod->second.deleting) {
    return {};
  }
  if (pod->second.in_services) {
    return {};  // its own probe finds it initialized
  }
  const std::string& name = pod->second.name;
  if (uninitialized_for < kJoinPatience) {
    return {MembershipDecisionKind::Wait,
            ordinal,
            "Joining",
            fmt::format("{} is joining.", name),
            kJoinPatience - uninitialized_for};
  }
  if (seen.peers.empty()) {
    return {MembershipDecisionKind::ReadPeers, ordinal, {}, {}, {}};
  }
  const servers::Peer* peer = servers::find_peer(seen.peers, name);
  if (peer == nullptr) {
    return {MembershipDecisionKind::Report,
            ordinal,
            "JoinPending",
            fmt::format("{0} does not reach the leader. Check the network between the pods (ports "
                        "8200 and 8201), DNS and the logs of {0}.",
                        name),
            {}};
  }
  if (peer->voter && uninitialized_for < kVoterPatience) {
    return {MembershipDecisionKind::Wait,
            ordinal,
            "Joining",
            fmt::format("{} is joining.", name),
            kVoterPatience - uninitialized_for};
  }
  return {
      MembershipDecisionKind::ReplaceVolume,
      ordinal,
      "JoinInterrupted",
      fmt::format(
          "{} stopped while it was joining, and cannot join with its volume, which holds no data.",
          name),
      {}};
}

bool opened_after_failure(const Observation& seen) {
  const auto pod = seen.pods.find(0);
  const auto server = seen.servers.find(0);
  if (pod == seen.pods.end() || server == seen.servers.end() || !server->second.answered ||
      !server->second.initialized || !pod->second.last_exit || *pod->second.last_exit == 0) {
    return false;
  }
  const auto version = parse_version(server->second.version);
  return version && *version >= Version{2, 4, 0, {}} && *version < Version{2, 5, 3, {}};
}

std::string advice_for_refused_volume(const Observation& seen) {
  constexpr std::string_view kRefusal = "self-initialization failed: refusing to unseal";
  const auto pod = seen.pods.find(0);
  if (seen.cluster.initialized() || pod == seen.pods.end() || later_servers_may_have_data(seen) ||
      pod->second.last_words.find(kRefusal) == std::string::npos) {
    return {};
  }
  return fmt::format(
      "An earlier self-initialization failed on the volume of {0}, and OpenBao never opens such a "
      "volume. To start over, correct spec.selfInit, then delete PersistentVolumeClaim data-{0} "
      "and pod {0}.",
      pod->second.name);
}

MembershipDecision decide_self_init(const Observation& seen,
                                    const SelfInitHistory& history,
                                    std::string_view hash) {
  const auto pod = seen.pods.find(0);
  const auto server = seen.servers.find(0);
  const bool opened = opened_after_failure(seen);
  const bool answers = !opened && server != seen.servers.end() && server->second.answered &&
                       server->second.initialized;
  if (seen.cluster.initialized() || !seen.cluster.self_init() || answers ||
      pod == seen.pods.end() || pod->second.deleting || !pod->second.last_exit ||
      *pod->second.last_exit == 0) {
    return {};
  }
  const std::string& name = pod->second.name;
  // One that opened a moment ago, or that is known to have failed, has been used by nobody,
  // although it says that it is initialized.
  const auto started = parse_rfc3339(pod->second.started_at);
  const bool known = history.failed_hash == hash;
  const bool used = opened ? !known && (!started || seen.now - *started > kUnused)
                           : pod->second.labelled_initialized;
  const bool last_copy_possible = !pod->second.found_no_data || used ||
                                  later_servers_may_have_data(seen) || !seen.claims.contains(0);
  if (last_copy_possible && opened) {
    return {MembershipDecisionKind::Report,
            0,
            "SelfInitFailed",
            fmt::format("Self-initialization failed in {0}, and its server opened the volume all "
                        "the same: some of what spec.selfInit.requests asks for is missing. If "
                        "nobody stored anything there yet, delete PersistentVolumeClaim data-{0} "
                        "and pod {0} to start over. The server said: {1}",
                        name,
                        pod->second.last_words),
            {}};
  }
  if (last_copy_possible) {
    if (std::string advice = advice_for_refused_volume(seen); !advice.empty()) {
      return {MembershipDecisionKind::Report, 0, "SelfInitFailed", std::move(advice), {}};
    }
    return {MembershipDecisionKind::Report,
            0,
            "ServerExits",
            fmt::format("{} ends with code {}. Its volume may hold data, so it is left alone. The "
                        "server says: {}",
                        name,
                        *pod->second.last_exit,
                        pod->second.last_words),
            {}};
  }
  const bool changed = history.failed_hash != hash;
  const std::string& words =
      changed || history.message.empty() ? pod->second.last_words : history.message;
  const auto due = history.at ? *history.at + retry_delay(history.attempts) : seen.now;
  if (!changed && due > seen.now) {
    const auto rest = std::chrono::duration_cast<std::chrono::seconds>(due - seen.now);
    return {MembershipDecisionKind::Wait,
            0,
            "SelfInitFailed",
            fmt::format("Self-initialization failed. Correct spec.selfInit, and the operator tries "
                        "again at once. The server says: {}",
                        words),
            rest + std::chrono::seconds{1}};
  }
  return {MembershipDecisionKind::ReplaceVolume,
          0,
          "SelfInitFailed",
          fmt::format("Self-initialization failed, so the server starts again on an empty volume. "
                      "The server says: {}",
                      words),
          {}};
}

}  // namespace baokeeper::workload
