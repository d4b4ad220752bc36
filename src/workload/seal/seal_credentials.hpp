// The Secret with the credentials of a seal that a person brings, judged before any server starts
// with it.
#pragma once

#include "../pass.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::workload {

struct CredentialsLook {
  bool unread = false;  // the API server gave no answer, which is noted on the pass
  std::string trouble;  // why no server could start with it; "" where one can
  bool is_missing = false;
  std::vector<std::string> keys;  // names alone
  status::StartupSecret found;    // where there is no trouble
};

/// The servers seal their keys anew only where there is a recovery key. Nothing: no server says.
async::Task<std::optional<bool>> has_recovery_key(Pass& pass);
inline constexpr const char* kNeedsRecoveryKey =
    "The data cannot get another seal or key before the cluster has a recovery key.";
inline constexpr const char* kMakeRecoveryKey =
    "operator rotate-keys -target=recovery -init -key-shares=1 -key-threshold=1";

/// Whether the credentials written into the spec of `wanted` would replace those that the seal of
/// `former` still needs: both are kept in the same Secret. Nothing: it could not be read.
async::Task<std::optional<bool>> overwrites_credentials(Pass& pass,
                                                        api::Cluster former,
                                                        api::Cluster wanted);
inline constexpr const char* kNeedsOwnSecret =
    "The seal change waits, because the credentials in spec.unseal would replace those that the "
    "old seal still needs. Put them into a Secret.";

/// Of the Secret that the spec.unseal of `cluster` names; nothing in it where it names none.
async::Task<CredentialsLook> look_at_credentials(Pass& pass, api::Cluster cluster);

/// The problem for CredentialsLook::trouble.
api::Problem unusable_credentials(const api::Cluster& cluster, const CredentialsLook& look);

}  // namespace baokeeper::workload
