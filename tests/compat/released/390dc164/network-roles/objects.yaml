apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  name: closed
  resourceVersion: '1076'
  uid: 57c5dcee-8c8e-491f-a849-b9f20eb61ba6
spec:
  namespaces:
  - red
  parent: data0
  ranges:
  - 198.18.6.0/24
  type: macvlan
  vlan: 100
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:15:00Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 254
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  name: cut
  resourceVersion: '1293'
  uid: 60a24d6e-e8c7-4d65-9bf2-dda11c70616b
spec:
  failoverSeconds: 2
  fixed:
  - addresses:
    - 198.18.1.53
    namespace: default
    podLabels:
      app: cut
  parent: data1
  ranges:
  - 198.18.1.0/24
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:15:12Z'
    message: 'no node has a healthy device; on node sandbox: host link data1 has no
      carrier; check the cable and the switch port of data1'
    observedGeneration: 1
    reason: Unhealthy
    status: 'False'
    type: Ready
  freeAddresses: 253
  lostNodes:
  - sandbox
  nodes: 0
  nodesShown: 0/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  name: gated
  resourceVersion: '1063'
  uid: 607877fe-89f8-406f-a1aa-38c6ea7d23a6
spec:
  parameters:
    gatewayAddresses:
    - 198.18.3.1/24
  parent: gw0
  type: bridge
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:59Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  name: lan
  resourceVersion: '1070'
  uid: bce26873-63d1-43dc-bc33-6e95b25cf1cb
spec:
  failoverSeconds: 1
  fixed:
  - addresses:
    - 192.0.2.53
    - 2001:db8::53
    namespace: default
    podLabels:
      app: dns
  - addresses:
    - 192.0.2.54
    forwarding: true
    namespace: default
    podLabels:
      app: router
  - addresses:
    - 192.0.2.55
    namespace: default
    podLabels:
      app: taken
  parent: data0
  ranges:
  - 192.0.2.200-192.0.2.250/24
  - 2001:db8::/64
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:59Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 48
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  name: san
  resourceVersion: '1249'
  uid: a682adfe-b108-4d0d-ac87-4593f0348f3e
spec:
  namespaces:
  - default
  parent: data0
  ranges:
  - 198.18.2.0/24
  stable: true
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:59Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 251
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  name: sites
  resourceVersion: '1223'
  uid: 0a056947-d985-48ff-a4ab-e21bf782d96b
spec:
  groupBy: kubernetes.io/hostname
  groups:
  - ranges:
    - 198.18.4.0/24
    values:
    - sandbox
  - ranges:
    - 198.18.5.0/24
    values:
    - other
  parent: data0
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:15:00Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 507
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-09T22:14:21Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: fdb984ac-4943-45a6-a349-97bffd762470
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: fdb984ac-4943-45a6-a349-97bffd762470
  resourceVersion: '1289'
  uid: bddc09c8-2e26-42d7-b64e-314dcb99d8fb
spec:
  driver: net.dragoman.dev
  nodeName: sandbox
status:
  chain:
    inPod: false
    managers:
    - attributes:
      - entry
      - ifName
      package: dragoman-bond
      settingsKey: bond
      type: bond
    - attributes:
      - defaultMtu
      - entry
      - hasUplink
      - ifName
      - parentIfName
      - parentMtu
      package: dragoman-bridge
      publishes: true
      settingsKey: bridge
      type: bridge
      used: true
    - attributes:
      - ifName
      - kernelIfName
      package: dragoman-dummy
      settingsKey: dummy
      type: dummy
    - attributes:
      - entry
      - ifName
      - kernelIfName
      - mode
      - parentIfName
      - parentMtu
      - rdma
      package: dragoman-ipvlan
      settingsKey: ipvlan
      type: ipvlan
    - attributes:
      - entry
      - ifName
      - kernelIfName
      - mode
      - parentIfName
      - parentMtu
      - rdma
      package: dragoman-macvlan
      publishes: true
      settingsKey: macvlan
      type: macvlan
      used: true
    - attributes:
      - entry
      package: dragoman-multus
      settingsKey: nodeTag
      type: nodeTag
    - attributes:
      - carrier
      - driver
      - entry
      - guid
      - hostAddress
      - ifName
      - linkLayer
      - mac
      - mtu
      - product
      - rdma
      - rdmaDevice
      - speed
      - vendor
      package: dragoman-netdev
      settingsKey: netdev
      type: netdev
    - attributes:
      - ifName
      - kernelIfName
      - mac
      package: dragoman-rxqueue
      settingsKey: rxQueue
      type: rxQueue
    - attributes:
      - defaultMtu
      - deviceID
      - driver
      - entry
      - kernelIfName
      - linkLayer
      - parentMtu
      - pfName
      - pfPciBusID
      - rdma
      - vendor
      - vfID
      package: dragoman-sriov
      settingsKey: sriov
      type: sr-iov
    - attributes:
      - entry
      - ifName
      - kernelIfName
      - parentIfName
      - parentMtu
      - rdma
      - vlan
      package: dragoman-vlan
      settingsKey: vlan
      type: vlan
    plugins:
    - packages:
        addresses: dragoman-addresses
        bond: dragoman-bond
        bridge: dragoman-bridge
        check: dragoman-check
        cluster-config: dragoman-cluster-config
        connectivity: dragoman-connectivity
        dummy: dragoman-dummy
        endpoints: dragoman-endpoints
        explain: dragoman-explain
        ipvlan: dragoman-ipvlan
        macvlan: dragoman-macvlan
        metadata: dragoman-metadata
        multus: dragoman-multus
        netdev: dragoman-netdev
        network: dragoman-network
        node-access: dragoman-node-access
        numa: dragoman-numa
        policy: dragoman-policy
        pool-status: dragoman-pool-status
        rdma: dragoman-rdma
        rxqueue: dragoman-rxqueue
        sandbox: dragoman-testkit
        sriov: dragoman-sriov
        vlan: dragoman-vlan
      state: loaded
      version: 0.1.10
    pools:
    - name: dragoman.dev/fragments
    stops: []
  conditions:
  - lastTransitionTime: '2027-01-09T22:15:12Z'
    message: 'the device of network cut is unhealthy: host link data1 has no carrier'
    observedGeneration: 0
    reason: DeviceUnhealthy
    status: 'False'
    type: Healthy
  links:
  - data0
  - data1
  - data1-wire
  - data2
  - gw0
  - lo
  - uplink0
  - uplink0-wire
  notes: []
  podUID: ''
  problems:
  - advice: check the cable and the switch port of data1
    facts:
      advice: check the cable and the switch port of data1
      links:
      - data1
      reason: NoCarrier
    message: 'the device of network cut is unhealthy: host link data1 has no carrier'
    reason: DeviceUnhealthy
  - advice: the agent retries what it can; see the pod's events and dragoman allocations
      --verify
    facts:
      claimUID: 320ea10f-36d8-49dc-9aeb-75ef5a6d8fea
    message: 'claim default/taken-extended-resources-552ad: address 192.0.2.55 is
      already used by 02:00:00:00:00:aa on the network of link netw118d-fa2efb; the
      pod waits until that address is free; to get another, change its fixed address
      in network lan'
    reason: ClaimFailing
  renewTime: '2027-01-09T22:15:13Z'
  unhealthy:
  - cause: host link data1 has no carrier
    devices:
    - network-cut-a775a146a4-mv
    facts:
      advice: check the cable and the switch port of data1
      links:
      - data1
      reason: NoCarrier
  validSeconds: 40
  withheld: []
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: 'Ready; ipam.type: addresses become unique in the
      cluster, not on each node, so the ranges must hold all pods'
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  name: blue
  namespace: default
  resourceVersion: '1061'
  uid: d3e007d7-0d92-4ba0-9704-bd85c9c1dcce
spec:
  config: '{"type": "macvlan", "master": "data0", "ipam": {"type": "host-local", "subnet":
    "198.18.7.0/24"}}'
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: 'Ready; ipam.type: addresses become unique in the
      cluster, not on each node, so the ranges must hold all pods'
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  name: green
  namespace: default
  resourceVersion: '1062'
  uid: ef6dc320-15ff-46da-a117-e559f9f4459f
spec:
  config: '{"type": "macvlan", "master": "data0", "ipam": {"type": "host-local", "subnet":
    "198.18.7.0/24"}}'
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/blue
    dragoman.dev/precedence: 2027-01-09T22:14:37Z default/blue
    multus.dragoman.dev/definition: default/blue
  creationTimestamp: '2027-01-09T22:14:54Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-blue-acf0c689fd
  resourceVersion: '1023'
  uid: 251eeb45-72e0-4e2c-9a44-41d75d79834b
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          mode: bridge
          name: macvlan-data0-587db0a041
          parentIfName: data0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/green
    dragoman.dev/precedence: 2027-01-09T22:14:37Z default/green
    multus.dragoman.dev/definition: default/green
  creationTimestamp: '2027-01-09T22:14:54Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-green-bc47ad973f
  resourceVersion: '1024'
  uid: b65ace7a-3fb7-46a4-b6b4-c28da7c959d5
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          mode: bridge
          name: macvlan-data0-587db0a041
          parentIfName: data0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network closed
    dragoman.dev/precedence: 2027-01-09T22:14:37Z closed
    dragoman.dev/record: '{"access":{"names":["red"],"selector":null},"closedWire":{"parent":"data0","vlans":[100]},"retired":""}'
    dragoman.dev/retired: ''
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: closed
    network.dragoman.dev/vlan: '100'
  creationTimestamp: '2027-01-09T22:14:54Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.closed.f7695ffcfa
  resourceVersion: '1022'
  uid: bf4f816c-71d6-4efd-8c47-3c9364578a4c
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 10000
          name: network-shared-vlans-macvlan-6901cd80f6
          parentIfName: data0
          shared: true
          vlans:
          - 1-4094
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network cut
    dragoman.dev/precedence: 2027-01-09T22:14:37Z cut
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: cut
  creationTimestamp: '2027-01-09T22:14:55Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.cut.4d0b370d80
  resourceVersion: '1027'
  uid: 12f36fb7-f6d0-442d-9a36-4bb7615d85c8
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-cut-a775a146a4
          parentIfName: data1
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network gated
    dragoman.dev/precedence: 2027-01-09T22:14:37Z gated
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: gated
  creationTimestamp: '2027-01-09T22:14:55Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.gated.24bf92fa26
  resourceVersion: '1029'
  uid: d6194534-f84a-406e-a00a-0f582eb1c3fe
