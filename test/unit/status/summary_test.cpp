#include "baokeeper/status/summary.hpp"

#include "baokeeper/status/workload_status.hpp"
#include "baokeeper/status/writer.hpp"

#include <gtest/gtest.h>

namespace baokeeper::status {
namespace summary_test {

constexpr std::string_view kNow = "2026-11-23T03:00:00Z";

api::Cluster cluster(std::string_view status = "{}") {
  const std::string text =
      R"({"metadata": {"namespace": "ns", "name": "c", "uid": "u", "generation": 7},
      "spec": {"version": "2.6.2", "profile": "Development", "replicas": 3, "storage": {"size": "1Gi"},
               "tls": {"enabled": true}}, "status": )" +
      std::string(status) + "}";
  return api::parse_cluster(kube::parse_or_null(text).get_object()).value();
}

Facts running() {
  Facts facts;
  facts.initialized = true;
  facts.replicas = facts.ready = 3;
  facts.servers_known = true;
  facts.active = {"c-0"};
  facts.versions = {"2.6.2", "2.6.2", "2.6.2"};
  return facts;
}

api::Condition condition(const kube::Object& status, std::string_view type) {
  const auto list = api::parse_conditions(kube::at(status, {"conditions"}));
  const auto* found = api::find(list, type);
  return found == nullptr ? api::Condition{} : *found;
}

TEST(Summary, ARunningCluster) {
  const auto status = summarize(cluster(), running(), kNow);
  EXPECT_EQ(kube::text_at(status, {"phase"}), "Running");
  EXPECT_EQ(kube::text_at(status, {"activeLeader"}), "c-0");
  EXPECT_EQ(kube::text_at(status, {"currentVersion"}), "2.6.2");
  EXPECT_EQ(kube::number_at(status, {"observedGeneration"}), 7);
  EXPECT_EQ(condition(status, "Available").status, api::ConditionStatus::True);
  EXPECT_EQ(condition(status, "Degraded").status, api::ConditionStatus::False);
  EXPECT_EQ(condition(status, "OpenBaoLeader").reason, "LeaderFound");
}

TEST(Summary, ServersOfAnEarlierReleaseSayWhatTheirRestartBrings) {
  Facts facts = running();
  facts.older_servers = {"c-0", "c-read-1"};
  auto restarting = condition(summarize(cluster(), facts, kNow), "Restarting");
  EXPECT_EQ(restarting.status, api::ConditionStatus::False);
  EXPECT_EQ(restarting.reason, "NewerTemplateWaits");
  EXPECT_NE(restarting.message.find(" c-0 and c-read-1 "), std::string::npos);
  EXPECT_EQ(restarting.message.find("restore"), std::string::npos);
  facts.reads_briefly = true;
  restarting = condition(summarize(cluster(), facts, kNow), "Restarting");
  EXPECT_NE(restarting.message.find("a restore fails whose upload takes longer than 30 s"),
            std::string::npos);
}

TEST(Summary, EqualFactsGiveEqualStatus) {
  const auto first = summarize(cluster(), running(), kNow);
  const auto again =
      summarize(cluster(kube::canonical_text(first)), running(), "2027-01-01T00:00:00Z");
  EXPECT_EQ(kube::canonical_text(first), kube::canonical_text(again));
  EXPECT_TRUE(already_so(first, again, kStatusManager));
}

TEST(Summary, ARefusedSpecComesBeforeAnUpgradeThatHasStopped) {
  Facts facts = running();
  facts.upgrade = {
      Upgrade::State::Failed, "DowngradeBlocked", "2.6.1 is earlier.", "DowngradeBlocked", "", ""};
  facts.problems = {{"ImageVersionMismatch", "spec.image has another tag.", true}};
  facts.refused = true;
  const auto told = condition(summarize(cluster(), facts, kNow), "Degraded");
  EXPECT_EQ(told.reason, "ImageVersionMismatch");
  EXPECT_EQ(told.message, "spec.image has another tag. Also: DowngradeBlocked.");
}

TEST(Summary, AHealthyProductionClusterHasFewConditions) {
  api::Cluster production = cluster(R"({"conditions": [{"type": "Paused", "status": "False"},
      {"type": "EtcdEncryptionWarning", "status": "False"}, {"type": "Restoring", "status": "False"}]})");
  production.spec["profile"] = "Hardened";
  production.spec["unseal"] = {{"type", "awskms"}};
  production.spec["backup"] = {{"schedule", "0 3 * * *"}};
  Facts facts = running();
  facts.tls_valid_until = "2028-01-01T00:00:00Z";
  facts.recovery_kit = {RecoveryKit::State::Ready, "RecoveryKitCurrent", "It is current."};
  facts.images.wanted = true;
  const auto status = summarize(production, facts, kNow);
  EXPECT_EQ(kube::array_at(status, {"conditions"}).size(), 12U);
  EXPECT_EQ(condition(status, "Degraded").reason, "AsSpecified");
  EXPECT_EQ(kube::text_at(status, {"reason"}), "AsSpecified");
  EXPECT_FALSE(status.contains("problems"));
}

