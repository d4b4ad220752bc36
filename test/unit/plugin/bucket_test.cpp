// recovery-kit and backups against a kubectl that is played, and what doctor says of the kit.
#include "doctor/findings.hpp"
#include "doctor/needed_rights.hpp"
#include "played_kubectl.hpp"

#include "baokeeper/api/restore_from/recovery_kit.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/base64.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace bucket_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using api::KitOrder;
using api::kRecoveryKitAnnotation;
using testing::HasSubstr;
using testing::Not;
namespace fs = std::filesystem;

constexpr auto& kCluster = schema::kOpenBaoCluster;
constexpr std::string_view kKey = "0123456789abcdefghijklmnopqrstuv";

struct PluginBucket : testing::Test {
  PluginBucket() {
    put_at(cluster, kCluster.spec.backup) = kube::parse_or_null(
        R"({"schedule": "0 3 * * *", "target": {"endpoint": "https://s3.example.com",
            "bucket": "backups", "credentialsSecretRef": {"name": "s3"}}})");
    put_at(cluster, kCluster.status.initialized) = true;
    put_at(cluster, kCluster.status.workload.selfInit.applied.oidc) = true;
    put_at(cluster, kCluster.status.workload.sealKeyID) = "first";
    stage.kubectl.answer("patch ", Answer{});
    stage.kubectl.answer("annotate ", Answer{});
  }
  void TearDown() override { fs::remove(file); }

  void secret(const std::string& name) {
    kube::Object made{{"metadata", kube::Object{{"name", name}, {"uid", "of-the-secret"}}},
                      {"data", kube::Object{{"key", base64_encode(kKey)}}}};
    stage.kubectl.answer("get secret " + name + " ", made);
    order.contents["Secret " + name] = std::move(made);
  }

  int run(const std::vector<std::string>& words) {
    stage.kubectl.answer("get openbaoclusters", cluster);
    stage.kubectl.answer("ignore-not-found", Answer{});  // whatever has no other answer
    return stage.run(words);
  }

  std::string in_file() const {
    std::stringstream text;
    text << std::ifstream(file).rdbuf();
    return text.str();
  }

  void record_kit() {
    const std::string record =
        api::kit_annotation(api::parse_cluster(cluster).value(), order.contents, "TIME");
    kube::make_at(cluster, {"metadata", "annotations"})[kRecoveryKitAnnotation] = record;
  }

  std::string problem() const {
    const auto found = api::kit_problem(api::parse_cluster(cluster).value(), order.contents);
    return found ? found->message : "";
  }

  /// Why the last kit does not do, as far as spec shows that.
  api::Problem kit_lack() const {
    return api::kit_problem(api::parse_cluster(cluster).value(), {}).value_or(api::Problem{});
  }

  std::string doctor() const {
    return findings_text(look_at_clusters({cluster}, nullptr, "", false), {});
  }

  Stage stage;
  kube::Object cluster = ready_cluster();
  KitOrder order{"openbao.org/v1alpha1", "vault", "mark", {}};
  fs::path file = fs::temp_directory_path() / ("baokeeper-kit-" + std::to_string(::getpid()));
};

TEST_F(PluginBucket, TheKeyGoesIntoAPrivateFileAndNowhereElse) {
  secret("vault-unseal-key");
  secret("s3");
  ASSERT_EQ(run({"recovery-kit", "vault", "-o", file}), kDone) << stage.err.str();
  EXPECT_EQ(fs::status(file).permissions(), fs::perms::owner_read | fs::perms::owner_write);
  EXPECT_THAT(in_file(), HasSubstr(base64_encode(kKey)));
  EXPECT_THAT(in_file(), HasSubstr(base64_encode("first")));
  EXPECT_THAT(in_file(), Not(HasSubstr("of-the-secret")));
  std::string seen = stage.out.str() + stage.err.str() + stage.kubectl.inputs;
  for (const auto& line : stage.kubectl.lines) {
    seen += line;
  }
  EXPECT_THAT(seen, HasSubstr(std::string(kRecoveryKitAnnotation)));
  EXPECT_THAT(seen, Not(HasSubstr(base64_encode(kKey))));
}

TEST_F(PluginBucket, TheKitWarnsUntilASnapshotHasTheNewSeal) {
  secret("vault-unseal-key");
  secret("s3");
  kube::make_at(cluster, {"metadata", "annotations"})["openbao.org/trigger-backup"] =
      "new-seal-2026-12-24T12:00:00Z";
  put_at(cluster, kCluster.status.backup.lastBackupTime) = "2026-12-24T11:00:00Z";
  EXPECT_EQ(run({"recovery-kit", "vault", "-o", file}), kDone);
  EXPECT_THAT(stage.err.str(), HasSubstr("since the seal was changed"));
}

