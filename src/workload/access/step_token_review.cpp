// spec.serviceAccount.tokenReview. The right to create TokenReviews is cluster-wide, and the
// operator creates no ClusterRoleBinding: it keeps the subjects of one that its chart has made.
// Without that one, it asks whether a person has given the right, and says how.
#include "../rollout/decide_rollout.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "shared_objects.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

using Accounts = std::vector<std::string>;

constexpr Reason kReviewNotAllowed = "TokenReviewNotAllowed";

bool asks_for_token_review(const api::Cluster& cluster) {
  return flag_at(cluster.spec, schema::kSpec.serviceAccount.tokenReview);
}

/// A former account keeps the right while pods still run with it.
Accounts accounts_to_bind(const Pass& pass) {
  if (!asks_for_token_review(pass.cluster)) {
    return {};
  }
  const Observation& seen = pass.observe();
  const bool settled = pass.objects.settings_in_place && seen.stateful_set &&
                       seen.stateful_set->status_is_current && !rollout_pending(seen);
  Accounts accounts = settled ? Accounts() : pass.workload.token_review_accounts;
  if (std::string own = api::service_account_name(pass.cluster);
      std::ranges::count(accounts, own) == 0) {
    accounts.push_back(std::move(own));
  }
  return accounts;
}

/// `live` with `wanted`, and without those of `before` that are not wanted any more.
kube::json::array subjects_with(kube::json::array live,
                                const std::string& ns,
                                const Accounts& before,
                                const Accounts& wanted) {
  const auto find = [&](const std::string& account) {
    return std::ranges::find_if(live, [&](const kube::json::value& entry) {
      const auto* subject = entry.if_object();
      return subject != nullptr && kube::text_at(*subject, {"kind"}) == "ServiceAccount" &&
             kube::text_at(*subject, {"namespace"}) == ns &&
             kube::text_at(*subject, {"name"}) == account;
    });
  };
  for (const std::string& account : before) {
    if (auto* found = find(account);
        found != live.end() && std::ranges::count(wanted, account) == 0) {
      live.erase(found);
    }
  }
  for (const std::string& account : wanted) {
    if (find(account) == live.end()) {
      live.push_back(
          kube::Object{{"kind", "ServiceAccount"}, {"name", account}, {"namespace", ns}});
    }
  }
  return live;
}

async::Task<Result<Done>> write_subjects(Pass& pass, Accounts before, Accounts wanted) {
  const std::string& name = pass.services.settings.token_review_binding;
  if (name.empty()) {
    co_return make_error(ErrorKind::NotFound, "the operator was given no binding");
  }
  const kube::Ref ref{kube::kClusterRoleBindings, {"", name}};
  const auto binding = co_await pass.services.api.get(ref);
  CO_RETURN_IF_ERROR(binding);
  const kube::json::array& live = kube::array_at(*binding, {"subjects"});
  kube::json::array subjects = subjects_with(live, pass.cluster.key.namespace_, before, wanted);
  if (subjects == live) {
    co_return Done{};
  }
  // All clusters share the list, and a patch replaces it whole.
  kube::Object patch;
  kube::make_at(patch, {"metadata"})["resourceVersion"] = kube::resource_version_of(*binding);
  patch["subjects"] = std::move(subjects);
  const auto written = co_await pass.patch(ref, std::move(patch));
  CO_RETURN_IF_ERROR(written);
  co_return Done{};
}

/// `why`: why the operator could not use its own binding.
async::Task<void> check_given_right(Pass& pass, Error why) {
  const auto allowed = co_await servers::may_review_tokens(pass.services.api, pass.cluster);
  if (allowed && *allowed) {
    pass.memory.access.reviewing_account = api::service_account_name(pass.cluster);
    co_return;
  }
  if (!allowed && is_transient(allowed.error().kind)) {
    pass.failed(allowed.error(), "The servers' right to review tokens could not be checked");
    co_return;
  }
  Ways ways{way::repair()};
  if (!allowed) {
    ways.push_back(way::annotate(
        servers::kTokenReviewGranted, "true", "After that, because the operator may not check it"));
  }
  pass.problem(
      stalling(kReviewNotAllowed,
               fmt::format("Kubernetes logins fail, because the operator cannot let the servers "
                           "review tokens: {} Set tokenReview.enabled in its chart, or run: {}",
                           excerpt(why.message, 100),
                           servers::token_review_command(pass.cluster)),
               std::move(ways)));
  pass.poll_after(std::chrono::seconds{15});
}

}  // namespace

async::Task<Next> step_token_review(Pass& pass) {
  const Accounts before = pass.workload.token_review_accounts;
  const Accounts wanted = accounts_to_bind(pass);
  const std::string account = wanted.empty() ? "" : api::service_account_name(pass.cluster);
  const bool unchanged = before == wanted || (before.empty() && wanted.size() == 1);
  if (unchanged && pass.memory.access.reviewing_account == account &&
      (!pass.full || wanted.empty())) {
    co_return Next::Continue;
  }
  pass.memory.access.reviewing_account.clear();
  const auto written = co_await write_subjects(pass, before, wanted);
  if (written) {
    pass.workload.token_review_accounts = wanted;
    pass.memory.access.reviewing_account = account;
  } else if (is_transient(written.error().kind)) {
    pass.failed(written.error(), "The binding for token reviews could not be changed");
  } else {
    pass.workload.token_review_accounts.clear();
    if (!wanted.empty()) {
      co_await check_given_right(pass, written.error());
    }
  }
  co_return Next::Continue;
}

async::Task<void> leave_token_review_binding(Pass& pass) {
  Accounts accounts = pass.workload.token_review_accounts;
  if (asks_for_token_review(pass.cluster)) {
    accounts.push_back(api::service_account_name(pass.cluster));
  }
  if (accounts.empty()) {
    co_return;
  }
  const auto written = co_await write_subjects(pass, std::move(accounts), Accounts());
  if (!written && is_transient(written.error().kind)) {
    pass.failed(written.error(), "The binding for token reviews could not be changed");
  }
}

}  // namespace baokeeper::workload
