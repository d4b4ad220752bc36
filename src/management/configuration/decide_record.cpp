// The record of a write, as OpenBao stores it, and what it says about the manifest.
#include "../decide_values.hpp"
#include "decide_body.hpp"
#include "decide_fields.hpp"
#include "names/decide_aliases.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::management {
namespace {

std::map<std::string, std::string> hashes_in(const kube::Object& stored, std::string_view name) {
  std::map<std::string, std::string> hashes;
  for (const auto& field : kube::object_at(stored, {name})) {
    hashes.emplace(field.key(), kube::text_at(stored, {name, field.key()}));
  }
  return hashes;
}

std::set<std::string> set_in(const kube::Object& stored, std::string_view name) {
  const auto words = words_of(kube::at(stored, {name}));
  return {words.begin(), words.end()};
}

}  // namespace

Record Record::from_json(const kube::Object& stored) {
  return {.exists = kube::flag_at(stored, {"exists"}),
          .uuid = std::string(kube::text_at(stored, {"uuid"})),
          .owner = std::string(kube::text_at(stored, {"owner"})),
          .revision = std::string(kube::text_at(stored, {"revision"})),
          .sent = hashes_in(stored, "sent"),
          .shown = hashes_in(stored, "shown"),
          .used = set_in(stored, "used"),
          .rotated = set_in(stored, "rotated"),
          .seen = set_in(stored, "seen"),
          .kept = set_in(stored, "kept"),
          .left_behind = set_in(stored, "left_behind"),
          .stuck = hashes_in(stored, "stuck"),
          .generated = hashes_in(stored, "generated"),
          .delivered = hashes_in(stored, "delivered"),
          .made = std::string(kube::text_at(stored, {"made"})),
          .replaced = std::string(kube::text_at(stored, {"replaced"})),
          .earlier = set_in(stored, "earlier"),
          .ended_keys = set_in(stored, "ended_keys"),
          .signer = std::string(kube::text_at(stored, {"signer"})),
          .found = kube::flag_at(stored, {"found"}),
          .pending = kube::flag_at(stored, {"pending"}),
          .never_shown = kube::flag_at(stored, {"never_shown"})};
}

kube::Object Record::to_json() const {
  return {{"exists", exists},
          {"uuid", uuid},
          {"owner", owner},
          {"revision", revision},
          {"sent", kube::json::value_from(sent)},
          {"shown", kube::json::value_from(shown)},
          {"used", kube::json::array(used.begin(), used.end())},
          {"rotated", kube::json::array(rotated.begin(), rotated.end())},
          {"seen", kube::json::array(seen.begin(), seen.end())},
          {"kept", kube::json::array(kept.begin(), kept.end())},
          {"left_behind", kube::json::array(left_behind.begin(), left_behind.end())},
          {"stuck", kube::json::value_from(stuck)},
          {"generated", kube::json::value_from(generated)},
          {"delivered", kube::json::value_from(delivered)},
          {"made", made},
          {"replaced", replaced},
          {"earlier", kube::json::array(earlier.begin(), earlier.end())},
          {"ended_keys", kube::json::array(ended_keys.begin(), ended_keys.end())},
          {"signer", signer},
          {"found", found},
          {"pending", pending},
          {"never_shown", never_shown}};
}

Record Record::passwords_only() const {
  return {.revision = revision, .used = used, .rotated = rotated};
}

bool has_hash(const std::map<std::string, std::string>& hashes,
              const std::string& field,
              const std::string& hash) {
  const auto found = hashes.find(field);
  return found != hashes.end() && found->second == hash;
}

std::string_view WriteView::revision() const {
  return text_at(item.written, schema::kDeclaredWrite.revision);
}

bool WriteView::is_revised() const {
  // An item that agreed from the start has no record.
  return record.exists ? record.revision != revision()
                       : !line.applied.empty() && !is_unchanged_since_applied();
}

bool WriteView::is_unchanged_since_applied() const {
  return !line.applied.empty() && (line.applied == item.digest || line.revision == revision());
}

bool WriteView::is_once() const {
  return generates(traits, fields) || flag_at(item.written, schema::kDeclaredWrite.once) ||
         (!endpoint.readable && at(item.written, schema::kDeclaredWrite.toSecret).is_object());
}

Record record_of_manifest(const WriteView& view) {
  Record record = view.record;
  record.exists = true;
  record.uuid = view.uuid;
  record.owner = view.configuration;
  record.revision = view.revision();
  record.pending = false;
  std::erase_if(record.sent, [&view](const auto& one) {
    const bool is_password_it_has =
        is_password(one.first) && view.traits.passwords != Passwords::Replaced;
    return !is_password_it_has && !view.generated.contains(one.first) &&
           (one.first != kAliasesField || !view.owns_record() ||
            !view.item.name.starts_with("identity/"));
  });
  if (const auto& signing = at(view.item.written, schema::kDeclaredWrite.signedBy);
      signing.is_object()) {
    record.sent["signedBy"] = view.hash_of("signedBy", signing);
  }
  if (view.is_revised()) {
    record.left_behind.clear();
  }
  std::ranges::copy(fields_left_behind(view),
                    std::inserter(record.left_behind, record.left_behind.end()));
  std::erase_if(record.generated,
                [&view](const auto& one) { return !view.generated.contains(one.first); });
  for (const auto& [key, wanted] : view.fields) {
    const std::string field(key);
    const std::string& hash = record.sent[field] = view.hash_of(field, wanted);
    if (may_be_rotated(view, field)) {
      record.used.insert(hash);
    }
    if (is_kept(view, field)) {
      record.kept.insert(field);
    }
    if (view.generated.contains(field)) {
      record.generated[field] = hash;
    }
  }
  return record;
}

std::string hash_of_field(std::string_view endpoint,
                          std::string_view field,
                          const kube::json::value& value) {
  constexpr std::size_t kHashDigits = 32;
  return sha256_hex(fmt::format("{}\n{}\n{}", endpoint, field, kube::canonical_text(value)))
      .substr(0, kHashDigits);
}

std::string record_path(std::string_view endpoint) {
  return fmt::format("{}/{}", api::kRecordsMount, sha256_hex(endpoint));
}

}  // namespace baokeeper::management
