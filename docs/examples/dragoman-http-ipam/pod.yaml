apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata: {name: http-ipam}
spec:
  type: macvlan
  parent: eth1
  podIfName: net1
  parameters:
    addressFrom: {httpIpam: office}
---
apiVersion: v1
kind: Pod
metadata: {name: http-ipam}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: app
      image: "busybox:1.37"
      command: [sleep, infinity]
      resources:
        limits: {deviceclass.resource.kubernetes.io/http-ipam: 1}