spec:
  spec:
    deviceManagerConfigs:
      bridge:
        bridges:
        - ifName: gw0
          name: network-gated-76c07fe784
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network lan
    dragoman.dev/precedence: 2027-01-09T22:14:37Z lan
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: lan
  creationTimestamp: '2027-01-09T22:14:55Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.lan.311edc1a74
  resourceVersion: '1032'
  uid: 8c3931d1-3a9a-4a33-ae74-bc3cb024f307
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-lan-8bdc4bc80b
          parentIfName: data0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network san
    dragoman.dev/precedence: 2027-01-09T22:14:37Z san
    dragoman.dev/record: '{"access":{"names":["default"],"selector":null},"closedWire":{"parent":"data0","vlans":[]},"retired":""}'
    dragoman.dev/retired: ''
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: san
  creationTimestamp: '2027-01-09T22:14:55Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.san.ff4c3c74b5
  resourceVersion: '1035'
  uid: f3f945e9-7308-4e1f-ad36-70a70dd411d9
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-san-9f1e8628ec
          parentIfName: data0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network sites
    dragoman.dev/precedence: 2027-01-09T22:14:37Z sites
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: sites
  creationTimestamp: '2027-01-09T22:14:56Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.sites.306f856e3e
  resourceVersion: '1045'
  uid: 3582537f-2644-42b4-a67d-fedd0d6bd691
spec:
  nodeSelector:
    matchExpressions:
    - key: kubernetes.io/hostname
      operator: In
      values:
      - other
      - sandbox
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-sites-4e056e08bd
          parentIfName: data0
          shared: true
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network closed
    dragoman.dev/precedence: 2027-01-09T22:14:37Z closed
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: closed
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 57c5dcee-8c8e-491f-a849-b9f20eb61ba6
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: closed
  resourceVersion: '1075'
  uid: a00fccbd-4838-4f92-a6f8-c0cff69054b2
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: closed
        keepClusterRoutes: true
        locked:
        - '*'
        namespaces:
        - red
        podIfName: closed
        vlan: 100
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: closed
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-shared-vlans-macvlan-6901cd80f6"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network cut
    dragoman.dev/precedence: 2027-01-09T22:14:37Z cut
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: cut
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 60a24d6e-e8c7-4d65-9bf2-dda11c70616b
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: cut
  resourceVersion: '1073'
  uid: d4c13681-d09b-4689-b753-babe98ca10b4
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: cut
        keepClusterRoutes: true
        locked:
        - '*'
        podIfName: cut
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: cut
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-cut-a775a146a4"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:14:21Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 5ca63d96-b537-4128-a1bc-ed658a3d17c2
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:14:21Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: fcd04c24-b547-498d-b18e-71361d49d348
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network gated
    dragoman.dev/precedence: 2027-01-09T22:14:37Z gated
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: gated
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 607877fe-89f8-406f-a1aa-38c6ea7d23a6
  creationTimestamp: '2027-01-09T22:14:59Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: gated
  resourceVersion: '1059'
  uid: 42ebdffd-b3d2-40d4-9ed0-7389aab79666
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        gatewayAddresses:
        - 198.18.3.1/24
        locked:
        - '*'
        podIfName: gated
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: gated
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-gated-76c07fe784"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network lan
    dragoman.dev/precedence: 2027-01-09T22:14:37Z lan
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: lan
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: bce26873-63d1-43dc-bc33-6e95b25cf1cb
  creationTimestamp: '2027-01-09T22:14:59Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: lan
  resourceVersion: '1064'
  uid: 8fe01eab-b126-4ce4-a982-48f791e1fa72
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: lan
        keepClusterRoutes: true
        locked:
        - '*'
        podIfName: lan
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: lan
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-lan-8bdc4bc80b"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network default/blue
    multus.dragoman.dev/definition: default/blue
  creationTimestamp: '2027-01-09T22:14:59Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.blue
  resourceVersion: '1056'
  uid: af2b49fa-9a32-46db-8f1f-814a625e3d3c
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: default-blue-66b418c35c
        allowed:
          interfaceSysctlIPv4.accept_redirects: {}
          interfaceSysctlIPv4.arp_accept: {}
          interfaceSysctlIPv4.arp_announce: {}
          interfaceSysctlIPv4.arp_filter: {}
          interfaceSysctlIPv4.arp_ignore: {}
          interfaceSysctlIPv4.arp_notify: {}
          interfaceSysctlIPv4.rp_filter: {}
          interfaceSysctlIPv6.accept_dad: {}
          interfaceSysctlIPv6.accept_ra: {}
          interfaceSysctlIPv6.accept_ra_defrtr: {}
          interfaceSysctlIPv6.accept_ra_rt_info_max_plen: {}
          interfaceSysctlIPv6.accept_redirects: {}
          interfaceSysctlIPv6.autoconf: {}
          interfaceSysctlIPv6.disable_ipv6: {}
          interfaceSysctlIPv6.ndisc_notify: {}
          interfaceSysctlIPv6.use_tempaddr: {}
          mac: {}
          podIfName: {}
          requestedAddresses: {}
          routes: {}
          rules.destination: {}
          rules.source: {}
          rules.table:
            values:
            - 254
        locked:
        - '*'
        namespaces:
        - default
        reportAs:
          name: default/blue
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "macvlan-data0-587db0a041"
        && device.attributes["net.dragoman.dev"].?deviceManager.orValue("") == "macvlan"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network default/green
    multus.dragoman.dev/definition: default/green
  creationTimestamp: '2027-01-09T22:14:59Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.green
  resourceVersion: '1055'
  uid: f7a2180c-76d9-49c5-97b1-fe0e768da71a
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: default-green-e652ce842f
        allowed:
          interfaceSysctlIPv4.accept_redirects: {}
          interfaceSysctlIPv4.arp_accept: {}
          interfaceSysctlIPv4.arp_announce: {}
          interfaceSysctlIPv4.arp_filter: {}
          interfaceSysctlIPv4.arp_ignore: {}
          interfaceSysctlIPv4.arp_notify: {}
          interfaceSysctlIPv4.rp_filter: {}
          interfaceSysctlIPv6.accept_dad: {}
          interfaceSysctlIPv6.accept_ra: {}
          interfaceSysctlIPv6.accept_ra_defrtr: {}
          interfaceSysctlIPv6.accept_ra_rt_info_max_plen: {}
          interfaceSysctlIPv6.accept_redirects: {}
          interfaceSysctlIPv6.autoconf: {}
          interfaceSysctlIPv6.disable_ipv6: {}
          interfaceSysctlIPv6.ndisc_notify: {}
          interfaceSysctlIPv6.use_tempaddr: {}
          mac: {}
          podIfName: {}
          requestedAddresses: {}
          routes: {}
          rules.destination: {}
          rules.source: {}
          rules.table:
            values:
            - 254
        locked:
        - '*'
        namespaces:
        - default
        reportAs:
          name: default/green
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "macvlan-data0-587db0a041"
        && device.attributes["net.dragoman.dev"].?deviceManager.orValue("") == "macvlan"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network san
    dragoman.dev/precedence: 2027-01-09T22:14:37Z san
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: san
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: a682adfe-b108-4d0d-ac87-4593f0348f3e
  creationTimestamp: '2027-01-09T22:14:59Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: san
  resourceVersion: '1054'
  uid: 3d0c84c3-d0c9-40f7-8de6-a14a695456d4
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: san
        keepClusterRoutes: true
        locked:
        - '*'
        namespaces:
        - default
        podIfName: san
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: san
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-san-9f1e8628ec"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network sites
    dragoman.dev/precedence: 2027-01-09T22:14:37Z sites
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: sites
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 0a056947-d985-48ff-a4ab-e21bf782d96b
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: sites
  resourceVersion: '1071'
  uid: 14804bfd-c12d-4fb0-a467-c0bb73966f4f
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: sites
        keepClusterRoutes: true
        locked:
        - '*'
        podIfName: sites
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: sites
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-sites-4e056e08bd"
        && device.driver == "net.dragoman.dev"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:04Z'
  generation: 2
  labels:
    app: db
    statefulset.kubernetes.io/pod-name: db-0
  name: db-0
  namespace: default
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: db
    uid: db
  resourceVersion: '1304'
  uid: 3f0e09f2-e410-4bf8-ad5d-a9d648255875
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/san: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: Ready
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Unknown
        resourceID: net.dragoman.dev/guard=a4a9e1a2-e1d7-4462-a0d1-99f61f6a0c1f.container-0-request-0.network-san-9f1e8628ec-mv.b3e0b14f-0475-45d5-8cd7-551699c8da67
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/san
    resourceClaimName: db-0-extended-resources-38d6d
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 2
  labels:
    app: db
    statefulset.kubernetes.io/pod-name: db-1
  name: db-1
  namespace: default
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: db
    uid: db
  resourceVersion: '1190'
  uid: 6a585e6d-0b34-4fe2-af69-2dbf909a48c1
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/san: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/san
    resourceClaimName: db-1-extended-resources-46231
  phase: Pending
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:05Z'
  generation: 2
  labels:
    app: gated
  name: gated
  namespace: default
  resourceVersion: '1309'
  uid: 779be5e6-5ffc-4b2f-9b50-9cf418172178
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/gated: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: Ready
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Unknown
        resourceID: net.dragoman.dev/guard=422845a3-1b73-4177-89d5-b4f7925303db.container-0-request-0.network-gated-76c07fe784-port.2bd09e8b-9ff5-41fe-82fb-8224365f5da5
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/gated
    resourceClaimName: gated-extended-resources-5174b
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:14:55Z'
  generation: 2
  labels:
    app: dns
  name: holder
  namespace: default
  resourceVersion: '1313'
  uid: c72761e6-914c-47ae-809d-8737fbbb84da
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/lan: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'False'
    type: Ready
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Unknown
        resourceID: net.dragoman.dev/guard=02d0e02f-fc4b-4c8c-8d7d-f047f4b75e5b.container-0-request-0.network-lan-8bdc4bc80b-mv.fe8abb12-d6d1-42c1-80a8-c66544c1d8c0
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/lan
    resourceClaimName: holder-extended-resources-63550
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:06Z'
  generation: 2
  labels:
    app: remote
  name: remote
  namespace: default
  resourceVersion: '1305'
  uid: e704790c-0a9c-4d78-bf58-958124009af3
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/sites: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: Ready
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Unknown
        resourceID: net.dragoman.dev/guard=3d62926c-585a-4013-a412-b3dc4933c6ad.container-0-request-0.network-sites-4e056e08bd-mv.3dced8fc-b5b4-4a65-80ab-1166f1d164cf
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/sites
    resourceClaimName: remote-extended-resources-ffb35
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:02Z'
  generation: 2
  labels:
    app: router
  name: router
  namespace: default
  resourceVersion: '1312'
  uid: 9f56affd-a6c6-4109-8232-563e88d65da1
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/lan: 1
    securityContext:
      capabilities:
        add:
        - NET_ADMIN
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: Ready
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Unknown
        resourceID: net.dragoman.dev/guard=2d30b081-5d32-4fcc-af5e-d00a426b845d.container-0-request-0.network-lan-8bdc4bc80b-mv.4cc3ff95-09a6-4070-bfb1-7a579a12928b
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/lan
    resourceClaimName: router-extended-resources-02fc2
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:10Z'
  generation: 2
  name: second
  namespace: default
  resourceVersion: '1316'
  uid: 7562fd8d-ef7b-4f3a-a70e-011908f0ac39
