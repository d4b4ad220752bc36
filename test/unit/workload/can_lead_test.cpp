// Restarts and servers that vote although they cannot lead, or are not Ready.
#include "../../../src/workload/rollout/decide_rollout.hpp"
#include "../../../src/workload/rollout/decide_stale_cache.hpp"
#include "observations.hpp"

#include "baokeeper/base/duration.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace can_lead_test {

/// Every server but c-0 has the changed template.
Observation before_the_last() {
  Observation seen = healthy();
  seen.now = *parse_rfc3339("2026-11-23T04:00:00Z");
  seen.stateful_set->update_revision = seen.pods.at(1).revision = seen.pods.at(2).revision = "r2";
  seen.stateful_set->partition = 1;
  return seen;
}

TEST(CanLead, TheLastServerGetsItsTrialAlsoWhenItIsNotReady) {
  Observation seen = before_the_last();
  seen.pods.at(0).ready = false;  // its volume is full
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecision::Kind::HandOver);
  seen.servers.at(0).active = false;
  EXPECT_EQ(decide_rollout(seen).reason, "LeaderUnknown") << "the others have yet to lead";
  seen.servers.at(1).active = true;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecision::Kind::Lower);
}

TEST(CanLead, AServerThatIsDownDoesNotGetATemplateThatFails) {
  Observation seen = before_the_last();
  seen.pods.at(0).ready = false;
  seen.servers.at(0) = {};
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecision::Kind::Lower);
  seen.servers.at(2).lacks_setup = true;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecision::Kind::Wait);
  seen.pods.at(2).setup_error = "failed to setup audit table";
  EXPECT_EQ(decide_rollout(seen).reason, "TemplateFails");
}

TEST(CanLead, ARestartDoesNotTakeAStaleServerForOneThatIsDown) {
  Observation seen = healthy();
  seen.stateful_set->update_revision = "r2";
  seen.stateful_set->partition = 3;
  seen.pods.at(1).ready = seen.pods.at(2).ready = false;
  seen.pods.at(2).stale_cache = true;
  EXPECT_EQ(decide_rollout(seen).kind, RolloutDecision::Kind::Wait) << "c-0 would be alone";
}

/// `count` voters at index 100, of which c-0 leads and the last has a stale cache.
StaleCaches voters(int count) {
  StaleCaches seen;
  seen.voters = count;
  seen.knows_voters = true;
  seen.commit = 100;
  seen.now = *parse_rfc3339("2026-11-23T04:00:00Z");
  for (int ordinal = 0; ordinal < count; ++ordinal) {
    seen.servers.push_back({make_pod(ordinal), make_server(ordinal == 0)});
    seen.servers.back().answer.applied_index = 100;
  }
  seen.servers.back().pod.ready = false;
  seen.servers.back().pod.stale_cache = true;
  return seen;
}

bool spares_last(const StaleCaches& seen) { return can_spare(seen, seen.servers.back()); }

TEST(StaleCache, TheOthersHaveToBeAMajorityThatReplicates) {
  EXPECT_FALSE(spares_last(voters(2)));
  StaleCaches seen = voters(3);
  EXPECT_TRUE(spares_last(seen));
  seen.servers.at(1).answer.applied_index = 99;
  EXPECT_FALSE(spares_last(seen));
  seen.servers.back().votes = false;
  EXPECT_TRUE(spares_last(seen)) << "a read replica";
  seen = voters(5);
  seen.servers.at(1).pod.deleting = true;
  EXPECT_TRUE(spares_last(seen));
  seen.servers.at(2).votes = false;
  EXPECT_FALSE(spares_last(seen));
}

TEST(StaleCache, WithoutALoginEveryOtherServerHasToBeBackForAWhile) {
  StaleCaches seen = voters(5);
  seen.knows_voters = false;
  seen.commit.reset();
  EXPECT_TRUE(spares_last(seen));
  seen.servers.at(1).pod.started_at = "2026-11-23T03:59:45Z";
  EXPECT_FALSE(spares_last(seen));
}

}  // namespace can_lead_test
}  // namespace baokeeper::workload
