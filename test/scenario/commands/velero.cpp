#include "scenario/commands/velero.hpp"

#include "sim/kube/controllers/job_controller.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <tuple>
#include <utility>

namespace baokeeper::scenario {
namespace {

/// These kinds come first; all others follow by name. So an OpenBaoCluster comes back after its
/// pods and before its StatefulSet.
constexpr std::array<std::string_view, 8> kRestoredFirst = {"persistentvolumeclaims",
                                                            "roles",
                                                            "serviceaccounts",
                                                            "rolebindings",
                                                            "secrets",
                                                            "configmaps",
                                                            "pods",
                                                            "services"};

auto place_in_restore(const BackedUpObject& item) {
  const std::string_view plural = item.ref.resource.plural;
  const auto rank = std::ranges::find(kRestoredFirst, plural) - kRestoredFirst.begin();
  return std::tuple(rank, plural, std::string_view(item.ref.key.name));
}

bool is_restored(const kube::Resource& resource, const kube::Object& object) {
  if (resource.kind == "Event" || kube::is_deleting(object) ||
      kube::label_of(object, "velero.io/exclude-from-backup") == "true") {
    return false;
  }
  if (resource == kube::kPods) {
    // A pod whose end the story dictates has no program that could run again.
    const bool played =
        kube::object_at(object, {"metadata", "annotations"}).contains(sim::kPlayedAnnotation);
    const auto phase = kube::text_at(object, {"status", "phase"});
    return !played && phase != "Succeeded" && phase != "Failed";
  }
  return resource != kube::kJobs || kube::text_at(object, {"status", "completionTime"}).empty();
}

/// Removes what the old Kubernetes had assigned.
void reset_spec(const kube::Resource& resource, kube::Object& object) {
  if (resource == kube::kPods) {
    kube::make_at(object, {"spec"}).erase("nodeName");
  } else if (resource == kube::kServices &&
             kube::text_at(object, {"spec", "clusterIP"}) != "None") {
    kube::make_at(object, {"spec"}).erase("clusterIP");
    kube::make_at(object, {"spec"}).erase("clusterIPs");
  } else if (resource == kube::kJobs) {
    kube::make_at(object, {"spec"}).erase("selector");
    auto& labels = kube::make_at(object, {"spec", "template", "metadata", "labels"});
    labels.erase("controller-uid");
    labels.erase("batch.kubernetes.io/controller-uid");
  }
}

}  // namespace

std::vector<BackedUpObject> velero_backup(World& world) {
  std::vector<BackedUpObject> items;
  for (const auto& [ref, object] : world.server.store().objects()) {
    if (ref.key.namespace_ == World::kNamespace && is_restored(ref.resource, *object)) {
      items.push_back({ref, object, world.kubelet().data_of(std::string(kube::uid_of(*object)))});
    }
  }
  std::ranges::sort(items, {}, place_in_restore);
  return items;
}

void velero_restore(World& world, const BackedUpObject& item) {
  if (!world.server.object(item.ref).empty()) {
    return;
  }
  kube::Object body = *item.object;
  body.erase("status");
  for (const auto* assigned : {"generateName",
                               "uid",
                               "resourceVersion",
                               "generation",
                               "creationTimestamp",
                               "ownerReferences",
                               "managedFields"}) {
    kube::make_at(body, {"metadata"}).erase(assigned);
  }
  auto& labels = kube::make_at(body, {"metadata", "labels"});
  labels["velero.io/backup-name"] = "nightly";
  labels["velero.io/restore-name"] = "nightly-restore";
  reset_spec(item.ref.resource, body);
  kube::Object created = world.server.add(item.ref, std::move(body), "velero-server");
  if (item.data) {
    world.kubelet().attach(std::string(kube::uid_of(created)), item.data);
  }
  // Velero puts the field managers back with a second write.
  if (const auto& managers = kube::at(*item.object, {"metadata", "managedFields"});
      managers.is_array()) {
    kube::make_at(created, {"metadata"})["managedFields"] = managers;
    world.server.store().put(item.ref, std::move(created));
  }
}

void erase_namespace(World& world) {
  std::vector<kube::Ref> all;
  for (const auto& entry : world.server.store().objects()) {
    if (entry.first.key.namespace_ == World::kNamespace) {
      all.push_back(entry.first);
    }
  }
  for (const auto& ref : all) {
    world.server.store().erase(ref);
  }
}

}  // namespace baokeeper::scenario
