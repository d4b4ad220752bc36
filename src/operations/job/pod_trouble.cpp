#include "pod_trouble.hpp"

#include "baokeeper/api/job_containers.hpp"
#include "baokeeper/base/lost_pod.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/read.hpp"

#include <algorithm>
#include <array>
#include <vector>

namespace baokeeper::operations {
namespace {

using PodTroubleKind = PodTrouble::Kind;
using kube::text_at;

// Reasons with which a kubelet waits. Source: pkg/kubelet/images/types.go,
// kuberuntime_container.go.
constexpr std::array<std::string_view, 8> kPullReasons{"ErrImagePull",
                                                       "ImagePullBackOff",
                                                       "InvalidImageName",
                                                       "ImageInspectError",
                                                       "ErrImageNeverPull",
                                                       "RegistryUnavailable",
                                                       "SignatureValidationFailed",
                                                       "ImageNotAvailable"};
constexpr std::array<std::string_view, 2> kOnItsWay{"ContainerCreating", "PodInitializing"};

template <std::size_t kSize>
bool one_of(std::string_view word, const std::array<std::string_view, kSize>& words) {
  return std::ranges::find(words, word) != words.end();
}

std::string with_words(std::string sentence, std::string_view reason, std::string_view message) {
  auto words = message.empty() ? reason : message;
  words = words.substr(0, words.find_last_not_of(". \n") + 1);  // callers end the sentence
  return words.empty() ? sentence : sentence + ": " + std::string(words);
}

std::optional<PodTrouble> unscheduled(const kube::Object& pod) {
  for (const auto& entry : kube::array_at(pod, {"status", "conditions"})) {
    const auto* condition = entry.if_object();
    if (condition != nullptr && text_at(*condition, {"type"}) == "PodScheduled" &&
        text_at(*condition, {"status"}) == "False") {
      return PodTrouble{PodTroubleKind::NeverScheduled,
                        with_words("no node takes its pod",
                                   text_at(*condition, {"reason"}),
                                   text_at(*condition, {"message"}))};
    }
  }
  return std::nullopt;
}

/// The status of our container; null while the kubelet has written none.
const kube::Object* own_container(const kube::Object& pod) {
  const auto& containers = kube::array_at(pod, {"status", "containerStatuses"});
  for (const auto& entry : containers) {
    const auto* container = entry.if_object();
    if (container != nullptr &&
        (containers.size() == 1 || one_of(text_at(*container, {"name"}), api::kJobContainers))) {
      return container;
    }
  }
  return nullptr;
}

/// Ours, and the init containers, which keep it from starting. A sidecar's failures are its own.
std::vector<const kube::Object*> deciding_containers(const kube::Object& pod) {
  std::vector<const kube::Object*> containers;
  const auto* own = own_container(pod);
  if (own == nullptr || kube::object_at(*own, {"state", "running"}).empty()) {
    for (const auto& entry : kube::array_at(pod, {"status", "initContainerStatuses"})) {
      containers.push_back(entry.if_object());
    }
  }
  containers.push_back(own);
  std::erase(containers, nullptr);
  return containers;
}

std::optional<PodTrouble> waiting(const kube::Object& pod) {
  for (const auto* container : deciding_containers(pod)) {
    const auto reason = text_at(*container, {"state", "waiting", "reason"});
    if (reason.empty() || one_of(reason, kOnItsWay)) {
      continue;
    }
    const auto message = text_at(*container, {"state", "waiting", "message"});
    const bool by_node = servers::node_is_to_blame(Reason::from_text(reason), message);
    return one_of(reason, kPullReasons) && !by_node
               ? PodTrouble{PodTroubleKind::CannotPull,
                            with_words("its image " + std::string(text_at(*container, {"image"})) +
                                           " cannot be pulled (" + std::string(reason) + ")",
                                       "",
                                       message)}
               : PodTrouble{
                     PodTroubleKind::CannotStart,
                     with_words("its container cannot be started (" + std::string(reason) + ")",
                                "",
                                message),
                     by_node};
  }
  return std::nullopt;
}

}  // namespace

bool is_lost(const kube::Object& pod) {
  // A pod that was never Ready shows it only by the reason of its eviction.
  const auto blames_node = [](const kube::json::value& condition) {
    return condition.is_object() &&
           text_at(condition.get_object(), {"reason"}) == "DeletionByTaintManager";
  };
  return kube::is_deleting(pod) && !work_has_ended(pod) &&
         (lost_since(pod) ||
          std::ranges::any_of(kube::array_at(pod, {"status", "conditions"}), blames_node));
}

std::optional<PodTrouble> trouble_of(const kube::Object& pod) {
  if (is_lost(pod)) {
    return PodTrouble{PodTroubleKind::NodeLost,
                      "its pod was given up, because node " +
                          std::string(text_at(pod, {"spec", "nodeName"})) + " is not available"};
  }
  const auto phase = text_at(pod, {"status", "phase"});
  const auto reason = text_at(pod, {"status", "reason"});
  if (phase == "Failed" && !reason.empty()) {
    // The kubelet's own verdict on the pod: Evicted, Preempting, OutOfcpu, NodeAffinity,
    // Shutdown...
    return PodTrouble{PodTroubleKind::Evicted,
                      with_words("its node put the pod out (" + std::string(reason) + ")",
                                 "",
                                 text_at(pod, {"status", "message"}))};
  }
  if (phase == "Succeeded" || phase == "Failed") {
    return std::nullopt;
  }
  if (auto found = unscheduled(pod)) {
    return found;
  }
  return waiting(pod);
}

const kube::Object& termination_of(const kube::Object& pod) {
  static const kube::Object kNone;
  const auto* own = own_container(pod);
  return own == nullptr ? kNone : kube::object_at(*own, {"state", "terminated"});
}

bool work_has_ended(const kube::Object& pod) {
  const auto phase = text_at(pod, {"status", "phase"});
  return phase == "Succeeded" || phase == "Failed" || !termination_of(pod).empty();
}

std::string failure_before_start(const kube::Object& pod) {
  for (const auto& entry : kube::array_at(pod, {"status", "initContainerStatuses"})) {
    const auto* container = entry.if_object();
    const auto code =
        container == nullptr ? 0 : kube::number_at(*container, {"state", "terminated", "exitCode"});
    if (code != 0 && text_at(pod, {"status", "phase"}) == "Failed") {
      return "its init container " + std::string(text_at(*container, {"name"})) +
             " ended with exit code " + std::to_string(code);
    }
  }
  return {};
}

}  // namespace baokeeper::operations
