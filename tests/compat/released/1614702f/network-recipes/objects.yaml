apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-09T01:44:54Z'
  generation: 1
  labels:
    backup: 'yes'
  name: default
  resourceVersion: '1006'
  uid: 31a23701-590e-49c3-b45c-8e7858427d10
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 1
  name: backup
  resourceVersion: '1179'
  uid: 6079b062-851e-44ec-a9a6-6760ea36cd71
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
  - lastTransitionTime: '2027-01-09T01:45:10Z'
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
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 1
  name: fabric
  resourceVersion: '1206'
  uid: e170c67b-7ad1-4acb-a54d-97f644ba6c41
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
  - lastTransitionTime: '2027-01-09T01:45:16Z'
    message: 'where example.com/rack is a: its group matches no node'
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
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 1
  name: green
  resourceVersion: '1079'
  uid: 63fe7d9d-027d-4f6a-872a-3d1cc7a203a7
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
  - lastTransitionTime: '2027-01-09T01:45:10Z'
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
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 1
  name: metrics
  resourceVersion: '1175'
  uid: 7aed6556-6557-4403-8960-6f10f0ab1dd9
spec:
  parent: uplink0
  ranges:
  - 198.18.2.0/24
  - 2001:db8:2::/64
  stable: true
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:45:10Z'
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
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 2
  name: moved
  resourceVersion: '1214'
  uid: 9a9ce356-8015-41f8-8386-19b8e6007b6e
spec:
  parent: uplink2
  ranges:
  - 198.18.7.0/24
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:45:21Z'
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
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 1
  name: nic
  resourceVersion: '1181'
  uid: 74f0a96e-efb5-4b34-85a1-d7d4cdbd9837
