// OpenBao believes service account tokens by the API server's signing keys, and those change: on
// EKS every seven days. A cluster that initialised itself with spec.selfInit.oidc has no root
// token, so once it knows none of today's keys, neither the operator nor backups, upgrades and
// restores get in. The operator passes new keys on while its login still works. Where it may not,
// or comes too late, a person is told the command that helps.
//
// OpenBao can also read the keys itself, with its provider `kubernetes`. But it asks the address
// that the API server names, which on EKS no pod reaches. So that provider has a mount of its own,
// which is never the only way in (docs/operations/login.md).
#include "../standby/peer_site.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "audience.hpp"
#include "recovery_login.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/policies.hpp"
#include "baokeeper/api/raft/standby.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

namespace baokeeper::workload {
namespace {

constexpr async::Duration kRetry = std::chrono::minutes{1};

/// Said in every pass, tried again only now and then: each try is a login.
void note_trouble(Pass& pass,
                  Reason reason,
                  std::string message,
                  Ways ways = {way::create_login()}) {
  pass.problem(degrading(std::move(reason), std::move(message), std::move(ways)));
  pass.memory.login.next_keys_try = pass.services.clock.now() + kRetry;
}

/// Some clusters let the operator write its own policies. False: this one does not.
async::Task<bool> write_policies(Pass& pass, bao::Endpoint active, bao::Token token) {
  const auto policies = api::policies_to_replace();
  for (const auto& policy : policies) {
    const auto written = co_await pass.services.bao.write_policy(
        active, token, std::string(policy.name), policy.text);
    if (!written) {
      co_return false;
    }
  }
  pass.event(false,
             "PoliciesReplaced",
             "Reconcile",
             "OpenBao's policies for the operator lacked rights and were replaced.");
  co_return true;
}

/// With the root token: replaces the policies of an earlier release that nobody has edited.
async::Task<Result<Done>> renew_policies(Pass& pass, bao::Endpoint active, bao::Token token) {
  bool renewed = false;
  const auto policies = api::policies_to_renew();
  for (const auto& policy : policies) {
    const std::string name(policy.name);
    const auto stored =
        co_await pass.services.bao.read_at(active, token, "sys/policies/acl/" + name, {});
    Result<Done> written = stored ? Result<Done>(Done{}) : stored.error();
    if (stored && api::is_policy_of_earlier_release(kube::text_at(*stored, {"policy"}))) {
      written = co_await pass.services.bao.write_policy(active, token, name, policy.text);
      renewed = renewed || written.ok();
    }
    if (!written && is_transient(written.error().kind)) {
      co_return written;
    }
  }
  if (renewed) {
    pass.event(false,
               "PoliciesReplaced",
               "Reconcile",
               "OpenBao's policies for the operator and its backups were those of an earlier "
               "release, and were replaced.");
  }
  co_return Done{};
}

/// Brings policies and audience up to date, and finds out which salt they allow.
async::Task<Result<LoginTrust>> prepare_keys(Pass& pass,
                                             bao::Endpoint active,
                                             servers::OperatorLogin login,
                                             OidcIssuer issuer) {
  if (login.lease.count() == 0) {
    const auto renewed = co_await renew_policies(pass, active, login.token);
    CO_RETURN_IF_ERROR(renewed);
  }
  const auto bound = co_await bind_audience(pass, active, login.token, login.own_audience_only);
  CO_RETURN_IF_ERROR(bound);
  const auto salt = co_await possible_salt(pass, std::move(active), std::move(login.token));
  CO_RETURN_IF_ERROR(salt);
  co_return co_await login_trust(pass, std::move(issuer), *salt);
}

void note_no_login(Pass& pass, const Error& error) {
  if (is_transient(error.kind)) {
    pass.poll_after(std::chrono::seconds{2});
    return;
  }
  note_trouble(
      pass,
      "OperatorLoginRefused",
      fmt::format(
          "OpenBao refuses the operator's login{}, so backups, upgrades and restores fail: {}",
          pass.cluster.has_login_beside_root() ? " and its root token" : "",
          excerpt(error.message)));
}

void note_refusal(Pass& pass, const Error& error) {
  if (is_transient(error.kind)) {
    pass.poll_after(std::chrono::seconds{2});
    return;
  }
  note_trouble(pass,
               "LoginKeysNotFollowed",
               "Backups and upgrades will fail to log in, because OpenBao did not take the API "
               "server's new signing keys: " +
                   excerpt(error.message));
}

/// What the checks before an upgrade to 2.7 read with the operator's token: path and capability.
constexpr std::array<std::pair<std::string_view, std::string_view>, 4> kRightsOfChecks{
    {{"sys/plugins/catalog", "read"},
     {"sys/namespaces", "scan"},
     {"sys/mounts", "read"},
     {"sys/auth", "read"}}};

/// The operator may not pass the keys on. Asks what else its token lacks, and names only that.
async::Task<void> note_lacking_rights(Pass& pass, bao::Endpoint active, bao::Token token) {
  std::vector<std::string> paths;
  paths.reserve(kRightsOfChecks.size());
  for (const auto& right : kRightsOfChecks) {
    paths.emplace_back(right.first);
  }
  const auto granted =
      co_await pass.services.bao.capabilities(active, std::move(token), std::move(paths));
  if (!granted && is_transient(granted.error().kind)) {
    pass.poll_after(std::chrono::seconds{2});
    co_return;
  }
  std::vector<std::string> lacking;
  for (const auto& right : kRightsOfChecks) {
    const auto has_it = [&right](const bao::Capabilities& at) {
      return at.path == right.first && at.has(right.second);
    };
    if (granted && std::ranges::none_of(*granted, has_it)) {
      lacking.push_back(fmt::format("{} on {}", right.second, right.first));
    }
  }
  note_trouble(
      pass,
      "LoginKeysNotFollowed",
      fmt::format(
          "The operator's policy lacks update on auth/{}/config, so backups will fail once the API "
          "server's signing keys change.{}",
          api::kLoginMount,
          lacking.empty() ? "" : fmt::format(" Upgrades to 2.7 also need {}.", some_of(lacking))));
}

/// Logs in, and gives OpenBao the keys. REQUIRES: `active` leads.
/// True: OpenBao has them now.
async::Task<bool> send(Pass& pass, bao::Endpoint active, OidcIssuer issuer) {
  const auto login = co_await operator_login(pass, active);
  if (!login) {
    note_no_login(pass, login.error());
    co_return false;
  }
  const bao::Token& token = login->token;
  auto trust = co_await prepare_keys(pass, active, *login, std::move(issuer));
  if (!trust) {
    note_refusal(pass, trust.error());
    co_return false;
  }
  const bao::JwtIssuer wanted{std::move(trust->issuer.issuer), std::move(trust->issuer.jwks_pems)};
  const std::string mount = api::login_mount(pass.cluster);
  auto sent = co_await pass.services.bao.configure_jwt(active, token, mount, wanted);
  if (sent.is(ErrorKind::Forbidden)) {
    const bool replaced = co_await write_policies(pass, active, token);
    if (replaced) {
      sent = co_await pass.services.bao.configure_jwt(active, token, mount, wanted);
    }
  }
  if (sent) {
    pass.workload.login_keys = trust->hash;
    pass.workload.recovery_login = std::move(trust->recovery_login);
    co_return true;
  }
  if (sent.is(ErrorKind::NotFound) && pass.cluster.has_login_beside_root()) {
    pass.workload.login.pending = true;  // a restore has brought data from before it was created
    pass.requeue_after(std::chrono::milliseconds{100});
  } else if (sent.is(ErrorKind::Forbidden)) {
    co_await note_lacking_rights(pass, active, token);
  } else {
    note_refusal(pass, sent.error());
  }
  co_return false;
}

/// Whether a Job has failed since the last pass. A new signing key may be why.
bool job_has_failed(Pass& pass) {
  std::set<std::string> failed;
  for (const auto* job : pass.services.store.of_cluster(pass.cluster.key, kube::kJobs)) {
    if (kube::number_at(kube::Store::parse(*job), {"status", "failed"}) > 0) {
      failed.emplace(job->uid());
    }
  }
  const bool news = !std::ranges::includes(pass.memory.login.failed_jobs, failed);
  pass.memory.login.failed_jobs = std::move(failed);
  return news;
}

/// True: OpenBao has today's keys.
async::Task<bool> follow(Pass& pass, bool keys_in_doubt) {
  if (keys_in_doubt) {
    pass.services.oidc.look_again();
  }
  auto issuer = co_await pass.services.oidc.facts();
  if (!issuer) {
    if (!is_transient(issuer.error().kind)) {
      note_trouble(pass,
                   "LoginKeysNotFollowed",
                   "The operator cannot read the API server's signing keys, so its logins will "
                   "fail when they change: " +
                       excerpt(issuer.error().message),
                   {way::repair({},
                                "Bind ClusterRole system:service-account-issuer-discovery to the "
                                "operator's ServiceAccount")});
    }
    pass.poll_after(kRetry);
    co_return false;
  }
  const auto recovery = co_await wanted_recovery_login(pass);
  if (!recovery) {
    pass.failed(recovery.error(), "The recovery login could not be prepared");
    co_return false;
  }
  if (keys_hash(pass, *issuer, *recovery) == pass.workload.login_keys) {
    co_return true;
  }
  const auto active = leader_endpoint(pass);
  if (!active) {
    pass.poll_after(std::chrono::seconds{1});
    co_return false;
  }
  co_return co_await send(pass, *active, std::move(issuer).value());
}

}  // namespace

async::Task<Next> step_login_keys(Pass& pass) {
  if (!has_own_logins(pass) || awaits_rebinding(pass)) {
    co_return Next::Continue;
  }
  Problems& problems = pass.problems;
  auto& next_try = pass.memory.login.next_keys_try;
  // The recovery login follows from another Secret once the seal is, or is no longer, static.
  const std::string basis = std::exchange(pass.memory.login.keys_basis,
                                          keys_basis(pass) + recovery_secret_name(pass.cluster));
  if (!basis.empty() && basis != pass.memory.login.keys_basis) {
    next_try = pass.services.clock.now();  // spec was edited
  }
  const bool failing =
      problems.is_reported("LoginKeysNotFollowed") || problems.is_reported("OperatorLoginRefused");
  const bool due =
      failing ? !next_try || pass.services.clock.now() >= *next_try
              : next_try || pass.workload.login_keys.empty() || is_recovery_login_outdated(pass);
  const bool keys_in_doubt = job_has_failed(pass) || pass.asked;
  const std::size_t known = problems.current().size();
  if (pass.full || due || keys_in_doubt) {
    const bool followed = co_await follow(pass, keys_in_doubt);
    if (followed) {
      next_try.reset();
      co_return Next::Continue;
    }
  }
  if (problems.current().size() == known) {
    problems.unchanged("LoginKeysNotFollowed");
    problems.unchanged("OperatorLoginRefused");
  }
  if (problems.current().size() > known) {
    pass.poll_after(kRetry);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
