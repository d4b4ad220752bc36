// What the person of advice.hpp does for each way out, in the commands of stories.
#include "fault/advice.hpp"

#include "baokeeper/api/labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <sstream>

namespace baokeeper::fault {
namespace {

using api::Remedy;
using kube::text_at;

/// Where stories put the cause into spec, or into a Secret that it names. Other causes lie in the
/// world, and end when the story says so.
const std::set<std::string_view> kCausedBySpec = {"AuditDevicesDiffer",
                                                  "BackupStoreUnusable",
                                                  "ForeignObject",
                                                  "ImagePullBackOff",
                                                  "ImageVerificationFailed",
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
                                                  "VersionsDiffer"};

/// A merge patch of spec that gives a field such as "spec.storage.size" this JSON value.
kube::Object patch_of(std::string_view field, const std::string& value) {
  kube::Object patch;
  kube::Object* parent = &patch;
  for (auto dot = field.find('.'); dot != std::string_view::npos; dot = field.find('.')) {
    parent = &kube::make_at(*parent, {field.substr(0, dot)});
    field.remove_prefix(dot + 1);
  }
  (*parent)[field] = kube::parse_or_null(value);
  return kube::object_at(patch, {"spec"});
}

bool gives_up_servers(const api::WayOut& way) {
  return way.action == Remedy::Recover || (way.action == Remedy::Replace && !way.subject.empty()) ||
         (way.action == Remedy::Delete &&
          (way.subject.contains("pvc/") || way.subject.contains("node/")));
}

}  // namespace

void Advice::request(const char* what) {
  desk_.perform(fmt::format("ask {} {} {}", desk_.name(), what, desk_.new_token()));
}

void Advice::annotate(std::string_view name, const std::string& value) {
  kube::Object patch;
  kube::make_at(patch, {"metadata", "annotations"})[name] =
      value.empty() ? kube::json::value(nullptr) : kube::json::value(value);
  desk_.perform(fmt::format("edit {} {}", desk_.name(), kube::canonical_text(patch)));
}

/// What only a person knows, and the `when` of a way asks.
bool Advice::wants(const api::RankedProblem& problem, const api::WayOut& way) const {
  const auto cluster = desk_.cluster();
  if (awaits_repairs && gives_up_servers(way)) {
    // A recovery that has begun has to end, and an empty volume is not repaired.
    return desk_.is_true(api::condition::kQuorumRecovery) ||
           (way.action != Remedy::Recover && way == problem.ways.front());
  }
  if (way.subject == api::kAcknowledgeLossAnnotation) {
    // The old servers have the data, or there is none.
    return kube::at(cluster, {"spec", "moveFrom"}).is_object() ||
           desk_.client().acknowledged(desk_.name()) == 0;
  }
  if (way.action == Remedy::Rejoin) {
    // The site that was promoted stays the primary.
    const bool promoted = kube::number_at(cluster, {"status", "recovery", "generation"}) > 0;
    return problem.reason == "SitesDiverged" && promoted != way.subject.empty();
  }
  if (way.action == Remedy::Recover) {
    return way.subject.empty() && problem.reason != "PrimaryUnreachable" &&
           problem.reason != "SitesDiverged";
  }
  const bool gives_up_edit = way.action == Remedy::Rollback || way.action == Remedy::EditSpec;
  const bool may_retry = std::ranges::count(problem.ways, Remedy::Retry, &api::WayOut::action) > 0;
  return !(trusts_spec && gives_up_edit && may_retry && way != problem.ways.front());
}

/// A mistake that the story has made and that this problem, or one behind it, tells of.
bool Advice::repair(const api::RankedProblem& problem, const api::WayOut& way) {
  const auto cluster = desk_.cluster();
  if (problem.reason == "PrimaryUnreachable") {
    const std::string peer(text_at(cluster, {"spec", "standby", "peer", "name"}));
    return !peer.empty() && desk_.world().object(kube::kOpenBaoClusters, peer).empty() &&
           correct_spec(problem.reason);
  }
  const auto has_source = [](const kube::Object& spec) {
    return spec.contains("moveFrom") || spec.contains("standby");
  };
  if (problem.reason == "DataLost") {
    return (has_source(latest_) || has_source(earlier_)) && correct_spec(problem.reason);
  }
  for (const auto& one : api::ranked_problems(kube::object_at(cluster, {"status"}))) {
    const bool has_way = std::ranges::any_of(one.ways, [&way](const api::WayOut& other) {
      return other.action == way.action && other.subject == way.subject;
    });
    if (has_way && kCausedBySpec.contains(one.reason)) {
      return correct_spec(one.reason);
    }
  }
  return way.action == Remedy::EditSpec && correct_spec(problem.reason);
}

void Advice::remove(const api::WayOut& way) {
  static const std::map<std::string, std::string> kinds{{"pod", "Pod"},
                                                        {"pvc", "PersistentVolumeClaim"},
                                                        {"secret", "Secret"},
                                                        {"openbaorestore", "OpenBaoRestore"},
                                                        {"statefulset", "StatefulSet"},
                                                        {"configmap", "ConfigMap"},
                                                        {"service", "Service"}};
  std::istringstream objects(way.subject);
  for (std::string object; objects >> object;) {
    const std::string kind = object.substr(0, object.find('/'));
    const std::string name = object.substr(kind.size() + 1);
    if (kind == "node") {
      desk_.perform(fmt::format("node {} deleted", name));
    } else if (kind == "pod" && way.subject.contains("pvc/data-" + name)) {
      desk_.perform("wipe " + name);
    } else if (kind != "pvc" || !way.subject.contains("pod/" + name.substr(name.find('-') + 1)) ||
               !name.starts_with("data-")) {
      desk_.perform(fmt::format(
          "delete {} {}{}", kinds.at(kind), name, way.value == "force" ? " Force" : ""));
    }
  }
}

/// As `kubectl baokeeper upgrade rollback` does it.
void Advice::roll_back() {
  const auto cluster = desk_.cluster();
  const kube::Object& status = kube::object_at(cluster, {"status"});
  const auto is_active = [&status](const char* operation) {
    const auto phase = text_at(status, {operation, "phase"});
    return !phase.empty() && phase != "Idle";
  };
  if (is_active("moveIn") || is_active("blueGreen")) {
    request("rollback");
    return;
  }
  const auto from = text_at(status, {"upgrade", "fromVersion"});
  desk_.edit({{"version", from.empty() ? text_at(status, {"release", "version"}) : from},
              {"image", nullptr}});
}

bool Advice::take(const api::RankedProblem& problem, const api::WayOut& way) {
  if (!wants(problem, way)) {
    return false;
  }
  const std::string& name = desk_.name();
  const std::string object = way.subject.substr(way.subject.find('/') + 1);
  // No watch reports Secrets or votes.
  const char* pause = "run 1m";
  switch (way.action) {
    case Remedy::Repair:
    case Remedy::ReadLog:
    case Remedy::CreateSecret:
      return repair(problem, way);
    case Remedy::EditSpec:
      if (way.value.empty()) {
        return repair(problem, way);
      }
      desk_.edit(patch_of(way.subject, way.value));
      break;
    case Remedy::Annotate:
      if (way.subject == api::kAcknowledgeLossAnnotation) {
        desk_.perform("accept-loss " + name);  // the monitor has to know that a person did it
      } else {
        annotate(way.subject, way.value);
      }
      break;
    case Remedy::Delete:
      remove(way);
      pause = way.subject.contains("secret/") ? "run 6m"
              : way.subject.contains("pvc/")  ? kTimeToTakeEffect
                                              : pause;
      break;
    case Remedy::Retry:
      request("retry");
      break;
    case Remedy::Rollback:
      roll_back();
      break;
    case Remedy::Promote:
      request("promote");
      pause = "run 10s";
      break;
    case Remedy::Acknowledge:
      desk_.perform("break-glass " + name);
      break;
    case Remedy::Recover:
      if (desk_.condition(api::condition::kQuorumRecovery).reason == "AwaitingApproval") {
        desk_.perform("approve " + name);
      } else if (desk_.is_true(api::condition::kQuorumRecovery)) {
        return false;
      } else {
        desk_.perform(fmt::format("recover {} {}", name, desk_.new_token()));
      }
      break;
    case Remedy::Rejoin:
      desk_.perform("rejoin " + (object.empty() ? name : object));
      break;
    case Remedy::Replace:
      desk_.edit(patch_of(
          "spec.storage.replace",
          object.empty() ? fmt::format(R"({{"request": "{}", "server": null}})", desk_.new_token())
                         : fmt::format(R"({{"request": "{}", "server": "{}", "deletePVC": true}})",
                                       desk_.new_token(),
                                       object)));
      pause = object.empty() ? pause : kTimeToTakeEffect;
      break;
    case Remedy::Backup:
      desk_.perform(fmt::format("ask-backup {} {}", name, desk_.new_token()));
      break;
    case Remedy::ResumeRestore:
      desk_.perform(fmt::format("acknowledge {} Resume", object));
      pause = kTimeToTakeEffect;
      break;
    case Remedy::AbandonRestore:
      desk_.perform(fmt::format("acknowledge {} Abandon", object));
      break;
    case Remedy::Restart:
      desk_.edit(patch_of("spec.runtime.restartAt", '"' + desk_.new_token() + '"'));
      break;
    case Remedy::Resume:
      desk_.edit({{"paused", false}});
      pause = "run 2s";
      break;
    case Remedy::CreateLogin:
      desk_.perform(fmt::format("login-token {} root", name));
      annotate("openbao.org/create-login", desk_.new_token());
      break;
    case Remedy::EnterKeys:
      desk_.perform("give-recovery-key " + object);
      pause = "run 10s";
      break;
    case Remedy::RunBao:
      if (!way.value.starts_with("operator raft promote ") &&
          !way.value.starts_with("operator raft demote ")) {
        return false;  // the simulated servers take no other command from a person
      }
      desk_.perform(fmt::format("vote {}{}",
                                way.value.substr(way.value.rfind(' ') + 1),
                                way.value.contains(" demote ") ? " no" : ""));
      pause = "run 6m";
      break;
    case Remedy::Wait:
    case Remedy::BringBack:
    case Remedy::SaveSnapshot:
    case Remedy::ListBackups:
    case Remedy::TakeKit:
    case Remedy::ListLeases:
      return false;
  }
  desk_.perform(pause);
  return true;
}

}  // namespace baokeeper::fault
