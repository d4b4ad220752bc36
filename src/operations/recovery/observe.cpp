#include "observe.hpp"

#include "../job/outdated.hpp"
#include "../job/pod_trouble.hpp"
#include "decide_survey.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::operations::recovery {
namespace {

constexpr std::string_view kDataPrefix = "data-";

bool is_server(const api::Cluster& cluster, std::string_view pod) {
  return api::revision_of_pod(cluster, pod) || api::is_read_replica(cluster, pod);
}

Target target_of(const kube::Resource& kind,
                 const api::Cluster& cluster,
                 const kube::Cached& object) {
  return {{kind, {cluster.key.namespace_, std::string(object.name())}}, std::string(object.uid())};
}

std::set<std::string> present_sets(const api::Cluster& cluster) {
  std::set<std::string> names{api::stateful_set_name(cluster), api::read_set_name(cluster)};
  if (const auto green = api::green_colour(cluster)) {
    names.insert(api::stateful_set_name(cluster, green->revision));
  }
  return names;
}

/// The operator may not read StorageClasses, but a PVC shows how it was bound. The node on the copy
/// of an earlier recovery may be our own choice.
bool is_placed_blindly(const kube::Object& claim) {
  const auto has = [&claim](std::string_view name) {
    return !kube::annotation_of(claim, name).empty();
  };
  const bool provisioned = has("volume.kubernetes.io/storage-provisioner") ||
                           has("volume.beta.kubernetes.io/storage-provisioner");
  return provisioned &&
         (!has(resources::kSelectedNodeAnnotation) || has(api::kUpgradeOperationAnnotation));
}

std::optional<Volume> volume_of(const kube::Store& store,
                                const api::Cluster& cluster,
                                const kube::Cached& claim) {
  const std::string_view name = claim.name();
  if (!name.starts_with(kDataPrefix) || !is_server(cluster, name.substr(kDataPrefix.size()))) {
    return std::nullopt;
  }
  Volume volume;
  volume.server = name.substr(kDataPrefix.size());
  const std::string set = volume.server.substr(0, volume.server.rfind('-'));
  const kube::Object object = kube::Store::parse(claim);
  auto view = servers::view_claim(object, set);
  if (!view) {
    return std::nullopt;
  }
  volume.claim = std::move(view->second);
  volume.placed_blindly = is_placed_blindly(object);
  volume.set_aside = !present_sets(cluster).contains(set);
  volume.known_empty = volume.claim.never_bound && !volume.claim.is_filled;
  const auto* cached = store.find(kube::kPods, {cluster.key.namespace_, volume.server});
  const auto pod =
      cached == nullptr ? std::nullopt : servers::view_pod(kube::Store::parse(*cached), set);
  if (pod) {
    volume.node = pod->node;
    volume.known_empty = volume.known_empty || pod->waits_for_name;
    if (const auto started = parse_rfc3339(pod->started_at)) {
      volume.running_since = *started;
    }
  }
  return volume;
}

VolumePod read_volume_pod(const api::Cluster& cluster, const kube::Cached& cached) {
  constexpr std::size_t kLongestWords = 150;
  const kube::Object pod = kube::Store::parse(cached);
  VolumePod found;
  found.pod = target_of(kube::kPods, cluster, cached);
  if (const auto created = parse_rfc3339(kube::text_at(pod, {"metadata", "creationTimestamp"}))) {
    found.created_at = *created;
  }
  found.node = kube::text_at(pod, {"spec", "nodeName"});
  found.ended = work_has_ended(pod);
  const kube::Object& end = termination_of(pod);
  const std::string_view words = kube::text_at(end, {"message"});
  if (!end.empty() && kube::number_at(end, {"exitCode"}) == 0) {
    found.report = parse_volume_report(words);
  }
  if (const auto trouble = trouble_of(pod)) {
    found.trouble = abridged(trouble->sentence, kLongestWords);
  } else if (found.ended && !found.report) {
    found.trouble =
        words.empty() ? "its pod ended without a report" : abridged(words, kLongestWords);
  }
  found.trouble.erase(found.trouble.find_last_not_of(".\n") + 1);  // it stands inside a sentence
  return found;
}

/// It does not start, and spec was edited since it was made.
bool is_made_anew(const api::Cluster& cluster, const kube::Cached& cached) {
  const kube::Object pod = kube::Store::parse(cached);
  const bool is_refused = kube::text_at(pod, {"status", "phase"}) == "Failed";
  return !cached.deleting() && (is_refused || !work_has_ended(pod)) && trouble_of(pod) &&
         is_outdated(pod, cluster);
}

/// Gives each volume the pod of the present phase. All others are spent.
void find_volume_pods(const kube::Store& store,
                      const api::Cluster& cluster,
                      const api::RecoveryStatus& status,
                      Observation& seen) {
  const bool reads =
      status.phase == api::RecoveryPhase::Survey || status.phase == api::RecoveryPhase::Saving;
  for (const auto* pod : store.of_cluster(cluster.key, kube::kPods)) {
    if (pod->controller_uid() != cluster.uid ||
        kube::label_of(kube::Store::parse(*pod), api::kComponentLabel) != api::kRecoveryComponent) {
      continue;
    }
    const auto volume = std::ranges::find_if(seen.volumes, [&](const Volume& one) {
      return reads && resources::volume_pod_name(cluster, task_for(status, one)) == pod->name();
    });
    if (volume != seen.volumes.end() && !is_made_anew(cluster, *pod)) {
      volume->reader = read_volume_pod(cluster, *pod);
    } else if (!pod->deleting()) {
      seen.spent_pods.push_back(target_of(kube::kPods, cluster, *pod));
    }
  }
}

/// While the servers are fenced that is every one; else those of earlier generations, which a
/// backup tool or a person has brought back.
std::vector<Target> find_old_servers(const kube::Store& store, const api::Cluster& cluster) {
  const bool all = api::are_servers_fenced(cluster);
  const std::string generation = std::to_string(api::raft_generation(cluster));
  std::vector<Target> found;
  if (!all && api::raft_generation(cluster) == 0) {
    return found;
  }
  for (const kube::Resource& kind : {kube::kStatefulSets, kube::kPods}) {
    const bool is_set = kind == kube::kStatefulSets;
    for (const auto* cached : store.of_cluster(cluster.key, kind)) {
      const std::string pod = std::string(cached->name()) + (is_set ? "-0" : "");
      if (!is_server(cluster, pod)) {
        continue;
      }
      const kube::Object object = kube::Store::parse(*cached);
      const kube::Object& labelled =
          is_set ? kube::object_at(object, {"spec", "template"}) : object;
      // A pod on a node that is gone never ends by itself.
      const bool goes =
          cached->deleting() &&
          (is_set || kube::number_at(object, {"metadata", "deletionGracePeriodSeconds"}) == 0);
      if (!goes && (all || kube::label_of(labelled, api::kGenerationLabel) != generation)) {
        found.push_back(target_of(kind, cluster, *cached));
      }
    }
  }
  return found;
}

std::string find_obstacle(const kube::Store& store,
                          const api::Cluster& cluster,
                          const std::string& spec_problem,
                          const std::optional<api::Blocker>& blocker,
                          int generation) {
  constexpr std::size_t kLongestSetName = 52;  // with its hash it is the value of a label
  constexpr std::size_t kLongestRefusal = 240;
  if (!spec_problem.empty()) {
    return "The new servers cannot be made from this spec: " +
           abridged(spec_problem, kLongestRefusal);
  }
  for (const auto* cached : store.of_cluster(cluster.key, kube::kOpenBaoRestores)) {
    const auto restore = api::parse_restore(kube::Store::parse(*cached));
    if (restore && !restore->settled()) {
      return fmt::format(
          "OpenBaoRestore {} has not ended, and could replace the recovered data. End it first.",
          cached->name());
    }
  }
  // While a returning cluster waits for a leader, no condition reports this.
  if (!cluster.annotation(api::kRestoreHoldAnnotation).empty()) {
    return fmt::format(
        "Annotation {} reserves the cluster for a restore that is not under way any more. Remove "
        "it.",
        api::kRestoreHoldAnnotation);
  }
  if (blocker && !blocker->refused) {
    return blocker->message() + (blocker->state == api::State::Restoring
                                     ? ""
                                     : " Bring the missing servers back instead.");
  }
  if (api::stateful_set_name(cluster, api::revision_of_generation(generation)).size() >
      kLongestSetName) {
    return "The cluster's name is too long for the names of new servers. Restore a snapshot into a "
           "new cluster instead.";
  }
  return {};
}

}  // namespace

