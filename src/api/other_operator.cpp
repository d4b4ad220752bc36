#include "baokeeper/api/other_operator.hpp"

#include "baokeeper/api/names.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

using kube::array_at;
using kube::Object;
using kube::text_at;

/// Where its policies have neither the chart's label nor its prefix: manifests that somebody
/// renamed.
constexpr std::string_view kPolicies[] = {"lock-managed-resource-mutations",
                                          "lock-controller-statefulset-mutations",
                                          "validate-openbaocluster",
                                          "validate-openbaorestore",
                                          "validate-openbao-tenant"};

const Object& first_container(const Object& deployment) {
  static const Object* const none = new Object();
  const auto& all = array_at(deployment, {"spec", "template", "spec", "containers"});
  return all.empty() || !all.front().is_object() ? *none : all.front().get_object();
}

std::string_view word_of(const kube::json::array& words, std::size_t at) {
  return at < words.size() && words[at].is_string() ? std::string_view(words[at].get_string())
                                                    : std::string_view();
}

bool is_others_name(std::string_view name) {
  return name.starts_with("openbao-operator-") ||
         std::any_of(std::begin(kPolicies), std::end(kPolicies), [name](std::string_view known) {
           return name.find(known) != std::string_view::npos;
         });
}

}  // namespace

OtherProgram other_program(const Object& deployment) {
  const auto& command = array_at(first_container(deployment), {"command"});
  if (word_of(command, 0) != "/manager") {
    return OtherProgram::None;
  }
  const bool named = !other_service_account(deployment).empty() ||
                     kube::label_of(deployment, "app.kubernetes.io/name") == "openbao-operator";
  if (!named) {
    return OtherProgram::None;
  }
  const auto program = word_of(command, 1);
  return program == "controller"    ? OtherProgram::Controller
         : program == "provisioner" ? OtherProgram::Provisioner
                                    : OtherProgram::None;
}

std::string_view other_service_account(const Object& deployment) {
  for (const auto& variable : array_at(first_container(deployment), {"env"})) {
    if (variable.is_object() &&
        text_at(variable.get_object(), {"name"}) == "OPERATOR_SERVICE_ACCOUNT_NAME") {
      return text_at(variable.get_object(), {"value"});
    }
  }
  return {};
}

bool is_others_apply(const kube::json::value& entry) {
  return text_at(entry.as_object(), {"manager"}) == kOtherManager &&
         text_at(entry.as_object(), {"operation"}) == "Apply";
}

bool has_others_pods(const Object& stateful_set) {
  return word_of(array_at(first_container(stateful_set), {"command"}), 0) != kPodProgram;
}

bool is_others_policy(const Object& policy_or_binding) {
  return kube::label_of(policy_or_binding, "app.kubernetes.io/name") == "openbao-operator" ||
         is_others_name(text_at(policy_or_binding, {"metadata", "name"})) ||
         is_others_name(text_at(policy_or_binding, {"spec", "policyName"}));
}

}  // namespace baokeeper::api
