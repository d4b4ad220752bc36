#include "baokeeper/servers/read.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/lost_pod.hpp"
#include "baokeeper/base/render_report.hpp"
#include "baokeeper/base/server_report.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/last_words.hpp"

#include <algorithm>
#include <charconv>

namespace baokeeper::servers {
namespace {

const kube::Object* container_status(const kube::Object& pod) {
  for (const auto& entry : kube::array_at(pod, {"status", "containerStatuses"})) {
    const auto* status = entry.if_object();
    if (status != nullptr && kube::text_at(*status, {"name"}) == api::kServerContainer) {
      return status;
    }
  }
  return nullptr;
}

/// Why the pod does not get to run: of the server's container, else of an init container, else of
/// scheduling.
void read_waiting(const kube::Object& pod, const kube::Object* server, PodView& view) {
  const auto take = [&view](const kube::Object& status) {
    const auto reason = kube::text_at(status, {"state", "waiting", "reason"});
    if (reason.empty() || reason == "PodInitializing" || reason == "ContainerCreating") {
      return false;
    }
    // The kubelet goes back and forth between these two with every try.
    view.waiting_reason =
        reason == "ErrImagePull" ? Reason("ImagePullBackOff") : Reason::from_text(reason);
    view.waiting_message = kube::text_at(status, {"state", "waiting", "message"});
    view.waiting_image = kube::text_at(status, {"image"});
    return true;
  };
  if (kube::text_at(pod, {"status", "phase"}) == "Failed") {
    // What the node says of the pod as a whole: "Evicted", "AppArmor", "OutOfcpu", ...
    const auto reason = kube::text_at(pod, {"status", "reason"});
    view.failed = true;
    view.waiting_reason = reason.empty() ? Reason("PodFailed") : Reason::from_text(reason);
    view.waiting_message = kube::text_at(pod, {"status", "message"});
    return;
  }
  if (server != nullptr && take(*server)) {
    view.waiting_image = view.image;  // status names the image of the container that ran last
    return;
  }
  for (const auto& entry : kube::array_at(pod, {"status", "initContainerStatuses"})) {
    if (entry.is_object() && take(entry.get_object())) {
      return;
    }
  }
  for (const auto& entry : kube::array_at(pod, {"status", "conditions"})) {
    const auto* condition = entry.if_object();
    if (condition != nullptr && kube::text_at(*condition, {"type"}) == "PodScheduled" &&
        kube::text_at(*condition, {"status"}) == "False") {
      view.waiting_reason = Reason::from_text(kube::text_at(*condition, {"reason"}));
      view.waiting_message = kube::text_at(*condition, {"message"});
      return;
    }
  }
}

/// What the init container reported when it ended last.
void read_report(const kube::Object& pod, PodView& view) {
  for (const auto& entry : kube::array_at(pod, {"status", "initContainerStatuses"})) {
    const auto* status = entry.if_object();
    if (status != nullptr && kube::text_at(*status, {"name"}) == api::kInitContainer) {
      const bool ended = !kube::object_at(*status, {"state", "terminated"}).empty();
      // One that waits has ended once, to be seen, and runs again.
      const auto report = parse_render_report(
          kube::text_at(*status, {ended ? "state" : "lastState", "terminated", "message"}));
      view.waits_for_name = report.waits_for_name;
      view.found_no_data = report.data_directory_empty;
      view.room = report.tells_room ? VolumeRoom::Enough : VolumeRoom::Unknown;
      view.watches = report.watches;
      view.rendered_hash = ended ? report.config_hash : std::string();
    }
  }
}

/// How a container ended last; an empty object where it never did.
const kube::Object& last_end(const kube::Object& status) {
  const auto& now = kube::object_at(status, {"state", "terminated"});
  return now.empty() ? kube::object_at(status, {"lastState", "terminated"}) : now;
}

/// How the server ended last, or what has to run before it. "Error" and "Completed" say no more
/// than the exit code.
void read_end(const kube::Object& pod, const kube::Object* server, PodView& view) {
  const auto take_reason = [&view](const kube::Object& ended) {
    const auto reason = kube::text_at(ended, {"reason"});
    if (reason != "Error" && reason != "Completed") {
      view.end_reason = Reason::from_text(reason);
    }
    view.ended_by_node =
        node_is_to_blame(Reason::from_text(reason), kube::text_at(ended, {"message"}));
  };
  if (server != nullptr && !last_end(*server).empty()) {
    const kube::Object& ended = last_end(*server);
    view.last_exit = static_cast<int>(kube::number_at(ended, {"exitCode"}));
    view.last_words = telling_part(kube::text_at(ended, {"message"}));
    if (const auto finished = parse_rfc3339(kube::text_at(ended, {"finishedAt"}))) {
      view.ended_at = *finished;
    }
    take_reason(ended);
    return;
  }
  for (const auto& entry : kube::array_at(pod, {"status", "initContainerStatuses"})) {
    const auto* status = entry.if_object();
    if (status != nullptr && kube::number_at(last_end(*status), {"exitCode"}) != 0) {
      take_reason(last_end(*status));
    }
  }
}

/// Crashes that the pod's status does not show. REQUIRES: the view has the container's start and
/// end.
void read_restarts_inside(const kube::Object& pod, PodView& view) {
  const std::string_view report = kube::annotation_of(pod, kServerRestartedAnnotation);
  view.restarts_inside = restarts_in(report.substr(report.find(' ') + 1));
  if (!reported_since(report, view.started_at)) {
    return;
  }
  view.container_started_at = view.started_at;
  view.started_at = report.substr(0, report.find(' '));
  view.last_exit = exit_code_in(report);
  view.last_words.clear();
  if (std::exchange(view.ended_by_node, false)) {
    view.end_reason = {};
  }
}

/// Without a revision a claim is of the StatefulSet that has none in its name.
bool is_of_revision(const kube::Object& claim,
                    const api::Cluster& cluster,
                    std::string_view revision) {
  const kube::Object wanted = api::base_labels(cluster.key.name, revision);
  const bool labelled = std::all_of(wanted.begin(), wanted.end(), [&](const auto& label) {
    return label.key() == api::kInstanceLabel ||  // taken off: resources/unowned.hpp
           kube::label_of(claim, label.key()) == label.value().as_string();
  });
  return labelled && kube::label_of(claim, api::kRevisionLabel) == revision;
}

}  // namespace

std::string server_image(const kube::json::array& containers) {
  for (const auto& entry : containers) {
    const auto* container = entry.if_object();
    if (container != nullptr && kube::text_at(*container, {"name"}) == api::kServerContainer) {
      return std::string(kube::text_at(*container, {"image"}));
    }
  }
  return {};
}

std::optional<int> ordinal_of(std::string_view name, std::string_view stateful_set) {
  if (name.size() < stateful_set.size() + 2 || !name.starts_with(stateful_set) ||
      name[stateful_set.size()] != '-') {
    return std::nullopt;
  }
  const std::string_view digits = name.substr(stateful_set.size() + 1);
  int ordinal = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), ordinal);
  const bool leading_zero = digits.size() > 1 && digits.front() == '0';
  if (error != std::errc{} || end != digits.data() + digits.size() || ordinal < 0 || leading_zero) {
    return std::nullopt;
  }
  return ordinal;
}

