#include "baokeeper/resources/self_init.hpp"

#include "audit_device.hpp"

#include "baokeeper/api/autopilot.hpp"
#include "baokeeper/api/init_values.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/policies.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/resources/hcl.hpp"

#include <algorithm>

namespace baokeeper::resources {
namespace {

using kube::array_at;
using kube::at;
using kube::flag_at;
using kube::object_at;
using kube::text_at;
using Payload = kube::Object;  // members are written in the order in which they were added

constexpr std::string_view kAutopilotRequest = "configure-autopilot";

/// `written`: a request in spec, which may have headers and a condition.
void write_request(HclWriter& hcl,
                   const std::string& name,
                   std::string_view operation,
                   std::string_view path,
                   bool allow_failure,
                   const Payload& payload,
                   const kube::Object& written = {}) {
  hcl.begin("request", {name});
  hcl.attribute("operation", operation);
  hcl.attribute("path", path);
  if (allow_failure) {
    hcl.attribute("allow_failure", true);
  }
  for (const auto* extra : {"headers", "when"}) {
    if (const auto& value = at(written, {extra}); !value.is_null()) {
      hcl.attribute(extra, value);
    }
  }
  if (!payload.empty()) {
    hcl.begin("data");
    for (const auto& member : payload) {
      hcl.attribute(member.key(), member.value());
    }
    hcl.end();
  }
  hcl.end();
}

Payload sorted(const kube::Object& object) {
  std::vector<const kube::json::key_value_pair*> members;
  for (const auto& member : object) {
    if (!member.value().is_null()) {
      members.push_back(&member);
    }
  }
  std::sort(members.begin(), members.end(), [](const auto* a, const auto* b) {
    return a->key() < b->key();
  });
  Payload payload;
  for (const auto* member : members) {
    payload.emplace(member->key(), member->value());
  }
  return payload;
}

/// The operator's JWT login and the roles that its Jobs will use.
class Bootstrap {
 public:
  explicit Bootstrap(const Inputs& inputs) : inputs_(inputs) {}

  std::vector<LoginRequest> requests() && {
    update("enable-jwt-auth",
           "sys/auth/" + std::string(api::kLoginMount),
           {{"type", "jwt"}, {"description", "Auth method for OpenBao Operator"}});
    update("config-jwt-auth",
           "auth/" + std::string(api::kLoginMount) + "/config",
           login_configuration());
    identity("operator",
             "openbao-operator",
             "openbao-operator",
             api::operator_policy(),
             inputs_.operator_namespace,
             inputs_.operator_service_account,
             operator_audience());
    // All of them, whatever spec asks for today: it is written once.
    executor("backup", api::backup_policy());
    executor("upgrade", api::upgrade_policy());
    executor("restore", api::restore_policy());
    if (reads_keys_itself()) {
      second_way_in();
    }
    return std::move(requests_);
  }

 private:
  const kube::Object& spec() const { return inputs_.cluster.spec; }

  void update(std::string name, std::string path, Payload payload, bool may_fail = false) {
    requests_.push_back({std::move(name), std::move(path), std::move(payload), may_fail});
  }

  /// From 2.6 on the JWT method knows a provider that asks the API server for its signing keys.
  bool reads_keys_itself() const {
    const auto version = parse_version(inputs_.release.version);
    return version && *version >= Version{2, 6, 0, {"0"}};
  }

  /// For the operator when the first mount knows none of today's keys: they changed while no
  /// operator ran, or a restore brought old ones back. It names no issuer, which may change too.
  /// Not the only way in, because on EKS the API server names an address for its keys that no pod
  /// reaches; and allowed to fail, because the API server need not be reachable now.
  void second_way_in() {
    const std::string mount(api::kDiscoveryMount);
    update("enable-jwt-discovery",
           "sys/auth/" + mount,
           {{"type", "jwt"},
            {"description", "OpenBao Operator, when the API server's signing keys changed"}});
    update("config-jwt-discovery",
           "auth/" + mount + "/config",
           {{"provider_config", kube::Object{{"provider", "kubernetes"}}}},
           true);
    update("create-operator-discovery-role",
           "auth/" + mount + "/role/openbao-operator",
           role("operator",
                "openbao-operator",
                inputs_.operator_namespace,
                inputs_.operator_service_account,
                operator_audience()));
  }

