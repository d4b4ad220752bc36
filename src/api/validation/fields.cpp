// Every field of spec, in the order of the API's own document. A field that is not here is refused
// as unknown.

#include "fields.hpp"

#include "../seals/seal_rules.hpp"
#include "backup_rules.hpp"
#include "value_checks.hpp"

#include "baokeeper/api/supported.hpp"

#include <deque>
#include <span>
#include <string>
#include <utility>

namespace baokeeper::api {
namespace {

using enum Support;

constexpr std::string_view kNoSyslog =
    "the server's container has no syslog, so the server could not start; use file with filePath "
    "stdout";

std::vector<FieldRow> general_rows() {
  return {
      {.path = "version"},
      {.path = "profile"},
      {.path = "replicas", .shape = Shape::Integer},
      {.path = "paused", .shape = Shape::Flag},
      {.path = "deletionPolicy", .one_of = "Retain|DeletePVCs|DeleteAll"},
      {.path = "storage", .shape = Shape::Object},
      {.path = "storage.size"},
      {.path = "storage.storageClassName", .check = check_dns_subdomain},
      {.path = "image", .check = check_lines},
      {.path = "imagePullSecrets", .shape = Shape::Objects},
      {.path = "imagePullSecrets[].name", .check = check_dns_subdomain},
      {.path = "initContainer", .shape = Shape::Object},
      {.path = "initContainer.enabled", .shape = Shape::Flag},
      {.path = "initContainer.image", .check = check_program_image},
      {.path = "resources", .shape = Shape::Tree},
      {.path = "jobResources", .shape = Shape::Tree},
      {.path = "jobPodMetadata", .shape = Shape::Object},
      {.path = "jobPodMetadata.labels", .shape = Shape::TextMap},
      {.path = "jobPodMetadata.annotations", .shape = Shape::TextMap},
      {.path = "podMetadata", .shape = Shape::Object},
      {.path = "podMetadata.labels", .shape = Shape::TextMap},
      {.path = "podMetadata.annotations", .shape = Shape::TextMap},
      {.path = "serviceAccount", .shape = Shape::Object},
      {.path = "serviceAccount.name", .check = check_dns_subdomain},
      {.path = "serviceAccount.annotations", .shape = Shape::TextMap},
      {.path = "securityContext", .shape = Shape::Tree},
      {.path = "workloadHardening", .shape = Shape::Object},
      {.path = "workloadHardening.appArmorEnabled", .shape = Shape::Flag},
      {.path = "maintenance", .shape = Shape::Object, .always_counts = true},
      {.path = "maintenance.enabled", .shape = Shape::Flag},
      {.path = "maintenance.restartAt"},
      {.path = "probes", .shape = Shape::Object},
      {.path = "probes.startup", .shape = Shape::Object},
      {.path = "probes.startup.failureThreshold",
       .shape = Shape::Integer,
       .check = check_startup_patience},
      {.path = "runtime", .shape = Shape::Object},
      {.path = "runtime.restartAt"},
  };
}

std::vector<FieldRow> security_rows() {
  return {
      {.path = "tls", .shape = Shape::Object},
      {.path = "tls.enabled", .shape = Shape::Flag},
      {.path = "tls.mode", .one_of = "OperatorManaged|External|ACME"},
      {.path = "tls.rotationPeriod", .check = check_duration},
      {.path = "tls.extraSANs", .shape = Shape::Texts, .check = check_subject_names},
      {.path = "tls.acme", .shape = Shape::Object},
      {.path = "tls.acme.directoryURL", .check = check_lines},
      {.path = "tls.acme.domain", .check = check_host},
      {.path = "tls.acme.domains", .shape = Shape::Texts, .check = check_subject_names},
      {.path = "tls.acme.email", .check = check_lines},
      {.path = "tls.acme.caSecretRef", .shape = Shape::Object},
      {.path = "tls.acme.caSecretRef.name", .check = check_dns_subdomain},
      {.path = "tls.acme.sharedCache", .shape = Shape::Object},
      {.path = "tls.acme.sharedCache.mode", .one_of = "ManagedPVC|ExistingPVC"},
      {.path = "tls.acme.sharedCache.existingClaimName", .check = check_dns_subdomain},
      {.path = "tls.acme.sharedCache.size"},
      {.path = "tls.acme.sharedCache.storageClassName", .check = check_dns_subdomain},
      {.path = "unseal", .shape = Shape::Object},
      {.path = "unseal.type"},
      {.path = "unseal.static", .shape = Shape::Object},
      {.path = "unseal.static.currentKey",
       .message = "the key comes from the Secret <cluster>-unseal-key; remove the field",
       .one_of = "file:///etc/bao/unseal/key"},
      {.path = "unseal.static.currentKeyID", .check = check_key_name},
      {.path = "unseal.static.previousKeySecretRef", .shape = Shape::Object},
      {.path = "unseal.static.previousKeySecretRef.name", .check = check_dns_subdomain},
      {.path = "unseal.static.previousKeyID", .check = check_key_name},
      {.path = "unseal.credentialsSecretRef", .shape = Shape::Object},
      {.path = "unseal.credentialsSecretRef.name", .check = check_dns_subdomain},
      {.path = "unseal.credentialsSecretRef.namespace"},
      {.path = "recoveryKeys", .shape = Shape::Object},
      {.path = "recoveryKeys.initial", .shape = Shape::Object},
      {.path = "recoveryKeys.initial.shares", .shape = Shape::Integer},
      {.path = "recoveryKeys.initial.threshold", .shape = Shape::Integer},
      {.path = "recoveryKeys.initial.recipients", .shape = Shape::Objects},
      {.path = "recoveryKeys.initial.recipients[].name"},
      {.path = "recoveryKeys.initial.recipients[].fingerprint"},
      {.path = "recoveryKeys.initial.recipients[].pgpPublicKey"},
      {.path = "reconcilePolicies", .shape = Shape::Flag},
      {.path = "controllerJWTMode", .one_of = "Shared|Target"},
  };
}

/// Of a policy for signatures of images; at two places, as the next.
constexpr FieldRow kImagePolicy[] = {
    {.path = "", .shape = Shape::Object},
    {.path = ".enabled", .shape = Shape::Flag},
    {.path = ".failurePolicy", .one_of = "Block|Warn"},
    {.path = ".publicKey"},
    {.path = ".ignoreTlog", .shape = Shape::Flag},
    {.path = ".issuer"},
    {.path = ".issuerRegExp"},
    {.path = ".subject"},
    {.path = ".subjectRegExp"},
    {.path = ".caSecretRef", .shape = Shape::Object},
    {.path = ".caSecretRef.name", .check = check_dns_subdomain},
    {.path = ".imagePullSecrets", .shape = Shape::Objects},
    {.path = ".imagePullSecrets[].name", .check = check_dns_subdomain},
};

/// Of an audit device, declared or made by a self-initialisation request.
constexpr FieldRow kAuditDevice[] = {
    {.path = ".type", .message = kNoSyslog, .one_of = "file|http|socket"},
    {.path = ".description"},
    {.path = ".fileOptions", .shape = Shape::Object},
    {.path = ".fileOptions.filePath"},
    {.path = ".fileOptions.mode", .check = check_octal},
    {.path = ".httpOptions", .shape = Shape::Object},
    {.path = ".httpOptions.uri"},
    {.path = ".httpOptions.headers", .shape = Shape::Tree},
    {.path = ".socketOptions", .shape = Shape::Object},
    {.path = ".socketOptions.address"},
    {.path = ".socketOptions.socketType"},
    {.path = ".socketOptions.writeTimeout", .check = check_server_duration},
    {.path = ".syslogOptions", .shape = Shape::Object, .support = Refused, .message = kNoSyslog},
};

std::vector<FieldRow> self_init_rows() {
  return {
      {.path = "selfInit", .shape = Shape::Object},
      {.path = "selfInit.enabled", .shape = Shape::Flag},
      {.path = "selfInit.oidc", .shape = Shape::Object},
      {.path = "selfInit.oidc.enabled", .shape = Shape::Flag},
      {.path = "selfInit.oidc.issuer", .check = check_lines},
      {.path = "selfInit.oidc.audience", .check = check_lines},
      {.path = "selfInit.oidc.policyApproverRef", .shape = Shape::Object},
      {.path = "selfInit.oidc.policyApproverRef.name"},
      {.path = "selfInit.oidc.policyApproverRef.namespace"},
      {.path = "selfInit.oidc.additionalSubjects", .shape = Shape::Object},
      {.path = "selfInit.oidc.additionalSubjects.operator", .shape = Shape::Texts},
      {.path = "selfInit.oidc.additionalSubjects.backup", .shape = Shape::Texts},
      {.path = "selfInit.oidc.additionalSubjects.restore", .shape = Shape::Texts},
      {.path = "selfInit.oidc.additionalSubjects.upgrade", .shape = Shape::Texts},
      {.path = "selfInit.requests", .shape = Shape::Objects},
      {.path = "selfInit.requests[].name"},
      {.path = "selfInit.requests[].operation", .one_of = "create|read|update|delete|list|patch"},
      {.path = "selfInit.requests[].path", .check = check_lines},
      {.path = "selfInit.requests[].headers", .shape = Shape::Tree},
      {.path = "selfInit.requests[].when", .shape = Shape::Any, .check = check_condition},
      {.path = "selfInit.requests[].allowFailure", .shape = Shape::Flag},
      {.path = "selfInit.requests[].data", .shape = Shape::Tree},
      {.path = "selfInit.requests[].dataFrom", .shape = Shape::Tree},
      {.path = "selfInit.requests[].authMethod", .shape = Shape::Object},
      {.path = "selfInit.requests[].authMethod.type"},
      {.path = "selfInit.requests[].authMethod.description"},
      {.path = "selfInit.requests[].authMethod.config", .shape = Shape::TextMap},
      {.path = "selfInit.requests[].secretEngine", .shape = Shape::Object},
      {.path = "selfInit.requests[].secretEngine.type"},
      {.path = "selfInit.requests[].secretEngine.description"},
      {.path = "selfInit.requests[].secretEngine.options", .shape = Shape::TextMap},
      {.path = "selfInit.requests[].policy", .shape = Shape::Object},
      {.path = "selfInit.requests[].policy.policy"},
      {.path = "selfInit.requests[].auditDevice", .shape = Shape::Object},
  };
}

std::vector<FieldRow> configuration_rows() {
  return {
      {.path = "configuration", .shape = Shape::Object},
      {.path = "configuration.ui", .shape = Shape::Flag},
      {.path = "configuration.logLevel", .one_of = "trace|debug|info|warn|err"},
      {.path = "configuration.logging", .shape = Shape::Object},
      {.path = "configuration.logging.format", .one_of = "standard|json"},
      {.path = "configuration.logging.file", .check = check_writable_path},
      {.path = "configuration.logging.pidFile", .check = check_writable_path},
      {.path = "configuration.logging.rotateBytes",
       .shape = Shape::Integer,
       .check = check_not_negative},
      {.path = "configuration.logging.rotateDuration", .check = check_server_duration},
      {.path = "configuration.logging.rotateMaxFiles",
       .shape = Shape::Integer,
       .check = check_not_negative},
      {.path = "configuration.listener", .shape = Shape::Object},
      {.path = "configuration.listener.proxyProtocolBehavior",
       .message = "the server does not know allow_any, and with deny_unauthorized the first "
                  "connection from elsewhere ends it; set it to allow_authorized",
       .one_of = "use_always|allow_authorized"},
      {.path = "configuration.listener.proxyProtocolAuthorizedAddrs",
       .shape = Shape::Texts,
       .check = check_networks},
      {.path = "configuration.listener.tlsDisable", .shape = Shape::Flag},
      {.path = "configuration.listener.tlsMinVersion", .one_of = "tls12|tls13"},
      {.path = "configuration.listener.tlsMaxVersion", .one_of = "tls12|tls13"},
      {.path = "configuration.listener.tlsKeyExchangePreferences", .shape = Shape::Texts},
      {.path = "configuration.raft", .shape = Shape::Object},
      {.path = "configuration.raft.performanceMultiplier",
       .shape = Shape::Integer,
       .check = check_not_negative},
      {.path = "configuration.raft.maxEntrySize", .shape = Shape::Integer},
      {.path = "configuration.raft.autopilot", .shape = Shape::Object},
      {.path = "configuration.raft.autopilot.cleanupDeadServers", .shape = Shape::Flag},
      {.path = "configuration.raft.autopilot.deadServerLastContactThreshold",
       .check = check_server_duration},
      {.path = "configuration.raft.autopilot.lastContactThreshold", .check = check_server_duration},
      {.path = "configuration.raft.autopilot.maxTrailingLogs",
       .shape = Shape::Integer,
       .check = check_not_negative},
      {.path = "configuration.raft.autopilot.minQuorum", .shape = Shape::Integer},
      {.path = "configuration.raft.autopilot.serverStabilizationTime",
       .check = check_server_duration},
      {.path = "configuration.plugin", .shape = Shape::Object},
      {.path = "configuration.plugin.autoDownload", .shape = Shape::Flag},
      {.path = "configuration.plugin.autoRegister", .shape = Shape::Flag},
      {.path = "configuration.plugin.downloadBehavior",
       .message = "the server knows only fail and continue; set it to one of them or remove it",
       .one_of = "fail|continue"},
      {.path = "configuration.plugin.filePermissions", .check = check_octal},
      {.path = "configuration.plugin.fileUID",
       .shape = Shape::Integer,
       .check = check_not_negative},
      {.path = "configuration.defaultLeaseTTL", .check = check_server_duration},
      {.path = "configuration.maxLeaseTTL", .check = check_server_duration},
      {.path = "configuration.cacheSize", .shape = Shape::Integer, .check = check_not_negative},
      {.path = "configuration.disableCache", .shape = Shape::Flag},
      {.path = "configuration.detectDeadlocks", .shape = Shape::Flag},
      {.path = "configuration.rawStorageEndpoint", .shape = Shape::Flag},
      {.path = "configuration.introspectionEndpoint", .shape = Shape::Flag},
      {.path = "configuration.impreciseLeaseRoleTracking", .shape = Shape::Flag},
      {.path = "configuration.unsafeAllowAPIAuditCreation", .shape = Shape::Flag},
      {.path = "configuration.allowAuditLogPrefixing", .shape = Shape::Flag},
      {.path = "configuration.enableResponseHeaderHostname", .shape = Shape::Flag},
      {.path = "configuration.enableResponseHeaderRaftNodeID", .shape = Shape::Flag},
      {.path = "configuration.acmeCARoot", .check = check_lines},
      {.path = "audit", .shape = Shape::Objects},
      {.path = "audit[].path", .check = check_lines},
      {.path = "audit[].options", .shape = Shape::Tree},
      {.path = "audit[].httpOptions.headersFrom", .shape = Shape::Objects},
      {.path = "audit[].httpOptions.headersFrom[].name", .check = check_lines},
      {.path = "audit[].httpOptions.headersFrom[].secretKeyRef", .shape = Shape::Object},
      {.path = "audit[].httpOptions.headersFrom[].secretKeyRef.name", .check = check_dns_subdomain},
      {.path = "audit[].httpOptions.headersFrom[].secretKeyRef.key", .check = check_lines},
      {.path = "formerAuditFiles", .shape = Shape::Texts},
      {.path = "auditFileStorage", .shape = Shape::Object},
      {.path = "auditFileStorage.mode", .one_of = "ManagedPVC|ExistingPVC"},
      {.path = "auditFileStorage.existingClaimName", .check = check_dns_subdomain},
      {.path = "auditFileStorage.size"},
      {.path = "auditFileStorage.storageClassName", .check = check_dns_subdomain},
      {.path = "auditFileStorage.mountPath", .check = check_lines},
      {.path = "plugins", .shape = Shape::Objects},
      {.path = "plugins[].type", .one_of = "secret|auth|database|kms"},
      {.path = "plugins[].name"},
      {.path = "plugins[].image", .check = check_lines},
      {.path = "plugins[].command", .check = check_lines},
      {.path = "plugins[].version", .check = check_lines},
      {.path = "plugins[].binaryName", .check = check_lines},
      {.path = "plugins[].sha256sum", .check = check_sha256},
      {.path = "plugins[].args", .shape = Shape::Texts},
      {.path = "plugins[].env", .shape = Shape::Texts},
  };
}

std::vector<FieldRow> operation_rows() {
  return {
      {.path = "upgrade", .shape = Shape::Object},
      {.path = "upgrade.podUpdate", .one_of = "InPlaceIfPossible|Replace"},
      {.path = "upgrade.skipChecks", .shape = Shape::Texts, .check = check_upgrade_checks},
      {.path = "upgrade.preUpgradeSnapshot", .shape = Shape::Flag},
      {.path = "upgrade.jwtAuthRole", .check = check_lines},
      {.path = "upgrade.tokenSecretRef", .shape = Shape::Object},
      {.path = "upgrade.tokenSecretRef.name"},
      {.path = "upgrade.tokenSecretRef.namespace"},
      {.path = "upgrade.image", .check = check_program_image},
      {.path = "upgrade.requests", .shape = Shape::Object},
      {.path = "upgrade.requests.retry", .check = check_request},
  };
}

std::vector<FieldRow> read_replica_rows() {
  return {
      {.path = "readReplicas", .shape = Shape::Object},
      {.path = "readReplicas.replicas", .shape = Shape::Integer},
      {.path = "readReplicas.service", .shape = Shape::Object},
      {.path = "readReplicas.service.enabled", .shape = Shape::Flag},
      {.path = "readReplicas.service.type", .one_of = "ClusterIP|NodePort|LoadBalancer"},
      {.path = "readReplicas.service.annotations", .shape = Shape::TextMap},
      {.path = "readReplicas.service.ipFamilyPolicy",
       .one_of = "SingleStack|PreferDualStack|RequireDualStack"},
      {.path = "readReplicas.service.ipFamilies",
       .shape = Shape::Texts,
       .check = check_ip_families},
      {.path = "readReplicas.storage", .shape = Shape::Object},
      {.path = "readReplicas.storage.size"},
      {.path = "readReplicas.storage.storageClassName", .check = check_dns_subdomain},
      {.path = "readReplicas.template", .shape = Shape::Object},
      {.path = "readReplicas.template.metadata", .shape = Shape::Object},
      {.path = "readReplicas.template.metadata.labels", .shape = Shape::TextMap},
      {.path = "readReplicas.template.metadata.annotations", .shape = Shape::TextMap},
      {.path = "readReplicas.template.resources", .shape = Shape::Tree},
      {.path = "readReplicas.template.scheduling", .shape = Shape::Object},
      {.path = "readReplicas.template.scheduling.nodeSelector", .shape = Shape::TextMap},
      {.path = "readReplicas.template.scheduling.tolerations", .shape = Shape::Trees},
      {.path = "readReplicas.template.scheduling.affinity", .shape = Shape::Tree},
      {.path = "readReplicas.template.scheduling.topologySpreadConstraints", .shape = Shape::Trees},
  };
}

std::vector<FieldRow> blue_green_rows() {
  return {
      {.path = "breakGlassAck", .check = check_lines},
      {.path = "upgrade.strategy", .one_of = "RollingUpdate|BlueGreen"},
      {.path = "upgrade.requests.promote", .check = check_request},
      {.path = "upgrade.requests.rollback", .check = check_request},
      {.path = "upgrade.blueGreen", .shape = Shape::Object},
      {.path = "upgrade.blueGreen.autoPromote", .shape = Shape::Flag},
      {.path = "upgrade.blueGreen.maxJobFailures",
       .shape = Shape::Integer,
       .check = check_not_negative},
      {.path = "upgrade.blueGreen.preUpgradeSnapshot", .shape = Shape::Flag},
      {.path = "upgrade.blueGreen.retiredDataHold", .check = check_duration},
      {.path = "upgrade.blueGreen.autoRollback", .shape = Shape::Object},
      {.path = "upgrade.blueGreen.autoRollback.enabled", .shape = Shape::Flag},
      {.path = "upgrade.blueGreen.autoRollback.onJobFailure", .shape = Shape::Flag},
      {.path = "upgrade.blueGreen.autoRollback.onValidationFailure", .shape = Shape::Flag},
      {.path = "upgrade.blueGreen.verification", .shape = Shape::Object},
      {.path = "upgrade.blueGreen.verification.minSyncDuration", .check = check_duration},
      {.path = "upgrade.blueGreen.verification.prePromotionHook", .shape = Shape::Object},
      {.path = "upgrade.blueGreen.verification.prePromotionHook.image", .check = check_lines},
      {.path = "upgrade.blueGreen.verification.prePromotionHook.command", .shape = Shape::Texts},
      {.path = "upgrade.blueGreen.verification.prePromotionHook.args", .shape = Shape::Texts},
      {.path = "upgrade.blueGreen.verification.prePromotionHook.timeoutSeconds",
       .shape = Shape::Integer,
       .check = check_not_negative},
  };
}

/// Paths that are put together live as long as the program.
std::deque<std::string>& assembled_paths() {
  static auto* const paths = new std::deque<std::string>();
  return *paths;
}

void add_block(std::vector<FieldRow>& rows,
               const std::string& prefix,
               std::span<const FieldRow> block) {
  for (FieldRow row : block) {
    row.path = assembled_paths().emplace_back(prefix + std::string(row.path));
    rows.push_back(row);
  }
}

std::vector<FieldRow> all_rows() {
  std::vector<FieldRow> rows = blue_green_rows();
  for (auto* part : {&general_rows,
                     &security_rows,
                     &self_init_rows,
                     &configuration_rows,
                     &observability_rows,
                     &network_rows,
                     &move_rows,
                     &read_replica_rows,
                     &operation_rows}) {
    const auto some = part();
    rows.insert(rows.end(), some.begin(), some.end());
  }
  rows.insert(rows.end(), backup_rows().begin(), backup_rows().end());
  add_seals(rows, assembled_paths());
  add_block(rows, "imageVerification", kImagePolicy);
  add_block(rows, "operatorImageVerification", kImagePolicy);
  add_block(rows, "audit[]", kAuditDevice);
  add_block(rows, "selfInit.requests[].auditDevice", kAuditDevice);
  return rows;
}

}  // namespace

FieldTable::FieldTable(std::vector<FieldRow> rows) : rows_(std::move(rows)) {
  for (const auto& row : rows_) {
    by_path_.emplace(row.path, &row);
  }
}

const FieldRow* FieldTable::find(std::string_view pattern) const {
  const auto found = by_path_.find(pattern);
  return found == by_path_.end() ? nullptr : found->second;
}

const FieldTable& spec_fields() {
  // Leaked on purpose: nothing may outlive them at exit.
  static const FieldTable* const table = new FieldTable(all_rows());
  return *table;
}

}  // namespace baokeeper::api
