apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-09T22:14:06Z'
  generation: 1
  labels:
    example.com/zone: a
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1003'
  uid: 61540dfc-7aa8-474a-8222-100481c87c5c
---
apiVersion: dragoman.dev/v1alpha1
kind: ClusterConfig
metadata:
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: all
  resourceVersion: '1108'
  uid: 6646ae11-7627-4f3a-be59-e336cb93da3d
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
  - lastTransitionTime: '2027-01-09T22:14:35Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-09T22:14:37Z'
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
  creationTimestamp: '2027-01-09T22:14:34Z'
  generation: 1
  name: sandbox
  resourceVersion: '1193'
  uid: 88dd79ec-011d-47d3-b118-08159a2f839c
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
  - lastTransitionTime: '2027-01-09T22:14:35Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-09T22:14:36Z'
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
    percentUsed: 29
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
  creationTimestamp: '2027-01-09T22:14:17Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 61540dfc-7aa8-474a-8222-100481c87c5c
  resourceVersion: '1115'
  uid: 7fd4719c-74ad-4718-957c-86cf8adcc8a1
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
      version: 0.1.10
    - packages:
        link_group: dragoman-link_group
      state: loaded
      version: 1.2.3
    pools:
    - name: all
    - name: dragoman.dev/fragments
    stops: []
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:36Z'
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
  renewTime: '2027-01-09T22:14:38Z'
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1151'
  uid: 8462a7e6-9c42-46ab-8c56-411155915ff0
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
    dragoman.dev/precedence: 2027-01-09T22:14:33Z default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-lan-0f467acfac
  resourceVersion: '1066'
  uid: 30a2e644-bb08-4f62-b26d-f9b341505bab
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: bridge
  resourceVersion: '1024'
  uid: 5df20898-fb44-4330-a22e-7ee3a3698cae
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: cni
  resourceVersion: '1022'
  uid: 73a9b258-9cc5-49fc-a646-2b5dd6d1dcdf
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: dhcp
  resourceVersion: '1020'
  uid: cb6f3579-60fd-44d7-9f64-423e40b873df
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: guest
  resourceVersion: '1027'
  uid: 956dda45-f9ae-4004-96e2-202f12c73627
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
  creationTimestamp: '2027-01-09T22:14:39Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.lan
  resourceVersion: '1148'
  uid: caf815e6-0451-4558-b350-88a5a9c98c67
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
  creationTimestamp: '2027-01-09T22:14:39Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.nodes-default-lan-0b04ce2dbb
  resourceVersion: '1147'
  uid: dbd1623a-5f6b-45de-9e9e-4a2ab8584656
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: nic
  resourceVersion: '1023'
  uid: 966e6884-4944-48fc-97c2-2ab9c98cff5e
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: pool
  resourceVersion: '1021'
  uid: 82fbd5a0-1505-44f2-937b-06f082407e1a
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: reached
  resourceVersion: '1025'
  uid: 8d3d6b7a-b535-46f2-a02c-676d0970e0ff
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: stable
  resourceVersion: '1026'
  uid: 94e94bfc-9297-4c6f-b70a-1cf5242c7677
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: bridge
  namespace: default
  resourceVersion: '1036'
  uid: c94c9f90-8b6b-4ee1-bd2d-729266299e0c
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: cni
  namespace: default
  resourceVersion: '1032'
  uid: 048da835-bce3-4dd9-b7e0-db151ee5c969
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: dhcp
  namespace: default
  resourceVersion: '1028'
  uid: e8b277d3-2794-40ba-ad78-299e5f0f4208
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
  creationTimestamp: '2027-01-09T22:14:40Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1169'
  uid: 989b77e4-4b18-4b22-ae6c-d7c206e6406d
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
  creationTimestamp: '2027-01-09T22:14:39Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-1333281795956652
  namespace: default
  resourceVersion: '1150'
  uid: 8552c791-fb9b-473f-afa3-4a5e34bcf267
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: nic
  namespace: default
  resourceVersion: '1034'
  uid: a0059204-d6ca-474d-b2eb-161462ef5084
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: pool
  namespace: default
  resourceVersion: '1030'
  uid: 2704c663-e8d4-47c5-8fc2-070f88b70e3e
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: reached
  namespace: default
  resourceVersion: '1038'
  uid: 5f34dd3c-8166-4b83-9d8f-ee5ce2e6b911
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 2
  name: bridge
  namespace: default
  resourceVersion: '1123'
  uid: b889d3d4-6796-4759-aa5d-fe3e57d1f3f6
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
        resourceID: net.dragoman.dev/guard=511485f0-9bb0-45fa-930c-d0d28660c39b.net.local0-port.d7e521f1-5ad6-4b8c-8569-93043a2d0e96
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
    resourceClaimName: bridge-nic-bd402
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 2
  name: cni
  namespace: default
  resourceVersion: '1135'
  uid: 38afd636-de25-4d96-864a-10959d59e7d9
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
        resourceID: net.dragoman.dev/guard=66563543-4c6a-4e55-8c26-2a0664696504.net.uplink0-mv.4c5c219f-e703-4273-8bb3-24050ef3b56f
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
    resourceClaimName: cni-nic-3e070
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 2
  name: dhcp
  namespace: default
  resourceVersion: '1132'
  uid: 9f731a4b-affd-47fe-9745-722caa2c8063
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
        resourceID: net.dragoman.dev/guard=45f61cd5-737b-4602-b109-3266e80b8dfe.net.uplink0-mv.0440b1ef-9700-4bbc-84ee-19deb4e3c0ef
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
    resourceClaimName: dhcp-nic-86ddf
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.9\"\
      \n        ],\n        \"mac\": \"ee:b4:3f:b9:f4:fc\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.32\"\
      \n        ],\n        \"mac\": \"6e:15:f8:b0:e5:7a\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: lan
    multus.dragoman.dev/networks: lan
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 2
  labels:
    app: db
    multus.dragoman.dev/converted: 'true'
  name: multus
  namespace: default
  resourceVersion: '1167'
  uid: b08613c4-0ed5-43f4-a043-15cb6f95aba0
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
        resourceID: net.dragoman.dev/device=207c3e62-d3a3-4efa-bb3d-d8cb1c31db9c.net1.macvlan-uplink0-b1e6cdab8c-mv.06198d15-8bf3-4c78-832a-ae5194ef8be3
      - health: Healthy
        resourceID: net.dragoman.dev/device=207c3e62-d3a3-4efa-bb3d-d8cb1c31db9c.node1.label-zone-a-3408214cc0.214f40da-1949-4907-9b29-8f3b2186290c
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
    resourceClaimName: multus-multus-e407c
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 2
  name: nic
  namespace: default
  resourceVersion: '1129'
  uid: 300bd006-fcb4-4e68-848f-0334eedd57be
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
        resourceID: net.dragoman.dev/guard=4dceff3d-35da-48d4-a3eb-c3db889e0846.net.nic-spare0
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
    resourceClaimName: nic-nic-4234e
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 2
  name: pool
  namespace: default
  resourceVersion: '1141'
  uid: 7f3270b4-4814-491a-b608-71985c52ce63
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
        resourceID: net.dragoman.dev/guard=cba22d54-7ab7-4578-b42c-3255a7ee891e.net.uplink0-mv.bd90b56d-a354-4bb8-b980-76555bcb56c2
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
    resourceClaimName: pool-nic-da37b
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 2
  name: reached
  namespace: default
  resourceVersion: '1138'
  uid: d61e141a-2e8b-4e84-9134-8549dc002f47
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
        resourceID: net.dragoman.dev/guard=b38b6966-c5b8-4b21-bc2b-e20ea6a7c176.net.uplink0-mv.8dce36b6-8e49-483a-97dd-dca8fa36f653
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
    resourceClaimName: reached-nic-8fcfb
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:14:40Z'
  generation: 2
  name: source
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1185'
  uid: ea983491-1048-42fc-bbd1-c9d4359dc128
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
        resourceID: net.dragoman.dev/guard=46d85f40-7bbe-4b0f-9166-6c8232fede52.net.uplink0-mv.1b2fff39-65eb-4d2b-8204-562cd797db82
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
    resourceClaimName: source-nic-cf804
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 2
  name: stable
  namespace: default
  resourceVersion: '1144'
  uid: ccbdafac-6886-4408-aa9b-54dd597a8c8c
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
        resourceID: net.dragoman.dev/guard=e72b1aab-7dc8-4ff2-a95a-f5ca435b4a79.net.uplink0-mv.309c4a0a-f5f6-45b1-82bd-69ac09310c09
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
  creationTimestamp: '2027-01-09T22:14:41Z'
  generation: 2
  name: target
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1201'
  uid: 52199faa-8644-48b3-b177-8acb8d409288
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
        resourceID: net.dragoman.dev/guard=a117a30b-44d9-4c92-9e74-9b7ddbd2277d.net.uplink0-mv.e670c7d8-e544-41f9-ae03-df2f6aab4f22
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
    resourceClaimName: target-nic-36797
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:33Z'
  generateName: bridge-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"local0-port","shareID":"d7e521f1-5ad6-4b8c-8569-93043a2d0e96"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: bridge-nic-bd402
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: bridge
    uid: b889d3d4-6796-4759-aa5d-fe3e57d1f3f6
  resourceVersion: '1111'
  uid: 511485f0-9bb0-45fa-930c-d0d28660c39b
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
        shareID: d7e521f1-5ad6-4b8c-8569-93043a2d0e96
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:37Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:37Z'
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
          mac: 02:99:38:84:29:53
          mtu: 1500
          state:
            name: loca1400-6cc5e1
            tag: bridge-411849ac/511485f0-9bb0-45fa-930c-d0d28660c39b/net/local0-port/d7e521f1-5ad6-4b8c-8569-93043a2d0e96
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-oa9ihzgv/netns/cni-ec853f07-36ab-40bc-8283-47ff0af4826f
        netnsCookie: 7:4026532507
        podName: bridge
        podNamespace: default
        podUID: b889d3d4-6796-4759-aa5d-fe3e57d1f3f6
        sandbox: 5533a2fac8964526b51a5145859ac732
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
        name: loca1400-6cc5e1
        tag: bridge-411849ac/511485f0-9bb0-45fa-930c-d0d28660c39b/net/local0-port/d7e521f1-5ad6-4b8c-8569-93043a2d0e96
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/local0-port
      manager: bridge
      plan:
        name: loca1400-6cc5e1
        tag: bridge-411849ac/511485f0-9bb0-45fa-930c-d0d28660c39b/net/local0-port/d7e521f1-5ad6-4b8c-8569-93043a2d0e96
      pluginVersion: 0.1.10
      pool: all
      private:
        create: true
        vlans: []
      shareID: d7e521f1-5ad6-4b8c-8569-93043a2d0e96
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/511485f0-9bb0-45fa-930c-d0d28660c39b/net/local0-port/d7e521f1-5ad6-4b8c-8569-93043a2d0e96
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/511485f0-9bb0-45fa-930c-d0d28660c39b/net/local0-port/d7e521f1-5ad6-4b8c-8569-93043a2d0e96
        ifindex: 12
        kind: veth
        linkmode: 0
        mac: 02:99:38:84:29:53
        master: null
        mtu: 1500
        name: loca1400-6cc5e1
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
        identity: tag:bridge-411849ac/511485f0-9bb0-45fa-930c-d0d28660c39b/net/local0-port/d7e521f1-5ad6-4b8c-8569-93043a2d0e96
        link: loca1400-6cc5e1
    device: local0-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:99:38:84:29:53
      interfaceName: net1
      ips:
      - 198.18.3.2/24
    pool: sandbox
    shareID: d7e521f1-5ad6-4b8c-8569-93043a2d0e96
  reservedFor:
  - name: bridge
    resource: pods
    uid: b889d3d4-6796-4759-aa5d-fe3e57d1f3f6
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:33Z'
  generateName: cni-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"4c5c219f-e703-4273-8bb3-24050ef3b56f"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cni-nic-3e070
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cni
    uid: 38afd636-de25-4d96-864a-10959d59e7d9
  resourceVersion: '1116'
  uid: 66563543-4c6a-4e55-8c26-2a0664696504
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
        shareID: 4c5c219f-e703-4273-8bb3-24050ef3b56f
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:37Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:37Z'
      message: attached to pod default/cni
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 203.0.113.2/24
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways:
        - 203.0.113.1
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: null
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          args: IgnoreUnknown=1;K8S_POD_NAMESPACE=default;K8S_POD_NAME=cni;K8S_POD_UID=38afd636-de25-4d96-864a-10959d59e7d9;K8S_POD_INFRA_CONTAINER_ID=c9f29f3e371c77b6300f4fa2bf59d403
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
          mac: 16:fa:ff:1c:0f:19
          mtu: 1500
          state:
            mac: 16:fa:ff:1c:0f:19
            name: uplicf24-d6a8c1
            tag: macvlan-47cdc9e9/66563543-4c6a-4e55-8c26-2a0664696504/net/uplink0-mv/4c5c219f-e703-4273-8bb3-24050ef3b56f
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-oa9ihzgv/netns/cni-a24b66f6-fc16-4a95-b04f-f66bbf1d57b6
        netnsCookie: 7:4026532835
        podName: cni
        podNamespace: default
        podUID: 38afd636-de25-4d96-864a-10959d59e7d9
        sandbox: facddbb064204bedaa427effaf5b5ddc
      config:
        addressFrom:
          cni: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 16:fa:ff:1c:0f:19
        name: uplicf24-d6a8c1
        tag: macvlan-47cdc9e9/66563543-4c6a-4e55-8c26-2a0664696504/net/uplink0-mv/4c5c219f-e703-4273-8bb3-24050ef3b56f
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplicf24-d6a8c1
        tag: macvlan-47cdc9e9/66563543-4c6a-4e55-8c26-2a0664696504/net/uplink0-mv/4c5c219f-e703-4273-8bb3-24050ef3b56f
      pluginVersion: 0.1.10
      pool: all
      selectedByName: true
      shareID: 4c5c219f-e703-4273-8bb3-24050ef3b56f
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/66563543-4c6a-4e55-8c26-2a0664696504/net/uplink0-mv/4c5c219f-e703-4273-8bb3-24050ef3b56f
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/66563543-4c6a-4e55-8c26-2a0664696504/net/uplink0-mv/4c5c219f-e703-4273-8bb3-24050ef3b56f
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: 16:fa:ff:1c:0f:19
        master: null
        mtu: 1500
        name: uplicf24-d6a8c1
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
        identity: tag:macvlan-47cdc9e9/66563543-4c6a-4e55-8c26-2a0664696504/net/uplink0-mv/4c5c219f-e703-4273-8bb3-24050ef3b56f
        link: uplicf24-d6a8c1
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 16:fa:ff:1c:0f:19
      interfaceName: net1
      ips:
      - 203.0.113.2/24
    pool: sandbox
    shareID: 4c5c219f-e703-4273-8bb3-24050ef3b56f
  reservedFor:
  - name: cni
    resource: pods
    uid: 38afd636-de25-4d96-864a-10959d59e7d9
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:33Z'
  generateName: dhcp-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"0440b1ef-9700-4bbc-84ee-19deb4e3c0ef"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: dhcp-nic-86ddf
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: dhcp
    uid: 9f731a4b-affd-47fe-9745-722caa2c8063
  resourceVersion: '1117'
  uid: 45f61cd5-737b-4602-b109-3266e80b8dfe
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
        shareID: 0440b1ef-9700-4bbc-84ee-19deb4e3c0ef
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:38Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:38Z'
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
          mac: e2:9e:fd:32:43:cf
          mtu: 1500
          state:
            mac: e2:9e:fd:32:43:cf
            name: uplic4db-538f5c
            tag: macvlan-47cdc9e9/45f61cd5-737b-4602-b109-3266e80b8dfe/net/uplink0-mv/0440b1ef-9700-4bbc-84ee-19deb4e3c0ef
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-oa9ihzgv/netns/cni-0a4376a3-e99a-414c-a8b5-d389aa8fe01f
        netnsCookie: 7:4026532570
        podName: dhcp
        podNamespace: default
        podUID: 9f731a4b-affd-47fe-9745-722caa2c8063
        sandbox: 2f4a4e7b2ec44b42a616fd3f54ac2b58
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
        mac: e2:9e:fd:32:43:cf
        name: uplic4db-538f5c
        tag: macvlan-47cdc9e9/45f61cd5-737b-4602-b109-3266e80b8dfe/net/uplink0-mv/0440b1ef-9700-4bbc-84ee-19deb4e3c0ef
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplic4db-538f5c
        tag: macvlan-47cdc9e9/45f61cd5-737b-4602-b109-3266e80b8dfe/net/uplink0-mv/0440b1ef-9700-4bbc-84ee-19deb4e3c0ef
      pluginVersion: 0.1.10
      pool: all
      selectedByName: true
      shareID: 0440b1ef-9700-4bbc-84ee-19deb4e3c0ef
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/45f61cd5-737b-4602-b109-3266e80b8dfe/net/uplink0-mv/0440b1ef-9700-4bbc-84ee-19deb4e3c0ef
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/45f61cd5-737b-4602-b109-3266e80b8dfe/net/uplink0-mv/0440b1ef-9700-4bbc-84ee-19deb4e3c0ef
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: e2:9e:fd:32:43:cf
        master: null
        mtu: 1500
        name: uplic4db-538f5c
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
        identity: tag:macvlan-47cdc9e9/45f61cd5-737b-4602-b109-3266e80b8dfe/net/uplink0-mv/0440b1ef-9700-4bbc-84ee-19deb4e3c0ef
        link: uplic4db-538f5c
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: e2:9e:fd:32:43:cf
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: 0440b1ef-9700-4bbc-84ee-19deb4e3c0ef
  reservedFor:
  - name: dhcp
    resource: pods
    uid: 9f731a4b-affd-47fe-9745-722caa2c8063
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: a56dc32c730f20a86674
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-09T22:14:39Z'
  generateName: multus-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"label-zone-a-3408214cc0","shareID":"214f40da-1949-4907-9b29-8f3b2186290c"}
          : {}
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"06198d15-8bf3-4c78-832a-ae5194ef8be3"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: multus-multus-e407c
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: multus
    uid: b08613c4-0ed5-43f4-a043-15cb6f95aba0
  resourceVersion: '1161'
  uid: 207c3e62-d3a3-4efa-bb3d-d8cb1c31db9c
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
        shareID: 06198d15-8bf3-4c78-832a-ae5194ef8be3
      - consumedCapacity:
          claims: '1'
        device: label-zone-a-3408214cc0
        driver: net.dragoman.dev
        pool: sandbox
        request: node1
        shareID: 214f40da-1949-4907-9b29-8f3b2186290c
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:40Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:40Z'
      message: attached to pod default/multus
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.32/24
        detect_conflicts: false
        drawn:
        - 198.18.2.32/24
        forwarding: false
        gateways:
        - 198.18.2.1
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: null
        replaces_routes: false
        role: null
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
          - 198.18.2.32/24
          mac: 6e:15:f8:b0:e5:7a
          mtu: 1500
          state:
            mac: 6e:15:f8:b0:e5:7a
            name: macv8ec2-d0b338
            tag: macvlan-47cdc9e9/207c3e62-d3a3-4efa-bb3d-d8cb1c31db9c/net1/macvlan-uplink0-b1e6cdab8c-mv/06198d15-8bf3-4c78-832a-ae5194ef8be3
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-oa9ihzgv/netns/cni-6b609200-d615-4b84-9a27-152810a400bc
        netnsCookie: 7:4026533108
        podName: multus
        podNamespace: default
        podUID: b08613c4-0ed5-43f4-a043-15cb6f95aba0
        sandbox: 18c38da3eef1409e90bf4fd2f5029826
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
        mac: 6e:15:f8:b0:e5:7a
        name: macv8ec2-d0b338
        tag: macvlan-47cdc9e9/207c3e62-d3a3-4efa-bb3d-d8cb1c31db9c/net1/macvlan-uplink0-b1e6cdab8c-mv/06198d15-8bf3-4c78-832a-ae5194ef8be3
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv8ec2-d0b338
        tag: macvlan-47cdc9e9/207c3e62-d3a3-4efa-bb3d-d8cb1c31db9c/net1/macvlan-uplink0-b1e6cdab8c-mv/06198d15-8bf3-4c78-832a-ae5194ef8be3
      pluginVersion: 0.1.10
      pool: dragoman.dev/fragments
      shareID: 06198d15-8bf3-4c78-832a-ae5194ef8be3
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/207c3e62-d3a3-4efa-bb3d-d8cb1c31db9c/net1/macvlan-uplink0-b1e6cdab8c-mv/06198d15-8bf3-4c78-832a-ae5194ef8be3
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/207c3e62-d3a3-4efa-bb3d-d8cb1c31db9c/net1/macvlan-uplink0-b1e6cdab8c-mv/06198d15-8bf3-4c78-832a-ae5194ef8be3
        ifindex: 27
        kind: macvlan
        linkmode: 0
        mac: 6e:15:f8:b0:e5:7a
        master: null
        mtu: 1500
        name: macv8ec2-d0b338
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
        identity: tag:macvlan-47cdc9e9/207c3e62-d3a3-4efa-bb3d-d8cb1c31db9c/net1/macvlan-uplink0-b1e6cdab8c-mv/06198d15-8bf3-4c78-832a-ae5194ef8be3
        link: macv8ec2-d0b338
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 6e:15:f8:b0:e5:7a
      interfaceName: net1
      ips:
      - 198.18.2.32/24
    pool: sandbox
    shareID: 06198d15-8bf3-4c78-832a-ae5194ef8be3
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:40Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:40Z'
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
      pluginVersion: 0.1.10
      pool: dragoman.dev/fragments
      shareID: 214f40da-1949-4907-9b29-8f3b2186290c
      target: null
    device: label-zone-a-3408214cc0
    driver: net.dragoman.dev
    pool: sandbox
    shareID: 214f40da-1949-4907-9b29-8f3b2186290c
  reservedFor:
  - name: multus
    resource: pods
    uid: b08613c4-0ed5-43f4-a043-15cb6f95aba0
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:33Z'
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
  name: nic-nic-4234e
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: nic
    uid: 300bd006-fcb4-4e68-848f-0334eedd57be
  resourceVersion: '1112'
  uid: 4dceff3d-35da-48d4-a3eb-c3db889e0846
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
    - lastTransitionTime: '2027-01-09T22:14:37Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:37Z'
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
            string: c6:4d:1d:64:2b:0d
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
          mac: c6:4d:1d:64:2b:0d
          mtu: 1300
          state: {}
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-oa9ihzgv/netns/cni-83610258-0e17-4a58-bf86-c40185d845f7
        netnsCookie: 7:4026532770
        podName: nic
        podNamespace: default
        podUID: 300bd006-fcb4-4e68-848f-0334eedd57be
        sandbox: a67fce94f3ed4e5b83b301d90f77d6a0
      config:
        mtu: 1300
        podIfName: net1
      device: {}
      distribution: dragoman-netdev
      hostLink: spare0
      identity: mac:c6:4d:1d:64:2b:0d
      manager: netdev
      plan: {}
      pluginVersion: 0.1.10
      pool: all
      selectedByName: true
      singleCdiSpec: true
      snapshot:
        addresses:
        - address: 198.18.0.1
          cacheinfo:
            cstamp: 60219
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 60219
          family: 2
          flags: 128
          index: 6
          label: spare0
          local: 198.18.0.1
          prefixlen: 24
          scope: 0
        - address: 2001:db8:1::1
          cacheinfo:
            cstamp: 60219
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 60219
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
        identity: mac:c6:4d:1d:64:2b:0d
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: c6:4d:1d:64:2b:0d
        master: null
        mtu: 1400
        name: spare0
        neighbours:
        - cacheinfo:
            ndm_confirmed: 3056
            ndm_refcnt: 0
            ndm_updated: 3056
            ndm_used: 3056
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
        identity: mac:c6:4d:1d:64:2b:0d
        link: spare0
    device: nic-spare0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c6:4d:1d:64:2b:0d
      interfaceName: net1
    pool: sandbox
  reservedFor:
  - name: nic
    resource: pods
    uid: 300bd006-fcb4-4e68-848f-0334eedd57be
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:33Z'
  generateName: pool-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"bd90b56d-a354-4bb8-b980-76555bcb56c2"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: pool-nic-da37b
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: pool
    uid: 7f3270b4-4814-491a-b608-71985c52ce63
  resourceVersion: '1124'
  uid: cba22d54-7ab7-4578-b42c-3255a7ee891e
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
        shareID: bd90b56d-a354-4bb8-b980-76555bcb56c2
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:38Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:38Z'
      message: attached to pod default/pool
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.51.100.3/29
        detect_conflicts: false
        drawn:
        - 198.51.100.3/29
        forwarding: false
        gateways:
        - 198.51.100.1
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: null
        replaces_routes: false
        role: null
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
          - 198.51.100.3/29
          mac: c2:45:9d:ab:4d:e5
          mtu: 1500
          state:
            mac: c2:45:9d:ab:4d:e5
            name: upli338f-a9313c
            tag: macvlan-47cdc9e9/cba22d54-7ab7-4578-b42c-3255a7ee891e/net/uplink0-mv/bd90b56d-a354-4bb8-b980-76555bcb56c2
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-oa9ihzgv/netns/cni-5705484f-0a74-4292-bb14-eebaad2ce1b7
        netnsCookie: 7:4026532969
        podName: pool
        podNamespace: default
        podUID: 7f3270b4-4814-491a-b608-71985c52ce63
        sandbox: b1a252bb40ad42a48c98f34b592c0263
      config:
        addressFrom:
          pool: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: c2:45:9d:ab:4d:e5
        name: upli338f-a9313c
        tag: macvlan-47cdc9e9/cba22d54-7ab7-4578-b42c-3255a7ee891e/net/uplink0-mv/bd90b56d-a354-4bb8-b980-76555bcb56c2
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli338f-a9313c
        tag: macvlan-47cdc9e9/cba22d54-7ab7-4578-b42c-3255a7ee891e/net/uplink0-mv/bd90b56d-a354-4bb8-b980-76555bcb56c2
      pluginVersion: 0.1.10
      pool: all
      selectedByName: true
      shareID: bd90b56d-a354-4bb8-b980-76555bcb56c2
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/cba22d54-7ab7-4578-b42c-3255a7ee891e/net/uplink0-mv/bd90b56d-a354-4bb8-b980-76555bcb56c2
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/cba22d54-7ab7-4578-b42c-3255a7ee891e/net/uplink0-mv/bd90b56d-a354-4bb8-b980-76555bcb56c2
        ifindex: 22
        kind: macvlan
        linkmode: 0
        mac: c2:45:9d:ab:4d:e5
        master: null
        mtu: 1500
        name: upli338f-a9313c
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
        identity: tag:macvlan-47cdc9e9/cba22d54-7ab7-4578-b42c-3255a7ee891e/net/uplink0-mv/bd90b56d-a354-4bb8-b980-76555bcb56c2
        link: upli338f-a9313c
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c2:45:9d:ab:4d:e5
      interfaceName: net1
      ips:
      - 198.51.100.3/29
    pool: sandbox
    shareID: bd90b56d-a354-4bb8-b980-76555bcb56c2
  reservedFor:
  - name: pool
    resource: pods
    uid: 7f3270b4-4814-491a-b608-71985c52ce63
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:33Z'
  generateName: reached-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"8dce36b6-8e49-483a-97dd-dca8fa36f653"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: reached-nic-8fcfb
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: reached
    uid: d61e141a-2e8b-4e84-9134-8549dc002f47
  resourceVersion: '1120'
  uid: b38b6966-c5b8-4b21-bc2b-e20ea6a7c176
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
        shareID: 8dce36b6-8e49-483a-97dd-dca8fa36f653
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:38Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:38Z'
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
          mac: 7a:ac:e9:0c:8f:d1
          mtu: 1500
          state:
            mac: 7a:ac:e9:0c:8f:d1
            name: upli41de-3ac6c6
            tag: macvlan-47cdc9e9/b38b6966-c5b8-4b21-bc2b-e20ea6a7c176/net/uplink0-mv/8dce36b6-8e49-483a-97dd-dca8fa36f653
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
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
        netns: /tmp/dragoman-oa9ihzgv/netns/cni-37faa796-31e7-45f6-a3a8-19f8cfbc48aa
        netnsCookie: 7:4026532898
        podName: reached
        podNamespace: default
        podUID: d61e141a-2e8b-4e84-9134-8549dc002f47
        sandbox: 5ea985a23433477d95f8c3c17a41b70b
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
        mac: 7a:ac:e9:0c:8f:d1
        name: upli41de-3ac6c6
        tag: macvlan-47cdc9e9/b38b6966-c5b8-4b21-bc2b-e20ea6a7c176/net/uplink0-mv/8dce36b6-8e49-483a-97dd-dca8fa36f653
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli41de-3ac6c6
        tag: macvlan-47cdc9e9/b38b6966-c5b8-4b21-bc2b-e20ea6a7c176/net/uplink0-mv/8dce36b6-8e49-483a-97dd-dca8fa36f653
      pluginVersion: 0.1.10
      pool: all
      selectedByName: true
      shareID: 8dce36b6-8e49-483a-97dd-dca8fa36f653
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/b38b6966-c5b8-4b21-bc2b-e20ea6a7c176/net/uplink0-mv/8dce36b6-8e49-483a-97dd-dca8fa36f653
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/b38b6966-c5b8-4b21-bc2b-e20ea6a7c176/net/uplink0-mv/8dce36b6-8e49-483a-97dd-dca8fa36f653
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: 7a:ac:e9:0c:8f:d1
        master: null
        mtu: 1500
        name: upli41de-3ac6c6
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
        identity: tag:macvlan-47cdc9e9/b38b6966-c5b8-4b21-bc2b-e20ea6a7c176/net/uplink0-mv/8dce36b6-8e49-483a-97dd-dca8fa36f653
        link: upli41de-3ac6c6
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 7a:ac:e9:0c:8f:d1
      interfaceName: net1
      ips:
      - 198.18.5.5/24
      - 2001:db8:2::5/64
    pool: sandbox
    shareID: 8dce36b6-8e49-483a-97dd-dca8fa36f653
  reservedFor:
  - name: reached
    resource: pods
    uid: d61e141a-2e8b-4e84-9134-8549dc002f47
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:40Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"1b2fff39-65eb-4d2b-8204-562cd797db82"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-cf804
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: ea983491-1048-42fc-bbd1-c9d4359dc128
  resourceVersion: '1192'
  uid: 46d85f40-7bbe-4b0f-9166-6c8232fede52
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
        shareID: 1b2fff39-65eb-4d2b-8204-562cd797db82
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:41Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:41Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.26/24
        - 2001:db8:4:0:b1bb:31da:d1ae:d0f6/64
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: null
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: guests
          reservation: default.web.lan.9013e4b3ea58
          reservationSpec:
            device: VirtualMachineInstance web
            mac: 9a:7f:5b:9c:27:4b
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: 2c7dcc1e-4863-4883-9cc3-8cbc275a5afe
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
          - 198.18.4.26/24
          - 2001:db8:4:0:b1bb:31da:d1ae:d0f6/64
          mac: 0a:7d:7a:f3:8e:45
          mtu: 1500
          state:
            mac: 0a:7d:7a:f3:8e:45
            name: uplif310-8d381e
            tag: macvlan-47cdc9e9/46d85f40-7bbe-4b0f-9166-6c8232fede52/net/uplink0-mv/1b2fff39-65eb-4d2b-8204-562cd797db82
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-oa9ihzgv/netns/cni-b8fa05f6-ac0e-46a0-b950-2858f04c7927
        netnsCookie: 7:4026533175
        podName: source
        podNamespace: default
        podUID: ea983491-1048-42fc-bbd1-c9d4359dc128
        sandbox: 5dc4d75aa9e64359879100b2df4ecbdd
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
        mac: 0a:7d:7a:f3:8e:45
        name: uplif310-8d381e
        tag: macvlan-47cdc9e9/46d85f40-7bbe-4b0f-9166-6c8232fede52/net/uplink0-mv/1b2fff39-65eb-4d2b-8204-562cd797db82
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplif310-8d381e
        tag: macvlan-47cdc9e9/46d85f40-7bbe-4b0f-9166-6c8232fede52/net/uplink0-mv/1b2fff39-65eb-4d2b-8204-562cd797db82
      pluginVersion: 0.1.10
      pool: all
      selectedByName: true
      shareID: 1b2fff39-65eb-4d2b-8204-562cd797db82
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/46d85f40-7bbe-4b0f-9166-6c8232fede52/net/uplink0-mv/1b2fff39-65eb-4d2b-8204-562cd797db82
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/46d85f40-7bbe-4b0f-9166-6c8232fede52/net/uplink0-mv/1b2fff39-65eb-4d2b-8204-562cd797db82
        ifindex: 29
        kind: macvlan
        linkmode: 0
        mac: 0a:7d:7a:f3:8e:45
        master: null
        mtu: 1500
        name: uplif310-8d381e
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
        identity: tag:macvlan-47cdc9e9/46d85f40-7bbe-4b0f-9166-6c8232fede52/net/uplink0-mv/1b2fff39-65eb-4d2b-8204-562cd797db82
        link: uplif310-8d381e
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 0a:7d:7a:f3:8e:45
      interfaceName: net1
      ips:
      - 198.18.4.26/24
      - 2001:db8:4:0:b1bb:31da:d1ae:d0f6/64
    pool: sandbox
    shareID: 1b2fff39-65eb-4d2b-8204-562cd797db82
  reservedFor:
  - name: source
    resource: pods
    uid: ea983491-1048-42fc-bbd1-c9d4359dc128
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"309c4a0a-f5f6-45b1-82bd-69ac09310c09"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: stable
  namespace: default
  resourceVersion: '1126'
  uid: e72b1aab-7dc8-4ff2-a95a-f5ca435b4a79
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
        shareID: 309c4a0a-f5f6-45b1-82bd-69ac09310c09
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:38Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:38Z'
      message: attached to pod default/stable
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.156/24
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: e2:00:b3:48:df:e0
        needs_link: false
        remote_subnets: null
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          network: blue
          pool: stable
          reservation: default.stable.624c93b68244
          reservationSpec:
            device: net/0
            mac: e2:00:b3:48:df:e0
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
          - 198.18.1.156/24
          mac: e2:00:b3:48:df:e0
          mtu: 1500
          state:
            mac: 2e:73:06:ef:e5:eb
            name: upliaeb3-f1ce4f
            tag: macvlan-47cdc9e9/e72b1aab-7dc8-4ff2-a95a-f5ca435b4a79/net/uplink0-mv/309c4a0a-f5f6-45b1-82bd-69ac09310c09
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-oa9ihzgv/netns/cni-4327ff3b-880b-4989-8aa2-b09807468fc5
        netnsCookie: 7:4026533034
        podName: stable
        podNamespace: default
        podUID: ccbdafac-6886-4408-aa9b-54dd597a8c8c
        sandbox: c4c85641f08c4c22ac6374dcdfcb02d4
      config:
        addressFrom:
          pool: stable
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 2e:73:06:ef:e5:eb
        name: upliaeb3-f1ce4f
        tag: macvlan-47cdc9e9/e72b1aab-7dc8-4ff2-a95a-f5ca435b4a79/net/uplink0-mv/309c4a0a-f5f6-45b1-82bd-69ac09310c09
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upliaeb3-f1ce4f
        tag: macvlan-47cdc9e9/e72b1aab-7dc8-4ff2-a95a-f5ca435b4a79/net/uplink0-mv/309c4a0a-f5f6-45b1-82bd-69ac09310c09
      pluginVersion: 0.1.10
      pool: all
      selectedByName: true
      shareID: 309c4a0a-f5f6-45b1-82bd-69ac09310c09
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/e72b1aab-7dc8-4ff2-a95a-f5ca435b4a79/net/uplink0-mv/309c4a0a-f5f6-45b1-82bd-69ac09310c09
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/e72b1aab-7dc8-4ff2-a95a-f5ca435b4a79/net/uplink0-mv/309c4a0a-f5f6-45b1-82bd-69ac09310c09
        ifindex: 23
        kind: macvlan
        linkmode: 0
        mac: 2e:73:06:ef:e5:eb
        master: null
        mtu: 1500
        name: upliaeb3-f1ce4f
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
        identity: tag:macvlan-47cdc9e9/e72b1aab-7dc8-4ff2-a95a-f5ca435b4a79/net/uplink0-mv/309c4a0a-f5f6-45b1-82bd-69ac09310c09
        link: upliaeb3-f1ce4f
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: e2:00:b3:48:df:e0
      interfaceName: net1
      ips:
      - 198.18.1.156/24
    pool: sandbox
    shareID: 309c4a0a-f5f6-45b1-82bd-69ac09310c09
  reservedFor:
  - name: stable
    resource: pods
    uid: ccbdafac-6886-4408-aa9b-54dd597a8c8c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:41Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"e670c7d8-e544-41f9-ae03-df2f6aab4f22"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-36797
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: 52199faa-8644-48b3-b177-8acb8d409288
  resourceVersion: '1198'
  uid: a117a30b-44d9-4c92-9e74-9b7ddbd2277d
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
        shareID: e670c7d8-e544-41f9-ae03-df2f6aab4f22
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:42Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:42Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.26/24
        - 2001:db8:4:0:b1bb:31da:d1ae:d0f6/64
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: null
        replaces_routes: false
        role: null
        routes: []
        shared: true
        skips_probe: false
        state:
          pool: guests
          reservation: default.web.lan.9013e4b3ea58
          reservationSpec:
            device: VirtualMachineInstance web
            mac: 9a:7f:5b:9c:27:4b
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: 2c7dcc1e-4863-4883-9cc3-8cbc275a5afe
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
          - 198.18.4.26/24
          - 2001:db8:4:0:b1bb:31da:d1ae:d0f6/64
          mac: 4a:8c:fb:7b:8b:c2
          mtu: 1500
          state:
            mac: 4a:8c:fb:7b:8b:c2
            name: upli86fb-9185f7
            tag: macvlan-47cdc9e9/a117a30b-44d9-4c92-9e74-9b7ddbd2277d/net/uplink0-mv/e670c7d8-e544-41f9-ae03-df2f6aab4f22
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-oa9ihzgv/netns/cni-28ee216b-a4ac-46c1-8b59-f09396971838
        netnsCookie: 7:4026533242
        podName: target
        podNamespace: default
        podUID: 52199faa-8644-48b3-b177-8acb8d409288
        sandbox: c483d2afdd59465599b938b4d1c5a17e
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
        mac: 4a:8c:fb:7b:8b:c2
        name: upli86fb-9185f7
        tag: macvlan-47cdc9e9/a117a30b-44d9-4c92-9e74-9b7ddbd2277d/net/uplink0-mv/e670c7d8-e544-41f9-ae03-df2f6aab4f22
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli86fb-9185f7
        tag: macvlan-47cdc9e9/a117a30b-44d9-4c92-9e74-9b7ddbd2277d/net/uplink0-mv/e670c7d8-e544-41f9-ae03-df2f6aab4f22
      pluginVersion: 0.1.10
      pool: all
      selectedByName: true
      shareID: e670c7d8-e544-41f9-ae03-df2f6aab4f22
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/a117a30b-44d9-4c92-9e74-9b7ddbd2277d/net/uplink0-mv/e670c7d8-e544-41f9-ae03-df2f6aab4f22
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/a117a30b-44d9-4c92-9e74-9b7ddbd2277d/net/uplink0-mv/e670c7d8-e544-41f9-ae03-df2f6aab4f22
        ifindex: 31
        kind: macvlan
        linkmode: 0
        mac: 4a:8c:fb:7b:8b:c2
        master: null
        mtu: 1500
        name: upli86fb-9185f7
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
        identity: tag:macvlan-47cdc9e9/a117a30b-44d9-4c92-9e74-9b7ddbd2277d/net/uplink0-mv/e670c7d8-e544-41f9-ae03-df2f6aab4f22
        link: upli86fb-9185f7
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 4a:8c:fb:7b:8b:c2
      interfaceName: net1
      ips:
      - 198.18.4.26/24
      - 2001:db8:4:0:b1bb:31da:d1ae:d0f6/64
    pool: sandbox
    shareID: e670c7d8-e544-41f9-ae03-df2f6aab4f22
  reservedFor:
  - name: target
    resource: pods
    uid: 52199faa-8644-48b3-b177-8acb8d409288
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    dragoman.dev/network: lan
    dragoman.dev/selector: app=db
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1044'
  uid: 1ada5f2c-919a-4eab-a0f4-2f27c988459f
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
  - 198.18.2.32
  conditions:
    ready: true
    serving: false
    terminating: false
  nodeName: sandbox
  targetRef:
    kind: Pod
    name: multus
    namespace: default
    uid: b08613c4-0ed5-43f4-a043-15cb6f95aba0
