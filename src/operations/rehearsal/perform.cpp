#include "perform.hpp"

#include "../job/make_once.hpp"
#include "../known_cluster.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/resources/backup_job.hpp"
#include "baokeeper/resources/isolation.hpp"
#include "baokeeper/resources/rehearsal.hpp"
#include "baokeeper/resources/secret_reader.hpp"
#include "baokeeper/servers/quorum.hpp"
#include "baokeeper/servers/read.hpp"

namespace baokeeper::operations::rehearsal {
namespace {

using Live = std::shared_ptr<const api::Cluster>;

resources::Inputs inputs_of_live(const Services& services, const api::Cluster& live) {
  return job_inputs(services, live, {}, servers::running_replicas(services.store, live));
}

async::Task<Outcome> make_all(const Services& services,
                              std::vector<resources::Desired> objects,
                              ClusterMemory& memory) {
  for (resources::Desired& desired : objects) {
    const auto made = co_await make_once(services, std::move(desired), memory.created);
    if (!made) {
      co_return outcome_of(made.error());
    }
  }
  co_return Outcome{};
}

std::vector<resources::Desired> canary_of(const Services& services, const api::Cluster& live) {
  api::Cluster copy = api::rehearsal_copy(live, live.release().value_or(api::Release{}));
  copy.status = live.status;  // for the digests that were verified
  auto objects =
      resources::canary_objects(job_inputs(services, copy, {}, 1), api::rehearsal_restore(live));
  for (resources::Desired& object : objects) {
    object = resources::owned_by_live(std::move(object), live);
  }
  return objects;
}

/// Secrets are in no cache, so one of an earlier attempt is replaced without a look.
async::Task<Outcome> lend_secret(const Services& services,
                                 Live live,
                                 std::string from,
                                 std::string to) {
  const kube::Ref source{kube::kSecrets, {live->key.namespace_, std::move(from)}};
  const auto secret = co_await services.api.get(source);
  if (!secret) {
    co_return secret.is(ErrorKind::NotFound) ? refused(source.text() + " does not exist")
                                             : outcome_of(secret.error());
  }
  auto lent = resources::owned_by_live(
      resources::copied_secret(api::rehearsal_restore(*live), *live, to, *secret), *live);
  auto made = co_await services.api.create(lent.ref, lent.body, as_operations(false));
  if (made.is(ErrorKind::AlreadyExists)) {
    const auto gone = co_await remove_if_there(services, lent.ref, kube::DeleteOptions());
    if (!gone) {
      co_return outcome_of(gone.error());
    }
    made = co_await services.api.create(lent.ref, lent.body, as_operations(false));
  }
  co_return made ? Outcome{} : outcome_of(made.error());
}

async::Task<Outcome> create_copy(const Services& services,
                                 Live live,
                                 resources::Desired copy,
                                 ClusterMemory& memory) {
  // An earlier try whose answer was lost may have made it, and it may be using its key.
  const auto found = co_await services.api.get(copy.ref);
  if (found) {
    services.store.write_through(copy.ref.resource, *found, 0);
    const auto attempt = kube::annotation_of(copy.body, api::kRehearsalAttemptAnnotation);
    const bool ours = !kube::is_deleting(*found) &&
                      kube::annotation_of(*found, api::kRehearsalAttemptAnnotation) == attempt;
    co_return ours ? Outcome{} : refused(copy.ref.text() + " was deleted, or is another one's");
  }
  if (!found.is(ErrorKind::NotFound)) {
    co_return outcome_of(found.error());
  }
  const api::Cluster named = api::restore_target(api::rehearsal_restore(*live));
  Outcome outcome;
  if (api::has_static_seal(named)) {
    outcome = co_await lend_secret(
        services, live, api::unseal_key_name(*live), api::unseal_key_name(named));
  }
  if (const std::string lent = api::lent_secret(*live); outcome.done() && !lent.empty()) {
    outcome = co_await lend_secret(services, live, lent, api::lent_secret_name(named.key.name));
  }
  if (outcome.done()) {
    outcome = co_await make_all(services, std::vector(1, copy), memory);
  }
  co_return outcome;
}

async::Task<Outcome> create_examiner(const Services& services,
                                     Live live,
                                     std::string proven_pod,
                                     ClusterMemory& memory) {
  auto account =
      resources::backup_service_account(*live, api::backup_spec(*live).value_or(api::BackupSpec{}));
  if (services.store.find(account.ref.resource, account.ref.key) == nullptr) {
    memory.created.erase(account.ref.text());
    const auto ensured = co_await ensure_account(services, std::move(account), memory.created);
    if (!ensured) {
      co_return outcome_of(ensured.error());
    }
  }
  std::vector objects(1, resources::examiner_pod(inputs_of_live(services, *live), proven_pod));
  co_return co_await make_all(services, std::move(objects), memory);
}

async::Task<Outcome> restart_copy(const Services& services, servers::PodView pod) {
  kube::DeleteOptions options;
  options.uid = pod.uid;
  options.permit =
      servers::vouch<servers::Ground::Unused>(servers::Change::Restart, pod.name).server();
  kube::Ref ref{kube::kPods, {pod.ns, pod.name}};
  co_return co_await delete_object(services, std::move(ref), std::move(options));
}

/// Only what depends on the version: the rest stays as it was for the first inventory.
async::Task<Outcome> upgrade_copy(const Services& services, Live live, api::Release target) {
  using schema::kSpec;
  const api::Cluster copy = api::rehearsal_copy(*live, target);
  kube::Object spec;
  for (const auto* field : schema::Fields{
           &kSpec.version, &kSpec.image, &kSpec.imageVerification, &kSpec.configuration.plugin}) {
    if (const auto& value = at(copy.spec, *field); !value.is_null()) {
      put_at(spec, *field) = value;
    }
  }
  // The examiner waits for a new start, even where the target has the same image.
  put_at(spec, kSpec.runtime.restartAt) = "for " + target.version;
  kube::Object patch;
  patch["spec"] = std::move(spec);
  const kube::Ref ref{kube::kOpenBaoClusters, copy.key};
  const auto patched =
      co_await services.api.merge_patch(ref, std::move(patch), as_operations(false));
  if (!patched) {
    co_return outcome_of(patched.error());
  }
  services.store.write_through(ref.resource, *patched, 0);
  co_return Outcome{};
}

}  // namespace

async::Task<Outcome> clear_away(const Services& services, ClusterKey live, std::string uid) {
  api::Cluster named;
  named.key = std::move(live);
  named.uid = uid;
  const api::Restore stand_in = api::rehearsal_restore(named);
  const api::Cluster copy = api::restore_target(stand_in);
  const auto beside = [&copy](const kube::Resource& kind, std::string name) {
    return kube::Ref{kind, {copy.key.namespace_, std::move(name)}};
  };
  std::vector objects{beside(kube::kPods, api::reader_name(copy.key.name)),
                      beside(kube::kPods, resources::canary_name(stand_in)),
                      beside(kube::kNetworkPolicies, resources::canary_name(stand_in))};
  const auto found = cluster_in(services.store, copy.key);
  if (!found || found->annotation(api::kRestoreTargetAnnotation) == uid) {
    objects.push_back(beside(kube::kOpenBaoClusters, copy.key.name));
    objects.push_back(beside(kube::kSecrets, api::unseal_key_name(copy)));
    objects.push_back(beside(kube::kSecrets, api::lent_secret_name(copy.key.name)));
  }
  // Made first and deleted last, it stands for the Secrets, which no cache shows.
  objects.push_back(beside(kube::kNetworkPolicies, api::reader_name(copy.key.name)));
  for (const kube::Ref& ref : objects) {
    kube::DeleteOptions options;
    options.propagation = "Background";
    const auto gone = co_await remove_if_there(services, ref, std::move(options));
    if (!gone) {
      co_return failed(gone.error().message);
    }
  }
  co_return Outcome{};
}

async::Task<Outcome> perform(
    const Services& services, Live live, Step step, Observation seen, ClusterMemory& memory) {
  switch (step.act) {
    case Act::None:
    case Act::Clear:
      break;
    case Act::CreatePolicy:
      return make_all(
          services, {resources::examiner_policy(inputs_of_live(services, *live))}, memory);
    case Act::CreateCanary:
      return make_all(services, canary_of(services, *live), memory);
    case Act::CreateCopy: {
      auto copy =
          resources::rehearsal_copy(*live, step.next->operation_id, seen.isolation.canary_address);
      return create_copy(services, std::move(live), std::move(copy), memory);
    }
    case Act::CreateExaminer:
      return create_examiner(services, std::move(live), seen.copy->pod->uid, memory);
    case Act::RestartCopy:
      return restart_copy(services, *seen.copy->pod);
    case Act::UpgradeCopy:
      return upgrade_copy(
          services, std::move(live), {step.next->target_version, step.next->target_image, false});
  }
  return clear_away(services, live->key, live->uid);
}

}  // namespace baokeeper::operations::rehearsal
