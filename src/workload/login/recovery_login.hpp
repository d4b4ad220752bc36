// Prepares the login of api/restore_from/recovery_login.hpp in a cluster with backups, and uses it
// on restored data. Lifetime: as Pass.
#pragma once

#include "../pass.hpp"

#include "baokeeper/workload/oidc_discovery.hpp"

#include <string>

namespace baokeeper::workload {

/// Whom mount jwt-operator is to trust.
struct LoginTrust {
  OidcIssuer issuer;           // with the recovery login's key, where there is one
  std::string recovery_login;  // for status, once OpenBao has these keys
};

/// Creates Secret <c>-recovery-login where that is needed.
async::Task<Result<LoginTrust>> login_trust(Pass& pass, OidcIssuer kubernetes);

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

/// The subject and the audience of the operator's own tokens.
std::string operator_subject(const Pass& pass);
std::string own_audience(const Pass& pass);

}  // namespace baokeeper::workload
