apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-09T01:46:08Z'
  generation: 1
  labels:
    example.com/zone: a
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1003'
  uid: 9abad199-5e49-440b-831a-68b28b887980
---
apiVersion: dragoman.dev/v1alpha1
kind: ClusterConfig
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: all
  resourceVersion: '1108'
  uid: fb4c62a4-f224-4749-930f-c859fcab467a
spec:
  nodeSelector:
    matchExpressions:
    - key: example.com/off
      operator: DoesNotExist
  spec:
    deviceManagerConfigs:
      bridge:
        bridges:
        - create: true
          name: local0
        - name: uplinked
        - name: bare
      macvlan:
        ifaces:
        - count: 16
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
      nodeTag:
        tags:
        - name: in-no-pool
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
        - bridge
      name: all
status:
  appliedNodes: 1
  conditions:
  - lastTransitionTime: '2027-01-09T01:46:38Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-09T01:46:39Z'
    message: 'sandbox: RX queues of ens2f0 are not offered: there is no such link'
    observedGeneration: 1
    reason: NodeProblems
    status: 'False'
    type: Healthy
  nodes: 1
  observedGeneration: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeConfig
metadata:
  annotations:
    dragoman.dev/cluster-config: all
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: sandbox
  resourceVersion: '1178'
  uid: f41dd9eb-e847-4c92-9d42-61fc9b28228a
spec:
  deviceManagerConfigs:
    bridge:
      bridges:
      - create: true
        name: local0
      - name: uplinked
      - name: bare
    macvlan:
      ifaces:
      - count: 16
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
    nodeTag:
      tags:
      - name: in-no-pool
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
      - bridge
    name: all
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:46:37Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-09T01:46:38Z'
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    observedGeneration: 1
    reason: DevicesNotOffered
    status: 'False'
    type: Healthy
  devices:
    discovered: 8
    inUse: 5
    published: 7
    unhealthy: 1
  observedGeneration: 1
  pools:
  - devices: 5
    inUse: 3
    name: all
    percentUsed: 28
    unhealthy: 1
  - devices: 2
    inUse: 2
    name: dragoman.dev/fragments
    percentUsed: 0
    unhealthy: 0
  problems:
  - advice: check the node's links with ip link, or correct the network's definition
      or deviceManagerConfigs
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    reason: DevicesNotOffered
  - advice: check the node's links with ip link, or correct the network's definition
      or deviceManagerConfigs
    message: 'PF ens1f0: the host has no PCI network interface of this name; check
      ifaces[].ifName'
    reason: DevicesNotOffered
  - advice: bring eth9 up on the node, unless the outage is intended
    message: 'uplinked-port is unhealthy: bridge uplinked has no working uplink: eth9
      is down'
    reason: DeviceUnhealthy
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-09T01:46:21Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 9abad199-5e49-440b-831a-68b28b887980
  resourceVersion: '1118'
  uid: dc249cc3-dcad-47eb-a2f1-f25fb86b1d48
spec:
  driver: net.dragoman.dev
  nodeName: sandbox
status:
  chain:
    inPod: true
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
      publishes: true
      settingsKey: nodeTag
      stops:
      - advice: 'add a pool whose filter matches, such as deviceManagers: [nodeTag],
          to the list pools'
        cause: no pool matches the nodeTag device in-no-pool
        step: NoPool
        values:
        - in-no-pool
      type: nodeTag
      used: true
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
      stops:
      - advice: check the node's links with ip link, or correct the network's definition
          or deviceManagerConfigs
        cause: 'RX queues of ens2f0 are not offered: there is no such link'
        step: NotFound
        values:
        - ens2f0
      type: rxQueue
      used: true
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
      stops:
      - advice: check the node's links with ip link, or correct the network's definition
          or deviceManagerConfigs
        cause: 'PF ens1f0: the host has no PCI network interface of this name; check
          ifaces[].ifName'
        step: NotFound
        values:
        - ens1f0
      type: sr-iov
      used: true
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
    - packages:
        link_group: dragoman-link_group
      state: loaded
      version: 1.2.3
    pools:
    - name: all
    - name: dragoman.dev/fragments
    stops: []
  conditions:
  - lastTransitionTime: '2027-01-09T01:46:39Z'
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    observedGeneration: 0
    reason: DevicesNotOffered
    status: 'False'
    type: Healthy
  links:
  - bare
  - eth9
  - lo
  - local0
  - spare0
  - spare0-wire
  - uplink0
  - uplink0-wire
  - uplinked
  - wire9
  notes: []
  podUID: 11111111-1111-4111-8111-111111111111
  problems:
  - advice: check the node's links with ip link, or correct the network's definition
      or deviceManagerConfigs
    facts:
      evidence: there is no such link
      links:
      - ens2f0
      reason: NoParent
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    reason: DevicesNotOffered
  - advice: check the node's links with ip link, or correct the network's definition
      or deviceManagerConfigs
    facts:
      evidence: the host has no PCI network interface of this name; check ifaces[].ifName
      links:
      - ens1f0
      reason: NoParent
    message: 'PF ens1f0: the host has no PCI network interface of this name; check
      ifaces[].ifName'
    reason: DevicesNotOffered
  - advice: bring eth9 up on the node, unless the outage is intended
    facts:
      advice: bring eth9 up on the node, unless the outage is intended
      links:
      - eth9
      reason: LinkDown
    message: 'uplinked-port is unhealthy: bridge uplinked has no working uplink: eth9
      is down'
    reason: DeviceUnhealthy
  renewTime: '2027-01-09T01:46:40Z'
  unhealthy:
  - cause: 'bridge uplinked has no working uplink: eth9 is down'
    devices:
    - uplinked-port
    facts:
      advice: bring eth9 up on the node, unless the outage is intended
      links:
      - eth9
      reason: LinkDown
  validSeconds: 360
  withheld:
  - cause: no pool matches it
    entries:
    - in-no-pool
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    k8s.v1.cni.cncf.io/nodeSelector: example.com/zone=a
    multus.dragoman.dev/status: 'Ready; ipam.routes: the default route over this link
      also takes the pod''s traffic to Services and cluster DNS; to keep that on eth0,
      annotate the definition with multus.dragoman.dev/keep-cluster-routes: "true"'
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1154'
  uid: dd574360-2c29-4eac-9cfb-20c7a3a68d71
spec:
  config: '{"cniVersion": "1.0.0", "type": "macvlan", "master": "uplink0", "ipam":
    {"type": "whereabouts", "range": "198.18.2.0/24", "gateway": "198.18.2.1", "routes":
    [{"dst": "0.0.0.0/0"}]}}'
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/lan
    dragoman.dev/precedence: 2027-01-09T01:46:36Z default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-lan-0f467acfac
  resourceVersion: '1067'
  uid: 5c61cc8b-c330-469f-8cdb-8aba954544e0
