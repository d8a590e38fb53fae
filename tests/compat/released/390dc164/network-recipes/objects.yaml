apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-09T22:16:01Z'
  generation: 1
  labels:
    backup: 'yes'
  name: default
  resourceVersion: '1006'
  uid: ae6cc269-97eb-4ec9-9bc9-209b8d122bf8
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 1
  name: backup
  resourceVersion: '1176'
  uid: 1017903f-1803-406b-8a67-fb7001f50b09
spec:
  namespaceSelector:
    matchLabels:
      backup: 'yes'
  parent: uplink0
  ranges:
  - 198.18.3.0/24
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:11Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 253
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 1
  name: fabric
  resourceVersion: '1208'
  uid: 9dde854b-bd95-45ff-be1b-de890ba72d2a
spec:
  groupBy: example.com/rack
  groups:
  - gateways:
    - 198.18.4.1
    ranges:
    - 198.18.4.0/24
    values:
    - a
  - gateways:
    - 198.18.5.1
    parent: uplink1
    ranges:
    - 198.18.5.0/24
    values:
    - b
  parent: uplink0
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:18Z'
    message: it has no node where example.com/rack is a, so the parent uplink0 is
      unused
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 505
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 1
  name: green
  resourceVersion: '1122'
  uid: 06b0ca3c-8821-41eb-b4f0-9c720729a7d5
spec:
  addressPool:
    network: green
  parent: uplink0
  ranges:
  - 198.18.10.0/24
  type: macvlan
  vlan: 8
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:11Z'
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
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 1
  name: metrics
  resourceVersion: '1177'
  uid: 354b8e50-678f-4025-a399-aed600fd39a7
spec:
  parent: uplink0
  ranges:
  - 198.18.2.0/24
  - 2001:db8:2::/64
  stable: true
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:11Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 253
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 2
  name: moved
  resourceVersion: '1216'
  uid: cb02b0ff-d47a-4e89-ba7e-0bfd8d5e479c
spec:
  parent: uplink2
  ranges:
  - 198.18.7.0/24
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:24Z'
    message: ''
    observedGeneration: 2
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 254
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 2
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 1
  name: nic
  resourceVersion: '1180'
  uid: af146068-5e54-46ba-9f1c-744c82e45da8
spec:
  parent: nic0
  ranges:
  - 198.18.8.0/24
  type: netdev
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:11Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 253
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 1
  name: office
  resourceVersion: '1097'
  uid: 3cbaae51-8ec3-4c4f-8343-6f0f5ee58d2c
spec:
  fixed:
  - addresses:
    - 198.18.1.50
    forwarding: true
    mac: 02:00:00:00:00:50
    namespace: default
    podLabels:
      app: hub
  - addresses:
    - 198.18.1.10-198.18.1.12
    namespace: default
    statefulSet: db
  parent: uplink0
  ranges:
  - 198.18.1.200-198.18.1.250/24
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:11Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 51
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 1
  name: red
  resourceVersion: '1099'
  uid: aca98e72-cdda-462b-934e-c3df27c1991a
spec:
  nodeSelector:
    matchLabels:
      example.com/rack: b
  parent: uplink0
  ranges:
  - 198.18.9.0/24
  type: macvlan
  vlan: 7
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:11Z'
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
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 1
  name: rival
  resourceVersion: '1207'
  uid: d15062a2-5ea3-4ed5-94b2-2ac7bb654a25
spec:
  addressPool:
    network: rival
  parent: uplink0
  ranges:
  - 198.18.10.0/24
  type: macvlan
  vlan: 8
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: 'no node offers it: network green assigns the same addresses on uplink0;
      change a range, the parent or the VLAN, or set addressPool.allowOverlap in both'
    observedGeneration: 1
    reason: NotOffered
    status: 'False'
    type: Ready
  freeAddresses: 254
  nodes: 0
  nodesShown: 0/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1017'
  uid: b75f1f03-ab5b-47f0-b2ab-ae67af673601
spec:
  replicas: 3
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
      - image: any
        name: app
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 1
  name: agent
  namespace: default
  resourceVersion: '1018'
  uid: 49efe319-249b-4789-a858-133fec57da09
spec:
  template:
    metadata:
      labels:
        app: agent
    spec:
      containers:
      - image: any
        name: app
---
apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-09T22:16:01Z'
  generation: 1
  labels:
    example.com/rack: b
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1005'
  uid: aeb1cc88-8d09-4b89-ac3f-24396a559f8d
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: aeb1cc88-8d09-4b89-ac3f-24396a559f8d
  resourceVersion: '1204'
  uid: 844a610b-771d-4aaa-8342-d9e76942f1ef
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
      settingsKey: bridge
      type: bridge
    - attributes:
      - ifName
      - kernelIfName
      package: dragoman-dummy
      publishes: true
      settingsKey: dummy
      type: dummy
      used: true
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
      stops:
      - advice: check the node's links with ip link, or correct the network's definition
          or deviceManagerConfigs
        cause: 'macvlan devices of network rival are not offered: network green assigns
          the same addresses on uplink0; change a range, the parent or the VLAN, or
          set addressPool.allowOverlap in both'
        step: NotFound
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
      publishes: true
      settingsKey: netdev
      type: netdev
      used: true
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
  - lastTransitionTime: '2027-01-09T22:16:09Z'
    message: 'macvlan devices of network rival are not offered: network green assigns
      the same addresses on uplink0; change a range, the parent or the VLAN, or set
      addressPool.allowOverlap in both'
    observedGeneration: 0
    reason: DevicesNotOffered
    status: 'False'
    type: Healthy
  links:
  - lo
  - nic0
  - nic0-wire
  - uplink0
  - uplink0-wire
  - uplink1
  - uplink1-wire
  - uplink2
  - uplink2-wire
  notes: []
  podUID: ''
  problems:
  - advice: check the node's links with ip link, or correct the network's definition
      or deviceManagerConfigs
    facts:
      evidence: network green assigns the same addresses on uplink0; change a range,
        the parent or the VLAN, or set addressPool.allowOverlap in both
      reason: EntryConflict
    message: 'macvlan devices of network rival are not offered: network green assigns
      the same addresses on uplink0; change a range, the parent or the VLAN, or set
      addressPool.allowOverlap in both'
    reason: DevicesNotOffered
  renewTime: '2027-01-09T22:16:20Z'
  unhealthy: []
  validSeconds: 40
  withheld:
  - cause: network green assigns the same addresses on uplink0; change a range, the
      parent or the VLAN, or set addressPool.allowOverlap in both
    entries:
    - network.rival.ae3f69b399
    - network.rival.c65e49b821
    facts:
      evidence: network green assigns the same addresses on uplink0; change a range,
        the parent or the VLAN, or set addressPool.allowOverlap in both
      reason: EntryConflict
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network backup
    dragoman.dev/precedence: 2027-01-09T22:16:03Z backup
    dragoman.dev/record: '{"access":{"names":[],"selector":{"match_expressions":[],"match_labels":{"backup":"yes"}}},"closedWire":{"parent":"uplink0","vlans":[]},"retired":""}'
    dragoman.dev/retired: ''
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: backup
  creationTimestamp: '2027-01-09T22:16:07Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.backup.3eba020a50
  resourceVersion: '1036'
  uid: 5e7979dc-daec-46ec-91b5-cabc2e5d8fd5
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-backup-81a42a8748
          parentIfName: uplink0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network fabric
    dragoman.dev/precedence: 2027-01-09T22:16:03Z fabric
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: fabric
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.fabric.c12437da4b
  resourceVersion: '1039'
  uid: 05c17ddc-9394-4eab-9c07-c78bfe1b2e95
