apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-01T20:17:54Z'
  generation: 1
  labels:
    example.com/zone: a
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1003'
  uid: 1d4125ab-6093-4d05-954e-41a891015f21
---
apiVersion: dragoman.dev/v1alpha1
kind: ClusterConfig
metadata:
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: all
  resourceVersion: '1104'
  uid: 9e24646d-cb3e-446b-87e9-58633cca3917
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
  - lastTransitionTime: '2027-01-01T20:18:26Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-01T20:18:27Z'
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
  creationTimestamp: '2027-01-01T20:18:25Z'
  generation: 1
  name: sandbox
  resourceVersion: '1179'
  uid: 98e86801-9fb3-47cc-b83f-3033048a6428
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
  - lastTransitionTime: '2027-01-01T20:18:25Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-01T20:18:26Z'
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
  creationTimestamp: '2027-01-01T20:18:07Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 1d4125ab-6093-4d05-954e-41a891015f21
  resourceVersion: '1113'
  uid: f293b365-86c3-425e-892f-9a55d03bcb98
spec:
  driver: net.dragoman.dev
  nodeName: sandbox
status:
  chain:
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
      version: 0.1.4
    - packages:
        link_group: dragoman-link_group
      state: loaded
      version: 1.2.3
    pools:
    - name: all
    - name: dragoman.dev/fragments
    stops: []
  chainTime: '2027-01-01T20:18:28Z'
  conditions:
  - lastTransitionTime: '2027-01-01T20:18:26Z'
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
  renewTime: '2027-01-01T20:18:28Z'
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1155'
  uid: 44619b46-9df8-4882-b5c0-86c0c71a8ec9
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
    dragoman.dev/precedence: 2027-01-01T20:18:24Z default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-lan-0f467acfac
  resourceVersion: '1067'
  uid: 6b414ff3-63fb-41bc-ae92-64e4374e905b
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: bridge
  resourceVersion: '1024'
  uid: e8ac5d77-1bf5-4c84-9fef-6746f384e348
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: cni
  resourceVersion: '1022'
  uid: 18b5fb83-a2ac-4802-9b15-efd7f1e17420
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: dhcp
  resourceVersion: '1020'
  uid: 68b0b243-3ad2-4a77-b17c-5a06e0e5a1c2
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        dhcp: true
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: guest
  resourceVersion: '1027'
  uid: 78cb57be-9532-4cf2-aa48-fd9ac55bdbec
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
  creationTimestamp: '2027-01-01T20:18:30Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.lan
  resourceVersion: '1147'
  uid: 518983c2-4dfc-4d75-8931-00d5f274518d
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
  creationTimestamp: '2027-01-01T20:18:30Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.nodes-default-lan-0b04ce2dbb
  resourceVersion: '1146'
  uid: df2be021-05af-427b-b218-f168ff50908d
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: nic
  resourceVersion: '1023'
  uid: 18b6275d-e7ff-4389-ae54-a29048ebeb24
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: pool
  resourceVersion: '1021'
  uid: e685f664-bf67-430d-bdf5-3fc1cd5d7887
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: reached
  resourceVersion: '1025'
  uid: 923687bc-d2ad-40b6-bc85-668bc0274bfe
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: stable
  resourceVersion: '1026'
  uid: 93e71834-456e-4ab9-97ee-9866e558fb47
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: bridge
  namespace: default
  resourceVersion: '1036'
  uid: e03291ad-d15d-4b65-81bf-364085c5a70b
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: cni
  namespace: default
  resourceVersion: '1032'
  uid: 8f071fed-bf07-4956-8370-ca8fb3eac711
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: dhcp
  namespace: default
  resourceVersion: '1028'
  uid: 4a105a73-f592-4e71-b4ea-2d13ac89fe96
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
  creationTimestamp: '2027-01-01T20:18:31Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1165'
  uid: d442a0ca-c099-4a6f-8a4a-f0e9fafae6b4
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
  creationTimestamp: '2027-01-01T20:18:30Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-1333281795956652
  namespace: default
  resourceVersion: '1149'
  uid: dbdb9fbe-92d1-4803-8329-2b17bafcffe9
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: nic
  namespace: default
  resourceVersion: '1034'
  uid: c8bb2813-8c3e-420e-8627-440df14a7622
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: pool
  namespace: default
  resourceVersion: '1030'
  uid: 64548fb9-7d2b-4d51-b051-6d60ec7d50df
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: reached
  namespace: default
  resourceVersion: '1038'
  uid: 39b4df1d-0c30-4d38-b7a4-27e3ce2e07cf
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 2
  name: bridge
  namespace: default
  resourceVersion: '1122'
  uid: 31216c21-858a-4721-a0e1-4c6a75a53662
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
        resourceID: net.dragoman.dev/guard=949d9960-1080-4f28-a038-8faa827f4023.net.local0-port.de5c4d92-09c5-4021-b7cd-5ea33c10e8e1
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
    resourceClaimName: bridge-nic-8b18c
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 2
  name: cni
  namespace: default
  resourceVersion: '1129'
  uid: a7e7052a-90e7-4337-a075-cb41cc21219a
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
        resourceID: net.dragoman.dev/guard=5d5424ba-db54-4acf-af3c-7e9ca9562eee.net.uplink0-mv.f21fad17-193f-4f3f-817a-212de308ee9d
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
    resourceClaimName: cni-nic-f1996
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 2
  name: dhcp
  namespace: default
  resourceVersion: '1133'
  uid: 16cfa7dd-63df-4ea0-b765-0afa64432526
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
        resourceID: net.dragoman.dev/guard=68446565-b3bd-4a66-ae69-39de2919838a.net.uplink0-mv.e2739b2e-e11a-4e6c-8921-264a08b2cc17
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
    resourceClaimName: dhcp-nic-cc327
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.9\"\
      \n        ],\n        \"mac\": \"b2:bb:a2:33:a7:34\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.186\"\
      \n        ],\n        \"mac\": \"0e:e7:12:f3:29:3e\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: lan
    multus.dragoman.dev/networks: lan
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 2
  labels:
    app: db
    multus.dragoman.dev/converted: 'true'
  name: multus
  namespace: default
  resourceVersion: '1163'
  uid: da29749d-50fe-4f15-a34e-f788c3689064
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
        resourceID: net.dragoman.dev/device=6e5b60c4-1de4-4bf8-963a-c91008c6410f.net1.macvlan-uplink0-b1e6cdab8c-mv.a2bcd962-0a26-44f6-9934-c1ba67188930
      - health: Healthy
        resourceID: net.dragoman.dev/device=6e5b60c4-1de4-4bf8-963a-c91008c6410f.node1.label-zone-a-3408214cc0.0a5d65d5-0622-48fb-88cb-53f2dd429e49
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
    resourceClaimName: multus-multus-92716
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 2
  name: nic
  namespace: default
  resourceVersion: '1126'
  uid: c34d014c-ff7c-42dd-b7e1-61497f8123bb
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
        resourceID: net.dragoman.dev/guard=a4a82db0-2956-4421-a695-0d941d68d371.net.nic-spare0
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
    resourceClaimName: nic-nic-44d61
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 2
  name: pool
  namespace: default
  resourceVersion: '1140'
  uid: e8ef24a3-2404-49a6-9795-60fd1ffbbc75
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
        resourceID: net.dragoman.dev/guard=9add7a0f-2439-4914-828b-034474e06745.net.uplink0-mv.99790a9b-837d-44d4-9375-7ed7f00d21c4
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
    resourceClaimName: pool-nic-942fa
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 2
  name: reached
  namespace: default
  resourceVersion: '1137'
  uid: 79aef356-def3-4f1e-9355-dba1eb236d1c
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
        resourceID: net.dragoman.dev/guard=48ef4912-927f-4084-b1d9-a584f74d4ba6.net.uplink0-mv.2d1fd657-97ff-4635-a971-6dac669e1405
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
    resourceClaimName: reached-nic-f748f
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-01T20:18:31Z'
  generation: 2
  name: source
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1184'
  uid: d600df65-967d-4454-a7d2-d5b5c76633c1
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
        resourceID: net.dragoman.dev/guard=cb1ca42e-b9e3-45d9-9b25-d53afaa5117e.net.uplink0-mv.a6eb8a48-7271-4bd9-b1ec-105958251e6f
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
    resourceClaimName: source-nic-529c1
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 2
  name: stable
  namespace: default
  resourceVersion: '1143'
  uid: fa87a7e5-77a1-414e-9c4c-c2abfbd35587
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
        resourceID: net.dragoman.dev/guard=01c04c58-7cc0-4be2-bfb4-9255b886028d.net.uplink0-mv.e78a6b3c-21ee-486f-9118-1165831910e7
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
  creationTimestamp: '2027-01-01T20:18:31Z'
  generation: 2
  name: target
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1195'
  uid: 0d27a05b-610d-44cd-8079-50c18ad2dd0e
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
        resourceID: net.dragoman.dev/guard=c7e5124d-5fe5-4d13-a829-7b264adbeae4.net.uplink0-mv.fc0a2920-3b97-4885-8cb0-970c77a68f57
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
    resourceClaimName: target-nic-61755
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:24Z'
  generateName: bridge-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"local0-port","shareID":"de5c4d92-09c5-4021-b7cd-5ea33c10e8e1"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: bridge-nic-8b18c
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: bridge
    uid: 31216c21-858a-4721-a0e1-4c6a75a53662
  resourceVersion: '1110'
  uid: 949d9960-1080-4f28-a038-8faa827f4023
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
        shareID: de5c4d92-09c5-4021-b7cd-5ea33c10e8e1
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:28Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:28Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.3.2/24
          mac: 02:2a:8b:d6:ae:2c
          state:
            name: locad525-b21f3b
            tag: bridge-411849ac/949d9960-1080-4f28-a038-8faa827f4023/net/local0-port/de5c4d92-09c5-4021-b7cd-5ea33c10e8e1
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n3mrefbp/netns/cni-2dee74c7-6293-4511-a17d-1d4cb469740a
        netnsCookie: 4:4026532536
        podName: bridge
        podNamespace: default
        podUID: 31216c21-858a-4721-a0e1-4c6a75a53662
        sandbox: 40acd8888d974bcca0b894882a097544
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
        name: locad525-b21f3b
        tag: bridge-411849ac/949d9960-1080-4f28-a038-8faa827f4023/net/local0-port/de5c4d92-09c5-4021-b7cd-5ea33c10e8e1
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/local0-port
      manager: bridge
      plan:
        name: locad525-b21f3b
        tag: bridge-411849ac/949d9960-1080-4f28-a038-8faa827f4023/net/local0-port/de5c4d92-09c5-4021-b7cd-5ea33c10e8e1
      pluginVersion: 0.1.4
      pool: all
      private:
        create: true
        vlans: []
      shareID: de5c4d92-09c5-4021-b7cd-5ea33c10e8e1
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/949d9960-1080-4f28-a038-8faa827f4023/net/local0-port/de5c4d92-09c5-4021-b7cd-5ea33c10e8e1
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/949d9960-1080-4f28-a038-8faa827f4023/net/local0-port/de5c4d92-09c5-4021-b7cd-5ea33c10e8e1
        ifindex: 12
        kind: veth
        linkmode: 0
        mac: 02:2a:8b:d6:ae:2c
        master: null
        mtu: 1500
        name: locad525-b21f3b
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
        identity: tag:bridge-411849ac/949d9960-1080-4f28-a038-8faa827f4023/net/local0-port/de5c4d92-09c5-4021-b7cd-5ea33c10e8e1
        link: locad525-b21f3b
    device: local0-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:2a:8b:d6:ae:2c
      interfaceName: net1
      ips:
      - 198.18.3.2/24
    pool: sandbox
    shareID: de5c4d92-09c5-4021-b7cd-5ea33c10e8e1
  reservedFor:
  - name: bridge
    resource: pods
    uid: 31216c21-858a-4721-a0e1-4c6a75a53662
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:24Z'
  generateName: cni-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"f21fad17-193f-4f3f-817a-212de308ee9d"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cni-nic-f1996
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cni
    uid: a7e7052a-90e7-4337-a075-cb41cc21219a
  resourceVersion: '1115'
  uid: 5d5424ba-db54-4acf-af3c-7e9ca9562eee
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
        shareID: f21fad17-193f-4f3f-817a-212de308ee9d
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:28Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:28Z'
      message: attached to pod default/cni
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 203.0.113.2/24
        detect_conflicts: false
        gateways:
        - 203.0.113.1
        mac: null
        needs_link: false
        routes: []
        shared: false
        state:
          args: IgnoreUnknown=1;K8S_POD_NAMESPACE=default;K8S_POD_NAME=cni;K8S_POD_UID=a7e7052a-90e7-4337-a075-cb41cc21219a;K8S_POD_INFRA_CONTAINER_ID=0be87d494bb3e4b1e6920a58404bb698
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 203.0.113.2/24
          mac: 46:31:d8:95:b4:c4
          state:
            name: upli9f57-b904b2
            tag: macvlan-47cdc9e9/5d5424ba-db54-4acf-af3c-7e9ca9562eee/net/uplink0-mv/f21fad17-193f-4f3f-817a-212de308ee9d
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n3mrefbp/netns/cni-26b1059b-b5e4-42a8-b2a4-5c8a8bf47518
        netnsCookie: 4:4026532801
        podName: cni
        podNamespace: default
        podUID: a7e7052a-90e7-4337-a075-cb41cc21219a
        sandbox: ba27cadb1c634efaaa7c10d019dd0f1a
      config:
        addressFrom:
          cni: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli9f57-b904b2
        tag: macvlan-47cdc9e9/5d5424ba-db54-4acf-af3c-7e9ca9562eee/net/uplink0-mv/f21fad17-193f-4f3f-817a-212de308ee9d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli9f57-b904b2
        tag: macvlan-47cdc9e9/5d5424ba-db54-4acf-af3c-7e9ca9562eee/net/uplink0-mv/f21fad17-193f-4f3f-817a-212de308ee9d
      pluginVersion: 0.1.4
      pool: all
      selectedByName: true
      shareID: f21fad17-193f-4f3f-817a-212de308ee9d
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/5d5424ba-db54-4acf-af3c-7e9ca9562eee/net/uplink0-mv/f21fad17-193f-4f3f-817a-212de308ee9d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/5d5424ba-db54-4acf-af3c-7e9ca9562eee/net/uplink0-mv/f21fad17-193f-4f3f-817a-212de308ee9d
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: 46:31:d8:95:b4:c4
        master: null
        mtu: 1500
        name: upli9f57-b904b2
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
        identity: tag:macvlan-47cdc9e9/5d5424ba-db54-4acf-af3c-7e9ca9562eee/net/uplink0-mv/f21fad17-193f-4f3f-817a-212de308ee9d
        link: upli9f57-b904b2
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 46:31:d8:95:b4:c4
      interfaceName: net1
      ips:
      - 203.0.113.2/24
    pool: sandbox
    shareID: f21fad17-193f-4f3f-817a-212de308ee9d
  reservedFor:
  - name: cni
    resource: pods
    uid: a7e7052a-90e7-4337-a075-cb41cc21219a
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:24Z'
  generateName: dhcp-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"e2739b2e-e11a-4e6c-8921-264a08b2cc17"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: dhcp-nic-cc327
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: dhcp
    uid: 16cfa7dd-63df-4ea0-b765-0afa64432526
  resourceVersion: '1116'
  uid: 68446565-b3bd-4a66-ae69-39de2919838a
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
        shareID: e2739b2e-e11a-4e6c-8921-264a08b2cc17
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:28Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:28Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 192.0.2.50/24
          mac: 1a:12:c2:27:91:40
          state:
            name: upli99de-60f7ed
            tag: macvlan-47cdc9e9/68446565-b3bd-4a66-ae69-39de2919838a/net/uplink0-mv/e2739b2e-e11a-4e6c-8921-264a08b2cc17
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n3mrefbp/netns/cni-19323e70-5e2c-43c0-bf8f-9d13ae7f2c6d
        netnsCookie: 4:4026532670
        podName: dhcp
        podNamespace: default
        podUID: 16cfa7dd-63df-4ea0-b765-0afa64432526
        sandbox: f7462ddfcb104e7cb92cb7d4e8e1c20a
      config:
        dhcp: true
        podIfName: net1
        routes:
        - destination: 10.0.0.0/8
          gateway: 192.0.2.9
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli99de-60f7ed
        tag: macvlan-47cdc9e9/68446565-b3bd-4a66-ae69-39de2919838a/net/uplink0-mv/e2739b2e-e11a-4e6c-8921-264a08b2cc17
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli99de-60f7ed
        tag: macvlan-47cdc9e9/68446565-b3bd-4a66-ae69-39de2919838a/net/uplink0-mv/e2739b2e-e11a-4e6c-8921-264a08b2cc17
      pluginVersion: 0.1.4
      pool: all
      selectedByName: true
      shareID: e2739b2e-e11a-4e6c-8921-264a08b2cc17
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/68446565-b3bd-4a66-ae69-39de2919838a/net/uplink0-mv/e2739b2e-e11a-4e6c-8921-264a08b2cc17
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/68446565-b3bd-4a66-ae69-39de2919838a/net/uplink0-mv/e2739b2e-e11a-4e6c-8921-264a08b2cc17
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: 1a:12:c2:27:91:40
        master: null
        mtu: 1500
        name: upli99de-60f7ed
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
        identity: tag:macvlan-47cdc9e9/68446565-b3bd-4a66-ae69-39de2919838a/net/uplink0-mv/e2739b2e-e11a-4e6c-8921-264a08b2cc17
        link: upli99de-60f7ed
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 1a:12:c2:27:91:40
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: e2739b2e-e11a-4e6c-8921-264a08b2cc17
  reservedFor:
  - name: dhcp
    resource: pods
    uid: 16cfa7dd-63df-4ea0-b765-0afa64432526
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: a56dc32c730f20a86674
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-01T20:18:30Z'
  generateName: multus-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"label-zone-a-3408214cc0","shareID":"0a5d65d5-0622-48fb-88cb-53f2dd429e49"}
          : {}
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"a2bcd962-0a26-44f6-9934-c1ba67188930"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: multus-multus-92716
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: multus
    uid: da29749d-50fe-4f15-a34e-f788c3689064
  resourceVersion: '1172'
  uid: 6e5b60c4-1de4-4bf8-963a-c91008c6410f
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
        shareID: a2bcd962-0a26-44f6-9934-c1ba67188930
      - consumedCapacity:
          claims: '1'
        device: label-zone-a-3408214cc0
        driver: net.dragoman.dev
        pool: sandbox
        request: node1
        shareID: 0a5d65d5-0622-48fb-88cb-53f2dd429e49
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:31Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:31Z'
      message: attached to pod default/multus
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.186/24
        detect_conflicts: false
        gateways:
        - 198.18.2.1
        mac: null
        needs_link: false
        routes: []
        shared: false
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.2.186/24
          mac: 0e:e7:12:f3:29:3e
          state:
            name: macv8765-27adc4
            tag: macvlan-47cdc9e9/6e5b60c4-1de4-4bf8-963a-c91008c6410f/net1/macvlan-uplink0-b1e6cdab8c-mv/a2bcd962-0a26-44f6-9934-c1ba67188930
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n3mrefbp/netns/cni-f9eab988-cb4f-4fd0-9ce6-879463544b99
        netnsCookie: 4:4026533016
        podName: multus
        podNamespace: default
        podUID: da29749d-50fe-4f15-a34e-f788c3689064
        sandbox: f34b146247974605b78fe14e4ba2406b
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
        name: macv8765-27adc4
        tag: macvlan-47cdc9e9/6e5b60c4-1de4-4bf8-963a-c91008c6410f/net1/macvlan-uplink0-b1e6cdab8c-mv/a2bcd962-0a26-44f6-9934-c1ba67188930
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv8765-27adc4
        tag: macvlan-47cdc9e9/6e5b60c4-1de4-4bf8-963a-c91008c6410f/net1/macvlan-uplink0-b1e6cdab8c-mv/a2bcd962-0a26-44f6-9934-c1ba67188930
      pluginVersion: 0.1.4
      pool: dragoman.dev/fragments
      shareID: a2bcd962-0a26-44f6-9934-c1ba67188930
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/6e5b60c4-1de4-4bf8-963a-c91008c6410f/net1/macvlan-uplink0-b1e6cdab8c-mv/a2bcd962-0a26-44f6-9934-c1ba67188930
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/6e5b60c4-1de4-4bf8-963a-c91008c6410f/net1/macvlan-uplink0-b1e6cdab8c-mv/a2bcd962-0a26-44f6-9934-c1ba67188930
        ifindex: 27
        kind: macvlan
        linkmode: 0
        mac: 0e:e7:12:f3:29:3e
        master: null
        mtu: 1500
        name: macv8765-27adc4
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
        identity: tag:macvlan-47cdc9e9/6e5b60c4-1de4-4bf8-963a-c91008c6410f/net1/macvlan-uplink0-b1e6cdab8c-mv/a2bcd962-0a26-44f6-9934-c1ba67188930
        link: macv8765-27adc4
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 0e:e7:12:f3:29:3e
      interfaceName: net1
      ips:
      - 198.18.2.186/24
    pool: sandbox
    shareID: a2bcd962-0a26-44f6-9934-c1ba67188930
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:31Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:31Z'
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
      pluginVersion: 0.1.4
      pool: dragoman.dev/fragments
      shareID: 0a5d65d5-0622-48fb-88cb-53f2dd429e49
      target: null
    device: label-zone-a-3408214cc0
    driver: net.dragoman.dev
    pool: sandbox
    shareID: 0a5d65d5-0622-48fb-88cb-53f2dd429e49
  reservedFor:
  - name: multus
    resource: pods
    uid: da29749d-50fe-4f15-a34e-f788c3689064
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:24Z'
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
  name: nic-nic-44d61
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: nic
    uid: c34d014c-ff7c-42dd-b7e1-61497f8123bb
  resourceVersion: '1114'
  uid: a4a82db0-2956-4421-a695-0d941d68d371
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
    - lastTransitionTime: '2027-01-01T20:18:28Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:28Z'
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
            string: 8e:1c:bf:2b:f2:37
          mtu:
            int: 1400
          rdma:
            bool: false
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips: []
          mac: 8e:1c:bf:2b:f2:37
          state: {}
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n3mrefbp/netns/cni-bafb13be-b9cb-4b95-afe9-bdf1d114ec2f
        netnsCookie: 4:4026532603
        podName: nic
        podNamespace: default
        podUID: c34d014c-ff7c-42dd-b7e1-61497f8123bb
        sandbox: 129080bd74414a489ea989a03c5b63c4
      config:
        mtu: 1300
        podIfName: net1
      device: {}
      distribution: dragoman-netdev
      hostLink: spare0
      identity: mac:8e:1c:bf:2b:f2:37
      manager: netdev
      plan: {}
      pluginVersion: 0.1.4
      pool: all
      selectedByName: true
      singleCdiSpec: true
      snapshot:
        addresses:
        - address: 198.18.0.1
          cacheinfo:
            cstamp: 57972
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 57972
          family: 2
          flags: 128
          index: 6
          label: spare0
          local: 198.18.0.1
          prefixlen: 24
          scope: 0
        - address: 2001:db8:1::1
          cacheinfo:
            cstamp: 57972
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 57972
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
        identity: mac:8e:1c:bf:2b:f2:37
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: 8e:1c:bf:2b:f2:37
        master: null
        mtu: 1400
        name: spare0
        neighbours:
        - cacheinfo:
            ndm_confirmed: 3317
            ndm_refcnt: 0
            ndm_updated: 3317
            ndm_used: 3317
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
        identity: mac:8e:1c:bf:2b:f2:37
        link: spare0
    device: nic-spare0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 8e:1c:bf:2b:f2:37
      interfaceName: net1
    pool: sandbox
  reservedFor:
  - name: nic
    resource: pods
    uid: c34d014c-ff7c-42dd-b7e1-61497f8123bb
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:24Z'
  generateName: pool-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"99790a9b-837d-44d4-9375-7ed7f00d21c4"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: pool-nic-942fa
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: pool
    uid: e8ef24a3-2404-49a6-9795-60fd1ffbbc75
  resourceVersion: '1123'
  uid: 9add7a0f-2439-4914-828b-034474e06745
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
        shareID: 99790a9b-837d-44d4-9375-7ed7f00d21c4
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:28Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:28Z'
      message: attached to pod default/pool
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.51.100.6/29
        detect_conflicts: false
        gateways:
        - 198.51.100.1
        mac: null
        needs_link: false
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.51.100.6/29
          mac: 9a:ee:ce:93:6f:01
          state:
            name: upli9fa3-8b1274
            tag: macvlan-47cdc9e9/9add7a0f-2439-4914-828b-034474e06745/net/uplink0-mv/99790a9b-837d-44d4-9375-7ed7f00d21c4
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n3mrefbp/netns/cni-7342a35c-b364-4ffd-a19f-e15e81664483
        netnsCookie: 4:4026532872
        podName: pool
        podNamespace: default
        podUID: e8ef24a3-2404-49a6-9795-60fd1ffbbc75
        sandbox: f54f24832fe84a00bbf36c9adf45e80c
      config:
        addressFrom:
          pool: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli9fa3-8b1274
        tag: macvlan-47cdc9e9/9add7a0f-2439-4914-828b-034474e06745/net/uplink0-mv/99790a9b-837d-44d4-9375-7ed7f00d21c4
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli9fa3-8b1274
        tag: macvlan-47cdc9e9/9add7a0f-2439-4914-828b-034474e06745/net/uplink0-mv/99790a9b-837d-44d4-9375-7ed7f00d21c4
      pluginVersion: 0.1.4
      pool: all
      selectedByName: true
      shareID: 99790a9b-837d-44d4-9375-7ed7f00d21c4
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/9add7a0f-2439-4914-828b-034474e06745/net/uplink0-mv/99790a9b-837d-44d4-9375-7ed7f00d21c4
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/9add7a0f-2439-4914-828b-034474e06745/net/uplink0-mv/99790a9b-837d-44d4-9375-7ed7f00d21c4
        ifindex: 19
        kind: macvlan
        linkmode: 0
        mac: 9a:ee:ce:93:6f:01
        master: null
        mtu: 1500
        name: upli9fa3-8b1274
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
        identity: tag:macvlan-47cdc9e9/9add7a0f-2439-4914-828b-034474e06745/net/uplink0-mv/99790a9b-837d-44d4-9375-7ed7f00d21c4
        link: upli9fa3-8b1274
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 9a:ee:ce:93:6f:01
      interfaceName: net1
      ips:
      - 198.51.100.6/29
    pool: sandbox
    shareID: 99790a9b-837d-44d4-9375-7ed7f00d21c4
  reservedFor:
  - name: pool
    resource: pods
    uid: e8ef24a3-2404-49a6-9795-60fd1ffbbc75
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:24Z'
  generateName: reached-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"2d1fd657-97ff-4635-a971-6dac669e1405"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: reached-nic-f748f
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: reached
    uid: 79aef356-def3-4f1e-9355-dba1eb236d1c
  resourceVersion: '1119'
  uid: 48ef4912-927f-4084-b1d9-a584f74d4ba6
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
        shareID: 2d1fd657-97ff-4635-a971-6dac669e1405
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:28Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:28Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.5.5/24
          - 2001:db8:2::5/64
          mac: 9e:d0:3d:d5:f4:14
          state:
            name: uplief71-120134
            tag: macvlan-47cdc9e9/48ef4912-927f-4084-b1d9-a584f74d4ba6/net/uplink0-mv/2d1fd657-97ff-4635-a971-6dac669e1405
        bootID: 39910549-d880-4f58-934e-95c559628bc2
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
        netns: /tmp/dragoman-n3mrefbp/netns/cni-456b1db0-6cc3-4288-be77-cc91c33896da
        netnsCookie: 4:4026532736
        podName: reached
        podNamespace: default
        podUID: 79aef356-def3-4f1e-9355-dba1eb236d1c
        sandbox: 83b4dfbf36ab4e289f41745341a07442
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
        name: uplief71-120134
        tag: macvlan-47cdc9e9/48ef4912-927f-4084-b1d9-a584f74d4ba6/net/uplink0-mv/2d1fd657-97ff-4635-a971-6dac669e1405
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplief71-120134
        tag: macvlan-47cdc9e9/48ef4912-927f-4084-b1d9-a584f74d4ba6/net/uplink0-mv/2d1fd657-97ff-4635-a971-6dac669e1405
      pluginVersion: 0.1.4
      pool: all
      selectedByName: true
      shareID: 2d1fd657-97ff-4635-a971-6dac669e1405
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/48ef4912-927f-4084-b1d9-a584f74d4ba6/net/uplink0-mv/2d1fd657-97ff-4635-a971-6dac669e1405
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/48ef4912-927f-4084-b1d9-a584f74d4ba6/net/uplink0-mv/2d1fd657-97ff-4635-a971-6dac669e1405
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: 9e:d0:3d:d5:f4:14
        master: null
        mtu: 1500
        name: uplief71-120134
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
        identity: tag:macvlan-47cdc9e9/48ef4912-927f-4084-b1d9-a584f74d4ba6/net/uplink0-mv/2d1fd657-97ff-4635-a971-6dac669e1405
        link: uplief71-120134
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 9e:d0:3d:d5:f4:14
      interfaceName: net1
      ips:
      - 198.18.5.5/24
      - 2001:db8:2::5/64
    pool: sandbox
    shareID: 2d1fd657-97ff-4635-a971-6dac669e1405
  reservedFor:
  - name: reached
    resource: pods
    uid: 79aef356-def3-4f1e-9355-dba1eb236d1c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:31Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"a6eb8a48-7271-4bd9-b1ec-105958251e6f"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-529c1
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: d600df65-967d-4454-a7d2-d5b5c76633c1
  resourceVersion: '1185'
  uid: cb1ca42e-b9e3-45d9-9b25-d53afaa5117e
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
        shareID: a6eb8a48-7271-4bd9-b1ec-105958251e6f
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:31Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:31Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.70/24
        - 2001:db8:4:0:4bc2:919d:a535:62f1/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: false
        state:
          pool: guests
          reservation: default.web.lan.a2a3bd7899bf
          reservationSpec:
            device: VirtualMachineInstance web
            mac: a6:ae:a9:24:6a:ff
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: c726bf3e-f364-4461-b251-d26ce1a7d5c5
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.4.70/24
          - 2001:db8:4:0:4bc2:919d:a535:62f1/64
          mac: 16:19:99:e8:e6:d8
          state:
            name: upli4a96-40c660
            tag: macvlan-47cdc9e9/cb1ca42e-b9e3-45d9-9b25-d53afaa5117e/net/uplink0-mv/a6eb8a48-7271-4bd9-b1ec-105958251e6f
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n3mrefbp/netns/cni-7d5d8315-0535-48e5-ac46-a740499e324e
        netnsCookie: 4:4026533085
        podName: source
        podNamespace: default
        podUID: d600df65-967d-4454-a7d2-d5b5c76633c1
        sandbox: a7b9de65b5ea48e4941b221a4ba21815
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
        name: upli4a96-40c660
        tag: macvlan-47cdc9e9/cb1ca42e-b9e3-45d9-9b25-d53afaa5117e/net/uplink0-mv/a6eb8a48-7271-4bd9-b1ec-105958251e6f
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli4a96-40c660
        tag: macvlan-47cdc9e9/cb1ca42e-b9e3-45d9-9b25-d53afaa5117e/net/uplink0-mv/a6eb8a48-7271-4bd9-b1ec-105958251e6f
      pluginVersion: 0.1.4
      pool: all
      selectedByName: true
      shareID: a6eb8a48-7271-4bd9-b1ec-105958251e6f
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/cb1ca42e-b9e3-45d9-9b25-d53afaa5117e/net/uplink0-mv/a6eb8a48-7271-4bd9-b1ec-105958251e6f
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/cb1ca42e-b9e3-45d9-9b25-d53afaa5117e/net/uplink0-mv/a6eb8a48-7271-4bd9-b1ec-105958251e6f
        ifindex: 29
        kind: macvlan
        linkmode: 0
        mac: 16:19:99:e8:e6:d8
        master: null
        mtu: 1500
        name: upli4a96-40c660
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
        identity: tag:macvlan-47cdc9e9/cb1ca42e-b9e3-45d9-9b25-d53afaa5117e/net/uplink0-mv/a6eb8a48-7271-4bd9-b1ec-105958251e6f
        link: upli4a96-40c660
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 16:19:99:e8:e6:d8
      interfaceName: net1
      ips:
      - 198.18.4.70/24
      - 2001:db8:4:0:4bc2:919d:a535:62f1/64
    pool: sandbox
    shareID: a6eb8a48-7271-4bd9-b1ec-105958251e6f
  reservedFor:
  - name: source
    resource: pods
    uid: d600df65-967d-4454-a7d2-d5b5c76633c1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"e78a6b3c-21ee-486f-9118-1165831910e7"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: stable
  namespace: default
  resourceVersion: '1130'
  uid: 01c04c58-7cc0-4be2-bfb4-9255b886028d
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
        shareID: e78a6b3c-21ee-486f-9118-1165831910e7
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:28Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:28Z'
      message: attached to pod default/stable
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.59/24
        detect_conflicts: false
        gateways: []
        mac: 06:a5:ee:3d:49:8c
        needs_link: false
        routes: []
        shared: false
        state:
          network: blue
          pool: stable
          reservation: default.stable.624c93b68244
          reservationSpec:
            device: net/0
            mac: 06:a5:ee:3d:49:8c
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.1.59/24
          mac: 06:a5:ee:3d:49:8c
          state:
            name: upli9b7e-f40c4a
            tag: macvlan-47cdc9e9/01c04c58-7cc0-4be2-bfb4-9255b886028d/net/uplink0-mv/e78a6b3c-21ee-486f-9118-1165831910e7
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n3mrefbp/netns/cni-97cd9e5c-38bf-4188-8d6e-77912481cde7
        netnsCookie: 4:4026532940
        podName: stable
        podNamespace: default
        podUID: fa87a7e5-77a1-414e-9c4c-c2abfbd35587
        sandbox: d9ab4796d27245cab656f4991d8f5732
      config:
        addressFrom:
          pool: stable
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli9b7e-f40c4a
        tag: macvlan-47cdc9e9/01c04c58-7cc0-4be2-bfb4-9255b886028d/net/uplink0-mv/e78a6b3c-21ee-486f-9118-1165831910e7
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli9b7e-f40c4a
        tag: macvlan-47cdc9e9/01c04c58-7cc0-4be2-bfb4-9255b886028d/net/uplink0-mv/e78a6b3c-21ee-486f-9118-1165831910e7
      pluginVersion: 0.1.4
      pool: all
      selectedByName: true
      shareID: e78a6b3c-21ee-486f-9118-1165831910e7
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/01c04c58-7cc0-4be2-bfb4-9255b886028d/net/uplink0-mv/e78a6b3c-21ee-486f-9118-1165831910e7
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/01c04c58-7cc0-4be2-bfb4-9255b886028d/net/uplink0-mv/e78a6b3c-21ee-486f-9118-1165831910e7
        ifindex: 24
        kind: macvlan
        linkmode: 0
        mac: d6:7f:c0:bf:df:24
        master: null
        mtu: 1500
        name: upli9b7e-f40c4a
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
        identity: tag:macvlan-47cdc9e9/01c04c58-7cc0-4be2-bfb4-9255b886028d/net/uplink0-mv/e78a6b3c-21ee-486f-9118-1165831910e7
        link: upli9b7e-f40c4a
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 06:a5:ee:3d:49:8c
      interfaceName: net1
      ips:
      - 198.18.1.59/24
    pool: sandbox
    shareID: e78a6b3c-21ee-486f-9118-1165831910e7
  reservedFor:
  - name: stable
    resource: pods
    uid: fa87a7e5-77a1-414e-9c4c-c2abfbd35587
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:31Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"fc0a2920-3b97-4885-8cb0-970c77a68f57"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-61755
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: 0d27a05b-610d-44cd-8079-50c18ad2dd0e
  resourceVersion: '1196'
  uid: c7e5124d-5fe5-4d13-a829-7b264adbeae4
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
        shareID: fc0a2920-3b97-4885-8cb0-970c77a68f57
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:32Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:32Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.70/24
        - 2001:db8:4:0:4bc2:919d:a535:62f1/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: true
        state:
          pool: guests
          reservation: default.web.lan.a2a3bd7899bf
          reservationSpec:
            device: VirtualMachineInstance web
            mac: a6:ae:a9:24:6a:ff
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: c726bf3e-f364-4461-b251-d26ce1a7d5c5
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.4.70/24
          - 2001:db8:4:0:4bc2:919d:a535:62f1/64
          mac: aa:53:00:69:be:46
          state:
            name: uplib2dd-d105eb
            tag: macvlan-47cdc9e9/c7e5124d-5fe5-4d13-a829-7b264adbeae4/net/uplink0-mv/fc0a2920-3b97-4885-8cb0-970c77a68f57
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-n3mrefbp/netns/cni-ab737ff3-4b01-439a-a3dd-9a6b86903147
        netnsCookie: 4:4026533154
        podName: target
        podNamespace: default
        podUID: 0d27a05b-610d-44cd-8079-50c18ad2dd0e
        sandbox: b518c27f8c754595b1b57fa3eeb30558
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
        name: uplib2dd-d105eb
        tag: macvlan-47cdc9e9/c7e5124d-5fe5-4d13-a829-7b264adbeae4/net/uplink0-mv/fc0a2920-3b97-4885-8cb0-970c77a68f57
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplib2dd-d105eb
        tag: macvlan-47cdc9e9/c7e5124d-5fe5-4d13-a829-7b264adbeae4/net/uplink0-mv/fc0a2920-3b97-4885-8cb0-970c77a68f57
      pluginVersion: 0.1.4
      pool: all
      selectedByName: true
      shareID: fc0a2920-3b97-4885-8cb0-970c77a68f57
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/c7e5124d-5fe5-4d13-a829-7b264adbeae4/net/uplink0-mv/fc0a2920-3b97-4885-8cb0-970c77a68f57
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/c7e5124d-5fe5-4d13-a829-7b264adbeae4/net/uplink0-mv/fc0a2920-3b97-4885-8cb0-970c77a68f57
        ifindex: 31
        kind: macvlan
        linkmode: 0
        mac: aa:53:00:69:be:46
        master: null
        mtu: 1500
        name: uplib2dd-d105eb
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
        identity: tag:macvlan-47cdc9e9/c7e5124d-5fe5-4d13-a829-7b264adbeae4/net/uplink0-mv/fc0a2920-3b97-4885-8cb0-970c77a68f57
        link: uplib2dd-d105eb
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: aa:53:00:69:be:46
      interfaceName: net1
      ips:
      - 198.18.4.70/24
      - 2001:db8:4:0:4bc2:919d:a535:62f1/64
    pool: sandbox
    shareID: fc0a2920-3b97-4885-8cb0-970c77a68f57
  reservedFor:
  - name: target
    resource: pods
    uid: 0d27a05b-610d-44cd-8079-50c18ad2dd0e
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    dragoman.dev/network: lan
    dragoman.dev/selector: app=db
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1044'
  uid: 0c045a21-28ce-453f-8552-0972d4e23df9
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
  - 198.18.2.186
  conditions:
    ready: true
    serving: false
    terminating: false
  nodeName: sandbox
  targetRef:
    kind: Pod
    name: multus
    namespace: default
    uid: da29749d-50fe-4f15-a34e-f788c3689064
