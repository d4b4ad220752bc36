// Brings the snapshot of spec.restoreFrom into the empty server, by an ordinary OpenBaoRestore.
// The cluster counts as initialized only afterwards, so until then the other servers wait, and
// there are no clients, backups or upgrades.
//
// Whether the data has arrived is read from the server: its cluster id is no longer the one that it
// had when it was empty (status.workload.restoreFrom.origin). The restore replaces only data with
// that id. So a failed one may be made again, even where nobody knows what it did.
//
// Each stage is on the volume before the next effect. A cluster that loses its status therefore
// neither takes the empty server for its data, nor discards data that clients have written to.
#include "../bootstrap/complete_initialization.hpp"
#include "../health/active_server.hpp"
#include "../return/data_record.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "own_restore.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_from/snapshot_key.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/resources/restore_from.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

constexpr Reason kRestoreFromFailed = "RestoreFromFailed";
constexpr std::chrono::minutes kRestoreAgain{2};
constexpr std::chrono::milliseconds kAwaitLeader{200};
constexpr std::chrono::seconds kAwaitCorrection{10};

/// Of server 0 while it leads; else "".
std::string id_of_data(const Pass& pass) {
  const Observation& seen = pass.observe();
  const auto leader = active_pod(seen);
  const auto server = seen.servers.find(0);
  const bool leads = leader && leader->ordinal == 0 && !leader->deleting;
  return leads && server != seen.servers.end() ? server->second.cluster_id : std::string();
}

bool is_on_volume(const Pass& pass) {
  const auto* claim = pass.services.store.find(
      kube::kPersistentVolumeClaims,
      {pass.cluster.key.namespace_, api::volume_claim_name(pass.cluster, 0)});
  const auto record = claim == nullptr ? std::nullopt : record_on(kube::Store::parse(*claim));
  return record &&
         status::parse_workload_status(record->status).restore_from == pass.workload.restore_from;
}

api::Problem seal_mismatch(const Pass& pass, const api::Restore& restore) {
  const auto named = text_at(pass.cluster.spec, schema::kSpec.unseal.credentialsSecretRef.name);
  const std::string secret =
      named.empty() ? api::unseal_key_name(pass.cluster) : std::string(named);
  const std::string& key_id = restore.status.missing_seal_key_id;
  if (key_id.empty()) {
    const bool is_static = api::has_static_seal(pass.cluster);
    return stalling(
        kRestoreFromFailed,
        "The snapshot of spec.restoreFrom needs another seal key. " +
            (is_static
                 ? fmt::format(
                       "Replace Secret {} with the one from the former cluster's recovery kit.",
                       secret)
                 : "Set spec.unseal to the seal and the key that the former cluster had."),
        {is_static ? way::repair("secret/" + secret) : way::edit("spec.unseal")});
  }
  Ways ways{
      way::repair("secret/" + secret,
                  "If the snapshot's key is newer, take this Secret from a newer recovery kit"),
      way::repair({},
                  fmt::format("If it is an earlier key, take it from Secret {} of the kit",
                              api::former_keys_name(pass.cluster.key.name))),
      way::edit("spec.unseal", "If the snapshot is from before a seal change, to name that seal")};
  if (const std::string& readable = restore.status.readable_snapshot_key; !readable.empty()) {
    ways.push_back(
        way::set("spec.restoreFrom.snapshot",
                 readable.c_str(),
                 "Only if that key is lost, to give up what was written since this snapshot"));
  } else {
    ways.push_back({.action = api::Remedy::ListBackups,
                    .when = "Only if that key is lost, to choose an older snapshot for "
                            "spec.restoreFrom.snapshot"});
  }
  return stalling(
      kRestoreFromFailed,
      fmt::format("The snapshot of spec.restoreFrom needs the seal key {}, but Secret {} holds {}.",
                  key_id,
                  secret,
                  api::current_key_id(pass.cluster)),
      std::move(ways));
}

void note_failure(Pass& pass, const api::Restore& restore) {
  // The Job's own words advise against spec.force, which this restore does not have.
  if (restore.status.failure_reason == "SealMismatch") {
    pass.problem(seal_mismatch(pass, restore));
    return;
  }
  Ways ways{
      way::repair("openbaorestore/" + restore.key.name,
                  "The operator tries again every two minutes"),
      way::edit("spec.restoreFrom", "If it has to name another snapshot, or lacks a setting")};
  if (restore.status.failure_reason == "SnapshotTooNew") {
    ways = {way::edit("spec.version", "To the version of the snapshot")};
  } else if (restore.status.failure_reason == "SnapshotTooOld") {
    ways.push_back(way::edit("spec.backup.target", "If backups went to another bucket or prefix"));
    ways.push_back(
        way::edit("spec.restoreFrom.ignoreNewer",
                  "Only if there is no newer snapshot, to the one that the OpenBaoRestore names"));
  }
  // Its first sentences say what is wrong. The others are about a restore into a cluster with data.
  constexpr std::size_t kLongest = 230;
  std::string_view words = restore.status.message;
  if (words.size() > kLongest) {
    words = words.substr(0, words.rfind(". ", kLongest - 1));
  }
  pass.problem(stalling(kRestoreFromFailed,
                        "spec.restoreFrom has failed. " + excerpt(words, kLongest),
                        std::move(ways)));
}

