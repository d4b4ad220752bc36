#include "baokeeper/pod/raft_files.hpp"

#include "bolt_file.hpp"
#include "raft_log/bolt_writer.hpp"
#include "raft_log/raft_chunks.hpp"
#include "raft_log/raft_entry.hpp"

#include <cstdint>
#include <utility>

namespace baokeeper::pod {
namespace {

Error damaged_log() { return make_error(ErrorKind::Malformed, "raft/raft.db is damaged"); }

Result<VolumeReport> read_last_entry(std::string_view raft_db) {
  const auto stored = find_in_bolt(raft_db, "logs", std::nullopt);
  if (stored && stored->empty()) {
    return VolumeReport{};
  }
  const auto entry = stored ? parse_log_entry(*stored) : std::nullopt;
  if (!entry) {
    return damaged_log();
  }
  return VolumeReport{entry->term, entry->index, entry->time()};
}

/// Protobuf: field 1 is the term, field 2 the index, both as varints.
Result<VolumeReport> read_applied(std::string_view vault_db) {
  const auto indexes = find_in_bolt(vault_db, "config", "latest_indexes");
  const auto numbers = indexes ? parse_proto_numbers(*indexes) : std::nullopt;
  if (!numbers) {
    return make_error(ErrorKind::Malformed, "vault.db is damaged");
  }
  return VolumeReport{(*numbers)[0], (*numbers)[1], {}};
}

/// A last chunk gets the whole write, as it would when it is applied. Other chunks do nothing.
Pieces replayable_entry(const UnappliedLog& log, const LogEntry& entry) {
  if (!is_chunk(entry)) {
    return {{{}, entry.stored}};
  }
  const auto write = log.whole_writes.find(entry.index);
  if (write == log.whole_writes.end()) {
    return {{log_entry_start(entry, kNoOpEntry, 0), {}}};
  }
  Pieces pieces(1);
  for (const std::string_view data : write->second) {
    pieces.push_back({{}, data});
  }
  pieces.front().own = log_entry_start(entry, kCommandEntry, size_of(pieces));
  return pieces;
}

}  // namespace

Result<VolumeReport> read_raft_position(std::string_view raft_db, std::string_view vault_db) {
  auto logged = read_last_entry(raft_db);
  RETURN_IF_ERROR(logged);
  auto applied = read_applied(vault_db);
  RETURN_IF_ERROR(applied);
  if (std::pair(logged->term, logged->index) < std::pair(applied->term, applied->index)) {
    return applied;
  }
  if (const auto lost = read_unapplied(raft_db, applied->index).first_lost) {
    logged->last_write = lost->time();
  }
  return logged;
}

Result<Pieces> replayable_log(std::string_view raft_db, std::string_view vault_db) {
  const auto logged = read_last_entry(raft_db);
  RETURN_IF_ERROR(logged);
  const auto applied = read_applied(vault_db);
  RETURN_IF_ERROR(applied);
  const UnappliedLog log = read_unapplied(raft_db, applied->index);
  if (!log.has_chunks) {
    return Pieces{{{}, raft_db}};
  }
  if (log.entries.back().index != logged->index) {
    return damaged_log();
  }
  // The replay empties the log, so the applied entries need no copy.
  std::map<std::string, BoltBucket> buckets{{"conf", {}}, {"logs", {}}};
  for (const char* key : {"CurrentTerm", "LastVoteTerm", "LastVoteCand"}) {
    const auto value = find_in_bolt(raft_db, "conf", key);
    if (!value) {
      return damaged_log();
    }
    if (!value->empty()) {
      buckets["conf"][key] = {{{}, *value}};
    }
  }
  for (const LogEntry& entry : log.entries) {
    buckets["logs"][log_key(entry.index)] = replayable_entry(log, entry);
  }
  auto file = write_bolt(buckets);
  if (!file) {
    return make_error(ErrorKind::Invalid,
                      "raft/raft.db has too many entries that were not applied; choose another "
                      "volume, or start from the bucket");
  }
  return file;
}

}  // namespace baokeeper::pod
