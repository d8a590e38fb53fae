apiVersion: v1
kind: Namespace
metadata:
  name: dragoman
  labels: {pod-security.kubernetes.io/enforce: privileged}
  # Deleting the namespace would stop the agents while the uninstall is still refused.
  annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: dragoman, namespace: flux-system}
spec:
  # Your copy of Dragoman's repository, at the commit from which you built the image.
  url: https://git.example.com/dragoman.git
  ref: {commit: COMMIT}
  interval: 1h
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: dragoman, namespace: flux-system}
spec:
  chart:
    spec:
      sourceRef: {kind: GitRepository, name: dragoman}
      chart: deploy/chart
      reconcileStrategy: Revision
  # With these three, the release and its objects have the names that the manual's commands use.
  releaseName: dragoman
  targetNamespace: dragoman
  storageNamespace: dragoman
  interval: 10m
  # Grows with the cluster: 5 minutes, plus 90 s for each batch of a rollout. By default there is a batch for each node,
  # up to ten. With agent.maxSurge=1 there is no such limit: 100 nodes need 155m.
  timeout: 20m
  # Do not use `remediation` instead. It uninstalls a failed install, with a hook that needs the same image.
  install:
    strategy: {name: RetryOnFailure, retryInterval: 1m}
  # A failed upgrade needs no rollback, because the old agents keep serving.
  upgrade:
    strategy: {name: RetryOnFailure, retryInterval: 1m}
  driftDetection: {mode: enabled}
  values:
    # Push each build under a tag of its own. A new commit with the same tag keeps the old image running.
    image: {repository: registry.example.com/dragoman, tag: TAG}
    # Otherwise removing the HelmRelease deletes all ClusterConfigs and AddressPools.
