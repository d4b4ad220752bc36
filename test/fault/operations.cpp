#include "fault/operations.hpp"

#include "scenario/reading.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ostream>

namespace baokeeper::fault {

const std::vector<Operation>& operations() {
  // CMakeLists.txt makes tests of the rows whose name stands alone on its line.
  // clang-format off
  static const std::vector<Operation> all{
    {.name = "move-in",
     .stories = {"move_in_shamir", "move_in_back"},
     .phases = {"Preflight", "DeployingGreen", "JoiningMesh", "Syncing", "AwaitingPromotion",
                "Promoting", "DemotingBlue", "AwaitingRelease", "Cleanup", "RollingBack",
                "RollbackCleanup"}},
    {.name = "volumes",
     .stories = {"people_volumes", "people_one_volume"},
     .phases = {"Preflight", "Measuring", "DeployingGreen", "JoiningMesh", "Syncing", "Promoting",
                "DemotingBlue", "Cleanup", "RollingBack", "RollbackCleanup", "Rejoining",
                "DemotingGreen", "RemovingGreen"}},
    {.name = "blue-green",
     .stories = {"people_blue_green"},
     .phases = {"Preflight", "Snapshot", "DeployingGreen", "JoiningMesh", "Syncing",
                "AwaitingPromotion", "Promoting", "DemotingBlue", "Cleanup", "RollingBack",
                "RollbackCleanup"}},
    {.name = "rolling-upgrade",
     .stories = {"people_upgrade"},
     .phases = {"Preflight", "Snapshot", "PullImage", "PlaceLeader", "AcceptTemplate", "Pods",
                "Converge"}},
    {.name = "rehearsal",
     .stories = {"people_rehearsal"},
     .phases = {"Checking", "Preparing", "Restoring", "Reading", "Upgrading"}},
    {.name = "key-rotation",
     .stories = {"people_key_rotation"},
     .phases = {"NewKeyKnown", "NewKeyUsed", "NewKeyAlone", "OldSecretLeaves"}},
    {.name = "seal-change",
     .stories = {"people_seal_change"},
     .phases = {"BothSeals", "NewSeal"}},
    {.name = "restore",
     .stories = {"people_restore", "restore_answer_lost"},
     .phases = {"Pending", "Validating", "Prepared", "Committed", "Created", "TerminalObserved",
                "Unknown"}},
    {.name = "restore-test",
     .stories = {"drill_once"},
     .phases = {"Begun", "Pending", "Validating", "Prepared", "Committed", "Created",
                "TerminalObserved", "Cleanup"}},
    {.name = "recovery",
     .stories = {"recover"},
     .phases = {"Survey", "AwaitingApproval", "Fencing", "Saving", "Recovering", "Regrowing"}},
    {.name = "standby",
     .stories = {"standby_switch_over"},
     .phases = {"Joining", "TakingOver"}},
    {.name = "from-bucket",
     .stories = {"people_from_bucket"},
     .phases = {"Empty", "Restored"}},
    {.name = "state",
     .stories = {"people_states", "people_restart", "people_stopped", "blue_green_jobs_fail_stays",
                 "standby_switch_over"},
     .phases = {"BackingUp", "Paused", "Returning", "Shrinking", "TwoServers", "Restarting",
                "RollingStopped", "RollingStoppedMidway", "BlueGreenStopped", "Standby",
                "HasStandby"}},
    // A backup is the state BackingUp above. The others only read, and have no phases.
    {.name = "backup"}, {.name = "upgrade-check"}, {.name = "backup-listing"}, {.name = "warnings"},
  };
  // clang-format on
  return all;
}

std::vector<std::string> Operation::named_phases() const {
  std::vector<std::string> named;
  named.reserve(phases.size());
  for (const std::string& phase : phases) {
    named.push_back(fmt::format("{}: {}", name, phase));
  }
  return named;
}

void PrintTo(const Operation& operation, std::ostream* out) { *out << operation.name; }

namespace requests {

using kube::text_at;

/// Whether the member of the cluster's status is there after the change, and was not before.
bool appears(const Desk& desk,
             const sim::Change& change,
             std::initializer_list<std::string_view> path,
             std::string_view value) {
  const auto is_there = [&](const kube::Object& object) {
    const auto& found = kube::at(kube::object_at(object, {"status"}), path);
    return value.empty() ? found.is_object() : found.is_string() && found.get_string() == value;
  };
  return change.ref.resource == kube::kOpenBaoClusters && change.ref.key.name == desk.name() &&
         change.type == sim::Change::Type::Modified && is_there(*change.object) &&
         !is_there(*change.before);
}

void edit(Desk& desk, const std::string& json) { desk.edit(scenario::parse_object(json)); }

std::vector<sim::Server*> servers_of(const Desk& desk) {
  return desk.world().fleet.servers(fmt::format("{}/{}", scenario::World::kNamespace, desk.name()));
}

std::string pod_of(const sim::Server& server) {
  return server.spec.key.substr(server.spec.key.find('/') + 1);
}

sim::Server* leader_of(const Desk& desk) {
  return desk.world().fleet.active(fmt::format("{}/{}", scenario::World::kNamespace, desk.name()));
}

void make_cache_stale(Desk& desk) {
  for (const sim::Server* server : servers_of(desk)) {
    if (server != leader_of(desk) && server->serving() && server->unsealed) {
      // Only a standby that answers reads has a cache.
      desk.world().fleet.find(server->spec.key)->config.disable_standby_reads = false;
      desk.perform("gets-snapshot " + pod_of(*server));
      return;
    }
  }
}

void fill_leader(Desk& desk) {
  if (const sim::Server* leader = leader_of(desk)) {
    const std::string pod = pod_of(*leader);
    desk.perform(fmt::format("fill {} 8", pod));
    desk.perform("run 30s");
    desk.perform(fmt::format("fill {} 60", pod));
  }
}

void change_replicas(Desk& desk, int by) {
  const auto replicas = kube::number_at(desk.cluster(), {"spec", "replicas"});
  desk.edit({{"replicas", std::max<std::int64_t>(replicas + by, 1)}});
}

/// A server needs a new volume while none of spec's size can be had, and a person asks for less.
/// Three servers bear the loss of a volume, and to fewer some are added. Later there is room again.
void correct_unbound_claim(Desk& desk) {
  const kube::Object storage = kube::object_at(desk.cluster(), {"spec", "storage"});
  const auto servers = servers_of(desk);
  desk.perform("volumes 512Mi");
  if (servers.size() < 3) {
    change_replicas(desk, 2);
  } else {
    desk.perform("wipe " + pod_of(*servers[servers[2] == leader_of(desk) ? 1 : 2]));
  }
  desk.perform("run 5s");
  edit(desk, R"({"storage": {"size": "512Mi"}})");
  desk.perform("run 20s");
  desk.perform("volumes 1Ti");
  desk.edit({{"storage", storage}});
}

bool grows(const Desk& desk, const sim::Change& change) {
  const auto replicas = [](const kube::Object& object) {
    return kube::number_at(object, {"spec", "replicas"});
  };
  return change.ref.resource == kube::kStatefulSets && change.type == sim::Change::Type::Modified &&
         kube::label_of(*change.object, api::kClusterLabel) == desk.name() &&
         replicas(*change.object) > replicas(*change.before) &&
         replicas(*change.object) == replicas(desk.cluster());
}

void change_seal(Desk& desk) {
  const bool has_kms = text_at(desk.cluster(), {"spec", "unseal", "type"}) == "awskms";
  edit(desk,
       has_kms ? R"({"unseal": {"awskms": {"kmsKeyID": "alias/crossed"}}})"
               : R"({"unseal": {"static": {"currentKeyID": "crossed"}}})");
}

void upgrade(Desk& desk) {
  const bool is_newest = text_at(desk.cluster(), {"spec", "version"}) == "2.7.2";
  desk.edit({{"version", is_newest ? "2.7.3" : "2.7.2"}});
}

/// Only the rehearsal: its upgrade is an action of its own.
void rehearse(Desk& desk) {
  desk.perform(fmt::format(
      R"(edit {} {{"metadata": {{"annotations": {{"openbao.org/rehearse-upgrade": "2.7.3 {}"}}}}}})",
      desk.name(),
      desk.new_token()));
}

bool is_rehearsed(const Desk& desk, const sim::Change& change) {
  return appears(desk, change, {"rehearsal", "phase"}, "Checking") &&
         !text_at(*change.object, {"status", "rehearsal", "request"}).empty();
}

void replace_volumes(Desk& desk) { desk.perform(fmt::format("replace {} crossed", desk.name())); }

bool begins_replacement(const Desk& desk, const sim::Change& change) {
  return appears(desk, change, {"blueGreen", "replacement", "request"}, "crossed");
}

void have_backups(Desk& desk) {
  desk.perform("credentials s3 accessKeyId secretAccessKey");
  if (!kube::at(desk.cluster(), {"spec", "backup"}).is_object()) {
    desk.perform("snapshot-jobs really");
    edit(desk,
         R"({"backup": {"schedule": "0 3 * * *", "target": {"bucket": "backups",
             "endpoint": "https://store.example:9000", "credentialsSecretRef": {"name": "s3"}}}})");
  }
}

