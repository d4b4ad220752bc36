#include "decide.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::lock {
namespace {

bool same_holder(const api::OperationLock& live, const Claim& claim) {
  return live.operation == claim.operation && live.holder == claim.holder;
}

api::OperationLock taken(const Claim& claim, api::WallTime acquired, api::WallTime now) {
  return {claim.operation, claim.holder, claim.operation_id, claim.message, acquired, now};
}

}  // namespace

bool is_mine(const std::optional<api::OperationLock>& live, const Claim& claim) {
  return live && same_holder(*live, claim) &&
         (live->operation_id.empty() || live->operation_id == claim.operation_id);
}

HeldBy held_by(const api::OperationLock& live) {
  return {live.operation, live.holder, live.acquired_at, api::lock_message(live)};
}

Decision acquire(const std::optional<api::OperationLock>& live,
                 const Claim& claim,
                 Existence other,
                 api::WallTime now) {
  const api::WallTime second = std::chrono::floor<std::chrono::seconds>(now);
  if (!live) {
    return {Decision::Kind::Write, taken(claim, second, second), {}, {}};
  }
  if (is_mine(live, claim)) {
    return {Decision::Kind::Write, taken(claim, live->acquired_at, second), {}, {}};
  }
  // One cluster has one upgrade and one backup at a time: another id of the same holder is an
  // attempt that ended without letting go.
  if (same_holder(*live, claim) || other == Existence::Gone) {
    return {Decision::Kind::Write, taken(claim, second, second), live, {}};
  }
  return {Decision::Kind::Held, {}, {}, held_by(*live)};
}

Decision release(const std::optional<api::OperationLock>& live, const Claim& claim) {
  if (is_mine(live, claim)) {
    return {Decision::Kind::Clear, {}, {}, {}};
  }
  return {Decision::Kind::Nothing, {}, {}, live ? std::optional(held_by(*live)) : std::nullopt};
}

}  // namespace baokeeper::operations::lock
