apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-05T06:08:52Z'
  generation: 1
  labels:
    example.com/zone: a
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1003'
  uid: 6cc7881a-f4b7-423e-ae2e-989ed6fef950
---
apiVersion: dragoman.dev/v1alpha1
kind: ClusterConfig
metadata:
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: all
  resourceVersion: '1127'
  uid: 62b151da-7e8b-440e-a59d-3698bae71a79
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
  - lastTransitionTime: '2027-01-05T06:09:00Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-05T06:09:01Z'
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: sandbox
  resourceVersion: '1129'
  uid: 29807e59-f51f-4243-8129-626e32c731ca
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
  - lastTransitionTime: '2027-01-05T06:09:00Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-05T06:09:01Z'
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    observedGeneration: 1
    reason: DevicesNotOffered
    status: 'False'
    type: Healthy
  devices:
    discovered: 8
    inUse: 3
    published: 7
    unhealthy: 1
  observedGeneration: 1
  pools:
  - devices: 5
    inUse: 3
    name: all
    percentUsed: 26
    unhealthy: 1
  - devices: 2
    inUse: 0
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
  creationTimestamp: '2027-01-05T06:08:56Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 6cc7881a-f4b7-423e-ae2e-989ed6fef950
  resourceVersion: '1131'
  uid: a2d3cfd2-319a-49b4-a18b-21ed5efa35a9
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
      version: 0.1.7
    - packages:
        link_group: dragoman-link_group
      state: loaded
      version: 1.2.3
    pools:
    - name: all
    - name: dragoman.dev/fragments
    stops: []
  chainTime: '2027-01-05T06:09:02Z'
  conditions:
  - lastTransitionTime: '2027-01-05T06:09:01Z'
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
  renewTime: '2027-01-05T06:09:02Z'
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1144'
  uid: b14939c3-b330-4610-932c-b6c6c12180e4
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
    dragoman.dev/precedence: 2027-01-05T06:08:59Z default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-lan-0f467acfac
  resourceVersion: '1058'
  uid: d64eb694-eb72-4c7d-b7a2-342bad9139e7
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: bridge
  resourceVersion: '1016'
  uid: 2b1a3531-4372-454a-95c3-ea9496ee284d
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: cni
  resourceVersion: '1014'
  uid: 1bdfedff-6593-4be8-9af3-0772faa6a486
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: dhcp
  resourceVersion: '1012'
  uid: 7ae7becc-86df-465c-abef-070077abc8a5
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: guest
  resourceVersion: '1019'
  uid: a8a184bd-78f8-48a1-b737-59dce40c8015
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
  creationTimestamp: '2027-01-05T06:09:03Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.lan
  resourceVersion: '1136'
  uid: 5f5c3bd6-7b94-4323-8687-8635fc886523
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
  creationTimestamp: '2027-01-05T06:09:03Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.nodes-default-lan-0b04ce2dbb
  resourceVersion: '1135'
  uid: 1d17ba62-20fe-496a-8a6d-dacc7a579c42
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: nic
  resourceVersion: '1015'
  uid: c1534cd3-1dcb-486a-a634-3fc6e8259658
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: pool
  resourceVersion: '1013'
  uid: ba13974f-8c7a-4acb-94d8-9ad1e6d86534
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: reached
  resourceVersion: '1017'
  uid: 997a735f-92ab-4da5-8202-0b3e08b73f2f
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: stable
  resourceVersion: '1018'
  uid: 2276a3fe-52e5-4a1e-882c-6aab11dad4f5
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: bridge
  namespace: default
  resourceVersion: '1028'
  uid: e452ba47-2459-4541-a46e-4ed32dae9cb2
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: cni
  namespace: default
  resourceVersion: '1024'
  uid: 636da9b5-984c-4ca1-9738-a74e0c6ce665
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: dhcp
  namespace: default
  resourceVersion: '1020'
  uid: b092043e-81dd-4564-a70e-4c21fe17c526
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
  creationTimestamp: '2027-01-05T06:09:04Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1153'
  uid: 343bf7d4-06b5-42e9-b907-c9140d3f829f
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
  creationTimestamp: '2027-01-05T06:09:03Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-1333281795956652
  namespace: default
  resourceVersion: '1137'
  uid: f3c432fc-7269-4140-9485-000af708f064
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: nic
  namespace: default
  resourceVersion: '1026'
  uid: 6e57a232-236f-4ea9-9377-64f74b491683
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: pool
  namespace: default
  resourceVersion: '1022'
  uid: 5c046d9e-d556-4f82-a6ba-36cb45b42986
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: reached
  namespace: default
  resourceVersion: '1030'
  uid: 843af4ea-9e19-428b-9cbf-84467a6b0821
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 2
  name: bridge
  namespace: default
  resourceVersion: '1103'
  uid: e6255200-e92e-4f34-866c-f179fc74b769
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
        resourceID: net.dragoman.dev/guard=4bca35da-ea83-4c22-a942-a3a3f1f584a2.net.local0-port.f5122c97-48e5-4775-9648-1fb2f23858d8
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
    resourceClaimName: bridge-nic-94fff
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 2
  name: cni
  namespace: default
  resourceVersion: '1106'
  uid: 24027728-d4ff-41d0-928d-978873285afc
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
        resourceID: net.dragoman.dev/guard=9d733c5b-99ca-4631-a4f0-c697123c0ff4.net.uplink0-mv.35d558d0-bde3-4a05-8321-6f79bc90bf5a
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
    resourceClaimName: cni-nic-63e8f
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 2
  name: dhcp
  namespace: default
  resourceVersion: '1110'
  uid: 092142b7-b43d-4b4a-9c4a-c98b534a071c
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
        resourceID: net.dragoman.dev/guard=d88008b1-bd4a-418b-b921-d14bae37b7b7.net.uplink0-mv.8337a6d4-7abb-499b-aba9-0f005e5698ba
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
    resourceClaimName: dhcp-nic-1877d
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.9\"\
      \n        ],\n        \"mac\": \"ce:29:2d:a1:ca:29\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.190\"\
      \n        ],\n        \"mac\": \"b2:4c:55:88:f1:4b\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: lan
    multus.dragoman.dev/networks: lan
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 2
  labels:
    app: db
    multus.dragoman.dev/converted: 'true'
  name: multus
  namespace: default
  resourceVersion: '1151'
  uid: d920fc01-ae01-49e7-81f3-7af2ab5ce0d4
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
        resourceID: net.dragoman.dev/device=e81276ee-89e4-4274-8468-194ea0e83779.net1.macvlan-uplink0-b1e6cdab8c-mv.c86fba0a-a61a-40ef-8048-f22a7d92dfa0
      - health: Healthy
        resourceID: net.dragoman.dev/device=e81276ee-89e4-4274-8468-194ea0e83779.node1.label-zone-a-3408214cc0.b80937d8-e818-4fec-9974-2190e77b10e0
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
    resourceClaimName: multus-multus-7495d
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 2
  name: nic
  namespace: default
  resourceVersion: '1116'
  uid: a2d2717c-2147-442c-ac8c-7fa047891e3f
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
        resourceID: net.dragoman.dev/guard=ae1e678e-b00a-4ded-924a-006466103909.net.nic-spare0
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
    resourceClaimName: nic-nic-c4263
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 2
  name: pool
  namespace: default
  resourceVersion: '1119'
  uid: 004b6199-4974-472a-9f18-e8808d223124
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
        resourceID: net.dragoman.dev/guard=f0941fdb-943d-4e35-a920-617b246b3bdb.net.uplink0-mv.1ebbc5f1-36bb-42d1-a245-46810439ecdc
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
    resourceClaimName: pool-nic-76de8
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 2
  name: reached
  namespace: default
  resourceVersion: '1113'
  uid: 6190d0eb-24f6-4808-92f8-f42c3a46bec8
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
        resourceID: net.dragoman.dev/guard=0c3d83ca-042b-4fa8-8e58-9ec00b29330e.net.uplink0-mv.4fb9b873-6f34-4506-b4be-eccbc67db0c4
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
    resourceClaimName: reached-nic-1b5d4
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-05T06:09:04Z'
  generation: 2
  name: source
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1167'
  uid: 47b442cb-9130-4a4f-95ee-1841750aea0b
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
        resourceID: net.dragoman.dev/guard=960e6d41-8a53-408d-ba30-a628682f63ff.net.uplink0-mv.5632e4db-0d5d-44e8-b383-dd21e0d12e91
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
    resourceClaimName: source-nic-658ae
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 2
  name: stable
  namespace: default
  resourceVersion: '1123'
  uid: 934435f9-6b39-469a-b281-dab6a8c76e19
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
        resourceID: net.dragoman.dev/guard=401c54fb-3b7f-46a6-a4cb-c12564631bde.net.uplink0-mv.6970c02d-2cde-4fed-9630-37b2b0fb7783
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
  creationTimestamp: '2027-01-05T06:09:04Z'
  generation: 2
  name: target
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1178'
  uid: 12139566-317b-4acb-838c-8197ce9a6d0d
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
        resourceID: net.dragoman.dev/guard=6d6aa0b1-c0dd-40b4-8e2a-37b7c6c0342d.net.uplink0-mv.d6bb0603-2dc7-4e17-89c3-17ce95d951cc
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
    resourceClaimName: target-nic-ec1af
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:08:59Z'
  generateName: bridge-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"local0-port","shareID":"f5122c97-48e5-4775-9648-1fb2f23858d8"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: bridge-nic-94fff
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: bridge
    uid: e6255200-e92e-4f34-866c-f179fc74b769
  resourceVersion: '1100'
  uid: 4bca35da-ea83-4c22-a942-a3a3f1f584a2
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
        shareID: f5122c97-48e5-4775-9648-1fb2f23858d8
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:09:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:09:01Z'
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
          mac: 02:5a:4f:50:41:e5
          state:
            name: loca7952-a6554e
            tag: bridge-411849ac/4bca35da-ea83-4c22-a942-a3a3f1f584a2/net/local0-port/f5122c97-48e5-4775-9648-1fb2f23858d8
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-v14aikhu/netns/cni-e12f35ca-56bb-42f4-a3fd-24a6c89e1a26
        netnsCookie: 7:4026532249
        podName: bridge
        podNamespace: default
        podUID: e6255200-e92e-4f34-866c-f179fc74b769
        sandbox: 2ab12b45a3e6431592ff9118d400185a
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
        name: loca7952-a6554e
        tag: bridge-411849ac/4bca35da-ea83-4c22-a942-a3a3f1f584a2/net/local0-port/f5122c97-48e5-4775-9648-1fb2f23858d8
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/local0-port
      manager: bridge
      plan:
        name: loca7952-a6554e
        tag: bridge-411849ac/4bca35da-ea83-4c22-a942-a3a3f1f584a2/net/local0-port/f5122c97-48e5-4775-9648-1fb2f23858d8
      pluginVersion: 0.1.7
      pool: all
      private:
        create: true
        vlans: []
      shareID: f5122c97-48e5-4775-9648-1fb2f23858d8
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/4bca35da-ea83-4c22-a942-a3a3f1f584a2/net/local0-port/f5122c97-48e5-4775-9648-1fb2f23858d8
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/4bca35da-ea83-4c22-a942-a3a3f1f584a2/net/local0-port/f5122c97-48e5-4775-9648-1fb2f23858d8
        ifindex: 12
        kind: veth
        linkmode: 0
        mac: 02:5a:4f:50:41:e5
        master: null
        mtu: 1500
        name: loca7952-a6554e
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
        identity: tag:bridge-411849ac/4bca35da-ea83-4c22-a942-a3a3f1f584a2/net/local0-port/f5122c97-48e5-4775-9648-1fb2f23858d8
        link: loca7952-a6554e
    device: local0-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:5a:4f:50:41:e5
      interfaceName: net1
      ips:
      - 198.18.3.2/24
    pool: sandbox
    shareID: f5122c97-48e5-4775-9648-1fb2f23858d8
  reservedFor:
  - name: bridge
    resource: pods
    uid: e6255200-e92e-4f34-866c-f179fc74b769
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:08:59Z'
  generateName: cni-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"35d558d0-bde3-4a05-8321-6f79bc90bf5a"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cni-nic-63e8f
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cni
    uid: 24027728-d4ff-41d0-928d-978873285afc
  resourceVersion: '1120'
  uid: 9d733c5b-99ca-4631-a4f0-c697123c0ff4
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
        shareID: 35d558d0-bde3-4a05-8321-6f79bc90bf5a
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:09:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:09:01Z'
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
          args: IgnoreUnknown=1;K8S_POD_NAMESPACE=default;K8S_POD_NAME=cni;K8S_POD_UID=24027728-d4ff-41d0-928d-978873285afc;K8S_POD_INFRA_CONTAINER_ID=47d5ef082d71443a53a7bbea4d640780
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
          mac: c2:9e:6a:8b:be:3f
          state:
            name: upli9ef7-f37e2d
            tag: macvlan-47cdc9e9/9d733c5b-99ca-4631-a4f0-c697123c0ff4/net/uplink0-mv/35d558d0-bde3-4a05-8321-6f79bc90bf5a
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-v14aikhu/netns/cni-ee819079-c644-4d22-9620-f257808b8d4e
        netnsCookie: 7:4026532377
        podName: cni
        podNamespace: default
        podUID: 24027728-d4ff-41d0-928d-978873285afc
        sandbox: 35ccee02749345199f4cb84e8aa89efa
      config:
        addressFrom:
          cni: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli9ef7-f37e2d
        tag: macvlan-47cdc9e9/9d733c5b-99ca-4631-a4f0-c697123c0ff4/net/uplink0-mv/35d558d0-bde3-4a05-8321-6f79bc90bf5a
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli9ef7-f37e2d
        tag: macvlan-47cdc9e9/9d733c5b-99ca-4631-a4f0-c697123c0ff4/net/uplink0-mv/35d558d0-bde3-4a05-8321-6f79bc90bf5a
      pluginVersion: 0.1.7
      pool: all
      selectedByName: true
      shareID: 35d558d0-bde3-4a05-8321-6f79bc90bf5a
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/9d733c5b-99ca-4631-a4f0-c697123c0ff4/net/uplink0-mv/35d558d0-bde3-4a05-8321-6f79bc90bf5a
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/9d733c5b-99ca-4631-a4f0-c697123c0ff4/net/uplink0-mv/35d558d0-bde3-4a05-8321-6f79bc90bf5a
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: c2:9e:6a:8b:be:3f
        master: null
        mtu: 1500
        name: upli9ef7-f37e2d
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
        identity: tag:macvlan-47cdc9e9/9d733c5b-99ca-4631-a4f0-c697123c0ff4/net/uplink0-mv/35d558d0-bde3-4a05-8321-6f79bc90bf5a
        link: upli9ef7-f37e2d
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c2:9e:6a:8b:be:3f
      interfaceName: net1
      ips:
      - 203.0.113.2/24
    pool: sandbox
    shareID: 35d558d0-bde3-4a05-8321-6f79bc90bf5a
  reservedFor:
  - name: cni
    resource: pods
    uid: 24027728-d4ff-41d0-928d-978873285afc
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:08:59Z'
  generateName: dhcp-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"8337a6d4-7abb-499b-aba9-0f005e5698ba"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: dhcp-nic-1877d
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: dhcp
    uid: 092142b7-b43d-4b4a-9c4a-c98b534a071c
  resourceVersion: '1107'
  uid: d88008b1-bd4a-418b-b921-d14bae37b7b7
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
        shareID: 8337a6d4-7abb-499b-aba9-0f005e5698ba
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:09:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:09:01Z'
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
          mac: da:3d:ce:c0:55:79
          state:
            name: uplia820-8a4bae
            tag: macvlan-47cdc9e9/d88008b1-bd4a-418b-b921-d14bae37b7b7/net/uplink0-mv/8337a6d4-7abb-499b-aba9-0f005e5698ba
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-v14aikhu/netns/cni-0147703c-ec7a-4853-a1ee-f260eeadb938
        netnsCookie: 7:4026532440
        podName: dhcp
        podNamespace: default
        podUID: 092142b7-b43d-4b4a-9c4a-c98b534a071c
        sandbox: 15e502df5bbe4d07b7ee2610f33fba94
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
        name: uplia820-8a4bae
        tag: macvlan-47cdc9e9/d88008b1-bd4a-418b-b921-d14bae37b7b7/net/uplink0-mv/8337a6d4-7abb-499b-aba9-0f005e5698ba
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplia820-8a4bae
        tag: macvlan-47cdc9e9/d88008b1-bd4a-418b-b921-d14bae37b7b7/net/uplink0-mv/8337a6d4-7abb-499b-aba9-0f005e5698ba
      pluginVersion: 0.1.7
      pool: all
      selectedByName: true
      shareID: 8337a6d4-7abb-499b-aba9-0f005e5698ba
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/d88008b1-bd4a-418b-b921-d14bae37b7b7/net/uplink0-mv/8337a6d4-7abb-499b-aba9-0f005e5698ba
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/d88008b1-bd4a-418b-b921-d14bae37b7b7/net/uplink0-mv/8337a6d4-7abb-499b-aba9-0f005e5698ba
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: da:3d:ce:c0:55:79
        master: null
        mtu: 1500
        name: uplia820-8a4bae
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
        identity: tag:macvlan-47cdc9e9/d88008b1-bd4a-418b-b921-d14bae37b7b7/net/uplink0-mv/8337a6d4-7abb-499b-aba9-0f005e5698ba
        link: uplia820-8a4bae
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: da:3d:ce:c0:55:79
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: 8337a6d4-7abb-499b-aba9-0f005e5698ba
  reservedFor:
  - name: dhcp
    resource: pods
    uid: 092142b7-b43d-4b4a-9c4a-c98b534a071c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: a56dc32c730f20a86674
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-05T06:09:03Z'
  generateName: multus-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"label-zone-a-3408214cc0","shareID":"b80937d8-e818-4fec-9974-2190e77b10e0"}
          : {}
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"c86fba0a-a61a-40ef-8048-f22a7d92dfa0"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: multus-multus-7495d
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: multus
    uid: d920fc01-ae01-49e7-81f3-7af2ab5ce0d4
  resourceVersion: '1174'
  uid: e81276ee-89e4-4274-8468-194ea0e83779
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
        shareID: c86fba0a-a61a-40ef-8048-f22a7d92dfa0
      - consumedCapacity:
          claims: '1'
        device: label-zone-a-3408214cc0
        driver: net.dragoman.dev
        pool: sandbox
        request: node1
        shareID: b80937d8-e818-4fec-9974-2190e77b10e0
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:09:04Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:09:04Z'
      message: attached to pod default/multus
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.190/24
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
      allocationDigest: aab8739c7b31bce042be47333ad8a5d4
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.2.190/24
          mac: b2:4c:55:88:f1:4b
          state:
            name: macv9390-e30119
            tag: macvlan-47cdc9e9/e81276ee-89e4-4274-8468-194ea0e83779/net1/macvlan-uplink0-b1e6cdab8c-mv/c86fba0a-a61a-40ef-8048-f22a7d92dfa0
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-v14aikhu/netns/cni-bb0540ef-db08-47bc-a2d9-fc4c31d0f47c
        netnsCookie: 7:4026532715
        podName: multus
        podNamespace: default
        podUID: d920fc01-ae01-49e7-81f3-7af2ab5ce0d4
        sandbox: e4839e08e8664868ae1653809127c238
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
        name: macv9390-e30119
        tag: macvlan-47cdc9e9/e81276ee-89e4-4274-8468-194ea0e83779/net1/macvlan-uplink0-b1e6cdab8c-mv/c86fba0a-a61a-40ef-8048-f22a7d92dfa0
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv9390-e30119
        tag: macvlan-47cdc9e9/e81276ee-89e4-4274-8468-194ea0e83779/net1/macvlan-uplink0-b1e6cdab8c-mv/c86fba0a-a61a-40ef-8048-f22a7d92dfa0
      pluginVersion: 0.1.7
      pool: dragoman.dev/fragments
      shareID: c86fba0a-a61a-40ef-8048-f22a7d92dfa0
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/e81276ee-89e4-4274-8468-194ea0e83779/net1/macvlan-uplink0-b1e6cdab8c-mv/c86fba0a-a61a-40ef-8048-f22a7d92dfa0
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/e81276ee-89e4-4274-8468-194ea0e83779/net1/macvlan-uplink0-b1e6cdab8c-mv/c86fba0a-a61a-40ef-8048-f22a7d92dfa0
        ifindex: 27
        kind: macvlan
        linkmode: 0
        mac: b2:4c:55:88:f1:4b
        master: null
        mtu: 1500
        name: macv9390-e30119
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
        identity: tag:macvlan-47cdc9e9/e81276ee-89e4-4274-8468-194ea0e83779/net1/macvlan-uplink0-b1e6cdab8c-mv/c86fba0a-a61a-40ef-8048-f22a7d92dfa0
        link: macv9390-e30119
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: b2:4c:55:88:f1:4b
      interfaceName: net1
      ips:
      - 198.18.2.190/24
    pool: sandbox
    shareID: c86fba0a-a61a-40ef-8048-f22a7d92dfa0
  - conditions:
    - lastTransitionTime: '2027-01-05T06:09:04Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:09:04Z'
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
      pluginVersion: 0.1.7
      pool: dragoman.dev/fragments
      shareID: b80937d8-e818-4fec-9974-2190e77b10e0
      target: null
    device: label-zone-a-3408214cc0
    driver: net.dragoman.dev
    pool: sandbox
    shareID: b80937d8-e818-4fec-9974-2190e77b10e0
  reservedFor:
  - name: multus
    resource: pods
    uid: d920fc01-ae01-49e7-81f3-7af2ab5ce0d4
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:08:59Z'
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
  name: nic-nic-c4263
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: nic
    uid: a2d2717c-2147-442c-ac8c-7fa047891e3f
  resourceVersion: '1124'
  uid: ae1e678e-b00a-4ded-924a-006466103909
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
    - lastTransitionTime: '2027-01-05T06:09:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:09:01Z'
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
            string: 72:8e:40:0f:28:31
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
          mac: 72:8e:40:0f:28:31
          state: {}
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-v14aikhu/netns/cni-1efc3729-be82-4dd1-aac6-555c8b5b03f9
        netnsCookie: 7:4026532314
        podName: nic
        podNamespace: default
        podUID: a2d2717c-2147-442c-ac8c-7fa047891e3f
        sandbox: d274a319edbe4311bdeba9838b044b4e
      config:
        mtu: 1300
        podIfName: net1
      device: {}
      distribution: dragoman-netdev
      hostLink: spare0
      identity: mac:72:8e:40:0f:28:31
      manager: netdev
      plan: {}
      pluginVersion: 0.1.7
      pool: all
      selectedByName: true
      singleCdiSpec: true
      snapshot:
        addresses:
        - address: 198.18.0.1
          cacheinfo:
            cstamp: 41870
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 41870
          family: 2
          flags: 128
          index: 6
          label: spare0
          local: 198.18.0.1
          prefixlen: 24
          scope: 0
        - address: 2001:db8:1::1
          cacheinfo:
            cstamp: 41870
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 41870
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
        identity: mac:72:8e:40:0f:28:31
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: 72:8e:40:0f:28:31
        master: null
        mtu: 1400
        name: spare0
        neighbours:
        - cacheinfo:
            ndm_confirmed: 860
            ndm_refcnt: 0
            ndm_updated: 860
            ndm_used: 860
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
        identity: mac:72:8e:40:0f:28:31
        link: spare0
    device: nic-spare0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 72:8e:40:0f:28:31
      interfaceName: net1
    pool: sandbox
  reservedFor:
  - name: nic
    resource: pods
    uid: a2d2717c-2147-442c-ac8c-7fa047891e3f
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:08:59Z'
  generateName: pool-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"1ebbc5f1-36bb-42d1-a245-46810439ecdc"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: pool-nic-76de8
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: pool
    uid: 004b6199-4974-472a-9f18-e8808d223124
  resourceVersion: '1126'
  uid: f0941fdb-943d-4e35-a920-617b246b3bdb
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
        shareID: 1ebbc5f1-36bb-42d1-a245-46810439ecdc
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:09:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:09:01Z'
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
      allocationDigest: 6e4491465914866db0d3aecff19c34f0
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.51.100.6/29
          mac: be:14:17:59:9e:a4
          state:
            name: upli8678-973e1a
            tag: macvlan-47cdc9e9/f0941fdb-943d-4e35-a920-617b246b3bdb/net/uplink0-mv/1ebbc5f1-36bb-42d1-a245-46810439ecdc
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-v14aikhu/netns/cni-51f348ec-d1f8-4fed-8bc4-9f0d86933871
        netnsCookie: 7:4026532244
        podName: pool
        podNamespace: default
        podUID: 004b6199-4974-472a-9f18-e8808d223124
        sandbox: 5055544c119b475db035f111835cceb6
      config:
        addressFrom:
          pool: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli8678-973e1a
        tag: macvlan-47cdc9e9/f0941fdb-943d-4e35-a920-617b246b3bdb/net/uplink0-mv/1ebbc5f1-36bb-42d1-a245-46810439ecdc
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli8678-973e1a
        tag: macvlan-47cdc9e9/f0941fdb-943d-4e35-a920-617b246b3bdb/net/uplink0-mv/1ebbc5f1-36bb-42d1-a245-46810439ecdc
      pluginVersion: 0.1.7
      pool: all
      selectedByName: true
      shareID: 1ebbc5f1-36bb-42d1-a245-46810439ecdc
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/f0941fdb-943d-4e35-a920-617b246b3bdb/net/uplink0-mv/1ebbc5f1-36bb-42d1-a245-46810439ecdc
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/f0941fdb-943d-4e35-a920-617b246b3bdb/net/uplink0-mv/1ebbc5f1-36bb-42d1-a245-46810439ecdc
        ifindex: 22
        kind: macvlan
        linkmode: 0
        mac: be:14:17:59:9e:a4
        master: null
        mtu: 1500
        name: upli8678-973e1a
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
        identity: tag:macvlan-47cdc9e9/f0941fdb-943d-4e35-a920-617b246b3bdb/net/uplink0-mv/1ebbc5f1-36bb-42d1-a245-46810439ecdc
        link: upli8678-973e1a
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: be:14:17:59:9e:a4
      interfaceName: net1
      ips:
      - 198.51.100.6/29
    pool: sandbox
    shareID: 1ebbc5f1-36bb-42d1-a245-46810439ecdc
  reservedFor:
  - name: pool
    resource: pods
    uid: 004b6199-4974-472a-9f18-e8808d223124
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:08:59Z'
  generateName: reached-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"4fb9b873-6f34-4506-b4be-eccbc67db0c4"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: reached-nic-1b5d4
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: reached
    uid: 6190d0eb-24f6-4808-92f8-f42c3a46bec8
  resourceVersion: '1125'
  uid: 0c3d83ca-042b-4fa8-8e58-9ec00b29330e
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
        shareID: 4fb9b873-6f34-4506-b4be-eccbc67db0c4
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:09:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:09:01Z'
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
          mac: 56:83:9f:87:42:c2
          state:
            name: uplibaab-f87be6
            tag: macvlan-47cdc9e9/0c3d83ca-042b-4fa8-8e58-9ec00b29330e/net/uplink0-mv/4fb9b873-6f34-4506-b4be-eccbc67db0c4
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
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
        netns: /tmp/dragoman-v14aikhu/netns/cni-2288a43b-a951-4ed7-bc9e-afdf1a3cf7e6
        netnsCookie: 7:4026532509
        podName: reached
        podNamespace: default
        podUID: 6190d0eb-24f6-4808-92f8-f42c3a46bec8
        sandbox: d92c8bdea15a4092a6262404e1e132a9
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
        name: uplibaab-f87be6
        tag: macvlan-47cdc9e9/0c3d83ca-042b-4fa8-8e58-9ec00b29330e/net/uplink0-mv/4fb9b873-6f34-4506-b4be-eccbc67db0c4
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplibaab-f87be6
        tag: macvlan-47cdc9e9/0c3d83ca-042b-4fa8-8e58-9ec00b29330e/net/uplink0-mv/4fb9b873-6f34-4506-b4be-eccbc67db0c4
      pluginVersion: 0.1.7
      pool: all
      selectedByName: true
      shareID: 4fb9b873-6f34-4506-b4be-eccbc67db0c4
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/0c3d83ca-042b-4fa8-8e58-9ec00b29330e/net/uplink0-mv/4fb9b873-6f34-4506-b4be-eccbc67db0c4
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/0c3d83ca-042b-4fa8-8e58-9ec00b29330e/net/uplink0-mv/4fb9b873-6f34-4506-b4be-eccbc67db0c4
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: 56:83:9f:87:42:c2
        master: null
        mtu: 1500
        name: uplibaab-f87be6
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
        identity: tag:macvlan-47cdc9e9/0c3d83ca-042b-4fa8-8e58-9ec00b29330e/net/uplink0-mv/4fb9b873-6f34-4506-b4be-eccbc67db0c4
        link: uplibaab-f87be6
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 56:83:9f:87:42:c2
      interfaceName: net1
      ips:
      - 198.18.5.5/24
      - 2001:db8:2::5/64
    pool: sandbox
    shareID: 4fb9b873-6f34-4506-b4be-eccbc67db0c4
  reservedFor:
  - name: reached
    resource: pods
    uid: 6190d0eb-24f6-4808-92f8-f42c3a46bec8
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:09:04Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"5632e4db-0d5d-44e8-b383-dd21e0d12e91"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-658ae
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: 47b442cb-9130-4a4f-95ee-1841750aea0b
  resourceVersion: '1180'
  uid: 960e6d41-8a53-408d-ba30-a628682f63ff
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
        shareID: 5632e4db-0d5d-44e8-b383-dd21e0d12e91
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:09:04Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:09:04Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.128/24
        - 2001:db8:4:0:3aa3:dfb4:f9a5:2e93/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: false
        state:
          pool: guests
          reservation: default.web.lan.574629bb3163
          reservationSpec:
            device: VirtualMachineInstance web
            mac: 56:53:4b:c0:73:4d
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: 131beb1a-03bb-470e-97f6-214c3dc74f72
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
          - 198.18.4.128/24
          - 2001:db8:4:0:3aa3:dfb4:f9a5:2e93/64
          mac: 2a:81:1c:9e:2b:3e
          state:
            name: upli3255-07ab52
            tag: macvlan-47cdc9e9/960e6d41-8a53-408d-ba30-a628682f63ff/net/uplink0-mv/5632e4db-0d5d-44e8-b383-dd21e0d12e91
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-v14aikhu/netns/cni-aa4a60f4-37ba-4bd1-882d-be6e8ff4a70c
        netnsCookie: 7:4026532782
        podName: source
        podNamespace: default
        podUID: 47b442cb-9130-4a4f-95ee-1841750aea0b
        sandbox: 64b5fbea0ca0473286d9fc07570cada9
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
        name: upli3255-07ab52
        tag: macvlan-47cdc9e9/960e6d41-8a53-408d-ba30-a628682f63ff/net/uplink0-mv/5632e4db-0d5d-44e8-b383-dd21e0d12e91
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli3255-07ab52
        tag: macvlan-47cdc9e9/960e6d41-8a53-408d-ba30-a628682f63ff/net/uplink0-mv/5632e4db-0d5d-44e8-b383-dd21e0d12e91
      pluginVersion: 0.1.7
      pool: all
      selectedByName: true
      shareID: 5632e4db-0d5d-44e8-b383-dd21e0d12e91
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/960e6d41-8a53-408d-ba30-a628682f63ff/net/uplink0-mv/5632e4db-0d5d-44e8-b383-dd21e0d12e91
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/960e6d41-8a53-408d-ba30-a628682f63ff/net/uplink0-mv/5632e4db-0d5d-44e8-b383-dd21e0d12e91
        ifindex: 29
        kind: macvlan
        linkmode: 0
        mac: 2a:81:1c:9e:2b:3e
        master: null
        mtu: 1500
        name: upli3255-07ab52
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
        identity: tag:macvlan-47cdc9e9/960e6d41-8a53-408d-ba30-a628682f63ff/net/uplink0-mv/5632e4db-0d5d-44e8-b383-dd21e0d12e91
        link: upli3255-07ab52
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 2a:81:1c:9e:2b:3e
      interfaceName: net1
      ips:
      - 198.18.4.128/24
      - 2001:db8:4:0:3aa3:dfb4:f9a5:2e93/64
    pool: sandbox
    shareID: 5632e4db-0d5d-44e8-b383-dd21e0d12e91
  reservedFor:
  - name: source
    resource: pods
    uid: 47b442cb-9130-4a4f-95ee-1841750aea0b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"6970c02d-2cde-4fed-9630-37b2b0fb7783"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: stable
  namespace: default
  resourceVersion: '1128'
  uid: 401c54fb-3b7f-46a6-a4cb-c12564631bde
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
        shareID: 6970c02d-2cde-4fed-9630-37b2b0fb7783
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:09:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:09:01Z'
      message: attached to pod default/stable
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.123/24
        detect_conflicts: false
        gateways: []
        mac: 1e:ff:c2:02:7f:35
        needs_link: false
        routes: []
        shared: false
        state:
          network: blue
          pool: stable
          reservation: default.stable.624c93b68244
          reservationSpec:
            device: net/0
            mac: 1e:ff:c2:02:7f:35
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
          - 198.18.1.123/24
          mac: 1e:ff:c2:02:7f:35
          state:
            name: uplib898-08104b
            tag: macvlan-47cdc9e9/401c54fb-3b7f-46a6-a4cb-c12564631bde/net/uplink0-mv/6970c02d-2cde-4fed-9630-37b2b0fb7783
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-v14aikhu/netns/cni-8efd7be4-aa4f-443f-a66a-dbe2232d37dd
        netnsCookie: 7:4026532641
        podName: stable
        podNamespace: default
        podUID: 934435f9-6b39-469a-b281-dab6a8c76e19
        sandbox: a1a6f3ea09604ae6a2f096790a13d1c2
      config:
        addressFrom:
          pool: stable
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: uplib898-08104b
        tag: macvlan-47cdc9e9/401c54fb-3b7f-46a6-a4cb-c12564631bde/net/uplink0-mv/6970c02d-2cde-4fed-9630-37b2b0fb7783
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplib898-08104b
        tag: macvlan-47cdc9e9/401c54fb-3b7f-46a6-a4cb-c12564631bde/net/uplink0-mv/6970c02d-2cde-4fed-9630-37b2b0fb7783
      pluginVersion: 0.1.7
      pool: all
      selectedByName: true
      shareID: 6970c02d-2cde-4fed-9630-37b2b0fb7783
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/401c54fb-3b7f-46a6-a4cb-c12564631bde/net/uplink0-mv/6970c02d-2cde-4fed-9630-37b2b0fb7783
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/401c54fb-3b7f-46a6-a4cb-c12564631bde/net/uplink0-mv/6970c02d-2cde-4fed-9630-37b2b0fb7783
        ifindex: 23
        kind: macvlan
        linkmode: 0
        mac: 4a:d9:9a:52:58:c8
        master: null
        mtu: 1500
        name: uplib898-08104b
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
        identity: tag:macvlan-47cdc9e9/401c54fb-3b7f-46a6-a4cb-c12564631bde/net/uplink0-mv/6970c02d-2cde-4fed-9630-37b2b0fb7783
        link: uplib898-08104b
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 1e:ff:c2:02:7f:35
      interfaceName: net1
      ips:
      - 198.18.1.123/24
    pool: sandbox
    shareID: 6970c02d-2cde-4fed-9630-37b2b0fb7783
  reservedFor:
  - name: stable
    resource: pods
    uid: 934435f9-6b39-469a-b281-dab6a8c76e19
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:09:04Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"d6bb0603-2dc7-4e17-89c3-17ce95d951cc"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-ec1af
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: 12139566-317b-4acb-838c-8197ce9a6d0d
  resourceVersion: '1181'
  uid: 6d6aa0b1-c0dd-40b4-8e2a-37b7c6c0342d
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
        shareID: d6bb0603-2dc7-4e17-89c3-17ce95d951cc
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:09:04Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:09:04Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.128/24
        - 2001:db8:4:0:3aa3:dfb4:f9a5:2e93/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: true
        state:
          pool: guests
          reservation: default.web.lan.574629bb3163
          reservationSpec:
            device: VirtualMachineInstance web
            mac: 56:53:4b:c0:73:4d
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: 131beb1a-03bb-470e-97f6-214c3dc74f72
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
          - 198.18.4.128/24
          - 2001:db8:4:0:3aa3:dfb4:f9a5:2e93/64
          mac: ee:74:7c:b9:c2:76
          state:
            name: uplifebf-2f014e
            tag: macvlan-47cdc9e9/6d6aa0b1-c0dd-40b4-8e2a-37b7c6c0342d/net/uplink0-mv/d6bb0603-2dc7-4e17-89c3-17ce95d951cc
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-v14aikhu/netns/cni-cea01d92-28d6-4705-b6ef-3a34ae08d151
        netnsCookie: 7:4026532849
        podName: target
        podNamespace: default
        podUID: 12139566-317b-4acb-838c-8197ce9a6d0d
        sandbox: e21520d23efd43e1b9d81e7d84796861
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
        name: uplifebf-2f014e
        tag: macvlan-47cdc9e9/6d6aa0b1-c0dd-40b4-8e2a-37b7c6c0342d/net/uplink0-mv/d6bb0603-2dc7-4e17-89c3-17ce95d951cc
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplifebf-2f014e
        tag: macvlan-47cdc9e9/6d6aa0b1-c0dd-40b4-8e2a-37b7c6c0342d/net/uplink0-mv/d6bb0603-2dc7-4e17-89c3-17ce95d951cc
      pluginVersion: 0.1.7
      pool: all
      selectedByName: true
      shareID: d6bb0603-2dc7-4e17-89c3-17ce95d951cc
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/6d6aa0b1-c0dd-40b4-8e2a-37b7c6c0342d/net/uplink0-mv/d6bb0603-2dc7-4e17-89c3-17ce95d951cc
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/6d6aa0b1-c0dd-40b4-8e2a-37b7c6c0342d/net/uplink0-mv/d6bb0603-2dc7-4e17-89c3-17ce95d951cc
        ifindex: 31
        kind: macvlan
        linkmode: 0
        mac: ee:74:7c:b9:c2:76
        master: null
        mtu: 1500
        name: uplifebf-2f014e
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
        identity: tag:macvlan-47cdc9e9/6d6aa0b1-c0dd-40b4-8e2a-37b7c6c0342d/net/uplink0-mv/d6bb0603-2dc7-4e17-89c3-17ce95d951cc
        link: uplifebf-2f014e
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: ee:74:7c:b9:c2:76
      interfaceName: net1
      ips:
      - 198.18.4.128/24
      - 2001:db8:4:0:3aa3:dfb4:f9a5:2e93/64
    pool: sandbox
    shareID: d6bb0603-2dc7-4e17-89c3-17ce95d951cc
  reservedFor:
  - name: target
    resource: pods
    uid: 12139566-317b-4acb-838c-8197ce9a6d0d
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    dragoman.dev/network: lan
    dragoman.dev/selector: app=db
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1036'
  uid: 7a32f979-b00e-4477-8209-3519310831fe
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
  - 198.18.2.190
  conditions:
    ready: true
    serving: false
    terminating: false
  nodeName: sandbox
  targetRef:
    kind: Pod
    name: multus
    namespace: default
    uid: d920fc01-ae01-49e7-81f3-7af2ab5ce0d4
