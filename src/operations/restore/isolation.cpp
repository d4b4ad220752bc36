#include "isolation.hpp"

#include "../job/make_once.hpp"
#include "../job/pod_trouble.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/resources/isolation.hpp"

namespace baokeeper::operations::restore {
namespace {

kube::Ref canary_ref(const kube::Resource& resource, const api::Restore& restore) {
  return {resource, {restore.key.namespace_, resources::canary_name(restore)}};
}

}  // namespace

void observe_canary(const kube::Object& pod, IsolationView& view) {
  view.canary_exists = !kube::is_deleting(pod);
  if (work_has_ended(pod)) {
    view.canary_trouble = "it has ended";
  } else if (view.canary_exists && kube::text_at(pod, {"status", "phase"}) == "Running") {
    view.canary_address = kube::text_at(pod, {"status", "podIP"});
  }
  if (const auto trouble = trouble_of(pod)) {
    view.canary_trouble = trouble->sentence;
  }
}

IsolationView observe_isolation(const kube::Store& store, const api::Restore& restore) {
  IsolationView view;
  view.required = api::needs_isolation(restore);
  if (!view.required) {
    return view;
  }
  const ClusterKey canary = canary_ref(kube::kPods, restore).key;
  view.canary_policy_exists = store.find(kube::kNetworkPolicies, canary) != nullptr;
  if (const auto* pod = store.find(kube::kPods, canary)) {
    observe_canary(kube::Store::parse(*pod), view);
  }
  const auto target = api::restore_target(restore);
  if (!restore.status.target && api::validate(restore).empty()) {
    view.port_open_to_all = resources::port_open_to_all(target);
  }
  if (const auto* pod = store.find(kube::kPods, {canary.namespace_, api::pod_name(target, 0)})) {
    view.finding = resources::isolation_finding(kube::Store::parse(*pod));
  }
  return view;
}

async::Task<Result<Observation>> ask_isolation(kube::Api& api,
                                               std::shared_ptr<const api::Restore> restore,
                                               Observation seen) {
  const auto target = api::restore_target(*restore);
  kube::Ref server{kube::kPods, {target.key.namespace_, api::pod_name(target, 0)}};
  const auto pod = co_await api.get(std::move(server));
  CO_RETURN_IF_ERROR(pod);
  seen.isolation.finding = resources::isolation_finding(*pod);
  const kube::Object& labels = kube::object_at(*pod, {"metadata", "labels"});
  kube::ListOptions options;
  do {
    const auto policies = co_await api.list(kube::kNetworkPolicies, target.key.namespace_, options);
    CO_RETURN_IF_ERROR(policies);
    for (const auto& policy : policies->items) {
      auto name = kube::key_of(policy).name;
      if (name != api::network_policy_name(target) && resources::allows_egress(policy, labels)) {
        seen.isolation.other_policies.push_back(std::move(name));
      }
    }
    options.continue_token = policies->continue_token;
  } while (!options.continue_token.empty());
  co_return seen;
}

async::Task<Outcome> create_canary(const Services& services,
                                   std::shared_ptr<const api::Restore> restore) {
  const auto target = api::restore_target(*restore);
  auto objects = resources::canary_objects(job_inputs(services, target, {}, 1), *restore);
  co_return co_await create_check_objects(services, std::move(objects));
}

async::Task<Outcome> create_check_objects(const Services& services,
                                          std::vector<resources::Desired> objects) {
  for (auto& desired : objects) {
    kube::WriteOptions options = as_operations(false);
    const auto made =
        co_await services.api.create(desired.ref, std::move(desired.body), std::move(options));
    if (made) {
      services.store.write_through(desired.ref.resource, made.value(), 0);
    } else if (!made.is(ErrorKind::AlreadyExists) || desired.ref.resource == kube::kPods) {
      co_return outcome_of(made.error());  // a pod that exists is about to show in the store
    }
  }
  co_return Outcome{};
}

async::Task<Outcome> delete_canary(const Services& services,
                                   std::shared_ptr<const api::Restore> restore) {
  std::vector<kube::Ref> objects{canary_ref(kube::kPods, *restore),
                                 canary_ref(kube::kNetworkPolicies, *restore)};
  if (!restore->disposable()) {
    const ClusterKey checker{restore->key.namespace_, resources::checker_name(*restore)};
    objects.push_back({kube::kPods, checker});
    objects.push_back({kube::kNetworkPolicies, checker});
  }
  for (const auto& ref : objects) {
    kube::DeleteOptions options;
    const auto gone = co_await remove_if_there(services, ref, std::move(options));
    if (!gone) {
      co_return outcome_of(gone.error());
    }
  }
  co_return Outcome{};
}

}  // namespace baokeeper::operations::restore