void back_up(Desk& desk) {
  have_backups(desk);
  desk.perform(fmt::format("ask-backup {} {}", desk.name(), desk.new_token()));
}

void test_restore(Desk& desk) {
  have_backups(desk);
  desk.perform("restore-jobs really");
  edit(desk, R"({"backup": {"restoreTest": {"everySuccessfulBackups": 1, "namespace": "ns",
       "clusterTemplate": {"version": "2.6.2", "storage": {"size": "1Gi"}, "tls": {"enabled": true},
                           "unseal": {"type": "static"}}}}})");
  desk.perform(fmt::format("ask-backup {} {}", desk.name(), desk.new_token()));
}

/// Where the story has stored no snapshot, the restore begins all the same, and its Job fails.
void restore(Desk& desk) {
  const bool has_snapshot = !desk.world().objects.objects().empty();
  desk.perform("credentials s3 accessKeyId secretAccessKey");
  desk.perform("restore-jobs really");
  desk.perform(fmt::format("ask-restore crossed {} {}",
                           desk.name(),
                           has_snapshot ? "newest" : R"(a/b.snap {"jwtAuthRole": "restore"})"));
}

void ask_for_secrets(Desk& desk) {
  desk.perform("credentials s3 accessKeyId secretAccessKey");
  desk.perform(fmt::format("ask-secrets crossed {} a/b.snap", desk.name()));
}

