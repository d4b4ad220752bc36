// Prepares the login of api/restore_from/recovery_login.hpp in a cluster with backups, and uses it
// on restored data. Lifetime: as Pass.
#pragma once

#include "../pass.hpp"

#include "baokeeper/workload/oidc_discovery.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::workload {

/// Where the recovery login's salt comes from.
enum class Salt { Random, FromUid };

/// Whom mount jwt-operator is to trust.
struct LoginTrust {
  OidcIssuer issuer;           // with the recovery login's key, where there is one
  std::string recovery_login;  // for status, once OpenBao has these keys
  std::string hash;            // the same
};

/// The recovery login that the cluster is to have, without a salt; "" = none. Creates Secret
/// <c>-recovery-login where that is needed.
async::Task<Result<std::string>> wanted_recovery_login(Pass& pass);

/// Each call makes a new random salt, so the manifests of earlier snapshots stop opening the
/// cluster.
async::Task<Result<LoginTrust>> login_trust(Pass& pass, OidcIssuer kubernetes, Salt salt);

/// What of spec decides about the mount's keys and the operator's role.
std::string keys_basis(const Pass& pass);
/// For status.workload.loginKeysHash. No salt counts.
std::string keys_hash(const Pass& pass,
                      const OidcIssuer& kubernetes,
                      std::string_view recovery_login);

/// Random if backup Jobs can pass such a salt on, provided that their role has today's policy.
Salt salt_of_spec(const Pass& pass);
/// The same, with a look at that role and that policy.
async::Task<Result<Salt>> possible_salt(Pass& pass, bao::Endpoint leader, bao::Token token);

/// The first of a mount's keys that follows from this cluster's secret; "" = none.
async::Task<Result<std::string>> recovery_key_among(Pass& pass, std::vector<std::string> keys);
/// The Secret that has that secret.
std::string recovery_secret_name(const api::Cluster& cluster);

/// Whether status shows another recovery login than the cluster should have. It sends no request.
bool is_recovery_login_outdated(const Pass& pass);

/// A token of role openbao-operator in data that came from a snapshot with this description.
/// NotFound: there is none, or the operator lacks its secret.
async::Task<Result<bao::Token>> recovery_login(Pass& pass,
                                               bao::Endpoint leader,
                                               std::string description);

/// The data came from spec.restoreFrom, and the operator has not got into it yet. One problem says
/// so, and the other steps that log in wait.
bool awaits_rebinding(const Pass& pass);

/// The operator and its Jobs have JWT logins, and the mount at which they are.
bool has_own_logins(const Pass& pass);
std::string operator_mount(const Pass& pass);

/// The subject and the audience of the operator's own tokens.
std::string operator_subject(const Pass& pass);
std::string own_audience(const Pass& pass);

}  // namespace baokeeper::workload
