#include "decide_membership.hpp"

#include "../ways.hpp"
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
            fmt::format("{} cannot reach the leader to join it. Check DNS, and ports 8200 and 8201 "
                        "between the pods.",
                        name),
            {},
            {way::repair(), way::read_log(name)}};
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
      "An earlier self-initialization failed on the volume of {}, and OpenBao never opens such a "
      "volume. Start over with a new one.",
      pod->second.name);
}

Ways ways_to_start_over(const std::string& pod) {
  return {
      way::wipe(pod, "Once spec.selfInit is right, and only if nobody has stored anything there"),
      way::edit("spec.selfInit")};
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
    return {
        MembershipDecisionKind::Report,
        0,
        "SelfInitFailed",
        fmt::format(
            "Self-initialization failed in {}, so some of spec.selfInit.requests is missing: {}",
            name,
            excerpt(pod->second.last_words, 170)),
        {},
        ways_to_start_over(name)};
  }
  if (last_copy_possible) {
    if (std::string advice = advice_for_refused_volume(seen); !advice.empty()) {
      return {MembershipDecisionKind::Report,
              0,
              "SelfInitFailed",
              std::move(advice),
              {},
              ways_to_start_over(name)};
    }
    return {
        MembershipDecisionKind::Report,
        0,
        "ServerExits",
        fmt::format("OpenBao exits with code {} in {}, whose volume may hold data and is kept: {}",
                    *pod->second.last_exit,
                    name,
                    excerpt(pod->second.last_words, 170)),
        {},
        {way::read_log(name), way::edit("spec", "If the log blames a setting")}};
  }
  const bool changed = history.failed_hash != hash;
  const std::string& words =
      changed || history.message.empty() ? pod->second.last_words : history.message;
  const auto due = history.at ? *history.at + retry_delay(history.attempts) : seen.now;
  if (!changed && due > seen.now) {
    const auto rest = std::chrono::duration_cast<std::chrono::seconds>(due - seen.now);
    return {
        MembershipDecisionKind::Wait,
        0,
        "SelfInitFailed",
        fmt::format(
            "Self-initialization failed, and is tried again when spec.selfInit is corrected: {}",
            excerpt(words, 170)),
        rest + std::chrono::seconds{1},
        {way::edit("spec.selfInit")}};
  }
  return {MembershipDecisionKind::ReplaceVolume,
          0,
          "SelfInitFailed",
          fmt::format("Self-initialization failed, and is tried again: {}", excerpt(words, 170)),
          {},
          {way::edit("spec.selfInit")}};
}

}  // namespace baokeeper::workload
