#include "baokeeper/snapshot/manifest.hpp"

#include "baokeeper/base/digits.hpp"
#include "baokeeper/base/duration.hpp"

#include <boost/json.hpp>

#include <algorithm>
#include <utility>

namespace baokeeper::snapshot {
namespace {

namespace json = boost::json;

constexpr std::uint64_t kFormat = 1;
constexpr std::string_view kDigestPrefix = "sha256:";
constexpr std::size_t kDigestDigits = 64;

constexpr std::pair<SnapshotType, std::string_view> kTypes[] = {
    {SnapshotType::Scheduled, "scheduled"},
    {SnapshotType::Manual, "manual"},
    {SnapshotType::PreUpgrade, "pre-upgrade"},
    {SnapshotType::PreRestore, "pre-restore"}};

/// Takes members out of an object and remembers whether one was missing or of the wrong type.
class Reader {
 public:
  explicit Reader(const json::object& object) : object_(object) {}

  std::string text(std::string_view name) {
    const auto* value = object_.if_contains(name);
    const auto* found = value == nullptr ? nullptr : value->if_string();
    right_ = right_ && found != nullptr && !found->empty();
    return found == nullptr ? std::string() : std::string(*found);
  }

  std::uint64_t positive(std::string_view name) {
    const auto* value = object_.if_contains(name);
    boost::system::error_code failed;
    const auto number =
        value != nullptr && value->is_number() ? value->to_number<std::uint64_t>(failed) : 0;
    right_ = right_ && !failed && number > 0;
    return number;
  }

  std::string optional_text(std::string_view name) const {
    const auto* value = object_.if_contains(name);
    return value != nullptr && value->is_string() ? std::string(value->get_string()) : "";
  }

  bool right() const { return right_; }

 private:
  const json::object& object_;
  bool right_ = true;
};

}  // namespace

std::string_view to_string(SnapshotType type) {
  for (const auto& [known, text] : kTypes) {
    if (known == type) {
      return text;
    }
  }
  return "";
}

std::optional<SnapshotType> parse_snapshot_type(std::string_view text) {
  for (const auto& [known, name] : kTypes) {
    if (name == text) {
      return known;
    }
  }
  return std::nullopt;
}

bool is_digest(std::string_view text) {
  return text.size() == kDigestPrefix.size() + kDigestDigits && text.starts_with(kDigestPrefix) &&
         is_hex_digits(text.substr(kDigestPrefix.size()));
}

bool is_seal_key_id(std::string_view text) {
  constexpr std::size_t kLongest = 256;
  return !text.empty() && text.size() <= kLongest &&
         std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

std::string_view distinct_original(const Manifest& manifest) {
  const bool is_same = manifest.copy_of == manifest.namespace_ + "/" + manifest.cluster;
  return is_same ? std::string_view() : manifest.copy_of;
}

std::string to_text(const Manifest& manifest) {
  json::object members{{"format", kFormat},
                       {"key", manifest.key},
                       {"namespace", manifest.namespace_},
                       {"cluster", manifest.cluster},
                       {"clusterID", manifest.cluster_id},
                       {"version", manifest.version},
                       {"size", manifest.size},
                       {"digest", manifest.digest},
                       {"index", manifest.index},
                       {"takenAt", format_rfc3339(manifest.taken_at)},
                       {"operationID", manifest.operation_id},
                       {"type", to_string(manifest.type)},
                       {"operatorVersion", manifest.operator_version}};
  if (!manifest.origin.empty()) {
    members["origin"] = manifest.origin;
  }
  if (!manifest.recovery_login.empty()) {
    members["recoveryLogin"] = manifest.recovery_login;
  }
  if (!manifest.seal_key_id.empty()) {
    members["sealKeyID"] = manifest.seal_key_id;
  }
  if (!manifest.copy_of.empty()) {
    members["copyOf"] = manifest.copy_of;
  }
  if (!manifest.peer.empty()) {
    members["peer"] = manifest.peer;
  }
  if (!manifest.vault.empty()) {
    members["vault"] = manifest.vault;
  }
  if (!manifest.owner.empty()) {
    members["owner"] = manifest.owner;
  }
  if (manifest.other_data) {
    members["otherData"] = *manifest.other_data;
  }
  if (manifest.unfollowed_primary_since) {
    members["unfollowedPrimarySince"] = format_rfc3339(*manifest.unfollowed_primary_since);
  }
  const std::string without_audit = json::serialize(members) + "\n";
  members["audit"] = to_json(manifest.audit);
  const std::string whole = json::serialize(members) + "\n";
  // A manifest that is too large would count for nothing.
  return manifest.audit.empty() || whole.size() > kLargestManifest ? without_audit : whole;
}

std::optional<Manifest> parse_manifest(std::string_view text) {
  if (text.size() > kLargestManifest) {
    return std::nullopt;
  }
  boost::system::error_code failed;
  const auto value = json::parse(text, failed);
  if (failed || !value.is_object()) {
    return std::nullopt;
  }
  Reader reader(value.get_object());
  const auto format = reader.positive("format");
  Manifest manifest{.key = reader.text("key"),
                    .namespace_ = reader.text("namespace"),
                    .cluster = reader.text("cluster"),
                    .cluster_id = reader.text("clusterID"),
                    .version = reader.text("version"),
                    .size = reader.positive("size"),
                    .digest = reader.text("digest"),
                    .index = reader.positive("index"),
                    .operation_id = reader.text("operationID"),
                    .operator_version = reader.text("operatorVersion")};
  const auto taken_at = parse_rfc3339(reader.text("takenAt"));
  const auto type = parse_snapshot_type(reader.text("type"));
  if (!reader.right() || format != kFormat || !taken_at.ok() || !type ||
      !is_digest(manifest.digest)) {
    return std::nullopt;
  }
  manifest.taken_at = std::chrono::floor<std::chrono::seconds>(*taken_at);
  manifest.type = *type;
  manifest.origin = reader.optional_text("origin");
  manifest.recovery_login = reader.optional_text("recoveryLogin");
  if (auto id = reader.optional_text("sealKeyID"); is_seal_key_id(id)) {
    manifest.seal_key_id = std::move(id);
  }
  manifest.vault = reader.optional_text("vault");
  manifest.owner = reader.optional_text("owner");
  if (const auto* other = value.get_object().if_contains("otherData");
      other != nullptr && other->is_string()) {
    manifest.other_data = std::string(other->get_string());
  }
  constexpr std::size_t kLongestClusterKey = 63 + 1 + 253;
  manifest.copy_of = reader.optional_text("copyOf").substr(0, kLongestClusterKey);
  manifest.peer = reader.optional_text("peer");
  if (const auto since = parse_rfc3339(reader.optional_text("unfollowedPrimarySince"))) {
    manifest.unfollowed_primary_since = std::chrono::floor<std::chrono::seconds>(*since);
  }
  if (const auto* audit = value.get_object().if_contains("audit")) {
    manifest.audit = audit_devices_from(*audit);
  }
  return manifest;
}

}  // namespace baokeeper::snapshot
