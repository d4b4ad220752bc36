// spec.recoveryKeys: shares of the recovery key, each encrypted for one person. They are made when
// the cluster initialises itself, and a request that fails then leaves a volume that nobody can
// use. So every key is read before.
#include "field_rules.hpp"
#include "pgp_key.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::api {
namespace {

void check_recipient(const Object& recipient,
                     const std::string& path,
                     std::set<std::string>& known,
                     Problems& problems) {
  const auto text = text_at(recipient, schema::kRecipient.pgpPublicKey);
  const std::string name(text_at(recipient, schema::kRecipient.name));
  if (text.find("-----BEGIN") != std::string_view::npos) {
    invalid(problems,
            path + ".pgpPublicKey",
            "must be the binary form in base64, and this is the armored one: gpg --export " +
                (name.empty() ? "NAME" : name) + " | base64 -w0");
    return;
  }
  const auto bytes = base64_decode(text);
  const auto key = bytes ? read_pgp_key(*bytes) : Result<PgpKey>(bytes.error());
  if (!key) {
    invalid(problems,
            path + ".pgpPublicKey",
            "cannot be used: " + key.error().message +
                ". Export it with: gpg --export NAME | "
                "base64 -w0");
    return;
  }
  if (!key->can_encrypt) {
    invalid(problems,
            path + ".pgpPublicKey",
            "has no part that encrypts, so nobody could read this share; add an encryption subkey "
            "and export it again");
  }
  const auto said = lower(text_at(recipient, schema::kRecipient.fingerprint));
  if (!said.empty() && said != key->fingerprint) {
    invalid(problems,
            path + ".fingerprint",
            fmt::format("is not that of pgpPublicKey, which is {}", key->fingerprint));
  }
  if (!known.insert(key->fingerprint).second) {
    invalid(
        problems, path + ".pgpPublicKey", "is there twice: each share needs a person of its own");
  }
}

}  // namespace

void check_recovery_keys(const Cluster& cluster, Problems& problems) {
  const auto& wanted = object_at(cluster.spec, schema::kSpec.recoveryKeys.initial);
  if (wanted.empty() || cluster.self_init_applied()) {
    return;  // read once, when the cluster is made
  }
  const std::string path = "spec.recoveryKeys.initial";
  if (!cluster.self_init()) {
    invalid(problems,
            path,
            "needs spec.selfInit.enabled: true. Without it the operator initialises the cluster "
            "and keeps its recovery key beside the root token");
    return;
  }
  const auto shares = number_at(wanted, schema::kRecoveryKeysInitial.shares);
  const auto threshold = number_at(wanted, schema::kRecoveryKeysInitial.threshold);
  const auto& recipients = array_at(wanted, schema::kRecoveryKeysInitial.recipients);
  if (threshold < 1 || threshold > shares || (threshold == 1 && shares > 1)) {
    invalid(problems, path + ".threshold", "must be from 2 to shares, or 1 for a single share");
  }
  if (static_cast<std::int64_t>(recipients.size()) != shares) {
    invalid(problems, path + ".recipients", "must hold as many people as shares says");
  }
  std::set<std::string> known;
  std::size_t index = 0;
  for (const auto& recipient : recipients) {
    if (const auto* one = recipient.if_object()) {
      check_recipient(*one, fmt::format("{}.recipients[{}]", path, index), known, problems);
    }
    ++index;
  }
}

}  // namespace baokeeper::api
