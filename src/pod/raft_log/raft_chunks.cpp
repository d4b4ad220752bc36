#include "raft_chunks.hpp"

#include "../bolt_file.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::pod {
namespace {

struct ChunkPlace {
  /// Term and number. A write does not outlive its leader's term.
  std::pair<std::uint64_t, std::uint64_t> write;
  std::uint64_t position = 0;
  std::uint64_t count = 0;
};

/// The extensions of a chunk are protobuf: the write's number, the position, and how many there
/// are.
std::optional<ChunkPlace> place_of_chunk(const LogEntry& entry) {
  const auto numbers = is_chunk(entry) ? parse_proto_numbers(entry.extensions) : std::nullopt;
  if (!numbers || (*numbers)[1] >= (*numbers)[2]) {
    return std::nullopt;
  }
  return ChunkPlace{{entry.term, (*numbers)[0]}, (*numbers)[1], (*numbers)[2]};
}

std::optional<LogEntry> log_entry_at(std::string_view raft_db, std::uint64_t index) {
  const auto stored = find_in_bolt(raft_db, "logs", log_key(index));
  const auto entry = stored ? parse_log_entry(*stored) : std::nullopt;
  return entry && entry->index == index ? entry : std::nullopt;
}

/// Collects the chunks of those writes whose last chunk it was given.
class ChunkCollector {
 public:
  /// REQUIRES: entries come from the end of the log to its start.
  void add(const LogEntry& entry, bool unapplied) {
    const auto place = place_of_chunk(entry);
    if (!place) {
      return;
    }
    if (unapplied && place->position + 1 == place->count) {
      open_.try_emplace(place->write, Write{entry, place->count, {}});
    }
    const auto found = open_.find(place->write);
    if (found == open_.end() || found->second.missing != place->position + 1) {
      return;
    }
    Write& write = found->second;
    write.data.insert(write.data.begin(), entry.data);
    if (--write.missing == 0) {
      whole_[write.last.index] = std::move(write.data);
      open_.erase(found);
    }
  }

  /// Whether an entry of `term`, or an earlier one, can still complete a write.
  bool waits_at(std::uint64_t term) const {
    return !open_.empty() && open_.begin()->first.first <= term;
  }

  void finish(UnappliedLog& log) {
    log.whole_writes = std::move(whole_);
    for (const auto& [key, write] : open_) {
      if (!log.first_lost || write.last.index < log.first_lost->index) {
        log.first_lost = write.last;
      }
    }
  }

 private:
  struct Write {
    LogEntry last;
    std::uint64_t missing = 0;
    std::vector<std::string_view> data;
  };

  std::map<std::pair<std::uint64_t, std::uint64_t>, Write> open_;
  std::map<std::uint64_t, std::vector<std::string_view>> whole_;
};

}  // namespace

bool is_chunk(const LogEntry& entry) {
  return entry.type == kCommandEntry && !entry.extensions.empty();
}

UnappliedLog read_unapplied(std::string_view raft_db, std::uint64_t applied_index) {
  UnappliedLog log;
  while (const auto entry = log_entry_at(raft_db, applied_index + log.entries.size() + 1)) {
    log.entries.push_back(*entry);
  }
  log.has_chunks = std::ranges::any_of(log.entries, is_chunk);
  ChunkCollector collector;
  for (auto entry = log.entries.rbegin(); entry != log.entries.rend(); ++entry) {
    collector.add(*entry, true);
  }
  // Another write between two chunks may have been applied, and the chunks before it count as such.
  for (std::uint64_t index = applied_index; index > 0; --index) {
    const auto entry = log_entry_at(raft_db, index);
    if (!entry || !collector.waits_at(entry->term)) {
      break;
    }
    collector.add(*entry, false);
  }
  collector.finish(log);
  return log;
}

}  // namespace baokeeper::pod
