// What a move expects to differ, and what each difference means for it. Pure.
#include "steps.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"

#include <algorithm>

namespace baokeeper::mover {
namespace {

/// Where programs delete these all the time, no comparison would ever pass.
bool is_deleted_by_clients(inventory::Kind kind) {
  using enum inventory::Kind;
  constexpr inventory::Kind kKinds[] = {
      Secrets, Entities, Groups, EntityAliases, GroupAliases, Roles, Users};
  return std::ranges::count(kKinds, kind) > 0;
}

}  // namespace

inventory::Circumstances circumstances_of(const json::object& order) {
  using enum inventory::Kind;
  constexpr auto kWarns = inventory::Difference::Grade::Changed;
  const std::string ours = "The operator keeps that for itself.";
  inventory::Circumstances given{flag_at(order, {"live"})};
  given.excuses = {
      {Engines,
       "agent-registry/",
       "Vault 2.0 makes that mount by itself, and OpenBao has no use for it."},
      {Engines, std::string(api::kRecordsMount) + "/", ours},
      {Engines, std::string(api::kRecordsKeyMount) + "/", ours},
      {AuthMethods, "auth/" + std::string(api::kLoginMount) + "/", ours},
      {AuthMethods, "auth/" + std::string(api::kDiscoveryMount) + "/", ours},
      {AuthMethods, "auth/" + std::string(api::kSiteMountPrefix) + "*", ours},
      {Policies, "openbao-operator", ours},
      {Policies, "openbao-operator-*", ours},
      {Policies, "control-group", "OpenBao makes that policy by itself."},
      {Quotas, "baokeeper-move*", "The move makes that to hold clients off."},
  };
  const std::string on_purpose = "That was left out on purpose.";
  for (const std::string& path : texts_in(array_at(order, {"leftOut"}))) {
    constexpr std::string_view kAudit = "audit/";  // no mount can be there
    if (path.starts_with(kAudit)) {
      const std::string name = path == kAudit ? "*" : path.substr(kAudit.size());
      given.excuses.push_back({AuditDevices, name, on_purpose, kWarns});
    } else {
      given.excuses.push_back(
          {path.starts_with("auth/") ? AuthMethods : Engines, path, on_purpose, kWarns});
    }
  }
  for (const std::string& name : texts_in(array_at(order, {"skip"}))) {
    constexpr std::string_view kPolicy = "policy:";
    if (name.starts_with(kPolicy)) {
      given.excuses.push_back(
          {Policies, name.substr(kPolicy.size()), "--skip accepts that.", kWarns});
    }
  }
  return given;
}

std::vector<Finding> findings_of(const std::vector<inventory::Difference>& differences,
                                 const json::object& order) {
  using Of = inventory::Difference::Grade;
  const std::vector<std::string> skipped = texts_in(array_at(order, {"skip"}));
  std::vector<Finding> findings;
  for (const auto& difference : differences) {
    Finding finding{Finding::Grade::Passed, "InventorySame", difference.words};
    if (difference.grade == Of::Expected || difference.grade == Of::Changed) {
      finding.check = "InventoryDiffers";
    } else if (difference.grade != Of::Same) {
      finding.check = difference.grade == Of::Lost ? "InventoryLost" : "InventoryUnknown";
    }
    if (difference.grade > Of::Expected) {
      finding.grade = difference.is_harm() ? Finding::Grade::Blocks : Finding::Grade::Warning;
    }
    if (difference.grade == Of::Lost && is_deleted_by_clients(difference.kind) &&
        flag_at(order, {"live"})) {
      finding.words += " A client may have deleted that after the inventory was taken.";
      finding.skip = "deleted:" + (difference.place.empty() ? "identity/" : difference.place);
    } else if (difference.grade == Of::Unknown && difference.kind != inventory::Kind::Tokens &&
               difference.kind != inventory::Kind::Leases) {  // which come and go anyway
      finding.grade = Finding::Grade::Blocks;
      finding.skip = "unknown:" + (difference.place.empty() ? "sys/" : difference.place);
    }
    if (!finding.skip.empty() && std::ranges::count(skipped, finding.skip) > 0) {
      finding.grade = Finding::Grade::Warning;
    }
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace baokeeper::mover
