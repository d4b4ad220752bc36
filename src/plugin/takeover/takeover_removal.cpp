// Removing the other operator where Git owns it. Argo CD deletes too much by itself: the namespace
// that Baokeeper runs in. Flux deletes nothing of what is suspended.
#include "takeover.hpp"

#include "baokeeper/api/other_operator.hpp"

namespace baokeeper::plugin {
namespace {

constexpr std::size_t kStepIndent = 4;
constexpr std::string_view kWhenToRemove =
    "When its clusters are Ready (kubectl baokeeper status -A) and you want no way back, ";

std::string kubectl_line(const std::string& words) {
  return "      kubectl " + printable(words) + "\n";
}

}  // namespace

std::string argo_cd_removal_text(const Object& controller, std::string_view account) {
  const std::string ns = kube::key_of(controller).namespace_;
  const std::string keep = " argocd.argoproj.io/sync-options=Delete=false";
  return paragraph("3.",
                   std::string(kWhenToRemove) +
                       "first keep Argo CD from deleting what Baokeeper needs, too:",
                   kStepIndent) +
         "\n" + kubectl_line("annotate namespace " + ns + keep) +
         kubectl_line("-n " + ns + " annotate serviceaccount " + std::string(account) + keep) +
         "\n" + paragraph("", "Then remove the Application of the other operator.", kStepIndent);
}

std::string flux_removal_text(const Object& controller) {
  const std::string text = paragraph(
      "3.",
      std::string(kWhenToRemove) +
          "remove the HelmRelease or Kustomization of the other operator while it is suspended. "
          "Flux then deletes nothing: its Deployments, roles and admission policies stay until you "
          "delete them. Keep the namespace, the definitions and the ServiceAccount.",
      kStepIndent);
  const bool by_helm = !kube::label_of(controller, "helm.toolkit.fluxcd.io/name").empty();
  const std::string label = by_helm ? "helm.toolkit.fluxcd.io/" : "kustomize.toolkit.fluxcd.io/";
  const std::string owner(kube::label_of(controller, label + "name"));
  const std::string owners_namespace(kube::label_of(controller, label + "namespace"));
  if (owner.empty() || owners_namespace.empty()) {
    return text;  // nothing else tells its objects from Baokeeper's
  }
  std::string commands =
      kubectl_line("-n " + kube::key_of(controller).namespace_ +
                   " delete deployments,services,networkpolicies,roles,rolebindings,clusterroles,"
                   "clusterrolebindings,validatingadmissionpolicies --selector "
                   "app.kubernetes.io/name=openbao-operator," +
                   label + "name=" + owner + "," + label + "namespace=" + owners_namespace);
  const std::string release(kube::annotation_of(controller, api::kHelmRelease));
  if (!by_helm || release.empty()) {
    return text + "\n" + commands;
  }
  commands += kubectl_line("-n " + owners_namespace +
                           " delete secret --selector owner=helm,name=" + release);
  return text + "\n" + commands + "\n" +
         paragraph("",
                   "The second deletes Helm's record. If the HelmRelease has "
                   "spec.storageNamespace, the record is there.",
                   kStepIndent);
}

}  // namespace baokeeper::plugin
