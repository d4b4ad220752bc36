// The plugin's side of an outage: it gives the mover pod its order and the rights for it, and
// follows. Nothing here is needed for the outage to end (mover/outage/outage.hpp).
#pragma once

#include "move.hpp"

#include "baokeeper/api/restore_from/move_outage.hpp"

namespace baokeeper::plugin::moving {

/// How the last outage in the mover pod has ended.
struct Outcome {
  std::string stage{};  // api/restore_from/move_outage.hpp; "" where that pod has had none
  std::string why{};    // it failed
  Object state{};

  /// The old servers serve.
  bool is_undone() const {
    return stage == api::outage::kUnchanged || stage == api::outage::kTakenBack;
  }
};

/// `order` has the `task` and what only that needs. An error says that the outcome is unknown.
Result<Outcome> drive_outage(Move& move, Object order);
/// Waits for one that an earlier run has begun. `go_back`: it is called off first.
Result<Outcome> await_outage(Move& move, bool go_back);
/// Has the mover pod start and unseal move.old. `order` may have `quotas` to put back.
Result<Done> revive_old_servers(Move& move, Object order = {});

/// Whether the person may give the mover pod those rights.
Findings check_outage_rights(Move& move);

/// The ServiceAccount, Roles, RoleBindings and NetworkPolicies for that order. Pure.
std::vector<Object> rights_for(const Move& move, const Object& order);

}  // namespace baokeeper::plugin::moving
