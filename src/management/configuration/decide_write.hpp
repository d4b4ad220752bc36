// What one declared write needs. OpenBao shows no password, and cannot say whether it has generated
// something before. So each write has a record of what was sent, kept in OpenBao: it survives a
// lost status, and a restore takes it back together with the data. Pure.
#pragma once

#include "decide_endpoint.hpp"
#include "decide_items.hpp"

#include <map>

namespace baokeeper::management {

/// No configuration can have this name.
inline constexpr std::string_view kReleased = "-";

/// It holds hashes, never values. A policy or a mount has one too, with the names of its settings
/// in `seen`.
struct Record {
  bool exists = false;
  std::string uuid;  // of the mount
  /// The configuration that has sent it; kReleased once it has left that one, and stays in OpenBao.
  std::string owner;
  std::string revision;
  std::map<std::string, std::string> sent;   // each field, as last sent or found to agree
  std::map<std::string, std::string> shown;  // what OpenBao showed instead, right after that
  std::set<std::string> used;                // passwords that OpenBao may have rotated
  std::set<std::string> rotated;             // ... and has, because a manifest asked for it
  std::set<std::string> seen;                // what OpenBao showed at all, right after that
  std::set<std::string> kept;                // passwords that were there first, and were not sent
  std::set<std::string> left_behind;  // fields that have left the manifest, and have no default
  std::map<std::string, std::string> stuck;      // what OpenBao still showed after a reset
  std::map<std::string, std::string> generated;  // passwords that the operator has made
  std::map<std::string, std::string> delivered;  // values of the answer that went into a Secret
  std::string
      made;  // the issuer's ID; the key's, for an outside signer; or the secret ID's accessor
  std::string replaced;              // ... and of the one before it
  std::set<std::string> earlier;     // all CAs that it has made before this one
  std::set<std::string> ended_keys;  // of those of its CAs whose deletion has begun
  std::string signer;                // the ID of the issuer that has signed it
  bool found = false;                // it was there, so the request was never sent
  bool pending = false;              // a request that is sent once may be on its way
  bool never_shown = false;          // the path had no value right after the write

  static Record from_json(const kube::Object& stored);
  kube::Object to_json() const;
  /// What must outlive the item and its mount.
  Record passwords_only() const;
  bool operator==(const Record&) const = default;
};

/// Where the record of the write to `endpoint` is.
std::string record_path(std::string_view endpoint);
/// What a record keeps of a value.
std::string hash_of_field(std::string_view endpoint,
                          std::string_view field,
                          const kube::json::value& value);

struct WriteView {
  Item item;
  Line line;
  bool corrects = true;
  std::string configuration;             // its name
  kube::Object fields;                   // of data and dataFrom
  kube::Object of_relatives;             // see Owners::data_of_relatives()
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
    return hash_of_field(item.key(), field, value);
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
Record record_after(const WriteView& view, const WriteStep& step, const kube::Object& before);

/// Of what a request has made, and OpenBao no longer has.
Outcome vanished();
/// Of a transit key. One under the same name would hide that the former's ciphertexts are lost.
bool has_lost_its_key(const WriteView& view);
/// For decide_write(): the same for a request that is sent once.
WriteStep decide_once(const WriteView& view);
/// The record once OpenBao has all fields of the manifest.
Record record_of_manifest(const WriteView& view);
bool has_hash(const std::map<std::string, std::string>& hashes,
              const std::string& field,
              const std::string& hash);

}  // namespace baokeeper::management
