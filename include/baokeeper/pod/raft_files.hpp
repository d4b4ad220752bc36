// Reads how far a server's Raft log reaches from the bytes of its two files, without the seal key.
// The API cannot tell that: it gives an index without a term, and a deposed leader may have the
// highest index and lack acknowledged writes. Pure; any bytes may be given.
//
// Both files are bbolt databases. raft/raft.db has bucket "logs", whose values are MessagePack maps
// with Index, Term and AppendedAt. vault.db has key "latest_indexes" in bucket "config": term and
// index of the last applied entry, as protobuf. test/live/volume_test.py compares with real
// servers.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/base/volume_report.hpp"

#include <string_view>

namespace baokeeper::pod {

/// The later of the last log entry and the last applied one, since the log may be empty.
/// Malformed: a file is damaged.
Result<VolumeReport> read_raft_position(std::string_view raft_db, std::string_view vault_db);

}  // namespace baokeeper::pod
