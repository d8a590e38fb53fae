# What runs under Multus and whereabouts at the start of docs/migrate/migrating-from-multus.md.
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Namespace
metadata: {name: bank}
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata: {name: storage, namespace: shop}
spec:
  config: |
    {"cniVersion": "1.0.0", "type": "macvlan", "master": "eth1",
     "ipam": {"type": "whereabouts", "range": "198.51.100.0/24"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
      annotations: {k8s.v1.cni.cncf.io/networks: storage}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - {name: app, image: "busybox:1.37", command: [sleep, infinity]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db, namespace: bank}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata:
      labels: {app: db}
      annotations: {k8s.v1.cni.cncf.io/networks: shop/storage}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - {name: app, image: "busybox:1.37", command: [sleep, infinity]}