spec:
  nodeSelector:
    matchExpressions:
    - key: example.com/rack
      operator: In
      values:
      - a
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-fabric-5674535d5e
          parentIfName: uplink0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network fabric
    dragoman.dev/precedence: 2027-01-09T22:16:03Z fabric
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: fabric
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.fabric.eec866d312
  resourceVersion: '1040'
  uid: 9f4b223f-0254-4fb9-9923-b2e3ceeab619
spec:
  nodeSelector:
    matchExpressions:
    - key: example.com/rack
      operator: In
      values:
      - b
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-fabric-d44623aa23
          parentIfName: uplink1
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network green
    dragoman.dev/precedence: 2027-01-09T22:16:03Z green
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: green
    network.dragoman.dev/rivals: rival
    network.dragoman.dev/vlan: '8'
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.green.ae3f69b399
  resourceVersion: '1063'
  uid: 3b079966-4b54-4556-a06d-165638aa21db
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 10000
          name: network-shared-vlans-macvlan-3a49cf2420
          parentIfName: uplink0
          shared: true
          vlans:
          - 1-4094
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network metrics
    dragoman.dev/precedence: 2027-01-09T22:16:03Z metrics
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: metrics
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.metrics.1a2e8d3c12
  resourceVersion: '1046'
  uid: 7601c6f7-27ce-4403-bb1c-68102780478b
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-metrics-80febf795d
          parentIfName: uplink0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network moved
    dragoman.dev/precedence: 2027-01-09T22:16:03Z moved
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/kept-for-claims-until: '2027-01-09T22:16:11Z'
    network.dragoman.dev/network: moved
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.moved.00171e84a0
  resourceVersion: '1220'
  uid: b6453ecf-e929-44e9-a61e-985d95b26586
spec:
  nodeSelector:
    matchExpressions:
    - key: kubernetes.io/hostname
      operator: In
      values:
      - sandbox
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-moved-5f9748f322
          parentIfName: uplink0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network moved
    dragoman.dev/precedence: 2027-01-09T22:16:19Z ~1799532979256084096 moved
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: moved
  creationTimestamp: '2027-01-09T22:16:19Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.moved.3e26cc4e07
  resourceVersion: '1200'
  uid: 83bf7504-e5d9-42cf-94b0-bec17d3e4161
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-moved-c8a0081b49
          parentIfName: uplink2
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network nic
    dragoman.dev/precedence: 2027-01-09T22:16:03Z nic 999999999998
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: nic
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.nic.324fd0561d
  resourceVersion: '1052'
  uid: c019e9fc-4852-4ee6-8b02-1072bab76f64
spec:
  spec:
    deviceManagerConfigs:
      netdev:
        selectors:
        - ifNames:
          - nic0
          name: network-netdev-nic0-60ca4e21d7
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network office
    dragoman.dev/precedence: 2027-01-09T22:16:03Z office
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: office
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.office.a098b5ce5b
  resourceVersion: '1055'
  uid: 7f52880e-7888-4a7c-b2c0-6ddd79716b42
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-office-a165b4cc83
          parentIfName: uplink0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network red
    dragoman.dev/precedence: 2027-01-09T22:16:03Z red
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: red
    network.dragoman.dev/vlan: '7'
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.red.c8908d9f30
  resourceVersion: '1058'
  uid: 9e2bf6cd-164c-4892-9196-7c94689da116
spec:
  nodeSelector:
    matchLabels:
      example.com/rack: b
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 10000
          name: network-shared-vlans-macvlan-67d0c1be5b
          parentIfName: uplink0
          shared: true
          vlans:
          - 1-4094
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network rival
    dragoman.dev/precedence: 2027-01-09T22:16:10Z ~1799532970152774085 rival
    dragoman.dev/record: '{"ownDeviceVersion":"d15062a2-5ea3-4ed5-94b2-2ac7bb654a25/1","retired":""}'
    dragoman.dev/retired: ''
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: rival
    network.dragoman.dev/rivals: green
  creationTimestamp: '2027-01-09T22:16:10Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.rival.c65e49b821
  resourceVersion: '1077'
  uid: 1ba0c80b-a550-4773-8a81-bb81abcffca0
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-rival-7ec2c44890
          parentIfName: uplink0
          shared: true
          vlans:
          - 8
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network backup
    dragoman.dev/precedence: 2027-01-09T22:16:03Z backup
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: backup
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 1017903f-1803-406b-8a67-fb7001f50b09
  creationTimestamp: '2027-01-09T22:16:11Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: backup
  resourceVersion: '1114'
  uid: 8d09b1c4-f0ed-4396-8ab2-fd9c3dfa17e2
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: backup
        keepClusterRoutes: true
        locked:
        - '*'
        namespaceSelector:
          matchLabels:
            backup: 'yes'
        podIfName: backup
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: backup
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-backup-81a42a8748"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:16:01Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: c6974850-c512-465b-bee1-5763eeb4a543
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:16:01Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 9b2d35b8-507a-4b95-b19e-7db137442ba8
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
    dragoman.dev/origin: network fabric
    dragoman.dev/precedence: 2027-01-09T22:16:03Z fabric
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: fabric
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 9dde854b-bd95-45ff-be1b-de890ba72d2a
  creationTimestamp: '2027-01-09T22:16:18Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: fabric
  resourceVersion: '1182'
  uid: 1f840bea-37de-49a6-9634-ff9c7b9b0bb4
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: fabric
        keepClusterRoutes: true
        locked:
        - '*'
        podIfName: fabric
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: fabric
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") in ["network-fabric-5674535d5e",
        "network-fabric-d44623aa23"] && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network green
    dragoman.dev/precedence: 2027-01-09T22:16:03Z green
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: green
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 06b0ca3c-8821-41eb-b4f0-9c720729a7d5
  creationTimestamp: '2027-01-09T22:16:11Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: green
  resourceVersion: '1121'
  uid: b71edfbf-666b-4ea9-971a-9afafaf1e62f
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: green
        keepClusterRoutes: true
        locked:
        - '*'
        podIfName: green
        vlan: 8
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: green
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-shared-vlans-macvlan-3a49cf2420"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network metrics
    dragoman.dev/precedence: 2027-01-09T22:16:03Z metrics
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: metrics
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 354b8e50-678f-4025-a399-aed600fd39a7
  creationTimestamp: '2027-01-09T22:16:11Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: metrics
  resourceVersion: '1107'
  uid: d37b37a4-77d1-4496-960f-f04a4f86a554
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: metrics
        keepClusterRoutes: true
        locked:
        - '*'
        podIfName: metrics
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: metrics
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-metrics-80febf795d"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network moved
    dragoman.dev/precedence: 2027-01-09T22:16:19Z ~1799532979256084096 moved
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: moved
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: cb02b0ff-d47a-4e89-ba7e-0bfd8d5e479c
  creationTimestamp: '2027-01-09T22:16:11Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: moved
  resourceVersion: '1211'
  uid: 185a3bf7-3c63-4599-80bc-030b695d254a
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: moved
        keepClusterRoutes: true
        locked:
        - '*'
        podIfName: moved
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: moved
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-moved-c8a0081b49"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network nic
    dragoman.dev/precedence: 2027-01-09T22:16:03Z nic
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: nic
    network.dragoman.dev/uid: af146068-5e54-46ba-9f1c-744c82e45da8
  creationTimestamp: '2027-01-09T22:16:11Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: nic
  resourceVersion: '1079'
  uid: 90f7a771-c6ca-4041-aff3-7adaf49a70b1
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: nic
        keepClusterRoutes: true
        locked:
        - '*'
        podIfName: nic
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: nic
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-netdev-nic0-60ca4e21d7"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network office
    dragoman.dev/precedence: 2027-01-09T22:16:03Z office
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: office
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 3cbaae51-8ec3-4c4f-8343-6f0f5ee58d2c
  creationTimestamp: '2027-01-09T22:16:11Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: office
  resourceVersion: '1086'
  uid: cc03975a-068d-421e-a606-813bf69f0898
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: office
        keepClusterRoutes: true
        locked:
        - '*'
        podIfName: office
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: office
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-office-a165b4cc83"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network red
    dragoman.dev/precedence: 2027-01-09T22:16:03Z red
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: red
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: aca98e72-cdda-462b-934e-c3df27c1991a
  creationTimestamp: '2027-01-09T22:16:11Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: red
  resourceVersion: '1098'
  uid: e28127f5-de58-4f62-abe1-2c1b86673ebf
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: red
        keepClusterRoutes: true
        locked:
        - '*'
        podIfName: red
        vlan: 7
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: red
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-shared-vlans-macvlan-67d0c1be5b"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network rival
    dragoman.dev/precedence: 2027-01-09T22:16:10Z ~1799532970152774085 rival
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: rival
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: d15062a2-5ea3-4ed5-94b2-2ac7bb654a25
  creationTimestamp: '2027-01-09T22:16:20Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: rival
  resourceVersion: '1206'
  uid: e75f9206-285f-4bc2-bfe3-716a0e4216cc
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: rival
        keepClusterRoutes: true
        locked:
        - '*'
        podIfName: rival
        vlan: 8
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: rival
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-rival-7ec2c44890"
        && device.driver == "net.dragoman.dev"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 2
  name: agent
  namespace: default
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: DaemonSet
    name: agent
    uid: agent
  resourceVersion: '1171'
  uid: 9730f88d-8362-4dd7-9bdb-e3698990cdd7
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/metrics: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=2a2a2ad9-f6f0-46bc-bfa7-2ce6b8e51ca7.container-0-request-0.network-metrics-80febf795d-mv.f50ed6de-67ea-42ab-bcff-4f23f10d206c
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/metrics
    resourceClaimName: agent-extended-resources-9a998
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 2
  name: chart
  namespace: default
  resourceVersion: '1165'
  uid: 3607cf9c-c6c2-4601-9aa1-18db8e5ee47c
