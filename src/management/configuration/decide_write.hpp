// What one declared write needs. OpenBao shows no password, and cannot say whether it has generated
// something before. So each write has a record of what was sent, kept in OpenBao: it survives a
// lost status, and a restore takes it back together with the data. Pure.
#pragma once

#include "decide_endpoint.hpp"
#include "decide_items.hpp"

#include <map>

namespace baokeeper::management {

/// It holds hashes, never values.
struct Record {
  bool exists = false;
  std::string uuid;  // of the mount
  std::string revision;
  std::map<std::string, std::string> sent;   // each field, as last sent or found to agree
  std::map<std::string, std::string> shown;  // what OpenBao showed instead, right after that
  std::set<std::string> used;                // passwords that OpenBao may have rotated
  std::set<std::string> rotated;             // ... and has, because a manifest asked for it
  bool pending = false;                      // a request that is sent once may be on its way
  bool never_shown = false;                  // the path had no value right after the write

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
  kube::Object fields;                 // of data and dataFrom
  std::set<std::string> from_secrets;  // names
  std::string uuid;                    // of the mount
  PathTraits traits;
  Endpoint endpoint;
  std::optional<kube::Object> live;  // the answer's data; nothing where there is none
  std::int64_t secret_version = 0;   // the newest in KV version 2, even if that is deleted
  Record record;
};

struct WriteStep {
  bool sends = false;
  bool once = false;
  bool is_drift = false;  // the manifest has not changed
  kube::Object body;
  Outcome outcome;  // where it sends nothing
  Record record;    // to store afterwards, if it differs
};

/// The item's data; of a KV secret its own fields, also where they are written below `data`.
kube::Object written_fields(const Item& item, const PathTraits& traits);

WriteStep decide_write(const WriteView& view);

/// The record after the write was accepted. `view.live`: what OpenBao shows now.
Record record_after(const WriteView& view, Record record);

/// The policies that a role, user or group is given.
std::vector<std::string> named_policies(const WriteView& view);

/// `message` without the values that came from Secrets: OpenBao's errors may repeat them.
std::string without_secrets(std::string_view message, const WriteView& view);

}  // namespace baokeeper::management