spec:
  parent: nic0
  ranges:
  - 198.18.8.0/24
  type: netdev
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:45:10Z'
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
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 1
  name: office
  resourceVersion: '1091'
  uid: 77df21db-be0e-47a8-842a-2ffe2b437d1e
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
  - lastTransitionTime: '2027-01-09T01:45:10Z'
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
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 1
  name: red
  resourceVersion: '1123'
  uid: 6fc2c76f-4156-4c7d-9d34-14c8915a3782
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
  - lastTransitionTime: '2027-01-09T01:45:10Z'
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
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 1
  name: rival
  resourceVersion: '1114'
  uid: 8d41bdec-bf3a-402b-97e0-f0a1d7c249e7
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
  - lastTransitionTime: '2027-01-09T01:45:06Z'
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
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1017'
  uid: 0533b98a-8af2-4645-81fc-fb603ace911c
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
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 1
  name: agent
  namespace: default
  resourceVersion: '1018'
  uid: 786d5577-2416-443f-ab44-cf8b771cee88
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
  creationTimestamp: '2027-01-09T01:44:53Z'
  generation: 1
  labels:
    example.com/rack: b
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1005'
  uid: 43627b71-223c-4345-8ae3-2671aaaee21e
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 43627b71-223c-4345-8ae3-2671aaaee21e
  resourceVersion: '1211'
  uid: cb2efc7f-c469-41c3-8e64-8685f8f1c3d7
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
      version: 0.1.9
    pools:
    - name: dragoman.dev/fragments
    stops: []
  conditions:
  - lastTransitionTime: '2027-01-09T01:45:08Z'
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
  renewTime: '2027-01-09T01:45:20Z'
  unhealthy: []
  validSeconds: 40
  withheld:
  - cause: network green assigns the same addresses on uplink0; change a range, the
      parent or the VLAN, or set addressPool.allowOverlap in both
    entries:
    - network.rival.ae3f69b399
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z backup
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: backup
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.backup.3eba020a50
  resourceVersion: '1036'
  uid: 3423f972-0522-44c3-a780-22568a91c4ee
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z fabric
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: fabric
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.fabric.c12437da4b
  resourceVersion: '1039'
  uid: 526c8acb-2145-4442-9e33-8769f9bd8fc7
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z fabric
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: fabric
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.fabric.eec866d312
  resourceVersion: '1040'
  uid: ab16982f-ecd4-485d-a8a1-98db35dc5c9d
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z green
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: green
    network.dragoman.dev/rivals: rival
    network.dragoman.dev/vlan: '8'
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.green.ae3f69b399
  resourceVersion: '1063'
  uid: 78a23339-c7f4-4a39-835f-abac82504bdb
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z metrics
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: metrics
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.metrics.1a2e8d3c12
  resourceVersion: '1046'
  uid: 92025ed6-84de-474b-8c8b-efa2ca76d888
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z moved
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/kept-for-claims-until: '2027-01-09T01:45:10Z'
    network.dragoman.dev/network: moved
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.moved.00171e84a0
  resourceVersion: '1216'
  uid: 840e0120-8b63-4021-ae8f-32ec2c6616da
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
    dragoman.dev/precedence: 2027-01-09T01:45:16Z ~912024 moved
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: moved
  creationTimestamp: '2027-01-09T01:45:16Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.moved.3e26cc4e07
  resourceVersion: '1199'
  uid: 317abf6f-79aa-454f-b730-fd1edc953994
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z nic 999999999998
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: nic
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.nic.324fd0561d
  resourceVersion: '1052'
  uid: 76575df6-8d55-4ccf-b026-389bc721a1f1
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z office
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: office
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.office.a098b5ce5b
  resourceVersion: '1055'
  uid: cd969519-b5e2-4a19-874b-4e443e379104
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z red
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: red
    network.dragoman.dev/vlan: '7'
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.red.c8908d9f30
  resourceVersion: '1058'
  uid: 4d9b104b-85af-49a9-8af3-aba4598d8390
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z rival
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: rival
    network.dragoman.dev/rivals: green
    network.dragoman.dev/vlan: '8'
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.rival.ae3f69b399
  resourceVersion: '1061'
  uid: 72e64979-cc07-4f6e-ae9a-ced48c15ee49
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
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network backup
    dragoman.dev/precedence: 2027-01-09T01:45:02Z backup
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: backup
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 6079b062-851e-44ec-a9a6-6760ea36cd71
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: backup
  resourceVersion: '1115'
  uid: 4ddc05e7-05f1-47e6-88e6-2a444ed70f8e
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
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-backup-81a42a8748"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:53Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 0d79001b-2073-40e6-a6ea-195367a74abe
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:53Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: dd1cfdda-c864-4f75-9bc0-88786e20f44f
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z fabric
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: fabric
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: e170c67b-7ad1-4acb-a54d-97f644ba6c41
  creationTimestamp: '2027-01-09T01:45:16Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: fabric
  resourceVersion: '1185'
  uid: 542b14f9-7f28-47a8-9f08-52ebf14657f4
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z green
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: green
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 63fe7d9d-027d-4f6a-872a-3d1cc7a203a7
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: green
  resourceVersion: '1078'
  uid: e37b7766-bf6d-4175-bb2e-e5193487472f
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z metrics
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: metrics
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 7aed6556-6557-4403-8960-6f10f0ab1dd9
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: metrics
  resourceVersion: '1092'
  uid: 9b7909f5-0613-4d0c-b818-16080aec9aac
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
    dragoman.dev/precedence: 2027-01-09T01:45:16Z ~912024 moved
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: moved
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 9a9ce356-8015-41f8-8386-19b8e6007b6e
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: moved
  resourceVersion: '1209'
  uid: 6bfb20ba-80f3-4239-b374-469f759e9a21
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z nic
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: nic
    network.dragoman.dev/uid: 74f0a96e-efb5-4b34-85a1-d7d4cdbd9837
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: nic
  resourceVersion: '1106'
  uid: 6dad8cce-1d71-4aea-ba14-bea696f79caf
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z office
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: office
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 77df21db-be0e-47a8-842a-2ffe2b437d1e
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: office
  resourceVersion: '1080'
  uid: a72989fd-ac85-4731-847d-be6574840b72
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z red
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: red
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 6fc2c76f-4156-4c7d-9d34-14c8915a3782
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: red
  resourceVersion: '1122'
  uid: 4e2400ac-e15d-440d-971a-dd86cf2aa563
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
    dragoman.dev/precedence: 2027-01-09T01:45:02Z rival
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: rival
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 8d41bdec-bf3a-402b-97e0-f0a1d7c249e7
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: rival
  resourceVersion: '1113'
  uid: 67f96a05-53b7-401c-8c08-324bcdf46578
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
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-shared-vlans-macvlan-3a49cf2420"
        && device.driver == "net.dragoman.dev"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 2
  name: agent
  namespace: default
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: DaemonSet
    name: agent
    uid: agent
  resourceVersion: '1173'
  uid: a404424b-299e-4821-a843-ec10ec26e829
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
        resourceID: net.dragoman.dev/guard=55d00521-941a-48a4-add3-c4ecaaa9268b.container-0-request-0.network-metrics-80febf795d-mv.3d7e9a8a-e11c-4605-9334-40fab89baa54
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
    resourceClaimName: agent-extended-resources-257be
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 2
  name: chart
  namespace: default
  resourceVersion: '1170'
  uid: a36e0b82-1204-425b-bb8e-ff725789195b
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
        resourceID: net.dragoman.dev/guard=685db3df-db42-4c9f-b354-127b101c341f.container-0-request-0.network-backup-81a42a8748-mv.8cdac2c6-6edb-490c-a6cd-b86bdf69b809
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-1-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=685db3df-db42-4c9f-b354-127b101c341f.container-0-request-0.network-backup-81a42a8748-mv.8cdac2c6-6edb-490c-a6cd-b86bdf69b809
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
    resourceClaimName: chart-extended-resources-987f8
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:45:02Z'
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
  resourceVersion: '1156'
  uid: 13e2d544-2e3f-4043-a13b-18ad8a8eb24e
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
        resourceID: net.dragoman.dev/guard=321bc862-e61b-469e-86be-e174049f1082.container-0-request-0.network-office-a165b4cc83-mv.47a543df-2f49-42e1-9236-1f51ce1eb7e2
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
    resourceClaimName: db-1-extended-resources-096e0
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 2
  labels:
    app: hub
  name: hub
  namespace: default
  resourceVersion: '1162'
  uid: 26a85e2c-b343-44f1-b82a-c0f944c0e0df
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
        resourceID: net.dragoman.dev/guard=5131ed1d-e94b-4473-9fa8-8534f581d2ae.container-0-request-0.network-office-a165b4cc83-mv.64126194-818c-40ec-87eb-ce1e6cb466ee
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
    resourceClaimName: hub-extended-resources-02dea
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 2
  name: moved
  namespace: default
  resourceVersion: '1159'
  uid: e59ae6f5-757f-4e75-826d-4217a05d6412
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
        resourceID: net.dragoman.dev/guard=fab2c705-c6e8-4bca-8b19-14757f19a236.container-0-request-0.network-moved-5f9748f322-mv.78ba09e3-8f40-4ff6-ba25-cc162bc08373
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
    resourceClaimName: moved-extended-resources-dff7c
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 2
  name: nic
  namespace: default
  resourceVersion: '1165'
  uid: 1226d704-6034-4cef-b95e-8988985ba922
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
        resourceID: net.dragoman.dev/guard=8837f9dc-2fc9-402b-a385-972ad40e7642.container-0-request-0.nic-nic0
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
    resourceClaimName: nic-extended-resources-e09d5
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 2
  name: racked
  namespace: default
  resourceVersion: '1196'
  uid: 6f7c41f6-1e16-4b45-beb7-0569ef7c662d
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
        resourceID: net.dragoman.dev/guard=ce686ed4-94a0-44eb-990f-8fdf89441970.container-0-request-0.network-fabric-d44623aa23-mv.33ecb221-67ab-44ef-bd22-f01fe78c4534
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
    resourceClaimName: racked-extended-resources-6ccf5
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
  creationTimestamp: '2027-01-09T01:45:10Z'
  generateName: agent-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-metrics-80febf795d-mv","shareID":"3d7e9a8a-e11c-4605-9334-40fab89baa54"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: agent-extended-resources-257be
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: agent
    uid: a404424b-299e-4821-a843-ec10ec26e829
  resourceVersion: '1174'
  uid: 55d00521-941a-48a4-add3-c4ecaaa9268b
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
      results:
      - consumedCapacity:
          links: '1'
        device: network-metrics-80febf795d-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 3d7e9a8a-e11c-4605-9334-40fab89baa54
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:45:12Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:45:12Z'
      message: attached to pod default/agent
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.154/24
        - 2001:db8:2:0:c30b:c036:6041:f146/64
        detect_conflicts: false
        forwarding: false
        gateways: []
        mac: e6:5b:50:28:18:f1
        needs_link: false
        replaces_routes: false
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: metrics
          reservation: default.agent-sandbox.d116a9ba3712
          reservationSpec:
            device: /container-0-request-0/0
            mac: e6:5b:50:28:18:f1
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
          - 198.18.2.154/24
          - 2001:db8:2:0:c30b:c036:6041:f146/64
          mac: e6:5b:50:28:18:f1
          mtu: 1500
          state:
            mac: ea:10:c8:fd:c8:84
            name: netwdc64-d95d99
            tag: macvlan-47cdc9e9/55d00521-941a-48a4-add3-c4ecaaa9268b/container-0-request-0/network-metrics-80febf795d-mv/3d7e9a8a-e11c-4605-9334-40fab89baa54
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d3l9q0zl/netns/cni-4e257bd3-0e68-4add-8000-a752c8df91e2
        netnsCookie: 7:4026532573
        podName: agent
        podNamespace: default
        podUID: a404424b-299e-4821-a843-ec10ec26e829
        sandbox: 6ea129603f5d422d9c9cf8c9baf46d63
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
        mac: ea:10:c8:fd:c8:84
        name: netwdc64-d95d99
        tag: macvlan-47cdc9e9/55d00521-941a-48a4-add3-c4ecaaa9268b/container-0-request-0/network-metrics-80febf795d-mv/3d7e9a8a-e11c-4605-9334-40fab89baa54
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-metrics-80febf795d-mv
      manager: macvlan
      plan:
        name: netwdc64-d95d99
        tag: macvlan-47cdc9e9/55d00521-941a-48a4-add3-c4ecaaa9268b/container-0-request-0/network-metrics-80febf795d-mv/3d7e9a8a-e11c-4605-9334-40fab89baa54
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      safeguards:
        no_advertised_default: false
        probe: true
      shareID: 3d7e9a8a-e11c-4605-9334-40fab89baa54
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/55d00521-941a-48a4-add3-c4ecaaa9268b/container-0-request-0/network-metrics-80febf795d-mv/3d7e9a8a-e11c-4605-9334-40fab89baa54
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/55d00521-941a-48a4-add3-c4ecaaa9268b/container-0-request-0/network-metrics-80febf795d-mv/3d7e9a8a-e11c-4605-9334-40fab89baa54
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: ea:10:c8:fd:c8:84
        master: null
        mtu: 1500
        name: netwdc64-d95d99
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
        identity: tag:macvlan-47cdc9e9/55d00521-941a-48a4-add3-c4ecaaa9268b/container-0-request-0/network-metrics-80febf795d-mv/3d7e9a8a-e11c-4605-9334-40fab89baa54
        link: netwdc64-d95d99
    device: network-metrics-80febf795d-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: e6:5b:50:28:18:f1
      interfaceName: metrics
      ips:
      - 198.18.2.154/24
      - 2001:db8:2:0:c30b:c036:6041:f146/64
    pool: sandbox
    shareID: 3d7e9a8a-e11c-4605-9334-40fab89baa54
  reservedFor:
  - name: agent
    resource: pods
    uid: a404424b-299e-4821-a843-ec10ec26e829
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T01:45:10Z'
  generateName: chart-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-backup-81a42a8748-mv","shareID":"8cdac2c6-6edb-490c-a6cd-b86bdf69b809"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: chart-extended-resources-987f8
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: chart
    uid: a36e0b82-1204-425b-bb8e-ff725789195b
  resourceVersion: '1153'
  uid: 685db3df-db42-4c9f-b354-127b101c341f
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
      results:
      - consumedCapacity:
          links: '1'
        device: network-backup-81a42a8748-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 8cdac2c6-6edb-490c-a6cd-b86bdf69b809
      - consumedCapacity:
          links: '1'
        device: network-backup-81a42a8748-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-1-request-0
        shareID: 0230f960-ad03-494b-87ea-abd4e1dfef10
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:45:11Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:45:11Z'
      message: attached to pod default/chart
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.3.38/24
        detect_conflicts: false
        forwarding: false
        gateways: []
        mac: null
        needs_link: false
        replaces_routes: false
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
          - 198.18.3.38/24
          mac: 26:a1:45:18:93:48
          mtu: 1500
          state:
            mac: 26:a1:45:18:93:48
            name: netwbfaa-58f950
            tag: macvlan-47cdc9e9/685db3df-db42-4c9f-b354-127b101c341f/container-0-request-0/network-backup-81a42a8748-mv/8cdac2c6-6edb-490c-a6cd-b86bdf69b809
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d3l9q0zl/netns/cni-79c8670a-f3ac-4776-8979-d54ea48f71cf
        netnsCookie: 7:4026532508
        podName: chart
        podNamespace: default
        podUID: a36e0b82-1204-425b-bb8e-ff725789195b
        sandbox: d76051fb0afb4c0c97daec5f3178b6b5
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
        mac: 26:a1:45:18:93:48
        name: netwbfaa-58f950
        tag: macvlan-47cdc9e9/685db3df-db42-4c9f-b354-127b101c341f/container-0-request-0/network-backup-81a42a8748-mv/8cdac2c6-6edb-490c-a6cd-b86bdf69b809
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-backup-81a42a8748-mv
      joinedRequests:
      - container-1-request-0
      manager: macvlan
      plan:
        name: netwbfaa-58f950
        tag: macvlan-47cdc9e9/685db3df-db42-4c9f-b354-127b101c341f/container-0-request-0/network-backup-81a42a8748-mv/8cdac2c6-6edb-490c-a6cd-b86bdf69b809
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      safeguards:
        no_advertised_default: true
        probe: true
      shareID: 8cdac2c6-6edb-490c-a6cd-b86bdf69b809
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/685db3df-db42-4c9f-b354-127b101c341f/container-0-request-0/network-backup-81a42a8748-mv/8cdac2c6-6edb-490c-a6cd-b86bdf69b809
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/685db3df-db42-4c9f-b354-127b101c341f/container-0-request-0/network-backup-81a42a8748-mv/8cdac2c6-6edb-490c-a6cd-b86bdf69b809
        ifindex: 18
        kind: macvlan
        linkmode: 0
        mac: 26:a1:45:18:93:48
        master: null
        mtu: 1500
        name: netwbfaa-58f950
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
        identity: tag:macvlan-47cdc9e9/685db3df-db42-4c9f-b354-127b101c341f/container-0-request-0/network-backup-81a42a8748-mv/8cdac2c6-6edb-490c-a6cd-b86bdf69b809
        link: netwbfaa-58f950
    device: network-backup-81a42a8748-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 26:a1:45:18:93:48
      interfaceName: backup
      ips:
      - 198.18.3.38/24
    pool: sandbox
    shareID: 8cdac2c6-6edb-490c-a6cd-b86bdf69b809
  reservedFor:
  - name: chart
    resource: pods
    uid: a36e0b82-1204-425b-bb8e-ff725789195b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T01:45:10Z'
  generateName: db-1-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-office-a165b4cc83-mv","shareID":"47a543df-2f49-42e1-9236-1f51ce1eb7e2"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-1-extended-resources-096e0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db-1
    uid: 13e2d544-2e3f-4043-a13b-18ad8a8eb24e
  resourceVersion: '1141'
  uid: 321bc862-e61b-469e-86be-e174049f1082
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
      results:
      - consumedCapacity:
          links: '1'
        device: network-office-a165b4cc83-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 47a543df-2f49-42e1-9236-1f51ce1eb7e2
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:45:11Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:45:11Z'
      message: attached to pod default/db-1
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.11/24
        detect_conflicts: false
        forwarding: false
        gateways: []
        mac: 2a:0a:d6:4a:2a:8f
        needs_link: false
        replaces_routes: false
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: office
          reservation: default.198.18.1.11.988b35438715
          reservationSpec:
            device: ''
            mac: 2a:0a:d6:4a:2a:8f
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
          mac: 2a:0a:d6:4a:2a:8f
          mtu: 1500
          state:
            mac: 4a:e2:cb:7c:78:56
            name: netwd1d0-b34958
            tag: macvlan-47cdc9e9/321bc862-e61b-469e-86be-e174049f1082/container-0-request-0/network-office-a165b4cc83-mv/47a543df-2f49-42e1-9236-1f51ce1eb7e2
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d3l9q0zl/netns/cni-3daf220d-59d3-474d-9d2c-aa16792300c9
        netnsCookie: 7:4026532311
        podName: db-1
        podNamespace: default
        podUID: 13e2d544-2e3f-4043-a13b-18ad8a8eb24e
        sandbox: 47030f9d13e14a55ad3f3ee2678d5ad5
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
        mac: 4a:e2:cb:7c:78:56
        name: netwd1d0-b34958
        tag: macvlan-47cdc9e9/321bc862-e61b-469e-86be-e174049f1082/container-0-request-0/network-office-a165b4cc83-mv/47a543df-2f49-42e1-9236-1f51ce1eb7e2
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-office-a165b4cc83-mv
      manager: macvlan
      plan:
        name: netwd1d0-b34958
        tag: macvlan-47cdc9e9/321bc862-e61b-469e-86be-e174049f1082/container-0-request-0/network-office-a165b4cc83-mv/47a543df-2f49-42e1-9236-1f51ce1eb7e2
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      safeguards:
        no_advertised_default: true
        probe: true
      shareID: 47a543df-2f49-42e1-9236-1f51ce1eb7e2
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/321bc862-e61b-469e-86be-e174049f1082/container-0-request-0/network-office-a165b4cc83-mv/47a543df-2f49-42e1-9236-1f51ce1eb7e2
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/321bc862-e61b-469e-86be-e174049f1082/container-0-request-0/network-office-a165b4cc83-mv/47a543df-2f49-42e1-9236-1f51ce1eb7e2
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: 4a:e2:cb:7c:78:56
        master: null
        mtu: 1500
        name: netwd1d0-b34958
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
        identity: tag:macvlan-47cdc9e9/321bc862-e61b-469e-86be-e174049f1082/container-0-request-0/network-office-a165b4cc83-mv/47a543df-2f49-42e1-9236-1f51ce1eb7e2
        link: netwd1d0-b34958
    device: network-office-a165b4cc83-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 2a:0a:d6:4a:2a:8f
      interfaceName: office
      ips:
      - 198.18.1.11/24
    pool: sandbox
    shareID: 47a543df-2f49-42e1-9236-1f51ce1eb7e2
  reservedFor:
  - name: db-1
    resource: pods
    uid: 13e2d544-2e3f-4043-a13b-18ad8a8eb24e
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T01:45:10Z'
  generateName: hub-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-office-a165b4cc83-mv","shareID":"64126194-818c-40ec-87eb-ce1e6cb466ee"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: hub-extended-resources-02dea
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: hub
    uid: 26a85e2c-b343-44f1-b82a-c0f944c0e0df
  resourceVersion: '1202'
  uid: 5131ed1d-e94b-4473-9fa8-8534f581d2ae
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
      results:
      - consumedCapacity:
          links: '1'
        device: network-office-a165b4cc83-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 64126194-818c-40ec-87eb-ce1e6cb466ee
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:45:11Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:45:11Z'
      message: attached to pod default/hub
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.50/24
        detect_conflicts: false
        forwarding: true
        gateways: []
        mac: 02:00:00:00:00:50
        needs_link: false
        replaces_routes: false
        routes: []
        shared: false
        skips_probe: false
        state:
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
            mac: ca:ed:6e:64:74:cf
            name: netw9928-1357ae
            tag: macvlan-47cdc9e9/5131ed1d-e94b-4473-9fa8-8534f581d2ae/container-0-request-0/network-office-a165b4cc83-mv/64126194-818c-40ec-87eb-ce1e6cb466ee
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d3l9q0zl/netns/cni-26fa6750-93d7-4fe1-98f1-d729867e0072
        netnsCookie: 7:4026532243
        podName: hub
        podNamespace: default
        podUID: 26a85e2c-b343-44f1-b82a-c0f944c0e0df
        sandbox: 488cf471c1684d90a8383d112d887de5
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
        mac: ca:ed:6e:64:74:cf
        name: netw9928-1357ae
        tag: macvlan-47cdc9e9/5131ed1d-e94b-4473-9fa8-8534f581d2ae/container-0-request-0/network-office-a165b4cc83-mv/64126194-818c-40ec-87eb-ce1e6cb466ee
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-office-a165b4cc83-mv
      manager: macvlan
      plan:
        name: netw9928-1357ae
        tag: macvlan-47cdc9e9/5131ed1d-e94b-4473-9fa8-8534f581d2ae/container-0-request-0/network-office-a165b4cc83-mv/64126194-818c-40ec-87eb-ce1e6cb466ee
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      safeguards:
        no_advertised_default: true
        probe: true
      shareID: 64126194-818c-40ec-87eb-ce1e6cb466ee
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/5131ed1d-e94b-4473-9fa8-8534f581d2ae/container-0-request-0/network-office-a165b4cc83-mv/64126194-818c-40ec-87eb-ce1e6cb466ee
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/5131ed1d-e94b-4473-9fa8-8534f581d2ae/container-0-request-0/network-office-a165b4cc83-mv/64126194-818c-40ec-87eb-ce1e6cb466ee
        ifindex: 25
        kind: macvlan
        linkmode: 0
        mac: ca:ed:6e:64:74:cf
        master: null
        mtu: 1500
        name: netw9928-1357ae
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
        identity: tag:macvlan-47cdc9e9/5131ed1d-e94b-4473-9fa8-8534f581d2ae/container-0-request-0/network-office-a165b4cc83-mv/64126194-818c-40ec-87eb-ce1e6cb466ee
        link: netw9928-1357ae
    device: network-office-a165b4cc83-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:00:00:00:00:50
      interfaceName: office
      ips:
      - 198.18.1.50/24
    pool: sandbox
    shareID: 64126194-818c-40ec-87eb-ce1e6cb466ee
  reservedFor:
  - name: hub
    resource: pods
    uid: 26a85e2c-b343-44f1-b82a-c0f944c0e0df
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T01:45:10Z'
  generateName: moved-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-moved-5f9748f322-mv","shareID":"78ba09e3-8f40-4ff6-ba25-cc162bc08373"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: moved-extended-resources-dff7c
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: moved
    uid: e59ae6f5-757f-4e75-826d-4217a05d6412
  resourceVersion: '1139'
  uid: fab2c705-c6e8-4bca-8b19-14757f19a236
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
      results:
      - consumedCapacity:
          links: '1'
        device: network-moved-5f9748f322-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 78ba09e3-8f40-4ff6-ba25-cc162bc08373
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:45:11Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:45:11Z'
      message: attached to pod default/moved
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.6.198/24
        detect_conflicts: false
        forwarding: false
        gateways: []
        mac: null
        needs_link: false
        replaces_routes: false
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
          - 198.18.6.198/24
          mac: de:19:1f:f0:42:7a
          mtu: 1500
          state:
            mac: de:19:1f:f0:42:7a
            name: netw046f-701733
            tag: macvlan-47cdc9e9/fab2c705-c6e8-4bca-8b19-14757f19a236/container-0-request-0/network-moved-5f9748f322-mv/78ba09e3-8f40-4ff6-ba25-cc162bc08373
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d3l9q0zl/netns/cni-87e3f78f-8f66-4af6-b525-3e9b8f161abd
        netnsCookie: 7:4026532244
        podName: moved
        podNamespace: default
        podUID: e59ae6f5-757f-4e75-826d-4217a05d6412
        sandbox: 0b210de3d6ae40c0bd84cd43276a6d0a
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
        mac: de:19:1f:f0:42:7a
        name: netw046f-701733
        tag: macvlan-47cdc9e9/fab2c705-c6e8-4bca-8b19-14757f19a236/container-0-request-0/network-moved-5f9748f322-mv/78ba09e3-8f40-4ff6-ba25-cc162bc08373
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-moved-5f9748f322-mv
      manager: macvlan
      plan:
        name: netw046f-701733
        tag: macvlan-47cdc9e9/fab2c705-c6e8-4bca-8b19-14757f19a236/container-0-request-0/network-moved-5f9748f322-mv/78ba09e3-8f40-4ff6-ba25-cc162bc08373
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      safeguards:
        no_advertised_default: true
        probe: true
      shareID: 78ba09e3-8f40-4ff6-ba25-cc162bc08373
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/fab2c705-c6e8-4bca-8b19-14757f19a236/container-0-request-0/network-moved-5f9748f322-mv/78ba09e3-8f40-4ff6-ba25-cc162bc08373
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/fab2c705-c6e8-4bca-8b19-14757f19a236/container-0-request-0/network-moved-5f9748f322-mv/78ba09e3-8f40-4ff6-ba25-cc162bc08373
        ifindex: 12
        kind: macvlan
        linkmode: 0
        mac: de:19:1f:f0:42:7a
        master: null
        mtu: 1500
        name: netw046f-701733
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
        identity: tag:macvlan-47cdc9e9/fab2c705-c6e8-4bca-8b19-14757f19a236/container-0-request-0/network-moved-5f9748f322-mv/78ba09e3-8f40-4ff6-ba25-cc162bc08373
        link: netw046f-701733
    device: network-moved-5f9748f322-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: de:19:1f:f0:42:7a
      interfaceName: moved
      ips:
      - 198.18.6.198/24
    pool: sandbox
    shareID: 78ba09e3-8f40-4ff6-ba25-cc162bc08373
  reservedFor:
  - name: moved
    resource: pods
    uid: e59ae6f5-757f-4e75-826d-4217a05d6412
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T01:45:10Z'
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
  name: nic-extended-resources-e09d5
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: nic
    uid: 1226d704-6034-4cef-b95e-8988985ba922
  resourceVersion: '1150'
  uid: 8837f9dc-2fc9-402b-a385-972ad40e7642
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
    - lastTransitionTime: '2027-01-09T01:45:11Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:45:11Z'
      message: attached to pod default/nic
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.8.46/24
        detect_conflicts: false
        forwarding: false
        gateways: []
        mac: null
        needs_link: false
        replaces_routes: false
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
            string: b6:cd:13:cd:54:3e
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
          - 198.18.8.46/24
          mac: b6:cd:13:cd:54:3e
          mtu: 1500
          state: {}
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d3l9q0zl/netns/cni-87cc3459-518c-4dc9-8b27-2fd0fea9b514
        netnsCookie: 7:4026532434
        podName: nic
        podNamespace: default
        podUID: 1226d704-6034-4cef-b95e-8988985ba922
        sandbox: d1060b875ee84ef199aedbef5de73dd9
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
      identity: mac:b6:cd:13:cd:54:3e
      manager: netdev
      plan: {}
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      safeguards:
        no_advertised_default: true
        probe: true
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
        identity: mac:b6:cd:13:cd:54:3e
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: b6:cd:13:cd:54:3e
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
        identity: mac:b6:cd:13:cd:54:3e
        link: nic0
    device: nic-nic0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: b6:cd:13:cd:54:3e
      interfaceName: nic
      ips:
      - 198.18.8.46/24
    pool: sandbox
  reservedFor:
  - name: nic
    resource: pods
    uid: 1226d704-6034-4cef-b95e-8988985ba922
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T01:45:16Z'
  generateName: racked-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-fabric-d44623aa23-mv","shareID":"33ecb221-67ab-44ef-bd22-f01fe78c4534"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: racked-extended-resources-6ccf5
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: racked
    uid: 6f7c41f6-1e16-4b45-beb7-0569ef7c662d
  resourceVersion: '1200'
  uid: ce686ed4-94a0-44eb-990f-8fdf89441970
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
      results:
      - consumedCapacity:
          links: '1'
        device: network-fabric-d44623aa23-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 33ecb221-67ab-44ef-bd22-f01fe78c4534
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:45:16Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:45:16Z'
      message: attached to pod default/racked
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.5.2/24
        detect_conflicts: false
        forwarding: false
        gateways:
        - 198.18.5.1
        mac: null
        needs_link: false
        replaces_routes: false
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
          - 198.18.5.2/24
          mac: 6a:d1:ac:b0:53:de
          mtu: 1500
          state:
            mac: 6a:d1:ac:b0:53:de
            name: netwac89-dacc9a
            tag: macvlan-47cdc9e9/ce686ed4-94a0-44eb-990f-8fdf89441970/container-0-request-0/network-fabric-d44623aa23-mv/33ecb221-67ab-44ef-bd22-f01fe78c4534
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d3l9q0zl/netns/cni-741f0a32-523f-4d24-8219-65787e26e844
        netnsCookie: 7:4026532646
        podName: racked
        podNamespace: default
        podUID: 6f7c41f6-1e16-4b45-beb7-0569ef7c662d
        sandbox: faa7ff4fb7b744b8b915392d2d47d55f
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
        mac: 6a:d1:ac:b0:53:de
        name: netwac89-dacc9a
        tag: macvlan-47cdc9e9/ce686ed4-94a0-44eb-990f-8fdf89441970/container-0-request-0/network-fabric-d44623aa23-mv/33ecb221-67ab-44ef-bd22-f01fe78c4534
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-fabric-d44623aa23-mv
      manager: macvlan
      plan:
        name: netwac89-dacc9a
        tag: macvlan-47cdc9e9/ce686ed4-94a0-44eb-990f-8fdf89441970/container-0-request-0/network-fabric-d44623aa23-mv/33ecb221-67ab-44ef-bd22-f01fe78c4534
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      safeguards:
        no_advertised_default: true
        probe: true
      shareID: 33ecb221-67ab-44ef-bd22-f01fe78c4534
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/ce686ed4-94a0-44eb-990f-8fdf89441970/container-0-request-0/network-fabric-d44623aa23-mv/33ecb221-67ab-44ef-bd22-f01fe78c4534
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/ce686ed4-94a0-44eb-990f-8fdf89441970/container-0-request-0/network-fabric-d44623aa23-mv/33ecb221-67ab-44ef-bd22-f01fe78c4534
        ifindex: 23
        kind: macvlan
        linkmode: 0
        mac: 6a:d1:ac:b0:53:de
        master: null
        mtu: 1500
        name: netwac89-dacc9a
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
        identity: tag:macvlan-47cdc9e9/ce686ed4-94a0-44eb-990f-8fdf89441970/container-0-request-0/network-fabric-d44623aa23-mv/33ecb221-67ab-44ef-bd22-f01fe78c4534
        link: netwac89-dacc9a
    device: network-fabric-d44623aa23-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 6a:d1:ac:b0:53:de
      interfaceName: fabric
      ips:
      - 198.18.5.2/24
    pool: sandbox
    shareID: 33ecb221-67ab-44ef-bd22-f01fe78c4534
  reservedFor:
  - name: racked
    resource: pods
    uid: 6f7c41f6-1e16-4b45-beb7-0569ef7c662d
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
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: backup
  resourceVersion: '1176'
  uid: d9ff3fd2-54f5-418b-a68a-560acb06b9ce
