#include "baokeeper/snapshot/graft.hpp"

#include "archive_writer.hpp"
#include "entry_reader.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/protobuf.hpp"
#include "baokeeper/base/sha256.hpp"

#include <boost/json.hpp>

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace baokeeper::snapshot {
namespace {

constexpr std::string_view kRecoveryKeyEntry = "core/recovery-key";
constexpr std::string_view kRecoveryConfigEntry = "core/recovery-config";
/// Beginnings of keys, in every namespace.
constexpr std::array<std::string_view, 10> kNotForCopy{kRecoveryKeyEntry,
                                                       kRecoveryConfigEntry,
                                                       "auth/",
                                                       "sys/token/id/",
                                                       "sys/token/accessor/",
                                                       "sys/token/parent/",
                                                       "sys/expire/",
                                                       "sys/quotas/",
                                                       "core/audit",
                                                       "core/local-audit"};

constexpr std::array<std::string_view, 4> kNotForRehearsal{
    kRecoveryKeyEntry, kRecoveryConfigEntry, "core/audit", "core/local-audit"};
constexpr std::array<std::string_view, 1> kLeaseEntries{"sys/expire/"};

bool begins_in_any_namespace(std::string_view key, std::span<const std::string_view> starts) {
  constexpr std::string_view kNamespaces = "namespaces/";
  if (const auto end = key.find('/', kNamespaces.size());
      key.starts_with(kNamespaces) && end != std::string_view::npos) {
    key.remove_prefix(end + 1);
  }
  return std::ranges::any_of(starts,
                             [key](std::string_view start) { return key.starts_with(start); });
}

Error not_graftable(const Finding& finding) {
  return make_error(ErrorKind::Malformed, finding.message);
}

std::string meta_with_size(const std::string& meta, std::uint64_t size) {
  boost::system::error_code error;
  auto parsed = boost::json::parse(meta, error);
  if (auto* object = parsed.if_object()) {
    (*object)["Size"] = size;
  }
  return boost::json::serialize(parsed);
}

std::string sums_file(const std::string& of_meta, const std::string& of_state) {
  return of_meta + "  meta.json\n" + of_state + "  state.bin\n";
}

std::string as_varint(std::uint64_t number) {
  std::string bytes;
  for (; number >= 0x80U; number >>= 7U) {
    bytes += static_cast<char>(number | 0x80U);
  }
  return bytes + static_cast<char>(number);
}

std::string value_of_entry(std::string_view stored) {
  const std::string message = "\x0a" + std::string(stored);  // with a tag, the entry is a field
  const auto entry = protobuf_bytes(message, 1);
  const auto values = protobuf_bytes(entry.empty() ? "" : entry.front(), 2);
  return values.empty() ? "" : std::string(values.front());
}

}  // namespace

std::string protobuf_field(std::uint64_t number, std::string_view bytes) {
  return as_varint(number << 3U | 2U) + as_varint(bytes.size()) + std::string(bytes);
}

std::string stored_entry(std::string_view key, std::string_view value) {
  const std::string message = protobuf_field(1, key) + protobuf_field(2, value);
  return as_varint(message.size()) + message;
}

bool is_for_copy(std::string_view key) { return !begins_in_any_namespace(key, kNotForCopy); }

bool is_for_rehearsal(std::string_view key, bool with_leases) {
  return !begins_in_any_namespace(key, kNotForRehearsal) &&
         (with_leases || !begins_in_any_namespace(key, kLeaseEntries));
}

struct Surveyor::State {
  void see(std::string_view key, std::string_view stored) {
    survey.kept_size += keep(key) ? stored.size() : 0;
    if (key == kSealConfigEntry || key == kStoredKeysEntry) {
      (key == kSealConfigEntry ? survey.seal_config : survey.stored_keys) = value_of_entry(stored);
    }
    if (key == kRecoveryKeyEntry || key == kRecoveryConfigEntry) {
      survey.recovery += stored;
    }
    has_key = has_key || key == kRecoveryKeyEntry;
  }

  Keep keep;
  Survey survey;
  bool has_key = false;
  EntryReader reader{[this](std::string_view key, std::string_view stored) { see(key, stored); }};
};

Surveyor::Surveyor(Keep keep) : state_(std::make_unique<State>()) {
  state_->keep = std::move(keep);
}
Surveyor::~Surveyor() = default;

Result<Done> Surveyor::feed(std::string_view bytes) {
  const Finding finding = state_->reader.feed(bytes);
  return finding.ok() ? Result<Done>(Done{}) : not_graftable(finding);
}

const Survey& Surveyor::so_far() const { return state_->survey; }

Result<Survey> Surveyor::finish() {
  if (const Finding finding = state_->reader.finish(); !finding.ok()) {
    return not_graftable(finding);
  }
  Survey survey = state_->survey;
  survey.meta = state_->reader.small_file("meta.json");
  survey.sums = state_->reader.small_file("SHA256SUMS");
  survey.sealed_sums = state_->reader.small_file("SHA256SUMS.sealed");
  if (!state_->has_key) {
    survey.recovery.clear();
  }
  return survey;
}

std::string seal_probe(const Survey& survey) {
  ArchiveWriter writer;
  writer.whole_file("meta.json", "{}");
  writer.whole_file("state.bin", "");
  writer.whole_file("SHA256SUMS", survey.sums);
  writer.whole_file("SHA256SUMS.sealed", survey.sealed_sums);
  return writer.finish();
}

struct Graft::State {
  void add(std::string_view stored) {
    hash.update(stored);
    writer.data(stored);
  }

  Keep keep;
  std::string meta;
  std::string recovery;
  std::uint64_t state_size = 0;
  Sha256 hash;
  ArchiveWriter writer;
  EntryReader reader{[this](std::string_view key, std::string_view stored) {
    if (keep(key)) {
      add(stored);
    }
  }};
};

Graft::Graft(const Survey& survey, std::string recovery, Keep keep)
    : state_(std::make_unique<State>()) {
  state_->keep = std::move(keep);
  state_->state_size = survey.kept_size + recovery.size();
  state_->recovery = std::move(recovery);
  state_->meta = meta_with_size(survey.meta, state_->state_size);
  state_->writer.whole_file("meta.json", state_->meta);
  state_->writer.begin("state.bin", state_->state_size);
}

Graft::~Graft() = default;

std::uint64_t Graft::size() const {
  const std::string any_sum = sha256_hex("");
  return ArchiveWriter::size_of(
      {state_->meta.size(), state_->state_size, sums_file(any_sum, any_sum).size()});
}

Result<std::string> Graft::feed(std::string_view bytes) {
  if (const Finding finding = state_->reader.feed(bytes); !finding.ok()) {
    return not_graftable(finding);
  }
  return state_->writer.take();
}

Result<std::string> Graft::finish() {
  if (const Finding finding = state_->reader.finish(); !finding.ok()) {
    return not_graftable(finding);
  }
  state_->add(state_->recovery);
  state_->writer.end();
  state_->writer.whole_file("SHA256SUMS",
                            sums_file(sha256_hex(state_->meta), state_->hash.finish_hex()));
  return state_->writer.finish();
}

}  // namespace baokeeper::snapshot
