// Raft keeps each server's address in the data, and a single voter leads whatever that says. So one
// whose volume came from another namespace works until servers are added: they would call the
// original. Only peers.json changes a leader's own address. Pure; any bytes may be given.
//
// vault.db has the members in key "latest_config" of bucket "config", as protobuf.
// test/live/renamed_test.py compares with real servers.
#pragma once

#include <string>
#include <string_view>

namespace baokeeper::pod {

/// A peers.json with only the members of the former namespace, at their addresses
/// in `own_namespace`. "" unless `server` is the only voter, has an address in another namespace,
/// and has a log that can be replayed as it is.
std::string peers_of_moved_voter(std::string_view raft_db,
                                 std::string_view vault_db,
                                 std::string_view server,
                                 std::string_view own_namespace);

}  // namespace baokeeper::pod
