// JSON bodies of the OpenBao API: encoding of requests, decoding of answers, and what a status code
// means. Pure. An unknown member is ignored and a missing one reads as its default, because the
// versions differ in both.
#pragma once

#include "baokeeper/bao/client.hpp"
#include "baokeeper/bao/transport.hpp"

#include <string>
#include <string_view>

namespace baokeeper::bao {

/// The Error for an answer that is not a success. Closed rules by status: 307 NoLeader, 400
/// Invalid, 401 and 403 Forbidden, 404 NotFound, 429 Throttled, 503 Sealed, other 5xx ServerError,
/// anything else Malformed. The message carries OpenBao's own error text.
Error error_from_answer(const Answer& answer);

/// GET sys/health: every status the endpoint uses for a state (200, 429, 472, 473, 501, 503) is a
/// success.
Result<Health> decode_health(const Answer& answer);
Result<LeaderStatus> decode_leader(const Answer& answer);
Result<InitResponse> decode_init(const Answer& answer);
Result<RaftConfiguration> decode_raft_configuration(const Answer& answer);
Result<AutopilotState> decode_autopilot_state(const Answer& answer);
Result<AutopilotConfiguration> decode_autopilot_configuration(const Answer& answer);
Result<Login> decode_login(const Answer& answer);
Result<VersionHistory> decode_version_history(const Answer& answer);
/// Of `data`, sorted by path.
Result<std::vector<Mount>> decode_mounts(const Answer& answer);
/// An empty list also for the 404 without a reason that older servers give when there are none.
Result<std::vector<std::string>> decode_namespaces(const Answer& answer);
Result<boost::json::object> decode_data(const Answer& answer);
Result<boost::json::object> decode_schema(const Answer& answer);
Result<PluginCatalog> decode_plugin_catalog(const Answer& answer);
Result<PluginRegistration> decode_plugin_registration(const Answer& answer);
/// Of one entry of the catalog, with its version as the query.
std::string plugin_path(const CatalogEntry& entry);
/// Of GET sys/host-info.
Result<std::vector<FileSystem>> decode_file_systems(const Answer& answer);
/// Of GET sys/metrics, whose names begin with a prefix and may have the host's name.
Result<std::int64_t> decode_lease_count(const Answer& answer);
Result<Measurements> decode_measurements(const Answer& answer);
Result<SealStatus> decode_seal_status(const Answer& answer);
Result<std::vector<AuditDevice>> decode_audit_devices(const Answer& answer);
/// Of each of `paths`; of one that the answer leaves out nothing is granted.
Result<std::vector<Capabilities>> decode_capabilities(const Answer& answer,
                                                      const std::vector<std::string>& paths);
/// OpenBao answers 204, or 200 with JSON. An empty 200 is somebody else's, and proves nothing.
Result<Done> decode_done(const Answer& answer);

std::string encode(const InitRequest& request);
std::string encode(const AutopilotConfiguration& wanted);
std::string encode(const JoinRequest& request);
std::string encode_recovery_key(const Sensitive<std::string>& key, bool migrate);
std::string encode(const JwtIssuer& wanted);
std::string encode_login(std::string_view role, const Sensitive<std::string>& jwt);
std::string encode_server_id(std::string_view node_id);

}  // namespace baokeeper::bao
