#include "sim/kube/controllers/claim_controller.hpp"

#include "baokeeper/base/quantity.hpp"

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {
constexpr std::string_view kProtection = "kubernetes.io/pvc-protection";
}  // namespace

ClaimController::ClaimController(ApiServer& server, async::TaskGroup& group, ReactionTime delay)
    : Controller("claim controller", server, group, delay) {
  notice_existing();
}

void ClaimController::notice(const Change& change) {
  if (change.ref.resource == kube::kPersistentVolumeClaims) {
    if (change.type != Change::Type::Deleted) {
      enqueue(change.ref);
    }
  } else if (change.ref.resource == kube::kPods && change.type == Change::Type::Deleted) {
    for (const auto& volume : kube::array_at(*change.object, {"spec", "volumes"})) {
      const auto name = kube::text_at(volume.as_object(), {"persistentVolumeClaim", "claimName"});
      if (!name.empty()) {
        enqueue({kube::kPersistentVolumeClaims, {change.ref.key.namespace_, std::string(name)}});
      }
    }
  }
}

void ClaimController::reconcile(const Ref& ref) {
  const auto claim = server_.object(ref);
  if (claim.empty()) {
    return;
  }
  if (kube::is_deleting(claim)) {
    if (!in_use(ref)) {
      server_.edit(
          ref,
          [](Object& object) {
            auto& list = kube::make_at(object, {"metadata"})["finalizers"];
            if (list.is_array()) {
              auto& items = list.get_array();
              items.erase(std::remove(items.begin(), items.end(), json::value(kProtection)),
                          items.end());
            }
          },
          {},
          "kube-controller-manager");
    }
    return;
  }
  const bool bound = kube::text_at(claim, {"status", "phase"}) == "Bound";
  const auto wanted = kube::at(claim, {"spec", "resources", "requests", "storage"});
  // A pod gets its node only when its volume is certain.
  if (!can_be_met(claim) && (bound || !in_use(ref))) {
    return;
  }
  if (!bound) {
    server_.edit(
        ref,
        [&ref](Object& object) {
          kube::make_at(object, {"spec"})["volumeName"] = "pv-" + ref.key.name;
        },
        {},
        "kube-controller-manager");
  }
  if (!bound || (expands && wanted != kube::at(claim, {"status", "capacity", "storage"}))) {
    server_.edit(
        ref,
        [&wanted](Object& object) {
          auto& status = kube::make_at(object, {"status"});
          status["phase"] = "Bound";
          status["accessModes"] = kube::at(object, {"spec", "accessModes"});
          status["capacity"] = json::object{{"storage", wanted}};
        },
        "status",
        "kube-controller-manager");
  }
}

bool ClaimController::can_be_met(const Object& claim) const {
  const auto size =
      parse_quantity(kube::text_at(claim, {"spec", "resources", "requests", "storage"}));
  const std::string storage_class(kube::text_at(claim, {"spec", "storageClassName"}));
  return !unknown_classes.contains(storage_class) &&
         (largest.empty() || !size.ok() || *size <= parse_quantity(largest).value());
}

bool ClaimController::in_use(const Ref& ref) const {
  const auto pods = server_.store().list(kube::kPods, ref.key.namespace_);
  return std::any_of(pods.begin(), pods.end(), [&ref](const StoredObject& pod) {
    const auto& volumes = kube::array_at(*pod, {"spec", "volumes"});
    const bool scheduled = !kube::text_at(*pod, {"spec", "nodeName"}).empty();
    return scheduled &&
           std::any_of(volumes.begin(), volumes.end(), [&ref](const json::value& volume) {
             return kube::text_at(volume.as_object(), {"persistentVolumeClaim", "claimName"}) ==
                    ref.key.name;
           });
  });
}

}  // namespace baokeeper::sim
