// The rules for single fields of OpenBaoCluster.spec. Those for backups, metrics and the network
// are beside their checks.

#include "fields.hpp"

#include "backup_rules.hpp"
#include "value_checks.hpp"

#include <stdexcept>
#include <string>

namespace baokeeper::api {
namespace {

using schema::kSpec;

constexpr std::string_view kNoSyslog =
    "the server's container has no syslog, so the server could not start; use file with filePath "
    "stdout";

void add_general_rules(FieldTable& table) {
  table.add({
      {.field = kSpec.profile, .opaque = true},  // see check_profile()
      {kSpec.storage.storageClassName, check_dns_subdomain},
      {kSpec.image, check_lines},
      {each(kSpec.imagePullSecrets).name, check_dns_subdomain},
      {kSpec.initContainer.image, check_program_image},
      {.field = kSpec.resources, .opaque = true},
      {.field = kSpec.jobResources, .opaque = true},
      {kSpec.serviceAccount.name, check_dns_subdomain},
      {.field = kSpec.securityContext, .opaque = true},
      {.field = kSpec.maintenance, .always_counts = true},
      {kSpec.probes.startup.failureThreshold, check_startup_patience},
  });
}

void add_security_rules(FieldTable& table) {
  table.add({
      {kSpec.tls.rotationPeriod, check_duration},
      {kSpec.tls.extraSANs, check_subject_names},
      {kSpec.tls.acme.directoryURL, check_lines},
      {kSpec.tls.acme.domain, check_host},
      {kSpec.tls.acme.domains, check_subject_names},
      {kSpec.tls.acme.email, check_lines},
      {kSpec.tls.acme.caSecretRef.name, check_dns_subdomain},
      {kSpec.tls.acme.sharedCache.existingClaimName, check_dns_subdomain},
      {kSpec.tls.acme.sharedCache.storageClassName, check_dns_subdomain},
      {.field = kSpec.unseal.type, .opaque = true},  // see check_seal()
      {.field = kSpec.unseal.static_.currentKey,
       .one_of = "file:///etc/bao/unseal/key",
       .message = "the key comes from the Secret <cluster>-unseal-key; remove the field"},
      {kSpec.unseal.static_.currentKeyID, check_key_name},
      {kSpec.unseal.static_.previousKeySecretRef.name, check_dns_subdomain},
      {kSpec.unseal.static_.previousKeyID, check_key_name},
      {kSpec.unseal.credentialsSecretRef.name, check_dns_subdomain},
  });
}

void add_image_policy_rules(FieldTable& table, const schema::ImagePolicy& policy) {
  table.add({
      {.field = policy.failurePolicy, .one_of = "Block|Warn"},  // in the order of the message
      {policy.caSecretRef.name, check_dns_subdomain},
      {each(policy.imagePullSecrets).name, check_dns_subdomain},
  });
}

/// Of an audit device, declared or made by a self-initialisation request.
template <class Device>
void add_audit_device_rules(FieldTable& table, const Device& device) {
  table.add({
      {.field = device.type, .one_of = "file|http|socket", .message = kNoSyslog},
      {device.fileOptions.mode, check_octal},
      {device.socketOptions.writeTimeout, check_server_duration},
      {.field = device.syslogOptions, .refused = true, .message = kNoSyslog},
  });
}

void add_self_init_rules(FieldTable& table) {
  table.add({
      {kSpec.selfInit.oidc.issuer, check_lines},
      {kSpec.selfInit.oidc.audience, check_lines},
      {each(kSpec.selfInit.requests).path, check_lines},
      {each(kSpec.selfInit.requests).when, check_condition},
  });
}

void add_configuration_rules(FieldTable& table) {
  table.add({
      {kSpec.configuration.logging.file, check_writable_path},
      {kSpec.configuration.logging.pidFile, check_writable_path},
      {kSpec.configuration.logging.rotateBytes, check_not_negative},
      {kSpec.configuration.logging.rotateDuration, check_server_duration},
      {kSpec.configuration.logging.rotateMaxFiles, check_not_negative},
      {.field = kSpec.configuration.listener.proxyProtocolBehavior,
       .one_of = "use_always|allow_authorized",
       .message = "the server does not know allow_any, and with deny_unauthorized the first "
                  "connection from elsewhere ends it; set it to allow_authorized"},
      {kSpec.configuration.listener.proxyProtocolAuthorizedAddrs, check_networks},
      {kSpec.configuration.raft.performanceMultiplier, check_not_negative},
      {kSpec.configuration.raft.autopilot.deadServerLastContactThreshold, check_server_duration},
      {kSpec.configuration.raft.autopilot.lastContactThreshold, check_server_duration},
      {kSpec.configuration.raft.autopilot.maxTrailingLogs, check_not_negative},
      {kSpec.configuration.raft.autopilot.serverStabilizationTime, check_server_duration},
      {.field = kSpec.configuration.plugin.downloadBehavior,
       .one_of = "fail|continue",
       .message = "the server knows only fail and continue; set it to one of them or remove it"},
      {kSpec.configuration.plugin.filePermissions, check_octal},
      {kSpec.configuration.plugin.fileUID, check_not_negative},
      {kSpec.configuration.defaultLeaseTTL, check_server_duration},
      {kSpec.configuration.maxLeaseTTL, check_server_duration},
      {kSpec.configuration.cacheSize, check_not_negative},
      {kSpec.configuration.acmeCARoot, check_lines},
      {each(kSpec.audit).path, check_lines},
      {each(each(kSpec.audit).httpOptions.headersFrom).name, check_lines},
      {each(each(kSpec.audit).httpOptions.headersFrom).secretKeyRef.name, check_dns_subdomain},
      {each(each(kSpec.audit).httpOptions.headersFrom).secretKeyRef.key, check_lines},
      {kSpec.auditFileStorage.existingClaimName, check_dns_subdomain},
      {kSpec.auditFileStorage.storageClassName, check_dns_subdomain},
      {kSpec.auditFileStorage.mountPath, check_lines},
      {.field = each(kSpec.plugins).type, .one_of = "secret|auth|database|kms"},
      {each(kSpec.plugins).image, check_lines},
      {each(kSpec.plugins).command, check_lines},
      {each(kSpec.plugins).version, check_lines},
      {each(kSpec.plugins).binaryName, check_lines},
      {each(kSpec.plugins).sha256sum, check_sha256},
  });
}

void add_operation_rules(FieldTable& table) {
  table.add({
      {kSpec.upgrade.skipChecks, check_upgrade_checks},
      {kSpec.upgrade.jwtAuthRole, check_lines},
      {kSpec.upgrade.image, check_program_image},
      {kSpec.upgrade.requests.retry, check_request},
  });
}

void add_read_replica_rules(FieldTable& table) {
  table.add({
      {kSpec.readReplicas.service.ipFamilies, check_ip_families},
      {kSpec.readReplicas.storage.storageClassName, check_dns_subdomain},
      {.field = kSpec.readReplicas.template_.resources, .opaque = true},
      {.field = kSpec.readReplicas.template_.scheduling.tolerations, .opaque = true},
      {.field = kSpec.readReplicas.template_.scheduling.affinity, .opaque = true},
      {.field = kSpec.readReplicas.template_.scheduling.topologySpreadConstraints, .opaque = true},
  });
}

void add_blue_green_rules(FieldTable& table) {
  table.add({
      {kSpec.breakGlassAck, check_lines},
      {kSpec.upgrade.requests.promote, check_request},
      {kSpec.upgrade.requests.rollback, check_request},
      {kSpec.upgrade.blueGreen.maxJobFailures, check_not_negative},
      {kSpec.upgrade.blueGreen.retiredDataHold, check_duration},
      {kSpec.upgrade.blueGreen.verification.minSyncDuration, check_duration},
      {kSpec.upgrade.blueGreen.verification.prePromotionHook.image, check_lines},
      {kSpec.upgrade.blueGreen.verification.prePromotionHook.timeoutSeconds, check_not_negative},
  });
}

void add_seal_rules(FieldTable& table) {
  table.add({
      {.field = kSpec.unseal.azureKeyVault.authMethod, .opaque = true},
      {.field = kSpec.unseal.azureKeyVault.workloadIdentity, .opaque = true},
      {.field = kSpec.unseal.kmip.encryptAlg, .opaque = true},
      {.field = kSpec.unseal.pkcs11.runtime, .opaque = true},
      {.field = kSpec.unseal.pkcs11.rsaOAEPHash, .opaque = true},
      {.field = kSpec.unseal.kms.config, .opaque = true},
  });
}

FieldTable make_spec_fields() {
  FieldTable table(schema::cluster_spec_types());
  add_general_rules(table);
  add_security_rules(table);
  add_seal_rules(table);
  add_self_init_rules(table);
  add_configuration_rules(table);
  add_observability_rules(table);
  add_network_rules(table);
  add_move_rules(table);
  add_restore_from_rules(table);
  add_listener_rules(table);
  add_pod_extra_rules(table);
  add_read_replica_rules(table);
  add_operation_rules(table);
  add_blue_green_rules(table);
  add_backup_rules(table);
  add_image_policy_rules(table, kSpec.imageVerification);
  add_image_policy_rules(table, kSpec.operatorImageVerification);
  add_audit_device_rules(table, each(kSpec.audit));
  add_audit_device_rules(table, each(kSpec.selfInit.requests).auditDevice);
  return table;
}

Shape opaque_shape(Shape shape) {
  if (shape == Shape::Object || shape == Shape::TextMap) {
    return Shape::Tree;
  }
  return shape == Shape::Objects ? Shape::Trees : shape;
}

}  // namespace

FieldTable::FieldTable(std::span<const schema::FieldType> types) {
  for (const schema::FieldType& type : types) {
    rows_.emplace(type.path, FieldRow{.shape = type.shape, .one_of = type.one_of});
  }
}

void FieldTable::add(std::initializer_list<FieldRule> rules) {
  for (const FieldRule& rule : rules) {
    const std::string path = path_of(rule.field);
    const auto found = rows_.find(path);
    if (found == rows_.end()) {
      throw std::logic_error("the path of a field rule must start at spec: " + path);
    }
    FieldRow& row = found->second;
    row = {.shape = rule.opaque ? opaque_shape(row.shape) : row.shape,
           .refused = rule.refused,
           .always_counts = rule.always_counts,
           .one_of = rule.opaque || !rule.one_of.empty() ? rule.one_of : row.one_of,
           .message = rule.message,
           .check = rule.check};
  }
}

const FieldRow* FieldTable::find(std::string_view pattern) const {
  const auto found = rows_.find(pattern);
  return found == rows_.end() ? nullptr : &found->second;
}

const FieldTable& spec_fields() {
  // Leaked on purpose: nothing may outlive them at exit.
  static const FieldTable* const table = new FieldTable(make_spec_fields());
  return *table;
}

}  // namespace baokeeper::api
