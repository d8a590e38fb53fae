apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-03T07:47:44Z'
  generation: 1
  labels:
    example.com/zone: a
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1003'
  uid: 29678c69-c040-467e-b2fb-7b8d42b1f541
---
apiVersion: dragoman.dev/v1alpha1
kind: ClusterConfig
metadata:
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: all
  resourceVersion: '1094'
  uid: bab2059c-7671-4e06-9a41-3899ae9b70cd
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
  - lastTransitionTime: '2027-01-03T07:48:03Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-03T07:48:04Z'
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
  creationTimestamp: '2027-01-03T07:48:02Z'
  generation: 1
  name: sandbox
  resourceVersion: '1169'
  uid: 171de829-c1f7-4659-8b26-0e8a35a0923c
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
  - lastTransitionTime: '2027-01-03T07:48:02Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-03T07:48:04Z'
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
  creationTimestamp: '2027-01-03T07:47:52Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 29678c69-c040-467e-b2fb-7b8d42b1f541
  resourceVersion: '1100'
  uid: 2ccdf04c-be77-49e2-96ff-eb29589e3986
spec:
  driver: net.dragoman.dev
  nodeName: sandbox
status:
  chain:
    in_pod: true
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
      version: 0.1.5
    - packages:
        link_group: dragoman-link_group
      state: loaded
      version: 1.2.3
    pools:
    - name: all
    - name: dragoman.dev/fragments
    stops: []
  chainTime: '2027-01-03T07:48:05Z'
  conditions:
  - lastTransitionTime: '2027-01-03T07:48:04Z'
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
  renewTime: '2027-01-03T07:48:05Z'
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1146'
  uid: d385aa90-956c-4943-8f1a-f542e9b3517c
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
    dragoman.dev/precedence: 2027-01-03T07:48:01Z default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-03T07:48:03Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-lan-0f467acfac
  resourceVersion: '1064'
  uid: cad00c18-a9da-46ed-9af0-e06b835801bf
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: bridge
  resourceVersion: '1015'
  uid: 15d4d194-2445-4c13-abbd-7f4be047e8a8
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: cni
  resourceVersion: '1013'
  uid: 21c164f3-97e4-477c-8a81-1aa62165fee4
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: dhcp
  resourceVersion: '1011'
  uid: 8dd0b271-2f06-4789-97c8-efd7d054ffb4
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: guest
  resourceVersion: '1018'
  uid: b36a0543-a6bb-4529-9eed-48d731d7c1a8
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
  creationTimestamp: '2027-01-03T07:48:07Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.lan
  resourceVersion: '1138'
  uid: 57103b09-1428-4fd2-8cba-7f10bcc634f0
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
  creationTimestamp: '2027-01-03T07:48:07Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.nodes-default-lan-0b04ce2dbb
  resourceVersion: '1137'
  uid: dcf0b915-6247-4f47-8e45-31c329c078ae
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: nic
  resourceVersion: '1014'
  uid: 292c7369-2206-450c-90ca-3097a7c8c013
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: pool
  resourceVersion: '1012'
  uid: e9590e91-08ad-4546-9a55-488b43cef05d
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: reached
  resourceVersion: '1016'
  uid: 5b36f987-b345-421c-a26a-f07f95db8474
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: stable
  resourceVersion: '1017'
  uid: aefbf62b-f0f8-4e7a-aed6-95680db0b2a7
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: bridge
  namespace: default
  resourceVersion: '1027'
  uid: 66408940-6a3b-4520-9680-a80ca005a789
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: cni
  namespace: default
  resourceVersion: '1023'
  uid: 8d61b206-f20e-447d-9ca9-733a4ffc1e4a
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: dhcp
  namespace: default
  resourceVersion: '1019'
  uid: 64583b84-f416-4864-9c7a-70dbe0187e80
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
  creationTimestamp: '2027-01-03T07:48:08Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1155'
  uid: da7c4336-3650-4eec-9a1c-75d775cb4e8f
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
  creationTimestamp: '2027-01-03T07:48:07Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-1333281795956652
  namespace: default
  resourceVersion: '1140'
  uid: e2462b04-921c-4396-85e7-9be39f775fa7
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: nic
  namespace: default
  resourceVersion: '1025'
  uid: a4a29a6a-1431-4124-bda9-0b1c90329600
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: pool
  namespace: default
  resourceVersion: '1021'
  uid: 7c9f623f-1dc2-4306-b7c8-38941dcb4985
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: reached
  namespace: default
  resourceVersion: '1029'
  uid: 0a6ad942-af0f-4c75-a08d-a72f13616b4b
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 2
  name: bridge
  namespace: default
  resourceVersion: '1127'
  uid: 251e45d0-066b-47ca-8a18-3ba06c7c225c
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
        resourceID: net.dragoman.dev/guard=1a146a5a-f964-429d-8089-705a4f8ecd3a.net.local0-port.14a51820-e3ec-48db-8d4c-c10f16c93cff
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
    resourceClaimName: bridge-nic-7c8fb
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 2
  name: cni
  namespace: default
  resourceVersion: '1117'
  uid: cb28889f-7825-4c36-849e-204190e804da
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
        resourceID: net.dragoman.dev/guard=fb48a93a-423b-4759-a84f-295b1e76951a.net.uplink0-mv.0c2b8c83-2fe3-4bb5-aa5d-6594b1cd2928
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
    resourceClaimName: cni-nic-26cea
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 2
  name: dhcp
  namespace: default
  resourceVersion: '1114'
  uid: d685f8a2-f004-4a67-8ba9-23ea72568930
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
        resourceID: net.dragoman.dev/guard=8562c718-52fb-4654-8b37-ceb3db42484a.net.uplink0-mv.6f13bb0b-7132-4118-8e11-479b8192f729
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
    resourceClaimName: dhcp-nic-60f96
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.9\"\
      \n        ],\n        \"mac\": \"ca:51:76:d4:f1:93\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.30\"\
      \n        ],\n        \"mac\": \"02:a9:24:65:85:b6\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: lan
    multus.dragoman.dev/networks: lan
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 2
  labels:
    app: db
    multus.dragoman.dev/converted: 'true'
  name: multus
  namespace: default
  resourceVersion: '1153'
  uid: 86cf058e-8965-4478-ae90-b055f994129b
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
        resourceID: net.dragoman.dev/device=62a91090-da16-4740-bd19-c5174fdc4a72.net1.macvlan-uplink0-b1e6cdab8c-mv.0d6fd099-7ab6-432d-b3b0-3dc5a01203d1
      - health: Healthy
        resourceID: net.dragoman.dev/device=62a91090-da16-4740-bd19-c5174fdc4a72.node1.label-zone-a-3408214cc0.3e844dd3-aaff-44e3-a11e-d6f98ba69349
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
    resourceClaimName: multus-multus-7502a
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 2
  name: nic
  namespace: default
  resourceVersion: '1124'
  uid: 95dfdd45-9b48-418d-bbb0-fade31de0ea1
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
        resourceID: net.dragoman.dev/guard=3a3e5246-779b-4bd4-8fae-0d87ab35006c.net.nic-spare0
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
    resourceClaimName: nic-nic-6f0d7
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 2
  name: pool
  namespace: default
  resourceVersion: '1130'
  uid: b89ccba9-271e-427f-8d19-8109efe7e4dd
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
        resourceID: net.dragoman.dev/guard=b73bbf6b-6e1c-46a3-8506-97d629e38b31.net.uplink0-mv.de1018fa-bda5-4936-9f1e-246ceac564c3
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
    resourceClaimName: pool-nic-71367
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 2
  name: reached
  namespace: default
  resourceVersion: '1121'
  uid: 515e948a-3780-4a70-b658-3ac23d6f2ff8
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
        resourceID: net.dragoman.dev/guard=a80d478c-3604-474e-85aa-f4191afa1f89.net.uplink0-mv.ef8eda99-720b-458a-ab40-05072d7e6999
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
    resourceClaimName: reached-nic-9fbc8
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-03T07:48:08Z'
  generation: 2
  name: source
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1173'
  uid: 8a1c5728-e8c8-42ae-b157-2b978438bd4a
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
        resourceID: net.dragoman.dev/guard=cc084d4b-e286-4ac8-8229-14970fb15bae.net.uplink0-mv.b8993ed1-4521-4e2c-b637-8c2fd31786fe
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
    resourceClaimName: source-nic-58f6a
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 2
  name: stable
  namespace: default
  resourceVersion: '1133'
  uid: f62ff5e7-0c28-4fa5-97a1-ad16ccb3e70e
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
        resourceID: net.dragoman.dev/guard=4fb3d51a-e4e9-4e50-b2aa-1505691e8081.net.uplink0-mv.fc3946a3-d3dc-4a38-bb62-a2f845aa246b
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
  creationTimestamp: '2027-01-03T07:48:08Z'
  generation: 2
  name: target
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1185'
  uid: 12f37a7e-e316-4e65-87d3-656318482d20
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
        resourceID: net.dragoman.dev/guard=67259824-5ed5-4681-bcca-1bace4c58af6.net.uplink0-mv.7c427edf-7809-4879-97e9-5694690e8e5d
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
    resourceClaimName: target-nic-5a54c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:01Z'
  generateName: bridge-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"local0-port","shareID":"14a51820-e3ec-48db-8d4c-c10f16c93cff"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: bridge-nic-7c8fb
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: bridge
    uid: 251e45d0-066b-47ca-8a18-3ba06c7c225c
  resourceVersion: '1108'
  uid: 1a146a5a-f964-429d-8089-705a4f8ecd3a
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
        shareID: 14a51820-e3ec-48db-8d4c-c10f16c93cff
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:06Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:06Z'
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
          mac: 02:ba:45:a4:90:08
          state:
            name: loca92aa-f3a5bd
            tag: bridge-411849ac/1a146a5a-f964-429d-8089-705a4f8ecd3a/net/local0-port/14a51820-e3ec-48db-8d4c-c10f16c93cff
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qzujy5r4/netns/cni-789fc8f5-432d-44e9-99ee-dc26bbc505a2
        netnsCookie: 7:4026532442
        podName: bridge
        podNamespace: default
        podUID: 251e45d0-066b-47ca-8a18-3ba06c7c225c
        sandbox: 591aece2ac58497489d47ba7405956e1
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
        name: loca92aa-f3a5bd
        tag: bridge-411849ac/1a146a5a-f964-429d-8089-705a4f8ecd3a/net/local0-port/14a51820-e3ec-48db-8d4c-c10f16c93cff
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/local0-port
      manager: bridge
      plan:
        name: loca92aa-f3a5bd
        tag: bridge-411849ac/1a146a5a-f964-429d-8089-705a4f8ecd3a/net/local0-port/14a51820-e3ec-48db-8d4c-c10f16c93cff
      pluginVersion: 0.1.5
      pool: all
      private:
        create: true
        vlans: []
      shareID: 14a51820-e3ec-48db-8d4c-c10f16c93cff
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/1a146a5a-f964-429d-8089-705a4f8ecd3a/net/local0-port/14a51820-e3ec-48db-8d4c-c10f16c93cff
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/1a146a5a-f964-429d-8089-705a4f8ecd3a/net/local0-port/14a51820-e3ec-48db-8d4c-c10f16c93cff
        ifindex: 12
        kind: veth
        linkmode: 0
        mac: 02:ba:45:a4:90:08
        master: null
        mtu: 1500
        name: loca92aa-f3a5bd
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
        identity: tag:bridge-411849ac/1a146a5a-f964-429d-8089-705a4f8ecd3a/net/local0-port/14a51820-e3ec-48db-8d4c-c10f16c93cff
        link: loca92aa-f3a5bd
    device: local0-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:ba:45:a4:90:08
      interfaceName: net1
      ips:
      - 198.18.3.2/24
    pool: sandbox
    shareID: 14a51820-e3ec-48db-8d4c-c10f16c93cff
  reservedFor:
  - name: bridge
    resource: pods
    uid: 251e45d0-066b-47ca-8a18-3ba06c7c225c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:02Z'
  generateName: cni-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"0c2b8c83-2fe3-4bb5-aa5d-6594b1cd2928"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cni-nic-26cea
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cni
    uid: cb28889f-7825-4c36-849e-204190e804da
  resourceVersion: '1105'
  uid: fb48a93a-423b-4759-a84f-295b1e76951a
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
        shareID: 0c2b8c83-2fe3-4bb5-aa5d-6594b1cd2928
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:05Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:05Z'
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
          args: IgnoreUnknown=1;K8S_POD_NAMESPACE=default;K8S_POD_NAME=cni;K8S_POD_UID=cb28889f-7825-4c36-849e-204190e804da;K8S_POD_INFRA_CONTAINER_ID=9cb05efc2cd7c34f9ac316130c59a07c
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
          mac: 8e:c3:65:17:62:84
          state:
            name: upli4d2e-9eba8b
            tag: macvlan-47cdc9e9/fb48a93a-423b-4759-a84f-295b1e76951a/net/uplink0-mv/0c2b8c83-2fe3-4bb5-aa5d-6594b1cd2928
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qzujy5r4/netns/cni-0cac619a-8091-42f9-80c6-a578b034c521
        netnsCookie: 7:4026532314
        podName: cni
        podNamespace: default
        podUID: cb28889f-7825-4c36-849e-204190e804da
        sandbox: 29913086135c43eab8411453f5928dd9
      config:
        addressFrom:
          cni: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli4d2e-9eba8b
        tag: macvlan-47cdc9e9/fb48a93a-423b-4759-a84f-295b1e76951a/net/uplink0-mv/0c2b8c83-2fe3-4bb5-aa5d-6594b1cd2928
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli4d2e-9eba8b
        tag: macvlan-47cdc9e9/fb48a93a-423b-4759-a84f-295b1e76951a/net/uplink0-mv/0c2b8c83-2fe3-4bb5-aa5d-6594b1cd2928
      pluginVersion: 0.1.5
      pool: all
      selectedByName: true
      shareID: 0c2b8c83-2fe3-4bb5-aa5d-6594b1cd2928
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/fb48a93a-423b-4759-a84f-295b1e76951a/net/uplink0-mv/0c2b8c83-2fe3-4bb5-aa5d-6594b1cd2928
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/fb48a93a-423b-4759-a84f-295b1e76951a/net/uplink0-mv/0c2b8c83-2fe3-4bb5-aa5d-6594b1cd2928
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: 8e:c3:65:17:62:84
        master: null
        mtu: 1500
        name: upli4d2e-9eba8b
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
        identity: tag:macvlan-47cdc9e9/fb48a93a-423b-4759-a84f-295b1e76951a/net/uplink0-mv/0c2b8c83-2fe3-4bb5-aa5d-6594b1cd2928
        link: upli4d2e-9eba8b
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 8e:c3:65:17:62:84
      interfaceName: net1
      ips:
      - 203.0.113.2/24
    pool: sandbox
    shareID: 0c2b8c83-2fe3-4bb5-aa5d-6594b1cd2928
  reservedFor:
  - name: cni
    resource: pods
    uid: cb28889f-7825-4c36-849e-204190e804da
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:02Z'
  generateName: dhcp-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"6f13bb0b-7132-4118-8e11-479b8192f729"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: dhcp-nic-60f96
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: dhcp
    uid: d685f8a2-f004-4a67-8ba9-23ea72568930
  resourceVersion: '1103'
  uid: 8562c718-52fb-4654-8b37-ceb3db42484a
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
        shareID: 6f13bb0b-7132-4118-8e11-479b8192f729
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:05Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:05Z'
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
          mac: 06:ae:14:ae:56:34
          state:
            name: upli916d-108381
            tag: macvlan-47cdc9e9/8562c718-52fb-4654-8b37-ceb3db42484a/net/uplink0-mv/6f13bb0b-7132-4118-8e11-479b8192f729
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qzujy5r4/netns/cni-161ba87e-7421-4325-8233-14e0f6937265
        netnsCookie: 7:4026532249
        podName: dhcp
        podNamespace: default
        podUID: d685f8a2-f004-4a67-8ba9-23ea72568930
        sandbox: b387aec942f242d18afbe681de840b78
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
        name: upli916d-108381
        tag: macvlan-47cdc9e9/8562c718-52fb-4654-8b37-ceb3db42484a/net/uplink0-mv/6f13bb0b-7132-4118-8e11-479b8192f729
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli916d-108381
        tag: macvlan-47cdc9e9/8562c718-52fb-4654-8b37-ceb3db42484a/net/uplink0-mv/6f13bb0b-7132-4118-8e11-479b8192f729
      pluginVersion: 0.1.5
      pool: all
      selectedByName: true
      shareID: 6f13bb0b-7132-4118-8e11-479b8192f729
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/8562c718-52fb-4654-8b37-ceb3db42484a/net/uplink0-mv/6f13bb0b-7132-4118-8e11-479b8192f729
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/8562c718-52fb-4654-8b37-ceb3db42484a/net/uplink0-mv/6f13bb0b-7132-4118-8e11-479b8192f729
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: 06:ae:14:ae:56:34
        master: null
        mtu: 1500
        name: upli916d-108381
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
        identity: tag:macvlan-47cdc9e9/8562c718-52fb-4654-8b37-ceb3db42484a/net/uplink0-mv/6f13bb0b-7132-4118-8e11-479b8192f729
        link: upli916d-108381
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 06:ae:14:ae:56:34
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: 6f13bb0b-7132-4118-8e11-479b8192f729
  reservedFor:
  - name: dhcp
    resource: pods
    uid: d685f8a2-f004-4a67-8ba9-23ea72568930
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: a56dc32c730f20a86674
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-03T07:48:07Z'
  generateName: multus-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"label-zone-a-3408214cc0","shareID":"3e844dd3-aaff-44e3-a11e-d6f98ba69349"}
          : {}
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"0d6fd099-7ab6-432d-b3b0-3dc5a01203d1"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: multus-multus-7502a
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: multus
    uid: 86cf058e-8965-4478-ae90-b055f994129b
  resourceVersion: '1162'
  uid: 62a91090-da16-4740-bd19-c5174fdc4a72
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
        shareID: 0d6fd099-7ab6-432d-b3b0-3dc5a01203d1
      - consumedCapacity:
          claims: '1'
        device: label-zone-a-3408214cc0
        driver: net.dragoman.dev
        pool: sandbox
        request: node1
        shareID: 3e844dd3-aaff-44e3-a11e-d6f98ba69349
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:08Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:08Z'
      message: attached to pod default/multus
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.30/24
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
          - 198.18.2.30/24
          mac: 02:a9:24:65:85:b6
          state:
            name: macv0091-17e856
            tag: macvlan-47cdc9e9/62a91090-da16-4740-bd19-c5174fdc4a72/net1/macvlan-uplink0-b1e6cdab8c-mv/0d6fd099-7ab6-432d-b3b0-3dc5a01203d1
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qzujy5r4/netns/cni-ba98d0c1-05f3-49d1-bdc9-c0f56e2a81d0
        netnsCookie: 7:4026532715
        podName: multus
        podNamespace: default
        podUID: 86cf058e-8965-4478-ae90-b055f994129b
        sandbox: ae3f31ed5bd24a4db43a8fdc6ee7d1db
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
        name: macv0091-17e856
        tag: macvlan-47cdc9e9/62a91090-da16-4740-bd19-c5174fdc4a72/net1/macvlan-uplink0-b1e6cdab8c-mv/0d6fd099-7ab6-432d-b3b0-3dc5a01203d1
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv0091-17e856
        tag: macvlan-47cdc9e9/62a91090-da16-4740-bd19-c5174fdc4a72/net1/macvlan-uplink0-b1e6cdab8c-mv/0d6fd099-7ab6-432d-b3b0-3dc5a01203d1
      pluginVersion: 0.1.5
      pool: dragoman.dev/fragments
      shareID: 0d6fd099-7ab6-432d-b3b0-3dc5a01203d1
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/62a91090-da16-4740-bd19-c5174fdc4a72/net1/macvlan-uplink0-b1e6cdab8c-mv/0d6fd099-7ab6-432d-b3b0-3dc5a01203d1
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/62a91090-da16-4740-bd19-c5174fdc4a72/net1/macvlan-uplink0-b1e6cdab8c-mv/0d6fd099-7ab6-432d-b3b0-3dc5a01203d1
        ifindex: 27
        kind: macvlan
        linkmode: 0
        mac: 02:a9:24:65:85:b6
        master: null
        mtu: 1500
        name: macv0091-17e856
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
        identity: tag:macvlan-47cdc9e9/62a91090-da16-4740-bd19-c5174fdc4a72/net1/macvlan-uplink0-b1e6cdab8c-mv/0d6fd099-7ab6-432d-b3b0-3dc5a01203d1
        link: macv0091-17e856
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:a9:24:65:85:b6
      interfaceName: net1
      ips:
      - 198.18.2.30/24
    pool: sandbox
    shareID: 0d6fd099-7ab6-432d-b3b0-3dc5a01203d1
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:08Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:08Z'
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
      pluginVersion: 0.1.5
      pool: dragoman.dev/fragments
      shareID: 3e844dd3-aaff-44e3-a11e-d6f98ba69349
      target: null
    device: label-zone-a-3408214cc0
    driver: net.dragoman.dev
    pool: sandbox
    shareID: 3e844dd3-aaff-44e3-a11e-d6f98ba69349
  reservedFor:
  - name: multus
    resource: pods
    uid: 86cf058e-8965-4478-ae90-b055f994129b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:02Z'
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
  name: nic-nic-6f0d7
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: nic
    uid: 95dfdd45-9b48-418d-bbb0-fade31de0ea1
  resourceVersion: '1107'
  uid: 3a3e5246-779b-4bd4-8fae-0d87ab35006c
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
    - lastTransitionTime: '2027-01-03T07:48:05Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:05Z'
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
            string: de:d1:45:4b:83:f5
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
          mac: de:d1:45:4b:83:f5
          state: {}
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qzujy5r4/netns/cni-15f7b6b6-10ee-4cc5-a6fb-f7a7cf87071f
        netnsCookie: 7:4026532505
        podName: nic
        podNamespace: default
        podUID: 95dfdd45-9b48-418d-bbb0-fade31de0ea1
        sandbox: ed289800c83344d4b22f7e164e6cf520
      config:
        mtu: 1300
        podIfName: net1
      device: {}
      distribution: dragoman-netdev
      hostLink: spare0
      identity: mac:de:d1:45:4b:83:f5
      manager: netdev
      plan: {}
      pluginVersion: 0.1.5
      pool: all
      selectedByName: true
      singleCdiSpec: true
      snapshot:
        addresses:
        - address: 198.18.0.1
          cacheinfo:
            cstamp: 99620
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 99620
          family: 2
          flags: 128
          index: 6
          label: spare0
          local: 198.18.0.1
          prefixlen: 24
          scope: 0
        - address: 2001:db8:1::1
          cacheinfo:
            cstamp: 99620
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 99620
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
        identity: mac:de:d1:45:4b:83:f5
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: de:d1:45:4b:83:f5
        master: null
        mtu: 1400
        name: spare0
        neighbours:
        - cacheinfo:
            ndm_confirmed: 2100
            ndm_refcnt: 0
            ndm_updated: 2100
            ndm_used: 2100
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
        identity: mac:de:d1:45:4b:83:f5
        link: spare0
    device: nic-spare0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: de:d1:45:4b:83:f5
      interfaceName: net1
    pool: sandbox
  reservedFor:
  - name: nic
    resource: pods
    uid: 95dfdd45-9b48-418d-bbb0-fade31de0ea1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:02Z'
  generateName: pool-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"de1018fa-bda5-4936-9f1e-246ceac564c3"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: pool-nic-71367
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: pool
    uid: b89ccba9-271e-427f-8d19-8109efe7e4dd
  resourceVersion: '1111'
  uid: b73bbf6b-6e1c-46a3-8506-97d629e38b31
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
        shareID: de1018fa-bda5-4936-9f1e-246ceac564c3
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:06Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:06Z'
      message: attached to pod default/pool
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.51.100.4/29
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
          - 198.51.100.4/29
          mac: ca:b8:98:5b:49:c1
          state:
            name: upli3426-ba7323
            tag: macvlan-47cdc9e9/b73bbf6b-6e1c-46a3-8506-97d629e38b31/net/uplink0-mv/de1018fa-bda5-4936-9f1e-246ceac564c3
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qzujy5r4/netns/cni-2b646918-726f-4d42-8f26-ea0ba4152329
        netnsCookie: 7:4026532575
        podName: pool
        podNamespace: default
        podUID: b89ccba9-271e-427f-8d19-8109efe7e4dd
        sandbox: 471d51432c4f49a9975c138fdff66d60
      config:
        addressFrom:
          pool: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli3426-ba7323
        tag: macvlan-47cdc9e9/b73bbf6b-6e1c-46a3-8506-97d629e38b31/net/uplink0-mv/de1018fa-bda5-4936-9f1e-246ceac564c3
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli3426-ba7323
        tag: macvlan-47cdc9e9/b73bbf6b-6e1c-46a3-8506-97d629e38b31/net/uplink0-mv/de1018fa-bda5-4936-9f1e-246ceac564c3
      pluginVersion: 0.1.5
      pool: all
      selectedByName: true
      shareID: de1018fa-bda5-4936-9f1e-246ceac564c3
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/b73bbf6b-6e1c-46a3-8506-97d629e38b31/net/uplink0-mv/de1018fa-bda5-4936-9f1e-246ceac564c3
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/b73bbf6b-6e1c-46a3-8506-97d629e38b31/net/uplink0-mv/de1018fa-bda5-4936-9f1e-246ceac564c3
        ifindex: 19
        kind: macvlan
        linkmode: 0
        mac: ca:b8:98:5b:49:c1
        master: null
        mtu: 1500
        name: upli3426-ba7323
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
        identity: tag:macvlan-47cdc9e9/b73bbf6b-6e1c-46a3-8506-97d629e38b31/net/uplink0-mv/de1018fa-bda5-4936-9f1e-246ceac564c3
        link: upli3426-ba7323
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: ca:b8:98:5b:49:c1
      interfaceName: net1
      ips:
      - 198.51.100.4/29
    pool: sandbox
    shareID: de1018fa-bda5-4936-9f1e-246ceac564c3
  reservedFor:
  - name: pool
    resource: pods
    uid: b89ccba9-271e-427f-8d19-8109efe7e4dd
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:02Z'
  generateName: reached-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"ef8eda99-720b-458a-ab40-05072d7e6999"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: reached-nic-9fbc8
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: reached
    uid: 515e948a-3780-4a70-b658-3ac23d6f2ff8
  resourceVersion: '1106'
  uid: a80d478c-3604-474e-85aa-f4191afa1f89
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
        shareID: ef8eda99-720b-458a-ab40-05072d7e6999
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:05Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:05Z'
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
          mac: 06:16:1f:ae:8c:af
          state:
            name: upli6f75-9f8911
            tag: macvlan-47cdc9e9/a80d478c-3604-474e-85aa-f4191afa1f89/net/uplink0-mv/ef8eda99-720b-458a-ab40-05072d7e6999
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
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
        netns: /tmp/dragoman-qzujy5r4/netns/cni-8edee9f0-7e18-463e-a522-fe43f932c176
        netnsCookie: 7:4026532377
        podName: reached
        podNamespace: default
        podUID: 515e948a-3780-4a70-b658-3ac23d6f2ff8
        sandbox: 8693e90111dc4f259da05c29526f540d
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
        name: upli6f75-9f8911
        tag: macvlan-47cdc9e9/a80d478c-3604-474e-85aa-f4191afa1f89/net/uplink0-mv/ef8eda99-720b-458a-ab40-05072d7e6999
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli6f75-9f8911
        tag: macvlan-47cdc9e9/a80d478c-3604-474e-85aa-f4191afa1f89/net/uplink0-mv/ef8eda99-720b-458a-ab40-05072d7e6999
      pluginVersion: 0.1.5
      pool: all
      selectedByName: true
      shareID: ef8eda99-720b-458a-ab40-05072d7e6999
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/a80d478c-3604-474e-85aa-f4191afa1f89/net/uplink0-mv/ef8eda99-720b-458a-ab40-05072d7e6999
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/a80d478c-3604-474e-85aa-f4191afa1f89/net/uplink0-mv/ef8eda99-720b-458a-ab40-05072d7e6999
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: 06:16:1f:ae:8c:af
        master: null
        mtu: 1500
        name: upli6f75-9f8911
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
        identity: tag:macvlan-47cdc9e9/a80d478c-3604-474e-85aa-f4191afa1f89/net/uplink0-mv/ef8eda99-720b-458a-ab40-05072d7e6999
        link: upli6f75-9f8911
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 06:16:1f:ae:8c:af
      interfaceName: net1
      ips:
      - 198.18.5.5/24
      - 2001:db8:2::5/64
    pool: sandbox
    shareID: ef8eda99-720b-458a-ab40-05072d7e6999
  reservedFor:
  - name: reached
    resource: pods
    uid: 515e948a-3780-4a70-b658-3ac23d6f2ff8
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:08Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"b8993ed1-4521-4e2c-b637-8c2fd31786fe"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-58f6a
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: 8a1c5728-e8c8-42ae-b157-2b978438bd4a
  resourceVersion: '1170'
  uid: cc084d4b-e286-4ac8-8229-14970fb15bae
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
        shareID: b8993ed1-4521-4e2c-b637-8c2fd31786fe
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:08Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:08Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.146/24
        - 2001:db8:4:0:4e07:79b7:f2a6:e41d/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: false
        state:
          pool: guests
          reservation: default.web.lan.de4a3c65abfe
          reservationSpec:
            device: VirtualMachineInstance web
            mac: 8e:0e:e2:cb:ca:ea
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: 281f1f4f-ab55-4af2-91cb-76fe825664cf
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
          - 198.18.4.146/24
          - 2001:db8:4:0:4e07:79b7:f2a6:e41d/64
          mac: c6:12:e1:fd:12:ab
          state:
            name: uplifce1-9201f9
            tag: macvlan-47cdc9e9/cc084d4b-e286-4ac8-8229-14970fb15bae/net/uplink0-mv/b8993ed1-4521-4e2c-b637-8c2fd31786fe
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qzujy5r4/netns/cni-ce956a7b-57bd-43a0-a6dd-e2e015cde7d9
        netnsCookie: 7:4026532782
        podName: source
        podNamespace: default
        podUID: 8a1c5728-e8c8-42ae-b157-2b978438bd4a
        sandbox: 887366ed6fe84ab5a8edffa7645ac7d4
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
        name: uplifce1-9201f9
        tag: macvlan-47cdc9e9/cc084d4b-e286-4ac8-8229-14970fb15bae/net/uplink0-mv/b8993ed1-4521-4e2c-b637-8c2fd31786fe
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplifce1-9201f9
        tag: macvlan-47cdc9e9/cc084d4b-e286-4ac8-8229-14970fb15bae/net/uplink0-mv/b8993ed1-4521-4e2c-b637-8c2fd31786fe
      pluginVersion: 0.1.5
      pool: all
      selectedByName: true
      shareID: b8993ed1-4521-4e2c-b637-8c2fd31786fe
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/cc084d4b-e286-4ac8-8229-14970fb15bae/net/uplink0-mv/b8993ed1-4521-4e2c-b637-8c2fd31786fe
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/cc084d4b-e286-4ac8-8229-14970fb15bae/net/uplink0-mv/b8993ed1-4521-4e2c-b637-8c2fd31786fe
        ifindex: 29
        kind: macvlan
        linkmode: 0
        mac: c6:12:e1:fd:12:ab
        master: null
        mtu: 1500
        name: uplifce1-9201f9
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
        identity: tag:macvlan-47cdc9e9/cc084d4b-e286-4ac8-8229-14970fb15bae/net/uplink0-mv/b8993ed1-4521-4e2c-b637-8c2fd31786fe
        link: uplifce1-9201f9
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c6:12:e1:fd:12:ab
      interfaceName: net1
      ips:
      - 198.18.4.146/24
      - 2001:db8:4:0:4e07:79b7:f2a6:e41d/64
    pool: sandbox
    shareID: b8993ed1-4521-4e2c-b637-8c2fd31786fe
  reservedFor:
  - name: source
    resource: pods
    uid: 8a1c5728-e8c8-42ae-b157-2b978438bd4a
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"fc3946a3-d3dc-4a38-bb62-a2f845aa246b"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: stable
  namespace: default
  resourceVersion: '1118'
  uid: 4fb3d51a-e4e9-4e50-b2aa-1505691e8081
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
        shareID: fc3946a3-d3dc-4a38-bb62-a2f845aa246b
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:06Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:06Z'
      message: attached to pod default/stable
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.148/24
        detect_conflicts: false
        gateways: []
        mac: 1e:65:37:49:86:42
        needs_link: false
        routes: []
        shared: false
        state:
          network: blue
          pool: stable
          reservation: default.stable.624c93b68244
          reservationSpec:
            device: net/0
            mac: 1e:65:37:49:86:42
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
          - 198.18.1.148/24
          mac: 1e:65:37:49:86:42
          state:
            name: upli1635-f886f9
            tag: macvlan-47cdc9e9/4fb3d51a-e4e9-4e50-b2aa-1505691e8081/net/uplink0-mv/fc3946a3-d3dc-4a38-bb62-a2f845aa246b
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qzujy5r4/netns/cni-27b62d9c-81e0-4fbf-8d51-e99167ff47a0
        netnsCookie: 7:4026532641
        podName: stable
        podNamespace: default
        podUID: f62ff5e7-0c28-4fa5-97a1-ad16ccb3e70e
        sandbox: 2c9c5895d6a74682999ca0cbe3e411f9
      config:
        addressFrom:
          pool: stable
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli1635-f886f9
        tag: macvlan-47cdc9e9/4fb3d51a-e4e9-4e50-b2aa-1505691e8081/net/uplink0-mv/fc3946a3-d3dc-4a38-bb62-a2f845aa246b
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli1635-f886f9
        tag: macvlan-47cdc9e9/4fb3d51a-e4e9-4e50-b2aa-1505691e8081/net/uplink0-mv/fc3946a3-d3dc-4a38-bb62-a2f845aa246b
      pluginVersion: 0.1.5
      pool: all
      selectedByName: true
      shareID: fc3946a3-d3dc-4a38-bb62-a2f845aa246b
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/4fb3d51a-e4e9-4e50-b2aa-1505691e8081/net/uplink0-mv/fc3946a3-d3dc-4a38-bb62-a2f845aa246b
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/4fb3d51a-e4e9-4e50-b2aa-1505691e8081/net/uplink0-mv/fc3946a3-d3dc-4a38-bb62-a2f845aa246b
        ifindex: 24
        kind: macvlan
        linkmode: 0
        mac: be:13:bf:17:61:8a
        master: null
        mtu: 1500
        name: upli1635-f886f9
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
        identity: tag:macvlan-47cdc9e9/4fb3d51a-e4e9-4e50-b2aa-1505691e8081/net/uplink0-mv/fc3946a3-d3dc-4a38-bb62-a2f845aa246b
        link: upli1635-f886f9
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 1e:65:37:49:86:42
      interfaceName: net1
      ips:
      - 198.18.1.148/24
    pool: sandbox
    shareID: fc3946a3-d3dc-4a38-bb62-a2f845aa246b
  reservedFor:
  - name: stable
    resource: pods
    uid: f62ff5e7-0c28-4fa5-97a1-ad16ccb3e70e
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:08Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"7c427edf-7809-4879-97e9-5694690e8e5d"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-5a54c
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: 12f37a7e-e316-4e65-87d3-656318482d20
  resourceVersion: '1186'
  uid: 67259824-5ed5-4681-bcca-1bace4c58af6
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
        shareID: 7c427edf-7809-4879-97e9-5694690e8e5d
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:09Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:09Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.146/24
        - 2001:db8:4:0:4e07:79b7:f2a6:e41d/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: true
        state:
          pool: guests
          reservation: default.web.lan.de4a3c65abfe
          reservationSpec:
            device: VirtualMachineInstance web
            mac: 8e:0e:e2:cb:ca:ea
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: 281f1f4f-ab55-4af2-91cb-76fe825664cf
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
          - 198.18.4.146/24
          - 2001:db8:4:0:4e07:79b7:f2a6:e41d/64
          mac: 5a:7f:d0:de:2c:2c
          state:
            name: upli8b97-ad39c8
            tag: macvlan-47cdc9e9/67259824-5ed5-4681-bcca-1bace4c58af6/net/uplink0-mv/7c427edf-7809-4879-97e9-5694690e8e5d
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qzujy5r4/netns/cni-ef3deb96-d65b-4fe8-bc99-89db9e113676
        netnsCookie: 7:4026532849
        podName: target
        podNamespace: default
        podUID: 12f37a7e-e316-4e65-87d3-656318482d20
        sandbox: e45c3d6aca7b4978be68f09af295848e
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
        name: upli8b97-ad39c8
        tag: macvlan-47cdc9e9/67259824-5ed5-4681-bcca-1bace4c58af6/net/uplink0-mv/7c427edf-7809-4879-97e9-5694690e8e5d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli8b97-ad39c8
        tag: macvlan-47cdc9e9/67259824-5ed5-4681-bcca-1bace4c58af6/net/uplink0-mv/7c427edf-7809-4879-97e9-5694690e8e5d
      pluginVersion: 0.1.5
      pool: all
      selectedByName: true
      shareID: 7c427edf-7809-4879-97e9-5694690e8e5d
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/67259824-5ed5-4681-bcca-1bace4c58af6/net/uplink0-mv/7c427edf-7809-4879-97e9-5694690e8e5d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/67259824-5ed5-4681-bcca-1bace4c58af6/net/uplink0-mv/7c427edf-7809-4879-97e9-5694690e8e5d
        ifindex: 31
        kind: macvlan
        linkmode: 0
        mac: 5a:7f:d0:de:2c:2c
        master: null
        mtu: 1500
        name: upli8b97-ad39c8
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
        identity: tag:macvlan-47cdc9e9/67259824-5ed5-4681-bcca-1bace4c58af6/net/uplink0-mv/7c427edf-7809-4879-97e9-5694690e8e5d
        link: upli8b97-ad39c8
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 5a:7f:d0:de:2c:2c
      interfaceName: net1
      ips:
      - 198.18.4.146/24
      - 2001:db8:4:0:4e07:79b7:f2a6:e41d/64
    pool: sandbox
    shareID: 7c427edf-7809-4879-97e9-5694690e8e5d
  reservedFor:
  - name: target
    resource: pods
    uid: 12f37a7e-e316-4e65-87d3-656318482d20
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    dragoman.dev/network: lan
    dragoman.dev/selector: app=db
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1035'
  uid: 07d848ea-06f8-4e6a-8f6d-5d087c352ac3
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
  - 198.18.2.30
  conditions:
    ready: true
    serving: false
    terminating: false
  nodeName: sandbox
  targetRef:
    kind: Pod
    name: multus
    namespace: default
    uid: 86cf058e-8965-4478-ae90-b055f994129b
