// Brings data volumes to what spec.storage says, as far as Kubernetes lets it. A StatefulSet
// cannot: its claim templates are immutable. Volumes never shrink, and what the storage class
// cannot do is said with the API server's words.
#include "../health/decide_trouble.hpp"
#include "../objects/live_set.hpp"
#include "../objects/write_object.hpp"
#include "../read_again.hpp"
#include "../rollout/restart_pod.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "decide_room.hpp"
#include "decide_storage.hpp"

#include "baokeeper/api/backup/store.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/servers/edited_volumes.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

using StorageDecisionKind = StorageDecision::Kind;

/// Going back to the old size is no way out for voters whose volumes are full.
Ways ways_without_expansion(Pass& pass, const ClaimView& claim, std::string_view field) {
  const Observation& seen = pass.observe();
  const bool votes = !api::has_no_votes(pass.cluster) &&
                     std::ranges::any_of(seen.claims, [&claim](const auto& entry) {
                       return entry.second.name == claim.name;
                     });
  const bool full = std::ranges::any_of(seen.pods, [&seen](const auto& entry) {
    return room_of(seen, entry.first) == VolumeRoom::Full;
  });
  const api::WayOut recover =
      way::recover("Only if full volumes leave no leader, to copy the data to larger ones");
  if (votes && pass.facts.leaderless) {
    return {recover};
  }
  if (votes && full) {
    return {way::replace({}, "To move the data to larger volumes"), recover};
  }
  return {way::set(fmt::format("{}.size", field), claim.request.c_str()),
          way_to_new_volumes(pass.cluster, claim)};
}

/// Why the API server did not take the request, and what to do.
void tell_refusal(Pass& pass,
                  const ClaimView& claim,
                  const StorageDecision& wanted,
                  std::string_view field,
                  Error error) {
  if (wanted.kind == StorageDecisionKind::TakeBack) {
    pass.problem(stalling(
        "StorageShrinkNotSupported",
        fmt::format("Kubernetes before 1.32 cannot take back the request for {} of {}. The server "
                    "goes on with {}.",
                    claim.request,
                    claim.name,
                    claim.capacity),
        {way_to_new_volumes(pass.cluster, claim),
         way::set(fmt::format("{}.size", field), claim.request.c_str(), "Or, to keep the request")},
        {claim.name}));
  } else {
    // The API server's words begin with the name of the PVC, which would keep several from sharing
    // a sentence.
    constexpr std::string_view kRefused = "is forbidden: ";
    const auto at = error.message.find(kRefused);
    pass.problem(stalling(
        "StorageResizeNotSupported",
        fmt::format(
            "Kubernetes refuses to grow {} to {}: {}",
            claim.name,
            wanted.size,
            excerpt(error.message.substr(at == std::string::npos ? 0 : at + kRefused.size()), 150)),
        ways_without_expansion(pass, claim, field),
        {claim.name}));
  }
  pass.poll_after(std::chrono::minutes{5});
}

async::Task<void> resize(Pass& pass, ClaimView claim, StorageDecision wanted, std::string field) {
  kube::Object patch;
  kube::make_at(patch, {"metadata"})["uid"] = claim.uid;
  kube::make_at(patch, {"metadata", "annotations"})[api::kAskedSizeAnnotation] = wanted.size;
  kube::make_at(patch, {"spec", "resources", "requests"})["storage"] = wanted.size;
  const auto written =
      co_await pass.patch(pass.ref(kube::kPersistentVolumeClaims, claim.name), std::move(patch));
  if (written) {
    pass.services.store.write_through(kube::kPersistentVolumeClaims, written.value(), 0);
    pass.event(false,
               "PVCResize",
               "Resize",
               wanted.kind == StorageDecisionKind::Grow
                   ? fmt::format("PersistentVolumeClaim {} grows from {} to {}.",
                                 claim.name,
                                 claim.request,
                                 wanted.size)
                   : fmt::format("PersistentVolumeClaim {} does not ask for {} any more; its "
                                 "volume has {}.",
                                 claim.name,
                                 claim.request,
                                 claim.capacity));
  } else if (written.is(ErrorKind::Invalid) || written.is(ErrorKind::Forbidden)) {
    tell_refusal(pass, claim, wanted, field, written.error());
  } else {
    pass.failed(written.error(), "PersistentVolumeClaim " + claim.name + " could not be changed");
  }
}

