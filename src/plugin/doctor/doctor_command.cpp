// kubectl baokeeper doctor: asks for everything at the same time; findings.hpp judges the answers.
#include "../access/manifests.hpp"
#include "../at_work.hpp"
#include "../kubectl/api_group.hpp"
#include "../run.hpp"
#include "findings.hpp"
#include "operator_rights.hpp"

#include <algorithm>
#include <ostream>

namespace baokeeper::plugin {
namespace {

using kube::json::array;

struct Right {
  std::vector<std::string> words;  // what follows "auth can-i"
  std::string_view name;
  std::string_view used_by;
};

const std::vector<Right>& rights() {
  static const std::vector<Right> table = {
      {{"patch", full_name(kube::kOpenBaoClusters)},
       "patch openbaoclusters",
       "upgrade, backup, restart, pause"},
      {{"create", full_name(kube::kOpenBaoRestores)}, "create openbaorestores", "restore"},
      {{"list", "pods"}, "list pods", "status"},
      {{"create", "pods", "--subresource=exec"},
       "create pods/exec",
       "exec, and status for how far servers are behind"},
      {{"get", "pods", "--subresource=log"}, "get pods/log", "report"},
  };
  return table;
}

array objects_of(const Answer& answer) {
  array found;
  const auto parsed = kube::parse_or_null(answer.out);
  if (answer.ok() && parsed.is_object()) {
    for (const auto& item : kube::array_at(parsed.get_object(), {"items"})) {
      if (item.is_object()) {
        found.push_back(item);
      }
    }
  }
  return found;
}

/// What could not be asked is no finding about it.
void add(Findings& all, const Answer& answer, std::string subject, Findings found) {
  if (answer.ok()) {
    std::move(found.begin(), found.end(), std::back_inserter(all));
  } else if (const auto right = missing_right(answer); !right.empty()) {
    all.push_back(
        {Grade::Look, std::move(subject), "not looked at: you may not " + right + ".", {}});
  } else {
    all.push_back({Grade::Broken, std::move(subject), explain(answer, "look at it", ""), {}});
  }
}

Finding about_rights(const std::vector<Answer>& answers, std::size_t first) {
  std::string missing;
  for (std::size_t i = 0; i < rights().size(); ++i) {
    if (answers[first + i].out.starts_with("no")) {
      missing += "\n" + std::string(rights()[i].name) + ", for " + std::string(rights()[i].used_by);
    }
  }
  return missing.empty() ? Finding{Grade::Good, "your rights", "enough for every command", {}}
                         : Finding{Grade::Look,
                                   "your rights",
                                   "You may not:" + missing,
                                   "Ask who manages this Kubernetes cluster for what you need."};
}

/// The one that the person named, and those of the clusters. None stands for all.
Namespaces namespaces_meant(const Request& request, const array& clusters, bool everywhere) {
  constexpr std::string_view kNamed = "--namespace=";
  if (everywhere) {
    return {};
  }
  Namespaces names = namespaces_of(clusters);
  for (const std::string& flag : request.kubectl) {
    if (flag.starts_with(kNamed)) {
      names.insert(flag.substr(kNamed.size()));
    }
  }
  return names;
}

}  // namespace

int run_doctor(World& world, const Request& request) {
  const std::string flags = repeated_flags(request);
  const bool named =
      std::any_of(request.kubectl.begin(), request.kubectl.end(), [](const std::string& flag) {
        return flag.starts_with("--namespace=");
      });
  bool everywhere = request.everywhere || (!named && request.names.empty());
  const auto list = [](std::string kind, std::vector<std::string> more) {
    std::vector<std::string> words{"get", std::move(kind), "--output=json"};
    words.insert(words.end(), more.begin(), more.end());
    return Call{std::move(words)};
  };
  std::vector<Call> calls{
      list_operator_deployments(),
      list_operator_leases(),
      list("customresourcedefinitions.apiextensions.k8s.io",
           {full_name(kube::kOpenBaoClusters),
            full_name(kube::kOpenBaoRestores),
            "--ignore-not-found"}),
      list(full_name(kube::kOpenBaoClusters),
           everywhere ? std::vector<std::string>{"--all-namespaces"} : std::vector<std::string>{}),
      list("storageclasses.storage.k8s.io", {}),
      ask_server_time(),
      list("validatingadmissionpolicybindings.admissionregistration.k8s.io", {})};
  const std::size_t first_right = calls.size();
  for (const auto& right : rights()) {
    std::vector<std::string> words{"auth", "can-i"};
    words.insert(words.end(), right.words.begin(), right.words.end());
    calls.push_back({std::move(words)});
  }
  auto answers = world.kubectl.run(calls);
  const Time now = world.now();
  if (answers[5].code != 0 && answers[3].code != 0 && missing_right(answers[3]).empty()) {
    return fail(world, explain(answers[3], "look at anything", flags));
  }
  if (!missing_right(answers[3]).empty() && everywhere && !request.everywhere) {
    everywhere = false;  // the person's own namespace will do
    answers[3] = world.kubectl.run({"get", full_name(kube::kOpenBaoClusters), "--output=json"});
  }
  const array operators = objects_of(answers[0]);
  const array deployments = own_deployments(operators);
  const array leases = leases_in_use(deployments, objects_of(answers[1]));
  const Time server = server_time(answers[5]).value_or(now);
  Findings all;
  Findings others = look_at_other_operator(operators, objects_of(answers[6]));
  if (!deployments.empty() || others.empty()) {
    add(all, answers[0], "operator", look_at_operator(deployments, leases, server));
  }
  if (!answers[1].ok()) {
    add(all, answers[1], "at work", {});
  } else if (leases.empty() && std::ranges::any_of(deployments, [](const auto& one) {
               return elects_leader(one.get_object());
             })) {
    all.push_back({Grade::Broken,
                   "at work",
                   "No operator has taken a Lease: none is at work.",
                   "What the clusters report below may be old. The operator's log says why."});
  }
  const Findings lacking =
      try_operator_rights(world,
                          request,
                          deployments,
                          namespaces_meant(request, objects_of(answers[3]), everywhere),
                          namespaces_of(objects_of(answers[3])));
  Findings reach = look_at_reach(deployments);
  if (std::ranges::count(lacking, Grade::Broken, &Finding::grade) > 0) {
    std::erase_if(reach, [](const Finding& one) { return one.grade == Grade::Good; });
  }
  std::ranges::move(reach, std::back_inserter(all));
  std::ranges::copy(lacking, std::back_inserter(all));
  std::move(others.begin(), others.end(), std::back_inserter(all));
  if (!answers[6].ok()) {
    add(all, answers[6], "admission", {});
  }
  add(all, answers[2], "definitions", look_at_definitions(objects_of(answers[2]), deployments));
  const auto clocks = look_at_clocks(now, server, leases);
  all.insert(all.end(), clocks.begin(), clocks.end());
  all.push_back(about_rights(answers, first_right));
  array clusters = objects_of(answers[3]);
  if (!request.names.empty()) {
    const std::string& name = request.names.front();
    const auto other = [&](const auto& item) {
      return kube::text_at(item.get_object(), {"metadata", "name"}) != name;
    };
    clusters.erase(std::remove_if(clusters.begin(), clusters.end(), other), clusters.end());
    if (clusters.empty() && answers[3].ok()) {
      return fail(
          world,
          "There is no cluster " + name + " here. All that there are: kubectl baokeeper status -A");
    }
  }
  std::ranges::move(look_at_unwatched(operators, clusters, request), std::back_inserter(all));
  const array classes = objects_of(answers[4]);
  add(all,
      answers[3],
      "clusters",
      look_at_clusters(clusters, answers[4].ok() ? &classes : nullptr, flags, everywhere));
  std::vector<std::string> notes;
  const array manifests = read_manifests(world.kubectl, clusters, notes, everywhere);
  std::ranges::move(look_at_manifests(manifests, notes), std::back_inserter(all));
  world.out << findings_text(all, world.style);
  const auto broken = std::count_if(
      all.begin(), all.end(), [](const Finding& one) { return one.grade == Grade::Broken; });
  world.out << "\n"
            << (broken == 0 ? "Nothing is broken.\n"
                            : counted(broken, "thing") +
                                  (broken == 1 ? " is broken.\n" : " are broken.\n"));
  return broken == 0 ? kDone : kNotDone;
}

}  // namespace baokeeper::plugin