kind: EndpointSlice
metadata:
  creationTimestamp: '2027-01-03T07:48:08Z'
  generation: 1
  labels:
    endpointslice.kubernetes.io/managed-by: endpoints.dragoman.dev
    kubernetes.io/service-name: lan
    service.kubernetes.io/headless: ''
  name: lan-f490775b-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Service
    name: lan
    uid: 07d848ea-06f8-4e6a-8f6d-5d087c352ac3
  resourceVersion: '1165'
  uid: 20981b74-cfc4-4d8a-b268-cb634dfa2e8e
ports: []
---
apiVersion: k8s.cni.cncf.io/v1alpha1
kind: IPAMClaim
metadata:
  creationTimestamp: '2027-01-03T07:48:08Z'
  generation: 1
  name: web.lan
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachine
    name: web
    uid: VirtualMachine
  resourceVersion: '1168'
  uid: 281f1f4f-ab55-4af2-91cb-76fe825664cf
spec:
  interface: net1
  network: guests
status:
  ips:
  - 198.18.4.146/24
  - 2001:db8:4:0:4e07:79b7:f2a6:e41d/64
  ownerPod:
    name: source
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/origin: network default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-03T07:48:03Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-lan-ffe960de9f
  resourceVersion: '1181'
  uid: 0d574726-27a7-4d0a-801a-5ab75fe78d9e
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
  - lastTransitionTime: '2027-01-03T07:48:04Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-03T07:48:04Z'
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: guests
  resourceVersion: '1180'
  uid: a9ed814a-25b7-4332-ad2c-280ef3443172
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
status:
  conditions:
  - lastTransitionTime: '2027-01-03T07:48:03Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-03T07:48:03Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 253
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: stable
  resourceVersion: '1134'
  uid: dfc1f86b-add6-4f6d-9902-54c815aadd12