kind: EndpointSlice
metadata:
  creationTimestamp: '2027-01-01T20:18:31Z'
  generation: 1
  labels:
    endpointslice.kubernetes.io/managed-by: endpoints.dragoman.dev
    kubernetes.io/service-name: lan
    service.kubernetes.io/headless: ''
  name: lan-e1f388fe-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Service
    name: lan
    uid: 0c045a21-28ce-453f-8552-0972d4e23df9
  resourceVersion: '1174'
  uid: 51162a6a-4481-40e8-bd50-081d2b83c3d7
ports: []
---
apiVersion: k8s.cni.cncf.io/v1alpha1
kind: IPAMClaim
metadata:
  creationTimestamp: '2027-01-01T20:18:31Z'
  generation: 1
  name: web.lan
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachine
    name: web
    uid: VirtualMachine
  resourceVersion: '1178'
  uid: c726bf3e-f364-4461-b251-d26ce1a7d5c5
spec:
  interface: net1
  network: guests
status:
  ips:
  - 198.18.4.70/24
  - 2001:db8:4:0:4bc2:919d:a535:62f1/64
  ownerPod:
    name: source
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/origin: network default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-lan-ffe960de9f
  resourceVersion: '1180'
  uid: d488af3f-b8a2-4a6c-b8c0-99b082ef6f14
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
  - lastTransitionTime: '2027-01-01T20:18:25Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-01T20:18:25Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 252
  observedGeneration: 1
  otherGateways: []
  size: 253
  unclaimed: 251
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: guests
  resourceVersion: '1181'
  uid: f2bae755-08d0-44cb-9d68-14f7b3f8095c
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
status:
  conditions:
  - lastTransitionTime: '2027-01-01T20:18:25Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-01T20:18:25Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 253
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: stable
  resourceVersion: '1144'
  uid: 6d2b6be4-e798-4cd8-b7d9-e30bddf51867
