#include "decide_return.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_location.hpp"
#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/version.hpp"

namespace baokeeper::workload {
namespace {

std::string release_in_spec(const api::Cluster& cluster) {
  return cluster.image().empty() ? cluster.version() : cluster.version() + " " + cluster.image();
}

/// A StatefulSet that is left may be ahead of the record, or on its way back from an upgrade.
api::Release release_of_data(const Remains& remains, api::Release wanted) {
  if (!remains.record) {
    wanted.fast_raft_timings = remains.fast_raft_timings;
    wanted.version = remains.version.empty() || same_version(remains.version, wanted.version)
                         ? wanted.version
                         : remains.version;
    wanted.image = remains.image.empty() ? wanted.image : remains.image;
    return wanted;
  }
  api::Release release = as_recorded({}, *remains.record).release().value_or(wanted);
  const kube::Object& earlier = remains.record->earlier_release;
  if (remains.found_servers && !earlier.empty() &&
      same_image(remains.image, kube::text_at(earlier, {"image"}))) {
    release.version = kube::text_at(earlier, {"version"});
    release.image = remains.image;
  } else if (is_newer(remains.version, release.version)) {
    release.version = remains.version;
    release.image = remains.image;
  }
  return release;
}

/// The deadlines of an operation begin again. A blue-green upgrade stands until a server leads.
void resume_operations(kube::Object& fields, const api::Cluster& recorded, api::WallTime now) {
  const api::WallTime second = std::chrono::floor<std::chrono::seconds>(now);
  copy_kept_members(recorded.status, fields);
  if (auto colours = api::blue_green_status(recorded)) {
    if (api::is_active(*colours)) {
      colours->started_at = colours->phase_started_at = second;
      colours->paused_at = second;
    }
    fields["blueGreen"] = api::to_json(*colours);
  }
  if (auto move = api::move_in_status(recorded)) {
    move->started_at = move->phase_started_at = second;
    fields["moveIn"] = api::to_json(*move);
  }
  api::RecoveryStatus recovery;
  recovery.generation = api::raft_generation(recorded);
  recovery.request = recorded.annotation(api::kRecoverAnnotation);
  if (recovery != api::RecoveryStatus{}) {
    fields["recovery"] = api::to_json(recovery);
  }
  if (const auto glass = api::break_glass(recorded)) {
    fields["breakGlass"] = api::to_json(*glass);
  }
  // Requests in spec were meant for a moment that has passed. One that counted again could promote
  // servers, or take an upgrade back, without anybody asking.
  if (kube::Object handled = api::to_json(api::requests_of(recorded)); !handled.empty()) {
    fields["upgradeRequests"] = std::move(handled);
  }
}

}  // namespace

ReturnDecision decide_return(const api::Cluster& cluster,
                             const Remains& remains,
                             const api::Release& wanted,
                             api::WallTime now) {
  ReturnDecision decision;
  decision.release = release_of_data(remains, wanted);
  api::Returning returning;
  returning.asked = release_in_spec(cluster);
  returning.found_servers = remains.found_servers;
  std::vector<std::string> uids = remains.owners;
  if (remains.record) {
    const DataRecord& record = *remains.record;
    decision.workload = status::parse_workload_status(record.status);
    resume_operations(decision.operations, as_recorded(cluster, record), now);
    uids = record.uids;
    returning.version = kube::text_at(record.status, {"release", "version"});
    returning.earlier_version = kube::text_at(record.earlier_release, {"version"});
    returning.unseal = record.unseal.empty() ? std::nullopt : std::optional(record.unseal);
  } else if (remains.unused) {
    decision.workload.restore_from.stage = api::kStageEmpty;
    decision.workload.restore_from.made_with = api::kStartOver;
  } else {
    returning.version = remains.version;
    returning.unseal = remains.unseal;
    const api::Cluster sealed = api::with_seal(cluster, remains.unseal.value_or(kube::Object()));
    decision.workload.seal = api::has_static_seal(sealed) ? "" : api::seal_name(sealed);
    if (!remains.revision.empty()) {
      decision.operations["blueGreen"] =
          kube::Object{{"phase", "Idle"}, {"blueRevision", remains.revision}};
    }
  }
  std::erase(uids, cluster.uid);
  decision.workload.former_uids = std::move(uids);
  // A move that had not made the operator's login yet goes on as a move, and makes it.
  const bool awaits_data = !decision.workload.initialized && decision.operations.contains("moveIn");
  // The volumes of a cluster that still waited for its snapshot hold nothing to return to.
  if (!awaits_data && decision.workload.restore_from.stage != api::kStageEmpty) {
    decision.workload.returning = std::move(returning);
  }
  decision.workload.initialized = false;
  decision.operations["release"] = api::to_json(decision.release);
  return decision;
}

bool takes_spec_directly(const api::Cluster& cluster,
                         const api::Returning& returning,
                         const api::Release& wanted) {
  const bool edited = release_in_spec(cluster) != returning.asked;
  if (api::green_colour(cluster) || api::is_moving_in(cluster)) {
    return false;  // servers of two sets share the data
  }
  if (returning.version.empty() && !returning.found_servers) {
    return true;  // spec was the only source before, too
  }
  return returning.leaderless && (same_version(wanted.version, returning.version) ||
                                  same_version(wanted.version, returning.earlier_version) ||
                                  (edited && !is_newer(returning.version, wanted.version)));
}

std::optional<kube::Object> unseal_of_return(const api::Cluster& cluster,
                                             const status::WorkloadStatus& workload) {
  if (!workload.returning || !workload.returning->unseal) {
    return std::nullopt;
  }
  const api::Cluster sealed = api::with_seal(cluster, *workload.returning->unseal);
  const std::string has = api::seal_key_location(sealed);
  const std::string wanted = api::seal_key_location(cluster);
  // Another key would not open the data. During a move, another address is that of the old seal.
  const bool same_key =
      has == wanted || (!workload.seal_change && api::differ_in_address_only(has, wanted));
  if (api::seal_name(sealed) == api::seal_name(cluster) && same_key) {
    return std::nullopt;  // with today's address and credentials
  }
  return api::has_static_seal(sealed) ? kube::Object() : *workload.returning->unseal;
}

}  // namespace baokeeper::workload