/// True when it is gone or on its way.
async::Task<bool> remove(Pass& pass, kube::Ref ref, kube::DeleteOptions options) {
  forget_made(pass, ref);
  return pass.remove(std::move(ref), std::move(options));
}

/// Removes a claim that never had a volume, so that the StatefulSet makes it as spec says now. One
/// with the old claim template in it goes first, its pods stay, and the next pass makes it again.
async::Task<void> make_anew(Pass& pass, ClaimView claim) {
  // A backup tool may be about to put the data of a returning cluster into it.
  if (api::is_blocked(api::Action::Recreate, pass.cluster) || pass.workload.returning) {
    co_return;
  }
  // The StatefulSet goes first, and an old list shows no volume where there is one by now.
  kube::Ref again = pass.ref(kube::kPersistentVolumeClaims, claim.name);
  co_await read_again(pass, std::move(again));
  const Observation& seen = pass.observe();
  const bool as_before =
      std::any_of(seen.claims.begin(), seen.claims.end(), [&claim](const auto& entry) {
        return entry.second.uid == claim.uid &&
               entry.second.resource_version == claim.resource_version;
      });
  if (!as_before) {
    pass.outdated = true;
    co_return;
  }
  if (seen.stateful_set && !claims_are_as_wanted(pass.cluster, *seen.stateful_set)) {
    const StatefulSetView set = *seen.stateful_set;
    kube::DeleteOptions options;
    options.uid = set.uid;
    options.propagation = "Orphan";
    kube::Ref ref = pass.ref(kube::kStatefulSets, api::stateful_set_name(pass.cluster));
    const bool gone = co_await remove(pass, std::move(ref), std::move(options));
    if (!gone) {
      co_return;
    }
  }
  kube::DeleteOptions options;
  options.permit =
      servers::vouch<servers::Ground::Unused>(servers::Change::EmptyVolume, claim.name).server();
  options.uid = claim.uid;
  options.resource_version = claim.resource_version;  // it may have got a volume meanwhile
  const bool gone = co_await remove(
      pass, pass.ref(kube::kPersistentVolumeClaims, claim.name), std::move(options));
  if (gone) {
    pass.audit("VolumeDeleted", {{"claim", claim.name}, {"reason", "NeverBound"}});
    pass.event(false,
               "PVCMadeAnew",
               "Repair",
               fmt::format("PersistentVolumeClaim {} never had a volume; it is made anew as "
                           "spec.storage says now.",
                           claim.name));
  }
}

/// The servers that keep their volumes and cannot take part in a quorum now.
std::vector<std::string> others_away(const Observation& seen,
                                     const std::vector<std::string>& losing) {
  std::vector<std::string> away = missing_pods(seen);
  for (const auto& [ordinal, pod] : seen.pods) {
    const bool takes_part = (pod.ready || pod.stale_cache) && !pod.deleting;
    if (!takes_part && std::ranges::count(losing, pod.name) == 0) {
      away.push_back(pod.name);
    }
  }
  return away;
}

async::Task<void> report_deleted_volumes(Pass& pass) {
  std::vector<std::string> names;
  bool stale = false;
  for (const PodView& pod : pods_losing_volumes(pass.observe())) {
    // The watch of claims may be ahead of the watch of pods.
    const auto live = co_await pass.services.api.get(pass.ref(kube::kPods, pod.name));
    if (live ? kube::uid_of(*live) == pod.uid && !kube::is_deleting(*live)
             : !live.is(ErrorKind::NotFound)) {
      names.push_back(pod.name);
      stale |= pod.stale_cache;
    }
  }
  if (names.empty()) {
    co_return;
  }
  const auto& green = pass.observe().green.pods;
  const auto lasts = [](const auto& pod) { return pod.second.ready && !pod.second.loses_volume; };
  const api::BackupStatus backup = api::backup_status(pass.cluster);
  const bool backups_work = at(pass.cluster.spec, schema::kSpec.backup).is_object() &&
                            backup.consecutive_failures == 0 && !backup.blocked &&
                            !api::store_problem(backup, true);
  Ways ways{
      {.action = backups_work ? api::Remedy::Backup : api::Remedy::SaveSnapshot, .when = "First"}};
  if (std::max(pass.observe().pods.size(), green.size()) < 3) {
    ways.push_back(!green.empty() && std::ranges::all_of(green, lasts)
                       ? way::wait("If the new servers can take over")
                       : way::repair({}, "Roll back any upgrade or replacement that waits"));
    ways.push_back(way::set("spec.replicas", 3, "To have enough servers to copy the data from"));
  }
  if (const auto away = others_away(pass.observe(), names); !away.empty()) {
    ways.push_back(way::repair(
        "pod/" + away.front(),
        fmt::format("Delete no pod yet, because the data needs {} to be Ready", some_of(away))));
  } else {
    ways.push_back(way::delete_pods(
        {names.front()},
        fmt::format(
            "Only one pod at a time, and while there are three or more voters, all of them Ready{}",
            stale ? " or only waiting for a restart" : "")));
  }
  pass.problem(degrading("VolumeBeingDeleted",
                         fmt::format("Somebody deleted the PVC or the files of {}. Such a server "
                                     "loses its data when its pod ends, so drains wait.",
                                     some_of(names)),
                         std::move(ways),
                         names));
}

