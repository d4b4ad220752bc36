// Restarts and servers that vote although they cannot lead, or are not Ready.
#include "../../../src/workload/rollout/decide_rollout.hpp"
#include "observations.hpp"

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

}  // namespace can_lead_test
}  // namespace baokeeper::workload
