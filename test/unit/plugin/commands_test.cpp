// Each command against a kubectl that is played: what it asks the API server for, and what it says.
#include "played_kubectl.hpp"
#include "view.hpp"

#include "baokeeper/base/manual.hpp"
#include "baokeeper/kube/resource.hpp"

#include <gtest/gtest.h>

namespace commands_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using kube::Object;

Object with(Object cluster, std::initializer_list<std::string_view> path, std::string_view json) {
  std::vector<std::string_view> names(path);
  Object* inside = &cluster;
  for (std::size_t i = 0; i + 1 < names.size(); ++i) {
    inside = &kube::make_at(*inside, {names[i]});
  }
  (*inside)[names.back()] = kube::parse_or_null(json);
  return cluster;
}

struct PluginCommands : testing::Test {
  void TearDown() override { kube::serve_api_group(kube::kApiGroups[0]); }
  void there_is(const Object& cluster) {
    stage.kubectl.answer("get openbaoclusters.openbao.org vault", cluster);
  }
  void patches_work() { stage.kubectl.answer("patch openbaoclusters.openbao.org vault", Answer{}); }
  Stage stage;
};

TEST_F(PluginCommands, UpgradeChangesTheVersionAndTheTagOfTheImage) {
  there_is(with(ready_cluster(), {"spec", "image"}, R"("registry.example.com:5000/bao:v2.6.2")"));
  patches_work();
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.7.2"}), kDone);
  EXPECT_NE(
      stage.kubectl.asked(
          R"(--patch={"spec":{"version":"2.7.2","image":"registry.example.com:5000/bao:v2.7.2"}})"),
      "");
}

TEST_F(PluginCommands, UpgradeAsksForTheImageThatADigestHides) {
  there_is(with(ready_cluster(), {"spec", "image"}, R"("bao@sha256:0a")"));
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.7.2"}), kMistyped);
  EXPECT_NE(stage.err.str().find("--image IMAGE"), std::string::npos);
  EXPECT_EQ(stage.kubectl.asked("patch"), "");
}

TEST_F(PluginCommands, AnEarlierVersionIsRefusedUnlessAnUpgradeComesFromIt) {
  there_is(ready_cluster());
  there_is(
      with(ready_cluster(), {"status", "upgrade"}, R"({"phase":"Pods","fromVersion":"2.6.1"})"));
  patches_work();
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.6.1"}), kNotDone);
  EXPECT_EQ(stage.kubectl.asked("patch"), "");
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.6.1"}), kDone);
  EXPECT_NE(stage.kubectl.asked("patch"), "");
}

TEST_F(PluginCommands, AnEditIsPrintedWhereGitOwnsTheCluster) {
  there_is(with(ready_cluster(),
                {"metadata", "managedFields"},
                R"([{"manager":"argocd-controller","fieldsV1":{"f:spec":{}}}])"));
  patches_work();
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.7.2"}), kNotDone);
  EXPECT_NE(stage.out.str().find("\nspec:\n  version: \"2.7.2\"\n"), std::string::npos)
      << stage.out.str();
  EXPECT_NE(stage.out.str().find("Argo CD"), std::string::npos);
  EXPECT_EQ(stage.kubectl.asked("patch"), "");
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.7.2", "--force"}), kDone);
  EXPECT_NE(stage.kubectl.asked("patch"), "");
}

constexpr std::string_view kChecks =
    R"({"request":"2.7.2 0a1b2c3d","targetVersion":"2.7.2","checks":[
  {"name":"PodsReady","verdict":"Passed","message":"3 of 3 pods are ready"},
  {"name":"MountsSupported","verdict":"Refused","message":"2.7.2 has no auth method app-id, which is mounted at auth/old"}]})";

TEST_F(PluginCommands, DryRunShowsEveryCheckOfTheOperator) {
  stage.kubectl.answer(
      "annotate openbaoclusters.openbao.org vault --overwrite openbao.org/check-upgrade=2.7.2 "
      "0a1b2c3d",
      Answer{});
  there_is(with(
      ready_cluster(), {"status", "upgradeCheck"}, R"({"request":"2.7.1 ffffffff","checks":[]})"));
  there_is(with(ready_cluster(), {"status", "upgradeCheck"}, kChecks));
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.7.2", "--dry-run"}), kNotDone);
  EXPECT_EQ(
      stage.out.str(),
      "ok       PodsReady        3 of 3 pods are ready.\n"
      "NO       MountsSupported  2.7.2 has no auth method app-id, which is mounted at auth/old.\n"
      "\n"
      "The upgrade to 2.7.2 would not begin: 1 check did not pass. Nothing was changed.\n");
  EXPECT_EQ(stage.kubectl.asked("patch"), "");
}

