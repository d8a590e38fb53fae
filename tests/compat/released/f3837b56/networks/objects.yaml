apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-08T00:48:39Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: 2c58c4b8-54d6-4877-bf56-df7d497d30a0
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-08T00:48:49Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 2c58c4b8-54d6-4877-bf56-df7d497d30a0
  resourceVersion: '1046'
  uid: 9ab24e57-36f6-432d-952e-7100262a0277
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
      type: rxQueue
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
      version: 0.1.8
    pools:
    - name: dragoman.dev/fragments
    - name: fast
    stops: []
  chainTime: '2027-01-08T00:48:59Z'
  conditions:
  - lastTransitionTime: '2027-01-08T00:48:58Z'
    message: 'the device of network default/bridged is unhealthy: this kernel''s bridges
      cannot filter VLANs; it needs CONFIG_BRIDGE_VLAN_FILTERING'
    observedGeneration: 0
    reason: DeviceUnhealthy
    status: 'False'
    type: Healthy
  links:
  - lo
  - nic0
  - nic0-wire
  - nic1
  - nic1-wire
  - nic2
  - nic2-wire
  - nic3
  - nic3-wire
  - uplink0
  - uplink0-wire
  notes: []
  podUID: ''
  problems:
  - advice: it recovers when that cause is gone; for a link, check the cable and ip
      link
    message: 'the device of network default/bridged is unhealthy: this kernel''s bridges
      cannot filter VLANs; it needs CONFIG_BRIDGE_VLAN_FILTERING'
    reason: DeviceUnhealthy
  renewTime: '2027-01-08T00:48:59Z'
  unhealthy:
  - cause: this kernel's bridges cannot filter VLANs; it needs CONFIG_BRIDGE_VLAN_FILTERING
    devices:
    - shared-vlans-bridge-br1-a18f8afa8f-port
  validSeconds: 40
  withheld: []
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: Ready
  creationTimestamp: '2027-01-08T00:48:49Z'
  generation: 1
  name: bridged
  namespace: default
  resourceVersion: '1074'
  uid: b385b0ef-cde2-4299-85cc-2f9ed3d7e2ec
spec:
  config: '{"plugins": [{"type": "bridge", "bridge": "br1", "vlan": 100}]}'
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: Ready; unlike under Multus, a client that binds no
      source address uses this link for its subnet and specific routes, except for
      the cluster's networks; nothing needs doing unless only eth0 reaches a host
      there; in that case narrow the route, or bind the client to the address of eth0
  creationTimestamp: '2027-01-08T00:48:49Z'
  generation: 1
  name: confined
  namespace: default
  resourceVersion: '1065'
  uid: aafff968-d3f4-4638-841e-5eee5525bf8b
spec:
  config: '{"plugins": [{"type": "macvlan", "master": "uplink0", "ipam": {"type":
    "whereabouts", "range": "198.18.2.0/24", "routes": [{"dst": "0.0.0.0/0"}], "gateway":
    "198.18.2.1"}}, {"type": "sbr"}]}'
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    k8s.v1.cni.cncf.io/resourceName: example.com/fast
    multus.dragoman.dev/status: Ready; the kubelet's Topology Manager keeps pinned
      pods on the NUMA node of example.com/fast only if the chart value plugins.numa.resources
      lists it
  creationTimestamp: '2027-01-08T00:48:49Z'
  generation: 1
  name: fast
  namespace: default
  resourceVersion: '1028'
  uid: 7c71537b-6c3a-4d79-9dc2-8f37cb829505
spec:
  config: '{"plugins": [{"type": "host-device"}]}'
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: Ready
  creationTimestamp: '2027-01-08T00:48:49Z'
  generation: 1
  name: leased
  namespace: default
  resourceVersion: '1054'
  uid: 95b33759-7809-4813-bf50-0a0bfe8bfee1
spec:
  config: '{"plugins": [{"type": "macvlan", "master": "uplink0", "ipam": {"type":
    "dhcp"}}]}'
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: 'Ready; plugins[0].ipam.routes: the default route
      over this link also takes the pod''s traffic to Services and cluster DNS; to
      keep that on eth0, annotate the definition with multus.dragoman.dev/keep-cluster-routes:
      "true"'
  creationTimestamp: '2027-01-08T00:48:49Z'
  generation: 1
  name: routed
  namespace: default
  resourceVersion: '1082'
  uid: 229507bf-6aef-46b8-abed-e207f008f2fc
spec:
  config: '{"plugins": [{"type": "macvlan", "master": "uplink0", "ipam": {"type":
    "whereabouts", "range": "198.18.2.0/24", "routes": [{"dst": "0.0.0.0/0"}], "gateway":
    "198.18.2.2"}}]}'
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: Ready
  creationTimestamp: '2027-01-08T00:48:49Z'
  generation: 1
  name: tagged
  namespace: default
  resourceVersion: '1063'
  uid: ee426858-26b8-437f-8216-b1398abb2ec3
spec:
  config: '{"plugins": [{"type": "macvlan", "master": "uplink0.101"}]}'
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/bridged
    dragoman.dev/precedence: 2027-01-08T00:48:49Z default/bridged
    multus.dragoman.dev/definition: default/bridged
  creationTimestamp: '2027-01-08T00:48:56Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-bridged-5fda862b20
  resourceVersion: '1022'
  uid: ae12d970-8198-4668-8f61-a11341aedcce
