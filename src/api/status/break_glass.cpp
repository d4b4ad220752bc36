// Break glass, and the answers to a person's requests.

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/status_tables.hpp"

namespace baokeeper::api {

void describe(MemberTable& table, BreakGlass& glass) {
  const auto& key = schema::kStatus.breakGlass;
  table.add(key.active, glass.active, Write::Always);
  table.add(key.reason, glass.reason);
  table.add(key.message, glass.message);
  table.add(key.nonce, glass.nonce);
  table.add(key.enteredAt, glass.entered_at);
  table.add(key.acknowledgedAt, glass.acknowledged_at);
  table.add(key.refusedAck, glass.refused_ack);
  table.add(key.steps, glass.steps);
  table.require_any_member();
}

std::optional<BreakGlass> break_glass(const Cluster& cluster) {
  return MemberTable::read_optional<BreakGlass>(at(cluster.status, schema::kStatus.breakGlass));
}

Object to_json(const BreakGlass& glass) { return MemberTable::write(glass); }

void describe(MemberTable& table, HandledRequests& requests) {
  const auto& key = schema::kStatus.upgradeRequests;
  table.add(key.lastHandledRetry, requests.retry);
  table.add(key.lastHandledPromote, requests.promote);
  table.add(key.lastHandledRollback, requests.rollback);
  table.add(key.lastHandledForceRollback, requests.force_rollback);
}

HandledRequests handled_requests(const Cluster& cluster) {
  return MemberTable::read<HandledRequests>(
      object_at(cluster.status, schema::kStatus.upgradeRequests));
}

HandledRequests requests_of(const Cluster& cluster) {
  const auto& requests = object_at(cluster.spec, schema::kSpec.upgrade.requests);
  return {std::string(text_at(requests, schema::kUpgradeRequests.retry)),
          std::string(text_at(requests, schema::kUpgradeRequests.promote)),
          std::string(text_at(requests, schema::kUpgradeRequests.rollback)),
          std::string(cluster.annotation(kForceRollbackAnnotation))};
}

Object to_json(const HandledRequests& requests) { return MemberTable::write(requests); }

}  // namespace baokeeper::api
