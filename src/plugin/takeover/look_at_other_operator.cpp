#include "../doctor/findings.hpp"

#include "baokeeper/api/other_operator.hpp"
#include "baokeeper/base/manual.hpp"

namespace baokeeper::plugin {
namespace {

using kube::text_at;

std::string short_name(const kube::Object& object) {
  return std::string(text_at(object, {"metadata", "name"}));
}

}  // namespace

kube::json::array own_deployments(const kube::json::array& deployments) {
  kube::json::array own;
  for (const auto& item : deployments) {
    if (api::other_program(item.get_object()) == api::OtherProgram::None) {
      own.push_back(item);
    }
  }
  return own;
}

Findings look_at_other_operator(const kube::json::array& deployments,
                                const kube::json::array& policy_bindings) {
  Findings found;
  const kube::Object* other = nullptr;
  for (const auto& item : deployments) {
    const kube::Object& deployment = item.get_object();
    if (api::other_program(deployment) == api::OtherProgram::Controller &&
        kube::number_at(deployment, {"spec", "replicas"}, 1) > 0) {
      other = &deployment;
    }
  }
  const bool alone = own_deployments(deployments).empty();
  if (alone && other != nullptr) {
    found.push_back({Grade::Look,
                     "operator",
                     "Deployment " + short_name(*other) + " in " +
                         std::string(text_at(*other, {"metadata", "namespace"})) +
                         ", of another operator, looks after the clusters.",
                     "What becomes of them with Baokeeper: kubectl baokeeper takeover"});
  }
  if (alone) {
    return found;
  }
  if (other != nullptr) {
    found.push_back({Grade::Broken,
                     "other operator",
                     "Deployment " + short_name(*other) + " in " +
                         std::string(text_at(*other, {"metadata", "namespace"})) +
                         " is another operator of the same clusters: each undoes what the other "
                         "does.",
                     "Let Baokeeper take over, as " + manual_page("docs/takeover.md") +
                         " says: helm upgrade with takeOver=true."});
    return found;
  }
  std::string names;
  for (const auto& item : policy_bindings) {
    if (api::is_others_policy(item.get_object())) {
      names += " " + short_name(item.get_object());
    }
  }
  if (!names.empty()) {
    found.push_back(
        {Grade::Broken,
         "admission",
         "Admission policies that another operator left behind refuse what Baokeeper "
         "writes.",
         "Take them out of force:\nkubectl delete validatingadmissionpolicybindings" + names});
  }
  return found;
}

}  // namespace baokeeper::plugin
