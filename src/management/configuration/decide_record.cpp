// The record of a write, as OpenBao stores it, and what it says about the manifest.
#include "../decide_values.hpp"
#include "decide_write.hpp"
#include "names/names.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/hash.hpp"

#include <boost/describe/class.hpp>

namespace baokeeper::management {

// These names are those of the stored form.
BOOST_DESCRIBE_STRUCT(Record,
                      (),
                      (exists,
                       uuid,
                       owner,
                       revision,
                       sent,
                       shown,
                       baseline,
                       used,
                       rotated,
                       seen,
                       kept,
                       generated,
                       delivered,
                       made,
                       replaced,
                       earlier,
                       ended_keys,
                       ended,
                       narrowed,
                       wider,
                       spared,
                       outdated,
                       tagged,
                       items,
                       signer,
                       found,
                       pending,
                       never_shown))

namespace {

constexpr std::size_t kHashDigits = 32;

/// It goes on top of the plain hash, so the record of an earlier release can get it without its
/// values. That hash has a fixed length, so the key needs no more than to come first.
std::string keyed(const std::string& key, const std::string& hash) {
  return key.empty() ? hash : sha256_hex(key + hash).substr(0, kHashDigits);
}

std::set<std::string> keyed(const std::string& key, const std::set<std::string>& hashes) {
  std::set<std::string> all;
  for (const std::string& hash : hashes) {
    all.insert(keyed(key, hash));
  }
  return all;
}

}  // namespace

Record Record::from_json(const kube::Object& stored, const std::string& key) {
  const bool is_keyed = !key.empty() && kube::text_at(stored, {"key_id"}) == sha256_hex(key);
  const kube::Object& members = is_keyed ? kube::object_at(stored, {"record"}) : stored;
  Record record{.key = is_keyed ? key : ""};
  boost::mp11::mp_for_each<boost::describe::describe_members<Record, boost::describe::mod_public>>(
      [&](auto member) { read_into(record.*member.pointer, kube::at(members, {member.name})); });
  return record;
}

kube::Object Record::to_json(const std::string& with_key) const {
  Record copy = *this;
  const std::string lacking = key.empty() ? with_key : "";
  for (Hashes* hashes : {&copy.sent, &copy.shown, &copy.generated, &copy.delivered}) {
    for (auto& [field, hash] : *hashes) {
      hash = keyed(lacking, hash);
    }
  }
  copy.used = keyed(lacking, used);
  copy.rotated = keyed(lacking, rotated);
  // One level down, an earlier release finds no record. It would take these hashes for edits.
  return {{"key_id", sha256_hex(key + lacking)}, {"record", kube::json::value_from(copy)}};
}

std::string Record::hash_of(const Place& item,
                            std::string_view field,
                            const kube::json::value& value) const {
  const std::string text =
      fmt::format("{}\n{}\n{}", item.key(), field, kube::canonical_text(value));
  return keyed(key, sha256_hex(text).substr(0, kHashDigits));
}

Record Record::passwords_only() const {
  return {.revision = revision, .used = used, .rotated = rotated, .ended = ended, .key = key};
}

bool has_hash(const Hashes& hashes, const std::string& field, const std::string& hash) {
  const auto found = hashes.find(field);
  return found != hashes.end() && found->second == hash;
}

std::string_view WriteView::revision() const {
  return text_at(item.written, schema::kDeclaredWrite.revision);
}

bool WriteView::is_revised() const {
  // An earlier release kept no record of an item that agreed from the start.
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
    return !is_password_it_has && !view.generated.contains(one.first);
  });
  if (declared_aliases(view.item)) {
    record.sent.emplace(kAliasesField, "declared");
  }
  if (const auto& signing = at(view.item.written, schema::kDeclaredWrite.signedBy);
      signing.is_object()) {
    record.sent["signedBy"] = view.hash_of("signedBy", signing);
  }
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

}  // namespace baokeeper::management
