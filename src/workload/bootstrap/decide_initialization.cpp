#include "decide_initialization.hpp"

#include "../health/active_server.hpp"
#include "../raft/decide_members.hpp"
#include "../raft/decide_membership.hpp"
#include "../ways.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

using InitializationDecisionKind = InitializationDecision::Kind;

InitializationDecision ask(Reason reason, std::string message, Ways ways) {
  return {InitializationDecisionKind::AskPerson,
          std::move(reason),
          std::move(message),
          std::move(ways)};
}

/// Volumes of other servers that may hold what this cluster made of an earlier initialisation. None
/// has anything before the first one was tried.
bool others_may_have_data(const Observation& seen) {
  const bool tried =
      !kube::text_at(seen.cluster.status, {"workload", "initialization", "startedAt"}).empty() ||
      seen.cluster.self_init();
  return tried && later_servers_may_have_data(seen);
}

/// An initialisation of the present volume of server 0 was noted before it was sent.
bool is_noted(const Observation& seen) {
  const auto claim = seen.claims.find(0);
  return claim != seen.claims.end() && !claim->second.uid.empty() &&
         kube::text_at(seen.cluster.status, {"workload", "initialization", "volume"}) ==
             claim->second.uid;
}

/// ... and the volume was made for this very cluster: whatever is on it, nobody has its keys, and
/// nobody ever had.
bool is_never_used(const Observation& seen) {
  return is_noted(seen) && seen.cluster.has_uid(seen.claims.at(0).owner_uid);
}

/// How long the ordinary steps of a start (volume, node, image, process) are one sentence: each
/// would be a status write that tells nobody anything.
constexpr std::chrono::seconds kStartPatience{15};

InitializationDecision wait_for_server(const Observation& seen) {
  const auto pod = seen.pods.find(0);
  if (pod == seen.pods.end() || seen.now - pod->second.created_at < kStartPatience) {
    return {InitializationDecisionKind::Wait, "ServerStarting", "Waiting for server 0 to start."};
  }
  if (!pod->second.running) {
    const PodView& view = pod->second;
    const std::string why = view.waiting_reason.empty() ? "its containers are starting"
                                                        : std::string(view.waiting_reason);
    return {InitializationDecisionKind::Wait,
            "PodNotRunning",
            fmt::format("Waiting for pod {}: {}.", view.name, why)};
  }
  return {InitializationDecisionKind::Wait,
          "ServerNotAnswering",
          fmt::format("Waiting for the server in pod {} to answer.", pod->second.name)};
}

/// OpenBao can deadlock in sys/init, and no probe ends that. What it has written by then may not
/// open again, so a restart alone is no cure. A Ready pod has a server that works for somebody.
bool hangs_in_initialization(const Observation& seen) {
  constexpr std::chrono::minutes kLongestInitialization{2};
  const auto pod = seen.pods.find(0);
  const auto sent = parse_rfc3339(
      kube::text_at(seen.cluster.status, {"workload", "initialization", "startedAt"}));
  return pod != seen.pods.end() && pod->second.running && !pod->second.ready &&
         pod->second.restarts == 0 && sent && pod->second.created_at <= *sent &&
         seen.now - *sent >= kLongestInitialization && !seen.cluster.self_init() &&
         is_never_used(seen) && !others_may_have_data(seen);
}

InitializationDecision decide_on_silence(const Observation& seen, TokenSecret secret) {
  if (!hangs_in_initialization(seen)) {
    return wait_for_server(seen);
  }
  if (secret == TokenSecret::Unread) {
    return {InitializationDecisionKind::ReadSecret, {}, {}};
  }
  if (secret != TokenSecret::Missing) {
    return wait_for_server(seen);
  }
  return {InitializationDecisionKind::StartOver,
          "InitAnswerLost",
          fmt::format("{} has not answered since the operator asked it to initialize. Nobody has "
                      "keys to it, and it holds no data.",
                      seen.pod_name(0))};
}

/// A cluster of this name lived here before: its volumes decide. Whoever is active among its
/// servers has everything, and one whose volume is empty waits for that one.
InitializationDecision decide_on_old_volumes(const Observation& seen) {
  if (!active_pods(seen).empty()) {
    return {InitializationDecisionKind::AcceptReturn, {}, {}};
  }
  std::vector<std::string> sealed, empty;
  for (const auto& [ordinal, pod] : seen.pods) {
    const auto server = seen.servers.find(ordinal);
    const bool answers = server != seen.servers.end() && server->second.answered;
    if (answers && server->second.initialized && server->second.sealed) {
      sealed.push_back(pod.name);
    } else if (pod.waits_for_name || (answers && !server->second.initialized)) {
      empty.push_back(pod.name);
    }
  }
  std::string message =
      "The servers start on the volumes of an earlier cluster of this name, and wait for a leader.";
  if (!sealed.empty()) {
    message += fmt::format(" Sealed: {}. If that lasts, check the key in Secret {}.",
                           some_of(sealed),
                           api::unseal_key_name(seen.cluster));
  }
  if (!empty.empty()) {
    message += fmt::format(" Without data: {}.", some_of(empty));
  }
  return {InitializationDecisionKind::Wait, "ServersReturning", std::move(message)};
}

}  // namespace

