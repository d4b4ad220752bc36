// The pod from which the move reaches the old servers. It runs the operator's image beside them,
// has no token of Kubernetes mounted, and gets tokens and keys only on the standard input of each
// step. It outlives an interrupted run, because it may be carrying an outage through.
#include "../view.hpp"
#include "move.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/lost_pod.hpp"
#include "baokeeper/base/sentences.hpp"

namespace baokeeper::plugin::moving {
namespace {

/// As long as the pod lives. With a limit, kubectl's words about exit codes stay off the terminal.
constexpr std::chrono::hours kStepLimit{24};
/// A pod whose node has died does not answer, and clients may be waiting.
constexpr std::chrono::seconds kLookLimit{10};
constexpr int kMoverUser = 1000;

constexpr std::string_view kMoverPod = R"({
  "apiVersion": "v1", "kind": "Pod",
  "metadata": {"annotations": {"karpenter.sh/do-not-disrupt": "true",
                               "cluster-autoscaler.kubernetes.io/safe-to-evict": "false"}},
  "spec": {
    "restartPolicy": "Never", "activeDeadlineSeconds": 86400, "terminationGracePeriodSeconds": 1,
    "automountServiceAccountToken": false, "enableServiceLinks": false,
    "nodeSelector": {"kubernetes.io/os": "linux"},
    "securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}},
    "volumes": [{"name": "work", "emptyDir": {}},
                {"name": "kubernetes",
                 "projected": {"sources": [{"configMap": {"name": "kube-root-ca.crt"}}]}}],
    "containers": [{
      "name": "mover", "command": ["/baokeeper", "mover", "serve"],
      "env": [{"name": "POD_IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}}],
      "resources": {"requests": {"cpu": "100m", "memory": "128Mi", "ephemeral-storage": "4Gi"},
                    "limits": {"cpu": "2", "memory": "1Gi"}},
      "securityContext": {"allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true,
                          "capabilities": {"drop": ["ALL"]}},
      "volumeMounts": [{"name": "work", "mountPath": "/work"},
                       {"name": "kubernetes", "mountPath": "/kubernetes", "readOnly": true}]
    }]
  }})";

Result<std::string> operator_image(Move& move) {
  if (move.request.has("image")) {
    return move.request.flag("image");
  }
  const auto text = kubectl_in(move,
                               {},
                               {"get",
                                "deployments.apps",
                                "--all-namespaces",
                                "--selector=app.kubernetes.io/name=openbao-operator,app.kubernetes."
                                "io/component=controller",
                                "--output=json"},
                               "find the operator");
  const json::value list = kube::parse_or_null(text ? *text : "");
  for (const chart::Node& deployment : chart::Node{&list, {}, {}}["items"].items()) {
    for (const chart::Node& container : deployment["spec.template.spec.containers"].items()) {
      for (const chart::Node& variable : container["env"].items()) {
        if (variable["name"].text() == "BAOKEEPER_IMAGE") {
          return variable["value"].text();
        }
      }
    }
  }
  return stopped(
      (text ? "Baokeeper is not installed here. Install it first." : text.error().message) +
      " If it runs, name its image with --image.");
}

Result<Done> create_mover(Move& move, Object pod) {
  const auto create = [&] {
    return kubectl_in(move,
                      move.mover_namespace,
                      {"create", "--filename=-"},
                      "create pod " + kube::key_of(pod).name,
                      json::serialize(pod));
  };
  auto made = create();
  if (!made && chart::has_text(made.error().message, "security context constraint")) {
    kube::make_at(pod, {"spec", "securityContext"}).erase("runAsUser");  // OpenShift chooses it
    made = create();
  }
  if (!made && chart::has_text(made.error().message, "ephemeral-storage")) {  // a quota, or a limit
    Object& container = kube::make_at(pod, {"spec"})["containers"].as_array().front().as_object();
    kube::make_at(container, {"resources", "requests"}).erase("ephemeral-storage");
    made = create();
  }
  // The first of two attempts may have had its effect.
  return made || chart::has_text(made.error().message, "already exists") ? Result<Done>(Done{})
                                                                         : made.error();
}

/// "" once it runs.
Result<std::string> tend_mover(Move& move, const Object& wanted, bool& created) {
  const std::string name = kube::key_of(wanted).name;
  const auto pod = read_object(move, move.mover_namespace, "pod", name);
  RETURN_IF_ERROR(pod);
  const auto phase = kube::text_at(*pod, {"status", "phase"});
  const bool ended = phase == "Failed" || phase == "Succeeded";
  if (created && (ended || pod->empty())) {
    return stopped("Pod " + name + " with image " + move.image +
                   " has ended at once. The operator must be of the same release as this plugin.");
  }
  Result<Done> done = Done{};
  if (pod->empty()) {
    done = create_mover(move, wanted);
    created = done.ok();
  } else if (kube::label_of(*pod, "app.kubernetes.io/name") != "baokeeper-mover") {
    return stopped("The move needs the name of pod " + name + ", which is somebody else's.");
  } else if (lost_since(*pod)) {
    // No kubelet would confirm its end. If it is only cut off, it has lost its rights on return.
    const auto removed =
        kubectl_in(move,
                   move.mover_namespace,
                   {"delete", "pod/" + name, "--force", "--grace-period=0", "--ignore-not-found"},
                   "delete pod " + name + ", whose node does not respond");
    RETURN_IF_ERROR(removed);
    created = false;
    return "Pod " + name + " is made again.";
  } else if (ended || (!created && wanted.at("spec").at("volumes").as_array().size() >
                                       kube::array_at(*pod, {"spec", "volumes"}).size())) {
    // That of an earlier release of the plugin cannot carry an outage through.
    done = remove_objects(move, move.mover_namespace, {"pod/" + name});
  }
  RETURN_IF_ERROR(done);
  if (phase == "Running" && !kube::is_deleting(*pod)) {
    return std::string();
  }
  return "Pod " + name + " does not run yet. " + pod_trouble(*pod);
}

}  // namespace

std::string pod_trouble(const Object& pod) {
  std::string why = condition_of(pod, "PodScheduled").message;
  const json::value tree = pod;
  for (const chart::Node& status : chart::Node{&tree, {}, {}}["status.containerStatuses"].items()) {
    why += status["state.waiting.message"].text();
  }
  return why;
}

Object mover_selector(const Move& move) {
  return {{"matchLabels",
           Object{{"app.kubernetes.io/name", "baokeeper-mover"},
                  {"app.kubernetes.io/instance", record_name(move)}}}};
}

Object mover_pod_of(const Move& move, const std::string& name) {
  Object pod = kube::parse_or_null(kMoverPod).as_object();
  kube::make_at(pod, {"metadata"})["name"] = name;
  kube::make_at(pod, {"metadata"})["labels"] = mover_selector(move)["matchLabels"];
  Object& spec = kube::make_at(pod, {"spec"});
  spec["containers"].as_array().front().as_object()["image"] = move.image;
  kube::make_at(spec, {"securityContext"})["runAsUser"] = kMoverUser;
  // It may run where the servers may.
  const Object& wanted = kube::object_at(move.manifest, {"spec"});
  spec["imagePullSecrets"] = array_at(wanted, schema::kSpec.imagePullSecrets);
  spec["tolerations"] = array_at(wanted, schema::kSpec.scheduling.tolerations);
  return pod;
}

Result<Done> start_pod(Move& move, const Object& pod) {
  bool created = false;
  return await(move, [&] { return tend_mover(move, pod, created); });
}

Result<Done> start_mover(Move& move) {
  auto image = operator_image(move);
  RETURN_IF_ERROR(image);
  move.image = std::move(*image);
  move.mover_namespace = move.old.namespace_;
  // A check must not disturb the pod of a move that runs.
  const std::string name =
      record_name(move) + (move.request.has("check") ? "-check-" + move.world.token() : "r");
  auto started = start_pod(move, mover_pod_of(move, name));
  // One that is somebody else's must not be deleted.
  move.mover_pod = started || started.is(ErrorKind::Timeout) ? name : "";
  return started;
}

void stop_mover(Move& move) {
  if (move.mover_pod.empty()) {
    return;
  }
  if (move.begun) {
    const auto outage = run_step(move, "outage", {});
    if (outage ? kube::flag_at(*outage, {"running"}) : outage.is(ErrorKind::Unknown)) {
      return;
    }
  }
  const auto removed = remove_objects(move, move.mover_namespace, {"pod/" + move.mover_pod});
  if (!removed && !removed.is(ErrorKind::AlreadyExists)) {
    say(move, removed.error().message + " It ends by itself within a day.");
  }
  move.mover_pod.clear();
}

Object order_for_old(const Move& move) {
  return {{"addresses", json::value_from(move.old.addresses)},
          {"ca", move.ca},
          {"serverName", move.old.server_name},
          {"token", move.token.reveal()}};
}

Result<Object> run_step_at(Move& move,
                           const StepPlace& place,
                           const std::string& step,
                           const Object& order) {
  Call call{{"exec", place.pod, "--container=" + place.container, "--stdin"},
            json::serialize(order),
            place.limit.count() > 0 ? place.limit : kStepLimit};
  if (!place.namespace_.empty()) {
    call.words.push_back("--namespace=" + place.namespace_);
  }
  call.words.insert(call.words.end(), {"--", place.program, "mover", step});
  const Answer answer = move.world.kubectl.run(std::vector(1, call)).front();
  const auto parsed = kube::parse_or_null(answer.out);
  if (!parsed.is_object()) {
    const std::string words =
        explain(answer, "run a command in pod " + place.pod, repeated_flags(move.request));
    return make_error(ErrorKind::Unknown, as_sentence(words));
  }
  if (const auto failure = kube::text_at(parsed.get_object(), {"failure"}); !failure.empty()) {
    return stopped(as_sentence(printable(failure)));
  }
  return parsed.get_object();
}

Result<Object> run_step(Move& move, const std::string& step, const Object& order) {
  const auto limit = step == "outage" ? kLookLimit : kStepLimit;
  return run_step_at(
      move, {move.mover_pod, move.mover_namespace, "mover", "/baokeeper", limit}, step, order);
}

}  // namespace baokeeper::plugin::moving
