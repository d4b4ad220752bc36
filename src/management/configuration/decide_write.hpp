// What one declared write needs. OpenBao shows no password, and cannot say whether it has generated
// something before. So each write has a record of what was sent, kept in OpenBao: it survives a
// lost status, and a restore takes it back together with the data. Pure.
#pragma once

#include "decide_items.hpp"
#include "decide_traits.hpp"

#include "baokeeper/api/cluster.hpp"

namespace baokeeper::management {

/// No configuration can have this name.
inline constexpr std::string_view kReleased = "-";

/// It holds keyed hashes, never values. A policy or a mount has one too, with the names of its
/// settings in `seen`.
struct Record {
  bool exists = false;
  std::string uuid;  // of the mount
  /// The configuration that has sent it; kReleased once it has left that one, and stays in OpenBao.
  std::string owner;
  std::string revision;
  Hashes sent;                       // each field, as last sent or found to agree
  Hashes shown;                      // what OpenBao showed instead, right after that
  Hashes baseline;                   // see decide_baseline.hpp
  std::set<std::string> used;        // passwords that OpenBao may have rotated
  std::set<std::string> rotated;     // ... and has, because a manifest asked for it
  std::set<std::string> seen;        // what OpenBao showed at all, right after that
  std::set<std::string> kept;        // passwords that were there first; items with Retain
  Hashes generated;                  // passwords that the operator has made
  Hashes delivered;                  // values of the answer that went into a Secret
  std::string made;                  // the ID of an issuer, or of its key; or an accessor
  std::string replaced;              // ... and of the one before it
  std::set<std::string> earlier;     // its CAs before this one; the members of a former alias
  std::set<std::string> ended_keys;  // of those of its CAs whose deletion has begun
  std::string ended;        // the accessor of the secret ID or token that its deletion has ended
  std::string narrowed;     // when an earlier release left tokens or leases with a lost right
  kube::json::array wider;  // the rights of a role while somebody had changed it; see rights_in()
  std::set<std::string> spared;  // the duties that were open when its token or secret ID was made
  bool outdated = false;         // its role has lost a right since then
  bool tagged = false;           // its secret ID has kSecretIdTag
  kube::json::array items;       // in the record of a whole configuration: what it has put there
  std::string signer;            // the ID of the issuer that has signed it
  bool found = false;            // it was there, so the request was never sent
  bool pending = false;          // a request that is sent once may be on its way
  bool never_shown = false;      // the path had no value right after the write

  /// What its hashes are keyed with. It is never stored, and empty until a record is.
  std::string key;

  /// Takes the record of an earlier release too. One under another key counts as missing.
  static Record from_json(const kube::Object& stored, const std::string& key);
  kube::Object to_json(const std::string& with_key) const;
  std::string hash_of(const Place& item,
                      std::string_view field,
                      const kube::json::value& value) const;
  /// What must outlive the item and its mount.
  Record passwords_only() const;
  bool operator==(const Record&) const = default;
};

struct WriteView {
  Item item;
  Line line;
  bool corrects = true;
  std::string configuration;             // its name
  kube::Object fields;                   // of data and dataFrom
  kube::Object of_relatives;             // see Owners::data_of_relatives()
  std::set<std::string> owners_aliases;  // see Owners::aliases_as_items()
  std::vector<Alias> aliases;            // as declared, with their accessors
  kube::Object signing;                  // signedBy.data
  std::set<std::string> from_secrets;    // names
  std::set<std::string> generated;       // names of those that have `generate`
  bool has_new_password = false;         // one of them is new, and only this request will keep it
  std::optional<Outcome> lost_password;  // it is told once the other fields are in sync
  std::string uuid;                      // of the mount
  std::string mount;                     // its path
  std::string mount_type;
  std::string write_at;  // within the namespace
  PathTraits traits;
  Endpoint endpoint;
  std::optional<kube::Object> live;  // the answer's data; nothing where there is none
  std::int64_t secret_version = 0;   // the newest in KV version 2, even if that is deleted
  Record record;
  /// What this item had sent, at this revision, to a mount that has been replaced since.
  std::optional<Record> of_former_mount;