TEST(Summary, AServerThatStaysAwayIsRecoveringNotInitializing) {
  Facts facts = running();
  facts.ready = 2;
  const auto before = kube::canonical_text(summarize(cluster(), running(), kNow));
  EXPECT_EQ(kube::text_at(summarize(cluster(before), facts, kNow), {"phase"}), "Running")
      << "a restart takes it away for seconds";
  facts.lacks_for_long = true;
  EXPECT_EQ(kube::text_at(summarize(cluster(before), facts, kNow), {"phase"}), "Recovering");
}

std::size_t count(const std::string& text, std::string_view words) {
  std::size_t found = 0;
  for (auto at = text.find(words); at != std::string::npos; at = text.find(words, at + 1)) {
    ++found;
  }
  return found;
}

TEST(Summary, SaysOnceWhereToLookIfTroubleLasts) {
  const std::string waits = "c-1 does not follow the leader yet. If this lasts, look at that pod.";
  Facts facts = running();
  facts.ready = 2;
  EXPECT_EQ(
      count(condition(summarize(cluster(), facts, kNow), "Available").message, "f this lasts"), 1);
  facts.restarting = waits;
  EXPECT_EQ(
      count(condition(summarize(cluster(), facts, kNow), "Available").message, "f this lasts"), 1);
  facts.restart_blocked = true;
  facts.problems = {{"RestartBlocked", "The restart waits: " + waits, false},
                    {"CrashLoopBackOff", "c-1 ends. If this lasts, look at that pod.", false},
                    {"CrashLoopBackOff", "c-2 ends. If this lasts, look at that pod.", false}};
  const auto status = summarize(cluster(), facts, kNow);
  for (const auto* type : {"Available", "Degraded"}) {
    EXPECT_EQ(count(condition(status, type).message, "f this lasts"), 1) << type;
  }
}

TEST(Summary, EveryProblemIsShown) {
  Facts facts = running();
  facts.problems = {{"UnsealKeyMissing", "Put it back.", true},
                    {Reason::from_text("B"), "b", false}};
  const auto degraded = condition(summarize(cluster(), facts, kNow), "Degraded");
  EXPECT_EQ(degraded.reason, "UnsealKeyMissing");
  EXPECT_EQ(degraded.message, "Put it back. Also: B.");
}

TEST(Summary, MixedVersionsKeepTheVersionBefore) {
  Facts facts = running();
  facts.versions = {"2.7.2", "2.6.2", "2.6.2"};
  EXPECT_EQ(kube::text_at(summarize(cluster(R"({"currentVersion": "2.6.2"})"), facts, kNow),
                          {"currentVersion"}),
            "2.6.2");
}

TEST(Summary, AnUpgradeIsAPhaseAndACondition) {
  using State = Upgrade::State;
  Facts facts = running();
  facts.ready = 2;
  facts.upgrade = {State::Running, "", "From 2.6.2 to 2.7.2.", "", "", ""};
  const auto status = summarize(cluster(R"({"phase": "Running"})"), facts, kNow);
  EXPECT_EQ(kube::text_at(status, {"phase"}), "Upgrading");
  EXPECT_EQ(condition(status, "Upgrading").status, api::ConditionStatus::True);
  EXPECT_EQ(condition(status, "Upgrading").reason, "InProgress");
  facts.upgrade.state = State::Paused;
  EXPECT_EQ(condition(summarize(cluster(), facts, kNow), "Upgrading").reason, "UpgradePaused");
}

