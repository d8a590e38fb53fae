# Multus's own two pieces: a definition and an annotation. On a cluster, set the chart value multus.namespaces.
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata: {name: storage}
spec:
  config: |
    {"cniVersion": "1.0.0", "type": "macvlan", "master": "eth1",
     "ipam": {"type": "whereabouts", "range": "198.51.100.0/24"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: backup}
spec:
  replicas: 3
  selector: {matchLabels: {app: backup}}
  template:
    metadata:
      labels: {app: backup}
      annotations: {k8s.v1.cni.cncf.io/networks: storage}
    spec:
      containers:
        - {name: app, image: "busybox:1.37", command: [sleep, infinity]}