spec:
  network: blue
  ranges:
  - cidr: 198.18.1.0/24
    start: 198.18.1.10
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-03T07:48:03Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-03T07:48:03Z'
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
  creationTimestamp: '2027-01-03T07:48:01Z'
  generation: 1
  name: storage
  resourceVersion: '1135'
  uid: e9b23611-b8ee-4a57-9816-3838f7257b36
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
  - lastTransitionTime: '2027-01-03T07:48:03Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-03T07:48:03Z'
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
  creationTimestamp: '2027-01-03T07:48:05Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.stable.624c93b68244
  resourceVersion: '1102'
  uid: 3421d6cb-692f-405b-98a6-c8eae5d96147
spec:
  addresses:
  - 198.18.1.148@blue
  device: net/0
  lease: 369be5d37d961ba1ee37faa69ed2e4fe
  mac: 1e:65:37:49:86:42
  namespace: default
  nodeName: sandbox
  nonce: e0be470c90440a45
  owner:
    kind: ResourceClaim
    name: stable
  podName: stable
  podUID: f62ff5e7-0c28-4fa5-97a1-ad16ccb3e70e
  pool: stable
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-03T07:48:08Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.lan.de4a3c65abfe
  resourceVersion: '1182'
  uid: da22c12e-f3de-4f94-af2f-d043c2032efc
