#include "reader.hpp"

#include "../../job/make_once.hpp"
#include "../../known_cluster.hpp"
#include "../../snapshot/find_seal_key.hpp"

#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/resources/secret_reader.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::restore {
namespace {

std::shared_ptr<const api::Cluster> live_cluster(const kube::Store& store,
                                                 const api::Restore& restore) {
  auto live = cluster_in(store, {restore.key.namespace_, api::secrets_for(restore)});
  return live && !live->deleting ? live : nullptr;
}

bool is_owned_by(const kube::Object& object, std::string_view uid) {
  return std::ranges::any_of(
      kube::array_at(object, {"metadata", "ownerReferences"}), [uid](const auto& owner) {
        return owner.is_object() && kube::text_at(owner.get_object(), {"uid"}) == uid;
      });
}

/// A Secret of that name that this restore did not make would be deleted with the copy.
async::Task<Outcome> place_secret(const Services& services,
                                  std::shared_ptr<const api::Restore> restore,
                                  resources::Desired copy) {
  const auto made = co_await services.api.create(copy.ref, copy.body, as_operations(false));
  if (!made.is(ErrorKind::AlreadyExists)) {
    co_return made ? Outcome{} : outcome_of(made.error());
  }
  const auto found = co_await services.api.get(copy.ref);
  if (!found) {
    co_return outcome_of(found.error());
  }
  // Once the copy is there, it may have taken the Secret for its own.
  const auto target = co_await services.api.get({kube::kOpenBaoClusters, restore->cluster()});
  if (!target && !target.is(ErrorKind::NotFound)) {
    co_return outcome_of(target.error());
  }
  co_return target || is_owned_by(*found, restore->uid)
      ? Outcome{}
      : refused(copy.ref.text() + " exists, and this restore did not create it");
}

async::Task<Outcome> copy_secret(const Services& services,
                                 std::shared_ptr<const api::Restore> restore,
                                 std::shared_ptr<const api::Cluster> live,
                                 std::string from,
                                 std::string to) {
  const kube::Ref source{kube::kSecrets, {live->key.namespace_, std::move(from)}};
  const auto key = co_await services.api.get(source);
  if (!key) {
    co_return key.is(ErrorKind::NotFound) ? refused(source.text() + " does not exist")
                                          : outcome_of(key.error());
  }
  auto copy = resources::copied_secret(*restore, *live, to, *key);
  auto outcome = co_await place_secret(services, std::move(restore), std::move(copy));
  co_return outcome;
}

/// Gives the copy the earlier static key that its template names, of whichever rotation that is.
async::Task<Outcome> lend_earlier_key(const Services& services,
                                      std::shared_ptr<const api::Restore> restore,
                                      std::shared_ptr<const api::Cluster> live,
                                      api::PreviousKey wanted) {
  const auto data = co_await find_seal_key(services.api, live, wanted.key_id);
  if (!data) {
    co_return data.is(ErrorKind::NotFound) ? refused(data.error().message, "SealMismatch")
                                           : outcome_of(data.error());
  }
  kube::Object secret;
  secret["data"] = *data;
  auto copy = resources::copied_secret(*restore, *live, wanted.secret, secret);
  auto outcome = co_await place_secret(services, std::move(restore), std::move(copy));
  co_return outcome;
}

}  // namespace

ReaderView observe_reader(const kube::Store& store, const api::Restore& restore) {
  ReaderView view;
  view.wanted = !api::secrets_for(restore).empty();
  if (view.wanted) {
    const auto live = live_cluster(store, restore);
    view.live_exists = live != nullptr;
    view.blocker = live ? api::blocker(api::Action::OneSecret, *live) : std::nullopt;
    const ClusterKey pod{restore.key.namespace_, api::reader_name(restore.cluster().name)};
    const auto* reader = store.find(kube::kPods, pod);
    view.exists = reader != nullptr && !reader->deleting();
  }
  return view;
}

async::Task<Outcome> prepare_copy(const Services& services,
                                  std::shared_ptr<const api::Restore> restore,
                                  kube::Object& spec) {
  const auto live = live_cluster(services.store, *restore);
  if (!live) {
    co_return failed("the live cluster is gone");
  }
  api::add_surroundings(spec, *live);
  const auto copy = api::restore_target(*restore);
  Outcome outcome;
  if (api::has_static_seal(copy)) {
    outcome = co_await copy_secret(
        services, restore, live, api::unseal_key_name(*live), api::unseal_key_name(copy));
  }
  const auto earlier = api::previous_key(copy);
  if (outcome.done() && earlier && earlier->secret == api::lent_secret_name(copy.key.name)) {
    outcome = co_await lend_earlier_key(services, restore, live, *earlier);
  } else if (const std::string lent = api::lent_secret(*live); outcome.done() && !lent.empty()) {
    outcome =
        co_await copy_secret(services, restore, live, lent, api::lent_secret_name(copy.key.name));
  }
  co_return outcome;
}

async::Task<Outcome> create_reader(const Services& services,
                                   std::shared_ptr<const api::Restore> restore,
                                   std::shared_ptr<const api::Cluster> copy) {
  const auto live = live_cluster(services.store, *restore);
  if (!live || !copy) {
    co_return failed("the live cluster or its copy is gone");
  }
  const auto replicas = servers::running_replicas(services.store, *live);
  auto objects =
      resources::reader_objects(job_inputs(services, *live, {}, replicas), *copy, *restore);
  for (auto& desired : objects) {
    const auto made =
        co_await services.api.create(desired.ref, std::move(desired.body), as_operations(false));
    if (made) {
      services.store.write_through(desired.ref.resource, made.value(), 0);
    } else if (!made.is(ErrorKind::AlreadyExists) || desired.ref.resource == kube::kPods) {
      co_return outcome_of(made.error());  // a pod that exists is about to show in the store
    }
  }
  co_return Outcome{};
}

async::Task<Outcome> delete_restore(const Services& services,
                                    std::shared_ptr<const api::Restore> restore) {
  kube::DeleteOptions options;
  options.uid = restore->uid;
  options.propagation = "Background";
  const kube::Ref ref{kube::kOpenBaoRestores, restore->key};
  co_return co_await delete_object(services, ref, std::move(options));
}

}  // namespace baokeeper::operations::restore