const Volume* Observation::volume(std::string_view server) const {
  const auto found = std::ranges::find(volumes, server, &Volume::server);
  return found == volumes.end() ? nullptr : &*found;
}

int free_generation(const kube::Store& store, const api::Cluster& cluster) {
  const auto claims = store.of_cluster(cluster.key, kube::kPersistentVolumeClaims);
  for (int generation = api::raft_generation(cluster) + 1;; ++generation) {
    const std::string start =
        fmt::format("{}{}-",
                    kDataPrefix,
                    api::stateful_set_name(cluster, api::revision_of_generation(generation)));
    const auto has_name = [&start](const kube::Cached* claim) {
      return claim->name().starts_with(start);
    };
    if (std::ranges::none_of(claims, has_name)) {
      return generation;
    }
  }
}

Observation observe(const kube::Store& store,
                    const api::Cluster& cluster,
                    const std::string& spec_problem,
                    WallTime now) {
  const auto status = api::recovery_status(cluster).value_or(api::RecoveryStatus{});
  Observation seen;
  seen.cluster = cluster.key.name;
  seen.namespace_ = cluster.key.namespace_;
  seen.cluster_uid = cluster.uid;
  seen.now = now;
  seen.deleting = cluster.deleting;
  seen.paused = cluster.paused();
  const auto blocker = api::blocker(api::Action::Recover, cluster, {.takes_lock = true});
  seen.refusal = blocker && blocker->refused ? blocker->message() : "";
  seen.request = cluster.annotation(api::kRecoverAnnotation);
  seen.approval = cluster.annotation(api::kRecoverFromAnnotation);
  seen.highest_index =
      static_cast<std::uint64_t>(number_at(cluster.status, schema::kStatus.workload.highestIndex));
  seen.free_generation = free_generation(store, cluster);
  seen.obstacle = find_obstacle(store, cluster, spec_problem, blocker, seen.free_generation);
  // A peer that leads without the servers here is no reason to refuse their promotion.
  if (const auto standby = api::standby_status(cluster);
      standby && api::follows_peer(cluster) && !standby->has_diverged()) {
    seen.leader = standby->peer_leader;
  }
  if (const auto other = api::other_site(cluster); other && !api::follows_peer(cluster)) {
    seen.standby_advice = fmt::format("Site {} may have newer data. ", other->name);
  }
  seen.wanted_volumes = api::wanted_volumes(cluster);
  for (const auto* claim : store.of_cluster(cluster.key, kube::kPersistentVolumeClaims)) {
    auto volume = volume_of(store, cluster, *claim);
    const bool is_copy =
        volume && volume->set_aside && !status.operation_id.empty() &&
        kube::annotation_of(kube::Store::parse(*claim), api::kUpgradeOperationAnnotation) ==
            status.operation_id;
    if (is_copy && !claim->deleting()) {
      seen.copy = target_of(kube::kPersistentVolumeClaims, cluster, *claim);
    } else if (volume && !(volume->set_aside && claim->deleting())) {
      seen.volumes.push_back(std::move(*volume));
    }
  }
  std::ranges::sort(seen.volumes, {}, &Volume::server);
  find_volume_pods(store, cluster, status, seen);
  seen.old_servers = find_old_servers(store, cluster);
  seen.servers = servers::read_set(store, cluster, api::serving_revision(cluster));
  seen.replicas = static_cast<int>(cluster.replicas());
  return seen;
}

}  // namespace baokeeper::operations::recovery
