// A manifest says so while its former tokens are revoked. Where it is deleted, the cluster does.
#include "../steps.hpp"

#include "baokeeper/api/management/management.hpp"

namespace baokeeper::workload {

async::Task<Next> step_revocations(Pass& pass) {
  constexpr std::chrono::seconds kAskAgain{5};
  if (api::management(pass.cluster) != api::Management::On) {
    co_return Next::Continue;
  }
  const auto open = pass.services.open_revocation(pass.cluster.key);
  if (!open) {
    for (const Reason& reason : {Reason("Revoking"), Reason("RevocationFailed")}) {
      if (pass.problems.is_reported(reason)) {
        pass.problems.unchanged(reason);
        pass.poll_after(kAskAgain);
      }
    }
  } else if (const std::optional<api::Problem>& problem = *open) {
    pass.problem(problem->reason, problem->message);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
