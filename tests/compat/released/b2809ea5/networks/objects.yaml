apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-03T07:48:23Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: bf9ddb8f-f0f3-4377-89f9-111c2ec35fd5
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: bf9ddb8f-f0f3-4377-89f9-111c2ec35fd5
  resourceVersion: '1048'
  uid: 7289ee47-a7d2-4c63-b30b-f9bf3119e04e
spec:
  driver: net.dragoman.dev
  nodeName: sandbox
status:
  chain:
    in_pod: false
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
    pools:
    - name: dragoman.dev/fragments
    - name: fast
    stops: []
  chainTime: '2027-01-03T07:48:36Z'
  conditions:
  - lastTransitionTime: '2027-01-03T07:48:35Z'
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
  renewTime: '2027-01-03T07:48:36Z'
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
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 1
  name: bridged
  namespace: default
  resourceVersion: '1064'
  uid: 17fdc505-2215-4cba-a31a-7b8b05e63373
spec:
  config: '{"plugins": [{"type": "bridge", "bridge": "br1", "vlan": 100}]}'
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: 'Ready; plugins[1].type: sbr works, but a route that
      the pod adds to table 100 has no effect; for those, write a default router into
      sbr''s gateways, and other routes into ipam; unlike under Multus, a client that
      binds no source address uses this link for its subnet and specific routes, except
      for the cluster''s networks; nothing needs doing unless only eth0 reaches a
      host there; in that case narrow the route, or bind the client to the address
      of eth0'
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 1
  name: confined
  namespace: default
  resourceVersion: '1065'
  uid: ff6dbe7f-880f-45c7-900e-d50b5ef5cb67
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
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 1
  name: fast
  namespace: default
  resourceVersion: '1027'
  uid: b551321d-acd4-4e24-be21-41fef0cded60
spec:
  config: '{"plugins": [{"type": "host-device"}]}'
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: Ready
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 1
  name: leased
  namespace: default
  resourceVersion: '1070'
  uid: 46c0dea8-6b21-4d49-8f3c-1374c975d0f4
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
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 1
  name: routed
  namespace: default
  resourceVersion: '1084'
  uid: e3a09a87-4f1e-4eac-bcf0-a30fa41fdd5c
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
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 1
  name: tagged
  namespace: default
  resourceVersion: '1067'
  uid: 3ec153a4-6add-4005-b886-d23f8a92ee16