spec:
  namespaceSelector:
    matchLabels:
      backup: 'yes'
  ranges:
  - cidr: 198.18.3.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:45:07Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:45:07Z'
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
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: fabric
  resourceVersion: '1204'
  uid: 786baf50-e607-4607-9708-b9805a90f44c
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
  - lastTransitionTime: '2027-01-09T01:45:07Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:45:07Z'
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
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: green
  resourceVersion: '1066'
  uid: b1f0ea0d-e3c1-42c8-8bce-025e6b4b37f7
spec:
  network: green
  ranges:
  - cidr: 198.18.10.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:45:07Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:45:07Z'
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
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: metrics
  resourceVersion: '1177'
  uid: 4e1fa8a6-a95a-43db-8129-32f9cb0ebf0f
spec:
  ranges:
  - cidr: 198.18.2.0/24
  - cidr: 2001:db8:2::/64
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:45:07Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:45:07Z'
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
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: moved
  resourceVersion: '1212'
  uid: d2b6ed80-602c-43b3-ad1f-ee0c260028b1
spec:
  ranges:
  - cidr: 198.18.7.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:45:07Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:45:07Z'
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
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: nic
  resourceVersion: '1178'
  uid: fa52198f-77e3-4263-a54b-af09ef57983d
spec:
  ranges:
  - cidr: 198.18.8.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:45:07Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:45:07Z'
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
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: office
  resourceVersion: '1145'
  uid: c95f37aa-1bc8-4768-a565-919abc4639ba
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
  - lastTransitionTime: '2027-01-09T01:45:07Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:45:07Z'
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
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: red
  resourceVersion: '1073'
  uid: cc80f615-87d9-4f3c-bf05-839e8d0eacea