TEST(Summary, AStoppedUpgradeComesBeforeOtherTrouble) {
  Facts facts = running();
  facts.upgrade = {
      Upgrade::State::Failed, "PodNotReady", "c-2 does not start.", "PodNotReady", "", ""};
  facts.problems = {{"CrashLoopBackOff", "c-2 ends.", false}};
  const auto status = summarize(cluster(), facts, kNow);
  EXPECT_EQ(kube::text_at(status, {"phase"}), "Failed");
  EXPECT_EQ(condition(status, "Upgrading").status, api::ConditionStatus::False);
  EXPECT_EQ(condition(status, "Upgrading").reason, "PodNotReady");
  EXPECT_EQ(condition(status, "Degraded").reason, "PodNotReady");
  EXPECT_EQ(condition(status, "Degraded").message, "c-2 does not start. Also: CrashLoopBackOff.");
}

TEST(Summary, ALockInTheWayIsAConditionForAsLongAsItIs) {
  Facts facts = running();
  facts.upgrade = {
      Upgrade::State::Waiting, "", "It waits.", "", "HeldByRestore", "openbaorestore/r holds it."};
  const auto status = summarize(cluster(), facts, kNow);
  EXPECT_EQ(condition(status, "OperationLockBlocked").reason, "HeldByRestore");
  EXPECT_EQ(condition(status, "Upgrading").reason, "UpgradePending");
  EXPECT_EQ(kube::text_at(status, {"phase"}), "Running");
  const auto after = summarize(cluster(kube::canonical_text(status)), running(), kNow);
  EXPECT_EQ(condition(after, "OperationLockBlocked").type, "");
  EXPECT_EQ(condition(after, "Upgrading").type, "");
}

TEST(Summary, PausedClaimsNothingThatNobodyLooksAt) {
  Facts facts = running();
  facts.paused = true;
  facts.servers_known = false;
  const auto before = kube::canonical_text(summarize(cluster(), running(), kNow));
  EXPECT_EQ(kube::text_at(summarize(cluster(before), facts, kNow), {"phase"}), "Running");
  facts.ready = 0;
  const auto status = summarize(cluster(before), facts, kNow);
  EXPECT_FALSE(status.contains("phase")) << "nobody brings the pods back";
  EXPECT_FALSE(status.contains("activeLeader"));
  EXPECT_EQ(condition(status, "OpenBaoLeader").reason, "Paused");
  EXPECT_EQ(condition(status, "OpenBaoSealed").reason, "Paused");
  EXPECT_EQ(condition(status, "Paused").status, api::ConditionStatus::True);
  EXPECT_EQ(condition(status, "Available").status, api::ConditionStatus::Unknown);
}

TEST(Summary, LeadershipThatMovesIsNoTrouble) {
  const auto before = kube::canonical_text(summarize(cluster(), running(), kNow));
  Facts facts = running();
  facts.active = {"c-0", "c-2"};
  facts.leadership_moves = true;
  const auto moving = summarize(cluster(before), facts, kNow);
  EXPECT_EQ(condition(moving, "OpenBaoLeader").reason, "LeaderFound");
  EXPECT_EQ(kube::text_at(moving, {"activeLeader"}), "c-0");
  facts.leadership_moves = false;
  EXPECT_EQ(condition(summarize(cluster(before), facts, kNow), "OpenBaoLeader").reason,
            "MultipleLeaders");
}

TEST(Summary, AClusterThatWasRefusedFromTheBeginningIsNoClusterYet) {
  auto refused = cluster();
  refused.spec["profile"] = "Hardened";
  Facts facts;
  facts.refused = true;
  facts.replicas = 3;
  facts.problems = {{"InvalidField", "spec.replicas must be odd.", true}};
  const auto status = summarize(refused, facts, kNow);
  EXPECT_EQ(condition(status, "ProductionReady").reason, "NotInitialized");
  for (const auto* type : {"OpenBaoLeader", "OpenBaoSealed"}) {
    EXPECT_EQ(condition(status, type).message,
              "No server has been started yet. Condition Degraded says what has to change first.");
  }
}