spec:
  containers:
  - image: any
    name: app
    resources:
      claims:
      - name: nic
  nodeName: sandbox
  resourceClaims:
  - name: nic
    resourceClaimName: nic
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Unknown
        resourceID: net.dragoman.dev/guard=97e01b14-3055-49c7-9f83-586cb81867fc.net.network-san-9f1e8628ec-mv.ca78bdb4-f8f9-417d-92c9-18970a085b07
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.11
  podIPs:
  - ip: 10.244.0.11
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:01Z'
  generation: 2
  labels:
    app: dns
  name: standby
  namespace: default
  resourceVersion: '1303'
  uid: f1bca157-54c9-4467-a110-9991ff35b203
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/lan: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: Ready
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Unknown
        resourceID: net.dragoman.dev/guard=32273cae-8402-42c5-8149-8579e6777557.container-0-request-0.network-lan-8bdc4bc80b-mv.33a374b7-8cfd-4ffc-8236-31c5fa16382e
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/lan
    resourceClaimName: standby-extended-resources-876ed
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 2
  labels:
    app: taken
  name: taken
  namespace: default
  resourceVersion: '1206'
  uid: fea2469b-ae46-482d-b711-489f3070cb85
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/lan: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - name: app
    ready: false
    restartCount: 0
    state:
      waiting:
        message: 'CDI device injection failed: unresolvable CDI devices net.dragoman.dev/guard=320ea10f-36d8-49dc-9aeb-75ef5a6d8fea.container-0-request-0.network-lan-8bdc4bc80b-mv.481340a3-0a96-417c-a6aa-e6b48b6dd48d'
        reason: CreateContainerError
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/lan
    resourceClaimName: taken-extended-resources-552ad
  phase: Pending
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:03Z'
  generation: 2
  labels:
    app: cut
  name: unconfirmed
  namespace: default
  resourceVersion: '1311'
  uid: 3b2323ac-e3f7-4a1e-afa2-a34fc0777a09
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/cut: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: Ready
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Unknown
        resourceID: net.dragoman.dev/guard=441459b7-3342-46f7-9c47-58e8d0d6977b.container-0-request-0.network-cut-a775a146a4-mv.cda76c22-19eb-4fb5-8632-2654db3a85c7
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/cut
    resourceClaimName: unconfirmed-extended-resources-9f810
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:04Z'
  generateName: db-0-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-san-9f1e8628ec-mv","shareID":"b3e0b14f-0475-45d5-8cd7-551699c8da67"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-0-extended-resources-38d6d
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db-0
    uid: 3f0e09f2-e410-4bf8-ad5d-a9d648255875
  resourceVersion: '1161'
  uid: a4a9e1a2-e1d7-4462-a0d1-99f61f6a0c1f
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: san
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: san
            keepClusterRoutes: true
            locked:
            - '*'
            namespaces:
            - default
            podIfName: san
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: san
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-san-9f1e8628ec-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: b3e0b14f-0475-45d5-8cd7-551699c8da67
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:05Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:05Z'
      message: attached to pod default/db-0
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.132/24
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: 42:4d:1d:53:cb:79
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: san
          reservation: default.db-0.40d8b2e4239e
          reservationSpec:
            device: /container-0-request-0/0
            mac: 42:4d:1d:53:cb:79
            namespace: default
            owner:
              kind: StatefulSet
              name: db
              ordinal: 0
            pool: san
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-san-9f1e8628ec
          ifName:
            string: network-san-9f1e8628ec-mv
          mode:
            string: bridge
          parentIfName:
            string: data0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: 2882650eefc71d622ea0cf450e958713
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: san
          ips:
          - 198.18.2.132/24
          mac: 42:4d:1d:53:cb:79
          mtu: 1500
          state:
            mac: 3e:92:4a:3f:50:12
            name: netw4d1d-5140cb
            tag: macvlan-47cdc9e9/a4a9e1a2-e1d7-4462-a0d1-99f61f6a0c1f/container-0-request-0/network-san-9f1e8628ec-mv/b3e0b14f-0475-45d5-8cd7-551699c8da67
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-86a1izpi/netns/cni-936e2b52-2cd1-4218-82f4-3e13326e1ded
        netnsCookie: 7:4026534375
        podName: db-0
        podNamespace: default
        podUID: 3f0e09f2-e410-4bf8-ad5d-a9d648255875
        sandbox: 0131803d72494e3ea92091125b978c93
      config:
        addressFrom:
          pool: san
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: san
      consumedCapacity:
        links: '1'
      dependsOn:
      - data0
      device:
        mac: 3e:92:4a:3f:50:12
        name: netw4d1d-5140cb
        tag: macvlan-47cdc9e9/a4a9e1a2-e1d7-4462-a0d1-99f61f6a0c1f/container-0-request-0/network-san-9f1e8628ec-mv/b3e0b14f-0475-45d5-8cd7-551699c8da67
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-san-9f1e8628ec-mv
      manager: macvlan
      plan:
        name: netw4d1d-5140cb
        tag: macvlan-47cdc9e9/a4a9e1a2-e1d7-4462-a0d1-99f61f6a0c1f/container-0-request-0/network-san-9f1e8628ec-mv/b3e0b14f-0475-45d5-8cd7-551699c8da67
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: san
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: true
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: b3e0b14f-0475-45d5-8cd7-551699c8da67
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/a4a9e1a2-e1d7-4462-a0d1-99f61f6a0c1f/container-0-request-0/network-san-9f1e8628ec-mv/b3e0b14f-0475-45d5-8cd7-551699c8da67
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/a4a9e1a2-e1d7-4462-a0d1-99f61f6a0c1f/container-0-request-0/network-san-9f1e8628ec-mv/b3e0b14f-0475-45d5-8cd7-551699c8da67
        ifindex: 19
        kind: macvlan
        linkmode: 0
        mac: 3e:92:4a:3f:50:12
        master: null
        mtu: 1500
        name: netw4d1d-5140cb
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/a4a9e1a2-e1d7-4462-a0d1-99f61f6a0c1f/container-0-request-0/network-san-9f1e8628ec-mv/b3e0b14f-0475-45d5-8cd7-551699c8da67
        link: netw4d1d-5140cb
    device: network-san-9f1e8628ec-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 42:4d:1d:53:cb:79
      interfaceName: san
      ips:
      - 198.18.2.132/24
    pool: sandbox
    shareID: b3e0b14f-0475-45d5-8cd7-551699c8da67
  reservedFor:
  - name: db-0
    resource: pods
    uid: 3f0e09f2-e410-4bf8-ad5d-a9d648255875
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:07Z'
  generateName: db-1-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-san-9f1e8628ec-mv","shareID":"c37b53f6-0fa9-4048-a1b8-4dc6044122bf"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-1-extended-resources-46231
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db-1
    uid: 6a585e6d-0b34-4fe2-af69-2dbf909a48c1
  resourceVersion: '1298'
  uid: 8abfc75e-fc3d-4ed6-9e85-5044093e47ff
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: san
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: san
            keepClusterRoutes: true
            locked:
            - '*'
            namespaces:
            - default
            podIfName: san
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: san
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-san-9f1e8628ec-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: c37b53f6-0fa9-4048-a1b8-4dc6044122bf
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:13Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:13Z'
      message: the device is in no pod
      reason: NotAttached
      status: 'False'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.66/24
        detect_conflicts: false
        drawn:
        - 198.18.2.66/24
        forwarding: false
        gateways: []
        is_mac_unproven: true
        mac: ae:51:69:0c:b1:e3
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: san
          reservation: default.db-1.f9f531d61aae
          reservationSpec:
            device: /container-0-request-0/0
            mac: ae:51:69:0c:b1:e3
            namespace: default
            owner:
              kind: StatefulSet
              name: db
              ordinal: 1
            pool: san
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-san-9f1e8628ec
          ifName:
            string: network-san-9f1e8628ec-mv
          mode:
            string: bridge
          parentIfName:
            string: data0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: 2882650eefc71d622ea0cf450e958713
      apiVersion: status.dragoman.dev/v1
      config:
        addressFrom:
          pool: san
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: san
      consumedCapacity:
        links: '1'
      dependsOn:
      - data0
      device:
        mac: 46:83:d9:dd:8e:42
        name: netw72ba-43b442
        tag: macvlan-47cdc9e9/8abfc75e-fc3d-4ed6-9e85-5044093e47ff/container-0-request-0/network-san-9f1e8628ec-mv/c37b53f6-0fa9-4048-a1b8-4dc6044122bf
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-san-9f1e8628ec-mv
      manager: macvlan
      plan:
        name: netw72ba-43b442
        tag: macvlan-47cdc9e9/8abfc75e-fc3d-4ed6-9e85-5044093e47ff/container-0-request-0/network-san-9f1e8628ec-mv/c37b53f6-0fa9-4048-a1b8-4dc6044122bf
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: san
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: true
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: c37b53f6-0fa9-4048-a1b8-4dc6044122bf
      singleCdiSpec: true
      target:
        identity: tag:macvlan-47cdc9e9/8abfc75e-fc3d-4ed6-9e85-5044093e47ff/container-0-request-0/network-san-9f1e8628ec-mv/c37b53f6-0fa9-4048-a1b8-4dc6044122bf
        link: netw72ba-43b442
    device: network-san-9f1e8628ec-mv
    driver: net.dragoman.dev
    pool: sandbox
    shareID: c37b53f6-0fa9-4048-a1b8-4dc6044122bf
  reservedFor:
  - name: db-1
    resource: pods
    uid: 6a585e6d-0b34-4fe2-af69-2dbf909a48c1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:05Z'
  generateName: gated-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-gated-76c07fe784-port","shareID":"2bd09e8b-9ff5-41fe-82fb-8224365f5da5"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: gated-extended-resources-5174b
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: gated
    uid: 779be5e6-5ffc-4b2f-9b50-9cf418172178
  resourceVersion: '1227'
  uid: 422845a3-1b73-4177-89d5-b4f7925303db
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: gated
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            gatewayAddresses:
            - 198.18.3.1/24
            locked:
            - '*'
            podIfName: gated
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: gated
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-gated-76c07fe784-port
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 2bd09e8b-9ff5-41fe-82fb-8224365f5da5
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:06Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:06Z'
      message: attached to pod default/gated
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-gated-76c07fe784
          hasUplink:
            bool: false
          ifName:
            string: network-gated-76c07fe784-port
          parentIfName:
            string: gw0
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: c35ab981e0236e76c83beaa2436e9cda
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: gated
          ips: []
          mac: 02:c1:09:7c:4f:ec
          mtu: 1500
          state:
            name: netw14e9-a2dbaf
            tag: bridge-411849ac/422845a3-1b73-4177-89d5-b4f7925303db/container-0-request-0/network-gated-76c07fe784-port/2bd09e8b-9ff5-41fe-82fb-8224365f5da5
            takenGateways:
              198.18.3.1/24: 02:00:00:00:00:aa
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-86a1izpi/netns/cni-60dd715b-e22b-45d0-85c9-a619012ed730
        netnsCookie: 7:4026534708
        podName: gated
        podNamespace: default
        podUID: 779be5e6-5ffc-4b2f-9b50-9cf418172178
        sandbox: 315f14e904d44989b44ff87f6e929760
      config:
        gatewayAddresses:
        - 198.18.3.1/24
        podIfName: gated
      consumedCapacity:
        links: '1'
      device:
        name: netw14e9-a2dbaf
        tag: bridge-411849ac/422845a3-1b73-4177-89d5-b4f7925303db/container-0-request-0/network-gated-76c07fe784-port/2bd09e8b-9ff5-41fe-82fb-8224365f5da5
        takenGateways:
          198.18.3.1/24: 02:00:00:00:00:aa
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/network-gated-76c07fe784-port
      manager: bridge
      plan:
        name: netw14e9-a2dbaf
        tag: bridge-411849ac/422845a3-1b73-4177-89d5-b4f7925303db/container-0-request-0/network-gated-76c07fe784-port/2bd09e8b-9ff5-41fe-82fb-8224365f5da5
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: gated
      pool: dragoman.dev/fragments
      private:
        create: false
        vlans: []
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: false
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: 2bd09e8b-9ff5-41fe-82fb-8224365f5da5
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/422845a3-1b73-4177-89d5-b4f7925303db/container-0-request-0/network-gated-76c07fe784-port/2bd09e8b-9ff5-41fe-82fb-8224365f5da5
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/422845a3-1b73-4177-89d5-b4f7925303db/container-0-request-0/network-gated-76c07fe784-port/2bd09e8b-9ff5-41fe-82fb-8224365f5da5
        ifindex: 22
        kind: veth
        linkmode: 0
        mac: 02:c1:09:7c:4f:ec
        master: null
        mtu: 1500
        name: netw14e9-a2dbaf
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:bridge-411849ac/422845a3-1b73-4177-89d5-b4f7925303db/container-0-request-0/network-gated-76c07fe784-port/2bd09e8b-9ff5-41fe-82fb-8224365f5da5
        link: netw14e9-a2dbaf
      warnings:
      - advice: if that is the network's router, remove the address from gatewayAddresses;
          if every node is to have this address, set parameters.detectConflicts to
          false. Then recreate the pod
        message: the node has not added the gateway address 198.18.3.1/24 to gw0,
          because 02:00:00:00:00:aa answers for it
        reason: GatewayAddressTaken
    device: network-gated-76c07fe784-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:c1:09:7c:4f:ec
      interfaceName: gated
    pool: sandbox
    shareID: 2bd09e8b-9ff5-41fe-82fb-8224365f5da5
  reservedFor:
  - name: gated
    resource: pods
    uid: 779be5e6-5ffc-4b2f-9b50-9cf418172178
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:14:59Z'
  generateName: holder-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-lan-8bdc4bc80b-mv","shareID":"fe8abb12-d6d1-42c1-80a8-c66544c1d8c0"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: holder-extended-resources-63550
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: holder
    uid: c72761e6-914c-47ae-809d-8737fbbb84da
  resourceVersion: '1093'
  uid: 02d0e02f-fc4b-4c8c-8d7d-f047f4b75e5b
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: lan
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: lan
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: lan
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: lan
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-lan-8bdc4bc80b-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: fe8abb12-d6d1-42c1-80a8-c66544c1d8c0
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:01Z'
      message: attached to pod default/holder
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 192.0.2.53/24
        - 2001:db8::53/64
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: 82:40:1e:05:26:f5
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: active
        routes: []
        shared: false
        skips_probe: false
        state:
          fixedAddresses:
          - 192.0.2.53
          - 2001:db8::53
          pool: lan
          reservation: default.192.0.2.53.97710b5a24d1
          reservationSpec:
            device: ''
            mac: 82:40:1e:05:26:f5
            namespace: default
            owner:
              kind: FixedAddress
              name: 192.0.2.53
            pool: lan
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-lan-8bdc4bc80b
          ifName:
            string: network-lan-8bdc4bc80b-mv
          mode:
            string: bridge
          parentIfName:
            string: data0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: b8914bdf92a9ccd59ee3b8e6107d70f2
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.53/24
          - 2001:db8::53/64
          mac: 82:40:1e:05:26:f5
          mtu: 1500
          state:
            mac: 56:a8:c4:f8:25:a0
            name: netw5b6d-34530e
            tag: macvlan-47cdc9e9/02d0e02f-fc4b-4c8c-8d7d-f047f4b75e5b/container-0-request-0/network-lan-8bdc4bc80b-mv/fe8abb12-d6d1-42c1-80a8-c66544c1d8c0
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-86a1izpi/netns/cni-bea993b1-1dc8-41f8-8fc0-e6c74a0532e4
        netnsCookie: 7:4026533098
        podName: holder
        podNamespace: default
        podUID: c72761e6-914c-47ae-809d-8737fbbb84da
        sandbox: 2ff37816a101476d8ee2ce02cd35c59e
      config:
        addressFrom:
          pool: lan
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: lan
      consumedCapacity:
        links: '1'
      dependsOn:
      - data0
      device:
        mac: 56:a8:c4:f8:25:a0
        name: netw5b6d-34530e
        tag: macvlan-47cdc9e9/02d0e02f-fc4b-4c8c-8d7d-f047f4b75e5b/container-0-request-0/network-lan-8bdc4bc80b-mv/fe8abb12-d6d1-42c1-80a8-c66544c1d8c0
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-lan-8bdc4bc80b-mv
      manager: macvlan
      plan:
        name: netw5b6d-34530e
        tag: macvlan-47cdc9e9/02d0e02f-fc4b-4c8c-8d7d-f047f4b75e5b/container-0-request-0/network-lan-8bdc4bc80b-mv/fe8abb12-d6d1-42c1-80a8-c66544c1d8c0
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: lan
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: false
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: fe8abb12-d6d1-42c1-80a8-c66544c1d8c0
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/02d0e02f-fc4b-4c8c-8d7d-f047f4b75e5b/container-0-request-0/network-lan-8bdc4bc80b-mv/fe8abb12-d6d1-42c1-80a8-c66544c1d8c0
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/02d0e02f-fc4b-4c8c-8d7d-f047f4b75e5b/container-0-request-0/network-lan-8bdc4bc80b-mv/fe8abb12-d6d1-42c1-80a8-c66544c1d8c0
        ifindex: 11
        kind: macvlan
        linkmode: 0
        mac: 56:a8:c4:f8:25:a0
        master: null
        mtu: 1500
        name: netw5b6d-34530e
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/02d0e02f-fc4b-4c8c-8d7d-f047f4b75e5b/container-0-request-0/network-lan-8bdc4bc80b-mv/fe8abb12-d6d1-42c1-80a8-c66544c1d8c0
        link: netw5b6d-34530e
    device: network-lan-8bdc4bc80b-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 82:40:1e:05:26:f5
      interfaceName: lan
      ips:
      - 192.0.2.53/24
      - 2001:db8::53/64
    pool: sandbox
    shareID: fe8abb12-d6d1-42c1-80a8-c66544c1d8c0
  reservedFor:
  - name: holder
    resource: pods
    uid: c72761e6-914c-47ae-809d-8737fbbb84da
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  creationTimestamp: '2027-01-09T22:15:08Z'
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-san-9f1e8628ec-mv","shareID":"ca78bdb4-f8f9-417d-92c9-18970a085b07"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: nic
  namespace: default
  resourceVersion: '1273'
  uid: 97e01b14-3055-49c7-9f83-586cb81867fc
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: san
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: san
            keepClusterRoutes: true
            locked:
            - '*'
            namespaces:
            - default
            podIfName: san
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: san
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-san-9f1e8628ec-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: ca78bdb4-f8f9-417d-92c9-18970a085b07
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:09Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:09Z'
      message: attached to pod default/second
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.208/24
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: 92:be:54:8c:8f:55
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: san
          reservation: default.nic.875d3842ef13
          reservationSpec:
            device: net/0
            mac: 92:be:54:8c:8f:55
            namespace: default
            owner:
              kind: ResourceClaim
              name: nic
            pool: san
      admittedPods:
        guest: null
        uids:
        - 7562fd8d-ef7b-4f3a-a70e-011908f0ac39
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-san-9f1e8628ec
          ifName:
            string: network-san-9f1e8628ec-mv
          mode:
            string: bridge
          parentIfName:
            string: data0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: f8cb17505e622ddcfa392d225144c9e6
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: san
          ips:
          - 198.18.2.208/24
          mac: 92:be:54:8c:8f:55
          mtu: 1500
          state:
            mac: 86:5f:ab:9a:2b:08
            name: netwcc43-a2b3bb
            tag: macvlan-47cdc9e9/97e01b14-3055-49c7-9f83-586cb81867fc/net/network-san-9f1e8628ec-mv/ca78bdb4-f8f9-417d-92c9-18970a085b07
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-86a1izpi/netns/cni-82ed5237-f402-4e3c-8b25-6b9e2279d344
        netnsCookie: 7:4026535573
        podName: second
        podNamespace: default
        podUID: 7562fd8d-ef7b-4f3a-a70e-011908f0ac39
        sandbox: 74e8a1a43d644c3db7f1405fbff4bddb
      config:
        addressFrom:
          pool: san
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: san
      consumedCapacity:
        links: '1'
      dependsOn:
      - data0
      device:
        mac: 86:5f:ab:9a:2b:08
        name: netwcc43-a2b3bb
        tag: macvlan-47cdc9e9/97e01b14-3055-49c7-9f83-586cb81867fc/net/network-san-9f1e8628ec-mv/ca78bdb4-f8f9-417d-92c9-18970a085b07
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-san-9f1e8628ec-mv
      manager: macvlan
      plan:
        name: netwcc43-a2b3bb
        tag: macvlan-47cdc9e9/97e01b14-3055-49c7-9f83-586cb81867fc/net/network-san-9f1e8628ec-mv/ca78bdb4-f8f9-417d-92c9-18970a085b07
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: san
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: true
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: ca78bdb4-f8f9-417d-92c9-18970a085b07
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/97e01b14-3055-49c7-9f83-586cb81867fc/net/network-san-9f1e8628ec-mv/ca78bdb4-f8f9-417d-92c9-18970a085b07
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/97e01b14-3055-49c7-9f83-586cb81867fc/net/network-san-9f1e8628ec-mv/ca78bdb4-f8f9-417d-92c9-18970a085b07
        ifindex: 29
        kind: macvlan
        linkmode: 0
        mac: 86:5f:ab:9a:2b:08
        master: null
        mtu: 1500
        name: netwcc43-a2b3bb
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/97e01b14-3055-49c7-9f83-586cb81867fc/net/network-san-9f1e8628ec-mv/ca78bdb4-f8f9-417d-92c9-18970a085b07
        link: netwcc43-a2b3bb
    device: network-san-9f1e8628ec-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 92:be:54:8c:8f:55
      interfaceName: san
      ips:
      - 198.18.2.208/24
    pool: sandbox
    shareID: ca78bdb4-f8f9-417d-92c9-18970a085b07
  reservedFor:
  - name: second
    resource: pods
    uid: 7562fd8d-ef7b-4f3a-a70e-011908f0ac39
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:06Z'
  generateName: remote-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-sites-4e056e08bd-mv","shareID":"3dced8fc-b5b4-4a65-80ab-1166f1d164cf"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: remote-extended-resources-ffb35
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: remote
    uid: e704790c-0a9c-4d78-bf58-958124009af3
  resourceVersion: '1196'
  uid: 3d62926c-585a-4013-a412-b3dc4933c6ad
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: sites
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: sites
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: sites
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: sites
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-sites-4e056e08bd-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 3dced8fc-b5b4-4a65-80ab-1166f1d164cf
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:07Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:07Z'
      message: attached to pod default/remote
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.136/24
        detect_conflicts: false
        drawn:
        - 198.18.4.136/24
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets:
        - 198.18.5.0/24
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: sites
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-sites-4e056e08bd
          ifName:
            string: network-sites-4e056e08bd-mv
          mode:
            string: bridge
          parentIfName:
            string: data0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: 1e97c19ee7aca45bdf977c529ceba92d
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: sites
          ips:
          - 198.18.4.136/24
          mac: f2:35:bf:1c:c4:8f
          mtu: 1500
          state:
            mac: f2:35:bf:1c:c4:8f
            name: netw1aea-1253a4
            tag: macvlan-47cdc9e9/3d62926c-585a-4013-a412-b3dc4933c6ad/container-0-request-0/network-sites-4e056e08bd-mv/3dced8fc-b5b4-4a65-80ab-1166f1d164cf
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-86a1izpi/netns/cni-8c6c2ae9-5558-45b7-b4a2-c8a42d5b7d65
        netnsCookie: 7:4026534842
        podName: remote
        podNamespace: default
        podUID: e704790c-0a9c-4d78-bf58-958124009af3
        sandbox: 4442128b9b41434eb2b153b7c083e234
      config:
        addressFrom:
          pool: sites
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: sites
      consumedCapacity:
        links: '1'
      dependsOn:
      - data0
      device:
        mac: f2:35:bf:1c:c4:8f
        name: netw1aea-1253a4
        tag: macvlan-47cdc9e9/3d62926c-585a-4013-a412-b3dc4933c6ad/container-0-request-0/network-sites-4e056e08bd-mv/3dced8fc-b5b4-4a65-80ab-1166f1d164cf
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-sites-4e056e08bd-mv
      manager: macvlan
      plan:
        name: netw1aea-1253a4
        tag: macvlan-47cdc9e9/3d62926c-585a-4013-a412-b3dc4933c6ad/container-0-request-0/network-sites-4e056e08bd-mv/3dced8fc-b5b4-4a65-80ab-1166f1d164cf
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: sites
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: true
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: 3dced8fc-b5b4-4a65-80ab-1166f1d164cf
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/3d62926c-585a-4013-a412-b3dc4933c6ad/container-0-request-0/network-sites-4e056e08bd-mv/3dced8fc-b5b4-4a65-80ab-1166f1d164cf
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/3d62926c-585a-4013-a412-b3dc4933c6ad/container-0-request-0/network-sites-4e056e08bd-mv/3dced8fc-b5b4-4a65-80ab-1166f1d164cf
        ifindex: 24
        kind: macvlan
        linkmode: 0
        mac: f2:35:bf:1c:c4:8f
        master: null
        mtu: 1500
        name: netw1aea-1253a4
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/3d62926c-585a-4013-a412-b3dc4933c6ad/container-0-request-0/network-sites-4e056e08bd-mv/3dced8fc-b5b4-4a65-80ab-1166f1d164cf
        link: netw1aea-1253a4
    device: network-sites-4e056e08bd-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: f2:35:bf:1c:c4:8f
      interfaceName: sites
      ips:
      - 198.18.4.136/24
    pool: sandbox
    shareID: 3dced8fc-b5b4-4a65-80ab-1166f1d164cf
  reservedFor:
  - name: remote
    resource: pods
    uid: e704790c-0a9c-4d78-bf58-958124009af3
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:02Z'
  generateName: router-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-lan-8bdc4bc80b-mv","shareID":"4cc3ff95-09a6-4070-bfb1-7a579a12928b"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: router-extended-resources-02fc2
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: router
    uid: 9f56affd-a6c6-4109-8232-563e88d65da1
  resourceVersion: '1125'
  uid: 2d30b081-5d32-4fcc-af5e-d00a426b845d
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: lan
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: lan
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: lan
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: lan
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-lan-8bdc4bc80b-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 4cc3ff95-09a6-4070-bfb1-7a579a12928b
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:03Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:03Z'
      message: attached to pod default/router
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 192.0.2.54/24
        - 2001:db8::127c:f50:44d1:cc7a/64
        detect_conflicts: false
        drawn: []
        forwarding: true
        gateways: []
        is_mac_unproven: false
        mac: 2a:71:70:45:fc:0c
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          cannotStandBy: true
          fixedAddresses:
          - 192.0.2.54
          pool: lan
          reservation: default.192.0.2.54.dfa7d31ac3b1
          reservationSpec:
            device: ''
            mac: 2a:71:70:45:fc:0c
            namespace: default
            owner:
              kind: FixedAddress
              name: 192.0.2.54
            pool: lan
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-lan-8bdc4bc80b
          ifName:
            string: network-lan-8bdc4bc80b-mv
          mode:
            string: bridge
          parentIfName:
            string: data0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: b8914bdf92a9ccd59ee3b8e6107d70f2
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.54/24
          - 2001:db8::127c:f50:44d1:cc7a/64
          mac: 2a:71:70:45:fc:0c
          mtu: 1500
          state:
            mac: 0a:fc:b4:dd:8d:0e
            name: netwf888-b925e8
            tag: macvlan-47cdc9e9/2d30b081-5d32-4fcc-af5e-d00a426b845d/container-0-request-0/network-lan-8bdc4bc80b-mv/4cc3ff95-09a6-4070-bfb1-7a579a12928b
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-86a1izpi/netns/cni-068fc027-7a09-4899-b29e-39928add3e52
        netnsCookie: 7:4026534169
        podName: router
        podNamespace: default
        podUID: 9f56affd-a6c6-4109-8232-563e88d65da1
        sandbox: d4bc3bab535542c4987e6f2e9e89041d
      config:
        addressFrom:
          pool: lan
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: lan
      consumedCapacity:
        links: '1'
      dependsOn:
      - data0
      device:
        mac: 0a:fc:b4:dd:8d:0e
        name: netwf888-b925e8
        tag: macvlan-47cdc9e9/2d30b081-5d32-4fcc-af5e-d00a426b845d/container-0-request-0/network-lan-8bdc4bc80b-mv/4cc3ff95-09a6-4070-bfb1-7a579a12928b
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-lan-8bdc4bc80b-mv
      manager: macvlan
      plan:
        name: netwf888-b925e8
        tag: macvlan-47cdc9e9/2d30b081-5d32-4fcc-af5e-d00a426b845d/container-0-request-0/network-lan-8bdc4bc80b-mv/4cc3ff95-09a6-4070-bfb1-7a579a12928b
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: lan
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: false
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: 4cc3ff95-09a6-4070-bfb1-7a579a12928b
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/2d30b081-5d32-4fcc-af5e-d00a426b845d/container-0-request-0/network-lan-8bdc4bc80b-mv/4cc3ff95-09a6-4070-bfb1-7a579a12928b
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/2d30b081-5d32-4fcc-af5e-d00a426b845d/container-0-request-0/network-lan-8bdc4bc80b-mv/4cc3ff95-09a6-4070-bfb1-7a579a12928b
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: 0a:fc:b4:dd:8d:0e
        master: null
        mtu: 1500
        name: netwf888-b925e8
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/2d30b081-5d32-4fcc-af5e-d00a426b845d/container-0-request-0/network-lan-8bdc4bc80b-mv/4cc3ff95-09a6-4070-bfb1-7a579a12928b
        link: netwf888-b925e8
    device: network-lan-8bdc4bc80b-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 2a:71:70:45:fc:0c
      interfaceName: lan
      ips:
      - 192.0.2.54/24
      - 2001:db8::127c:f50:44d1:cc7a/64
    pool: sandbox
    shareID: 4cc3ff95-09a6-4070-bfb1-7a579a12928b
  reservedFor:
  - name: router
    resource: pods
    uid: 9f56affd-a6c6-4109-8232-563e88d65da1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:01Z'
  generateName: standby-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-lan-8bdc4bc80b-mv","shareID":"33a374b7-8cfd-4ffc-8236-31c5fa16382e"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: standby-extended-resources-876ed
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: standby
    uid: f1bca157-54c9-4467-a110-9991ff35b203
  resourceVersion: '1107'
  uid: 32273cae-8402-42c5-8149-8579e6777557
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: lan
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: lan
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: lan
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: lan
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-lan-8bdc4bc80b-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 33a374b7-8cfd-4ffc-8236-31c5fa16382e
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:02Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:02Z'
      message: attached to pod default/standby
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 192.0.2.53/24
        - 2001:db8::53/64
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: ae:39:6d:fe:a6:93
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: standby
        routes: []
        shared: true
        skips_probe: false
        state:
          fixedAddresses:
          - 192.0.2.53
          - 2001:db8::53
          pool: lan
          reservation: default.192.0.2.53.97710b5a24d1
          reservationSpec:
            device: ''
            mac: ae:39:6d:fe:a6:93
            namespace: default
            owner:
              kind: FixedAddress
              name: 192.0.2.53
            pool: lan
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-lan-8bdc4bc80b
          ifName:
            string: network-lan-8bdc4bc80b-mv
          mode:
            string: bridge
          parentIfName:
            string: data0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: b8914bdf92a9ccd59ee3b8e6107d70f2
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.53/24
          - 2001:db8::53/64
          mac: ae:39:6d:fe:a6:93
          mtu: 1500
          state:
            mac: aa:41:85:f7:5d:3d
            name: netw36e3-299437
            tag: macvlan-47cdc9e9/32273cae-8402-42c5-8149-8579e6777557/container-0-request-0/network-lan-8bdc4bc80b-mv/33a374b7-8cfd-4ffc-8236-31c5fa16382e
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-86a1izpi/netns/cni-517c368b-86bb-4641-8f55-80ccc8b27362
        netnsCookie: 7:4026533835
        podName: standby
        podNamespace: default
        podUID: f1bca157-54c9-4467-a110-9991ff35b203
        sandbox: e6b455d43b094737bf7dec9264ccf355
      config:
        addressFrom:
          pool: lan
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: lan
      consumedCapacity:
        links: '1'
      dependsOn:
      - data0
      device:
        mac: aa:41:85:f7:5d:3d
        name: netw36e3-299437
        tag: macvlan-47cdc9e9/32273cae-8402-42c5-8149-8579e6777557/container-0-request-0/network-lan-8bdc4bc80b-mv/33a374b7-8cfd-4ffc-8236-31c5fa16382e
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-lan-8bdc4bc80b-mv
      manager: macvlan
      plan:
        name: netw36e3-299437
        tag: macvlan-47cdc9e9/32273cae-8402-42c5-8149-8579e6777557/container-0-request-0/network-lan-8bdc4bc80b-mv/33a374b7-8cfd-4ffc-8236-31c5fa16382e
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: lan
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: false
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: 33a374b7-8cfd-4ffc-8236-31c5fa16382e
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/32273cae-8402-42c5-8149-8579e6777557/container-0-request-0/network-lan-8bdc4bc80b-mv/33a374b7-8cfd-4ffc-8236-31c5fa16382e
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/32273cae-8402-42c5-8149-8579e6777557/container-0-request-0/network-lan-8bdc4bc80b-mv/33a374b7-8cfd-4ffc-8236-31c5fa16382e
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: aa:41:85:f7:5d:3d
        master: null
        mtu: 1500
        name: netw36e3-299437
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/32273cae-8402-42c5-8149-8579e6777557/container-0-request-0/network-lan-8bdc4bc80b-mv/33a374b7-8cfd-4ffc-8236-31c5fa16382e
        link: netw36e3-299437
    device: network-lan-8bdc4bc80b-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: ae:39:6d:fe:a6:93
      interfaceName: lan
      ips:
      - 192.0.2.53/24
      - 2001:db8::53/64
    pool: sandbox
    shareID: 33a374b7-8cfd-4ffc-8236-31c5fa16382e
  reservedFor:
  - name: standby
    resource: pods
    uid: f1bca157-54c9-4467-a110-9991ff35b203
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:07Z'
  generateName: taken-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-lan-8bdc4bc80b-mv","shareID":"481340a3-0a96-417c-a6aa-e6b48b6dd48d"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: taken-extended-resources-552ad
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: taken
    uid: fea2469b-ae46-482d-b711-489f3070cb85
  resourceVersion: '1218'
  uid: 320ea10f-36d8-49dc-9aeb-75ef5a6d8fea
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: lan
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: lan
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: lan
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: lan
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-lan-8bdc4bc80b-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 481340a3-0a96-417c-a6aa-e6b48b6dd48d
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:08Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:08Z'
      message: address 192.0.2.55 is already used by 02:00:00:00:00:aa on the network
        of link netw118d-fa2efb; the pod waits until that address is free; to get
        another, change its fixed address in network lan
      reason: AttachFailed
      status: 'False'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 192.0.2.55/24
        - 2001:db8::11e8:bc33:6e4:f84a/64
        detect_conflicts: false
        drawn:
        - 2001:db8::11e8:bc33:6e4:f84a/64
        forwarding: false
        gateways: []
        is_mac_unproven: true
        mac: 96:eb:39:11:dc:b1
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: active
        routes: []
        shared: false
        skips_probe: false
        state:
          fixedAddresses:
          - 192.0.2.55
          pool: lan
          reservation: default.192.0.2.55.42dd0b55b20a
          reservationSpec:
            device: ''
            mac: 96:eb:39:11:dc:b1
            namespace: default
            owner:
              kind: FixedAddress
              name: 192.0.2.55
            pool: lan
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-lan-8bdc4bc80b
          ifName:
            string: network-lan-8bdc4bc80b-mv
          mode:
            string: bridge
          parentIfName:
            string: data0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: b8914bdf92a9ccd59ee3b8e6107d70f2
      apiVersion: status.dragoman.dev/v1
      config:
        addressFrom:
          pool: lan
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: lan
      conflicts:
        192.0.2.55: 02:00:00:00:00:aa
      consumedCapacity:
        links: '1'
      dependsOn:
      - data0
      device:
        mac: 6a:73:bd:ec:02:42
        name: netw118d-fa2efb
        tag: macvlan-47cdc9e9/320ea10f-36d8-49dc-9aeb-75ef5a6d8fea/container-0-request-0/network-lan-8bdc4bc80b-mv/481340a3-0a96-417c-a6aa-e6b48b6dd48d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-lan-8bdc4bc80b-mv
      manager: macvlan
      plan:
        name: netw118d-fa2efb
        tag: macvlan-47cdc9e9/320ea10f-36d8-49dc-9aeb-75ef5a6d8fea/container-0-request-0/network-lan-8bdc4bc80b-mv/481340a3-0a96-417c-a6aa-e6b48b6dd48d
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: lan
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: false
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: 481340a3-0a96-417c-a6aa-e6b48b6dd48d
      singleCdiSpec: true
      target:
        identity: tag:macvlan-47cdc9e9/320ea10f-36d8-49dc-9aeb-75ef5a6d8fea/container-0-request-0/network-lan-8bdc4bc80b-mv/481340a3-0a96-417c-a6aa-e6b48b6dd48d
        link: netw118d-fa2efb
    device: network-lan-8bdc4bc80b-mv
    driver: net.dragoman.dev
    pool: sandbox
    shareID: 481340a3-0a96-417c-a6aa-e6b48b6dd48d
  reservedFor:
  - name: taken
    resource: pods
    uid: fea2469b-ae46-482d-b711-489f3070cb85
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:03Z'
  generateName: unconfirmed-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-cut-a775a146a4-mv","shareID":"cda76c22-19eb-4fb5-8632-2654db3a85c7"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: unconfirmed-extended-resources-9f810
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: unconfirmed
    uid: 3b2323ac-e3f7-4a1e-afa2-a34fc0777a09
  resourceVersion: '1278'
  uid: 441459b7-3342-46f7-9c47-58e8d0d6977b
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: cut
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: cut
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: cut
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: cut
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-cut-a775a146a4-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: cda76c22-19eb-4fb5-8632-2654db3a85c7
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:04Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:04Z'
      message: attached to pod default/unconfirmed
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.53/24
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: 42:cc:8f:d6:f9:2c
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: unconfirmed
        routes: []
        shared: true
        skips_probe: false
        state:
          fixedAddresses:
          - 198.18.1.53
          pool: cut
          reservation: default.198.18.1.53.3f470034778c
          reservationSpec:
            device: ''
            mac: 42:cc:8f:d6:f9:2c
            namespace: default
            owner:
              kind: FixedAddress
              name: 198.18.1.53
            pool: cut
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-cut-a775a146a4
          ifName:
            string: network-cut-a775a146a4-mv
          mode:
            string: bridge
          parentIfName:
            string: data1
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: d94e7becf77533d3a31b6ee1a2bc81db
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: cut
          ips:
          - 198.18.1.53/24
          mac: 42:cc:8f:d6:f9:2c
          mtu: 1500
          state:
            mac: b2:28:ad:bf:24:d3
            name: netw4f68-3a2401
            tag: macvlan-47cdc9e9/441459b7-3342-46f7-9c47-58e8d0d6977b/container-0-request-0/network-cut-a775a146a4-mv/cda76c22-19eb-4fb5-8632-2654db3a85c7
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        lacksCarrier: true
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-86a1izpi/netns/cni-ce79e240-5882-4f6c-af51-b2bf66da98c6
        netnsCookie: 7:4026533582
        podName: unconfirmed
        podNamespace: default
        podUID: 3b2323ac-e3f7-4a1e-afa2-a34fc0777a09
        sandbox: 59bd1a394131490d8529348802736759
      config:
        addressFrom:
          pool: cut
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: cut
      consumedCapacity:
        links: '1'
      dependsOn:
      - data1
      device:
        mac: b2:28:ad:bf:24:d3
        name: netw4f68-3a2401
        tag: macvlan-47cdc9e9/441459b7-3342-46f7-9c47-58e8d0d6977b/container-0-request-0/network-cut-a775a146a4-mv/cda76c22-19eb-4fb5-8632-2654db3a85c7
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-cut-a775a146a4-mv
      manager: macvlan
      plan:
        name: netw4f68-3a2401
        tag: macvlan-47cdc9e9/441459b7-3342-46f7-9c47-58e8d0d6977b/container-0-request-0/network-cut-a775a146a4-mv/cda76c22-19eb-4fb5-8632-2654db3a85c7
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: cut
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: true
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: cda76c22-19eb-4fb5-8632-2654db3a85c7
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/441459b7-3342-46f7-9c47-58e8d0d6977b/container-0-request-0/network-cut-a775a146a4-mv/cda76c22-19eb-4fb5-8632-2654db3a85c7
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/441459b7-3342-46f7-9c47-58e8d0d6977b/container-0-request-0/network-cut-a775a146a4-mv/cda76c22-19eb-4fb5-8632-2654db3a85c7
        ifindex: 17
        kind: macvlan
        linkmode: 0
        mac: b2:28:ad:bf:24:d3
        master: null
        mtu: 1500
        name: netw4f68-3a2401
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/441459b7-3342-46f7-9c47-58e8d0d6977b/container-0-request-0/network-cut-a775a146a4-mv/cda76c22-19eb-4fb5-8632-2654db3a85c7
        link: netw4f68-3a2401
    device: network-cut-a775a146a4-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 42:cc:8f:d6:f9:2c
      interfaceName: cut
      ips:
      - 198.18.1.53/24
    pool: sandbox
    shareID: cda76c22-19eb-4fb5-8632-2654db3a85c7
  reservedFor:
  - name: unconfirmed
    resource: pods
    uid: 3b2323ac-e3f7-4a1e-afa2-a34fc0777a09
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  name: ingress
  namespace: default
  resourceVersion: '1005'
  uid: e5bbf428-2d2d-4ca2-a08e-9c3a8c6977d9
