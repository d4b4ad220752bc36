#include "baokeeper/status/workload_status.hpp"

#include "baokeeper/api/kept_fields.hpp"

namespace baokeeper::status {
namespace {

void put(kube::Object& object, std::string_view name, const std::string& value) {
  if (!value.empty()) {
    object[name] = value;
  }
}

std::optional<api::SelfInitRecord> applied_of(const kube::Object& status) {
  api::Cluster cluster;
  cluster.status = status;
  return cluster.self_init_applied();
}

}  // namespace

WorkloadStatus parse_workload_status(const kube::Object& status) {
  const auto text = [&status](std::initializer_list<std::string_view> path) {
    return std::string(kube::text_at(status, path));
  };
  WorkloadStatus parsed;
  parsed.initialized = kube::flag_at(status, {"initialized"});
  parsed.self_initialized = kube::flag_at(status, {"selfInitialized"});
  parsed.initialization_started_at = text({"workload", "initialization", "startedAt"});
  parsed.initialization_volume = text({"workload", "initialization", "volume"});
  parsed.seal_refusal = text({"workload", "initialization", "sealRefusal"});
  parsed.seal_refused_attempt = text({"workload", "initialization", "refusedAttempt"});
  parsed.loss_nonce = text({"workload", "dataLoss", "nonce"});
  parsed.accepted_loss = text({"workload", "dataLoss", "accepted"});
  parsed.self_init_failed_hash = text({"workload", "selfInit", "failedHash"});
  parsed.self_init_attempts =
      static_cast<int>(kube::number_at(status, {"workload", "selfInit", "attempts"}));
  parsed.self_init_at = text({"workload", "selfInit", "at"});
  parsed.self_init_message = text({"workload", "selfInit", "message"});
  parsed.self_init_applied = applied_of(status);
  parsed.seal = text({"workload", "seal"});
  parsed.seal_key_location = text({"workload", "sealKeyLocation"});
  for (const auto& entry : kube::array_at(status, {"workload", "startupSecrets"})) {
    if (const auto* secret = entry.if_object()) {
      parsed.startup_secrets.push_back({std::string(kube::text_at(*secret, {"name"})),
                                        std::string(kube::text_at(*secret, {"digest"})),
                                        std::string(kube::text_at(*secret, {"changedAt"}))});
    }
  }
  parsed.seal_change = api::seal_change(status);
  parsed.key_rotation = api::key_rotation(status);
  parsed.seal_plugin = text({"workload", "sealPlugin"});
  parsed.audit_devices = text({"workload", "auditDevices"});
  parsed.seal_key = text({"workload", "sealKeyFingerprint"});
  parsed.seal_key_id = text({"workload", "sealKeyID"});
  parsed.previous_key_id = text({"workload", "previousKeyID"});
  parsed.replicas = static_cast<int>(kube::number_at(status, {"workload", "replicas"}));
  parsed.autopilot_hash = text({"workload", "autopilotHash"});
  parsed.login_keys = text({"workload", "loginKeysHash"});
  if (!kube::object_at(status, {"workload", "lastError"}).empty()) {
    parsed.last_error = LastError{Reason::from_text(text({"workload", "lastError", "reason"})),
                                  text({"workload", "lastError", "message"}),
                                  text({"workload", "lastError", "at"})};
  }
  parsed.former_uids = api::former_uids(status);
  parsed.returning = api::returning(status);
  parsed.kept_fields = api::kept_fields(status);
  parsed.audit = kube::object_at(status, {"workload", "audit"});
  parsed.images = api::verified_images(status);
  return parsed;
}

kube::Object to_json(const WorkloadStatus& status) {
  kube::Object out;
  if (status.initialized) {
    out["initialized"] = true;
  }
  if (status.self_initialized) {
    out["selfInitialized"] = true;
  }
  kube::Object workload;
  put(workload, "autopilotHash", status.autopilot_hash);
  put(workload, "loginKeysHash", status.login_keys);
  put(workload, "seal", status.seal);
  put(workload, "sealKeyLocation", status.seal_key_location);
  if (!status.startup_secrets.empty()) {
    kube::json::array secrets;
    for (const StartupSecret& secret : status.startup_secrets) {
      kube::Object entry{{"name", secret.name}, {"digest", secret.digest}};
      put(entry, "changedAt", secret.changed_at);
      secrets.emplace_back(std::move(entry));
    }
    workload["startupSecrets"] = std::move(secrets);
  }
  if (status.seal_change) {
    workload["sealChange"] = api::to_json(*status.seal_change);
  }
  if (status.key_rotation) {
    workload["keyRotation"] = api::to_json(*status.key_rotation);
  }
  put(workload, "sealPlugin", status.seal_plugin);
  put(workload, "auditDevices", status.audit_devices);
  put(workload, "sealKeyFingerprint", status.seal_key);
  // Before anything can be sealed with it, its Secret says enough.
  if (status.initialized || !status.initialization_started_at.empty() || !status.seal_key.empty()) {
    put(workload, "sealKeyID", status.seal_key_id);
  }
  put(workload, "previousKeyID", status.previous_key_id);
  if (status.replicas > 0) {
    workload["replicas"] = status.replicas;
  }
  if (!status.initialization_started_at.empty() || !status.seal_refusal.empty()) {
    kube::Object& initialization = kube::make_at(workload, {"initialization"});
    put(initialization, "startedAt", status.initialization_started_at);
    put(initialization, "volume", status.initialization_volume);
    put(initialization, "sealRefusal", status.seal_refusal);
    put(initialization, "refusedAttempt", status.seal_refused_attempt);
  }
  if (!status.loss_nonce.empty() || !status.accepted_loss.empty()) {
    kube::Object& loss = kube::make_at(workload, {"dataLoss"});
    put(loss, "nonce", status.loss_nonce);
    put(loss, "accepted", status.accepted_loss);
  }
  if (!status.self_init_failed_hash.empty()) {
    kube::Object& self_init = kube::make_at(workload, {"selfInit"});
    put(self_init, "failedHash", status.self_init_failed_hash);
    self_init["attempts"] = status.self_init_attempts;
    put(self_init, "at", status.self_init_at);
    put(self_init, "message", status.self_init_message);
  }
  if (status.self_init_applied) {
    kube::Object& applied = kube::make_at(workload, {"selfInit", "applied"});
    put(applied, "hash", status.self_init_applied->hash);
    applied["enabled"] = status.self_init_applied->enabled;
    applied["oidc"] = status.self_init_applied->oidc;
    put(applied, "audience", status.self_init_applied->audience);
  }
  if (status.last_error) {
    kube::Object& error = kube::make_at(workload, {"lastError"});
    put(error, "reason", status.last_error->reason);
    put(error, "message", status.last_error->message);
    put(error, "at", status.last_error->at);
  }
  if (!status.former_uids.empty()) {
    workload["formerUIDs"] = kube::json::value_from(status.former_uids);
  }
  if (status.returning) {
    workload["returning"] = api::to_json(*status.returning);
  }
  if (!status.kept_fields.empty()) {
    workload["keptFields"] = kube::json::value_from(status.kept_fields);
  }
  if (!status.audit.empty()) {
    workload["audit"] = status.audit;
  }
  if (!status.images.empty()) {
    workload["images"] = api::to_json(status.images);
  }
  if (!workload.empty()) {
    out["workload"] = std::move(workload);
  }
  return out;
}

}  // namespace baokeeper::status
