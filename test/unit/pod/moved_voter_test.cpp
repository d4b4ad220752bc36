// When a server that starts in another namespace tells Raft of its new address.
#include "../../../src/pod/raft_log/moved_voter.hpp"

#include "../../../src/pod/raft_log/bolt_writer.hpp"
#include "unit/pod/bolt_pages.hpp"

#include <gtest/gtest.h>

namespace baokeeper::pod {
namespace moved_voter_test {

std::string bytes_field(char tag, const std::string& bytes) {
  return std::string{tag, static_cast<char>(bytes.size())} + bytes;
}

std::string member(const std::string& id, const std::string& domain, bool votes = true) {
  return bytes_field('\x12',
                     (votes ? "" : "\x08\x01") + bytes_field('\x12', id) +
                         bytes_field('\x1a', id + "." + domain + ":8201"));
}

std::string peers_in_test(const std::string& members) {
  const auto pieces = write_bolt(
      {{"config",
        {{"latest_config", {{members, {}}}}, {"latest_indexes", {{"\x08\x03\x10\x5a", {}}}}}}});
  std::string vault_db;
  for (const Piece& piece : pieces.value()) {
    vault_db.append(piece.own).append(piece.borrowed);
  }
  return peers_of_moved_voter(bolt_pages::raft_db(3, 90), vault_db, "c-0", "test");
}

TEST(MovedVoter, TakesItsNewAddressAndLeavesTheOtherSiteOut) {
  EXPECT_EQ(peers_in_test(member("c-0", "c.prod.svc") + member("c-read-0", "c.prod.svc", false) +
                          member("d-0", "d.west.svc", false)),
            R"([{"id":"c-0","address":"c-0.c.test.svc:8201","non_voter":false},)"
            R"({"id":"c-read-0","address":"c-read-0.c.test.svc:8201","non_voter":true}])");
}

TEST(MovedVoter, LeavesEveryOtherVolumeAlone) {
  EXPECT_EQ(peers_in_test(member("c-0", "c.test.svc")), "") << "it has not moved";
  EXPECT_EQ(peers_in_test(member("c-0", "c.prod.svc") + member("c-1", "c.prod.svc")), "");
  EXPECT_EQ(peers_in_test(member("d-0", "d.west.svc") + member("c-0", "c.prod.svc", false)), "");
  EXPECT_EQ(peers_in_test(member("c-0", "openbao-internal")), "");
  EXPECT_EQ(peers_in_test(""), "");
  EXPECT_EQ(peers_of_moved_voter("", "damaged", "c-0", "test"), "");
}

}  // namespace moved_voter_test
}  // namespace baokeeper::pod
