// How a new image reaches running servers: a pod pulls it to their nodes, then a patch changes
// theirs.
#include "baokeeper/resources/pod_image.hpp"

#include "../jobs/executor_parts.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/job_containers.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr std::string_view kAction = "pull";
constexpr int kServerUser = 100;  // whom the servers run as: the image must work for that one
constexpr int kMostSeconds = 600;

/// spec.initContainer.image may pin the program of an earlier release, which has no `pod env`. Then
/// the image's shell does the work, unless it is known to have none.
bool uses_shell(const Inputs& inputs, std::string_view image) {
  const auto tag_of = [](const std::string& reference) {
    return reference.substr(reference.rfind(':') + 1);
  };
  const std::string helper = api::init_image(inputs.cluster, inputs.operator_image);
  return tag_of(helper) != tag_of(inputs.operator_image) &&
         image.find("distroless") == std::string_view::npos;
}

}  // namespace

Desired pull_pod(const Inputs& inputs,
                 const Attempt& attempt,
                 std::string_view node,
                 std::string_view image) {
  const auto& cluster = inputs.cluster;
  // The image may have nothing but `bao`, so an init container brings our program. The termination
  // message is the one output that can be read without a right to read logs.
  const std::string program(api::kPodProgram);
  const Object resources = job_resources(cluster, small_resources());
  Object helper{
      {"name", "copy-program"},
      {"image", api::as_verified(cluster, api::init_image(cluster, inputs.operator_image))},
      {"command", array{"/baokeeper"}},
      {"args", texts({"pod", "render", "--copy-to=" + program})},
      {"volumeMounts", array{Object{{"name", "utils"}, {"mountPath", "/utils"}}}},
      {"resources", resources},
      {"securityContext", restricted_container()}};
  Object container{
      {"name", api::kPullContainer},
      {"image", image},
      {"imagePullPolicy", "IfNotPresent"},
      {"command", texts({program})},
      {"args", texts({"pod", "env", "--output=/dev/termination-log", "--", "bao", "version"})},
      {"volumeMounts",
       array{Object{{"name", "utils"}, {"mountPath", "/utils"}, {"readOnly", true}}}},
      {"terminationMessagePolicy", "FallbackToLogsOnError"},
      {"resources", resources},
      {"securityContext", restricted_container()}};
  if (uses_shell(inputs, image)) {
    container["command"] = array{"sh", "-c", "exec bao version > /dev/termination-log"};
    container.erase("args");
  }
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
              {"initContainers", array{std::move(helper)}},
              {"containers", array{std::move(container)}},
              {"volumes", array{Object{{"name", "utils"}, {"emptyDir", Object{}}}}}};
  const auto& pull_secrets = array_at(cluster.spec, schema::kSpec.imagePullSecrets);
  if (!pull_secrets.empty()) {
    spec["imagePullSecrets"] = pull_secrets;
  }
  Object object = new_object(kube::kPods, cluster, pull_pod_name(cluster, node, attempt));
  for (const auto& part : short_lived_metadata(cluster,
                                               api::kPullContainer,
                                               upgrade_labels(cluster),
                                               upgrade_annotations(cluster, kAction, attempt))) {
    kube::make_at(object, {"metadata"})[part.key()] = part.value();
  }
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
