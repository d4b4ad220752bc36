// Which CAs and CRLs of PKI mounts expire. Pure.
//
// A mount keeps every issuer that it ever had. The default one always counts. Another one counts
// only if it can sign and has no successor, so that a rotation ends the warning.
#pragma once

#include "wording.hpp"

#include "baokeeper/api/warnings/warnings.hpp"
#include "baokeeper/pki/revocation_list.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::warnings {

inline constexpr std::chrono::days kUsualNotice{30};
/// OpenBao's default and longest TTL where nobody has set one.
inline constexpr std::chrono::days kBuiltInTtl{32};

struct Issuer {
  std::string id;
  std::string name;  // "" where it has none
  bool is_default = false;
  bool has_key = false;
  pki::Certificate certificate{};
  std::vector<pki::Certificate> chain{};  // all that the mount knows above it, in any order
};

/// config/crl of a mount.
struct CrlSettings {
  bool disabled = false;
  bool auto_rebuild = false;
  std::chrono::seconds grace{0};  // so long before its end OpenBao rebuilds it
};

struct MountTtls {
  std::chrono::seconds usual = kBuiltInTtl;
  std::chrono::seconds longest = kBuiltInTtl;
};

struct PkiRole {
  std::string name;
  std::string issuer;           // issuer_ref
  std::chrono::seconds ttl{0};  // 0: the mount's, as for the next
  std::chrono::seconds max_ttl{0};
};

struct PkiMount {
  std::string path;  // with its namespace, and a slash at its end
  std::vector<Issuer> issuers{};
  /// Of one issuer: OpenBao rebuilds all CRLs of a mount together.
  std::optional<pki::RevocationList> crl{};
  std::optional<CrlSettings> crl_settings{};  // nothing: the operator may not read them
  MountTtls ttls{};
  std::vector<PkiRole> roles{};
  bool has_all_roles = false;
};

/// What the mounts that were judged so far amount to.
struct PkiVerdict {
  std::vector<api::Warning> issuers;
  std::vector<api::Warning> crls;
  std::optional<Time> first_issuer_end;
  std::optional<Time> first_crl_end;
  std::optional<Time> next_threshold;  // when time alone changes the verdict
};

/// The issuer whose CRL is read; null where none can sign.
const Issuer* signing_issuer(const PkiMount& mount);

/// Adds at most one warning about the mount's issuers, and one about its CRL.
void judge_mount(const PkiMount& mount,
                 const api::WarningSettings& settings,
                 Time now,
                 PkiVerdict& verdict);

}  // namespace baokeeper::operations::warnings
