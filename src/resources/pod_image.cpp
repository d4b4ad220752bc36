// How a new image reaches running servers: a pod pulls it to their nodes, then a patch changes
// theirs.
#include "baokeeper/resources/pod_image.hpp"

#include "executor_parts.hpp"
#include "metadata.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr std::string_view kAction = "pull";
constexpr int kServerUser = 100;  // whom the servers run as: the image must work for that one
constexpr int kMostSeconds = 600;

}  // namespace

Desired pull_pod(const Inputs& inputs,
                 const Attempt& attempt,
                 std::string_view node,
                 std::string_view image) {
  const auto& cluster = inputs.cluster;
  // OpenBao's images start with a shell script, so there is a shell. The termination message is the
  // one output that can be read without a right to read logs.
  Object container{{"name", kAction},
                   {"image", image},
                   {"imagePullPolicy", "IfNotPresent"},
                   {"command", array{"sh", "-c", "exec bao version > /dev/termination-log"}},
                   {"terminationMessagePolicy", "FallbackToLogsOnError"},
                   {"resources", job_resources(cluster, small_resources())},
                   {"securityContext", restricted_container()}};
  // The servers' account exists, and a registry's login that was added to it serves this pod too.
  // nodeName and not an affinity: a server runs there already, whatever the scheduler thinks of
  // another pod, and a cordoned node needs the image as well.
  Object spec{{"nodeName", node},
              {"serviceAccountName", api::service_account_name(cluster)},
              {"automountServiceAccountToken", false},
              {"enableServiceLinks", false},
              {"restartPolicy", "Never"},
              {"activeDeadlineSeconds", kMostSeconds},
              {"terminationGracePeriodSeconds", 1},
              {"tolerations", array{Object{{"operator", "Exists"}}}},
              {"securityContext", restricted_pod(inputs, kServerUser)},
              {"containers", array{std::move(container)}}};
  const auto& pull_secrets = kube::array_at(cluster.spec, {"imagePullSecrets"});
  if (!pull_secrets.empty()) {
    spec["imagePullSecrets"] = pull_secrets;
  }
  Object object = new_object(kube::kPods, cluster, pull_pod_name(cluster, node, attempt));
  Object& metadata = kube::make_at(object, {"metadata"});
  metadata["labels"] = upgrade_labels(cluster);
  metadata["annotations"] = upgrade_annotations(cluster, kAction, attempt);
  object["spec"] = std::move(spec);
  return sealed(kube::kPods, std::move(object));
}

kube::Object with_server_image(const kube::Ref& pod,
                               const std::string& uid,
                               const std::string& image,
                               const std::string& revision) {
  kube::Object body;
  body["apiVersion"] = pod.resource.api_version();
  body["kind"] = std::string(pod.resource.kind);
  kube::Object& metadata = kube::make_at(body, {"metadata"});
  metadata["name"] = pod.key.name;
  metadata["namespace"] = pod.key.namespace_;
  metadata["uid"] = uid;
  kube::make_at(metadata, {"labels"})[api::kControllerRevisionLabel] = revision;
  kube::make_at(body, {"spec"})["containers"] = kube::json::array{
      kube::Object{{"name", std::string(api::kServerContainer)}, {"image", image}}};
  return body;
}

}  // namespace baokeeper::resources
