// Large writes at the unapplied end of a survivor's log. test/live/raft/large_write_test.py has
// real servers replay such a copy.
#include "../../../src/pod/bolt_file.hpp"
#include "../../../src/pod/raft_log/bolt_writer.hpp"
#include "../../../src/pod/raft_log/raft_entry.hpp"
#include "unit/pod/bolt_pages.hpp"

#include "baokeeper/pod/raft_files.hpp"

#include <gtest/gtest.h>

namespace baokeeper::pod {
namespace raft_chunks_test {

/// Entry `index` is appended at second `index`. A chunk has `count` above 0.
struct Logged {
  char index = 0;
  std::string data;
  char write = 0;
  char position = 0;
  char count = 0;
  char term = 3;
};

std::string text(const std::string& bytes) {
  return static_cast<char>(0xa0 + bytes.size()) + bytes;
}

std::string bytes_of(const Pieces& pieces) {
  std::string bytes;
  for (const Piece& piece : pieces) {
    bytes += piece.own;
    bytes += piece.borrowed;
  }
  return bytes;
}

std::string log_of(const std::vector<Logged>& entries) {
  std::map<std::string, BoltBucket> buckets;
  buckets["conf"]["CurrentTerm"] = {{log_key(3), {}}};
  for (const Logged& one : entries) {
    const std::string place{'\x08', one.write, '\x10', one.position, '\x18', one.count};
    buckets["logs"][log_key(static_cast<std::uint64_t>(one.index))] = {
        {'\x86' + text("AppendedAt") + text(std::string(3, '\0') + one.index) + text("Data") +
             text(one.data) + text("Extensions") + (one.count > 0 ? text(place) : "\xc0") +
             text("Index") + one.index + text("Term") + one.term + text("Type") + '\0',
         {}}};
  }
  return bytes_of(write_bolt(buckets).value());
}

/// What a server replays from the copy, after `applied`.
std::string replayed(const std::string& log, char applied) {
  const auto copy = replayable_log(log, bolt_pages::vault_db(3, applied));
  if (!copy) {
    return copy.error().message;
  }
  const std::string file = bytes_of(*copy);
  EXPECT_EQ(find_in_bolt(file, "conf", "CurrentTerm").value(), log_key(3));
  std::string words;
  for (auto index = static_cast<std::uint64_t>(applied) + 1;; ++index) {
    const auto entry = parse_log_entry(find_in_bolt(file, "logs", log_key(index)).value());
    if (!entry) {
      return words;
    }
    EXPECT_EQ(entry->index, index);
    EXPECT_EQ(entry->extensions, "");
    words += entry->type == kNoOpEntry ? "- " : std::string(entry->data) + " ";
  }
}

std::string position(const std::string& log, char applied) {
  return read_raft_position(log, bolt_pages::vault_db(3, applied))->text();
}

TEST(RaftChunks, AWholeWriteIsJoinedAndLaterWritesStay) {
  const auto log = log_of(
      {{10, "old"}, {11, "la", 7, 0, 3}, {12, "rg", 7, 1, 3}, {13, "e", 7, 2, 3}, {14, "z"}});
  EXPECT_EQ(replayed(log, 10), "- - large z ");
  EXPECT_EQ(position(log, 10), "term=3 index=14 written=14");
}

TEST(RaftChunks, WritesMayInterleaveAndBeginBeforeTheAppliedIndex) {
  const auto log = log_of({{9, "fir", 7, 0, 2},
                           {10, "applied"},
                           {11, "sec", 8, 0, 2},
                           {12, "st", 7, 1, 2},
                           {13, "ond", 8, 1, 2}});
  EXPECT_EQ(replayed(log, 10), "- first second ");
}

TEST(RaftChunks, AWriteWithoutItsLastChunkIsLeftOut) {
  const auto log = log_of({{11, "a"}, {12, "ha", 7, 0, 3}, {13, "lf", 7, 1, 3}});
  EXPECT_EQ(replayed(log, 10), "a - - ");
  EXPECT_EQ(position(log, 10), "term=3 index=13 written=13");
}

TEST(RaftChunks, ChunksOfTwoTermsAreNotJoined) {
  EXPECT_EQ(replayed(log_of({{11, "a", 7, 0, 2, 3}, {12, "b", 7, 1, 2, 4}}), 10), "- - ");
}

TEST(RaftChunks, TheSurveySaysFromWhenAWriteIsLostWhoseStartIsGone) {
  const auto log = log_of({{11, "end", 7, 1, 2}, {12, "z"}});
  EXPECT_EQ(replayed(log, 10), "- z ");
  EXPECT_EQ(position(log, 10), "term=3 index=12 written=11");
}

TEST(RaftChunks, AppliedChunksLeaveTheFileAsItIs) {
  const auto log = log_of({{9, "a", 7, 0, 2}, {10, "b", 7, 1, 2}, {11, "z"}});
  EXPECT_EQ(bytes_of(replayable_log(log, bolt_pages::vault_db(3, 10)).value()), log);
}

TEST(RaftChunks, ALogWithAGapIsNotCutOffInSilence) {
  EXPECT_EQ(replayed(log_of({{11, "a", 7, 0, 2}, {13, "z"}}), 10), "raft/raft.db is damaged");
}

}  // namespace raft_chunks_test
}  // namespace baokeeper::pod