spec:
  containers:
  - image: busybox
    name: app
    resources: &id001
      limits:
        deviceclass.resource.kubernetes.io/backup: 1
  - image: busybox
    name: reloader
    resources: *id001
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=817aaa10-7e0f-4279-8da6-f5038852dbe0.container-0-request-0.network-backup-81a42a8748-mv.ae852280-45ec-4401-ad8f-956a249d6587
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-1-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=817aaa10-7e0f-4279-8da6-f5038852dbe0.container-0-request-0.network-backup-81a42a8748-mv.ae852280-45ec-4401-ad8f-956a249d6587
    name: reloader
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/backup
    - containerName: reloader
      requestName: container-1-request-0
      resourceName: deviceclass.resource.kubernetes.io/backup
    resourceClaimName: chart-extended-resources-d5d7b
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 2
  labels:
    statefulset.kubernetes.io/pod-name: db-1
  name: db-1
  namespace: default
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: db
    uid: db-1
  resourceVersion: '1157'
  uid: 18949dd2-134b-4128-889e-ba32ac3a8524
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/office: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=648d9859-9af7-4a0a-8bc2-0905d9a1bad0.container-0-request-0.network-office-a165b4cc83-mv.f66f22e0-5c23-4ed7-8dee-3072b90af4ce
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/office
    resourceClaimName: db-1-extended-resources-7ec5d
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 2
  labels:
    app: hub
  name: hub
  namespace: default
  resourceVersion: '1160'
  uid: 252c86a1-5a39-4bde-b790-8f802439f173
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/office: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=68a7abdd-9c39-40be-8bf0-420418fa668b.container-0-request-0.network-office-a165b4cc83-mv.14fd89d0-41da-4ca1-b66d-b6371a020781
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/office
    resourceClaimName: hub-extended-resources-d8973
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 2
  name: moved
  namespace: default
  resourceVersion: '1151'
  uid: 5283ac65-88d5-45bc-ab14-a4c397c02f36
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/moved: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=54d6db83-dfb5-49c1-a755-f95894615e99.container-0-request-0.network-moved-5f9748f322-mv.f43979b2-2d80-40f4-88c8-7fa3077a05fb
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/moved
    resourceClaimName: moved-extended-resources-cdb3d
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 2
  name: nic
  namespace: default
  resourceVersion: '1140'
  uid: 95f9adbb-fdb3-4412-8b25-100b6d744b5b
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/nic: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=f718dbbc-9b3a-4481-a1c5-fd97dac49975.container-0-request-0.nic-nic0
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/nic
    resourceClaimName: nic-extended-resources-a15d1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 2
  name: racked
  namespace: default
  resourceVersion: '1193'
  uid: d163cd18-95ae-4d60-9f48-37c72e59d9e2