TEST_F(PluginBucket, TheKitDoesNotWarnWhenASnapshotHasTheNewSeal) {
  secret("vault-unseal-key");
  secret("s3");
  kube::make_at(cluster, {"metadata", "annotations"})["openbao.org/trigger-backup"] =
      "new-seal-2026-12-24T12:00:00Z";
  put_at(cluster, kCluster.status.backup.lastBackupTime) = "2026-12-24T12:00:05Z";
  EXPECT_EQ(run({"recovery-kit", "vault", "-o", file}), kDone);
  EXPECT_EQ(stage.err.str(), "");
}

TEST_F(PluginBucket, AnEarlierKitIsNotOverwritten) {
  secret("vault-unseal-key");
  secret("s3");
  std::ofstream(file) << "earlier";
  EXPECT_EQ(run({"recovery-kit", "vault", "-o", file}), kNotDone);
  EXPECT_EQ(in_file(), "earlier");
  EXPECT_EQ(stage.kubectl.asked(std::string(kRecoveryKitAnnotation)), "");
}

TEST_F(PluginBucket, ThereIsNoKitWithoutTheSealKey) {
  secret("s3");
  EXPECT_EQ(run({"recovery-kit", "vault", "-o", file}), kNotDone);
  EXPECT_THAT(stage.err.str(), HasSubstr("vault-unseal-key"));
  EXPECT_FALSE(fs::exists(file));
}

TEST_F(PluginBucket, ThereIsNoKitOfASealThatTheDataLacks) {
  secret("vault-unseal-key");
  secret("s3");
  put_at(cluster, kCluster.status.conditions) =
      kube::parse_or_null(R"([{"type": "Ready", "status": "False", "reason": "SealChanged"}])");
  EXPECT_EQ(run({"recovery-kit", "vault", "-o", file}), kNotDone);
  EXPECT_FALSE(fs::exists(file));
}

TEST_F(PluginBucket, TheKitOfARotatedKeyIsAClusterThatTheOperatorAccepts) {
  put_at(cluster, kCluster.status.workload.previousKeyID) = "earlier";
  put_at(cluster, kCluster.status.workload.audit.files) = kube::json::array{"/openbao/audit/a.log"};
  secret("vault-unseal-key-previous");
  order.name = "again";
  const auto objects = kit_objects(api::parse_cluster(cluster).value(), order);
  const auto made = api::parse_cluster(objects.back()).value();
  EXPECT_EQ(api::summary(api::validate(made)), "");
  EXPECT_EQ(text_at(made.spec, schema::kSpec.restoreFrom.cluster), "vault");
  EXPECT_EQ(text_at(made.spec, schema::kSpec.unseal.static_.previousKeySecretRef.name),
            kube::key_of(objects.at(1)).name);
  EXPECT_EQ(array_at(made.spec, schema::kSpec.formerAuditFiles).size(), 1U);
}

TEST_F(PluginBucket, AKitIsAskedForUntilOneFitsSpec) {
  EXPECT_EQ(kit_lack().reason, "RecoveryKitMissing");
  secret("vault-unseal-key");
  record_kit();
  EXPECT_TRUE(kit_lack().reason.empty());
  put_at(cluster, kCluster.spec.backup.target.bucket) = "other";
  EXPECT_THAT(kit_lack().message, HasSubstr("spec.backup.target"));
}

TEST_F(PluginBucket, TheRecordNamesWhatHasChanged) {
  secret("vault-unseal-key");
  secret("s3");
  record_kit();
  put_at(cluster, kCluster.spec.replicas) = 5;
  put_at(cluster, kCluster.spec.backup.retention.maxCount) = 2;
  EXPECT_EQ(problem(), "");
  put_at(cluster, kCluster.spec.version) = "9.9.9";
  kube::make_at(order.contents["Secret s3"], {"data"})["key"] = "other";
  EXPECT_THAT(problem(), HasSubstr("kit: Secret s3, spec.version."));
  record_kit();
  kube::make_at(order.contents["Secret vault-unseal-key"], {"data"})["key"] = "other";
  EXPECT_THAT(problem(), HasSubstr("kit: Secret vault-unseal-key."));
}

