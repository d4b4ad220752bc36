// What an OpenBaoCluster's status keeps of blue-green upgrades: two sets of servers, Blue that
// serves and Green that is built beside it, each a StatefulSet that is named after its revision.
// Values only, owned by field manager baokeeper-operations. Reading trusts no schema: a member of
// the wrong type reads as absent. Rendering asks for colours and nothing else.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/reason.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// Rows of the table in docs/operations/blue-green.md, in their order; Idle is no upgrade.
enum class BlueGreenPhase {
  Idle,
  Preflight,
  Measuring,  // only of a replacement
  Snapshot,
  DeployingGreen,
  JoiningMesh,
  Syncing,
  Promoting,
  DemotingBlue,
  Cleanup,
  RollingBack,
  RollbackCleanup,
  // Only where a single server gets a new volume. They follow DemotingBlue.
  Rejoining,
  DemotingGreen,
  RemovingGreen,
};
enum class Side { Blue, Green };
/// What an executor Job does; its names are those of `baokeeper job`.
enum class MeshAction { Join, Promote, Demote, RemovePeers, RepairConsensus, Measure };
/// How far the pre-promotion hook is known to have come. Unknown: it may have run, and is never run
/// again.
enum class HookStage { Prepared, Committed, Created, TerminalObserved, Unknown };

std::string_view to_string(BlueGreenPhase phase);
std::string_view to_string(Side side);
std::string_view to_string(MeshAction action);
std::string_view to_string(HookStage stage);

/// Servers of one revision. No revision: the StatefulSet `<cluster>`.
struct Colour {
  std::string revision;
  std::string version;
  std::string image;  // full reference
  int replicas = 0;

  bool operator==(const Colour&) const = default;
};

/// status.blueGreen.validationHook: the receipt of a Job that runs at most once.
struct HookReceipt {
  std::string operation_id;
  std::string green_revision;
  std::string spec_hash;
  HookStage stage = HookStage::Prepared;
  std::string job;
  std::string job_uid;
  std::optional<WallTime> prepared_at;
  std::optional<WallTime> committed_at;
  std::optional<WallTime> created_at;
  std::optional<bool> succeeded;  // TerminalObserved
  std::optional<WallTime> ended_at;

  bool operator==(const HookReceipt&) const = default;
};

/// A target that failed: not started again before a request, or a change of spec.
struct FailedTarget {
  std::string version;
  std::string image;
  std::string revision;
  Reason reason;
  std::string message;  // a sentence
  WallTime at{};

  bool operator==(const FailedTarget&) const = default;
};

/// Servers that are gone and whose volumes are still held.
struct RetiredRevision {
  std::string revision;  // "" for the StatefulSet `<cluster>`
  std::string version;
  std::string image;
  int replicas = 0;
  WallTime retired_at{};
  std::optional<WallTime> delete_after;  // nothing: kept until a person deletes them

  bool operator==(const RetiredRevision&) const = default;
};

/// status.blueGreen.replacement: a run that changes the volumes and keeps the version. It stays
/// after its end, because it says which request was answered.
struct Replacement {
  enum class Result { Running, Succeeded, Failed, Cancelled, Ignored };
  Result result = Result::Running;
  std::string request;
  bool requested = false;  // otherwise an edit of spec.storage began it
  std::string server;      // "": all. Green is then one temporary server, and Blue stays
  std::string old_volume_uid;
  std::string size;
  std::string storage_class;
  std::int64_t data_bytes = 0;  // 0: not measured
  std::optional<WallTime> log_filled_at;
  Reason reason;
  std::string message;
  std::optional<WallTime> ended_at;

  bool operator==(const Replacement&) const = default;
};

/// status.blueGreen: all that a new leader of the operator needs to go on. While there is no
/// upgrade it keeps which revision serves.
struct BlueGreenStatus : Progress {
  std::optional<BlueGreenPhase> phase;  // nothing: one that nobody here knows, `unknown_phase`
  std::string unknown_phase;
  std::string operation_id;  // "bg-v2-" and 8 hex digits; new with each attempt
  WallTime started_at{};

  std::string blue_revision;
  std::string blue_controller_revision;  // of a Blue without a revision in its name
  Colour blue;                           // frozen at the start; its revision may be ""
  Colour green;                          // likewise; no image: there is none
  bool manual_promotion = false;         // frozen: promotion waits for a person
  std::optional<WallTime> promotion_approved_at;

  std::optional<MeshAction> job;  // under way
  int job_attempt = 0;            // of this operation; in the Job's name
  std::optional<WallTime> job_started_at;
  int job_failures = 0;  // in this phase
  std::string last_job_failure;

