// Fields that cannot change. Source: ValidateStatefulSetUpdate, ValidateSecretUpdate,
// ValidateServiceUpdate, ValidateJobUpdate, ValidatePodUpdate, ValidatePersistentVolumeClaimUpdate,
// ValidateRoleBindingUpdate.
#include "sim/kube/kinds.hpp"

#include "baokeeper/base/quantity.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

using Problems = std::vector<std::string>;
using Path = std::initializer_list<std::string_view>;

void same(const Object& before, const Object& after, Path path, Problems& problems) {
  if (!kube::same(kube::at(before, path), kube::at(after, path))) {
    std::string where;
    for (const auto part : path) {
      where += (where.empty() ? "" : ".") + std::string(part);
    }
    problems.push_back(where + ": Invalid value: field is immutable");
  }
}

Object spec_without(const Object& object, Path members) {
  Object spec;
  for (const auto& member : kube::object_at(object, {"spec"})) {
    if (std::ranges::find(members, std::string_view(member.key())) == members.end()) {
      spec.emplace(member.key(), member.value());
    }
  }
  return spec;
}

void check_stateful_set(const Object& before, const Object& after, Problems& problems) {
  constexpr auto without = [](const Object& object) {
    return spec_without(object,
                        {"replicas",
                         "ordinals",
                         "template",
                         "updateStrategy",
                         "revisionHistoryLimit",
                         "persistentVolumeClaimRetentionPolicy",
                         "minReadySeconds"});
  };
  if (!kube::same(without(before), without(after))) {
    problems.emplace_back(
        "spec: Forbidden: updates to statefulset spec for fields other than 'replicas', "
        "'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', "
        "'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden");
  }
}

Object without_images(const Object& pod) {
  Object spec = spec_without(pod,
                             {"activeDeadlineSeconds",
                              "tolerations",
                              "nodeName",
                              "terminationGracePeriodSeconds",
                              "schedulingGates"});
  for (const auto list : {"containers", "initContainers"}) {
    if (auto containers = spec.if_contains(list); containers && containers->is_array()) {
      for (auto& container : containers->get_array()) {
        container.as_object().erase("image");
      }
    }
  }
  return spec;
}

void check_pod(const Object& before, const Object& after, Problems& problems) {
  if (!kube::same(without_images(before), without_images(after))) {
    problems.emplace_back(
        "spec: Forbidden: pod updates may not change fields other than "
        "`spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,"
        "`spec.tolerations` (only additions to existing tolerations),"
        "`spec.terminationGracePeriodSeconds`");
  }
  const auto node = kube::text_at(before, {"spec", "nodeName"});
  if (!node.empty() && node != kube::text_at(after, {"spec", "nodeName"})) {
    problems.emplace_back("spec.nodeName: Forbidden: may not be changed once set");
  }
}

void check_claim(const Object& before, const Object& after, Problems& problems) {
  const bool bound = kube::text_at(after, {"status", "phase"}) == "Bound";
  const auto without = [bound](const Object& object) {
    auto spec = spec_without(object, {"volumeName", "volumeAttributesClassName"});
    if (bound) {
      kube::make_at(spec, {"resources", "requests"}).erase("storage");
    }
    return spec;
  };
  if (!kube::same(without(before), without(after))) {
    problems.emplace_back(
        "spec: Forbidden: spec is immutable after creation except resources.requests and "
        "volumeAttributesClassName for bound claims");
  }
  constexpr auto size_of = [](const Object& object) {
    const auto size =
        parse_quantity(kube::text_at(object, {"spec", "resources", "requests", "storage"}));
    return size.ok() ? *size : 0.0;
  };
  // Since 1.32 a request that cannot be met may be taken back, to more than the volume has.
  const auto has = parse_quantity(kube::text_at(before, {"status", "capacity", "storage"}));
  if (size_of(after) < size_of(before) && size_of(after) <= (has.ok() ? *has : 0.0)) {
    problems.emplace_back(
        "spec.resources.requests.storage: Forbidden: field can not be less than status.capacity");
  }
}

void check_data(const Object& before, const Object& after, Problems& problems) {
  if (!kube::flag_at(before, {"immutable"})) {
    return;
  }
  if (!kube::flag_at(after, {"immutable"})) {
    problems.emplace_back("immutable: Forbidden: field is immutable when `immutable` is set");
  }
  for (const auto member : {"data", "binaryData"}) {
    if (!kube::same(kube::at(before, {member}), kube::at(after, {member}))) {
      problems.push_back(
          fmt::format("{}: Forbidden: field is immutable when `immutable` is set", member));
    }
  }
}

}  // namespace

Problems update_problems(const Resource& resource, const Object& before, const Object& after) {
  Problems problems;
  if (resource == kube::kStatefulSets) {
    check_stateful_set(before, after, problems);
  } else if (resource == kube::kPods) {
    check_pod(before, after, problems);
  } else if (resource == kube::kSecrets || resource == kube::kConfigMaps) {
    check_data(before, after, problems);
    if (resource == kube::kSecrets) {
      same(before, after, {"type"}, problems);
    }
  } else if (resource == kube::kServices) {
    const auto had = kube::text_at(before, {"spec", "clusterIP"});
    const auto type = kube::text_at(after, {"spec", "type"});
    if (!had.empty() && type != "ExternalName") {
      same(before, after, {"spec", "clusterIP"}, problems);
    }
  } else if (resource == kube::kJobs) {
    for (const auto member :
         {"selector", "completionMode", "podFailurePolicy", "backoffLimitPerIndex"}) {
      same(before, after, {"spec", member}, problems);
    }
    const bool started = !kube::at(before, {"status", "startTime"}).is_null();
    if (started || !kube::flag_at(before, {"spec", "suspend"})) {
      same(before, after, {"spec", "template"}, problems);
    }
  } else if (resource == kube::kPersistentVolumeClaims) {
    check_claim(before, after, problems);
  } else if (resource == kube::kEvents) {
    for (const auto member : {"note", "reason", "action", "type", "regarding", "eventTime"}) {
      same(before, after, {member}, problems);
    }
  } else if (resource == kube::kRoleBindings) {
    if (kube::at(before, {"roleRef"}) != kube::at(after, {"roleRef"})) {
      problems.emplace_back("roleRef: Invalid value: cannot change roleRef");
    }
  }
  if (kube::is_deleting(before)) {
    for (const auto& finalizer : kube::array_at(after, {"metadata", "finalizers"})) {
      const auto& had = kube::array_at(before, {"metadata", "finalizers"});
      if (std::find(had.begin(), had.end(), finalizer) == had.end()) {
        problems.emplace_back(
            "metadata.finalizers: Forbidden: no new finalizers can be added if the object is being "
            "deleted");
      }
    }
  }
  return problems;
}

}  // namespace baokeeper::sim