kind: EndpointSlice
metadata:
  creationTimestamp: '2027-01-09T22:14:40Z'
  generation: 1
  labels:
    endpointslice.kubernetes.io/managed-by: endpoints.dragoman.dev
    kubernetes.io/service-name: lan
    service.kubernetes.io/headless: ''
  name: lan-f700fa88-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Service
    name: lan
    uid: 1ada5f2c-919a-4eab-a0f4-2f27c988459f
  resourceVersion: '1163'
  uid: f4bce43e-d431-4265-84bd-82bba3eeacb2
ports: []
---
apiVersion: k8s.cni.cncf.io/v1alpha1
kind: IPAMClaim
metadata:
  creationTimestamp: '2027-01-09T22:14:40Z'
  generation: 1
  name: web.lan
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachine
    name: web
    uid: VirtualMachine
  resourceVersion: '1182'
  uid: 2c7dcc1e-4863-4883-9cc3-8cbc275a5afe
spec:
  interface: net1
  network: guests
status:
  ips:
  - 198.18.4.26/24
  - 2001:db8:4:0:b1bb:31da:d1ae:d0f6/64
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-lan-ffe960de9f
  resourceVersion: '1177'
  uid: 728a9363-bbc7-4c95-805b-a363a7e5255f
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
  - lastTransitionTime: '2027-01-09T22:14:34Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:14:34Z'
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: guests
  resourceVersion: '1195'
  uid: 26933ccd-738b-4dde-8368-c59a975ce437
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:34Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:14:34Z'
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: stable
  resourceVersion: '1145'
  uid: a708691a-e3e5-45ae-8529-c0c3cba210f6