  Payload login_configuration() const {
    const auto wanted = text_at(spec(), {"selfInit", "oidc", "issuer"});
    kube::json::array keys;
    for (const auto& pem : inputs_.oidc.jwks_pems) {
      keys.emplace_back(pem);
    }
    return {{"bound_issuer", wanted.empty() ? inputs_.oidc.issuer : std::string(wanted)},
            {"jwt_validation_pubkeys", std::move(keys)}};
  }

  std::string audience() const {
    const auto wanted = text_at(spec(), {"selfInit", "oidc", "audience"});
    return wanted.empty() ? inputs_.oidc.default_audience : std::string(wanted);
  }

  std::string operator_audience() const {
    return api::operator_audience(inputs_.cluster, audience());
  }

  /// A Job's policy, and its role under the name that spec gives it.
  void executor(const std::string& action, const std::string& policy) {
    const std::string name = "openbao-operator-" + action;
    const auto role = text_at(spec(), {action, "jwtAuthRole"});
    identity(action + "-jwt",
             role.empty() ? name : std::string(role),
             name,
             policy,
             inputs_.cluster.key.namespace_,
             inputs_.cluster.key.name + "-" + action + "-serviceaccount",
             audience());
  }

  /// `who`: operator, backup, upgrade or restore.
  Payload role(std::string_view who,
               const std::string& policy_name,
               const std::string& ns,
               const std::string& service_account,
               const std::string& audience) const {
    const std::string subject = "system:serviceaccount:" + ns + ":" + service_account;
    kube::json::array subjects = array_at(spec(), {"selfInit", "oidc", "additionalSubjects", who});
    const bool alone = subjects.empty();
    subjects.insert(subjects.begin(), kube::json::value(subject));
    return {{"role_type", "jwt"},
            {"user_claim", "sub"},
            {"bound_audiences", kube::json::array{audience}},
            // A role knows one subject, or claims that may each have several values.
            {alone ? "bound_subject" : "bound_claims",
             alone ? kube::json::value(subject)
                   : kube::json::value(kube::Object{{"sub", std::move(subjects)}})},
            {"token_policies", kube::json::array{policy_name}},
            {"policies", kube::json::array{policy_name}},
            {"ttl", "1h"}};
  }

  void identity(const std::string& requests,
                const std::string& role_name,
                const std::string& policy_name,
                const std::string& policy,
                const std::string& ns,
                const std::string& service_account,
                const std::string& audience) {
    const std::string who = requests.substr(0, requests.find('-'));
    update("create-" + who + "-policy", "sys/policies/acl/" + policy_name, {{"policy", policy}});
    update("create-" + requests + "-role",
           "auth/" + std::string(api::kLoginMount) + "/role/" + role_name,
           role(who, policy_name, ns, service_account, audience));
  }

