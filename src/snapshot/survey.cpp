#include "baokeeper/snapshot/survey.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::snapshot {
namespace {

/// Each manifest costs a request. Only a long row of those that record no answer reaches this.
constexpr std::size_t kMostSurveyed = 5000;
/// Once other data is found, older snapshots only tell who was there first.
constexpr std::size_t kMostAfterFinding = 200;

}  // namespace

StoreSurvey::StoreSurvey(KeyScope scope, Owner owner, std::chrono::sys_seconds acknowledged)
    : scope_(std::move(scope)),
      owner_(std::move(owner)),
      acknowledged_(acknowledged),
      most_seen_(kMostSurveyed) {}

bool StoreSurvey::is_other(const Manifest& manifest) const {
  const bool of_owner = !manifest.owner.empty() && manifest.owner == owner_.uid;
  const bool is_recent = manifest.taken_at >= owner_.since;
  if (manifest.cluster_id != owner_.cluster_id) {
    return !(of_owner && is_recent);  // or a person has replaced that data by a restore
  }
  if (!manifest.peer.empty() && is_recent) {
    return false;  // the two sites of a standby may have the same name
  }
  // A copy that runs beside the owner, or a life that went on from the snapshot that it began with.
  return is_recent ? !manifest.owner.empty() && !of_owner
                   : !owner_.origin.empty() && manifest.origin != owner_.origin;
}

void StoreSurvey::note(Found found) {
  if (found.first_comer) {
    most_seen_ = std::min(most_seen_, seen_ + kMostAfterFinding);
  }
  const auto known = std::ranges::find_if(
      found_, [&found](const Found& one) { return one.data.cluster_id == found.data.cluster_id; });
  if (known == found_.end()) {
    found_.push_back(std::move(found));
  } else {
    known->first_comer = known->first_comer || found.first_comer;
  }
}

/// It may be a backup that was cut off or is under way, unless it is older than the cluster and its
/// volumes. The times are of two clocks, so its own mark counts for more.
bool StoreSurvey::is_unverified_stranger(const StoredObject& object) const {
  const auto window = parse_object_key(scope_, object.key).value_or(KeyParts{}).taken_at;
  return (!object.manifest || !is_verified(scope_, object)) && window > acknowledged_ &&
         window < owner_.created && owner_.former_uids.empty() && object.mark != mark_of(owner_);
}

bool StoreSurvey::needs_mark(const StoredObject& object) const {
  return found_.empty() && is_unverified_stranger(object);
}

bool StoreSurvey::see(const StoredObject& object) {
  ++seen_;
  const auto window = parse_object_key(scope_, object.key).value_or(KeyParts{}).taken_at;
  if (!object.manifest || !is_verified(scope_, object)) {
    if (is_unverified_stranger(object)) {
      note({{object.key, "", window, false}, false});
    }
    return seen_ < most_seen_;
  }
  const Manifest& manifest = *object.manifest;
  const bool first_comer = manifest.other_data.value_or("").empty();
  const bool is_known = window <= acknowledged_;
  if (!is_other(manifest)) {
    own_was_first_ = own_was_first_ ||
                     (first_comer && !found_.empty() && manifest.cluster_id == owner_.cluster_id);
  } else if (!is_known) {
    note({{object.key, manifest.cluster_id, manifest.taken_at, false}, first_comer});
  }
  // An answer from before a restore holds for the data that the cluster had then.
  const bool was_replaced = !is_other(manifest) && manifest.cluster_id != owner_.cluster_id;
  if (was_replaced) {
    replaced_.emplace(manifest.cluster_id, object.key);
  }
  const bool answers_for_older = manifest.other_data && first_comer && !was_replaced;
  return !is_known && !answers_for_older && seen_ < most_seen_;
}

std::optional<OtherData> StoreSurvey::result() const {
  // An empty cluster came between, and then a person brought the earlier data back.
  const auto is_over = [this](const Found& one) {
    return own_was_first_ && !one.first_comer && one.data.until < owner_.since;
  };
  if (std::ranges::all_of(found_, is_over)) {
    return std::nullopt;
  }
  // The newest snapshots may be those of another empty cluster.
  const auto first_comer = std::ranges::find_if(found_, &Found::first_comer);
  OtherData other = (first_comer == found_.end() ? found_.front() : *first_comer).data;
  other.until = found_.front().data.until;
  if (const auto newer = replaced_.find(other.cluster_id);
      newer != replaced_.end() && other.until < owner_.since) {
    other.key = newer->second;
  }
  const bool was_settled = acknowledged_ >= owner_.since || other.cluster_id == owner_.cluster_id;
  other.newcomer = other.until >= owner_.since ? own_was_first_ || was_settled
                                               : own_was_first_ && owner_.origin.empty();
  return other;
}

}  // namespace baokeeper::snapshot
