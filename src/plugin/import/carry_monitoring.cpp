// The chart's ServiceMonitor and its snapshot agent.
#include "draft.hpp"

namespace baokeeper::plugin::chart {

void carry_metrics(Draft& draft) {
  const Node monitor = draft.values["serverTelemetry.serviceMonitor"];
  const Node for_all = draft.values["global.serverTelemetry.prometheusOperator"];
  draft.ledger.carried(for_all);
  draft.ledger.carried(monitor["enabled"]);
  if (!for_all.flag() && !is_switched_on(draft, monitor)) {
    return;
  }
  const auto& field = kSpec.observability.metrics.serviceMonitor;
  draft.set(kSpec.observability.metrics.enabled, true);
  draft.set(field.enabled, true);
  draft.set(field.labels, Object{{"release", "prometheus"}});  // the chart's default
  const Mapping keys[] = {
      {"selectors", field.labels},
      {"interval", field.interval},
      {"scrapeTimeout", field.scrapeTimeout},
      {"authorization.credentials.name", field.authorization.credentialsSecret.name}};
  draft.carry(monitor, keys);
  if (monitor["authorization.credentials.name"]) {
    draft.carry(field.authorization.credentialsSecret.key,
                monitor["authorization.credentials.key"]);
    draft.carry(field.authorization.type, monitor["authorization.type"]);
  }
  for (const auto* key : {"tlsConfig", "port", "scheme", "matchLabels"}) {
    draft.ledger.otherwise(monitor[key],
                           "The operator's ServiceMonitor knows its Service and its CA.");
  }
  for (const auto* key : {"metricRelabelings", "relabelings", "scrapeClass", "bearerTokenFile"}) {
    draft.ledger.mark(
        monitor[key],
        Fate::Beside,
        "It changes only what Prometheus does. Write a ServiceMonitor of your own for it.");
  }
}

void carry_backup(Draft& draft) {
  const Node agent = draft.values["snapshotAgent"];
  if (!is_switched_on(draft, agent)) {
    return;
  }
  const auto& target = kSpec.backup.target;
  const Node config = agent["config"];
  draft.origins[path_of(kSpec.backup)] = agent;
  draft.carry(kSpec.backup.schedule,
              json::value(agent["schedule"].text("*/15 * * * *")),
              agent["schedule"]);
  const std::string host = config["s3Host"].text(kFillIn);
  const std::string scheme = has_text(host, "://")                           ? ""
                             : config["s3cmdExtraFlag"].mentions("--no-ssl") ? "http://"
                                                                             : "https://";
  draft.carry(target.endpoint, json::value(scheme + host), config["s3Host"]);
  const std::string uri = config["s3Uri"].text("s3://" + config["s3Bucket"].text(kFillIn));
  const std::string place = uri.substr(uri.starts_with("s3://") ? 5 : 0);
  const auto slash = std::min(place.find('/'), place.size());
  draft.carry(target.bucket,
              json::value(place.substr(0, slash)),
              either(config["s3Uri"], config["s3Bucket"]));
  if (const auto end = place.find_last_not_of('/'); end != std::string::npos && end > slash) {
    draft.carry(
        target.pathPrefix, json::value(place.substr(slash + 1, end - slash)), config["s3Uri"]);
  }
  if (!has_text(host, "amazonaws.com")) {
    draft.set(target.usePathStyle, true);
    draft.note("spec.backup.target.usePathStyle is true, as most stores other than Amazon's need.");
  }
  if (const std::string days = config["s3ExpireDays"].text("14");
      days.size() < 6 && days.find_first_not_of("0123456789") == std::string::npos) {
    draft.carry(kSpec.backup.retention.maxAge,
                json::value(std::to_string(std::stoi(days) * 24) + "h"),
                config["s3ExpireDays"]);
  }
  if (const Node secret = agent["s3CredentialsSecret"];
      secret || !agent["serviceAccount.annotations"]) {
    draft.carry(target.credentialsSecretRef.name, json::value(draft.name + "-store"), secret);
    draft.ask_for_secret(
        draft.name + "-store",
        {{"accessKeyId", {secret.text(), "AWS_ACCESS_KEY_ID", "the access key id"}},
         {"secretAccessKey", {secret.text(), "AWS_SECRET_ACCESS_KEY", "the secret access key"}}},
        "the credentials of the object store");
  } else {
    draft.carry(target.workloadIdentity.serviceAccountAnnotations,
                agent["serviceAccount.annotations"]);
  }
  draft.ledger.otherwise(agent, "The operator's backup Jobs have their own image, login and pods.");
}

}  // namespace baokeeper::plugin::chart
