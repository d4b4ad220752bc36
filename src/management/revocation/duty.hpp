// The duty to revoke what a role has issued. A token keeps the rights that it was issued with, so a
// change of its role takes nothing from it. A duty says how the role was before a change; what has
// to be revoked follows from how it is afterwards. So one whose change never came revokes nothing.
// Pure.
#pragma once

#include "../configuration/decide_items.hpp"
#include "../decide_values.hpp"

namespace baokeeper::management {

/// A token has the metadata of its secret ID. This key names the item that has made that.
inline constexpr std::string_view kSecretIdTag = "openbao-configuration-item";

/// As OpenBao stores it. A "role" is also a user, a certificate, an entity or an external group.
struct Duty {
  std::string ns;
  std::string role;  // its path within the namespace
  std::string mount;
  std::string mount_type;
  kube::Object before;   // see rights_in()
  bool deleted = false;  // all that it has issued goes, whatever has its name afterwards
  /// Only the tokens of the secret ID with this tag go. Those of an earlier release have no tag.
  std::string secret_id;
  bool takes_untagged = false;
  std::string until;  // where it is set, only what is older goes

  std::string item;  // as status names it
  std::string configuration;
  std::string access;       // NAMESPACE/NAME
  bool unhurried = false;   // the tokens have lost their policy already
  std::string lasts_until;  // all is revoked, except for what cannot be and ends then

  static Duty from_json(const kube::Object& stored);
  kube::Object to_json() const;
  std::string root() const { return ns.empty() ? ns : ns + "/"; }
  std::string name() const { return role.substr(role.rfind('/') + 1); }
  bool is_of_logins() const { return mount.starts_with("auth/") || mount == "identity"; }
};

/// What a change has taken from a role.
struct Loss {
  kube::Object now;                    // the role's rights; empty where it is gone
  bool of_all = false;                 // it does not show on a token, so each may have it
  std::set<std::string> policies;      // that it no longer gives
  std::set<std::string> shown_fields;  // that admit fewer, and whose values a token shows
  std::set<std::string> mounts;        // at which an entity has lost an alias
  std::int64_t longest = 0;            // seconds that a token may now last, where that is less
  std::int64_t hard_limit = 0;         // the same for explicit_max_ttl, which a token keeps
  bool of_secret_ids = false;          // it would give them with tighter limits

  bool concerns_issued() const {
    return of_all || !policies.empty() || !shown_fields.empty() || !mounts.empty() || longest > 0 ||
           hard_limit > 0;
  }
};

// decide_loss.cpp
/// Whether a write there lets somebody in or gives a right, and holds no data.
bool grants_access(const Mount& mount, std::string_view path);
/// For a change at this item, without `before`. Nothing where it issues nothing. `shown`: what
/// OpenBao has at the item, which only an entity, a group, their aliases and a login's config need.
std::optional<Duty> duty_for(const Place& item, const Mount& mount, const kube::Object& shown);
/// All of a role that a duty needs, and none of its secrets.
kube::Object rights_in(const Duty& duty, const kube::Object& shown);
Loss decide_loss(const Duty& duty, kube::Object now);
std::string tag_of(const Place& secret_id);

// decide_narrowing.cpp
/// As in OpenBao, only a star is special, and it may stand anywhere.
bool fits_glob(std::string_view glob, std::string_view text);
/// Whether that field of the role admits or gives less in `now` than before.
bool takes_something(const Duty& duty, std::string_view field, const kube::Object& now);

// decide_revocation.cpp
/// Whether that role or entity has this token, going by the answer of a lookup.
bool has_issued(const Duty& duty, const kube::Object& token);
/// All that has_issued() goes by, except for the entity.
std::string origin_of(const kube::Object& token);
/// Whether a token or lease from before the change has more than the role gives now.
bool is_too_wide(const Duty& duty, const Loss& loss, const kube::Object& issued);
/// Of a token or a lease.
std::optional<api::WallTime> issue_time_of(const kube::Object& issued);

/// Where OpenBao keeps the leases of this role apart from all others. Empty where only a scan of
/// all tokens finds them. A folder that ends with "login/" has one below it for each spelling of a
/// user.
std::vector<std::string> lease_folders(const Duty& duty, const Loss& loss);
bool is_folder_of_user(const Duty& duty, std::string_view folder);

/// "Batch tokens" or "Certificates" where the role may have issued some; else empty. `tune`: the
/// settings of its mount.
std::string_view what_cannot_be_revoked(const Duty& duty, const kube::Object& tune);
std::chrono::seconds longest_life(const Duty& duty, const kube::Object& tune);
/// OpenBao's limit where neither a mount nor a role has one.
inline constexpr std::chrono::hours kLongestLease{768};

/// `problem`: why the last attempt has failed, if it has.
Outcome outcome_of(const Duty& duty, std::string_view problem);

}  // namespace baokeeper::management
