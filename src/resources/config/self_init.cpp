#include "baokeeper/resources/self_init.hpp"

#include "audit_device.hpp"

#include "baokeeper/api/autopilot.hpp"
#include "baokeeper/api/init_values.hpp"
#include "baokeeper/api/login/audience.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/policies.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/resources/hcl.hpp"
#include "baokeeper/resources/management.hpp"

#include <algorithm>

namespace baokeeper::resources {
namespace {

using kube::array_at;
using kube::at;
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
  for (const auto* extra :
       schema::Fields{&schema::kInitRequest.headers, &schema::kInitRequest.when}) {
    if (const auto& value = at(written, *extra); !value.is_null()) {
      hcl.attribute(name_of(*extra), value);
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
  explicit Bootstrap(const Inputs& inputs)
      : inputs_(inputs),
        mount_(inputs.login_mount.empty() ? api::kLoginMount : inputs.login_mount) {}

  std::vector<LoginRequest> requests() && {
    update("enable-jwt-auth",
           "sys/auth/" + mount_,
           {{"type", "jwt"}, {"description", "Auth method for OpenBao Operator"}});
    update("config-jwt-auth",
           "auth/" + mount_ + "/config",
           jwt_configuration(inputs_.cluster, inputs_.oidc));
    identity(kSubjects.operator_,
             "operator",
             "openbao-operator",
             "openbao-operator",
             api::operator_policy(),
             inputs_.operator_namespace,
             inputs_.operator_service_account,
             operator_audiences());
    // All of them, whatever spec asks for today: it is written once.
    executor(kSubjects.backup, schema::kSpec.backup.jwtAuthRole, api::backup_policy());
    executor(kSubjects.upgrade, schema::kSpec.upgrade.jwtAuthRole, api::upgrade_policy());
    executor(kSubjects.restore, schema::kSpec.restore.jwtAuthRole, api::restore_policy());
    if (mount_ != api::kLoginMount) {
      own_keys();
    } else if (reads_keys_itself()) {
      second_way_in();
    }
    return std::move(requests_);
  }

 private:
  static constexpr const auto& kSubjects = schema::kSpec.selfInit.oidc.additionalSubjects;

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
           role(kSubjects.operator_,
                "openbao-operator",
                inputs_.operator_namespace,
                inputs_.operator_service_account,
                operator_audiences()));
  }

  /// The policy that both sites share lets an operator write the signing keys of the first mount.
  /// A standby gets the same right for its own, and no discovery: the leader would read the keys of
  /// the other Kubernetes.
  void own_keys() {
    const std::string name = "openbao-operator-" + mount_;
    update(
        "create-site-policy", "sys/policies/acl/" + name, {{"policy", api::site_policy(mount_)}});
    Payload both = role(kSubjects.operator_,
                        name,
                        inputs_.operator_namespace,
                        inputs_.operator_service_account,
                        operator_audiences());
    both["policies"] = both["token_policies"] = kube::json::array{"openbao-operator", name};
    update("extend-operator-role", "auth/" + mount_ + "/role/openbao-operator", std::move(both));
  }

  std::string audience() const {
    return api::executor_audience(inputs_.cluster, inputs_.oidc.default_audience);
  }

  std::vector<std::string> operator_audiences() const {
    return api::role_audiences(inputs_.cluster, audience());
  }

  /// A Job's policy, and its role under the name that spec gives it.
  void executor(const schema::List& who, const schema::Text& role_name, const std::string& policy) {
    const std::string action(name_of(who));
    const std::string name = "openbao-operator-" + action;
    const auto role = text_at(spec(), role_name);
    identity(who,
             action + "-jwt",
             role.empty() ? name : std::string(role),
             name,
             policy,
             inputs_.cluster.key.namespace_,
             inputs_.cluster.key.name + "-" + action + "-serviceaccount",
             {audience()});
  }