TEST_F(PluginCommands, DryRunSaysWhenTheOperatorIsTooOldToAnswer) {
  stage.kubectl.answer("annotate", Answer{});
  there_is(ready_cluster());
  const Time begun = stage.time;
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.7.2", "--dry-run"}), kTimedOut);
  EXPECT_EQ(stage.time - begun, std::chrono::seconds(30));
  EXPECT_NE(stage.err.str().find("older than this plugin"), std::string::npos);
}

/// A mistyped version that no registry has.
kube::Object with_stopped_upgrade() {
  return with(with(with(ready_cluster(), {"spec", "version"}, R"("2.7.98")"),
                   {"status", "release"},
                   R"({"version":"2.6.2","image":"openbao:2.6.2"})"),
              {"status", "upgrade"},
              R"({"fromVersion":"2.6.2","fromImage":"openbao:2.6.2","targetVersion":"2.7.98",
                  "failure":{"reason":"ImagePullFailed","message":"No."}})");
}

kube::Object with_failed_rehearsal() {
  Object cluster = with(ready_cluster(), {"spec", "version"}, R"("2.7.1")");
  cluster = with(cluster, {"spec", "upgrade"}, R"({"rehearsal":{}})");
  cluster = with(cluster, {"status", "initialized"}, "true");
  cluster = with(cluster, {"status", "release"}, R"({"version":"2.6.2","image":"openbao:2.6.2"})");
  return with(cluster,
              {"status", "rehearsal"},
              R"({"phase":"Failed","fromVersion":"2.6.2","fromImage":"openbao:2.6.2",
                  "targetVersion":"2.7.1","targetImage":"openbao:2.7.1",
                  "reason":"RehearsalDiffers","message":"The namespace team/ is missing."})");
}

TEST_F(PluginCommands, AFailedRehearsalIsShownAsAStop) {
  const auto operations = view_of(with_failed_rehearsal(), "").operations;
  ASSERT_EQ(operations.size(), 1U);
  EXPECT_EQ(operations.front().failure, "RehearsalDiffers");
}

TEST_F(PluginCommands, AFailedRehearsalHasThreeWaysOut) {
  there_is(with_failed_rehearsal());
  patches_work();
  EXPECT_EQ(stage.run({"upgrade", "rollback", "vault"}), kDone) << stage.err.str();
  EXPECT_NE(stage.kubectl.asked(R"(--patch={"spec":{"version":"2.6.2"}})"), "");
  EXPECT_EQ(stage.run({"upgrade", "retry", "vault"}), kDone) << stage.err.str();
  EXPECT_NE(stage.kubectl.asked(R"({"requests":{"retry":)"), "");
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.7.2", "--rehearse"}), kDone) << stage.err.str();
  EXPECT_NE(stage.kubectl.asked(R"("2.7.2","upgrade":{"rehearsal":{"enabled":true}})"), "");
}

TEST_F(PluginCommands, ARehearsalAloneIsRefusedWhileAnUpgradeIsAskedFor) {
  there_is(with_failed_rehearsal());
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.7.2", "--rehearse", "--dry-run", "--timeout=5m"}),
            kNotDone);
  EXPECT_EQ(stage.kubectl.asked("annotate"), "");
}

TEST_F(PluginCommands, ACorrectedVersionIsNoWayBack) {
  there_is(with_stopped_upgrade());
  patches_work();
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.7.2"}), kDone);
  EXPECT_NE(stage.out.str().find("vault goes to 2.7.2"), std::string::npos) << stage.out.str();
}

TEST_F(PluginCommands, ACorrectedVersionIsRefusedForTwoServers) {
  there_is(with(with_stopped_upgrade(), {"spec", "replicas"}, "2"));
  EXPECT_EQ(stage.run({"upgrade", "vault", "2.7.2"}), kNotDone);
  EXPECT_NE(stage.err.str().find("two servers"), std::string::npos) << stage.err.str();
}

TEST_F(PluginCommands, RollbackOfAnUpgradeThatHasNotBegunNamesTheVersionThatRuns) {
  there_is(with(ready_cluster(),
                {"status", "conditions"},
                R"([{"type": "Upgrading", "status": "False", "reason": "UpgradePending"}])"));
  EXPECT_EQ(stage.run({"upgrade", "rollback", "vault"}), kNotDone);
  EXPECT_NE(stage.err.str().find("upgrade vault 2.6.2"), std::string::npos) << stage.err.str();
}

