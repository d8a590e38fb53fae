apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-08T00:48:39Z'
  generation: 1
  labels:
    example.com/zone: a
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1003'
  uid: 3e1f4ecd-c2da-411a-91fa-7a0101a69752
---
apiVersion: dragoman.dev/v1alpha1
kind: ClusterConfig
metadata:
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: all
  resourceVersion: '1102'
  uid: 6c35cb26-28a5-4553-8130-c37c1cc4393d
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
  - lastTransitionTime: '2027-01-08T00:48:57Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-08T00:48:58Z'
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: sandbox
  resourceVersion: '1184'
  uid: a32da625-8e79-4357-aac1-7c64a0002fae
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
  - lastTransitionTime: '2027-01-08T00:48:56Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2027-01-08T00:48:57Z'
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
  creationTimestamp: '2027-01-08T00:48:47Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 3e1f4ecd-c2da-411a-91fa-7a0101a69752
  resourceVersion: '1117'
  uid: 4227e7cf-83f6-4bf7-b2f2-47f24938b9c7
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
      version: 0.1.8
    - packages:
        link_group: dragoman-link_group
      state: loaded
      version: 1.2.3
    pools:
    - name: all
    - name: dragoman.dev/fragments
    stops: []
  chainTime: '2027-01-08T00:48:59Z'
  conditions:
  - lastTransitionTime: '2027-01-08T00:48:57Z'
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
  renewTime: '2027-01-08T00:48:59Z'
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1141'
  uid: 8922c396-11e3-4361-a6c0-47b16e15c6b4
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
    dragoman.dev/precedence: 2027-01-08T00:48:55Z default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-lan-0f467acfac
  resourceVersion: '1060'
  uid: c3ac88bf-0d82-436d-bd02-ad9fe6799149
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: bridge
  resourceVersion: '1018'
  uid: c63f4f4e-f372-441a-8d96-bddae43dbc70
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: cni
  resourceVersion: '1016'
  uid: 7c20b59a-fd1f-468d-a2ff-2e934f45bdb2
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: dhcp
  resourceVersion: '1014'
  uid: 0004ce60-a460-43e0-815a-46706eba6c1d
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: guest
  resourceVersion: '1021'
  uid: 42afad8e-15f8-42bc-b74c-64d884336fb5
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
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.lan
  resourceVersion: '1138'
  uid: b39035d2-0d5a-434e-991d-75a813354034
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
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.nodes-default-lan-0b04ce2dbb
  resourceVersion: '1137'
  uid: 791b0123-f5a3-4ceb-a4b5-ec02782bab54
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: nic
  resourceVersion: '1017'
  uid: f57da152-10ab-4273-9925-14fdc6583699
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: pool
  resourceVersion: '1015'
  uid: 817c7923-ecd4-47a3-a422-0a51d624b77c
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: reached
  resourceVersion: '1019'
  uid: 61bc3b3d-3027-40d2-96ae-d4f028c53e98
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: stable
  resourceVersion: '1020'
  uid: f75d8891-4d5f-4e95-af72-6f2e981a931f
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: bridge
  namespace: default
  resourceVersion: '1030'
  uid: 4634880a-250a-4168-b08c-4c2d05ef78de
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: cni
  namespace: default
  resourceVersion: '1026'
  uid: 045eefc9-ebb2-4b2f-bdf2-a1a951133efb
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: dhcp
  namespace: default
  resourceVersion: '1022'
  uid: 0eeac40f-2dfb-4266-8b54-736c40e74b48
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
  creationTimestamp: '2027-01-08T00:49:01Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1156'
  uid: 64ae6750-ba2d-4cf1-a2eb-0723517031b9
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
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-1333281795956652
  namespace: default
  resourceVersion: '1140'
  uid: 52d30d79-75ac-4a7d-9b18-c1f2814f317c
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: nic
  namespace: default
  resourceVersion: '1028'
  uid: 1f046abb-3912-429f-b04a-4d13dc03632b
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: pool
  namespace: default
  resourceVersion: '1024'
  uid: 20c44bd4-f5c8-44e8-904a-8cfffebc816b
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: reached
  namespace: default
  resourceVersion: '1032'
  uid: cdbe1c76-fbd8-49a2-85c9-09c8ec49dc0d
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 2
  name: bridge
  namespace: default
  resourceVersion: '1107'
  uid: f2768a0c-f02a-4892-99a7-b38094975b5f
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
        resourceID: net.dragoman.dev/guard=4fa2d596-212b-4e17-81ea-fbbd8b0974f8.net.local0-port.936a9a35-cf2d-4c85-b0f3-1dade0833c93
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
    resourceClaimName: bridge-nic-4aeb3
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 2
  name: cni
  namespace: default
  resourceVersion: '1120'
  uid: 6868f9ee-f62d-4d69-aa9c-d8d761fe452c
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
        resourceID: net.dragoman.dev/guard=c366ba43-8d3c-4c5a-a7d4-e306d0cc530a.net.uplink0-mv.502e315a-2bfd-4a19-a854-da7af79d8978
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
    resourceClaimName: cni-nic-e2f2e
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 2
  name: dhcp
  namespace: default
  resourceVersion: '1116'
  uid: caa89214-a7d8-43bc-ab77-a9487c48dde8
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
        resourceID: net.dragoman.dev/guard=9bb47ad5-dae1-47d3-b93f-a8ab1c6430e4.net.uplink0-mv.b891cc02-746a-4d7d-b2c8-c8cbd50f9459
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
    resourceClaimName: dhcp-nic-f519f
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.9\"\
      \n        ],\n        \"mac\": \"b6:9a:f0:1a:f6:d2\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.194\"\
      \n        ],\n        \"mac\": \"6a:d9:8b:ee:c7:97\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: lan
    multus.dragoman.dev/networks: lan
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 2
  labels:
    app: db
    multus.dragoman.dev/converted: 'true'
  name: multus
  namespace: default
  resourceVersion: '1154'
  uid: f803cd3d-faea-4791-bbe0-e59d8e582014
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
        resourceID: net.dragoman.dev/device=24ea3de8-7be7-4b74-a08b-20f075dc0327.net1.macvlan-uplink0-b1e6cdab8c-mv.1053918f-05a6-430d-a3c7-bb811f14b66e
      - health: Healthy
        resourceID: net.dragoman.dev/device=24ea3de8-7be7-4b74-a08b-20f075dc0327.node1.label-zone-a-3408214cc0.504381f1-4c8e-4249-85f7-bdcae6c51c09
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
    resourceClaimName: multus-multus-6866e
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 2
  name: nic
  namespace: default
  resourceVersion: '1129'
  uid: 7665d509-5131-4a76-aee5-86b50d18f995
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
        resourceID: net.dragoman.dev/guard=ea87efbf-b3ce-4221-b20f-481f4df62944.net.nic-spare0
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
    resourceClaimName: nic-nic-585e4
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 2
  name: pool
  namespace: default
  resourceVersion: '1132'
  uid: 62feff22-6979-4535-a70a-a3efeb0b2422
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
        resourceID: net.dragoman.dev/guard=e6597465-f460-415f-92e0-ab5a970cf9b4.net.uplink0-mv.89b78716-6035-448a-8823-522df5f0319d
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
    resourceClaimName: pool-nic-48656
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 2
  name: reached
  namespace: default
  resourceVersion: '1126'
  uid: 3f01a8c5-2bd2-4d75-b39b-274c5a7c1b5b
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
        resourceID: net.dragoman.dev/guard=4a83eba2-c990-41ad-966d-231dab0da0c0.net.uplink0-mv.6b739c77-b898-410d-b41e-65b38685256f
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
    resourceClaimName: reached-nic-7fa3f
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:49:01Z'
  generation: 2
  name: source
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1172'
  uid: 232b9842-4730-44ea-91a3-00aca9eb8359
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
        resourceID: net.dragoman.dev/guard=8112f44a-7782-4e81-a1dc-5e87b26bdcd9.net.uplink0-mv.1a8ff583-2242-44d0-8996-af5f4f1a611e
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
    resourceClaimName: source-nic-42d86
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 2
  name: stable
  namespace: default
  resourceVersion: '1135'
  uid: 59c6db66-2f76-4043-b704-a2882b7eee38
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
        resourceID: net.dragoman.dev/guard=98f6e311-5479-4899-8a0e-4ee249089cad.net.uplink0-mv.8fa897df-d2b4-432c-a71f-1c413c7a27dc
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
  creationTimestamp: '2027-01-08T00:49:01Z'
  generation: 2
  name: target
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1183'
  uid: 01353654-8288-4b4d-af91-b685f41459c8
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
        resourceID: net.dragoman.dev/guard=b53e8955-a36d-48ee-a146-8ec737480553.net.uplink0-mv.b57b80a9-bef0-4269-add7-edfcda61bb34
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
    resourceClaimName: target-nic-ea93c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:48:55Z'
  generateName: bridge-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"local0-port","shareID":"936a9a35-cf2d-4c85-b0f3-1dade0833c93"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: bridge-nic-4aeb3
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: bridge
    uid: f2768a0c-f02a-4892-99a7-b38094975b5f
  resourceVersion: '1101'
  uid: 4fa2d596-212b-4e17-81ea-fbbd8b0974f8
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
        shareID: 936a9a35-cf2d-4c85-b0f3-1dade0833c93
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:48:58Z'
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
          mac: 02:04:87:6c:e8:c6
          mtu: 1500
          state:
            name: loca9a31-d6e3ca
            tag: bridge-411849ac/4fa2d596-212b-4e17-81ea-fbbd8b0974f8/net/local0-port/936a9a35-cf2d-4c85-b0f3-1dade0833c93
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-btk8yjv1/netns/cni-4cd53d20-4108-476a-8263-08a1b1cfd2bb
        netnsCookie: 7:4026532385
        podName: bridge
        podNamespace: default
        podUID: f2768a0c-f02a-4892-99a7-b38094975b5f
        sandbox: 2301432ab4ed45f9adb90e777ea915d4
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
        name: loca9a31-d6e3ca
        tag: bridge-411849ac/4fa2d596-212b-4e17-81ea-fbbd8b0974f8/net/local0-port/936a9a35-cf2d-4c85-b0f3-1dade0833c93
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/local0-port
      manager: bridge
      plan:
        name: loca9a31-d6e3ca
        tag: bridge-411849ac/4fa2d596-212b-4e17-81ea-fbbd8b0974f8/net/local0-port/936a9a35-cf2d-4c85-b0f3-1dade0833c93
      pluginVersion: 0.1.8
      pool: all
      private:
        create: true
        vlans: []
      shareID: 936a9a35-cf2d-4c85-b0f3-1dade0833c93
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/4fa2d596-212b-4e17-81ea-fbbd8b0974f8/net/local0-port/936a9a35-cf2d-4c85-b0f3-1dade0833c93
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/4fa2d596-212b-4e17-81ea-fbbd8b0974f8/net/local0-port/936a9a35-cf2d-4c85-b0f3-1dade0833c93
        ifindex: 12
        kind: veth
        linkmode: 0
        mac: 02:04:87:6c:e8:c6
        master: null
        mtu: 1500
        name: loca9a31-d6e3ca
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
        identity: tag:bridge-411849ac/4fa2d596-212b-4e17-81ea-fbbd8b0974f8/net/local0-port/936a9a35-cf2d-4c85-b0f3-1dade0833c93
        link: loca9a31-d6e3ca
    device: local0-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:04:87:6c:e8:c6
      interfaceName: net1
      ips:
      - 198.18.3.2/24
    pool: sandbox
    shareID: 936a9a35-cf2d-4c85-b0f3-1dade0833c93
  reservedFor:
  - name: bridge
    resource: pods
    uid: f2768a0c-f02a-4892-99a7-b38094975b5f
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:48:55Z'
  generateName: cni-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"502e315a-2bfd-4a19-a854-da7af79d8978"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cni-nic-e2f2e
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cni
    uid: 6868f9ee-f62d-4d69-aa9c-d8d761fe452c
  resourceVersion: '1104'
  uid: c366ba43-8d3c-4c5a-a7d4-e306d0cc530a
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
        shareID: 502e315a-2bfd-4a19-a854-da7af79d8978
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:48:58Z'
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
          args: IgnoreUnknown=1;K8S_POD_NAMESPACE=default;K8S_POD_NAME=cni;K8S_POD_UID=6868f9ee-f62d-4d69-aa9c-d8d761fe452c;K8S_POD_INFRA_CONTAINER_ID=1a27dfdff7717f8c352c246803ff0dd2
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
          mac: e2:55:71:d6:ff:5f
          mtu: 1500
          state:
            mac: e2:55:71:d6:ff:5f
            name: upli74ff-4fa1c7
            tag: macvlan-47cdc9e9/c366ba43-8d3c-4c5a-a7d4-e306d0cc530a/net/uplink0-mv/502e315a-2bfd-4a19-a854-da7af79d8978
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-btk8yjv1/netns/cni-09ab9b93-d4fe-4748-9818-e018e83f31fa
        netnsCookie: 7:4026532452
        podName: cni
        podNamespace: default
        podUID: 6868f9ee-f62d-4d69-aa9c-d8d761fe452c
        sandbox: 6155615bb950454b95dc2956214985fb
      config:
        addressFrom:
          cni: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: e2:55:71:d6:ff:5f
        name: upli74ff-4fa1c7
        tag: macvlan-47cdc9e9/c366ba43-8d3c-4c5a-a7d4-e306d0cc530a/net/uplink0-mv/502e315a-2bfd-4a19-a854-da7af79d8978
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli74ff-4fa1c7
        tag: macvlan-47cdc9e9/c366ba43-8d3c-4c5a-a7d4-e306d0cc530a/net/uplink0-mv/502e315a-2bfd-4a19-a854-da7af79d8978
      pluginVersion: 0.1.8
      pool: all
      selectedByName: true
      shareID: 502e315a-2bfd-4a19-a854-da7af79d8978
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/c366ba43-8d3c-4c5a-a7d4-e306d0cc530a/net/uplink0-mv/502e315a-2bfd-4a19-a854-da7af79d8978
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/c366ba43-8d3c-4c5a-a7d4-e306d0cc530a/net/uplink0-mv/502e315a-2bfd-4a19-a854-da7af79d8978
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: e2:55:71:d6:ff:5f
        master: null
        mtu: 1500
        name: upli74ff-4fa1c7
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
        identity: tag:macvlan-47cdc9e9/c366ba43-8d3c-4c5a-a7d4-e306d0cc530a/net/uplink0-mv/502e315a-2bfd-4a19-a854-da7af79d8978
        link: upli74ff-4fa1c7
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: e2:55:71:d6:ff:5f
      interfaceName: net1
      ips:
      - 203.0.113.2/24
    pool: sandbox
    shareID: 502e315a-2bfd-4a19-a854-da7af79d8978
  reservedFor:
  - name: cni
    resource: pods
    uid: 6868f9ee-f62d-4d69-aa9c-d8d761fe452c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:48:55Z'
  generateName: dhcp-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"b891cc02-746a-4d7d-b2c8-c8cbd50f9459"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: dhcp-nic-f519f
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: dhcp
    uid: caa89214-a7d8-43bc-ab77-a9487c48dde8
  resourceVersion: '1103'
  uid: 9bb47ad5-dae1-47d3-b93f-a8ab1c6430e4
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
        shareID: b891cc02-746a-4d7d-b2c8-c8cbd50f9459
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:48:58Z'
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
          mac: 0a:63:e4:f5:82:35
          mtu: 1500
          state:
            mac: 0a:63:e4:f5:82:35
            name: uplia06f-d7694d
            tag: macvlan-47cdc9e9/9bb47ad5-dae1-47d3-b93f-a8ab1c6430e4/net/uplink0-mv/b891cc02-746a-4d7d-b2c8-c8cbd50f9459
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-btk8yjv1/netns/cni-5d5771ad-65af-4d66-936b-b086309b2165
        netnsCookie: 7:4026532322
        podName: dhcp
        podNamespace: default
        podUID: caa89214-a7d8-43bc-ab77-a9487c48dde8
        sandbox: b6e2c0bdb2904185ae439b906ba43622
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
        mac: 0a:63:e4:f5:82:35
        name: uplia06f-d7694d
        tag: macvlan-47cdc9e9/9bb47ad5-dae1-47d3-b93f-a8ab1c6430e4/net/uplink0-mv/b891cc02-746a-4d7d-b2c8-c8cbd50f9459
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplia06f-d7694d
        tag: macvlan-47cdc9e9/9bb47ad5-dae1-47d3-b93f-a8ab1c6430e4/net/uplink0-mv/b891cc02-746a-4d7d-b2c8-c8cbd50f9459
      pluginVersion: 0.1.8
      pool: all
      selectedByName: true
      shareID: b891cc02-746a-4d7d-b2c8-c8cbd50f9459
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/9bb47ad5-dae1-47d3-b93f-a8ab1c6430e4/net/uplink0-mv/b891cc02-746a-4d7d-b2c8-c8cbd50f9459
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/9bb47ad5-dae1-47d3-b93f-a8ab1c6430e4/net/uplink0-mv/b891cc02-746a-4d7d-b2c8-c8cbd50f9459
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: 0a:63:e4:f5:82:35
        master: null
        mtu: 1500
        name: uplia06f-d7694d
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
        identity: tag:macvlan-47cdc9e9/9bb47ad5-dae1-47d3-b93f-a8ab1c6430e4/net/uplink0-mv/b891cc02-746a-4d7d-b2c8-c8cbd50f9459
        link: uplia06f-d7694d
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 0a:63:e4:f5:82:35
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: b891cc02-746a-4d7d-b2c8-c8cbd50f9459
  reservedFor:
  - name: dhcp
    resource: pods
    uid: caa89214-a7d8-43bc-ab77-a9487c48dde8
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: a56dc32c730f20a86674
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-08T00:49:00Z'
  generateName: multus-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"label-zone-a-3408214cc0","shareID":"504381f1-4c8e-4249-85f7-bdcae6c51c09"}
          : {}
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"1053918f-05a6-430d-a3c7-bb811f14b66e"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: multus-multus-6866e
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: multus
    uid: f803cd3d-faea-4791-bbe0-e59d8e582014
  resourceVersion: '1166'
  uid: 24ea3de8-7be7-4b74-a08b-20f075dc0327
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
        shareID: 1053918f-05a6-430d-a3c7-bb811f14b66e
      - consumedCapacity:
          claims: '1'
        device: label-zone-a-3408214cc0
        driver: net.dragoman.dev
        pool: sandbox
        request: node1
        shareID: 504381f1-4c8e-4249-85f7-bdcae6c51c09
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:49:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:49:01Z'
      message: attached to pod default/multus
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.194/24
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
          - 198.18.2.194/24
          mac: 6a:d9:8b:ee:c7:97
          mtu: 1500
          state:
            mac: 6a:d9:8b:ee:c7:97
            name: macvac6a-256124
            tag: macvlan-47cdc9e9/24ea3de8-7be7-4b74-a08b-20f075dc0327/net1/macvlan-uplink0-b1e6cdab8c-mv/1053918f-05a6-430d-a3c7-bb811f14b66e
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-btk8yjv1/netns/cni-a2bbd3d7-8326-44c0-a930-6a0c607b7ca3
        netnsCookie: 7:4026533053
        podName: multus
        podNamespace: default
        podUID: f803cd3d-faea-4791-bbe0-e59d8e582014
        sandbox: 69c4faf7eb37496e8b3551e5ff8f37e3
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
        mac: 6a:d9:8b:ee:c7:97
        name: macvac6a-256124
        tag: macvlan-47cdc9e9/24ea3de8-7be7-4b74-a08b-20f075dc0327/net1/macvlan-uplink0-b1e6cdab8c-mv/1053918f-05a6-430d-a3c7-bb811f14b66e
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macvac6a-256124
        tag: macvlan-47cdc9e9/24ea3de8-7be7-4b74-a08b-20f075dc0327/net1/macvlan-uplink0-b1e6cdab8c-mv/1053918f-05a6-430d-a3c7-bb811f14b66e
      pluginVersion: 0.1.8
      pool: dragoman.dev/fragments
      shareID: 1053918f-05a6-430d-a3c7-bb811f14b66e
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/24ea3de8-7be7-4b74-a08b-20f075dc0327/net1/macvlan-uplink0-b1e6cdab8c-mv/1053918f-05a6-430d-a3c7-bb811f14b66e
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/24ea3de8-7be7-4b74-a08b-20f075dc0327/net1/macvlan-uplink0-b1e6cdab8c-mv/1053918f-05a6-430d-a3c7-bb811f14b66e
        ifindex: 27
        kind: macvlan
        linkmode: 0
        mac: 6a:d9:8b:ee:c7:97
        master: null
        mtu: 1500
        name: macvac6a-256124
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
        identity: tag:macvlan-47cdc9e9/24ea3de8-7be7-4b74-a08b-20f075dc0327/net1/macvlan-uplink0-b1e6cdab8c-mv/1053918f-05a6-430d-a3c7-bb811f14b66e
        link: macvac6a-256124
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 6a:d9:8b:ee:c7:97
      interfaceName: net1
      ips:
      - 198.18.2.194/24
    pool: sandbox
    shareID: 1053918f-05a6-430d-a3c7-bb811f14b66e
  - conditions:
    - lastTransitionTime: '2027-01-08T00:49:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:49:01Z'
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
      pluginVersion: 0.1.8
      pool: dragoman.dev/fragments
      shareID: 504381f1-4c8e-4249-85f7-bdcae6c51c09
      target: null
    device: label-zone-a-3408214cc0
    driver: net.dragoman.dev
    pool: sandbox
    shareID: 504381f1-4c8e-4249-85f7-bdcae6c51c09
  reservedFor:
  - name: multus
    resource: pods
    uid: f803cd3d-faea-4791-bbe0-e59d8e582014
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:48:55Z'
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
  name: nic-nic-585e4
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: nic
    uid: 7665d509-5131-4a76-aee5-86b50d18f995
  resourceVersion: '1109'
  uid: ea87efbf-b3ce-4221-b20f-481f4df62944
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
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:48:58Z'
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
            string: da:7d:b7:79:11:36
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
          mac: da:7d:b7:79:11:36
          mtu: 1300
          state: {}
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-btk8yjv1/netns/cni-06e70853-409b-47cc-ba4c-449196006e87
        netnsCookie: 7:4026532517
        podName: nic
        podNamespace: default
        podUID: 7665d509-5131-4a76-aee5-86b50d18f995
        sandbox: e08305fc7693463b97b4cc37a3e8abea
      config:
        mtu: 1300
        podIfName: net1
      device: {}
      distribution: dragoman-netdev
      hostLink: spare0
      identity: mac:da:7d:b7:79:11:36
      manager: netdev
      plan: {}
      pluginVersion: 0.1.8
      pool: all
      selectedByName: true
      singleCdiSpec: true
      snapshot:
        addresses:
        - address: 198.18.0.1
          cacheinfo:
            cstamp: 31687
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 31687
          family: 2
          flags: 128
          index: 6
          label: spare0
          local: 198.18.0.1
          prefixlen: 24
          scope: 0
        - address: 2001:db8:1::1
          cacheinfo:
            cstamp: 31687
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 31687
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
        identity: mac:da:7d:b7:79:11:36
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: da:7d:b7:79:11:36
        master: null
        mtu: 1400
        name: spare0
        neighbours:
        - cacheinfo:
            ndm_confirmed: 1877
            ndm_refcnt: 0
            ndm_updated: 1877
            ndm_used: 1877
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
        identity: mac:da:7d:b7:79:11:36
        link: spare0
    device: nic-spare0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: da:7d:b7:79:11:36
      interfaceName: net1
    pool: sandbox
  reservedFor:
  - name: nic
    resource: pods
    uid: 7665d509-5131-4a76-aee5-86b50d18f995
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:48:55Z'
  generateName: pool-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"89b78716-6035-448a-8823-522df5f0319d"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: pool-nic-48656
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: pool
    uid: 62feff22-6979-4535-a70a-a3efeb0b2422
  resourceVersion: '1113'
  uid: e6597465-f460-415f-92e0-ab5a970cf9b4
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
        shareID: 89b78716-6035-448a-8823-522df5f0319d
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: attached to pod default/pool
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.51.100.5/29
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
          - 198.51.100.5/29
          mac: 06:48:1a:4e:b9:ab
          mtu: 1500
          state:
            mac: 06:48:1a:4e:b9:ab
            name: upliaa32-0618bf
            tag: macvlan-47cdc9e9/e6597465-f460-415f-92e0-ab5a970cf9b4/net/uplink0-mv/89b78716-6035-448a-8823-522df5f0319d
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-btk8yjv1/netns/cni-4510ccb9-77dc-4e2b-ad02-ec1028f77505
        netnsCookie: 7:4026532318
        podName: pool
        podNamespace: default
        podUID: 62feff22-6979-4535-a70a-a3efeb0b2422
        sandbox: 01033ca58b2d4a80bf86617076f8f21c
      config:
        addressFrom:
          pool: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 06:48:1a:4e:b9:ab
        name: upliaa32-0618bf
        tag: macvlan-47cdc9e9/e6597465-f460-415f-92e0-ab5a970cf9b4/net/uplink0-mv/89b78716-6035-448a-8823-522df5f0319d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upliaa32-0618bf
        tag: macvlan-47cdc9e9/e6597465-f460-415f-92e0-ab5a970cf9b4/net/uplink0-mv/89b78716-6035-448a-8823-522df5f0319d
      pluginVersion: 0.1.8
      pool: all
      selectedByName: true
      shareID: 89b78716-6035-448a-8823-522df5f0319d
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/e6597465-f460-415f-92e0-ab5a970cf9b4/net/uplink0-mv/89b78716-6035-448a-8823-522df5f0319d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/e6597465-f460-415f-92e0-ab5a970cf9b4/net/uplink0-mv/89b78716-6035-448a-8823-522df5f0319d
        ifindex: 22
        kind: macvlan
        linkmode: 0
        mac: 06:48:1a:4e:b9:ab
        master: null
        mtu: 1500
        name: upliaa32-0618bf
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
        identity: tag:macvlan-47cdc9e9/e6597465-f460-415f-92e0-ab5a970cf9b4/net/uplink0-mv/89b78716-6035-448a-8823-522df5f0319d
        link: upliaa32-0618bf
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 06:48:1a:4e:b9:ab
      interfaceName: net1
      ips:
      - 198.51.100.5/29
    pool: sandbox
    shareID: 89b78716-6035-448a-8823-522df5f0319d
  reservedFor:
  - name: pool
    resource: pods
    uid: 62feff22-6979-4535-a70a-a3efeb0b2422
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:48:55Z'
  generateName: reached-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"6b739c77-b898-410d-b41e-65b38685256f"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: reached-nic-7fa3f
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: reached
    uid: 3f01a8c5-2bd2-4d75-b39b-274c5a7c1b5b
  resourceVersion: '1108'
  uid: 4a83eba2-c990-41ad-966d-231dab0da0c0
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
        shareID: 6b739c77-b898-410d-b41e-65b38685256f
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:48:58Z'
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
          mac: 3e:35:67:8c:56:c4
          mtu: 1500
          state:
            mac: 3e:35:67:8c:56:c4
            name: uplie784-1b5c1a
            tag: macvlan-47cdc9e9/4a83eba2-c990-41ad-966d-231dab0da0c0/net/uplink0-mv/6b739c77-b898-410d-b41e-65b38685256f
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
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
        netns: /tmp/dragoman-btk8yjv1/netns/cni-ea9bf483-a6ea-4d8f-abae-ab155d9886f2
        netnsCookie: 7:4026532582
        podName: reached
        podNamespace: default
        podUID: 3f01a8c5-2bd2-4d75-b39b-274c5a7c1b5b
        sandbox: f8f5a332cf2148f78dcce311bd6f1085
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
        mac: 3e:35:67:8c:56:c4
        name: uplie784-1b5c1a
        tag: macvlan-47cdc9e9/4a83eba2-c990-41ad-966d-231dab0da0c0/net/uplink0-mv/6b739c77-b898-410d-b41e-65b38685256f
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplie784-1b5c1a
        tag: macvlan-47cdc9e9/4a83eba2-c990-41ad-966d-231dab0da0c0/net/uplink0-mv/6b739c77-b898-410d-b41e-65b38685256f
      pluginVersion: 0.1.8
      pool: all
      selectedByName: true
      shareID: 6b739c77-b898-410d-b41e-65b38685256f
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/4a83eba2-c990-41ad-966d-231dab0da0c0/net/uplink0-mv/6b739c77-b898-410d-b41e-65b38685256f
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/4a83eba2-c990-41ad-966d-231dab0da0c0/net/uplink0-mv/6b739c77-b898-410d-b41e-65b38685256f
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: 3e:35:67:8c:56:c4
        master: null
        mtu: 1500
        name: uplie784-1b5c1a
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
        identity: tag:macvlan-47cdc9e9/4a83eba2-c990-41ad-966d-231dab0da0c0/net/uplink0-mv/6b739c77-b898-410d-b41e-65b38685256f
        link: uplie784-1b5c1a
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 3e:35:67:8c:56:c4
      interfaceName: net1
      ips:
      - 198.18.5.5/24
      - 2001:db8:2::5/64
    pool: sandbox
    shareID: 6b739c77-b898-410d-b41e-65b38685256f
  reservedFor:
  - name: reached
    resource: pods
    uid: 3f01a8c5-2bd2-4d75-b39b-274c5a7c1b5b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:49:01Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"1a8ff583-2242-44d0-8996-af5f4f1a611e"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-42d86
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: 232b9842-4730-44ea-91a3-00aca9eb8359
  resourceVersion: '1180'
  uid: 8112f44a-7782-4e81-a1dc-5e87b26bdcd9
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
        shareID: 1a8ff583-2242-44d0-8996-af5f4f1a611e
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:49:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:49:01Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.38/24
        - 2001:db8:4:0:4d2a:995f:751d:995a/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: false
        state:
          pool: guests
          reservation: default.web.lan.0d879e335a00
          reservationSpec:
            device: VirtualMachineInstance web
            mac: 52:6c:a7:4b:a8:a5
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: 5bd9407a-2b4f-4724-b47a-ac1573f2dcc1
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
          - 198.18.4.38/24
          - 2001:db8:4:0:4d2a:995f:751d:995a/64
          mac: b2:ee:ce:58:63:49
          mtu: 1500
          state:
            mac: b2:ee:ce:58:63:49
            name: uplib497-780153
            tag: macvlan-47cdc9e9/8112f44a-7782-4e81-a1dc-5e87b26bdcd9/net/uplink0-mv/1a8ff583-2242-44d0-8996-af5f4f1a611e
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-btk8yjv1/netns/cni-3ec94540-242d-4550-a151-105bdb0ce97e
        netnsCookie: 7:4026533122
        podName: source
        podNamespace: default
        podUID: 232b9842-4730-44ea-91a3-00aca9eb8359
        sandbox: ff36c20cf2e44f4697e3f8d890dbae97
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
        mac: b2:ee:ce:58:63:49
        name: uplib497-780153
        tag: macvlan-47cdc9e9/8112f44a-7782-4e81-a1dc-5e87b26bdcd9/net/uplink0-mv/1a8ff583-2242-44d0-8996-af5f4f1a611e
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplib497-780153
        tag: macvlan-47cdc9e9/8112f44a-7782-4e81-a1dc-5e87b26bdcd9/net/uplink0-mv/1a8ff583-2242-44d0-8996-af5f4f1a611e
      pluginVersion: 0.1.8
      pool: all
      selectedByName: true
      shareID: 1a8ff583-2242-44d0-8996-af5f4f1a611e
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/8112f44a-7782-4e81-a1dc-5e87b26bdcd9/net/uplink0-mv/1a8ff583-2242-44d0-8996-af5f4f1a611e
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/8112f44a-7782-4e81-a1dc-5e87b26bdcd9/net/uplink0-mv/1a8ff583-2242-44d0-8996-af5f4f1a611e
        ifindex: 29
        kind: macvlan
        linkmode: 0
        mac: b2:ee:ce:58:63:49
        master: null
        mtu: 1500
        name: uplib497-780153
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
        identity: tag:macvlan-47cdc9e9/8112f44a-7782-4e81-a1dc-5e87b26bdcd9/net/uplink0-mv/1a8ff583-2242-44d0-8996-af5f4f1a611e
        link: uplib497-780153
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: b2:ee:ce:58:63:49
      interfaceName: net1
      ips:
      - 198.18.4.38/24
      - 2001:db8:4:0:4d2a:995f:751d:995a/64
    pool: sandbox
    shareID: 1a8ff583-2242-44d0-8996-af5f4f1a611e
  reservedFor:
  - name: source
    resource: pods
    uid: 232b9842-4730-44ea-91a3-00aca9eb8359
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"8fa897df-d2b4-432c-a71f-1c413c7a27dc"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: stable
  namespace: default
  resourceVersion: '1121'
  uid: 98f6e311-5479-4899-8a0e-4ee249089cad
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
        shareID: 8fa897df-d2b4-432c-a71f-1c413c7a27dc
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: attached to pod default/stable
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.58/24
        detect_conflicts: false
        gateways: []
        mac: 56:db:d4:32:89:95
        needs_link: false
        routes: []
        shared: false
        state:
          network: blue
          pool: stable
          reservation: default.stable.624c93b68244
          reservationSpec:
            device: net/0
            mac: 56:db:d4:32:89:95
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
          - 198.18.1.58/24
          mac: 56:db:d4:32:89:95
          mtu: 1500
          state:
            mac: 7e:a9:b0:9a:1a:04
            name: upli7d58-8cfa32
            tag: macvlan-47cdc9e9/98f6e311-5479-4899-8a0e-4ee249089cad/net/uplink0-mv/8fa897df-d2b4-432c-a71f-1c413c7a27dc
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-btk8yjv1/netns/cni-77a8fdc5-91ef-4222-912e-5fcc6e8073c2
        netnsCookie: 7:4026532714
        podName: stable
        podNamespace: default
        podUID: 59c6db66-2f76-4043-b704-a2882b7eee38
        sandbox: f96b684a0b51477791dd39c3e0cded8f
      config:
        addressFrom:
          pool: stable
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 7e:a9:b0:9a:1a:04
        name: upli7d58-8cfa32
        tag: macvlan-47cdc9e9/98f6e311-5479-4899-8a0e-4ee249089cad/net/uplink0-mv/8fa897df-d2b4-432c-a71f-1c413c7a27dc
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli7d58-8cfa32
        tag: macvlan-47cdc9e9/98f6e311-5479-4899-8a0e-4ee249089cad/net/uplink0-mv/8fa897df-d2b4-432c-a71f-1c413c7a27dc
      pluginVersion: 0.1.8
      pool: all
      selectedByName: true
      shareID: 8fa897df-d2b4-432c-a71f-1c413c7a27dc
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/98f6e311-5479-4899-8a0e-4ee249089cad/net/uplink0-mv/8fa897df-d2b4-432c-a71f-1c413c7a27dc
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/98f6e311-5479-4899-8a0e-4ee249089cad/net/uplink0-mv/8fa897df-d2b4-432c-a71f-1c413c7a27dc
        ifindex: 23
        kind: macvlan
        linkmode: 0
        mac: 7e:a9:b0:9a:1a:04
        master: null
        mtu: 1500
        name: upli7d58-8cfa32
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
        identity: tag:macvlan-47cdc9e9/98f6e311-5479-4899-8a0e-4ee249089cad/net/uplink0-mv/8fa897df-d2b4-432c-a71f-1c413c7a27dc
        link: upli7d58-8cfa32
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 56:db:d4:32:89:95
      interfaceName: net1
      ips:
      - 198.18.1.58/24
    pool: sandbox
    shareID: 8fa897df-d2b4-432c-a71f-1c413c7a27dc
  reservedFor:
  - name: stable
    resource: pods
    uid: 59c6db66-2f76-4043-b704-a2882b7eee38
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:49:01Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"b57b80a9-bef0-4269-add7-edfcda61bb34"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-ea93c
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: 01353654-8288-4b4d-af91-b685f41459c8
  resourceVersion: '1185'
  uid: b53e8955-a36d-48ee-a146-8ec737480553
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
        shareID: b57b80a9-bef0-4269-add7-edfcda61bb34
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:49:01Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:49:01Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.38/24
        - 2001:db8:4:0:4d2a:995f:751d:995a/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: true
        state:
          pool: guests
          reservation: default.web.lan.0d879e335a00
          reservationSpec:
            device: VirtualMachineInstance web
            mac: 52:6c:a7:4b:a8:a5
            namespace: default
            owner:
              kind: IPAMClaim
              name: web.lan
              uid: 5bd9407a-2b4f-4724-b47a-ac1573f2dcc1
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
          - 198.18.4.38/24
          - 2001:db8:4:0:4d2a:995f:751d:995a/64
          mac: 4e:d1:ed:d4:f8:1b
          mtu: 1500
          state:
            mac: 4e:d1:ed:d4:f8:1b
            name: upli6320-808a3e
            tag: macvlan-47cdc9e9/b53e8955-a36d-48ee-a146-8ec737480553/net/uplink0-mv/b57b80a9-bef0-4269-add7-edfcda61bb34
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-btk8yjv1/netns/cni-7cd38d99-aeef-42a0-b679-37466ee45fc8
        netnsCookie: 7:4026533190
        podName: target
        podNamespace: default
        podUID: 01353654-8288-4b4d-af91-b685f41459c8
        sandbox: 7637d50f35e84b17adcca17e119b816d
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
        mac: 4e:d1:ed:d4:f8:1b
        name: upli6320-808a3e
        tag: macvlan-47cdc9e9/b53e8955-a36d-48ee-a146-8ec737480553/net/uplink0-mv/b57b80a9-bef0-4269-add7-edfcda61bb34
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli6320-808a3e
        tag: macvlan-47cdc9e9/b53e8955-a36d-48ee-a146-8ec737480553/net/uplink0-mv/b57b80a9-bef0-4269-add7-edfcda61bb34
      pluginVersion: 0.1.8
      pool: all
      selectedByName: true
      shareID: b57b80a9-bef0-4269-add7-edfcda61bb34
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/b53e8955-a36d-48ee-a146-8ec737480553/net/uplink0-mv/b57b80a9-bef0-4269-add7-edfcda61bb34
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/b53e8955-a36d-48ee-a146-8ec737480553/net/uplink0-mv/b57b80a9-bef0-4269-add7-edfcda61bb34
        ifindex: 31
        kind: macvlan
        linkmode: 0
        mac: 4e:d1:ed:d4:f8:1b
        master: null
        mtu: 1500
        name: upli6320-808a3e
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
        identity: tag:macvlan-47cdc9e9/b53e8955-a36d-48ee-a146-8ec737480553/net/uplink0-mv/b57b80a9-bef0-4269-add7-edfcda61bb34
        link: upli6320-808a3e
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 4e:d1:ed:d4:f8:1b
      interfaceName: net1
      ips:
      - 198.18.4.38/24
      - 2001:db8:4:0:4d2a:995f:751d:995a/64
    pool: sandbox
    shareID: b57b80a9-bef0-4269-add7-edfcda61bb34
  reservedFor:
  - name: target
    resource: pods
    uid: 01353654-8288-4b4d-af91-b685f41459c8
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    dragoman.dev/network: lan
    dragoman.dev/selector: app=db
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1038'
  uid: e8fdd5a8-0663-40bc-9d1c-45b7363385b9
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
  - 198.18.2.194
  conditions:
    ready: true
    serving: false
    terminating: false
  nodeName: sandbox
  targetRef:
    kind: Pod
    name: multus
    namespace: default
    uid: f803cd3d-faea-4791-bbe0-e59d8e582014