spec:
  config: '{"plugins": [{"type": "macvlan", "master": "uplink0.101"}]}'
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/bridged
    dragoman.dev/precedence: 2027-01-03T07:48:25Z default/bridged
    multus.dragoman.dev/definition: default/bridged
  creationTimestamp: '2027-01-03T07:48:34Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-bridged-5fda862b20
  resourceVersion: '1022'
  uid: 1b7589b7-7e33-4b5d-8faa-528e98182baa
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
    dragoman.dev/precedence: 2027-01-03T07:48:25Z default/confined
    multus.dragoman.dev/definition: default/confined
  creationTimestamp: '2027-01-03T07:48:34Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-confined-9a5bdd844a
  resourceVersion: '1025'
  uid: ae27ac0a-9dd2-4f33-a4ca-02172343a509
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
    dragoman.dev/precedence: 2027-01-03T07:48:25Z default/leased
    multus.dragoman.dev/definition: default/leased
  creationTimestamp: '2027-01-03T07:48:34Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-leased-1694091ae2
  resourceVersion: '1028'
  uid: 16831e44-a883-4d3d-80d0-99ee01349aae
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
    dragoman.dev/precedence: 2027-01-03T07:48:25Z default/routed
    multus.dragoman.dev/definition: default/routed
  creationTimestamp: '2027-01-03T07:48:34Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-routed-4b7b679c5d
  resourceVersion: '1031'
  uid: 850a21d0-0062-4520-9c91-abf55cb97287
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
    dragoman.dev/precedence: 2027-01-03T07:48:25Z default/tagged
    multus.dragoman.dev/definition: default/tagged
  creationTimestamp: '2027-01-03T07:48:34Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-tagged-869d549005
  resourceVersion: '1030'
  uid: d8aa4e47-ff0f-418e-bf54-9a6bb8b5b17b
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
  creationTimestamp: '2027-01-03T07:48:34Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.vf-count
  resourceVersion: '1032'
  uid: 254eb22b-064f-41ed-959b-8fa34d4f22fa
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
  creationTimestamp: '2027-01-03T07:48:23Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 0c972be9-b827-4d85-a2b2-eb94e412583e
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-03T07:48:23Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 18fe61bc-3f65-467d-b408-56c2dd544c6d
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
  creationTimestamp: '2027-01-03T07:48:37Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.bridged
  resourceVersion: '1056'
  uid: d85feb09-0534-480e-9eb1-dd017d4dbb4f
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
  creationTimestamp: '2027-01-03T07:48:37Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.confined
  resourceVersion: '1055'
  uid: c6a95a62-ceac-4081-acf9-ee500ac9d292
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
  creationTimestamp: '2027-01-03T07:48:34Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.fast
  resourceVersion: '1024'
  uid: fca65857-4f57-4267-a2a2-b144d07d63ac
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
  creationTimestamp: '2027-01-03T07:48:37Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.leased
  resourceVersion: '1068'
  uid: 0ee7c031-8664-46f2-91af-31ba96db880e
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
  creationTimestamp: '2027-01-03T07:48:37Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.routed
  resourceVersion: '1069'
  uid: 5b3f0a16-5f06-46d2-ac3b-21c7ee64caf9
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
  creationTimestamp: '2027-01-03T07:48:37Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.tagged
  resourceVersion: '1066'
  uid: b1cd4042-a02a-437a-8e56-bedf6adf8e34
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
  creationTimestamp: '2027-01-03T07:48:34Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.vf-count
  resourceVersion: '1033'
  uid: a19bcdd4-5a92-433e-bf33-deaf8ea948e9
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
  creationTimestamp: '2027-01-03T07:48:37Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-30591938380889069
  namespace: default
  resourceVersion: '1078'
  uid: 7915e5a0-683a-478e-826f-185ea5accfd7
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
  creationTimestamp: '2027-01-03T07:48:37Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-3691959936018037
  namespace: default
  resourceVersion: '1071'
  uid: 71df44a8-9112-445b-b11e-95df1d97614e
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
  creationTimestamp: '2027-01-03T07:48:37Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-4126972500963200
  namespace: default
  resourceVersion: '1058'
  uid: 55f47589-6af8-4b45-8727-a19efe914549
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
  creationTimestamp: '2027-01-03T07:48:35Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-6936307032512972
  namespace: default
  resourceVersion: '1036'
  uid: 2651d0e3-db07-481d-b959-1fe0bf3c2ce5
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
      \n        ],\n        \"mac\": \"22:ad:41:8b:ce:3d\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/confined\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.110\"\
      \n        ],\n        \"mac\": \"d2:df:50:84:aa:08\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: confined
    multus.dragoman.dev/networks: confined
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: confined
  namespace: default
  resourceVersion: '1100'
  uid: d4337257-91f8-4ed6-93d4-19b6d513f79d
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
        resourceID: net.dragoman.dev/guard=901e04cb-0c5b-4722-8ccd-9e146f6b947e.net1.macvlan-uplink0-b1e6cdab8c-mv.2af8fea5-b499-40af-9747-9bf0bab3c103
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
    resourceClaimName: confined-multus-b8c4c
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"12:01:04:a0:f8:b3\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/fast\"\
      ,\n        \"interface\": \"net1\",\n        \"mac\": \"3e:69:3b:7e:b0:1d\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"default/fast\",\n        \"interface\": \"net2\",\n        \"mac\": \"9a:18:f1:4a:81:39\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"default/fast\",\n        \"interface\": \"net3\",\n        \"mac\": \"9e:ca:a5:b1:cb:71\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: fast,fast,fast
    multus.dragoman.dev/networks: fast,fast,fast
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: counted
  namespace: default
  resourceVersion: '1051'
  uid: 13962e18-d689-471c-938c-60fb9cbf2285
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
        resourceID: net.dragoman.dev/device=8ea08c83-2640-42fd-8857-193fad3bde11.vf-count.vf-count.c4bcec17-42a3-4e92-82fe-a2d59cfe007f
      - health: Healthy
        resourceID: net.dragoman.dev/device=8ea08c83-2640-42fd-8857-193fad3bde11.net1.nic-nic0
      - health: Healthy
        resourceID: net.dragoman.dev/device=8ea08c83-2640-42fd-8857-193fad3bde11.net2.nic-nic1
      - health: Healthy
        resourceID: net.dragoman.dev/device=8ea08c83-2640-42fd-8857-193fad3bde11.net3.nic-nic2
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
    resourceClaimName: counted-multus-55f9f
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.3\"\
      \n        ],\n        \"mac\": \"66:1c:b8:31:bb:fe\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/leased\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"192.0.2.50\"\
      \n        ],\n        \"mac\": \"16:c4:74:6a:8e:9e\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"192.0.2.1\"\n        ],\n        \"dns\"\
      : {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: leased
    multus.dragoman.dev/networks: leased
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: leased
  namespace: default
  resourceVersion: '1097'
  uid: 83d7d264-7db8-4960-b295-7f80d9b7ca24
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
        resourceID: net.dragoman.dev/guard=62e085fc-9f6c-4f0e-92f2-6ee3fd8345a2.net1.macvlan-uplink0-b1e6cdab8c-mv.d3ab6eef-6f03-4e44-a58e-f0948dfc05cf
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
    resourceClaimName: leased-multus-fb241
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.5\"\
      \n        ],\n        \"mac\": \"26:ee:b1:fd:ba:fa\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/routed\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.111\"\
      \n        ],\n        \"mac\": \"e6:06:aa:57:be:95\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.2\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: '[{"name": "routed", "default-route": ["198.18.2.2"]}]'
    multus.dragoman.dev/networks: '[{"name": "routed", "default-route": ["198.18.2.2"]}]'
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: routed
  namespace: default
  resourceVersion: '1103'
  uid: 1267320e-f5e6-45f4-9b0c-add7ae25537b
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
        resourceID: net.dragoman.dev/guard=ad3594e2-9496-45bb-b48a-980aa95b1b60.net1.macvlan-uplink0-b1e6cdab8c-mv.ddee2983-d72e-4ec2-907e-810296687765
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
    resourceClaimName: routed-multus-1e939
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: bd99f94b40145d4e2c30
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-03T07:48:37Z'
  generateName: confined-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"2af8fea5-b499-40af-9747-9bf0bab3c103"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: confined-multus-b8c4c
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: confined
    uid: d4337257-91f8-4ed6-93d4-19b6d513f79d
  resourceVersion: '1094'
  uid: 901e04cb-0c5b-4722-8ccd-9e146f6b947e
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
        shareID: 2af8fea5-b499-40af-9747-9bf0bab3c103
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:38Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:38Z'
      message: attached to pod default/confined
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.110/24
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.2.110/24
          mac: d2:df:50:84:aa:08
          state:
            name: macv8568-bc7a00
            tag: macvlan-47cdc9e9/901e04cb-0c5b-4722-8ccd-9e146f6b947e/net1/macvlan-uplink0-b1e6cdab8c-mv/2af8fea5-b499-40af-9747-9bf0bab3c103
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4tf3as9f/netns/cni-a865ff41-9329-425b-86db-28c0e5b2e880
        netnsCookie: 7:4026532448
        podName: confined
        podNamespace: default
        podUID: d4337257-91f8-4ed6-93d4-19b6d513f79d
        sandbox: 00f0d565a2c3401f8c22c7ad333b1e62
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
        name: macv8568-bc7a00
        tag: macvlan-47cdc9e9/901e04cb-0c5b-4722-8ccd-9e146f6b947e/net1/macvlan-uplink0-b1e6cdab8c-mv/2af8fea5-b499-40af-9747-9bf0bab3c103
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv8568-bc7a00
        tag: macvlan-47cdc9e9/901e04cb-0c5b-4722-8ccd-9e146f6b947e/net1/macvlan-uplink0-b1e6cdab8c-mv/2af8fea5-b499-40af-9747-9bf0bab3c103
      pluginVersion: 0.1.5
      pool: dragoman.dev/fragments
      shareID: 2af8fea5-b499-40af-9747-9bf0bab3c103
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/901e04cb-0c5b-4722-8ccd-9e146f6b947e/net1/macvlan-uplink0-b1e6cdab8c-mv/2af8fea5-b499-40af-9747-9bf0bab3c103
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/901e04cb-0c5b-4722-8ccd-9e146f6b947e/net1/macvlan-uplink0-b1e6cdab8c-mv/2af8fea5-b499-40af-9747-9bf0bab3c103
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: d2:df:50:84:aa:08
        master: null
        mtu: 1500
        name: macv8568-bc7a00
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
        identity: tag:macvlan-47cdc9e9/901e04cb-0c5b-4722-8ccd-9e146f6b947e/net1/macvlan-uplink0-b1e6cdab8c-mv/2af8fea5-b499-40af-9747-9bf0bab3c103
        link: macv8568-bc7a00
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: d2:df:50:84:aa:08
      interfaceName: net1
      ips:
      - 198.18.2.110/24
    pool: sandbox
    shareID: 2af8fea5-b499-40af-9747-9bf0bab3c103
  reservedFor:
  - name: confined
    resource: pods
    uid: d4337257-91f8-4ed6-93d4-19b6d513f79d
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 03522341b417564aa1dc
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-03T07:48:35Z'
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
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"vf-count","shareID":"c4bcec17-42a3-4e92-82fe-a2d59cfe007f"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: counted-multus-55f9f
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: counted
    uid: 13962e18-d689-471c-938c-60fb9cbf2285
  resourceVersion: '1052'
  uid: 8ea08c83-2640-42fd-8857-193fad3bde11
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
        shareID: c4bcec17-42a3-4e92-82fe-a2d59cfe007f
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
    - lastTransitionTime: '2027-01-03T07:48:35Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:35Z'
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
      pluginVersion: 0.1.5
      pool: dragoman.dev/fragments
      shareID: c4bcec17-42a3-4e92-82fe-a2d59cfe007f
      target: null
    device: vf-count
    driver: net.dragoman.dev
    pool: sandbox
    shareID: c4bcec17-42a3-4e92-82fe-a2d59cfe007f
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:35Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:35Z'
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
            string: 3e:69:3b:7e:b0:1d
          mtu:
            int: 1500
          rdma:
            bool: false
          resourceName:
            string: fast
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips: []
          mac: 3e:69:3b:7e:b0:1d
          state: {}
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4tf3as9f/netns/cni-4d3fb318-3759-4859-92cb-aa84451f2e7c
        netnsCookie: 7:4026532315
        podName: counted
        podNamespace: default
        podUID: 13962e18-d689-471c-938c-60fb9cbf2285
        sandbox: 2b8456c17e1b4a7b853a4b38f81a8f3d
      config:
        podIfName: net1
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic0
      identity: mac:3e:69:3b:7e:b0:1d
      manager: netdev
      plan: {}
      pluginVersion: 0.1.5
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
        identity: mac:3e:69:3b:7e:b0:1d
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: 3e:69:3b:7e:b0:1d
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
        identity: mac:3e:69:3b:7e:b0:1d
        link: nic0
    device: nic-nic0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 3e:69:3b:7e:b0:1d
      interfaceName: net1
    pool: sandbox
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:35Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:35Z'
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
            string: 9a:18:f1:4a:81:39
          mtu:
            int: 1500
          rdma:
            bool: false
          resourceName:
            string: fast
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net2
          ips: []
          mac: 9a:18:f1:4a:81:39
          state: {}
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4tf3as9f/netns/cni-4d3fb318-3759-4859-92cb-aa84451f2e7c
        netnsCookie: 7:4026532315
        podName: counted
        podNamespace: default
        podUID: 13962e18-d689-471c-938c-60fb9cbf2285
        sandbox: 2b8456c17e1b4a7b853a4b38f81a8f3d
      config:
        podIfName: net2
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic1
      identity: mac:9a:18:f1:4a:81:39
      manager: netdev
      plan: {}
      pluginVersion: 0.1.5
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
        identity: mac:9a:18:f1:4a:81:39
        ifindex: 8
        kind: veth
        linkmode: 0
        mac: 9a:18:f1:4a:81:39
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
        identity: mac:9a:18:f1:4a:81:39
        link: nic1
    device: nic-nic1
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 9a:18:f1:4a:81:39
      interfaceName: net2
    pool: sandbox
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:35Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:35Z'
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
            string: 9e:ca:a5:b1:cb:71
          mtu:
            int: 1500
          rdma:
            bool: false
          resourceName:
            string: fast
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net3
          ips: []
          mac: 9e:ca:a5:b1:cb:71
          state: {}
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4tf3as9f/netns/cni-4d3fb318-3759-4859-92cb-aa84451f2e7c
        netnsCookie: 7:4026532315
        podName: counted
        podNamespace: default
        podUID: 13962e18-d689-471c-938c-60fb9cbf2285
        sandbox: 2b8456c17e1b4a7b853a4b38f81a8f3d
      config:
        podIfName: net3
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic2
      identity: mac:9e:ca:a5:b1:cb:71
      manager: netdev
      plan: {}
      pluginVersion: 0.1.5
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
        identity: mac:9e:ca:a5:b1:cb:71
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: 9e:ca:a5:b1:cb:71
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
        identity: mac:9e:ca:a5:b1:cb:71
        link: nic2
    device: nic-nic2
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 9e:ca:a5:b1:cb:71
      interfaceName: net3
    pool: sandbox
  reservedFor:
  - name: counted
    resource: pods
    uid: 13962e18-d689-471c-938c-60fb9cbf2285
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: c84ca1fcf500a9ad1e40
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-03T07:48:37Z'
  generateName: leased-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"d3ab6eef-6f03-4e44-a58e-f0948dfc05cf"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: leased-multus-fb241
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: leased
    uid: 83d7d264-7db8-4960-b295-7f80d9b7ca24
  resourceVersion: '1093'
  uid: 62e085fc-9f6c-4f0e-92f2-6ee3fd8345a2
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
        shareID: d3ab6eef-6f03-4e44-a58e-f0948dfc05cf
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:38Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:38Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 192.0.2.50/24
          mac: 16:c4:74:6a:8e:9e
          state:
            name: macvf3c4-64fd58
            tag: macvlan-47cdc9e9/62e085fc-9f6c-4f0e-92f2-6ee3fd8345a2/net1/macvlan-uplink0-b1e6cdab8c-mv/d3ab6eef-6f03-4e44-a58e-f0948dfc05cf
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4tf3as9f/netns/cni-ac9c48f0-7cfa-4b5f-9083-a005b48b9376
        netnsCookie: 7:4026532383
        podName: leased
        podNamespace: default
        podUID: 83d7d264-7db8-4960-b295-7f80d9b7ca24
        sandbox: 3524dd40725d4515accb921ed48724b6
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
        name: macvf3c4-64fd58
        tag: macvlan-47cdc9e9/62e085fc-9f6c-4f0e-92f2-6ee3fd8345a2/net1/macvlan-uplink0-b1e6cdab8c-mv/d3ab6eef-6f03-4e44-a58e-f0948dfc05cf
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macvf3c4-64fd58
        tag: macvlan-47cdc9e9/62e085fc-9f6c-4f0e-92f2-6ee3fd8345a2/net1/macvlan-uplink0-b1e6cdab8c-mv/d3ab6eef-6f03-4e44-a58e-f0948dfc05cf
      pluginVersion: 0.1.5
      pool: dragoman.dev/fragments
      shareID: d3ab6eef-6f03-4e44-a58e-f0948dfc05cf
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/62e085fc-9f6c-4f0e-92f2-6ee3fd8345a2/net1/macvlan-uplink0-b1e6cdab8c-mv/d3ab6eef-6f03-4e44-a58e-f0948dfc05cf
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/62e085fc-9f6c-4f0e-92f2-6ee3fd8345a2/net1/macvlan-uplink0-b1e6cdab8c-mv/d3ab6eef-6f03-4e44-a58e-f0948dfc05cf
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: 16:c4:74:6a:8e:9e
        master: null
        mtu: 1500
        name: macvf3c4-64fd58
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
        identity: tag:macvlan-47cdc9e9/62e085fc-9f6c-4f0e-92f2-6ee3fd8345a2/net1/macvlan-uplink0-b1e6cdab8c-mv/d3ab6eef-6f03-4e44-a58e-f0948dfc05cf
        link: macvf3c4-64fd58
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 16:c4:74:6a:8e:9e
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: d3ab6eef-6f03-4e44-a58e-f0948dfc05cf
  reservedFor:
  - name: leased
    resource: pods
    uid: 83d7d264-7db8-4960-b295-7f80d9b7ca24
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 377c322f0f1262ef114a
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-03T07:48:37Z'
  generateName: routed-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"ddee2983-d72e-4ec2-907e-810296687765"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: routed-multus-1e939
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: routed
    uid: 1267320e-f5e6-45f4-9b0c-add7ae25537b
  resourceVersion: '1104'
  uid: ad3594e2-9496-45bb-b48a-980aa95b1b60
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
        shareID: ddee2983-d72e-4ec2-907e-810296687765
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:38Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:38Z'
      message: attached to pod default/routed
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.111/24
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.2.111/24
          mac: e6:06:aa:57:be:95
          state:
            name: macvb195-5b3860
            tag: macvlan-47cdc9e9/ad3594e2-9496-45bb-b48a-980aa95b1b60/net1/macvlan-uplink0-b1e6cdab8c-mv/ddee2983-d72e-4ec2-907e-810296687765
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4tf3as9f/netns/cni-b8a310c9-54a0-4015-a70c-478e554422d4
        netnsCookie: 7:4026532515
        podName: routed
        podNamespace: default
        podUID: 1267320e-f5e6-45f4-9b0c-add7ae25537b
        sandbox: e27b1c02d57e4b82ba9f524c45de690e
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
        name: macvb195-5b3860
        tag: macvlan-47cdc9e9/ad3594e2-9496-45bb-b48a-980aa95b1b60/net1/macvlan-uplink0-b1e6cdab8c-mv/ddee2983-d72e-4ec2-907e-810296687765
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macvb195-5b3860
        tag: macvlan-47cdc9e9/ad3594e2-9496-45bb-b48a-980aa95b1b60/net1/macvlan-uplink0-b1e6cdab8c-mv/ddee2983-d72e-4ec2-907e-810296687765
      pluginVersion: 0.1.5
      pool: dragoman.dev/fragments
      shareID: ddee2983-d72e-4ec2-907e-810296687765
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/ad3594e2-9496-45bb-b48a-980aa95b1b60/net1/macvlan-uplink0-b1e6cdab8c-mv/ddee2983-d72e-4ec2-907e-810296687765
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/ad3594e2-9496-45bb-b48a-980aa95b1b60/net1/macvlan-uplink0-b1e6cdab8c-mv/ddee2983-d72e-4ec2-907e-810296687765
        ifindex: 19
        kind: macvlan
        linkmode: 0
        mac: e6:06:aa:57:be:95
        master: null
        mtu: 1500
        name: macvb195-5b3860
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
        identity: tag:macvlan-47cdc9e9/ad3594e2-9496-45bb-b48a-980aa95b1b60/net1/macvlan-uplink0-b1e6cdab8c-mv/ddee2983-d72e-4ec2-907e-810296687765
        link: macvb195-5b3860
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: e6:06:aa:57:be:95
      interfaceName: net1
      ips:
      - 198.18.2.111/24
    pool: sandbox
    shareID: ddee2983-d72e-4ec2-907e-810296687765
  reservedFor:
  - name: routed
    resource: pods
    uid: 1267320e-f5e6-45f4-9b0c-add7ae25537b
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/origin: network default/confined
    multus.dragoman.dev/definition: default/confined
  creationTimestamp: '2027-01-03T07:48:34Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-confined-3c228e534b
  resourceVersion: '1043'
  uid: 71ed772b-2cab-40a5-82ed-573bf09bae8a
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
  - lastTransitionTime: '2027-01-03T07:48:35Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-03T07:48:35Z'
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
  creationTimestamp: '2027-01-03T07:48:34Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-routed-0b651acffa
  resourceVersion: '1044'
  uid: cfbc649a-cbf0-40c9-8d22-d1e789534f86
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
  - lastTransitionTime: '2027-01-03T07:48:35Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-03T07:48:35Z'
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
  creationTimestamp: '2027-01-03T07:48:37Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.110-31
  resourceVersion: '1085'
  uid: 3077a304-7ea2-43ab-afb1-bc08b5596690