StatefulSetView view_stateful_set(const kube::Object& object) {
  StatefulSetView view;
  view.deleting = kube::is_deleting(object);
  view.uid = kube::uid_of(object);
  view.resource_version = kube::resource_version_of(object);
  view.rendered_hash = kube::annotation_of(object, "openbao.org/rendered-hash");
  view.template_hash = kube::annotation_of(object, "openbao.org/template-hash");
  view.replicas = static_cast<int>(kube::number_at(object, {"spec", "replicas"}, 1));
  view.partition = static_cast<int>(
      kube::number_at(object, {"spec", "updateStrategy", "rollingUpdate", "partition"}, 0));
  view.on_delete = kube::text_at(object, {"spec", "updateStrategy", "type"}) == "OnDelete";
  for (const auto& entry : kube::array_at(object, {"spec", "volumeClaimTemplates"})) {
    const auto* claim = entry.if_object();
    if (claim != nullptr &&
        kube::text_at(*claim, {"metadata", "name"}) != api::kAuditClaimTemplate) {
      view.claim_size = kube::text_at(*claim, {"spec", "resources", "requests", "storage"});
      view.claim_class = kube::text_at(*claim, {"spec", "storageClassName"});
    }
  }
  view.current_revision = kube::text_at(object, {"status", "currentRevision"});
  view.update_revision = kube::text_at(object, {"status", "updateRevision"});
  view.status_is_current = kube::number_at(object, {"status", "observedGeneration"}, -1) >=
                           kube::number_at(object, {"metadata", "generation"}, 0);
  view.ready_replicas = static_cast<int>(kube::number_at(object, {"status", "readyReplicas"}));
  view.updated_replicas = static_cast<int>(kube::number_at(object, {"status", "updatedReplicas"}));
  view.image = server_image(kube::array_at(object, {"spec", "template", "spec", "containers"}));
  return view;
}

