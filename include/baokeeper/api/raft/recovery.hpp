// What status.recovery keeps of a recovery from a surviving volume. Values only, owned by field
// manager baokeeper-operations; reading trusts no schema.
//
// A recovery never changes an old volume. It copies the survivor's files to the first volume of a
// new generation of servers, whose StatefulSet has revision r<generation>. So they have other ids
// and other host names than any earlier server, and an old majority that comes back finds nobody
// at the addresses that it knows. Services select the generation's label, so it gets no clients.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/progress.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// A new value asks for a survey of the volumes. Removing it cancels a recovery before Recovering.
inline constexpr std::string_view kRecoverAnnotation = "openbao.org/recover";
/// "SERVER:NONCE" chooses the survivor, and says that the other servers are gone for good.
inline constexpr std::string_view kRecoverFromAnnotation = "openbao.org/recover-from";
/// On the pods of servers, from the first recovery on.
inline constexpr std::string_view kGenerationLabel = "openbao.org/raft-generation";
/// Of the pods that read and copy volumes.
inline constexpr std::string_view kRecoveryComponent = "recovery";
inline constexpr std::string_view kRecoveryOperation = "Recovery";
inline constexpr std::string_view kRecoveryHolder = "openbaocluster/recovery";

/// Rows of the table in docs/recovery/from-a-survivor.md, in their order.
enum class RecoveryPhase { Idle, Survey, AwaitingApproval, Fencing, Saving, Recovering, Regrowing };
enum class VolumeState { Unreadable, Empty, Data };

std::string_view to_string(RecoveryPhase phase);
std::string_view to_string(VolumeState state);

struct SurveyedVolume {
  std::string server;  // its pod
  std::string claim_uid;
  std::string node;
  VolumeState state = VolumeState::Unreadable;
  std::uint64_t term = 0;
  std::uint64_t index = 0;
  std::optional<WallTime> last_write;
  bool set_aside = false;  // its server had left before the quorum was lost
  std::string message;     // why it is Unreadable

  bool operator==(const SurveyedVolume&) const = default;
};

/// Of Progress it stores the start of the phase and the wait: no phase has a timeout to suspend.
struct RecoveryStatus : Progress {
  RecoveryPhase phase = RecoveryPhase::Idle;
  std::string request;  // the value of kRecoverAnnotation that was handled last
  std::string operation_id;
  int generation = 0;       // of the servers that run
  int next_generation = 0;  // from Fencing until it runs
  bool rejoin = false;      // no volume is copied: the new servers join spec.standby.peer
  std::vector<SurveyedVolume> volumes;
  std::string proposed;
  std::optional<WallTime> writes_lost_from;
  std::uint64_t highest_index = 0;
  std::string nonce;
  std::string refused_approval;
  std::string survivor;
  std::optional<WallTime> approved_at;
  std::optional<WallTime> completed_at;
  std::string message;  // how it ended

  /// Null where the survey has none of that server.
  const SurveyedVolume* volume(std::string_view server) const;
  bool operator==(const RecoveryStatus&) const = default;
};

/// status.recovery; nothing where it is absent or empty.
std::optional<RecoveryStatus> recovery_status(const Cluster& cluster);
Object to_json(const RecoveryStatus& status);

RecoveryPhase recovery_phase(const Cluster& cluster);
/// The old servers are stopped and the new ones are not there yet: nobody may start any.
bool are_servers_fenced(const Cluster& cluster);

/// 0 until the first recovery.
int raft_generation(const Cluster& cluster);
/// "r1" for generation 1.
std::string revision_of_generation(int generation);
/// `labels`, and kGenerationLabel where the cluster has had a recovery.
Object with_generation(Object labels, const Cluster& cluster);

}  // namespace baokeeper::api
