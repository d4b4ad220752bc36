#include "baokeeper/api/returning.hpp"

#include "baokeeper/api/status_tables.hpp"

namespace baokeeper::api {

void describe(MemberTable& table, Returning& returning) {
  const auto& key = schema::kWorkloadStatus.returning;
  table.add(key.foundServers, returning.found_servers, Write::Always);
  table.add(key.leaderless, returning.leaderless, Write::Always);
  table.add(key.version, returning.version);
  table.add(key.earlierVersion, returning.earlier_version);
  table.add(key.asked, returning.asked);
  table.add(key.unseal, returning.unseal);
  table.require_any_member();
}

std::optional<Returning> returning(const Object& status) {
  return MemberTable::read_optional<Returning>(at(status, schema::kStatus.workload.returning));
}

Object to_json(const Returning& returning) { return MemberTable::write(returning); }

bool is_returning(const Cluster& cluster) {
  return !object_at(cluster.status, schema::kStatus.workload.returning).empty();
}

std::vector<std::string> former_uids(const Object& status) {
  std::vector<std::string> uids;
  for (const auto& entry : array_at(status, schema::kStatus.workload.formerUIDs)) {
    if (const auto* uid = entry.if_string(); uid != nullptr && !uid->empty()) {
      uids.emplace_back(*uid);
    }
  }
  return uids;
}

}  // namespace baokeeper::api