spec:
  ranges:
  - cidr: 198.18.9.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:45:07Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:45:07Z'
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
    network.dragoman.dev/served-classes: '[["b290437654ae", "a9591fe74dac", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T01:45:06Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: rival
  resourceVersion: '1074'
  uid: 0bbab695-70a9-4c16-a20f-b191ac4346e0
spec:
  network: rival
  ranges:
  - cidr: 198.18.10.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:45:07Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:45:07Z'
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
  creationTimestamp: '2027-01-09T01:45:10Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.02-00-00-00-00-50.faea054d1d12
  resourceVersion: '1133'
  uid: e00945fa-d423-446f-9a6a-6855afa2e770
spec:
  addresses:
  - 198.18.1.50
  device: ''
  lease: 407b33f6af8d9a06cabc796614188068
  mac: 02:00:00:00:00:50
  namespace: default
  nodeName: sandbox
  nonce: 4a7e9f456644248d
  owner:
    kind: FixedAddress
    name: 02:00:00:00:00:50
  podName: hub
  podUID: 26a85e2c-b343-44f1-b82a-c0f944c0e0df
  pool: office
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-09T01:45:10Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.198.18.1.11.988b35438715
  resourceVersion: '1130'
  uid: 4a359ac2-185b-4e2b-9cae-8ab36049d6ce