spec:
  nodeSelector:
    matchLabels:
      example.com/zone: a
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          mode: bridge
          name: macvlan-uplink0-b1e6cdab8c
          parentIfName: uplink0
          shared: true
      nodeTag:
        tags:
        - name: label-zone-a-3408214cc0
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: bridge
  resourceVersion: '1025'
  uid: aa0f3f72-76a6-4f9d-be1e-47e4ed558ea8
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addresses:
        - 198.18.3.2/24
        gatewayAddresses:
        - 198.18.3.1/24
        hairpin: true
        podIfName: net1
        portIsolation: true
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "bridge" && device.attributes["net.dragoman.dev"].pool == "all" && device.attributes["net.dragoman.dev"].entry
        == "local0"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: cni
  resourceVersion: '1023'
  uid: efe27f4b-a3b6-42b5-9dcb-283a73d1c5aa
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          cni: storage
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: dhcp
  resourceVersion: '1021'
  uid: 15d3eaa0-ea49-449f-9a97-1002144d1cd2
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        dhcp: true
        dhcpSendHostname: true
        podIfName: net1
        routes:
        - destination: 10.0.0.0/8
          gateway: 192.0.2.9
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: guest
  resourceVersion: '1028'
  uid: 263619d7-722b-4456-b920-4a522f64b168
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: guests
        ipamClaim:
          name: web.lan
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-09T01:46:41Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.lan
  resourceVersion: '1146'
  uid: ab5b524d-f95e-4c09-ba52-fe843c61e8c4
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: default-lan-ffe960de9f
        allowed:
          addresses: {}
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
          name: default/lan
        routes:
        - destination: 0.0.0.0/0
          gateway: 198.18.2.1
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "macvlan-uplink0-b1e6cdab8c"
        && device.attributes["net.dragoman.dev"].?deviceManager.orValue("") == "macvlan"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-09T01:46:41Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.nodes-default-lan-0b04ce2dbb
  resourceVersion: '1145'
  uid: df7da8cb-7509-43f9-93b5-64675dd3c6fa
spec:
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "label-zone-a-3408214cc0"
        && device.attributes["net.dragoman.dev"].?deviceManager.orValue("") == "nodeTag"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: nic
  resourceVersion: '1024'
  uid: fe1cdd0d-0ab0-4188-955e-d88969eb0774
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        mtu: 1300
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "netdev" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: pool
  resourceVersion: '1022'
  uid: b52144ba-6f88-4a72-8667-82714fc5b51f
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: storage
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: reached
  resourceVersion: '1026'
  uid: 21a124fd-0037-48cb-abc4-f08fa5b3a760
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addresses:
        - 198.18.5.5/24
        - 2001:db8:2::5/64
        linkPlugins:
          group:
            id: 7
          nodeAccess:
            enabled: true
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: stable
  resourceVersion: '1027'
  uid: 277c4280-53fc-41d8-9024-482a8ffe7a27
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: stable
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: bridge
  namespace: default
  resourceVersion: '1037'
  uid: 0467c8d7-e18b-4e59-94bf-57a49f68ef57
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: bridge
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: cni
  namespace: default
  resourceVersion: '1033'
  uid: 8323048c-bffb-49c2-afd1-1f83dcbf4162
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: cni
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: dhcp
  namespace: default
  resourceVersion: '1029'
  uid: 9a3ecbad-cd41-47b4-bdd7-6221cf19bf33
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: dhcp
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-09T01:46:42Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1164'
  uid: 893f30e3-6891-47e0-9c5c-e6ccfe3c3d62
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: guest
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: a56dc32c730f20a86674
    multus.dragoman.dev/networks: lan
  creationTimestamp: '2027-01-09T01:46:41Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-1333281795956652
  namespace: default
  resourceVersion: '1147'
  uid: b4a1750d-0c9c-49d1-97e0-74c8ab99f0a5
spec:
  metadata:
    annotations:
      multus.dragoman.dev/claim-hash: a56dc32c730f20a86674
  spec:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net1
        requests:
        - net1
      requests:
      - exactly:
          deviceClassName: multus.default.lan
        name: net1
      - exactly:
          deviceClassName: multus.nodes-default-lan-0b04ce2dbb
        name: node1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: nic
  namespace: default
  resourceVersion: '1035'
  uid: 68b7608f-92dc-4e11-a472-9658e04517ff
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: nic
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: pool
  namespace: default
  resourceVersion: '1031'
  uid: ba8568d8-0ea1-481f-9f63-c2947fddb5d3
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: pool
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: reached
  namespace: default
  resourceVersion: '1039'
  uid: 64d3baff-fdc6-4c2b-b53a-d37ea4d2e931
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: reached
        name: net
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 2
  name: bridge
  namespace: default
  resourceVersion: '1132'
  uid: 7d0cb9cb-02c0-4702-a3a1-9ddb8546c6a6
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
    resourceClaimTemplateName: bridge
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=45bced08-cc02-4ced-a0fc-db90c2bb1a8c.net.local0-port.da21cea5-d422-41d6-bced-d147e9104e66
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: bridge-nic-43613
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 2
  name: cni
  namespace: default
  resourceVersion: '1123'
  uid: a6999d3e-a302-4232-9dc1-59a3628f32a7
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
    resourceClaimTemplateName: cni
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=c1080510-f30a-402d-a45a-32a9f7f22daa.net.uplink0-mv.0831c79b-806b-42a9-97f2-332b03d772cf
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: cni-nic-a4fe9
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 2
  name: dhcp
  namespace: default
  resourceVersion: '1126'
  uid: 6a808125-f09a-43df-9b30-c08e9a4a2a81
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
    resourceClaimTemplateName: dhcp
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=490c5b97-bf14-49f7-9cb9-0d4c73ab03d7.net.uplink0-mv.1a0e54be-d834-493d-8179-500ee1385506
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: dhcp-nic-80af1
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.9\"\
      \n        ],\n        \"mac\": \"1a:92:5e:9d:66:f5\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.128\"\
      \n        ],\n        \"mac\": \"2a:99:68:2e:96:8e\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: lan
    multus.dragoman.dev/networks: lan
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 2
  labels:
    app: db
    multus.dragoman.dev/converted: 'true'
  name: multus
  namespace: default
  resourceVersion: '1162'
  uid: 50675ada-51c6-4648-9a07-432a8c89cc1b
