// A cluster that initialises itself keeps no root token. Where spec.selfInit creates no login, it
// runs well and nobody can ever use it: that is said from the first pass on. It is not refused,
// because a snapshot that is restored into it brings the logins of its cluster.
#include "../health/active_server.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"

#include <algorithm>

namespace baokeeper::workload {
namespace {

bool is_first_login(const bao::Mount& mount) {
  return mount.path == "token/" || mount.path.starts_with(api::kLoginMount) ||
         mount.path.starts_with(api::kSiteMountPrefix);
}

/// Looks for auth methods that came later. What cannot be read changes nothing.
async::Task<void> look_for_others(Pass& pass) {
  const Observation& seen = pass.observe();
  const auto active = active_pod(seen);
  if (!active) {
    co_return;
  }
  const PodView leader = *active;
  auto token = co_await operator_token(pass, pass.endpoint(leader));
  if (!token) {
    co_return;
  }
  const auto mounts =
      co_await pass.services.bao.auth_mounts(pass.endpoint(leader), std::move(token).value(), {});
  pass.memory.login.others_sign_in =
      mounts && !std::all_of(mounts->begin(), mounts->end(), is_first_login);
}

}  // namespace

async::Task<Next> step_sign_in(Pass& pass) {
  if (!pass.workload.restore_from.stage.empty()) {
    co_return Next::Continue;  // its logins are the snapshot's
  }
  // Requests are not kept with the accepted spec.
  if (pass.as_accepted || !pass.cluster.self_init() || api::creates_login(pass.cluster)) {
    co_return Next::Continue;
  }
  if (pass.full && pass.workload.initialized && pass.cluster.oidc() &&
      !pass.memory.login.others_sign_in) {
    co_await look_for_others(pass);
  }
  if (pass.memory.login.others_sign_in) {
    co_return Next::Continue;
  }
  const Observation& seen = pass.observe();
  if (!pass.workload.initialized && !seen.stateful_set && seen.claims.empty()) {
    pass.problem(degrading("NobodyCanSignIn",
                           "Nobody will be able to sign in, because spec.selfInit.requests creates "
                           "no login. Add one now: it is read only at the first start.",
                           {way::edit("spec.selfInit.requests"),
                            way::edit("spec.management.enabled",
                                      "Or, with spec.selfInit.oidc.enabled, to declare logins in "
                                      "an OpenBaoConfiguration")}));
    co_return Next::Continue;
  }
  pass.problem(degrading("NobodyCanSignIn",
                         "Nobody can sign in, because spec.selfInit.requests created no login, and "
                         "it is read only at the first start.",
                         {way::repair({},
                                      "Delete the cluster with its volumes and create it again "
                                      "with a login, or restore a snapshot that has one")}));
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
