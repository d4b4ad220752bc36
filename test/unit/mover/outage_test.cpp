// What the mover pod decides while clients wait.
#include "../../../src/mover/outage/decide.hpp"

#include <gtest/gtest.h>

namespace baokeeper::mover::outage_test {
namespace {

json::object object(std::string_view text) { return json::parse(text).as_object(); }

/// One letter for each server; the first is the one whose volume is read.
Standbys verdict(std::string_view letters) {
  std::vector<Role> roles;
  for (const char letter : letters) {
    roles.push_back(letter == 'L' ? Role::Leader : letter == 'S' ? Role::Standby : Role::Silent);
  }
  return judge_standbys(roles, 0);
}

TEST(StoppingStandbys, GoesOnOnlyWhileNoOtherServerCanLead) {
  for (const char* letters : {"LSS", "LS-", "LS", "SS---"}) {
    EXPECT_EQ(verdict(letters), Standbys::StillAnswer) << letters;
  }
  // Without a majority the leader steps down.
  for (const char* letters : {"L", "L--", "S--", "---", "S-"}) {
    EXPECT_EQ(verdict(letters), Standbys::Gone) << letters;
  }
  for (const char* letters : {"SL-", "LL-", "SS-", "-S-", "-SS", "SSS--", "SS"}) {
    EXPECT_EQ(verdict(letters), Standbys::LeaderChanged) << letters;
  }
}

TEST(StoppingStandbys, TellsASealedServerFromALoadBalancerWithoutServers) {
  EXPECT_EQ(role_in({503, object(R"({"errors": ["Vault is sealed"]})"), "sealed"}), Role::Sealed);
  EXPECT_EQ(role_in({503, {}, "no healthy upstream"}), Role::Silent);
  EXPECT_EQ(role_in({200, object(R"({"is_self": false})"), ""}), Role::Standby);
}

/// Three frozen servers, of which the first leads.
class FrozenVault : public testing::Test {
 protected:
  /// For `milliseconds`, the leader shows these indexes and so many `standbys` answer.
  Frozen pass(int milliseconds, int standbys, int applied, int logged, bool leads = true) {
    const json::object leader{
        {"is_self", leads}, {"raft_applied_index", applied}, {"raft_committed_index", logged}};
    for (int passed = 0; passed < milliseconds; passed += 20) {
      now_ += std::chrono::milliseconds(20);
      take_in(sights_[0], applied > 0 ? Reply{200, leader, ""} : Reply(), now_);
      take_in(sights_[1], standbys > 0 ? kStandby : kSealed, now_);
      take_in(sights_[2], standbys > 1 ? kStandby : Reply(), now_);
    }
    return judge_frozen(sights_, now_);
  }

  Frozen switch_off(int milliseconds) {
    now_ += std::chrono::milliseconds(milliseconds);
    for (Sight& sight : sights_) {
      take_in(sight, {}, now_);
    }
    return judge_frozen(sights_, now_);
  }

 private:
  static inline const Reply kStandby{200, object(R"({"is_self": false})"), ""};
  static inline const Reply kSealed{503, object(R"({"errors": ["Vault is sealed"]})"), ""};
  async::TimePoint now_;
  std::vector<Sight> sights_{3, Sight{now_, now_}};
};

TEST_F(FrozenVault, MayAcknowledgeWhatItHasLoggedWhileAMajorityAnswers) {
  EXPECT_TRUE(pass(1000, 2, 7, 7).is_at_rest);
  const Frozen frozen = pass(1000, 1, 7, 9);
  EXPECT_FALSE(frozen.is_alone);
  EXPECT_FALSE(frozen.is_at_rest);
  EXPECT_EQ(frozen.needed, 9);
  EXPECT_EQ(switch_off(5000).needed, 9);
}

TEST_F(FrozenVault, ComesToRestBeforeALeaderThatIsAloneStepsDown) {
  pass(1000, 2, 7, 9);
  EXPECT_FALSE(pass(100, 0, 8, 12).is_alone);
  const Frozen frozen = pass(140, 0, 8, 15);
  EXPECT_TRUE(frozen.is_alone);
  EXPECT_TRUE(frozen.is_at_rest);
  EXPECT_EQ(frozen.needed, 8);
  EXPECT_TRUE(switch_off(2000).answering);
  EXPECT_EQ(switch_off(2000).answering, std::nullopt);
  EXPECT_EQ(switch_off(0).needed, 8);
}

TEST_F(FrozenVault, StillWritesWhereOnlyTheMoverCannotReachItsStandbys) {
  pass(1000, 0, 8, 9);
  const Frozen frozen = pass(40, 0, 10, 11);
  EXPECT_FALSE(frozen.is_at_rest);
  EXPECT_EQ(frozen.needed, 10);
}

TEST_F(FrozenVault, IsLeaderlessOnlyWithoutAMajority) {
  EXPECT_FALSE(pass(9000, 2, 0, 0).is_leaderless);
  EXPECT_FALSE(pass(9000, 1, 0, 0).is_leaderless) << "the other one may have been elected";
  EXPECT_TRUE(pass(21000, 0, 8, 9, false).is_leaderless);
  EXPECT_FALSE(pass(100, 0, 9, 9, false).is_leaderless) << "a standby has come back";
  EXPECT_TRUE(switch_off(3000).is_leaderless);
}

TEST(OldPods, RunUntilTheKubeletSaysOtherwise) {
  const auto pod = object(R"({"metadata": {"deletionTimestamp": "2027-01-01T00:00:00Z"},
    "status": {"containerStatuses": [{"name": "a", "state": {"terminated": {"message": "end"}}},
      {"name": "b", "state": {"running": {}}, "lastState": {"terminated": {}}},
      {"name": "c", "state": {"running": {}}}]}})");
  EXPECT_TRUE(may_run(pod));
  EXPECT_FALSE(may_run({}));
  EXPECT_EQ(container_end(pod, "a"), "end");
  EXPECT_EQ(container_end(pod, "b"), "");
  EXPECT_EQ(container_end(pod, "c"), std::nullopt);
}

TEST(NewCluster, HasTheDataOnlyWhenItSaysSo) {
  const auto empty = object(R"({"status": {"workload": {"restoreFrom": {"stage": "Empty"}}}})");
  const auto without_status = object(R"({"spec": {}})");
  EXPECT_FALSE(is_restored(empty).value());
  EXPECT_TRUE(is_restored(object(R"({"status": {"initialized": true}})")).value());
  EXPECT_TRUE(is_restored({}).is(ErrorKind::Gone));
  EXPECT_TRUE(is_restored(object(R"({"status": {"conditions": [
    {"type": "Degraded", "status": "True", "reason": "RestoreFromFailed"}]}})"))
                  .is(ErrorKind::NotFound));
  EXPECT_TRUE(is_unused(empty));
  EXPECT_FALSE(is_unused(without_status));
}

}  // namespace
}  // namespace baokeeper::mover::outage_test