spec:
  containers:
  - image: any
    name: app
    resources:
      claims:
      - name: multus
  nodeName: sandbox
  resourceClaims:
  - name: multus
    resourceClaimTemplateName: multus-1333281795956652
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:multus
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/device=f4d19000-4129-43fc-9381-a44b0f320a44.net1.macvlan-uplink0-b1e6cdab8c-mv.4f6f0166-706c-4791-8aba-608cc6eb8a50
      - health: Healthy
        resourceID: net.dragoman.dev/device=f4d19000-4129-43fc-9381-a44b0f320a44.node1.label-zone-a-3408214cc0.0b0ee6bf-f56c-40e3-907e-54ea4b4fad96
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.9
  podIPs:
  - ip: 10.244.0.9
  resourceClaimStatuses:
  - name: multus
    resourceClaimName: multus-multus-2d953
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 2
  name: nic
  namespace: default
  resourceVersion: '1129'
  uid: 4bdf9681-11c4-411d-8878-3be131f65eaf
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
    resourceClaimTemplateName: nic
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=0bc45cfa-d7e5-46d6-bd5e-655677dc4fcf.net.nic-spare0
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: nic-nic-6883c
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 2
  name: pool
  namespace: default
  resourceVersion: '1139'
  uid: af846f46-e19b-405e-aaf7-533d29fcd363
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
    resourceClaimTemplateName: pool
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=3fa900a7-5597-46be-8ed3-9a04bd3476fd.net.uplink0-mv.c1d448de-21e6-422a-93e3-7a8dbf6234a8
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: pool-nic-42444
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 2
  name: reached
  namespace: default
  resourceVersion: '1135'
  uid: d867b786-1188-46d0-9e85-e6459acabb8f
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
    resourceClaimTemplateName: reached
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=56c88200-5195-44fe-8f41-eacde5aeb2c7.net.uplink0-mv.057760ca-0722-4db0-9a85-b6f52e15db98
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: reached-nic-15ce9
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:46:42Z'
  generation: 2
  name: source
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1181'
  uid: e907b762-2dc0-4e2d-8261-659e74ad28db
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
    resourceClaimTemplateName: guest
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=198258a2-6c03-41f5-b8ed-e8e30b6f59ac.net.uplink0-mv.f6ff31fe-9e23-430d-965c-6ed2bf80b9ad
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.10
  podIPs:
  - ip: 10.244.0.10
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: source-nic-45321
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 2
  name: stable
  namespace: default
  resourceVersion: '1142'
  uid: 7250b955-5fa2-4c9d-8c7a-7335d0d0dd75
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
    resourceClaimName: stable
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=0f6680b0-dbde-4199-acf5-b0a4a6b58a3d.net.uplink0-mv.72b209d2-c634-446b-8060-a3860f7a50c7
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:46:42Z'
  generation: 2
  name: target
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1194'
  uid: e3a0cbac-bcce-448d-a90f-c727d5ba5241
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
    resourceClaimTemplateName: guest
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=66408ce2-8fb7-47c2-93c8-ef208de32a07.net.uplink0-mv.72ba54cf-f185-4d99-a8c6-7d9ef1c0f8a7
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.11
  podIPs:
  - ip: 10.244.0.11
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: target-nic-e2744
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:46:36Z'
  generateName: bridge-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"local0-port","shareID":"da21cea5-d422-41d6-bced-d147e9104e66"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: bridge-nic-43613
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: bridge
    uid: 7d0cb9cb-02c0-4702-a3a1-9ddb8546c6a6
  resourceVersion: '1113'
  uid: 45bced08-cc02-4ced-a0fc-db90c2bb1a8c
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: bridge
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 198.18.3.2/24
            gatewayAddresses:
            - 198.18.3.1/24
            hairpin: true
            podIfName: net1
            portIsolation: true
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: local0-port
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: da21cea5-d422-41d6-bced-d147e9104e66
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:39Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:39Z'
      message: attached to pod default/bridge
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: local0
          hasUplink:
            bool: false
          ifName:
            string: local0-port
          parentIfName:
            string: local0
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: e0916d6003b63d08c199d13ce862729a
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.3.2/24
          mac: 02:07:a7:27:26:c2
          mtu: 1500
          state:
            name: loca76ae-fc4c7d
            tag: bridge-411849ac/45bced08-cc02-4ced-a0fc-db90c2bb1a8c/net/local0-port/da21cea5-d422-41d6-bced-d147e9104e66
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n_x1ufa0/netns/cni-2a21e7ba-b327-4b38-aa8f-cd79afe76853
        netnsCookie: 7:4026532445
        podName: bridge
        podNamespace: default
        podUID: 7d0cb9cb-02c0-4702-a3a1-9ddb8546c6a6
        sandbox: a29c693f820e488590004d698c639ad2
      config:
        addresses:
        - 198.18.3.2/24
        gatewayAddresses:
        - 198.18.3.1/24
        hairpin: true
        podIfName: net1
        portIsolation: true
      consumedCapacity:
        links: '1'
      device:
        name: loca76ae-fc4c7d
        tag: bridge-411849ac/45bced08-cc02-4ced-a0fc-db90c2bb1a8c/net/local0-port/da21cea5-d422-41d6-bced-d147e9104e66
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/local0-port
      manager: bridge
      plan:
        name: loca76ae-fc4c7d
        tag: bridge-411849ac/45bced08-cc02-4ced-a0fc-db90c2bb1a8c/net/local0-port/da21cea5-d422-41d6-bced-d147e9104e66
      pluginVersion: 0.1.9
      pool: all
      private:
        create: true
        vlans: []
      shareID: da21cea5-d422-41d6-bced-d147e9104e66
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/45bced08-cc02-4ced-a0fc-db90c2bb1a8c/net/local0-port/da21cea5-d422-41d6-bced-d147e9104e66
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/45bced08-cc02-4ced-a0fc-db90c2bb1a8c/net/local0-port/da21cea5-d422-41d6-bced-d147e9104e66
        ifindex: 12
        kind: veth
        linkmode: 0
        mac: 02:07:a7:27:26:c2
        master: null
        mtu: 1500
        name: loca76ae-fc4c7d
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
        identity: tag:bridge-411849ac/45bced08-cc02-4ced-a0fc-db90c2bb1a8c/net/local0-port/da21cea5-d422-41d6-bced-d147e9104e66
        link: loca76ae-fc4c7d
    device: local0-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:07:a7:27:26:c2
      interfaceName: net1
      ips:
      - 198.18.3.2/24
    pool: sandbox
    shareID: da21cea5-d422-41d6-bced-d147e9104e66
  reservedFor:
  - name: bridge
    resource: pods
    uid: 7d0cb9cb-02c0-4702-a3a1-9ddb8546c6a6
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:46:36Z'
  generateName: cni-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"0831c79b-806b-42a9-97f2-332b03d772cf"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cni-nic-a4fe9
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cni
    uid: a6999d3e-a302-4232-9dc1-59a3628f32a7
  resourceVersion: '1109'
  uid: c1080510-f30a-402d-a45a-32a9f7f22daa
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: cni
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              cni: storage
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 0831c79b-806b-42a9-97f2-332b03d772cf
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:39Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:39Z'
      message: attached to pod default/cni
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 203.0.113.2/24
        detect_conflicts: false
        forwarding: false
        gateways:
        - 203.0.113.1
        mac: null
        needs_link: false
        replaces_routes: false
        routes: []
        shared: false
        skips_probe: false
        state:
          args: IgnoreUnknown=1;K8S_POD_NAMESPACE=default;K8S_POD_NAME=cni;K8S_POD_UID=a6999d3e-a302-4232-9dc1-59a3628f32a7;K8S_POD_INFRA_CONTAINER_ID=7628e21291e5b2f1dffb8e70cc8269a8
          interface: net1
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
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
            value: '16'
      allocationDigest: 4265b8931ac867a210da977fe96bb502
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 203.0.113.2/24
          mac: 0e:56:b4:ee:90:03
          mtu: 1500
          state:
            mac: 0e:56:b4:ee:90:03
            name: upli5d4e-39ffef
            tag: macvlan-47cdc9e9/c1080510-f30a-402d-a45a-32a9f7f22daa/net/uplink0-mv/0831c79b-806b-42a9-97f2-332b03d772cf
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n_x1ufa0/netns/cni-da89073d-1034-4573-81bd-98928ef7909d
        netnsCookie: 7:4026532249
        podName: cni
        podNamespace: default
        podUID: a6999d3e-a302-4232-9dc1-59a3628f32a7
        sandbox: 23c57d3dba004117a291333dfcafbb40
      config:
        addressFrom:
          cni: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 0e:56:b4:ee:90:03
        name: upli5d4e-39ffef
        tag: macvlan-47cdc9e9/c1080510-f30a-402d-a45a-32a9f7f22daa/net/uplink0-mv/0831c79b-806b-42a9-97f2-332b03d772cf
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli5d4e-39ffef
        tag: macvlan-47cdc9e9/c1080510-f30a-402d-a45a-32a9f7f22daa/net/uplink0-mv/0831c79b-806b-42a9-97f2-332b03d772cf
      pluginVersion: 0.1.9
      pool: all
      selectedByName: true
      shareID: 0831c79b-806b-42a9-97f2-332b03d772cf
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/c1080510-f30a-402d-a45a-32a9f7f22daa/net/uplink0-mv/0831c79b-806b-42a9-97f2-332b03d772cf
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/c1080510-f30a-402d-a45a-32a9f7f22daa/net/uplink0-mv/0831c79b-806b-42a9-97f2-332b03d772cf
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: 0e:56:b4:ee:90:03
        master: null
        mtu: 1500
        name: upli5d4e-39ffef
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
        identity: tag:macvlan-47cdc9e9/c1080510-f30a-402d-a45a-32a9f7f22daa/net/uplink0-mv/0831c79b-806b-42a9-97f2-332b03d772cf
        link: upli5d4e-39ffef
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 0e:56:b4:ee:90:03
      interfaceName: net1
      ips:
      - 203.0.113.2/24
    pool: sandbox
    shareID: 0831c79b-806b-42a9-97f2-332b03d772cf
  reservedFor:
  - name: cni
    resource: pods
    uid: a6999d3e-a302-4232-9dc1-59a3628f32a7
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:46:36Z'
  generateName: dhcp-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"1a0e54be-d834-493d-8179-500ee1385506"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: dhcp-nic-80af1
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: dhcp
    uid: 6a808125-f09a-43df-9b30-c08e9a4a2a81
  resourceVersion: '1111'
  uid: 490c5b97-bf14-49f7-9cb9-0d4c73ab03d7
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: dhcp
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            dhcp: true
            dhcpSendHostname: true
            podIfName: net1
            routes:
            - destination: 10.0.0.0/8
              gateway: 192.0.2.9
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 1a0e54be-d834-493d-8179-500ee1385506
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:39Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:39Z'
      message: attached to pod default/dhcp
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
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
            value: '16'
      allocationDigest: 049a54653148470839a37c266db5a376
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 192.0.2.50/24
          mac: 02:5c:e9:5a:ac:0b
          mtu: 1500
          state:
            mac: 02:5c:e9:5a:ac:0b
            name: upli5771-7ee3a1
            tag: macvlan-47cdc9e9/490c5b97-bf14-49f7-9cb9-0d4c73ab03d7/net/uplink0-mv/1a0e54be-d834-493d-8179-500ee1385506
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n_x1ufa0/netns/cni-ff055ca5-beb4-42f5-8c4c-dd4107834a25
        netnsCookie: 7:4026532379
        podName: dhcp
        podNamespace: default
        podUID: 6a808125-f09a-43df-9b30-c08e9a4a2a81
        sandbox: 49a8121f0dd34b22bce242e6d0b5f339
      config:
        dhcp: true
        dhcpSendHostname: true
        podIfName: net1
        routes:
        - destination: 10.0.0.0/8
          gateway: 192.0.2.9
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 02:5c:e9:5a:ac:0b
        name: upli5771-7ee3a1
        tag: macvlan-47cdc9e9/490c5b97-bf14-49f7-9cb9-0d4c73ab03d7/net/uplink0-mv/1a0e54be-d834-493d-8179-500ee1385506
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli5771-7ee3a1
        tag: macvlan-47cdc9e9/490c5b97-bf14-49f7-9cb9-0d4c73ab03d7/net/uplink0-mv/1a0e54be-d834-493d-8179-500ee1385506
      pluginVersion: 0.1.9
      pool: all
      selectedByName: true
      shareID: 1a0e54be-d834-493d-8179-500ee1385506
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/490c5b97-bf14-49f7-9cb9-0d4c73ab03d7/net/uplink0-mv/1a0e54be-d834-493d-8179-500ee1385506
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/490c5b97-bf14-49f7-9cb9-0d4c73ab03d7/net/uplink0-mv/1a0e54be-d834-493d-8179-500ee1385506
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: 02:5c:e9:5a:ac:0b
        master: null
        mtu: 1500
        name: upli5771-7ee3a1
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
        identity: tag:macvlan-47cdc9e9/490c5b97-bf14-49f7-9cb9-0d4c73ab03d7/net/uplink0-mv/1a0e54be-d834-493d-8179-500ee1385506
        link: upli5771-7ee3a1
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:5c:e9:5a:ac:0b
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: 1a0e54be-d834-493d-8179-500ee1385506
  reservedFor:
  - name: dhcp
    resource: pods
    uid: 6a808125-f09a-43df-9b30-c08e9a4a2a81
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: a56dc32c730f20a86674
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-09T01:46:41Z'
  generateName: multus-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"label-zone-a-3408214cc0","shareID":"0b0ee6bf-f56c-40e3-907e-54ea4b4fad96"}
          : {}
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"4f6f0166-706c-4791-8aba-608cc6eb8a50"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: multus-multus-2d953
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: multus
    uid: 50675ada-51c6-4648-9a07-432a8c89cc1b
  resourceVersion: '1172'
  uid: f4d19000-4129-43fc-9381-a44b0f320a44