spec:
  ports:
  - port: 443
  type: LoadBalancer
status:
  loadBalancer:
    ingress:
    - ip: 192.0.2.200
    - ip: 192.0.2.201
    - ip: 192.0.2.210
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: c4a68a3b29dfe3b8
    dragoman.dev/link: data0/100
    dragoman.dev/origin: network closed
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: closed
    network.dragoman.dev/served-classes: '[["3882ceba5741", "8546d6aba897", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:14:54Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: closed
  resourceVersion: '1039'
  uid: faee1b9a-ea88-42a9-bd88-87f2b9b082ce
spec:
  namespaces:
  - red
  ranges:
  - cidr: 198.18.6.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:55Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:14:55Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 254
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 254
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: e7808bfec14eb0b1
    dragoman.dev/link: data1/0
    dragoman.dev/origin: network cut
    dragoman.dev/record: '{"failoverSeconds":2,"retired":""}'
    dragoman.dev/retired: ''
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: cut
    network.dragoman.dev/served-classes: '[["3b641aa50e0e", "519f9b2e8b3d", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:14:54Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: cut
  resourceVersion: '1147'
  uid: dc3035ae-70f8-4461-a9aa-1baf4915ac5d
spec:
  fixed:
  - addresses:
    - 198.18.1.53
    namespace: default
    podLabels:
      app: cut
  ranges:
  - cidr: 198.18.1.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:55Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:14:55Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  links:
  - parent: data1
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 253
  unclaimed: 253
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: d1cf4203f6a39447
    dragoman.dev/link: data0/0
    dragoman.dev/origin: network default/blue
    multus.dragoman.dev/definition: default/blue
  creationTimestamp: '2027-01-09T22:14:54Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-blue-66b418c35c
  resourceVersion: '1038'
  uid: a94b7517-eae6-4154-bdde-20a475a788d0