spec:
  containers:
  - image: busybox
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/fabric: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=15b16661-cc85-48fb-bfef-a0eccc33f7da.container-0-request-0.network-fabric-d44623aa23-mv.b3ef9ef6-d9e5-4aff-a1cd-f171d3b2b4b3
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/fabric
    resourceClaimName: racked-extended-resources-95670
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:16:11Z'
  generateName: agent-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-metrics-80febf795d-mv","shareID":"f50ed6de-67ea-42ab-bcff-4f23f10d206c"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: agent-extended-resources-9a998
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: agent
    uid: 9730f88d-8362-4dd7-9bdb-e3698990cdd7
  resourceVersion: '1173'
  uid: 2a2a2ad9-f6f0-46bc-bfa7-2ce6b8e51ca7
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: metrics
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: metrics
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: metrics
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: metrics
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-metrics-80febf795d-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: f50ed6de-67ea-42ab-bcff-4f23f10d206c
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:16:13Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:16:13Z'
      message: attached to pod default/agent
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.248/24
        - 2001:db8:2:0:7176:fedf:8886:4ced/64
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: fe:be:78:9a:c0:ca
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: metrics
          reservation: default.agent-sandbox.d116a9ba3712
          reservationSpec:
            device: /container-0-request-0/0
            mac: fe:be:78:9a:c0:ca
            namespace: default
            owner:
              kind: DaemonSet
              name: agent
              node: sandbox
            pool: metrics
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-metrics-80febf795d
          ifName:
            string: network-metrics-80febf795d-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: e728fb282fd2832249acb9f0e6357f25
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: metrics
          ips:
          - 198.18.2.248/24
          - 2001:db8:2:0:7176:fedf:8886:4ced/64
          mac: fe:be:78:9a:c0:ca
          mtu: 1500
          state:
            mac: 8a:5e:f3:34:d4:9f
            name: netwb32f-a87269
            tag: macvlan-47cdc9e9/2a2a2ad9-f6f0-46bc-bfa7-2ce6b8e51ca7/container-0-request-0/network-metrics-80febf795d-mv/f50ed6de-67ea-42ab-bcff-4f23f10d206c
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-465p35xi/netns/cni-befbb4c5-03f1-4e51-8a84-d430203d49cc
        netnsCookie: 7:4026539602
        podName: agent
        podNamespace: default
        podUID: 9730f88d-8362-4dd7-9bdb-e3698990cdd7
        sandbox: d76f00b7903747bd9fda415ed35b36b8
      config:
        addressFrom:
          pool: metrics
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: metrics
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 8a:5e:f3:34:d4:9f
        name: netwb32f-a87269
        tag: macvlan-47cdc9e9/2a2a2ad9-f6f0-46bc-bfa7-2ce6b8e51ca7/container-0-request-0/network-metrics-80febf795d-mv/f50ed6de-67ea-42ab-bcff-4f23f10d206c
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-metrics-80febf795d-mv
      manager: macvlan
      plan:
        name: netwb32f-a87269
        tag: macvlan-47cdc9e9/2a2a2ad9-f6f0-46bc-bfa7-2ce6b8e51ca7/container-0-request-0/network-metrics-80febf795d-mv/f50ed6de-67ea-42ab-bcff-4f23f10d206c
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: metrics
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
      shareID: f50ed6de-67ea-42ab-bcff-4f23f10d206c
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/2a2a2ad9-f6f0-46bc-bfa7-2ce6b8e51ca7/container-0-request-0/network-metrics-80febf795d-mv/f50ed6de-67ea-42ab-bcff-4f23f10d206c
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/2a2a2ad9-f6f0-46bc-bfa7-2ce6b8e51ca7/container-0-request-0/network-metrics-80febf795d-mv/f50ed6de-67ea-42ab-bcff-4f23f10d206c
        ifindex: 17
        kind: macvlan
        linkmode: 0
        mac: 8a:5e:f3:34:d4:9f
        master: null
        mtu: 1500
        name: netwb32f-a87269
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
        identity: tag:macvlan-47cdc9e9/2a2a2ad9-f6f0-46bc-bfa7-2ce6b8e51ca7/container-0-request-0/network-metrics-80febf795d-mv/f50ed6de-67ea-42ab-bcff-4f23f10d206c
        link: netwb32f-a87269
    device: network-metrics-80febf795d-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: fe:be:78:9a:c0:ca
      interfaceName: metrics
      ips:
      - 198.18.2.248/24
      - 2001:db8:2:0:7176:fedf:8886:4ced/64
    pool: sandbox
    shareID: f50ed6de-67ea-42ab-bcff-4f23f10d206c
  reservedFor:
  - name: agent
    resource: pods
    uid: 9730f88d-8362-4dd7-9bdb-e3698990cdd7
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:16:11Z'
  generateName: chart-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-backup-81a42a8748-mv","shareID":"ae852280-45ec-4401-ad8f-956a249d6587"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: chart-extended-resources-d5d7b
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: chart
    uid: 3607cf9c-c6c2-4601-9aa1-18db8e5ee47c
  resourceVersion: '1166'
  uid: 817aaa10-7e0f-4279-8da6-f5038852dbe0
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: backup
      name: container-0-request-0
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: backup
      name: container-1-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: backup
            keepClusterRoutes: true
            locked:
            - '*'
            namespaceSelector:
              matchLabels:
                backup: 'yes'
            podIfName: backup
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: backup
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-backup-81a42a8748-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: ae852280-45ec-4401-ad8f-956a249d6587
      - consumedCapacity:
          links: '1'
        device: network-backup-81a42a8748-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-1-request-0
        shareID: 144d0858-8cac-43e7-9a94-7e21b736df16
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:16:13Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:16:13Z'
      message: attached to pod default/chart
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.3.218/24
        detect_conflicts: false
        drawn:
        - 198.18.3.218/24
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: backup
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-backup-81a42a8748
          ifName:
            string: network-backup-81a42a8748-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: df003d849ea918fdcba9b5ed4e96210b
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: backup
          ips:
          - 198.18.3.218/24
          mac: c2:30:9a:f6:cc:b3
          mtu: 1500
          state:
            mac: c2:30:9a:f6:cc:b3
            name: netw6210-cebdc6
            tag: macvlan-47cdc9e9/817aaa10-7e0f-4279-8da6-f5038852dbe0/container-0-request-0/network-backup-81a42a8748-mv/ae852280-45ec-4401-ad8f-956a249d6587
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-465p35xi/netns/cni-50c6aa08-cb2d-49a8-90f2-7ab1d10507e5
        netnsCookie: 7:4026539537
        podName: chart
        podNamespace: default
        podUID: 3607cf9c-c6c2-4601-9aa1-18db8e5ee47c
        sandbox: abafdfefaa1e40e9a9c45895e3a2bb54
      config:
        addressFrom:
          pool: backup
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: backup
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: c2:30:9a:f6:cc:b3
        name: netw6210-cebdc6
        tag: macvlan-47cdc9e9/817aaa10-7e0f-4279-8da6-f5038852dbe0/container-0-request-0/network-backup-81a42a8748-mv/ae852280-45ec-4401-ad8f-956a249d6587
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-backup-81a42a8748-mv
      joinedRequests:
      - container-1-request-0
      manager: macvlan
      plan:
        name: netw6210-cebdc6
        tag: macvlan-47cdc9e9/817aaa10-7e0f-4279-8da6-f5038852dbe0/container-0-request-0/network-backup-81a42a8748-mv/ae852280-45ec-4401-ad8f-956a249d6587
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: backup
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
      shareID: ae852280-45ec-4401-ad8f-956a249d6587
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/817aaa10-7e0f-4279-8da6-f5038852dbe0/container-0-request-0/network-backup-81a42a8748-mv/ae852280-45ec-4401-ad8f-956a249d6587
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/817aaa10-7e0f-4279-8da6-f5038852dbe0/container-0-request-0/network-backup-81a42a8748-mv/ae852280-45ec-4401-ad8f-956a249d6587
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: c2:30:9a:f6:cc:b3
        master: null
        mtu: 1500
        name: netw6210-cebdc6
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
        identity: tag:macvlan-47cdc9e9/817aaa10-7e0f-4279-8da6-f5038852dbe0/container-0-request-0/network-backup-81a42a8748-mv/ae852280-45ec-4401-ad8f-956a249d6587
        link: netw6210-cebdc6
    device: network-backup-81a42a8748-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c2:30:9a:f6:cc:b3
      interfaceName: backup
      ips:
      - 198.18.3.218/24
    pool: sandbox
    shareID: ae852280-45ec-4401-ad8f-956a249d6587
  reservedFor:
  - name: chart
    resource: pods
    uid: 3607cf9c-c6c2-4601-9aa1-18db8e5ee47c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:16:11Z'
  generateName: db-1-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-office-a165b4cc83-mv","shareID":"f66f22e0-5c23-4ed7-8dee-3072b90af4ce"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-1-extended-resources-7ec5d
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db-1
    uid: 18949dd2-134b-4128-889e-ba32ac3a8524
  resourceVersion: '1145'
  uid: 648d9859-9af7-4a0a-8bc2-0905d9a1bad0
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: office
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: office
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: office
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: office
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-office-a165b4cc83-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: f66f22e0-5c23-4ed7-8dee-3072b90af4ce
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:16:12Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:16:12Z'
      message: attached to pod default/db-1
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.11/24
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: 92:dd:e7:87:50:5d
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          fixedAddresses:
          - 198.18.1.11
          pool: office
          reservation: default.198.18.1.11.988b35438715
          reservationSpec:
            device: ''
            mac: 92:dd:e7:87:50:5d
            namespace: default
            owner:
              kind: FixedAddress
              name: 198.18.1.11
            pool: office
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-office-a165b4cc83
          ifName:
            string: network-office-a165b4cc83-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: 8eeb89a97f1c9e92b8e88c3004fddba9
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: office
          ips:
          - 198.18.1.11/24
          mac: 92:dd:e7:87:50:5d
          mtu: 1500
          state:
            mac: 96:5d:59:04:23:56
            name: netw2327-67c2e0
            tag: macvlan-47cdc9e9/648d9859-9af7-4a0a-8bc2-0905d9a1bad0/container-0-request-0/network-office-a165b4cc83-mv/f66f22e0-5c23-4ed7-8dee-3072b90af4ce
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-465p35xi/netns/cni-2461d286-8929-409f-91ce-5379bc8ba07a
        netnsCookie: 7:4026539284
        podName: db-1
        podNamespace: default
        podUID: 18949dd2-134b-4128-889e-ba32ac3a8524
        sandbox: 62b99a94ec0942b48421440d1dc47141
      config:
        addressFrom:
          pool: office
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: office
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 96:5d:59:04:23:56
        name: netw2327-67c2e0
        tag: macvlan-47cdc9e9/648d9859-9af7-4a0a-8bc2-0905d9a1bad0/container-0-request-0/network-office-a165b4cc83-mv/f66f22e0-5c23-4ed7-8dee-3072b90af4ce
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-office-a165b4cc83-mv
      manager: macvlan
      plan:
        name: netw2327-67c2e0
        tag: macvlan-47cdc9e9/648d9859-9af7-4a0a-8bc2-0905d9a1bad0/container-0-request-0/network-office-a165b4cc83-mv/f66f22e0-5c23-4ed7-8dee-3072b90af4ce
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: office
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
      shareID: f66f22e0-5c23-4ed7-8dee-3072b90af4ce
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/648d9859-9af7-4a0a-8bc2-0905d9a1bad0/container-0-request-0/network-office-a165b4cc83-mv/f66f22e0-5c23-4ed7-8dee-3072b90af4ce
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/648d9859-9af7-4a0a-8bc2-0905d9a1bad0/container-0-request-0/network-office-a165b4cc83-mv/f66f22e0-5c23-4ed7-8dee-3072b90af4ce
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: 96:5d:59:04:23:56
        master: null
        mtu: 1500
        name: netw2327-67c2e0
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
        identity: tag:macvlan-47cdc9e9/648d9859-9af7-4a0a-8bc2-0905d9a1bad0/container-0-request-0/network-office-a165b4cc83-mv/f66f22e0-5c23-4ed7-8dee-3072b90af4ce
        link: netw2327-67c2e0
    device: network-office-a165b4cc83-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 92:dd:e7:87:50:5d
      interfaceName: office
      ips:
      - 198.18.1.11/24
    pool: sandbox
    shareID: f66f22e0-5c23-4ed7-8dee-3072b90af4ce
  reservedFor:
  - name: db-1
    resource: pods
    uid: 18949dd2-134b-4128-889e-ba32ac3a8524
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:16:11Z'
  generateName: hub-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-office-a165b4cc83-mv","shareID":"14fd89d0-41da-4ca1-b66d-b6371a020781"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: hub-extended-resources-d8973
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: hub
    uid: 252c86a1-5a39-4bde-b790-8f802439f173
  resourceVersion: '1202'
  uid: 68a7abdd-9c39-40be-8bf0-420418fa668b
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: office
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: office
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: office
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: office
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-office-a165b4cc83-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 14fd89d0-41da-4ca1-b66d-b6371a020781
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:16:13Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:16:19Z'
      message: attached to pod default/hub
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.50/24
        detect_conflicts: false
        drawn: []
        forwarding: true
        gateways: []
        is_mac_unproven: false
        mac: 02:00:00:00:00:50
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          fixedAddresses:
          - 198.18.1.50
          pool: office
          reservation: default.02-00-00-00-00-50.faea054d1d12
          reservationSpec:
            device: ''
            mac: 02:00:00:00:00:50
            namespace: default
            owner:
              kind: FixedAddress
              name: 02:00:00:00:00:50
            pool: office
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-office-a165b4cc83
          ifName:
            string: network-office-a165b4cc83-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: 8eeb89a97f1c9e92b8e88c3004fddba9
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: office
          ips:
          - 198.18.1.50/24
          mac: 02:00:00:00:00:50
          mtu: 1500
          state:
            mac: 06:be:d2:ca:b7:83
            name: netw19d9-d543e3
            tag: macvlan-47cdc9e9/68a7abdd-9c39-40be-8bf0-420418fa668b/container-0-request-0/network-office-a165b4cc83-mv/14fd89d0-41da-4ca1-b66d-b6371a020781
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-465p35xi/netns/cni-3606aa20-6f45-4184-97ad-ff59f00faf76
        netnsCookie: 7:4026539358
        podName: hub
        podNamespace: default
        podUID: 252c86a1-5a39-4bde-b790-8f802439f173
        sandbox: 292972383cd64629a0e31cee86fe5845
      config:
        addressFrom:
          pool: office
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: office
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 06:be:d2:ca:b7:83
        name: netw19d9-d543e3
        tag: macvlan-47cdc9e9/68a7abdd-9c39-40be-8bf0-420418fa668b/container-0-request-0/network-office-a165b4cc83-mv/14fd89d0-41da-4ca1-b66d-b6371a020781
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-office-a165b4cc83-mv
      manager: macvlan
      plan:
        name: netw19d9-d543e3
        tag: macvlan-47cdc9e9/68a7abdd-9c39-40be-8bf0-420418fa668b/container-0-request-0/network-office-a165b4cc83-mv/14fd89d0-41da-4ca1-b66d-b6371a020781
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: office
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
      shareID: 14fd89d0-41da-4ca1-b66d-b6371a020781
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/68a7abdd-9c39-40be-8bf0-420418fa668b/container-0-request-0/network-office-a165b4cc83-mv/14fd89d0-41da-4ca1-b66d-b6371a020781
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/68a7abdd-9c39-40be-8bf0-420418fa668b/container-0-request-0/network-office-a165b4cc83-mv/14fd89d0-41da-4ca1-b66d-b6371a020781
        ifindex: 25
        kind: macvlan
        linkmode: 0
        mac: 06:be:d2:ca:b7:83
        master: null
        mtu: 1500
        name: netw19d9-d543e3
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
        identity: tag:macvlan-47cdc9e9/68a7abdd-9c39-40be-8bf0-420418fa668b/container-0-request-0/network-office-a165b4cc83-mv/14fd89d0-41da-4ca1-b66d-b6371a020781
        link: netw19d9-d543e3
    device: network-office-a165b4cc83-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:00:00:00:00:50
      interfaceName: office
      ips:
      - 198.18.1.50/24
    pool: sandbox
    shareID: 14fd89d0-41da-4ca1-b66d-b6371a020781
  reservedFor:
  - name: hub
    resource: pods
    uid: 252c86a1-5a39-4bde-b790-8f802439f173
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:16:11Z'
  generateName: moved-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-moved-5f9748f322-mv","shareID":"f43979b2-2d80-40f4-88c8-7fa3077a05fb"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: moved-extended-resources-cdb3d
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: moved
    uid: 5283ac65-88d5-45bc-ab14-a4c397c02f36
  resourceVersion: '1147'
  uid: 54d6db83-dfb5-49c1-a755-f95894615e99
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: moved
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: moved
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: moved
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: moved
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-moved-5f9748f322-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: f43979b2-2d80-40f4-88c8-7fa3077a05fb
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:16:12Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:16:12Z'
      message: attached to pod default/moved
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.6.208/24
        detect_conflicts: false
        drawn:
        - 198.18.6.208/24
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: moved
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-moved-5f9748f322
          ifName:
            string: network-moved-5f9748f322-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: c064f0ed8cfcc561ceb9609c20784861
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: moved
          ips:
          - 198.18.6.208/24
          mac: 82:2a:fc:32:a5:fe
          mtu: 1500
          state:
            mac: 82:2a:fc:32:a5:fe
            name: netw5702-6741bb
            tag: macvlan-47cdc9e9/54d6db83-dfb5-49c1-a755-f95894615e99/container-0-request-0/network-moved-5f9748f322-mv/f43979b2-2d80-40f4-88c8-7fa3077a05fb
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-465p35xi/netns/cni-dfecc725-1d52-4e75-93fa-69d6b0439754
        netnsCookie: 7:4026539427
        podName: moved
        podNamespace: default
        podUID: 5283ac65-88d5-45bc-ab14-a4c397c02f36
        sandbox: 06803847e72648dfa03c287882346268
      config:
        addressFrom:
          pool: moved
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: moved
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 82:2a:fc:32:a5:fe
        name: netw5702-6741bb
        tag: macvlan-47cdc9e9/54d6db83-dfb5-49c1-a755-f95894615e99/container-0-request-0/network-moved-5f9748f322-mv/f43979b2-2d80-40f4-88c8-7fa3077a05fb
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-moved-5f9748f322-mv
      manager: macvlan
      plan:
        name: netw5702-6741bb
        tag: macvlan-47cdc9e9/54d6db83-dfb5-49c1-a755-f95894615e99/container-0-request-0/network-moved-5f9748f322-mv/f43979b2-2d80-40f4-88c8-7fa3077a05fb
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: moved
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
      shareID: f43979b2-2d80-40f4-88c8-7fa3077a05fb
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/54d6db83-dfb5-49c1-a755-f95894615e99/container-0-request-0/network-moved-5f9748f322-mv/f43979b2-2d80-40f4-88c8-7fa3077a05fb
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/54d6db83-dfb5-49c1-a755-f95894615e99/container-0-request-0/network-moved-5f9748f322-mv/f43979b2-2d80-40f4-88c8-7fa3077a05fb
        ifindex: 12
        kind: macvlan
        linkmode: 0
        mac: 82:2a:fc:32:a5:fe
        master: null
        mtu: 1500
        name: netw5702-6741bb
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
        identity: tag:macvlan-47cdc9e9/54d6db83-dfb5-49c1-a755-f95894615e99/container-0-request-0/network-moved-5f9748f322-mv/f43979b2-2d80-40f4-88c8-7fa3077a05fb
        link: netw5702-6741bb
    device: network-moved-5f9748f322-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 82:2a:fc:32:a5:fe
      interfaceName: moved
      ips:
      - 198.18.6.208/24
    pool: sandbox
    shareID: f43979b2-2d80-40f4-88c8-7fa3077a05fb
  reservedFor:
  - name: moved
    resource: pods
    uid: 5283ac65-88d5-45bc-ab14-a4c397c02f36
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:16:11Z'
  generateName: nic-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"nic-nic0"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: nic-extended-resources-a15d1
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: nic
    uid: 95f9adbb-fdb3-4412-8b25-100b6d744b5b
  resourceVersion: '1143'
  uid: f718dbbc-9b3a-4481-a1c5-fd97dac49975
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: nic
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: nic
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: nic
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: nic
        source: FromClass
      results:
      - device: nic-nic0
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:16:12Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:16:12Z'
      message: attached to pod default/nic
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.8.20/24
        detect_conflicts: false
        drawn:
        - 198.18.8.20/24
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: nic
      advertised:
        attributes:
          carrier:
            bool: true
          driver:
            string: veth
          entry:
            string: network-netdev-nic0-60ca4e21d7
          hostAddress:
            string: ''
          ifName:
            string: nic0
          mac:
            string: d2:ac:32:e8:6c:27
          mtu:
            int: 1500
          rdma:
            bool: false
      allocationDigest: 0f5d007068307685d1adf7701f772942
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: nic
          ips:
          - 198.18.8.20/24
          mac: d2:ac:32:e8:6c:27
          mtu: 1500
          state: {}
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-465p35xi/netns/cni-2e651846-9b91-42bb-b5e3-549f1f3ca3d6
        netnsCookie: 7:4026532615
        podName: nic
        podNamespace: default
        podUID: 95f9adbb-fdb3-4412-8b25-100b6d744b5b
        sandbox: c6424ce680c44529b9f68ec621264be3
      config:
        addressFrom:
          pool: nic
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: nic
      device: {}
      distribution: dragoman-netdev
      hostLink: nic0
      identity: mac:d2:ac:32:e8:6c:27
      manager: netdev
      plan: {}
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: nic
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
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: ''
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        device: null
        driver: {}
        ethtool:
          channels:
          - 1
          - 1
          - 0
          - 0
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: mac:d2:ac:32:e8:6c:27
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: d2:ac:32:e8:6c:27
        master: null
        mtu: 1500
        name: nic0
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
        sysctls:
          ipv4: {}
          ipv6: {}
        up: true
        version: 1
      target:
        identity: mac:d2:ac:32:e8:6c:27
        link: nic0
    device: nic-nic0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: d2:ac:32:e8:6c:27
      interfaceName: nic
      ips:
      - 198.18.8.20/24
    pool: sandbox
  reservedFor:
  - name: nic
    resource: pods
    uid: 95f9adbb-fdb3-4412-8b25-100b6d744b5b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:16:18Z'
  generateName: racked-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-fabric-d44623aa23-mv","shareID":"b3ef9ef6-d9e5-4aff-a1cd-f171d3b2b4b3"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: racked-extended-resources-95670
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: racked
    uid: d163cd18-95ae-4d60-9f48-37c72e59d9e2
  resourceVersion: '1195'
  uid: 15b16661-cc85-48fb-bfef-a0eccc33f7da
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: fabric
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: fabric
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: fabric
        source: FromClass
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: fabric
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-fabric-d44623aa23-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: b3ef9ef6-d9e5-4aff-a1cd-f171d3b2b4b3
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:16:18Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:16:18Z'
      message: attached to pod default/racked
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.5.78/24
        detect_conflicts: false
        drawn:
        - 198.18.5.78/24
        forwarding: false
        gateways:
        - 198.18.5.1
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes:
        - advmss: null
          destination: 198.18.4.0/24
          gateway: 198.18.5.1
          metric: null
          mtu: null
          scope: null
          source: null
          table: null
        shared: false
        skips_probe: false
        state:
          pool: fabric
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-fabric-d44623aa23
          ifName:
            string: network-fabric-d44623aa23-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink1
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: cbe6bbdb42f4f0d5dfa4857097935f4e
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: fabric
          ips:
          - 198.18.5.78/24
          mac: 52:f5:38:79:c0:da
          mtu: 1500
          state:
            mac: 52:f5:38:79:c0:da
            name: netw465d-6de991
            tag: macvlan-47cdc9e9/15b16661-cc85-48fb-bfef-a0eccc33f7da/container-0-request-0/network-fabric-d44623aa23-mv/b3ef9ef6-d9e5-4aff-a1cd-f171d3b2b4b3
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-465p35xi/netns/cni-79433934-2e5e-472a-96f4-3dbb1f07bbf3
        netnsCookie: 7:4026539675
        podName: racked
        podNamespace: default
        podUID: d163cd18-95ae-4d60-9f48-37c72e59d9e2
        sandbox: d0697cc2f40b49648874c7b315282d94
      config:
        addressFrom:
          pool: fabric
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: fabric
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink1
      device:
        mac: 52:f5:38:79:c0:da
        name: netw465d-6de991
        tag: macvlan-47cdc9e9/15b16661-cc85-48fb-bfef-a0eccc33f7da/container-0-request-0/network-fabric-d44623aa23-mv/b3ef9ef6-d9e5-4aff-a1cd-f171d3b2b4b3
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-fabric-d44623aa23-mv
      manager: macvlan
      plan:
        name: netw465d-6de991
        tag: macvlan-47cdc9e9/15b16661-cc85-48fb-bfef-a0eccc33f7da/container-0-request-0/network-fabric-d44623aa23-mv/b3ef9ef6-d9e5-4aff-a1cd-f171d3b2b4b3
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: fabric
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
      shareID: b3ef9ef6-d9e5-4aff-a1cd-f171d3b2b4b3
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/15b16661-cc85-48fb-bfef-a0eccc33f7da/container-0-request-0/network-fabric-d44623aa23-mv/b3ef9ef6-d9e5-4aff-a1cd-f171d3b2b4b3
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/15b16661-cc85-48fb-bfef-a0eccc33f7da/container-0-request-0/network-fabric-d44623aa23-mv/b3ef9ef6-d9e5-4aff-a1cd-f171d3b2b4b3
        ifindex: 23
        kind: macvlan
        linkmode: 0
        mac: 52:f5:38:79:c0:da
        master: null
        mtu: 1500
        name: netw465d-6de991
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
        identity: tag:macvlan-47cdc9e9/15b16661-cc85-48fb-bfef-a0eccc33f7da/container-0-request-0/network-fabric-d44623aa23-mv/b3ef9ef6-d9e5-4aff-a1cd-f171d3b2b4b3
        link: netw465d-6de991
    device: network-fabric-d44623aa23-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 52:f5:38:79:c0:da
      interfaceName: fabric
      ips:
      - 198.18.5.78/24
    pool: sandbox
    shareID: b3ef9ef6-d9e5-4aff-a1cd-f171d3b2b4b3
  reservedFor:
  - name: racked
    resource: pods
    uid: d163cd18-95ae-4d60-9f48-37c72e59d9e2
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: d297242839a5d555
    dragoman.dev/link: uplink0/0
    dragoman.dev/origin: network backup
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: backup
    network.dragoman.dev/served-classes: '[["e8333053bd08", "1c6e6829ebca", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:16:07Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: backup
  resourceVersion: '1174'
  uid: ccbcbd2b-7c05-400d-9f62-89097f202da7
