# A claim for one link, the class that selects its devices, and a pod.
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: storage-link}
spec:
  spec:
    devices:
      requests: [{name: net, exactly: {deviceClassName: storage}}]
      config:
        - opaque:
            driver: net.dragoman.dev
            parameters: {podIfName: net1, addresses: [192.0.2.10/24]}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: storage}
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" &&
          has(device.attributes["net.dragoman.dev"].pool) && device.attributes["net.dragoman.dev"].pool == "storage"
---
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  resourceClaims: [{name: nic, resourceClaimTemplateName: storage-link}]
  containers:
    - {name: app, image: "busybox:1.37", command: [sleep, infinity], resources: {claims: [{name: nic}]}}
