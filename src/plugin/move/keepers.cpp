// Who would undo what a move does to the old release: Argo CD or Flux, which start stopped servers
// again, whatever resumes those in turn, and Kubernetes itself where it deletes unused volumes.
#include "../commands/change.hpp"
#include "move.hpp"
#include "printed_commands.hpp"

#include <algorithm>
#include <optional>
#include <set>

namespace baokeeper::plugin::moving {
namespace {

using chart::Node;

struct KeeperKind {
  std::string_view resource;
  std::string_view title;
};
constexpr KeeperKind kArgoApplication{"applications.argoproj.io", "Argo CD Application"};
constexpr KeeperKind kArgoSet{"applicationsets.argoproj.io", "Argo CD ApplicationSet"};
constexpr KeeperKind kFluxRelease{"helmreleases.helm.toolkit.fluxcd.io", "Flux HelmRelease"};
constexpr KeeperKind kFluxKustomization{"kustomizations.kustomize.toolkit.fluxcd.io",
                                        "Flux Kustomization"};

struct Keeper {
  const KeeperKind* kind = nullptr;
  json::value object;

  Node node() const { return {&object, {}, {}}; }
  std::string name() const { return node()["metadata.name"].text(); }
  std::string namespace_() const { return node()["metadata.namespace"].text(); }
  std::string title() const { return std::string(kind->title) + " " + namespace_() + "/" + name(); }
};

bool syncs_by_itself(const Node& wanted) {
  const Node automated = wanted["syncPolicy.automated"];
  return automated.is_map() && automated["enabled"].flag(true);
}

/// Whether the ApplicationSet would give `application` an automated sync back.
bool restores_sync(const Node& set, const std::string& application) {
  const bool ignores =
      std::ranges::any_of(set["spec.ignoreApplicationDifferences"].items(), [&](const Node& rule) {
        return rule["name"].text(application) == application &&
               std::ranges::any_of(rule["jsonPointers"].items(), [](const Node& pointer) {
                 return chart::is_among(pointer.text(),
                                        "/spec/syncPolicy /spec/syncPolicy/automated");
               });
      });
  return !ignores && (syncs_by_itself(set["spec.template.spec"]) ||
                      set["spec.templatePatch"].mentions("automated"));
}

/// Whether Git itself says that it rests, so that whoever applies it would not wake it.
bool rests_in_git(const Keeper& keeper) {
  const Node metadata = keeper.node()["metadata"];
  const json::value applied = kube::parse_or_null(
      metadata["annotations"].member("kubectl.kubernetes.io/last-applied-configuration").text());
  const Node wanted = Node{&applied, {}, {}}["spec"];
  if (keeper.kind == &kArgoApplication) {
    return wanted && !syncs_by_itself(wanted);
  }
  return wanted["suspend"].flag() ||
         std::ranges::any_of(metadata["managedFields"].items(), [](const Node& entry) {
           return entry["manager"].text() == "kustomize-controller" &&
                  entry["fieldsV1.f:spec.f:suspend"].is_map();
         });
}

/// Whether the Application has `object` among what it deploys, as far as it says.
bool deploys(const Node& application, const Node& object) {
  const auto resources = application["status.resources"].items();
  const std::string ns = object["metadata.namespace"].text();
  return resources.empty() ? application["spec.destination.namespace"].text() == ns
                           : std::ranges::any_of(resources, [&](const Node& one) {
                               return one["kind"].text() == object["kind"].text() &&
                                      one["name"].text() == object["metadata.name"].text() &&
                                      one["namespace"].text() == ns;
                             });
}

class KeeperSearch {
 public:
  explicit KeeperSearch(Move& move) : move_(move) {}

  /// The outermost first, which is the order in which to suspend them.
  Findings findings;

  /// Judges those that apply `object`, and those that apply them.
  void above(const json::value& object, const std::string& title) {
    for (const Keeper& keeper : keepers_of(object, title)) {
      if (!seen_.insert(keeper.title()).second) {
        continue;  // the outermost one usually applies itself
      }
      const auto patch = suspension(keeper, Node{&object, {}, {}}["metadata.name"].text());
      if (patch || (keeper.kind != &kArgoSet && !rests_in_git(keeper))) {
        above(keeper.object, keeper.title());
      }
      findings.push_back(
          patch ? Finding{Finding::Grade::Blocks,
                          "GitOps",
                          keeper.title() + " keeps " + title +
                              " as it is in Git, and would undo what the move changes. Suspend it "
                              "until the old release is out of Git.",
                          patch_command(move_,
                                        std::string(keeper.kind->resource) + " " + keeper.name(),
                                        keeper.namespace_(),
                                        *patch),
                          "GitOps"}
                : Finding{Finding::Grade::Passed,
                          "GitOps",
                          keeper.title() + " does not change " + title + " by itself."});
    }
  }

  void unknown(const std::string& why) {
    findings.push_back({Finding::Grade::Warning,
                        "GitOps",
                        why + " If Argo CD or Flux keeps the release, suspend it first: it would "
                              "start the old servers again."});
  }

  /// Null where it cannot be read, which is a finding.
  json::value read(std::string_view resource, const std::string& ns, const std::string& name) {
    const Answer answer = move_.world.kubectl.run({"get",
                                                   std::string(resource),
                                                   name,
                                                   "--namespace=" + ns,
                                                   "--show-managed-fields",
                                                   "--output=json"});
    json::value object = kube::parse_or_null(answer.ok() ? answer.out : "");
    if (!object.is_object()) {
      unknown("It is unknown who keeps the release, because " + std::string(resource) + " " + ns +
              "/" + name + " could not be read.");
    }
    return object;
  }