kind: EndpointSlice
metadata:
  creationTimestamp: '2027-01-08T00:49:01Z'
  generation: 1
  labels:
    endpointslice.kubernetes.io/managed-by: endpoints.dragoman.dev
    kubernetes.io/service-name: lan
    service.kubernetes.io/headless: ''
  name: lan-2fc1f462-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Service
    name: lan
    uid: e8fdd5a8-0663-40bc-9d1c-45b7363385b9
  resourceVersion: '1169'
  uid: 9a4c1795-9f00-4018-9918-24959e3e7680
ports: []
---
apiVersion: k8s.cni.cncf.io/v1alpha1
kind: IPAMClaim
metadata:
  creationTimestamp: '2027-01-08T00:49:01Z'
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
  uid: 5bd9407a-2b4f-4724-b47a-ac1573f2dcc1
spec:
  interface: net1
  network: guests
status:
  ips:
  - 198.18.4.38/24
  - 2001:db8:4:0:4d2a:995f:751d:995a/64
  ownerPod:
    name: source
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/origin: network default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-lan-ffe960de9f
  resourceVersion: '1186'
  uid: 99974bea-c758-4b6a-8369-22b0bfb5eb42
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
  - lastTransitionTime: '2027-01-08T00:48:56Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T00:48:56Z'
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: guests
  resourceVersion: '1187'
  uid: a27fe80d-7c71-45ee-aa58-0e6b5b97fa70
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
status:
  conditions:
  - lastTransitionTime: '2027-01-08T00:48:56Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T00:48:56Z'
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: stable
  resourceVersion: '1136'
  uid: ec1d9a86-0096-488d-8700-71e5c13c433e