spec:
  allowOverlap: true
  namespaces:
  - default
  network: blue-199a11a6a6
  ranges:
  - cidr: 198.18.7.0/24
    gateway: 198.18.7.1
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:55Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:14:55Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  network: blue-199a11a6a6
  observedGeneration: 1
  otherGateways: []
  otherNetworks:
  - green-b7fb949609
  size: 253
  unclaimed: 253
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: b0422edb6afe9eba
    dragoman.dev/link: data0/0
    dragoman.dev/origin: network default/green
    multus.dragoman.dev/definition: default/green
  creationTimestamp: '2027-01-09T22:14:54Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-green-e652ce842f
  resourceVersion: '1042'
  uid: 749b8902-089e-4f5b-a97e-8f68518a8a2c
spec:
  allowOverlap: true
  namespaces:
  - default
  network: green-b7fb949609
  ranges:
  - cidr: 198.18.7.0/24
    gateway: 198.18.7.1
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:55Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:14:55Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  network: green-b7fb949609
  observedGeneration: 1
  otherGateways: []
  otherNetworks:
  - blue-199a11a6a6
  size: 253
  unclaimed: 253
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: eeb6e64bf0c1f394
    dragoman.dev/link: data0/0
    dragoman.dev/origin: network lan
    dragoman.dev/record: '{"failoverSeconds":1,"retired":"","serviceAddresses":["192.0.2.200-192.0.2.201","192.0.2.210"]}'
    dragoman.dev/retired: ''
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: lan
    network.dragoman.dev/served-classes: '[["5772e8d6f7e4", "33505c970ebb", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:14:55Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: lan
  resourceVersion: '1110'
  uid: 34033769-fa8a-4dbe-8896-c6cb314b84a6