TEST_F(PluginBucket, APasswordCannotBeGuessedFromTheRecord) {
  const auto digest_of_password = [this] {
    const std::string record =
        api::kit_annotation(api::parse_cluster(cluster).value(), order.contents, "TIME");
    return record.substr(record.find("Secret/s3="), 18);
  };
  secret("s3");
  const std::string with_uid = digest_of_password();
  kube::make_at(order.contents["Secret s3"], {"metadata"})["uid"] = "another";
  EXPECT_NE(digest_of_password(), with_uid);
  secret("vault-unseal-key");
  const std::string with_key = digest_of_password();
  kube::make_at(order.contents["Secret vault-unseal-key"], {"data"})["key"] = "other";
  EXPECT_NE(digest_of_password(), with_key);
}

TEST_F(PluginBucket, TheKitHasWhatPeopleMadeAndNamesWhatControllersMake) {
  put_at(cluster, kCluster.spec.tls.mode) = "External";
  put_at(cluster, kCluster.spec.imagePullSecrets) = kube::parse_or_null(R"([{"name": "pull"}])");
  put_at(cluster, kCluster.spec.volumes) =
      kube::parse_or_null(R"([{"name": "hsm", "configMap": {"name": "hsm"}}])");
  for (const char* name : {"vault-unseal-key", "s3", "pull", "vault-tls-ca"}) {
    secret(name);
  }
  stage.kubectl.answer("get secret vault-tls-server ",
                       Answer{0,
                              R"({"metadata": {"annotations":
      {"cert-manager.io/certificate-name": "vault"}}, "data": {"tls.key": "renewed"}})",
                              {}});
  stage.kubectl.answer(
      "get configmap hsm ",
      Answer{0, R"({"metadata": {"name": "hsm"}, "data": {"slot": "seven"}})", {}});
  stage.kubectl.answer("get namespace ",
                       Answer{0,
                              R"({"metadata": {"labels":
      {"pod-security.kubernetes.io/enforce": "restricted", "team": "blue"}}})",
                              {}});
  ASSERT_EQ(run({"recovery-kit", "vault", "-o", file}), kDone) << stage.err.str();
  for (const char* kept : {"pull", "vault-tls-ca", "seven", "pod-security.kubernetes.io/enforce"}) {
    EXPECT_THAT(in_file(), HasSubstr(kept));
  }
  EXPECT_THAT(in_file(), testing::AllOf(Not(HasSubstr("renewed")), Not(HasSubstr("blue"))));
  EXPECT_THAT(stage.out.str(), HasSubstr("The kit lacks Secret vault-tls-server."));
}

constexpr const char* kOperators =
    R"({"items": [{"metadata": {"name": "baokeeper", "namespace": "home",
    "labels": {"helm.sh/chart": "baokeeper-0.1.0"}, "annotations": {"meta.helm.sh/release-name": "keeper"}},
    "spec": {"template": {"spec": {"serviceAccountName": "operator", "containers": [{"image": "baokeeper:0.1.0",
    "env": [{"name": "BAOKEEPER_IMAGE", "value": "baokeeper:0.1.0"}, {"name": "WATCH_NAMESPACE", "value": "team"}]}]}}}}]})";
constexpr const char* kRolesAgain = "helm upgrade keeper CHART -n home --reuse-values";

TEST_F(PluginBucket, TheKitBeginsWithTheStepsUpToALoginThatOutlivesKubernetes) {
  kube::make_at(cluster, {"metadata"})["namespace"] = "team";
  put_at(cluster, kCluster.spec.selfInit.requests) = kube::parse_or_null(R"([
      {"path": "auth/jwt/config", "data": {"oidc_discovery_url": "https://issuer"}},
      {"path": "auth/jwt/role/admin", "data": {"bound_subject": "system:serviceaccount:team:boss"}},
      {"path": "auth/local/config", "data": {"kubernetes_host": "https://kubernetes.default.svc"}},
      {"path": "auth/local/role/admin", "data": {"bound_service_account_names": ["boss"],
       "bound_service_account_namespaces": "team", "audience": "openbao"}}])");
  secret("vault-unseal-key");
  secret("s3");
  stage.kubectl.answer("get deployments", Answer{0, kOperators, {}});
  ASSERT_EQ(run({"recovery-kit", "vault", "-o", file}), kDone) << stage.err.str();
  EXPECT_THAT(in_file(), HasSubstr(kRolesAgain));
  EXPECT_THAT(
      in_file(),
      HasSubstr(R"sh(auth/local/login role=admin jwt="$(kubectl -n team create token boss )sh"
                R"sh(--audience openbao)")sh"));
  EXPECT_THAT(in_file(), HasSubstr("ServiceAccount"));
  EXPECT_THAT(in_file(), HasSubstr("mount auth/jwt still lets in"));
  EXPECT_THAT(in_file(), Not(HasSubstr("mount auth/local")));
}

