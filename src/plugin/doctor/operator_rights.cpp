#include "operator_rights.hpp"

#include "needed_rights.hpp"

#include "baokeeper/base/manual.hpp"

#include <fmt/format.h>

#include <sstream>

namespace baokeeper::plugin {
namespace {

/// The rights of one operator in one place. One run of kubectl asks about all of them.
struct RightsTrial {
  const kube::Object* deployment = nullptr;
  std::string where;  // "" for all namespaces
  std::vector<NeededRight> rights;
};

/// Such an operator gives itself its rights in the namespace of each OpenBaoTenant.
bool has_tenant_role(const kube::Object& deployment) {
  return !operator_setting(deployment, "--tenant-role", "TENANT_ROLE").empty();
}

/// Whoever administers a namespace may ask about it, and need not be allowed to impersonate.
kube::Object review_of(const RightsTrial& trial, const NeededRight& right) {
  const std::string home = kube::key_of(*trial.deployment).namespace_;
  const auto named =
      kube::text_at(*trial.deployment, {"spec", "template", "spec", "serviceAccountName"});
  kube::Object review{
      {"apiVersion", "authorization.k8s.io/v1"},
      {"kind", trial.where.empty() ? "SubjectAccessReview" : "LocalSubjectAccessReview"}};
  if (!trial.where.empty()) {
    kube::make_at(review, {"metadata"})["namespace"] = trial.where;
  }
  kube::Object& spec = kube::make_at(review, {"spec"});
  spec["user"] =
      fmt::format("system:serviceaccount:{}:{}", home, named.empty() ? "default" : named);
  spec["groups"] = kube::json::array{
      "system:authenticated", "system:serviceaccounts", "system:serviceaccounts:" + home};
  const auto slash = right.resource.find('/');
  spec["resourceAttributes"] = kube::Object{
      {"namespace", trial.where},
      {"group", right.group},
      {"resource", right.resource.substr(0, slash)},
      {"subresource", slash == std::string::npos ? "" : right.resource.substr(slash + 1)},
      {"verb", right.verb}};
  return review;
}

/// It prints "true" or "false" for each right.
Call call_of(const RightsTrial& trial) {
  kube::Object list{{"apiVersion", "v1"}, {"kind", "List"}};
  auto& items = list["items"].emplace_array();
  for (const NeededRight& right : trial.rights) {
    items.emplace_back(review_of(trial, right));
  }
  Call call{{"create", "--filename=-", "--validate=false", "--output=jsonpath={.status.allowed} "},
            kube::canonical_text(list)};
  if (!trial.where.empty()) {
    call.words.push_back("--namespace=" + trial.where);
  }
  return call;
}

/// Nothing unless every right got an answer.
std::optional<std::vector<NeededRight>> denied_in(const RightsTrial& trial, const Answer& answer) {
  std::vector<NeededRight> denied;
  std::istringstream verdicts(answer.out);
  for (const NeededRight& right : trial.rights) {
    std::string verdict;
    verdicts >> verdict;
    if (verdict == "false") {
      denied.push_back(right);
    } else if (verdict != "true") {
      return std::nullopt;
    }
  }
  return denied;
}

/// "get, create secrets; list nodes"
std::string rights_text(const std::vector<NeededRight>& rights) {
  constexpr int kMostKinds = 8;
  std::string text;
  int kinds = 0;
  for (auto one = rights.begin(); one != rights.end(); ++one) {
    const auto next = one + 1;
    const bool goes_on =
        next != rights.end() && next->resource == one->resource && next->group == one->group;
    text += one->verb +
            (goes_on ? ", " : " " + one->resource + (one->group.empty() ? "" : "." + one->group));
    if (!goes_on && next != rights.end()) {
      if (++kinds == kMostKinds) {
        return text + "; and lacks " + counted(rights.end() - next, "more right");
      }
      text += "; ";
    }
  }
  return text;
}

Finding about_trial(const RightsTrial& trial, const Answer& answer, const Request& request) {
  const std::string name = kube::key_of(*trial.deployment).name;
  const std::string place =
      trial.where.empty() ? "across namespaces" : "in namespace " + printable(trial.where);
  const auto denied = denied_in(trial, answer);
  if (!denied) {
    return {Grade::Look,
            "its rights",
            "Not tried " + place + ". " + explain(answer, "ask the API server", ""),
            {}};
  }
  if (denied->empty()) {
    return {Grade::Good, "its rights", {}, {}};
  }
  const std::string renew = "To " + how_to_renew_roles(*trial.deployment, request);
  // Other roles, such as that for accesses, give it a few of the rights.
  const bool has_no_role = !trial.where.empty() && denied->size() * 2 > trial.rights.size();
  if (!has_no_role) {
    return {Grade::Broken,
            "its rights",
            fmt::format("{} lacks rights {}. It may not {}.", name, place, rights_text(*denied)),
            renew};
  }
  if (has_tenant_role(*trial.deployment)) {
    return {Grade::Broken,
            "its rights",
            fmt::format("{} has no Role {}, so nothing there is created or repaired.", name, place),
            "Create an OpenBaoTenant for the namespace, or read the status of the one it has."};
  }
  return {Grade::Broken,
          "its rights",
          fmt::format("{} has no Role {}, so nothing there is created, repaired or "
                      "reported. A namespace that is deleted takes the Role with it; create the "
                      "namespace first if it is gone. If it stays Terminating, see {}.",
                      name,
                      place,
                      manual_page("docs/uninstall.md#a-deletion-that-hangs")),
          renew};
}

void add_trials(std::vector<RightsTrial>& trials,
                const kube::Object& deployment,
                const Namespaces& names) {
  for (const std::string& name : names) {
    trials.push_back({&deployment, name, rights_in_namespace()});
  }
}

std::vector<RightsTrial> first_trials(const kube::json::array& deployments,
                                      const Namespaces& meant,
                                      const Namespaces& with_clusters) {
  std::vector<RightsTrial> trials;
  for (const auto& item : deployments) {
    const kube::Object& deployment = item.get_object();
    auto watched = watched_namespaces(deployment);
    if (!watched) {
      continue;
    }
    if (!watched->empty()) {
      std::erase_if(*watched,
                    [&](const auto& name) { return !meant.empty() && !meant.contains(name); });
      add_trials(trials, deployment, *watched);
    } else if (has_tenant_role(deployment)) {
      trials.push_back({&deployment, "", rights_across_namespaces()});
      add_trials(trials, deployment, with_clusters);
    } else {
      trials.push_back({&deployment, "", rights_in_namespace()});
      std::ranges::move(rights_across_namespaces(), std::back_inserter(trials.back().rights));
    }
  }
  return trials;
}

}  // namespace

Findings try_operator_rights(World& world,
                             const Request& request,
                             const kube::json::array& deployments,
                             const Namespaces& meant,
                             const Namespaces& with_clusters) {
  Findings found;
  auto trials = first_trials(deployments, meant, with_clusters);
  while (!trials.empty()) {
    std::vector<Call> calls;
    std::ranges::transform(trials, std::back_inserter(calls), call_of);
    const std::vector<Answer> answers = world.kubectl.run(calls);
    std::vector<RightsTrial> further;
    for (std::size_t i = 0; i < trials.size(); ++i) {
      const RightsTrial& trial = trials[i];
      // A person who may not ask about all namespaces may still ask about their own.
      if (trial.where.empty() && !missing_right(answers[i]).empty() &&
          !has_tenant_role(*trial.deployment)) {
        add_trials(further, *trial.deployment, with_clusters);
      }
      if (Finding one = about_trial(trial, answers[i], request); one.grade != Grade::Good) {
        found.push_back(std::move(one));
      }
    }
    trials = std::move(further);
  }
  return found;
}

}  // namespace baokeeper::plugin
