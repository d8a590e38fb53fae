# A network on the nodes' eth1, and three replicas that join it.
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata: {name: lan}
spec:
  type: macvlan
  parent: eth1
  ranges: [192.0.2.0/24]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: app
          image: busybox:1.37
          command: [sleep, infinity]
          resources: {limits: {deviceclass.resource.kubernetes.io/lan: 1}}