spec:
  network: blue
  ranges:
  - cidr: 198.18.1.0/24
    start: 198.18.1.10
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-01T20:18:25Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-01T20:18:25Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 244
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
  creationTimestamp: '2027-01-01T20:18:24Z'
  generation: 1
  name: storage
  resourceVersion: '1145'
  uid: 4a3350a8-9fd9-40b3-95a6-250298c3d5d0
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
  - lastTransitionTime: '2027-01-01T20:18:25Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-01T20:18:25Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 3
  observedGeneration: 1
  otherGateways: []
  size: 4
  unclaimed: 3
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-01T20:18:27Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.stable.624c93b68244
  resourceVersion: '1108'
  uid: f54e7060-6c00-4578-942b-b3448bae72f3
spec:
  addresses:
  - 198.18.1.59@blue
  device: net/0
  lease: 79f79fb942cb0fb5171291568c1d242e
  mac: 06:a5:ee:3d:49:8c
  namespace: default
  nodeName: sandbox
  nonce: f5ae363897e0548d
  owner:
    kind: ResourceClaim
    name: stable
  podName: stable
  podUID: fa87a7e5-77a1-414e-9c4c-c2abfbd35587
  pool: stable
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-01T20:18:31Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.lan.a2a3bd7899bf
  resourceVersion: '1192'
  uid: dd0551fb-56f5-41dc-9300-f631ba55ed42
