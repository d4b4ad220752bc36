// spec.backup.restoreTest and its status: what is read, what is refused, and that the status
// survives.
#include "golden/golden.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/supported.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::api {
namespace restore_drill_test {

using std::chrono::seconds;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr auto kWorking = R"(
schedule: "0 4 * * 0"
namespace: drill
clusterTemplate:
  version: 2.7.2
  storage: {size: 1Gi}
  tls: {enabled: true}
  unseal: {type: static}
)";

Object yaml(const std::string& text) { return sim::read_yaml(text).at(0).as_object(); }

/// A cluster whose restoreTest is the working one with the members of `change` over it; null
/// removes one.
Cluster changed(const std::string& change) {
  Cluster cluster;
  cluster.key = {"team", "demo"};
  cluster.uid = "u";
  cluster.spec = yaml(R"(
version: 2.7.2
profile: Development
replicas: 3
storage: {size: 1Gi}
tls: {enabled: true}
backup:
  schedule: "0 3 * * *"
  jwtAuthRole: backup
  target: {bucket: snapshots, endpoint: "https://s3.example.org", credentialsSecretRef: {name: rw}}
)");
  Object test = yaml(kWorking);
  for (const auto& member : yaml(change)) {
    auto& place = member.key() == "template" ? test["clusterTemplate"] : test[member.key()];
    if (member.key() != "template") {
      place = member.value();
      continue;
    }
    for (const auto& field : member.value().as_object()) {
      place.as_object()[field.key()] = field.value();
    }
  }
  cluster.spec["backup"].as_object()["restoreTest"] = std::move(test);
  return cluster;
}

TEST(RestoreTestSpec, IsRead) {
  const auto spec = restore_test_spec(changed("cleanupAfterSeconds: 300")).value();
  EXPECT_EQ(spec.schedule, "0 4 * * 0");
  EXPECT_EQ(spec.every_backups, 0);
  EXPECT_EQ(spec.namespace_, "drill");
  EXPECT_EQ(spec.cleanup_after, seconds(300));
  EXPECT_EQ(spec.version, "2.7.2");
  EXPECT_EQ(spec.image, "");
  EXPECT_TRUE(spec.static_seal);
  EXPECT_EQ(restore_test_spec(Cluster{}), std::nullopt);
}

TEST(RestoreTestSpec, HasCredentialsOfItsOwnWhereItNamesSome) {
  const auto same = restore_test_spec(changed("{}")).value();
  EXPECT_EQ(same.credentials_secret, "rw");
  EXPECT_EQ(kube::text_at(same.target, {"credentialsSecretRef", "name"}), "rw");
  const auto own = restore_test_spec(changed("credentialsSecretRef: {name: ro}")).value();
  EXPECT_EQ(own.credentials_secret, "ro");
  EXPECT_EQ(kube::text_at(own.target, {"credentialsSecretRef", "name"}), "ro");
  EXPECT_EQ(kube::text_at(own.target, {"bucket"}), "snapshots");
}

TEST(RestoreTestSpec, NeedsTheKeyOnlyOfAStaticSeal) {
  EXPECT_FALSE(restore_test_spec(changed("template: {unseal: {type: transit}}"))->static_seal);
  EXPECT_TRUE(restore_test_spec(changed("template: {unseal: {}}"))->static_seal);
}

TEST(RestoreTestSpec, WhatWorksIsAccepted) {
  for (const auto* change :
       {"{}",
        "schedule: CRON_TZ=Europe/Berlin 0 4 1 * *",
        "{schedule: null, everySuccessfulBackups: 7}",
        "{cleanupAfterSeconds: 86400, credentialsSecretRef: {name: ro}}",
        "template: {version: v2.7.2, tls: {enabled: true, mode: OperatorManaged}}"}) {
    for (const auto& problem : validate(changed(change))) {
      ADD_FAILURE() << change << ": " << problem.message;
    }
  }
}

struct Refusal {
  const char* change;
  const char* path;  // below spec.backup.restoreTest
  const char* words;
};

void PrintTo(const Refusal& refusal, std::ostream* out) { *out << refusal.change; }

class RefusedRestoreTest : public testing::TestWithParam<Refusal> {};

