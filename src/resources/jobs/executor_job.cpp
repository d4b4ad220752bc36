#include "../metadata.hpp"
#include "../server/placement.hpp"
#include "executor_parts.hpp"

#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/job_containers.hpp"
#include "baokeeper/api/names.hpp"

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr std::string_view kStepDown = "step-down";
constexpr std::string_view kTokenDirectory = "/var/run/secrets/tokens";
constexpr std::string_view kTokenFile = "openbao-token";
constexpr std::string_view kJobTlsDirectory = "/etc/bao/tls";
constexpr int kExecutorTokenSeconds = 3600;
constexpr int kGroupRead = 0440;  // the token belongs to root and the pod's group
constexpr int kExecutorKeepSeconds = 3600;
constexpr int kExecutorUser = 1000;
// Above the action's own deadline: that one ends with words, this one without.
constexpr int kExecutorStartSeconds = 300;

array mounts(const api::Cluster& cluster) {
  array list{Object{{"name", kTokenFile}, {"mountPath", kTokenDirectory}, {"readOnly", true}}};
  if (cluster.tls_enabled()) {
    list.push_back(Object{{"name", "tls-ca"}, {"mountPath", kJobTlsDirectory}, {"readOnly", true}});
  }
  return list;
}

array volumes(const Inputs& inputs) {
  const auto& cluster = inputs.cluster;
  Object token{{"path", kTokenFile},
               {"audience", api::executor_audience(cluster, inputs.oidc.default_audience)},
               {"expirationSeconds", kExecutorTokenSeconds}};
  array list{Object{{"name", kTokenFile},
                    {"projected",
                     {{"defaultMode", kGroupRead},
                      {"sources", array{Object{{"serviceAccountToken", std::move(token)}}}}}}}};
  if (cluster.tls_enabled()) {
    // Only the certificate: the Secret holds the authority's key too.
    list.push_back(Object{{"name", "tls-ca"},
                          {"secret",
                           {{"secretName", api::tls_ca_name(cluster)},
                            {"defaultMode", kGroupRead},
                            {"items", array{Object{{"key", "ca.crt"}, {"path", "ca.crt"}}}}}}});
  }
  return list;
}

array arguments(const Inputs& inputs, const Attempt& attempt, const ExecutorJob& job) {
  const auto& cluster = inputs.cluster;
  std::vector<std::string> args{"job",
                                std::string(job.action),
                                "--operation=" + attempt.operation,
                                "--namespace=" + cluster.key.namespace_,
                                "--cluster=" + cluster.key.name};
  args.insert(args.end(), job.arguments.begin(), job.arguments.end());
  args.push_back("--role=" + api::executor_role(cluster));
  add_mount_argument(args, cluster);
  args.push_back(cluster.tls_enabled() ? "--server-name=" + api::tls_server_name(cluster)
                                       : "--no-tls");
  args.push_back("--timeout=" + std::to_string(job.timeout_seconds) + "s");
  return texts(args);
}

}  // namespace

Desired upgrade_service_account(const api::Cluster& cluster) {
  Object object =
      new_object(kube::kServiceAccounts, cluster, api::upgrade_service_account_name(cluster));
  object["automountServiceAccountToken"] = false;
  return sealed(kube::kServiceAccounts, std::move(object));
}

Desired step_down_job(const Inputs& inputs,
                      const Attempt& attempt,
                      std::string_view pod,
                      int timeout_seconds) {
  ExecutorJob job{
      .name = executor_job_name(inputs.cluster, kStepDown, attempt),
      .action = kStepDown,
      .annotations = {},
      .arguments = {"--servers=" + std::to_string(inputs.replicas), "--pod=" + std::string(pod)},
      .timeout_seconds = timeout_seconds};
  const std::string set = api::stateful_set_name(inputs.cluster);
  if (set != inputs.cluster.key.name) {
    job.arguments.push_back("--stateful-set=" + set);
  }
  return executor_job(inputs, attempt, std::move(job));
}

Desired executor_job(const Inputs& inputs, const Attempt& attempt, ExecutorJob job) {
  const auto& cluster = inputs.cluster;
  Object container{
      {"name", api::kExecutorContainer},
      {"image", api::as_verified(cluster, api::executor_image(cluster, inputs.operator_image))},
      {"command", array{"/baokeeper"}},
      {"args", arguments(inputs, attempt, job)},
      {"volumeMounts", mounts(cluster)},
      {"terminationMessagePolicy", "FallbackToLogsOnError"},
      {"resources", job_resources(inputs.cluster, small_resources())},
      {"securityContext", restricted_container()}};
  Object spec{{"serviceAccountName", api::upgrade_service_account_name(cluster)},
              {"automountServiceAccountToken", false},
              {"enableServiceLinks", false},
              {"restartPolicy", "Never"},
              {"securityContext", restricted_pod(inputs, kExecutorUser)},
              {"containers", array{std::move(container)}},
              {"volumes", volumes(inputs)}};
  const auto& pull_secrets = array_at(cluster.spec, schema::kSpec.imagePullSecrets);
  if (!pull_secrets.empty()) {
    spec["imagePullSecrets"] = pull_secrets;
  }
  place_job(spec, cluster);
  Object object = new_object(kube::kJobs, cluster, job.name);
  Object& metadata = kube::make_at(object, {"metadata"});
  metadata["labels"] = upgrade_labels(cluster);
  Object annotations = upgrade_annotations(cluster, job.action, attempt);
  for (auto& entry : job.annotations) {
    annotations[entry.key()] = entry.value();
  }
  metadata["annotations"] = annotations;
  object["spec"] = {
      {"backoffLimit", 0},
      {"activeDeadlineSeconds", job.timeout_seconds + kExecutorStartSeconds},
      {"ttlSecondsAfterFinished", kExecutorKeepSeconds},
      {"template",
       {{"metadata",
         short_lived_metadata(
             cluster, api::kExecutorContainer, upgrade_labels(cluster), std::move(annotations))},
        {"spec", std::move(spec)}}}};
  return sealed(kube::kJobs, std::move(object));
}

}  // namespace baokeeper::resources
