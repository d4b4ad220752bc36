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

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::pod {

/// The later of the last log entry and the last applied one, since the log may be empty. The time
/// is an earlier entry's if that is part of a large write which cannot be put together any more.
/// Malformed: a file is damaged.
Result<VolumeReport> read_raft_position(std::string_view raft_db, std::string_view vault_db);

/// Bytes of our own, followed by bytes of a mapped file, which may be too many for the pod's
/// memory.
struct Piece {
  std::string own;
  std::string_view borrowed;
};
using Pieces = std::vector<Piece>;
std::uint64_t size_of(const Pieces& pieces);

/// A raft.db that a server can replay when it finds peers.json: the given one, unless its unapplied
/// entries have chunks of large writes. Those are joined, with the same last index. Lifetime: the
/// result has views of `raft_db`.
Result<Pieces> replayable_log(std::string_view raft_db, std::string_view vault_db);

}  // namespace baokeeper::pod