spec:
  spec:
    deviceManagerConfigs:
      bridge:
        bridges:
        - create: true
          ifName: br1
          name: shared-vlans-bridge-br1-a18f8afa8f
          vlans:
          - 1-4094
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/confined
    dragoman.dev/precedence: 2027-01-08T00:48:49Z default/confined
    multus.dragoman.dev/definition: default/confined
  creationTimestamp: '2027-01-08T00:48:56Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-confined-9a5bdd844a
  resourceVersion: '1025'
  uid: 037cf7e3-b938-4718-afb1-a97dd3be5566
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          mode: bridge
          name: macvlan-uplink0-b1e6cdab8c
          parentIfName: uplink0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/leased
    dragoman.dev/precedence: 2027-01-08T00:48:49Z default/leased
    multus.dragoman.dev/definition: default/leased
  creationTimestamp: '2027-01-08T00:48:56Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-leased-1694091ae2
  resourceVersion: '1027'
  uid: 1c9c93c0-e14d-451e-9b64-699f97ddef9a
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          mode: bridge
          name: macvlan-uplink0-b1e6cdab8c
          parentIfName: uplink0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/routed
    dragoman.dev/precedence: 2027-01-08T00:48:49Z default/routed
    multus.dragoman.dev/definition: default/routed
  creationTimestamp: '2027-01-08T00:48:56Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-routed-4b7b679c5d
  resourceVersion: '1031'
  uid: 1919b184-3e59-48be-ab6f-163f8c9f52d9
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          mode: bridge
          name: macvlan-uplink0-b1e6cdab8c
          parentIfName: uplink0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/tagged
    dragoman.dev/precedence: 2027-01-08T00:48:49Z default/tagged
    multus.dragoman.dev/definition: default/tagged
  creationTimestamp: '2027-01-08T00:48:56Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-tagged-869d549005
  resourceVersion: '1030'
  uid: dd0000b6-213c-4d79-a6e5-410a0ef82716
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 10000
          mode: bridge
          name: shared-vlans-macvlan-uplink0-b89950bf6c
          parentIfName: uplink0
          shared: true
          vlans:
          - 1-4094
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  creationTimestamp: '2027-01-08T00:48:57Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.vf-count
  resourceVersion: '1032'
  uid: 9c541575-8f73-40a7-8921-8855c2bc7b3f
spec:
  spec:
    deviceManagerConfigs:
      nodeTag:
        tags:
        - name: vf-count
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:48:39Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 847a641d-9e6c-4371-aab4-927efe34e580
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:48:39Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 6aa76bb0-29db-42a5-bc9f-d721af11d63e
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
    dragoman.dev/origin: network default/bridged
    multus.dragoman.dev/definition: default/bridged
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.bridged
  resourceVersion: '1072'
  uid: 90e0c2ce-c782-481d-8885-4d0ce66d8079
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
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
          routes: {}
        locked:
        - '*'
        mtu: 1500
        namespaces:
        - default
        reportAs:
          name: default/bridged
        vlan: 100
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "shared-vlans-bridge-br1-a18f8afa8f"
        && device.attributes["net.dragoman.dev"].?deviceManager.orValue("") == "bridge"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network default/confined
    multus.dragoman.dev/definition: default/confined
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.confined
  resourceVersion: '1062'
  uid: 6b3a4e15-c9e5-4ecf-9e26-1cf8efcc1788
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: default-confined-3c228e534b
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
          keepClusterRoutes: {}
          mac: {}
          podIfName: {}
          routes: {}
        confineRoutes: true
        locked:
        - '*'
        namespaces:
        - default
        reportAs:
          name: default/confined
        routes:
        - destination: 0.0.0.0/0
          gateway: 198.18.2.1
        sourceRouting: true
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
    dragoman.dev/origin: network default/fast
    multus.dragoman.dev/definition: default/fast
  creationTimestamp: '2027-01-08T00:48:56Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.fast
  resourceVersion: '1024'
  uid: 54baa442-1589-49b2-8005-893270e1e807
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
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
          podIfName: {}
          routes: {}
        locked:
        - '*'
        namespaces:
        - default
        reportAs:
          name: default/fast
        resourceName: example.com/fast
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?resourceName.orValue("")
        == "fast" && device.attributes["net.dragoman.dev"].?resourcePrefix.orValue("example.com")
        == "example.com" && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network default/leased
    multus.dragoman.dev/definition: default/leased
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.leased
  resourceVersion: '1053'
  uid: a836e98c-3153-42f9-b779-1f1dd12174c5
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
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
          keepClusterRoutes: {}
          mac: {}
          podIfName: {}
          routes: {}
        dhcp: true
        locked:
        - '*'
        namespaces:
        - default
        reportAs:
          name: default/leased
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
    dragoman.dev/origin: network default/routed
    multus.dragoman.dev/definition: default/routed
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.routed
  resourceVersion: '1073'
  uid: 4fedecba-07c1-48a9-907e-fbc6e7e00c3b
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: default-routed-0b651acffa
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
          name: default/routed
        routes:
        - destination: 0.0.0.0/0
          gateway: 198.18.2.2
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
    dragoman.dev/origin: network default/tagged
    multus.dragoman.dev/definition: default/tagged
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.tagged
  resourceVersion: '1061'
  uid: 35710628-1fd1-4477-a794-3e55fcb288b2
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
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
          routes: {}
        locked:
        - '*'
        namespaces:
        - default
        reportAs:
          name: default/tagged
        vlan: 101
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "shared-vlans-macvlan-uplink0-b89950bf6c"
        && device.attributes["net.dragoman.dev"].?deviceManager.orValue("") == "macvlan"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:48:57Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.vf-count
  resourceVersion: '1033'
  uid: 1fbe118c-4ead-46de-9ef6-d1ed32d8cef7
