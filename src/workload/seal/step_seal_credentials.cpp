// The Secret with the credentials of a seal that a person brings (spec.unseal). A server reads it
// once, at its start, and ends with an error where a value is missing or has a line break at its
// end. So it is looked at before any server is started with it, and the condition names the key.
// Values are judged and forgotten; memory keeps the names of the keys, which the configuration
// depends on.
#include "../secrets.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "seal_credentials.hpp"
#include "startup_secrets.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr std::chrono::seconds kCredentialsPoll{10};

std::string listed_names(const std::vector<std::string>& names) {
  return names.empty() ? "nothing" : some_of(names);
}

std::vector<std::string> keys_of(const kube::Object& secret) {
  std::vector<std::string> keys;
  for (const auto& entry : kube::object_at(secret, {"data"})) {
    keys.emplace_back(entry.key());
  }
  std::sort(keys.begin(), keys.end());
  return keys;
}

/// Why no server could start with it; "" where one can, as far as can be seen.
std::string trouble_with(const kube::Object& secret, const api::SealKind& kind) {
  const auto keys = keys_of(secret);
  std::vector<std::string> wanted;
  bool any = kind.credentials.empty();
  bool lacks = false;
  for (const api::SealCredential& credential : kind.credentials) {
    wanted.emplace_back(credential.key);
    const auto value = secret_value(secret, credential.key);
    lacks = lacks || (credential.needed && !value);
    if (!value) {
      continue;
    }
    any = true;
    const std::string& text = value->reveal();
    if (credential.use == api::SealCredential::File &&
        (text.empty() || text.back() == '\n' || text.back() == '\r')) {
      return fmt::format("cannot be used, because its key {} {}",
                         credential.key,
                         text.empty() ? "is empty" : "ends with a line break");
    }
  }
  return any && !lacks ? std::string()
                       : fmt::format("has {}, but the seal {} reads {}",
                                     listed_names(keys),
                                     kind.type,
                                     fmt::join(wanted, ", "));
}

/// Credentials from spec itself go into a Secret of the operator's. A spec that was stored has
/// words in their place: then the Secret is there.
async::Task<bool> keep_written_credentials(Pass& pass, api::Cluster cluster) {
  const auto written = api::written_credentials(cluster);
  std::uint64_t hash = fnv1a("credentials");
  bool whole = !written.empty();
  for (const auto& [key, value] : written) {
    hash = fnv1a(value.reveal(), fnv1a(key, hash));
    whole = whole && value.reveal() != api::kMovedToSecret;
  }
  if (!whole || pass.memory.seal.written_credentials == hash) {
    co_return true;
  }
  resources::Desired secret = resources::seal_credentials_secret(cluster, written);
  const auto there = co_await read_secret(pass, secret.ref.key.name);
  if (there.state == SecretRead::State::Foreign) {
    note_foreign(pass, "Secret", secret.ref.key.name);
  }
  if (there.state != SecretRead::State::Missing && there.state != SecretRead::State::Ours) {
    co_return false;
  }
  const auto kept = co_await pass.services.api.apply(
      secret.ref,
      std::move(secret.body),
      kube::WriteOptions{std::string(status::kWorkloadManager), {}, true, false});
  if (!kept) {
    pass.failed(kept.error(), "The seal's credentials could not be kept in a Secret");
    co_return false;
  }
  pass.memory.seal.written_credentials = hash;
  co_return true;
}

}  // namespace

async::Task<std::optional<bool>> overwrites_credentials(Pass& pass,
                                                        api::Cluster former,
                                                        api::Cluster wanted) {
  const auto written = api::written_credentials(wanted);
  const std::string name = api::seal_credentials_name(former);
  if (written.empty() || api::seal_secret_name(former) != name) {
    co_return false;
  }
  const auto kept = co_await read_secret(pass, name);
  if (kept.state == SecretRead::State::Failed) {
    co_return std::nullopt;
  }
  for (const std::string& key : keys_of(kept.object)) {
    const auto value = secret_value(kept.object, key);
    const auto next = written.find(key);
    if (next == written.end() || !value || next->second.reveal() != value->reveal()) {
      co_return true;
    }
  }
  co_return false;
}

async::Task<CredentialsLook> look_at_credentials(Pass& pass, api::Cluster cluster) {
  CredentialsLook look;
  const std::string name = api::seal_secret_name(cluster);
  const bool kept = co_await keep_written_credentials(pass, cluster);
  if (!kept) {
    look.unread = true;
    co_return look;
  }
  if (name.empty()) {
    co_return look;
  }
  const auto found = co_await pass.services.api.get(pass.ref(kube::kSecrets, name));
  if (!found && !found.is(ErrorKind::NotFound)) {
    pass.failed(found.error(), fmt::format("Secret {} could not be read", name));
    look.unread = true;
    co_return look;
  }
  const std::string trouble =
      found ? trouble_with(*found, api::seal_kind(cluster)) : "does not exist";
  if (!trouble.empty()) {
    look.is_missing = !found;
    look.trouble = fmt::format(
        "Secret {} of spec.unseal {}. No server starts or restarts without it.", name, trouble);
  } else {
    look.keys = keys_of(*found);
    look.found = describe_startup_secret(*found);
  }
  co_return look;
}

api::Problem unusable_credentials(const api::Cluster& cluster, const CredentialsLook& look) {
  const std::string name = api::seal_secret_name(cluster);
  return stalling("SealCredentialsInvalid",
                  look.trouble,
                  {look.is_missing ? way::create_secret(name, {}) : way::repair("secret/" + name),
                   way::edit("spec.unseal.credentialsSecretRef", "If it names the wrong Secret")});
}

async::Task<void> check_seal_credentials(Pass& pass) {
  const std::string name = api::seal_secret_name(pass.cluster);
  Memory& memory = pass.memory;
  const auto& returning = pass.workload.returning;
  if (!pass.workload.initialized && !(returning && returning->unseal)) {
    pass.workload.seal = api::seal_name(pass.cluster);
  }
  // An edit may restart servers, and those start with the Secret as it is now.
  const bool edited = memory.seen_generation != pass.cluster.generation;
  const bool known = memory.seal.credentials && memory.seal.credentials->secret == name && !edited;
  if (known && (name.empty() || !pass.reads_secrets)) {
    pass.seal.ready = true;
    co_return;
  }
  CredentialsLook look = co_await look_at_credentials(pass, pass.cluster);
  if (look.unread) {
    co_return;
  }
  if (!look.trouble.empty()) {
    memory.seal.credentials.reset();
    pass.problem(unusable_credentials(pass.cluster, look));
    pass.poll_after(kCredentialsPoll);
    co_return;
  }
  if (!name.empty()) {
    note_startup_secret(pass, std::move(look.found));
  }
  memory.seal.credentials = SealCredentials{name, std::move(look.keys)};
  pass.seal.ready = true;
}

}  // namespace baokeeper::workload
