// Grows the PVCs of spec.auditFileStorage.mode PerServer. Those of servers that are gone stay as
// they are until the cluster is deleted: nobody else has their audit files.
#include "../objects/live_set.hpp"
#include "../objects/write_object.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/quantity.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// Of the PVCs that a pod mounts.
std::vector<kube::Object> mounted_audit_claims(const Pass& pass) {
  const kube::Store& store = pass.services.store;
  std::vector<kube::Object> claims;
  for (const auto* cached : store.of_cluster(pass.cluster.key, kube::kPersistentVolumeClaims)) {
    if (cached->deleting() || !api::is_audit_claim(pass.cluster, cached->name())) {
      continue;
    }
    const std::string pod(cached->name().substr(api::kAuditClaimTemplate.size() + 1));
    if (store.find(kube::kPods, {pass.cluster.key.namespace_, pod}) != nullptr) {
      claims.push_back(kube::Store::parse(*cached));
    }
  }
  return claims;
}

async::Task<void> grow_audit_claim(Pass& pass, kube::Object claim, std::string size) {
  const std::string name = kube::key_of(claim).name;
  kube::Object patch;
  kube::make_at(patch, {"metadata"})["uid"] = kube::uid_of(claim);
  kube::make_at(patch, {"spec", "resources", "requests"})["storage"] = size;
  const auto written =
      co_await pass.patch(pass.ref(kube::kPersistentVolumeClaims, name), std::move(patch));
  if (written) {
    pass.services.store.write_through(kube::kPersistentVolumeClaims, *written, 0);
    pass.event(false,
               "PVCResize",
               "Resize",
               fmt::format("PersistentVolumeClaim {} grows to {}.", name, size));
  } else if (written.is(ErrorKind::Invalid) || written.is(ErrorKind::Forbidden)) {
    // The API refuses a smaller size, so this cannot be taken back and must not block Ready.
    pass.problem(degrading(
        "StorageResizeNotSupported",
        fmt::format(
            "Kubernetes refuses to grow {} to {}. Allow volume expansion in its storage class.",
            name,
            size),
        {way::repair("pvc/" + name)},
        {name}));
    pass.poll_after(std::chrono::minutes{5});
  } else {
    pass.failed(written.error(), "PersistentVolumeClaim " + name + " could not be changed");
  }
}

bool has_other_template(const LiveSet& live, std::string_view storage_class) {
  const auto& templates = kube::array_at(live.object, {"spec", "volumeClaimTemplates"});
  return live.view && templates.size() > 1 &&
         kube::text_at(templates.back().as_object(), {"spec", "storageClassName"}) != storage_class;
}

/// Kubernetes writes the default class into a PVC, so only its age shows that it is from before a
/// class was removed from spec.
bool is_from_before_default_class(Pass& pass, const kube::Object& claim) {
  const LiveSet& live = live_set(pass, api::stateful_set_name(pass.cluster));
  return has_other_template(live, "") ||
         kube::text_at(claim, {"metadata", "creationTimestamp"}) <
             kube::text_at(live.object, {"metadata", "creationTimestamp"});
}

/// A PVC of a mistyped class never gets a volume. The StatefulSet goes too, without its pods, so
/// that it comes back with the corrected claim template and creates the PVC again.
async::Task<void> recreate_audit_claim(Pass& pass, kube::Object claim, std::string storage_class) {
  const std::string set = api::stateful_set_name(pass.cluster);
  const LiveSet& live = live_set(pass, set);
  kube::DeleteOptions options;
  kube::Ref ref = pass.ref(kube::kPersistentVolumeClaims, kube::key_of(claim).name);
  if (has_other_template(live, storage_class)) {
    ref = pass.ref(kube::kStatefulSets, set);
    forget_made(pass, ref);
    options.uid = live.view->uid;
    options.propagation = "Orphan";
  } else if (live.view) {
    options.uid = kube::uid_of(claim);
    options.resource_version = kube::resource_version_of(claim);  // it may have a volume by now
  } else {
    co_return;
  }
  co_await pass.remove(std::move(ref), std::move(options));
}

}  // namespace

async::Task<Next> step_audit_claims(Pass& pass) {
  const auto wanted = api::audit_storage(pass.cluster);
  if (!wanted || !wanted->per_server) {
    co_return Next::Continue;
  }
  const auto size = parse_quantity(wanted->size);
  for (const kube::Object& claim : mounted_audit_claims(pass)) {
    const auto has =
        parse_quantity(kube::text_at(claim, {"spec", "resources", "requests", "storage"}));
    const auto has_class = kube::text_at(claim, {"spec", "storageClassName"});
    const bool bound = kube::text_at(claim, {"status", "phase"}) == "Bound";
    const bool is_empty = !bound && kube::text_at(claim, {"spec", "volumeName"}).empty();
    const bool differs = wanted->storage_class.empty()
                             ? is_empty && is_from_before_default_class(pass, claim)
                             : has_class != wanted->storage_class;
    const bool other_class = differs && !api::is_blocked(api::Action::Recreate, pass.cluster);
    if (other_class && is_empty) {
      co_await recreate_audit_claim(pass, claim, wanted->storage_class);
      break;
    }
    if (other_class && !has_class.empty()) {
      pass.problem(stalling(
          "StorageClassChangeNotSupported",
          fmt::format("spec.auditFileStorage asks for another storage class, but a volume cannot "
                      "leave its class {}: {}.",
                      has_class,
                      kube::key_of(claim).name),
          {way::set("spec.auditFileStorage.storageClassName", kube::json::string(has_class))},
          {kube::key_of(claim).name}));
      break;
    }
    if (bound && size && has && *has < *size) {
      co_await grow_audit_claim(pass, claim, wanted->size);
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