  const Inputs& inputs_;
  std::vector<LoginRequest> requests_;
};

/// What a request sends: its structured member where it has one, else its data.
Payload payload_of(const kube::Object& request) {
  if (const auto* device = at(request, {"auditDevice"}).if_object()) {
    kube::Object body{{"type", text_at(*device, {"type"})}};
    if (const auto text = text_at(*device, {"description"}); !text.empty()) {
      body["description"] = text;
    }
    if (auto options = audit_options(*device); !options.empty()) {
      body["options"] = std::move(options);
    }
    return sorted(body);
  }
  for (const auto* member : {"authMethod", "secretEngine", "policy"}) {
    if (const auto* body = at(request, {member}).if_object()) {
      return sorted(*body);
    }
  }
  kube::Object data = object_at(request, {"data"});
  for (const auto& value : object_at(request, {"dataFrom"})) {
    if (const auto* from = value.value().if_object()) {
      const std::string file = api::init_value_directory(text_at(*from, {"secretKeyRef", "name"})) +
                               "/" + std::string(text_at(*from, {"secretKeyRef", "key"}));
      data[value.key()] = {{"eval_source", "file"}, {"eval_type", "string"}, {"path", file}};
    }
  }
  return sorted(data);
}

/// The defaults that a new cluster starts with; spec.configuration.raft.autopilot wins, because
/// without a login of its own the operator could never correct them later.
Payload autopilot_payload(const api::Cluster& cluster) {
  const auto& wanted = object_at(cluster.spec, {"configuration", "raft", "autopilot"});
  const auto settings = api::autopilot(cluster);
  kube::Object body{{"cleanup_dead_servers", true},
                    {"dead_server_last_contact_threshold", "24h"},
                    {"min_quorum", "3"},
                    {"server_stabilization_time", "10s"}};
  const auto all = api::to_json(settings);
  constexpr std::pair<std::string_view, std::string_view> kMembers[] = {
      {"cleanupDeadServers", "cleanup_dead_servers"},
      {"deadServerLastContactThreshold", "dead_server_last_contact_threshold"},
      {"lastContactThreshold", "last_contact_threshold"},
      {"maxTrailingLogs", "max_trailing_logs"},
      {"minQuorum", "min_quorum"},
      {"serverStabilizationTime", "server_stabilization_time"},
  };
  for (const auto& [member, name] : kMembers) {
    if (!at(wanted, {member}).is_null()) {
      body[name] = all.at(name);
    }
  }
  if (const auto* cleanup = at(wanted, {"cleanupDeadServers"}).if_bool()) {
    body["cleanup_dead_servers"] = *cleanup;
  }
  return sorted(body);
}

/// Shares of the recovery key for people. Nobody sees the answer: the server keeps it, and each
/// person fetches the own share (sys/rotate/recovery/backup).
void write_recovery_keys(HclWriter& hcl, const api::Cluster& cluster) {
  const auto& wanted = object_at(cluster.spec, {"recoveryKeys", "initial"});
  if (wanted.empty()) {
    return;
  }
  kube::json::array keys;
  for (const auto& element : kube::array_at(wanted, {"recipients"})) {
    if (const auto* recipient = element.if_object()) {
      keys.emplace_back(text_at(*recipient, {"pgpPublicKey"}));
    }
  }
  hcl.begin("initialize", {"recovery-keys"});
  write_request(hcl,
                "recovery-keys-request",
                "update",
                "sys/rotate/recovery/init",
                false,
                {{"backup", true},
                 {"pgp_keys", std::move(keys)},
                 {"secret_shares", at(wanted, {"shares"})},
                 {"secret_threshold", at(wanted, {"threshold"})}});
  hcl.end();
}

}  // namespace

std::vector<LoginRequest> login_requests(const Inputs& inputs) {
  return Bootstrap(inputs).requests();
}

std::string self_init(const Inputs& inputs) {
  const auto& cluster = inputs.cluster;
  if (!cluster.self_init()) {
    return {};
  }
  HclWriter hcl(Placeholders::Literal);
  if (cluster.oidc()) {
    hcl.begin("initialize", {"operator-bootstrap"});
    for (const LoginRequest& request : login_requests(inputs)) {
      write_request(hcl, request.name, "update", request.path, request.may_fail, request.data);
    }
    hcl.end();
  }
  bool configures_autopilot = false;
  for (const auto& element : kube::array_at(cluster.spec, {"selfInit", "requests"})) {
    const auto* request = element.if_object();
    const std::string name(request == nullptr ? "" : text_at(*request, {"name"}));
    if (name.empty()) {
      continue;
    }
    configures_autopilot = configures_autopilot || name == kAutopilotRequest;
    hcl.begin("initialize", {name});
    write_request(hcl,
                  name + "-request",
                  text_at(*request, {"operation"}),
                  text_at(*request, {"path"}),
                  flag_at(*request, {"allowFailure"}),
                  payload_of(*request),
                  *request);
    hcl.end();
  }
  write_recovery_keys(hcl, cluster);
  if (!configures_autopilot) {
    const std::string name(kAutopilotRequest);
    hcl.begin("initialize", {name});
    write_request(hcl,
                  name + "-request",
                  "update",
                  "sys/storage/raft/autopilot/configuration",
                  false,
                  autopilot_payload(cluster));
    hcl.end();
  }
  return hcl.text();
}

}  // namespace baokeeper::resources
