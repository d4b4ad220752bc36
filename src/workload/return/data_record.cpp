#include "data_record.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/version.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace baokeeper::workload {
namespace {

using Member = std::string_view;

constexpr auto kWorkloadMembers = std::to_array<Member>({"replicas",
                                                         "seal",
                                                         "sealKeyLocation",
                                                         "sealChange",
                                                         "sealKeyFingerprint",
                                                         "sealKeyID",
                                                         "previousKeyID",
                                                         "keyRotation",
                                                         "loginMount",
                                                         "restoreFrom",
                                                         "backedUp",
                                                         "audit"});
constexpr auto kMoveMembers = std::to_array<Member>({"phase",
                                                     "operationID",
                                                     "version",
                                                     "seal",
                                                     "oldServers",
                                                     "ownSealSince",
                                                     "promotionApprovedAt",
                                                     "leadingSince",
                                                     "releaseApprovedAt",
                                                     "wayBack",
                                                     "removing"});
constexpr auto kServingMembers = std::to_array<Member>(
    {"blueRevision", "blueControllerRevision", "retired", "failedTarget", "replacement"});
constexpr auto kBlueGreenMembers = std::to_array<Member>({"phase",
                                                          "operationID",
                                                          "blueVersion",
                                                          "blueImage",
                                                          "blueReplicas",
                                                          "greenRevision",
                                                          "greenVersion",
                                                          "greenImage",
                                                          "greenReplicas",
                                                          "manualPromotionRequired",
                                                          "promotionApprovedAt",
                                                          "validationHook",
                                                          "wayBack",
                                                          "traffic",
                                                          "removing",
                                                          "rollbackReason",
                                                          "rollbackMessage"});

/// The first UID is part of the operator's login; of the others, the latest made today's objects.
constexpr std::size_t kMostUids = 16;

void copy_members(kube::Object& to, const kube::Object& from, std::span<const Member> members) {
  for (const Member member : members) {
    if (const auto* value = from.if_contains(member)) {
      to[member] = *value;
    }
  }
}

std::vector<std::string> uids_of_data(const api::Cluster& cluster, std::vector<std::string> uids) {
  for (const std::string& uid : {std::string(cluster.source_uid()), cluster.uid}) {
    if (!uid.empty() && std::ranges::count(uids, uid) == 0) {
      uids.push_back(uid);
    }
  }
  while (uids.size() > kMostUids) {
    uids.erase(uids.begin() + 1);
  }
  return uids;
}

/// Before Green has servers there is nothing to go on with, and the upgrade begins again. The
/// phases before Green gets votes check what is there, so they count as the first of them.
kube::Object recorded_colours(const api::Cluster& cluster) {
  const kube::Object& from = kube::object_at(cluster.status, {"blueGreen"});
  const auto colours = api::blue_green_colours(cluster);
  kube::Object kept;
  copy_members(kept, from, kServingMembers);
  if (colours && (!colours->phase || api::green_colour(cluster))) {
    copy_members(kept, from, kBlueGreenMembers);
    if (colours->phase && *colours->phase < api::BlueGreenPhase::Promoting) {
      kept["phase"] = api::to_string(api::BlueGreenPhase::DeployingGreen);
    }
  } else if (api::serving_revision(cluster).empty()) {
    kept.erase("blueRevision");
    kept.erase("blueControllerRevision");
  }
  return kept;
}

/// While an upgrade has servers of two versions, the data may need the later one: which server
/// leads last when all of them stop is not known. The earlier one is named only where somebody may
/// want it back, so that an upgrade that goes well changes the record once.
void record_release(DataRecord& record, const api::Cluster& cluster, api::Release later) {
  if (const auto upgrade = api::upgrade_status(cluster)) {
    api::Release earlier{upgrade->from_version, upgrade->from_image, later.fast_raft_timings};
    const bool accepted =
        later.version == upgrade->target_version && later.image == upgrade->target_image;
    const bool goes_back = accepted && is_newer(earlier.version, later.version);
    if (goes_back) {
      std::swap(earlier, later);
    }
    const bool unfinished = goes_back || upgrade->failure || cluster.deleting;
    const bool open = accepted && upgrade->way_back == api::WayBack::Open;
    if (open && !goes_back && upgrade->failure && upgrade->completed_pods.empty()) {
      later = earlier;  // its first server failed, so the later version would only stop the others
    } else if (open && unfinished) {
      record.earlier_release = api::to_json(earlier);
    }
  }
  record.status["release"] = api::to_json(later);
}

/// An edit of spec.unseal that no pass has judged may be in a cluster that is being deleted.
kube::Object recorded_unseal(const api::Cluster& cluster,
                             const status::WorkloadStatus& workload,
                             const std::optional<DataRecord>& before) {
  kube::Object unseal = object_at(cluster.spec, schema::kSpec.unseal);
  if (workload.seal_change) {
    unseal = workload.seal_change->after;
  } else if (cluster.deleting && before) {
    return before->unseal;
  } else if (cluster.deleting && api::seal_name(cluster) != workload.seal) {
    return workload.seal.empty() ? kube::Object{{"type", "static"}} : kube::Object();
  }
  // The key of the static seal is in the operator's own Secret, whatever spec says of it.
  return api::has_static_seal(api::with_seal(cluster, unseal))
             ? kube::Object{{"type", "static"}}
             : api::without_credentials(std::move(unseal));
}

kube::Object recorded_move(const api::Cluster& cluster) {
  kube::Object kept;
  copy_members(kept, kube::object_at(cluster.status, {"moveIn"}), kMoveMembers);
  return kept;
}

/// Until a server leads, the record changes only where a person has let a later version start, has
/// recovered the cluster or has corrected a seal change, or where a move has gone on under an old
/// server.
DataRecord record_while_returning(const api::Cluster& cluster,
                                  const status::WorkloadStatus& workload,
                                  const api::Release& release,
                                  const DataRecord& before) {
  DataRecord record = before;
  if (is_newer(release.version, kube::text_at(record.status, {"release", "version"}))) {
    if (record.earlier_release.empty()) {
      record.earlier_release = kube::object_at(record.status, {"release"});
    }
    record.status["release"] = api::to_json(release);
  }
  if (api::raft_generation(cluster) != api::raft_generation(as_recorded({}, before))) {
    record.status["blueGreen"] = recorded_colours(cluster);
    record.status.erase("breakGlass");
    record.status.erase("moveIn");
  }
  copy_kept_members(cluster.status, record.status);
  if (api::is_moving_in(cluster)) {
    record.status["moveIn"] = recorded_move(cluster);
  }
  if (workload.seal_change) {
    kube::make_at(record.status, {"workload"})["sealChange"] = api::to_json(*workload.seal_change);
    record.unseal = recorded_unseal(cluster, workload, before);
  } else if (api::seal_change(record.status)) {
    kube::make_at(record.status, {"workload"}).erase("sealChange");
  }
  if (record != before) {
    record.uids = uids_of_data(cluster, record.uids);
    ++record.serial;
  }
  return record;
}

}  // namespace

