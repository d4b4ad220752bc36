#include "needed_rights.hpp"

#include "baokeeper/kube/object.hpp"

#include <sstream>

namespace baokeeper::plugin {
namespace {

struct ChartRule {
  std::string_view group;
  std::string resources;  // with blanks between
  std::string verbs;
};

std::vector<NeededRight> each_right(const std::vector<ChartRule>& rules) {
  std::vector<NeededRight> all;
  for (const ChartRule& rule : rules) {
    std::istringstream resources(rule.resources);
    for (std::string resource; resources >> resource;) {
      std::istringstream verbs(rule.verbs);
      for (std::string verb; verbs >> verb;) {
        all.push_back({std::string(rule.group), resource, verb});
      }
    }
  }
  return all;
}

}  // namespace

std::vector<NeededRight> rights_in_namespace() {
  const std::string_view ours = kube::kOpenBaoClusters.group;
  const std::string watched = "get list watch create patch delete";
  const std::string by_name = "get create patch delete";
  return each_right({
      {ours, "openbaoclusters openbaorestores", watched},
      {ours, "openbaotenants openbaoaccesses", "list watch"},
      {ours, "openbaoconfigurations", "list watch patch"},
      {ours,
       "openbaoclusters/status openbaorestores/status openbaotenants/status "
       "openbaoaccesses/status openbaoconfigurations/status",
       "patch"},
      {ours, "openbaoclusters/finalizers", "update"},
      {kube::in_other_group(kube::kOpenBaoClusters).group, "openbaoclusters", "get list"},
      {"apps", "statefulsets", watched},
      {"apps", "controllerrevisions", "get"},
      {"", "configmaps services serviceaccounts persistentvolumeclaims", watched},
      {"", "pods", watched + " update"},
      {"", "pods/status", "patch"},
      {"", "secrets", by_name},
      {"rbac.authorization.k8s.io", "roles rolebindings", watched},
      {"networking.k8s.io", "networkpolicies ingresses", watched},
      {"gateway.networking.k8s.io", "httproutes tlsroutes backendtlspolicies", by_name},
      {"monitoring.coreos.com", "servicemonitors", by_name},
      {"external-secrets.io", "secretstores", by_name},
      {"cilium.io", "ciliumnetworkpolicies", by_name},
      {"policy", "poddisruptionbudgets", watched},
      {"batch", "jobs", "get list watch create delete"},
      {"", "resourcequotas", "list"},
      {"events.k8s.io", "events", "create patch"},
  });
}

std::vector<NeededRight> rights_across_namespaces() {
  return each_right({
      {"", "namespaces", "get list"},
      {"", "nodes", "list"},
      {"authentication.k8s.io", "tokenreviews", "create"},
      {"authorization.k8s.io", "subjectaccessreviews", "create"},
  });
}

}  // namespace baokeeper::plugin
