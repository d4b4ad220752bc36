#include "upgrade_ways.hpp"

#include "baokeeper/api/activity/awaited_check.hpp"
#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/base/sentences.hpp"

#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace baokeeper::workload {
namespace {

/// Stops whose message names something to change first. Without that a retry ends the same way.
constexpr auto kStopsToRepair = std::to_array<Reason>({"ConfigKeyRemoved",
                                                       "GreenNameTaken",
                                                       "IsolationNotProven",
                                                       "KMSNetworksMissing",
                                                       "MountsRemoved",
                                                       "NetworkPolicyNotEnforced",
                                                       "NoRoomForGreen",
                                                       "OtherPolicyAllowsEgress",
                                                       "PluginsDiffer",
                                                       "SealRemoved",
                                                       "StandbyNotUpgraded",
                                                       "WorkloadNotOwned"});

/// The operator's login brings the role of the Jobs too, unless spec names another one.
bool needs_new_login(const api::Cluster& cluster, const Reason& reason) {
  const bool has_own_role = !text_at(cluster.spec, schema::kSpec.upgrade.jwtAuthRole).empty();
  return reason == "ExecutorLoginFailed" || reason == "ExecutorRoleMissing" ||
         (!has_own_role && (reason == "ExecutorLoginRefused" || reason == "ExecutorRightsMissing"));
}

}  // namespace

std::string with_cause(std::string_view before, std::string_view cause, std::string_view after) {
  constexpr std::size_t kLongest = 270;  // Degraded adds to it
  const std::size_t room = kLongest - std::min(kLongest, before.size() + after.size());
  return fmt::format("{}{}{}", before, abridged(cause, room), after);
}

std::string begins_again(const Reason& reason, const std::vector<api::UpgradeCheck>& checks) {
  return api::awaited_check(reason, checks).empty()
             ? ""
             : " It begins again by itself when the servers are healthy.";
}

std::vector<api::WayOut> ways_forward(const api::Cluster& cluster,
                                      const Reason& reason,
                                      const std::vector<api::UpgradeCheck>& checks) {
  using api::Remedy;
  if (!api::awaited_check(reason, checks).empty()) {
    return {{.action = Remedy::Wait}};
  }
  if (reason == "BlueGreenVersionIncompatible") {
    return {{Remedy::EditSpec, "spec.upgrade.strategy", R"("RollingUpdate")"}};
  }
  if (!api::retry_may_help(reason)) {
    return {};
  }
  const api::WayOut then_retry{.action = Remedy::Retry, .when = "After that"};
  if (needs_new_login(cluster, reason)) {
    return {{.action = Remedy::CreateLogin}, then_retry};
  }
  if (reason == "UpgradeNeedsQuorum" && cluster.replicas() == 2) {
    return {{Remedy::EditSpec, "spec.replicas", "3"}, then_retry};
  }
  if (std::ranges::find(kStopsToRepair, reason) != kStopsToRepair.end()) {
    return {{.action = Remedy::Repair}, then_retry};
  }
  return {{.action = Remedy::Retry, .when = "Once the cause is removed"}};
}

api::WayOut way_to(const api::Cluster& cluster, const api::Release& release, std::string when) {
  const std::string image = api::as_written(cluster, release.image);
  const bool same_version = cluster.version() == release.version;
  const auto edit = [&when](const char* field, const kube::json::value& value) {
    return api::WayOut{api::Remedy::EditSpec, field, kube::json::serialize(value), std::move(when)};
  };
  if (same_version) {
    return edit("spec.image", kube::json::string(image));
  }
  if (cluster.image().empty() || cluster.image() == image) {
    return edit("spec.version", kube::json::string(release.version));
  }
  return edit("spec", kube::Object{{"version", release.version}, {"image", image}});
}

}  // namespace baokeeper::workload