bool makes_copy(const Desk& /*desk*/, const sim::Change& change) {
  return change.ref.resource == kube::kOpenBaoRestores && change.ref.key.name == "crossed" &&
         kube::at(*change.object, {"status", "target"}).is_object();
}

void switch_over(Desk& desk) { desk.perform("switch-over " + desk.name()); }

/// Every volume but the leader's is lost, so the survivor has each acknowledged write.
void lose_quorum(Desk& desk) {
  const sim::Server* leader = leader_of(desk);
  std::vector<std::string> lost;
  for (const sim::Server* server : servers_of(desk)) {
    if (leader != nullptr && server != leader) {
      lost.push_back(pod_of(*server));
    }
  }
  for (const std::string& pod : lost) {
    desk.perform("wipe " + pod);
  }
  desk.perform(fmt::format("recover {} {}", desk.name(), desk.new_token()));
}

void configure(Desk& desk) {
  edit(desk, R"({"management": {"enabled": true}})");
  desk.perform(fmt::format(
      R"(apply-configuration crossed {{"spec": {{"cluster": "{}", "mounts": [{{"path": "crossed", "type": "kv-v2"}}]}}}})",
      desk.name()));
}

bool is_configured(const Desk& /*desk*/, const sim::Change& change) {
  const auto ready = api::read_condition(kube::object_at(*change.object, {"status"}), "Ready");
  return change.ref.resource == kube::kOpenBaoConfigurations && ready &&
         ready->status == api::ConditionStatus::True;
}

