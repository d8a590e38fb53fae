# Two workers, each with the RDMA NICs of two rails and a GPU next to each. See docs/workloads/rdma.md.
# Requires: RDMA NICs ens2np0 and ens3np0, and GPUs whose DRA driver publishes pcieRoot
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata: {name: rails}
spec:
  spec:
    deviceManagerConfigs:
      netdev:
        selectors:
          - {name: rail1, ifNames: [ens2np0], rdma: true}
          - {name: rail2, ifNames: [ens3np0], rdma: true}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: rail}
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" &&
          has(device.attributes["net.dragoman.dev"].entry) &&
          (device.attributes["net.dragoman.dev"].entry == "rail1" ||
          device.attributes["net.dragoman.dev"].entry == "rail2")
  config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          podIfName: "rail{n}"
          inherit: [addresses, routes]
          sourceRouting: true
          locked: ["*"]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: worker}
spec:
  spec:
    devices:
      requests:  # the NICs first, so that a node which lacks one is rejected at once
        - name: nic1
          exactly:
            deviceClassName: rail
            selectors:
              - cel:
                  expression: >-
                    has(device.attributes["net.dragoman.dev"].entry) &&
                    device.attributes["net.dragoman.dev"].entry == "rail1"
        - name: nic2
          exactly:
            deviceClassName: rail
            selectors:
              - cel:
                  expression: >-
                    has(device.attributes["net.dragoman.dev"].entry) &&
                    device.attributes["net.dragoman.dev"].entry == "rail2"
        - {name: gpu1, exactly: {deviceClassName: gpu.example.com}}
        - {name: gpu2, exactly: {deviceClassName: gpu.example.com}}
      constraints:  # on GB200 and GB300, match resource.kubernetes.io/numaNode
        - {requests: [gpu1, nic1], matchAttribute: resource.kubernetes.io/pcieRoot}
        - {requests: [gpu2, nic2], matchAttribute: resource.kubernetes.io/pcieRoot}
---
apiVersion: batch/v1
kind: Job
metadata: {name: train}
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 2
  template:
    spec:
      restartPolicy: Never
      resourceClaims: [{name: devices, resourceClaimTemplateName: worker}]
      containers:
        - name: app
          image: busybox:1.37
          command: [sh, -c, "ls /dev/infiniband; ip address; sleep 600"]
          securityContext:
            capabilities: {add: [IPC_LOCK]}  # RDMA pins memory
          resources:
            claims: [{name: devices}]
