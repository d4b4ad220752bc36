#include "sim/bao/telemetry/metrics.hpp"

#include "sim/bao/raft_group.hpp"

#include "baokeeper/base/json.hpp"

namespace baokeeper::sim {

boost::json::object metrics_of(const Server& server) {
  using boost::json::object;
  using json_members::number_at;
  using json_members::text_at;
  const auto& data = server.data();
  const auto stored = data.group->storage().get(std::string(kMetricsRecord), data.applied_index);
  const object record = stored ? stored->as_object() : object();
  boost::json::array gauges;
  if (!json_members::flag_at(record, {"filtered"})) {
    gauges.emplace_back(object{{"Name", "vault.expire.num_leases"},
                               {"Value", number_at(record, {"leases"}, server.leases)}});
  }
  gauges.emplace_back(object{{"Name", "vault.raft_storage.bolt.freelist.allocated_bytes"},
                             {"Value", number_at(record, {"unused"})},
                             {"Labels", object{{"database", "fsm"}}}});
  boost::json::array counters;
  if (const auto created = number_at(record, {"created"}); created > 0) {
    counters.emplace_back(object{{"Name", "vault.token.creation"},
                                 {"Sum", created},
                                 {"Labels",
                                  object{{"namespace", "root"},
                                         {"mount_point", text_at(record, {"mount"})},
                                         {"creation_ttl", text_at(record, {"ttl"})},
                                         {"token_type", "service"}}}});
  }
  return {{"Gauges", std::move(gauges)}, {"Counters", std::move(counters)}};
}

}  // namespace baokeeper::sim
