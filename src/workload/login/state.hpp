// The state of the steps in this folder. Lifetime: members of Memory.
#pragma once

#include "baokeeper/api/problem.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/servers/operator_login.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>

namespace baokeeper::workload {

/// Kept between passes.
struct LoginMemory {
  std::optional<async::TimePoint> next_keys_try;  // set while sending the signing keys fails
  std::set<std::string> failed_jobs;              // UIDs, as the last pass saw them
  bool others_sign_in = false;  // the cluster has logins that spec.selfInit did not ask for
  std::string keys_basis;       // what spec said about the keys when they were compared last

  // Of check_logins.hpp.
  std::optional<std::vector<api::Problem>> strangers;   // nothing before the first check
  std::string checked_with;                             // what spec said then
  std::optional<async::TimePoint> check_at;             // besides the resync
  std::map<std::string, async::TimePoint> counts_from;  // by mount that trusts a stranger
  std::string recovery_key;  // the element of the mount's keys that was recognised last

  std::optional<servers::OperatorLogin> shared;  // see shared_login.hpp
  std::uint64_t index_after_shared = 0;          // the leader's; 0 once its keyring was written
  async::TimePoint shared_ended_at{};
};

/// How this pass has used the login of shared_login.hpp.
struct SharedLogin {
  std::optional<std::uint64_t> index_before;  // the leader's; nothing: no step has asked for it
  std::optional<Error> failure;
  bool keep = false;  // the next pass needs it, too
};

}  // namespace baokeeper::workload
