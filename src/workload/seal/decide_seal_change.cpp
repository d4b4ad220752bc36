#include "decide_seal_change.hpp"

#include "../health/active_server.hpp"
#include "../health/decide_trouble.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../ways.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_location.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr const char* kStatic = "static";

/// Whether the data is sealed as `cluster` says. While status has no location, the name decides:
/// no move starts on a guess.
bool data_has_seal_of(const api::Cluster& cluster, const status::WorkloadStatus& status) {
  return seal_of_data(cluster, status) == api::seal_name(cluster) &&
         (status.seal_key_location.empty() ||
          status.seal_key_location == api::seal_key_location(cluster));
}

bool only_address_changes(const api::Cluster& cluster, const status::WorkloadStatus& status) {
  return seal_of_data(cluster, status) == api::seal_name(cluster) &&
         api::differ_in_address_only(status.seal_key_location, api::seal_key_location(cluster));
}

bool is_declared_same_key(const api::Cluster& cluster) {
  const std::string_view said = cluster.annotation(api::kSameSealKeyAnnotation);
  const std::string location = api::seal_key_location(cluster);
  return !said.empty() &&
         said.substr(0, said.find_last_not_of('/') + 1) == api::seal_address(location);
}

/// A server is down because it cannot use its seal.
bool seal_keeps_server_down(const Observation& seen) {
  return std::ranges::any_of(seen.pods, [](const auto& entry) {
    return !entry.second.ready && cannot_unseal(entry.second);
  });
}

/// The name of the seal of `cluster`, with its location where the name alone would not tell it from
/// the seal called `other`.
std::string seal_beside(const api::Cluster& cluster, const std::string& other) {
  const std::string name = api::seal_name(cluster);
  return name == other ? api::describe_seal(name, api::seal_key_location(cluster)) : name;
}

/// A restored StatefulSet has forgotten that revision, but server 0 is the last to give it up.
/// REQUIRES: the StatefulSet's status is current.
bool has_template_from_before(const Observation& seen, const PodView& pod) {
  const auto server = seen.servers.find(pod.ordinal);
  const auto first = seen.pods.find(0);
  const bool answered = server != seen.servers.end() && server->second.answered;
  if (pod.revision == seen.stateful_set->update_revision ||
      (answered && (server->second.changes_seal || server->second.awaits_new_seal))) {
    return false;
  }
  return pod.revision == seen.stateful_set->current_revision ||
         (answered && first != seen.pods.end() && pod.revision == first->second.revision);
}

/// Every server that is unsealed still has the template from before the move, so none can lead and
/// seal the data with the new key. A server is unsealed some seconds before its pod is Ready.
bool none_opened_with_both(const Observation& seen) {
  return seen.stateful_set && seen.stateful_set->status_is_current &&
         std::ranges::none_of(seen.pods, [&seen](const auto& entry) {
           const auto server = seen.servers.find(entry.first);
           const bool unsealed =
               server != seen.servers.end() && server->second.answered && !server->second.sealed;
           return (entry.second.ready || unsealed) && !has_template_from_before(seen, entry.second);
         });
}

/// Whether the new seal can be dropped. A server that was unsealed with both seals moves the data
/// as soon as it is elected, and status learns that only afterwards. So such a move is finished
/// first, unless it cannot be: a seal keeps a server down, and the former leader stays.
bool can_drop_new_seal(const Observation& seen) {
  if (none_opened_with_both(seen)) {
    return true;
  }
  const auto leader = active_pod(seen);
  return seal_keeps_server_down(seen) && leader && !leader->deleting && seen.stateful_set &&
         seen.stateful_set->status_is_current && has_template_from_before(seen, *leader);
}

