apiVersion: dragoman.dev/v1alpha1
kind: ClusterConfig
metadata:
  creationTimestamp: '2026-12-25T20:14:27Z'
  generation: 1
  name: all
  resourceVersion: '1007'
  uid: e3680626-49fa-4425-bf2f-3c67af8b23ed
spec:
  nodeSelector:
    matchExpressions:
    - key: example.com/off
      operator: DoesNotExist
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 8
          parentIfName: uplink0
          shared: true
      netdev:
        selectors:
        - ifNames:
          - spare0
        - drivers:
          - mlx5_core
          vendorIDs:
          - '0x15b3'
      rxQueue:
        ifaces:
        - count: 2
          ifName: ens2f0
      sriov:
        ifaces:
        - bandwidth: 25G
          ifName: ens1f0
          vfCount: 4
        offer: listed
    pools:
    - filter:
        deviceManagers:
        - macvlan
        - netdev
      name: all
status:
  appliedNodes: 0
  conditions:
  - lastTransitionTime: '2026-12-25T20:14:35Z'
    message: waiting for the agent on sandbox
    observedGeneration: 1
    reason: Progressing
    status: 'False'
    type: Applied
  nodes: 1
  observedGeneration: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeConfig
metadata:
  annotations:
    dragoman.dev/cluster-config: all
  creationTimestamp: '2026-12-25T20:14:35Z'
  generation: 1
  name: sandbox
  resourceVersion: '1052'
  uid: e292ff59-0627-4e59-80ee-4e7e72e83054
spec:
  deviceManagerConfigs:
    macvlan:
      ifaces:
      - count: 8
        parentIfName: uplink0
        shared: true
    netdev:
      selectors:
      - ifNames:
        - spare0
      - drivers:
        - mlx5_core
        vendorIDs:
        - '0x15b3'
    rxQueue:
      ifaces:
      - count: 2
        ifName: ens2f0
    sriov:
      ifaces:
      - bandwidth: 25G
        ifName: ens1f0
        vfCount: 4
      offer: listed
  pools:
  - filter:
      deviceManagers:
      - macvlan
      - netdev
    name: all
status:
  conditions:
  - lastTransitionTime: '2026-12-25T20:14:38Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2026-12-25T20:14:38Z'
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    observedGeneration: 1
    reason: DevicesNotOffered
    status: 'False'
    type: Healthy
  devices:
    discovered: 2
    inUse: 2
    published: 2
    unhealthy: 0
  observedGeneration: 1
  pools:
  - devices: 2
    inUse: 2
    name: all
    percentUsed: 69
    unhealthy: 0
  problems:
  - advice: check the node's links with ip link, or correct deviceManagerConfigs
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    reason: DevicesNotOffered
  - advice: check the node's links with ip link, or correct deviceManagerConfigs
    message: 'PF ens1f0: the host has no PCI network interface of this name; check
      ifaces[].ifName'
    reason: DevicesNotOffered
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2026-12-25T20:14:27Z'
  generation: 1
  name: storage
  resourceVersion: '1047'
  uid: ce2926fe-79c4-4069-bbb3-620a16ab2e16
spec:
  namespaces:
  - default
  ranges:
  - cidr: 198.51.100.0/29
    exclude:
    - 198.51.100.2
    gateway: 198.51.100.1
  routes:
  - destination: 10.1.0.0/16
    metric: 5
status:
  conditions:
  - lastTransitionTime: '2026-12-25T20:14:35Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-25T20:14:35Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 4
  observedGeneration: 1
  size: 4
  unclaimed: 3
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2026-12-25T20:14:37Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.51.100.0-24
  name: 198.51.100.3-32
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: dab9970c-4052-44b6-8a92-21ad98ad1bfa
  resourceVersion: '1046'
  uid: 4d2e166f-d576-4395-9df6-6a5adcc6fda1
spec:
  cidr: 198.51.100.3/32
  nodeName: sandbox