spec:
  addresses:
  - 198.18.1.11
  device: ''
  lease: 59615c635599740846b0be79e12468b7
  mac: 2a:0a:d6:4a:2a:8f
  namespace: default
  nodeName: sandbox
  nonce: edbb0506e3126dbb
  owner:
    kind: FixedAddress
    name: 198.18.1.11
  podName: db-1
  podUID: 13e2d544-2e3f-4043-a13b-18ad8a8eb24e
  pool: office
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/last-use: '{"podUID": "a404424b-299e-4821-a843-ec10ec26e829", "podCreated":
      "2027-01-09T01:45:02Z", "link": "/container-0-request-0/0", "class": "metrics",
      "position": 0}'
  creationTimestamp: '2027-01-09T01:45:10Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.agent-sandbox.d116a9ba3712
  resourceVersion: '1136'
  uid: 30780b0f-cea9-4851-a3e5-789c38ce386e
spec:
  addresses:
  - 198.18.2.154
  - 2001:db8:2:0:c30b:c036:6041:f146
  device: /container-0-request-0/0
  lease: 200813861fbde6e467c860b8f6c2eae0
  mac: e6:5b:50:28:18:f1
  namespace: default
  nodeName: sandbox
  nonce: dbf4b7a9e4f6eee9
  owner:
    kind: DaemonSet
    name: agent
    node: sandbox
  podName: agent
  podUID: a404424b-299e-4821-a843-ec10ec26e829
  pool: metrics
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    dragoman.dev/holder: 8fa3c3494300fcff6aee5f880fa8f631
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.11-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.198.18.1.11.988b35438715
    uid: 4a359ac2-185b-4e2b-9cae-8ab36049d6ce
  resourceVersion: '1128'
  uid: f1b72589-b755-4886-b69c-8daa790d0698