  /// `who`: the field of kSubjects for operator, backup, upgrade or restore.
  Payload role(const schema::List& who,
               const std::string& policy_name,
               const std::string& ns,
               const std::string& service_account,
               const std::vector<std::string>& audiences) const {
    const std::string subject = "system:serviceaccount:" + ns + ":" + service_account;
    kube::json::array subjects = array_at(spec(), who);
    const bool alone = subjects.empty();
    subjects.insert(subjects.begin(), kube::json::value(subject));
    return {{"role_type", "jwt"},
            {"user_claim", "sub"},
            {"bound_audiences", kube::json::value_from(audiences)},
            // A role knows one subject, or claims that may each have several values.
            {alone ? "bound_subject" : "bound_claims",
             alone ? kube::json::value(subject)
                   : kube::json::value(kube::Object{{"sub", std::move(subjects)}})},
            {"token_policies", kube::json::array{policy_name}},
            {"policies", kube::json::array{policy_name}},
            {"ttl", "1h"}};
  }

  void identity(const schema::List& who,
                const std::string& requests,
                const std::string& role_name,
                const std::string& policy_name,
                const std::string& policy,
                const std::string& ns,
                const std::string& service_account,
                const std::vector<std::string>& audiences) {
    update("create-" + std::string(name_of(who)) + "-policy",
           "sys/policies/acl/" + policy_name,
           {{"policy", policy}});
    update("create-" + requests + "-role",
           "auth/" + mount_ + "/role/" + role_name,
           role(who, policy_name, ns, service_account, audiences));
  }

  const Inputs& inputs_;
  std::string mount_;
  std::vector<LoginRequest> requests_;
};

/// What a request sends: its structured member where it has one, else its data.
Payload payload_of(const kube::Object& request) {
  if (const auto* device = at(request, schema::kInitRequest.auditDevice).if_object()) {
    kube::Object body{{"type", text_at(*device, schema::kInitRequestAuditDevice.type)}};
    if (const auto text = text_at(*device, schema::kInitRequestAuditDevice.description);
        !text.empty()) {
      body["description"] = text;
    }
    if (auto options = audit_options(*device); !options.empty()) {
      body["options"] = std::move(options);
    }
    return sorted(body);
  }
  for (const auto* member : schema::Fields{&schema::kInitRequest.authMethod,
                                           &schema::kInitRequest.secretEngine,
                                           &schema::kInitRequest.policy}) {
    if (const auto* body = at(request, *member).if_object()) {
      return sorted(*body);
    }
  }
  kube::Object data = object_at(request, schema::kInitRequest.data);
  for (const auto& value : object_at(request, schema::kInitRequest.dataFrom)) {
    if (const auto* from = value.value().if_object()) {
      const std::string file =
          api::init_value_directory(text_at(*from, schema::kInitValue.secretKeyRef.name)) + "/" +
          std::string(text_at(*from, schema::kInitValue.secretKeyRef.key));
      data[value.key()] = {{"eval_source", "file"}, {"eval_type", "string"}, {"path", file}};
    }
  }
  return sorted(data);
}

/// The defaults that a new cluster starts with; spec.configuration.raft.autopilot wins, because
/// without a login of its own the operator could never correct them later.
Payload autopilot_payload(const api::Cluster& cluster) {
  const auto& wanted = object_at(cluster.spec, schema::kSpec.configuration.raft.autopilot);
  const auto settings = api::autopilot(cluster);
  kube::Object body{{"cleanup_dead_servers", true},
                    {"dead_server_last_contact_threshold", "24h"},
                    {"min_quorum", "3"},
                    {"server_stabilization_time", "10s"}};
  const auto all = api::to_json(settings);
  constexpr std::pair<const schema::Field*, std::string_view> kMembers[] = {
      {&schema::kAutopilot.cleanupDeadServers, "cleanup_dead_servers"},
      {&schema::kAutopilot.deadServerLastContactThreshold, "dead_server_last_contact_threshold"},
      {&schema::kAutopilot.lastContactThreshold, "last_contact_threshold"},
      {&schema::kAutopilot.maxTrailingLogs, "max_trailing_logs"},
      {&schema::kAutopilot.minQuorum, "min_quorum"},
      {&schema::kAutopilot.serverStabilizationTime, "server_stabilization_time"},
  };
  for (const auto& [member, name] : kMembers) {
    if (!at(wanted, *member).is_null()) {
      body[name] = all.at(name);
    }
  }
  if (const auto* cleanup = at(wanted, schema::kAutopilot.cleanupDeadServers).if_bool()) {
    body["cleanup_dead_servers"] = *cleanup;
  }
  return sorted(body);
}

/// Shares of the recovery key for people. Nobody sees the answer: the server keeps it, and each
/// person fetches the own share (sys/rotate/recovery/backup).
void write_recovery_keys(HclWriter& hcl, const api::Cluster& cluster) {
  const auto& wanted = object_at(cluster.spec, schema::kSpec.recoveryKeys.initial);
  if (wanted.empty()) {
    return;
  }
  kube::json::array keys;
  for (const auto& element : array_at(wanted, schema::kRecoveryKeysInitial.recipients)) {
    if (const auto* recipient = element.if_object()) {
      keys.emplace_back(text_at(*recipient, schema::kRecipient.pgpPublicKey));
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
                 {"secret_shares", at(wanted, schema::kRecoveryKeysInitial.shares)},
                 {"secret_threshold", at(wanted, schema::kRecoveryKeysInitial.threshold)}});
  hcl.end();
}

}  // namespace

