#include "ask_snapshot.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/labels.hpp"

#include <fmt/format.h>

namespace baokeeper::operations {

async::Task<std::optional<SecretTrouble>> ask_secrets(kube::Api& api,
                                                      std::shared_ptr<const api::Cluster> cluster) {
  const auto target = api::backup_spec(*cluster)->target;
  MountedSecret credentials{target.credentials_secret,
                            "spec.backup.target.credentialsSecretRef",
                            credential_keys(target)};
  auto trouble = co_await ask_secret(
      api, cluster->key.namespace_, std::move(credentials), kBackupSecretReasons);
  if (trouble) {
    co_return trouble;
  }
  trouble = co_await ask_secret(
      api,
      cluster->key.namespace_,
      MountedSecret{api::backup_token_secret(*cluster), "spec.backup.tokenSecretRef", {{"token"}}},
      kBackupSecretReasons);
  co_return trouble;
}

async::Task<Result<SnapshotJobReading>> with_words(kube::Api& api,
                                                   std::shared_ptr<const api::Cluster> cluster,
                                                   resources::SnapshotOrder order,
                                                   SnapshotJobReading reading) {
  if (!reading.lacks_words()) {
    co_return reading;
  }
  const auto job = co_await api.get(kube::Ref{kube::kJobs, {cluster->key.namespace_, order.job}});
  kube::ListOptions options;
  options.label_selector = fmt::format("{}={},{}={}",
                                       api::kInstanceLabel,
                                       cluster->key.name,
                                       api::kComponentLabel,
                                       api::kBackupComponent);
  const auto pods = co_await api.list(kube::kPods, cluster->key.namespace_, std::move(options));
  const bool gone = job.is(ErrorKind::NotFound);
  for (const auto* error : {job || gone ? nullptr : &job.error(), pods ? nullptr : &pods.error()}) {
    if (error != nullptr && is_transient(error->kind)) {
      co_return *error;
    }
    if (error != nullptr) {
      co_return reading;
    }
  }
  co_return read_snapshot_job(*cluster, order, true, gone ? nullptr : &job.value(), pods->items);
}

}  // namespace baokeeper::operations