spec:
  devices:
    config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          podIfName: net1
      requests:
      - net1
    requests:
    - exactly:
        deviceClassName: multus.default.lan
      name: net1
    - exactly:
        deviceClassName: multus.nodes-default-lan-0b04ce2dbb
      name: node1
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: default-lan-ffe960de9f
            allowed:
              addresses: {}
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
              name: default/lan
            routes:
            - destination: 0.0.0.0/0
              gateway: 198.18.2.1
        requests:
        - net1
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net1
        requests:
        - net1
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: macvlan-uplink0-b1e6cdab8c-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net1
        shareID: 4f6f0166-706c-4791-8aba-608cc6eb8a50
      - consumedCapacity:
          claims: '1'
        device: label-zone-a-3408214cc0
        driver: net.dragoman.dev
        pool: sandbox
        request: node1
        shareID: 0b0ee6bf-f56c-40e3-907e-54ea4b4fad96
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:42Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:42Z'
      message: attached to pod default/multus
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.128/24
        detect_conflicts: false
        forwarding: false
        gateways:
        - 198.18.2.1
        mac: null
        needs_link: false
        replaces_routes: false
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: default-lan-ffe960de9f
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: macvlan-uplink0-b1e6cdab8c
          ifName:
            string: macvlan-uplink0-b1e6cdab8c-mv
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
      allocationDigest: aab8739c7b31bce042be47333ad8a5d4
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.2.128/24
          mac: 2a:99:68:2e:96:8e
          mtu: 1500
          state:
            mac: 2a:99:68:2e:96:8e
            name: macv721e-b62d4f
            tag: macvlan-47cdc9e9/f4d19000-4129-43fc-9381-a44b0f320a44/net1/macvlan-uplink0-b1e6cdab8c-mv/4f6f0166-706c-4791-8aba-608cc6eb8a50
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n_x1ufa0/netns/cni-6a536026-8c76-4855-bf21-78f49529886d
        netnsCookie: 7:4026532715
        podName: multus
        podNamespace: default
        podUID: 50675ada-51c6-4648-9a07-432a8c89cc1b
        sandbox: ed53642db21949d2af180ca372e1ecce
      config:
        addressFrom:
          pool: default-lan-ffe960de9f
        podIfName: net1
        reportAs:
          name: default/lan
        routes:
        - destination: 0.0.0.0/0
          gateway: 198.18.2.1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 2a:99:68:2e:96:8e
        name: macv721e-b62d4f
        tag: macvlan-47cdc9e9/f4d19000-4129-43fc-9381-a44b0f320a44/net1/macvlan-uplink0-b1e6cdab8c-mv/4f6f0166-706c-4791-8aba-608cc6eb8a50
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv721e-b62d4f
        tag: macvlan-47cdc9e9/f4d19000-4129-43fc-9381-a44b0f320a44/net1/macvlan-uplink0-b1e6cdab8c-mv/4f6f0166-706c-4791-8aba-608cc6eb8a50
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      shareID: 4f6f0166-706c-4791-8aba-608cc6eb8a50
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/f4d19000-4129-43fc-9381-a44b0f320a44/net1/macvlan-uplink0-b1e6cdab8c-mv/4f6f0166-706c-4791-8aba-608cc6eb8a50
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/f4d19000-4129-43fc-9381-a44b0f320a44/net1/macvlan-uplink0-b1e6cdab8c-mv/4f6f0166-706c-4791-8aba-608cc6eb8a50
        ifindex: 27
        kind: macvlan
        linkmode: 0
        mac: 2a:99:68:2e:96:8e
        master: null
        mtu: 1500
        name: macv721e-b62d4f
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
        identity: tag:macvlan-47cdc9e9/f4d19000-4129-43fc-9381-a44b0f320a44/net1/macvlan-uplink0-b1e6cdab8c-mv/4f6f0166-706c-4791-8aba-608cc6eb8a50
        link: macv721e-b62d4f
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 2a:99:68:2e:96:8e
      interfaceName: net1
      ips:
      - 198.18.2.128/24
    pool: sandbox
    shareID: 4f6f0166-706c-4791-8aba-608cc6eb8a50
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:42Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:42Z'
      message: containers can open it
      reason: Available
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: label-zone-a-3408214cc0
        capacity:
          claims:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: 1M
      allocationDigest: aab8739c7b31bce042be47333ad8a5d4
      apiVersion: status.dragoman.dev/v1
      config: {}
      consumedCapacity:
        claims: '1'
      device: {}
      distribution: dragoman-multus
      hostLink: null
      identity: tag:nodeTag/label-zone-a-3408214cc0
      linkSource: none
      manager: nodeTag
      plan: {}
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      shareID: 0b0ee6bf-f56c-40e3-907e-54ea4b4fad96
      target: null
    device: label-zone-a-3408214cc0
    driver: net.dragoman.dev
    pool: sandbox
    shareID: 0b0ee6bf-f56c-40e3-907e-54ea4b4fad96
  reservedFor:
  - name: multus
    resource: pods
    uid: 50675ada-51c6-4648-9a07-432a8c89cc1b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:46:36Z'
  generateName: nic-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"nic-spare0"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: nic-nic-6883c
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: nic
    uid: 4bdf9681-11c4-411d-8878-3be131f65eaf
  resourceVersion: '1110'
  uid: 0bc45cfa-d7e5-46d6-bd5e-655677dc4fcf
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: nic
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            mtu: 1300
            podIfName: net1
        source: FromClass
      results:
      - device: nic-spare0
        driver: net.dragoman.dev
        pool: sandbox
        request: net
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:39Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:39Z'
      message: attached to pod default/nic
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        attributes:
          carrier:
            bool: true
          driver:
            string: veth
          ifName:
            string: spare0
          mac:
            string: 6e:56:ab:de:a2:07
          mtu:
            int: 1400
          rdma:
            bool: false
      allocationDigest: 9f8ad1a04d8d2a2f9c55157faff5ca62
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips: []
          mac: 6e:56:ab:de:a2:07
          mtu: 1300
          state: {}
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n_x1ufa0/netns/cni-662ad33d-dd44-42b5-871f-26a81422c6bb
        netnsCookie: 7:4026532312
        podName: nic
        podNamespace: default
        podUID: 4bdf9681-11c4-411d-8878-3be131f65eaf
        sandbox: 016f610fd95747e0a17b5ac725f97cae
      config:
        mtu: 1300
        podIfName: net1
      device: {}
      distribution: dragoman-netdev
      hostLink: spare0
      identity: mac:6e:56:ab:de:a2:07
      manager: netdev
      plan: {}
      pluginVersion: 0.1.9
      pool: all
      selectedByName: true
      singleCdiSpec: true
      snapshot:
        addresses:
        - address: 198.18.0.1
          cacheinfo:
            cstamp: 81342
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 81342
          family: 2
          flags: 128
          index: 6
          label: spare0
          local: 198.18.0.1
          prefixlen: 24
          scope: 0
        - address: 2001:db8:1::1
          cacheinfo:
            cstamp: 81342
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 81342
          family: 10
          flags: 130
          index: 6
          prefixlen: 64
          scope: 0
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
        identity: mac:6e:56:ab:de:a2:07
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: 6e:56:ab:de:a2:07
        master: null
        mtu: 1400
        name: spare0
        neighbours:
        - cacheinfo:
            ndm_confirmed: 3042
            ndm_refcnt: 0
            ndm_updated: 3042
            ndm_used: 3042
          dst: 198.18.0.9
          family: 2
          flags: 0
          ifindex: 6
          lladdr: 02:00:00:00:00:09
          ndm_type: 1
          probes: 0
          state: 128
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes:
        - dst: 198.19.1.0
          dst_len: 24
          family: 2
          flags: 0
          gateway: 198.18.0.2
          oif: 6
          proto: 3
          scope: 0
          src_len: 0
          table: 100
          tos: 0
          type: 1
        - dst: 198.19.0.0
          dst_len: 24
          family: 2
          flags: 0
          gateway: 198.18.0.2
          oif: 6
          priority: 7
          proto: 3
          scope: 0
          src_len: 0
          table: 254
          tos: 0
          type: 1
        rules:
        - action: 1
          dst_len: 0
          family: 2
          flags: 0
          priority: 100
          protocol: 0
          res1: 0
          res2: 0
          src: 198.18.0.1
          src_len: 32
          suppress_prefixlen: 4294967295
          table: 100
          tos: 0
        sysctls:
          ipv4: {}
          ipv6: {}
        up: true
        version: 1
      target:
        identity: mac:6e:56:ab:de:a2:07
        link: spare0
    device: nic-spare0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 6e:56:ab:de:a2:07
      interfaceName: net1
    pool: sandbox
  reservedFor:
  - name: nic
    resource: pods
    uid: 4bdf9681-11c4-411d-8878-3be131f65eaf
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:46:36Z'
  generateName: pool-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"c1d448de-21e6-422a-93e3-7a8dbf6234a8"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: pool-nic-42444
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: pool
    uid: af846f46-e19b-405e-aaf7-533d29fcd363
  resourceVersion: '1117'
  uid: 3fa900a7-5597-46be-8ed3-9a04bd3476fd
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: pool
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: storage
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: c1d448de-21e6-422a-93e3-7a8dbf6234a8
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:40Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:40Z'
      message: attached to pod default/pool
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.51.100.4/29
        detect_conflicts: false
        forwarding: false
        gateways:
        - 198.51.100.1
        mac: null
        needs_link: false
        replaces_routes: false
        routes:
        - advmss: null
          destination: 10.1.0.0/16
          gateway: 198.51.100.1
          metric: 5
          mtu: null
          scope: null
          source: null
          table: null
        shared: false
        skips_probe: false
        state:
          pool: storage
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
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
            value: '16'
      allocationDigest: 6e4491465914866db0d3aecff19c34f0
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.51.100.4/29
          mac: f6:2f:d8:00:9b:c7
          mtu: 1500
          state:
            mac: f6:2f:d8:00:9b:c7
            name: upli90d5-0d749a
            tag: macvlan-47cdc9e9/3fa900a7-5597-46be-8ed3-9a04bd3476fd/net/uplink0-mv/c1d448de-21e6-422a-93e3-7a8dbf6234a8
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n_x1ufa0/netns/cni-88eeb252-c46c-4870-9b8f-55b5c282f2c8
        netnsCookie: 7:4026532575
        podName: pool
        podNamespace: default
        podUID: af846f46-e19b-405e-aaf7-533d29fcd363
        sandbox: bba5d5b1fbc142f797ddfe495b95009b
      config:
        addressFrom:
          pool: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: f6:2f:d8:00:9b:c7
        name: upli90d5-0d749a
        tag: macvlan-47cdc9e9/3fa900a7-5597-46be-8ed3-9a04bd3476fd/net/uplink0-mv/c1d448de-21e6-422a-93e3-7a8dbf6234a8
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli90d5-0d749a
        tag: macvlan-47cdc9e9/3fa900a7-5597-46be-8ed3-9a04bd3476fd/net/uplink0-mv/c1d448de-21e6-422a-93e3-7a8dbf6234a8
      pluginVersion: 0.1.9
      pool: all
      selectedByName: true
      shareID: c1d448de-21e6-422a-93e3-7a8dbf6234a8
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/3fa900a7-5597-46be-8ed3-9a04bd3476fd/net/uplink0-mv/c1d448de-21e6-422a-93e3-7a8dbf6234a8
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/3fa900a7-5597-46be-8ed3-9a04bd3476fd/net/uplink0-mv/c1d448de-21e6-422a-93e3-7a8dbf6234a8
        ifindex: 19
        kind: macvlan
        linkmode: 0
        mac: f6:2f:d8:00:9b:c7
        master: null
        mtu: 1500
        name: upli90d5-0d749a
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
        identity: tag:macvlan-47cdc9e9/3fa900a7-5597-46be-8ed3-9a04bd3476fd/net/uplink0-mv/c1d448de-21e6-422a-93e3-7a8dbf6234a8
        link: upli90d5-0d749a
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: f6:2f:d8:00:9b:c7
      interfaceName: net1
      ips:
      - 198.51.100.4/29
    pool: sandbox
    shareID: c1d448de-21e6-422a-93e3-7a8dbf6234a8
  reservedFor:
  - name: pool
    resource: pods
    uid: af846f46-e19b-405e-aaf7-533d29fcd363
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:46:36Z'
  generateName: reached-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"057760ca-0722-4db0-9a85-b6f52e15db98"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: reached-nic-15ce9
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: reached
    uid: d867b786-1188-46d0-9e85-e6459acabb8f
  resourceVersion: '1114'
  uid: 56c88200-5195-44fe-8f41-eacde5aeb2c7
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: reached
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 198.18.5.5/24
            - 2001:db8:2::5/64
            linkPlugins:
              group:
                id: 7
              nodeAccess:
                enabled: true
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 057760ca-0722-4db0-9a85-b6f52e15db98
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:40Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:40Z'
      message: attached to pod default/reached
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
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
            value: '16'
      allocationDigest: ceef057ffa76250f1abded8f1174815e
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.5.5/24
          - 2001:db8:2::5/64
          mac: c6:d6:fa:22:0d:b1
          mtu: 1500
          state:
            mac: c6:d6:fa:22:0d:b1
            name: uplie0d8-925de5
            tag: macvlan-47cdc9e9/56c88200-5195-44fe-8f41-eacde5aeb2c7/net/uplink0-mv/057760ca-0722-4db0-9a85-b6f52e15db98
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        - pending: false
          plan:
            group: 0
          type: group
        - pending: false
          plan:
            parent: 3
          type: nodeAccess
        netns: /tmp/dragoman-n_x1ufa0/netns/cni-6b227717-1ed8-4388-82a4-4060a907a77c
        netnsCookie: 7:4026532508
        podName: reached
        podNamespace: default
        podUID: d867b786-1188-46d0-9e85-e6459acabb8f
        sandbox: 34435aab59e94810a6998336fa469569
      config:
        addresses:
        - 198.18.5.5/24
        - 2001:db8:2::5/64
        linkPlugins:
          group:
            id: 7
          nodeAccess:
            enabled: true
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: c6:d6:fa:22:0d:b1
        name: uplie0d8-925de5
        tag: macvlan-47cdc9e9/56c88200-5195-44fe-8f41-eacde5aeb2c7/net/uplink0-mv/057760ca-0722-4db0-9a85-b6f52e15db98
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplie0d8-925de5
        tag: macvlan-47cdc9e9/56c88200-5195-44fe-8f41-eacde5aeb2c7/net/uplink0-mv/057760ca-0722-4db0-9a85-b6f52e15db98
      pluginVersion: 0.1.9
      pool: all
      selectedByName: true
      shareID: 057760ca-0722-4db0-9a85-b6f52e15db98
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/56c88200-5195-44fe-8f41-eacde5aeb2c7/net/uplink0-mv/057760ca-0722-4db0-9a85-b6f52e15db98
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/56c88200-5195-44fe-8f41-eacde5aeb2c7/net/uplink0-mv/057760ca-0722-4db0-9a85-b6f52e15db98
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: c6:d6:fa:22:0d:b1
        master: null
        mtu: 1500
        name: uplie0d8-925de5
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
        identity: tag:macvlan-47cdc9e9/56c88200-5195-44fe-8f41-eacde5aeb2c7/net/uplink0-mv/057760ca-0722-4db0-9a85-b6f52e15db98
        link: uplie0d8-925de5
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c6:d6:fa:22:0d:b1
      interfaceName: net1
      ips:
      - 198.18.5.5/24
      - 2001:db8:2::5/64
    pool: sandbox
    shareID: 057760ca-0722-4db0-9a85-b6f52e15db98
  reservedFor:
  - name: reached
    resource: pods
    uid: d867b786-1188-46d0-9e85-e6459acabb8f
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:46:42Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"f6ff31fe-9e23-430d-965c-6ed2bf80b9ad"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-45321
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: e907b762-2dc0-4e2d-8261-659e74ad28db
  resourceVersion: '1189'
  uid: 198258a2-6c03-41f5-b8ed-e8e30b6f59ac
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: guest
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: guests
            ipamClaim:
              name: web.lan
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: f6ff31fe-9e23-430d-965c-6ed2bf80b9ad
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:42Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:42Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.117/24
        - 2001:db8:4:0:7f2a:335b:582f:b13c/64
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
          pool: guests
          reservation: default.web.lan.12470c38558f
          reservationSpec:
            device: VirtualMachineInstance web
            mac: 2e:e9:58:e4:36:d6
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: 94ce7ef9-9cde-40c0-913d-e1a3adab0c97
            pool: guests
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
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
            value: '16'
      allocationDigest: 9ee2ed9cf994a4296b20d393ccc257eb
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.4.117/24
          - 2001:db8:4:0:7f2a:335b:582f:b13c/64
          mac: b6:17:97:3e:9d:89
          mtu: 1500
          state:
            mac: b6:17:97:3e:9d:89
            name: uplic470-fb0b4d
            tag: macvlan-47cdc9e9/198258a2-6c03-41f5-b8ed-e8e30b6f59ac/net/uplink0-mv/f6ff31fe-9e23-430d-965c-6ed2bf80b9ad
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n_x1ufa0/netns/cni-06b7f4a1-7f1c-4076-9c02-76bb65d8a578
        netnsCookie: 7:4026532782
        podName: source
        podNamespace: default
        podUID: e907b762-2dc0-4e2d-8261-659e74ad28db
        sandbox: 5fcce2256e2442b9804521eeb1b9e717
      config:
        addressFrom:
          pool: guests
        ipamClaim:
          name: web.lan
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: b6:17:97:3e:9d:89
        name: uplic470-fb0b4d
        tag: macvlan-47cdc9e9/198258a2-6c03-41f5-b8ed-e8e30b6f59ac/net/uplink0-mv/f6ff31fe-9e23-430d-965c-6ed2bf80b9ad
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplic470-fb0b4d
        tag: macvlan-47cdc9e9/198258a2-6c03-41f5-b8ed-e8e30b6f59ac/net/uplink0-mv/f6ff31fe-9e23-430d-965c-6ed2bf80b9ad
      pluginVersion: 0.1.9
      pool: all
      selectedByName: true
      shareID: f6ff31fe-9e23-430d-965c-6ed2bf80b9ad
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/198258a2-6c03-41f5-b8ed-e8e30b6f59ac/net/uplink0-mv/f6ff31fe-9e23-430d-965c-6ed2bf80b9ad
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/198258a2-6c03-41f5-b8ed-e8e30b6f59ac/net/uplink0-mv/f6ff31fe-9e23-430d-965c-6ed2bf80b9ad
        ifindex: 29
        kind: macvlan
        linkmode: 0
        mac: b6:17:97:3e:9d:89
        master: null
        mtu: 1500
        name: uplic470-fb0b4d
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
        identity: tag:macvlan-47cdc9e9/198258a2-6c03-41f5-b8ed-e8e30b6f59ac/net/uplink0-mv/f6ff31fe-9e23-430d-965c-6ed2bf80b9ad
        link: uplic470-fb0b4d
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: b6:17:97:3e:9d:89
      interfaceName: net1
      ips:
      - 198.18.4.117/24
      - 2001:db8:4:0:7f2a:335b:582f:b13c/64
    pool: sandbox
    shareID: f6ff31fe-9e23-430d-965c-6ed2bf80b9ad
  reservedFor:
  - name: source
    resource: pods
    uid: e907b762-2dc0-4e2d-8261-659e74ad28db
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"72b209d2-c634-446b-8060-a3860f7a50c7"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: stable
  namespace: default
  resourceVersion: '1136'
  uid: 0f6680b0-dbde-4199-acf5-b0a4a6b58a3d
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: stable
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: stable
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 72b209d2-c634-446b-8060-a3860f7a50c7
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:40Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:40Z'
      message: attached to pod default/stable
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.100/24
        detect_conflicts: false
        forwarding: false
        gateways: []
        mac: 5a:99:29:8c:56:2b
        needs_link: false
        replaces_routes: false
        routes: []
        shared: false
        skips_probe: false
        state:
          network: blue
          pool: stable
          reservation: default.stable.624c93b68244
          reservationSpec:
            device: net/0
            mac: 5a:99:29:8c:56:2b
            namespace: default
            owner:
              kind: ResourceClaim
              name: stable
            pool: stable
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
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
            value: '16'
      allocationDigest: 2e213103ff2f6b98cb5ed529b2497ffc
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.1.100/24
          mac: 5a:99:29:8c:56:2b
          mtu: 1500
          state:
            mac: b2:11:d9:1b:23:09
            name: upli827f-6cb97d
            tag: macvlan-47cdc9e9/0f6680b0-dbde-4199-acf5-b0a4a6b58a3d/net/uplink0-mv/72b209d2-c634-446b-8060-a3860f7a50c7
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n_x1ufa0/netns/cni-7bd7a9c5-e2e8-4d87-875f-490928892a65
        netnsCookie: 7:4026532641
        podName: stable
        podNamespace: default
        podUID: 7250b955-5fa2-4c9d-8c7a-7335d0d0dd75
        sandbox: 439a9cb57f2747708bb5cd0f99fefd07
      config:
        addressFrom:
          pool: stable
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: b2:11:d9:1b:23:09
        name: upli827f-6cb97d
        tag: macvlan-47cdc9e9/0f6680b0-dbde-4199-acf5-b0a4a6b58a3d/net/uplink0-mv/72b209d2-c634-446b-8060-a3860f7a50c7
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli827f-6cb97d
        tag: macvlan-47cdc9e9/0f6680b0-dbde-4199-acf5-b0a4a6b58a3d/net/uplink0-mv/72b209d2-c634-446b-8060-a3860f7a50c7
      pluginVersion: 0.1.9
      pool: all
      selectedByName: true
      shareID: 72b209d2-c634-446b-8060-a3860f7a50c7
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/0f6680b0-dbde-4199-acf5-b0a4a6b58a3d/net/uplink0-mv/72b209d2-c634-446b-8060-a3860f7a50c7
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/0f6680b0-dbde-4199-acf5-b0a4a6b58a3d/net/uplink0-mv/72b209d2-c634-446b-8060-a3860f7a50c7
        ifindex: 24
        kind: macvlan
        linkmode: 0
        mac: b2:11:d9:1b:23:09
        master: null
        mtu: 1500
        name: upli827f-6cb97d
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
        identity: tag:macvlan-47cdc9e9/0f6680b0-dbde-4199-acf5-b0a4a6b58a3d/net/uplink0-mv/72b209d2-c634-446b-8060-a3860f7a50c7
        link: upli827f-6cb97d
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 5a:99:29:8c:56:2b
      interfaceName: net1
      ips:
      - 198.18.1.100/24
    pool: sandbox
    shareID: 72b209d2-c634-446b-8060-a3860f7a50c7
  reservedFor:
  - name: stable
    resource: pods
    uid: 7250b955-5fa2-4c9d-8c7a-7335d0d0dd75
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:46:42Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"72ba54cf-f185-4d99-a8c6-7d9ef1c0f8a7"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-e2744
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: e3a0cbac-bcce-448d-a90f-c727d5ba5241
  resourceVersion: '1195'
  uid: 66408ce2-8fb7-47c2-93c8-ef208de32a07
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: guest
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: guests
            ipamClaim:
              name: web.lan
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 72ba54cf-f185-4d99-a8c6-7d9ef1c0f8a7
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:43Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:43Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.117/24
        - 2001:db8:4:0:7f2a:335b:582f:b13c/64
        detect_conflicts: false
        forwarding: false
        gateways: []
        mac: null
        needs_link: false
        replaces_routes: false
        routes: []
        shared: true
        skips_probe: false
        state:
          pool: guests
          reservation: default.web.lan.12470c38558f
          reservationSpec:
            device: VirtualMachineInstance web
            mac: 2e:e9:58:e4:36:d6
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: 94ce7ef9-9cde-40c0-913d-e1a3adab0c97
            pool: guests
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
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
            value: '16'
      allocationDigest: 9ee2ed9cf994a4296b20d393ccc257eb
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.4.117/24
          - 2001:db8:4:0:7f2a:335b:582f:b13c/64
          mac: fa:13:ca:6d:bf:45
          mtu: 1500
          state:
            mac: fa:13:ca:6d:bf:45
            name: uplic837-c8a85b
            tag: macvlan-47cdc9e9/66408ce2-8fb7-47c2-93c8-ef208de32a07/net/uplink0-mv/72ba54cf-f185-4d99-a8c6-7d9ef1c0f8a7
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n_x1ufa0/netns/cni-b7744396-f7ea-426a-8d80-b40259bf8a2e
        netnsCookie: 7:4026532849
        podName: target
        podNamespace: default
        podUID: e3a0cbac-bcce-448d-a90f-c727d5ba5241
        sandbox: 7fd41eceb6c24d7096a31c38fb569614
      config:
        addressFrom:
          pool: guests
        ipamClaim:
          name: web.lan
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: fa:13:ca:6d:bf:45
        name: uplic837-c8a85b
        tag: macvlan-47cdc9e9/66408ce2-8fb7-47c2-93c8-ef208de32a07/net/uplink0-mv/72ba54cf-f185-4d99-a8c6-7d9ef1c0f8a7
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplic837-c8a85b
        tag: macvlan-47cdc9e9/66408ce2-8fb7-47c2-93c8-ef208de32a07/net/uplink0-mv/72ba54cf-f185-4d99-a8c6-7d9ef1c0f8a7
      pluginVersion: 0.1.9
      pool: all
      selectedByName: true
      shareID: 72ba54cf-f185-4d99-a8c6-7d9ef1c0f8a7
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/66408ce2-8fb7-47c2-93c8-ef208de32a07/net/uplink0-mv/72ba54cf-f185-4d99-a8c6-7d9ef1c0f8a7
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/66408ce2-8fb7-47c2-93c8-ef208de32a07/net/uplink0-mv/72ba54cf-f185-4d99-a8c6-7d9ef1c0f8a7
        ifindex: 31
        kind: macvlan
        linkmode: 0
        mac: fa:13:ca:6d:bf:45
        master: null
        mtu: 1500
        name: uplic837-c8a85b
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
        identity: tag:macvlan-47cdc9e9/66408ce2-8fb7-47c2-93c8-ef208de32a07/net/uplink0-mv/72ba54cf-f185-4d99-a8c6-7d9ef1c0f8a7
        link: uplic837-c8a85b
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: fa:13:ca:6d:bf:45
      interfaceName: net1
      ips:
      - 198.18.4.117/24
      - 2001:db8:4:0:7f2a:335b:582f:b13c/64
    pool: sandbox
    shareID: 72ba54cf-f185-4d99-a8c6-7d9ef1c0f8a7
  reservedFor:
  - name: target
    resource: pods
    uid: e3a0cbac-bcce-448d-a90f-c727d5ba5241
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    dragoman.dev/network: lan
    dragoman.dev/selector: app=db
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1045'
  uid: 07d5520c-8f53-4ff1-9066-d890a7801e0d
