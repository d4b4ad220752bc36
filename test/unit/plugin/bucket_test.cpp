// recovery-kit and backups against a kubectl that is played, and what doctor says of the kit.
#include "bucket/recovery_kit.hpp"
#include "doctor/findings.hpp"
#include "played_kubectl.hpp"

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
    order.secrets[name] = std::move(made);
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

TEST_F(PluginBucket, DoctorAsksForAKitUntilOneFitsTheKey) {
  EXPECT_THAT(doctor(), HasSubstr("recovery-kit vault"));
  kube::make_at(cluster, {"metadata", "annotations"})[kRecoveryKitAnnotation] =
      kit_mark(api::parse_cluster(cluster).value()) + " 2026-12-24T13:00:00Z";
  EXPECT_THAT(doctor(), Not(HasSubstr("recovery-kit")));
  put_at(cluster, kCluster.status.workload.sealKeyID) = "second";
  EXPECT_THAT(doctor(), HasSubstr("since the key changed"));
}

TEST_F(PluginBucket, TheKitNamesTheOtherSiteAndDoctorAsksForOneThatDoes) {
  auto& annotation = kube::make_at(cluster, {"metadata", "annotations"})[kRecoveryKitAnnotation];
  annotation = kit_annotation(api::parse_cluster(cluster).value(), "2026-12-24T13:00:00Z");
  put_at(cluster, kCluster.spec.standby) = kube::parse_or_null(
      R"({"peer": {"name": "west", "namespace": "far", "caSecretRef": {"name": "ca"}}})");
  EXPECT_THAT(doctor(), HasSubstr("does not name the other site"));

  const auto paired = api::parse_cluster(cluster).value();
  const auto made = api::parse_cluster(kit_objects(paired, order).back()).value();
  EXPECT_EQ(api::summary(api::validate(made)), "");
  EXPECT_EQ(text_at(made.spec, schema::kSpec.restoreFrom.peer.cluster), "west");
  EXPECT_EQ(text_at(made.spec, schema::kSpec.restoreFrom.peer.namespace_), "far");
  kube::make_at(cluster, {"metadata", "annotations"})[kRecoveryKitAnnotation] =
      kit_annotation(paired, "2026-12-24T13:00:00Z");
  EXPECT_THAT(doctor(), Not(HasSubstr("recovery-kit")));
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

  order.name = "again";
  const auto objects = kit_objects(api::parse_cluster(cluster).value(), order);
  EXPECT_EQ(kube::annotation_of(objects.back(), kRecoveryKitAnnotation), "");
}

TEST_F(PluginBucket, AfterARotationTheKitNamesTheKeyBeforeItAndKeepsTheOneThatSpecNames) {
  put_at(cluster, kCluster.spec.unseal.static_.previousKeySecretRef.name) = "vault-former-seal-key";
  put_at(cluster, kCluster.spec.unseal.static_.previousKeyID) = "first";
  put_at(cluster, kCluster.status.workload.previousKeyID) = "second";
  KitOrder order;
  order.name = "vault";
  for (const auto& [name, key] :
       {std::pair{"vault-former-seal-key", "1st"}, std::pair{"vault-unseal-key-previous", "2nd"}}) {
    kube::make_at(order.secrets[name], {"metadata"})["name"] = name;
    kube::make_at(order.secrets[name], {"data"})["key"] = key;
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
