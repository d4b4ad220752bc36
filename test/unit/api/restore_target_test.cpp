// The cluster that a restore makes for itself: how it is rendered, and what is refused of it.
#include "baokeeper/api/restore_target.hpp"

#include "golden/golden.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include "baokeeper/api/names.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::api {
namespace restore_target_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr auto kWorking = R"(
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata: {name: back, namespace: team, uid: u1}
spec:
  cluster: drill
  force: true
  targetLifecycle: Disposable
  cleanupAfterSeconds: 60
  source:
    key: team/demo/2026-01-15T03-00-00Z-1a2b3c4d.snap
    target: {bucket: snapshots, endpoint: "https://s3.example.org"}
    expectedClusterID: 5f1c8e0a
    expectedVersion: v2.6.2
  clusterTemplate:
    version: v2.6.2
    storage: {size: 1Gi}
    tls: {enabled: true}
    unseal: {type: static}
)";

/// Lays the members of `change` (YAML) over the spec, "source" and "template" over theirs; null
/// removes one.
Restore changed(const std::string& change = "{}") {
  Restore restore = parse_restore(sim::read_yaml(kWorking).at(0).as_object()).value();
  const auto documents = sim::read_yaml(change);
  for (const auto& member : documents.at(0).as_object()) {
    const std::string name(member.key());
    if (name != "source" && name != "template") {
      restore.spec[name] = member.value();
      continue;
    }
    Object& over = restore.spec[name == "source" ? name : "clusterTemplate"].as_object();
    for (const auto& inner : member.value().as_object()) {
      over[inner.key()] = inner.value();
    }
  }
  return restore;
}

TEST(RestoreTarget, IsOneServerOfTheTemplateThatIsKnownForOnesOwn) {
  const auto cluster = restore_target(changed());
  EXPECT_EQ(cluster.key, (ClusterKey{"team", "drill"}));
  EXPECT_EQ(cluster.annotation(kRestoreTargetAnnotation), "u1");
  EXPECT_THAT(cluster.finalizers, ElementsAre(kClusterFinalizer));
  EXPECT_EQ(cluster.profile(), Profile::Development);
  EXPECT_EQ(cluster.replicas(), 1);
  EXPECT_EQ(cluster.version(), "v2.6.2");
  EXPECT_EQ(cluster.deletion_policy(), DeletionPolicy::DeleteAll);
  EXPECT_EQ(restore_target(changed("targetLifecycle: Retain")).deletion_policy(),
            DeletionPolicy::Retain);
}

TEST(RestoreTarget, IsRestoredIntoWithItsOwnRootTokenAndItsOwnSeal) {
  const auto restore = changed();
  EXPECT_TRUE(restore.fresh());
  EXPECT_EQ(restore_role(restore, restore_target(restore)), "");
  EXPECT_EQ(restore_token_secret(restore, restore_target(restore)), "drill-root-token");
  EXPECT_TRUE(restore.force());
  EXPECT_FALSE(restore.skips_seal_check()) << "the server looks whether its key opens the snapshot";
  EXPECT_EQ(restore.source().expected_version, "2.6.2") << "as servers and manifests write it";
}

TEST(RestoreTarget, CleanupIsOwedFromTheReservationOnUnlessSomebodyTookItOver) {
  auto restore = changed();
  EXPECT_FALSE(restore.owes_cleanup());
  restore.status.target = RestoreTarget{};
  EXPECT_TRUE(restore.owes_cleanup());
  for (const auto* cleanup : {"Pending", "Failed"}) {
    restore.status.target->cleanup = cleanup;
    EXPECT_TRUE(restore.owes_cleanup()) << cleanup;
  }
  restore.status.target->cleanup = "Complete";
  EXPECT_FALSE(restore.owes_cleanup());
  restore.status.target->cleanup.clear();
  restore.status.administrator_disposition = Disposition::Abandon;
  EXPECT_FALSE(restore.owes_cleanup());
  auto retained = changed("{targetLifecycle: Retain, cleanupAfterSeconds: null}");
  retained.status.target = RestoreTarget{};
  EXPECT_FALSE(retained.owes_cleanup());
}

TEST(RestoreTarget, WhatWorksIsAccepted) {
  for (const std::string change : {"{}",
                                   "{targetLifecycle: Retain, cleanupAfterSeconds: null}",
                                   "template: {resources: {requests: {cpu: 100m}}}",
                                   "template: {unseal: {}, image: 'x/openbao:2.6.2'}",
                                   "template: {imagePullSecrets: [{name: pull}]}"}) {
    EXPECT_THAT(validate(changed(change)), IsEmpty()) << change;
  }
}

TEST(RestoreTarget, TheShippedSampleWorks) {
  auto object = sim::read_yaml(golden::read_text("config/samples/restore_new_cluster.yaml"))
                    .at(0)
                    .as_object();
  kube::make_at(object, {"metadata"})["namespace"] = "team";
  EXPECT_THAT(validate(*parse_restore(std::move(object))), IsEmpty());
}

struct Refusal {
  const char* change;
  const char* path;
  const char* words;
};

void PrintTo(const Refusal& refusal, std::ostream* out) { *out << refusal.change; }

class RefusedTarget : public testing::TestWithParam<Refusal> {};

TEST_P(RefusedTarget, NamesTheFieldOfTheRestore) {
  const auto problems = validate(changed(GetParam().change));
  ASSERT_EQ(problems.size(), 1U) << summary(problems);
  EXPECT_EQ(problems[0].path, GetParam().path);
  EXPECT_TRUE(problems[0].message.starts_with(problems[0].path)) << problems[0].message;
  EXPECT_THAT(problems[0].message, HasSubstr(GetParam().words));
}

INSTANTIATE_TEST_SUITE_P(
    All,
    RefusedTarget,
    testing::Values(
        Refusal{"cluster: a.b", "spec.cluster", "lower-case letters, digits and hyphens"},
        Refusal{"template: {storage: {size: '0'}}",
                "spec.clusterTemplate.storage.size",
                "quantity above zero"},
        Refusal{"template: {unseal: {type: awskms}}",
                "spec.clusterTemplate.unseal.awskms",
                "is needed"},
        Refusal{"template: {tls: {enabled: true, mode: Self}}",
                "spec.clusterTemplate.tls.mode",
                "OperatorManaged"},
        Refusal{"template: {image: 'x/openbao:2.5.0'}",
                "spec.clusterTemplate.image",
                "but spec.clusterTemplate.version is"},
        Refusal{
            "template: {colour: red}", "spec.clusterTemplate.colour", "does not know the field"},
        Refusal{"{targetLifecycle: null, cleanupAfterSeconds: null}",
                "spec.targetLifecycle",
                "is needed"},
        Refusal{"force: false", "spec.force", "must be true"},
        Refusal{"jwtAuthRole: r", "spec.jwtAuthRole", "makes its own login"},
        Refusal{"tokenSecretRef: {name: s}", "spec.tokenSecretRef", "makes its own login"},
        Refusal{"overrideOperationLock: true", "spec.overrideOperationLock", "has no use"},
        Refusal{"source: {expectedClusterID: null}", "spec.source.expectedClusterID", "is needed"},
        Refusal{"source: {expectedVersion: 2.6.1}", "spec.source.expectedVersion", "equal to"},
        Refusal{"cleanupAfterSeconds: 86401", "spec.cleanupAfterSeconds", "from 0 to 86400"},
        Refusal{"targetLifecycle: Retain", "spec.cleanupAfterSeconds", "Disposable"}));

}  // namespace restore_target_test
}  // namespace baokeeper::api