spec:
  fixed:
  - addresses:
    - 192.0.2.53
    - 2001:db8::53
    namespace: default
    podLabels:
      app: dns
  - addresses:
    - 192.0.2.54
    forwarding: true
    namespace: default
    podLabels:
      app: router
  - addresses:
    - 192.0.2.55
    namespace: default
    podLabels:
      app: taken
  ranges:
  - cidr: 192.0.2.0/24
    end: 192.0.2.250
    start: 192.0.2.200
  - cidr: 2001:db8::/64
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:55Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:14:55Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 48
  links:
  - parent: data0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 51
  unclaimed: 48
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 1f930a3bab90da98
    dragoman.dev/link: data0/0
    dragoman.dev/origin: network san
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: san
    network.dragoman.dev/served-classes: '[["d8e3c1775997", "14ff6158eebc", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:14:55Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: san
  resourceVersion: '1318'
  uid: 9a2a3343-6605-499e-a9da-737300cafa9f
spec:
  namespaces:
  - default
  ranges:
  - cidr: 198.18.2.0/24
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:56Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:14:56Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 251
  links:
  - parent: data0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 251
  used: 3
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 3bc09528cf06d3bc
    dragoman.dev/entry-nodes: '{"network-sites-4e056e08bd":{"key":"kubernetes.io/hostname","operator":"In","values":["other","sandbox"]}}'
    dragoman.dev/link: data0/0
    dragoman.dev/origin: network sites
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: sites
    network.dragoman.dev/served-classes: '[["290ec795338d", "cfaa8b0367a6", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:14:56Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: sites
  resourceVersion: '1200'
  uid: 9e7efe67-8a47-4def-9236-4dcc449aa9cd
