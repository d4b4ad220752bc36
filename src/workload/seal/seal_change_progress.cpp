// Notes at the end of a pass how far a change of the seal has come: which seal the data has, and
// whether a round of restarts is over. step_seal_change.cpp acts on that in the next pass.
#include "../annotate_cluster.hpp"
#include "../steps.hpp"
#include "decide_seal_change.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_from/backup_after_seal.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_location.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// Outside of a move, a server that is Ready with today's settings proves which seal the data has.
void note_proven_seal(Pass& pass) {
  if (pass.workload.initialized && !api::has_static_seal(pass.cluster) &&
      newest_template_unseals(pass.observe())) {
    pass.workload.seal = api::seal_name(pass.cluster);
    pass.workload.seal_key_location = api::seal_key_location(pass.cluster);
  }
}

}  // namespace

void note_seal_of_data(Pass& pass) {
  const auto& change = pass.workload.seal_change;
  if (!change || !pass.objects.settings_in_place) {
    return;
  }
  const Observation& seen = pass.observe();
  const api::Cluster next = api::with_seal(pass.cluster, change->after);
  const std::string name = api::seal_name(next);
  if (change->both && data_has_new_seal(seen)) {
    const bool is_static = name == "static";
    pass.workload.seal = is_static ? std::string() : name;
    pass.workload.seal_key_location = api::seal_key_location(next);
    if (is_static && pass.memory.seal.key_known) {
      pass.workload.seal_key = seal_key_fingerprint(pass.cluster, pass.memory.seal.key);
    }
  }
}

async::Task<void> note_seal_change(Pass& pass) {
  auto& change = pass.workload.seal_change;
  if (!pass.objects.settings_in_place) {
    co_return;
  }
  if (!change) {
    note_proven_seal(pass);
    co_return;
  }
  const Observation& seen = pass.observe();
  const std::string name = api::seal_name(api::with_seal(pass.cluster, change->after));
  note_seal_of_data(pass);
  if (!all_serve_with_newest(seen)) {
    co_return;
  }
  if (change->both) {
    change->both = false;
    pass.requeue_after(std::chrono::milliseconds{100});
    co_return;
  }
  // A request that waits brings a backup just as well.
  if (!change->taken_back && api::backup_spec(pass.cluster) &&
      api::manual_trigger(pass.cluster).empty()) {
    const bool asked =
        co_await annotate_cluster(pass,
                                  std::string(api::kTriggerBackupAnnotation),
                                  api::backup_request_after_seal(pass.services.clock.wall_now()));
    if (!asked) {
      co_return;
    }
  }
  change.reset();
  pass.audit("SealChangeCompleted", {{"seal", name}});
  pass.event(false,
             "SealChangeCompleted",
             "Reconcile",
             fmt::format("The data is sealed with {}, and every server starts with that alone. "
                         "Keep the key of an earlier seal as long as you keep a snapshot from its "
                         "time.",
                         name));
}

}  // namespace baokeeper::workload
