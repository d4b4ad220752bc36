#include "../../../src/operations/lock/decide.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::lock {
namespace lock_test {

using api::OperationLock;
using DecisionKind = Decision::Kind;
using std::chrono::milliseconds;
using std::chrono::seconds;

const api::WallTime kThen{seconds(1'790'000'000)};
const api::WallTime kNow = kThen + seconds(100);
const Claim kMine{"Upgrade", "openbaocluster/upgrade", "0a0a0a0a", "To 2.7.2."};

OperationLock mine() {
  return {"Upgrade", "openbaocluster/upgrade", "0a0a0a0a", "Earlier.", kThen, kThen};
}

OperationLock backup() {
  return {"Backup", "openbaocluster/backup", "0b0b0b0b", "Scheduled.", kThen, kThen};
}

TEST(Lock, FreeIsTaken) {
  const auto decision = acquire({}, kMine, Existence::Unknown, kNow + milliseconds(700));
  ASSERT_EQ(decision.kind, DecisionKind::Write);
  EXPECT_EQ(
      decision.lock,
      (OperationLock{"Upgrade", "openbaocluster/upgrade", "0a0a0a0a", "To 2.7.2.", kNow, kNow}));
  EXPECT_FALSE(decision.replaced);
}

TEST(Lock, OursIsRenewed) {
  const auto decision = acquire(mine(), kMine, Existence::Exists, kNow);
  ASSERT_EQ(decision.kind, DecisionKind::Write);
  EXPECT_EQ(decision.lock->acquired_at, kThen);
  EXPECT_EQ(decision.lock->renewed_at, kNow);
  EXPECT_EQ(decision.lock->message, "To 2.7.2.");
  EXPECT_FALSE(decision.replaced);
}

TEST(Lock, AnotherHoldersIsTakenOnlyWhenItProvablyIsNoMore) {
  for (const auto existence : {Existence::Exists, Existence::Unknown}) {
    const auto decision = acquire(backup(), kMine, existence, kNow);
    ASSERT_EQ(decision.kind, DecisionKind::Held);
    EXPECT_FALSE(decision.lock);
    EXPECT_EQ(decision.held->operation, "Backup");
    EXPECT_EQ(decision.held->holder, "openbaocluster/backup");
    EXPECT_EQ(decision.held->since, kThen);
    EXPECT_NE(decision.held->message.find("for a backup"), std::string::npos);
    EXPECT_NE(decision.held->message.find("Scheduled."), std::string::npos);
  }
  const auto taken = acquire(backup(), kMine, Existence::Gone, kNow);
  ASSERT_EQ(taken.kind, DecisionKind::Write);
  EXPECT_EQ(taken.lock->acquired_at, kNow);
  EXPECT_EQ(taken.replaced, backup());
}

TEST(Lock, AnEarlierAttemptOfTheSameHolderIsOver) {
  OperationLock earlier = mine();
  earlier.operation_id = "ffffffff";
  EXPECT_FALSE(is_mine(earlier, kMine));
  const auto decision = acquire(earlier, kMine, Existence::Unknown, kNow);
  ASSERT_EQ(decision.kind, DecisionKind::Write);
  EXPECT_EQ(decision.lock->acquired_at, kNow);
  EXPECT_EQ(decision.replaced, earlier);
}

TEST(Lock, OneWithoutAnIdBelongsToItsHolder) {
  OperationLock foreign = mine();
  foreign.operation_id.clear();
  EXPECT_TRUE(is_mine(foreign, kMine));
  EXPECT_EQ(acquire(foreign, kMine, Existence::Unknown, kNow).lock->operation_id, "0a0a0a0a");
}

TEST(Lock, TheSameHolderWithAnotherOperationIsAnother) {
  OperationLock other = mine();
  other.operation = "Restore";
  EXPECT_EQ(acquire(other, kMine, Existence::Unknown, kNow).kind, DecisionKind::Held);
}

TEST(Lock, OnlyTheHolderLetsGo) {
  EXPECT_EQ(release({}, kMine).kind, DecisionKind::Nothing);
  EXPECT_EQ(release(mine(), kMine).kind, DecisionKind::Clear);
  const auto other = release(backup(), kMine);
  EXPECT_EQ(other.kind, DecisionKind::Nothing);
  EXPECT_EQ(other.held->operation, "Backup");
}

}  // namespace lock_test
}  // namespace baokeeper::operations::lock