spec:
  namespaceSelector:
    matchLabels:
      backup: 'yes'
  ranges:
  - cidr: 198.18.3.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  links:
  - parent: uplink0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 252
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 6a4db8436e7f8d4f
    dragoman.dev/entry-nodes: '{"network-fabric-5674535d5e":{"key":"example.com/rack","operator":"In","values":["a"]},"network-fabric-d44623aa23":{"key":"example.com/rack","operator":"In","values":["b"]}}'
    dragoman.dev/link: /0
    dragoman.dev/origin: network fabric
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: fabric
    network.dragoman.dev/served-classes: '[["4b524e8bd8c4 f890c6d9ed7d", "3f50c75ab224",
      "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:16:07Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: fabric
  resourceVersion: '1199'
  uid: a0a184bf-76cd-44b7-bca9-f241df27f6fa
spec:
  groupBy: example.com/rack
  ranges:
  - cidr: 198.18.4.0/24
    gateway: 198.18.4.1
    group:
    - a
  - cidr: 198.18.5.0/24
    gateway: 198.18.5.1
    group:
    - b
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 505
  links:
  - parent: uplink1
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 506
  unclaimed: 504
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 65315e36c1e3bcb9
    dragoman.dev/link: uplink0/8
    dragoman.dev/origin: network green
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: green
    network.dragoman.dev/served-classes: '[["db5c350c5871", "695d85232ea6", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: green
  resourceVersion: '1067'
  uid: 05e64fd8-a220-4b84-ac32-115a0e1a1228
