apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata: {name: lan}
spec:
  type: macvlan
  parent: eth1
  ranges: [192.0.2.0/24]
  fixed:
    - namespace: default
      podLabels: {app: db}
      addresses: [192.0.2.10]
      failoverSeconds: 3