spec:
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "vf-count"
        && device.attributes["net.dragoman.dev"].?deviceManager.orValue("") == "nodeTag"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 377c322f0f1262ef114a
    multus.dragoman.dev/networks: '[{"name": "routed", "default-route": ["198.18.2.2"]}]'
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-30591938380889069
  namespace: default
  resourceVersion: '1076'
  uid: 1db46213-8b47-4932-a393-88f1ceea193f
spec:
  metadata:
    annotations:
      multus.dragoman.dev/claim-hash: 377c322f0f1262ef114a
  spec:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net1
            removeDefaultRoute: true
        requests:
        - net1
      requests:
      - exactly:
          deviceClassName: multus.default.routed
        name: net1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: c84ca1fcf500a9ad1e40
    multus.dragoman.dev/networks: leased
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-3691959936018037
  namespace: default
  resourceVersion: '1055'
  uid: 5e4ccecf-3139-4ccd-b397-fb9d5fbc944b
spec:
  metadata:
    annotations:
      multus.dragoman.dev/claim-hash: c84ca1fcf500a9ad1e40
  spec:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            dhcpDefaultRoute: preferred
            keepClusterRoutes: true
            podIfName: net1
        requests:
        - net1
      requests:
      - exactly:
          deviceClassName: multus.default.leased
        name: net1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: bd99f94b40145d4e2c30
    multus.dragoman.dev/networks: confined
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-4126972500963200
  namespace: default
  resourceVersion: '1066'
  uid: aa25176b-396c-4d15-be3e-3e554a7b499f
spec:
  metadata:
    annotations:
      multus.dragoman.dev/claim-hash: bd99f94b40145d4e2c30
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
          deviceClassName: multus.default.confined
        name: net1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 03522341b417564aa1dc
    multus.dragoman.dev/networks: fast,fast,fast
  creationTimestamp: '2027-01-08T00:48:57Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-6936307032512972
  namespace: default
  resourceVersion: '1036'
  uid: 16029b52-76fd-4cd0-8663-c320022160a8
spec:
  metadata:
    annotations:
      multus.dragoman.dev/claim-hash: 03522341b417564aa1dc
  spec:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net1
        requests:
        - net1
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net2
        requests:
        - net2
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net3
        requests:
        - net3
      requests:
      - exactly:
          capacity:
            requests:
              vfs_fast: '3'
          deviceClassName: multus.vf-count
        name: vf-count
      - exactly:
          deviceClassName: multus.default.fast
        name: net1
      - exactly:
          deviceClassName: multus.default.fast
        name: net2
      - exactly:
          deviceClassName: multus.default.fast
        name: net3
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.4\"\
      \n        ],\n        \"mac\": \"e6:ea:00:b1:af:30\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/confined\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.36\"\
      \n        ],\n        \"mac\": \"82:88:db:ea:12:61\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: confined
    multus.dragoman.dev/networks: confined
  creationTimestamp: '2027-01-08T00:48:49Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: confined
  namespace: default
  resourceVersion: '1097'
  uid: 35d6147c-797d-490a-b4b0-9ca6f6276dd2
spec:
  containers:
  - image: any
    name: app
    resources:
      claims:
      - name: multus
  hostUsers: true
  nodeName: sandbox
  resourceClaims:
  - name: multus
    resourceClaimTemplateName: multus-4126972500963200
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:multus
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=f991f3d5-92ba-4b53-91a4-3866b014680b.net1.macvlan-uplink0-b1e6cdab8c-mv.4e3cd072-125e-41af-a135-6c2040699c6d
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
  - name: multus
    resourceClaimName: confined-multus-da64a
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"42:52:4b:f3:24:3c\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/fast\"\
      ,\n        \"interface\": \"net1\",\n        \"mac\": \"22:84:82:12:5f:d1\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"default/fast\",\n        \"interface\": \"net2\",\n        \"mac\": \"f6:62:db:84:fa:4f\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"default/fast\",\n        \"interface\": \"net3\",\n        \"mac\": \"92:fc:9a:2c:7a:3c\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: fast,fast,fast
    multus.dragoman.dev/networks: fast,fast,fast
  creationTimestamp: '2027-01-08T00:48:49Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: counted
  namespace: default
  resourceVersion: '1051'
  uid: 94399a3c-e281-441c-a1e3-d850c65d2557
spec:
  containers:
  - image: any
    name: app
    resources:
      claims:
      - name: multus
  hostUsers: true
  nodeName: sandbox
  resourceClaims:
  - name: multus
    resourceClaimTemplateName: multus-6936307032512972
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:multus
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/device=209bd9f7-3549-4f44-ae94-58a8048e9f81.vf-count.vf-count.bd91f52b-411d-403a-9efb-3d6dcc84cf94
      - health: Healthy
        resourceID: net.dragoman.dev/device=209bd9f7-3549-4f44-ae94-58a8048e9f81.net1.nic-nic0
      - health: Healthy
        resourceID: net.dragoman.dev/device=209bd9f7-3549-4f44-ae94-58a8048e9f81.net2.nic-nic1
      - health: Healthy
        resourceID: net.dragoman.dev/device=209bd9f7-3549-4f44-ae94-58a8048e9f81.net3.nic-nic2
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
  - name: multus
    resourceClaimName: counted-multus-ba2a9
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.3\"\
      \n        ],\n        \"mac\": \"12:d5:78:d6:46:8a\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/leased\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"192.0.2.50\"\
      \n        ],\n        \"mac\": \"6a:03:9e:c7:48:05\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"192.0.2.1\"\n        ],\n        \"dns\"\
      : {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: leased
    multus.dragoman.dev/networks: leased
  creationTimestamp: '2027-01-08T00:48:49Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: leased
  namespace: default
  resourceVersion: '1094'
  uid: a6c677df-e4cb-4249-9de0-1c3609afc7f5
