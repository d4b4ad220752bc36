// What a recovery runs on volumes: how far a log reaches, and the copy that is written once.
#include "baokeeper/pod/survivor.hpp"

#include "unit/pod/bolt_pages.hpp"
#include "unit/pod/forked.hpp"

#include "baokeeper/pod/raft_files.hpp"

#include <fcntl.h>
#include <sys/file.h>

namespace baokeeper::pod {
namespace survivor_test {

using bolt_pages::raft_db;
using bolt_pages::vault_db;

std::string position(const std::string& raft, const std::string& vault) {
  const auto found = read_raft_position(raft, vault);
  return found ? found->text() : found.error().message;
}

TEST(RaftFiles, TheLogCountsWhereItIsAhead) {
  EXPECT_EQ(position(raft_db(3, 90), vault_db(3, 80)), "term=3 index=90 written=1800000000");
}

TEST(RaftFiles, ALaterTermBeatsAHigherIndex) {
  EXPECT_EQ(position(raft_db(3, 90), vault_db(4, 80)), (VolumeReport{4, 80, {}}).text());
}

TEST(RaftFiles, AnEmptyLogLeavesWhatWasApplied) {
  EXPECT_EQ(position(bolt_pages::database("conf", "a", "b"), vault_db(4, 80)),
            (VolumeReport{4, 80, {}}).text());
}

TEST(RaftFiles, AFileThatIsCutOffIsNamed) {
  EXPECT_EQ(position(raft_db(3, 90).substr(0, 600), vault_db(3, 80)), "raft/raft.db is damaged");
  EXPECT_EQ(position(raft_db(3, 90), ""), "vault.db is damaged");
}

struct PodSave : DirectoryTest {
  PodSave() {
    std::filesystem::create_directories(directory / "old/raft");
    std::filesystem::create_directories(directory / "new");
    write("old/raft/raft.db", raft_db(3, 90));
    write("old/vault.db", vault_db(3, 80));
    options.source = {path("old"), true, std::chrono::milliseconds{1}, path("report")};
    options.target = path("new");
    options.server = "c-r1-0";
    options.address = "c-r1-0.c.ns.svc:8201";
    options.request = "0a1b2c3d";
  }

  bool exists(const std::string& name) const { return std::filesystem::exists(directory / name); }

  SaveOptions options;
};

TEST_F(PodSave, CopiesBothFilesAndListsTheNewServerAlone) {
  EXPECT_EQ(save(options), 0);
  EXPECT_EQ(read("report"), "term=3 index=90 written=1800000000");
  EXPECT_EQ(read("new/raft/raft.db"), raft_db(3, 90));
  EXPECT_EQ(read("new/vault.db"), vault_db(3, 80));
  EXPECT_EQ(read("new/raft/peers.json"),
            R"([{"id":"c-r1-0","address":"c-r1-0.c.ns.svc:8201","non_voter":false}])");
  EXPECT_FALSE(exists("old/raft/peers.json"));
}

TEST_F(PodSave, NeverWritesThePeersTwice) {
  EXPECT_EQ(save(options), 0);
  std::filesystem::remove(directory / "new/raft/peers.json");  // as the server does
  EXPECT_EQ(save(options), 0);
  EXPECT_EQ(read("report"), "term=3 index=90 written=1800000000");
  options.request = "another";
  EXPECT_EQ(save(options), 1);
  EXPECT_FALSE(exists("new/raft/peers.json"));
}

TEST_F(PodSave, FinishesACopyThatWasInterrupted) {
  write("new/recovery-unfinished", "");
  write("new/vault.db", "half");
  EXPECT_EQ(save(options), 0);
  EXPECT_EQ(read("new/vault.db"), vault_db(3, 80));
}

TEST_F(PodSave, LeavesOtherDataAlone) {
  write("new/vault.db", "somebody's");
  EXPECT_EQ(save(options), 1);
  EXPECT_EQ(read("new/vault.db"), "somebody's");
}

TEST_F(PodSave, CopiesNothingWhileAServerHasTheFilesOpen) {
  const int server = ::open(path("old/vault.db").c_str(), O_RDONLY | O_CLOEXEC);
  ASSERT_EQ(::flock(server, LOCK_EX), 0);
  EXPECT_EQ(save(options), 1);
  EXPECT_EQ(read("report"), "a server still has " + path("old/vault.db") + " open");
  EXPECT_FALSE(exists("new/vault.db"));
  options.source.stopped = false;
  EXPECT_EQ(survey(options.source), 0);
  ::close(server);
}

}  // namespace survivor_test
}  // namespace baokeeper::pod
