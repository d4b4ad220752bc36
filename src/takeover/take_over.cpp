#include "baokeeper/takeover/take_over.hpp"

#include "take_over_answers.hpp"

#include "baokeeper/api/other_operator.hpp"
#include "baokeeper/async/backoff.hpp"
#include "baokeeper/kube/lease.hpp"
#include "baokeeper/kube/list_whole.hpp"

#include <algorithm>

namespace baokeeper::takeover {
namespace {

using kube::Object;
using kube::Ref;

constexpr std::string_view kLease = "openbao-controller-leader.openbao.org";
/// An API server learns of a new role a moment after it was made.
constexpr std::chrono::seconds kNewRights{15};

std::string names_text(const std::vector<std::string>& names) {
  std::string text;
  for (const auto& name : names) {
    text += (text.empty() ? "" : ", ") + name;
  }
  return text;
}

bool is_at_work(const std::vector<Object>& deployments) {
  return std::any_of(deployments.begin(), deployments.end(), [](const Object& deployment) {
    return kube::number_at(deployment, {"spec", "replicas"}, 1) > 0;
  });
}

}  // namespace

TakeOver::TakeOver(kube::Api& api,
                   async::Clock& clock,
                   TakeOverRelease release,
                   async::Duration patience)
    : api_(api), clock_(clock), release_(std::move(release)), patience_(patience) {}

void TakeOver::say(const std::string& sentence) {
  if (said_.insert(sentence).second && on_step_) {
    on_step_(sentence);
  }
}

async::Task<Result<Done>> TakeOver::take() {
  const auto done = co_await repeat(&TakeOver::take_once);
  co_return done;
}

async::Task<Result<Done>> TakeOver::give_back() {
  const auto done = co_await repeat(&TakeOver::give_back_once);
  co_return done;
}

/// Until it is done, cannot work, or takes too long.
async::Task<Result<Done>> TakeOver::repeat(Step step) {
  const auto began = clock_.now();
  async::Backoff pauses({std::chrono::milliseconds{200}, std::chrono::seconds{2}});
  for (;;) {
    const auto done = co_await (this->*step)();
    if (done) {
      co_return done;
    }
    const auto now = clock_.now();
    const auto pause = pauses.next(now);
    const auto kind = done.error().kind;
    const bool may_be_new = kind == ErrorKind::Forbidden && now - began < kNewRights;
    const bool again = is_transient(kind) || kind == ErrorKind::Conflict || may_be_new;
    if (!again || now + pause >= began + patience_) {
      co_return done;
    }
    co_await clock_.sleep_for(pause);
  }
}

async::Task<Result<Done>> TakeOver::take_once() {
  auto deployments = co_await all(api::kDeployments, "", "");
  CO_RETURN_IF_ERROR(deployments);
  OtherDeployments found = other_deployments(std::move(deployments).value(), release_);
  const auto identity = check_identity(found, release_);
  if (!identity) {
    co_return identity;
  }
  if (is_at_work(found.here)) {
    const auto group = co_await check_group();
    if (!group) {
      co_return group;
    }
  }
  auto bindings = co_await all(api::kAdmissionBindings, "", "");
  CO_RETURN_IF_ERROR(bindings);
  std::erase_if(*bindings, [](const Object& one) { return !api::is_others_policy(one); });
  const auto account =
      co_await api_.get(Ref{kube::kServiceAccounts, {release_.ns, release_.service_account}});
  if (!account && !account.is(ErrorKind::NotFound)) {
    co_return account.error();
  }
  const bool foreign = account && belongs_to_other(*account, found, release_);
  auto noted = co_await read_note();
  CO_RETURN_IF_ERROR(noted);
  if (account && !foreign && !noted->account.empty()) {  // an earlier run has taken it
    const auto released = co_await release_account_fields(*account);
    if (!released) {
      co_return released;
    }
  }
  TakeOverNote note = *noted;
  for (const auto& deployment : found.here) {
    note.add_deployment(kube::key_of(deployment).name,
                        kube::number_at(deployment, {"spec", "replicas"}, 1));
  }
  for (const auto& binding : *bindings) {
    note.add_binding(binding);
  }
  if (foreign) {
    note.add_service_account(*account);
  }
  if (found.here.empty() && bindings->empty() && !foreign) {
    say("No other operator of this API is here: there is nothing to take over.");
    co_return Done{};
  }
  auto done = co_await write_note(std::move(noted).value(), std::move(note));
  for (const auto& deployment : found.here) {
    if (done) {
      done = co_await scale(deployment, 0);
    }
  }
  if (done) {
    done = co_await await_end(found.here);
  }
  if (done) {
    done = co_await unbind(std::move(bindings).value());
  }
  if (done) {
    done = co_await free_tenants();
  }
  if (done) {
    done = co_await free_lease(std::move(found.here));
  }
  if (done && foreign) {
    done = co_await own_account(*account);
  }
  if (done) {
    done = co_await keep_account();
  }
  if (done) {
    say("The clusters are taken over. The way back: helm uninstall " + release_.name +
        " --namespace " + release_.ns);
  }
  co_return done;
}

async::Task<Result<Done>> TakeOver::write_note(TakeOverNote before, TakeOverNote after) {
  if (before == after || after.empty()) {
    co_return Done{};
  }
  Object body;
  kube::make_at(body, {"metadata", "labels"})["app.kubernetes.io/managed-by"] = kTakeOverManager;
  body["data"] = after.data();
  Ref ref{kube::kConfigMaps, {release_.ns, release_.note}};
  const auto written = co_await api_.apply(std::move(ref), std::move(body), take_over_writes());
  co_return written ? Result<Done>(Done{}) : Result<Done>(written.error());
}

async::Task<Result<Done>> TakeOver::scale(Object deployment, std::int64_t replicas) {
  const auto key = kube::key_of(deployment);
  const auto before = kube::number_at(deployment, {"spec", "replicas"}, 1);
  if (before == replicas) {
    co_return Done{};
  }
  if (replicas == 0 && stopped_.contains(key.name)) {
    co_return make_error(ErrorKind::Misconfigured,
                         "Deployment " + key.name +
                             " was scaled to 0, and somebody has started it again, such as Argo CD "
                             "or Flux. Let that "
                             "one stop first: kubectl baokeeper takeover lists the edits.");
  }
  Object patch;
  kube::make_at(patch, {"spec"})["replicas"] = replicas;
  const auto patched =
      co_await api_.merge_patch(Ref{api::kDeployments, key}, std::move(patch), take_over_writes());
  const auto done = done_or_gone(patched);
  if (patched) {
    stopped_.insert(key.name);  // not before: a request that was lost had no effect
    const std::string sentence = "Deployment " + key.name +
                                 " of the other operator is scaled from " + std::to_string(before) +
                                 " to " + std::to_string(replicas) + ".";
    say(sentence);
    if (on_deployment_) {
      on_deployment_(deployment,
                     replicas == 0 ? sentence + " Baokeeper looks after the clusters."
                                   : sentence + " It looks after the clusters again.");
    }
  }
  co_return done;
}

/// Two operators at work on the same clusters would undo each other's changes.
async::Task<Result<Done>> TakeOver::await_end(std::vector<Object> deployments) {
  if (deployments.empty()) {
    co_return Done{};
  }
  const auto pods = co_await all(kube::kPods, release_.ns, "");
  CO_RETURN_IF_ERROR(pods);
  for (const auto& deployment : deployments) {
    const auto left = pods_of(deployment, *pods);
    if (!left.empty()) {
      co_return not_ended("pod " + names_text(left) +
                          " of the other operator has not ended yet; look at it with kubectl -n " +
                          release_.ns + " describe pod");
    }
  }
  co_return Done{};
}

async::Task<Result<Done>> TakeOver::unbind(std::vector<Object> bindings) {
  for (const auto& binding : bindings) {
    const auto key = kube::key_of(binding);
    kube::DeleteOptions options;
    options.uid = std::string(kube::uid_of(binding));
    const auto removed =
        co_await api_.remove(Ref{api::kAdmissionBindings, key}, std::move(options));
    const auto done = done_or_gone(removed);
    if (!done) {
      co_return done;
    }
    say("Binding " + key.name +
        " is removed: its admission policy would refuse what this operator writes.");
  }
  co_return Done{};
}

/// So that this release's operator need not wait until it runs out.
async::Task<Result<Done>> TakeOver::free_lease(std::vector<Object> deployments) {
  const ObjectKey key{release_.ns, std::string(kLease)};
  auto lease = co_await kube::get_lease(api_, key);
  CO_RETURN_IF_ERROR(lease);
  if (!*lease || !is_held_by((*lease)->holder, deployments)) {
    co_return Done{};
  }
  kube::LeaseRecord record = **lease;
  record.holder.clear();
  const auto written = co_await kube::update_lease(api_, key, std::move(record));
  if (written || written.is(ErrorKind::NotFound)) {
    say("Lease " + key.name + " is free.");
    co_return Done{};
  }
  co_return written.error();
}

async::Task<Result<std::vector<Object>>> TakeOver::all(kube::Resource resource,
                                                       std::string ns,
                                                       std::string selector) {
  auto listed = co_await kube::list_whole(api_, resource, std::move(ns), std::move(selector));
  CO_RETURN_IF_ERROR(listed);
  co_return std::move(listed->items);
}

async::Task<Result<TakeOverNote>> TakeOver::read_note() {
  const auto found = co_await api_.get(Ref{kube::kConfigMaps, {release_.ns, release_.note}});
  if (found) {
    co_return TakeOverNote(*found);
  }
  if (found.is(ErrorKind::NotFound)) {
    co_return TakeOverNote();
  }
  co_return found.error();
}

}  // namespace baokeeper::takeover