spec:
  cidr: 198.18.2.110/31
  nodeName: sandbox
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2027-01-03T07:48:37Z'
  generation: 2
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1088'
  uid: 9c03c762-4257-4020-8a09-d45f63ed7a84
spec:
  allocations:
    '110':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
    '111':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.110
  creationTimestamp: '2027-01-03T07:48:37Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.110
  namespace: kube-system
  resourceVersion: '1087'
  uid: 0fd32b7e-d006-4e6d-901b-b7dbfb6b1929
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.111
  creationTimestamp: '2027-01-03T07:48:38Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.111
  namespace: kube-system
  resourceVersion: '1089'
  uid: 0dca9245-b4f2-4ca3-b2e0-27291cab2fb3
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  creationTimestamp: '2027-01-03T07:48:25Z'
  generation: 3
  name: 00000-net.dragoman.dev-sandbox-2a70b488
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Node
    name: sandbox
    uid: bf9ddb8f-f0f3-4377-89f9-111c2ec35fd5
  resourceVersion: '1035'
  uid: fac3c9d7-29da-45e0-b210-3ab984bfe096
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
        string: 3e:69:3b:7e:b0:1d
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
        string: 9a:18:f1:4a:81:39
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
        string: 9e:ca:a5:b1:cb:71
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
        string: ea:9b:f8:11:0e:a3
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
      timeAdded: '2027-01-03T07:48:34Z'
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
