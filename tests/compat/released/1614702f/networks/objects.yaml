apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-09T01:46:47Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: 82770342-5330-431b-bef3-8a2af7af5530
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 82770342-5330-431b-bef3-8a2af7af5530
  resourceVersion: '1046'
  uid: b22d4d20-15db-4664-bc33-5ca810a9a931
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
    - name: fast
    stops: []
  conditions:
  - lastTransitionTime: '2027-01-09T01:46:59Z'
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
  renewTime: '2027-01-09T01:47:00Z'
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
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 1
  name: bridged
  namespace: default
  resourceVersion: '1058'
  uid: 6aa17bb2-c11b-47fd-8f6a-f12525600ea4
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
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 1
  name: confined
  namespace: default
  resourceVersion: '1061'
  uid: 9bc0d9d5-89d4-406a-b758-3f3483b7de7b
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
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 1
  name: fast
  namespace: default
  resourceVersion: '1028'
  uid: 6c6edfa0-84b5-483a-97de-8c9e1f0b2bd3
spec:
  config: '{"plugins": [{"type": "host-device"}]}'
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: Ready
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 1
  name: leased
  namespace: default
  resourceVersion: '1069'
  uid: bcce9ce3-9795-4812-baa1-140bc473e7b8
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
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 1
  name: routed
  namespace: default
  resourceVersion: '1083'
  uid: 70da39f2-bbc9-4817-b92b-62367a731816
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
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 1
  name: tagged
  namespace: default
  resourceVersion: '1057'
  uid: ce2a916c-9f34-4655-aa9f-850c4ad2c3df
