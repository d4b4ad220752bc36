// After spec.restoreFrom: makes the logins of the operator and its Jobs trust this Kubernetes and
// these names instead of the former ones, and asks for a first backup. The cluster serves
// meanwhile, whether or not this works. Every write may be repeated.
//
// The ways in, in their order: the former root token, with which everything is written anew; the
// recovery login; the operator's own token, which works in the same Kubernetes, and through mount
// jwt-operator-discovery where the operator has the former one's name.
#include "../annotate_cluster.hpp"
#include "../health/active_server.hpp"
#include "../login/audience.hpp"
#include "../login/create_login.hpp"
#include "../login/recovery_login.hpp"
#include "../objects/live_set.hpp"
#include "../secrets.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore_from/recovery_login.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/resources/self_init.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr Reason kLoginMissing = "RestoredLoginMissing";
/// A server that has just started leads a moment before its logins work.
constexpr std::chrono::seconds kRebindPatience{20};

bool may_pass(const Error& error) {
  return is_transient(error.kind) || is_unknown_outcome(error.kind);
}

/// NotFound where there is none, or the data does not know it.
async::Task<Result<bao::Token>> former_root_token(Pass& pass, bao::Endpoint leader) {
  const auto secret =
      co_await pass.services.api.get(pass.ref(kube::kSecrets, api::root_token_name(pass.cluster)));
  CO_RETURN_IF_ERROR(secret);
  auto token = is_ours(*secret, pass.cluster) ? secret_value(*secret, "token") : std::nullopt;
  if (token) {
    const auto alive = co_await pass.services.bao.lookup_self(std::move(leader), *token);
    if (alive) {
      co_return std::move(*token);
    }
    if (may_pass(alive.error())) {
      co_return alive.error();
    }
  }
  co_return make_error(ErrorKind::NotFound, "no root token works");
}

async::Task<Result<bao::Token>> token_of_operator_role(Pass& pass, bao::Endpoint leader) {
  auto prepared = co_await recovery_login(pass, leader, pass.workload.restore_from.recovery_login);
  if (prepared || may_pass(prepared.error())) {
    co_return prepared;
  }
  auto own = co_await operator_login(pass, std::move(leader));
  if (own) {
    co_return std::move(own->token);
  }
  if (may_pass(own.error())) {
    co_return own.error();
  }
  co_return make_error(
      ErrorKind::Invalid,
      fmt::format("the data does not trust this Kubernetes, no root token works, and {}",
                  prepared.is(ErrorKind::NotFound) ? prepared.error().message
                                                   : "the recovery login was refused"));
}

/// Whether the roles fit as they are. The policy of an earlier release may not write them.
bool keeps_names(const Pass& pass) {
  const status::RestoreFromStatus& state = pass.workload.restore_from;
  const auto former = api::parse_recovery_login(state.recovery_login);
  const std::string shared =
      api::executor_audience(pass.cluster, pass.services.settings.jwt_audience);
  return state.former == pass.cluster.key.namespace_ + "/" + pass.cluster.key.name &&
         (!former || (former->subject == operator_subject(pass) &&
                      (former->audience == own_audience(pass) || former->audience == shared)));
}

/// A site that began as a standby may have disabled the first mount since. Its own serves then.
async::Task<Result<Done>> choose_mount(Pass& pass, bao::Endpoint leader, bao::Token token) {
  const auto former = api::parse_recovery_login(pass.workload.restore_from.recovery_login);
  if (!former || !former->mount.starts_with(api::kSiteMountPrefix) ||
      !pass.workload.login_mount.empty()) {
    co_return Done{};
  }
  const auto mounts =
      co_await pass.services.bao.auth_mounts(std::move(leader), std::move(token), {});
  CO_RETURN_IF_ERROR(mounts);
  if (std::ranges::count(*mounts, fmt::format("{}/", api::kLoginMount), &bao::Mount::path) > 0) {
    co_return Done{};
  }
  pass.workload.login_mount = former->mount;
  const bool recorded = co_await persist(pass);
  if (!recorded) {
    pass.workload.login_mount.clear();
    co_return make_error(ErrorKind::Unreachable, "status could not be written");
  }
  co_return Done{};
}

