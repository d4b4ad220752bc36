#include "decide.hpp"

#include "../decisions/decide_phases.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::blue_green {
namespace {

/// After the time that a pod has to end, for a kubelet that is slow.
constexpr std::chrono::seconds kTimeForKubelet{30};
/// The StatefulSet's controller creates a missing PVC within this, if it does at all.
constexpr std::chrono::seconds kTimeForClaim{10};

std::optional<api::Replacement> last_replacement(const Record& record) {
  return record.blue_green ? record.blue_green->replacement : std::nullopt;
}

Step delete_pod(Side side, const servers::PodView& pod, std::string message) {
  Step step = act(Act::DeletePod, std::move(message));
  step.side = side;
  step.ordinal = pod.ordinal;
  return step;
}

std::optional<Step> abandon(Side side, const servers::PodView& pod, WallTime now) {
  if (!pod.deleting || !pod.finalizers.empty() || now < pod.ends_by + kTimeForKubelet) {
    return std::nullopt;
  }
  Step step = delete_pod(
      side,
      pod,
      fmt::format("Pod {} does not end on node {}. Its server has no vote, so the pod is deleted "
                  "without waiting for the node.",
                  pod.name,
                  pod.node));
  step.permanent = true;
  return step;
}

/// The old PVC stays until no pod uses it, and the next pod cannot start before it has gone.
Step release_old_claim(const ClaimView& claim, const Observation& seen, Node server) {
  const auto pod = seen.blue.pods.find(server.ordinal);
  if (pod != seen.blue.pods.end() && !pod->second.deleting && !pod->second.node.empty()) {
    return delete_pod(Side::Blue, pod->second, fmt::format("Delete pod {}.", pod->second.name));
  }
  const auto stuck =
      pod == seen.blue.pods.end() ? std::nullopt : abandon(Side::Blue, pod->second, seen.now);
  return stuck.value_or(wait("ServerNotRejoined", fmt::format("PVC {} is ending.", claim.name)));
}

/// The server loses its volume only while it has no vote and everybody else has all data.
Step delete_old_claim(const Mesh& mesh, const ClaimView& claim, Node server) {
  if (mesh.may_vote(server)) {
    return blue_green::advance(api::BlueGreenPhase::DemotingBlue);
  }
  if (const auto step = missing_commit(mesh)) {
    return *step;
  }
  auto trouble = mesh.any_not_caught_up(Side::Green);
  trouble = trouble ? trouble : mesh.blue_trouble();
  return trouble ? wait(*trouble)
                 : act(Act::DeleteClaim, fmt::format("Delete PVC {}.", claim.name));
}

}  // namespace

bool is_replacement_due(const Record& record, const Observation& seen) {
  const auto last = last_replacement(record);
  const api::WantedVolumes& wanted = seen.wish.volumes;
  return seen.initialized && record.release &&
         (api::is_new_request(wanted, last) ||
          (seen.volumes_edited && !api::still_stands(last, wanted, true)));
}

bool is_request_left_over(const Record& record, const Observation& seen) {
  const auto last = last_replacement(record);
  const api::WantedVolumes& wanted = seen.wish.volumes;
  return seen.initialized && wanted.since_creation && !wanted.request.empty() &&
         (!last || last->request != wanted.request);
}

std::optional<Step> decide_changed_wish(const Record& record, const Observation& seen) {
  const api::BlueGreenStatus& status = *record.blue_green;
  const api::Replacement& running = *status.replacement;
  const api::WantedVolumes& wanted = seen.wish.volumes;
  if (status.failure && !wanted.request.empty() && wanted.request != running.request) {
    return note(Note::Retry, "A retry was asked for.");
  }
  const bool withdrawn = running.requested && wanted.request.empty();
  const bool removes_green = status.phase >= api::BlueGreenPhase::RollingBack &&
                             !(withdrawn && status.phase == api::BlueGreenPhase::Rejoining);
  if ((!withdrawn && api::has_same_volumes(running, wanted)) || removes_green ||
      is_closed(status, seen)) {
    return std::nullopt;
  }
  return cancel(record,
                seen,
                "ReplacementCancelled",
                withdrawn ? "spec.storage.replace was removed." : "spec.storage was edited again.");
}

Step decide_rejoining(const Record& record, const Observation& seen) {
  const api::BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  const auto server = mesh.single();
  if (!server) {
    return advance(api::BlueGreenPhase::DemotingGreen);
  }
  const auto claim = seen.blue.claims.find(server->ordinal);
  if (claim == seen.blue.claims.end()) {
    const auto pod = seen.blue.pods.find(server->ordinal);
    const bool waits_in_vain = pod != seen.blue.pods.end() && !pod->second.deleting &&
                               pod->second.node.empty() &&
                               seen.now >= pod->second.created_at + kTimeForClaim;
    return waits_in_vain
               ? delete_pod(Side::Blue, pod->second, "Delete the pod, so that it gets a PVC.")
               : wait("ServerNotRejoined",
                      fmt::format("{} has no new PVC yet.", mesh.name(*server)));
  }
  if (claim->second.uid == status.replacement->old_volume_uid) {
    return claim->second.deleting ? release_old_claim(claim->second, seen, *server)
                                  : delete_old_claim(mesh, claim->second, *server);
  }
  if (const auto step = missing_commit(mesh)) {
    return *step;
  }
  if (const auto trouble = mesh.not_caught_up(*server)) {
    return wait("ServerNotRejoined", trouble->message);
  }
  return advance(api::BlueGreenPhase::DemotingGreen);
}

std::optional<Trouble> filled_green(const Observation& seen) {
  const bool replays =
      std::ranges::any_of(seen.blue.pods,
                          [](const auto& entry) { return entry.second.has_whole_log; }) &&
      std::ranges::any_of(seen.green.pods,
                          [](const auto& entry) { return entry.second.has_whole_log; });
  for (const auto& [ordinal, pod] : seen.green.pods) {
    if (pod.room >= VolumeRoom::NearlyFull) {
      return Trouble{
          "DataDoesNotFit",
          fmt::format(
              "{} has filled its new volume{}. Raise spec.storage.size, which is {}{}.",
              pod.name,
              replays ? ", because it had to replay the whole Raft log" : "",
              seen.wish.volumes.size,
              replays ? ", and ask for a replacement. Afterwards you can lower it again" : ""),
          ordinal};
    }
  }
  return std::nullopt;
}

Step wait_for_pods(const Observation& seen, Side side, Reason reason, std::string message) {
  for (const auto& [ordinal, pod] : (side == Side::Blue ? seen.blue : seen.green).pods) {
    if (auto step = abandon(side, pod, seen.now)) {
      return *step;
    }
  }
  return wait(std::move(reason), std::move(message));
}

}  // namespace baokeeper::operations::blue_green
