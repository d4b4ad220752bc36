#include "make_once.hpp"

#include "baokeeper/status/workload_status.hpp"

namespace baokeeper::operations {
namespace {

/// Of the answer to a DELETE: a finalizer or a grace period keeps the object for a while.
bool is_still_ending(const kube::Object& answer) {
  return kube::is_deleting(answer) &&
         (!kube::array_at(answer, {"metadata", "finalizers"}).empty() ||
          kube::number_at(answer, {"metadata", "deletionGracePeriodSeconds"}) > 0);
}

}  // namespace

kube::WriteOptions as_operations(bool force) {
  return {std::string(status::kOperationsManager), {}, force, false};
}

resources::Inputs job_inputs(const Services& services,
                             const api::Cluster& cluster,
                             const std::optional<api::Release>& release,
                             std::int64_t replicas) {
  resources::Inputs inputs{cluster, release.value_or(api::Release{}), services.operator_image};
  inputs.platform = services.platform;
  inputs.oidc.default_audience = services.identity.audience;
  inputs.replicas = replicas;
  return inputs;
}

async::Task<Result<Done>> ensure_account(const Services& services,
                                         resources::Desired account,
                                         std::set<std::string>& created) {
  const std::string name = account.ref.text();
  if (created.contains(name)) {
    co_return Done{};
  }
  kube::WriteOptions options = as_operations();
  const auto written =
      co_await services.api.apply(account.ref, std::move(account.body), std::move(options));
  CO_RETURN_IF_ERROR(written);
  created.insert(name);
  co_return Done{};
}

async::Task<Result<kube::Object>> make_once(const Services& services,
                                            resources::Desired desired,
                                            std::set<std::string>& created) {
  kube::WriteOptions options = as_operations();
  auto made =
      co_await services.api.create(desired.ref, std::move(desired.body), std::move(options));
  if (made.is(ErrorKind::AlreadyExists)) {
    auto read = co_await services.api.get(desired.ref);
    if (read) {
      services.store.write_through(desired.ref.resource, *read, 0);
    }
    co_return read;
  }
  CO_RETURN_IF_ERROR(made);
  created.insert(desired.ref.key.name);
  services.store.write_through(desired.ref.resource, *made, 0);
  co_return made;
}

async::Task<Result<Done>> remove_if_there(const Services& services,
                                          kube::Ref ref,
                                          kube::DeleteOptions options) {
  const auto version_in_store = [&services, &ref] {
    const auto* cached = services.store.find(ref.resource, ref.key);
    return cached == nullptr ? std::string() : std::string(cached->resource_version());
  };
  const std::string before = version_in_store();
  const auto gone = co_await services.api.remove(ref, std::move(options));
  if (!gone && !gone.is(ErrorKind::NotFound)) {
    co_return gone.error();
  }
  if (before.empty() || version_in_store() != before) {
    co_return Done{};
  }
  // The watch has not told of it. If it never does, every turn would delete it again until the next
  // list: so the store learns it from the answer.
  if (gone && is_still_ending(*gone)) {
    services.store.write_through(ref.resource, *gone, 0);
  } else if (!gone) {
    const kube::Object last{
        {"metadata",
         {{"namespace", ref.key.namespace_}, {"name", ref.key.name}, {"resourceVersion", before}}}};
    services.store.erase(ref.resource, last);
  }
  co_return Done{};
}

}  // namespace baokeeper::operations