/// The signing keys come last: they end the recovery login that this may be using.
async::Task<Result<Done>> rebind_as_operator(Pass& pass, bao::Endpoint leader, bao::Token token) {
  const auto facts = co_await pass.services.oidc.facts();
  CO_RETURN_IF_ERROR(facts);
  const auto chosen = co_await choose_mount(pass, leader, token);
  CO_RETURN_IF_ERROR(chosen);
  resources::Inputs inputs = rendering_inputs(pass, api::serving_colour(pass.cluster), {});
  inputs.login_mount = pass.workload.login_mount;
  auto requests = resources::rebinding_requests(inputs);
  bool refused = false;
  for (auto& request : requests) {
    const auto written =
        co_await pass.services.bao.write_at(leader, token, request.path, std::move(request.data));
    if (!written && may_pass(written.error())) {
      co_return written.error();
    }
    refused = refused || (!written && !request.may_fail);
  }
  const auto bound = co_await bind_audience(pass, leader, token, false);
  CO_RETURN_IF_ERROR(bound);
  const auto salt = co_await possible_salt(pass, leader, token);
  CO_RETURN_IF_ERROR(salt);
  const auto trust = co_await login_trust(pass, *facts, *salt);
  CO_RETURN_IF_ERROR(trust);
  const bao::JwtIssuer wanted{trust->issuer.issuer, trust->issuer.jwks_pems};
  const auto sent = co_await pass.services.bao.configure_jwt(
      std::move(leader), std::move(token), operator_mount(pass), wanted);
  CO_RETURN_IF_ERROR(sent);
  pass.workload.login_keys = trust->hash;
  pass.workload.recovery_login = trust->recovery_login;
  if (refused && !keeps_names(pass)) {
    co_return make_error(ErrorKind::Forbidden,
                         "its roles name the former ServiceAccounts, and the operator's policy in "
                         "the snapshot may not change them");
  }
  co_return Done{};
}

async::Task<Result<Done>> rebind(Pass& pass, bao::Endpoint leader) {
  auto root = co_await former_root_token(pass, leader);
  if (root) {
    auto keys = co_await create_login(pass, leader, std::move(root).value());
    if (keys) {
      pass.workload.login_keys = std::move(keys).value();
      co_return Done{};
    }
    root = keys.error();  // it may be a token with fewer rights
  }
  if (may_pass(root.error())) {
    co_return root.error();
  }
  auto token = co_await token_of_operator_role(pass, leader);
  CO_RETURN_IF_ERROR(token);
  co_return co_await rebind_as_operator(pass, std::move(leader), std::move(token).value());
}

void note_no_way_in(Pass& pass, const Error& error) {
  if (!pass.debounce(kLoginMissing, "refused", kRebindPatience)) {
    pass.poll_after(std::chrono::seconds{1});
    return;
  }
  pass.problem(
      stalling(kLoginMissing,
               "The restored data has no login for the operator, so backups and upgrades fail: " +
                   excerpt(error.message, 170),
               {way::create_login("With the token of an administrator of the former cluster")}));
  pass.poll_after(std::chrono::minutes{1});
}

/// The backup's manifest takes the recovery login from status, so that is stored first.
async::Task<void> finish_restore_from(Pass& pass) {
  const auto interim = co_await read_secret(pass, api::interim_token_name(pass.cluster));
  if (interim.state == SecretRead::State::Ours) {
    co_await drop_secret(pass, interim.object, "RestoredFromBucket");
  }
  if (pass.error) {
    co_return;
  }
  if (api::backup_spec(pass.cluster)) {
    bool asked = co_await persist(pass);
    if (asked) {
      asked = co_await annotate_cluster(pass,
                                        std::string(api::kTriggerBackupAnnotation),
                                        api::first_backup_request(pass.cluster));
    }
    if (!asked) {
      co_return;
    }
  }
  pass.workload.restore_from.stage = api::kStageDone;
  pass.workload.restore_from.recovery_login.clear();
  pass.memory.timers.reset(kLoginMissing);
  pass.memory.login.check_at = pass.services.clock.now();  // other mounts may trust the former one
  co_await persist(pass);
}

}  // namespace

async::Task<Next> step_rebind_logins(Pass& pass) {
  const status::WorkloadStatus& workload = pass.workload;
  if (!workload.initialized || workload.restore_from.stage != api::kStageRestored) {
    co_return Next::Continue;
  }
  const bool by_person = (!workload.login.request.empty() && workload.login.error.empty()) ||
                         api::backup_status(pass.cluster).last_backup.has_value();
  const bool keys_sent = !workload.login_keys.empty();
  if ((by_person && keys_sent) ||
      pass.cluster.annotation(api::kCreateLoginAnnotation) == api::kNoLogin) {
    co_await finish_restore_from(pass);
    co_return Next::Continue;
  }
  const auto leader = active_pod(pass.observe());
  Result<Done> rebound = make_error(ErrorKind::Unreachable, "no server leads");
  if (leader) {
    rebound = co_await rebind(pass, pass.endpoint(*leader));
  }
  if (!rebound && may_pass(rebound.error())) {
    pass.problems.unchanged(kLoginMissing);
    pass.poll_after(std::chrono::seconds{1});
  } else if (!rebound) {
    note_no_way_in(pass, rebound.error());
  } else {
    co_await finish_restore_from(pass);
  }
  if (rebound && !pass.error) {
    pass.audit("LoginsRebound");
    pass.event(
        false,
        "LoginsRebound",
        "Reconcile",
        fmt::format(
            "The operator and its Jobs log in at auth/{}, which trusts this Kubernetes "
            "cluster now, and no other. Other auth methods are as they were in the snapshot.",
            operator_mount(pass)));
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
