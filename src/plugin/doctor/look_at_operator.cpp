#include "../at_work.hpp"
#include "../kubectl/api_group.hpp"
#include "../view.hpp"
#include "findings.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/version.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

using kube::label_of;
using kube::number_at;
using kube::text_at;

constexpr std::string_view kRelease = "app.kubernetes.io/version";
constexpr std::string_view kSchemaVersion = "openbao.org/schema-version";
/// Certificates and logins bear less than this.
constexpr std::chrono::seconds kApart{10};

std::string named(const Object& object) {
  return std::string(text_at(object, {"metadata", "name"})) + " in " +
         std::string(text_at(object, {"metadata", "namespace"}));
}

Finding about_deployment(const Object& deployment) {
  const std::string where(text_at(deployment, {"metadata", "namespace"}));
  const auto wanted = number_at(deployment, {"spec", "replicas"}, 1);
  const auto ready = number_at(deployment, {"status", "availableReplicas"});
  const std::string release(label_of(deployment, kRelease));
  if (ready > 0) {
    return {Grade::Good,
            "operator",
            named(deployment) + " runs" + (release.empty() ? "" : ", release " + release),
            {}};
  }
  if (wanted == 0) {
    return {Grade::Broken,
            "operator",
            named(deployment) + " is scaled to 0: nobody looks after the clusters.",
            "Raise the chart's value replicas if it is 0, or else: kubectl scale deployment " +
                std::string(text_at(deployment, {"metadata", "name"})) + " -n " + where +
                (elects_leader(deployment) ? " --replicas=2" : " --replicas=1")};
  }
  return {Grade::Broken,
          "operator",
          named(deployment) +
              " has no pod that is ready: nobody looks after the clusters. They serve on.",
          "Kubernetes says why: kubectl describe pods -n " + where +
              " -l app.kubernetes.io/component=controller"};
}

}  // namespace

Findings look_at_operator(const kube::json::array& deployments,
                          const kube::json::array& leases,
                          Time now) {
  Findings found;
  for (const auto& item : deployments) {
    found.push_back(about_deployment(item.get_object()));
  }
  if (deployments.empty()) {
    found.push_back({Grade::Broken,
                     "operator",
                     "There is no Deployment of Baokeeper: nobody looks after the clusters.",
                     "Install it, as " + manual_page("docs/install.md") + " says."});
  }
  for (const auto& item : leases) {
    const Object& lease = item.get_object();
    const auto renewed = parse_rfc3339(text_at(lease, {"spec", "renewTime"}));
    if (is_lease_alive(lease, now)) {
      found.push_back(
          {Grade::Good, "at work", std::string(text_at(lease, {"spec", "holderIdentity"})), {}});
    } else {
      found.push_back(
          {Grade::Broken,
           "at work",
           "No operator has renewed its Lease" +
               (renewed ? " for " + span(now - *renewed) : std::string()) + ": none is at work.",
           "What the clusters report below may be old. Its log says why: kubectl logs -n " +
               std::string(text_at(lease, {"metadata", "namespace"})) +
               " -l app.kubernetes.io/component=controller --tail=50"});
    }
  }
  return found;
}

Findings look_at_definitions(const kube::json::array& definitions,
                             const kube::json::array& deployments) {
  Findings found;
  std::string release;
  for (const auto& item : deployments) {
    const std::string one(label_of(item.get_object(), kRelease));
    release = release.empty() || is_newer(one, release) ? one : release;
  }
  std::string others;
  for (const auto& name : {full_name(kube::kOpenBaoClusters), full_name(kube::kOpenBaoRestores)}) {
    const auto there = std::find_if(definitions.begin(), definitions.end(), [&](const auto& item) {
      return text_at(item.get_object(), {"metadata", "name"}) == name;
    });
    if (there == definitions.end()) {
      found.push_back({Grade::Broken,
                       "definitions",
                       "The API server does not know " + name + ".",
                       "`helm upgrade` brings it, and so does `baokeeper crds apply` of the "
                       "operator's release."});
      continue;
    }
    const std::string theirs(kube::annotation_of(there->get_object(), kSchemaVersion));
    if (!release.empty() && !same_version(theirs, release)) {
      others = theirs.empty() ? "an unknown release" : theirs;
    }
  }
  if (!others.empty()) {
    found.push_back({Grade::Look,
                     "definitions",
                     "They are of " + others + ", and the operator is of " + release + ".",
                     "`helm upgrade` brings the right ones, unless crds.install is off; so does "
                     "`baokeeper crds apply`."});
  }
  if (found.empty()) {
    found.push_back({Grade::Good, "definitions", "of the operator's release", {}});
  }
  return found;
}

Findings look_at_clocks(Time here, Time server, const kube::json::array& leases) {
  Findings found;
  const auto apart = here > server ? here - server : server - here;
  if (apart > kApart) {
    found.push_back({Grade::Look,
                     "clock",
                     "This computer's clock is " + span(apart) +
                         (here > server ? " ahead of" : " behind") +
                         " the API server's: ages that you see are wrong by that.",
                     "Let it set its time by NTP."});
  }
  for (const auto& item : leases) {
    const auto renewed = parse_rfc3339(text_at(item.get_object(), {"spec", "renewTime"}));
    if (renewed && *renewed > server + kApart) {
      found.push_back({Grade::Broken,
                       "clock",
                       "The clock of the operator's node is " + span(*renewed - server) +
                           " ahead of the API server's: certificates and logins that it makes are "
                           "not valid yet.",
                       "Let the nodes set their time by NTP."});
    }
  }
  if (found.empty()) {
    found.push_back({Grade::Good, "clock", "agrees with the API server's", {}});
  }
  return found;
}

std::string findings_text(const Findings& findings, const Style& style) {
  std::size_t widest = 0;
  for (const auto& finding : findings) {
    widest = std::max(widest, finding.subject.size());
  }
  std::string text;
  for (const auto& finding : findings) {
    const std::string word = finding.grade == Grade::Good   ? "ok"
                             : finding.grade == Grade::Look ? "look"
                                                            : "BROKEN";
    const std::string painted = finding.grade == Grade::Good   ? style.good(word)
                                : finding.grade == Grade::Look ? style.warn(word)
                                                               : style.bad(word);
    const std::size_t indent = 8 + widest + 2;
    auto words = paragraph(
        "", finding.words + (finding.way_out.empty() ? "" : "\n" + finding.way_out), indent);
    words.erase(0, std::min(words.find_first_not_of(' '), words.size()));
    text += painted + std::string(8 - word.size(), ' ') + finding.subject +
            std::string(widest - finding.subject.size() + 2, ' ') + words;
  }
  return text;
}

}  // namespace baokeeper::plugin