kube::Object jwt_configuration(const api::Cluster& cluster, const OidcFacts& oidc) {
  const auto wanted = text_at(cluster.spec, schema::kSpec.selfInit.oidc.issuer);
  kube::json::array keys;
  for (const auto& pem : oidc.jwks_pems) {
    keys.emplace_back(pem);
  }
  return {{"bound_issuer", wanted.empty() ? oidc.issuer : std::string(wanted)},
          {"jwt_validation_pubkeys", std::move(keys)}};
}

std::vector<LoginRequest> login_requests(const Inputs& inputs) {
  return Bootstrap(inputs).requests();
}

std::vector<LoginRequest> rebinding_requests(const Inputs& inputs) {
  std::vector<LoginRequest> requests;
  for (LoginRequest& request : login_requests(inputs)) {
    if (request.path.find("/role/") == std::string::npos) {
      continue;
    }
    // A write keeps what it does not name, and a role with both would demand both.
    Payload binding{{"bound_subject", ""}, {"bound_claims", kube::Object{}}};
    for (const auto* name :
         {"role_type", "user_claim", "bound_audiences", "bound_subject", "bound_claims"}) {
      if (const auto* value = request.data.if_contains(name)) {
        binding[name] = *value;
      }
    }
    request.data = std::move(binding);
    request.may_fail = request.path.find(api::kDiscoveryMount) != std::string::npos;
    requests.push_back(std::move(request));
  }
  return requests;
}

std::string self_init(const Inputs& inputs) {
  const auto& cluster = inputs.cluster;
  if (!cluster.self_init()) {
    return {};
  }
  HclWriter hcl(Placeholders::Literal);
  if (cluster.oidc()) {
    hcl.begin("initialize", {"operator-bootstrap"});
    for (const auto& requests : {login_requests(inputs), management_login_requests(inputs)}) {
      for (const LoginRequest& request : requests) {
        write_request(hcl, request.name, "update", request.path, request.may_fail, request.data);
      }
    }
    hcl.end();
  }
  if (api::awaits_snapshot(cluster)) {
    return hcl.text();  // the snapshot replaces it all, and no client may log in before
  }
  bool configures_autopilot = false;
  for (const auto& element : array_at(cluster.spec, schema::kSpec.selfInit.requests)) {
    const auto* request = element.if_object();
    const std::string name(request == nullptr ? "" : text_at(*request, schema::kInitRequest.name));
    if (name.empty()) {
      continue;
    }
    configures_autopilot = configures_autopilot || name == kAutopilotRequest;
    hcl.begin("initialize", {name});
    write_request(hcl,
                  name + "-request",
                  text_at(*request, schema::kInitRequest.operation),
                  text_at(*request, schema::kInitRequest.path),
                  flag_at(*request, schema::kInitRequest.allowFailure),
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