spec:
  addresses:
  - 198.18.4.146
  - 2001:db8:4:0:4e07:79b7:f2a6:e41d
  device: VirtualMachineInstance web
  instance: VirtualMachineInstance
  lease: 789528266c82db538af19e7255ae28c6
  mac: 8e:0e:e2:cb:ca:ea
  namespace: default
  nodeName: sandbox
  nonce: 0db05a8283a1169f
  owner:
    kind: IPAMClaim
    name: web.lan
    uid: 281f1f4f-ab55-4af2-91cb-76fe825664cf
  podName: source
  podUID: 8a1c5728-e8c8-42ae-b157-2b978438bd4a
  pool: guests
  second:
    instance: VirtualMachineInstance
    lease: db0e40882b796c32456771732ec9d57a
    nodeName: sandbox
    podName: target
    podUID: 12f37a7e-e316-4e65-87d3-656318482d20
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-03T07:48:05Z'
  generation: 1
  labels:
    dragoman.dev/holder: 4e9dc247ac349f005fea6ad4b38c321e.named
    dragoman.dev/segment: 5b7714e1d96ce0b944fb99c9398282ba
  name: 198.18.1.148-32.blue
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.stable.624c93b68244
    uid: 3421d6cb-692f-405b-98a6-c8eae5d96147
  resourceVersion: '1101'
  uid: 836e1f7c-5970-4542-b686-7214b9550e86
