// The decisions about names: how a path is spelt, what a reference stands for, which aliases an
// item has, and which configuration declares it. Pure.
#pragma once

#include "../../decide_values.hpp"
#include "../decide_items.hpp"

namespace baokeeper::management {

// decide_names.cpp
/// Without slashes at its ends, and with %20 and the like decoded.
std::string plain_name(std::string_view path);

/// The item that a write to `path` with `data` is: identity/group with a name in its data is
/// identity/group/name/NAME.
std::string name_of_write(std::string_view path, const kube::Object& data);

/// In lower case, also in the Latin, Greek and Cyrillic alphabets.
std::string folded(std::string_view name);

/// What OpenBao keeps under an ID only, and a manifest calls COLLECTION/name/NAME: aliases and MFA
/// methods. A list gives the ID.
struct Listed {
  std::string collection;  // a write there creates one
  std::string folder;      // it is listed there, and read at FOLDER/ID
  std::string name;
  std::string_view name_field;
};

std::optional<Listed> listed_item(std::string_view path);

/// The ID in the answer of a list; empty where there is none. `accessor` may be empty.
std::string find_listed(const Listed& item, const kube::Object& list, std::string_view accessor);

struct Reference {
  bool is_accessor = false;
  std::string path;
  bool from_root = false;  // it began with a slash, and so may begin with namespaces

  /// As a manifest writes it.
  std::string text() const;
  auto operator<=>(const Reference&) const = default;
};

using Resolved = std::map<Reference, std::string>;

/// Of all strings in it, at any depth.
std::set<Reference> references_in(const kube::json::value& value);
/// $${id:PATH} becomes ${id:PATH}. REQUIRES: `resolved` has all its references.
kube::json::value with_references(const kube::json::value& value, const Resolved& resolved);

struct IdSource {
  std::string path;
  std::string_view field;
};

/// Nothing for any other path, because a read there might create a lease or show a secret.
std::optional<IdSource> source_of_id(const Mount& mount, std::string_view path);

// decide_aliases.cpp
/// Its name among the fields of a line, which tells that the list has left the manifest.
inline constexpr std::string_view kAliasesField = "aliases";

/// Without their accessors. Nothing where the item has no such list.
std::optional<std::vector<Alias>> declared_aliases(const Item& item);

/// Gives each its accessor, or says why the item cannot have these aliases.
std::optional<Outcome> complete_aliases(const Item& item,
                                        const Mounts& mounts,
                                        std::vector<Alias>& aliases);

std::vector<kube::Object> shown_aliases(const kube::Object& live);
/// Empty where `live` does not have it.
kube::Object shown_alias(const kube::Object& live, const Alias& alias);
/// Accessor and name of each alias of `live` whose name or ID is not among `declared`.
kube::json::array aliases_besides(const std::set<std::string>& declared, const kube::Object& live);

struct AliasRequest {
  std::string path;
  std::optional<kube::Object> body;  // nothing deletes
};

/// What makes the aliases of `live` those that are wanted. The deletions come first.
std::vector<AliasRequest> decide_aliases(const Item& item,
                                         const kube::Object& live,
                                         const std::vector<Alias>& wanted);

// decide_owners.cpp
struct Claim {
  Place place;
  std::string configuration;
  std::size_t index = 0;  // among the items of that configuration

  bool operator==(const Claim&) const = default;
};

class Owners {
 public:
  /// REQUIRES: older configurations were added before.
  void add(const kube::Object& configuration);

  bool declares(const Place& place) const;
  bool is_declared_by(const Place& place, std::string_view configuration) const;
  bool has_other_spelling(const Place& place) const;
  /// A write that needs this mount; null where there is none.
  const Claim* write_below(const Place& mount) const;
  /// For a part, as whole_of() has it, the declared fields of its whole; else those of its parts.
  kube::Object data_of_relatives(const Mount& mount, const Place& place) const;
  /// The names, in lower case, and the IDs of the aliases that are items of their own.
  const std::set<std::string>& aliases_as_items() const { return alias_items_; }
  /// Those in the status of all configurations.
  const std::vector<Line>& lines() const { return lines_; }
  /// The declared fields of each write.
  const std::map<Place, kube::Object>& writes() const { return data_; }
  /// A write that grants this policy; null where there is none.
  const Claim* user_of_policy(const Place& policy) const;
  /// ItemDeclaredTwice unless `claim` is the first to the item and to each of its aliases.
  std::optional<Outcome> why_declared_twice(const Item& item,
                                            const Claim& claim,
                                            bool ignores_case) const;

 private:
  /// By their place in lower case, the oldest first.
  std::map<Place, std::vector<Claim>> items_;
  std::map<std::string, Claim> aliases_;
  std::set<std::string> alias_items_;
  std::vector<Line> lines_;
  std::map<Place, kube::Object> data_;
};

}  // namespace baokeeper::management
