#include "scenario/invariants.hpp"

#include "scenario/promises/kit_promise.hpp"
#include "scenario/promises/least_rights.hpp"
#include "scenario/promises/snapshot_invariants.hpp"
#include "scenario/promises/undo_invariants.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/rehearsal/copy.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/base/server_report.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

namespace baokeeper::scenario {
namespace {

using kube::text_at;

constexpr std::chrono::seconds kBetweenStepDowns{12};

/// Image of the server's container in a pod's spec.
std::string image_in(const kube::Object& spec) {
  for (const auto& entry : kube::array_at(spec, {"containers"})) {
    const auto* container = entry.if_object();
    if (container != nullptr && text_at(*container, {"name"}) == api::kServerContainer) {
      return std::string(text_at(*container, {"image"}));
    }
  }
  return {};
}

bool locked_by_upgrade(const kube::Object& cluster) {
  const auto& lock = kube::object_at(cluster, {"status", "operationLock"});
  return text_at(lock, {"operation"}) == api::kUpgradeOperation &&
         text_at(lock, {"holder"}) == api::kUpgradeHolder;
}

/// The StatefulSet that a pod's name is of.
std::string set_of(const std::string& pod) { return pod.substr(0, pod.rfind('-')); }

std::string server_key(const std::string& pod) {
  return std::string(World::kNamespace) + "/" + pod;
}

/// A blue-green upgrade ends: its servers serve, and in the same moment it lets go of the lock.
bool is_handed_over(const sim::Change& change) {
  const auto& was = kube::object_at(*change.before, {"status", "blueGreen"});
  const auto& release = kube::object_at(*change.object, {"status", "release"});
  return locked_by_upgrade(*change.before) && text_at(was, {"phase"}) == "Cleanup" &&
         text_at(was, {"greenVersion"}) == text_at(release, {"version"}) &&
         text_at(*change.object, {"status", "blueGreen", "phase"}) == "Idle";
}

/// The servers are a standby's, or a recovery replaces all of them.
bool has_no_leader_to_keep(const sim::Change& change) {
  const auto role = text_at(*change.object, {"status", "standby", "phase"});
  return (!role.empty() && role != "Leading") ||
         kube::at(*change.before, {"status", "recovery", "generation"}) !=
             kube::at(*change.object, {"status", "recovery", "generation"});
}

/// "c-0" is of "c", "c-1-0" is not.
bool is_server_of(std::string_view pod, std::string_view set) {
  return pod.size() > set.size() + 1 && pod.starts_with(set) && pod[set.size()] == '-' &&
         pod.find('-', set.size() + 1) == std::string_view::npos;
}

bool goes_with_namespace(World& world, const sim::Change& change) {
  return kube::is_deleting(
      world.server.object({kube::kNamespaces, {"", change.ref.key.namespace_}}));
}

bool is_of_a_server(World& world, const kube::Ref& ref) {
  if (ref.resource == kube::kPersistentVolumeClaims) {
    return ref.key.name.starts_with("data-");
  }
  return ref.resource == kube::kPods &&
         !kube::label_of(world.server.object(ref), "statefulset.kubernetes.io/pod-name").empty();
}

/// A new operator changes the template of read replicas without a restart, so revisions may differ.
int pods_with_settings_of(World& world, const kube::Object& set) {
  const auto wanted =
      kube::annotation_of(kube::object_at(set, {"spec", "template"}), api::kSettingsHashAnnotation);
  int count = 0;
  for (const auto& pod : world.server.store().list(kube::kPods, kube::key_of(set).namespace_)) {
    count += static_cast<int>(kube::controller_uid_of(*pod) == kube::uid_of(set) &&
                              kube::annotation_of(*pod, api::kSettingsHashAnnotation) == wanted);
  }
  return count;
}

bool is_rehearsal_copy(const kube::Object& cluster) {
  return !kube::annotation_of(cluster, api::kRehearsalAttemptAnnotation).empty();
}

}  // namespace

Invariants::Invariants(World& world) : world_(world) {
  key_observer_ = watch_keys_of_backups(world_, [this] { return by_hand_ > 0; });
  observer_ = world_.server.store().observe([this](const sim::Change& change) {
    if (const std::string rule = broken_undo_rule(world_, change); !rule.empty()) {
      report(rule);
    }
    see_placement(change);
    if (by_hand_ == 0) {
      check_policy_of_copy(world_, change);
    }
    if (world_.nodes().is_acting()) {
      return;  // an eviction is not by our hand
    }
    const auto& finalizers = kube::at(*change.object, {"metadata", "finalizers"});
    if (finalizers.is_array() && std::ranges::count(finalizers.get_array(), "orphan") > 0) {
      leave_pods_.emplace(kube::uid_of(*change.object));
    }
    if (change.ref.resource == kube::kOpenBaoRestores &&
        kube::at(*change.object, {"status", "submissionClaim"}).is_object()) {
      const auto target = text_at(*change.object, {"spec", "cluster"});
      last_claim_[fmt::format("{}/{}", change.ref.key.namespace_, target)] =
          kube::uid_of(*change.object);
    }
    if (by_hand_ == 0 && change.type == sim::Change::Type::Deleted &&
        change.ref.resource == kube::kStatefulSets &&
        !leave_pods_.contains(std::string(kube::uid_of(*change.object)))) {
      see_workload_go(change);
    }
    if (change.type == sim::Change::Type::Deleted &&
        change.ref.resource == kube::kPersistentVolumeClaims) {
      see_volume_go(change);
    }
    if (by_hand_ > 0 || change.type != sim::Change::Type::Modified) {
      // A pod without a grace period goes at once.
      const bool pod = change.ref.resource == kube::kPods;
      if (by_hand_ > 0 || !pod || change.type != sim::Change::Type::Deleted) {
        return;
      }
    }
    if (change.ref.resource == kube::kPods) {
      see_pod(change);
    } else if (change.ref.resource == kube::kStatefulSets) {
      see_stateful_set(change);
    } else if (change.ref.resource == kube::kOpenBaoClusters) {
      see_cluster(change);
    }
  });
  snapshots_ = std::make_shared<SnapshotInvariants>(world_);
}

void Invariants::report(const std::string& what) {
  world_.fleet.monitor().report(world_.clock.now(), what);
}

sim::FoundObject Invariants::cluster_of(const std::string& name) const {
  return world_.object(kube::kOpenBaoClusters, name);
}

void Invariants::look() {
  snapshots_->look();
  if (world_.clock.now() - leaders_seen_at_ >= std::chrono::milliseconds{500}) {
    see_leaders();
  }
  for (auto& [cluster, pods] : down_) {
    const auto* leader = world_.fleet.active(std::string(World::kNamespace) + "/" + cluster);
    const auto wanted = kube::number_at(cluster_of(cluster), {"spec", "replicas"});
    std::erase_if(pods, [&](const auto& taken) {
      const auto is_it = [&](const auto& member) { return member.node_id == taken.first; };
      if (leader != nullptr &&
          std::stoi(taken.first.substr(taken.first.rfind('-') + 1)) >= wanted &&
          std::ranges::none_of(leader->data().group->configuration(), is_it)) {
        return true;  // the cluster has shrunk, so it will not be back
      }
      const auto* server = world_.fleet.find(server_key(taken.first));
      return server != nullptr && server->incarnation != taken.second && server->participates() &&
             server->data().group->follows(*server);
    });
  }
}

void Invariants::see_cluster_go(const sim::Change& change) {
  if (goes_with_namespace(world_, change) || is_rehearsal_copy(*change.object)) {
    return;
  }
  const auto made_for = kube::annotation_of(*change.object, api::kRestoreTargetAnnotation);
  for (const auto& object :
       world_.server.store().list(kube::kOpenBaoRestores, change.ref.key.namespace_)) {
    const auto restore = api::parse_restore(*object);
    // One that came back without status has another UID than when it made the cluster.
    const bool came_back = restore && !restore->status.execution && !made_for.empty() &&
                           restore->status.target && !restore->status.start_time;
    if (restore && (restore->uid == made_for || came_back) && restore->disposable() &&
        restore->status.target && restore->status.target->uid == kube::uid_of(*change.object)) {
      return;
    }
  }
  report(
      fmt::format("{} was deleted, and is not a restore's own to delete", change.ref.key.text()));
}

void Invariants::see_cluster(const sim::Change& change) {
  if (kube::is_deleting(*change.object) && !kube::is_deleting(*change.before)) {
    see_cluster_go(change);
  }
  see_ready(change);
  see_stalled(change);
  const auto& before = kube::object_at(*change.before, {"status", "release"});
  const auto& after = kube::object_at(*change.object, {"status", "release"});
  const bool initialized = kube::flag_at(*change.before, {"status", "initialized"});
  const bool same = text_at(before, {"version"}) == text_at(after, {"version"}) &&
                    text_at(before, {"image"}) == text_at(after, {"image"});
  const bool may = locked_by_upgrade(*change.object) || is_rehearsal_copy(*change.object) ||
                   is_handed_over(change) || has_no_leader_to_keep(change);
  if (initialized && !before.empty() && !same && !may) {
    report(fmt::format("{}: release {} was accepted without the lock",
                       change.ref.key.text(),
                       text_at(after, {"version"})));
  }
  const auto& upgrade = kube::object_at(*change.object, {"status", "upgrade"});
  const bool was_start = text_at(before, {"version"}) == text_at(upgrade, {"fromVersion"}) &&
                         text_at(before, {"image"}) == text_at(upgrade, {"fromImage"});
  if (initialized && !before.empty() && !same && was_start) {
    see_release_left(*change.object);
  }
}

/// `kubectl wait`, Flux and Argo CD believe it.
void Invariants::see_ready(const sim::Change& change) {
  const auto cluster = api::parse_cluster(*change.object);
  const auto ready_for = [](const kube::Object& object) -> std::int64_t {
    const auto conditions = api::parse_conditions(kube::at(object, {"status", "conditions"}));
    const auto* ready = api::find(conditions, api::condition::kReady);
    const bool is_true = ready != nullptr && ready->status == api::ConditionStatus::True;
    return is_true ? ready->observed_generation : 0;
  };
  const auto generation = ready_for(*change.object);
  if (!cluster || generation != cluster->generation || ready_for(*change.before) == generation) {
    return;
  }
  const auto release = cluster->release();
  const auto wanted = api::wanted_release(*cluster, "");
  const auto set = world_.object(kube::kStatefulSets, api::stateful_set_name(*cluster));
  const auto& status = kube::object_at(set, {"status"});
  const bool rolled =
      set.empty() || (kube::number_at(status, {"observedGeneration"}) ==
                          kube::number_at(set, {"metadata", "generation"}) &&
                      text_at(status, {"currentRevision"}) == text_at(status, {"updateRevision"}));
  if (!release || !same_version(release->version, wanted.version) || !rolled) {
    report(fmt::format("{}: Ready for generation {}, and not every server runs what it asks for",
                       change.ref.key.text(),
                       generation));
  }
  const auto readers = world_.object(kube::kStatefulSets, api::read_set_name(*cluster));
  const int read_replicas = api::follows_peer(*cluster) ? 0 : api::read_replicas(*cluster);
  if (kube::number_at(readers, {"spec", "replicas"}) != read_replicas ||
      pods_with_settings_of(world_, readers) < read_replicas) {
    report(fmt::format("{}: Ready for generation {}, and the read replicas are not as it asks",
                       change.ref.key.text(),
                       generation));
  }
  if (!set.empty() && kube::number_at(set, {"spec", "replicas"}) != cluster->replicas()) {
    report(
        fmt::format("{}: Ready for generation {}, with another number of servers than it asks for",
                    change.ref.key.text(),
                    generation));
  }
}

/// Helm and Flux give up at the first Stalled=True for their edit, and may roll the edit back.
void Invariants::see_stalled(const sim::Change& change) {
  const auto stalled_for = [](const kube::Object& object) -> std::int64_t {
    const auto conditions = api::parse_conditions(kube::at(object, {"status", "conditions"}));
    const auto* stalled = api::find(conditions, api::condition::kStalled);
    const bool is_true = stalled != nullptr && stalled->status == api::ConditionStatus::True;
    return is_true ? stalled->observed_generation : 0;
  };
  const std::string name = change.ref.key.text();
  const auto before = stalled_for(*change.before);
  const auto now = stalled_for(*change.object);
  if (before == now) {
    return;
  }
  const auto again = stalled_again_.extract(name);
  if (before != 0 && now != 0) {
    stalled_again_[name] = world_.clock.now();
  } else if (again && before == kube::number_at(*change.object, {"metadata", "generation"}) &&
             world_.clock.now() - again.mapped() < std::chrono::seconds{15}) {
    report(fmt::format(
        "{}: Stalled for generation {}, which is the edit that ended it", name, before));
  }
}

/// From here on servers may change.
void Invariants::see_release_left(const kube::Object& cluster) {
  const auto& upgrade = kube::object_at(cluster, {"status", "upgrade"});
  if (!upgrade.empty() && owes_snapshot(cluster, false) &&
      !is_in_store(world_, kube::object_at(upgrade, {"snapshot"}))) {
    report(fmt::format("{}: {} was accepted before the snapshot was in the store",
                       kube::key_of(cluster).name,
                       text_at(upgrade, {"targetVersion"})));
  }
}

/// Velero may keep a copy of the empty server's volume, which no client has reached.
void Invariants::see_volume_go(const sim::Change& change) {
  const std::string name(kube::label_of(*change.object, api::kClusterLabel));
  if (kube::text_at(cluster_of(name), {"status", "workload", "restoreFrom", "stage"}) == "Empty") {
    world_.fleet.give_up_volumes(std::string(World::kNamespace) + "/" + name);
  }
}

void Invariants::see_workload_go(const sim::Change& change) {
  const std::string name(kube::label_of(*change.object, api::kClusterLabel));
  const auto cluster = cluster_of(name);
  const auto* active = world_.fleet.active(std::string(World::kNamespace) + "/" + name);
  if (cluster.empty() || kube::is_deleting(cluster) || active == nullptr ||
      goes_with_namespace(world_, change)) {
    return;
  }
  const auto& recovery = kube::object_at(cluster, {"status", "recovery"});
  const bool is_outdated =
      recovery.contains("generation") &&
      !kube::object_at(*change.object, {"spec", "template", "metadata", "labels"})
           .contains("openbao.org/raft-generation");
  if (kube::flag_at(recovery, {"rejoin"}) || is_outdated) {
    return;  // a person has given up what these servers write
  }
  if (kube::text_at(cluster, {"status", "workload", "restoreFrom", "stage"}) == "Empty") {
    return;  // no client has reached that server
  }
  for (const auto& member : active->data().group->configuration()) {
    // Where the operator has no login, it leaves the entries of read replicas to autopilot.
    const bool counts = member.voter || change.ref.key.name != name + "-read";
    if (counts && is_server_of(member.node_id, change.ref.key.name)) {
      report(fmt::format("StatefulSet {} was deleted, and {} is in the Raft configuration",
                         change.ref.key.name,
                         member.node_id));
    }
  }
}

void Invariants::see_stateful_set(const sim::Change& change) {
  const auto before = image_in(kube::object_at(*change.before, {"spec", "template", "spec"}));
  const auto after = image_in(kube::object_at(*change.object, {"spec", "template", "spec"}));
  if (before == after) {
    return;
  }
  const auto cluster = cluster_of(std::string(kube::label_of(*change.object, api::kClusterLabel)));
  const auto accepted = text_at(cluster, {"status", "release", "image"});
  if (kube::flag_at(cluster, {"status", "initialized"}) && after != accepted) {
    report(fmt::format(
        "{}: the template got {}, and {} is accepted", change.ref.key.text(), after, accepted));
  }
}

void Invariants::see_pod(const sim::Change& change) {
  const std::string cluster(kube::label_of(*change.object, api::kClusterLabel));
  const std::string pod = change.ref.key.name;
  if (cluster.empty() || image_in(kube::object_at(*change.object, {"spec"})).empty()) {
    return;  // not a server's
  }
  const auto set = world_.object(kube::kStatefulSets, set_of(pod));
  if (kube::controller_uid_of(*change.object) != kube::uid_of(set)) {
    return;  // of a set that somebody deleted
  }
  const bool was_going = kube::is_deleting(*change.before);
  const bool gone = change.type == sim::Change::Type::Deleted || kube::is_deleting(*change.object);
  const bool other_image = image_in(kube::object_at(*change.before, {"spec"})) !=
                           image_in(kube::object_at(*change.object, {"spec"}));
  const auto conditions = api::parse_conditions(kube::at(*change.before, {"status", "conditions"}));
  const auto* ready = api::find(conditions, "Ready");
  const bool was_ready = ready != nullptr && ready->status == api::ConditionStatus::True;
  const bool asked_to_restart = kube::annotation_of(*change.before, kRestartAnnotation) !=
                                kube::annotation_of(*change.object, kRestartAnnotation);
  if (gone ? !was_going : asked_to_restart) {
    taken_down(pod, cluster, false, was_ready);
  } else if (!gone && other_image) {
    taken_down(pod, cluster, true, was_ready);
  }
}

void Invariants::taken_down(const std::string& pod,
                            const std::string& cluster,
                            bool in_place,
                            bool was_ready) {
  const auto object = cluster_of(cluster);
  const auto set = world_.object(kube::kStatefulSets, set_of(pod));
  const auto* server = world_.fleet.find(server_key(pod));
  if (object.empty() || kube::is_deleting(object) || set.empty() || kube::is_deleting(set)) {
    return;  // the whole cluster goes
  }
  if (api::returning(kube::object_at(object, {"status"})) &&
      world_.fleet.active(std::string(World::kNamespace) + "/" + cluster) == nullptr) {
    return;  // nobody leads on the data of an earlier cluster: there is no quorum to keep
  }
  if (in_place && !locked_by_upgrade(object)) {
    report(fmt::format("{} got another image without the lock", pod));
  }
  if (server == nullptr || !server->spec.data->group) {
    return;
  }
  const auto& group = *server->spec.data->group;
  const auto& members = group.configuration();
  if (std::ranges::none_of(members, [&](const auto& one) { return one.node_id == pod; })) {
    return;  // it has left Raft before
  }
  if (group.has_old_keys(*server)) {
    return;  // it would refuse any other one that came back before it
  }
  const bool votes = std::ranges::any_of(
      members, [&](const auto& one) { return one.node_id == pod && one.voter; });
  if (set_of(pod) == cluster + "-read") {
    if (votes) {
      report(fmt::format("read replica {} was taken down although it votes", pod));
    }
    return;
  }
  look();
  // While all servers start, one that is not Ready may go: the others can still elect a leader.
  const bool starting = group.leader() == nullptr && !was_ready;
  std::size_t voters = 0, left = 0;
  for (const auto& member : members) {
    const auto* other = world_.fleet.find(member.server_key);
    const bool there = other != nullptr && other != server &&
                       (starting ? other->participates() : group.follows(*other));
    // Autopilot takes the vote of a server on its list at any moment, unless that server leads.
    const bool loses_vote = there && !member.wished_voter && other != group.leader();
    voters += member.voter && !loses_vote ? 1 : 0;
    left += member.voter && there && !loses_vote ? 1 : 0;
  }
  const bool can_serve =
      group.leader() != nullptr || std::ranges::any_of(members, [this](const auto& member) {
        const auto* one = world_.fleet.find(member.server_key);
        return one != nullptr && one->participates() && !sim::setup_failure(*one);
      });
  // Where no server can lead there is no service left to keep.
  const bool up = server->participates() && can_serve;
  auto& down = down_[cluster];
  std::erase_if(down, [&members](const auto& one) {  // a recovery has left the old servers behind
    return std::ranges::none_of(members,
                                [&](const auto& member) { return member.node_id == one.first; });
  });
  std::erase_if(down, [&](const auto& one) {  // without a leader there is nobody to follow
    const auto* other = world_.fleet.find(server_key(one.first));
    return starting && other != nullptr && other->incarnation != one.second &&
           other->participates();
  });
  // Only a cluster that is meant to have one or two servers may stop while one of them restarts.
  // Until it is initialized, that is server 0 alone, which no client reaches.
  const auto wanted = kube::flag_at(object, {"status", "initialized"})
                          ? std::min(kube::number_at(object, {"spec", "replicas"}),
                                     kube::number_at(set, {"spec", "replicas"}))
                          : 1;
  if (up && votes && (voters > 2 || wanted > 2) && left < voters / 2 + 1) {
    report(fmt::format("{} was taken down, and {} of {} voters are left", pod, left, voters));
  }
  if (up && !down.empty() && !down.contains(pod)) {
    report(fmt::format("{} was taken down before {} was back", pod, down.begin()->first));
  }
  const auto& upgrade = kube::object_at(object, {"status", "upgrade"});
  const bool revert = text_at(upgrade, {"targetVersion"}) == text_at(upgrade, {"fromVersion"});
  if (up && !upgrade.empty() && !revert && voters > 1 && group.leader() == server &&
      pod == set_of(pod) + "-0") {
    for (const auto& member : members) {
      const auto other = world_.object(kube::kPods, member.node_id);
      if (member.voter && member.node_id != pod && !other.empty() &&
          image_in(kube::object_at(other, {"spec"})) != text_at(upgrade, {"targetImage"})) {
        report(fmt::format("{} led and was taken down before {} was updated", pod, member.node_id));
      }
    }
  }
  // No quorum waits for a server without a vote, such as one that has just joined in a move.
  if (voters > 1 && votes) {
    down[pod] = server->incarnation;
  }
}

void Invariants::see_request(const sim::Request& request) {
  constexpr int kMostInAMinute = 200;  // what fails is tried again once a second
  check_rights(world_, request);
  if (!sim::is_write(request.verb)) {
    return;
  }
  if (request.verb == sim::Verb::Remove && is_of_a_server(world_, request.ref) &&
      (request.remove.permit.empty() || !request.ref.key.name.ends_with(request.remove.permit))) {
    report(fmt::format("{} was deleted without a permit", request.ref.text()));
  }
  Repeated& last = repeated_[{request.verb, request.ref.text()}];
  if (last.times == 0 || world_.clock.now() - last.since > std::chrono::minutes{1}) {
    last = {world_.clock.now(), 0};
  }
  if (++last.times == kMostInAMinute) {
    report(fmt::format("{} was written {} times in a minute", request.ref.text(), last.times));
  }
}

void Invariants::see_step_down(const sim::BaoCall& call) {
  if (call.path != "sys/step-down") {
    return;
  }
  const auto* server = world_.fleet.find(call.server);
  if (server == nullptr || !sim::Fleet::is_active(*server)) {
    report(fmt::format("{} was asked to step down, and does not lead", call.server));
    return;
  }
  see_successors(call);
  const auto now = world_.clock.now();
  const auto last = last_step_down_.find(server->spec.cluster);
  if (last != last_step_down_.end() && now - last->second < kBetweenStepDowns) {
    report(fmt::format("{} was asked to step down within 12 s of another", call.server));
  }
  last_step_down_[server->spec.cluster] = now;
}

void Invariants::see_successors(const sim::BaoCall& call) {
  const auto* server = call.path == "sys/step-down" ? world_.fleet.find(call.server) : nullptr;
  if (server != nullptr && sim::Fleet::is_active(*server) &&
      std::ranges::count(server->data().group->configuration(), true, &sim::Member::voter) < 2) {
    report(fmt::format("{} was asked to step down, and no other server votes", call.server));
  }
}

void Invariants::see_submission(const sim::BaoCall& call) {
  if (!call.mutating || !call.path.starts_with("sys/storage/raft/snapshot")) {
    return;
  }
  ++submissions_;
  const auto* server = world_.fleet.find(call.server);
  if (server == nullptr || !server->data().group) {
    return;
  }
  check_copy(world_, call);
  const auto slash = server->spec.cluster.find('/');
  const std::string ns = server->spec.cluster.substr(0, slash);
  const auto cluster =
      world_.server.object({kube::kOpenBaoClusters, {ns, server->spec.cluster.substr(slash + 1)}});
  // A person may delete the cluster between the claim and the request, which nothing can stop.
  const bool deleted = cluster.empty() || kube::is_deleting(cluster);
  const std::string hold =
      deleted ? last_claim_[server->spec.cluster]
              : std::string(kube::annotation_of(cluster, api::kRestoreHoldAnnotation));
  bool claimed = deleted;
  for (const auto& object : world_.server.store().list(kube::kOpenBaoRestores, ns)) {
    claimed = claimed || (kube::uid_of(*object) == hold &&
                          kube::at(*object, {"status", "submissionClaim"}).is_object());
  }
  for (const auto& member : server->data().group->configuration()) {
    const auto* other = world_.fleet.find(member.server_key);
    if (set_of(member.node_id).ends_with("-read") && other != nullptr && other->participates()) {
      report(
          fmt::format("{} got a snapshot while read replica {} ran", call.server, member.node_id));
    }
  }
  if (hold.empty() || !claimed) {
    report(fmt::format("{} got a snapshot, and no restore that holds its cluster had claimed",
                       call.server));
  }
  if (!submitted_.insert(hold).second) {
    report(fmt::format("{} got a snapshot of a restore that had sent one before", call.server));
  }
}

}  // namespace baokeeper::scenario
