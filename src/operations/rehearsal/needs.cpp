#include "needs.hpp"

#include "../known_cluster.hpp"
#include "../restore/decide_parts.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/rehearsal/copy.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/resources/isolation.hpp"

namespace baokeeper::operations::rehearsal {

std::optional<Problem> unmet_need(const api::Cluster& live, const api::Release& target) {
  if (api::backup_role(live).empty() && api::backup_token_secret(live).empty()) {
    return Problem{"RehearsalNotPossible",
                   "A rehearsal takes its snapshot with the login of backups, and the cluster has "
                   "none. Run kubectl baokeeper create-login, or set spec.backup.tokenSecretRef."};
  }
  const api::Restore stand_in = api::rehearsal_restore(live);
  for (const api::Release& release : {live.release().value_or(target), target}) {
    const api::Cluster copy = api::rehearsal_copy(live, release);
    if (const std::string problem = spec_problem(copy); !problem.empty()) {
      return Problem{"RehearsalNotPossible",
                     "A copy of " + release.version + " cannot run with this spec: " + problem};
    }
    restore::Observation seen;
    seen.isolation.required = api::needs_isolation(stand_in);
    seen.isolation.port_open_to_all = resources::port_open_to_all(copy);
    if (const auto open = restore::decide_own_policy(stand_in, seen)) {
      return Problem{open->reason, open->message};
    }
  }
  return std::nullopt;
}

}  // namespace baokeeper::operations::rehearsal