spec:
  clusterIP: None
  ipFamilies:
  - IPv4
  publishNotReadyAddresses: true
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 198.18.2.128
  conditions:
    ready: true
    serving: false
    terminating: false
  nodeName: sandbox
  targetRef:
    kind: Pod
    name: multus
    namespace: default
    uid: 50675ada-51c6-4648-9a07-432a8c89cc1b
kind: EndpointSlice
metadata:
  creationTimestamp: '2027-01-09T01:46:42Z'
  generation: 1
  labels:
    endpointslice.kubernetes.io/managed-by: endpoints.dragoman.dev
    kubernetes.io/service-name: lan
    service.kubernetes.io/headless: ''
  name: lan-ea757755-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Service
    name: lan
    uid: 07d5520c-8f53-4ff1-9066-d890a7801e0d
  resourceVersion: '1177'
  uid: d628dddf-fb9a-4fa6-ac1b-acf364613a02
ports: []
---
apiVersion: k8s.cni.cncf.io/v1alpha1
kind: IPAMClaim
metadata:
  creationTimestamp: '2027-01-09T01:46:42Z'
  generation: 1
  name: web.lan
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachine
    name: web
    uid: VirtualMachine
  resourceVersion: '1176'
  uid: 94ce7ef9-9cde-40c0-913d-e1a3adab0c97
