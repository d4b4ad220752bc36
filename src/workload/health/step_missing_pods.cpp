// Reminds the StatefulSet's controller of a pod that it has not made. It tries again later and
// later, up to 17 minutes apart, and the end of what stood in its way (a pod of an earlier
// StatefulSet of the same name, a quota that was full) does not wake it; any change of the
// StatefulSet does. A controller that has not come to the StatefulSet yet is busy, not asleep: a
// reminder would only be more work for it.
#include "../steps.hpp"
#include "decide_trouble.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/duration.hpp"

namespace baokeeper::workload {
namespace {

/// A controller that is awake makes a pod in less.
constexpr async::Duration kTimeToMake = std::chrono::seconds{2};
constexpr const char* kLasting = "PodAwaited";

}  // namespace

async::Task<Next> step_missing_pods(Pass& pass) {
  const Observation& seen = pass.observe();
  const bool tried = seen.stateful_set && seen.stateful_set->status_is_current;
  const std::string missing = tried ? listed(missing_pods(seen)) : std::string();
  const bool lasts = pass.timed_out(kLasting, missing, kTimeToMake);
  // Once for each that goes missing; then with the slow pass, for whatever stands in the way now
  // will have sent no word of its end either.
  if (!lasts || (!pass.memory.timers.first_attempt(kLasting) && !pass.full)) {
    co_return Next::Continue;
  }
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["uid"] = seen.stateful_set->uid;
  kube::make_at(metadata, {"annotations"})[api::kPodAwaitedAnnotation] =
      format_rfc3339(pass.services.clock.wall_now());
  const auto written = co_await pass.patch(
      pass.ref(kube::kStatefulSets, api::stateful_set_name(pass.cluster)), std::move(patch));
  if (written) {
    pass.services.store.write_through(kube::kStatefulSets, written.value(), 0);
  } else if (!written.is(ErrorKind::NotFound)) {
    pass.failed(written.error(), "The StatefulSet could not be reminded of " + missing);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
