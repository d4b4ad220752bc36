// Reads and writes the Secrets that a manifest names, past any cache, and generates passwords. One
// that has a Secret goes there before OpenBao gets it, so no crash can lose it.
#include "../writes.hpp"

#include "baokeeper/base/sentences.hpp"

#include <openssl/rand.h>

namespace baokeeper::management {
namespace {

Result<std::string> random_password() {
  constexpr std::string_view kLetters =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  constexpr std::size_t kLength = 32;
  constexpr std::size_t kSixBits = 63;
  std::string password;
  while (password.size() < kLength) {
    unsigned char byte = 0;
    if (RAND_bytes(&byte, 1) != 1) {
      return make_error(ErrorKind::Internal, "the system gives no random numbers");
    }
    // The two values beyond the letters are dropped, so that each letter is equally likely.
    password += kLetters.substr(std::min(byte & kSixBits, kLetters.size()), 1);
  }
  return password;
}

async::Task<Result<std::string>> new_password(Pass& pass, std::string root, std::string policy) {
  if (policy.empty()) {
    co_return random_password();
  }
  if (!api::is_declarable_path(policy) || policy.find('/') != std::string::npos) {
    co_return make_error(ErrorKind::Invalid, "generate.policy is no name of a password policy");
  }
  const auto answer =
      co_await pass.read(fmt::format("{}sys/policies/password/{}/generate", root, policy));
  CO_RETURN_IF_ERROR(answer);
  co_return std::string(kube::text_at(*answer, {"password"}));
}

Problem generate_password(Pass& pass, WriteView& view, std::string field) {
  const PasswordHome home = home_of(view, field);
  Mark mark = mark_of(pass.cluster->key.name, view.item);
  mark.revision = view.revision();
  Result<KeptSecret> secret = KeptSecret();
  std::string value;
  bool is_outdated = false;
  if (home.secret.empty() && view.traits.kv_version != 0) {
    value = view.live ? kube::text_at(secret_in(view, *view.live), {field}) : "";
    is_outdated =
        view.record.exists &&
        (view.is_revised() ||
         (view.record.pending &&
          !has_hash(view.record.generated, field, view.hash_of(field, kube::json::string(value)))));
  } else if (auto invalid = why_source_is_invalid(field, home.secret, home.key)) {
    invalid->message += " The generated value is kept there, and would be lost otherwise.";
    co_return invalid;
  } else {
    secret = co_await read_kept_secret(pass, home.secret);
    if (!secret) {
      co_return secret_not_read(home.secret, secret.error());
    }
    value = secret->value(home.key);
    is_outdated = secret->mark(home.key).by == mark.by && secret->mark(home.key) != mark;
  }
  // A KV secret shows its value, so a Secret that lacks it gets that one.
  const std::string shown(view.live && view.traits.kv_version != 0
                              ? kube::text_at(secret_in(view, *view.live), {field})
                              : "");
  const bool is_copied = value.empty() && !shown.empty() && !view.is_revised();
  const PasswordStep step =
      decide_password(view, field, is_copied ? shown : value, is_outdated && !is_copied);
  view.fields[field] = is_copied ? shown : value;
  if (step.is_lost && view.live && view.traits.passwords == Passwords::Kept) {
    view.fields.erase(field);
    view.lost_password = step.problem;
    co_return std::nullopt;
  }
  if (!step.generates && !is_copied) {
    co_return step.problem;
  }
  if (auto foreign = why_not_ours(*secret, {home.key}, mark)) {
    co_return foreign;
  }
  const kube::Object& sources = object_at(view.item.written, schema::kDeclaredWrite.dataFrom);
  const std::string policy(
      text_at(kube::object_at(sources, {field}), schema::kDeclaredValue.generate.policy));
  Result<std::string> password = shown;
  if (!is_copied) {
    password = co_await new_password(pass, view.item.root(), policy);
  }
  if (password.is(ErrorKind::NotFound)) {
    co_return told("ValueMissing",
                   "dataFrom.{0}: OpenBao has no password policy {1}. Declare a write to "
                   "sys/policies/password/{1}, or correct the name.",
                   field,
                   policy);
  }
  CO_REFUSE_IF_ERROR(password, "generate " + field);
  view.fields[field] = *password;
  if (home.secret.empty()) {
    view.has_new_password = true;
    co_return std::nullopt;
  }
  kube::Object values{{home.key, *password}};
  co_return co_await keep_values(pass, *secret, std::move(values), mark, false);
}

}  // namespace

Problem generate_passwords(Pass& pass, WriteView& view) {
  for (const std::string& field : view.generated) {
    CO_RETURN_IF_PROBLEM(co_await generate_password(pass, view, field));
  }
  co_return std::nullopt;
}

async::Task<Result<KeptSecret>> read_kept_secret(Pass& pass, std::string name) {
  auto secret =
      co_await pass.services.api.get({kube::kSecrets, {pass.cluster->key.namespace_, name}});
  if (secret.is(ErrorKind::NotFound)) {
    co_return KeptSecret{name, pass.cluster->key.name, std::nullopt};
  }
  CO_RETURN_IF_ERROR(secret);
  co_return KeptSecret{name, pass.cluster->key.name, std::move(secret).value()};
}

Outcome secret_not_read(std::string_view name, const Error& error) {
  return {
      is_transient(error.kind) ? Reason("ClusterBusy") : Reason("ValueMissing"),
      as_sentence(fmt::format("The operator could not read Secret {}: {}", name, error.message))};
}

Problem keep_values(Pass& pass, KeptSecret secret, kube::Object values, Mark mark, bool dry_run) {
  const kube::Ref ref{kube::kSecrets, {pass.cluster->key.namespace_, secret.name}};
  kube::Object body = secret_with(secret, values, mark);
  kube::WriteOptions options{.field_manager = kFieldManager, .dry_run = dry_run};
  auto writing = secret.object
                     ? pass.services.api.merge_patch(ref, std::move(body), std::move(options))
                     : pass.services.api.create(ref, std::move(body), std::move(options));
  const auto written = co_await std::move(writing);
  if (written) {
    co_return std::nullopt;
  }
  // An admission webhook may quote the Secret, so only the refusal of a dry run is repeated.
  const Error& error = written.error();
  co_return Outcome{"SecretRefused",
                    as_sentence(fmt::format("The operator could not write Secret {}: {}",
                                            secret.name,
                                            dry_run ? error.message : to_string(error.kind)))};
}

}  // namespace baokeeper::management
