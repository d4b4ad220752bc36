#include "listing.hpp"

#include "../driver.hpp"
#include "../job/make_once.hpp"
#include "../job/meet_quota.hpp"
#include "../known_cluster.hpp"
#include "../teller.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/resources/restore_from.hpp"

namespace baokeeper::operations::backup {
namespace {

async::Task<Result<Done>> create_listing(const Services& services,
                                         std::shared_ptr<const api::Cluster> cluster) {
  std::string obstacle = spec_problem(*cluster);
  if (obstacle.empty()) {
    obstacle = api::unverified_program(*cluster, services.operator_image);
  }
  if (!obstacle.empty()) {
    co_return make_error(ErrorKind::Misconfigured, std::move(obstacle));
  }
  auto objects = resources::listing_objects(job_inputs(services, *cluster, cluster->release(), 1),
                                            cluster->annotation(api::kListBackupsAnnotation));
  if (objects.empty()) {
    co_return make_error(ErrorKind::Misconfigured, "spec names no such store");
  }
  std::set<std::string> created;
  const auto account = co_await ensure_account(services, std::move(objects.front()), created);
  CO_RETURN_IF_ERROR(account);
  auto job = co_await meet_quota(services.api, cluster, std::move(objects.back()));
  const auto made = co_await make_once(services, std::move(job), created);
  CO_RETURN_IF_ERROR(made);
  co_return Done{};
}

}  // namespace

async::Task<Result<async::Duration>> start_listing(const Services& services, ClusterKey key) {
  const auto cluster = cluster_in(services, key);
  if (!cluster || cluster->annotation(api::kListBackupsAnnotation).empty() || cluster->deleting ||
      !services.may_write()) {
    co_return kNever;
  }
  const auto created = co_await create_listing(services, cluster);
  if (!created &&
      (is_transient(created.error().kind) || is_unknown_outcome(created.error().kind))) {
    co_return kAfterFailure;
  }
  if (!created) {
    Teller(services, *cluster, api::kBackupOperation)
        .warn("BackupsNotListed",
              "The Job that lists the snapshots was not started: " + created.error().message);
  }
  kube::Object patch;
  kube::make_at(patch, {"metadata"})["resourceVersion"] = cluster->resource_version;
  kube::make_at(patch, {"metadata", "annotations"})[api::kListBackupsAnnotation] = nullptr;
  const auto written = co_await services.api.merge_patch(
      kube::Ref{kube::kOpenBaoClusters, key}, std::move(patch), as_operations(false));
  if (!written) {
    co_return kAfterFailure;
  }
  services.store.write_through(kube::kOpenBaoClusters, written.value(), 0);
  co_return kNever;
}

}  // namespace baokeeper::operations::backup