spec:
  network: blue
  ranges:
  - cidr: 198.18.1.0/24
    start: 198.18.1.10
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-08T00:48:56Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T00:48:56Z'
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
  creationTimestamp: '2027-01-08T00:48:55Z'
  generation: 1
  name: storage
  resourceVersion: '1123'
  uid: d3f88227-1a9e-4f2f-9400-207806612e5d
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
  - lastTransitionTime: '2027-01-08T00:48:56Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T00:48:56Z'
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
  creationTimestamp: '2027-01-08T00:48:58Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.stable.624c93b68244
  resourceVersion: '1100'
  uid: f648c750-9f6b-4ead-8f38-5aa4121bb256
spec:
  addresses:
  - 198.18.1.58@blue
  device: net/0
  lease: f3ae4773f0ca13c355f72ad7a48d6cc7
  mac: 56:db:d4:32:89:95
  namespace: default
  nodeName: sandbox
  nonce: e48a985b748f150d
  owner:
    kind: ResourceClaim
    name: stable
  podName: stable
  podUID: 59c6db66-2f76-4043-b704-a2882b7eee38
  pool: stable
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-08T00:49:01Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.lan.0d879e335a00
  resourceVersion: '1179'
  uid: c3c9bda0-8adf-4260-a5ac-f70b78109ae0
