# Put this file where Flux already looks, such as clusters/production, and the two folders into /dragoman of the same
# repository. docs/operate/gitops.md explains the example.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: dragoman, namespace: flux-system}
spec:
  sourceRef: {kind: GitRepository, name: flux-system}
  path: ./dragoman/release
  prune: true
  interval: 10m
  # Ready once the HelmRelease is. Flux applies no new commit while it waits, so it waits briefly and tries again.
  wait: true
  timeout: 1m
  retryInterval: 10s
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: dragoman-network, namespace: flux-system}
spec:
  # The release brings the CRDs, and an upgrade may add fields to them.
  dependsOn: [{name: dragoman}]
  sourceRef: {kind: GitRepository, name: flux-system}
  path: ./dragoman/network
  prune: true
  # Removing this file must not delete the classes and configs, because pods may still refuse the uninstall.
  deletionPolicy: Orphan
  interval: 10m
  wait: true
  timeout: 2m
  retryInterval: 30s