spec:
  interface: net1
  network: guests
status:
  ips:
  - 198.18.4.117/24
  - 2001:db8:4:0:7f2a:335b:582f:b13c/64
  ownerPod:
    name: source
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 9f86eab376119f96
    dragoman.dev/link: uplink0/0
    dragoman.dev/origin: network default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-lan-ffe960de9f
  resourceVersion: '1191'
  uid: 8567f221-cd30-49f1-bd71-ae001792dabc
spec:
  allowOverlap: true
  namespaces:
  - default
  ranges:
  - cidr: 198.18.2.0/24
    gateway: 198.18.2.1
  whereabouts: {}
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:46:37Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:46:37Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 252
  links:
  - parent: uplink0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 253
  unclaimed: 251
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: guests
  resourceVersion: '1190'
  uid: ba8dd8e9-4ff1-4683-997b-624d4b2da406
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:46:37Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:46:37Z'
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
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: stable
  resourceVersion: '1144'
  uid: 836cf17e-9b19-4328-81a4-a42a46195673
spec:
  network: blue
  ranges:
  - cidr: 198.18.1.0/24
    start: 198.18.1.10
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:46:37Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:46:37Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 244
  links:
  - parent: uplink0
    vlan: 0
  network: blue
  observedGeneration: 1
  otherGateways: []
  size: 245
  unclaimed: 244
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2027-01-09T01:46:36Z'
  generation: 1
  name: storage
  resourceVersion: '1143'
  uid: 27179a6e-83a7-429b-bc63-3cc93bda9649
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
  - lastTransitionTime: '2027-01-09T01:46:37Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:46:37Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 3
  links:
  - parent: uplink0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 4
  unclaimed: 3
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-09T01:46:39Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.stable.624c93b68244
  resourceVersion: '1107'
  uid: bcde6788-059b-4f81-8392-393e4605813c