spec:
  config: '{"plugins": [{"type": "macvlan", "master": "uplink0.101"}]}'
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/bridged
    dragoman.dev/precedence: 2027-01-09T01:46:49Z default/bridged
    multus.dragoman.dev/definition: default/bridged
  creationTimestamp: '2027-01-09T01:46:57Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-bridged-5fda862b20
  resourceVersion: '1023'
  uid: 49104f1e-f2e9-4034-965a-b52f3b280386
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
    dragoman.dev/precedence: 2027-01-09T01:46:49Z default/confined
    multus.dragoman.dev/definition: default/confined
  creationTimestamp: '2027-01-09T01:46:57Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-confined-9a5bdd844a
  resourceVersion: '1026'
  uid: 780e5bf0-f7e3-4527-bd81-eed3c8c24f1f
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
    dragoman.dev/precedence: 2027-01-09T01:46:49Z default/leased
    multus.dragoman.dev/definition: default/leased
  creationTimestamp: '2027-01-09T01:46:57Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-leased-1694091ae2
  resourceVersion: '1029'
  uid: 1ab663d8-41a8-42fe-9213-1b6048520fbc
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
    dragoman.dev/precedence: 2027-01-09T01:46:49Z default/routed
    multus.dragoman.dev/definition: default/routed
  creationTimestamp: '2027-01-09T01:46:58Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-routed-4b7b679c5d
  resourceVersion: '1033'
  uid: 22ccc58a-7399-4c69-bff1-6297f0ea5c39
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
    dragoman.dev/precedence: 2027-01-09T01:46:49Z default/tagged
    multus.dragoman.dev/definition: default/tagged
  creationTimestamp: '2027-01-09T01:46:57Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-tagged-869d549005
  resourceVersion: '1031'
  uid: 844fcbc7-1548-4d17-a261-0d79ea420fed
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
  creationTimestamp: '2027-01-09T01:46:58Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.vf-count
  resourceVersion: '1032'
  uid: e8800f99-062e-42fc-987d-47b7b5eab58a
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
  creationTimestamp: '2027-01-09T01:46:47Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: bde630e6-6661-4ca9-bd10-bfcdd7f1e021
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:46:47Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: c159d316-d227-4a6a-8b5e-d82b5eebb982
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
  creationTimestamp: '2027-01-09T01:47:01Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.bridged
  resourceVersion: '1056'
  uid: 4be06e00-4455-4b27-9e89-83a98ef8efce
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
  creationTimestamp: '2027-01-09T01:47:01Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.confined
  resourceVersion: '1059'
  uid: 7189e2bf-085e-44c6-a34d-52e642bd7233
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
  creationTimestamp: '2027-01-09T01:46:57Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.fast
  resourceVersion: '1025'
  uid: 2ec0c7c1-3b9f-4206-97ac-61da8eaed9c9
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
  creationTimestamp: '2027-01-09T01:47:01Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.leased
  resourceVersion: '1060'
  uid: bd64ee88-3128-4787-920c-eb7bfd366618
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
  creationTimestamp: '2027-01-09T01:47:01Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.routed
  resourceVersion: '1075'
  uid: 2d797e8e-ca44-445d-be8c-4b06f63a3506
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
  creationTimestamp: '2027-01-09T01:47:01Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.tagged
  resourceVersion: '1055'
  uid: 3b313a62-8072-4a94-be61-c62dbf025d8e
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
  creationTimestamp: '2027-01-09T01:46:58Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.vf-count
  resourceVersion: '1034'
  uid: 6f0a7e13-59a6-4826-8c1f-cd08499150f9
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
  creationTimestamp: '2027-01-09T01:47:01Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-30591938380889069
  namespace: default
  resourceVersion: '1077'
  uid: a25a7341-370c-4e8c-b328-3f410580da09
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
  creationTimestamp: '2027-01-09T01:47:01Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-3691959936018037
  namespace: default
  resourceVersion: '1068'
  uid: ae8c6312-84ae-4889-9c47-28c64f9363fd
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
  creationTimestamp: '2027-01-09T01:47:01Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-4126972500963200
  namespace: default
  resourceVersion: '1062'
  uid: 3b48dabb-8933-4fae-987e-2d6c24e33a2a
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
  creationTimestamp: '2027-01-09T01:46:59Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-6936307032512972
  namespace: default
  resourceVersion: '1039'
  uid: d345f096-4ece-4199-a819-b52f08423e74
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
      \n        ],\n        \"mac\": \"62:8f:9f:55:d6:41\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/confined\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.252\"\
      \n        ],\n        \"mac\": \"5e:58:1c:25:66:3d\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: confined
    multus.dragoman.dev/networks: confined
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: confined
  namespace: default
  resourceVersion: '1103'
  uid: 6d6300ef-1ef4-4793-b709-b676ed6b513a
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
        resourceID: net.dragoman.dev/guard=ea714702-e757-41d4-bf88-c936486fc2cc.net1.macvlan-uplink0-b1e6cdab8c-mv.b43d3616-8f93-42a6-93bc-7c12ae63f41e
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
    resourceClaimName: confined-multus-bef34
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"d2:be:b8:55:e1:48\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/fast\"\
      ,\n        \"interface\": \"net1\",\n        \"mac\": \"32:9f:13:d4:2d:7e\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"default/fast\",\n        \"interface\": \"net2\",\n        \"mac\": \"02:1d:52:78:ab:e9\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"default/fast\",\n        \"interface\": \"net3\",\n        \"mac\": \"de:f2:33:f6:f6:2c\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: fast,fast,fast
    multus.dragoman.dev/networks: fast,fast,fast
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: counted
  namespace: default
  resourceVersion: '1051'
  uid: 58d79f2f-281b-4f07-933e-dd2ee6cd713d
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
        resourceID: net.dragoman.dev/device=35911fd4-102e-4e13-97c7-74badd2f4559.vf-count.vf-count.3a034e87-e6ae-43f9-89b1-ff0d89e974cf
      - health: Healthy
        resourceID: net.dragoman.dev/device=35911fd4-102e-4e13-97c7-74badd2f4559.net1.nic-nic0
      - health: Healthy
        resourceID: net.dragoman.dev/device=35911fd4-102e-4e13-97c7-74badd2f4559.net2.nic-nic1
      - health: Healthy
        resourceID: net.dragoman.dev/device=35911fd4-102e-4e13-97c7-74badd2f4559.net3.nic-nic2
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
    resourceClaimName: counted-multus-0cab6
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.3\"\
      \n        ],\n        \"mac\": \"a6:4d:96:07:b5:15\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/leased\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"192.0.2.50\"\
      \n        ],\n        \"mac\": \"5e:8d:10:e4:02:90\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"192.0.2.1\"\n        ],\n        \"dns\"\
      : {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: leased
    multus.dragoman.dev/networks: leased
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: leased
  namespace: default
  resourceVersion: '1099'
  uid: f150036b-51e4-4d14-97f1-485a50343e07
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
        resourceID: net.dragoman.dev/guard=91b822ba-ef54-4c7e-9295-1d40739af0df.net1.macvlan-uplink0-b1e6cdab8c-mv.84c2968d-b803-488c-a4ba-9a27e2c8654b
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
    resourceClaimName: leased-multus-c0daa
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.5\"\
      \n        ],\n        \"mac\": \"96:7f:dc:d7:5f:61\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/routed\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.253\"\
      \n        ],\n        \"mac\": \"36:b3:3a:4f:37:d1\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.2\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: '[{"name": "routed", "default-route": ["198.18.2.2"]}]'
    multus.dragoman.dev/networks: '[{"name": "routed", "default-route": ["198.18.2.2"]}]'
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: routed
  namespace: default
  resourceVersion: '1106'
  uid: 52705e11-4bf2-4265-b923-f6daabcba148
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
        resourceID: net.dragoman.dev/guard=9c1becc3-7aee-4807-9531-a7c384820db5.net1.macvlan-uplink0-b1e6cdab8c-mv.c6e09a47-0275-4f87-a261-9036557f6a39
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
    resourceClaimName: routed-multus-02352
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: bd99f94b40145d4e2c30
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-09T01:47:01Z'
  generateName: confined-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"b43d3616-8f93-42a6-93bc-7c12ae63f41e"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: confined-multus-bef34
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: confined
    uid: 6d6300ef-1ef4-4793-b709-b676ed6b513a
  resourceVersion: '1095'
  uid: ea714702-e757-41d4-bf88-c936486fc2cc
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
        shareID: b43d3616-8f93-42a6-93bc-7c12ae63f41e
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:47:03Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:47:03Z'
      message: attached to pod default/confined
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.252/24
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
          - 198.18.2.252/24
          mac: 5e:58:1c:25:66:3d
          mtu: 1500
          state:
            mac: 5e:58:1c:25:66:3d
            name: macv5563-d7cd49
            tag: macvlan-47cdc9e9/ea714702-e757-41d4-bf88-c936486fc2cc/net1/macvlan-uplink0-b1e6cdab8c-mv/b43d3616-8f93-42a6-93bc-7c12ae63f41e
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-djpf9nw7/netns/cni-1e157e25-e04c-4a79-89a8-09cfd3b80783
        netnsCookie: 7:4026532381
        podName: confined
        podNamespace: default
        podUID: 6d6300ef-1ef4-4793-b709-b676ed6b513a
        sandbox: d1b492cf7f5043f5858dd1adbcdcbde1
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
        mac: 5e:58:1c:25:66:3d
        name: macv5563-d7cd49
        tag: macvlan-47cdc9e9/ea714702-e757-41d4-bf88-c936486fc2cc/net1/macvlan-uplink0-b1e6cdab8c-mv/b43d3616-8f93-42a6-93bc-7c12ae63f41e
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv5563-d7cd49
        tag: macvlan-47cdc9e9/ea714702-e757-41d4-bf88-c936486fc2cc/net1/macvlan-uplink0-b1e6cdab8c-mv/b43d3616-8f93-42a6-93bc-7c12ae63f41e
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      shareID: b43d3616-8f93-42a6-93bc-7c12ae63f41e
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/ea714702-e757-41d4-bf88-c936486fc2cc/net1/macvlan-uplink0-b1e6cdab8c-mv/b43d3616-8f93-42a6-93bc-7c12ae63f41e
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/ea714702-e757-41d4-bf88-c936486fc2cc/net1/macvlan-uplink0-b1e6cdab8c-mv/b43d3616-8f93-42a6-93bc-7c12ae63f41e
        ifindex: 17
        kind: macvlan
        linkmode: 0
        mac: 5e:58:1c:25:66:3d
        master: null
        mtu: 1500
        name: macv5563-d7cd49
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
        identity: tag:macvlan-47cdc9e9/ea714702-e757-41d4-bf88-c936486fc2cc/net1/macvlan-uplink0-b1e6cdab8c-mv/b43d3616-8f93-42a6-93bc-7c12ae63f41e
        link: macv5563-d7cd49
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 5e:58:1c:25:66:3d
      interfaceName: net1
      ips:
      - 198.18.2.252/24
    pool: sandbox
    shareID: b43d3616-8f93-42a6-93bc-7c12ae63f41e
  reservedFor:
  - name: confined
    resource: pods
    uid: 6d6300ef-1ef4-4793-b709-b676ed6b513a
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 03522341b417564aa1dc
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-09T01:46:59Z'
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
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"vf-count","shareID":"3a034e87-e6ae-43f9-89b1-ff0d89e974cf"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: counted-multus-0cab6
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: counted
    uid: 58d79f2f-281b-4f07-933e-dd2ee6cd713d
  resourceVersion: '1052'
  uid: 35911fd4-102e-4e13-97c7-74badd2f4559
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
        shareID: 3a034e87-e6ae-43f9-89b1-ff0d89e974cf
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
    - lastTransitionTime: '2027-01-09T01:46:59Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:59Z'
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
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      shareID: 3a034e87-e6ae-43f9-89b1-ff0d89e974cf
      target: null
    device: vf-count
    driver: net.dragoman.dev
    pool: sandbox
    shareID: 3a034e87-e6ae-43f9-89b1-ff0d89e974cf
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:59Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:46:59Z'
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
            string: 32:9f:13:d4:2d:7e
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
          mac: 32:9f:13:d4:2d:7e
          mtu: 1500
          state: {}
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-djpf9nw7/netns/cni-b9c308ba-7e15-46bb-86e0-199685b44038
        netnsCookie: 7:4026532315
        podName: counted
        podNamespace: default
        podUID: 58d79f2f-281b-4f07-933e-dd2ee6cd713d
        sandbox: 59dabbbfb34047d2b73f6e099811bca9
      config:
        podIfName: net1
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic0
      identity: mac:32:9f:13:d4:2d:7e
      manager: netdev
      plan: {}
      pluginVersion: 0.1.9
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
        identity: mac:32:9f:13:d4:2d:7e
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: 32:9f:13:d4:2d:7e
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
        identity: mac:32:9f:13:d4:2d:7e
        link: nic0
    device: nic-nic0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 32:9f:13:d4:2d:7e
      interfaceName: net1
    pool: sandbox
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:59Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:47:00Z'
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
            string: 02:1d:52:78:ab:e9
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
          mac: 02:1d:52:78:ab:e9
          mtu: 1500
          state: {}
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-djpf9nw7/netns/cni-b9c308ba-7e15-46bb-86e0-199685b44038
        netnsCookie: 7:4026532315
        podName: counted
        podNamespace: default
        podUID: 58d79f2f-281b-4f07-933e-dd2ee6cd713d
        sandbox: 59dabbbfb34047d2b73f6e099811bca9
      config:
        podIfName: net2
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic1
      identity: mac:02:1d:52:78:ab:e9
      manager: netdev
      plan: {}
      pluginVersion: 0.1.9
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
        identity: mac:02:1d:52:78:ab:e9
        ifindex: 8
        kind: veth
        linkmode: 0
        mac: 02:1d:52:78:ab:e9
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
        identity: mac:02:1d:52:78:ab:e9
        link: nic1
    device: nic-nic1
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:1d:52:78:ab:e9
      interfaceName: net2
    pool: sandbox
  - conditions:
    - lastTransitionTime: '2027-01-09T01:46:59Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:47:00Z'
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
            string: de:f2:33:f6:f6:2c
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
          mac: de:f2:33:f6:f6:2c
          mtu: 1500
          state: {}
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-djpf9nw7/netns/cni-b9c308ba-7e15-46bb-86e0-199685b44038
        netnsCookie: 7:4026532315
        podName: counted
        podNamespace: default
        podUID: 58d79f2f-281b-4f07-933e-dd2ee6cd713d
        sandbox: 59dabbbfb34047d2b73f6e099811bca9
      config:
        podIfName: net3
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic2
      identity: mac:de:f2:33:f6:f6:2c
      manager: netdev
      plan: {}
      pluginVersion: 0.1.9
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
        identity: mac:de:f2:33:f6:f6:2c
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: de:f2:33:f6:f6:2c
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
        identity: mac:de:f2:33:f6:f6:2c
        link: nic2
    device: nic-nic2
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: de:f2:33:f6:f6:2c
      interfaceName: net3
    pool: sandbox
  reservedFor:
  - name: counted
    resource: pods
    uid: 58d79f2f-281b-4f07-933e-dd2ee6cd713d
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: c84ca1fcf500a9ad1e40
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-09T01:47:01Z'
  generateName: leased-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"84c2968d-b803-488c-a4ba-9a27e2c8654b"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: leased-multus-c0daa
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: leased
    uid: f150036b-51e4-4d14-97f1-485a50343e07
  resourceVersion: '1090'
  uid: 91b822ba-ef54-4c7e-9295-1d40739af0df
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
        shareID: 84c2968d-b803-488c-a4ba-9a27e2c8654b
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:47:02Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:47:02Z'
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
          mac: 5e:8d:10:e4:02:90
          mtu: 1500
          state:
            mac: 5e:8d:10:e4:02:90
            name: macv9cc9-b0d838
            tag: macvlan-47cdc9e9/91b822ba-ef54-4c7e-9295-1d40739af0df/net1/macvlan-uplink0-b1e6cdab8c-mv/84c2968d-b803-488c-a4ba-9a27e2c8654b
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-djpf9nw7/netns/cni-27fbbc87-321f-40cf-a748-2111678b5b8f
        netnsCookie: 7:4026532382
        podName: leased
        podNamespace: default
        podUID: f150036b-51e4-4d14-97f1-485a50343e07
        sandbox: e21990a6a1e84873b434b9a829bc5799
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
        mac: 5e:8d:10:e4:02:90
        name: macv9cc9-b0d838
        tag: macvlan-47cdc9e9/91b822ba-ef54-4c7e-9295-1d40739af0df/net1/macvlan-uplink0-b1e6cdab8c-mv/84c2968d-b803-488c-a4ba-9a27e2c8654b
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv9cc9-b0d838
        tag: macvlan-47cdc9e9/91b822ba-ef54-4c7e-9295-1d40739af0df/net1/macvlan-uplink0-b1e6cdab8c-mv/84c2968d-b803-488c-a4ba-9a27e2c8654b
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      shareID: 84c2968d-b803-488c-a4ba-9a27e2c8654b
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/91b822ba-ef54-4c7e-9295-1d40739af0df/net1/macvlan-uplink0-b1e6cdab8c-mv/84c2968d-b803-488c-a4ba-9a27e2c8654b
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/91b822ba-ef54-4c7e-9295-1d40739af0df/net1/macvlan-uplink0-b1e6cdab8c-mv/84c2968d-b803-488c-a4ba-9a27e2c8654b
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: 5e:8d:10:e4:02:90
        master: null
        mtu: 1500
        name: macv9cc9-b0d838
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
        identity: tag:macvlan-47cdc9e9/91b822ba-ef54-4c7e-9295-1d40739af0df/net1/macvlan-uplink0-b1e6cdab8c-mv/84c2968d-b803-488c-a4ba-9a27e2c8654b
        link: macv9cc9-b0d838
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 5e:8d:10:e4:02:90
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: 84c2968d-b803-488c-a4ba-9a27e2c8654b
  reservedFor:
  - name: leased
    resource: pods
    uid: f150036b-51e4-4d14-97f1-485a50343e07
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 377c322f0f1262ef114a
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-09T01:47:01Z'
  generateName: routed-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"c6e09a47-0275-4f87-a261-9036557f6a39"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: routed-multus-02352
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: routed
    uid: 52705e11-4bf2-4265-b923-f6daabcba148
  resourceVersion: '1100'
  uid: 9c1becc3-7aee-4807-9531-a7c384820db5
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
        shareID: c6e09a47-0275-4f87-a261-9036557f6a39
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:47:03Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:47:03Z'
      message: attached to pod default/routed
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.253/24
        detect_conflicts: false
        forwarding: false
        gateways:
        - 198.18.2.2
        mac: null
        needs_link: false
        replaces_routes: false
        routes: []
        shared: false
        skips_probe: false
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
          - 198.18.2.253/24
          mac: 36:b3:3a:4f:37:d1
          mtu: 1500
          state:
            mac: 36:b3:3a:4f:37:d1
            name: macvb759-4eae49
            tag: macvlan-47cdc9e9/9c1becc3-7aee-4807-9531-a7c384820db5/net1/macvlan-uplink0-b1e6cdab8c-mv/c6e09a47-0275-4f87-a261-9036557f6a39
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-djpf9nw7/netns/cni-577bffe3-1595-4642-a1e7-b9aff3070079
        netnsCookie: 7:4026532515
        podName: routed
        podNamespace: default
        podUID: 52705e11-4bf2-4265-b923-f6daabcba148
        sandbox: a50b0165b16946e59b3cac6463fff4f9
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
        mac: 36:b3:3a:4f:37:d1
        name: macvb759-4eae49
        tag: macvlan-47cdc9e9/9c1becc3-7aee-4807-9531-a7c384820db5/net1/macvlan-uplink0-b1e6cdab8c-mv/c6e09a47-0275-4f87-a261-9036557f6a39
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macvb759-4eae49
        tag: macvlan-47cdc9e9/9c1becc3-7aee-4807-9531-a7c384820db5/net1/macvlan-uplink0-b1e6cdab8c-mv/c6e09a47-0275-4f87-a261-9036557f6a39
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      shareID: c6e09a47-0275-4f87-a261-9036557f6a39
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/9c1becc3-7aee-4807-9531-a7c384820db5/net1/macvlan-uplink0-b1e6cdab8c-mv/c6e09a47-0275-4f87-a261-9036557f6a39
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/9c1becc3-7aee-4807-9531-a7c384820db5/net1/macvlan-uplink0-b1e6cdab8c-mv/c6e09a47-0275-4f87-a261-9036557f6a39
        ifindex: 19
        kind: macvlan
        linkmode: 0
        mac: 36:b3:3a:4f:37:d1
        master: null
        mtu: 1500
        name: macvb759-4eae49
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
        identity: tag:macvlan-47cdc9e9/9c1becc3-7aee-4807-9531-a7c384820db5/net1/macvlan-uplink0-b1e6cdab8c-mv/c6e09a47-0275-4f87-a261-9036557f6a39
        link: macvb759-4eae49
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 36:b3:3a:4f:37:d1
      interfaceName: net1
      ips:
      - 198.18.2.253/24
    pool: sandbox
    shareID: c6e09a47-0275-4f87-a261-9036557f6a39
  reservedFor:
  - name: routed
    resource: pods
    uid: 52705e11-4bf2-4265-b923-f6daabcba148
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 9f86eab376119f96
    dragoman.dev/link: uplink0/0
    dragoman.dev/origin: network default/confined
    multus.dragoman.dev/definition: default/confined
  creationTimestamp: '2027-01-09T01:46:57Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-confined-3c228e534b
  resourceVersion: '1092'
  uid: acdc3e43-f1cf-4ff1-9d43-d59295228a54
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
  - lastTransitionTime: '2027-01-09T01:46:58Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:46:58Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 252
  observedGeneration: 1
  otherGateways:
  - 198.18.2.2
  size: 252
  unclaimed: 250
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 12003c802abca0c8
    dragoman.dev/link: uplink0/0
    dragoman.dev/origin: network default/routed
    multus.dragoman.dev/definition: default/routed
  creationTimestamp: '2027-01-09T01:46:57Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-routed-0b651acffa
  resourceVersion: '1093'
  uid: 9e4210f0-f857-42d6-bcd3-8bc85ae8eec0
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
  - lastTransitionTime: '2027-01-09T01:46:58Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:46:58Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 252
  observedGeneration: 1
  otherGateways:
  - 198.18.2.1
  size: 252
  unclaimed: 250
  used: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:47:02Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.252-31
  resourceVersion: '1084'
  uid: 41250d9a-606a-4380-a304-cd956458ea92