kind: EndpointSlice
metadata:
  creationTimestamp: '2027-01-05T06:09:04Z'
  generation: 1
  labels:
    endpointslice.kubernetes.io/managed-by: endpoints.dragoman.dev
    kubernetes.io/service-name: lan
    service.kubernetes.io/headless: ''
  name: lan-7869e46c-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Service
    name: lan
    uid: 7a32f979-b00e-4477-8209-3519310831fe
  resourceVersion: '1179'
  uid: b04c3697-c550-486f-a761-eac6fe70eda9
ports: []
---
apiVersion: k8s.cni.cncf.io/v1alpha1
kind: IPAMClaim
metadata:
  creationTimestamp: '2027-01-05T06:09:04Z'
  generation: 1
  name: web.lan
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachine
    name: web
    uid: VirtualMachine
  resourceVersion: '1164'
  uid: 131beb1a-03bb-470e-97f6-214c3dc74f72
spec:
  interface: net1
  network: guests
status:
  ips:
  - 198.18.4.128/24
  - 2001:db8:4:0:3aa3:dfb4:f9a5:2e93/64
  ownerPod:
    name: source
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/origin: network default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-lan-ffe960de9f
  resourceVersion: '1062'
  uid: e396c8b2-2225-4fd2-a91a-12a94680185e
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
  - lastTransitionTime: '2027-01-05T06:09:00Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-05T06:09:00Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  observedGeneration: 1
  otherGateways: []
  size: 253
  unclaimed: 253
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: guests
  resourceVersion: '1061'
  uid: 24e8d3b3-7333-4e55-9514-4d60d48cb102
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
status:
  conditions:
  - lastTransitionTime: '2027-01-05T06:09:00Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-05T06:09:00Z'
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: stable
  resourceVersion: '1132'
  uid: 664975fb-4fec-4b8b-85cc-6144da52a82c