spec:
  containers:
  - image: any
    name: app
    resources:
      claims:
      - name: multus
  hostUsers: true
  nodeName: sandbox
  resourceClaims:
  - name: multus
    resourceClaimTemplateName: multus-3691959936018037
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:multus
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=66eecb35-094f-4b02-b6ea-374b5280400f.net1.macvlan-uplink0-b1e6cdab8c-mv.1205d047-83bf-410a-8730-3047f79e5494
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
  - name: multus
    resourceClaimName: leased-multus-61a8f
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.5\"\
      \n        ],\n        \"mac\": \"72:1e:b6:d3:74:44\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/routed\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.37\"\
      \n        ],\n        \"mac\": \"c2:02:05:42:b8:3d\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.2\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: '[{"name": "routed", "default-route": ["198.18.2.2"]}]'
    multus.dragoman.dev/networks: '[{"name": "routed", "default-route": ["198.18.2.2"]}]'
  creationTimestamp: '2027-01-08T00:48:49Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: routed
  namespace: default
  resourceVersion: '1100'
  uid: 444b6c5b-9770-4411-8eac-238f8689ca48
spec:
  containers:
  - image: any
    name: app
    resources:
      claims:
      - name: multus
  hostUsers: false
  nodeName: sandbox
  resourceClaims:
  - name: multus
    resourceClaimTemplateName: multus-30591938380889069
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:multus
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=203ea583-0e06-4023-8442-3db826a00026.net1.macvlan-uplink0-b1e6cdab8c-mv.06763a37-85aa-4deb-9872-10b4e71de74d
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
  - name: multus
    resourceClaimName: routed-multus-9454e
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: bd99f94b40145d4e2c30
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-08T00:49:00Z'
  generateName: confined-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"4e3cd072-125e-41af-a135-6c2040699c6d"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: confined-multus-da64a
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: confined
    uid: 35d6147c-797d-490a-b4b0-9ca6f6276dd2
  resourceVersion: '1101'
  uid: f991f3d5-92ba-4b53-91a4-3866b014680b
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
        deviceClassName: multus.default.confined
      name: net1
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: default-confined-3c228e534b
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
              keepClusterRoutes: {}
              mac: {}
              podIfName: {}
              routes: {}
            confineRoutes: true
            locked:
            - '*'
            namespaces:
            - default
            reportAs:
              name: default/confined
            routes:
            - destination: 0.0.0.0/0
              gateway: 198.18.2.1
            sourceRouting: true
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net1
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: macvlan-uplink0-b1e6cdab8c-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net1
        shareID: 4e3cd072-125e-41af-a135-6c2040699c6d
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
      message: attached to pod default/confined
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.36/24
        detect_conflicts: false
        gateways:
        - 198.18.2.1
        mac: null
        needs_link: false
        routes: []
        shared: false
        state:
          pool: default-confined-3c228e534b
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
      allocationDigest: 07a9f17f044ee9acac46766277893e2e
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.2.36/24
          mac: 82:88:db:ea:12:61
          mtu: 1500
          state:
            mac: 82:88:db:ea:12:61
            name: macv5cc0-2412fb
            tag: macvlan-47cdc9e9/f991f3d5-92ba-4b53-91a4-3866b014680b/net1/macvlan-uplink0-b1e6cdab8c-mv/4e3cd072-125e-41af-a135-6c2040699c6d
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-o8g7psxk/netns/cni-a7e481e0-e26f-4128-b2da-1bffff84236c
        netnsCookie: 7:4026532920
        podName: confined
        podNamespace: default
        podUID: 35d6147c-797d-490a-b4b0-9ca6f6276dd2
        sandbox: ff8e803072ba443a83c55a0847b5e39c
      config:
        addressFrom:
          pool: default-confined-3c228e534b
        clusterNetworks:
        - 10.96.0.0/12
        confineRoutes: true
        podIfName: net1
        reportAs:
          name: default/confined
        routes:
        - destination: 0.0.0.0/0
          gateway: 198.18.2.1
        sourceRouting: true
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 82:88:db:ea:12:61
        name: macv5cc0-2412fb
        tag: macvlan-47cdc9e9/f991f3d5-92ba-4b53-91a4-3866b014680b/net1/macvlan-uplink0-b1e6cdab8c-mv/4e3cd072-125e-41af-a135-6c2040699c6d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv5cc0-2412fb
        tag: macvlan-47cdc9e9/f991f3d5-92ba-4b53-91a4-3866b014680b/net1/macvlan-uplink0-b1e6cdab8c-mv/4e3cd072-125e-41af-a135-6c2040699c6d
      pluginVersion: 0.1.8
      pool: dragoman.dev/fragments
      shareID: 4e3cd072-125e-41af-a135-6c2040699c6d
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/f991f3d5-92ba-4b53-91a4-3866b014680b/net1/macvlan-uplink0-b1e6cdab8c-mv/4e3cd072-125e-41af-a135-6c2040699c6d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/f991f3d5-92ba-4b53-91a4-3866b014680b/net1/macvlan-uplink0-b1e6cdab8c-mv/4e3cd072-125e-41af-a135-6c2040699c6d
        ifindex: 17
        kind: macvlan
        linkmode: 0
        mac: 82:88:db:ea:12:61
        master: null
        mtu: 1500
        name: macv5cc0-2412fb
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
        identity: tag:macvlan-47cdc9e9/f991f3d5-92ba-4b53-91a4-3866b014680b/net1/macvlan-uplink0-b1e6cdab8c-mv/4e3cd072-125e-41af-a135-6c2040699c6d
        link: macv5cc0-2412fb
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 82:88:db:ea:12:61
      interfaceName: net1
      ips:
      - 198.18.2.36/24
    pool: sandbox
    shareID: 4e3cd072-125e-41af-a135-6c2040699c6d
  reservedFor:
  - name: confined
    resource: pods
    uid: 35d6147c-797d-490a-b4b0-9ca6f6276dd2
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 03522341b417564aa1dc
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-08T00:48:57Z'
  generateName: counted-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"nic-nic0"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"nic-nic1"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"nic-nic2"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"vf-count","shareID":"bd91f52b-411d-403a-9efb-3d6dcc84cf94"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: counted-multus-ba2a9
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: counted
    uid: 94399a3c-e281-441c-a1e3-d850c65d2557
  resourceVersion: '1048'
  uid: 209bd9f7-3549-4f44-ae94-58a8048e9f81
