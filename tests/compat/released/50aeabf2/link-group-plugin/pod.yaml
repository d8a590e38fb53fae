apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: grouped}
spec:
  spec:
    devices:
      requests: [{name: net, exactly: {deviceClassName: uplink}}]
      config:
        - opaque:
            driver: net.dragoman.dev
            parameters:
              podIfName: net1
              linkPlugins:
                group: {id: 7}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
    - {name: app, image: "busybox:1.37", command: [sleep, infinity], resources: {claims: [{name: nic}]}}
  resourceClaims:
    - {name: nic, resourceClaimTemplateName: grouped}
