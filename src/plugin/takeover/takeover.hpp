// What becomes of everything that the Go operator looks after or brought, when Baokeeper takes
// over: clusters, Helm values, roles, admission policies. Pure; takeover_command.cpp asks and
// shows.
#pragma once

#include "../output/text.hpp"
#include "../view.hpp"

#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/object.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin {

struct Fate {
  enum class Outcome { Stays, Replaced, Gone, Waits, Refused };

  std::string name;
  Outcome outcome = Outcome::Stays;
  std::string words;  // begins with what becomes of it
};
using Fates = std::vector<Fate>;

/// Each OpenBaoCluster.
Fates fates_of_clusters(const kube::json::array& clusters);

/// Those that initialised themselves: whatever release of the other operator wrote their policies,
/// OpenBao lets the operator do too little there.
std::vector<std::string> clusters_without_rights(const kube::json::array& clusters);
/// How a person gives it the rights: a sentence, and commands to copy. "" where nobody needs it.
std::string rights_text(const std::vector<std::string>& clusters, const Style& style);

/// Each OpenBaoTenant, by which the other operator prepared a namespace.
Fates fates_of_tenants(const kube::json::array& tenants);

/// Each value that a person gave to the other release, and `made`: the values for this chart that
/// say the same. `ns`: where that release is.
Fates fates_of_values(const Object& given, const std::string& ns, Object& made);

/// Each role for people that the other release brought, with who is bound to it by somebody else.
/// `bindings`: RoleBindings and ClusterRoleBindings.
Fates fates_of_roles(const kube::json::array& roles, const kube::json::array& bindings);

/// Each admission policy in force that is the other operator's.
Fates fates_of_policies(const kube::json::array& bindings);

/// The last step where Git owns the other operator, whose Deployment is `controller`: how to remove
/// it and nothing that Baokeeper needs. `account`: the ServiceAccount of both.
std::string argo_cd_removal_text(const Object& controller, std::string_view account);
std::string flux_removal_text(const Object& controller);

/// What a person gave to a Helm release, from the Secret in which Helm remembers it; an empty
/// object where nobody gave anything. Malformed: another form.
Result<Object> helm_values(const Object& secret);
/// The whole record, with the chart and its defaults.
Result<Object> helm_record(const Object& secret);

/// One section of the page: a heading, and a line or more for each.
std::string fates_text(std::string_view heading, const Fates& fates, const Style& style);
kube::json::array fates_json(const Fates& fates);

}  // namespace baokeeper::plugin
