# A pod with an active-backup bond over VFs of two different PFs.
# Requires: two SR-IOV ports on one network, and the settings of plugins/bond/README.md
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: bond-member
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager == "sr-iov"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: bond
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager == "bond"
    - cel:  # not the devices of Multus definitions, which refuse other classes
        expression: >-
          !has(device.attributes["net.dragoman.dev"].pool) ||
          device.attributes["net.dragoman.dev"].pool != "dragoman.dev/fragments"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: bonded
spec:
  spec:
    devices:
      requests:
        - name: vfs
          exactly:
            deviceClassName: bond-member
            count: 2
        - name: bond
          exactly:
            deviceClassName: bond
      constraints:
        - requests: [vfs]
          distinctAttribute: net.dragoman.dev/pfPciBusID
      config:
        - requests: [bond]
          opaque:
            driver: net.dragoman.dev
            parameters:
              members: [vfs]
              podIfName: bond0
              addresses: [192.0.2.9/24]
---
apiVersion: v1
kind: Pod
metadata:
  name: bonded
spec:
  containers:
    - name: app
      image: busybox:1.37
      command: [sleep, infinity]
      resources:
        claims:
          - name: network
  resourceClaims:
    - name: network
      resourceClaimTemplateName: bonded