spec:
  cidr: 198.18.1.148/32@blue
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-03T07:48:07Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.30-31
  resourceVersion: '1147'
  uid: 56b86025-4d73-4413-8123-4066c5330052
spec:
  cidr: 198.18.2.30/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-03T07:48:08Z'
  generation: 1
  labels:
    dragoman.dev/holder: ed2581f2d834b9e23ef2936975e28588
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.146-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.de4a3c65abfe
    uid: da22c12e-f3de-4f94-af2f-d043c2032efc
  resourceVersion: '1164'
  uid: 9fade132-6a81-4d2a-9b1d-b4c41643b179
spec:
  cidr: 198.18.4.146/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-03T07:48:05Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.51.100.0-24
  name: 198.51.100.4-32
  resourceVersion: '1095'
  uid: 15158049-af16-4174-a280-d4d79210ac99
spec:
  cidr: 198.51.100.4/32
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-03T07:48:08Z'
  generation: 1
  labels:
    dragoman.dev/holder: ed2581f2d834b9e23ef2936975e28588
    dragoman.dev/segment: 2001.0db8.0004.0000.4e07.79b7.f2a6.e400-120
  name: 2001.0db8.0004.0000.4e07.79b7.f2a6.e41d-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.de4a3c65abfe
    uid: da22c12e-f3de-4f94-af2f-d043c2032efc
  resourceVersion: '1166'
  uid: 06d08009-7c2d-4c06-b9a7-f942c1f14c65
spec:
  cidr: 2001:db8:4:0:4e07:79b7:f2a6:e41d/128
  nodeName: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2027-01-03T07:48:07Z'
  generation: 1
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1148'
  uid: 6ba786d9-eceb-4728-b07b-7b7899db15d6
spec:
  allocations:
    '30':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.30
  creationTimestamp: '2027-01-03T07:48:07Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.30
  namespace: kube-system
  resourceVersion: '1149'
  uid: 9b729d83-b6c2-4340-a1b0-c4ba77ddcc6e
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
