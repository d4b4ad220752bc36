// What `kubectl wait`, Flux and Argo CD are told: one line each, as "Ready Reconciling Stalled
// reason of Ready".
#include "baokeeper/status/summary.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace baokeeper::status {
namespace readiness_test {

api::Cluster cluster(std::string_view profile = "Development") {
  const std::string text = fmt::format(
      R"({{"metadata": {{"namespace": "ns", "name": "c", "uid": "u", "generation": 7}},
          "spec": {{"version": "2.6.2", "profile": "{}", "replicas": 3}}, "status": {{}}}})",
      profile);
  return api::parse_cluster(kube::parse_or_null(text).get_object()).value();
}

Facts running() {
  Facts facts;
  facts.initialized = true;
  facts.replicas = facts.ready = 3;
  return facts;
}

std::string told(const Facts& facts, const api::Cluster& of = cluster()) {
  const auto status = summarize(of, facts, "2026-11-23T03:00:00Z");
  const auto list = api::parse_conditions(kube::at(status, {"conditions"}));
  const auto* ready = api::find(list, "Ready");
  return fmt::format("{} {} {} {}",
                     to_string(ready->status),
                     to_string(api::find(list, "Reconciling")->status),
                     to_string(api::find(list, "Stalled")->status),
                     ready->reason);
}

TEST(Readiness, TrueWhereTheServersAreAsSpecSays) {
  EXPECT_EQ(told(running()), "True False False AsSpecified");
}

TEST(Readiness, AnEditGetsTimeToMendWhatStalled) {
  Facts facts = running();
  facts.settings_fail = true;
  facts.restarting = "A server crashes.";
  facts.edit_may_mend = true;
  EXPECT_EQ(told(facts), "False True False SpecChanged");
  facts.edit_may_mend = false;
  EXPECT_EQ(told(facts), "False False True SettingsFail");
}

TEST(Readiness, ARefusedEditIsStalledAtOnce) {
  Facts facts = running();
  facts.refused = true;
  facts.problems.push_back({"InvalidField", "spec.replicas is wrong.", true});
  facts.edit_may_mend = true;
  EXPECT_EQ(told(facts), "False False True InvalidField");
}

TEST(Readiness, FalseFromAnEditUntilItIsCarriedOut) {
  Facts facts = running();
  facts.observed = false;
  EXPECT_EQ(told(facts), "False True False SpecChanged");
  facts = running();
  facts.rolls_out = true;
  EXPECT_EQ(told(facts), "False True False SpecChanged");
  facts.restarting = "Servers restart.";
  EXPECT_EQ(told(facts), "False True False Restarting");
  facts = running();
  facts.upgrade.begins = true;
  EXPECT_EQ(told(facts), "False True False Upgrading");
}

TEST(Readiness, AServerThatIsAwayIsNobodysTaskYet) {
  Facts facts = running();
  facts.ready = 2;
  EXPECT_EQ(told(facts), "False False False NotReady");
}

TEST(Readiness, StalledWhereOnlyAPersonCanGoOn) {
  Facts facts = running();
  facts.refused = true;
  facts.problems = {{"InvalidField", "spec.x is wrong.", true}};
  EXPECT_EQ(told(facts), "False False True InvalidField");
  facts = running();
  facts.upgrade = {Upgrade::State::Failed, "PodNotReady", "It stopped.", "PodNotReady", "", ""};
  EXPECT_EQ(told(facts), "False False True PodNotReady");
  facts.upgrade = {Upgrade::State::TakenBack, "RollbackRequested", "Taken back.", "", "", ""};
  EXPECT_EQ(told(facts), "False False True RollbackRequested");
  EXPECT_EQ(told(running(), cluster("")), "False False True ProfileNotSet");
}

TEST(Readiness, AWarningStallsOnlyWhatDoesNotServe) {
  Facts facts = running();
  facts.problems = {{"TLSCertificateExpiring", "It ends soon.", true}};
  EXPECT_EQ(told(facts), "True False False AsSpecified");
  facts.ready = 0;
  EXPECT_EQ(told(facts), "False False True TLSCertificateExpiring");
  facts = running();
  facts.problems = {{"StorageShrinkNotSupported", "A volume cannot shrink.", true}};
  EXPECT_EQ(told(facts), "False False True StorageShrinkNotSupported");
}

TEST(Readiness, NobodyKnowsWhilePaused) {
  Facts facts = running();
  facts.paused = true;
  EXPECT_EQ(told(facts), "Unknown False False Paused");
}

}  // namespace readiness_test
}  // namespace baokeeper::status
