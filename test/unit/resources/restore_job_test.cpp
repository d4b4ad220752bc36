// What a restore Job must and must not have: nothing that could run it twice, no right that it does
// not need, and nothing of the cluster's own secrets.
#include "baokeeper/resources/restore_job.hpp"

#include "golden/golden.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/duration.hpp"

#include <gtest/gtest.h>

#include <set>

namespace baokeeper::resources {
namespace restore_job_test {

using kube::array_at;
using kube::at;
using kube::flag_at;
using kube::number_at;
using kube::object_at;
using kube::text_at;

class RestoreJob : public testing::Test {
 protected:
  RestoreJob() : given(golden::read_case("test/golden/executor/default.yaml")) {
    restore.key = {given.cluster.key.namespace_, "r"};
    restore.uid = "08030b07-0000-4000-8000-00000000001d";
    restore.spec = kube::parse_or_null(R"({
      "cluster": "demo", "jwtAuthRole": "restorer",
      "source": {"key": "a/b.snap",
                 "target": {"provider": "s3", "endpoint": "https://store.example", "bucket": "backups",
                            "credentialsSecretRef": {"name": "s3"}}}})")
                       .as_object();
    restore.status.execution = api::RestoreExecution{};
    restore.status.execution->operation_id = restore.uid;
    restore.status.execution->prepared_at = parse_rfc3339("2027-01-16T03:00:00Z").value();
  }

  kube::Object job() const { return restore_job(given.inputs(), restore).body; }
  static const kube::Object& container(const kube::Object& job) {
    return array_at(job, {"spec", "template", "spec", "containers"}).at(0).as_object();
  }
  static std::string variable(const kube::Object& job, std::string_view name) {
    for (const auto& each : array_at(container(job), {"env"})) {
      if (text_at(each.as_object(), {"name"}) == name) {
        return std::string(text_at(each.as_object(), {"value"}));
      }
    }
    return "absent";
  }
  static std::set<std::string> arguments(const kube::Object& job) {
    std::set<std::string> all;
    for (const auto& word : array_at(container(job), {"args"})) {
      all.emplace(word.as_string());
    }
    return all;
  }

