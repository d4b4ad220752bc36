#include "recovery_login.hpp"

#include "../seal/brought_keys.hpp"
#include "../secrets.hpp"
#include "audience.hpp"
#include "decide_trust.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/login/audience.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/policies.hpp"
#include "baokeeper/api/restore_from/recovery_login.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/pki/derived_key.hpp"

#include <fmt/format.h>

#include <algorithm>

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
  const auto created = co_await pass.create(desired.ref, std::move(desired.body));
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
  // The role may have been rebound just before the snapshot, or by an earlier attempt.
  std::vector<std::string> audiences{login.audience, own_audience(pass)};
  const std::string& former = pass.workload.restore_from.former;
  if (const auto slash = former.find('/'); slash != std::string::npos) {
    audiences.push_back(api::audience_of({former.substr(0, slash), former.substr(slash + 1)}));
  }
  const kube::Object claims{{"iss", login.issuer},
                            {"sub", login.subject},
                            {"aud", kube::json::value_from(audiences)},
                            {"iat", now.time_since_epoch().count()},
                            {"exp", (now + kSignedTokenLife).time_since_epoch().count()}};
  auto jwt = pki::sign_jwt(key, kube::canonical_text(claims));
  CO_RETURN_IF_ERROR(jwt);
  std::string mount = login.mount.empty() ? std::string(api::kLoginMount) : login.mount;
  auto answer = co_await pass.services.bao.login_jwt(
      std::move(leader), std::move(mount), "openbao-operator", std::move(jwt).value());
  CO_RETURN_IF_ERROR(answer);
  co_return std::move(answer->token);
}

/// Without issuer and salt.
api::RecoveryLogin login_with(const Pass& pass, const LoginSecret& secret) {
  return {id_of_secret(secret),
          {},
          {},
          operator_subject(pass),
          keeps_shared_audience(pass) ? pass.workload.login_audience : own_audience(pass),
          pass.workload.login_mount};
}

/// Of this object's own: the former cluster's snapshots open no login to this one.
std::string salt_from_uid(const Pass& pass) {
  return sha256_hex("salt of a recovery login\n" + pass.cluster.uid).substr(0, 2 * kRecoveryDigits);
}

Result<std::string> derived_public_key(const LoginSecret& secret, std::string_view salt) {
  const auto key = pki::derive_key(secret, salt);
  RETURN_IF_ERROR(key);
  return pki::public_key_pem(*key);
}

}  // namespace

bool has_own_logins(const Pass& pass) {
  return pass.workload.initialized && pass.cluster.oidc() && pass.workload.self_init_applied &&
         pass.workload.self_init_applied->oidc && !pass.workload.login.pending;
}

std::string operator_mount(const Pass& pass) {
  const std::string& own = pass.workload.login_mount;
  return own.empty() ? std::string(api::kLoginMount) : own;
}

std::string recovery_secret_name(const api::Cluster& cluster) {
  return api::has_static_seal(cluster) ? api::unseal_key_name(cluster)
                                       : api::recovery_login_name(cluster);
}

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

async::Task<Result<std::string>> wanted_recovery_login(Pass& pass) {
  if (!api::wants_recovery_login(pass.cluster)) {
    co_return std::string();
  }
  const auto secret = co_await own_secret(pass);
  CO_RETURN_IF_ERROR(secret);
  co_return secret->empty() ? std::string() : api::to_text(login_with(pass, *secret));
}

async::Task<Result<LoginTrust>> login_trust(Pass& pass, OidcIssuer kubernetes, Salt salt) {
  LoginTrust trust{kubernetes, {}, keys_hash(pass, kubernetes, {})};
  if (!api::wants_recovery_login(pass.cluster)) {
    co_return trust;
  }
  const auto secret = co_await own_secret(pass);
  CO_RETURN_IF_ERROR(secret);
  if (secret->empty()) {
    co_return trust;
  }
  api::RecoveryLogin login = login_with(pass, *secret);
  login.issuer = kubernetes.issuer;
  login.salt = salt == Salt::Random ? to_hex(random_seal_key().reveal()) : salt_from_uid(pass);
  if (login.salt.empty()) {
    co_return make_error(ErrorKind::Unreachable, "the system gave no random bytes");
  }
  auto pem = derived_public_key(*secret, login.salt);
  CO_RETURN_IF_ERROR(pem);
  if (salt == Salt::Random) {
    pem = api::labelled_key(login, *pem);
    login.salt.clear();
  }
  trust.issuer.jwks_pems.push_back(std::move(pem).value());
  trust.recovery_login = api::to_text(login);
  trust.hash = keys_hash(pass, kubernetes, trust.recovery_login);
  co_return trust;
}