TEST_F(PluginCommands, RollbackOfARollingUpgradeAsksForTheVersionOfBefore) {
  there_is(
      with(ready_cluster(),
           {"status", "upgrade"},
           R"({"phase":"Pods","fromVersion":"2.6.2","targetVersion":"2.7.2","wayBack":"Open"})"));
  patches_work();
  EXPECT_EQ(stage.run({"upgrade", "rollback", "vault"}), kDone);
  EXPECT_NE(stage.kubectl.asked(R"(--patch={"spec":{"version":"2.6.2"}})"), "");
}

TEST_F(PluginCommands, RollbackIsRefusedWhereThereIsNoWayBack) {
  there_is(with(ready_cluster(),
                {"status", "upgrade"},
                R"({"phase":"Pods","fromVersion":"2.6.2","wayBack":"Closed"})"));
  EXPECT_EQ(stage.run({"upgrade", "rollback", "vault"}), kNotDone);
  EXPECT_EQ(stage.kubectl.asked("patch"), "");
}

TEST_F(PluginCommands, AckWantsTheNonceTyped) {
  there_is(with(
      ready_cluster(),
      {"status", "breakGlass"},
      R"({"active":true,"nonce":"0123abcd","message":"Blue has no votes.","steps":["Look."]})"));
  patches_work();
  stage.world.terminal = true;
  stage.in.str("wrong\n");
  EXPECT_EQ(stage.run({"upgrade", "ack", "vault"}), kNotDone);
  EXPECT_EQ(stage.kubectl.asked("patch"), "");
  EXPECT_NE(stage.out.str().find("1.  Look."), std::string::npos);
  stage.in.clear();
  stage.in.str("0123abcd\n");
  EXPECT_EQ(stage.run({"upgrade", "ack", "vault"}), kDone);
  EXPECT_NE(stage.kubectl.asked(R"(--patch={"spec":{"breakGlassAck":"0123abcd"}})"), "");
}

Object backed_up() {
  return with(
      with(ready_cluster(),
           {"spec", "backup"},
           R"({"target":{"bucket":"b","endpoint":"https://s3.example.com"}})"),
      {"status", "backup"},
      R"({"lastBackupTime":"2026-12-24T03:00:09Z","lastBackupName":"team/vault/2026-12-24T03-00-00Z-7ec464ae.snap"})");
}

TEST(PluginStatus, ShowsAnOperationWhosePhaseThisReleaseDoesNotKnow) {
  for (const auto* block : {"upgrade", "blueGreen", "moveIn"}) {
    const auto found =
        operations_of(with(ready_cluster(), {"status", block}, R"({"phase":"Later"})"), "");
    ASSERT_EQ(found.size(), 1U) << block;
    EXPECT_EQ(found.front().step, "Later");
    EXPECT_EQ(found.front().since, "");
  }
}

TEST_F(PluginCommands, BackupWaitsForItsOwn) {
  stage.kubectl.answer(
      "annotate openbaoclusters.openbao.org vault --overwrite openbao.org/trigger-backup=0a1b2c3d",
      Answer{});
  there_is(backed_up());
  there_is(with(backed_up(), {"status", "backup", "active"}, R"({"job":"backup-vault-1"})"));
  there_is(with(
      with(with(backed_up(), {"status", "backup", "lastHandledManualTrigger"}, R"("0a1b2c3d")"),
           {"status", "backup", "lastFailureReason"},
           R"("BucketMissing")"),
      {"status", "backup", "lastFailureTime"},
      R"("2026-12-24T13:00:05Z")"));
  EXPECT_EQ(stage.run({"backup", "vault", "--wait"}), kNotDone);
  EXPECT_NE(stage.out.str().find("Job backup-vault-1"), std::string::npos);
  EXPECT_NE(stage.out.str().find("BucketMissing"), std::string::npos);
}

TEST_F(PluginCommands, BackupWaitsThroughARetry) {
  stage.kubectl.answer("annotate openbaoclusters.openbao.org vault", Answer{});
  there_is(backed_up());
  there_is(with(backed_up(),
                {"status", "backup"},
                R"({"lastHandledManualTrigger":"0a1b2c3d","consecutiveFailures":1,
          "lastFailureReason":"NodeLost","lastFailureTime":"2026-12-24T13:00:00Z"})"));
  there_is(
      with(backed_up(),
           {"status", "backup"},
           R"({"lastHandledManualTrigger":"0a1b2c3d","lastBackupTime":"2026-12-24T13:00:25Z"})"));
  EXPECT_EQ(stage.run({"backup", "vault", "--wait"}), kDone);
  EXPECT_NE(stage.out.str().find("another follows: NodeLost"), std::string::npos)
      << stage.out.str();
}

TEST_F(PluginCommands, FailedBackupsAreAWarningAndFailNoOtherWait) {
  const Object failing = with(without_list(ready_cluster()),
                              {"status", "conditions"},
                              R"([{"type":"Available","status":"True"},
          {"type":"Degraded","status":"True","reason":"BackupFailed","message":"StoreFull.",
           "lastTransitionTime":"2026-12-24T03:00:00Z"}])");
  there_is(failing);
  EXPECT_EQ(view_of(failing).state, State::Warning);
  EXPECT_EQ(stage.run({"status", "vault", "--wait"}), kDone);
  EXPECT_NE(stage.out.str().find("StoreFull."), std::string::npos) << stage.out.str();
}