TEST(Summary, AWarningIsTrueOnlyWhileSomebodyHasSomethingToDo) {
  Facts facts = running();
  const auto settled = summarize(cluster(), facts, kNow);
  for (const auto* type : {"EtcdEncryptionWarning", "SecurityRisk"}) {
    EXPECT_NE(condition(settled, type).status, api::ConditionStatus::True) << type;
  }
  facts.root_token_kept = true;
  EXPECT_EQ(condition(summarize(cluster(), facts, kNow), "SecurityRisk").reason, "RootTokenStored");
  auto hardened = cluster();
  hardened.spec["profile"] = "Hardened";
  EXPECT_EQ(condition(summarize(hardened, facts, kNow), "ProductionReady").reason,
            "StaticUnsealInUse");
  hardened.spec["unseal"] = {{"type", "awskms"}, {"awskms", kube::Object{}}};
  EXPECT_EQ(condition(summarize(hardened, facts, kNow), "ProductionReady").status,
            api::ConditionStatus::True);
}

TEST(Summary, AnAuditLogInPlainTextIsASecurityRisk) {
  const auto risk_with = [](const kube::json::value& raw) {
    auto audited = cluster();
    audited.spec["audit"] = kube::json::array{kube::Object{
        {"path", "raw"}, {"type", "file"}, {"options", kube::Object{{"log_raw", raw}}}}};
    return condition(summarize(audited, running(), kNow), "SecurityRisk");
  };
  for (const char* raw : {"true", "1", R"("T")", R"("true")"}) {
    EXPECT_EQ(risk_with(kube::json::parse(raw)).reason, "AuditLogHasSecrets") << raw;
  }
  for (const char* raw : {"false", "null", R"("")", R"("0")"}) {
    EXPECT_EQ(risk_with(kube::json::parse(raw)).status, api::ConditionStatus::False) << raw;
  }
}

TEST(Summary, AnAuditOptionThatTheServerDoesNotGetIsNoRisk) {
  auto audited = cluster();
  audited.spec["audit"] = kube::json::parse(
      R"([{"path":"a","type":"file","fileOptions":{"filePath":"stdout"},"options":{"log_raw":true}}])");
  EXPECT_EQ(condition(summarize(audited, running(), kNow), "SecurityRisk").status,
            api::ConditionStatus::False);
}

TEST(Summary, ATransitSealWithoutTlsIsASecurityRisk) {
  const auto risk_with = [](const char* address) {
    auto sealed = cluster();
    sealed.spec["unseal"] = {{"type", "transit"}, {"transit", kube::Object{{"address", address}}}};
    return condition(summarize(sealed, running(), kNow), "SecurityRisk");
  };
  EXPECT_EQ(risk_with("http://keys.security.svc:8200").reason, "TransitWithoutTLS");
  EXPECT_EQ(risk_with("https://keys.security.svc:8200").status, api::ConditionStatus::False);
}

TEST(Summary, WhatWasNotAskedIsNotUnsaid) {
  const auto before = kube::canonical_text(summarize(cluster(), running(), kNow));
  Facts facts = running();
  facts.servers_known = false;
  facts.active.clear();
  const auto status = summarize(cluster(before), facts, kNow);
  EXPECT_EQ(condition(status, "OpenBaoLeader").reason, "LeaderFound");
  EXPECT_EQ(kube::text_at(status, {"activeLeader"}), "c-0");
}

TEST(Summary, AClusterBecomesAvailableOnlyWithALeader) {
  Facts leaderless = running();
  leaderless.active.clear();
  EXPECT_EQ(condition(summarize(cluster(), leaderless, kNow), "Available").reason, "NoLeader");

  const api::Cluster available =
      cluster(kube::canonical_text(summarize(cluster(), running(), kNow)));
  EXPECT_EQ(condition(summarize(available, leaderless, kNow), "Available").reason,
            "AllReplicasReady")
      << "an election is no outage";
  leaderless.leaderless = true;
  EXPECT_EQ(condition(summarize(available, leaderless, kNow), "Available").reason, "NoLeader");
}

TEST(Summary, ARestartThatStandsStillIsSaidOfAReadyCluster) {
  Facts facts = running();
  facts.restarting = "2 servers say that they are active; a restart waits for exactly one.";
  EXPECT_EQ(condition(summarize(cluster(), facts, kNow), "Available").message,
            "3 of 3 servers are ready.");
  facts.restart_blocked = true;
  const auto available = condition(summarize(cluster(), facts, kNow), "Available");
  EXPECT_EQ(available.reason, "AllReplicasReady");
  EXPECT_NE(available.message.find(facts.restarting), std::string::npos);
}