spec:
  network: blue
  ranges:
  - cidr: 198.18.1.0/24
    start: 198.18.1.10
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:14:34Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:14:34Z'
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
  creationTimestamp: '2027-01-09T22:14:33Z'
  generation: 1
  name: storage
  resourceVersion: '1146'
  uid: b3b4a258-5f65-4d92-9c83-254e2d809d18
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
  - lastTransitionTime: '2027-01-09T22:14:34Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:14:34Z'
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
  annotations:
    dragoman.dev/first-use: '{"claim":"e72b1aab-7dc8-4ff2-a95a-f5ca435b4a79","drawnFamilies":[4],"nonce":"c178a4154219526b"}'
  creationTimestamp: '2027-01-09T22:14:37Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.stable.624c93b68244
  resourceVersion: '1110'
  uid: ededab4f-c5ea-471e-b0af-355a532648cb
spec:
  addresses:
  - 198.18.1.156@blue
  device: net/0
  lease: 40719d8caaa5177aac7fa420356070a1
  mac: e2:00:b3:48:df:e0
  namespace: default
  nodeName: sandbox
  nonce: c178a4154219526b
  owner:
    kind: ResourceClaim
    name: stable
  podName: stable
  podUID: ccbdafac-6886-4408-aa9b-54dd597a8c8c
  pool: stable
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations: {}
  creationTimestamp: '2027-01-09T22:14:41Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.lan.9013e4b3ea58
  resourceVersion: '1194'
  uid: 600c9905-dfac-44b1-8dc1-e05197d8582f
