// How an operator in another Kubernetes logs in to restored data, in which everything trusts the
// signing keys of a Kubernetes that is gone. Values only.
//
// Mount jwt-operator of a cluster with backups trusts one more public key. Its private half is
// stored nowhere. It follows from a secret that a person keeps (the static seal's key, or Secret
// <c>-recovery-login) and from a salt that lies beside each snapshot. Whoever has the seal key and
// the bucket can read all data anyway; the seal key alone opens no running cluster.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::api {

/// On the cluster: "false" keeps the operator from preparing that login.
inline constexpr std::string_view kRecoveryLoginAnnotation = "openbao.org/recovery-login";

/// All but the secret. Status and the manifest of each snapshot have it as text.
struct RecoveryLogin {
  std::string secret_id;  // tells the right secret from another
  std::string salt;
  // What role openbao-operator expects of a token.
  std::string issuer;
  std::string subject;
  std::string audience;
};

std::string to_text(const RecoveryLogin& login);
std::optional<RecoveryLogin> parse_recovery_login(std::string_view text);

/// The cluster has backups, and nobody has said no.
bool wants_recovery_login(const Cluster& cluster);
/// The Secret whose "key" stands in for the seal key where the seal is not static.
std::string recovery_login_name(const Cluster& cluster);

}  // namespace baokeeper::api
