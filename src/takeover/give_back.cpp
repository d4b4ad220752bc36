// The way back: the other operator gets its clusters, its ServiceAccount, its policies and its
// pods again.
#include "take_over_answers.hpp"

#include "baokeeper/api/other_operator.hpp"
#include "baokeeper/takeover/take_over.hpp"

namespace baokeeper::takeover {

using kube::Object;
using kube::Ref;

namespace {

/// Its chart can change later what is made again here: to Helm it is its own.
kube::WriteOptions as_helm() { return {.field_manager = "helm", .force = true}; }

/// Helm's marks as they were; null takes one away.
Object marks_of(const Object& account) {
  Object marks = helm_marks("", "");
  for (const std::string_view member : {"labels", "annotations"}) {
    for (auto& mark : kube::make_at(marks, {"metadata", member})) {
      const std::string_view name(mark.key().data(), mark.key().size());
      mark.value() = kube::at(account, {"metadata", member, name});
    }
  }
  return marks;
}

}  // namespace

async::Task<Result<Done>> TakeOver::give_back_once() {
  auto noted = co_await read_note();
  CO_RETURN_IF_ERROR(noted);
  if (noted->empty()) {
    say("Nothing was taken over: there is nothing to give back.");
    co_return Done{};
  }
  auto ended = co_await await_own_end();
  if (!ended) {
    co_return ended;
  }
  std::vector<Object> deployments;
  for (const auto& entry : noted->deployments) {
    const auto live =
        co_await api_.get(Ref{api::kDeployments, {release_.ns, std::string(entry.key())}});
    if (live) {
      deployments.push_back(*live);
    } else if (!live.is(ErrorKind::NotFound)) {
      co_return live.error();
    }
  }
  if (deployments.empty()) {
    say("The other operator is not installed any more: nobody looks after the clusters now.");
  } else {
    // Before its policies are back, which would refuse that.
    ended = co_await return_clusters();
    if (ended) {
      ended = co_await return_account(noted->account);
    }
    if (ended) {
      ended = co_await bind_again(noted->bindings);
    }
    for (const auto& deployment : deployments) {
      if (ended) {
        const auto replicas =
            kube::number_at(noted->deployments, {kube::key_of(deployment).name}, 1);
        ended = co_await scale(deployment, replicas);
      }
    }
  }
  if (!ended) {
    co_return ended;
  }
  const auto removed =
      co_await api_.remove(Ref{kube::kConfigMaps, {release_.ns, release_.note}}, {});
  co_return done_or_gone(removed);
}

async::Task<Result<Done>> TakeOver::await_own_end() {
  const auto pods = co_await all(kube::kPods,
                                 release_.ns,
                                 "app.kubernetes.io/component=controller,"
                                 "app.kubernetes.io/instance=" +
                                     release_.name);
  CO_RETURN_IF_ERROR(pods);
  co_return pods->empty() ? Result<Done>(Done{})
                          : Result<Done>(not_ended("pod " + kube::key_of(pods->front()).name +
                                                   " of this release has not ended yet"));
}

async::Task<Result<Done>> TakeOver::bind_again(Object bindings) {
  for (const auto& entry : bindings) {
    if (!entry.value().is_object()) {
      continue;
    }
    const std::string name(entry.key());
    Object body = entry.value().get_object();
    const auto made =
        co_await api_.apply(Ref{api::kAdmissionBindings, {"", name}}, std::move(body), as_helm());
    CO_RETURN_IF_ERROR(made);
    say("Binding " + name + " of an admission policy is back.");
  }
  co_return Done{};
}

/// Helm may have removed it with this release.
async::Task<Result<Done>> TakeOver::return_account(Object account) {
  if (account.empty()) {
    co_return Done{};
  }
  const Ref ref{kube::kServiceAccounts, {release_.ns, release_.service_account}};
  const auto live = co_await api_.get(ref);
  if (!live && !live.is(ErrorKind::NotFound)) {
    co_return live.error();
  }
  Result<Object> written = live;
  if (live) {
    written = co_await api_.merge_patch(ref, marks_of(account), take_over_writes());
  } else {
    written = co_await api_.apply(ref, std::move(account), as_helm());
  }
  if (written) {
    say("ServiceAccount " + release_.service_account + " is the other operator's again.");
  }
  co_return written ? Result<Done>(Done{}) : Result<Done>(written.error());
}

}  // namespace baokeeper::takeover