spec:
  addresses:
  - 198.18.4.38
  - 2001:db8:4:0:4d2a:995f:751d:995a
  device: VirtualMachineInstance web
  instance: VirtualMachineInstance
  lease: 77be92ef8ffd5bd7df41147de3be70db
  mac: 52:6c:a7:4b:a8:a5
  namespace: default
  nodeName: sandbox
  nonce: e08d183318383cbb
  owner:
    kind: IPAMClaim
    name: web.lan
    uid: 5bd9407a-2b4f-4724-b47a-ac1573f2dcc1
  podName: source
  podUID: 232b9842-4730-44ea-91a3-00aca9eb8359
  pool: guests
  second:
    instance: VirtualMachineInstance
    lease: 35aadd28dc2d19acab6d736e3b6bf158
    nodeName: sandbox
    podName: target
    podUID: 01353654-8288-4b4d-af91-b685f41459c8
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:48:58Z'
  generation: 1
  labels:
    dragoman.dev/holder: 9f63d8fa145214105a8712e28766c49e.named
    dragoman.dev/segment: 5b7714e1d96ce0b944fb99c9398282ba
  name: 198.18.1.58-32.blue
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.stable.624c93b68244
    uid: f648c750-9f6b-4ead-8f38-5aa4121bb256
  resourceVersion: '1099'
  uid: b746338f-3087-437d-9bd3-ea1e6375a8b3