spec:
  groupBy: kubernetes.io/hostname
  ranges:
  - cidr: 198.18.4.0/24
    group:
    - sandbox
  - cidr: 198.18.5.0/24
    group:
    - other
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:56Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:14:56Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 507
  links:
  - parent: data0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 508
  unclaimed: 506
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/failover: '{"successor":"f1bca157-54c9-4467-a110-9991ff35b203","predecessor":"8522fd524db8d8163af1304563075ba2"}'
    dragoman.dev/first-use: '{"claim":"02d0e02f-fc4b-4c8c-8d7d-f047f4b75e5b","drawnFamilies":[],"nonce":"1ff86a77dac087c1"}'
    dragoman.dev/last-use: '{"podUID":"c72761e6-914c-47ae-809d-8737fbbb84da"}'
  creationTimestamp: '2027-01-09T22:15:00Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.192.0.2.53.97710b5a24d1
  resourceVersion: '1321'
  uid: d28ebc30-3b02-48a3-b8a4-7b4595bdfb0a
spec:
  addresses:
  - 192.0.2.53
  - 2001:db8::53
  device: ''
  lease: 8522fd524db8d8163af1304563075ba2
  mac: 82:40:1e:05:26:f5
  namespace: default
  nodeName: sandbox
  nonce: 1ff86a77dac087c1
  owner:
    kind: FixedAddress
    name: 192.0.2.53
  podName: holder
  podUID: c72761e6-914c-47ae-809d-8737fbbb84da
  pool: lan
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/failover: '{}'
    dragoman.dev/first-use: '{"claim":"2d30b081-5d32-4fcc-af5e-d00a426b845d","drawnFamilies":[6],"nonce":"a03acf4ca2035485"}'
    dragoman.dev/last-use: '{"podUID":"9f56affd-a6c6-4109-8232-563e88d65da1"}'
  creationTimestamp: '2027-01-09T22:15:02Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.192.0.2.54.dfa7d31ac3b1
  resourceVersion: '1126'
  uid: d60fb5e7-b184-4fc7-aa1a-bc1fdd0ace2b
spec:
  addresses:
  - 192.0.2.54
  - 2001:db8::127c:f50:44d1:cc7a
  device: ''
  lease: 3395aa2f3fbaf80258b7574ffdcf985c
  mac: 2a:71:70:45:fc:0c
  namespace: default
  nodeName: sandbox
  nonce: a03acf4ca2035485
  owner:
    kind: FixedAddress
    name: 192.0.2.54
  podName: router
  podUID: 9f56affd-a6c6-4109-8232-563e88d65da1
  pool: lan
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/failover: '{}'
    dragoman.dev/first-use: '{"claim":"320ea10f-36d8-49dc-9aeb-75ef5a6d8fea","drawnFamilies":[6],"nonce":"272687a304f24566"}'
    dragoman.dev/last-use: '{"podUID":"fea2469b-ae46-482d-b711-489f3070cb85"}'
  creationTimestamp: '2027-01-09T22:15:07Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.192.0.2.55.42dd0b55b20a
  resourceVersion: '1219'
  uid: 97fbb7af-9de0-4120-abb6-a54f250c9dac
spec:
  addresses:
  - 192.0.2.55
  - 2001:db8::11e8:bc33:6e4:f84a
  device: ''
  lease: 83c1dba0a9b654b5d911b079289fa6c8
  mac: 96:eb:39:11:dc:b1
  namespace: default
  nodeName: sandbox
  nonce: 272687a304f24566
  owner:
    kind: FixedAddress
    name: 192.0.2.55
  podName: taken
  podUID: fea2469b-ae46-482d-b711-489f3070cb85
  pool: lan
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/failover: '{}'
    dragoman.dev/first-use: '{"claim":"441459b7-3342-46f7-9c47-58e8d0d6977b","drawnFamilies":[],"nonce":"059097e727c37cbf"}'
    dragoman.dev/last-use: '{"podUID":"3b2323ac-e3f7-4a1e-afa2-a34fc0777a09"}'
  creationTimestamp: '2027-01-09T22:15:03Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.198.18.1.53.3f470034778c
  resourceVersion: '1142'
  uid: 60674288-d064-464e-8923-8190992e40f6
spec:
  addresses:
  - 198.18.1.53
  device: ''
  lease: 0afc1968b3ea07e5582960732d2ea9c8
  mac: 42:cc:8f:d6:f9:2c
  namespace: default
  nodeName: sandbox
  nonce: 059097e727c37cbf
  owner:
    kind: FixedAddress
    name: 198.18.1.53
  podName: unconfirmed
  podUID: 3b2323ac-e3f7-4a1e-afa2-a34fc0777a09
  pool: cut
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/first-use: '{"claim":"a4a9e1a2-e1d7-4462-a0d1-99f61f6a0c1f","drawnFamilies":[4],"nonce":"fa7eb08466a99eb1"}'
    dragoman.dev/last-use: '{"podUID": "3f0e09f2-e410-4bf8-ad5d-a9d648255875", "podCreated":
      "2027-01-09T22:15:04Z", "link": "/container-0-request-0/0", "class": "san",
      "position": 0}'
  creationTimestamp: '2027-01-09T22:15:04Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.db-0.40d8b2e4239e
  resourceVersion: '1146'
  uid: a17bdde0-9fa3-44d6-8f10-9ab3a4e2cd3e
