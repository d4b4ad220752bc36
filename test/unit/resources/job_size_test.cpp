// How much memory, room and time the Jobs that move snapshots get, as their size asks for it.
#include "../../../src/resources/jobs/executor_parts.hpp"
#include "../../../src/resources/jobs/store_job.hpp"
#include "golden/golden.hpp"

#include "baokeeper/base/snapshot_size.hpp"
#include "baokeeper/resources/restore_job.hpp"

#include <gtest/gtest.h>

namespace baokeeper::resources {
namespace job_size_test {

constexpr std::int64_t kMebibyte = std::int64_t{1} << 20;
constexpr std::int64_t kGibibyte = std::int64_t{1} << 30;

class JobSize : public testing::Test {
 protected:
  JobSize() : given(golden::read_case("test/golden/executor/default.yaml")) {
    given.cluster.status.erase("backup");
  }
  void last_backup(std::int64_t bytes) {
    kube::make_at(given.cluster.status, {"backup"})["lastBackupSize"] = bytes;
  }
  void volume(const char* size) { kube::make_at(given.cluster.spec, {"storage"})["size"] = size; }
  api::StoreTarget target(api::StoreProvider provider = api::StoreProvider::S3) const {
    api::StoreTarget made;
    made.provider = provider;
    return backup_target(given.cluster, made);
  }
  std::string memory() const {
    return std::string(kube::text_at(store_job_resources(target()), {"limits", "memory"}));
  }

  golden::Case given;
};

TEST_F(JobSize, JobResourcesReplaceEachAmount) {
  const auto with = [this](const char* wanted) {
    given.cluster.spec["jobResources"] = kube::json::parse(wanted);
    return kube::canonical_text(job_resources(given.cluster, small_resources()));
  };
  EXPECT_EQ(with("{}"), kube::canonical_text(small_resources()));
  EXPECT_EQ(
      with(R"({"requests": {"cpu": 0.2}})"),
      R"({"limits":{"cpu":"500m","memory":"256Mi"},"requests":{"cpu":"200m","memory":"32Mi"}})");
  EXPECT_EQ(with(R"({"requests": {"cpu": 1}, "limits": {"memory": "16Mi"}})"),
            R"({"limits":{"cpu":"1","memory":"16Mi"},"requests":{"cpu":"1","memory":"16Mi"}})")
      << "Kubernetes refuses a request above its limit";
}

TEST_F(JobSize, PartsAreAsAskedForUpToTenThousandOfThem) {
  volume("10Gi");
  EXPECT_EQ(target().part_size, 10 * kMebibyte);
  EXPECT_EQ(memory(), "94Mi");
  last_backup(48 * kGibibyte);
  EXPECT_EQ(target().part_size, 10 * kMebibyte);
  EXPECT_EQ(memory(), "94Mi");
}

TEST_F(JobSize, PartsAndMemoryFollowTheSizeOfTheLastBackup) {
  last_backup(200 * kGibibyte);
  EXPECT_EQ(target().part_size, 41 * kMebibyte) << "twice that size fits into 10,000";
  EXPECT_EQ(memory(), "187Mi");
  EXPECT_EQ(target(api::StoreProvider::Azure).part_size, 10 * kMebibyte) << "50,000 blocks";
  EXPECT_EQ(target(api::StoreProvider::Gcs).part_size, 10 * kMebibyte);
  last_backup(4000 * kGibibyte);
  EXPECT_EQ(target().part_size, 525 * kMebibyte) << "no object of S3 is larger than 5 TiB";
  EXPECT_EQ(target().concurrency, 1) << "a gibibyte is the most that an upload may hold";
}

TEST_F(JobSize, BeforeTheFirstBackupTheVolumeTells) {
  volume("1Ti");
  EXPECT_EQ(target().part_size, 105 * kMebibyte);
  last_backup(kGibibyte);
  EXPECT_EQ(target().part_size, 10 * kMebibyte);
}

TEST_F(JobSize, ARestoreHasRoomAndTimeForWhatItIsToldOrTheClusterHas) {
  api::Restore restore;
  EXPECT_EQ(largest_restored(restore, given.cluster), kUsualSnapshot);
  EXPECT_EQ(restore_preparation(restore, given.cluster), kRestorePreparation);
  last_backup(20 * kGibibyte);
  EXPECT_EQ(largest_restored(restore, given.cluster), 40 * kGibibyte);
  EXPECT_EQ(restore_preparation(restore, given.cluster), std::chrono::minutes{150});
  kube::make_at(restore.spec, {"source"})["expectedSize"] = 50 * kGibibyte;
  EXPECT_EQ(largest_restored(restore, given.cluster), 50 * kGibibyte);
  kube::make_at(restore.spec, {"source"})["maxSnapshotSizeBytes"] = 9 * kGibibyte;
  EXPECT_EQ(largest_restored(restore, given.cluster), 9 * kGibibyte);
}

}  // namespace job_size_test
}  // namespace baokeeper::resources