spec:
  devices:
    config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          podIfName: net1
      requests:
      - net1
    - opaque:
        driver: net.dragoman.dev
        parameters:
          podIfName: net2
      requests:
      - net2
    - opaque:
        driver: net.dragoman.dev
        parameters:
          podIfName: net3
      requests:
      - net3
    requests:
    - exactly:
        capacity:
          requests:
            vfs_fast: '3'
        deviceClassName: multus.vf-count
      name: vf-count
    - exactly:
        deviceClassName: multus.default.fast
      name: net1
    - exactly:
        deviceClassName: multus.default.fast
      name: net2
    - exactly:
        deviceClassName: multus.default.fast
      name: net3
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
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
              podIfName: {}
              routes: {}
            locked:
            - '*'
            namespaces:
            - default
            reportAs:
              name: default/fast
            resourceName: example.com/fast
        requests:
        - net1
        - net2
        - net3
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net1
        requests:
        - net1
        source: FromClaim
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net2
        requests:
        - net2
        source: FromClaim
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net3
        requests:
        - net3
        source: FromClaim
      results:
      - consumedCapacity:
          claims: '1'
          vfs_fast: '3'
        device: vf-count
        driver: net.dragoman.dev
        pool: sandbox
        request: vf-count
        shareID: bd91f52b-411d-403a-9efb-3d6dcc84cf94
      - device: nic-nic0
        driver: net.dragoman.dev
        pool: sandbox
        request: net1
      - device: nic-nic1
        driver: net.dragoman.dev
        pool: sandbox
        request: net2
      - device: nic-nic2
        driver: net.dragoman.dev
        pool: sandbox
        request: net3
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
      message: containers can open it
      reason: Available
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: vf-count
        capacity:
          claims:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: 1M
      allocationDigest: 842fe22df4664cbac4213cd6cb11f8f7
      apiVersion: status.dragoman.dev/v1
      config: {}
      consumedCapacity:
        claims: '1'
        vfs_fast: '3'
      device: {}
      distribution: dragoman-multus
      hostLink: null
      identity: tag:nodeTag/vf-count
      linkSource: none
      manager: nodeTag
      plan: {}
      pluginVersion: 0.1.8
      pool: dragoman.dev/fragments
      shareID: bd91f52b-411d-403a-9efb-3d6dcc84cf94
      target: null
    device: vf-count
    driver: net.dragoman.dev
    pool: sandbox
    shareID: bd91f52b-411d-403a-9efb-3d6dcc84cf94
  - conditions:
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: attached to pod default/counted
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
            string: nic0
          mac:
            string: 22:84:82:12:5f:d1
          mtu:
            int: 1500
          rdma:
            bool: false
          resourceName:
            string: fast
      allocationDigest: 842fe22df4664cbac4213cd6cb11f8f7
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips: []
          mac: 22:84:82:12:5f:d1
          mtu: 1500
          state: {}
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-o8g7psxk/netns/cni-5f273035-36d9-464e-9263-c27a8a53bc45
        netnsCookie: 7:4026532761
        podName: counted
        podNamespace: default
        podUID: 94399a3c-e281-441c-a1e3-d850c65d2557
        sandbox: fa778f7e7702495aa52d6781ad9e4fdb
      config:
        podIfName: net1
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic0
      identity: mac:22:84:82:12:5f:d1
      manager: netdev
      plan: {}
      pluginVersion: 0.1.8
      pool: fast
      poolAttributes:
      - resourceName
      selectedByName: true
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
        identity: mac:22:84:82:12:5f:d1
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: 22:84:82:12:5f:d1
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
        identity: mac:22:84:82:12:5f:d1
        link: nic0
    device: nic-nic0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 22:84:82:12:5f:d1
      interfaceName: net1
    pool: sandbox
  - conditions:
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: attached to pod default/counted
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
            string: nic1
          mac:
            string: f6:62:db:84:fa:4f
          mtu:
            int: 1500
          rdma:
            bool: false
          resourceName:
            string: fast
      allocationDigest: 842fe22df4664cbac4213cd6cb11f8f7
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net2
          ips: []
          mac: f6:62:db:84:fa:4f
          mtu: 1500
          state: {}
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-o8g7psxk/netns/cni-5f273035-36d9-464e-9263-c27a8a53bc45
        netnsCookie: 7:4026532761
        podName: counted
        podNamespace: default
        podUID: 94399a3c-e281-441c-a1e3-d850c65d2557
        sandbox: fa778f7e7702495aa52d6781ad9e4fdb
      config:
        podIfName: net2
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic1
      identity: mac:f6:62:db:84:fa:4f
      manager: netdev
      plan: {}
      pluginVersion: 0.1.8
      pool: fast
      poolAttributes:
      - resourceName
      selectedByName: true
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
        identity: mac:f6:62:db:84:fa:4f
        ifindex: 8
        kind: veth
        linkmode: 0
        mac: f6:62:db:84:fa:4f
        master: null
        mtu: 1500
        name: nic1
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
        identity: mac:f6:62:db:84:fa:4f
        link: nic1
    device: nic-nic1
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: f6:62:db:84:fa:4f
      interfaceName: net2
    pool: sandbox
  - conditions:
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:48:58Z'
      message: attached to pod default/counted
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
            string: nic2
          mac:
            string: 92:fc:9a:2c:7a:3c
          mtu:
            int: 1500
          rdma:
            bool: false
          resourceName:
            string: fast
      allocationDigest: 842fe22df4664cbac4213cd6cb11f8f7
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net3
          ips: []
          mac: 92:fc:9a:2c:7a:3c
          mtu: 1500
          state: {}
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-o8g7psxk/netns/cni-5f273035-36d9-464e-9263-c27a8a53bc45
        netnsCookie: 7:4026532761
        podName: counted
        podNamespace: default
        podUID: 94399a3c-e281-441c-a1e3-d850c65d2557
        sandbox: fa778f7e7702495aa52d6781ad9e4fdb
      config:
        podIfName: net3
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic2
      identity: mac:92:fc:9a:2c:7a:3c
      manager: netdev
      plan: {}
      pluginVersion: 0.1.8
      pool: fast
      poolAttributes:
      - resourceName
      selectedByName: true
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
        identity: mac:92:fc:9a:2c:7a:3c
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: 92:fc:9a:2c:7a:3c
        master: null
        mtu: 1500
        name: nic2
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
        identity: mac:92:fc:9a:2c:7a:3c
        link: nic2
    device: nic-nic2
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 92:fc:9a:2c:7a:3c
      interfaceName: net3
    pool: sandbox
  reservedFor:
  - name: counted
    resource: pods
    uid: 94399a3c-e281-441c-a1e3-d850c65d2557
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: c84ca1fcf500a9ad1e40
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-08T00:49:00Z'
  generateName: leased-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"1205d047-83bf-410a-8730-3047f79e5494"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: leased-multus-61a8f
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: leased
    uid: a6c677df-e4cb-4249-9de0-1c3609afc7f5
  resourceVersion: '1090'
  uid: 66eecb35-094f-4b02-b6ea-374b5280400f
