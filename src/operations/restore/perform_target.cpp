#include "perform_target.hpp"

#include "../job/make_once.hpp"
#include "reader/reader.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/resources/restore_target.hpp"
#include "baokeeper/servers/quorum.hpp"
#include "baokeeper/telemetry/log.hpp"

namespace baokeeper::operations::restore {
namespace {

using RestorePtr = std::shared_ptr<const api::Restore>;

/// Whose it is, the next turn finds out.
async::Task<Outcome> read_taken(const Services& services, kube::Ref ref) {
  auto found = co_await services.api.get(ref);
  if (found) {
    services.store.write_through(ref.resource, found.value(), 0);
    co_return failed("a cluster of this name exists");
  }
  co_return outcome_of(found.error());
}

async::Task<Outcome> remove(const Services& services, kube::Ref ref, std::string uid) {
  kube::DeleteOptions options;
  options.permit =
      servers::vouch<servers::Ground::Disposed>(servers::Change::Retire, ref.key.name).server();
  options.propagation = "Background";
  options.uid = std::move(uid);
  co_return co_await delete_object(services, std::move(ref), std::move(options));
}

void audit(const api::Restore& restore, std::string_view event, const std::string& uid) {
  const auto cluster = restore.cluster();
  telemetry::audit(
      event, cluster.namespace_, cluster.name, {{"restore", restore.key.name}, {"uid", uid}});
}

/// A restore that is not as it was decided on may have ended, or have its cluster already: one that
/// was made for it then would be nobody's.
async::Task<Outcome> confirm(const Services& services, RestorePtr restore) {
  const auto now = co_await services.api.get(kube::Ref{kube::kOpenBaoRestores, restore->key});
  if (!now) {
    co_return outcome_of(now.error());
  }
  const bool same = kube::uid_of(*now) == restore->uid &&
                    kube::resource_version_of(*now) == restore->resource_version;
  co_return same ? Outcome{} : failed("the restore has changed meanwhile");
}

}  // namespace

async::Task<Outcome> create_target(const Services& services,
                                   RestorePtr restore,
                                   std::string canary) {
  auto desired = resources::restore_target(*restore);
  if (!api::secrets_for(*restore).empty()) {
    auto prepared = co_await prepare_copy(services, restore, kube::make_at(desired.body, {"spec"}));
    if (!prepared.done()) {
      co_return prepared;
    }
  }
  auto confirming = confirm(services, restore);
  auto confirmed = co_await std::move(confirming);
  if (confirmed.kind != Outcome::Kind::Done) {
    co_return confirmed;
  }
  if (!canary.empty()) {
    kube::make_at(desired.body, {"metadata", "annotations"})[api::kCanaryAnnotation] = canary;
  }
  kube::WriteOptions options = as_operations(false);
  auto made =
      co_await services.api.create(desired.ref, std::move(desired.body), std::move(options));
  if (made.is(ErrorKind::AlreadyExists)) {
    auto reading = read_taken(services, desired.ref);
    auto outcome = co_await std::move(reading);
    co_return outcome;
  }
  if (!made) {
    co_return outcome_of(made.error());
  }
  services.store.write_through(desired.ref.resource, made.value(), 0);
  std::string uid(kube::uid_of(*made));
  audit(*restore, "RestoreTargetCreated", uid);
  co_return with_uid(std::move(uid));
}

async::Task<Outcome> delete_target(const Services& services, RestorePtr restore) {
  std::string uid = restore->status.target->uid;
  audit(*restore, "RestoreTargetDeleted", uid);
  kube::Ref ref{kube::kOpenBaoClusters, restore->cluster()};
  auto removing = remove(services, std::move(ref), std::move(uid));
  auto outcome = co_await std::move(removing);
  co_return outcome;
}

async::Task<Outcome> delete_claim(const Services& services, RestorePtr restore) {
  std::string uid = restore->status.target->data_claim_uid;
  audit(*restore, "VolumeDeleted", uid);
  const auto target = api::restore_target(*restore);
  kube::Ref ref{kube::kPersistentVolumeClaims,
                {target.key.namespace_, api::volume_claim_name(target, 0)}};
  auto removing = remove(services, std::move(ref), std::move(uid));
  auto outcome = co_await std::move(removing);
  co_return outcome;
}

}  // namespace baokeeper::operations::restore
