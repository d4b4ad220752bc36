// Roles for people, and admission policies.
#include "takeover.hpp"

#include "baokeeper/api/other_operator.hpp"

#include <algorithm>
#include <iterator>

namespace baokeeper::plugin {
namespace {

using kube::text_at;

struct RoleRow {
  std::string_view end;   // of the old role's name
  std::string_view here;  // what our chart appends to the release's name; "" for none
};

constexpr RoleRow kRoles[] = {{"-openbaocluster-admin", "-edit"},
                              {"-openbaocluster-editor", "-edit"},
                              {"-openbaocluster-viewer", "-view"},
                              {"-openbaotenant-editor", "-admin"},
                              {"-openbaocluster-restore", ""},
                              {"-openbaocluster-cloud-identity", ""},
                              {"-openbaocluster-helper-image", ""},
                              {"-openbaocluster-image-trust-roots", ""},
                              {"-openbaocluster-network-publication", ""}};

bool is_of_other_chart(const Object& object) {
  return kube::label_of(object, "helm.sh/chart").starts_with("openbao-operator-") ||
         kube::label_of(object, "app.kubernetes.io/name") == "openbao-operator";
}

std::string bound_by(std::string_view role, const kube::json::array& bindings) {
  std::string text;
  for (const auto& item : bindings) {
    const Object& binding = item.get_object();
    if (text_at(binding, {"roleRef", "kind"}) != "ClusterRole" ||
        text_at(binding, {"roleRef", "name"}) != role || is_of_other_chart(binding)) {
      continue;
    }
    const std::string where(text_at(binding, {"metadata", "namespace"}));
    text += (text.empty() ? "" : ", ") + std::string(text_at(binding, {"kind"})) + " " +
            (where.empty() ? "" : where + "/") +
            std::string(text_at(binding, {"metadata", "name"}));
  }
  return text;
}

}  // namespace

Fates fates_of_roles(const kube::json::array& roles, const kube::json::array& bindings) {
  Fates fates;
  for (const auto& item : roles) {
    const std::string name(text_at(item.get_object(), {"metadata", "name"}));
    const auto row = std::find_if(std::begin(kRoles), std::end(kRoles), [&](const RoleRow& one) {
      return name.ends_with(one.end);
    });
    if (row == std::end(kRoles) || name.starts_with("baokeeper")) {
      continue;
    }
    const std::string users = bound_by(name, bindings);
    Fate fate{name, Fate::Outcome::Replaced, {}};
    if (row->here.empty()) {
      fate.outcome = Fate::Outcome::Gone;
      fate.words = "is dropped: here the right to write an object is enough";
    } else {
      fate.words = "becomes baokeeper" + std::string(row->here);
    }
    if (!users.empty()) {
      fate.words +=
          row->here.empty()
              ? "\nWithout effect from then on: " + users
              : "\nBefore you uninstall the other release, let these name the new role: " + users;
    }
    fates.push_back(std::move(fate));
  }
  return fates;
}

Fates fates_of_policies(const kube::json::array& bindings) {
  Fates fates;
  for (const auto& item : bindings) {
    const Object& binding = item.get_object();
    if (api::is_others_policy(binding)) {
      const auto policy = text_at(binding, {"spec", "policyName"});
      fates.push_back(
          {std::string(policy.empty() ? text_at(binding, {"metadata", "name"}) : policy),
           Fate::Outcome::Gone,
           "is put out of force"});
    }
  }
  return fates;
}

}  // namespace baokeeper::plugin