spec:
  addresses:
  - 198.18.4.70
  - 2001:db8:4:0:4bc2:919d:a535:62f1
  device: VirtualMachineInstance web
  instance: VirtualMachineInstance
  lease: dd5b41a9c291a41b389e30cbb191ea8f
  mac: a6:ae:a9:24:6a:ff
  namespace: default
  nodeName: sandbox
  nonce: 0b754634434d117b
  owner:
    kind: IPAMClaim
    name: web.lan
    uid: c726bf3e-f364-4461-b251-d26ce1a7d5c5
  podName: source
  podUID: d600df65-967d-4454-a7d2-d5b5c76633c1
  pool: guests
  second:
    instance: VirtualMachineInstance
    lease: e171f68ab801e5fdf3f5c1f384566167
    nodeName: sandbox
    podName: target
    podUID: 0d27a05b-610d-44cd-8079-50c18ad2dd0e
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-01T20:18:27Z'
  generation: 1
  labels:
    dragoman.dev/holder: a83a34587390284008390ba3b763d3f0.named
    dragoman.dev/segment: 5b7714e1d96ce0b944fb99c9398282ba
  name: 198.18.1.59-32.blue
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.stable.624c93b68244
    uid: f54e7060-6c00-4578-942b-b3448bae72f3
  resourceVersion: '1107'
  uid: 389d333b-69b7-408a-9c86-dbb8ec37a2aa
