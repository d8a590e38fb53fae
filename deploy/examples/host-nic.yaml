# A whole NIC of the node, with the addresses and routes that it has there. See plugins/netdev/README.md.
# Requires: a spare NIC, selected in deviceManagerConfigs.netdev
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: host-nic
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager == "netdev"
    - cel:  # not the devices of Multus definitions, which refuse other classes
        expression: >-
          !has(device.attributes["net.dragoman.dev"].pool) ||
          device.attributes["net.dragoman.dev"].pool != "dragoman.dev/fragments"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: host-nic
spec:
  spec:
    devices:
      requests:
        - name: nic
          exactly:
            deviceClassName: host-nic
      config:
        - opaque:
            driver: net.dragoman.dev
            parameters:
              podIfName: net1
              inherit: [addresses, routes]  # for a DHCP address, also set dhcp: true
---
apiVersion: v1
kind: Pod
metadata:
  name: host-nic
spec:
  containers:
    - name: app
      image: busybox:1.37
      command: [sh, -c, "ip address show net1; sleep infinity"]
      resources:
        claims:
          - name: nic
  resourceClaims:
    - name: nic
      resourceClaimTemplateName: host-nic