spec:
  addresses:
  - 198.18.1.100@blue
  device: net/0
  lease: 8ee5351eb2bab398f4c34d7287c5d6f5
  mac: 5a:99:29:8c:56:2b
  namespace: default
  nodeName: sandbox
  nonce: 1bf760a3e8b91947
  owner:
    kind: ResourceClaim
    name: stable
  podName: stable
  podUID: 7250b955-5fa2-4c9d-8c7a-7335d0d0dd75
  pool: stable
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-09T01:46:42Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.lan.12470c38558f
  resourceVersion: '1188'
  uid: 4e29207c-e1f6-4b91-9bd9-01fbd02255e2
spec:
  addresses:
  - 198.18.4.117
  - 2001:db8:4:0:7f2a:335b:582f:b13c
  device: VirtualMachineInstance web
  instance: VirtualMachineInstance
  lease: 40bc5483cd3cb36d997eef6a5da1255a
  mac: 2e:e9:58:e4:36:d6
  namespace: default
  nodeName: sandbox
  nonce: 573ad1466451e3c1
  owner:
    kind: IPAMClaim
    name: web.lan
    uid: 94ce7ef9-9cde-40c0-913d-e1a3adab0c97
  podName: source
  podUID: e907b762-2dc0-4e2d-8261-659e74ad28db
  pool: guests
  second:
    instance: VirtualMachineInstance
    lease: 39f2c19454de047242255834b38be727
    nodeName: sandbox
    podName: target
    podUID: e3a0cbac-bcce-448d-a90f-c727d5ba5241
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:46:39Z'
  generation: 1
  labels:
    dragoman.dev/holder: 5740ef8d9d88727b014ad65d4d52dbca.named
    dragoman.dev/segment: 5b7714e1d96ce0b944fb99c9398282ba
  name: 198.18.1.100-32.blue
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.stable.624c93b68244
    uid: bcde6788-059b-4f81-8392-393e4605813c
  resourceVersion: '1106'
  uid: 076b22d0-170d-44c5-9efa-422ca5cff32d
