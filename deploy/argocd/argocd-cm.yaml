# Health checks for Kserf's resources in Argo CD. To install them:
# kubectl --namespace argocd patch configmap argocd-cm --patch-file deploy/argocd/argocd-cm.yaml
# If argocd-cm already has the key resource.customizations, add these entries to that key instead.
data:
  resource.customizations: |
    kserf.io/*:
      health.lua: |
        local status = obj.status
        if status == nil or status.conditions == nil or status.observedGeneration ~= obj.metadata.generation then
          return {status = "Progressing", message = "waiting for Kserf's operator"}
        end
        local conditions = {}
        for _, condition in ipairs(status.conditions) do
          conditions[condition.type] = condition
        end
        local ready, reconciling, stalled = conditions.Ready, conditions.Reconciling, conditions.Stalled
        if stalled ~= nil and stalled.status == "True" then
          return {status = "Degraded", message = stalled.message}
        end
        if reconciling == nil or reconciling.status ~= "False" then
          return {status = "Progressing", message = reconciling and reconciling.message or ""}
        end
        if reconciling.reason == "Suspended" then
          return {status = "Suspended", message = reconciling.message}
        end
        return {status = ready.status == "True" and "Healthy" or "Degraded", message = ready.message}