spec:
  addresses:
  - 198.18.4.26
  - 2001:db8:4:0:b1bb:31da:d1ae:d0f6
  device: VirtualMachineInstance web
  instance: VirtualMachineInstance
  lease: 7d3d60813bc88f5b6f792a8e567df36f
  mac: 9a:7f:5b:9c:27:4b
  namespace: default
  nodeName: sandbox
  nonce: 796ae611391a657b
  owner:
    kind: IPAMClaim
    name: web.lan
    uid: 2c7dcc1e-4863-4883-9cc3-8cbc275a5afe
  podName: source
  podUID: ea983491-1048-42fc-bbd1-c9d4359dc128
  pool: guests
  second:
    instance: VirtualMachineInstance
    lease: 0ca4353d3912f30ea088cc4ecd50c088
    nodeName: sandbox
    podName: target
    podUID: 52199faa-8644-48b3-b177-8acb8d409288
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  labels:
    dragoman.dev/holder: 5f186fabc888fa0499fbb41c3cc3decf.named
    dragoman.dev/segment: 5b7714e1d96ce0b944fb99c9398282ba
  name: 198.18.1.156-32.blue
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.stable.624c93b68244
    uid: ededab4f-c5ea-471e-b0af-355a532648cb
  resourceVersion: '1109'
  uid: 39af0dc4-ffde-45e1-8820-ca1862cf143a