spec:
  cidr: 198.18.1.100/32@blue
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:46:41Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.128-31
  resourceVersion: '1156'
  uid: edb89219-92d9-4b6a-a4b2-f0ca0b1b4e65
spec:
  cidr: 198.18.2.128/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:46:42Z'
  generation: 1
  labels:
    dragoman.dev/holder: b6850955da569327397ab37547c7e1a2
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.117-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.12470c38558f
    uid: 4e29207c-e1f6-4b91-9bd9-01fbd02255e2
  resourceVersion: '1173'
  uid: d206a3a5-2626-4384-9067-b9c82f3e66b7
spec:
  cidr: 198.18.4.117/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:46:39Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.51.100.0-24
  name: 198.51.100.4-32
  resourceVersion: '1104'
  uid: b4c58c9a-1bb9-4cfc-a84b-6729b597195b
spec:
  cidr: 198.51.100.4/32
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:46:42Z'
  generation: 1
  labels:
    dragoman.dev/holder: b6850955da569327397ab37547c7e1a2
    dragoman.dev/segment: 2001.0db8.0004.0000.7f2a.335b.582f.b100-120
  name: 2001.0db8.0004.0000.7f2a.335b.582f.b13c-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.12470c38558f
    uid: 4e29207c-e1f6-4b91-9bd9-01fbd02255e2
  resourceVersion: '1174'
  uid: 3a49b831-7dd5-44e4-94ae-864c09db4c5f
spec:
  cidr: 2001:db8:4:0:7f2a:335b:582f:b13c/128
  nodeName: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2027-01-09T01:46:42Z'
  generation: 1
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1157'
  uid: 7a91ff89-c716-4c45-a1b2-fe99cc2a42b6
spec:
  allocations:
    '128':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.128
  creationTimestamp: '2027-01-09T01:46:42Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.128
  namespace: kube-system
  resourceVersion: '1158'
  uid: 4c8b61a7-5ba7-4532-9894-cb9b2d385391
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