TEST_F(PluginBucket, DoctorAsksTheApiServerForTheOperatorsRights) {
  stage.kubectl.answer("get deployments", Answer{0, kOperators, {}});
  for (const char* allowed : {"false ", "true "}) {
    std::string verdicts;
    for (std::size_t i = 0; i < rights_in_namespace().size(); ++i) {
      verdicts += allowed;
    }
    stage.kubectl.answer("status.allowed", Answer{0, verdicts, {}});
  }
  stage.kubectl.answer("status.allowed", forbidden("create", "localsubjectaccessreviews"));
  const auto said = [this] {
    stage.out.str("");
    run({"doctor", "-n", "team"});
    return stage.out.str();
  };
  EXPECT_THAT(said(),
              testing::AllOf(HasSubstr("has no Role in namespace team"), HasSubstr(kRolesAgain)));
  EXPECT_THAT(stage.kubectl.inputs, HasSubstr("system:serviceaccount:home:operator"));
  EXPECT_THAT(said(), testing::AllOf(Not(HasSubstr("no Role")), Not(HasSubstr("Not tried"))));
  EXPECT_THAT(said(), HasSubstr("Not tried in namespace team"));
}

TEST_F(PluginBucket, TheKitNamesTheOtherSiteAndOneThatDoesIsAskedFor) {
  record_kit();
  put_at(cluster, kCluster.spec.standby) = kube::parse_or_null(
      R"({"peer": {"name": "west", "namespace": "far", "caSecretRef": {"name": "ca"}}})");
  EXPECT_THAT(kit_lack().message, HasSubstr("spec.standby.peer"));

  const auto paired = api::parse_cluster(cluster).value();
  const auto made = api::parse_cluster(kit_objects(paired, order).back()).value();
  EXPECT_EQ(api::summary(api::validate(made)), "");
  EXPECT_EQ(text_at(made.spec, schema::kSpec.restoreFrom.peer.cluster), "west");
  EXPECT_EQ(text_at(made.spec, schema::kSpec.restoreFrom.peer.namespace_), "far");
  record_kit();
  EXPECT_TRUE(kit_lack().reason.empty());
}

TEST_F(PluginBucket, ARestoreReadsTheLastBackupFromTheStoreThatHasIt) {
  put_at(cluster, kCluster.status.backup) = kube::parse_or_null(R"({"lastBackupName": "last.snap",
      "latestSnapshot": {"digest": "sha256:0", "target": {"bucket": "the-former-bucket"}}})");
  stage.kubectl.answer("create --filename=-", Answer{});
  ASSERT_EQ(run({"restore", "vault", "--yes"}), kDone) << stage.err.str();
  EXPECT_THAT(stage.kubectl.inputs, HasSubstr("the-former-bucket"));
}

TEST_F(PluginBucket, ARestoreDoesNotTakeTheLastBackupOfAClusterThatMayBeEmpty) {
  put_at(cluster, kCluster.status.backup) = kube::parse_or_null(R"({"lastBackupName": "empty.snap",
      "otherData": {"key": "real.snap", "until": "2026-12-20T03:00:00Z"}})");
  EXPECT_EQ(run({"restore", "vault", "--yes"}), kNotDone);
  EXPECT_THAT(stage.err.str(), HasSubstr("real.snap"));
}

TEST_F(PluginBucket, ARestoreOnANewPrimaryLooksAtBothSites) {
  put_at(cluster, kCluster.spec.standby.peer.name) = "west";
  put_at(cluster, kCluster.status.standby.phase) = "Leading";
  put_at(cluster, kCluster.status.standby.startTime) = "2026-12-24T12:00:00Z";
  put_at(cluster, kCluster.status.backup.lastBackupName) = "before-the-switch-over.snap";
  put_at(cluster, kCluster.status.backup.lastBackupTime) = "2026-12-20T03:00:00Z";
  stage.kubectl.answer("create --filename=-", Answer{});
  ASSERT_EQ(run({"restore", "vault", "--yes"}), kDone) << stage.err.str();
  EXPECT_THAT(stage.kubectl.inputs, HasSubstr(R"("peer":{"cluster":"west")"));
  EXPECT_THAT(stage.kubectl.inputs, Not(HasSubstr("before-the-switch-over")));
}

