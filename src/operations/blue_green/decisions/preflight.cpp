#include "preflight.hpp"

#include "../../upgrade/between_versions.hpp"
#include "../../upgrade/preflight_checks.hpp"
#include "../volumes/checks.hpp"

#include "baokeeper/servers/circumstances.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace baokeeper::operations::blue_green {
namespace {

using enum api::CheckVerdict;
using phased::Finding;
using phased::PreflightResult;

constexpr bool kTransient = true, kPermanent = false;
constexpr bool kOverridable = true, kFixed = false;

Finding check_pair(const Record& record, const Observation&) {
  const auto& status = *record.blue_green;
  if (!upgrade::changes_forwarding(status.blue.version, status.green.version)) {
    return {};
  }
  const bool offered = upgrade::can_forward(status.green.version, status.blue.version);
  return {Refused,
          fmt::format("Servers of {} cannot forward requests to a leader of {}. Set "
                      "spec.upgrade.strategy to RollingUpdate{}.",
                      status.blue.version,
                      status.green.version,
                      offered ? "" : ", and spec.version to 2.7.2")};
}

Finding check_jobs(const Record&, const Observation& seen) {
  if (!seen.wish.executor_role.empty()) {
    return {};
  }
  return {Refused,
          "The upgrade's Jobs have no JWT role to log in with. Create the operator's login, or set "
          "spec.upgrade.jwtAuthRole."};
}

Finding check_settled(const Record&, const Observation& seen) {
  // They would be restarted in the middle of the upgrade.
  const std::string why = servers::pending_restart(seen.blue);
  if (why.empty()) {
    return {};
  }
  return {Refused,
          why + " Restarts go on by themselves, one by one; the upgrade begins after the last."};
}

Finding check_room(const Record&, const Observation& seen) {
  if (!seen.room) {
    return {Unknown, "The operator could not see whether there is room for as many servers again."};
  }
  return {seen.room->enough ? Passed : Refused, seen.room->message};
}

Finding check_names(const Record& record, const Observation& seen) {
  const auto& green = record.blue_green->green;
  const std::string name = api::workload_name(seen.cluster, green.revision);
  if (green.revision == seen.serving.revision) {
    return {Refused, fmt::format("{} has the revision that serves already.", name)};
  }
  if (seen.green.stateful_set || !seen.green.pods.empty()) {
    return {Refused, fmt::format("A StatefulSet or pods of the name {} exist already.", name)};
  }
  if (!seen.green.claims.empty()) {
    return {Refused,
            fmt::format("PVC data-{}-{} exists already, and a new server needs an empty one. "
                        "Delete it if nobody needs it.",
                        name,
                        seen.green.claims.begin()->first)};
  }
  return {};
}

constexpr std::array<CheckRow, 5> kChecks{{
    {"BlueGreenVersions",
     "Servers of both versions hand requests on to each other: not from before 2.6 to 2.6 or "
     "later, which takes a rolling upgrade to 2.7.",
     "BlueGreenVersionIncompatible",
     kPermanent,
     kFixed,
     check_pair},
    {"ExecutorRole",
     "There is a JWT role that executor Jobs can log in with.",
     "ExecutorRoleMissing",
     kPermanent,
     kFixed,
     check_jobs},
    {"BlueSettled",
     "Every Blue pod has the newest template of its StatefulSet: no restart is pending or under "
     "way.",
     "RestartInProgress",
     kTransient,
     kFixed,
     check_settled},
    {"RoomForGreen",
     "The quota of the namespace and the nodes have room for as many servers again.",
     "NoRoomForGreen",
     kTransient,
     kOverridable,
     check_room},
    {"GreenNamesFree",
     "No StatefulSet, pod or volume of Green's name is there.",
     "GreenNameTaken",
     kTransient,
     kFixed,
     check_names},
}};

/// Blue, as the checks of every upgrade read it.
upgrade::Checked blue_of(const Record& record, const Observation& seen) {
  const auto& status = *record.blue_green;
  upgrade::Checked checked;
  static_cast<ServerSet&>(checked) = seen.blue;
  static_cast<upgrade::BeforeStart&>(checked) = seen;
  checked.raft = seen.raft;
  checked.cluster = seen.cluster;
  checked.from_version = status.blue.version;
  checked.target_version = status.green.version;
  checked.target_image = status.green.image;
  checked.replicas = status.blue.replicas;
  checked.rolling = false;
  checked.snapshot_first = seen.wish.snapshot_first;
  checked.skip_checks = seen.wish.skip_checks;
  return checked;
}

Finding check_blue_login(const Record& record, const Observation& seen) {
  Finding found = upgrade::check_login(blue_of(record, seen));
  return found.verdict == Passed ? Finding{} : found;
}

constexpr std::array<CheckRow, 5> kReplacementChecks{{
    {"RequestPossible",
     "The cluster's name leaves room for a revision. A single server is one of this cluster's, "
     "and its PVC may be deleted.",
     "ReplacementImpossible",
     kPermanent,
     kFixed,
     check_request},
    {"ServersFollow",
     "One server leads, and a majority is up, votes and follows it. For a single server, all "
     "others do.",
     "ClusterNotReady",
     kTransient,
     kFixed,
     check_enough_follow},
    {"ExecutorLogin",
     "The operator can log in to ask the servers.",
     "ExecutorLoginFailed",
     kTransient,
     kFixed,
     check_blue_login},
    kChecks[3],
    kChecks[4],
}};

}  // namespace

std::span<const CheckRow> checks() { return kChecks; }
std::span<const CheckRow> replacement_checks() { return kReplacementChecks; }

PreflightResult preflight(const Record& record, const Observation& seen) {
  const bool replaces = replaces_volumes(*record.blue_green);
  PreflightResult result =
      replaces ? PreflightResult{}
               : upgrade::preflight(blue_of(record, seen), "status.blueGreen.checks");
  for (const CheckRow& row : replaces ? replacement_checks() : checks()) {
    phased::add_finding(result,
                        {row.name, row.reason, row.transient, row.overridable},
                        row.check(record, seen),
                        seen.wish.skip_checks,
                        phased::Precedence::FirstRefusal);
  }
  return result;
}

}  // namespace baokeeper::operations::blue_green