std::optional<PodView> view_pod(const kube::Object& object, std::string_view stateful_set) {
  PodView view;
  view.ns = kube::text_at(object, {"metadata", "namespace"});
  view.name = kube::text_at(object, {"metadata", "name"});
  const auto ordinal = ordinal_of(view.name, stateful_set);
  if (!ordinal) {
    return std::nullopt;
  }
  view.ordinal = *ordinal;
  view.uid = kube::uid_of(object);
  view.resource_version = kube::resource_version_of(object);
  view.node = kube::text_at(object, {"spec", "nodeName"});
  view.spread = kube::label_of(object, api::kSpreadLabel);
  for (const auto& finalizer : kube::array_at(object, {"metadata", "finalizers"})) {
    if (finalizer.is_string()) {
      view.finalizers.emplace_back(finalizer.get_string());
    }
  }
  if (const auto by = parse_rfc3339(kube::text_at(object, {"metadata", "deletionTimestamp"}))) {
    view.ends_by = by.value();
  }
  view.ip = kube::text_at(object, {"status", "podIP"});
  view.revision = kube::label_of(object, api::kControllerRevisionLabel);
  view.deleting = kube::is_deleting(object);
  const auto created = parse_rfc3339(kube::text_at(object, {"metadata", "creationTimestamp"}));
  if (created) {
    view.created_at = created.value();
  }
  view.in_services = is_in_services(object);
  view.lost_since = lost_since(object);
  view.labelled_server = kube::label_of(object, api::kComponentLabel) == api::kServerComponent;
  view.labelled_leaving = kube::label_of(object, api::kComponentLabel) == api::kLeavingComponent;
  view.labelled_active = kube::label_of(object, "openbao-active") == "true";
  view.labelled_initialized = kube::label_of(object, api::kInitializedLabel) == "true";
  view.forwards_reads = kube::label_of(object, api::kForwardsReadsLabel) == "true";
  view.labels_itself = !kube::annotation_of(object, api::kLabelsItselfAnnotation).empty();
  view.serves_acme = !kube::annotation_of(object, api::kAcmeAnnotation).empty();
  view.admitted = !kube::annotation_of(object, api::kAdmittedAnnotation).empty();
  view.config_hash = kube::annotation_of(object, api::kConfigHashAnnotation);
  view.settings = kube::annotation_of(object, api::kSettingsHashAnnotation);
  read_report(object, view);
  // Its later releases label their servers as we do. Our pods tell which configuration they used,
  // or have an annotation of ours.
  view.of_another = kube::label_of(object, api::kComponentLabel).empty() ||
                    (view.rendered_hash.empty() &&
                     kube::annotation_of(object, api::kRequestReadAnnotation).empty());
  const auto room = parse_volume_room(kube::annotation_of(object, kVolumeRoomAnnotation));
  view.room = room == VolumeRoom::Unknown ? view.room : room;
  view.has_whole_log = kube::annotation_of(object, kRaftLogAnnotation) == kWholeLog;
  view.loses_volume = kube::annotation_of(object, kRaftLogAnnotation) == kLostLog;
  view.overwritten = kube::annotation_of(object, kRaftLogAnnotation) == kOverwrittenLog;
  view.behind_standby =
      !view.ready && kube::annotation_of(object, kRaftLogAnnotation) == kBehindStandby;
  for (const auto& entry : kube::array_at(object, {"spec", "containers"})) {
    const auto* container = entry.if_object();
    if (container != nullptr && kube::text_at(*container, {"name"}) == api::kServerContainer) {
      view.image = kube::text_at(*container, {"image"});
      view.memory_limit = kube::text_at(*container, {"resources", "limits", "memory"});
    }
  }
  const kube::Object* server = container_status(object);
  read_waiting(object, server, view);
  read_end(object, server, view);
  if (server != nullptr) {
    view.started_at = kube::text_at(*server, {"state", "running", "startedAt"});
    view.running = !view.started_at.empty();
    view.restarts = kube::number_at(*server, {"restartCount"});
    const auto waits = kube::text_at(*server, {"state", "waiting", "reason"});
    view.lacks_image = waits == "ErrImagePull" || waits == "ImagePullBackOff";
  }
  read_restarts_inside(object, view);
  const auto reported = [&](std::string_view annotation) {
    return reported_since(kube::annotation_of(object, annotation), view.started_at);
  };
  if (const auto error = reported(kSetupErrorAnnotation)) {
    view.setup_error = without_secrets(*error);
  }
  const auto stale = reported(kStaleCacheAnnotation);
  view.stale_cache = stale.has_value();
  if (stale == kStaleUntilAsked) {
    view.stale_report = kube::annotation_of(object, kStaleCacheAnnotation);
    view.asked_to_restart =
        time_of_answer(kube::annotation_of(object, kRestartAnnotation), view.stale_report);
  }
  view.not_serving = without_secrets(reported(kNotServingAnnotation).value_or(""));
  view.seal_error = without_secrets(reported(kSealErrorAnnotation).value_or(""));
  view.silent_peers = without_secrets(reported(kSilentPeersAnnotation).value_or(""));
  view.leader_killed = without_secrets(kube::annotation_of(object, kLeaderKilledAnnotation));
  // The kubelet needs two probes to say so.
  view.ready = view.in_services && !view.stale_cache && view.not_serving.empty();
  const std::string_view noted = kube::annotation_of(object, kStartedWithAnnotation);
  const std::string this_start = view.container_start() + " ";
  view.started_with = noted.starts_with(this_start) ? noted.substr(this_start.size()) : view.image;
  view.runs_spec_image = view.running && view.started_with == view.image;
  // The kubelet has not started the changed image yet: the one that keeps ending is the one before.
  const bool same_container =
      noted.starts_with(view.uid + "/" + std::to_string(view.restarts) + "/");
  if (view.waiting_reason == "CrashLoopBackOff" && same_container &&
      !noted.ends_with(" " + view.image)) {
    view.waiting_reason.clear();
    view.waiting_message.clear();
  }
  return view;
}