spec:
  cidr: 198.18.1.59/32@blue
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-01T20:18:30Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.186-31
  resourceVersion: '1156'
  uid: b9c17cd8-935f-47e2-8a16-81180d5e1afd
spec:
  cidr: 198.18.2.186/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-01T20:18:31Z'
  generation: 1
  labels:
    dragoman.dev/holder: dd7a32cc7aa5df89e336af748577e86b
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.70-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.a2a3bd7899bf
    uid: dd0551fb-56f5-41dc-9300-f631ba55ed42
  resourceVersion: '1175'
  uid: 300b29f2-88c0-44f6-8806-092569f4304a
spec:
  cidr: 198.18.4.70/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-01T20:18:27Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.51.100.0-24
  name: 198.51.100.6-32
  resourceVersion: '1105'
  uid: 3b03a5b8-0991-48b5-a505-43fa2507da69
spec:
  cidr: 198.51.100.6/32
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-01T20:18:31Z'
  generation: 1
  labels:
    dragoman.dev/holder: dd7a32cc7aa5df89e336af748577e86b
    dragoman.dev/segment: 2001.0db8.0004.0000.4bc2.919d.a535.6200-120
  name: 2001.0db8.0004.0000.4bc2.919d.a535.62f1-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.a2a3bd7899bf
    uid: dd0551fb-56f5-41dc-9300-f631ba55ed42
  resourceVersion: '1176'
  uid: a586301b-4f65-45e5-9ac7-a460d7d19123
spec:
  cidr: 2001:db8:4:0:4bc2:919d:a535:62f1/128
  nodeName: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2027-01-01T20:18:30Z'
  generation: 1
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1157'
  uid: 43119909-c115-4c29-9349-30f3077e39c9
spec:
  allocations:
    '186':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.186
  creationTimestamp: '2027-01-01T20:18:30Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.186
  namespace: kube-system
  resourceVersion: '1158'
  uid: 4d1e6703-3c89-4e4a-bde6-93dbeccb454e
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
