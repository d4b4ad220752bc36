#include "test_pod.hpp"

#include "../kubectl/api_group.hpp"
#include "../openbao/session.hpp"
#include "../view.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/base/sentences.hpp"

namespace baokeeper::plugin::trial {
namespace {

constexpr std::chrono::milliseconds kPodPollPause{500};

/// The shell waits for input that never comes. The pod has none of the application's labels, so no
/// Service sends it requests.
constexpr std::string_view kPodTemplate = R"({
  "apiVersion": "v1", "kind": "Pod",
  "metadata": {"labels": {"app.kubernetes.io/name": "openbao-access-test"}},
  "spec": {
    "restartPolicy": "Never", "activeDeadlineSeconds": 900, "terminationGracePeriodSeconds": 1,
    "automountServiceAccountToken": false, "enableServiceLinks": false,
    "nodeSelector": {"kubernetes.io/os": "linux"},
    "securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}},
    "containers": [{
      "command": ["sh", "-c", "read -r nothing"], "stdin": true,
      "env": [{"name": "HOME", "value": "/"}, {"name": "BAO_CLIENT_TIMEOUT", "value": "15s"},
              {"name": "BAO_MAX_RETRIES", "value": "0"}],
      "resources": {"requests": {"cpu": "100m", "memory": "128Mi"},
                    "limits": {"cpu": "500m", "memory": "256Mi"}},
      "securityContext": {"allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true,
                          "capabilities": {"drop": ["ALL"]}},
      "volumeMounts": [{"name": "access", "mountPath": "/etc/openbao-access", "readOnly": true}]
    }]
  }})";

struct PodState {
  bool runs = false;
  bool hopeless = false;
  std::string why;
};

PodState state_of_test_pod(const Object& pod) {
  const auto phase = kube::text_at(pod, {"status", "phase"});
  PodState state{.hopeless = phase == "Failed" || phase == "Succeeded",
                 .why = condition_of(pod, "PodScheduled").message};
  for (const auto& status : kube::array_at(pod, {"status", "containerStatuses"})) {
    if (!status.is_object() || kube::text_at(status.get_object(), {"name"}) != kBaoContainer) {
      continue;
    }
    const Object& now = kube::object_at(status.get_object(), {"state"});
    const Object& detail =
        kube::object_at(now, {now.contains("terminated") ? "terminated" : "waiting"});
    const std::string reason(kube::text_at(detail, {"reason"}));
    const std::string message(kube::text_at(detail, {"message"}));
    state.runs = now.contains("running");
    state.hopeless = state.hopeless || now.contains("terminated") ||
                     reason.find("Image") != std::string::npos || reason.ends_with("Error");
    state.why = reason + (message.empty() ? "" : ", " + message);
  }
  state.why = printable(state.why.empty() ? "It is " + std::string(phase) : state.why);
  return state;
}

Error no_pod(std::string words) { return make_error(ErrorKind::Unreachable, std::move(words)); }

}  // namespace

Object test_pod(const Access& access,
                const std::string& name,
                const std::string& image,
                bool fixed_user) {
  Object pod = kube::parse_or_null(kPodTemplate).as_object();
  Object& metadata = kube::make_at(pod, {"metadata"});
  metadata["name"] = name;
  metadata["namespace"] = access.key.namespace_;
  metadata["ownerReferences"].emplace_array().push_back(
      Object{{"apiVersion", access.api_version},
             {"kind", kube::kOpenBaoAccesses.kind},
             {"name", access.key.name},
             {"uid", access.uid}});
  Object& pod_spec = kube::make_at(pod, {"spec"});
  pod_spec["serviceAccountName"] = access.service_account;  // for its image pull secrets
  if (fixed_user) {
    kube::make_at(pod_spec, {"securityContext"})["runAsUser"] = 100;
  }
  Object volume;
  volume["name"] = "access";
  kube::make_at(volume, {"configMap"})["name"] = api::access_map_name(access.key.name);
  pod_spec["volumes"].emplace_array().push_back(std::move(volume));
  Object& container = pod_spec["containers"].as_array().front().as_object();
  container["name"] = kBaoContainer;
  container["image"] = image;
  auto& variables = container["env"].as_array();
  variables.push_back(Object{{"name", "BAO_ADDR"}, {"value", access.address}});
  if (access.has_authority) {
    variables.push_back(Object{{"name", "BAO_CACERT"}, {"value", "/etc/openbao-access/ca.crt"}});
  }
  return pod;
}

TestPod::TestPod(World& world, const Request& request)
    : world_(world), request_(request), name_("openbao-access-test-" + world.token()) {}

TestPod::~TestPod() {
  if (!created_) {
    return;
  }
  const auto answer =
      world_.kubectl.run({"delete", "pod", name_, "--wait=false", "--ignore-not-found"});
  if (!answer.ok()) {
    fail(world_,
         explain(answer, "delete the pod " + name_, repeated_flags(request_)) +
             "\nIt has no token, and ends within 15 minutes.");
  }
}

/// The nodes can pull the servers' image, also where they do not reach the Internet.
std::string TestPod::choose_image(const Access& access) {
  if (request_.has("image")) {
    return request_.flag("image");
  }
  const auto answer = world_.kubectl.run({"get",
                                          full_name(kube::kOpenBaoClusters),
                                          access.cluster.name,
                                          "--namespace=" + access.cluster.namespace_,
                                          "--output=json"});
  const auto parsed = kube::parse_or_null(answer.out);
  const auto image = parsed.is_object() ? text_at(parsed.get_object(),
                                                  schema::kOpenBaoCluster.status.release.image)
                                        : std::string_view();
  const bool has_shell = !image.empty() && image.find("distroless") == std::string_view::npos;
  return std::string(has_shell ? image : kDefaultImage);
}

Result<Done> TestPod::start(const Access& access, std::chrono::seconds limit) {
  const std::string image = choose_image(access);
  const auto create = [&](bool fixed_user) {
    return world_.kubectl.run({"create", "--filename=-"},
                              kube::json::serialize(test_pod(access, name_, image, fixed_user)));
  };
  auto made = create(true);
  if (!made.ok() && made.err.find("security context constraint") != std::string::npos) {
    made = create(false);
  }
  if (!made.ok()) {
    const auto right = missing_right(made);
    return no_pod(right.empty() ? as_sentence(explain(made, "create it", repeated_flags(request_)))
                                : "You may not " + right + " there.");
  }
  created_ = true;
  return await_running(limit);
}

Result<Done> TestPod::await_running(std::chrono::seconds limit) {
  const Time begun = world_.now();
  while (true) {
    const auto answer = world_.kubectl.run({"get", "pod", name_, "--output=json"});
    const auto parsed = kube::parse_or_null(answer.out);
    if (const auto right = missing_right(answer); !right.empty()) {
      return no_pod("You may not " + right + " there.");
    }
    if (!answer.ok() || !parsed.is_object()) {
      return no_pod(as_sentence(explain(answer, "read it", repeated_flags(request_))));
    }
    const PodState state = state_of_test_pod(parsed.get_object());
    if (state.runs) {
      return Done{};
    }
    if (state.hopeless) {
      return no_pod(as_sentence(state.why) + " Name an image that has bao and sh with --image.");
    }
    if (world_.now() - begun >= limit) {
      return no_pod("It did not run after " + span(limit) + ": " + as_sentence(state.why) +
                    " --timeout gives it longer.");
    }
    world_.wait(kPodPollPause);
  }
}

}  // namespace baokeeper::plugin::trial
