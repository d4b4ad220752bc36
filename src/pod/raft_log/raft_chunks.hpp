// Writes above 512 KiB in the part of a Raft log that was not applied yet.
//
// OpenBao stores such a write as several entries, its chunks, and joins them as it applies the
// last. The replay that peers.json starts does not join them, and panics at the first. Ending the
// log there would lose acknowledged writes: a follower applies an entry only after the leader has
// answered the client. So we join them. Pure. Lifetime: results have views of raft_db.
#pragma once

#include "raft_entry.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

namespace baokeeper::pod {

struct UnappliedLog {
  std::vector<LogEntry> entries;  // up to the end of the log, or to the first that cannot be read
  bool has_chunks = false;
  /// By the index of a write's last chunk: the data of all its chunks, in their order.
  std::map<std::uint64_t, std::vector<std::string_view>> whole_writes;
  /// The first last chunk whose earlier ones the log no longer has. Its write may have been
  /// acknowledged, and is lost.
  std::optional<LogEntry> first_lost;
};

bool is_chunk(const LogEntry& entry);

UnappliedLog read_unapplied(std::string_view raft_db, std::uint64_t applied_index);

}  // namespace baokeeper::pod
