#include "change.hpp"

#include "../kubectl/api_group.hpp"

#include "baokeeper/base/yaml.hpp"

#include <ostream>

namespace baokeeper::plugin {
namespace {

using kube::text_at;

bool edits_spec(const kube::Object& entry) {
  return kube::at(entry, {"fieldsV1", "f:spec"}).is_object();
}

}  // namespace

std::string keeper_of(const kube::Object& object) {
  struct Mark {
    std::string_view key;
    std::string_view keeper;
  };
  constexpr Mark kMarks[] = {{"argocd.argoproj.io/tracking-id", "Argo CD"},
                             {"argocd.argoproj.io/instance", "Argo CD"},
                             {"kustomize.toolkit.fluxcd.io/name", "Flux"},
                             {"helm.toolkit.fluxcd.io/name", "Flux"}};
  for (const auto& mark : kMarks) {
    if (!kube::label_of(object, mark.key).empty() ||
        !kube::annotation_of(object, mark.key).empty()) {
      return std::string(mark.keeper);
    }
  }
  constexpr Mark kManagers[] = {{"argocd-controller", "Argo CD"},
                                {"argocd-application-controller", "Argo CD"},
                                {"kustomize-controller", "Flux"},
                                {"helm-controller", "Flux"}};
  for (const auto& entry : kube::array_at(object, {"metadata", "managedFields"})) {
    if (!entry.is_object() || !edits_spec(entry.get_object())) {
      continue;
    }
    for (const auto& manager : kManagers) {
      if (text_at(entry.get_object(), {"manager"}) == manager.key) {
        return std::string(manager.keeper);
      }
    }
  }
  const bool release = !kube::annotation_of(object, "meta.helm.sh/release-name").empty();
  return release || kube::label_of(object, "app.kubernetes.io/managed-by") == "Helm" ? "Helm" : "";
}

int change_spec(World& world,
                const Request& request,
                const kube::Object& cluster,
                const kube::Object& spec,
                std::string_view done) {
  const std::string name(text_at(cluster, {"metadata", "name"}));
  kube::Object patch;
  patch["spec"] = spec;
  const auto keeper = keeper_of(cluster);
  if (!keeper.empty() && !request.has("force")) {
    const std::string where = keeper == "Helm" ? "the values or the template of its chart" : "Git";
    world.out << paragraph("",
                           "Nothing was changed: " + keeper + " keeps " + name +
                               " and would undo an edit. Put this into " + where + ":",
                           0)
              << "\n"
              << yaml_text(patch) << "\n"
              << paragraph("", "To edit the cluster all the same, add --force.", 0);
    return kNotDone;
  }
  const auto answer = world.kubectl.run({"patch",
                                         full_name(kube::kOpenBaoClusters),
                                         name,
                                         "--type=merge",
                                         "--patch=" + kube::json::serialize(patch)});
  if (!answer.ok()) {
    return fail(world, explain(answer, "change " + name, repeated_flags(request)));
  }
  world.out << paragraph("", done, 0);
  return kDone;
}

bool may_ask_for(World& world, api::Action action, const kube::Object& cluster) {
  const auto parsed = api::parse_cluster(cluster);
  const auto blocker = parsed ? api::blocker(action, *parsed) : std::nullopt;
  if (blocker && blocker->refused) {
    fail(world, printable(blocker->message()) + " Nothing was changed.");
    return false;
  }
  if (blocker) {
    world.out << paragraph(
        "", printable(blocker->message()) + " Your request waits until then.", 0);
  }
  return true;
}

Answer annotate(World& world,
                const std::string& name,
                std::string_view annotation,
                const std::string& value) {
  return world.kubectl.run({"annotate",
                            full_name(kube::kOpenBaoClusters),
                            name,
                            "--overwrite",
                            std::string(annotation) + "=" + value});
}

}  // namespace baokeeper::plugin
