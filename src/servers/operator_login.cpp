#include "baokeeper/servers/operator_login.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/base64.hpp"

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
  kube::Object body;
  body["apiVersion"] = "authentication.k8s.io/v1";
  body["kind"] = "TokenRequest";
  kube::Object& spec = kube::make_at(body, {"spec"});
  spec["audiences"] = kube::json::array{kube::json::value(audience)};
  spec["expirationSeconds"] = kTokenSeconds;
  kube::Ref account{kube::kServiceAccounts, {identity.ns, identity.service_account}};
  std::string subresource = "token";
  const auto answer =
      co_await api.post(std::move(account), std::move(subresource), std::move(body));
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
  std::string audience = api::operator_audience(cluster, identity.audience);
  auto jwt = co_await own_jwt(api, std::move(audience), std::move(identity));
  CO_RETURN_IF_ERROR(jwt);
  std::string first_mount = api::login_mount(cluster);
  std::string role(kRole);
  auto answer = co_await bao.login_jwt(at, std::move(first_mount), std::move(role), *jwt);
  const bool refused = answer.is(ErrorKind::Invalid) || answer.is(ErrorKind::Forbidden);
  if (refused) {
    std::string second_mount(api::kDiscoveryMount);
    std::string same_role(kRole);
    auto second = co_await bao.login_jwt(
        std::move(at), std::move(second_mount), std::move(same_role), std::move(jwt).value());
    if (second) {
      answer = std::move(second);
    }
  }
  CO_RETURN_IF_ERROR(answer);
  OperatorLogin login;
  login.keys_outdated = refused;
  login.root_token_kept = root_token_kept;
  login.token = std::move(answer->token);
  login.lease = answer->lease;
  co_return login;
}

}  // namespace baokeeper::servers
