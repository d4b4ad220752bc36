#include "baokeeper/pod/raft_files.hpp"

#include "bolt_file.hpp"

#include <cstdint>
#include <utility>

namespace baokeeper::pod {
namespace {

std::uint64_t big_endian(std::string_view bytes) {
  std::uint64_t value = 0;
  for (const char byte : bytes) {
    value = value << 8U | static_cast<unsigned char>(byte);
  }
  return value;
}

/// A number or bytes; nil is neither.
struct Packed {
  std::uint64_t number = 0;
  std::string_view bytes;
};

/// Takes one MessagePack value of the kinds that a log entry has from the start of `rest`.
std::optional<Packed> take_packed(std::string_view& rest) {
  bool whole = true;
  const auto take = [&](std::uint64_t size) {
    whole = whole && size <= rest.size();
    const std::string_view taken = rest.substr(0, size);
    rest.remove_prefix(taken.size());
    return taken;
  };
  const std::uint64_t tag = big_endian(take(1));
  Packed value;
  if (tag <= 0x7f) {
    value.number = tag;
  } else if (tag >= 0xa0 && tag <= 0xbf) {
    value.bytes = take(tag - 0xa0);
  } else if (tag >= 0xcc && tag <= 0xd3) {  // unsigned, then signed, of 1 to 8 bytes
    value.number = big_endian(take(1U << (tag - 0xcc) % 4));
  } else if ((tag >= 0xc4 && tag <= 0xc6) || (tag >= 0xd9 && tag <= 0xdb)) {  // binary, text
    value.bytes = take(big_endian(take(1U << (tag - (tag < 0xd9 ? 0xc4 : 0xd9)))));
  } else if (tag != 0xc0) {
    return std::nullopt;
  }
  return whole ? std::optional(value) : std::nullopt;
}

/// A MessagePack timestamp of 4, 8 or 12 bytes, or Go's binary form, which older releases wrote.
std::optional<std::chrono::sys_seconds> time_of_entry(std::string_view bytes) {
  constexpr std::uint64_t kSecondsBefore1970 = 62'135'596'800;  // Go counts from year 1
  constexpr std::uint64_t kLow34Bits = (std::uint64_t{1} << 34U) - 1;
  std::uint64_t seconds = 0;
  if (bytes.size() == 4 || bytes.size() == 8) {
    seconds = big_endian(bytes) & kLow34Bits;
  } else if (bytes.size() == 12) {
    seconds = big_endian(bytes.substr(4));
  } else if (bytes.size() >= 15) {
    seconds = big_endian(bytes.substr(1, 8)) - kSecondsBefore1970;
  }
  if (seconds == 0 || seconds > kLow34Bits) {
    return std::nullopt;
  }
  return std::chrono::sys_seconds{std::chrono::seconds{static_cast<std::int64_t>(seconds)}};
}

std::optional<VolumeReport> read_log_entry(std::string_view entry) {
  VolumeReport found;
  if (entry.empty()) {
    return found;
  }
  const std::uint64_t tag = big_endian(entry.substr(0, 1));
  if (tag < 0x80 || tag > 0x8f) {
    return std::nullopt;
  }
  entry.remove_prefix(1);
  for (std::uint64_t members = tag - 0x80; members > 0; --members) {
    const auto name = take_packed(entry);
    const auto value = take_packed(entry);
    if (!name || !value) {
      return std::nullopt;
    }
    if (name->bytes == "Index") {
      found.index = value->number;
    } else if (name->bytes == "Term") {
      found.term = value->number;
    } else if (name->bytes == "AppendedAt") {
      found.last_write = time_of_entry(value->bytes);
    }
  }
  return found.index > 0 ? std::optional(found) : std::nullopt;
}

/// Protobuf: field 1 is the term, field 2 the index, both as varints.
std::optional<VolumeReport> read_applied(std::string_view message) {
  constexpr unsigned kBits = 64;
  VolumeReport found;
  while (!message.empty()) {
    const char field = message.front();
    message.remove_prefix(1);
    std::uint64_t number = 0;
    bool more = true;
    for (unsigned shift = 0; more && shift < kBits && !message.empty(); shift += 7) {
      const auto byte = static_cast<unsigned char>(message.front());
      message.remove_prefix(1);
      number |= std::uint64_t{byte & 0x7fU} << shift;
      more = byte > 0x7f;
    }
    if (more || (field != 0x08 && field != 0x10)) {
      return std::nullopt;
    }
    (field == 0x08 ? found.term : found.index) = number;
  }
  return found;
}

}  // namespace

Result<VolumeReport> read_raft_position(std::string_view raft_db, std::string_view vault_db) {
  const auto entry = find_in_bolt(raft_db, "logs", std::nullopt);
  const auto logged = entry ? read_log_entry(*entry) : std::nullopt;
  if (!logged) {
    return make_error(ErrorKind::Malformed, "raft/raft.db is damaged");
  }
  const auto indexes = find_in_bolt(vault_db, "config", "latest_indexes");
  const auto applied = indexes ? read_applied(*indexes) : std::nullopt;
  if (!applied) {
    return make_error(ErrorKind::Malformed, "vault.db is damaged");
  }
  const bool log_is_behind =
      std::pair(logged->term, logged->index) < std::pair(applied->term, applied->index);
  return log_is_behind ? *applied : *logged;
}

}  // namespace baokeeper::pod