SealDecision decide_during_move(const Observation& seen,
                                const status::WorkloadStatus& status,
                                const api::SealChange& change) {
  using Kind = SealDecision::Kind;
  const api::Cluster next = api::with_seal(seen.cluster, change.after);
  const api::Cluster former = api::with_seal(seen.cluster, change.before);
  const bool not_moved = change.both && data_has_seal_of(former, status);
  if (is_same_seal(seen.cluster, next)) {
    const bool same_key = not_moved && only_address_changes(seen.cluster, status) &&
                          is_declared_same_key(seen.cluster);
    return {same_key ? Kind::SameKey : Kind::Keep, {}};
  }
  if (not_moved && is_same_seal(seen.cluster, former) && can_drop_new_seal(seen)) {
    return {Kind::TakeBack, {}};
  }
  if (not_moved && api::seal_name(seen.cluster) == api::seal_name(next) &&
      none_opened_with_both(seen)) {
    return {Kind::Correct, {}};
  }
  // One seal is left. As outside of a move, a new address is tried on a server that is down.
  if (!change.both && only_address_changes(seen.cluster, status) && seal_keeps_server_down(seen)) {
    return {Kind::Correct, {}};
  }
  return {Kind::Wait,
          fmt::format("The change to the seal {} waits until the one to {} has ended.",
                      excerpt(seal_beside(seen.cluster, api::seal_name(next)), 110, ""),
                      excerpt(seal_beside(next, api::seal_name(seen.cluster)), 110, ""))};
}

/// With another key a server stays sealed, and with another type of seal it exits.
bool stays_sealed(const Observation& seen, const PodView& pod) {
  const auto server = seen.servers.find(pod.ordinal);
  const bool answered = server != seen.servers.end() && server->second.answered;
  return answered ? server->second.sealed : !pod.ready && pod.restarts > 0;
}

bool all_stay_sealed(const Observation& seen) {
  return !seen.pods.empty() && std::ranges::all_of(seen.pods, [&seen](const auto& entry) {
    return stays_sealed(seen, entry.second);
  });
}

bool newest_stays_sealed(const Observation& seen) {
  return seen.stateful_set && seen.stateful_set->status_is_current &&
         std::ranges::any_of(seen.pods, [&seen](const auto& entry) {
           const PodView& pod = entry.second;
           return pod.revision == seen.stateful_set->update_revision && !pod.deleting &&
                  seen.now - pod.created_at >= kTroublePatience && stays_sealed(seen, pod);
         });
}

bool asks_for_dropped_seal(const Observation& seen, const status::WorkloadStatus& status) {
  return needs_dropped_seal(seen, status) &&
         is_same_seal(seen.cluster, api::with_seal(seen.cluster, status.seal_change->before)) &&
         !is_same_seal(seen.cluster, api::with_seal(seen.cluster, status.seal_change->after));
}

/// A cluster that returns in the middle of a move starts with the seals that its volumes name,
/// whatever spec says. Where those let no server start, only spec can help.
SealDecision decide_on_return(const Observation& seen, const status::WorkloadStatus& status) {
  using Kind = SealDecision::Kind;
  if (!status.seal_change) {
    return {};
  }
  const api::SealChange& change = *status.seal_change;
  if (!seal_keeps_server_down(seen) || !none_opened_with_both(seen)) {
    return {};
  }
  SealDecision decision = decide_during_move(seen, status, change);
  return decision.kind == Kind::Wait ? SealDecision{} : decision;
}

}  // namespace

bool needs_dropped_seal(const Observation& seen, const status::WorkloadStatus& status) {
  if (!status.seal_change || status.seal_change->both || seal_keeps_server_down(seen)) {
    return false;
  }
  return status.returning ? status.returning->leaderless && all_stay_sealed(seen)
                          : status.seal_change->taken_back && newest_stays_sealed(seen);
}

std::string why_no_restarts(const Observation& seen) {
  if (const auto blocker = api::blocker(api::Action::ChangeSeal, seen.cluster)) {
    return api::peer_site(seen.cluster) ? "the standby could not unseal afterwards"
                                        : "the cluster " + blocker->what;
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    if (!pod.ready) {
      return pod.name + " is not Ready";
    }
  }
  return all_serve_with_newest(seen) ? std::string()
                                     : "not every server serves with the newest settings";
}

