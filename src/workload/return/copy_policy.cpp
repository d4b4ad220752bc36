#include "copy_policy.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/names.hpp"

namespace baokeeper::workload {
namespace {

kube::Ref policy_ref(const Pass& pass) {
  return {kube::kNetworkPolicies,
          {pass.cluster.key.namespace_, api::network_policy_name(pass.cluster)}};
}

/// Empty if there is none that was written for this very cluster as a copy. Nothing: the request
/// failed, which is noted.
async::Task<std::optional<kube::Object>> read_policy_of_copy(Pass& pass) {
  auto policy = co_await pass.services.api.get(policy_ref(pass));
  if (!policy && !policy.is(ErrorKind::NotFound)) {
    pass.failed(policy.error(), "The NetworkPolicy could not be read");
    co_return std::nullopt;
  }
  const bool is_own =
      policy && pass.cluster.has_uid(kube::annotation_of(*policy, api::kOwnerUidAnnotation));
  co_return is_own ? std::move(policy).value() : kube::Object();
}

}  // namespace

async::Task<std::optional<kube::Object>> lost_copy_annotations(Pass& pass) {
  kube::Object lost;
  if (!pass.cluster.release() && !has_policy_of_copy(pass)) {
    co_return lost;  // a new cluster
  }
  const auto policy = co_await read_policy_of_copy(pass);
  if (!policy) {
    co_return std::nullopt;
  }
  for (const std::string_view name : api::kCopyAnnotations) {
    const std::string_view value = kube::annotation_of(*policy, name);
    if (!value.empty() && pass.cluster.annotation(name).empty()) {
      lost[name] = value;
    }
  }
  co_return lost;
}

bool has_policy_of_copy(const Pass& pass) {
  const kube::Ref ref = policy_ref(pass);
  const auto* stored = pass.services.store.find(ref.resource, ref.key);
  return api::is_any_copy(pass.cluster) ||
         (stored != nullptr && stored->controller_uid().empty() &&
          pass.cluster.has_uid(
              kube::annotation_of(kube::Store::parse(*stored), api::kOwnerUidAnnotation)));
}

async::Task<bool> remove_policy_of_copy(Pass& pass) {
  const auto policy = co_await read_policy_of_copy(pass);
  if (!policy || policy->empty()) {
    co_return policy.has_value();
  }
  kube::DeleteOptions options;
  options.uid = kube::uid_of(*policy);
  co_return co_await pass.remove(policy_ref(pass), std::move(options));
}

}  // namespace baokeeper::workload