spec:
  network: blue
  ranges:
  - cidr: 198.18.1.0/24
    start: 198.18.1.10
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-05T06:09:00Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-05T06:09:00Z'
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
  creationTimestamp: '2027-01-05T06:08:59Z'
  generation: 1
  name: storage
  resourceVersion: '1133'
  uid: f5937115-d763-4fe2-b1e6-bbf1945499b1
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
  - lastTransitionTime: '2027-01-05T06:09:00Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-05T06:09:00Z'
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
  creationTimestamp: '2027-01-05T06:09:01Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.stable.624c93b68244
  resourceVersion: '1098'
  uid: 65762273-7960-4e77-8f59-ae4f5bc5764e
spec:
  addresses:
  - 198.18.1.123@blue
  device: net/0
  lease: 0b12b4db4e0bb8f602adcd9da0fc5e1d
  mac: 1e:ff:c2:02:7f:35
  namespace: default
  nodeName: sandbox
  nonce: 3b79748449b21b89
  owner:
    kind: ResourceClaim
    name: stable
  podName: stable
  podUID: 934435f9-6b39-469a-b281-dab6a8c76e19
  pool: stable
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-05T06:09:04Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.lan.574629bb3163
  resourceVersion: '1175'
  uid: 4a0993f8-e0fd-4143-ba4c-7e1ef9703892