  std::string hash_of(std::string_view field, const kube::json::value& value) const {
    return record.hash_of(item, field, value);
  }
  std::string_view revision() const;
  /// OpenBao has the item at another revision: a person has asked for it, or restored a snapshot.
  bool is_revised() const;
  /// OpenBao has had the item, and nobody has given it another revision since.
  bool is_unchanged_since_applied() const;
  /// Whether a field of the record that the item lacks has left this very manifest.
  bool owns_record() const { return record.owner.empty() || record.owner == configuration; }
  /// Whether the request is sent only once.
  bool is_once() const;
};

struct WriteStep {
  bool sends = false;
  bool once = false;
  bool is_partial = false;  // it has only what edited_since_reported() names
  bool is_drift = false;    // the manifest has not changed
  kube::Object body;
  std::set<std::string> resets;  // fields that have left the manifest
  std::set<std::string> left;    // fields that have drifted, and stay so under Report
  Outcome outcome;               // where it sends nothing
  Record record;                 // to store afterwards, if it differs
};

WriteStep decide_write(const WriteView& view);

/// The record after `step` was accepted. `view.live`: what OpenBao shows now.
Record record_after(const WriteView& view, const WriteStep& step);

/// Of what a request has made, and OpenBao no longer has.
Outcome vanished();
/// Of a transit key. One under the same name would hide that the former's ciphertexts are lost.
bool has_lost_its_key(const WriteView& view);
/// Of a transit key's newest version, a generated SSH CA, or a CA that the item has made. Empty for
/// all else.
std::string fingerprint_of(const WriteView& view);
/// Vanished where OpenBao has another one than status knows, and nobody has asked for that;
/// and for a soft-deleted key.
std::optional<Outcome> why_it_is_another_key(const WriteView& view);
/// For decide_write(): the same for a request that is sent once.
WriteStep decide_once(const WriteView& view);
/// The record once OpenBao has all fields of the manifest.
Record record_of_manifest(const WriteView& view);
bool has_hash(const Hashes& hashes, const std::string& field, const std::string& hash);

// decide_spelling.cpp
/// The fields of a secret in the answer of a read.
const kube::Object& secret_in(const WriteView& view, const kube::Object& live);

/// Null where `live` does not have that field, under any of its names.
const kube::json::value* value_in(const WriteView& view,
                                  const kube::Object& live,
                                  std::string_view field);
/// The same for `view.live`. A field that OpenBao leaves out only when it is empty is JSON's null.
const kube::json::value* shown_value(const WriteView& view, std::string_view field);

/// Whether `shown` is how OpenBao spells `wanted`.
bool agrees(const WriteView& view,
            std::string_view field,
            const kube::json::value& wanted,
            const kube::json::value& shown);
/// What a request must have, so that OpenBao goes on showing `shown`.
kube::json::value as_written(const WriteView& view,
                             std::string_view field,
                             const kube::json::value& shown);

/// token_policies for policies, and so on; the field itself where it has no newer name.
std::string newest_name(const WriteView& view, std::string_view field);
/// Whether `fields` has this one, under its older or its newer name.
bool names_field(const WriteView& view, const kube::Object& fields, std::string_view field);

/// Gives a field that the manifest calls as a read shows it the name that a write takes.
void use_names_of_request(WriteView& view);

/// Whether it only steers the request, so that there is nothing to read back.
bool is_request_only(std::string_view field);
bool may_be_secret(std::string_view field);
/// Whether OpenBao refuses this field after the first write, even with the same value.
bool is_only_for_creation(std::string_view field);
/// The field from which OpenBao derives this one unless it is given: key_type for key_bits.
std::string_view leading_field(std::string_view field);

// decide_fields.cpp
/// The item's data; of a KV secret its own fields, also where they are written below `data`.
kube::Object written_fields(const WriteView& view);
/// Takes out a field that only repeats the name in the path, as scripts and Terraform have it.
void drop_names_of_path(WriteView& view);

/// OpenBao takes the name of an issuer or a key in some fields, and shows its ID. This makes
/// references of such names.
void refer_to_issuers(WriteView& view, const Mount& mount);

bool may_be_rotated(const WriteView& view, std::string_view field);
/// Whether this password was set before the manifest named it, and may have been changed since.
bool is_kept(const WriteView& view, const std::string& field);
/// Takes the passwords that OpenBao has already out of the body, or says why it cannot be sent.
std::optional<Outcome> withhold_passwords(const WriteView& view, WriteStep& step);
/// An auth method's config is replaced as a whole. Some say that they have a secret.
std::optional<Outcome> why_it_would_erase(const WriteView& view, const kube::Object& body);

/// The policies that a role, user or group is given, and does not have yet.
std::vector<std::string> added_policies(const WriteView& view);

/// `message` without the values that came from Secrets: OpenBao's errors may repeat them.
std::string without_secrets(std::string_view message, const WriteView& view);

/// ItemDeclaredTwice where the item at `whole`, of which this is a part, has another value of a
/// field.
std::optional<Outcome> why_part_contradicts(const WriteView& view, std::string_view whole);

// decide_body.cpp
/// The fields that the manifest had when OpenBao last had the item, and no longer has.
std::set<std::string> former_fields(const WriteView& view);
/// Of such a field.
bool needs_reset(const WriteView& view, const std::string& field);
bool has_default(const WriteView& view, const std::string& field, const kube::json::value& shown);

kube::Object request_body(const WriteView& view, const WriteStep& step);

/// The former values of the fields that `step` has changed although the manifest does not name
/// them.
kube::Object changed_unasked(const WriteView& view,
                             const WriteStep& step,
                             const kube::Object& before);

/// ItemInvalid for a request that would make something which nobody could use or find again.
std::optional<Outcome> why_it_is_not_sent(const WriteView& view);
/// Under Report, for a request whose effect cannot be read.
Outcome cannot_be_read_first();

/// The enforcements, and all groups, entities and aliases if an enforcement names any of those.
std::vector<Item> protections_among(const std::vector<Item>& items);

/// EnforcementMissing while one of `protections` is not in sync. It does not matter which mount an
/// enforcement names, because that may be its mistake.
std::optional<Outcome> why_login_waits(const WriteView& view,
                                       const std::vector<Item>& protections,
                                       const std::vector<Line>& lines);

// decide_removal.cpp
/// Whether a KV secret has only the values that the manifest has sent. It then needs no snapshot.
bool is_as_sent(const Place& place, const kube::Object& secret, const Record& record);

struct SnapshotStep {
  enum class Action {
    Request,  // status gets the time first, so that a crash asks for no second backup
    Trigger,  // the cluster gets that time as the annotation that asks for a backup
    Report,
    Delete,
  };
  Action action = Action::Report;
  Outcome outcome;  // unless it is deleted
  std::string key;  // of the snapshot
};

SnapshotStep decide_snapshot(const api::Cluster& cluster, const Line& line, api::WallTime now);

}  // namespace baokeeper::management
