# A team with its own Network, a quota and a policy.
# Requires: a cluster, because the sandbox has no quotas.
apiVersion: v1
kind: Namespace
metadata: {name: team-b}
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata: {name: blue}
spec:
  type: macvlan
  parent: eth1
  ranges: [198.51.100.0/24]
  namespaces: [team-b]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: links, namespace: team-b}
spec:
  hard:
    blue.deviceclass.resource.k8s.io/devices: 3
    lan.deviceclass.resource.k8s.io/devices: 0
    requests.deviceclass.resource.kubernetes.io/blue: 3
    requests.deviceclass.resource.kubernetes.io/lan: 0
---
apiVersion: k8s.cni.cncf.io/v1beta1
kind: MultiNetworkPolicy
metadata:
  name: from-workers
  namespace: team-b
  annotations: {dragoman.dev/policy-for-class: blue}
spec:
  podSelector: {}
  ingress:
    - from: [{podSelector: {matchLabels: {app: worker}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker, namespace: team-b}
spec:
  replicas: 2
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      containers:
        - name: app
          image: busybox:1.37
          command: [sleep, infinity]
          resources: {limits: {deviceclass.resource.kubernetes.io/blue: 1}}