spec:
  addresses:
  - 198.18.4.128
  - 2001:db8:4:0:3aa3:dfb4:f9a5:2e93
  device: VirtualMachineInstance web
  instance: VirtualMachineInstance
  lease: 0ad3c9ac527f883a5afe4f7d5ae5e803
  mac: 56:53:4b:c0:73:4d
  namespace: default
  nodeName: sandbox
  nonce: af50ad09059d2c73
  owner:
    kind: IPAMClaim
    name: web.lan
    uid: 131beb1a-03bb-470e-97f6-214c3dc74f72
  podName: source
  podUID: 47b442cb-9130-4a4f-95ee-1841750aea0b
  pool: guests
  second:
    instance: VirtualMachineInstance
    lease: 7628c7c56d6d3e92ed7ece141ba24b31
    nodeName: sandbox
    podName: target
    podUID: 12139566-317b-4acb-838c-8197ce9a6d0d
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-05T06:09:01Z'
  generation: 1
  labels:
    dragoman.dev/holder: 5f5e2093944e9f67c27cec7cfaed0039.named
    dragoman.dev/segment: 5b7714e1d96ce0b944fb99c9398282ba
  name: 198.18.1.123-32.blue
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.stable.624c93b68244
    uid: 65762273-7960-4e77-8f59-ae4f5bc5764e
  resourceVersion: '1097'
  uid: 837e2323-2da9-4f9d-83a7-543d37cc1075
