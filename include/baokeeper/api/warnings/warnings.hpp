// Warnings from inside OpenBao: what spec.warnings asks for, and what status.warnings holds. The
// operator, the condition and the plugin read the same values. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/status_tables.hpp"
#include "baokeeper/base/enum_names.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// As spec.warnings.ignore names them.
BOOST_DEFINE_ENUM_CLASS(WarningCheck, Leases, Issuers, CRLs, Space, Start, Placement)

struct Warning {
  Reason reason;
  std::string subject;  // a mount, a server or a check; "" where it is unknown
  std::string message;
  std::chrono::system_clock::time_point since{};
  std::int64_t value = 0;

  bool operator==(const Warning&) const = default;
};

struct WarningsStatus {
  std::vector<Warning> active;     // the most urgent first
  std::vector<Warning> unchecked;  // the subject of each is a check

  bool empty() const { return active.empty() && unchecked.empty(); }
  bool operator==(const WarningsStatus&) const = default;
};

/// `status`: a cluster's.
WarningsStatus warnings_status(const Object& status);
Object to_json(const WarningsStatus& status);

struct WarningSettings {
  struct Ignored {
    WarningCheck check = WarningCheck::Leases;
    std::string mount;  // with a slash at its end; "" means all
  };

  bool enabled = true;
  std::optional<std::int64_t> leases;
  std::optional<std::chrono::seconds> issuer_notice;
  std::int64_t reclaimable_bytes = 0;
  std::chrono::seconds start_limit{0};  // after which a server that does not listen is killed
  std::chrono::seconds slow_start{0};
  std::vector<Ignored> ignored;

  /// `path`: of a mount or a namespace, with a slash at its end. What is ignored for a namespace is
  /// ignored for all in it.
  bool wants(WarningCheck check, std::string_view path = {}) const;
};

WarningSettings warning_settings(const Cluster& cluster);

/// The time that spec.probes.startup gives a server until it has to listen.
std::chrono::seconds start_limit(const Cluster& cluster);

/// What a lease costs the leader, with the garbage that Go leaves beside it.
inline constexpr std::int64_t kBytesPerLease = 8192;

/// How many leases a leader with this memory limit holds safely. Nothing without a limit.
std::optional<std::int64_t> lease_capacity(std::string_view memory_limit);

/// Who logged in for a token, from the answer to its lookup.
struct TokenHolder {
  std::string path;  // at which it was made, within its namespace: "auth/kubernetes/login"
  std::string role;  // "" where its method has none
  std::string who;   // "ServiceAccount shop/web", "user alice"; "" where the token does not say

  /// "role web, ServiceAccount shop/web"; may be "".
  std::string text() const;
  auto operator<=>(const TokenHolder&) const = default;
};

/// Takes only names, never an ID or other metadata.
TokenHolder token_holder(const Object& lookup);

/// A name that somebody chose in OpenBao, short and without control characters.
std::string shown_name(std::string_view name);

}  // namespace baokeeper::api