void copy_kept_members(const kube::Object& from, kube::Object& to) {
  for (const api::OperationKind& kind : api::kOperationKinds) {
    kube::Object kept;
    for (const schema::Field* field : kind.kept) {
      if (field != nullptr && !at(from, *field).is_null()) {
        kept[name_of(*field)] = at(from, *field);
      }
    }
    if (!kept.empty()) {
      put_at(to, *kind.status) = std::move(kept);
    }
  }
}

std::optional<DataRecord> record_on(const kube::Object& claim) {
  const std::string_view text = kube::annotation_of(claim, kDataRecordAnnotation);
  boost::system::error_code error;
  const auto value = kube::json::parse(text, error);
  if (error || !value.is_object()) {
    return std::nullopt;
  }
  const kube::Object& from = value.get_object();
  DataRecord record;
  record.serial = kube::number_at(from, {"serial"});
  for (const auto& uid : kube::array_at(from, {"uids"})) {
    if (uid.is_string()) {
      record.uids.emplace_back(uid.get_string());
    }
  }
  record.status = kube::object_at(from, {"status"});
  record.unseal = kube::object_at(from, {"unseal"});
  record.earlier_release = kube::object_at(from, {"earlierRelease"});
  record.cluster = kube::text_at(from, {"cluster"});
  record.copy_of = kube::text_at(from, {"copyOf"});
  record.restoring = kube::flag_at(from, {"restoring"});
  constexpr std::int64_t kHighestSerial = std::int64_t{1} << 53;
  if (record.serial < 1 || record.serial > kHighestSerial || !as_recorded({}, record).release()) {
    return std::nullopt;
  }
  return record;
}