TEST_F(PluginCommands, BackupWaitsThroughAnotherProblemWhoseMessageNamesSpecBackup) {
  stage.kubectl.answer("annotate openbaoclusters.openbao.org vault", Answer{});
  there_is(
      with(with(backed_up(), {"metadata", "generation"}, "2"),
           {"status", "conditions"},
           R"([{"type":"Degraded","status":"True","reason":"Unschedulable","observedGeneration":2,)"
           R"("message":"spec.backup is only the first word."}])"));
  EXPECT_EQ(stage.run({"backup", "vault", "--wait", "--timeout=5s"}), kTimedOut);
}

TEST_F(PluginCommands, BackupEndsWhereSpecBackupIsRefused) {
  const auto refused = [](const char* generation) {
    return with(
        with(without_list(backed_up()), {"metadata", "generation"}, generation),
        {"status", "conditions"},
        R"([{"type":"Degraded","status":"True","reason":"InvalidField","observedGeneration":2,)"
        R"("message":"spec.backup has no login: set jwtAuthRole"}])");
  };
  stage.kubectl.answer("annotate openbaoclusters.openbao.org vault", Answer{});
  there_is(refused("3"));  // asked for
  there_is(refused("3"));  // the operator has not seen the newest spec yet
  there_is(refused("2"));
  EXPECT_EQ(stage.run({"backup", "vault", "--wait"}), kNotDone);
  EXPECT_NE(stage.out.str().find("waits for the operator"), std::string::npos);
  EXPECT_NE(stage.out.str().find("The backup cannot begin: spec.backup has no login"),
            std::string::npos)
      << stage.out.str();
}

TEST_F(PluginCommands, RestoreWithoutALoginNamesTheFlag) {
  there_is(backed_up());
  stage.kubectl.answer("create --filename=-", Answer{});
  stage.kubectl.answer(
      "get openbaorestores.openbao.org",
      Answer{0,
             R"({"status":{"phase":"Failed","message":"The restore has no login",)"
             R"("conditions":[{"type":"RestoreConfigurationReady","reason":"NoLogin"}]}})",
             {}});
  EXPECT_EQ(stage.run({"restore", "vault", "--yes", "--wait"}), kNotDone);
  EXPECT_NE(stage.out.str().find("--role ROLE"), std::string::npos) << stage.out.str();
}

TEST_F(PluginCommands, RestorePrintsTheCommandThatUndoesItOnOneLine) {
  there_is(backed_up());
  stage.kubectl.answer("create --filename=-", Answer{});
  const std::string command =
      "kubectl baokeeper restore vault --key team/vault/pre-restore-2026-12-24T13-00-00Z-7ec464ae"
      ".snap -n team";
  stage.kubectl.answer("get openbaorestores.openbao.org",
                       Answer{0,
                              R"({"metadata":{"namespace":"team"},"status":{"phase":"Completed",)"
                              R"("message":"It was restored. To undo the restore: )" +
                                  command + R"("}})",
                              {}});
  EXPECT_EQ(stage.run({"restore", "vault", "--yes", "--wait", "--context=far"}), kDone);
  EXPECT_NE(stage.out.str().find(command + " --context=far\n"), std::string::npos)
      << stage.out.str();
}

TEST_F(PluginCommands, AnUndoFindsItsSnapshotInTheStoreOfThatTime) {
  there_is(backed_up());
  stage.kubectl.answer("create --filename=-", Answer{});
  stage.kubectl.answer(
      "get openbaorestores.openbao.org",
      Answer{0,
             R"({"items":[{"metadata":{"name":"r","namespace":"team"},)"
             R"("spec":{"cluster":"vault","force":true,"serviceAccountName":"mine"},)"
             R"("status":{"undo":{"target":{"bucket":"former"},"snapshot":{"attempts":1,"key":"k",)"
             R"("size":7,"digest":"sha256:a","completedAt":"2026-12-24T12:00:00Z"}}}}]})",
             {}});
  EXPECT_EQ(stage.run({"restore", "vault", "--key", "k", "--yes"}), kDone);
  const auto made = kube::parse_or_null(stage.kubectl.inputs).as_object();
  EXPECT_EQ(kube::text_at(made, {"spec", "source", "target", "bucket"}), "former");
  EXPECT_EQ(kube::text_at(made, {"spec", "source", "expectedDigest"}), "sha256:a");
  EXPECT_EQ(kube::text_at(made, {"spec", "serviceAccountName"}), "mine");
  EXPECT_FALSE(kube::flag_at(made, {"spec", "force"}));
}

