# How Argo CD tells whether a cluster, restore, access or configuration is well, in either group of the API:
# add these entries to the ConfigMap argocd-cm of your Argo CD.
#   kubectl -n argocd patch configmap argocd-cm --patch-file config/argocd/health.yaml
# All read the conditions Ready, Reconciling and Stalled.
data:
  resource.customizations.health.openbao.org_OpenBaoCluster: &health |
    local found = {}
    if obj.status ~= nil and obj.status.conditions ~= nil then
      for _, condition in ipairs(obj.status.conditions) do
        found[condition.type] = condition
      end
    end
    local ready = found.Ready
    if ready == nil then
      return {status = "Progressing", message = "The operator has not looked at it yet."}
    end
    local generation = obj.metadata.generation
    local seen = ready.observedGeneration
    if generation ~= nil and seen ~= nil and seen < generation then
      return {status = "Progressing", message = "The operator has not seen the last change yet."}
    end
    if found.Stalled ~= nil and found.Stalled.status == "True" then
      return {status = "Degraded", message = found.Stalled.message}
    end
    if ready.reason == "Paused" then
      return {status = "Suspended", message = ready.message}
    end
    if ready.status == "True" then
      return {status = "Healthy", message = ready.message}
    end
    return {status = "Progressing", message = ready.message}
  resource.customizations.health.openbao.org_OpenBaoRestore: *health
  resource.customizations.health.kubebao.org_OpenBaoCluster: *health
  resource.customizations.health.kubebao.org_OpenBaoRestore: *health
  resource.customizations.health.openbao.org_OpenBaoAccess: *health
  resource.customizations.health.kubebao.org_OpenBaoAccess: *health
  resource.customizations.health.openbao.org_OpenBaoConfiguration: *health
  resource.customizations.health.kubebao.org_OpenBaoConfiguration: *health
