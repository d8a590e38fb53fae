# A network without a Network: three macvlan links on each node, with a class and addresses.
apiVersion: dragoman.dev/v1alpha1
kind: ClusterConfig                # what the nodes offer
metadata: {name: all-nodes}
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces: [{parentIfName: eth1, count: 3}]
    pools:
      - {name: lan, filter: {parentIfNames: [eth1]}}
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool                  # the addresses for pods
metadata: {name: lan}
spec:
  ranges: [{cidr: 192.0.2.0/24, exclude: [192.0.2.0/29]}]
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass                  # what pods ask for
metadata: {name: lan}
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" &&
          has(device.attributes["net.dragoman.dev"].pool) &&
          device.attributes["net.dragoman.dev"].pool == "lan"
  config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          podIfName: net1
          addressFrom: {pool: lan}
          allowed: {requestedAddresses: {within: [192.0.2.10/32]}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate        # one link for each pod that names it
metadata: {name: lan}
spec:
  spec:
    devices:
      requests:
        - {name: net, exactly: {deviceClassName: lan}}
