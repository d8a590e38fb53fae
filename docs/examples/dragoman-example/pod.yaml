apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata: {name: bridge-port}
spec:
  type: bridgePort
  parent: br0
  entry: {group: 7}
  parameters: {queueLength: 50}
  podIfName: net1
  ranges: [198.51.100.0/24]
---
apiVersion: v1
kind: Pod
metadata: {name: bridge-port}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: app
      image: "busybox:1.37"
      command: [sleep, infinity]
      resources:
        limits: {deviceclass.resource.kubernetes.io/bridge-port: 1}
