// spec.backup and status.backup: what is read, what is refused, and with which words.

#include "baokeeper/api/backup.hpp"

#include "golden/golden.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include "baokeeper/api/store_target.hpp"
#include "baokeeper/api/supported.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

namespace baokeeper::api {
namespace backup_test {

using std::chrono::hours;
using std::chrono::seconds;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Object json_of(const std::string& text) { return kube::parse_or_null(text).as_object(); }

/// Leaves out what is about other parts of the spec, which these clusters do not fill in.
std::vector<FieldProblem> about_backups(std::vector<FieldProblem> found) {
  std::erase_if(found, [](const FieldProblem& problem) {
    return !problem.path.starts_with("spec.backup") && !problem.path.starts_with("spec.restore") &&
           problem.path != "spec.network.egressRules";
  });
  return found;
}

std::vector<FieldProblem> problems_of(const Cluster& cluster) {
  return about_backups(validate(cluster));
}

std::vector<FieldProblem> notices_of(const Cluster& cluster) {
  return about_backups(notices(cluster));
}

constexpr auto kWorking = R"(
version: 2.7.2
profile: Development
backup:
  schedule: "0 3 * * *"
  jwtAuthRole: backup
  target: {provider: s3, bucket: snapshots, endpoint: "https://s3.example.org"}
)";

Cluster cluster_of(const std::string& spec) {
  Cluster cluster;
  cluster.key = {"team", "demo"};
  cluster.spec = sim::read_yaml(spec).at(0).as_object();
  return cluster;
}

/// Lays the members of `change` (YAML, "backup" or "target" and what is below) over the working
/// spec; null removes one.
Cluster changed(const std::string& change) {
  Cluster cluster = cluster_of(kWorking);
  const auto backup = [&]() -> Object& { return cluster.spec["backup"].as_object(); };
  const auto documents = sim::read_yaml(change);
  for (const auto& member : documents.at(0).as_object()) {
    if (member.key() == "target") {
      for (const auto& field : member.value().as_object()) {
        backup()["target"].as_object()[field.key()] = field.value();
      }
    } else if (member.key() == "spec") {
      for (const auto& field : member.value().as_object()) {
        cluster.spec[field.key()] = field.value();
      }
    } else {
      backup()[member.key()] = member.value();
    }
  }
  return cluster;
}

std::vector<std::string> words(const std::vector<FieldProblem>& problems) {
  std::vector<std::string> messages;
  for (const auto& problem : problems) {
    messages.push_back(problem.message);
    EXPECT_TRUE(problem.message.starts_with(problem.path)) << problem.message;
  }
  return messages;
}

TEST(BackupSpec, IsReadWithItsDefaults) {
  const auto spec = backup_spec(cluster_of(kWorking)).value();
  EXPECT_EQ(spec.schedule, "0 3 * * *");
  EXPECT_EQ(spec.starting_deadline, std::nullopt);
  EXPECT_EQ(spec.max_count, 0);
  EXPECT_EQ(spec.max_age, std::nullopt);
  StoreTarget target;
  target.bucket = "snapshots";
  target.endpoint = "https://s3.example.org";
  EXPECT_EQ(spec.target, target);
  EXPECT_EQ(target.region, "us-east-1");
  EXPECT_EQ(target.part_size, 10'485'760);
  EXPECT_EQ(target.concurrency, 3);
}

TEST(BackupSpec, EveryFieldIsRead) {
  const auto spec = backup_spec(changed(R"(
schedule: " CRON_TZ=Europe/Berlin 0 3 * * * "
startingDeadlineSeconds: 3600
retention: {maxCount: 14, maxAge: 168h}
target:
  provider: azure
  pathPrefix: prod
  region: eu
  usePathStyle: true
  insecureSkipVerify: true
  credentialsSecretRef: {name: store}
  roleArn: arn
  gcs: {project: p}
  azure: {storageAccount: a, container: backups}
  partSize: 20971520
  concurrency: 5
  workloadIdentity: {serviceAccountAnnotations: {x: y}, podLabels: {z: w}}
)"))
                        .value();
  EXPECT_EQ(spec.schedule, "CRON_TZ=Europe/Berlin 0 3 * * *");
  EXPECT_EQ(spec.starting_deadline, seconds(3600));
  EXPECT_EQ(spec.max_count, 14);
  EXPECT_EQ(spec.max_age, hours(168));
  EXPECT_EQ(spec.target,
            (StoreTarget{.provider = StoreProvider::Azure,
                         .endpoint = "https://s3.example.org",
                         .bucket = "backups",
                         .path_prefix = "prod",
                         .region = "eu",
                         .use_path_style = true,
                         .insecure_skip_verify = true,
                         .credentials_secret = "store",
                         .role_arn = "arn",
                         .gcs_project = "p",
                         .azure_account = "a",
                         .part_size = 20'971'520,
                         .concurrency = 5,
                         .service_account_annotations = json_of(R"({"x":"y"})"),
                         .pod_labels = json_of(R"({"z":"w"})")}));
}

TEST(BackupSpec, TheBlockOfS3WinsOverTheFieldsBesideIt) {
  const auto target = store_target(json_of(
      R"({"region":"eu","usePathStyle":true,"roleArn":"a","s3":{"region":"us","usePathStyle":false}})"));
  EXPECT_EQ(target.region, "us");
  EXPECT_FALSE(target.use_path_style);
  EXPECT_EQ(target.role_arn, "a");
  EXPECT_TRUE(store_target(json_of(R"({"s3":{"usePathStyle":true}})")).use_path_style);
}

TEST(BackupSpec, NoBlockIsNoBackup) {
  EXPECT_EQ(backup_spec(cluster_of("version: 2.7.2")), std::nullopt);
  EXPECT_THAT(problems_of(cluster_of("version: 2.7.2")), IsEmpty());
  EXPECT_EQ(backup_spec(cluster_of("backup: 5")), std::nullopt);
}

TEST(BackupSpec, WhatWorksIsAccepted) {
  EXPECT_THAT(words(problems_of(cluster_of(kWorking))), IsEmpty());
  for (const auto* change :
       {"schedule: TZ=Europe/Berlin */15 * * * *",
        "retention: {maxCount: 0, maxAge: ''}",
        "retention: {maxCount: 14, maxAge: 1h30m}",
        "startingDeadlineSeconds: 0",
        "jwtAuthRole: null",
        "{jwtAuthRole: null, tokenSecretRef: {name: token}}",
        "{jwtAuthRole: null, spec: {selfInit: {enabled: true, oidc: {enabled: true}}}}",
        "spec: {restore: {jwtAuthRole: restore}}",
        "target: {endpoint: null}",
        "target: {endpoint: 'http://minio.store.svc:9000'}",
        "target: {endpoint: 'https://[2001:db8::1]:443/base'}",
        "target: {endpoint: 'https://10.0.0.5'}",
        "target: {pathPrefix: /prod/backups/}",
        "target: {partSize: 104857600, concurrency: 10}",
        "target: {provider: gcs, gcs: {project: p}}",
        "target: {provider: azure, azure: {storageAccount: a, container: backups}}",
        "target: {provider: azure, credentialsSecretRef: {name: store}}",
        "target: {storageClass: STANDARD_IA, encryptionKey: 'arn:aws:kms:eu-central-1:1:key/k'}",
        "target: {objectLock: {mode: Compliance, retainFor: 720h}}",
        "target: {httpsProxy: 'http://proxy.example.com:3128'}",
        "target: {provider: gcs, gcs: {workloadIdentityProvider: "
        "projects/1/locations/global/workloadIdentityPools/p/providers/k}}",
        "target: {provider: azure, azure: {storageAccount: a, clientID: c, tenantID: t}}",
        "target: {roleArn: 'arn:aws:iam::123456789012:role/x'}"}) {
    EXPECT_THAT(words(problems_of(changed(change))), IsEmpty()) << change;
  }
}

struct Refusal {
  std::string change;
  const char* path;
  const char* words;
};

void PrintTo(const Refusal& refusal, std::ostream* out) { *out << refusal.change; }

class RefusedBackup : public testing::TestWithParam<Refusal> {};

TEST_P(RefusedBackup, NamesTheFieldAndSaysWhatToChange) {
  const auto problems = problems_of(changed(GetParam().change));
  ASSERT_EQ(problems.size(), 1U) << testing::PrintToString(words(problems));
  EXPECT_EQ(problems[0].path, GetParam().path);
  EXPECT_THAT(problems[0].message, HasSubstr(GetParam().words));
  EXPECT_TRUE(problems[0].message.starts_with(problems[0].path));
}

INSTANTIATE_TEST_SUITE_P(
    All,
    RefusedBackup,
    testing::Values(
        Refusal{"schedule: null", "spec.backup.schedule", "is needed: five cron fields"},
        Refusal{"schedule: ''", "spec.backup.schedule", "is needed: five cron fields"},
        Refusal{"schedule: 0 3 * *", "spec.backup.schedule", "has 4 fields instead of five"},
        Refusal{"schedule: '@reboot'", "spec.backup.schedule", "write @hourly, @daily"},
        Refusal{"schedule: 0 0 31 2 *", "spec.backup.schedule", "would never come"},
        Refusal{"schedule: TZ=Europe/Bonn 0 0 * * *", "spec.backup.schedule", "time zone"},
        Refusal{"schedule: 5", "spec.backup.schedule", "must be a string"},
        Refusal{"schedule: '* * * * *'", "spec.backup.schedule", "comes again after 1 minute;"},
        Refusal{"schedule: '*/14 * * * *'", "spec.backup.schedule", "after 4 minutes; at least 15"},
        Refusal{"startingDeadlineSeconds: -1",
                "spec.backup.startingDeadlineSeconds",
                "must not be negative"},
        Refusal{"retention: {maxCount: -1}", "spec.backup.retention.maxCount", "negative"},
        Refusal{"retention: {maxAge: 7d}", "spec.backup.retention.maxAge", "days are written as"},
        Refusal{"retention: {maxAge: -1h}", "spec.backup.retention.maxAge", "such as 168h"},
        Refusal{"retention: {minCount: 1}", "spec.backup.retention.minCount", "remove it"},
        Refusal{"{jwtAuthRole: null, spec: {selfInit: {enabled: true}}}",
                "spec.backup",
                "has no login: run kubectl baokeeper create-login demo"},
        Refusal{"{jwtAuthRole: '  ', spec: {selfInit: {enabled: true}}}",
                "spec.backup",
                "has no login"},
        Refusal{"tokenSecretRef: {name: A_B}", "spec.backup.tokenSecretRef.name", "must be"},
        Refusal{"image: \"a\\nb\"", "spec.backup.image", "one line"},
        Refusal{"target: {bucket: null}", "spec.backup.target.bucket", "is needed"},
        Refusal{"target: {bucket: a/b}", "spec.backup.target.bucket", "belongs into pathPrefix"},
        Refusal{"target: {bucket: 's3://a'}", "spec.backup.target.bucket", "a bucket alone"},
        Refusal{"target: {bucket: 'a b'}", "spec.backup.target.bucket", "letters, digits"},
        Refusal{"target: {bucket: ab}", "spec.backup.target.bucket", "at least 3"},
        Refusal{"target: {provider: ftp}", "spec.backup.target.provider", "s3, gcs, azure"},
        Refusal{"target: {endpoint: s3.example.org}", "spec.backup.target.endpoint", "a URL"},
        Refusal{"target: {endpoint: 'https://'}", "spec.backup.target.endpoint", "a URL"},
        Refusal{"target: {endpoint: 'https://a?x=1'}", "spec.backup.target.endpoint", "a URL"},
        Refusal{"target: {endpoint: 'https://u:p@a'}", "spec.backup.target.endpoint", "a URL"},
        Refusal{"target: {endpoint: 'https://a:99999999'}", "spec.backup.target.endpoint", "a URL"},
        Refusal{"target: {endpoint: 'https://[::1'}", "spec.backup.target.endpoint", "a URL"},
        Refusal{"target: {endpoint: 'https://127.0.0.1:9000'}",
                "spec.backup.target.endpoint",
                "loopback"},
        Refusal{
            "target: {endpoint: 'https://localhost'}", "spec.backup.target.endpoint", "link-local"},
        Refusal{"target: {endpoint: 'http://169.254.169.254/latest'}",
                "spec.backup.target.endpoint",
                "link-local"},
        Refusal{"target: {endpoint: 'https://[::1]'}", "spec.backup.target.endpoint", "must not"},
        Refusal{
            "target: {endpoint: 'https://[fe80::1]'}", "spec.backup.target.endpoint", "link-local"},
        Refusal{"target: {endpoint: 'https://[::ffff:127.0.0.1]'}",
                "spec.backup.target.endpoint",
                "link-local"},
        Refusal{"target: {endpoint: 'https://2130706433'}",
                "spec.backup.target.endpoint",
                "ordinary address"},
        Refusal{"target: {pathPrefix: a//b}", "spec.backup.target.pathPrefix", "a path such as"},
        Refusal{"target: {pathPrefix: a/../b}", "spec.backup.target.pathPrefix", "a path such as"},
        Refusal{"target: {pathPrefix: 'a b'}", "spec.backup.target.pathPrefix", "a path such as"},
        Refusal{"target: {partSize: 5242879}", "spec.backup.target.partSize", "from 5242880"},
        Refusal{"target: {partSize: 1073741824}",
                "spec.backup.target.partSize",
                "at most 1 GiB; make one of them smaller"},
        Refusal{"target: {concurrency: 11}", "spec.backup.target.concurrency", "from 1 to 10"},
        Refusal{"target: {concurrency: -1}", "spec.backup.target.concurrency", "from 1 to 10"},
        Refusal{"target: {gcs: {project: p}}", "spec.backup.target.gcs", "belongs to provider gcs"},
        Refusal{"target: {azure: {}}", "spec.backup.target.azure", "belongs to provider azure"},
        Refusal{"target: {provider: gcs, roleArn: x}",
                "spec.backup.target.roleArn",
                "belongs to provider s3"},
        Refusal{
            "target: {provider: gcs, s3: {region: eu}}", "spec.backup.target.s3", "provider s3"},
        Refusal{"target: {provider: gcs, usePathStyle: true}",
                "spec.backup.target.usePathStyle",
                "belongs to provider s3"},
        Refusal{"target: {storageClass: DEEP_ARCHIVE}",
                "spec.backup.target.storageClass",
                "can be read at once"},
        Refusal{"target: {objectLock: {mode: Soft, retainFor: 1h}}",
                "spec.backup.target.objectLock.mode",
                "Governance, Compliance"},
        Refusal{"target: {objectLock: {retainFor: 30d}}",
                "spec.backup.target.objectLock.retainFor",
                "duration"},
        Refusal{"target: {provider: gcs, objectLock: {retainFor: 1h}}",
                "spec.backup.target.objectLock",
                "belongs to provider s3"},
        Refusal{"target: {httpsProxy: 'http://u:p@proxy:3128'}",
                "spec.backup.target.httpsProxy",
                "key httpsProxy of the credentials Secret"},
        Refusal{"target: {httpsProxy: 'socks5://proxy:1080'}",
                "spec.backup.target.httpsProxy",
                "must be http://"},
        Refusal{"target: {provider: gcs, gcs: {workloadIdentityProvider: pool}}",
                "spec.backup.target.gcs.workloadIdentityProvider",
                "projects/123456"},
        Refusal{"target: {provider: azure, azure: {storageAccount: a, clientID: c}}",
                "spec.backup.target.azure.tenantID",
                "is needed"},
        Refusal{"target: {provider: azure}",
                "spec.backup.target.azure.storageAccount",
                "is needed without credentialsSecretRef"},
        Refusal{"spec: {profile: Hardened}",
                "spec.network.egressRules",
                "must let the Jobs reach the object store"},
        Refusal{"{spec: {profile: Hardened, network: {egressRules: [{}]}},"
                " target: {endpoint: 'http://s3.example.org'}}",
                "spec.backup.target.endpoint",
                "must begin with https://"},
        Refusal{"{spec: {profile: Hardened, network: {egressRules: [{}]}},"
                " target: {insecureSkipVerify: true}}",
                "spec.backup.target.insecureSkipVerify",
                "must be false for Hardened"}));

// The schema's fields below spec.backup; until backups work, the real table refuses the block.
TEST(BackupSpec, EveryFieldOfTheSchemaIsKnown) {
  std::istringstream lines(golden::read_text("test/crd/paths.txt"));
  int seen = 0;
  const Cluster working = cluster_of(kWorking);
  for (std::string kind, path, type; lines >> kind >> path && std::getline(lines, type);) {
    const bool in_list = path.find("[]") != std::string::npos;  // see fields_test.cpp
    if (kind != "OpenBaoCluster" || in_list ||
        (!path.starts_with("spec.backup.") && path != "spec.restore" &&
         !path.starts_with("spec.restore."))) {
      continue;
    }
    ++seen;
    Cluster cluster = working;
    Object* at = &cluster.spec;
    std::string rest = path.substr(std::string("spec.").size());
    for (auto dot = rest.find('.'); dot != std::string::npos; dot = rest.find('.')) {
      auto& member = (*at)[rest.substr(0, dot)];
      at = member.is_object() ? &member.get_object() : &member.emplace_object();
      rest = rest.substr(dot + 1);
    }
    (*at)[rest] = kube::json::array{1};
    for (const auto& problem : problems_of(cluster)) {
      EXPECT_THAT(problem.message, testing::Not(HasSubstr("does not know the field"))) << path;
    }
    EXPECT_THAT(problems_of(cluster), testing::Not(IsEmpty())) << path << " of a wrong type";
  }
  EXPECT_GT(seen, 30);
}

TEST(BackupNotices, TellWhatIsNotAsItLooks) {
  EXPECT_THAT(words(notices_of(cluster_of(kWorking))), IsEmpty());
  EXPECT_THAT(words(notices_of(changed("schedule: '*/30 * * * *'"))),
              ElementsAre(HasSubstr("more often than every hour")));
  EXPECT_THAT(words(notices_of(changed("target: {insecureSkipVerify: true}"))),
              ElementsAre(HasSubstr("whoever answers")));
  EXPECT_THAT(words(notices_of(changed("target: {endpoint: 'http://minio'}"))),
              ElementsAre(HasSubstr("can read what is sent")));
  EXPECT_THAT(words(notices_of(changed("target: {roleArn: a, credentialsSecretRef: {name: b}}"))),
              ElementsAre(HasSubstr("remove one of them")));
  EXPECT_THAT(words(notices_of(changed("tokenSecretRef: {name: token}"))),
              ElementsAre(HasSubstr("JWT role backup")));
  EXPECT_THAT(words(notices_of(changed("image: ghcr.io/dc-tec/openbao-backup:1.0"))),
              ElementsAre(HasSubstr("another operator")));
}

TEST(BackupJobs, LogInWithARoleOrATokenAndNeverBoth) {
  EXPECT_EQ(backup_role(cluster_of(kWorking)), "backup");
  EXPECT_EQ(backup_token_secret(changed("tokenSecretRef: {name: token}")), "");
  EXPECT_EQ(backup_token_secret(changed("{jwtAuthRole: null, tokenSecretRef: {name: token}}")),
            "token");
  EXPECT_EQ(backup_role(changed(
                "{jwtAuthRole: null, spec: {selfInit: {enabled: true, oidc: {enabled: true}}}}")),
            "openbao-operator-backup");
}

TEST(BackupJobs, RunOurImage) {
  EXPECT_EQ(backup_image(cluster_of(kWorking), "ours:1"), "ours:1");
  EXPECT_EQ(backup_image(changed("image: mirror/baokeeper:1"), "ours:1"), "mirror/baokeeper:1");
  EXPECT_EQ(backup_image(changed("image: ghcr.io/x/openbao-backup:2"), "ours:1"), "ours:1");
}

TEST(ManualTrigger, IsActedOnOnce) {
  Cluster cluster = cluster_of(kWorking);
  EXPECT_EQ(manual_trigger(cluster), "");
  cluster.annotations[std::string(kTriggerBackupAnnotation)] = "now";
  EXPECT_EQ(manual_trigger(cluster), "now");
  cluster.status["backup"] = json_of(R"({"lastHandledManualTrigger":"now"})");
  EXPECT_EQ(manual_trigger(cluster), "");
  cluster.annotations[std::string(kTriggerBackupAnnotation)] = "again";
  EXPECT_EQ(manual_trigger(cluster), "again");
}

BackupStatus full_status() {
  const WallTime start{seconds(1'790'000'000)};
  return {.schedule_hash = "0123456789abcdef",
          .next_scheduled = start,
          .last_attempt = start + seconds(1),
          .last_attempt_scheduled = start + seconds(2),
          .last_backup = start + seconds(3),
          .last_backup_name = "ns/c/x.snap",
          .last_backup_size = 12345678901,
          .last_backup_duration = "12s",
          .latest_snapshot = LatestSnapshot{"id", "2.7.2", 17000, "sha256:x"},
          .successful_backups = 7,
          .consecutive_failures = 2,
          .last_failure_reason = "StoreFull",
          .last_failure_message = "It is full.",
          .last_failure = start + seconds(4),
          .last_handled_manual_trigger = "now",
          .active = ActiveBackup{"1a2b3c4d", "manual", "ns/c/y.snap", "backup-c-1", start},
          .blocked = BlockedBackup{"RestoreInProgress", "A restore runs.", start},
          .restore_test = {.last_backup_count = 3}};
}

TEST(BackupStatus, SurvivesJson) {
  Cluster cluster;
  cluster.status["backup"] = to_json(full_status());
  EXPECT_EQ(backup_status(cluster), full_status());
  EXPECT_EQ(backup_status(Cluster{}), BackupStatus{});
  EXPECT_TRUE(to_json(BackupStatus{}).empty());
}

TEST(StorePort, IsTheEndpointsOwnOrThatOfItsScheme) {
  const std::pair<const char*, int> rows[] = {{"", 443},
                                              {"https://s3.example.org", 443},
                                              {"http://minio.minio.svc", 80},
                                              {"https://minio.minio.svc:9000/path", 9000},
                                              {"minio:9000", 9000},
                                              {"https://[fd00::1]", 443},
                                              {"https://[fd00::1]:9000", 9000},
                                              {"https://minio:port", 443}};
  for (const auto& [endpoint, port] : rows) {
    EXPECT_EQ(store_port(endpoint), port) << endpoint;
  }
}

// A name that the schema does not have would be dropped by the API server without a word.
TEST(BackupStatus, IsWrittenInFieldsOfTheSchema) {
  const auto paths = golden::read_text("test/crd/paths.txt");
  for (const auto& member : to_json(full_status())) {
    EXPECT_THAT(paths,
                HasSubstr("OpenBaoCluster status.backup." + std::string(member.key()) + " "));
  }
}

TEST(BackupStatus, KnowsTheSnapshotUnderTest) {
  Cluster cluster;
  cluster.status["backup"] =
      json_of(R"({"restoreTest":{"active":{"name":"t","key":"ns/c/x.snap"}}})");
  EXPECT_EQ(backup_status(cluster).restore_test_key(), "ns/c/x.snap");
}

}  // namespace backup_test
}  // namespace baokeeper::api