TEST_F(PluginCommands, RestoreSaysWhatIsLostAndAsks) {
  there_is(backed_up());
  stage.kubectl.answer("create --filename=-", Answer{});
  EXPECT_EQ(stage.run({"restore", "vault"}), kMistyped);  // nobody to ask
  EXPECT_EQ(stage.kubectl.inputs, "");
  EXPECT_NE(stage.out.str().find("since 2026-12-24T03:00:00Z (10h ago) is lost"), std::string::npos)
      << stage.out.str();
  stage.world.terminal = true;
  stage.in.str("yes\n");
  EXPECT_EQ(stage.run({"restore", "vault"}), kNotDone);
  EXPECT_EQ(stage.kubectl.inputs, "");
  stage.in.clear();
  stage.in.str("vault\n");
  EXPECT_EQ(stage.run({"restore", "vault"}), kDone);
  const auto made = kube::parse_or_null(stage.kubectl.inputs).as_object();
  EXPECT_EQ(kube::text_at(made, {"spec", "source", "key"}),
            "team/vault/2026-12-24T03-00-00Z-7ec464ae.snap");
  EXPECT_EQ(kube::text_at(made, {"spec", "source", "target", "bucket"}), "b");
}

TEST_F(PluginCommands, RestartTakesTheOlderSpellingAway) {
  there_is(with(ready_cluster(), {"spec", "maintenance"}, R"({"restartAt":"old"})"));
  patches_work();
  EXPECT_EQ(stage.run({"restart", "vault"}), kDone);
  EXPECT_NE(
      stage.kubectl.asked(
          R"({"runtime":{"restartAt":"2026-12-24T13:00:00Z"},"maintenance":{"restartAt":null}})"),
      "");
}

TEST_F(PluginCommands, RestartOfTwoServersSaysThatNobodyIsServed) {
  there_is(with(ready_cluster(), {"spec", "replicas"}, "2"));
  patches_work();
  EXPECT_EQ(stage.run({"restart", "vault"}), kDone);
  EXPECT_NE(stage.out.str().find("nobody is served"), std::string::npos) << stage.out.str();
}

TEST_F(PluginCommands, ReplaceOfAllForgetsTheLastServer) {
  there_is(with(ready_cluster(),
                {"spec", "storage", "replace"},
                R"({"request":"old","server":"vault-1","deletePVC":true})"));
  patches_work();
  EXPECT_EQ(stage.run({"replace", "vault"}), kDone);
  EXPECT_NE(stage.kubectl.asked(R"("server":null,"deletePVC":null)"), "");
}

TEST_F(PluginCommands, ReplaceOfOneRetainsItsVolumeFirst) {
  there_is(ready_cluster());
  patches_work();
  stage.kubectl.answer("get persistentvolumeclaims data-vault-1",
                       Answer{0, R"({"spec":{"volumeName":"pv-7"}})", {}});
  stage.kubectl.answer("patch persistentvolumes pv-7", Answer{});
  EXPECT_EQ(stage.run({"replace", "vault", "1"}), kDone);
  EXPECT_NE(stage.kubectl.asked(R"("persistentVolumeReclaimPolicy":"Retain")"), "");
  EXPECT_NE(stage.kubectl.asked(R"("server":"vault-1","deletePVC":true)"), "");
}

TEST_F(PluginCommands, ReplaceOfOneRetainsItsAuditVolumeToo) {
  kube::Object cluster = ready_cluster();
  kube::make_at(cluster, {"spec"})["auditFileStorage"] = {{"mode", "PerServer"}, {"size", "1Gi"}};
  there_is(cluster);
  patches_work();
  stage.kubectl.answer("get persistentvolumeclaims data-vault-1",
                       Answer{0, R"({"spec":{"volumeName":"pv-7"}})", {}});
  stage.kubectl.answer("get persistentvolumeclaims audit-log-vault-1",
                       Answer{0, R"({"spec":{"volumeName":"pv-8"}})", {}});
  stage.kubectl.answer("patch persistentvolumes", Answer{});
  EXPECT_EQ(stage.run({"replace", "vault", "1"}), kDone);
  EXPECT_NE(stage.kubectl.asked("patch persistentvolumes pv-8"), "");
}

