// Whom the Services select, and when other servers may start.
#include "../../../src/workload/objects/decide_traffic.hpp"
#include "observations.hpp"

#include "baokeeper/api/blue_green.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace traffic_test {

using Label = std::pair<std::string, std::string>;

constexpr const char* kGreen = "30b1090d66549592";

void set_status(Observation& seen, const api::BlueGreenStatus& status) {
  seen.cluster.status["blueGreen"] = api::to_json(status);
}

/// An upgrade of the StatefulSet without a revision, whose Green may be there.
api::BlueGreenStatus under_way() {
  api::BlueGreenStatus status;
  status.phase = api::BlueGreenPhase::DeployingGreen;
  status.blue_revision = "9a193fe604dd8ef0";
  status.blue_controller_revision = "r1";
  status.blue = {"", "2.6.2", "openbao:2.6.2", 3};
  status.green = {kGreen, "2.7.2", "openbao:2.7.2", 3};
  return status;
}

TEST(Traffic, GoesToAllServersWhereThereIsOneKind) {
  Observation seen = healthy();
  EXPECT_EQ(decide_traffic(seen).label, Label());
  api::BlueGreenStatus status = under_way();
  status.phase = api::BlueGreenPhase::Snapshot;
  set_status(seen, status);
  EXPECT_EQ(decide_traffic(seen).label, Label()) << "Green is not there yet";
}

TEST(Traffic, GoesToPodsOfBluesTemplateWhileGreenIsThere) {
  Observation seen = healthy();
  set_status(seen, under_way());
  const Traffic traffic = decide_traffic(seen);
  EXPECT_TRUE(traffic.known);
  EXPECT_EQ(traffic.label, Label("controller-revision-hash", "r1"));
  EXPECT_EQ(why_green_waits(seen, traffic), "");
}

TEST(Traffic, GoesToTheRevisionThatServes) {
  Observation seen = healthy();
  api::BlueGreenStatus status = under_way();
  status.traffic = api::Side::Green;
  set_status(seen, status);
  EXPECT_EQ(decide_traffic(seen).label, Label("openbao.org/revision", kGreen));
  status = {};
  status.phase = api::BlueGreenPhase::Idle;
  status.blue_revision = kGreen;
  set_status(seen, status);
  EXPECT_EQ(decide_traffic(seen).label, Label("openbao.org/revision", kGreen));
  EXPECT_EQ(why_green_waits(seen, decide_traffic(seen)), "");
}

TEST(Traffic, FollowsMostOfBluesPodsAndGreenWaitsForTheRest) {
  Observation seen = healthy();
  set_status(seen, under_way());
  seen.pods.at(2).revision = "r2";
  seen.stateful_set->current_revision = "r2";
  const Traffic traffic = decide_traffic(seen);
  EXPECT_EQ(traffic.label.second, "r1");
  EXPECT_EQ(why_green_waits(seen, traffic),
            "c-2 has other settings than the other servers, and has to restart first.");
  seen.pods.at(2).deleting = true;
  EXPECT_EQ(why_green_waits(seen, traffic), "");
}

TEST(Traffic, WithoutPodsIsWhatTheControllerMakesNext) {
  Observation seen = healthy();
  set_status(seen, under_way());
  seen.pods.clear();
  EXPECT_EQ(decide_traffic(seen).label.second, "r1");
  seen.stateful_set.reset();
  const Traffic traffic = decide_traffic(seen);
  EXPECT_FALSE(traffic.known);
  EXPECT_NE(why_green_waits(seen, traffic), "");
}

}  // namespace traffic_test
}  // namespace baokeeper::workload
