# A GPU and an RDMA NIC on the same PCIe root. See plugins/netdev/README.md.
# Requires: an RDMA NIC selected in deviceManagerConfigs.netdev, and a GPU whose DRA driver publishes pcieRoot
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: rdma-nic
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" &&
          device.attributes["net.dragoman.dev"].deviceManager == "netdev" &&
          has(device.attributes["net.dragoman.dev"].rdma) && device.attributes["net.dragoman.dev"].rdma
    - cel:  # not the devices of Multus definitions, which refuse other classes
        expression: >-
          !has(device.attributes["net.dragoman.dev"].pool) ||
          device.attributes["net.dragoman.dev"].pool != "dragoman.dev/fragments"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: gpu-and-nic
spec:
  spec:
    devices:
      requests:
        - name: gpu
          exactly:
            deviceClassName: gpu.example.com  # the class of your GPU driver
        - name: nic
          exactly:
            deviceClassName: rdma-nic
      constraints:
        - matchAttribute: resource.kubernetes.io/pcieRoot  # numaNode on GB200 and GB300
      config:
        - requests: [nic]
          opaque:
            driver: net.dragoman.dev
            parameters:
              podIfName: rdma0
              inherit: [addresses, routes]
---
apiVersion: v1
kind: Pod
metadata:
  name: trainer
spec:
  containers:
    - name: app
      image: busybox:1.37
      command: [sh, -c, "ls /dev/infiniband; sleep infinity"]
      securityContext:
        capabilities:
          add: [IPC_LOCK]  # RDMA pins memory
      resources:
        claims:
          - name: devices
  resourceClaims:
    - name: devices
      resourceClaimTemplateName: gpu-and-nic