std::string keys_basis(const Pass& pass) {
  if (!api::wants_recovery_login(pass.cluster)) {
    return own_audience(pass);
  }
  return fmt::format("{}\n{}\n{}",
                     own_audience(pass),
                     trimmed_view(text_at(pass.cluster.spec, schema::kSpec.backup.jwtAuthRole)),
                     salt_of_spec(pass) == Salt::Random);
}

std::string keys_hash(const Pass& pass,
                      const OidcIssuer& kubernetes,
                      std::string_view recovery_login) {
  auto login = api::parse_recovery_login(recovery_login).value_or(api::RecoveryLogin{});
  login.salt.clear();
  login.issuer.clear();
  return sha256_hex(fmt::format("{}\n{}\n{}", kubernetes.hash(), keys_basis(pass), to_text(login)))
      .substr(0, kRecoveryDigits);
}

Salt salt_of_spec(const Pass& pass) {
  const std::string& image = pass.services.settings.operator_image;
  // Another image may be of a release whose Jobs do not look for the salt.
  return api::backup_token_secret(pass.cluster).empty() &&
                 api::backup_image(pass.cluster, image) == image
             ? Salt::Random
             : Salt::FromUid;
}

async::Task<Result<Salt>> possible_salt(Pass& pass, bao::Endpoint leader, bao::Token token) {
  if (!api::wants_recovery_login(pass.cluster) || salt_of_spec(pass) == Salt::FromUid) {
    co_return Salt::FromUid;
  }
  const std::string name = "openbao-operator-backup";
  const auto role = co_await pass.services.bao.read_at(
      leader,
      token,
      fmt::format("auth/{}/role/{}", operator_mount(pass), api::backup_role(pass.cluster)),
      {});
  const auto policy = co_await pass.services.bao.read_at(
      std::move(leader), std::move(token), "sys/policies/acl/" + name, {});
  for (const auto* read : {&role, &policy}) {
    // Only OpenBao's own word makes the salt a public one, and not an answer that says nothing.
    if (!*read && !read->is(ErrorKind::NotFound) && !read->is(ErrorKind::Forbidden) &&
        !read->is(ErrorKind::Invalid)) {
      co_return read->error();
    }
  }
  const auto is_that_policy = [&name](const auto& one) { return one == kube::json::value(name); };
  co_return role&& policy&& kube::number_at(*role, {"token_num_uses"}) == 0 &&
          std::ranges::any_of(kube::array_at(*role, {"token_policies"}), is_that_policy) &&
          api::reads_recovery_login(kube::text_at(*policy, {"policy"}))
      ? Salt::Random
      : Salt::FromUid;
}

async::Task<Result<std::string>> recovery_key_among(Pass& pass, std::vector<std::string> keys) {
  const auto recorded = api::parse_recovery_login(pass.workload.recovery_login);
  std::string& known = pass.memory.login.recovery_key;
  if (!recorded) {
    co_return std::string();
  }
  if (!known.empty() && std::ranges::count(keys, known) > 0) {
    co_return known;  // spares a request for the Secret
  }
  const auto secret = co_await secret_with_id(pass, recorded->secret_id);
  CO_RETURN_IF_ERROR(secret);
  known.clear();
  for (const std::string& key : keys) {
    const auto derived =
        derived_public_key(*secret, api::login_of_key(key).value_or(*recorded).salt);
    if (known.empty() && derived && is_same_key(key, *derived)) {
      known = key;
    }
  }
  co_return known;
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
  if (!login || login->salt.empty()) {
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
    token = co_await log_in_as(pass, std::move(leader), *key, *login);
  }
  co_return token;
}

}  // namespace baokeeper::workload
