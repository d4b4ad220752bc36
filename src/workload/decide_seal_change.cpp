#include "decide_seal_change.hpp"

#include "active_server.hpp"
#include "decide_rollout.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr const char* kStatic = "static";

std::string seal_named_by(const api::Cluster& cluster, const kube::Object& unseal) {
  return api::seal_name(api::with_seal(cluster, unseal));
}

}  // namespace

std::string why_no_restarts(const Observation& seen) {
  if (const auto lock = api::operation_lock(seen.cluster)) {
    return lock->holder + " has reserved the cluster";
  }
  if (api::upgrade_status(seen.cluster) || api::green_colour(seen.cluster)) {
    return "an upgrade is under way";
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    if (!pod.ready) {
      return pod.name + " is not Ready";
    }
  }
  return all_serve_with_newest(seen) ? std::string()
                                     : "not every server serves with its newest template";
}

std::string seal_of_data(const api::Cluster& cluster, const status::WorkloadStatus& status) {
  return !status.seal.empty()       ? status.seal
         : !status.seal_key.empty() ? kStatic
                                    : api::seal_name(cluster);
}

SealDecision decide_seal_change(const Observation& seen, const status::WorkloadStatus& status) {
  using Kind = SealDecision::Kind;
  const std::string wanted = api::seal_name(seen.cluster);
  const std::string has = seal_of_data(seen.cluster, status);
  if (!status.initialized) {
    return {};
  }
  if (const auto& change = status.seal_change) {
    const std::string next = seal_named_by(seen.cluster, change->after);
    if (wanted == next) {
      return {};
    }
    if (change->both && wanted == has) {
      return {Kind::TakeBack, {}};
    }
    return {Kind::Wait,
            fmt::format("spec.unseal asks for the seal {}. The servers are on their way to {}, and "
                        "finish that first.",
                        wanted,
                        next)};
  }
  if (has == wanted) {
    return {};
  }
  const std::string why =
      status.key_rotation ? "the servers get another key first" : why_no_restarts(seen);
  return why.empty() ? SealDecision{Kind::Begin, {}}
                     : SealDecision{Kind::Wait,
                                    fmt::format("The data is sealed with {}, and spec.unseal asks "
                                                "for {}. The move waits: {}.",
                                                has,
                                                wanted,
                                                why)};
}

bool data_has_new_seal(const Observation& seen) {
  const auto leader = active_pod(seen);
  return leader && seen.stateful_set && seen.stateful_set->status_is_current &&
         leader->revision == seen.stateful_set->update_revision;
}

bool is_half_moved(const Observation& seen, std::string_view refusal) {
  return refusal.find("failed to decrypt encrypted stored keys") != std::string_view::npos &&
         data_has_new_seal(seen);
}

MembershipDecision decide_half_moved(const Observation& seen, const PodView& pod) {
  using Kind = MembershipDecision::Kind;
  const std::string cause = fmt::format(
      "The data has moved to the new seal, but {} missed a part of the move, and no key opens its "
      "volume.",
      pod.name);
  if (servers::names_leader(seen.peers) &&
      servers::others_hold_quorum(seen, seen.peers, pod.name)) {
    return {Kind::ReplaceVolume,
            pod.ordinal,
            "SealHalfMoved",
            cause + " The other servers have all data.",
            {}};
  }
  return {Kind::Report,
          pod.ordinal,
          "SealHalfMoved",
          fmt::format("{} The operator replaces PersistentVolumeClaim {} once it sees that the "
                      "other servers have a quorum without it. To do it yourself, check that they "
                      "are Ready, then delete that claim and pod {}.",
                      cause,
                      api::volume_claim_name(seen.cluster, pod.ordinal),
                      pod.name),
          std::chrono::seconds{5}};
}

bool all_serve_with_newest(const Observation& seen) {
  if (!seen.stateful_set || !seen.stateful_set->status_is_current || rollout_pending(seen) ||
      static_cast<int>(seen.pods.size()) != seen.stateful_set->replicas || !active_pod(seen)) {
    return false;
  }
  return std::all_of(seen.pods.begin(), seen.pods.end(), [&seen](const auto& entry) {
    const auto server = seen.servers.find(entry.first);
    return entry.second.ready && server != seen.servers.end() && server->second.answered &&
           !server->second.sealed && !server->second.changes_seal;
  });
}

}  // namespace baokeeper::workload
