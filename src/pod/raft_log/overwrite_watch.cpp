#include "overwrite_watch.hpp"

#include "../bolt_file.hpp"
#include "../database_file.hpp"
#include "raft_entry.hpp"

#include <fstream>
#include <unistd.h>
#include <utility>

namespace baokeeper::pod {
namespace {

constexpr const char* kOverwrittenMark = "/log-overwritten";

/// Nothing where the log lacks that entry.
std::optional<std::uint64_t> logged_term(std::string_view raft_db, std::uint64_t index) {
  const auto stored = find_in_bolt(raft_db, "logs", log_key(index));
  const auto entry = stored ? parse_log_entry(*stored) : std::nullopt;
  return entry && entry->index == index ? std::optional(entry->term) : std::nullopt;
}

/// Either the new leader has not come as far as that entry, or it has another one there.
bool has_lost(std::string_view raft_db, const VolumeReport& applied) {
  const auto stored = find_in_bolt(raft_db, "logs", std::nullopt);
  const auto last = stored ? parse_log_entry(*stored) : std::nullopt;
  if (last && last->term > applied.term && last->index < applied.index) {
    return true;
  }
  return logged_term(raft_db, applied.index).value_or(applied.term) != applied.term;
}

}  // namespace

bool was_overwritten(const std::string& data_directory) {
  return ::access((data_directory + kOverwrittenMark).c_str(), F_OK) == 0;
}

OverwriteWatch::OverwriteWatch(std::string data_directory)
    : directory_(std::move(data_directory)), has_happened_(was_overwritten(directory_)) {
  look();
}

bool OverwriteWatch::look() {
  Database raft_db;
  Database vault_db;
  if (!has_happened_ && !directory_.empty() &&
      raft_db.open(directory_ + "/raft/raft.db", nullptr) &&
      vault_db.open(directory_ + "/vault.db", nullptr) && see(raft_db.bytes(), vault_db.bytes())) {
    has_happened_ = true;
    std::ofstream(directory_ + kOverwrittenMark).flush();
  }
  return has_happened_;
}

bool OverwriteWatch::see(std::string_view raft_db, std::string_view vault_db) {
  if (applied_ && has_lost(raft_db, *applied_)) {
    return std::exchange(is_suspect_, true);  // twice, because the file is written meanwhile
  }
  is_suspect_ = false;
  const auto indexes = find_in_bolt(vault_db, "config", "latest_indexes");
  const auto numbers = indexes ? parse_proto_numbers(*indexes) : std::nullopt;
  if (numbers && logged_term(raft_db, (*numbers)[1]) == (*numbers)[0]) {
    applied_ = VolumeReport{(*numbers)[0], (*numbers)[1], {}};
  }
  return false;
}

}  // namespace baokeeper::pod
