// What the accesses and configurations of the clusters say. A right that is withdrawn and still
// works counts as broken, unless the operator is revoking it. Pure.
#include "../access/manifests.hpp"
#include "findings.hpp"

namespace baokeeper::plugin {

Findings look_at_manifests(const kube::json::array& objects,
                           const std::vector<std::string>& notes) {
  constexpr std::size_t kMostShown = 10;
  const Manifests all = judge_manifests(objects);
  Findings found;
  for (const auto* some : {&all.failing, &all.lasting}) {
    for (const Warning& one : *some) {
      found.push_back({keeps_a_right(one) && one.reason != "Revoking" ? Grade::Broken : Grade::Look,
                       "manifests",
                       one.type + ", " + std::string(one.reason) + ": " + one.message,
                       {}});
    }
  }
  if (found.size() > kMostShown) {
    const std::size_t more = found.size() - kMostShown;
    found.resize(kMostShown);
    found.push_back({Grade::Look,
                     "manifests",
                     std::to_string(more) + " more have something to say.",
                     "kubectl get openbaoconfigurations,openbaoaccesses --all-namespaces"});
  }
  for (const std::string& note : notes) {
    found.push_back({Grade::Look, "manifests", note, {}});
  }
  return found;
}

}  // namespace baokeeper::plugin
