#include "kept_copy.hpp"

#include "../job/make_once.hpp"
#include "../job/pod_trouble.hpp"
#include "isolation.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/kube/list_whole.hpp"
#include "baokeeper/resources/isolation.hpp"
#include "baokeeper/snapshot/object_key.hpp"

namespace baokeeper::operations::restore {
namespace {

/// The cluster as it will be when it has its marks. REQUIRES: `cluster`, unless the restore is
/// fresh
api::Cluster as_copy(const api::Restore& restore, const api::Cluster* cluster) {
  if (restore.fresh()) {
    return api::restore_target(restore);
  }
  api::Cluster copy = *cluster;
  if (!api::is_kept_copy(copy)) {
    for (auto& [name, value] : api::copy_marks(restore)) {
      copy.annotations[name] = std::move(value);
    }
  }
  return copy;
}

/// The earlier restore that `restore` undoes.
std::optional<api::Restore> undone_restore(const kube::Store& store, const api::Restore& restore) {
  const std::string key = restore.source().key;
  if (!snapshot::is_pre_restore(key)) {
    return std::nullopt;
  }
  for (const auto* cached : store.of_cluster(restore.cluster(), kube::kOpenBaoRestores)) {
    auto earlier = api::parse_restore(kube::Store::parse(*cached));
    if (earlier && earlier->status.undo && earlier->status.undo->is_stored() &&
        earlier->status.undo->snapshot->key == key) {
      return std::move(earlier).value();
    }
  }
  return std::nullopt;
}

}  // namespace

CopyView observe_copy(const kube::Store& store,
                      const api::Restore& restore,
                      const api::Cluster* cluster) {
  CopyView view;
  if (restore.disposable()) {
    return view;
  }
  const auto find = [&](const kube::Resource& resource, std::string name) {
    return store.find(resource, {restore.key.namespace_, std::move(name)});
  };
  view.proof.canary_policy_exists =
      find(kube::kNetworkPolicies, resources::canary_name(restore)) != nullptr ||
      find(kube::kNetworkPolicies, resources::checker_name(restore)) != nullptr;
  if (const auto* pod = find(kube::kPods, resources::canary_name(restore))) {
    observe_canary(kube::Store::parse(*pod), view.proof);
  }
  if (const auto* cached = find(kube::kPods, resources::checker_name(restore))) {
    const kube::Object pod = kube::Store::parse(*cached);
    view.checker_exists = !kube::is_deleting(pod);
    const auto phase = kube::text_at(pod, {"status", "phase"});
    view.proof.finding = !phase.empty() && phase != "Pending" ? resources::isolation_finding(pod)
                                                              : IsolationView::Finding::None;
    if (const auto trouble = trouble_of(pod)) {
      view.proof.canary_trouble = trouble->sentence;
    }
  }
  const auto& status = restore.status;
  const bool checks = status.phase == api::RestorePhase::Validating && !status.execution;
  if (restore.fresh()) {
    // A new cluster is created with its marks, and only after the proof.
    view.unasked = checks && (!status.target || status.target->uid.empty()) &&
                   api::copying(restore, api::Cluster()) != api::Copying::No;
  } else if (cluster != nullptr) {
    view.marked = api::is_kept_copy(*cluster);
    view.marked_by_it = cluster->annotation(api::kCopyByAnnotation) == restore.uid;
    view.marked_original = cluster->annotation(api::kCopyOfAnnotation);
    if (const auto undone = undone_restore(store, restore); undone && undone->status.undo) {
      view.is_undone = view.marked && cluster->annotation(api::kCopyByAnnotation) == undone->uid;
      view.known_original =
          api::replaces_original(restore) == true ? "" : undone->status.undo->copy_of;
    }
    view.has_own_policy = api::policy_mode(*cluster) == api::PolicyMode::Enabled;
    view.unasked = checks && (api::copying(restore, *cluster) != api::Copying::No ||
                              !view.known_original.empty());
  }
  view.unasked = view.unasked && !restore.deleting;
  return view;
}

async::Task<Result<CopyView>> ask_copy(kube::Api& api,
                                       std::shared_ptr<const api::Restore> restore,
                                       std::shared_ptr<const api::Cluster> cluster,
                                       CopyView view) {
  view.unasked = false;
  const api::Cluster copy = as_copy(*restore, cluster.get());
  const auto original = api::original_of(*restore);
  if (original && api::copying(*restore, copy) == api::Copying::IfOriginalExists &&
      !view.marked_by_it) {
    const kube::Ref ref{kube::kOpenBaoClusters, *original};
    const auto found = co_await api.get(ref);
    const auto exists = api::original_may_exist(found);
    CO_RETURN_IF_ERROR(exists);
    // The data of its own copy makes no copy of the original.
    if (!*exists ||
        (found && kube::annotation_of(*found, api::kCopyOfAnnotation) == copy.key.text())) {
      co_return view;
    }
  }
  view.wanted = true;
  view.proof.required = !flag_at(restore->spec, schema::kRestoreSpec.isolation.acceptRisk);
  view.proof.port_open_to_all = resources::port_open_to_all(copy);
  const auto policies =
      co_await kube::list_whole(api, kube::kNetworkPolicies, copy.key.namespace_, std::string());
  CO_RETURN_IF_ERROR(policies);
  view.proof.other_policies = resources::other_egress_policies(copy, policies->items);
  for (const auto& policy : policies->items) {
    if (kube::key_of(policy).name == api::network_policy_name(copy)) {
      view.policy_isolates = !kube::annotation_of(policy, api::kCopyOfAnnotation).empty();
    }
  }
  co_return view;
}

async::Task<Outcome> create_proof(const Services& services,
                                  std::shared_ptr<const api::Restore> restore,
                                  std::shared_ptr<const api::Cluster> cluster,
                                  std::string canary) {
  const api::Cluster copy = as_copy(*restore, cluster.get());
  auto objects = resources::proof_objects(job_inputs(services, copy, {}, 1), *restore, canary);
  co_return co_await create_check_objects(services, std::move(objects));
}

std::string_view true_original(const Observation& seen) {
  return seen.report && !seen.report->copy_of.empty() ? seen.report->copy_of
                                                      : seen.copy.known_original;
}

kube::Object marks_patch(const api::Restore& restore, bool is_copy, std::string_view original) {
  kube::Object annotations;
  for (const std::string_view name : api::kCopyAnnotations) {
    annotations[name] = nullptr;
  }
  if (is_copy) {
    for (const auto& [name, value] : api::copy_marks(restore)) {
      annotations[name] = value;
    }
    if (!original.empty()) {
      annotations[api::kCopyOfAnnotation] = original;
    }
  }
  return annotations;
}

}  // namespace baokeeper::operations::restore