async::Task<void> create_restore(Pass& pass, api::RestoreFrom from) {
  resources::Desired desired =
      resources::restore_of_former(pass.cluster, from, pass.workload.restore_from.origin);
  if (pass.services.store.find(desired.ref.resource, desired.ref.key) != nullptr) {
    pass.problem(stalling(
        kRestoreFromFailed,
        fmt::format("spec.restoreFrom needs the name of OpenBaoRestore {}, which belongs to "
                    "another cluster.",
                    desired.ref.key.name),
        {way::remove("openbaorestore/" + desired.ref.key.name, "Once that restore has ended")}));
    co_return;
  }
  const auto made = co_await pass.create(desired.ref, std::move(desired.body));
  if (made) {
    pass.services.store.write_through(kube::kOpenBaoRestores, made.value(), 0);
  } else if (!made.is(ErrorKind::AlreadyExists)) {
    pass.failed(made.error(), "The OpenBaoRestore for spec.restoreFrom could not be created");
  }
}

/// The server is still empty.
async::Task<void> ask_for_snapshot(Pass& pass, std::optional<api::Restore> restore) {
  auto from = api::restore_from(pass.cluster);
  if (!from) {
    note_field_removed(pass);
    co_return;
  }
  pass.requeue_after(kAwaitCorrection);  // no watch tells of the seal key
  const bool has_failed = restore && restore->status.phase == api::RestorePhase::Failed;
  if ((!restore || has_failed) && flag_at(pass.cluster.spec, schema::kSpec.restoreFrom.wait)) {
    if (has_failed && !restore->deleting) {  // so that the next one begins at once
      co_await remove_by_uid(
          pass, pass.ref(kube::kOpenBaoRestores, restore->key.name), restore->uid);
    }
    pass.facts.progress =
        "The empty server runs. It gets its snapshot when spec.restoreFrom.wait is removed.";
    co_return;
  }
  if (!restore) {
    if (is_on_volume(pass)) {
      co_await create_restore(pass, std::move(*from));
    } else {
      pass.poll_after(kAwaitLeader);
    }
    co_return;
  }
  if (restore->deleting || restore->status.phase != api::RestorePhase::Failed) {
    pass.poll_after(kAwaitLeader);
  } else {
    note_failure(pass, *restore);
  }
  const api::WallTime now = pass.services.clock.wall_now();
  if (!restore->deleting && restore->status.finished() &&
      now >= restore->status.completion_time.value_or(now) + kRestoreAgain) {
    if (pass.cluster.self_init() &&
        restore->status.message.find("no known key") != std::string::npos) {
      // The empty server has the signing keys of its first start, and nobody passes it new ones.
      pass.workload.restore_from.made_with = api::kStartOver;
    }
    co_await remove_by_uid(pass, pass.ref(kube::kOpenBaoRestores, restore->key.name), restore->uid);
  }
}

/// The server keeps the empty cluster's keys for the traffic between servers until it restarts, and
/// would refuse the others (operations/restore/decide_restart.cpp). A second restart does no harm.
async::Task<void> accept_data(Pass& pass) {
  const PodView pod = pass.observe().pods.at(0);
  pass.audit("PodDeleted", {{"pod", pod.name}, {"reason", "RestoredFromBucket"}});
  const bool restarts = co_await remove_by_uid(
      pass,
      pass.ref(kube::kPods, pod.name),
      pod.uid,
      servers::vouch<servers::Ground::Unused>(servers::Change::Restart, pod.name));
  if (restarts) {
    pass.memory.health.servers.clear();
    pass.workload.restore_from.stage = api::kStageRestored;
    co_await persist(pass);
  }
}

}  // namespace

async::Task<void> note_empty_server(Pass& pass) {
  pass.memory.bootstrap.new_root_token = {};  // the snapshot ends it
  pass.poll_after(kAwaitLeader);
  status::RestoreFromStatus& state = pass.workload.restore_from;
  state.origin = id_of_data(pass);
  if (!state.origin.empty()) {
    co_await persist(pass);
  }
}

async::Task<Next> step_restore_from(Pass& pass) {
  status::RestoreFromStatus& state = pass.workload.restore_from;
  if (!api::awaits_snapshot(pass.cluster) || state.origin.empty()) {
    co_return Next::Continue;
  }
  pass.facts.progress = "The cluster gets its data from the snapshot that spec.restoreFrom names.";
  const Observation& seen = pass.observe();
  const auto server = seen.servers.find(0);
  const std::string id = id_of_data(pass);
  auto restore = own_restore(pass);
  if (server != seen.servers.end() && server->second.answered && !server->second.initialized) {
    state.stage = api::kStageEmpty;  // its volume was lost
    state.made_with = api::kStartOver;
    co_await persist(pass);
    pass.requeue_after(kAwaitLeader);
  } else if (id == state.origin) {
    co_await ask_for_snapshot(pass, std::move(restore));
  } else if (id.empty() || (restore && !restore->settled())) {
    pass.problems.unchanged(kRestoreFromFailed);
    pass.poll_after(kAwaitLeader);
  } else if (state.snapshot_key.empty()) {
    const std::string first = api::pod_name(pass.cluster, 0);
    pass.problem(stalling(kRestoreFromFailed,
                          fmt::format("{} has data that spec.restoreFrom did not bring.", first),
                          {way::wipe(first, "Only if that data is not needed, to start over")}));
    pass.poll_after(kAwaitCorrection);
  } else if (state.stage == api::kStageEmpty) {
    co_await accept_data(pass);
    pass.poll_after(kAwaitLeader);
  } else if (is_on_volume(pass)) {
    co_await complete_initialization(
        pass, pass.cluster.self_init() ? Completion::BySelf : Completion::ByOperator);
  } else {
    pass.poll_after(kAwaitLeader);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