  std::optional<UpgradeSnapshot> snapshot;
  std::optional<HookReceipt> hook;
  std::optional<WallTime> synced_since;    // every Green server has been caught up since
  std::optional<WallTime> announced_at;    // that there is no way back after the next step
  std::optional<WallTime> last_step_down;  // rounded up
  WayBack way_back = WayBack::Open;
  Side traffic = Side::Blue;              // whom the Services select
  std::optional<WallTime> traffic_since;  // of the last move
  std::optional<Side> removing;           // whose StatefulSet is deleted, and rendered no more
  int elections = 0;
  std::string leader;  // pod that led when we last looked

  std::string rollback_reason;
  std::string rollback_message;
  std::optional<WallTime> rollback_started_at;
  int rollback_attempt = 0;

  std::vector<UpgradeCheck> checks;
  std::optional<UpgradeFailure> failure;  // it stands, until a person asks
  std::optional<FailedTarget> failed_target;
  std::optional<Replacement> replacement;
  std::vector<RetiredRevision> retired;

  bool operator==(const BlueGreenStatus&) const = default;
};

/// status.breakGlass: automation stands until spec.breakGlassAck equals the nonce.
struct BreakGlass {
  bool active = false;
  Reason reason;
  std::string message;
  std::string nonce;
  std::optional<WallTime> entered_at;
  std::optional<WallTime> acknowledged_at;
  std::string refused_ack;  // the last wrong one that was answered
  std::vector<std::string> steps;

  bool operator==(const BreakGlass&) const = default;
};

/// status.upgradeRequests: values that were answered, as they were given.
struct HandledRequests {
  std::string retry;
  std::string promote;
  std::string rollback;
  std::string force_rollback;  // of the annotation openbao.org/force-rollback

  bool operator==(const HandledRequests&) const = default;
};

inline constexpr std::string_view kForceRollbackAnnotation = "openbao.org/force-rollback";

/// status.blueGreen; nothing where it is absent or empty.
std::optional<BlueGreenStatus> blue_green_status(const Cluster& cluster);
/// The same without what only the upgrade itself looks at; cheap.
std::optional<BlueGreenStatus> blue_green_colours(const Cluster& cluster);
/// status.breakGlass; nothing where it is absent or empty.
std::optional<BreakGlass> break_glass(const Cluster& cluster);
HandledRequests handled_requests(const Cluster& cluster);

/// What the manager applies; members that are empty are left out.
Object to_json(const BlueGreenStatus& status);
Object to_json(const BreakGlass& glass);
Object to_json(const HandledRequests& requests);
/// As they stand in spec and in the annotation.
HandledRequests requests_of(const Cluster& cluster);

/// 16 hex digits that name the servers of a wish. `image` is spec.image as it is written, also when
/// that is nothing. `attempt` sets those apart that would have the name of earlier ones.
std::string revision_of(std::string_view version,
                        std::string_view image,
                        int replicas,
                        std::string_view attempt = {});

/// What people tell the colours apart by: the version, the image where the versions are equal, or
/// the volumes in a replacement.
const std::string& shown(const BlueGreenStatus& status, Side side);

/// `<cluster>-<revision>`, or `<cluster>` without a revision: the StatefulSet, and what its pods'
/// names begin with.
std::string workload_name(std::string_view cluster, std::string_view revision);

/// True while an upgrade is under way, also one that failed and stands midway.
bool is_active(const BlueGreenStatus& status);

/// True while the run that is under way replaces volumes.
bool replaces_volumes(const BlueGreenStatus& status);
/// The same where it replaces that of a single server.
bool replaces_one_volume(const BlueGreenStatus& status);

/// The revision in the name of the StatefulSet that serves: "" until a blue-green upgrade has
/// ended.
std::string serving_revision(const Cluster& cluster);
/// What runs as Blue: the StatefulSet `<cluster>` until a blue-green upgrade has ended. While one
/// is under way as it was frozen at the start, else as accepted. Version and image are empty before
/// anything was accepted.
Colour serving_colour(const Cluster& cluster);
/// Green from the moment its StatefulSet may be made until it is deleted or serves alone.
std::optional<Colour> green_colour(const Cluster& cluster);
/// Whom the Services for clients select.
Colour traffic_colour(const Cluster& cluster);
/// The StatefulSets that are kept as rendered, Blue first: without one that is being deleted.
std::vector<Colour> rendered_colours(const Cluster& cluster);

}  // namespace baokeeper::api