spec:
  cidr: 198.18.1.11/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    dragoman.dev/holder: 8eaf0defe1da962dafb365c5ae3dee3a
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.50-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.02-00-00-00-00-50.faea054d1d12
    uid: e00945fa-d423-446f-9a6a-6855afa2e770
  resourceVersion: '1129'
  uid: 37c4d280-1c36-48a6-a694-a71964489ab6
spec:
  cidr: 198.18.1.50/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    dragoman.dev/holder: a513f203953fa558a5711c4c7e8f9783
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.154-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.agent-sandbox.d116a9ba3712
    uid: 30780b0f-cea9-4851-a3e5-789c38ce386e
  resourceVersion: '1131'
  uid: ab66a2a8-f8e9-4521-81c7-f14ac1b376f3
spec:
  cidr: 198.18.2.154/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.3.0-24
  name: 198.18.3.38-31
  resourceVersion: '1135'
  uid: 9e01958f-0752-418e-8af5-0f05c537c23c
spec:
  cidr: 198.18.3.38/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:45:16Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.5.0-24
  name: 198.18.5.2-31
  resourceVersion: '1192'
  uid: 9617d825-c6aa-4f54-9216-a95106518684
spec:
  cidr: 198.18.5.2/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.6.0-24
  name: 198.18.6.198-31
  resourceVersion: '1125'
  uid: 859b9952-f412-4643-b787-3edc6c033e23