void leave_unused_space(Desk& desk) {
  desk.perform(fmt::format(R"(bao-write {} sim/metrics {{"unused": 2000000000}})", desk.name()));
  edit(desk, R"({"warnings": {"reclaimableMiB": 100}})");
}

}  // namespace requests

Request request_for(api::Action action) {
  using namespace requests;
  using Change = sim::Change;
  switch (action) {
    case api::Action::Restart:
      return {.ask = [](Desk& desk) { edit(desk, R"({"runtime": {"restartAt": "crossed"}})"); },
              .event = "restarts with the new settings"};
    case api::Action::Repair:
      return {.ask = make_cache_stale, .event = "after catching up from a snapshot."};
    case api::Action::Recreate:
      return {.ask = correct_unbound_claim, .event = "PVCMadeAnew"};
    case api::Action::StepDown:
      return {.ask = fill_leader, .event = "LeadershipHandedOver"};
    case api::Action::Grow:
      return {.ask = [](Desk& desk) { change_replicas(desk, 2); }, .begins = grows};
    case api::Action::Shrink:
      return {.ask = [](Desk& desk) { change_replicas(desk, -2); },
              .event = "was removed from Raft, because spec.replicas"};
    case api::Action::ChangeSeal:
      return {.ask = change_seal, .begins = [](const Desk& desk, const Change& change) {
                return appears(desk, change, {"workload", "keyRotation"}, "") ||
                       appears(desk, change, {"workload", "sealChange"}, "");
              }};
    case api::Action::Upgrade:
      return {.ask = upgrade, .begins = [](const Desk& desk, const Change& change) {
                const bool replaces =
                    text_at(*change.object, {"status", "blueGreen", "replacement", "result"}) ==
                    "Running";
                return appears(desk, change, {"upgrade"}, "") ||
                       (!replaces && appears(desk, change, {"blueGreen", "phase"}, "Preflight"));
              }};
    case api::Action::Rehearse:
      return {.ask = rehearse, .begins = is_rehearsed};
    case api::Action::Backup:
      return {.ask = back_up,
              .begins =
                  [](const Desk& desk, const Change& change) {
                    return appears(desk, change, {"backup", "active"}, "");
                  },
              .is_owed = true};
    case api::Action::RestoreTest:
      return {.ask = test_restore, .begins = [](const Desk& desk, const Change& change) {
                return appears(desk, change, {"backup", "restoreTest", "active"}, "");
              }};
    case api::Action::Restore:
      return {.ask = restore,
              .begins =
                  [](const Desk& desk, const Change& change) {
                    return appears(
                        desk, change, {"operationLock", "holder"}, "openbaorestore/crossed");
                  },
              .is_owed = true,
              .is_asked_once = true};
    case api::Action::OneSecret:
      return {.ask = ask_for_secrets, .begins = makes_copy, .is_owed = true, .is_asked_once = true};
    case api::Action::Recover:
      return {.ask = lose_quorum, .begins = [](const Desk& desk, const Change& change) {
                return appears(desk, change, {"recovery", "phase"}, "Fencing");
              }};
    case api::Action::SwitchOver:
      return {.ask = switch_over, .begins = [](const Desk& desk, const Change& change) {
                return appears(desk, change, {"standby", "phase"}, "TakingOver");
              }};
    case api::Action::ReplaceVolumes:
      return {.ask = replace_volumes, .begins = begins_replacement};
    case api::Action::Configure:
      return {.ask = configure, .begins = is_configured};
    case api::Action::Inspect:
      return {.ask = leave_unused_space, .event = "in the database files of"};
  }
  return {};
}

}  // namespace baokeeper::fault
