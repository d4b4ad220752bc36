// A snapshot from the file of a stopped server is whole, or there is none.
#include "bolt.hpp"

#include "baokeeper/snapshot/graft.hpp"

#include <gtest/gtest.h>

namespace baokeeper::snapshot::bolt {
namespace {

Result<std::string> snapshot_of(const std::string& bytes) {
  StoreSnapshot snapshot(reader_of(bytes));
  return whole(snapshot);
}

TEST(RaftStore, GivesEveryEntryOfTheLastTransaction) {
  const std::string bytes = file();
  EXPECT_EQ(applied_index(reader_of(bytes)).value(), 42U);
  const auto archive = snapshot_of(bytes);
  ASSERT_TRUE(archive) << archive.error().message;
  std::string keys;
  Surveyor surveyor([&keys](std::string_view key) { return !(keys += key).empty(); });
  ASSERT_TRUE(surveyor.feed(*archive));
  const auto survey = surveyor.finish();
  ASSERT_TRUE(survey);
  EXPECT_EQ(keys, "abc");
  EXPECT_EQ(
      survey->kept_size,
      (stored_entry("a", "1") + stored_entry("b", "2") + stored_entry("c", kLargeValue)).size());
  EXPECT_NE(survey->meta.find(R"("Index":42,"Term":3)"), std::string::npos);
}

TEST(RaftStore, RefusesAFileThatChangesWhileItIsRead) {
  std::string bytes = file();
  StoreSnapshot snapshot(reader_of(bytes));
  bytes = file(10);
  EXPECT_TRUE(whole(snapshot).is(ErrorKind::Conflict));
}

TEST(RaftStore, NeverFallsBackToTheTransactionBefore) {
  std::string bytes = file();
  bytes.replace(0, kPage, head(0, 2, 7));
  bytes[kPage + 40] ^= 1;
  EXPECT_TRUE(snapshot_of(bytes).is(ErrorKind::Malformed));
}

TEST(RaftStore, RefusesADamagedFile) {
  const std::string bytes = file();
  for (const std::string& damaged : {std::string(),
                                     bytes.substr(0, bytes.size() - kPage),
                                     file(8, 4),
                                     file(8, 1),
                                     file(8, 50)}) {
    EXPECT_TRUE(snapshot_of(damaged).is(ErrorKind::Malformed));
  }
}

}  // namespace
}  // namespace baokeeper::snapshot::bolt