spec:
  devices:
    config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          dhcpDefaultRoute: preferred
          keepClusterRoutes: true
          podIfName: net1
      requests:
      - net1
    requests:
    - exactly:
        deviceClassName: multus.default.leased
      name: net1
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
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
              keepClusterRoutes: {}
              mac: {}
              podIfName: {}
              routes: {}
            dhcp: true
            locked:
            - '*'
            namespaces:
            - default
            reportAs:
              name: default/leased
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            dhcpDefaultRoute: preferred
            keepClusterRoutes: true
            podIfName: net1
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: macvlan-uplink0-b1e6cdab8c-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net1
        shareID: 1205d047-83bf-410a-8730-3047f79e5494
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:49:00Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:49:00Z'
      message: attached to pod default/leased
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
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
      allocationDigest: b6884928d3b5fc257ce2811061962ab1
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 192.0.2.50/24
          mac: 6a:03:9e:c7:48:05
          mtu: 1500
          state:
            mac: 6a:03:9e:c7:48:05
            name: macv720f-8d5c86
            tag: macvlan-47cdc9e9/66eecb35-094f-4b02-b6ea-374b5280400f/net1/macvlan-uplink0-b1e6cdab8c-mv/1205d047-83bf-410a-8730-3047f79e5494
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-o8g7psxk/netns/cni-9ef19408-2ecd-42f7-a94b-37f0d8d9db7b
        netnsCookie: 7:4026532853
        podName: leased
        podNamespace: default
        podUID: a6c677df-e4cb-4249-9de0-1c3609afc7f5
        sandbox: 290ad56b11f346c49d83f6b1b01a84b9
      config:
        clusterNetworks:
        - 10.96.0.0/12
        dhcp: true
        dhcpDefaultRoute: preferred
        keepClusterRoutes: true
        podIfName: net1
        reportAs:
          name: default/leased
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 6a:03:9e:c7:48:05
        name: macv720f-8d5c86
        tag: macvlan-47cdc9e9/66eecb35-094f-4b02-b6ea-374b5280400f/net1/macvlan-uplink0-b1e6cdab8c-mv/1205d047-83bf-410a-8730-3047f79e5494
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv720f-8d5c86
        tag: macvlan-47cdc9e9/66eecb35-094f-4b02-b6ea-374b5280400f/net1/macvlan-uplink0-b1e6cdab8c-mv/1205d047-83bf-410a-8730-3047f79e5494
      pluginVersion: 0.1.8
      pool: dragoman.dev/fragments
      shareID: 1205d047-83bf-410a-8730-3047f79e5494
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/66eecb35-094f-4b02-b6ea-374b5280400f/net1/macvlan-uplink0-b1e6cdab8c-mv/1205d047-83bf-410a-8730-3047f79e5494
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/66eecb35-094f-4b02-b6ea-374b5280400f/net1/macvlan-uplink0-b1e6cdab8c-mv/1205d047-83bf-410a-8730-3047f79e5494
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: 6a:03:9e:c7:48:05
        master: null
        mtu: 1500
        name: macv720f-8d5c86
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
        identity: tag:macvlan-47cdc9e9/66eecb35-094f-4b02-b6ea-374b5280400f/net1/macvlan-uplink0-b1e6cdab8c-mv/1205d047-83bf-410a-8730-3047f79e5494
        link: macv720f-8d5c86
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 6a:03:9e:c7:48:05
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: 1205d047-83bf-410a-8730-3047f79e5494
  reservedFor:
  - name: leased
    resource: pods
    uid: a6c677df-e4cb-4249-9de0-1c3609afc7f5
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 377c322f0f1262ef114a
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-08T00:49:00Z'
  generateName: routed-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"06763a37-85aa-4deb-9872-10b4e71de74d"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: routed-multus-9454e
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: routed
    uid: 444b6c5b-9770-4411-8eac-238f8689ca48
  resourceVersion: '1102'
  uid: 203ea583-0e06-4023-8442-3db826a00026
