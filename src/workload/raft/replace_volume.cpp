#include "replace_volume.hpp"

#include "../restore_from/own_restore.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// The claim, with what people are told of it. False: not done, or another claim by now.
async::Task<bool> remove_claim(Pass& pass,
                               servers::Permit permit,
                               ClaimView claim,
                               MembershipDecision decision) {
  // Live: another claim under this name is another story.
  kube::Ref ref = pass.ref(kube::kPersistentVolumeClaims, claim.name);
  const auto live = co_await pass.services.api.get(ref);
  if (!live || kube::uid_of(live.value()) != claim.uid) {
    pass.outdated = true;
    co_return false;
  }
  pass.audit("VolumeReplaced", {{"claim", claim.name}, {"reason", decision.reason}});
  pass.event(true,
             "VolumeReplaced",
             "Repair",
             fmt::format("{} PersistentVolumeClaim {} is replaced by an empty one.",
                         decision.message,
                         claim.name));
  co_return co_await remove_by_uid(pass, std::move(ref), claim.uid, permit);
}

}  // namespace

async::Task<void> replace_volume(Pass& pass, servers::Permit permit, MembershipDecision decision) {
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
    claim_goes = co_await remove_claim(pass, permit, claim->second, std::move(decision));
  }
  if (claim_goes && !holder.deleting) {
    pass.audit("PodDeleted", {{"pod", holder.name}, {"reason", reason}});
    co_await remove_by_uid(pass, pass.ref(kube::kPods, holder.name), holder.uid, permit);
  }
}

async::Task<void> replace_unused_volume(Pass& pass, MembershipDecision decision) {
  using enum servers::Ground;
  return replace_volume(
      pass,
      servers::vouch<Unused>(servers::Change::EmptyVolume, api::pod_name(pass.cluster, 0)),
      std::move(decision));
}

async::Task<void> remove_volume(Pass& pass,
                                servers::Permit permit,
                                ClaimView claim,
                                Reason reason) {
  pass.audit("VolumeDeleted", {{"claim", claim.name}, {"reason", reason}});
  co_await remove_by_uid(
      pass, pass.ref(kube::kPersistentVolumeClaims, claim.name), claim.uid, permit);
}

}  // namespace baokeeper::workload