std::optional<DataRecord> newest_record(const std::vector<kube::Object>& claims) {
  std::optional<DataRecord> newest;
  std::string_view last_text;  // nearly always all volumes say the same
  for (const kube::Object& claim : claims) {
    const std::string_view text = kube::annotation_of(claim, kDataRecordAnnotation);
    if (std::exchange(last_text, text) == text) {
      continue;
    }
    auto record = record_on(claim);
    if (record && (!newest || record->serial > newest->serial)) {
      newest = std::move(record);
    }
  }
  return newest;
}

std::string record_text(const DataRecord& record) {
  kube::Object object;
  object["serial"] = record.serial;
  object["uids"] = kube::json::value_from(record.uids);
  object["status"] = record.status;
  object["unseal"] = record.unseal;
  if (!record.earlier_release.empty()) {
    object["earlierRelease"] = record.earlier_release;
  }
  if (!record.cluster.empty()) {
    object["cluster"] = record.cluster;
  }
  if (!record.copy_of.empty()) {
    object["copyOf"] = record.copy_of;
  }
  if (record.restoring) {
    object["restoring"] = true;
  }
  return kube::canonical_text(object);
}

std::optional<DataRecord> wanted_record(const api::Cluster& cluster,
                                        const status::WorkloadStatus& workload,
                                        const std::optional<DataRecord>& before) {
  const auto release = cluster.release();
  if (release && workload.returning) {
    return before ? std::optional(record_while_returning(cluster, workload, *release, *before))
                  : std::nullopt;
  }
  const auto move = api::move_in_status(cluster);
  const bool moves = move && move->phase >= api::BlueGreenPhase::DeployingGreen;
  const bool awaits_snapshot = !workload.initialized && !workload.restore_from.stage.empty();
  const bool joins = api::follows_peer(cluster) && api::standby_status(cluster);
  if (!release || (!workload.initialized && !moves && !awaits_snapshot && !joins)) {
    return std::nullopt;
  }
  DataRecord record;
  record.uids = uids_of_data(cluster, workload.former_uids);
  record.unseal = recorded_unseal(cluster, workload, before);
  record.cluster = cluster.key.text();
  record.copy_of = api::is_kept_copy(cluster) ? cluster.annotation(api::kCopyOfAnnotation) : "";
  record.restoring = cluster.deleting && !awaits_snapshot &&
                     !cluster.annotation(api::kRestoreHoldAnnotation).empty();
  record_release(record, cluster, *release);

  const kube::Object written = status::to_json(workload);
  copy_members(record.status, written, std::to_array<Member>({"initialized", "selfInitialized"}));
  kube::Object kept;
  copy_members(kept, kube::object_at(written, {"workload"}), kWorkloadMembers);
  if (workload.self_init_applied) {
    kube::make_at(kept, {"selfInit"})["applied"] =
        kube::at(written, {"workload", "selfInit", "applied"});
  }
  record.status["workload"] = std::move(kept);
  if (moves) {
    record.status["moveIn"] = recorded_move(cluster);
  }
  if (kube::Object colours = recorded_colours(cluster); !colours.empty()) {
    record.status["blueGreen"] = std::move(colours);
  }
  copy_kept_members(cluster.status, record.status);
  if (const auto glass = api::break_glass(cluster); glass && glass->active) {
    record.status["breakGlass"] = api::to_json(*glass);
  }
  record.serial = before ? before->serial : 0;
  if (record != before) {
    ++record.serial;
  }
  return record;
}

api::Cluster as_recorded(api::Cluster cluster, const DataRecord& record) {
  cluster.status = record.status;
  return cluster;
}

}  // namespace baokeeper::workload