TEST_F(PluginCommands, ReplaceOfOneStopsWhereItsVolumeCannotBeRetained) {
  there_is(ready_cluster());
  stage.kubectl.answer("get persistentvolumeclaims data-vault-1",
                       Answer{0, R"({"spec":{"volumeName":"pv-7"}})", {}});
  stage.kubectl.answer("patch persistentvolumes pv-7",
                       Answer{1, {}, "Error from server (Forbidden)"});
  EXPECT_EQ(stage.run({"replace", "vault", "vault-1"}), kNotDone);
  EXPECT_NE(stage.err.str().find("--delete-pvc"), std::string::npos);
  EXPECT_EQ(stage.kubectl.asked("patch openbaoclusters"), "");
}

TEST_F(PluginCommands, ReplaceOfOneLeavesNoRequestWhileNoServerLeads) {
  kube::Object cluster = ready_cluster();
  kube::make_at(cluster, {"status"}).erase("activeLeader");
  there_is(cluster);
  patches_work();
  EXPECT_EQ(stage.run({"replace", "vault", "1", "--delete-pvc"}), kNotDone);
  EXPECT_NE(stage.err.str().find("baokeeper recover vault"), std::string::npos) << stage.err.str();
  EXPECT_EQ(stage.kubectl.asked("patch"), "");
}

TEST_F(PluginCommands, ReplaceOfOneWaitsWhileAPauseHidesTheLeader) {
  kube::Object cluster = with(ready_cluster(), {"spec", "paused"}, "true");
  kube::make_at(cluster, {"status"}).erase("activeLeader");
  there_is(cluster);
  patches_work();
  EXPECT_EQ(stage.run({"replace", "vault", "1", "--delete-pvc"}), kDone) << stage.err.str();
  EXPECT_NE(stage.kubectl.asked(R"("server":"vault-1")"), "");
}

TEST_F(PluginCommands, ReplaceNamesTheServersThatExist) {
  there_is(ready_cluster());
  EXPECT_EQ(stage.run({"replace", "vault", "vault-3"}), kMistyped);
  EXPECT_NE(stage.err.str().find("vault-0 to vault-2"), std::string::npos);
}

TEST_F(PluginCommands, ResumeNamesWhatItSetsOff) {
  there_is(
      with(with(ready_cluster(), {"spec", "paused"}, "true"),
           {"status", "conditions"},
           R"([{"type": "RequestsWaiting", "status": "True", "message": "Restore r waits."}])"));
  patches_work();
  EXPECT_EQ(stage.run({"resume", "vault"}), kDone);
  EXPECT_NE(stage.out.str().find("Restore r waits."), std::string::npos) << stage.out.str();
}

TEST_F(PluginCommands, ExecKeepsTheTokenOutOfTheCommandLine) {
  there_is(ready_cluster());
  stage.kubectl.answer("get pods --selector=openbao-active=true", Answer{0, "pod/vault-1\n", {}});
  stage.kubectl.answer("pod cat /dev/null", Answer{106, {}, {}});  // a pod of an earlier release
  stage.kubectl.answer("exec vault-1", Answer{7, {}, {}});
  stage.environment["BAO_TOKEN"] = "s.secret";
  EXPECT_EQ(stage.run({"exec", "vault", "--", "bao", "token", "lookup"}), 7);
  const auto line = stage.kubectl.asked("exec vault-1");
  EXPECT_EQ(line.find("s.secret"), std::string::npos);
  EXPECT_NE(line.find("BAO_ADDR=https://127.0.0.1:8200 BAO_CACERT=/etc/bao/tls/ca.crt"),
            std::string::npos);
  EXPECT_EQ(stage.kubectl.inputs, "s.secret\n");
}

TEST_F(PluginCommands, ExecNeedsNoShellInAPodThatHasOurTools) {
  there_is(ready_cluster());
  stage.kubectl.answer("get pods --selector=openbao-active=true", Answer{0, "pod/vault-1\n", {}});
  stage.kubectl.answer("pod cat /dev/null", Answer{0, {}, {}});
  stage.kubectl.answer("exec vault-1", Answer{0, {}, {}});
  stage.environment["BAO_TOKEN"] = "s.secret";
  EXPECT_EQ(stage.run({"exec", "vault", "--", "bao", "status"}), 0);
  const auto line = stage.kubectl.asked("exec vault-1");
  EXPECT_NE(line.find("-- /utils/baokeeper pod env BAO_ADDR=https://127.0.0.1:8200 "
                      "BAO_CACERT=/etc/bao/tls/ca.crt --from-stdin=BAO_TOKEN -- bao status"),
            std::string::npos)
      << line;
  EXPECT_EQ(stage.kubectl.inputs, "s.secret\n");
}

