// How an operator in another Kubernetes logs in to restored data, in which everything trusts the
// signing keys of a Kubernetes that is gone. Values only.
//
// Mount jwt-operator of a cluster with backups trusts one more public key. Its private half is
// stored nowhere. It follows from a secret that a person keeps (the static seal's key, or Secret
// <c>-recovery-login) and from a random salt. The salt is written in front of the public key, in
// OpenBao's own data. The backup Job reads it there and puts it into the manifest, so no object of
// Kubernetes has it, and the secret alone opens no running cluster.
//
// Where the Job may not read the mount, the salt follows from the cluster's UID, as in earlier
// releases, and the Job gets it from status. Condition SecurityRisk says so.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::api {

/// On the cluster: "false" keeps the operator from preparing that login. "true" says that a person
/// knows of it, which a Hardened cluster asks for.
inline constexpr std::string_view kRecoveryLoginAnnotation = "openbao.org/recovery-login";

/// All but the secret. The manifest of each snapshot has it as text, and so has status, but
/// without a random salt.
struct RecoveryLogin {
  std::string secret_id;  // tells the right secret from another
  std::string salt;
  // What role openbao-operator expects of a token.
  std::string issuer;
  std::string subject;
  std::string audience;
  std::string mount{};  // of a cluster that began as a standby; "" is jwt-operator
};

std::string to_text(const RecoveryLogin& login);
std::optional<RecoveryLogin> parse_recovery_login(std::string_view text);

/// An element of jwt_validation_pubkeys: the login as a line of text, which a reader of PEM skips,
/// and then its public key.
std::string labelled_key(const RecoveryLogin& login, std::string_view pem);
/// The login of such an element; nothing for any other key.
std::optional<RecoveryLogin> login_of_key(std::string_view key);

/// The cluster has backups, and nobody has said no.
bool wants_recovery_login(const Cluster& cluster);
/// The Secret whose "key" stands in for the seal key where the seal is not static.
std::string recovery_login_name(const Cluster& cluster);

}  // namespace baokeeper::api
