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
