// When a server's files show that a leader has overwritten what it had applied.
#include "../../../src/pod/raft_log/overwrite_watch.hpp"

#include "unit/pod/bolt_pages.hpp"

#include <gtest/gtest.h>

namespace baokeeper::pod {
namespace overwrite_watch_test {

using bolt_pages::raft_db;
using bolt_pages::vault_db;

TEST(OverwriteWatch, FindsAnAppliedEntryWithAnotherTermAtTheSecondLook) {
  OverwriteWatch watch("");
  EXPECT_FALSE(watch.see(raft_db(3, 90), vault_db(3, 90)));
  EXPECT_FALSE(watch.see(raft_db(4, 90), vault_db(4, 95)));
  EXPECT_TRUE(watch.see(raft_db(4, 90), vault_db(4, 99)));
}

TEST(OverwriteWatch, FindsALaterTermThatEndsBeforeTheAppliedEntry) {
  OverwriteWatch watch("");
  EXPECT_FALSE(watch.see(raft_db(3, 90), vault_db(3, 90)));
  EXPECT_FALSE(watch.see(raft_db(4, 80), vault_db(3, 90)));
  EXPECT_TRUE(watch.see(raft_db(4, 80), vault_db(3, 90)));
}

TEST(OverwriteWatch, PassesOverWhatRaftDoesEveryDay) {
  OverwriteWatch watch("");
  EXPECT_FALSE(watch.see(raft_db(3, 91), vault_db(3, 90)));
  for (int look = 0; look < 2; ++look) {
    EXPECT_FALSE(watch.see(raft_db(4, 91), vault_db(4, 91))) << "that entry was not applied";
  }
  OverwriteWatch after_snapshot("");
  for (int look = 0; look < 3; ++look) {
    EXPECT_FALSE(after_snapshot.see(raft_db(3, 90), vault_db(4, 90))) << "an old entry stays";
    EXPECT_FALSE(after_snapshot.see("damaged", ""));
  }
}

}  // namespace overwrite_watch_test
}  // namespace baokeeper::pod
