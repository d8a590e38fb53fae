# One RX queue of a NIC, leased to the pod's eth0. The set-up of the node and the NIC is in plugins/rxqueue/README.md.
# Requires: Linux 7.1, a NIC that can lease queues, and a CNI plugin that gives pods a netkit interface with a spare queue
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: rx-queue
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" &&
          has(device.attributes["net.dragoman.dev"].pool) && device.attributes["net.dragoman.dev"].pool == "rx-queue-pool"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: one-rx-queue
spec:
  spec:
    devices:
      requests:
        - name: queue
          exactly:
            deviceClassName: rx-queue
            capacity:
              requests:
                rxQueues: "1"
---
apiVersion: v1
kind: Pod
metadata:
  name: rx-queue-app
spec:
  containers:
    - name: app
      image: busybox:1.37
      command: [sh, -c, "cat /var/run/kubernetes.io/dra-device-attributes/*/*/*/*.json; sleep infinity"]
      # A program that binds the queue with io_uring needs these rights. Pod Security's level baseline refuses them.
      # securityContext:
      #   capabilities:
      #     add: [NET_ADMIN, IPC_LOCK]
      #   seccompProfile:
      #     type: Unconfined  # or a Localhost profile that allows io_uring_setup, io_uring_enter and io_uring_register
      resources:
        claims:
          - name: queue
  resourceClaims:
    - name: queue
      resourceClaimTemplateName: one-rx-queue