TEST_P(RefusedRestoreTest, NamesTheFieldAndSaysWhatToChange) {
  const auto problems = validate(changed(GetParam().change));
  ASSERT_FALSE(problems.empty());
  EXPECT_EQ(problems[0].path, "spec.backup.restoreTest." + std::string(GetParam().path));
  EXPECT_THAT(problems[0].message, HasSubstr(GetParam().words));
  EXPECT_TRUE(problems[0].message.starts_with(problems[0].path)) << problems[0].message;
}

INSTANTIATE_TEST_SUITE_P(
    All,
    RefusedRestoreTest,
    testing::Values(
        Refusal{"everySuccessfulBackups: 3", "schedule", "exclude each other"},
        Refusal{"schedule: null", "schedule", "or everySuccessfulBackups is needed"},
        Refusal{"schedule: every sunday", "schedule", "instead of five"},
        Refusal{"schedule: 0 0 31 2 *", "schedule", "would never come"},
        Refusal{"schedule: '* * * * *'", "schedule", "lie between two restore tests"},
        Refusal{"{schedule: null, everySuccessfulBackups: 10001}",
                "everySuccessfulBackups",
                "from 1 to 10000"},
        Refusal{"{schedule: null, everySuccessfulBackups: 0}", "schedule", "is needed"},
        Refusal{"namespace: null", "namespace", "is needed"},
        Refusal{"namespace: A_B", "namespace", "must"},
        Refusal{"cleanupAfterSeconds: 86401", "cleanupAfterSeconds", "from 0 to 86400"},
        Refusal{"credentialsSecretRef: {name: A_B}", "credentialsSecretRef.name", "must"},
        Refusal{"clusterTemplate: null", "clusterTemplate", "is needed"},
        Refusal{"template: {tls: {enabled: true, mode: External}}",
                "clusterTemplate.tls",
                "OperatorManaged"},
        Refusal{"template: {tls: {enabled: false}}", "clusterTemplate.tls", "must have enabled"},
        Refusal{"template: {unseal: null}", "clusterTemplate.unseal", "is needed"},
        Refusal{"template: {version: '2.7'}", "clusterTemplate.version", ""},
        Refusal{"template: {storage: {size: big}}", "clusterTemplate.storage.size", ""}));

RestoreTestStatus full_status() {
  const WallTime start{seconds(1'790'000'000)};
  Condition passed{"Passed",
                   ConditionStatus::True,
                   Reason::from_text("Passed"),
                   "It was.",
                   3,
                   "2027-01-15T08:00:00Z"};
  return {
      .active =
          ActiveRestoreTest{"drill", "c-drill-1", "u", "k.snap", "sha256:x", 5, "id", "2", start},
      .last = LastRestoreTest{"c-drill-0",
                              "drill",
                              "k.snap",
                              "sha256:y",
                              true,
                              Reason::from_text("R"),
                              "M.",
                              start},
      .last_success = start + seconds(1),
      .last_scheduled = start + seconds(2),
      .last_backup_count = 4,
      .schedule_hash = "0123456789abcdef",
      .next_scheduled = start + seconds(3),
      .conditions = {passed}};
}

TEST(RestoreTestStatus, SurvivesJson) {
  EXPECT_EQ(restore_test_status(to_json(full_status())), full_status());
  EXPECT_EQ(restore_test_status({}), RestoreTestStatus{});
  EXPECT_THAT(to_json(RestoreTestStatus{}), IsEmpty());
}

/// What is written is in the schema, or the API server would drop it without a word.
TEST(RestoreTestStatus, IsWrittenInFieldsOfTheSchema) {
  const auto paths = golden::read_text("test/crd/paths.txt");
  const auto expect_known = [&paths](const std::string& place, const Object& object) {
    for (const auto& member : object) {
      EXPECT_THAT(paths, HasSubstr(place + "." + std::string(member.key()) + " "));
    }
  };
  const std::string place = "OpenBaoCluster status.backup.restoreTest";
  const Object written = to_json(full_status());
  expect_known(place, written);
  expect_known(place + ".active", written.at("active").as_object());
  expect_known(place + ".last", written.at("last").as_object());
}

}  // namespace restore_drill_test
}  // namespace baokeeper::api
