#include "complete_initialization.hpp"

#include "../restore_from/own_restore.hpp"
#include "../seal/seal_key_copy.hpp"
#include "../seal/seal_refusal.hpp"
#include "../steps.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/seal.hpp"

#include <fmt/format.h>

#include <utility>

namespace baokeeper::workload {

void tell_completion(Pass& pass) {
  const bool self = pass.workload.self_initialized;
  pass.memory.bootstrap.completion_untold = false;
  pass.audit("InitCompleted", {{"self_init_enabled", self ? "true" : "false"}});
  if (pass.workload.restore_from.stage == api::kStageRestored) {
    tell_restored(pass);
    return;
  }
  pass.event(false,
             "Initialized",
             "Initialize",
             pass.memory.bootstrap.returned
                 ? "The cluster runs again with the data of the earlier cluster of this name."
             : api::follows_peer(pass.cluster) ? "The cluster has the data of its primary."
             : api::is_moving_in(pass.cluster)
                 ? "The cluster has the data of the servers that it moves from, and a login of the "
                   "operator's own."
             : self ? "The cluster initialized itself."
                    : fmt::format("The cluster is initialized; the root token is in Secret {}.",
                                  api::root_token_name(pass.cluster)));
}

void remember_seal_key(Pass& pass) {
  if (pass.memory.seal.key_known && pass.workload.seal_key.empty()) {
    pass.workload.seal_key = seal_key_fingerprint(pass.cluster, pass.memory.seal.key);
  }
}

async::Task<void> complete_initialization(Pass& pass, Completion how) {
  const bool self = how != Completion::ByOperator;
  // Its logins are in the data, and step_rebind_logins sees to them.
  const bool restored = pass.workload.restore_from.stage == api::kStageRestored;
  const bool gets_login = !self && !restored && !pass.workload.returning &&
                          !pass.memory.bootstrap.returned && api::will_get_login(pass.cluster);
  pass.workload.initialized = true;
  remember_seal_key(pass);
  pass.workload.self_initialized = self;
  pass.workload.replicas = static_cast<int>(pass.cluster.replicas());
  pass.workload.initialization_volume.clear();  // from here on nothing is started over
  pass.workload.accepted_loss.clear();
  pass.workload.self_init_failed_hash.clear();
  pass.workload.self_init_message.clear();
  // The logins in the data of an earlier cluster are those that it was made with.
  if (!std::exchange(pass.workload.returning, std::nullopt) || !pass.workload.self_init_applied) {
    pass.workload.self_init_applied = api::self_init_record(pass.cluster);
  }
  if (how == Completion::Brought || gets_login || (restored && api::will_get_login(pass.cluster))) {
    pass.workload.self_init_applied->oidc = true;  // whatever spec says, the login is there
  }
  pass.workload.login.pending = gets_login;  // ... or will be in a moment
  pass.memory.bootstrap.completion_untold = true;
  const bool persisted = co_await persist(pass);
  if (persisted) {
    tell_completion(pass);
    pass.outdated = true;  // the other servers may come now
  }
}

}  // namespace baokeeper::workload
