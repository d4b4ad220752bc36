// What is recorded on the data volumes, and how a cluster without status goes on from it.
#include "../../../src/workload/return/data_record.hpp"

#include "../../../src/workload/return/decide_return.hpp"
#include "observations.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::workload::data_record_test {
namespace {

using testing::HasSubstr;
using testing::Not;

kube::Object json(std::string_view text) { return kube::parse_or_null(text).as_object(); }

api::Release release_of(const std::string& version) { return {version, "bao:" + version, true}; }

api::Cluster running(const std::string& version) {
  api::Cluster cluster = make_cluster(true);
  cluster.status["release"] = api::to_json(release_of(version));
  return cluster;
}

/// Its first server has the target.
api::Cluster upgrading(const std::string& from, const std::string& to) {
  api::UpgradeStatus upgrade;
  upgrade.from_version = from;
  upgrade.from_image = release_of(from).image;
  upgrade.target_version = to;
  upgrade.target_image = release_of(to).image;
  upgrade.completed_pods = {2};
  api::Cluster cluster = running(to);
  cluster.status["upgrade"] = api::to_json(upgrade);
  return cluster;
}

DataRecord record_of(const api::Cluster& cluster, const std::optional<DataRecord>& before = {}) {
  return wanted_record(cluster, status::parse_workload_status(cluster.status), before)
      .value_or(DataRecord{});
}

kube::Object claim_with(std::string_view text) {
  kube::Object claim;
  kube::make_at(claim, {"metadata", "annotations"})[kDataRecordAnnotation] = text;
  return claim;
}

std::string_view version_in(const DataRecord& record) {
  return kube::text_at(record.status, {"release", "version"});
}

TEST(DataRecord, IsNotWrittenBeforeAVolumeCanHoldData) {
  api::Cluster cluster = running("2.6.2");
  cluster.status.erase("initialized");
  EXPECT_EQ(record_of(cluster).serial, 0);
  cluster.status["moveIn"] = json(R"({"phase": "Preflight"})");
  EXPECT_EQ(record_of(cluster).serial, 0);
  cluster.status["moveIn"] = json(R"({"phase": "DeployingGreen"})");
  EXPECT_EQ(record_of(cluster).serial, 1);
}

TEST(DataRecord, HoldsNoCredentialThatWasWrittenIntoSpec) {
  api::Cluster cluster = running("2.6.2");
  cluster.spec["unseal"] = json(R"({"type": "transit", "transit": {
      "address": "https://kms:8200", "keyName": "a", "mountPath": "transit", "token": "s.hidden"}})");
  const std::string text = record_text(record_of(cluster));
  EXPECT_THAT(text, HasSubstr("https://kms:8200"));
  EXPECT_THAT(text, Not(HasSubstr("s.hidden")));
}

TEST(DataRecord, KeepsTheSealOfTheDataWhenAnEditAndTheDeletionComeTogether) {
  api::Cluster cluster = running("2.6.2");
  const DataRecord before = record_of(cluster);
  cluster.spec["unseal"] = json(R"({"type": "awskms"})");
  cluster.deleting = true;
  EXPECT_EQ(record_of(cluster, before), before);
}

TEST(DataRecord, ChangesOnceInAnUpgradeThatGoesWell) {
  const DataRecord before = record_of(running("2.6.2"));
  const DataRecord during = record_of(upgrading("2.6.2", "2.7.2"), before);
  EXPECT_EQ(during.serial, before.serial + 1);
  EXPECT_EQ(record_of(running("2.7.2"), record_on(claim_with(record_text(during)))), during);
}

TEST(DataRecord, NamesTheLaterVersionWhileServersGoBack) {
  const DataRecord record = record_of(upgrading("2.7.2", "2.6.2"));
  EXPECT_EQ(version_in(record), "2.7.2");
  EXPECT_EQ(kube::text_at(record.earlier_release, {"version"}), "2.6.2");
}

TEST(DataRecord, NamesTheEarlierVersionWhenTheFirstServerFailed) {
  api::Cluster cluster = upgrading("2.6.2", "2.7.2");
  kube::Object& upgrade = kube::make_at(cluster.status, {"upgrade"});
  upgrade.erase("completedPods");
  upgrade["failure"] = json(R"({"reason": "PodNotReady", "message": "It ends."})");
  EXPECT_EQ(version_in(record_of(cluster)), "2.6.2");
}

TEST(DataRecord, TheNewestReadableOneCounts) {
  const DataRecord older = record_of(running("2.6.2"));
  const DataRecord newer = record_of(running("2.7.2"), older);
  EXPECT_EQ(newest_record({claim_with(record_text(older)),
                           claim_with(R"({"serial": 9})"),
                           claim_with(record_text(newer)),
                           claim_with("{cut off"),
                           kube::Object()}),
            newer);
}

/// Another object of the same name, whose spec asks for `version`, after it has found `record`.
api::Cluster returned(const DataRecord& record, const std::string& version) {
  api::Cluster cluster = make_cluster(false);
  cluster.uid = "u2";
  cluster.spec["version"] = version;
  Remains remains;
  remains.record = record;
  const ReturnDecision decision = decide_return(cluster, remains, release_of(version), {});
  cluster.status = status::to_json(decision.workload);
  cluster.status["release"] = api::to_json(decision.release);
  return cluster;
}

bool takes(api::Cluster cluster, const std::string& version, bool leaderless) {
  api::Returning returning = api::returning(cluster.status).value_or(api::Returning{});
  returning.leaderless = leaderless;
  cluster.spec["version"] = version;
  return takes_spec_directly(cluster, returning, release_of(version));
}

TEST(Return, OwnsWhatTheEarlierClusterMade) {
  const api::Cluster cluster = returned(record_of(running("2.7.2")), "2.6.2");
  EXPECT_EQ(cluster.release(), release_of("2.7.2"));
  EXPECT_FALSE(cluster.initialized());
  EXPECT_TRUE(cluster.has_uid("u1"));
  EXPECT_FALSE(cluster.has_uid(""));
}

TEST(Return, NeverStartsAVersionThatIsTooOldForTheData) {
  const DataRecord record = record_of(running("2.7.2"));
  EXPECT_FALSE(takes(returned(record, "2.6.2"), "2.6.2", true));
  EXPECT_FALSE(takes(returned(record, "2.7.2"), "2.6.2", true));
}

TEST(Return, SkipsTheChecksOfAnUpgradeOnlyForAnEditWithoutALeader) {
  const DataRecord record = record_of(running("2.6.2"));
  EXPECT_FALSE(takes(returned(record, "2.7.2"), "2.7.2", true));
  EXPECT_FALSE(takes(returned(record, "2.6.2"), "2.7.2", false));
  EXPECT_TRUE(takes(returned(record, "2.6.2"), "2.7.2", true));
}

}  // namespace
}  // namespace baokeeper::workload::data_record_test
