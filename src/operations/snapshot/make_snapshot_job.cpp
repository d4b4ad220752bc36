#include "make_snapshot_job.hpp"

#include "../job/make_once.hpp"
#include "../job/meet_quota.hpp"
#include "../job/outdated.hpp"
#include "snapshot_job_reading.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/image_verification.hpp"

namespace baokeeper::operations {
namespace {

/// True where the account has the shape that spec asks for.
bool is_there(const kube::Store& store, const resources::Desired& account) {
  const auto* cached = store.find(account.ref.resource, account.ref.key);
  return cached != nullptr && resources::rendered_hash(kube::Store::parse(*cached)) == account.hash;
}

}  // namespace

async::Task<Outcome> make_snapshot_job(const Services& services,
                                       std::shared_ptr<const api::Cluster> cluster,
                                       Record record,
                                       resources::SnapshotOrder order,
                                       std::int64_t replicas,
                                       std::set<std::string>& created) {
  if (read_stored_snapshot_job(services.store, *cluster, order, false).outdated) {
    if (std::string why = api::unverified_program(*cluster, services.operator_image);
        !why.empty()) {
      co_return failed(std::move(why));
    }
    created.erase(order.job);  // or its absence would read as a failure
    auto deleted = co_await delete_snapshot_job(services, cluster, order.job);
    if (!deleted.done()) {
      co_return deleted;
    }
  }
  const auto spec = api::backup_spec(*cluster);
  if (!spec) {
    co_return refused("spec.backup was taken away before its Job was made.");
  }
  auto account = resources::backup_service_account(*cluster, *spec);
  if (!is_there(services.store, account)) {
    const auto ensured = co_await ensure_account(services, std::move(account), created);
    if (!ensured) {
      co_return outcome_of(ensured.error());
    }
  }
  auto job = resources::snapshot_job(
      job_inputs(services, *cluster, record.release, replicas), *spec, order, keys_in_use(record));
  job = co_await meet_quota(services.api, cluster, with_spec_generation(std::move(job), *cluster));
  const auto made = co_await make_once(services, std::move(job), created);
  co_return made ? Outcome{} : outcome_of(made.error());
}

async::Task<Outcome> delete_snapshot_job(const Services& services,
                                         std::shared_ptr<const api::Cluster> cluster,
                                         std::string name) {
  kube::Ref ref{kube::kJobs, {cluster->key.namespace_, std::move(name)}};
  const auto* cached = services.store.find(ref.resource, ref.key);
  kube::DeleteOptions options;
  options.propagation = "Background";  // its pod goes too
  if (cached != nullptr) {
    options.uid = std::string(cached->uid());
  }
  co_return co_await delete_object(services, std::move(ref), std::move(options));
}

}  // namespace baokeeper::operations
