// How an access, a configuration or one of its items stands: what its status says.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/management/management.hpp"
#include "baokeeper/base/reason.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdint>
#include <optional>
#include <string>

namespace baokeeper::management {

struct Outcome {
  Reason reason;
  std::string message;

  bool good() const {
    return reason == "InSync" || reason == "Unverified" || reason == "LeftBehind" ||
           reason == "NotRevocable" || reason == "AccessGranted";
  }
  bool is_about_duty() const {
    return reason == "Revoking" || reason == "RevocationFailed" || reason == "NotRevocable";
  }
  /// It passes without a person, so it gets no Warning.
  bool waits() const { return api::manifest_waits(reason); }
  bool turns_away() const { return api::manifest_is_turned_away(reason); }
  /// It does not come from the order in which manifests arrive, so Flux and Argo CD need not wait.
  bool stalls() const {
    return !good() && !waits() && reason != "ClusterMissing" && reason != "ManagementOff" &&
           reason != "MountMissing" && reason != "PolicyMissing" && reason != "ValueMissing" &&
           reason != "RefusedByOpenBao" && reason != "AccessObjectRefused" &&
           reason != "RateLimited" && reason != "SecretRefused" && reason != "EnforcementMissing" &&
           !is_about_duty();
  }
  /// As an Event.
  bool warns() const {
    return reason != "ItemDeleted" && reason != "ItemAdopted" && reason != "Revoking" &&
           reason != "CredentialReplaced" && reason != "ManagementLoginCreated" &&
           reason != "ManagementLoginDeleted";
  }
  /// Both messages, under the reason that weighs more.
  Outcome and_also(Outcome other) const {
    const bool wins = good() && (!other.good() || reason != "LeftBehind");
    return {wins ? other.reason : reason,
            message.empty() ? other.message : message + " " + other.message};
  }
  bool operator==(const Outcome&) const = default;
};

template <class... Arguments>
Outcome told(Reason reason, fmt::format_string<Arguments...> message, Arguments&&... arguments) {
  return {std::move(reason), fmt::format(message, std::forward<Arguments>(arguments)...)};
}

// decide_wait.cpp
/// ClusterBusy while an operation may replace the data or the seal, or nobody of ours may lead.
std::optional<Outcome> why_busy(const api::Cluster& cluster);

/// ManagementOff or ClusterMissing where the cluster will not be configured at all.
std::optional<Outcome> why_unmanaged(const api::Cluster& cluster);

Outcome missing_cluster(const ClusterKey& key);

/// Differs after everything that a person does to the cluster to have it compared again: a new
/// spec.management, login or annotation.
std::uint64_t settings_hash(const api::Cluster& cluster);

}  // namespace baokeeper::management
