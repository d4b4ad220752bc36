// Each pre-flight row: what refuses it, what cannot be asked, and what overrides it.
#include "../../../../src/operations/rolling/decide_phases.hpp"
#include "../../../../src/operations/upgrade/between_versions.hpp"
#include "../../../../src/operations/upgrade/preflight.hpp"
#include "../../../../src/operations/upgrade/preflight_checks.hpp"
#include "upgrade_cluster.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <set>

namespace baokeeper::operations::upgrade {
namespace upgrade_preflight_test {

using enum api::CheckVerdict;
using PreflightResultKind = PreflightResult::Kind;

const api::UpgradeCheck& check_of(const PreflightResult& result, std::string_view name) {
  const auto found = std::find_if(result.checks.begin(), result.checks.end(), [&](const auto& row) {
    return row.name == name;
  });
  EXPECT_NE(found, result.checks.end()) << name;
  return *found;
}

struct Bent {
  const char* name;
  api::CheckVerdict verdict;
  const char* words;  // part of the message
  void (*bend)(Record&, Observation&);
};

const std::vector<Bent>& bent_clusters() {
  static const std::vector<Bent> rows{
      {"SnapshotPossible",
       Refused,
       "needs spec.backup",
       [](Record&, Observation& seen) { seen.wish.snapshot_first = true; }},
      {"SnapshotPossible",
       Unknown,
       "could not be read yet",
       [](Record&, Observation& seen) {
         seen.wish.snapshot_first = true;
         seen.next_snapshot.emplace();
       }},
      {"SnapshotPossible",
       Refused,
       "Secret s3 is missing.",
       [](Record&, Observation& seen) {
         seen.wish.snapshot_first = true;
         seen.next_snapshot.emplace();
         seen.snapshot_secrets = SecretsView{
             SecretTrouble{"spec.backup", "BackupSecretMissing", "Secret s3 is missing."}};
       }},
      {"VersionGrammar",
       Refused,
       "latest",
       [](Record& record, Observation&) { record.upgrade->target_version = "latest"; }},
      {"VersionGrammar",
       Refused,
       "v2.7",
       [](Record& record, Observation&) { record.upgrade->target_version = "v2.7"; }},
      {"NoDowngrade",
       Refused,
       "earlier than 2.6.2",
       [](Record& record, Observation&) {
         record.upgrade->target_version = "2.6.1";
         record.upgrade->target_image = image_of("2.6.1");
       }},
      {"NoDowngrade",
       Refused,
       "earlier",
       [](Record& record, Observation&) {
         record.upgrade->target_version = "2.6.2-rc10";  // a release to its pre-release
         record.upgrade->target_image = "openbao:rc";
       }},
      {"StandbysForward",
       Refused,
       "set spec.version to 2.7.2",
       [](Record& record, Observation&) {
         record.upgrade->from_version = "2.5.5";
         record.upgrade->target_version = "2.6.2";
         record.upgrade->target_image = image_of("2.6.2");
       }},
      {"ImageMatchesVersion",
       Refused,
       "tagged",
       [](Record& record, Observation&) { record.upgrade->target_image = "r:5000/openbao:2.7.1"; }},
      {"ImageMatchesVersion",
       Refused,
       "no image reference",
       [](Record& record, Observation&) { record.upgrade->target_image = "open bao:2.7.2"; }},
      {"PodsReady",
       Refused,
       "c-1 is not Ready: ErrImagePull",
       [](Record&, Observation& seen) {
         seen.pods.at(1).ready = false;
         seen.pods.at(1).waiting_reason = "ErrImagePull";
       }},
      {"PodsReady",
       Refused,
       "number of servers",
       [](Record&, Observation& seen) { seen.stateful_set->replicas = 5; }},
      {"PodsReady",
       Refused,
       "StatefulSet",
       [](Record&, Observation& seen) { seen.stateful_set.reset(); }},
      {"ServersHealthy",
       Refused,
       "c-2 is sealed",
       [](Record&, Observation& seen) { seen.servers.at(2).sealed = true; }},
      {"ServersHealthy",
       Unknown,
       "c-2 does not answer",
       [](Record&, Observation& seen) { seen.servers.at(2) = ServerView{}; }},
      {"OneLeader",
       Refused,
       "No server",
       [](Record&, Observation& seen) { seen.servers.at(0).active = false; }},
      {"OneLeader",
       Refused,
       "More than one",
       [](Record&, Observation& seen) { seen.servers.at(1).active = true; }},
      {"OneLeader",
       Refused,
       "does not name it leader",
       [](Record&, Observation& seen) { seen.raft->read_from = "c-1"; }},
      {"OneLeader",
       Unknown,
       "could not be read",
       [](Record&, Observation& seen) { seen.raft.reset(); }},
      {"ServersVote",
       Refused,
       "c-1 is not a voter",
       [](Record&, Observation& seen) { seen.raft->peers[1].voter = false; }},
      {"ServersVote",
       Refused,
       "old-0",
       [](Record&, Observation& seen) { seen.raft->peers.push_back({"old-0", true, false}); }},
      {"ServersFollow",
       Refused,
       "c-1 does not follow",
       [](Record&, Observation& seen) { seen.servers.at(1).applied_index = 1; }},
      {"ServersFollow",
       Unknown,
       "no commit was made",
       [](Record&, Observation& seen) { seen.servers.at(1).commit_after_start.reset(); }},
      {"Quorum",
       Refused,
       "quorum",
       [](Record&, Observation& seen) {
         seen.servers.at(1).sealed = seen.servers.at(2).sealed = true;
       }},
      {"AutopilotHealthy",
       Refused,
       "unhealthy",
       [](Record&, Observation& seen) { seen.autopilot->healthy = false; }},
      {"AutopilotHealthy",
       Refused,
       "no server may fail",
       [](Record&, Observation& seen) { seen.autopilot->failure_tolerance = 0; }},
      {"AutopilotHealthy",
       Unknown,
       "could not be read",
       [](Record&, Observation& seen) { seen.autopilot.reset(); }},
      {"ClaimsBound",
       Refused,
       "not bound",
       [](Record&, Observation& seen) { seen.claims.at(1).bound = false; }},
      {"ClaimsBound",
       Refused,
       "nearly full",
       [](Record&, Observation& seen) { seen.claims.at(1).nearly_full = true; }},
      {"ClaimsBound",
       Unknown,
       "not found",
       [](Record&, Observation& seen) { seen.claims.erase(2); }},
      {"ExecutorLogin",
       Refused,
       "unknown role",
       [](Record&, Observation& seen) { seen.login = LoginView{false, "unknown role"}; }},
      {"ExecutorLogin",
       Unknown,
       "not tried",
       [](Record&, Observation& seen) { seen.login.reset(); }},
      {"StandbyFirst",
       Refused,
       "west-0 of the standby runs 2.6.2",
       [](Record&, Observation& seen) { seen.standbys = {{"west-0", "2.6.2"}}; }},
      {"SealSupported",
       Refused,
       "awskms",
       [](Record&, Observation& seen) { seen.seal_type = "awskms"; }},
      {"SealSupported",
       Unknown,
       "could not be read",
       [](Record&, Observation& seen) { seen.seal_type.reset(); }},
      {"MountsSupported",
       Refused,
       "auth/ldap/ in namespace team/a",
       [](Record&, Observation& seen) {
         seen.mounts->push_back({"team/a", "ldap/", "auth", "ldap"});
       }},
      {"MountsSupported",
       Refused,
       "and 1 more",
       [](Record&, Observation& seen) {
         seen.mounts->push_back({"", "ad/", "secret", "openldap"});
         seen.mounts->push_back({"", "radius/", "auth", "radius"});
       }},
      {"MountsSupported",
       Unknown,
       "Mounts cannot be checked for 2.7.2: 403 (scan).",
       [](Record&, Observation& seen) {
         seen.mounts.reset();
         seen.mounts_trouble = "403 (scan)";
       }},
      {"MountsSupported",
       Unknown,
       "if none has type kerberos, ldap, openldap, radius, add MountsSupported to "
       "spec.upgrade.skipChecks.",
       [](Record&, Observation& seen) {
         seen.mounts.reset();
         seen.mounts_withheld = true;
       }},
      {"PluginsMatch",
       Refused,
       "was registered by hand",
       [](Record&, Observation& seen) {
         seen.plugins = {servers::PluginVerdict::Kind::Conflict, "It was registered by hand."};
       }},
      {"PluginsMatch",
       Refused,
       "Remove spec.configuration.plugin.downloadBehavior",
       [](Record&, Observation& seen) {
         seen.registration = Registration::BeginsWithOptionalDownloads;
       }},
      {"PluginsMatch",
       Unknown,
       "catalog could not be read",
       [](Record&, Observation& seen) { seen.registration = Registration::Begins; }},
      {"MountsSupported",
       Unknown,
       "2.7.2: the operator cannot log in: no token.",
       [](Record&, Observation& seen) {
         seen.mounts.reset();
         seen.login = LoginView{false, "no token", true};
       }},
  };
  return rows;
}

TEST(Preflight, AHealthyClusterPassesEveryRow) {
  const Observation seen = healthy();
  const auto result = preflight(running(seen), seen);
  EXPECT_EQ(result.kind, PreflightResultKind::Passed) << result.message;
  EXPECT_EQ(result.checks.size(), checks().size());
  for (const auto& check : result.checks) {
    EXPECT_EQ(check.verdict, Passed) << check.name;
    EXPECT_TRUE(check.message.empty()) << check.name;
  }
}

TEST(Preflight, PassesWhereOpenBaoDoesNotTellTheOperatorWhoVotes) {
  Observation seen = healthy();
  seen.raft = servers::as_they_say(seen);
  seen.autopilot.reset();
  seen.raft_withheld = true;
  const auto result = preflight(running(seen), seen);
  EXPECT_EQ(result.kind, PreflightResultKind::Passed) << result.message;
  for (const auto* name : {"ServersVote", "AutopilotHealthy"}) {
    EXPECT_NE(check_of(result, name).message.find("does not let the operator"), std::string::npos);
  }
}

TEST(Preflight, EachTroubleIsFoundByItsRow) {
  for (const Bent& row : bent_clusters()) {
    Observation seen = healthy();
    Record record = running(seen);
    row.bend(record, seen);
    const auto result = preflight(record, seen);
    const auto& check = check_of(result, row.name);
    EXPECT_EQ(check.verdict, row.verdict) << row.name << ": " << row.words;
    EXPECT_NE(check.message.find(row.words), std::string::npos)
        << row.name << ": " << check.message;
    EXPECT_NE(result.kind, PreflightResultKind::Passed)
        << row.name << ": a check that did not pass lets nothing by";
    EXPECT_FALSE(result.reason.empty());
    seen.wish.version = record.upgrade->target_version;
    seen.wish.image = record.upgrade->target_image;
    const Step step = decide(record, seen);
    EXPECT_TRUE(step.kind == Step::Kind::Wait || step.kind == Step::Kind::Fail ||
                step.act == Act::MakeCommit)
        << row.name;
  }
}

TEST(Preflight, EachRowHasACaseExceptWhereNothingIsKnownToRefuse) {
  std::set<std::string_view> covered{"VersionStep", "ConfigKnown"};
  for (const Bent& row : bent_clusters()) {
    covered.insert(row.name);
  }
  for (const CheckRow& row : checks()) {
    EXPECT_EQ(covered.count(row.name), 1U) << row.name;
  }
}

TEST(Preflight, AKeyThatTheTargetLacksIsFoundAmongThoseThatAreRendered) {
  const std::vector<std::string_view> lacks{"listener.tcp.old_key"};
  const std::vector<std::string> keys{"listener.tcp", "listener.tcp.old_key", "ui"};
  EXPECT_EQ(find_removed_key(lacks, keys, "2.9.0").verdict, Refused);
  EXPECT_NE(find_removed_key(lacks, keys, "2.9.0").message.find("old_key"), std::string::npos);
  EXPECT_EQ(find_removed_key(lacks, std::nullopt, "2.9.0").verdict, Unknown);
  EXPECT_EQ(find_removed_key(lacks, std::vector<std::string>{"ui"}, "2.9.0").verdict, Passed);
  EXPECT_EQ(find_removed_key({}, std::nullopt, "2.9.0").verdict, Passed);
}

TEST(Preflight, WithoutARoleForStepDownJobsItPassesAndSaysSo) {
  Observation seen = healthy(3, 2);
  seen.wish.step_down_jobs = false;
  const Record record = running(seen);
  const auto result = preflight(record, seen);
  EXPECT_EQ(result.kind, PreflightResultKind::Passed) << result.message;
  const auto& check = check_of(result, "ExecutorLogin");
  EXPECT_EQ(check.verdict, Passed);
  EXPECT_NE(check.message.find("spec.upgrade.jwtAuthRole"), std::string::npos) << check.message;
  EXPECT_EQ(advance_from(UpgradePhase::PullImage, record, seen).phase, UpgradePhase::AcceptTemplate)
      << "leadership is not placed";
  seen.wish.step_down_jobs = true;
  EXPECT_EQ(advance_from(UpgradePhase::PullImage, record, seen).phase, UpgradePhase::PlaceLeader);
}

TEST(Preflight, AMissingLoginSaysWhereToPutOne) {
  Observation seen = healthy();
  seen.raft.reset();
  seen.login = LoginView{false, "no root token is kept", true};
  const auto result = preflight(running(seen), seen);
  EXPECT_NE(result.kind, PreflightResultKind::Passed);
  EXPECT_NE(result.message.find("The operator has no login"), std::string::npos) << result.message;
  EXPECT_NE(check_of(result, "ExecutorLogin").message.find("Secret c-root-token"),
            std::string::npos);
}

TEST(Preflight, OnlyOverridableRowsAreOverridden) {
  for (const Bent& bent : bent_clusters()) {
    Observation seen = healthy();
    Record record = running(seen);
    bent.bend(record, seen);
    seen.wish.skip_checks = {bent.name};
    const auto result = preflight(record, seen);
    const auto row = std::find_if(
        checks().begin(), checks().end(), [&](const CheckRow& r) { return r.name == bent.name; });
    EXPECT_EQ(check_of(result, bent.name).verdict, row->overridable ? Overridden : bent.verdict)
        << bent.name;
    EXPECT_FALSE(check_of(result, bent.name).message.empty()) << "it stays visible";
  }
}

TEST(Preflight, WhatPassesByItselfIsWaitedForUntilTheDeadline) {
  Observation seen = healthy();
  Record record = running(seen);
  seen.autopilot->healthy = false;
  const Step step = decide(record, seen);
  EXPECT_EQ(step.kind, Step::Kind::Wait);
  EXPECT_EQ(step.until, kNow + minutes(2));
  EXPECT_FALSE(after(record, step, seen).upgrade->checks.empty()) << "shown at once";
  seen.now += minutes(2);
  seen.looked_again = seen.now;
  const Step late = decide(record, seen);
  EXPECT_EQ(late.kind, Step::Kind::Fail);
  EXPECT_EQ(late.reason, "ClusterNotReady");
  EXPECT_FALSE(after(record, late, seen).lock);
}

TEST(Preflight, AServerWithoutAnImageGetsTheNewOneOfTheSameVersion) {
  Observation seen = healthy();
  Record record = running(seen);
  PodView& pod = seen.pods.at(0);
  pod.ready = pod.running = false;
  pod.lacks_image = true;
  EXPECT_EQ(decide(record, seen).kind, Step::Kind::Wait) << "it would be alone with 2.7.2";
  record.upgrade->target_version = seen.wish.version = "2.6.2";
  record.upgrade->target_image = seen.wish.image = "mirror.example.org/openbao:2.6.2";
  const Step step = decide(record, seen);
  EXPECT_EQ(step.act, Act::MendImage);
  EXPECT_EQ(step.ordinal, 0);
  EXPECT_EQ(step.image, "mirror.example.org/openbao:2.6.2");
  EXPECT_TRUE(after(record, step, seen).upgrade->current_pod.empty()) << "no step of the walk";
  pod.image = step.image;
  EXPECT_EQ(decide(record, seen).kind, Step::Kind::Wait) << "it has it, and may still not start";
}

TEST(Preflight, WhatOnlyAPersonCanChangeIsRefusedAtOnceAndReleasesTheLock) {
  Observation seen = healthy();
  Record record = running(seen);
  seen.mounts->push_back({"", "ldap/", "auth", "ldap"});
  seen.autopilot.reset();
  Step step = decide(record, seen);
  ASSERT_EQ(step.kind, Step::Kind::Fail);
  EXPECT_EQ(step.reason, "MountsRemoved") << "not the check that might still pass";
  EXPECT_EQ(step.message.find(" more in"), std::string::npos) << "nor is it counted";
  seen.seal_type = "awskms";
  step = decide(record, seen);
  EXPECT_NE(step.message.find("1 more in"), std::string::npos) << step.message;
  const Record next = after(record, step, seen);
  EXPECT_FALSE(next.lock);
  EXPECT_EQ(next.release, record.release);
  EXPECT_EQ(next.upgrade->checks.size(), checks().size());
}

TEST(Preflight, ASealThatHasBecomeAPluginIsNoObstacleOnceThePluginIsDeclared) {
  Observation seen = healthy();
  const Record record = running(seen);
  seen.seal_type = "awskms";
  EXPECT_EQ(preflight(record, seen).reason, "SealRemoved");
  seen.has_seal_plugin = true;
  EXPECT_EQ(preflight(record, seen).kind, PreflightResultKind::Passed);
}

TEST(Preflight, AnExternalPluginStaysAndOtherVersionsAskForNothing) {
  Observation seen = healthy();
  Record record = running(seen);
  seen.mounts->push_back({"", "ldap/", "auth", "ldap", true});
  EXPECT_EQ(preflight(record, seen).kind, PreflightResultKind::Passed);
  seen.mounts.reset();
  seen.seal_type.reset();
  record.upgrade->target_version = "2.6.3";
  record.upgrade->target_image = image_of("2.6.3");
  EXPECT_EQ(preflight(record, seen).kind, PreflightResultKind::Passed) << "2.6.3 removed nothing";
}

TEST(Preflight, StepsOfAVersionAreOnlyWarnedOf) {
  for (const auto& [target, words] : {std::pair{"2.9.0", "skips a minor"}, {"3.0.0", "major"}}) {
    Observation seen = healthy();
    Record record = running(seen);
    record.upgrade->target_version = target;
    record.upgrade->target_image = "openbao@sha256:0123";
    const auto result = preflight(record, seen);
    EXPECT_EQ(result.kind, PreflightResultKind::Passed) << result.message;
    EXPECT_NE(check_of(result, "VersionStep").message.find(words), std::string::npos);
  }
}

TEST(Preflight, MidwayAServerMayBeDownButNotTheQuorum) {
  Observation seen = accepted();
  Record record = running(seen, UpgradePhase::Pods);
  ASSERT_TRUE(is_midway(record));
  break_pod(seen, 2);
  EXPECT_EQ(preflight(record, seen).kind, PreflightResultKind::Passed);
  break_pod(seen, 1);
  EXPECT_EQ(preflight(record, seen).kind, PreflightResultKind::Waiting);
  EXPECT_EQ(preflight(record, seen).reason, "QuorumLost");
}

TEST(Removals, BetweenTwoVersions) {
  constexpr std::array<Removal, 2> kTable{
      {{"2.7.0", Removed::ConfigKey, "old_key"}, {"2.9.0", Removed::ConfigKey, "older_key"}}};
  const auto names = [&](std::string_view from, std::string_view target) {
    return removed_between(from, target, Removed::ConfigKey, kTable).size();
  };
  EXPECT_EQ(names("2.6.2", "2.6.9"), 0U);
  EXPECT_EQ(names("2.6.2", "2.7.0"), 1U);
  EXPECT_EQ(names("2.6.2", "2.7.0-beta1"), 1U);
  EXPECT_EQ(names("2.7.0", "2.7.2"), 0U) << "already without it";
  EXPECT_EQ(names("v2.6.2", "3.0.0"), 2U);
  EXPECT_EQ(names("2.6.2", "latest"), 0U);
  EXPECT_EQ(removed_between("2.6.2", "2.7.2", Removed::Seal).size(), 6U);
}

}  // namespace upgrade_preflight_test
}  // namespace baokeeper::operations::upgrade