spec:
  cidr: 198.18.2.252/31
  nodeName: sandbox
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2027-01-09T01:47:02Z'
  generation: 2
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1087'
  uid: 7111bdcc-2ee4-4e56-b83f-565c600156ac
spec:
  allocations:
    '252':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
    '253':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.252
  creationTimestamp: '2027-01-09T01:47:02Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.252
  namespace: kube-system
  resourceVersion: '1086'
  uid: d173379a-f363-41ce-b6ca-3d1a299911d0
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.253
  creationTimestamp: '2027-01-09T01:47:02Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.253
  namespace: kube-system
  resourceVersion: '1088'
  uid: 3c38ba1e-5d20-4936-8fee-fc0a88ce5a6c
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  creationTimestamp: '2027-01-09T01:46:49Z'
  generation: 3
  name: 00000-net.dragoman.dev-sandbox-2a70b488
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Node
    name: sandbox
    uid: 82770342-5330-431b-bef3-8a2af7af5530
  resourceVersion: '1038'
  uid: 40bc6dfd-b15c-4957-b24e-953764cb2958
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
        string: 32:9f:13:d4:2d:7e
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
        string: 02:1d:52:78:ab:e9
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
        string: de:f2:33:f6:f6:2c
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
        string: 52:4c:65:b2:11:ca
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
      timeAdded: '2027-01-09T01:46:58Z'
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
