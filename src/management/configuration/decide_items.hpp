// The items of an OpenBaoConfiguration in the order in which they are applied, their lines in
// status, and what no manifest may declare. Pure.
#pragma once

#include "../outcome.hpp"

#include "baokeeper/api/operation.hpp"
#include "baokeeper/kube/object.hpp"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace baokeeper::management {

enum class Kind { Policy, Mount, Write };

/// Where an item is in OpenBao.
struct Place {
  Kind kind = Kind::Policy;
  std::string ns;  // "" is the root namespace
  std::string name;
  std::string label;  // "#shop": it tells apart the writes to one path

  /// "policy admin", for messages.
  std::string text() const;
  /// What comes before every path of its namespace.
  std::string root() const { return ns.empty() ? ns : ns + "/"; }
  /// The path at which it is written and deleted, with its namespace.
  std::string endpoint() const;
  /// What its record and the marks in a Secret know it by.
  std::string key() const { return endpoint() + label; }
  bool operator==(const Place&) const = default;
  auto operator<=>(const Place&) const = default;
};

/// Whether it is that mount, or a write to it.
inline bool is_within(const Place& place, const Place& mount) {
  return place.kind != Kind::Policy &&
         (place.root() + place.name + "/").starts_with(mount.root() + mount.name + "/");
}

/// `name`: as status has it, with its label.
Place place_named(Kind kind, std::string_view ns, std::string_view name);

struct Item : Place {
  kube::Object written;  // the element of spec, without its deletionPolicy
  std::string digest;    // of that
  bool deletes = false;
  bool retains = false;  // it says Retain, so it is nobody's concern once it has left
  bool grants = false;   // access, and does not say Retain: it is deleted without asking for that
  bool by_default = false;  // it grants access, and has no deletionPolicy
};

struct Alias {
  std::string mount;
  std::string name;
  std::string accessor;
  kube::json::value metadata;  // null leaves it as it is
  std::string id;              // where it moves here from another group or entity
};

/// By the name of a field.
using Hashes = std::map<std::string, std::string>;

/// One element of status.items. It is all that the operator remembers in Kubernetes, and without
/// it no data is deleted.
struct Line : Place {
  Outcome outcome;
  std::string applied;  // Item::digest when OpenBao last had the item
  std::set<std::string> fields;
  std::string revision;            // at that time
  std::set<std::string> reported;  // see hashes_of_fields()
  std::string uuid;
  std::string made;  // see fingerprint_of()
  Hashes baseline;
  bool deletes = false;
  bool retains = false;
  bool grants = false;  // only together with `deletes`
  bool by_default = false;
  std::set<std::string> not_taken;  // settings that OpenBao was sent, and shows otherwise
  std::optional<api::WallTime> left_at;
  std::optional<api::WallTime> snapshot_requested;

  void keep() { deletes = grants = by_default = false; }
};

/// Quotas, policies, mounts, and then the other writes: namespaces, settings of mounts, the rest,
/// and rotations.
std::vector<Item> read_items(const kube::Object& configuration);
std::vector<Line> read_lines(const kube::json::array& stored);
kube::json::array to_json(const std::vector<Line>& lines);

/// ItemInvalid for what is the operator's own, belongs in another list, or is no plain path.
std::optional<Outcome> why_refused(const Place& place, bool deletes);

/// Null where there is none.
const Line* line_at(const Place& place, const std::vector<Line>& lines);
/// The line of `item` as it was; a new one where there is none.
Line line_of(const Item& item, const std::vector<Line>& before);

// decide_drift.cpp
/// Whether a difference from the manifest is written now. `exists`: OpenBao has something there.
bool may_overwrite(const Item& item, const Line& line, bool corrects, bool exists);
/// NAME=HASH for each field that the item declares. The line of an item that differs from the start
/// keeps them under Report.
std::set<std::string> hashes_of_fields(const Item& item);
/// The fields of such an item that a person has set or changed since. Only they are sent.
std::set<std::string> edited_since_reported(const Item& item, const Line& line);
/// `what`: how OpenBao differs, as the rest of a sentence.
Outcome drifted(std::string_view what);
/// `fields`: each may be followed by what OpenBao shows.
Outcome value_not_taken(const std::vector<std::string>& fields);
inline Outcome in_sync() { return {"InSync", {}}; }

/// Condition Ready: it names the first item that is not in sync, one that needs a person first.
Outcome summary(const std::vector<Line>& lines);

}  // namespace baokeeper::management
