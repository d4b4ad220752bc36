#include "codec.hpp"

#include "baokeeper/base/approval.hpp"
#include "baokeeper/base/bounded_seconds.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/json.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

namespace baokeeper::bao {
namespace {

namespace json = boost::json;

// OpenBao puts long Go error chains into one string; nobody needs more than this in a condition.
constexpr std::size_t kMaxErrorText = 400;

Result<json::object> parse(const Answer& answer) {
  boost::system::error_code failed;
  json::parse_options options;
  options.max_depth = 128;
  auto value = json::parse(answer.body.reveal(), failed, {}, options);
  if (failed || !value.is_object()) {
    return make_error(ErrorKind::Malformed,
                      fmt::format("OpenBao answered {} without a JSON object", answer.status));
  }
  return std::move(value.get_object());
}

bool is_held_back(const Answer& answer) {
  return answer.status == 200 && awaits_approval(answer.body.reveal());
}

bool succeeded(const Answer& answer) {
  return answer.status >= 200 && answer.status < 300 && !is_held_back(answer);
}

std::string text(const json::object& from, std::string_view name) {
  return std::string(json_members::text_at(from, {name}));
}

bool flag(const json::object& from, std::string_view name, bool otherwise = false) {
  return json_members::flag_at(from, {name}, otherwise);
}

std::int64_t number(const json::object& from, std::string_view name) {
  return json_members::number_at(from, {name});
}

std::uint64_t index(const json::object& from, std::string_view name) {
  const auto found = number(from, name);
  return found < 0 ? 0 : static_cast<std::uint64_t>(found);
}

const json::object& object(const json::object& from, std::string_view name) {
  return json_members::object_at(from, {name});
}

std::vector<std::string> texts(const json::object& from, std::string_view name) {
  std::vector<std::string> found;
  const auto* value = from.if_contains(name);
  if (const auto* array = value ? value->if_array() : nullptr) {
    for (const auto& element : *array) {
      if (element.is_string()) {
        found.emplace_back(element.get_string());
      }
    }
  }
  return found;
}

// {"errors":["..."]} as one line; empty when the body is something else.
std::string error_text(const Answer& answer) {
  const auto body = parse(answer);
  if (!body.ok()) {
    return {};
  }
  std::string joined;
  for (const auto& error : texts(*body, "errors")) {
    // Go's list of errors, which nearly always has one.
    constexpr std::string_view kPreface = "1 error occurred:\n\t* ";
    joined +=
        (joined.empty() ? "" : "; ") +
        trimmed(std::string_view(error).substr(error.starts_with(kPreface) ? kPreface.size() : 0));
  }
  for (auto& c : joined) {
    c = c == '\n' || c == '\t' ? ' ' : c;
  }
  if (joined.size() > kMaxErrorText) {
    joined.resize(kMaxErrorText);
    joined += "...";
  }
  return joined;
}

ErrorKind kind_of(int status) {
  switch (status) {
    case 307:
      return ErrorKind::NoLeader;
    case 400:
      return ErrorKind::Invalid;
    case 401:
    case 403:
      return ErrorKind::Forbidden;
    case 404:
      return ErrorKind::NotFound;
    case 429:
      return ErrorKind::Throttled;
    case 503:
      return ErrorKind::Sealed;
    default:
      return status >= 500 && status < 600 ? ErrorKind::ServerError : ErrorKind::Malformed;
  }
}

Error foreign_answer(int status) {
  return make_error(
      ErrorKind::Malformed,
      fmt::format("the answer {} is not OpenBao's; a proxy may have given it", status));
}

// Runs `decode` on the body of a success, or gives the error that the status means. OpenBao's own
// answer always has the member at `sign`; without it, every other one would read as false or empty.
template <class T, class Decode>
Result<T> decode_body(const Answer& answer,
                      std::initializer_list<std::string_view> sign,
                      Decode decode) {
  if (!succeeded(answer)) {
    return error_from_answer(answer);
  }
  const auto body = parse(answer);
  RETURN_IF_ERROR(body);
  if (sign.size() == 0 ? body->empty() : json_members::at(*body, sign).is_null()) {
    return foreign_answer(answer.status);
  }
  return decode(*body);
}

}  // namespace

Error error_from_answer(const Answer& answer) {
  if (is_held_back(answer)) {
    return make_error(ErrorKind::Forbidden, fmt::format("OpenBao refused: {}", kAwaitsApproval));
  }
  // "Not there" and "not allowed" are acted on, so they count only in OpenBao's own form.
  const ErrorKind kind = kind_of(answer.status);
  if ((kind == ErrorKind::NotFound || kind == ErrorKind::Forbidden) && !parse(answer).ok()) {
    return foreign_answer(answer.status);
  }
  const auto said = error_text(answer);
  auto error =
      make_error(kind,
                 said.empty() ? fmt::format("OpenBao answered {}", answer.status)
                              : fmt::format("OpenBao answered {}: {}", answer.status, said));
  error.http_status = answer.status;
  return error;
}

Result<Health> decode_health(const Answer& answer) {
  switch (answer.status) {
    case 200:
    case 429:
    case 472:
    case 473:
    case 501:
    case 503:
      break;
    default:
      return error_from_answer(answer);
  }
  const auto body = parse(answer);
  RETURN_IF_ERROR(body);
  // A rate limit quota and a proxy use the same codes, and say nothing about the server.
  if (!json_members::at(*body, {"initialized"}).is_bool()) {
    Error foreign = error_from_answer(answer);
    foreign.kind = answer.status == 429 ? ErrorKind::Throttled : ErrorKind::Malformed;
    return foreign;
  }
  Health health;
  health.initialized = flag(*body, "initialized");
  health.sealed = flag(*body, "sealed", true);
  health.standby = flag(*body, "standby", true);
  health.version = text(*body, "version");
  health.cluster_id = text(*body, "cluster_id");
  health.cluster_name = text(*body, "cluster_name");
  health.http_status = answer.status;
  health.server_time = std::chrono::sys_seconds(bounded_seconds(number(*body, "server_time_utc")));
  return health;
}

Result<LeaderStatus> decode_leader(const Answer& answer) {
  return decode_body<LeaderStatus>(answer, {"ha_enabled"}, [](const json::object& body) {
    LeaderStatus leader;
    leader.is_self = flag(body, "is_self");  // 2.6 leaves it out when false
    leader.leader_address = text(body, "leader_address");
    leader.cluster_address = text(body, "leader_cluster_address");
    leader.committed_index = index(body, "raft_committed_index");
    leader.applied_index = index(body, "raft_applied_index");
    if (const auto since = parse_rfc3339(text(body, "active_time")); since.ok() && leader.is_self) {
      leader.active_since = *since;
    }
    return leader;
  });
}

Result<InitResponse> decode_init(const Answer& answer) {
  return decode_body<InitResponse>(
      answer, {}, [](const json::object& body) -> Result<InitResponse> {
        InitResponse response;
        response.root_token = Token(text(body, "root_token"));
        for (auto& key : texts(body, "recovery_keys_base64")) {
          response.recovery_keys.emplace_back(std::move(key));
        }
        if (response.root_token.empty()) {
          return make_error(ErrorKind::Malformed,
                            "OpenBao initialised without giving a root token");
        }
        return response;
      });
}

Result<RaftConfiguration> decode_raft_configuration(const Answer& answer) {
  return decode_body<RaftConfiguration>(
      answer,
      {"data", "config", "servers"},
      [](const json::object& body) -> Result<RaftConfiguration> {
        RaftConfiguration configuration;
        for (const auto& element : json_members::array_at(body, {"data", "config", "servers"})) {
          const auto* server = element.if_object();
          if (server == nullptr || !json_members::at(*server, {"voter"}).is_bool()) {
            return make_error(ErrorKind::Malformed, "OpenBao lists a server without its vote");
          }
          configuration.servers.push_back({.node_id = text(*server, "node_id"),
                                           .address = text(*server, "address"),
                                           .leader = flag(*server, "leader"),
                                           .voter = flag(*server, "voter")});
        }
        return configuration;
      });
}

Result<AutopilotState> decode_autopilot_state(const Answer& answer) {
  return decode_body<AutopilotState>(answer, {"data", "servers"}, [](const json::object& body) {
    AutopilotState state;
    const auto& data = object(body, "data");
    state.healthy = flag(data, "healthy");
    state.failure_tolerance = static_cast<int>(number(data, "failure_tolerance"));
    state.leader = text(data, "leader");
    state.voters = texts(data, "voters");
    for (const auto& entry : object(data, "servers")) {
      if (const auto* server = entry.value().if_object()) {
        state.servers.push_back({.id = text(*server, "id"),
                                 .healthy = flag(*server, "healthy"),
                                 .status = text(*server, "status"),
                                 .wanted = text(*server, "node_type"),
                                 .last_index = index(*server, "last_index")});
      }
    }
    return state;
  });
}

Result<AutopilotConfiguration> decode_autopilot_configuration(const Answer& answer) {
  return decode_body<AutopilotConfiguration>(answer, {"data"}, [](const json::object& body) {
    const auto& data = object(body, "data");
    return AutopilotConfiguration{
        .cleanup_dead_servers = flag(data, "cleanup_dead_servers"),
        .dead_server_last_contact_threshold = text(data, "dead_server_last_contact_threshold"),
        .last_contact_threshold = text(data, "last_contact_threshold"),
        .max_trailing_logs = number(data, "max_trailing_logs"),
        .min_quorum = number(data, "min_quorum"),
        .server_stabilization_time = text(data, "server_stabilization_time")};
  });
}

Result<Login> decode_login(const Answer& answer) {
  return decode_body<Login>(answer, {}, [](const json::object& body) -> Result<Login> {
    const auto& auth = object(body, "auth");
    Login login;
    login.token = Token(text(auth, "client_token"));
    login.lease = bounded_seconds(number(auth, "lease_duration"));
    login.policies = texts(auth, "token_policies");
    login.type = text(auth, "token_type");
    login.uses = number(auth, "num_uses");
    if (login.token.empty()) {
      return make_error(ErrorKind::Malformed, "OpenBao accepted a login without giving a token");
    }
    return login;
  });
}

Result<VersionHistory> decode_version_history(const Answer& answer) {
  return decode_body<VersionHistory>(answer, {"data"}, [](const json::object& body) {
    return VersionHistory{texts(object(body, "data"), "keys")};
  });
}

Result<std::vector<Mount>> decode_mounts(const Answer& answer) {
  using Mounts = std::vector<Mount>;
  return decode_body<Mounts>(answer, {}, [](const json::object& body) -> Result<Mounts> {
    const auto& data = object(body, "data");
    if (data.empty()) {  // every namespace has mounts of its own
      return make_error(ErrorKind::Malformed, "OpenBao listed its mounts without naming any");
    }
    Mounts mounts;
    for (const auto& entry : data) {
      if (const auto* mount = entry.value().if_object()) {
        mounts.push_back({.path = std::string(entry.key()),
                          .type = text(*mount, "type"),
                          .plugin_version = text(*mount, "plugin_version"),
                          .running_plugin_version = text(*mount, "running_plugin_version")});
      }
    }
    std::ranges::sort(mounts, {}, &Mount::path);
    return mounts;
  });
}

Result<std::vector<AuditDevice>> decode_audit_devices(const Answer& answer) {
  using Devices = std::vector<AuditDevice>;
  return decode_body<Devices>(answer, {"data"}, [](const json::object& body) {
    Devices devices;
    for (const auto& entry : object(body, "data")) {
      if (const auto* device = entry.value().if_object()) {
        devices.push_back({.path = std::string(entry.key()),
                           .type = text(*device, "type"),
                           .file_path = text(object(*device, "options"), "file_path")});
      }
    }
    std::ranges::sort(devices, {}, &AuditDevice::path);
    return devices;
  });
}

Result<std::vector<Capabilities>> decode_capabilities(const Answer& answer,
                                                      const std::vector<std::string>& paths) {
  using All = std::vector<Capabilities>;
  return decode_body<All>(answer, {"data"}, [&](const json::object& body) {
    All found;
    for (const auto& path : paths) {
      found.push_back({path, texts(object(body, "data"), path)});
    }
    return found;
  });
}

Result<std::vector<std::string>> decode_namespaces(const Answer& answer) {
  using Paths = std::vector<std::string>;
  if (answer.status == 404 && parse(answer).ok() && error_text(answer).empty()) {
    return Paths{};
  }
  return decode_body<Paths>(answer, {"data"}, [](const json::object& body) {
    auto paths = texts(object(body, "data"), "keys");
    for (auto& path : paths) {
      if (path.ends_with('/')) {
        path.pop_back();
      }
    }
    std::ranges::sort(paths);
    return paths;
  });
}

Result<json::object> decode_data(const Answer& answer) {
  if (answer.status == 204) {
    return json::object();
  }
  return decode_body<json::object>(
      answer, {}, [](const json::object& body) { return object(body, "data"); });
}

Result<json::object> decode_schema(const Answer& answer) {
  return decode_body<json::object>(
      answer, {}, [](const json::object& body) { return object(body, "openapi"); });
}

Result<PluginCatalog> decode_plugin_catalog(const Answer& answer) {
  return decode_body<PluginCatalog>(
      answer, {}, [](const json::object& body) -> Result<PluginCatalog> {
        const auto* detailed = object(body, "data").if_contains("detailed");
        if (detailed == nullptr || !detailed->is_array()) {
          return make_error(ErrorKind::Malformed, "OpenBao's plugin catalogue lacks its details");
        }
        PluginCatalog catalog;
        for (const auto& element : detailed->get_array()) {
          if (const auto* entry = element.if_object()) {
            catalog.entries.push_back({.name = text(*entry, "name"),
                                       .type = text(*entry, "type"),
                                       .version = text(*entry, "version"),
                                       .builtin = flag(*entry, "builtin")});
          }
        }
        return catalog;
      });
}

Result<PluginRegistration> decode_plugin_registration(const Answer& answer) {
  return decode_body<PluginRegistration>(answer, {"data"}, [](const json::object& body) {
    const auto& data = object(body, "data");
    return PluginRegistration{.command = text(data, "command"),
                              .declarative = flag(data, "declarative"),
                              .oci = flag(data, "oci")};
  });
}

std::string plugin_path(const CatalogEntry& entry) {
  return fmt::format("sys/plugins/catalog/{}/{}{}{}",
                     percent_encoded(entry.type),
                     percent_encoded(entry.name),
                     entry.version.empty() ? "" : "?version=",
                     percent_encoded(entry.version));
}

Result<std::vector<FileSystem>> decode_file_systems(const Answer& answer) {
  return decode_body<std::vector<FileSystem>>(answer, {"data"}, [](const json::object& body) {
    std::vector<FileSystem> found;
    const auto* list = object(body, "data").if_contains("disk");
    if (const auto* disks = list ? list->if_array() : nullptr) {
      for (const auto& element : *disks) {
        if (const auto* disk = element.if_object()) {
          const std::uint64_t available = index(*disk, "free");
          // "total" has what is kept for root, too.
          found.push_back({text(*disk, "path"), index(*disk, "used") + available, available});
        }
      }
    }
    return found;
  });
}

Result<std::int64_t> decode_lease_count(const Answer& answer) {
  if (!succeeded(answer)) {
    return error_from_answer(answer);
  }
  const auto body = parse(answer);
  RETURN_IF_ERROR(body);
  for (const auto& entry : json_members::array_at(*body, {"Gauges"})) {
    const auto* gauge = entry.if_object();
    if (gauge != nullptr && text(*gauge, "Name").ends_with(".expire.num_leases")) {
      return number(*gauge, "Value");
    }
  }
  return make_error(ErrorKind::NotFound, "OpenBao shows no gauge expire.num_leases");
}

Result<SealStatus> decode_seal_status(const Answer& answer) {
  return decode_body<SealStatus>(
      answer, {"initialized"}, [](const json::object& body) -> Result<SealStatus> {
        SealStatus seal{.type = text(body, "type"),
                        .initialized = flag(body, "initialized"),
                        .sealed = flag(body, "sealed", true),
                        .version = text(body, "version"),
                        .migration = flag(body, "migration"),
                        .threshold = static_cast<int>(number(body, "t")),
                        .progress = static_cast<int>(number(body, "progress"))};
        if (seal.type.empty()) {
          return make_error(ErrorKind::Malformed, "OpenBao does not say which seal it has");
        }
        return seal;
      });
}

Result<Done> decode_done(const Answer& answer) {
  if (!succeeded(answer)) {
    return error_from_answer(answer);
  }
  if (const auto body = parse(answer); answer.status == 200 && (!body || body->empty())) {
    return make_error(ErrorKind::Unknown, foreign_answer(answer.status).message);
  }
  return Done{};
}

}  // namespace baokeeper::bao
