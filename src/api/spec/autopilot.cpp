#include "baokeeper/api/autopilot.hpp"

#include "baokeeper/api/raft/standby.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

/// The server refuses cleanup_dead_servers with a smaller min_quorum.
constexpr std::int64_t kLeastQuorumForCleanup = 3;

std::string text_or(const Object& object, const schema::Text& field, std::string_view otherwise) {
  const auto text = text_at(object, field);
  return std::string(text.empty() ? otherwise : text);
}

}  // namespace

Autopilot autopilot(const Cluster& cluster) {
  const auto& wanted = object_at(cluster.spec, schema::kSpec.configuration.raft.autopilot);
  Autopilot settings;
  settings.min_quorum = number_at(
      wanted, schema::kAutopilot.minQuorum, std::max<std::int64_t>(1, cluster.replicas()));
  // Autopilot would remove a standby after five minutes without the link.
  settings.cleanup_dead_servers = settings.min_quorum >= kLeastQuorumForCleanup &&
                                  !standby_spec(cluster) &&
                                  flag_at(wanted, schema::kAutopilot.cleanupDeadServers, true);
  settings.dead_server_last_contact_threshold =
      text_or(wanted, schema::kAutopilot.deadServerLastContactThreshold, "5m");
  settings.last_contact_threshold = text_or(wanted, schema::kAutopilot.lastContactThreshold, "10s");
  settings.max_trailing_logs = number_at(wanted, schema::kAutopilot.maxTrailingLogs, 1000);
  // The longer a replaced server has no vote, the longer the next one must not go: where the
  // timings are ours, it votes as soon as it has everything.
  const auto release = cluster.release();
  settings.server_stabilization_time =
      text_or(wanted,
              schema::kAutopilot.serverStabilizationTime,
              release && release->fast_raft_timings ? "1s" : "10s");
  return settings;
}

Object to_json(const Autopilot& settings) {
  return {{"cleanup_dead_servers", settings.cleanup_dead_servers},
          {"dead_server_last_contact_threshold", settings.dead_server_last_contact_threshold},
          {"last_contact_threshold", settings.last_contact_threshold},
          {"max_trailing_logs", settings.max_trailing_logs},
          {"min_quorum", settings.min_quorum},
          {"server_stabilization_time", settings.server_stabilization_time}};
}

}  // namespace baokeeper::api
