// recover, switch-over and rejoin: nothing is given up without the person's word.
#include "played_kubectl.hpp"

#include <gmock/gmock.h>

namespace worst_day_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using testing::HasSubstr;

constexpr const char* kSurveyed =
    R"({"phase": "AwaitingApproval", "request": "0a1b2c3d", "nonce": "feedf00d",
  "proposed": "vault-2", "volumes": [
    {"server": "vault-0", "state": "Data", "term": 3, "index": 173},
    {"server": "vault-1", "state": "Unreadable", "message": "node n1 starts no pod"},
    {"server": "vault-2", "state": "Data", "term": 4, "index": 145, "lastWrite": "2026-12-24T12:00:00Z"}]})";
constexpr const char* kRecovered =
    R"({"phase": "Idle", "completedAt": "2026-12-24T13:00:20Z", "message": "It runs."})";
constexpr const char* kDiverged =
    R"({"phase": "Leading", "nonce": "feedf00d", "waitingReason": "SitesDiverged",
        "peerLeader": "west-0"})";

struct PluginWorstDay : testing::Test {
  PluginWorstDay() { stage.kubectl.answer("annotate ", Answer{}); }

  /// What the next reading of the cluster finds in status.
  void next(const char* block, const char* json) {
    kube::Object cluster = ready_cluster();
    kube::make_at(cluster, {"status"})[block] = kube::json::parse(json);
    stage.kubectl.answer("get openbaoclusters", cluster);
  }
  std::string said() const { return stage.out.str() + stage.err.str(); }

  Stage stage;
};

TEST_F(PluginWorstDay, RecoverShowsTheSurveyAndAScriptHasToRepeatTheNonce) {
  next("recovery", "{}");
  next("recovery", kSurveyed);
  EXPECT_EQ(stage.run({"recover", "vault"}), kMistyped);
  EXPECT_THAT(said(), HasSubstr("vault-1 may have newer data"));
  EXPECT_THAT(said(), HasSubstr("--from vault-2 --nonce feedf00d"));
  EXPECT_NE(stage.kubectl.asked("openbao.org/recover=0a1b2c3d"), "");
  EXPECT_EQ(stage.kubectl.asked("recover-from"), "");
}

TEST_F(PluginWorstDay, RecoverFollowsASurveyThatRuns) {
  next("recovery", R"({"phase": "Survey", "request": "0a1b2c3d"})");
  next("recovery", kSurveyed);
  EXPECT_EQ(stage.run({"recover", "vault"}), kMistyped);
  EXPECT_THAT(said(), HasSubstr("--from vault-2 --nonce feedf00d"));
  EXPECT_EQ(stage.kubectl.asked("annotate"), "");
}

TEST_F(PluginWorstDay, RecoverApprovesWithTheNonceThatWasTyped) {
  next("recovery", kSurveyed);
  next("recovery", kRecovered);
  stage.world.terminal = true;
  stage.in.str("feedf00d\n");
  EXPECT_EQ(stage.run({"recover", "vault", "--from", "vault-0"}), kDone) << said();
  EXPECT_NE(stage.kubectl.asked("recover-from=vault-0:feedf00d"), "");
}

TEST_F(PluginWorstDay, RecoverApprovesNeitherAnotherNonceNorAVolumeWithoutData) {
  next("recovery", kSurveyed);
  EXPECT_EQ(stage.run({"recover", "vault", "--nonce", "12345678"}), kNotDone);
  EXPECT_EQ(stage.run({"recover", "vault", "--nonce", "feedf00d", "--from", "vault-1"}), kMistyped);
  EXPECT_EQ(stage.kubectl.asked("annotate"), "");
}

TEST_F(PluginWorstDay, RecoverIsNotCancelledOnceTheNewServerRuns) {
  next("recovery", R"({"phase": "Recovering"})");
  EXPECT_EQ(stage.run({"recover", "vault", "--cancel"}), kNotDone);
  EXPECT_EQ(stage.kubectl.asked("annotate"), "");
}

TEST_F(PluginWorstDay, SwitchOverSaysWhyItWasRefused) {
  next("standby", R"({"phase": "Following", "nonce": "feedf00d"})");
  next("standby", R"({"phase": "Following", "nonce": "0ddba11a", "message": "east-1 is away."})");
  EXPECT_EQ(stage.run({"switch-over", "vault"}), kNotDone);
  EXPECT_NE(stage.kubectl.asked("switch-over=feedf00d"), "");
  EXPECT_THAT(said(), HasSubstr("ast-1 is away"));
}

TEST_F(PluginWorstDay, RejoinNeedsAYes) {
  next("standby", kDiverged);
  next("standby", kDiverged);
  next("standby", R"({"phase": "Following", "nonce": "0ddba11a"})");
  EXPECT_EQ(stage.run({"rejoin", "vault"}), kMistyped);
  EXPECT_EQ(stage.kubectl.asked("annotate"), "");
  EXPECT_EQ(stage.run({"rejoin", "vault", "--yes"}), kDone) << said();
}

TEST_F(PluginWorstDay, RejoinWaitsUntilTheOperatorHasSeenThePromotion) {
  next("standby", R"({"phase": "Leading", "nonce": "feedf00d"})");
  next("standby", kDiverged);
  next("standby", R"({"phase": "Following", "nonce": "0ddba11a"})");
  EXPECT_EQ(stage.run({"rejoin", "vault", "--yes"}), kDone) << said();
}

TEST_F(PluginWorstDay, RejoinLeavesNoRequestWhileTheOtherSiteIsAway) {
  next("standby", R"({"phase": "Leading", "nonce": "feedf00d", "waitingReason": "SitesDiverged"})");
  EXPECT_EQ(stage.run({"rejoin", "vault", "--yes"}), kNotDone) << said();
  EXPECT_EQ(stage.kubectl.asked("annotate"), "");
}

TEST_F(PluginWorstDay, AStandbyWithoutALeaderIsNoOutage) {
  kube::Object cluster = ready_cluster();
  kube::make_at(cluster, {"status"}).erase("activeLeader");
  stage.kubectl.answer("get pods --selector=openbao-active=true", Answer{});
  kube::make_at(cluster, {"spec", "standby"})["peer"] = {{"name", "east"}, {"namespace", "far"}};
  const auto phases = {"Following", "Joining"};
  for (const char* phase : phases) {
    kube::make_at(cluster, {"status", "standby"})["phase"] = phase;
    stage.kubectl.answer("get openbaoclusters", cluster);
  }
  for (const char* phase : phases) {
    EXPECT_EQ(stage.run({"exec", "vault", "--", "bao", "status"}), kNotDone);
    EXPECT_THAT(said(), HasSubstr("vault is a standby")) << phase;
    EXPECT_THAT(said(), Not(HasSubstr("No server leads"))) << phase;
    EXPECT_THAT(said(), testing::ContainsRegex("cluster east in.namespace far")) << phase;
  }
}

}  // namespace worst_day_test