spec:
  cidr: 198.18.1.58/32@blue
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.194-31
  resourceVersion: '1147'
  uid: f86993ec-a32d-49a0-a047-8370cc30ddc2
spec:
  cidr: 198.18.2.194/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:49:01Z'
  generation: 1
  labels:
    dragoman.dev/holder: b8d295c5d3b5c87c3874673b4eb2185e
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.38-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.0d879e335a00
    uid: c3c9bda0-8adf-4260-a5ac-f70b78109ae0
  resourceVersion: '1164'
  uid: e87d3f41-203b-4ded-be3e-d5dc2a2cbcdd
spec:
  cidr: 198.18.4.38/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:48:57Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.51.100.0-24
  name: 198.51.100.5-32
  resourceVersion: '1096'
  uid: eddbd4ef-d647-4d8b-b683-18ba041f14b6
spec:
  cidr: 198.51.100.5/32
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:49:01Z'
  generation: 1
  labels:
    dragoman.dev/holder: b8d295c5d3b5c87c3874673b4eb2185e
    dragoman.dev/segment: 2001.0db8.0004.0000.4d2a.995f.751d.9900-120
  name: 2001.0db8.0004.0000.4d2a.995f.751d.995a-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.0d879e335a00
    uid: c3c9bda0-8adf-4260-a5ac-f70b78109ae0
  resourceVersion: '1165'
  uid: 90054e58-cac2-4d7a-9bba-66be249de9cd
spec:
  cidr: 2001:db8:4:0:4d2a:995f:751d:995a/128
  nodeName: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1148'
  uid: 21b56886-e08d-427c-bd14-4e9c8ad7002e
spec:
  allocations:
    '194':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.194
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.194
  namespace: kube-system
  resourceVersion: '1149'
  uid: c9875289-05d7-45c9-a5f7-e4a0830fd8e8
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
