#include "replace_volume.hpp"

#include "../read_again.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

async::Task<bool> remove_exactly(Pass& pass, kube::Ref ref, std::string uid) {
  const std::string what = ref.text() + " could not be deleted";
  kube::DeleteOptions options;
  options.uid = std::move(uid);
  const auto gone = co_await pass.services.api.remove(std::move(ref), std::move(options));
  if (!gone && !gone.is(ErrorKind::NotFound)) {
    pass.failed(gone.error(), what);
    co_return false;
  }
  co_return true;
}

/// The claim, with what people are told of it. False: not done, or another claim by now.
async::Task<bool> remove_claim(Pass& pass, ClaimView claim, MembershipDecision decision) {
  // Live: another claim under this name is another story.
  kube::Ref ref = pass.ref(kube::kPersistentVolumeClaims, claim.name);
  const auto live = co_await pass.services.api.get(ref);
  if (!live || kube::uid_of(live.value()) != claim.uid) {
    pass.outdated = true;
    co_return false;
  }
  telemetry::audit("VolumeReplaced",
                   pass.cluster.key.namespace_,
                   pass.cluster.key.name,
                   {{"claim", claim.name}, {"reason", decision.reason}});
  pass.event(true,
             "VolumeReplaced",
             "Repair",
             fmt::format("{} PersistentVolumeClaim {} is replaced by an empty one.",
                         decision.message,
                         claim.name));
  const bool gone = co_await remove_exactly(pass, std::move(ref), claim.uid);
  co_return gone;
}

}  // namespace

async::Task<void> replace_volume(Pass& pass, MembershipDecision decision) {
  const Observation& seen = pass.observe();
  const auto pod = seen.pods.find(decision.ordinal);
  const auto claim = seen.claims.find(decision.ordinal);
  if (pod == seen.pods.end() || claim == seen.claims.end()) {
    co_return;
  }
  PodView holder = pod->second;
  // A claim that is being deleted waits for the pod that holds it; whoever deleted it, perhaps we
  // in an earlier life, did not come to the pod.
  bool claim_goes = claim->second.deleting;
  const Reason reason = decision.reason;
  if (!claim_goes) {
    claim_goes = co_await remove_claim(pass, claim->second, std::move(decision));
  }
  if (claim_goes && !holder.deleting) {
    telemetry::audit("PodDeleted",
                     pass.cluster.key.namespace_,
                     pass.cluster.key.name,
                     {{"pod", holder.name}, {"reason", reason}});
    co_await remove_exactly(pass, pass.ref(kube::kPods, holder.name), holder.uid);
  }
}

async::Task<void> remove_volume(Pass& pass, ClaimView claim, Reason reason) {
  telemetry::audit("VolumeDeleted",
                   pass.cluster.key.namespace_,
                   pass.cluster.key.name,
                   {{"claim", claim.name}, {"reason", reason}});
  kube::Ref ref = pass.ref(kube::kPersistentVolumeClaims, claim.name);
  kube::Ref again = ref;
  const bool gone = co_await remove_exactly(pass, std::move(ref), claim.uid);
  if (gone) {
    co_await read_again(pass, std::move(again));  // what follows waits for its end
  }
}

}  // namespace baokeeper::workload
