#include "entry_reader.hpp"

#include <optional>

namespace baokeeper::snapshot {
namespace {

constexpr std::string_view kEntriesFile = "state.bin";
constexpr std::uint64_t kLargestSmallFile = 1U << 20U;
constexpr std::uint64_t kLargestEntry = 256U << 20U;
constexpr std::size_t kLongestVarint = 9;
constexpr char kKeyTag = 0x0a;

/// Takes it from the front. Nothing: it is not whole.
std::optional<std::uint64_t> take_varint(std::string_view& bytes) {
  std::uint64_t number = 0;
  for (std::size_t at = 0; at < bytes.size() && at < kLongestVarint; ++at) {
    const auto byte = static_cast<unsigned char>(bytes[at]);
    number |= std::uint64_t{byte & 0x7fU} << (7 * at);
    if (byte < 0x80U) {
      bytes.remove_prefix(at + 1);
      return number;
    }
  }
  return std::nullopt;
}

std::optional<std::string_view> key_of_entry(std::string_view message) {
  if (!message.starts_with(kKeyTag)) {
    return std::nullopt;
  }
  message.remove_prefix(1);
  const auto size = take_varint(message);
  return size && *size <= message.size() ? std::optional(message.substr(0, *size)) : std::nullopt;
}

}  // namespace

Finding EntryReader::feed(std::string_view bytes) {
  return inflater_.feed(bytes,
                        [this](std::string_view inflated) { return tar_.feed(inflated, *this); });
}

Finding EntryReader::finish() const {
  const Finding finding = inflater_.finish();
  return finding.ok() ? tar_.finish() : finding;
}

std::string EntryReader::small_file(const std::string& name) const {
  const auto found = small_files_.find(name);
  return found == small_files_.end() ? std::string() : found->second;
}

Finding EntryReader::begin(std::string_view name, std::uint64_t size) {
  name_ = name;
  return name == kEntriesFile || size <= kLargestSmallFile
             ? Finding{}
             : doubt(Doubt::TooLarge, "A file beside the snapshot's data is too large.");
}

void EntryReader::data(std::string_view bytes) {
  if (name_ != kEntriesFile) {
    small_files_[name_] += bytes;
    return;
  }
  if (broken_) {
    return;
  }
  pending_ += bytes;
  std::string_view left = pending_;
  while (!broken_) {
    std::string_view rest = left;
    const auto size = take_varint(rest);
    broken_ = size ? *size > kLargestEntry : left.size() >= kLongestVarint;
    if (!size || *size > rest.size()) {
      break;
    }
    const auto key = key_of_entry(rest.substr(0, *size));
    const std::size_t whole = left.size() - rest.size() + *size;
    broken_ = !key;
    if (key) {
      sink_(*key, left.substr(0, whole));
    }
    left.remove_prefix(whole);
  }
  pending_.erase(0, pending_.size() - left.size());
}

Finding EntryReader::end() {
  return broken_ || !pending_.empty()
             ? doubt(Doubt::Damaged, "The snapshot's data is not a row of storage entries.")
             : Finding{};
}

}  // namespace baokeeper::snapshot
