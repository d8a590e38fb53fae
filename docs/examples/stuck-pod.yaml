# A cluster in which the pod dpdk-2 cannot start. Try: dragoman explain pod/dpdk-2 -f docs/examples/stuck-pod.yaml
apiVersion: v1
kind: Node
metadata: {name: worker-1}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: worker-1-net}
spec:
  driver: net.dragoman.dev
  nodeName: worker-1
  pool: {name: worker-1, generation: 1, resourceSliceCount: 1}
  devices:
    - name: 0000-3b-00-2
      attributes: {pool: {string: fast}, deviceManager: {string: sr-iov}}
    - name: 0000-5e-00-2
      attributes: {pool: {string: fast}, deviceManager: {string: sr-iov}}
      taints: [{key: net.dragoman.dev/unhealthy, effect: NoSchedule}]
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata: {name: worker-1.net.dragoman.dev}
spec: {nodeName: worker-1, driver: net.dragoman.dev}
status:
  unhealthy:
    - cause: host link ens2f0 has no carrier
      devices: [0000-5e-00-2]
      facts: {reason: NoCarrier, links: [ens2f0], advice: check the cable and the switch port of ens2f0}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: fast}
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" &&
          has(device.attributes["net.dragoman.dev"].pool) && device.attributes["net.dragoman.dev"].pool == "fast"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: vf-1, namespace: default}
spec:
  devices:
    requests: [{name: net, exactly: {deviceClassName: fast}}]
status:
  allocation:
    devices:
      results: [{request: net, driver: net.dragoman.dev, pool: worker-1, device: 0000-3b-00-2}]
  reservedFor: [{resource: pods, name: dpdk-1, uid: dpdk-1}]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: vf-2, namespace: default}
spec:
  devices:
    requests: [{name: net, exactly: {deviceClassName: fast}}]
---
apiVersion: v1
kind: Pod
metadata: {name: dpdk-1, namespace: default, uid: dpdk-1}
spec:
  nodeName: worker-1
  resourceClaims: [{name: net, resourceClaimName: vf-1}]
  containers: [{name: app, image: app, resources: {claims: [{name: net}]}}]
status: {phase: Running}
---
apiVersion: v1
kind: Pod
metadata: {name: dpdk-2, namespace: default, uid: dpdk-2}
spec:
  resourceClaims: [{name: net, resourceClaimName: vf-2}]
  containers: [{name: app, image: app, resources: {claims: [{name: net}]}}]
status: {phase: Pending}
