#include "pod_trouble.hpp"

#include "baokeeper/servers/judge.hpp"

#include <algorithm>
#include <array>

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
  const auto words = message.empty() ? reason : message;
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

std::optional<PodTrouble> waiting(const kube::Object& pod) {
  for (const auto* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const auto& entry : kube::array_at(pod, {"status", list})) {
      const auto* container = entry.if_object();
      const auto reason = container == nullptr
                              ? std::string_view()
                              : text_at(*container, {"state", "waiting", "reason"});
      if (reason.empty() || one_of(reason, kOnItsWay)) {
        continue;
      }
      const auto message = text_at(*container, {"state", "waiting", "message"});
      const bool by_node = servers::node_is_to_blame(reason, message);
      return one_of(reason, kPullReasons) && !by_node
                 ? PodTrouble{PodTroubleKind::CannotPull,
                              with_words("its image " +
                                             std::string(text_at(*container, {"image"})) +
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
  }
  return std::nullopt;
}

}  // namespace

std::optional<PodTrouble> trouble_of(const kube::Object& pod) {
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
  const auto& containers = kube::array_at(pod, {"status", "containerStatuses"});
  const auto* first = containers.empty() ? nullptr : containers.front().if_object();
  return first == nullptr ? kNone : kube::object_at(*first, {"state", "terminated"});
}

}  // namespace baokeeper::operations