  golden::Case given;
  api::Restore restore;
};

TEST_F(RestoreJob, RunsOnceAndStaysUntilItsEndWasSeen) {
  const auto made = job();
  EXPECT_EQ(number_at(made, {"spec", "backoffLimit"}, -1), 0);
  EXPECT_EQ(text_at(made, {"spec", "template", "spec", "restartPolicy"}), "Never");
  EXPECT_TRUE(at(made, {"spec", "ttlSecondsAfterFinished"}).is_null());
  EXPECT_EQ(number_at(made, {"spec", "activeDeadlineSeconds"}), 2400);
}

TEST_F(RestoreJob, IsRestricted) {
  const auto made = job();
  const auto& pod = object_at(made, {"spec", "template", "spec"});
  EXPECT_TRUE(flag_at(pod, {"securityContext", "runAsNonRoot"}));
  EXPECT_EQ(text_at(pod, {"securityContext", "seccompProfile", "type"}), "RuntimeDefault");
  EXPECT_FALSE(flag_at(pod, {"automountServiceAccountToken"}, true));
  EXPECT_EQ(array_at(pod, {"containers"}).size(), 1U);
  const auto& security = object_at(container(made), {"securityContext"});
  EXPECT_FALSE(flag_at(security, {"allowPrivilegeEscalation"}, true));
  EXPECT_TRUE(flag_at(security, {"readOnlyRootFilesystem"}));
  EXPECT_EQ(array_at(security, {"capabilities", "drop"}), kube::json::array{"ALL"});
}

TEST_F(RestoreJob, KnowsWhatItIsForAndUntilWhen) {
  auto made = job();
  EXPECT_EQ(variable(made, "RESTORE_KEY"), "a/b.snap");
  EXPECT_EQ(variable(made, "RESTORE_FORCE"), "absent") << "an empty variable would read as a flag";
  EXPECT_EQ(variable(made, "RESTORE_REQUEST_NAME"), "r");
  EXPECT_EQ(variable(made, "RESTORE_REQUEST_UID"), restore.uid);
  EXPECT_EQ(variable(made, "RESTORE_PREPARATION_DEADLINE"), "2027-01-16T03:30:00Z");
  EXPECT_FALSE(arguments(made).contains("--expected-size=0"));
  restore.spec["force"] = true;
  kube::make_at(restore.spec, {"source"})["expectedSize"] = 17;
  made = job();
  EXPECT_EQ(variable(made, "RESTORE_FORCE"), "true");
  EXPECT_TRUE(arguments(made).contains("--expected-size=17"));
}

TEST_F(RestoreJob, MountsNoSecretOfTheCluster) {
  const auto text = kube::canonical_text(job());
  EXPECT_EQ(text.find(api::root_token_name(given.cluster)), std::string::npos);
  EXPECT_EQ(text.find(api::unseal_key_name(given.cluster)), std::string::npos);
  EXPECT_EQ(text.find("ca.key"), std::string::npos);
}

TEST_F(RestoreJob, IntoAClusterOfItsOwnHasThatClustersTokenAndNothingBesideIt) {
  restore.spec.erase("jwtAuthRole");
  restore.spec["force"] = true;
  restore.spec["clusterTemplate"] = kube::Object{};
  const auto made = job();
  EXPECT_EQ(variable(made, "RESTORE_FORCE"), "absent") << "the server looks whether its seal fits";
  EXPECT_EQ(variable(made, "BACKUP_AUTH_METHOD"), "token");
  kube::Object token;
  for (const auto& each : array_at(made, {"spec", "template", "spec", "volumes"})) {
    if (text_at(each.as_object(), {"name"}) == "backup-token") {
      token = object_at(each.as_object(), {"secret"});
    }
  }
  EXPECT_EQ(text_at(token, {"secretName"}), api::root_token_name(given.cluster));
  const auto& items = array_at(token, {"items"});
  ASSERT_EQ(items.size(), 1U) << "the recovery key lies beside it";
  EXPECT_EQ(text_at(items.at(0).as_object(), {"key"}), "token");
}

TEST_F(RestoreJob, HasRoomForTheLargestSnapshotAndAsksForNoneOfIt) {
  const auto made = job();
  bool scratch = false;
  for (const auto& each : array_at(made, {"spec", "template", "spec", "volumes"})) {
    const auto limit = text_at(each.as_object(), {"emptyDir", "sizeLimit"});
    scratch = scratch || limit == "9012Mi";
  }
  EXPECT_TRUE(scratch);
  EXPECT_EQ(text_at(container(made), {"resources", "limits", "ephemeral-storage"}), "9140Mi");
  EXPECT_EQ(text_at(container(made), {"resources", "requests", "ephemeral-storage"}), "128Mi");
}

TEST_F(RestoreJob, RequestsTheDiskThatTheSnapshotNeeds) {
  const auto disk = [this](const char* part) {
    return std::string(text_at(container(job()), {"resources", part, "ephemeral-storage"}));
  };
  kube::Object& backup = kube::make_at(given.cluster.status, {"backup"});
  backup["lastBackupName"] = "a/other.snap";
  backup["lastBackupSize"] = 500 << 20;
  EXPECT_EQ(disk("requests"), "1228Mi") << "twice the last backup, and the margins";
  EXPECT_EQ(disk("limits"), "9140Mi") << "an older snapshot may be larger";
  backup["lastBackupName"] = "a/b.snap";
  EXPECT_EQ(disk("requests"), "678Mi");
  EXPECT_EQ(disk("limits"), "678Mi");
  kube::make_at(restore.spec, {"source"})["expectedSize"] = 1000 << 20;
  EXPECT_EQ(disk("requests"), "1228Mi");
  EXPECT_EQ(disk("limits"), "1228Mi");
}

TEST_F(RestoreJob, KeepsTheSnapshotOnAVolumeWhereSpecAsksForOne) {
  kube::make_at(restore.spec, {"source"})["expectedSize"] = std::int64_t{20} << 30;
  kube::make_at(restore.spec, {"scratchVolume"})["storageClassName"] = "fast";
  const auto made = job();
  const auto& volume = array_at(made, {"spec", "template", "spec", "volumes"}).back().as_object();
  const auto& claim = object_at(volume, {"ephemeral", "volumeClaimTemplate", "spec"});
  EXPECT_EQ(text_at(claim, {"storageClassName"}), "fast");
  EXPECT_EQ(text_at(claim, {"resources", "requests", "storage"}), "23Gi");
  EXPECT_EQ(text_at(container(made), {"resources", "limits", "ephemeral-storage"}), "128Mi");
}

TEST_F(RestoreJob, HasANameOfItsOwn) {
  const auto name = restore_job_name(restore);
  restore.uid = "another";
  EXPECT_NE(restore_job_name(restore), name) << "a restore that took the name of a deleted one";
  restore.key.name = std::string(253, 'r');
  EXPECT_LE(restore_job_name(restore).size(), 63U);
}

TEST_F(RestoreJob, BelongsToTheClusterAndIsReadAsItsOwn) {
  const auto made = job();
  EXPECT_EQ(kube::controller_uid_of(made), given.cluster.uid);
  for (const auto* metadata :
       {&object_at(made, {"metadata"}), &object_at(made, {"spec", "template", "metadata"})}) {
    EXPECT_EQ(text_at(*metadata, {"labels", api::kComponentLabel}), api::kRestoreComponent);
    EXPECT_EQ(text_at(*metadata, {"annotations", api::kUpgradeActionAnnotation}), kRestoreAction);
    EXPECT_EQ(text_at(*metadata, {"annotations", api::kUpgradeRunIdAnnotation}),
              run_id({restore.uid, 1}));
  }
}

TEST_F(RestoreJob, MayReadPodsAndTouchNothingButItsOwnRequest) {
  const auto access = restore_access(given.cluster, restore);
  ASSERT_EQ(access.size(), 3U);
  EXPECT_EQ(access[0].ref.resource, kube::kServiceAccounts);
  EXPECT_FALSE(flag_at(access[0].body, {"automountServiceAccountToken"}, true));
  std::set<std::string> rights;
  for (const auto& each : array_at(access[1].body, {"rules"})) {
    const auto& rule = each.as_object();
    std::string names = "*";
    if (const auto& only = array_at(rule, {"resourceNames"}); !only.empty()) {
      ASSERT_EQ(only.size(), 1U);
      names = only.at(0).as_string();
    }
    for (const auto& verb : array_at(rule, {"verbs"})) {
      for (const auto& resource : array_at(rule, {"resources"})) {
        rights.insert(std::string(verb.as_string()) + " " + std::string(resource.as_string()) +
                      " " + names);
      }
    }
  }
  EXPECT_EQ(rights,
            (std::set<std::string>{
                "get pods *", "get openbaorestores r", "patch openbaorestores/status r"}));
  EXPECT_EQ(text_at(access[2].body, {"roleRef", "name"}), api::restore_role_name(given.cluster));
  const auto& subject = array_at(access[2].body, {"subjects"}).at(0).as_object();
  EXPECT_EQ(text_at(subject, {"name"}), api::restore_service_account_name(given.cluster));
  EXPECT_EQ(text_at(job(), {"spec", "template", "spec", "serviceAccountName"}),
            api::restore_service_account_name(given.cluster));
}

TEST_F(RestoreJob, GetsItsCloudIdentityThroughTheNetworkPolicy) {
  EXPECT_EQ(restore_access(given.cluster, restore).size(), 3U) << "it has credentials";
  auto& target = kube::make_at(restore.spec, {"source", "target"});
  target.erase("credentialsSecretRef");
  target.erase("roleArn");
  const auto access = restore_access(given.cluster, restore);
  ASSERT_EQ(access.size(), 4U);
  const auto& policy = access[3];
  EXPECT_EQ(policy.ref.resource, kube::kNetworkPolicies);
  EXPECT_EQ(text_at(policy.body, {"spec", "podSelector", "matchLabels", api::kComponentLabel}),
            api::kRestoreComponent);
  EXPECT_FALSE(array_at(policy.body, {"spec", "egress"}).empty());
}

}  // namespace restore_job_test
}  // namespace baokeeper::resources