bool wants_initialize_block(const Observation& seen) {
  return seen.cluster.self_init() && !seen.cluster.initialized() && !seen.lived_before &&
         api::backup_origin(seen.cluster).empty() && !api::awaits_data(seen.cluster) &&
         !others_may_have_data(seen);
}

InitializationDecision decide_initialization(const Observation& seen, TokenSecret secret) {
  const api::Cluster& cluster = seen.cluster;
  if (cluster.initialized()) {
    return {InitializationDecisionKind::Initialized, {}, {}};
  }
  if (seen.lived_before) {
    return decide_on_old_volumes(seen);
  }
  const auto server = seen.servers.find(0);
  if (server == seen.servers.end() || !server->second.answered) {
    return decide_on_silence(seen, secret);
  }
  const std::string name = cluster.key.name;
  const std::string pod = api::pod_name(cluster, 0);
  if (server->second.initialized) {
    // Its seal took no keys, or the operator got no answer and the seal has failed since.
    if (server->second.sealed && !api::has_static_seal(cluster) && !cluster.self_init() &&
        is_never_used(seen) && !others_may_have_data(seen)) {
      if (secret == TokenSecret::Unread) {
        return {InitializationDecisionKind::ReadSecret, {}, {}};
      }
      if (secret == TokenSecret::Missing) {
        return {InitializationDecisionKind::StartOver,
                "SealRefused",
                fmt::format("Nobody has keys to {}, which holds no data.", pod)};
      }
    }
    if (server->second.sealed) {
      return {InitializationDecisionKind::Wait,
              "ServerSealed",
              fmt::format("Server {1} is initialized but sealed. If it stays sealed, Secret "
                          "{0}-unseal-key does not have the key that sealed its volume: put the "
                          "right key back and delete the pod.",
                          name,
                          pod)};
    }
    if (cluster.self_init()) {
      // Initialized comes before its requests, and one that fails leaves a volume that can never be
      // used: accepted then, it would not be started over.
      if (!server->second.active) {
        return {InitializationDecisionKind::Wait,
                "SelfInitRunning",
                fmt::format("Server {} is initialized and does not lead yet: its "
                            "self-initialization is not over.",
                            pod)};
      }
      if (opened_after_failure(seen)) {
        return {InitializationDecisionKind::Wait,
                "SelfInitFailed",
                fmt::format("Server {} failed while it initialized itself.", pod)};
      }
      return {InitializationDecisionKind::AcceptSelf, {}, {}};
    }
    switch (secret) {
      case TokenSecret::Unread:
        return {InitializationDecisionKind::ReadSecret, {}, {}};
      case TokenSecret::Ours:
        return {InitializationDecisionKind::VerifyToken, {}, {}};
      case TokenSecret::Stale:
        return {InitializationDecisionKind::DropToken, {}, {}};
      case TokenSecret::Missing:
      case TokenSecret::Foreign:
        break;
    }
    if (secret == TokenSecret::Missing && is_never_used(seen) && !others_may_have_data(seen)) {
      return {InitializationDecisionKind::StartOver,
              "InitAnswerLost",
              fmt::format("The operator got no answer when it initialized {}, so the only root "
                          "token is lost. The server holds no data.",
                          pod)};
    }
    return ask(
        "RootTokenLost",
        fmt::format(
            "{1} is initialized, but the operator has no root token. If you have it, create Secret "
            "{0}-root-token with key \"token\" and label openbao.org/cluster={0}.",
            name,
            pod),
        {way::repair(), way::wipe(pod, "Only if it holds nothing that you need, to start over")});
  }
  if (others_may_have_data(seen)) {
    return ask(
        "VolumesOfAnotherLife",
        fmt::format("{} is empty, but the volumes of other servers may hold data, so the operator "
                    "does not initialize it.",
                    pod),
        {way::repair("pvc/data-" + pod, "To keep the data, restore this volume"),
         way::repair(
             {},
             fmt::format("Only if their data is not needed, delete the other PVCs, such as {}",
                         api::volume_claim_name(cluster, 1)))});
  }
  if (cluster.self_init()) {
    return {
        InitializationDecisionKind::Wait, "SelfInitRunning", "The server is initializing itself."};
  }
  switch (secret) {
    case TokenSecret::Unread:
      return {InitializationDecisionKind::ReadSecret, {}, {}};
    case TokenSecret::Stale:
      return {InitializationDecisionKind::DropToken, {}, {}};
    case TokenSecret::Foreign:
    case TokenSecret::Ours:
      return ask("RootTokenSecretExists",
                 fmt::format("The cluster cannot be initialized, because Secret {}-root-token "
                             "exists already, from another cluster.",
                             name),
                 {way::remove(fmt::format("secret/{}-root-token", name),
                              "After saving it, if that cluster still needs it")});
    case TokenSecret::Missing:
      break;
  }
  if (!seen.claims.contains(0)) {
    return wait_for_server(seen);  // no watch has told of its volume yet
  }
  if (!is_noted(seen)) {
    return {InitializationDecisionKind::PersistIntent, {}, {}};
  }
  return {InitializationDecisionKind::Send, {}, {}};
}

}  // namespace baokeeper::workload