spec:
  cidr: 198.18.1.123/32@blue
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-05T06:09:03Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.190-31
  resourceVersion: '1145'
  uid: c9d6aed4-e555-4e41-83a9-7c5f4f651863
spec:
  cidr: 198.18.2.190/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-05T06:09:04Z'
  generation: 1
  labels:
    dragoman.dev/holder: 7df4ec6d3148e7b6f25aea6073eb1859
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.128-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.574629bb3163
    uid: 4a0993f8-e0fd-4143-ba4c-7e1ef9703892
  resourceVersion: '1161'
  uid: 9f1f032d-79d3-40f8-a748-ab010e23753e
spec:
  cidr: 198.18.4.128/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-05T06:09:01Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.51.100.0-24
  name: 198.51.100.6-32
  resourceVersion: '1095'
  uid: 5c21a8b0-e785-458a-b993-a629bd5e4a2b
spec:
  cidr: 198.51.100.6/32
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-05T06:09:04Z'
  generation: 1
  labels:
    dragoman.dev/holder: 7df4ec6d3148e7b6f25aea6073eb1859
    dragoman.dev/segment: 2001.0db8.0004.0000.3aa3.dfb4.f9a5.2e00-120
  name: 2001.0db8.0004.0000.3aa3.dfb4.f9a5.2e93-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.574629bb3163
    uid: 4a0993f8-e0fd-4143-ba4c-7e1ef9703892
  resourceVersion: '1162'
  uid: fedd621c-3d8b-4ae5-865d-9c9f1d8b6cb0
spec:
  cidr: 2001:db8:4:0:3aa3:dfb4:f9a5:2e93/128
  nodeName: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2027-01-05T06:09:04Z'
  generation: 1
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1146'
  uid: 772ffc82-3f44-4954-839c-cf29ab91f6c1
spec:
  allocations:
    '190':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.190
  creationTimestamp: '2027-01-05T06:09:04Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.190
  namespace: kube-system
  resourceVersion: '1147'
  uid: 6982029f-9094-460e-b65a-b48eb043dcfe
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