TEST_F(PluginCommands, StatusOfAllClustersAsksOnceAndForTheGroupAtTheSameTime) {
  Object list;
  list["items"] = kube::json::array{ready_cluster()};
  stage.kubectl.answer("get openbaoclusters.openbao.org --output=json", list);
  EXPECT_EQ(stage.run({"status"}), kDone);
  EXPECT_EQ(stage.kubectl.lines.size(),
            6U);  // three are about the operator, and one about open moves
  EXPECT_EQ(stage.kubectl.times, 1);
  EXPECT_NE(stage.out.str().find("vault  Ready  3/3    2.6.2"), std::string::npos)
      << stage.out.str();
}

TEST_F(PluginCommands, AMissingRightCostsALine) {
  there_is(ready_cluster());
  stage.kubectl.answer(
      "get pods",
      Answer{1,
             {},
             "Error from server (Forbidden): pods is forbidden: User \"joe\" cannot list resource "
             "\"pods\" in API group \"\" in the namespace \"team\""});
  EXPECT_EQ(stage.run({"status", "vault"}), kDone);
  EXPECT_NE(stage.out.str().find("Servers are not shown: you may not list pods."),
            std::string::npos);
}

TEST_F(PluginCommands, StatusNamesTheManifestsThatNeedAPerson) {
  there_is(with(ready_cluster(), {"spec", "management"}, R"({"enabled":true,"access":{}})"));
  const auto access = [](const std::string& name, std::string_view where, std::string_view reason) {
    Object made{{"kind", "OpenBaoAccess"}};
    made["metadata"] = {{"name", name}, {"namespace", "shop"}};
    kube::make_at(made, {"spec"})["cluster"] = {{"name", "vault"}, {"namespace", where}};
    kube::make_at(made, {"status"})["conditions"].emplace_array().push_back(
        Object{{"type", "Ready"},
               {"status", reason == "AccessGranted" ? "True" : "False"},
               {"reason", reason},
               {"message", "About " + name}});
    return made;
  };
  Object list;
  list["items"] = {access("web", "team", "AccessGranted"),
                   access("jobs", "team", "AccessInvalid"),
                   access("new", "team", "ClusterBusy"),
                   access("stranger", "team", "NamespaceNotAllowed"),
                   access("stranger-2", "", "ClusterMissing")};
  stage.kubectl.answer("get openbaoaccesses", list);
  stage.kubectl.answer("get openbaoconfigurations", forbidden("list", "openbaoconfigurations"));
  EXPECT_EQ(stage.run({"status", "vault"}), kDone);
  for (const auto* part : {"1 Ready, 1 waiting, 1 not Ready, 1 not allowed",
                           "OpenBaoAccess shop/jobs, AccessInvalid:\n  About jobs",
                           "you may not list the configurations.",
                           "correct what OpenBaoAccess shop/jobs says above.",
                           "vault in team: Warning, 1 manifest not Ready, "}) {
    EXPECT_NE(stage.out.str().find(part), std::string::npos) << stage.out.str();
  }
  EXPECT_EQ(stage.out.str().find("stranger"), std::string::npos);
}

TEST_F(PluginCommands, StatusWaitEndsWithTheVerdict) {
  there_is(with(ready_cluster(),
                {"status", "upgrade"},
                R"({"phase":"Pods","fromVersion":"2.6.2","targetVersion":"2.7.2","replicas":3})"));
  there_is(ready_cluster());
  EXPECT_EQ(stage.run({"status", "vault", "--wait"}), kDone);
  EXPECT_NE(stage.out.str().find("vault is ready: 3 of 3 servers, version 2.6.2."),
            std::string::npos)
      << stage.out.str();
}

TEST_F(PluginCommands, StatusWaitGivesUpInTime) {
  there_is(with(ready_cluster(),
                {"status", "upgrade"},
                R"({"phase":"Pods","fromVersion":"2.6.2","targetVersion":"2.7.2"})"));
  EXPECT_EQ(stage.run({"status", "vault", "--wait", "--timeout", "1m"}), kTimedOut);
  EXPECT_EQ(stage.run({"status", "vault", "--wait", "--timeout", "soon"}), kMistyped);
}

constexpr std::string_view kGroups = R"({"groups":[{"name":"apps"},{"name":"kubebao.org"})";