bool replaces_all_volumes(const api::Cluster& cluster) {
  if (api::has_new_request(cluster)) {
    return api::wanted_volumes(cluster).server.empty();
  }
  return api::is_replacing(cluster) && !replaces_one_volume(*api::blue_green_colours(cluster));
}

/// `asking`: the cluster whose spec.storage these servers have; `field`: what people call that.
/// `set` is not copied, because every pass comes here. It outlives the call.
async::Task<void> keep_volumes(Pass& pass,
                               const ServerSet& set,
                               api::Cluster asking,
                               std::string field) {
  const WallTime now = pass.services.clock.wall_now();
  const bool of_voters = set.name != api::read_set_name(pass.cluster);
  // These volumes are about to go. Expanding them, or reporting that they differ, helps nobody.
  // A replacement is also under way while a cluster that was applied again waits for its servers.
  const bool leaving = (pass.workload.initialized || api::is_replacing(pass.cluster)) &&
                       !api::has_no_votes(pass.cluster) &&
                       (servers::has_edited_volumes(api::wanted_volumes(asking), set) ||
                        (of_voters && replaces_all_volumes(pass.cluster)));
  for (const auto& [ordinal, claim] : set.claims) {
    if (claim.deleting || (leaving && !claim.never_bound)) {
      continue;
    }
    const auto pod = set.pods.find(ordinal);
    if (!of_voters && pod == set.pods.end()) {
      continue;  // it is about to be deleted
    }
    if (!of_voters && pod->second.loses_volume && !pod->second.deleting) {
      const std::string& name = pod->second.name;
      pass.problem(degrading("VolumeBeingDeleted",
                             fmt::format("Somebody deleted the files of read replica {}.", name),
                             {way::delete_pods({name}, "To let it join again")},
                             {name}));
    }
    StorageDecision decision =
        decide_storage(asking, claim, pod == set.pods.end() ? nullptr : &pod->second, now, field);
    if (decision.kind == StorageDecisionKind::Grow ||
        decision.kind == StorageDecisionKind::TakeBack) {
      co_await resize(pass, claim, std::move(decision), field);
    } else if (decision.kind == StorageDecisionKind::MakeAnew && of_voters) {
      co_await make_anew(pass, claim);  // read replicas begin anew in their own step
    } else if (decision.kind == StorageDecisionKind::Remount && prerequisites_met(pass)) {
      co_await try_restart(pass, api::Action::Repair, pod->second, std::move(decision.message));
    } else if (decision.kind == StorageDecisionKind::Report) {
      const bool needs_edit = decision.reason.blocks_ready();
      pass.problem({.reason = decision.reason,
                    .message = decision.message,
                    .needs_person = needs_edit,
                    .ways = decision.ways,
                    .subjects = {claim.name}});
    }
  }
}

}  // namespace

async::Task<Next> step_storage(Pass& pass) {
  co_await report_deleted_volumes(pass);
  // Only spec is read, and status is most of a cluster.
  api::Cluster asking{.key = pass.cluster.key, .spec = pass.cluster.spec};
  co_await keep_volumes(pass, pass.observe(), std::move(asking), "spec.storage");
  if (api::read_replicas(pass.cluster) > 0) {
    const bool own = !object_at(pass.cluster.spec, schema::kSpec.readReplicas.storage).empty();
    std::string field = own ? "spec.readReplicas.storage" : "spec.storage";
    const ServerSet set = servers::read_replica_set(pass.services.store, pass.cluster);
    co_await keep_volumes(pass, set, api::as_read_replicas(pass.cluster), std::move(field));
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