spec:
  network: green
  ranges:
  - cidr: 198.18.10.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 254
  network: green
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
    dragoman.dev/addresses-digest: 629c7a06f5d301f0
    dragoman.dev/link: uplink0/0
    dragoman.dev/origin: network metrics
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: metrics
    network.dragoman.dev/served-classes: '[["2429cf8b32c4", "92247e873899", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: metrics
  resourceVersion: '1175'
  uid: f8e5ec48-ecb3-4a80-8f46-923c0e86eb9b
spec:
  ranges:
  - cidr: 198.18.2.0/24
  - cidr: 2001:db8:2::/64
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  links:
  - parent: uplink0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 253
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: cebea26db9f847c3
    dragoman.dev/link: uplink2/0
    dragoman.dev/origin: network moved
    dragoman.dev/superseded-classes: cee97417e135
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: moved
    network.dragoman.dev/served-classes: '[["5d775b19c633", "dc987c3d62bb", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: moved
  resourceVersion: '1215'
  uid: 50ef0a5e-969f-4518-9202-34e7c08776fa
spec:
  ranges:
  - cidr: 198.18.7.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 254
  links:
  - parent: uplink0
    vlan: 0
  observedGeneration: 2
  otherGateways: []
  size: 254
  unclaimed: 254
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 8b0f98839ea618a7
    dragoman.dev/link: nic0/0
    dragoman.dev/origin: network nic
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: nic
    network.dragoman.dev/served-classes: '[["4e669825d919", "5903856d7f5c", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: nic
  resourceVersion: '1168'
  uid: 274018f1-270e-492a-a962-15ecd6083e16
