// Gives a cluster that did not initialise itself the logins of one that did, so that spec.backup
// needs no token and the root token may be revoked. A new cluster gets them right after sys/init.
// Any other gets them when annotation openbao.org/create-login has a new value: with the token that
// a person has put into Secret <c>-login-token, which is deleted afterwards, or else the root
// token.
#include "../objects/live_set.hpp"
#include "../secrets.hpp"
#include "../standby/peer_site.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "create_login.hpp"
#include "recovery_login.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/resources/management.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// On EKS the server waits 30 s for keys that it cannot reach, and the pass would wait with it.
constexpr std::chrono::seconds kOptionalWriteTimeout{3};
constexpr std::chrono::seconds kLoginWriteTimeout{30};

async::Task<Result<bao::Token>> token_in(Pass& pass, std::string name) {
  const auto secret = co_await pass.services.api.get(pass.ref(kube::kSecrets, name));
  CO_RETURN_IF_ERROR(secret);
  auto token = is_ours(*secret, pass.cluster) ? secret_value(*secret, "token") : std::nullopt;
  if (!token || token->empty()) {
    co_return make_error(ErrorKind::NotFound, fmt::format("Secret {} has no token", name));
  }
  co_return std::move(*token);
}

async::Task<Result<bao::Token>> administrator_token(Pass& pass, bool requested) {
  if (requested) {
    auto given = co_await token_in(pass, api::login_token_name(pass.cluster));
    if (!given.is(ErrorKind::NotFound)) {
      co_return given;
    }
  }
  if (!pass.memory.bootstrap.new_root_token.empty()) {
    co_return bao::Token(pass.memory.bootstrap.new_root_token);
  }
  auto root = co_await token_in(pass, api::root_token_name(pass.cluster));
  if (root.is(ErrorKind::NotFound)) {
    co_return make_error(ErrorKind::NotFound,
                         "the operator has no root token, and nobody gave it another one");
  }
  co_return root;
}

async::Task<void> delete_given_token(Pass& pass) {
  auto given = co_await read_secret(pass, api::login_token_name(pass.cluster));
  if (given.state == SecretRead::State::Ours) {
    co_await drop_secret(pass, std::move(given.object), "LoginCreated");
  }
}

void report_login(Pass& pass, bool requested) {
  if (!pass.workload.login.error.empty()) {
    pass.event(true,
               "LoginNotCreated",
               "Reconcile",
               fmt::format(
                   "The logins of the operator and its Jobs were not created: {} Try again with an "
                   "administrator's token in BAO_TOKEN: kubectl baokeeper create-login {} -n {}",
                   excerpt(pass.workload.login.error),
                   pass.cluster.key.name,
                   pass.cluster.key.namespace_));
  } else if (requested) {
    pass.event(false,
               "LoginCreated",
               "Reconcile",
               "The operator and its Jobs have logins of their own now. Backups, restores and "
               "upgrades need no token.");
  }
}

/// `request`: the annotation's value where it is new, else "".
async::Task<void> handle_login(Pass& pass, bao::Endpoint leader, std::string request) {
  auto token = co_await administrator_token(pass, !request.empty());
  const bool no_token = token.is(ErrorKind::NotFound);
  Result<std::string> keys = std::string();
  if (token) {
    keys = co_await create_login(pass, std::move(leader), std::move(token).value());
  } else {
    keys = token.error();
  }
  if (!keys && is_transient(keys.error().kind)) {
    pass.poll_after(std::chrono::seconds{1});
    co_return;
  }
  status::LoginStatus& login = pass.workload.login;
  bool& has_login = pass.workload.self_init_applied->oidc;
  // After a lost status the annotation is new again, and the token that it came with is gone.
  const bool was_handled = has_login && !login.pending && login.request.empty() && no_token;
  login.error = keys || was_handled ? std::string() : keys.error().message;
  login.error.erase(login.error.find_last_not_of(' ') + 1);
  has_login = keys.ok() || (has_login && !login.pending);
  login.pending = false;
  if (keys) {
    pass.workload.login_keys = *keys;
  }
  if (request.empty() && keys) {
    co_return;  // status is written at the end of the pass, and repeating this does no harm
  }
  login.request = request.empty() ? login.request : request;
  const bool recorded = co_await persist(pass);
  if (recorded && !was_handled) {
    report_login(pass, !request.empty());
  }
  if (recorded && !request.empty()) {
    co_await delete_given_token(pass);
  }
}

}  // namespace

async::Task<Result<std::string>> create_login(Pass& pass, bao::Endpoint leader, bao::Token token) {
  const auto facts = co_await pass.services.oidc.facts();
  CO_RETURN_IF_ERROR(facts);
  const std::string bound = std::exchange(pass.workload.login_audience, own_audience(pass));
  const auto trust = co_await login_trust(pass, *facts, salt_of_spec(pass));
  pass.workload.login_audience = bound;  // until the role is written
  CO_RETURN_IF_ERROR(trust);
  resources::Inputs inputs = rendering_inputs(pass, api::serving_colour(pass.cluster), {});
  inputs.login_mount = pass.workload.login_mount;
  inputs.oidc.issuer = facts->issuer;
  inputs.oidc.jwks_pems = trust->issuer.jwks_pems;
  std::vector<resources::LoginRequest> requests = resources::login_requests(inputs);
  inputs.oidc.jwks_pems = facts->jwks_pems;  // the recovery login's key makes nobody administrator
  for (auto& request : resources::management_login_requests(inputs)) {
    requests.push_back(std::move(request));
  }
  async::Clock& clock = pass.services.clock;
  for (auto& request : requests) {
    auto writing = pass.services.bao.write_at(leader, token, request.path, std::move(request.data));
    const auto deadline =
        clock.now() + (request.may_fail ? kOptionalWriteTimeout : kLoginWriteTimeout);
    const auto written = co_await async::with_deadline<Done>(clock, deadline, std::move(writing));
    if (!written && !resources::is_harmless(request, written.error())) {
      co_return written.error();
    }
  }
  pass.workload.recovery_login = trust->recovery_login;
  pass.workload.login_audience = own_audience(pass);
  if (!pass.workload.unchecked_logins.empty() || pass.problems.is_reported("LoginTrustsStranger")) {
    pass.memory.login.check_at = clock.now();
  }
  co_return trust->hash;
}

async::Task<Next> step_create_login(Pass& pass) {
  status::WorkloadStatus& workload = pass.workload;
  if (!workload.initialized || !workload.self_init_applied) {
    co_return Next::Continue;
  }
  std::string request(pass.cluster.annotation(api::kCreateLoginAnnotation));
  const bool follows = api::follows_peer(pass.cluster);
  if (follows && (request.empty() || request == api::kNoLogin)) {
    co_return Next::Continue;  // a standby writes its logins again only on request
  }
  if (request == api::kNoLogin) {
    workload.self_init_applied->oidc =
        workload.self_init_applied->oidc && workload.self_initialized;
    workload.login = {};
    co_return Next::Continue;
  }
  if (!request.empty() && request == workload.login.request) {
    request.clear();
    if (pass.asked) {
      co_await delete_given_token(pass);  // the operator before may have ended before it could
    }
  }
  if (request.empty() && (follows || !workload.login.pending)) {
    co_return Next::Continue;
  }
  auto leader = leader_endpoint(pass);
  if (leader) {
    co_await handle_login(pass, std::move(*leader), std::move(request));
  } else {
    pass.poll_after(std::chrono::seconds{1});
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
