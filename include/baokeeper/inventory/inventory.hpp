// What an OpenBao or a Vault holds at one moment, without any secret's value: names, IDs, versions,
// digests and counts. take.hpp reads one, and compare.hpp says how two differ. Values only.
#pragma once

#include "baokeeper/base/result.hpp"

#include <boost/json/object.hpp>

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::inventory {

namespace json = boost::json;

/// Those whose items own other parts come first.
enum class Kind {
  Cluster,
  Namespaces,
  Engines,
  AuthMethods,
  Policies,
  PasswordPolicies,
  AuditDevices,
  Quotas,
  Entities,
  Groups,
  EntityAliases,
  GroupAliases,
  OidcSettings,
  OidcKeys,
  OidcKeyIds,
  OidcRoles,
  OidcClients,
  Secrets,
  Issuers,
  Keys,
  SshAuthority,
  Roles,
  Users,
  DirectoryGroups,
  Connections,
  StaticRoles,
  Tokens,
  Leases,
};

struct KindWords {
  Kind kind;
  std::string_view name;  // in JSON
  std::string_view one;   // in sentences
  std::string_view many;
};

/// In the order of Kind.
std::span<const KindWords> kinds();
const KindWords& words_of(Kind kind);

/// What is known of one item, by the names that sentences use. An item beyond the bound has none.
using Facts = std::map<std::string, std::string, std::less<>>;

namespace fact {
/// Why it could not be read. An item whose name ends with a slash may then hide others.
inline constexpr const char* kUnread = "unread";
/// The path of the mount that it belongs to, where that is not its part's place.
inline constexpr const char* kMount = "mount";
inline constexpr const char* kAnswers = "answers";  // of a mount: "yes" or "no"
inline constexpr const char* kType = "type";
inline constexpr const char* kUuid = "UUID";
inline constexpr const char* kAccessor = "accessor";
inline constexpr const char* kId = "ID";
inline constexpr const char* kCertificate = "certificate digest";
inline constexpr const char* kPublicKey = "public key digest";
inline constexpr const char* kVersion = "current version";    // of a secret
inline constexpr const char* kKeyVersion = "latest version";  // of a transit key
inline constexpr const char* kAlgorithm = "algorithm";        // of an OIDC key or key ID
inline constexpr const char* kSigningKey = "key";             // of an OIDC role
inline constexpr const char* kLastRotation = "last rotation";
inline constexpr const char* kExpires = "expires";  // only of a policy that does
}  // namespace fact

/// All things of one kind in one place.
struct Part {
  Kind kind = Kind::Cluster;
  /// The path of a namespace ("", "team/") or of a mount ("secret/", "team/auth/approle/").
  std::string place{};
  /// Why they could not be listed. Nothing else of the part means anything then.
  std::string unknown{};
  /// Mounts and namespaces are named by their whole paths. Tokens and leases are only counted.
  std::map<std::string, Facts, std::less<>> items{};
  std::int64_t count = 0;
  bool counted_all = true;  // otherwise there are at least `count`
  /// Where there are more than the bound: `items` has those whose names sort before this one.
  std::optional<std::string> below{};
  /// Where not all of `items` were read one by one: how many were, from the first on.
  std::optional<std::int64_t> detailed{};

  bool operator==(const Part&) const = default;
};

struct Inventory {
  std::string version;  // of the server; it is not compared
  /// By kind, then by place.
  std::vector<Part> parts;

  /// Null where there is none.
  const Part* find(Kind kind, std::string_view place) const;

  bool operator==(const Inventory&) const = default;
};

json::object to_json(const Inventory& inventory);
/// Malformed: it is not what to_json() of this release makes.
Result<Inventory> parse_inventory(const json::object& object);

}  // namespace baokeeper::inventory