spec:
  devices:
    config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          podIfName: net1
          removeDefaultRoute: true
      requests:
      - net1
    requests:
    - exactly:
        deviceClassName: multus.default.routed
      name: net1
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: default-routed-0b651acffa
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
              name: default/routed
            routes:
            - destination: 0.0.0.0/0
              gateway: 198.18.2.2
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net1
            removeDefaultRoute: true
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: macvlan-uplink0-b1e6cdab8c-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net1
        shareID: 06763a37-85aa-4deb-9872-10b4e71de74d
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
      message: attached to pod default/routed
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.37/24
        detect_conflicts: false
        gateways:
        - 198.18.2.2
        mac: null
        needs_link: false
        routes: []
        shared: false
        state:
          pool: default-routed-0b651acffa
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
      allocationDigest: 7ded0b7b061dd771666bd536912ad977
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.2.37/24
          mac: c2:02:05:42:b8:3d
          mtu: 1500
          state:
            mac: c2:02:05:42:b8:3d
            name: macvb7ee-f9fd0f
            tag: macvlan-47cdc9e9/203ea583-0e06-4023-8442-3db826a00026/net1/macvlan-uplink0-b1e6cdab8c-mv/06763a37-85aa-4deb-9872-10b4e71de74d
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-o8g7psxk/netns/cni-75286014-41cb-46fc-abab-62e6310a5cfe
        netnsCookie: 7:4026532987
        podName: routed
        podNamespace: default
        podUID: 444b6c5b-9770-4411-8eac-238f8689ca48
        sandbox: ff8af455286540db9520b8191b4ea6b7
      config:
        addressFrom:
          pool: default-routed-0b651acffa
        podIfName: net1
        removeDefaultRoute: true
        reportAs:
          name: default/routed
        routes:
        - destination: 0.0.0.0/0
          gateway: 198.18.2.2
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: c2:02:05:42:b8:3d
        name: macvb7ee-f9fd0f
        tag: macvlan-47cdc9e9/203ea583-0e06-4023-8442-3db826a00026/net1/macvlan-uplink0-b1e6cdab8c-mv/06763a37-85aa-4deb-9872-10b4e71de74d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macvb7ee-f9fd0f
        tag: macvlan-47cdc9e9/203ea583-0e06-4023-8442-3db826a00026/net1/macvlan-uplink0-b1e6cdab8c-mv/06763a37-85aa-4deb-9872-10b4e71de74d
      pluginVersion: 0.1.8
      pool: dragoman.dev/fragments
      shareID: 06763a37-85aa-4deb-9872-10b4e71de74d
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/203ea583-0e06-4023-8442-3db826a00026/net1/macvlan-uplink0-b1e6cdab8c-mv/06763a37-85aa-4deb-9872-10b4e71de74d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/203ea583-0e06-4023-8442-3db826a00026/net1/macvlan-uplink0-b1e6cdab8c-mv/06763a37-85aa-4deb-9872-10b4e71de74d
        ifindex: 19
        kind: macvlan
        linkmode: 0
        mac: c2:02:05:42:b8:3d
        master: null
        mtu: 1500
        name: macvb7ee-f9fd0f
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
        identity: tag:macvlan-47cdc9e9/203ea583-0e06-4023-8442-3db826a00026/net1/macvlan-uplink0-b1e6cdab8c-mv/06763a37-85aa-4deb-9872-10b4e71de74d
        link: macvb7ee-f9fd0f
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c2:02:05:42:b8:3d
      interfaceName: net1
      ips:
      - 198.18.2.37/24
    pool: sandbox
    shareID: 06763a37-85aa-4deb-9872-10b4e71de74d
  reservedFor:
  - name: routed
    resource: pods
    uid: 444b6c5b-9770-4411-8eac-238f8689ca48
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/origin: network default/confined
    multus.dragoman.dev/definition: default/confined
  creationTimestamp: '2027-01-08T00:48:56Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-confined-3c228e534b
  resourceVersion: '1043'
  uid: 54c9e67c-a12c-4d04-88e3-6225456706ab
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
  - lastTransitionTime: '2027-01-08T00:48:57Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T00:48:57Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 252
  observedGeneration: 1
  otherGateways:
  - 198.18.2.2
  size: 252
  unclaimed: 252
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/origin: network default/routed
    multus.dragoman.dev/definition: default/routed
  creationTimestamp: '2027-01-08T00:48:56Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-routed-0b651acffa
  resourceVersion: '1042'
  uid: c051790c-b462-4dfc-ade1-72f8ed979051