spec:
  ranges:
  - cidr: 198.18.8.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  links:
  - parent: nic0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 252
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 728a99c62f931cd8
    dragoman.dev/link: uplink0/0
    dragoman.dev/origin: network office
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: office
    network.dragoman.dev/served-classes: '[["829862e1d760", "2b8f7ae47f8b", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: office
  resourceVersion: '1172'
  uid: eefedb28-768f-4311-a8e4-63046a5626b0
spec:
  fixed:
  - addresses:
    - 198.18.1.50
    forwarding: true
    mac: 02:00:00:00:00:50
    namespace: default
    podLabels:
      app: hub
  - addresses:
    - 198.18.1.10-198.18.1.12
    namespace: default
    statefulSet: db
  ranges:
  - cidr: 198.18.1.0/24
    end: 198.18.1.250
    start: 198.18.1.200
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 51
  links:
  - parent: uplink0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 51
  unclaimed: 51
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 4fed718f844a297e
    dragoman.dev/link: uplink0/7
    dragoman.dev/origin: network red
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: red
    network.dragoman.dev/node-selector: '{"matchLabels":{"example.com/rack":"b"}}'
    network.dragoman.dev/served-classes: '[["dac13e0c5bd3", "d7bde8824a4b", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: red
  resourceVersion: '1073'
  uid: 13fc50b2-7e4b-4288-a5aa-7ef2ab9fb017
spec:
  ranges:
  - cidr: 198.18.9.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:16:08Z'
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
    dragoman.dev/addresses-digest: 1c0a42c792c9ecf5
    dragoman.dev/link: uplink0/8
    dragoman.dev/origin: network rival
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: rival
    network.dragoman.dev/served-classes: '[["b290437654ae", "a9591fe74dac", "74234e98afe7"],
      ["ea77bbbbd87e", "a9591fe74dac", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:16:08Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: rival
  resourceVersion: '1205'
  uid: b6da0c4b-8ca8-4e1d-befb-d1ba58598630
spec:
  network: rival
  ranges:
  - cidr: 198.18.10.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:16:08Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 254
  network: rival
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 254
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/first-use: '{"claim":"68a7abdd-9c39-40be-8bf0-420418fa668b","drawnFamilies":[],"nonce":"bbfe43c7e9b407b2"}'
    dragoman.dev/last-use: '{"podUID":"252c86a1-5a39-4bde-b790-8f802439f173"}'
  creationTimestamp: '2027-01-09T22:16:12Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.02-00-00-00-00-50.faea054d1d12
  resourceVersion: '1129'
  uid: 29554a46-05ec-417b-9988-721072a90c9e
spec:
  addresses:
  - 198.18.1.50
  device: ''
  lease: e4e43c1dcc812e407d32c85252d7dae7
  mac: 02:00:00:00:00:50
  namespace: default
  nodeName: sandbox
  nonce: bbfe43c7e9b407b2
  owner:
    kind: FixedAddress
    name: 02:00:00:00:00:50
  podName: hub
  podUID: 252c86a1-5a39-4bde-b790-8f802439f173
  pool: office
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/first-use: '{"claim":"648d9859-9af7-4a0a-8bc2-0905d9a1bad0","drawnFamilies":[],"nonce":"fd32671194e314c9"}'
    dragoman.dev/last-use: '{"podUID":"18949dd2-134b-4128-889e-ba32ac3a8524","workload":{"kind":"StatefulSet","name":"db"},"labels":{"statefulset.kubernetes.io/pod-name":"db-1"}}'
  creationTimestamp: '2027-01-09T22:16:12Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.198.18.1.11.988b35438715
  resourceVersion: '1130'
  uid: 1eccd2af-4d3b-450e-9ce4-841f91d24683
spec:
  addresses:
  - 198.18.1.11
  device: ''
  lease: 59efe5f6ca84300a17b3aeb2a3236d24
  mac: 92:dd:e7:87:50:5d
  namespace: default
  nodeName: sandbox
  nonce: fd32671194e314c9
  owner:
    kind: FixedAddress
    name: 198.18.1.11
  podName: db-1
  podUID: 18949dd2-134b-4128-889e-ba32ac3a8524
  pool: office
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/first-use: '{"claim":"2a2a2ad9-f6f0-46bc-bfa7-2ce6b8e51ca7","drawnFamilies":[4,6],"nonce":"0231477e58169482"}'
    dragoman.dev/last-use: '{"podUID": "9730f88d-8362-4dd7-9bdb-e3698990cdd7", "podCreated":
      "2027-01-09T22:16:03Z", "link": "/container-0-request-0/0", "class": "metrics",
      "position": 0}'
  creationTimestamp: '2027-01-09T22:16:12Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.agent-sandbox.d116a9ba3712
  resourceVersion: '1135'
  uid: f644392c-395a-435a-9efd-837732ee3e68