std::string seal_of_data(const api::Cluster& cluster, const status::WorkloadStatus& status) {
  return !status.seal.empty()       ? status.seal
         : !status.seal_key.empty() ? kStatic
                                    : api::seal_name(cluster);
}

SealDecision decide_seal_change(const Observation& seen, const status::WorkloadStatus& status) {
  using Kind = SealDecision::Kind;
  if (asks_for_dropped_seal(seen, status)) {
    return {Kind::Resume, {}};
  }
  if (status.returning) {
    return decide_on_return(seen, status);
  }
  if (!status.initialized) {
    return {};
  }
  if (status.seal_change) {
    return decide_during_move(seen, status, *status.seal_change);
  }
  if (data_has_seal_of(seen.cluster, status)) {
    return {};
  }
  // A move needs the old address. Where that keeps a server down, the new one is tried on it.
  const bool new_address = only_address_changes(seen.cluster, status);
  if (new_address && (is_declared_same_key(seen.cluster) || seal_keeps_server_down(seen))) {
    return {};
  }
  const std::string why =
      status.key_rotation ? "the servers get another key first" : why_no_restarts(seen);
  if (why.empty()) {
    return {Kind::Begin, {}};
  }
  const std::string has = seal_of_data(seen.cluster, status);
  const std::string wanted = api::seal_name(seen.cluster);
  return {
      Kind::Wait,
      has == wanted
          ? fmt::format("The change of the {} seal's {} waits, because {}.",
                        has,
                        new_address ? "address" : "key",
                        why)
          : fmt::format("The change from the seal {} to {} waits, because {}.", has, wanted, why)};
}

bool is_same_seal(const api::Cluster& one, const api::Cluster& other) {
  return api::seal_name(one) == api::seal_name(other) &&
         api::seal_key_location(one) == api::seal_key_location(other);
}

bool newest_template_unseals(const Observation& seen) {
  return seen.stateful_set && seen.stateful_set->status_is_current &&
         std::ranges::any_of(seen.pods, [&seen](const auto& entry) {
           const PodView& pod = entry.second;
           return pod.ready && pod.revision == seen.stateful_set->update_revision &&
                  !runs_other_configuration(pod);
         });
}

Ways same_key_ways(const api::Cluster& cluster, std::string_view from) {
  const std::string location = api::seal_key_location(cluster);
  if (!api::differ_in_address_only(from, location)) {
    return {};
  }
  return {way::annotate(
      api::kSameSealKeyAnnotation,
      std::string(api::seal_address(location)),
      "Only if the new address reaches the same key, so that the data need not move")};
}

api::Problem waiting_seal_problem(const Observation& seen, std::string message) {
  const api::WayOut take_back = way::edit("spec.unseal", "Or, to take the change back");
  if (api::is_in(api::State::HasStandby, seen.cluster)) {
    return stalling(
        "SealChanged",
        std::move(message),
        {way::set("spec.standby",
                  nullptr,
                  "After deleting the standby; create a new one when the change has ended"),
         take_back});
  }
  std::vector<std::string> away;
  for (const auto& [ordinal, pod] : seen.pods) {
    if (!pod.ready) {
      away.push_back(pod.name);
    }
  }
  return degrading("SealChanged",
                   std::move(message),
                   {away.empty() ? way::wait() : way::bring_back(), take_back},
                   away);
}

bool data_has_new_seal(const Observation& seen) {
  const auto leader = active_pod(seen);
  return leader && seen.stateful_set && seen.stateful_set->status_is_current &&
         leader->revision == seen.stateful_set->update_revision;
}

bool seal_cannot_decrypt(std::string_view refusal) {
  return refusal.find("failed to decrypt encrypted stored keys") != std::string_view::npos;
}

bool is_half_moved(const Observation& seen,
                   const status::WorkloadStatus& status,
                   std::string_view refusal) {
  // After another edit the leader no longer has the newest template, and only status knows.
  const bool noted =
      status.seal_change && active_pod(seen) &&
      !data_has_seal_of(api::with_seal(seen.cluster, status.seal_change->before), status);
  return seal_cannot_decrypt(refusal) && (noted || data_has_new_seal(seen));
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
