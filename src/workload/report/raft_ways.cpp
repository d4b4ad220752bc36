#include "raft_ways.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/base/version.hpp"

#include <algorithm>

namespace baokeeper::workload {
namespace {

std::optional<api::WayOut> way_past_restore(const Pass& pass) {
  using enum api::Remedy;
  for (const auto* cached :
       pass.services.store.of_cluster(pass.cluster.key, kube::kOpenBaoRestores)) {
    const auto restore = api::parse_restore(kube::Store::parse(*cached));
    if (!restore || restore->settled()) {
      continue;
    }
    const std::string object = "openbaorestore/" + restore->key.name;
    // Such a restore waits for a leader or for a person, also when it is deleted.
    return restore->status.phase == api::RestorePhase::Unknown
               ? api::WayOut{AbandonRestore,
                             object,
                             "",
                             "To end the restore; that pauses the cluster"}
               : api::WayOut{Delete, object, "", "To give the restore up"};
  }
  if (!pass.cluster.annotation(api::kRestoreHoldAnnotation).empty()) {
    return api::WayOut{Annotate, std::string(api::kRestoreHoldAnnotation)};
  }
  return std::nullopt;
}

/// For the pod that reads or copies a volume, and has not done so. None: there is no such pod.
std::vector<api::WayOut> ways_of_volume_pod(const Pass& pass, bool copies) {
  using enum api::Remedy;
  std::vector<api::WayOut> ways;
  for (const auto* cached : pass.services.store.of_cluster(pass.cluster.key, kube::kPods)) {
    const kube::Object pod = kube::Store::parse(*cached);
    if (kube::label_of(pod, api::kComponentLabel) != api::kRecoveryComponent ||
        kube::text_at(pod, {"status", "phase"}) == "Succeeded") {
      continue;
    }
    const std::string object = "pod/" + std::string(cached->name());
    const api::WayOut cure =
        copies ? api::WayOut{Repair,
                             object,
                             "",
                             "It needs a node, its image, and a new volume of spec.storage"}
               : api::WayOut{BringBack, object, "", "If the volume or its node is away"};
    const api::WayOut less{
        EditSpec, "spec.jobResources", "", "To ask for less, if no node has room"};
    // The scheduler says it only in words.
    const bool lacks_room = std::ranges::any_of(
        kube::array_at(pod, {"status", "conditions"}), [](const kube::json::value& condition) {
          return condition.is_object() &&
                 kube::text_at(condition.get_object(), {"message"}).contains(" Insufficient ");
        });
    if (lacks_room || kube::text_at(pod, {"status", "reason"}).starts_with("OutOf")) {
      return {less, cure};
    }
    ways = ways.empty() ? std::vector{cure, less} : ways;
  }
  return ways;
}

/// A rejoin is offered at this site only while the other one leads, because it is refused
/// otherwise.
std::vector<api::WayOut> ways_of_diverged_sites(const Pass& pass,
                                                const api::StandbyStatus& status) {
  using enum api::Remedy;
  const bool leads = !pass.facts.active.empty();
  const bool peer_leads = !status.peer_leader.empty();
  const std::string peer = status.peer ? status.peer->namespace_ + "/" + status.peer->name : "";
  const api::WayOut give_up{
      Rejoin, "", "", "To keep the other site's data, and give up the writes here"};
  const api::WayOut keep =
      leads ? api::WayOut{Rejoin,
                          peer,
                          "",
                          "To keep the data here, and give up the other site's writes"}
            : api::WayOut{Recover, "", "", "To keep the data here; then rejoin the other site"};
  if (!peer_leads) {
    const api::WayOut bring_back{BringBack, "", "", "At the other site, or by mending the link"};
    return leads ? std::vector<api::WayOut>{keep,
                                            bring_back,
                                            {EditSpec,
                                             "spec.standby",
                                             "null",
                                             "Only if the other site is gone for good"}}
                 : std::vector{bring_back, keep};
  }
  if (!status.was_ahead && !status.cannot_forward_to.empty()) {
    return {
        {Rejoin, "", "", "If the primary came back from a backup; the writes here are given up"},
        {Repair, "", "", "If port 8201 is blocked"}};
  }
  // A person has promoted this site, so its data is probably the one that is meant.
  const auto recovery = api::recovery_status(pass.cluster);
  const bool was_promoted = leads && recovery && recovery->generation > 0 && !recovery->rejoin;
  return was_promoted ? std::vector{keep, give_up} : std::vector{give_up, keep};
}

std::vector<api::WayOut> ways_of_blocked_standby(const Pass& pass,
                                                 const api::StandbyStatus& status) {
  using enum api::Remedy;
  if (status.phase == api::StandbyPhase::TakingOver) {
    return {{BringBack, "", "", "The servers of both sites, and the link between them"},
            {Recover, "", "", "Only if too many servers are gone for good"}};
  }
  if (!api::standby_spec(pass.cluster)) {
    return {{EditSpec, "spec.standby"}};
  }
  for (const api::PeerServer& server : status.peer_servers) {
    if (server.name == status.peer_leader && is_newer(server.version, pass.cluster.version())) {
      return {{EditSpec, "spec.version", '"' + server.version + '"'}};
    }
  }
  const Observation& seen = pass.observe();
  for (const auto& [ordinal, server] : seen.servers) {
    const auto pod = seen.pods.find(ordinal);
    if (server.answered && server.sealed && pod != seen.pods.end()) {
      const std::string object = "pod/" + pod->second.name;
      return {{ReadLog, object},
              {Delete, object, "", "If spec.standby.peer was wrong when the pod started"},
              {EditSpec, "spec.unseal", "", "If it is not the primary's seal"}};
    }
  }
  return {};
}

}  // namespace

std::vector<api::WayOut> ways_of_recovery(const Pass& pass, const api::RecoveryStatus& status) {
  using enum api::Remedy;
  std::vector<api::WayOut> ways;
  const auto past_restore =
      status.phase == api::RecoveryPhase::Survey ? std::nullopt : way_past_restore(pass);
  if (past_restore) {
    ways = {*past_restore};
  } else {
    ways = ways_of_volume_pod(pass, status.phase == api::RecoveryPhase::Saving);
  }
  if (ways.empty()) {
    ways = {{pass.facts.refused ? EditSpec : Repair}};
  }
  if (!status.rejoin && status.phase < api::RecoveryPhase::Recovering) {
    ways.push_back({Annotate, std::string(api::kRecoverAnnotation), "", "To cancel the recovery"});
  }
  return ways;
}

std::vector<api::WayOut> ways_of_standby(const Pass& pass, const api::StandbyStatus& status) {
  using enum api::Remedy;
  const Reason& reason = status.waiting_reason;
  if (status.has_diverged()) {
    return ways_of_diverged_sites(pass, status);
  }
  if (reason == "StandbyBlocked") {
    return ways_of_blocked_standby(pass, status);
  }
  if (reason == "StandbyLoginRefused") {
    return {{EditSpec,
             "spec.standby.tokenSecretRef",
             "",
             "To name a Secret with an administrator's token under the key token"}};
  }
  if (reason == "StandbyMissing") {
    return {{Repair, "", "", "At the other site, or on the link to it"},
            {EditSpec, "spec.standby", "null", "Only if the standby is gone for good"}};
  }
  if (reason != "PrimaryUnreachable") {
    return {};
  }
  const api::WayOut bring_back{BringBack, "", "", "The primary's servers, or the link to them"};
  const api::WayOut correct{
      EditSpec, "spec.standby.peer", "", "If its name, networks or CA are wrong"};
  if (!pass.workload.initialized) {
    return {correct, bring_back};
  }
  const auto recovery = api::recovery_status(pass.cluster);
  if (recovery && recovery->rejoin && status.phase == api::StandbyPhase::Joining) {
    return {bring_back,
            {Recover,
             "",
             "",
             "Only if the other site was rejoined too, or is gone for good: to go on from the data "
             "that was set aside here"}};
  }
  return {bring_back, correct, {Recover, "", "", "Only if the primary is gone for good"}};
}

}  // namespace baokeeper::workload