spec:
  allowOverlap: true
  namespaces:
  - default
  ranges:
  - cidr: 198.18.2.0/24
    gateway: 198.18.2.2
  whereabouts: {}
status:
  conditions:
  - lastTransitionTime: '2027-01-08T00:48:57Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T00:48:57Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 252
  observedGeneration: 1
  otherGateways:
  - 198.18.2.1
  size: 252
  unclaimed: 252
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.36-31
  resourceVersion: '1083'
  uid: 5f6d981c-6d8e-4399-b955-4ca78c72c5ba
spec:
  cidr: 198.18.2.36/31
  nodeName: sandbox
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 2
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1086'
  uid: 760d9824-4353-47fe-b856-28ec39268ef2
spec:
  allocations:
    '36':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
    '37':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.36
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.36
  namespace: kube-system
  resourceVersion: '1085'
  uid: 3bb9f4f6-9688-42ad-b29c-57a979b2f44c
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.37
  creationTimestamp: '2027-01-08T00:49:00Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.37
  namespace: kube-system
  resourceVersion: '1087'
  uid: c1187ace-cd45-4c84-bba6-f00c41d0f3e3
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  creationTimestamp: '2027-01-08T00:48:48Z'
  generation: 3
  name: 00000-net.dragoman.dev-sandbox-2a70b488
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Node
    name: sandbox
    uid: 2c58c4b8-54d6-4877-bf56-df7d497d30a0
  resourceVersion: '1035'
  uid: 66eb733d-7962-418f-99fb-b944bd71c781
spec:
  devices:
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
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
      pool:
        string: dragoman.dev/fragments
    capacity:
      links:
        requestPolicy:
          default: '1'
          validValues:
          - '1'
        value: '1000'
    name: macvlan-uplink0-b1e6cdab8c-mv
  - attributes:
      carrier:
        bool: true
      deviceManager:
        string: netdev
      driver:
        string: veth
      ifName:
        string: nic0
      mac:
        string: 22:84:82:12:5f:d1
      mtu:
        int: 1500
      pool:
        string: fast
      rdma:
        bool: false
      resourceName:
        string: fast
    name: nic-nic0
  - attributes:
      carrier:
        bool: true
      deviceManager:
        string: netdev
      driver:
        string: veth
      ifName:
        string: nic1
      mac:
        string: f6:62:db:84:fa:4f
      mtu:
        int: 1500
      pool:
        string: fast
      rdma:
        bool: false
      resourceName:
        string: fast
    name: nic-nic1
  - attributes:
      carrier:
        bool: true
      deviceManager:
        string: netdev
      driver:
        string: veth
      ifName:
        string: nic2
      mac:
        string: 92:fc:9a:2c:7a:3c
      mtu:
        int: 1500
      pool:
        string: fast
      rdma:
        bool: false
      resourceName:
        string: fast
    name: nic-nic2
  - attributes:
      carrier:
        bool: true
      deviceManager:
        string: netdev
      driver:
        string: veth
      ifName:
        string: nic3
      mac:
        string: 3a:4d:c3:03:42:f0
      mtu:
        int: 1500
      pool:
        string: fast
      rdma:
        bool: false
      resourceName:
        string: fast
    name: nic-nic3
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: bridge
      entry:
        string: shared-vlans-bridge-br1-a18f8afa8f
      hasUplink:
        bool: false
      ifName:
        string: shared-vlans-bridge-br1-a18f8afa8f-port
      parentIfName:
        string: br1
      pool:
        string: dragoman.dev/fragments
    capacity:
      links:
        requestPolicy:
          default: '1'
          validValues:
          - '1'
        value: '1000'
    name: shared-vlans-bridge-br1-a18f8afa8f-port
    taints:
    - effect: NoSchedule
      key: net.dragoman.dev/unhealthy
      timeAdded: '2027-01-08T00:48:57Z'
      value: 'true'
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: shared-vlans-macvlan-uplink0-b89950bf6c
      ifName:
        string: shared-vlans-macvlan-uplink0-b89950bf6c-mv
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
    name: shared-vlans-macvlan-uplink0-b89950bf6c-mv
  - allowMultipleAllocations: true
    attributes:
      countsVFs:
        bool: true
      deviceManager:
        string: nodeTag
      entry:
        string: vf-count
      pool:
        string: dragoman.dev/fragments
    capacity:
      claims:
        requestPolicy:
          default: '1'
          validValues:
          - '1'
        value: 1M
      vfs_fast:
        requestPolicy:
          default: '0'
          validRange:
            min: '0'
        value: '4'
    name: vf-count
  driver: net.dragoman.dev
  nodeName: sandbox
  pool:
    generation: 1
    name: sandbox
    resourceSliceCount: 1