std::optional<std::pair<int, ClaimView>> view_claim(const kube::Object& object,
                                                    std::string_view stateful_set) {
  ClaimView view;
  view.name = kube::text_at(object, {"metadata", "name"});
  constexpr std::string_view kPrefix = "data-";
  if (!view.name.starts_with(kPrefix)) {
    return std::nullopt;
  }
  const auto ordinal = ordinal_of(std::string_view(view.name).substr(kPrefix.size()), stateful_set);
  if (!ordinal) {
    return std::nullopt;
  }
  view.uid = kube::uid_of(object);
  view.resource_version = kube::resource_version_of(object);
  view.deleting = kube::is_deleting(object);
  view.bound = kube::text_at(object, {"status", "phase"}) == "Bound";
  view.owner_uid = kube::annotation_of(object, api::kOwnerUidAnnotation);
  view.raft_domain = kube::annotation_of(object, api::kRaftDomainAnnotation);
  view.request = kube::text_at(object, {"spec", "resources", "requests", "storage"});
  view.capacity = kube::text_at(object, {"status", "capacity", "storage"});
  view.storage_class = kube::text_at(object, {"spec", "storageClassName"});
  view.asked_size = kube::annotation_of(object, api::kAskedSizeAnnotation);
  view.never_bound = kube::text_at(object, {"status", "phase"}) == "Pending" &&
                     kube::text_at(object, {"spec", "volumeName"}).empty();
  for (const auto* source : {"dataSource", "dataSourceRef", "selector"}) {
    view.is_filled |= !kube::object_at(object, {"spec", source}).empty();
  }
  for (const auto& entry : kube::array_at(object, {"status", "conditions"})) {
    const auto* condition = entry.if_object();
    if (condition == nullptr || kube::text_at(*condition, {"status"}) != "True") {
      continue;
    }
    const auto type = kube::text_at(*condition, {"type"});
    view.resize_needs_restart |= type == "FileSystemResizePending";
    view.resize_failed |= type == "ControllerResizeError";
  }
  return std::pair{*ordinal, std::move(view)};
}

