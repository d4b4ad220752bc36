// Whether a server waits for a whole snapshot.
#include "../../../src/job/snapshot/upload_time.hpp"

#include <gmock/gmock.h>

namespace baokeeper::job {
namespace upload_time_test {

using std::chrono::milliseconds;
using std::chrono::seconds;
using ::testing::HasSubstr;

constexpr std::uint64_t kMegabyte = 1'000'000;
constexpr seconds kBefore{30};
constexpr seconds kNow{3600};

RestoreOutcome doubt(std::uint64_t size, seconds needed, seconds limit) {
  RestoreInputs inputs;
  inputs.ns = "team";
  inputs.cluster = "vault";
  return doubt_of_time(inputs, "vault-0", size, needed, limit, async::WallTime{});
}

TEST(UploadTime, IsWhatThePodOfTheServerSays) {
  const auto pod = [](const char* value) {
    return kube::Object{
        {"metadata", {{"annotations", {{"openbao.org/request-read-seconds", value}}}}}};
  };
  EXPECT_EQ(reading_time_of(pod("3600")), kNow);
  EXPECT_EQ(reading_time_of({}), kBefore) << "made before servers had a longer time";
  EXPECT_EQ(reading_time_of(pod("long")), kBefore);
  EXPECT_EQ(reading_time_of(pod("-1")), kBefore);
}

// 33 MB at 6 Mbit/s: the restore that always failed.
TEST(UploadTime, RefusesWhatAServerOfBeforeWouldBreakOff) {
  const auto needed = upload_time(33 * kMegabyte, kMegabyte, milliseconds{1333});
  EXPECT_GT(needed, seconds{40});
  EXPECT_LT(needed, seconds{46});
  const auto trouble = doubt(33 * kMegabyte, needed, kBefore);
  ASSERT_TRUE(trouble);
  EXPECT_EQ(trouble->reason, "UploadTooSlow");
  EXPECT_THAT(trouble->message, HasSubstr("server vault-0 stops reading after 30 s"));
  EXPECT_THAT(trouble->message,
              HasSubstr("kubectl -n team patch openbaocluster vault --type=merge -p "
                        R"('{"spec":{"runtime":{"restartAt":"1970-01-01T00:00:00Z"}}}')"));
  EXPECT_FALSE(doubt(33 * kMegabyte, needed, kNow));
}

TEST(UploadTime, DoesNotTakeTheServersOwnWorkForASlowNetwork) {
  // Measured on a busy machine over loopback with 2.6.2 and 2.7.2.
  EXPECT_FALSE(
      doubt(1000 * kMegabyte, upload_time(1000 * kMegabyte, 8 << 20, milliseconds{560}), kBefore));
  EXPECT_FALSE(
      doubt(2000 * kMegabyte, upload_time(2000 * kMegabyte, 8 << 20, milliseconds{390}), kBefore));
}

TEST(UploadTime, AsksForNoRestartWhereThatChangesNothing) {
  const auto trouble = doubt(20'000 * kMegabyte, seconds{20'000}, kNow);
  ASSERT_TRUE(trouble);
  EXPECT_THAT(trouble->message, ::testing::Not(HasSubstr("kubectl")));
}

}  // namespace upload_time_test
}  // namespace baokeeper::job
