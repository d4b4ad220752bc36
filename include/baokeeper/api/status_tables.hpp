// The member tables of the status structs (base/member_table.hpp). Each is defined beside the other
// functions of its struct. A new member takes its field in config/schema/status, the member of the
// struct, and one row; test/unit/api/status_tables_test.cpp fails if one of them is missing.
#pragma once

#include "baokeeper/base/member_table.hpp"

namespace baokeeper::api {

using Write = MemberTable::Write;

/// For a member that is always read, but written only in some states.
constexpr Write only_if(bool condition, Write when = Write::IfSet) {
  return condition ? when : Write::Never;
}

void describe(MemberTable&, struct ActiveBackup&);
void describe(MemberTable&, struct ActiveRestoreTest&);
void describe(MemberTable&, struct BackupStatus&);
void describe(MemberTable&, struct BlockedBackup&);
void describe(MemberTable&, struct OtherData&);
void describe(MemberTable&, struct StoreCheck&);
void describe(MemberTable&, struct BlueGreenStatus&);
void describe(MemberTable&, struct BreakGlass&);
void describe(MemberTable&, struct FailedTarget&);
void describe(MemberTable&, struct HandledRequests&);
void describe(MemberTable&, struct HookReceipt&);
void describe(MemberTable&, struct KeyRotation&);
void describe(MemberTable&, struct LastRestoreTest&);
void describe(MemberTable&, struct LatestSnapshot&);
void describe(MemberTable&, struct MoveInStatus&);
void describe(MemberTable&, struct OldServer&);
void describe(MemberTable&, struct OperationLock&);
void describe(MemberTable&, struct PeerServer&);
void describe(MemberTable&, struct PeerSite&);
void describe(MemberTable&, struct RankedProblem&);
void describe(MemberTable&, struct RecoveryStatus&);
void describe(MemberTable&, struct Release&);
void describe(MemberTable&, struct RestartedPod&);
void describe(MemberTable&, struct RestoreExecution&);
void describe(MemberTable&, struct RestoreRestart&);
void describe(MemberTable&, struct RestoreStatus&);
void describe(MemberTable&, struct RestoreTarget&);
void describe(MemberTable&, struct RestoreTestStatus&);
void describe(MemberTable&, struct RestoreUndo&);
void describe(MemberTable&, struct RetiredRevision&);
void describe(MemberTable&, struct Returning&);
void describe(MemberTable&, struct SealChange&);
void describe(MemberTable&, struct SelfInitRecord&);
void describe(MemberTable&, struct StandbyStatus&);
void describe(MemberTable&, struct SubmissionClaim&);
void describe(MemberTable&, struct SurveyedVolume&);
void describe(MemberTable&, struct UpgradeCheck&);
void describe(MemberTable&, struct UpgradeFailure&);
void describe(MemberTable&, struct UpgradeSnapshot&);
void describe(MemberTable&, struct UpgradeStatus&);
void describe(MemberTable&, struct UpgradeTrial&);
void describe(MemberTable&, struct VerifiedImage&);
void describe(MemberTable&, struct Warning&);
void describe(MemberTable&, struct WarningsStatus&);
void describe(MemberTable&, struct WayOut&);

}  // namespace baokeeper::api