int running_replicas(const kube::Store& store, const api::Cluster& cluster) {
  const auto* set =
      store.find(kube::kStatefulSets, {cluster.key.namespace_, api::stateful_set_name(cluster)});
  const auto running =
      set == nullptr ? 0 : kube::number_at(kube::Store::parse(*set), {"spec", "replicas"});
  // A StatefulSet that somebody scaled down or deleted gets its servers back.
  const auto known = kube::number_at(cluster.status, {"workload", "replicas"}, cluster.replicas());
  return static_cast<int>(std::max(running, std::min(known, cluster.replicas())));
}

PodView with_claim(const kube::Store& store, PodView pod) {
  const auto* claim = store.find(kube::kPersistentVolumeClaims, {pod.ns, "data-" + pod.name});
  pod.loses_volume |= claim != nullptr && claim->deleting();
  return pod;
}

std::map<int, PodView> pods_of(const kube::Store& store,
                               const ClusterKey& cluster,
                               std::string_view stateful_set) {
  std::map<int, PodView> pods;
  for (const auto* cached : store.of_cluster(cluster, kube::kPods)) {
    const auto ordinal = ordinal_of(cached->name(), stateful_set);
    auto view = ordinal ? view_pod(kube::Store::parse(*cached), stateful_set) : std::nullopt;
    if (view) {
      pods.emplace(*ordinal, with_claim(store, std::move(*view)));
    }
  }
  return pods;
}

namespace {

ServerSet set_named(const kube::Store& store,
                    const api::Cluster& cluster,
                    std::string name,
                    std::string_view revision) {
  ServerSet set;
  set.name = std::move(name);
  if (const auto* cached = store.find(kube::kStatefulSets, {cluster.key.namespace_, set.name})) {
    const kube::Object object = kube::Store::parse(*cached);
    set.stateful_set = view_stateful_set(object);
    kube::Object selector = kube::object_at(object, {"spec", "selector", "matchLabels"});
    selector.erase(api::kPoolLabel);
    set.stateful_set->ours = !cluster.uid.empty() && cached->controller_uid() == cluster.uid &&
                             selector == api::base_labels(cluster.key.name, revision);
  }
  set.pods = pods_of(store, cluster.key, set.name);
  for (const auto* cached : store.of_cluster(cluster.key, kube::kPersistentVolumeClaims)) {
    const kube::Object object = kube::Store::parse(*cached);
    auto claim = view_claim(object, set.name);
    if (claim) {
      claim->second.ours = !cluster.uid.empty() && cluster.has_uid(claim->second.owner_uid) &&
                           is_of_revision(object, cluster, revision);
      set.claims.insert(std::move(*claim));
    }
  }
  return set;
}

}  // namespace

ServerSet read_set(const kube::Store& store,
                   const api::Cluster& cluster,
                   std::string_view revision) {
  return set_named(store, cluster, api::stateful_set_name(cluster, revision), revision);
}

ServerSet read_replica_set(const kube::Store& store, const api::Cluster& cluster) {
  ServerSet set = set_named(store, cluster, api::read_set_name(cluster), {});
  if (set.stateful_set && (set.stateful_set->deleting || !set.stateful_set->ours)) {
    set.stateful_set.reset();
  }
  return set;
}

}  // namespace baokeeper::servers
