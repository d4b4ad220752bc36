// How a pod tells a restored volume from one whose server was stopped or killed.
#include "../../../src/pod/start/volume_past.hpp"

#include "unit/pod/forked.hpp"

#include "baokeeper/base/base64.hpp"

#include <filesystem>

namespace baokeeper::pod {
namespace volume_past_test {

class VolumePastTest : public DirectoryTest {
 protected:
  void give_account(const std::string& uid) {
    const std::string claims = R"({"kubernetes.io":{"serviceaccount":{"uid":")" + uid + "\"}}}";
    std::string encoded = base64_encode(claims);  // these bytes give no "+" or "/"
    std::erase(encoded, '=');
    write("token", "header." + encoded + ".signature");
  }
  void run_server() {
    give_account("first");
    std::filesystem::create_directory(path("raft"));
    write("raft/raft.db", "log");
    ASSERT_TRUE(mark_in_use(path(""), path("")));
  }
  VolumePast past() { return past_of_volume(path(""), path("")); }
};

TEST_F(VolumePastTest, LeavesAnEmptyVolumeEmpty) {
  EXPECT_FALSE(mark_in_use(path(""), path("")));
  mark_clean_stop(path(""));
  EXPECT_TRUE(std::filesystem::is_empty(path("")));
  EXPECT_EQ(past(), VolumePast::InUse);
}

TEST_F(VolumePastTest, ANewAccountMeansARestoreUnlessTheServerHadStopped) {
  run_server();
  EXPECT_EQ(past(), VolumePast::InUse);
  write("token", "damaged");
  EXPECT_EQ(past(), VolumePast::InUse);
  give_account("second");
  EXPECT_EQ(past(), VolumePast::Restored);
  mark_clean_stop(path(""));
  EXPECT_EQ(past(), VolumePast::StoppedCleanly);
}

TEST_F(VolumePastTest, StaysRestoredUntilAServerStarts) {
  run_server();
  mark_as_restored(path(""));
  EXPECT_EQ(past(), VolumePast::Restored);
  ASSERT_TRUE(mark_in_use(path(""), path("")));
  EXPECT_EQ(past(), VolumePast::InUse);
}

}  // namespace volume_past_test
}  // namespace baokeeper::pod