TEST_F(PluginCommands, TheApiGroupIsTheOneThatIsServed) {
  stage.kubectl.answer("get --raw=/apis", Answer{0, std::string(kGroups) + "]}", {}});
  stage.kubectl.answer("get openbaoclusters.kubebao.org vault", ready_cluster());
  stage.kubectl.answer("patch openbaoclusters.kubebao.org vault", Answer{});
  EXPECT_EQ(stage.run({"pause", "vault"}), kDone) << stage.err.str();
}

TEST_F(PluginCommands, WhereBothGroupsAreServedAPersonIsAsked) {
  stage.kubectl.answer("get --raw=/apis",
                       Answer{0, std::string(kGroups) + R"(,{"name":"openbao.org"}]})", {}});
  there_is(ready_cluster());
  patches_work();
  EXPECT_EQ(stage.run({"pause", "vault"}), kMistyped);
  EXPECT_NE(stage.err.str().find("--api-group openbao.org"), std::string::npos);
  EXPECT_EQ(stage.run({"pause", "vault", "--api-group=openbao.org"}), kDone);
  stage.environment["OPENBAO_API_GROUP"] = "openbao.org";
  EXPECT_EQ(stage.run({"pause", "vault"}), kDone);
  EXPECT_EQ(stage.run({"pause", "vault", "--api-group", "example.com"}), kMistyped);
}

TEST_F(PluginCommands, NothingIsWrittenBeforeTheGroupIsKnown) {
  stage.kubectl.answer("get --raw=/apis", Answer{0, std::string(kGroups) + "]}", {}});
  EXPECT_NE(stage.run({"upgrade", "vault", "2.7.2", "--dry-run"}), kDone);
  EXPECT_NE(stage.kubectl.asked("annotate openbaoclusters.kubebao.org"), "");
  EXPECT_EQ(stage.kubectl.asked("annotate openbaoclusters.openbao.org"), "");
}

TEST_F(PluginCommands, CommandsOfTheOperatorReachTheSameKubernetesCluster) {
  there_is(with(without_list(ready_cluster()),
                {"status", "conditions"},
                R"([{"type":"Degraded","status":"True","reason":"Stuck","message":)"
                R"("See why: kubectl -n team describe openbaocluster vault"}])"));
  stage.kubectl.answer("get pods", Answer{0, R"({"items":[]})", {}});
  EXPECT_EQ(
      stage.run({"status", "vault", "-n", "team", "--context=prod", "--api-group", "openbao.org"}),
      kDone);
  EXPECT_NE(stage.out.str().find(
                "kubectl --context=prod -n team describe openbaocluster.openbao.org vault\n"),
            std::string::npos)
      << stage.out.str();
  EXPECT_NE(stage.out.str().find("kubectl baokeeper explain Stuck\n"), std::string::npos)
      << stage.out.str();
}

TEST_F(PluginCommands, PagesHaveAddressesOnceTheManualIsPublished) {
  there_is(ready_cluster());
  EXPECT_EQ(stage.run({"backup", "vault"}), kNotDone);
  EXPECT_NE(stage.err.str().find(R"("kubectl baokeeper explain operations/backup")"),
            std::string::npos)
      << stage.err.str();
  stage.err.str("");
  publish_manual_at("https://docs.example.com");
  EXPECT_EQ(stage.run({"backup", "vault"}), kNotDone);
  publish_manual_at("");
  EXPECT_NE(stage.err.str().find("https://docs.example.com/v" BAOKEEPER_VERSION
                                 "/docs/operations/backup.md"),
            std::string::npos)
      << stage.err.str();
}

TEST_F(PluginCommands, ConvertPrintsTheClusterForTheOtherGroupWithTheUidThatItHad) {
  there_is(with(ready_cluster(), {"metadata", "uid"}, R"("0a-1b")"));
  there_is(with(ready_cluster(), {"status", "operationLock"}, R"({"operation":"Backup"})"));
  EXPECT_EQ(stage.run({"convert", "vault"}), kDone);
  const std::string printed = stage.out.str();
  EXPECT_TRUE(printed.starts_with("apiVersion: kubebao.org/v1alpha1\nkind: OpenBaoCluster\n"))
      << printed;
  EXPECT_NE(printed.find("migration.kubebao.org/source-uid: \"0a-1b\"\n"), std::string::npos)
      << printed;
  EXPECT_EQ(printed.find("status:"), std::string::npos);
  EXPECT_EQ(stage.run({"convert", "vault"}), kNotDone);
  EXPECT_NE(stage.err.str().find("Backup"), std::string::npos);
}

}  // namespace commands_test
