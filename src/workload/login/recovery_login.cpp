#include "recovery_login.hpp"

#include "../seal/brought_keys.hpp"
#include "../secrets.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_from/recovery_login.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/pki/derived_key.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using LoginSecret = Sensitive<std::string>;

constexpr std::chrono::seconds kSignedTokenLife{120};
constexpr std::size_t kRecoveryDigits = 16;

std::string id_of_secret(const LoginSecret& secret) {
  return sha256_hex("name of a recovery login\n" + secret.reveal()).substr(0, kRecoveryDigits);
}

/// The key in Secret `name`; empty where there is none.
async::Task<Result<LoginSecret>> key_in(Pass& pass, std::string name) {
  const auto found = co_await pass.services.api.get(pass.ref(kube::kSecrets, std::move(name)));
  if (found.is(ErrorKind::NotFound)) {
    co_return LoginSecret();
  }
  CO_RETURN_IF_ERROR(found);
  co_return parse_seal_key(secret_value(*found, "key").value_or(LoginSecret()))
      .value_or(LoginSecret());
}

/// Empty where there is none to be had: the login then is not prepared.
async::Task<Result<LoginSecret>> own_secret(Pass& pass) {
  if (api::has_static_seal(pass.cluster)) {
    co_return pass.memory.seal.key_known ? pass.memory.seal.key : LoginSecret();
  }
  auto kept = co_await key_in(pass, api::recovery_login_name(pass.cluster));
  if (!kept || !kept->empty()) {
    co_return kept;
  }
  LoginSecret made = random_seal_key();
  if (made.empty()) {
    co_return made;
  }
  resources::Desired desired = resources::recovery_login_secret(pass.cluster, made);
  const auto created = co_await pass.services.api.create(
      desired.ref,
      std::move(desired.body),
      kube::WriteOptions{std::string(status::kWorkloadManager), {}, false, false});
  if (!created &&
      (is_transient(created.error().kind) || is_unknown_outcome(created.error().kind))) {
    co_return created.error();
  }
  co_return created ? made : LoginSecret();
}

/// The snapshot may be from before a new seal key, or from before another seal.
async::Task<Result<LoginSecret>> secret_with_id(Pass& pass, std::string id) {
  if (pass.memory.seal.key_known && id_of_secret(pass.memory.seal.key) == id) {
    co_return pass.memory.seal.key;
  }
  const std::vector<std::string> names{
      api::recovery_login_name(pass.cluster),
      std::string(
          text_at(pass.cluster.spec, schema::kSpec.unseal.static_.previousKeySecretRef.name))};
  for (const std::string& name : names) {
    if (name.empty()) {
      continue;
    }
    auto key = co_await key_in(pass, name);
    if (!key || id_of_secret(*key) == id) {
      co_return key;
    }
  }
  co_return make_error(ErrorKind::NotFound,
                       fmt::format("Secret {} is missing, or is not the former cluster's",
                                   api::recovery_login_name(pass.cluster)));
}

async::Task<Result<bao::Token>> log_in_as(Pass& pass,
                                          bao::Endpoint leader,
                                          pki::PrivateKey key,
                                          api::RecoveryLogin login) {
  const auto now = std::chrono::floor<std::chrono::seconds>(pass.services.clock.wall_now());
  const kube::Object claims{{"iss", login.issuer},
                            {"sub", login.subject},
                            {"aud", login.audience},
                            {"iat", now.time_since_epoch().count()},
                            {"exp", (now + kSignedTokenLife).time_since_epoch().count()}};
  auto jwt = pki::sign_jwt(key, kube::canonical_text(claims));
  CO_RETURN_IF_ERROR(jwt);
  auto answer = co_await pass.services.bao.login_jwt(
      std::move(leader), std::string(api::kLoginMount), "openbao-operator", std::move(jwt).value());
  CO_RETURN_IF_ERROR(answer);
  co_return std::move(answer->token);
}

}  // namespace

bool awaits_rebinding(const Pass& pass) {
  return pass.workload.restore_from.stage == api::kStageRestored &&
         pass.workload.login_keys.empty();
}

std::string operator_subject(const Pass& pass) {
  const Settings& settings = pass.services.settings;
  return fmt::format("system:serviceaccount:{}:{}",
                     settings.operator_namespace,
                     settings.operator_service_account);
}

std::string own_audience(const Pass& pass) {
  return api::operator_audience(pass.cluster, pass.services.settings.jwt_audience);
}

async::Task<Result<LoginTrust>> login_trust(Pass& pass, OidcIssuer kubernetes) {
  LoginTrust trust{std::move(kubernetes), {}};
  if (!api::wants_recovery_login(pass.cluster)) {
    co_return trust;
  }
  const auto secret = co_await own_secret(pass);
  CO_RETURN_IF_ERROR(secret);
  if (secret->empty()) {
    co_return trust;
  }
  // A salt of this object's own: the former cluster's snapshots open no login to this one.
  const api::RecoveryLogin login{
      id_of_secret(*secret),
      sha256_hex("salt of a recovery login\n" + pass.cluster.uid).substr(0, 2 * kRecoveryDigits),
      trust.issuer.issuer,
      operator_subject(pass),
      own_audience(pass)};
  const auto key = pki::derive_key(*secret, login.salt);
  CO_RETURN_IF_ERROR(key);
  auto pem = pki::public_key_pem(*key);
  CO_RETURN_IF_ERROR(pem);
  trust.issuer.jwks_pems.push_back(std::move(pem).value());
  trust.recovery_login = api::to_text(login);
  co_return trust;
}

bool is_recovery_login_outdated(const Pass& pass) {
  const std::string& recorded = pass.workload.recovery_login;
  if (!api::wants_recovery_login(pass.cluster)) {
    return !recorded.empty();
  }
  if (!api::has_static_seal(pass.cluster)) {
    return recorded.empty();
  }
  return pass.memory.seal.key_known &&
         recorded.find(id_of_secret(pass.memory.seal.key)) == std::string::npos;
}

async::Task<Result<bao::Token>> recovery_login(Pass& pass,
                                               bao::Endpoint leader,
                                               std::string description) {
  auto login = api::parse_recovery_login(description);
  if (!login) {
    co_return make_error(ErrorKind::NotFound, "the snapshot has no recovery login");
  }
  const auto secret = co_await secret_with_id(pass, login->secret_id);
  CO_RETURN_IF_ERROR(secret);
  const auto key = pki::derive_key(*secret, login->salt);
  CO_RETURN_IF_ERROR(key);
  auto token = co_await log_in_as(pass, leader, *key, *login);
  if (token.is(ErrorKind::Invalid)) {
    // An earlier attempt may have ended after it had rebound the role, and before the keys.
    login->subject = operator_subject(pass);
    login->audience = own_audience(pass);
    token = co_await log_in_as(pass, std::move(leader), *key, *login);
  }
  co_return token;
}

}  // namespace baokeeper::workload