spec:
  cidr: 198.18.6.198/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.8.0-24
  name: 198.18.8.46-31
  resourceVersion: '1132'
  uid: b467c359-7fb6-4e13-b2a2-a945518b7d1c
spec:
  cidr: 198.18.8.46/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:45:10Z'
  generation: 1
  labels:
    dragoman.dev/holder: a513f203953fa558a5711c4c7e8f9783
    dragoman.dev/segment: 2001.0db8.0002.0000.c30b.c036.6041.f100-120
  name: 2001.0db8.0002.0000.c30b.c036.6041.f146-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.agent-sandbox.d116a9ba3712
    uid: 30780b0f-cea9-4851-a3e5-789c38ce386e
  resourceVersion: '1134'
  uid: 7b127a8a-2608-4a89-9b79-01cdfd1aa8e9
spec:
  cidr: 2001:db8:2:0:c30b:c036:6041:f146/128
  nodeName: ''
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  creationTimestamp: '2027-01-09T01:45:02Z'
  generation: 3
  name: 00000-net.dragoman.dev-sandbox-2a70b488
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Node
    name: sandbox
    uid: 43627b71-223c-4345-8ae3-2671aaaee21e
  resourceVersion: '1203'
  uid: 70cdfa51-c34c-4254-84ab-e730124123e4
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
        string: b6:cd:13:cd:54:3e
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