 private:
  /// The patch of its spec that makes it leave `child` alone; nothing where it does so already.
  static std::optional<Object> suspension(const Keeper& keeper, const std::string& child) {
    const Node wanted = keeper.node()["spec"];
    if (keeper.kind == &kArgoApplication && syncs_by_itself(wanted)) {
      return Object{{"syncPolicy", Object{{"automated", nullptr}}}};
    }
    if (keeper.kind == &kArgoSet && restores_sync(keeper.node(), child)) {
      const Node given = wanted["ignoreApplicationDifferences"];
      json::array rules = given.is_list() ? given.value->get_array() : json::array();
      rules.push_back(Object{{"name", child}, {"jsonPointers", json::array{"/spec/syncPolicy"}}});
      return Object{{"ignoreApplicationDifferences", std::move(rules)}};
    }
    const bool of_flux = keeper.kind == &kFluxRelease || keeper.kind == &kFluxKustomization;
    return of_flux && !wanted["suspend"].flag() ? std::optional(Object{{"suspend", true}})
                                                : std::nullopt;
  }

  std::vector<Keeper> keepers_of(const json::value& object, const std::string& title) {
    const Node metadata = Node{&object, {}, {}}["metadata"];
    std::vector<Keeper> found;
    const auto add = [&](const KeeperKind& kind, const std::string& ns, const std::string& name) {
      if (json::value one = name.empty() ? json::value() : read(kind.resource, ns, name);
          one.is_object()) {
        found.push_back({&kind, std::move(one)});
      }
    };
    const auto mark = [&metadata](const std::string& key) {
      return either(metadata["labels"].member(key), metadata["annotations"].member(key)).text();
    };
    add(kFluxRelease,
        mark("helm.toolkit.fluxcd.io/namespace"),
        mark("helm.toolkit.fluxcd.io/name"));
    if (mark("kustomize.toolkit.fluxcd.io/reconcile") != "disabled") {
      add(kFluxKustomization,
          mark("kustomize.toolkit.fluxcd.io/namespace"),
          mark("kustomize.toolkit.fluxcd.io/name"));
    }
    for (const Node& owner : metadata["ownerReferences"].items()) {
      if (owner["kind"].text() == "ApplicationSet") {
        add(kArgoSet, metadata["namespace"].text(), owner["name"].text());
      }
    }
    const std::string id = mark("argocd.argoproj.io/tracking-id");
    const std::string named = id.empty() ? mark("argocd.argoproj.io/instance") : id;
    // Argo CD's oldest way to mark its objects is a label that every release of the chart has.
    const std::string name =
        named.empty() ? mark("app.kubernetes.io/instance") : named.substr(0, named.find(':'));
    if (name.empty()) {
      return found;
    }
    const auto before = found.size();
    for (const Node& one : Node{&applications(), {}, {}}["items"].items()) {
      const std::string own = one["metadata.name"].text();
      if ((name == own || name == one["metadata.namespace"].text() + "_" + own) &&
          (!named.empty() || deploys(one, {&object, {}, {}}))) {
        found.push_back({&kArgoApplication, *one.value});
      }
    }
    const bool may_be_hidden = applications_hidden_ && keeper_of(object.get_object()) != "Flux" &&
                               mark("meta.helm.sh/release-name").empty();
    if (found.size() == before && (may_be_hidden || keeper_of(object.get_object()) == "Argo CD")) {
      unknown("Argo CD may keep " + title + ", but its Application " + name +
              " is in another Kubernetes cluster or could not be read.");
    }
    return found;
  }

  const json::value& applications() {
    if (!applications_) {
      const Answer answer = move_.world.kubectl.run({"get",
                                                     std::string(kArgoApplication.resource),
                                                     "--all-namespaces",
                                                     "--show-managed-fields",
                                                     "--output=json"});
      applications_hidden_ =
          !answer.ok() && !chart::has_text(answer.err, "doesn't have a resource type");
      return applications_.emplace(kube::parse_or_null(answer.ok() ? answer.out : ""));
    }
    return *applications_;
  }

  Move& move_;
  std::set<std::string> seen_;
  std::optional<json::value> applications_;
  bool applications_hidden_ = false;
};

}  // namespace

Findings check_keepers(Move& move) {
  const chart::OldServers& old = move.old;
  if (old.stateful_set.empty()) {
    return {};
  }
  KeeperSearch search(move);
  const json::value set = search.read("statefulsets.apps", old.namespace_, old.stateful_set);
  if (set.is_object()) {
    search.above(set, "StatefulSet " + old.stateful_set);
  }
  Findings findings = std::move(search.findings);
  if (findings.empty()) {
    findings.push_back(
        {Finding::Grade::Passed, "GitOps", "Neither Argo CD nor Flux has marked the release."});
  }
  if (Node{&set, {}, {}}["spec.persistentVolumeClaimRetentionPolicy"].mentions("\"delete\"")) {
    const Object retain{{"whenScaled", "Retain"}, {"whenDeleted", "Retain"}};
    findings.push_back({Finding::Grade::Blocks,
                        "OldVolumesKept",
                        "Kubernetes deletes the old volumes when StatefulSet " + old.stateful_set +
                            " is scaled down or deleted, and they are the way back.",
                        patch_command(move,
                                      "statefulset " + old.stateful_set,
                                      old.namespace_,
                                      {{"persistentVolumeClaimRetentionPolicy", retain}})});
  }
  return findings;
}

}  // namespace baokeeper::plugin::moving
