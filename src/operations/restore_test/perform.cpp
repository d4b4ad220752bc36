#include "perform.hpp"

#include "../job/make_once.hpp"
#include "../snapshot/find_seal_key.hpp"

#include "baokeeper/api/restore_from/snapshot_key.hpp"
#include "baokeeper/resources/restore_test.hpp"
#include "baokeeper/status/workload_status.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::drill {
namespace {

using ClusterPtr = std::shared_ptr<const api::Cluster>;

/// Of something that is made: who is refused for good must not be asked again.
Outcome outcome_of_making(const Error& error, std::string_view what, const std::string& ns) {
  if (error.kind == ErrorKind::NotFound) {
    return refused(fmt::format("Namespace {} does not exist.", ns), "NamespaceNotFound");
  }
  if (error.kind == ErrorKind::Invalid || error.kind == ErrorKind::Forbidden) {
    return refused(fmt::format("The API server refused the {}: {}", what, error.message),
                   "RestoreTestRefused");
  }
  return outcome_of(error);
}

kube::WriteOptions as_operations() {
  return {std::string(status::kOperationsManager), {}, false, false};
}

bool carries(const kube::Object& object, std::string_view of) {
  return kube::annotation_of(object, api::kRestoreTestOfAnnotation) == of;
}

/// The name is taken: by an earlier try of this very test, or by somebody else's.
async::Task<Outcome> ask_whose(const Services& services, kube::Ref ref, std::string of) {
  const auto found = co_await services.api.get(ref);
  if (!found) {
    co_return outcome_of(found.error());
  }
  if (!carries(*found, of)) {
    co_return refused(
        fmt::format("{} exists, and this test did not create it. Delete it.", ref.text()),
        "RestoreTestNameTaken");
  }
  if (ref.resource == kube::kOpenBaoRestores) {
    services.store.write_through(ref.resource, found.value(), 0);
  }
  co_return Outcome{};
}

async::Task<Outcome> place_key(const Services& services,
                               ClusterPtr cluster,
                               api::ActiveRestoreTest test) {
  std::string key_id = test.seal_key_id.empty() ? api::current_key_id(*cluster) : test.seal_key_id;
  const auto key = co_await find_seal_key(services.api, cluster, std::move(key_id));
  if (key.is(ErrorKind::NotFound)) {
    co_return refused(key.error().message, "SecretMissing");
  }
  if (!key) {
    co_return outcome_of(key.error());
  }
  auto copy = resources::restore_test_key(*cluster, test, *key);
  kube::WriteOptions options = as_operations();
  const auto made =
      co_await services.api.create(copy.ref, std::move(copy.body), std::move(options));
  if (made.is(ErrorKind::AlreadyExists)) {
    std::string of = api::restore_test_of(cluster->key, cluster->uid);
    auto whose = co_await ask_whose(services, copy.ref, std::move(of));
    co_return whose;
  }
  co_return made ? Outcome{}
                 : outcome_of_making(made.error(), "copy of the seal key", test.namespace_);
}

async::Task<Outcome> create_restore(const Services& services,
                                    ClusterPtr cluster,
                                    api::ActiveRestoreTest test) {
  const auto spec = api::restore_test_spec(*cluster);
  auto restore = resources::restore_test(*cluster, *spec, test);
  kube::WriteOptions options = as_operations();
  const auto made =
      co_await services.api.create(restore.ref, std::move(restore.body), std::move(options));
  if (made.is(ErrorKind::AlreadyExists)) {
    auto whose =
        co_await ask_whose(services, restore.ref, api::restore_test_of(cluster->key, cluster->uid));
    co_return whose;
  }
  if (!made) {
    co_return outcome_of_making(made.error(), "restore", test.namespace_);
  }
  services.store.write_through(restore.ref.resource, made.value(), 0);
  co_return Outcome{};
}

async::Task<Outcome> own_key(const Services& services,
                             api::ActiveRestoreTest test,
                             std::string uid) {
  kube::Ref ref{kube::kSecrets, {test.namespace_, resources::restore_test_key_name(test)}};
  kube::Object patch = resources::owned_by_restore(test, uid);
  kube::WriteOptions options = as_operations();
  const auto written =
      co_await services.api.merge_patch(std::move(ref), std::move(patch), std::move(options));
  // Without the copy the restore fails, and says so better than this could.
  co_return written || written.is(ErrorKind::NotFound) ? Outcome{} : outcome_of(written.error());
}

/// Never a Secret that this test did not make.
async::Task<Outcome> remove_key(const Services& services, ClusterKey key, std::string of) {
  kube::Ref ref{kube::kSecrets, std::move(key)};
  const auto found = co_await services.api.get(ref);
  if (found.is(ErrorKind::NotFound) || (found && !carries(*found, of))) {
    co_return Outcome{};
  }
  if (!found) {
    co_return outcome_of(found.error());
  }
  kube::DeleteOptions options;
  options.uid = std::string(kube::uid_of(*found));
  co_return co_await delete_object(services, std::move(ref), std::move(options));
}

async::Task<Outcome> remove_restore(const Services& services, ClusterKey key, std::string uid) {
  kube::Ref ref{kube::kOpenBaoRestores, std::move(key)};
  kube::DeleteOptions options;
  options.uid = std::move(uid);
  options.propagation = "Background";
  co_return co_await delete_object(services, std::move(ref), std::move(options));
}

}  // namespace

async::Task<Outcome> perform(const Services& services,
                             ClusterPtr cluster,
                             api::ActiveRestoreTest test,
                             Step step,
                             Observation seen,
                             Memory& memory) {
  Outcome outcome;
  std::string of = api::restore_test_of(cluster->key, cluster->uid);
  switch (step.act) {
    case Act::PlaceKey:
      outcome = co_await place_key(services, std::move(cluster), std::move(test));
      memory.key_placed = outcome.kind == Outcome::Kind::Done;
      break;
    case Act::CreateRestore:
      outcome = co_await create_restore(services, std::move(cluster), std::move(test));
      break;
    case Act::OwnKey: {
      outcome = co_await own_key(services, std::move(test), seen.restore.uid);
      memory.key_owned = outcome.kind == Outcome::Kind::Done;
      break;
    }
    case Act::RemoveKey: {
      ClusterKey key{test.namespace_, resources::restore_test_key_name(test)};
      outcome = co_await remove_key(services, std::move(key), std::move(of));
      memory.key_removed = outcome.kind == Outcome::Kind::Done;
      break;
    }
    case Act::RemoveRestore: {
      outcome = co_await remove_restore(
          services, ClusterKey{test.namespace_, test.name}, seen.restore.uid);
      break;
    }
  }
  co_return outcome;
}

async::Task<Outcome> remove_orphan(const Services& services,
                                   ClusterKey key,
                                   std::string uid,
                                   std::string of) {
  api::ActiveRestoreTest test;
  test.namespace_ = key.namespace_;
  test.name = key.name;
  auto outcome = co_await remove_key(
      services, ClusterKey{test.namespace_, resources::restore_test_key_name(test)}, std::move(of));
  if (outcome.kind != Outcome::Kind::Done || uid.empty()) {
    co_return outcome;
  }
  outcome = co_await remove_restore(services, std::move(key), std::move(uid));
  co_return outcome;
}

}  // namespace baokeeper::operations::drill