spec:
  addresses:
  - 198.18.2.248
  - 2001:db8:2:0:7176:fedf:8886:4ced
  device: /container-0-request-0/0
  lease: aca3fcca123ff372f1584e3da707305a
  mac: fe:be:78:9a:c0:ca
  namespace: default
  nodeName: sandbox
  nonce: 0231477e58169482
  owner:
    kind: DaemonSet
    name: agent
    node: sandbox
  podName: agent
  podUID: 9730f88d-8362-4dd7-9bdb-e3698990cdd7
  pool: metrics
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:16:12Z'
  generation: 1
  labels:
    dragoman.dev/holder: 8dda1a0e276dc04e095548224f67828d
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.11-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.198.18.1.11.988b35438715
    uid: 1eccd2af-4d3b-450e-9ce4-841f91d24683
  resourceVersion: '1126'
  uid: 5154527e-7b61-4544-88e0-bca3b37b10df
spec:
  cidr: 198.18.1.11/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:16:12Z'
  generation: 1
  labels:
    dragoman.dev/holder: b3b3f0f68baf4eb4826588b0c0239f5a
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.50-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.02-00-00-00-00-50.faea054d1d12
    uid: 29554a46-05ec-417b-9988-721072a90c9e
  resourceVersion: '1128'
  uid: b1512e0b-ff3d-4ba9-a7af-3acbba14c61f
spec:
  cidr: 198.18.1.50/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:16:12Z'
  generation: 1
  labels:
    dragoman.dev/holder: 848a215129cc5243ce7897df7b6f1e0f
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.248-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.agent-sandbox.d116a9ba3712
    uid: f644392c-395a-435a-9efd-837732ee3e68
  resourceVersion: '1133'
  uid: ede6c4b1-fea9-4bd3-a79c-3ebc8f4b8ac7
spec:
  cidr: 198.18.2.248/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:16:12Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.3.0-24
  name: 198.18.3.218-31
  resourceVersion: '1132'
  uid: 5f55b910-791d-46da-83df-84bb0e15d583
spec:
  cidr: 198.18.3.218/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:16:18Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.5.0-24
  name: 198.18.5.78-31
  resourceVersion: '1189'
  uid: ed5a9470-08b9-4754-a7b6-7e289b089011
spec:
  cidr: 198.18.5.78/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:16:12Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.6.0-24
  name: 198.18.6.208-31
  resourceVersion: '1127'
  uid: 8db9e6aa-c561-4468-a393-bae83d500127
spec:
  cidr: 198.18.6.208/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:16:12Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.8.0-24
  name: 198.18.8.20-31
  resourceVersion: '1123'
  uid: 1d682bc0-049b-49c0-a8c2-1d243249d8e7
spec:
  cidr: 198.18.8.20/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:16:12Z'
  generation: 1
  labels:
    dragoman.dev/holder: 848a215129cc5243ce7897df7b6f1e0f
    dragoman.dev/segment: 2001.0db8.0002.0000.7176.fedf.8886.4c00-120
  name: 2001.0db8.0002.0000.7176.fedf.8886.4ced-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.agent-sandbox.d116a9ba3712
    uid: f644392c-395a-435a-9efd-837732ee3e68
  resourceVersion: '1134'
  uid: a21063b7-00ee-42ee-9299-94d5678e74c2
spec:
  cidr: 2001:db8:2:0:7176:fedf:8886:4ced/128
  nodeName: ''
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  creationTimestamp: '2027-01-09T22:16:03Z'
  generation: 3
  name: 00000-net.dragoman.dev-sandbox-2a70b488
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Node
    name: sandbox
    uid: aeb1cc88-8d09-4b89-ac3f-24396a559f8d
  resourceVersion: '1203'
  uid: 43c8bd42-7b47-4045-ae5f-16d688b724fa
spec:
  devices:
  - attributes:
      deviceManager:
        string: dummy
      ifName:
        string: dummy0
      kernelIfName:
        string: dummy0
      pool:
        string: ''
    name: dummy0
  - attributes:
      deviceManager:
        string: dummy
      ifName:
        string: dummy1
      kernelIfName:
        string: dummy1
      pool:
        string: ''
    name: dummy1
  - attributes:
      deviceManager:
        string: dummy
      ifName:
        string: dummy2
      kernelIfName:
        string: dummy2
      pool:
        string: ''
    name: dummy2
  - attributes:
      deviceManager:
        string: dummy
      ifName:
        string: dummy3
      kernelIfName:
        string: dummy3
      pool:
        string: ''
    name: dummy3
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-backup-81a42a8748
      ifName:
        string: network-backup-81a42a8748-mv
      mode:
        string: bridge
      parentIfName:
        string: uplink0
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
    name: network-backup-81a42a8748-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-fabric-d44623aa23
      ifName:
        string: network-fabric-d44623aa23-mv
      mode:
        string: bridge
      parentIfName:
        string: uplink1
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
    name: network-fabric-d44623aa23-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-metrics-80febf795d
      ifName:
        string: network-metrics-80febf795d-mv
      mode:
        string: bridge
      parentIfName:
        string: uplink0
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
    name: network-metrics-80febf795d-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-moved-5f9748f322
      ifName:
        string: network-moved-5f9748f322-mv
      mode:
        string: bridge
      parentIfName:
        string: uplink0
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
    name: network-moved-5f9748f322-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-moved-c8a0081b49
      ifName:
        string: network-moved-c8a0081b49-mv
      mode:
        string: bridge
      parentIfName:
        string: uplink2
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
    name: network-moved-c8a0081b49-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-office-a165b4cc83
      ifName:
        string: network-office-a165b4cc83-mv
      mode:
        string: bridge
      parentIfName:
        string: uplink0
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
    name: network-office-a165b4cc83-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-shared-vlans-macvlan-3a49cf2420
      ifName:
        string: network-shared-vlans-macvlan-3a49cf2420-mv
      mode:
        string: bridge
      parentIfName:
        string: uplink0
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
    name: network-shared-vlans-macvlan-3a49cf2420-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-shared-vlans-macvlan-67d0c1be5b
      ifName:
        string: network-shared-vlans-macvlan-67d0c1be5b-mv
      mode:
        string: bridge
      parentIfName:
        string: uplink0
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
    name: network-shared-vlans-macvlan-67d0c1be5b-mv
  - attributes:
      carrier:
        bool: true
      deviceManager:
        string: netdev
      driver:
        string: veth
      entry:
        string: network-netdev-nic0-60ca4e21d7
      hostAddress:
        string: ''
      ifName:
        string: nic0
      mac:
        string: d2:ac:32:e8:6c:27
      mtu:
        int: 1500
      pool:
        string: dragoman.dev/fragments
      rdma:
        bool: false
    name: nic-nic0
  driver: net.dragoman.dev
  nodeName: sandbox
  pool:
    generation: 1
    name: sandbox
    resourceSliceCount: 1
