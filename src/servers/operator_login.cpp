#include "baokeeper/servers/operator_login.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/login/audience.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/base64.hpp"

#include <algorithm>
#include <vector>

namespace baokeeper::servers {
namespace {

constexpr std::string_view kRole = "openbao-operator";
constexpr int kTokenSeconds = 600;  // the shortest life that the API server gives

Error no_root_token() {
  return make_error(ErrorKind::NotFound,
                    "no root token is kept, so the operator cannot log in",
                    "RootTokenMissing");
}

/// By controller UID, or by the cluster's label where there is no controller.
bool is_ours(const kube::Object& secret, const api::Cluster& cluster) {
  const auto controller = kube::controller_uid_of(secret);
  return controller.empty() ? kube::label_of(secret, "openbao.org/cluster") == cluster.key.name
                            : cluster.has_uid(controller);
}

/// Without audiences the API server fills in its own.
async::Task<Result<kube::Object>> request_token(kube::Api& api,
                                                std::vector<std::string> audiences,
                                                OperatorIdentity identity) {
  kube::Object body;
  body["apiVersion"] = "authentication.k8s.io/v1";
  body["kind"] = "TokenRequest";
  kube::Object& spec = kube::make_at(body, {"spec"});
  spec["audiences"] = kube::json::value_from(audiences);
  spec["expirationSeconds"] = kTokenSeconds;
  kube::Ref account{kube::kServiceAccounts, {identity.ns, identity.service_account}};
  std::string subresource = "token";
  co_return co_await api.post(std::move(account), std::move(subresource), std::move(body));
}

/// The author of a cluster chooses spec.selfInit.oidc.audience and the image that gets the token.
/// So it must not be an audience that opens another cluster, or Kubernetes itself.
async::Task<Result<bool>> may_send_audience(kube::Api& api,
                                            std::string audience,
                                            OperatorIdentity identity) {
  if (audience == identity.audience || api::is_reserved_audience(audience)) {
    co_return audience == identity.audience;
  }
  const auto answer = co_await request_token(api, std::vector<std::string>(), std::move(identity));
  CO_RETURN_IF_ERROR(answer);
  const auto& of_kubernetes = kube::array_at(*answer, {"spec", "audiences"});
  co_return !of_kubernetes.empty() &&
      std::ranges::count(of_kubernetes, kube::json::value(audience)) == 0;
}

struct LoginJwt {
  Sensitive<std::string> text;  // empty: there is no audience that it may have
  bool lacks_shared = false;    // the audience in spec was left out
};

/// `for_older_data`: with every audience that the role may have had.
async::Task<Result<LoginJwt>> jwt_for(kube::Api& api,
                                      api::Cluster cluster,
                                      OperatorIdentity identity,
                                      bool for_older_data) {
  const std::string own = api::operator_audience(cluster, identity.audience);
  const std::string shared = api::executor_audience(cluster, identity.audience);
  const bool is_shared = text_at(cluster.spec, schema::kSpec.controllerJWTMode) == "Shared";
  std::vector<std::string> audiences;
  if (for_older_data) {
    audiences = api::related_audiences(cluster);
  }
  if (!is_shared && std::ranges::count(audiences, own) == 0) {
    audiences.push_back(own);
  }
  LoginJwt jwt;
  if ((is_shared || for_older_data) && std::ranges::count(audiences, shared) == 0) {
    const auto allowed = co_await may_send_audience(api, shared, identity);
    CO_RETURN_IF_ERROR(allowed);
    jwt.lacks_shared = !*allowed;
    if (*allowed) {
      audiences.push_back(shared);
    }
  }
  if (!audiences.empty()) {
    const auto answer = co_await request_token(api, std::move(audiences), std::move(identity));
    CO_RETURN_IF_ERROR(answer);
    jwt.text = Sensitive<std::string>(std::string(kube::text_at(*answer, {"status", "token"})));
  }
  co_return jwt;
}

bool is_refused(const Result<bao::Login>& answer) {
  return answer.is(ErrorKind::Invalid) || answer.is(ErrorKind::Forbidden);
}

async::Task<Result<OperatorLogin>> jwt_login(kube::Api& api,
                                             bao::Client& bao,
                                             api::Cluster cluster,
                                             OperatorIdentity identity,
                                             bao::Endpoint at) {
  const auto bound = text_at(cluster.status, schema::kStatus.workload.loginAudience);
  const std::string mount = api::login_mount(cluster);
  const std::string role(kRole);
  OperatorLogin login;
  Result<bao::Login> answer = make_error(ErrorKind::Invalid, "no token was sent");
  if (bound.empty() || bound == api::operator_audience(cluster, identity.audience)) {
    const auto own = co_await jwt_for(api, cluster, identity, false);
    CO_RETURN_IF_ERROR(own);
    if (!own->text.empty()) {
      answer = co_await bao.login_jwt(at, mount, role, own->text);
    }
    login.own_audience_only = answer.ok();
  }
  if (is_refused(answer)) {
    const auto jwt = co_await jwt_for(api, cluster, std::move(identity), true);
    CO_RETURN_IF_ERROR(jwt);
    answer = co_await bao.login_jwt(at, mount, role, jwt->text);
    login.keys_outdated = is_refused(answer);
    if (login.keys_outdated) {
      std::string second_mount(api::kDiscoveryMount);
      auto second = co_await bao.login_jwt(std::move(at), std::move(second_mount), role, jwt->text);
      if (second) {
        answer = std::move(second);
      }
    }
    if (is_refused(answer) && jwt->lacks_shared) {
      co_return make_error(ErrorKind::Invalid,
                           "spec.selfInit.oidc.audience is shared with Kubernetes or another "
                           "login, so the operator sends no token for it");
    }
  }
  CO_RETURN_IF_ERROR(answer);
  login.token = std::move(answer->token);
  login.lease = answer->lease;
  co_return login;
}

}  // namespace

async::Task<Result<OperatorLogin>> root_login(kube::Api& api, api::Cluster cluster) {
  const auto secret = co_await api.get(
      kube::Ref{kube::kSecrets, {cluster.key.namespace_, api::root_token_name(cluster)}});
  if (secret.is(ErrorKind::NotFound)) {
    co_return no_root_token();
  }
  CO_RETURN_IF_ERROR(secret);
  const auto encoded = kube::text_at(*secret, {"data", "token"});
  auto token = base64_decode(encoded);
  if (!is_ours(*secret, cluster) || !token || token.value().empty()) {
    co_return no_root_token();
  }
  OperatorLogin login;
  login.token = bao::Token(std::move(token).value());
  login.root_token_kept = true;
  co_return login;
}

async::Task<Result<Sensitive<std::string>>> own_jwt(kube::Api& api,
                                                    std::string audience,
                                                    OperatorIdentity identity) {
  std::vector<std::string> audiences{std::move(audience)};
  const auto answer = co_await request_token(api, std::move(audiences), std::move(identity));
  CO_RETURN_IF_ERROR(answer);
  co_return Sensitive<std::string>(std::string(kube::text_at(*answer, {"status", "token"})));
}

async::Task<Result<OperatorLogin>> operator_login(kube::Api& api,
                                                  bao::Client& bao,
                                                  api::Cluster cluster,
                                                  OperatorIdentity identity,
                                                  bao::Endpoint at) {
  bool root_token_kept = false;
  if (cluster.has_login_beside_root()) {
    auto kept = co_await root_login(api, cluster);
    root_token_kept = kept.ok();
    bool usable = !kept.is(ErrorKind::NotFound);
    if (kept) {
      const auto alive = co_await bao.lookup_self(at, kept->token);
      usable = !alive.is(ErrorKind::Forbidden);
    }
    if (usable) {
      co_return kept;
    }
  } else if (!cluster.self_initialized() || !cluster.oidc()) {
    const bool without_oidc = cluster.self_initialized();
    auto kept = co_await root_login(api, std::move(cluster));
    if (without_oidc && kept.is(ErrorKind::NotFound)) {
      co_return make_error(
          ErrorKind::NotFound,
          "the cluster was made without spec.selfInit.oidc, so the operator has no login",
          "OperatorLoginMissing");
    }
    co_return kept;
  }
  auto login = co_await jwt_login(api, bao, std::move(cluster), std::move(identity), std::move(at));
  if (login) {
    login->root_token_kept = root_token_kept;
  }
  co_return login;
}

}  // namespace baokeeper::servers
