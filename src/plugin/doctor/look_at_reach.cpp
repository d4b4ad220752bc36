// How far the operators reach: too far is a risk, and not far enough leaves a cluster silent.
#include "../watched.hpp"
#include "findings.hpp"

#include "baokeeper/base/manual.hpp"

namespace baokeeper::plugin {
namespace {

Finding about_reach(const kube::Object& deployment, const Namespaces& names) {
  const auto key = kube::key_of(deployment);
  const std::string selector =
      printable(operator_setting(deployment, "--watch-label-selector", "WATCH_LABEL_SELECTOR"));
  const std::string words = key.name + " in " + key.namespace_ + " watches " +
                            (names.empty() ? "every namespace" : namespaces_text(names)) +
                            (selector.empty() ? "" : ", for clusters with the labels " + selector);
  if (!names.empty() && !names.contains("kube-system")) {
    return {Grade::Good, "its rights", words, {}};
  }
  return {Grade::Look,
          "its rights",
          words +
              ". That takes the rights to create pods and read Secrets in kube-system, which "
              "amount to cluster-admin.",
          "Name only the namespaces of your clusters in the chart's value watchNamespaces, as " +
              manual_page("docs/install.md") + " says."};
}

}  // namespace

Findings look_at_reach(const kube::json::array& deployments) {
  Findings found;
  for (const auto& item : deployments) {
    if (const auto names = watched_namespaces(item.get_object())) {
      found.push_back(about_reach(item.get_object(), *names));
    }
  }
  return found;
}

Findings look_at_unwatched(const kube::json::array& deployments,
                           const kube::json::array& clusters,
                           const Request& request) {
  Findings found;
  const auto add = [&found](Grade grade, const Absence& absence) {
    if (!absence.empty()) {
      found.push_back({grade, "not watched", absence.words, "To " + absence.advice});
    }
  };
  add(Grade::Broken, unwatched_clusters(deployments, namespaces_of(clusters), request));
  for (const auto& cluster : clusters) {
    add(Grade::Look, unwatched_accesses(deployments, cluster.get_object(), request));
  }
  return found;
}

}  // namespace baokeeper::plugin