spec:
  addresses:
  - 198.18.2.132
  device: /container-0-request-0/0
  lease: 04659daf23bd5514590d751cc68c1e79
  mac: 42:4d:1d:53:cb:79
  namespace: default
  nodeName: sandbox
  nonce: fa7eb08466a99eb1
  owner:
    kind: StatefulSet
    name: db
    ordinal: 0
  podName: db-0
  podUID: 3f0e09f2-e410-4bf8-ad5d-a9d648255875
  pool: san
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/first-use: '{"claim":"8abfc75e-fc3d-4ed6-9e85-5044093e47ff","drawnFamilies":[4],"nonce":"27685d8dda29dfca"}'
    dragoman.dev/last-use: '{"podUID": "6a585e6d-0b34-4fe2-af69-2dbf909a48c1", "podCreated":
      "2027-01-09T22:15:07Z", "link": "/container-0-request-0/0", "class": "san",
      "position": 0}'
  creationTimestamp: '2027-01-09T22:15:07Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.db-1.f9f531d61aae
  resourceVersion: '1203'
  uid: 8d765b5e-74bb-44de-9a1e-3b7c2baaacc5
spec:
  addresses:
  - 198.18.2.66
  device: /container-0-request-0/0
  lease: 36ce417778bfb3b836db6f9f926d805b
  mac: ae:51:69:0c:b1:e3
  namespace: default
  nodeName: sandbox
  nonce: 27685d8dda29dfca
  owner:
    kind: StatefulSet
    name: db
    ordinal: 1
  podName: db-1
  podUID: 6a585e6d-0b34-4fe2-af69-2dbf909a48c1
  pool: san
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/first-use: '{"claim":"97e01b14-3055-49c7-9f83-586cb81867fc","drawnFamilies":[4],"nonce":"d76ea97e3f7a9980"}'
  creationTimestamp: '2027-01-09T22:15:08Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.nic.875d3842ef13
  resourceVersion: '1224'
  uid: 756aa51f-3154-4741-8bc6-9c576f2c0a71
spec:
  addresses:
  - 198.18.2.208
  device: net/0
  lease: 60259cde86d8d056b52b8d5b2a6619ba
  mac: 92:be:54:8c:8f:55
  namespace: default
  nodeName: sandbox
  nonce: d76ea97e3f7a9980
  owner:
    kind: ResourceClaim
    name: nic
  podName: first
  podUID: 654a1ca5-54b8-45ea-92c6-1943e567f66c
  pool: san
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 1
  labels:
    dragoman.dev/holder: 42aa4184560be08588e2f28871f803ec
    dragoman.dev/segment: 192.0.2.0-24
  name: 192.0.2.53-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.192.0.2.53.97710b5a24d1
    uid: d28ebc30-3b02-48a3-b8a4-7b4595bdfb0a
  resourceVersion: '1079'
  uid: 20394180-f275-4180-a4dd-dd9947566804
spec:
  cidr: 192.0.2.53/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:02Z'
  generation: 1
  labels:
    dragoman.dev/holder: fb663f7d4f4e420892104cdf6c20e14c
    dragoman.dev/segment: 192.0.2.0-24
  name: 192.0.2.54-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.192.0.2.54.dfa7d31ac3b1
    uid: d60fb5e7-b184-4fc7-aa1a-bc1fdd0ace2b
  resourceVersion: '1111'
  uid: 41bc9ff0-5945-4ce9-ae2b-65bd70b1406b
spec:
  cidr: 192.0.2.54/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:08Z'
  generation: 1
  labels:
    dragoman.dev/holder: 5e84e3c6be641ea5117168331846a2ce
    dragoman.dev/segment: 192.0.2.0-24
  name: 192.0.2.55-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.192.0.2.55.42dd0b55b20a
    uid: 97fbb7af-9de0-4120-abb6-a54f250c9dac
  resourceVersion: '1202'
  uid: 2d6033bf-b6e2-400c-92d1-ca7e886d601c
spec:
  cidr: 192.0.2.55/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:03Z'
  generation: 1
  labels:
    dragoman.dev/holder: ec84fc3b15287029084b0513e87ae314
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.53-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.198.18.1.53.3f470034778c
    uid: 60674288-d064-464e-8923-8190992e40f6
  resourceVersion: '1128'
  uid: 9b2c5dd9-09bc-4371-9dc7-9b1c18b5a563
spec:
  cidr: 198.18.1.53/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:04Z'
  generation: 1
  labels:
    dragoman.dev/holder: 7dce2e387a3181ef7c3f7d6508620da3
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.132-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-0.40d8b2e4239e
    uid: a17bdde0-9fa3-44d6-8f10-9ab3a4e2cd3e
  resourceVersion: '1145'
  uid: 3264f976-e5be-4a09-b5fb-451c38cff15c
spec:
  cidr: 198.18.2.132/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:09Z'
  generation: 1
  labels:
    dragoman.dev/holder: ed255b08465bd6b19b68a1b2f3f3e31f
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.208-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.nic.875d3842ef13
    uid: 756aa51f-3154-4741-8bc6-9c576f2c0a71
  resourceVersion: '1222'
  uid: 752b770d-687e-4e23-a1f1-46e24d2718ea
spec:
  cidr: 198.18.2.208/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:08Z'
  generation: 1
  labels:
    dragoman.dev/holder: e921040923f967ee6ce5ebbe121de598
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.66-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-1.f9f531d61aae
    uid: 8d765b5e-74bb-44de-9a1e-3b7c2baaacc5
  resourceVersion: '1201'
  uid: af20b9e7-2d03-4703-a9c8-307b207f7283
spec:
  cidr: 198.18.2.66/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:06Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.136-31
  resourceVersion: '1178'
  uid: d39dff5a-cddf-4045-b27f-ccb2ca22e9dd
spec:
  cidr: 198.18.4.136/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 1
  labels:
    dragoman.dev/holder: 42aa4184560be08588e2f28871f803ec
    dragoman.dev/segment: 2001.0db8.0000.0000.0000.0000.0000.0000-120
  name: 2001.0db8.0000.0000.0000.0000.0000.0053-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.192.0.2.53.97710b5a24d1
    uid: d28ebc30-3b02-48a3-b8a4-7b4595bdfb0a
  resourceVersion: '1080'
  uid: 9ac54d62-f777-4ceb-8db8-617cd02fd150
spec:
  cidr: 2001:db8::53/128
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:08Z'
  generation: 1
  labels:
    dragoman.dev/holder: 5e84e3c6be641ea5117168331846a2ce
    dragoman.dev/segment: 2001.0db8.0000.0000.11e8.bc33.06e4.f800-120
  name: 2001.0db8.0000.0000.11e8.bc33.06e4.f84a-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.192.0.2.55.42dd0b55b20a
    uid: 97fbb7af-9de0-4120-abb6-a54f250c9dac
  resourceVersion: '1204'
  uid: 1877ae42-4275-4b67-a81b-306a9be1ad60
spec:
  cidr: 2001:db8::11e8:bc33:6e4:f84a/128
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:02Z'
  generation: 1
  labels:
    dragoman.dev/holder: fb663f7d4f4e420892104cdf6c20e14c
    dragoman.dev/segment: 2001.0db8.0000.0000.127c.0f50.44d1.cc00-120
  name: 2001.0db8.0000.0000.127c.0f50.44d1.cc7a-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.192.0.2.54.dfa7d31ac3b1
    uid: d60fb5e7-b184-4fc7-aa1a-bc1fdd0ace2b
  resourceVersion: '1112'
  uid: 1ac5863b-fdbf-4af0-b3a6-40a2f65336c6
spec:
  cidr: 2001:db8::127c:f50:44d1:cc7a/128
  nodeName: ''
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  creationTimestamp: '2027-01-09T22:14:56Z'
  generation: 3
  name: 00000-net.dragoman.dev-sandbox-2a70b488
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Node
    name: sandbox
    uid: fdb984ac-4943-45a6-a349-97bffd762470
  resourceVersion: '1279'
  uid: a6b81336-d60f-442f-bd09-b789944e5513
spec:
  devices:
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: macvlan-data0-587db0a041
      ifName:
        string: macvlan-data0-587db0a041-mv
      mode:
        string: bridge
      parentIfName:
        string: data0
      parentMtu:
        int: 1500
      pool:
        string: dragoman.dev/fragments
    capacity:
      links:
        requestPolicy:
          default: '1'
          validValues:
          - '1'
        value: '1000'
    name: macvlan-data0-587db0a041-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-cut-a775a146a4
      ifName:
        string: network-cut-a775a146a4-mv
      mode:
        string: bridge
      parentIfName:
        string: data1
      parentMtu:
        int: 1500
      pool:
        string: dragoman.dev/fragments
    capacity:
      links:
        requestPolicy:
          default: '1'
          validValues:
          - '1'
        value: '1000'
    name: network-cut-a775a146a4-mv
    taints:
    - effect: NoSchedule
      key: net.dragoman.dev/unhealthy
      timeAdded: '2027-01-09T22:15:11Z'
      value: 'true'
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: bridge
      entry:
        string: network-gated-76c07fe784
      hasUplink:
        bool: false
      ifName:
        string: network-gated-76c07fe784-port
      parentIfName:
        string: gw0
      pool:
        string: dragoman.dev/fragments
    capacity:
      links:
        requestPolicy:
          default: '1'
          validValues:
          - '1'
        value: '1000'
    name: network-gated-76c07fe784-port
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-lan-8bdc4bc80b
      ifName:
        string: network-lan-8bdc4bc80b-mv
      mode:
        string: bridge
      parentIfName:
        string: data0
      parentMtu:
        int: 1500
      pool:
        string: dragoman.dev/fragments
    capacity:
      links:
        requestPolicy:
          default: '1'
          validValues:
          - '1'
        value: '1000'
    name: network-lan-8bdc4bc80b-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-san-9f1e8628ec
      ifName:
        string: network-san-9f1e8628ec-mv
      mode:
        string: bridge
      parentIfName:
        string: data0
      parentMtu:
        int: 1500
      pool:
        string: dragoman.dev/fragments
    capacity:
      links:
        requestPolicy:
          default: '1'
          validValues:
          - '1'
        value: '1000'
    name: network-san-9f1e8628ec-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-shared-vlans-macvlan-6901cd80f6
      ifName:
        string: network-shared-vlans-macvlan-6901cd80f6-mv
      mode:
        string: bridge
      parentIfName:
        string: data0
      parentMtu:
        int: 1500
      pool:
        string: dragoman.dev/fragments
    capacity:
      links:
        requestPolicy:
          default: '1'
          validValues:
          - '1'
        value: '10000'
    name: network-shared-vlans-macvlan-6901cd80f6-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-sites-4e056e08bd
      ifName:
        string: network-sites-4e056e08bd-mv
      mode:
        string: bridge
      parentIfName:
        string: data0
      parentMtu:
        int: 1500
      pool:
        string: dragoman.dev/fragments
    capacity:
      links:
        requestPolicy:
          default: '1'
          validValues:
          - '1'
        value: '1000'
    name: network-sites-4e056e08bd-mv
  driver: net.dragoman.dev
  nodeName: sandbox
  pool:
    generation: 1
    name: sandbox
    resourceSliceCount: 1