spec:
  cidr: 198.18.1.156/32@blue
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:14:39Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.32-31
  resourceVersion: '1158'
  uid: bc14396f-52b3-4407-93be-01bd3573b871
spec:
  cidr: 198.18.2.32/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:14:41Z'
  generation: 1
  labels:
    dragoman.dev/holder: aa7513ceeac9ec575886ace81baa3772
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.26-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.9013e4b3ea58
    uid: 600c9905-dfac-44b1-8dc1-e05197d8582f
  resourceVersion: '1179'
  uid: 8612b715-0511-454a-98aa-24837ad8f87d
spec:
  cidr: 198.18.4.26/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:14:37Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.51.100.0-24
  name: 198.51.100.3-32
  resourceVersion: '1106'
  uid: 33f87a27-d534-4851-846b-5faf38edce50
spec:
  cidr: 198.51.100.3/32
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:14:41Z'
  generation: 1
  labels:
    dragoman.dev/holder: aa7513ceeac9ec575886ace81baa3772
    dragoman.dev/segment: 2001.0db8.0004.0000.b1bb.31da.d1ae.d000-120
  name: 2001.0db8.0004.0000.b1bb.31da.d1ae.d0f6-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.9013e4b3ea58
    uid: 600c9905-dfac-44b1-8dc1-e05197d8582f
  resourceVersion: '1180'
  uid: 57625cd1-9aac-450d-a775-b27abd29af04
spec:
  cidr: 2001:db8:4:0:b1bb:31da:d1ae:d0f6/128
  nodeName: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2027-01-09T22:14:39Z'
  generation: 1
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1159'
  uid: f03852f8-cb73-4714-b205-5b0759ea1cda
spec:
  allocations:
    '32':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.32
  creationTimestamp: '2027-01-09T22:14:40Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.32
  namespace: kube-system
  resourceVersion: '1160'
  uid: f13580fd-8b33-40f6-9e2b-3b9559d2d445
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
