#include "baokeeper/snapshot/head.hpp"

#include "archive.hpp"

#include <gtest/gtest.h>

namespace baokeeper::snapshot {
namespace {

TEST(SnapshotHead, KnowsTheSizeAfterTheFirstKilobytes) {
  const std::string bytes = gzip(tar(files_of(std::string(300'000, 's'))), Z_NO_COMPRESSION);
  Head head;
  std::size_t fed = 0;
  while (head.feed(std::string_view(bytes).substr(fed, 100))) {
    fed += 100;
  }
  EXPECT_EQ(head.state_size(), 300'000);
  EXPECT_LT(fed, 4096);
}

TEST(SnapshotHead, GivesUpOnWhatIsNoSnapshot) {
  Head head;
  EXPECT_FALSE(head.feed(R"({"errors": ["permission denied"]})"));
  EXPECT_EQ(head.state_size(), std::nullopt);
}

}  // namespace
}  // namespace baokeeper::snapshot
