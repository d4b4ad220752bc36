// The bodies of requests to OpenBao. Pure.
#include "codec.hpp"

#include "baokeeper/base/json.hpp"

namespace baokeeper::bao {

namespace json = boost::json;

std::string encode(const InitRequest& request) {
  return json::serialize(json::object{{"recovery_shares", request.recovery_shares},
                                      {"recovery_threshold", request.recovery_threshold}});
}

std::string encode(const AutopilotConfiguration& wanted) {
  json::object body;
  const auto add = [&body](std::string_view name, const auto& member) {
    if (member) {
      body[name] = *member;
    }
  };
  add("cleanup_dead_servers", wanted.cleanup_dead_servers);
  add("dead_server_last_contact_threshold", wanted.dead_server_last_contact_threshold);
  add("last_contact_threshold", wanted.last_contact_threshold);
  add("max_trailing_logs", wanted.max_trailing_logs);
  add("min_quorum", wanted.min_quorum);
  add("server_stabilization_time", wanted.server_stabilization_time);
  return json::serialize(body);
}

std::string encode(const JoinRequest& request) {
  json::object body{{"leader_api_addr", request.leader_address},
                    {"retry", true},
                    {"non_voter", request.non_voter}};
  if (!request.leader_ca.empty()) {
    body["leader_ca_cert"] = request.leader_ca;
  }
  return json::serialize(body);
}

std::string encode_login(std::string_view role, const Sensitive<std::string>& jwt) {
  return json::serialize(json::object{{"role", role}, {"jwt", jwt.reveal()}});
}

std::string encode_recovery_key(const Sensitive<std::string>& key, bool migrate) {
  return json::serialize(json::object{{"key", key.reveal()}, {"migrate", migrate}});
}

std::string encode(const JwtIssuer& wanted) {
  return json::serialize(json::object{{"bound_issuer", wanted.issuer},
                                      {"jwt_validation_pubkeys", json::value_from(wanted.keys)}});
}

std::string encode_server_id(std::string_view node_id) {
  return json::serialize(json::object{{"server_id", node_id}});
}

}  // namespace baokeeper::bao