TEST_F(PluginBucket, DoctorAsksForARestoreFromThatFindsTheClustersOwnBackups) {
  put_at(cluster, kCluster.spec.restoreFrom.cluster) = "vault";
  EXPECT_THAT(doctor(), Not(HasSubstr("restoreFrom")));
  put_at(cluster, kCluster.spec.restoreFrom.snapshot) = "2026-12-24T03:00:00Z";
  EXPECT_THAT(doctor(), HasSubstr("restoreFrom"));
}

TEST_F(PluginBucket, AfterARotationTheKitNamesTheKeyBeforeItAndKeepsTheOneThatSpecNames) {
  put_at(cluster, kCluster.spec.unseal.static_.previousKeySecretRef.name) = "vault-former-seal-key";
  put_at(cluster, kCluster.spec.unseal.static_.previousKeyID) = "first";
  put_at(cluster, kCluster.status.workload.previousKeyID) = "second";
  KitOrder order;
  order.name = "vault";
  for (const auto& [name, key] :
       {std::pair{"vault-former-seal-key", "1st"}, std::pair{"vault-unseal-key-previous", "2nd"}}) {
    kube::Object& made = order.contents[std::string("Secret ") + name];
    kube::make_at(made, {"metadata"})["name"] = name;
    kube::make_at(made, {"data"})["key"] = key;
  }
  std::map<std::string, kube::Object> kit;
  for (const auto& object : kit_objects(api::parse_cluster(cluster).value(), order)) {
    EXPECT_TRUE(kit.emplace(kube::key_of(object).name, object).second);
  }
  const kube::Object& seal = kube::object_at(kit["vault"], {"spec", "unseal", "static"});
  const std::string named(kube::text_at(seal, {"previousKeySecretRef", "name"}));
  EXPECT_EQ(kube::text_at(seal, {"previousKeyID"}), "second");
  EXPECT_EQ(kube::text_at(kit[named], {"data", "key"}), "2nd");
  EXPECT_EQ(kube::text_at(kit["vault-former-seal-keys"], {"data", "earlier-key-id.first"}), "1st");
}

TEST_F(PluginBucket, TheKitHandsEveryEarlierKeyOn) {
  secret("vault-unseal-key");
  secret("s3");
  const auto has = [this](const std::string& name, const std::string& entry, const char* key) {
    kube::Object made;
    kube::make_at(made, {"data"})[entry] = base64_encode(key);
    stage.kubectl.answer("get secret " + name + " ", made);
  };
  has("vault-unseal-key-copy", "earlier-key-1", "of this cluster");
  has("vault-former-seal-keys", "earlier-key-1", "of the one before");
  ASSERT_EQ(run({"recovery-kit", "vault", "-o", file}), kDone) << stage.err.str();
  for (const char* key : {"of this cluster", "of the one before"}) {
    EXPECT_THAT(in_file(), HasSubstr(base64_encode(key)));
    EXPECT_THAT(stage.out.str() + stage.err.str(), Not(HasSubstr(base64_encode(key))));
  }
}

TEST_F(PluginBucket, BackupsShowsTheListAmongTheLinesOfTheLog) {
  stage.kubectl.answer("get job ", Answer{0, R"({"status": {"succeeded": 1}})", {}});
  stage.kubectl.answer("logs job/",
                       Answer{0,
                              R"({"level":"warning","message":"unwise","key":"of the log"}
{"key":"ns/vault/b.snap","size":2048,"takenAt":"2027-01-16T03:00:00Z","verified":false}
{"snapshots":3,"prefix":"ns/vault/"}
)",
                              {}});
  ASSERT_EQ(run({"backups", "vault"}), kDone) << stage.err.str();
  EXPECT_THAT(stage.out.str(), HasSubstr("no manifest"));
  EXPECT_THAT(stage.out.str(), HasSubstr("2 older snapshots"));
  EXPECT_THAT(stage.out.str(), Not(HasSubstr("of the log")));
}

TEST_F(PluginBucket, BackupsSaysWhyTheStoreWasNotListed) {
  stage.kubectl.answer("get job ", Answer{0, R"({"status": {"failed": 1}})", {}});
  stage.kubectl.answer("logs job/", Answer{0, R"({"failure":"access is denied"})", {}});
  EXPECT_EQ(run({"backups", "vault"}), kNotDone);
  EXPECT_THAT(stage.err.str(), HasSubstr("access is denied"));
}

TEST_F(PluginBucket, BackupsDoesNotWaitForAnOperatorThatIsNotThere) {
  EXPECT_EQ(run({"backups", "vault"}), kNotDone);
  EXPECT_THAT(stage.err.str(), HasSubstr("BackupsNotListed"));
}

}  // namespace bucket_test
