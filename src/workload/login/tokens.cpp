#include "../health/decide_trouble.hpp"
#include "../pass.hpp"
#include "recovery_login.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/servers/operator_login.hpp"

namespace baokeeper::workload {
namespace {

/// Each step would wait for its own timeout at a server that does not serve, and so hold up the
/// restart that cures it.
Result<Done> is_worth_asking(const Pass& pass, const bao::Endpoint& at) {
  for (const auto& [ordinal, pod] : pass.observe().pods) {
    if (pod.ip == at.address && fails_requests(pod)) {
      return make_error(ErrorKind::Timeout, pod.name + " does not serve");
    }
  }
  return Done{};
}

}  // namespace

async::Task<Result<servers::OperatorLogin>> operator_login(Pass& pass, bao::Endpoint at) {
  const Result<Done> worth = is_worth_asking(pass, at);
  CO_RETURN_IF_ERROR(worth);
  const Settings& settings = pass.services.settings;
  servers::OperatorIdentity identity{
      settings.operator_namespace, settings.operator_service_account, settings.jwt_audience};
  // What this pass knows may be newer than the object that it began with.
  api::Cluster cluster = pass.cluster;
  cluster.status["selfInitialized"] = pass.workload.self_initialized;
  kube::make_at(cluster.status, {"workload"})["loginAudience"] = pass.workload.login_audience;
  auto login = co_await servers::operator_login(
      pass.services.api, pass.services.bao, std::move(cluster), std::move(identity), std::move(at));
  if (!pass.workload.self_initialized && (login || login.is(ErrorKind::NotFound))) {
    pass.memory.bootstrap.root_token_gone = !login || !login->root_token_kept;
  }
  if (login && login->keys_outdated) {
    pass.workload.login_keys.clear();
    pass.services.oidc.look_again();
  }
  const bool by_role = login && login->lease.count() > 0;
  if (by_role && !login->own_audience_only && pass.workload.login_audience == own_audience(pass)) {
    pass.workload.login_audience.clear();  // older data is back, or somebody has changed the role
    pass.workload.login_keys.clear();
  }
  co_return login;
}

async::Task<Result<bao::Token>> operator_token(Pass& pass, bao::Endpoint at) {
  if (!pass.memory.bootstrap.new_root_token.empty()) {
    bao::Token token = std::move(pass.memory.bootstrap.new_root_token);
    co_return token;
  }
  const Result<Done> worth = is_worth_asking(pass, at);
  CO_RETURN_IF_ERROR(worth);
  auto login = co_await operator_login(pass, std::move(at));
  if (login) {
    co_return std::move(login->token);
  }
  if (!pass.workload.self_initialized && !pass.cluster.oidc() && !login.is(ErrorKind::NotFound)) {
    pass.failed(login.error(),
                "Secret " + api::root_token_name(pass.cluster) + " could not be read");
  }
  co_return login.error();
}

}  // namespace baokeeper::workload
