// One entry of a Raft log as raft/raft.db stores it: a MessagePack map. Pure; any bytes may be
// given. Lifetime: an entry has views of the bytes that it was parsed from.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::pod {

inline constexpr std::uint64_t kCommandEntry = 0;
inline constexpr std::uint64_t kNoOpEntry = 1;

struct LogEntry {
  std::string_view stored;  // all of it
  std::uint64_t index = 0;
  std::uint64_t term = 0;
  std::uint64_t type = kCommandEntry;
  std::string_view data;
  std::string_view extensions;
  std::string_view appended_at;

  std::optional<std::chrono::sys_seconds> time() const;
};

/// The key of an entry in bucket "logs".
std::string log_key(std::uint64_t index);

std::optional<LogEntry> parse_log_entry(std::string_view bytes);

/// An entry with the index, term and time of `entry`, and no extensions. The caller appends
/// `data_size` bytes of data.
std::string log_entry_start(const LogEntry& entry, std::uint64_t type, std::uint64_t data_size);

/// Fields 1 to 3 of a protobuf message that has nothing but such varints.
using ProtoNumbers = std::array<std::uint64_t, 3>;
std::optional<ProtoNumbers> parse_proto_numbers(std::string_view message);

}  // namespace baokeeper::pod
