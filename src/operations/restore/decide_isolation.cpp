// A restored copy has the original's credentials, and within seconds it revokes leases and rotates
// passwords with them. Nothing in OpenBao stops that, so a copy gets its snapshot
// only when three things hold: its own NetworkPolicy opens no port to every address, no other
// policy lets its pod out, and that pod has seen a forbidden connection fail.
#include "decide_parts.hpp"

#include "baokeeper/api/rehearsal/copy.hpp"
#include "baokeeper/api/restore_test.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::restore {
namespace {

constexpr std::size_t kLongestCanaryTrouble = 90;

/// A restore test's fields stand in its cluster's spec.
std::string isolation_field(const api::Restore& restore, std::string_view member) {
  if (restore.annotations.contains(std::string(api::kRehearsalOfAnnotation))) {
    return fmt::format("spec.upgrade.rehearsal.isolation.{}", member);
  }
  if (!restore.replaces().empty()) {
    return fmt::format("spec.restoreFrom.isolation.{}", member);
  }
  const bool of_test = restore.annotations.contains(std::string(api::kRestoreTestOfAnnotation));
  return fmt::format("spec.{}isolation.{}", of_test ? "backup.restoreTest." : "", member);
}

/// A rehearsal's copy runs beside the live servers, which must keep their egress.
std::string way_out_of_policy(const api::Restore& restore) {
  return restore.annotations.contains(std::string(api::kRehearsalOfAnnotation))
             ? fmt::format(
                   "Exclude pods with the label openbao.org/cluster={} there, which every "
                   "copy of this cluster has.",
                   restore.cluster().name)
             : "Exclude pods with the label openbao.org/component=openbaocluster there, or use "
               "another namespace.";
}

}  // namespace

Step not_isolated(const api::Restore& restore, Reason reason, const std::string& why) {
  const std::string otherwise =
      restore.disposable()
          ? fmt::format("Only if the copy may change the original's passwords, set {} to true.",
                        isolation_field(restore, "acceptRisk"))
          : fmt::format("If the original is off for good, set spec.{}replacesOriginal to true.",
                        restore.replaces().empty() ? "" : "restoreFrom.");
  return change(Change::Fail, std::move(reason), why + " " + otherwise);
}

std::optional<Step> decide_own_policy(const api::Restore& restore, const Observation& seen) {
  const auto& port = seen.isolation.port_open_to_all;
  if (!seen.isolation.required || !port) {
    return std::nullopt;
  }
  return not_isolated(restore,
                      "KMSNetworksMissing",
                      fmt::format("The copy's seal, plugins or ACME directory need port {} "
                                  "open to every address. List their networks in {}.",
                                  *port,
                                  isolation_field(restore, "kmsCIDRs")));
}

std::optional<Step> decide_canary(const api::Restore& restore, const Observation& seen) {
  const auto& isolation = seen.isolation;
  if (!isolation.required || !isolation.canary_address.empty()) {
    return std::nullopt;
  }
  const WallTime end = restore.status.target->reserved_at + kStartPatience;
  if (seen.now >= end) {
    return not_isolated(
        restore,
        "IsolationNotProven",
        fmt::format("The canary pod of the isolation check did not run within {} minutes{}{}.",
                    kStartPatience.count(),
                    isolation.canary_trouble.empty() ? "" : ": ",
                    abridged(isolation.canary_trouble, kLongestCanaryTrouble)));
  }
  if (!isolation.canary_exists) {
    return act(Act::CreateCanary);
  }
  Step waiting = wait("CanaryStarting", "The canary pod starts.");
  // An operator that selects clusters by label hears nothing of a pod whose cluster is not there.
  waiting.until = seen.now + std::chrono::seconds{1};
  return waiting;
}

std::optional<Step> decide_isolation(const api::Restore& restore, const Observation& seen) {
  using Finding = IsolationView::Finding;
  const auto& isolation = seen.isolation;
  if (!isolation.required) {
    return std::nullopt;
  }
  if (!isolation.other_policies.empty()) {
    return not_isolated(restore,
                        "OtherPolicyAllowsEgress",
                        fmt::format("NetworkPolicy {}/{}{} allows the copy egress. {}",
                                    restore.key.namespace_,
                                    isolation.other_policies.front(),
                                    isolation.other_policies.size() > 1 ? ", among others," : "",
                                    way_out_of_policy(restore)));
  }
  if (isolation.finding == Finding::Open) {
    return not_isolated(restore,
                        "NetworkPolicyNotEnforced",
                        "The copy's pod made a connection that its NetworkPolicy forbids. Use a "
                        "network plugin that enforces egress rules, and check its own policies.");
  }
  if (isolation.finding != Finding::Blocked) {
    return not_isolated(restore,
                        "IsolationNotProven",
                        "The copy's pod did not reach the canary pod, so its isolation cannot be "
                        "tested. Check what blocks traffic between pods of that namespace.");
  }
  return std::nullopt;
}

}  // namespace baokeeper::operations::restore
