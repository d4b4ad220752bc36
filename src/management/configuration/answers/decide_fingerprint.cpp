#include "decide_fingerprint.hpp"

#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace baokeeper::management {
namespace {

/// VERSION:HASH. Only a transit key has another version than 0.
std::string fingerprint(std::int64_t version, const kube::json::value& shown) {
  constexpr std::size_t kDigits = 16;
  return shown.is_null()
             ? std::string()
             : fmt::format(
                   "{}:{}", version, sha256_hex(kube::canonical_text(shown)).substr(0, kDigits));
}

std::int64_t version_in(std::string_view text) {
  std::int64_t version = 0;
  std::from_chars(text.begin(), text.end(), version);
  return version;
}

/// Of a symmetric key, OpenBao shows only the second in which each version was made.
std::string fingerprint_of_version(const kube::Object& key, std::int64_t version) {
  const kube::json::value& shown = kube::at(key, {"keys", std::to_string(version)});
  if (!key.contains("keys") && version <= kube::number_at(key, {"latest_version"})) {
    return fingerprint(version, "");  // and of an HMAC key not even that
  }
  return fingerprint(version,
                     shown.is_object() ? kube::at(shown.get_object(), {"creation_time"}) : shown);
}

}  // namespace

std::string fingerprint_of(const WriteView& view) {
  if (!view.live) {
    return {};
  }
  if (view.traits.makes_key) {
    return fingerprint_of_version(*view.live, kube::number_at(*view.live, {"latest_version"}));
  }
  if (is_authority(view.traits) && !view.record.made.empty()) {
    return fingerprint(0, kube::at(*view.live, {"key_id"}));
  }
  return view.traits.takes_key && generates(view.traits, view.fields)
             ? fingerprint(0, kube::at(*view.live, {"public_key"}))
             : std::string();
}

std::optional<Outcome> why_it_is_another_key(const WriteView& view) {
  if (view.traits.makes_key && view.live && kube::flag_at(*view.live, {"soft_deleted"})) {
    return Outcome{"Vanished",
                   fmt::format("The key is soft-deleted, and cannot be used. Write to "
                               "{}/soft-delete-restore, or remove the item.",
                               view.item.name)};
  }
  const std::string& known = view.line.made;
  if (known.empty() || !view.live || !view.is_unchanged_since_applied()) {
    return std::nullopt;
  }
  const std::int64_t version = version_in(known);
  const std::string now =
      view.traits.makes_key ? fingerprint_of_version(*view.live, version) : fingerprint_of(view);
  // OpenBao no longer shows a version that it has archived. That ends no loss that was seen before.
  const bool is_archived = version < kube::number_at(*view.live, {"min_decryption_version"}) &&
                           view.line.outcome.reason != "Vanished";
  if (now == known || (view.traits.makes_key ? is_archived : now.empty())) {
    return std::nullopt;
  }
  return Outcome{
      "Vanished",
      fmt::format(
          "OpenBao has another key or key version here than the one that this item had, as after "
          "a restore. Restore the former one, or give the item a new revision to {}.",
          view.traits.makes_key ? "accept this one" : "make another")};
}

}  // namespace baokeeper::management
