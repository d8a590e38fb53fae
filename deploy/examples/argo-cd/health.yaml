# A patch for Argo CD's ConfigMap argocd-cm. With it, a sync waits for Dragoman's objects, and a refused one is Degraded.
apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-cm}
data:
  resource.customizations.health.dragoman.dev_Network: &health |
    local status = obj.status or {}
    if status.observedGeneration ~= nil and status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "Dragoman has not handled this version yet"}
    end

    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end

    if conditions.Stalled and conditions.Stalled.status == "True" then
      return {status = "Degraded", message = conditions.Stalled.message}
    end
    if conditions.Ready and conditions.Ready.status ~= "True" then
      return {status = "Progressing", message = conditions.Ready.message}
    end
    return {status = "Healthy"}
  resource.customizations.health.dragoman.dev_AddressPool: *health
  resource.customizations.health.dragoman.dev_ClusterConfig: *health
  resource.customizations.health.dragoman.dev_NodeConfig: *health
