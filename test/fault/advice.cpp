#include "fault/advice.hpp"

#include "fault/phases.hpp"
#include "scenario/reading.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <regex>
#include <set>

namespace baokeeper::fault {
namespace {

namespace condition = api::condition;
using kube::text_at;

constexpr std::chrono::minutes kLongestOperation{45};
/// A safety pass and a little more: what is still stalled then stays so.
constexpr std::chrono::minutes kLongestStall{7};
/// No object changes, and status does not ask for a person. A slowed Job takes ten minutes.
constexpr std::chrono::minutes kLongestSilence{11};
/// Advice that has not helped after so many times never will. Five servers each need their keys.
constexpr int kMostRepeats = 6;
/// Restored servers without a leader are replaced only after three minutes.
constexpr const char* kTimeToTakeEffect = "run 4m";

/// The message says that spec, or a Secret that it names, does not fit the data or the operation.
const std::set<std::string> kCorrectSpec = {"AuditDevicesDiffer",
                                            "FieldNotSupported",
                                            "ForeignObject",
                                            "ImagePullBackOff",
                                            "ImageVerificationFailed",
                                            "InvalidField",
                                            "MoveFromRemoved",
                                            "NoLeaderAfterReturn",
                                            "PluginsDiffer",
                                            "ReadReplicaNotReady",
                                            "SealChanged",
                                            "SealCredentialsInvalid",
                                            "SealUnavailable",
                                            "SelfInitFailed",
                                            "ServerCannotLead",
                                            "ServerSealed",
                                            "ShrinkBlocked",
                                            "StandbyBlocked",
                                            "TLSSecretInvalid",
                                            "Unschedulable",
                                            "VersionsDiffer",
                                            "SelfInitChanged",
                                            "BackupStoreUnusable"};

/// The merge patch for a message that names a field of spec and says "remove it"; else empty.
kube::Object patch_that_removes_field(std::string_view message) {
  kube::Object patch;
  const auto start = message.find("spec.");
  if (start == std::string_view::npos ||
      message.find("remove it", start) == std::string_view::npos) {
    return patch;
  }
  auto path = message.substr(start, message.find_first_of(": ", start) - start);
  kube::Object* parent = &patch;
  for (auto dot = path.find('.'); dot != std::string_view::npos; dot = path.find('.')) {
    parent = &kube::make_at(*parent, {path.substr(0, dot)});
    path.remove_prefix(dot + 1);
  }
  (*parent)[path] = nullptr;
  return patch;
}

/// An upgrade that has stopped can have the reason QuorumLost too, and only asks for a retry.
bool advises_recovery(const Desk& desk, const std::string& reason, const std::string& message) {
  const bool node_is_gone = desk.world().nodes().volume_label == sim::Nodes::kHostLabel &&
                            message.find("node affinity") != std::string::npos;
  const bool lacks_leader = (reason == "QuorumLost" || reason == "NoLeaderElected") &&
                            (desk.is_true(condition::kStalled) || node_is_gone ||
                             message.find("(its volume is empty)") != std::string::npos);
  return (lacks_leader || reason == "StandbyBlocked" || reason == "DataLost" ||
          reason == "NoLeaderAfterReturn" || reason == "RaftKnowsOldNames") &&
         message.find("baokeeper recover") != std::string::npos &&
         !desk.is_true(condition::kQuorumRecovery);
}

}  // namespace

bool is_settled(const Desk& desk) {
  const auto cluster = desk.cluster();
  const auto restores = desk.restores();
  const bool restored = std::ranges::all_of(restores, [](const sim::StoredObject& object) {
    const auto restore = api::parse_restore(*object);
    return restore && restore->settled();
  });
  const std::string phase = phase_of(desk.world(), desk.name());
  return desk.is_true(condition::kReady) && restored &&
         (phase.empty() || phase.starts_with("restore: ")) &&
         kube::object_at(cluster, {"status", "operationLock"}).empty();
}

std::string why_unsettled(const Desk& desk) {
  std::string text = fmt::format("phase \"{}\"", phase_of(desk.world(), desk.name()));
  std::set<std::string> messages;
  for (const auto type : {condition::kReady, condition::kDegraded, condition::kAvailable}) {
    const auto said = desk.condition(type);
    text += fmt::format("; {} {}", type, said.reason);
    text += messages.insert(said.message).second ? ": " + said.message : "";
  }
  for (const auto& restore : desk.restores()) {
    text += fmt::format("; restore {}: {}",
                        text_at(*restore, {"status", "phase"}),
                        text_at(*restore, {"status", "message"}));
  }
  return text;
}

bool Advice::follow_until(const std::function<bool()>& done) {
  const auto& clock = desk_.world().clock;
  static const std::regex waits("minutes without another crash|keeps the old one for");
  auto hope_at = clock.now();
  std::uint64_t revision = 0;
  desk_.wait(
      [&] {
        if (done()) {
          return true;
        }
        const auto now_at = desk_.world().server.store().revision();
        const bool stalled = desk_.is_true(condition::kStalled);
        const bool asks_to_wait =
            std::regex_search(desk_.condition(condition::kDegraded).message, waits);
        if (follow() || asks_to_wait || (std::exchange(revision, now_at) != now_at && !stalled)) {
          hope_at = clock.now();
        }
        return clock.now() - hope_at > (stalled ? kLongestStall : kLongestSilence);
      },
      kLongestOperation);
  return done();
}

/// The way out may stand in Degraded behind the reason of an operation that waits for the server.
bool Advice::give_new_volume() {
  const std::string message = desk_.condition(condition::kDegraded).message;
  const auto word_after = [&message](const std::string& words) {
    const auto found = message.find(words);
    const auto start = found + words.size();
    return found == std::string::npos ? ""
                                      : message.substr(start, message.find(' ', start) - start);
  };
  const std::string replaced =
      word_after(fmt::format("others: kubectl baokeeper replace {} ", desk_.name()));
  const std::string wiped = word_after(" delete pvc/data-");
  if ((replaced.empty() && wiped.empty()) || followed_["new volume"]++ >= kMostRepeats) {
    return false;
  }
  if (wiped.empty()) {
    desk_.edit(scenario::parse_object(fmt::format(
        R"({{"storage": {{"replace": {{"request": "{}", "server": "{}", "deletePVC": true}}}}}})",
        desk_.new_token(),
        replaced)));
  } else {
    static const std::regex other(" pvc/((?!data-)\\S+)");
    std::smatch claim;
    if (std::regex_search(message, claim, other)) {
      desk_.perform("delete PersistentVolumeClaim " + claim[1].str());
    }
    desk_.perform("wipe " + wiped);
  }
  desk_.perform(kTimeToTakeEffect);
  return true;
}

bool Advice::follow() {
  // Without those rights the operator cannot do what the other advice asks of it.
  if (const auto first = desk_.condition(condition::kDegraded);
      first.reason == "LoginKeysNotFollowed" && follow_problem(first.reason, first.message)) {
    return true;
  }
  if (desk_.condition(condition::kReplacingVolumes).message.find("create-login") !=
          std::string::npos &&
      follow_problem("LoginKeysNotFollowed", "")) {
    return true;
  }
  if (!awaits_repairs && desk_.world().nodes().volume_label == sim::Nodes::kHostLabel &&
      give_new_volume()) {
    return true;
  }
  for (const auto& restore : desk_.restores()) {
    const auto said = api::parse_conditions(kube::at(*restore, {"status", "conditions"}));
    const auto* ready = api::find(said, condition::kReady);
    if (ready != nullptr && ready->reason == "AlreadyRestored" && !kube::is_deleting(*restore)) {
      desk_.perform("delete OpenBaoRestore " + kube::key_of(*restore).name);  // a tool created it
      return true;
    }
    const auto* released = api::find(said, "RecoveryReleased");
    if (released != nullptr &&
        released->message.find("Abandon instead of Resume, and") != std::string::npos &&
        followed_["Abandon"]++ == 0) {
      desk_.perform(fmt::format("acknowledge {} Abandon", kube::key_of(*restore).name));
      return true;
    }
  }
  const std::string message = desk_.condition(condition::kDegraded).message;
  for (const auto type : {condition::kPaused,
                          condition::kRestoring,
                          condition::kQuorumRecovery,
                          condition::kDegraded,
                          condition::kMovingIn,
                          condition::kUpgrading,
                          condition::kAvailable}) {
    if (follow_problem(desk_.condition(type).reason, message)) {
      return true;
    }
  }
  // The first problem may only wait for one of those that follow it.
  static const std::regex also("Also (\\w+): ");
  return std::any_of(
      std::sregex_iterator(message.begin(), message.end(), also),
      std::sregex_iterator(),
      [this](const std::smatch& one) { return follow_problem(one[1], one.suffix()); });
}

bool Advice::follow_problem(const std::string& reason, const std::string& message) {
  const bool is_followed = followed_[reason] < kMostRepeats && follow_reason(reason, message);
  followed_[reason] += is_followed ? 1 : 0;
  return is_followed;
}

void Advice::request(const char* what) {
  desk_.perform(fmt::format("ask {} {} {}", desk_.name(), what, desk_.new_token()));
}

void Advice::annotate(std::string_view name, std::string_view json) {
  desk_.perform(fmt::format(
      R"(edit {} {{"metadata": {{"annotations": {{"{}": {}}}}}}})", desk_.name(), name, json));
}

void Advice::for_sealed_servers(const std::string& command) {
  const std::string cluster = fmt::format("{}/{}", scenario::World::kNamespace, desk_.name());
  for (const sim::Server* server : desk_.world().fleet.servers(cluster)) {
    if (server->serving() && !server->unsealed) {
      desk_.perform(command + " " + server->spec.key.substr(server->spec.key.find('/') + 1));
    }
  }
}

bool Advice::follow_reason(const std::string& reason, const std::string& message) {
  const auto cluster = desk_.cluster();
  if (reason == "Paused") {
    desk_.edit({{"paused", false}});
  } else if (reason == "AwaitingPromotion" || reason == "AwaitingRelease") {
    request("promote");
  } else if (reason == "MoveVolumeLost") {
    request("rollback");
  } else if (reason == "MoveTakenBack" && kube::at(cluster, {"spec", "moveFrom"}).is_object()) {
    request("retry");
  } else if (!awaits_repairs && advises_recovery(desk_, reason, message)) {
    desk_.perform(fmt::format("recover {} {}", desk_.name(), desk_.new_token()));
  } else if (reason == "RecoveryBlocked" && message.find("OpenBaoRestore") != std::string::npos) {
    for (const auto& restore : desk_.restores()) {
      const std::string name = kube::key_of(*restore).name;
      desk_.perform(message.find("/Abandon") == std::string::npos
                        ? "delete OpenBaoRestore " + name
                        : fmt::format("acknowledge {} Abandon", name));
    }
  } else if (reason == "ReplacementFailed" &&
             message.find("Remove spec.storage.replace") != std::string::npos) {
    desk_.edit({{"storage", kube::Object{{"replace", nullptr}}}});
  } else if (reason == "ReplacementFailed" || reason == "StorageClassChangeNotSupported" ||
             reason == "StorageShrinkNotSupported" || reason == "StorageResizeNotSupported" ||
             reason == "ServerDataDiffers") {
    desk_.perform(fmt::format("replace {} {}", desk_.name(), desk_.new_token()));
    desk_.perform("run 1m");
  } else if (const auto asked = message.find("is gone, delete pod ");
             reason == "ServerCannotLead" && asked != std::string::npos && followed_[reason] > 0) {
    const auto name = asked + std::string_view("is gone, delete pod ").size();
    desk_.perform("delete Pod " + message.substr(name, message.find('.', name) - name));
    desk_.perform("run 1m");
  } else if (reason == "UpgradeNeedsQuorum") {
    desk_.edit({{"replicas", 3}});
  } else if (const auto pod = message.find("delete pod ");
             (reason == "StaleCache" || reason == "Terminating") && pod != std::string::npos) {
    const auto name = pod + std::string_view("delete pod ").size();
    desk_.perform("delete Pod " + message.substr(name, message.find(' ', name) - name) +
                  (reason == "Terminating" ? " Force" : ""));
    desk_.perform("run 1m");
  } else if (reason == "AwaitingApproval") {
    desk_.perform("approve " + desk_.name());
  } else if (reason == "SitesDiverged") {
    // The site that was promoted stays the primary.
    const bool promoted = kube::number_at(cluster, {"status", "recovery", "generation"}) > 0;
    desk_.perform("rejoin " +
                  (promoted ? std::string(text_at(cluster, {"spec", "standby", "peer", "name"}))
                            : desk_.name()));
    desk_.perform("run 1m");
  } else if (reason == "BreakGlassRequired") {
    desk_.perform("break-glass " + desk_.name());
  } else if (reason == "SealKeysAwaited") {
    for_sealed_servers("give-recovery-key");
  } else if ((reason == "ServerSealed" && followed_[reason] == 0) ||
             (reason == "StandbyBlocked" && message.find("delete the pod") != std::string::npos &&
              followed_["delete the pod"]++ == 0)) {
    for_sealed_servers("delete Pod");
    desk_.perform("run 1m");
  } else if (reason == "SealUnavailable" && followed_[reason] == 0) {
    desk_.perform("run 1m");  // the pod may still have the address of before a correction
  } else if (reason == "TLSSecretInvalid" &&
             text_at(cluster, {"spec", "tls", "mode"}) != "External") {
    desk_.perform(fmt::format("delete Secret {}-tls-ca", desk_.name()));
    desk_.perform("run 6m");  // no watch reports Secrets
  } else if (reason == "RestoreUnknown") {
    for (const auto& restore : desk_.restores()) {
      if (text_at(*restore, {"status", "phase"}) == "Unknown") {
        desk_.perform(fmt::format("acknowledge {} Resume", kube::key_of(*restore).name));
      }
    }
  } else if (reason == "PrimaryUnreachable") {
    const std::string peer(text_at(cluster, {"spec", "standby", "peer", "name"}));
    const bool is_mistyped =
        !peer.empty() && desk_.world().object(kube::kOpenBaoClusters, peer).empty();
    return is_mistyped && correct_spec();
  } else if (reason == "OtherDataInStore" || reason == "BackupStoreShared") {
    // The story's writes are in the present data, so that is what the person keeps.
    annotate("openbao.org/acknowledge-other-data",
             fmt::format(R"("{}")", text_at(cluster, {"status", "backup", "otherData", "until"})));
    desk_.perform("run 1m");
  } else if (reason == "RestoreFromRemoved") {
    return correct_spec();
  } else if (reason == "RestoreFromFailed") {
    if (message.find("set spec.version") != std::string::npos) {
      return correct_spec();
    }
    if (message.find("ignoreNewer") != std::string::npos) {
      desk_.perform(fmt::format(
          R"(edit {0} {{"spec": {{"restoreFrom": {{"cluster": "{0}", "snapshot": null}}}}}})",
          desk_.name()));
    }
    desk_.perform("run 3m");  // the operator tries again by itself
  } else if (reason == "RestoredLoginMissing" ||
             (reason == "LoginKeysNotFollowed" && followed_[reason] == 0) ||
             (reason == "JoinWaitsForLeader" &&
              message.find("create-login") != std::string::npos)) {
    desk_.perform(fmt::format("login-token {} root", desk_.name()));
    annotate("openbao.org/create-login", fmt::format(R"("{}")", desk_.new_token()));
  } else if (const auto patch = message.find(R"({"phase":"Idle")");
             reason == "VolumesOfAnotherLife" && patch != std::string::npos) {
    desk_.perform(fmt::format("blue-green {} {}",
                              desk_.name(),
                              message.substr(patch, message.find('}', patch) + 1 - patch)));
  } else if (reason == "RestoreHoldOrphaned" ||
             (reason == "RecoveryBlocked" && message.find("restore-hold-") != std::string::npos)) {
    annotate(api::kRestoreHoldAnnotation, "null");
  } else if (reason == "DeletionDuringMove") {
    annotate("openbao.org/delete-during-move", R"("true")");
  } else if (reason == "SelfInitFailed" &&
             message.find("delete PersistentVolumeClaim") != std::string::npos &&
             (message.starts_with("An earlier") || followed_[reason] > 0)) {
    desk_.perform(fmt::format("wipe {}-0", desk_.name()));
    desk_.perform(kTimeToTakeEffect);
  } else if (reason == "UnsealKeyChanged" ||
             (reason == "ForeignObject" &&
              message.starts_with(fmt::format("Secret {}-tls-server ", desk_.name())))) {
    desk_.perform("delete " + message.substr(0, message.find(' ', message.find(' ') + 1)));
    desk_.perform("run 6m");
  } else if ((reason == "VotersMissing" || reason == "UnexpectedVoter") &&
             message.find("bao operator raft ") != std::string::npos) {
    std::istringstream words(message.substr(message.find("bao operator raft ")));
    for (std::string word, pod; words >> word;) {
      if ((word == "promote" || word == "demote") && words >> pod) {
        desk_.perform(
            fmt::format("vote {}{}", pod.substr(0, pod.find(';')), word == "demote" ? " no" : ""));
      }
    }
    desk_.perform("run 6m");
  } else if (reason == "ServerNotInCluster") {
    desk_.perform("wipe " + message.substr(0, message.find(' ')));
    desk_.perform(kTimeToTakeEffect);
  } else if (reason == "DataLost" && (kube::at(cluster, {"spec", "moveFrom"}).is_object() ||
                                      desk_.client().acknowledged(desk_.name()) == 0)) {
    // The old servers have the data, or there is none.
    desk_.perform("accept-loss " + desk_.name());
  } else if (reason == "DataLost") {
    const auto has_source = [](const kube::Object& spec) {
      return spec.contains("moveFrom") || spec.contains("standby");
    };
    return (has_source(latest_) || has_source(earlier_)) && correct_spec();
  } else if (!kCorrectSpec.contains(reason) || !correct_spec()) {
    return follow_stopped_upgrade(reason);
  }
  return true;
}

/// The story's last spec comes first. If that is the one with the mistake, its next edit does,
/// or else the edit is taken back.
bool Advice::correct_spec() {
  if (trusts_spec) {
    return false;
  }
  const auto degraded = desk_.condition(condition::kDegraded);
  const bool spec_did_not_help =
      degraded.reason == "TLSSecretInvalid" && followed_[degraded.reason] == 1;
  if (!spec_did_not_help && !kube::same(kube::object_at(desk_.cluster(), {"spec"}), latest_)) {
    desk_.apply(latest_);
    desk_.perform(kTimeToTakeEffect);
    return true;
  }
  const bool lacks_secret = degraded.reason == "SealCredentialsInvalid";
  const auto next = std::ranges::find_if(later_, [&](const std::string& command) {
    return command.starts_with(fmt::format("edit {} ", desk_.name())) ||
           (degraded.reason == "SealUnavailable" && command.starts_with("kms-gone ") &&
            command.ends_with(" no")) ||
           (lacks_secret && command.starts_with("secret ")) ||
           command.starts_with(fmt::format("bring-certificate {} ", desk_.name()));
  });
  if (next != later_.end()) {
    desk_.perform(*next);
    later_ = {std::next(next), later_.end()};
  } else if (!earlier_.empty()) {
    desk_.apply(std::exchange(earlier_, {}));
  } else if (const auto patch = patch_that_removes_field(degraded.message); !patch.empty()) {
    desk_.edit(kube::object_at(patch, {"spec"}));
  } else {
    return false;
  }
  latest_ = kube::object_at(desk_.cluster(), {"spec"});
  desk_.perform(kTimeToTakeEffect);
  return true;
}

/// An upgrade that has stopped offers a retry, or another spec.version. The person retries once.
bool Advice::follow_stopped_upgrade(const std::string& reason) {
  const auto cluster = desk_.cluster();
  const kube::Object& status = kube::object_at(cluster, {"status"});
  const auto upgrading = desk_.condition(condition::kUpgrading);
  if (reason != upgrading.reason || !desk_.is_true(condition::kStalled) || reason == "Idle" ||
      reason == "UpgradePending" || reason == "InProgress" ||
      upgrading.message.find("begins again by itself") != std::string::npos) {
    return false;
  }
  const auto& upgrade = kube::object_at(status, {"upgrade"});
  const bool no_way_back = reason == "RevertRefused";
  if (!no_way_back && reason != "DowngradeBlocked" && (trusts_spec || followed_[reason] == 0)) {
    request("retry");
    if (trusts_spec) {
      desk_.perform(
          "run 1m");  // status answers the request, and a kubelet may still hold a server back
    }
    return true;
  }
  std::string_view version = text_at(status, {"currentVersion"});
  if (reason == "DowngradeBlocked") {
    version = upgrade.empty() ? text_at(status, {"release", "version"})
                              : text_at(upgrade, {"fromVersion"});
  } else if (no_way_back) {
    for (const auto other : {text_at(upgrade, {"fromVersion"}),
                             text_at(upgrade, {"targetVersion"}),
                             text_at(status, {"release", "version"}),
                             text_at(latest_, {"version"}),
                             text_at(earlier_, {"version"})}) {
      version = version.empty() || is_newer(other, version) ? other : version;
    }
  }
  if (version.empty() || version == text_at(cluster, {"spec", "version"})) {
    return false;
  }
  desk_.edit({{"version", version}, {"image", nullptr}});
  return true;
}

}  // namespace baokeeper::fault
