#include "baokeeper/api/recovery_pages.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::api {
namespace {

constexpr std::string_view kOperation = "docs/operations/blue-green.md";
constexpr std::string_view kRefused = "docs/recovery/upgrade-refused.md";
constexpr std::string_view kRoom = "docs/recovery/no-room-for-green.md";
constexpr std::string_view kStart = "docs/recovery/green-does-not-start.md";
constexpr std::string_view kFollow = "docs/recovery/green-does-not-follow.md";
constexpr std::string_view kHook = "docs/recovery/validation-hook.md";
constexpr std::string_view kPromote = "docs/recovery/promotion-waits.md";
constexpr std::string_view kVotes = "docs/recovery/votes-not-moved.md";
constexpr std::string_view kCleanup = "docs/recovery/blue-does-not-go.md";
constexpr std::string_view kRepair = "docs/recovery/rollback-consensus-repair-failed.md";
constexpr std::string_view kRemoval = "docs/recovery/rollback-cleanup-peer-removal-failed.md";

// In the order in which an upgrade can come to them.
constexpr std::array kPages{
    RecoveryPage{"InvalidVersion", kRefused},
    RecoveryPage{"DowngradeBlocked", kRefused},
    RecoveryPage{"ClusterNotReady", kRefused},
    RecoveryPage{"StorageNotReady", kRefused},
    RecoveryPage{"ExecutorLoginFailed", kRefused},
    RecoveryPage{"SealRemoved", kRefused},
    RecoveryPage{"MountsRemoved", kRefused},
    RecoveryPage{"ConfigKeyRemoved", kRefused},
    RecoveryPage{"ForwardingBroken", kRefused},
    RecoveryPage{"BlueGreenVersionIncompatible", kRefused},
    RecoveryPage{"ExecutorRoleMissing", kRefused},
    RecoveryPage{"RestartInProgress", kRefused},
    RecoveryPage{"PreflightFailed", kRefused},
    RecoveryPage{"PreUpgradeBackupFailed", kRefused},
    RecoveryPage{"NoRoomForGreen", kRoom},
    RecoveryPage{"GreenNameTaken", kRoom},
    RecoveryPage{"GreenNotReady", kStart},
    RecoveryPage{"GreenPodBroken", kStart},
    RecoveryPage{"ImageVersionMismatch", kStart},
    RecoveryPage{"PodNotReady", kStart},
    RecoveryPage{"HealthCheckFailed", kStart},
    RecoveryPage{"GreenNotJoined", kFollow},
    RecoveryPage{"GreenNotSynced", kFollow},
    RecoveryPage{"NotInRaft", kFollow},
    RecoveryPage{"NotFollowing", kFollow},
    RecoveryPage{"ValidationHookRunning", kHook},
    RecoveryPage{"ValidationHookFailed", kHook},
    RecoveryPage{"ValidationHookUnknown", kHook},
    RecoveryPage{"AwaitingPromotion", kPromote},
    RecoveryPage{"LeaderUnknown", kVotes},
    RecoveryPage{"QuorumLost", kVotes},
    RecoveryPage{"VotersNotSettled", kVotes},
    RecoveryPage{"ExecutorLoginRefused", kVotes},
    RecoveryPage{"ExecutorRightsMissing", kVotes},
    RecoveryPage{"PromotionFailed", kVotes},
    RecoveryPage{"DemotionFailed", kVotes},
    RecoveryPage{"TrafficNotMoved", kCleanup},
    RecoveryPage{"WorkloadNotOwned", kCleanup},
    RecoveryPage{"CleanupFailed", kCleanup},
    RecoveryPage{"RollbackConsensusRepairFailed", kRepair},
    RecoveryPage{"RollbackCleanupPeerRemovalFailed", kRemoval},
};

}  // namespace

std::span<const RecoveryPage> recovery_pages() { return kPages; }

std::string_view recovery_page(std::string_view reason) {
  const auto found = std::find_if(
      kPages.begin(), kPages.end(), [&](const RecoveryPage& row) { return row.reason == reason; });
  return found == kPages.end() ? kOperation : found->page;
}

}  // namespace baokeeper::api
