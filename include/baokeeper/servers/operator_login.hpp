// The operator's own way into a cluster: its JWT login where the cluster initialised itself with
// one, else the token in Secret <c>-root-token, which the operator or a person put there. A cluster
// that has both is entered with that token while it works, which costs no commit. Read when
// needed; whoever keeps the token keeps it no longer than its lease. Lifetime: Api and Client
// outlive the call. Reactor thread only.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/kube/api.hpp"

#include <chrono>
#include <string>

namespace baokeeper::servers {

/// Who the operator is to the API server, which signs the token that OpenBao believes.
struct OperatorIdentity {
  std::string ns;
  std::string service_account;
  std::string audience;  // where spec.selfInit.oidc.audience is empty
};

struct OperatorLogin {
  bao::Token token;
  std::chrono::seconds lease{0};   // 0: does not end (the root token)
  bool keys_outdated = false;      // only the second way in was open: Jobs, which lack it, fail
  bool root_token_kept = false;    // its Secret has a token, whether or not that works
  bool own_audience_only = false;  // the role took a token that no other cluster takes
};

/// The token in Secret <c>-root-token, whether or not it works. NotFound where there is none.
async::Task<Result<OperatorLogin>> root_login(kube::Api& api, api::Cluster cluster);

/// A service account token of the operator, for the audience that a role expects.
async::Task<Result<Sensitive<std::string>>> own_jwt(kube::Api& api,
                                                    std::string audience,
                                                    OperatorIdentity identity);

/// Logs in at `at`, which should be the active server: a JWT login is a commit. Where the role
/// refuses the cluster's own audience, it tries those of older data (api/login/audience.hpp).
/// NotFound (RootTokenMissing, OperatorLoginMissing): there is no login, and waiting does not help.
/// Others as the API server or OpenBao say.
async::Task<Result<OperatorLogin>> operator_login(kube::Api& api,
                                                  bao::Client& bao,
                                                  api::Cluster cluster,
                                                  OperatorIdentity identity,
                                                  bao::Endpoint at);

}  // namespace baokeeper::servers