TEST(Summary, AGenerationThatWasNotActedOnIsNotObserved) {
  Facts facts = running();
  facts.observed = false;
  EXPECT_EQ(kube::number_at(summarize(cluster(R"({"observedGeneration": 6})"), facts, kNow),
                            {"observedGeneration"}),
            6);
  EXPECT_FALSE(summarize(cluster(), facts, kNow).contains("observedGeneration"));
}

TEST(Summary, PausedIsSaidOfARefusedSpecToo) {
  Facts facts;
  facts.paused = facts.refused = true;
  facts.problems = {{"InvalidField", "spec.replicas must be 1, 3 or 5", true}};
  const auto status = summarize(cluster(), facts, kNow);
  EXPECT_EQ(condition(status, "Paused").status, api::ConditionStatus::True);
  EXPECT_EQ(condition(status, "Degraded").reason, "InvalidField");
}

TEST(Summary, WithoutAProfileEveryConditionThatHangsOnItSaysSo) {
  auto unset = cluster();
  unset.spec.erase("profile");
  Facts facts;
  facts.refused = true;
  facts.problems = {{"ProfileNotSet", "spec.profile is empty", true}};
  const auto status = summarize(unset, facts, kNow);
  for (const auto* type : {"Available", "Degraded", "TLSReady", "ProductionReady"}) {
    EXPECT_EQ(condition(status, type).reason, "ProfileNotSet") << type;
  }
}

TEST(Summary, AppArmorIsSaidWhereItIsAskedFor) {
  constexpr auto kType = "NodeSecurityCapabilityMismatch";
  EXPECT_EQ(condition(summarize(cluster(), running(), kNow), kType).type, "");
  Facts facts = running();
  facts.app_armor_wanted = true;
  EXPECT_EQ(condition(summarize(cluster(), facts, kNow), kType).reason, "Ready");
  facts.ready = 2;
  facts.app_armor_refused = "The node of pod c-2 has no AppArmor.";
  const auto refused = summarize(cluster(), facts, kNow);
  EXPECT_EQ(condition(refused, kType).status, api::ConditionStatus::True);
  facts.app_armor_refused.clear();
  const auto before = kube::canonical_text(refused);
  EXPECT_EQ(condition(summarize(cluster(before), facts, kNow), kType).reason, "AppArmorUnsupported")
      << "its successor has not run yet";
  facts.ready = 3;
  EXPECT_EQ(condition(summarize(cluster(before), facts, kNow), kType).reason, "Ready");
}

TEST(Summary, ADeletionSaysWhatItWaitsFor) {
  Facts facts;
  facts.progress = "these pods to end: c-0";
  const auto before = kube::canonical_text(summarize(cluster(), running(), kNow));
  const auto status = summarize_deletion(cluster(before), facts, kNow);
  EXPECT_EQ(condition(status, "Available").reason, "Deleting");
  EXPECT_NE(condition(status, "Available").message.find("c-0"), std::string::npos);
  EXPECT_EQ(kube::text_at(status, {"phase"}), "Running");
  EXPECT_EQ(condition(status, "Degraded").reason, "AsSpecified");
  facts.problems = {{"Forbidden", "Secret c-tls-ca could not be retained: no", false}};
  EXPECT_EQ(condition(summarize_deletion(cluster(before), facts, kNow), "Degraded").reason,
            "Forbidden");
}

TEST(WorkloadStatus, RoundTrip) {
  WorkloadStatus status;
  status.initialized = true;
  status.initialization_started_at = "t1";
  status.self_init_failed_hash = "h";
  status.self_init_attempts = 3;
  status.self_init_applied = api::SelfInitRecord{"h", true, true, "a"};
  status.autopilot_hash = "a";
  status.last_error = LastError{Reason::from_text("R"), "m", "t3"};
  EXPECT_EQ(parse_workload_status(to_json(status)), status);
  EXPECT_EQ(parse_workload_status(kube::Object{}), WorkloadStatus{});
}

TEST(Writer, AVanishedMemberIsADifference) {
  const auto has =
      kube::parse_or_null(R"({"phase": "Running", "activeLeader": "c-0"})").get_object();
  const auto wants = kube::parse_or_null(R"({"phase": "Running"})").get_object();
  EXPECT_FALSE(already_so(has, wants, kStatusManager));
  EXPECT_TRUE(already_so(has, has, kStatusManager));
}

}  // namespace summary_test
}  // namespace baokeeper::status
