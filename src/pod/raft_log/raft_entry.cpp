#include "raft_entry.hpp"

#include "baokeeper/base/protobuf.hpp"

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

/// With one size of header for all lengths, which MessagePack allows.
std::string packed_text_header(std::uint64_t size) { return '\xdb' + log_key(size).substr(4); }

std::string packed_name(std::string_view name) {
  return static_cast<char>(0xa0 + name.size()) + std::string(name);
}

}  // namespace

std::optional<std::chrono::sys_seconds> LogEntry::time() const {
  return time_of_entry(appended_at);
}

std::string log_key(std::uint64_t index) {
  std::string key(sizeof index, '\0');
  for (auto byte = key.rbegin(); byte != key.rend(); ++byte, index >>= 8U) {
    *byte = static_cast<char>(index & 0xffU);
  }
  return key;
}

std::optional<LogEntry> parse_log_entry(std::string_view bytes) {
  const std::uint64_t tag = big_endian(bytes.substr(0, 1));
  if (tag < 0x80 || tag > 0x8f) {
    return std::nullopt;
  }
  LogEntry entry;
  entry.stored = bytes;
  bytes.remove_prefix(1);
  for (std::uint64_t members = tag - 0x80; members > 0; --members) {
    const auto name = take_packed(bytes);
    const auto value = take_packed(bytes);
    if (!name || !value) {
      return std::nullopt;
    }
    if (name->bytes == "Index") {
      entry.index = value->number;
    } else if (name->bytes == "Term") {
      entry.term = value->number;
    } else if (name->bytes == "Type") {
      entry.type = value->number;
    } else if (name->bytes == "Data") {
      entry.data = value->bytes;
    } else if (name->bytes == "Extensions") {
      entry.extensions = value->bytes;
    } else if (name->bytes == "AppendedAt") {
      entry.appended_at = value->bytes;
    }
  }
  return entry.index > 0 ? std::optional(entry) : std::nullopt;
}

std::string log_entry_start(const LogEntry& entry, std::uint64_t type, std::uint64_t data_size) {
  std::string bytes(1, entry.appended_at.empty() ? '\x84' : '\x85');
  if (!entry.appended_at.empty()) {
    bytes += packed_name("AppendedAt") + packed_text_header(entry.appended_at.size());
    bytes += entry.appended_at;
  }
  bytes += packed_name("Index") + '\xcf' + log_key(entry.index);
  bytes += packed_name("Term") + '\xcf' + log_key(entry.term);
  bytes += packed_name("Type") + static_cast<char>(type);
  return bytes + packed_name("Data") + packed_text_header(data_size);
}

std::optional<ProtoNumbers> parse_proto_numbers(std::string_view message) {
  const auto fields = protobuf_fields(message);
  if (!fields) {
    return std::nullopt;
  }
  ProtoNumbers numbers{};
  for (const ProtobufField& field : *fields) {
    if (field.bytes || field.number == 0 || field.number > numbers.size()) {
      return std::nullopt;
    }
    numbers.at(field.number - 1) = field.value;
  }
  return numbers;
}

}  // namespace baokeeper::pod
