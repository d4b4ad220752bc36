// The same cluster in the API's other group: openbao.org and kubebao.org. An installation serves
// one of them, and a cluster goes from one to the other by being made anew there, with the UID that
// it had in the annotation api::kSourceUidAnnotation. Its servers notice nothing: status is taken
// over from the object that it was, and so is everything that object owns, or the garbage collector
// would take it with the old object. Without the annotation the servers belong to somebody else's
// cluster, and are left alone.
#include "../secrets.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using kube::json::array;

/// The group in which the object's controller is; "" where it has none.
std::string controller_group(const kube::Object& object) {
  for (const auto& entry : kube::array_at(object, {"metadata", "ownerReferences"})) {
    const auto* owner = entry.if_object();
    if (owner != nullptr && kube::flag_at(*owner, {"controller"})) {
      const std::string version(kube::text_at(*owner, {"apiVersion"}));
      return version.substr(0, version.find('/'));
    }
  }
  return {};
}

/// Servers of this name that the other group's cluster runs.
bool are_somebody_elses(Pass& pass) {
  for (const auto* set : pass.services.store.of_cluster(pass.cluster.key, kube::kStatefulSets)) {
    const bool foreign =
        !set->controller_uid().empty() && !pass.cluster.has_uid(set->controller_uid());
    if (!foreign || controller_group(kube::Store::parse(*set)) != kube::other_api_group()) {
      continue;
    }
    pass.problem(stalling(
        "ForeignObject",
        fmt::format("StatefulSet {} belongs to an OpenBaoCluster of the API group {}, and this "
                    "operator serves {}, so it touches nothing.",
                    set->name(),
                    kube::other_api_group(),
                    kube::kOpenBaoClusters.group),
        {way::annotate(
            api::kSourceUidAnnotation,
            std::string(set->controller_uid()),
            "To go on with its servers and data here, after stopping the other operator")}));
    return true;
  }
  return false;
}

/// What the operator of the other group knew; nothing where that object is gone or was another one.
async::Task<Result<kube::Object>> former_status(Pass& pass) {
  kube::Ref ref = pass.ref(kube::in_other_group(kube::kOpenBaoClusters), pass.cluster.key.name);
  const auto former = co_await pass.services.api.get(std::move(ref));
  if (former.is(ErrorKind::NotFound)) {
    co_return kube::Object();
  }
  CO_RETURN_IF_ERROR(former);
  const bool same = kube::uid_of(*former) == pass.cluster.source_uid();
  co_return same ? kube::object_at(*former, {"status"}) : kube::Object();
}

/// Until status.release is there nobody has decided anything about this object. False: not known.
async::Task<bool> recall_status(Pass& pass) {
  if (pass.cluster.release()) {
    co_return true;
  }
  const auto former = co_await former_status(pass);
  if (!former) {
    pass.failed(
        former.error(),
        fmt::format("The cluster's status in {} could not be read", kube::other_api_group()));
    co_return false;
  }
  if (!former->contains("release")) {
    co_return true;  // of another operator, or gone: what runs tells
  }
  if (!pass.workload.initialized) {
    pass.workload = status::parse_workload_status(*former);
    const bool kept = co_await persist(pass);
    if (!kept) {
      co_return false;
    }
  }
  kube::Object fields;
  // Conditions and counts are found out anew.
  for (const auto member : status::members_of(status::kOperationsManager)) {
    if (const auto* value = former->if_contains(member)) {
      fields[member] = *value;
    }
  }
  auto written = co_await pass.services.status.write(
      pass.cluster, std::string(status::kOperationsManager), std::move(fields));
  if (!written) {
    pass.failed(written.error(), "The status of before could not be taken over");
    co_return false;
  }
  pass.take(std::move(written).value());
  pass.event(false,
             "TakenOver",
             "Reconcile",
             fmt::format("The cluster goes on from {}, with its servers and data.",
                         kube::other_api_group()));
  co_return true;
}

/// Jobs have done their work, and go with the old object.
bool is_taken(const Pass& pass, const kube::Cached& object) {
  return object.controller_uid() == pass.cluster.source_uid() && !object.deleting() &&
         object.resource() != kube::kJobs && object.resource() != kube::kPods;
}

}  // namespace

async::Task<Result<kube::Object>> take_over(Pass& pass, kube::Ref ref, kube::Object live) {
  const std::string_view before = pass.cluster.source_uid();
  if (before.empty() || kube::controller_uid_of(live) != before) {
    co_return live;
  }
  array owners = kube::array_at(live, {"metadata", "ownerReferences"});
  for (auto& entry : owners) {
    if (entry.is_object() && kube::text_at(entry.get_object(), {"uid"}) == before) {
      entry.get_object()["apiVersion"] = kube::kOpenBaoClusters.api_version();
      entry.get_object()["uid"] = pass.cluster.uid;
    }
  }
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["uid"] = kube::uid_of(live);
  metadata["resourceVersion"] = kube::resource_version_of(live);
  metadata["ownerReferences"] = std::move(owners);
  co_return co_await pass.patch(std::move(ref), std::move(patch));
}

async::Task<Next> step_former_group(Pass& pass) {
  if (are_somebody_elses(pass)) {
    co_return Next::Stop;
  }
  if (pass.cluster.source_uid().empty()) {
    co_return Next::Continue;
  }
  const bool recalled = co_await recall_status(pass);
  if (!recalled) {
    co_return Next::Stop;
  }
  std::vector<kube::Ref> owned;
  for (const auto* object : pass.services.store.of_cluster(pass.cluster.key)) {
    if (is_taken(pass, *object)) {
      owned.push_back({object->resource(), object->key()});
    }
  }
  for (const auto& ref : owned) {
    kube::Ref same = ref;
    auto live = co_await pass.services.api.get(std::move(same));
    if (live) {
      kube::Object object = std::move(live).value();
      same = ref;
      live = co_await take_over(pass, std::move(same), std::move(object));
    }
    if (!live) {
      pass.failed(live.error(), ref.text() + " could not be taken over");
      co_return Next::Stop;
    }
    pass.services.store.write_through(ref.resource, live.value(), 0);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
