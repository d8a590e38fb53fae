apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-05T06:04:30Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: 4cd5de3b-f9d2-4d29-97fc-369ea95e8697
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-05T06:04:40Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 4cd5de3b-f9d2-4d29-97fc-369ea95e8697
  resourceVersion: '1050'
  uid: 601c16d8-4e8a-439b-a4dd-ed59bab0c6ee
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
    pools:
    - name: dragoman.dev/fragments
    - name: fast
    stops: []
  chainTime: '2027-01-05T06:04:44Z'
  conditions:
  - lastTransitionTime: '2027-01-05T06:04:44Z'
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
  renewTime: '2027-01-05T06:04:44Z'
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
  creationTimestamp: '2027-01-05T06:04:40Z'
  generation: 1
  name: bridged
  namespace: default
  resourceVersion: '1071'
  uid: 78c3d81f-53e2-4798-ac4f-ba47fa2ab6af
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
  creationTimestamp: '2027-01-05T06:04:40Z'
  generation: 1
  name: confined
  namespace: default
  resourceVersion: '1054'
  uid: bd75e531-d49a-45cf-b349-828602ceb5b1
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
  creationTimestamp: '2027-01-05T06:04:40Z'
  generation: 1
  name: fast
  namespace: default
  resourceVersion: '1028'
  uid: 84047894-4790-4290-b78d-d6f0779491e2
spec:
  config: '{"plugins": [{"type": "host-device"}]}'
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: Ready
  creationTimestamp: '2027-01-05T06:04:40Z'
  generation: 1
  name: leased
  namespace: default
  resourceVersion: '1081'
  uid: 57bd84e9-7d6d-4ea3-8ea1-81d53f0306fb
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
  creationTimestamp: '2027-01-05T06:04:40Z'
  generation: 1
  name: routed
  namespace: default
  resourceVersion: '1070'
  uid: 04148cc7-4f9a-447e-89f2-02f138b884ac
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
  creationTimestamp: '2027-01-05T06:04:40Z'
  generation: 1
  name: tagged
  namespace: default
  resourceVersion: '1082'
  uid: 69c632f5-3bf0-4e49-80aa-d4f74a69f33f
spec:
  config: '{"plugins": [{"type": "macvlan", "master": "uplink0.101"}]}'
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/bridged
    dragoman.dev/precedence: 2027-01-05T06:04:40Z default/bridged
    multus.dragoman.dev/definition: default/bridged
  creationTimestamp: '2027-01-05T06:04:42Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-bridged-5fda862b20
  resourceVersion: '1022'
  uid: c805e5f7-a645-45e3-b353-95703143d1ba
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
    dragoman.dev/precedence: 2027-01-05T06:04:40Z default/confined
    multus.dragoman.dev/definition: default/confined
  creationTimestamp: '2027-01-05T06:04:42Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-confined-9a5bdd844a
  resourceVersion: '1025'
  uid: d3dd29fd-6039-4003-8fbd-d69c5aac3493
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
    dragoman.dev/precedence: 2027-01-05T06:04:40Z default/leased
    multus.dragoman.dev/definition: default/leased
  creationTimestamp: '2027-01-05T06:04:42Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-leased-1694091ae2
  resourceVersion: '1027'
  uid: 7c2a1fd2-b189-4f21-b9bd-c40243fc3331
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
    dragoman.dev/precedence: 2027-01-05T06:04:40Z default/routed
    multus.dragoman.dev/definition: default/routed
  creationTimestamp: '2027-01-05T06:04:42Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-routed-4b7b679c5d
  resourceVersion: '1031'
  uid: b3d53354-aae4-4c14-98b8-59e202df8ce0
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
    dragoman.dev/precedence: 2027-01-05T06:04:40Z default/tagged
    multus.dragoman.dev/definition: default/tagged
  creationTimestamp: '2027-01-05T06:04:42Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-tagged-869d549005
  resourceVersion: '1030'
  uid: 72343f2b-4fc2-4c83-baad-3b5cc095c8d6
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
  creationTimestamp: '2027-01-05T06:04:42Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.vf-count
  resourceVersion: '1032'
  uid: a0431d58-65a5-47dc-a73e-242f16d88725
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
  creationTimestamp: '2027-01-05T06:04:30Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: e486e2c8-764a-4f8d-a3ff-686b78b3a465
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:30Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 61e47f1b-c11b-4955-bb4c-5fd76e0bacdc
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
  creationTimestamp: '2027-01-05T06:04:45Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.bridged
  resourceVersion: '1064'
  uid: e1b178a2-86a2-45ef-8364-58ac457e9436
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
  creationTimestamp: '2027-01-05T06:04:45Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.confined
  resourceVersion: '1053'
  uid: 82ab7ba2-7b24-4bb7-8ea7-b8741dfc3dc2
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
  creationTimestamp: '2027-01-05T06:04:42Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.fast
  resourceVersion: '1024'
  uid: 7b26b596-1006-4304-b559-cac50e390f67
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
  creationTimestamp: '2027-01-05T06:04:45Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.leased
  resourceVersion: '1072'
  uid: 156a13a8-4b6c-434a-895d-86f08a6da9f2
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
  creationTimestamp: '2027-01-05T06:04:45Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.routed
  resourceVersion: '1061'
  uid: c1f62ce9-7f05-46a3-9829-225030625698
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
  creationTimestamp: '2027-01-05T06:04:45Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.tagged
  resourceVersion: '1073'
  uid: 8c7c7905-e257-4c48-82f7-f36d8ed3e9a6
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
  creationTimestamp: '2027-01-05T06:04:42Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.vf-count
  resourceVersion: '1033'
  uid: df8279ac-0604-4858-abe3-48d77f4277f6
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
  creationTimestamp: '2027-01-05T06:04:45Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-30591938380889069
  namespace: default
  resourceVersion: '1063'
  uid: 97e41adc-5379-4d53-822b-002b1a3b3656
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
  creationTimestamp: '2027-01-05T06:04:45Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-3691959936018037
  namespace: default
  resourceVersion: '1075'
  uid: 3fbfd1a3-fedf-4523-8c12-81eeadb01692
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
  creationTimestamp: '2027-01-05T06:04:45Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-4126972500963200
  namespace: default
  resourceVersion: '1055'
  uid: 2679606e-ab15-4a04-b684-ecc3af37b93a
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
  creationTimestamp: '2027-01-05T06:04:43Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-6936307032512972
  namespace: default
  resourceVersion: '1036'
  uid: 6a5dc336-d9ec-419c-b039-ee1026941f71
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
      \n        ],\n        \"mac\": \"12:32:f0:07:b3:6f\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/confined\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.82\"\
      \n        ],\n        \"mac\": \"b2:bd:a1:94:35:bf\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: confined
    multus.dragoman.dev/networks: confined
  creationTimestamp: '2027-01-05T06:04:40Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: confined
  namespace: default
  resourceVersion: '1092'
  uid: 0ca27fde-7030-41a7-8f6a-a5074808681f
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
        resourceID: net.dragoman.dev/guard=bc17ffa6-f300-412e-bfb6-61772bb62bbd.net1.macvlan-uplink0-b1e6cdab8c-mv.14680537-5ef7-4f21-8077-7bacfb76629e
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
    resourceClaimName: confined-multus-42fb4
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"de:83:15:47:be:4a\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/fast\"\
      ,\n        \"interface\": \"net1\",\n        \"mac\": \"c6:f7:f8:54:8a:5e\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"default/fast\",\n        \"interface\": \"net2\",\n        \"mac\": \"1e:45:d0:9e:98:af\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"default/fast\",\n        \"interface\": \"net3\",\n        \"mac\": \"56:d8:79:a8:72:e2\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: fast,fast,fast
    multus.dragoman.dev/networks: fast,fast,fast
  creationTimestamp: '2027-01-05T06:04:40Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: counted
  namespace: default
  resourceVersion: '1045'
  uid: 903b286c-3e2a-4a43-9914-b29ebe1a27ad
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
        resourceID: net.dragoman.dev/device=8cabece0-a228-4ea7-b588-91428c9764db.vf-count.vf-count.64e58b10-df4b-4f3d-bc1a-cb89261443e3
      - health: Healthy
        resourceID: net.dragoman.dev/device=8cabece0-a228-4ea7-b588-91428c9764db.net1.nic-nic0
      - health: Healthy
        resourceID: net.dragoman.dev/device=8cabece0-a228-4ea7-b588-91428c9764db.net2.nic-nic1
      - health: Healthy
        resourceID: net.dragoman.dev/device=8cabece0-a228-4ea7-b588-91428c9764db.net3.nic-nic2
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
    resourceClaimName: counted-multus-83a81
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.3\"\
      \n        ],\n        \"mac\": \"8e:a8:53:50:8d:f4\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/leased\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"192.0.2.50\"\
      \n        ],\n        \"mac\": \"8e:f9:cd:08:c6:65\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"192.0.2.1\"\n        ],\n        \"dns\"\
      : {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: leased
    multus.dragoman.dev/networks: leased
  creationTimestamp: '2027-01-05T06:04:40Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: leased
  namespace: default
  resourceVersion: '1095'
  uid: 328f3075-7bb3-4d37-9e38-a8bd5c5b7447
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
        resourceID: net.dragoman.dev/guard=ea29aa99-1879-403d-ad00-8a8cdb782be4.net1.macvlan-uplink0-b1e6cdab8c-mv.f9301572-0986-48b1-a4ed-887525b5d17d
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
    resourceClaimName: leased-multus-e65d2
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.5\"\
      \n        ],\n        \"mac\": \"02:15:5c:0d:d1:ed\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/routed\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.83\"\
      \n        ],\n        \"mac\": \"5e:75:80:95:f7:90\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.2\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: '[{"name": "routed", "default-route": ["198.18.2.2"]}]'
    multus.dragoman.dev/networks: '[{"name": "routed", "default-route": ["198.18.2.2"]}]'
  creationTimestamp: '2027-01-05T06:04:40Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: routed
  namespace: default
  resourceVersion: '1098'
  uid: c180f229-5c6c-4a41-a38e-f52c4def521e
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
        resourceID: net.dragoman.dev/guard=d5fdbced-9f8b-4cae-a4ae-f1db56b5633a.net1.macvlan-uplink0-b1e6cdab8c-mv.675b41fd-498c-475a-9b41-27dd425b0b9b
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
    resourceClaimName: routed-multus-133fe
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: bd99f94b40145d4e2c30
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-05T06:04:45Z'
  generateName: confined-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"14680537-5ef7-4f21-8077-7bacfb76629e"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: confined-multus-42fb4
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: confined
    uid: 0ca27fde-7030-41a7-8f6a-a5074808681f
  resourceVersion: '1100'
  uid: bc17ffa6-f300-412e-bfb6-61772bb62bbd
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
        shareID: 14680537-5ef7-4f21-8077-7bacfb76629e
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:46Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:46Z'
      message: attached to pod default/confined
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.82/24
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
          - 198.18.2.82/24
          mac: b2:bd:a1:94:35:bf
          state:
            name: macvdc8d-32898b
            tag: macvlan-47cdc9e9/bc17ffa6-f300-412e-bfb6-61772bb62bbd/net1/macvlan-uplink0-b1e6cdab8c-mv/14680537-5ef7-4f21-8077-7bacfb76629e
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4qitz_go/netns/cni-7ec33481-738c-4df4-bea7-8120ae6191d6
        netnsCookie: 7:4026532514
        podName: confined
        podNamespace: default
        podUID: 0ca27fde-7030-41a7-8f6a-a5074808681f
        sandbox: ef8084a2d62d4394b9131f19409a88bb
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
        name: macvdc8d-32898b
        tag: macvlan-47cdc9e9/bc17ffa6-f300-412e-bfb6-61772bb62bbd/net1/macvlan-uplink0-b1e6cdab8c-mv/14680537-5ef7-4f21-8077-7bacfb76629e
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macvdc8d-32898b
        tag: macvlan-47cdc9e9/bc17ffa6-f300-412e-bfb6-61772bb62bbd/net1/macvlan-uplink0-b1e6cdab8c-mv/14680537-5ef7-4f21-8077-7bacfb76629e
      pluginVersion: 0.1.7
      pool: dragoman.dev/fragments
      shareID: 14680537-5ef7-4f21-8077-7bacfb76629e
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/bc17ffa6-f300-412e-bfb6-61772bb62bbd/net1/macvlan-uplink0-b1e6cdab8c-mv/14680537-5ef7-4f21-8077-7bacfb76629e
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/bc17ffa6-f300-412e-bfb6-61772bb62bbd/net1/macvlan-uplink0-b1e6cdab8c-mv/14680537-5ef7-4f21-8077-7bacfb76629e
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: b2:bd:a1:94:35:bf
        master: null
        mtu: 1500
        name: macvdc8d-32898b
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
        identity: tag:macvlan-47cdc9e9/bc17ffa6-f300-412e-bfb6-61772bb62bbd/net1/macvlan-uplink0-b1e6cdab8c-mv/14680537-5ef7-4f21-8077-7bacfb76629e
        link: macvdc8d-32898b
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: b2:bd:a1:94:35:bf
      interfaceName: net1
      ips:
      - 198.18.2.82/24
    pool: sandbox
    shareID: 14680537-5ef7-4f21-8077-7bacfb76629e
  reservedFor:
  - name: confined
    resource: pods
    uid: 0ca27fde-7030-41a7-8f6a-a5074808681f
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 03522341b417564aa1dc
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-05T06:04:43Z'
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
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"vf-count","shareID":"64e58b10-df4b-4f3d-bc1a-cb89261443e3"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: counted-multus-83a81
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: counted
    uid: 903b286c-3e2a-4a43-9914-b29ebe1a27ad
  resourceVersion: '1048'
  uid: 8cabece0-a228-4ea7-b588-91428c9764db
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
        shareID: 64e58b10-df4b-4f3d-bc1a-cb89261443e3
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
    - lastTransitionTime: '2027-01-05T06:04:43Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:43Z'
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
      pluginVersion: 0.1.7
      pool: dragoman.dev/fragments
      shareID: 64e58b10-df4b-4f3d-bc1a-cb89261443e3
      target: null
    device: vf-count
    driver: net.dragoman.dev
    pool: sandbox
    shareID: 64e58b10-df4b-4f3d-bc1a-cb89261443e3
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:43Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:43Z'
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
            string: c6:f7:f8:54:8a:5e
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
          mac: c6:f7:f8:54:8a:5e
          state: {}
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4qitz_go/netns/cni-f64a5cb6-ec93-4760-a9cb-6d49068333fa
        netnsCookie: 7:4026532380
        podName: counted
        podNamespace: default
        podUID: 903b286c-3e2a-4a43-9914-b29ebe1a27ad
        sandbox: 25e899338eb44822b0a72d369f706489
      config:
        podIfName: net1
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic0
      identity: mac:c6:f7:f8:54:8a:5e
      manager: netdev
      plan: {}
      pluginVersion: 0.1.7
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
        identity: mac:c6:f7:f8:54:8a:5e
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: c6:f7:f8:54:8a:5e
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
        identity: mac:c6:f7:f8:54:8a:5e
        link: nic0
    device: nic-nic0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c6:f7:f8:54:8a:5e
      interfaceName: net1
    pool: sandbox
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:43Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:43Z'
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
            string: 1e:45:d0:9e:98:af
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
          mac: 1e:45:d0:9e:98:af
          state: {}
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4qitz_go/netns/cni-f64a5cb6-ec93-4760-a9cb-6d49068333fa
        netnsCookie: 7:4026532380
        podName: counted
        podNamespace: default
        podUID: 903b286c-3e2a-4a43-9914-b29ebe1a27ad
        sandbox: 25e899338eb44822b0a72d369f706489
      config:
        podIfName: net2
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic1
      identity: mac:1e:45:d0:9e:98:af
      manager: netdev
      plan: {}
      pluginVersion: 0.1.7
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
        identity: mac:1e:45:d0:9e:98:af
        ifindex: 8
        kind: veth
        linkmode: 0
        mac: 1e:45:d0:9e:98:af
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
        identity: mac:1e:45:d0:9e:98:af
        link: nic1
    device: nic-nic1
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 1e:45:d0:9e:98:af
      interfaceName: net2
    pool: sandbox
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:43Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:43Z'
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
            string: 56:d8:79:a8:72:e2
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
          mac: 56:d8:79:a8:72:e2
          state: {}
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4qitz_go/netns/cni-f64a5cb6-ec93-4760-a9cb-6d49068333fa
        netnsCookie: 7:4026532380
        podName: counted
        podNamespace: default
        podUID: 903b286c-3e2a-4a43-9914-b29ebe1a27ad
        sandbox: 25e899338eb44822b0a72d369f706489
      config:
        podIfName: net3
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic2
      identity: mac:56:d8:79:a8:72:e2
      manager: netdev
      plan: {}
      pluginVersion: 0.1.7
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
        identity: mac:56:d8:79:a8:72:e2
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: 56:d8:79:a8:72:e2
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
        identity: mac:56:d8:79:a8:72:e2
        link: nic2
    device: nic-nic2
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 56:d8:79:a8:72:e2
      interfaceName: net3
    pool: sandbox
  reservedFor:
  - name: counted
    resource: pods
    uid: 903b286c-3e2a-4a43-9914-b29ebe1a27ad
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: c84ca1fcf500a9ad1e40
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-05T06:04:45Z'
  generateName: leased-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"f9301572-0986-48b1-a4ed-887525b5d17d"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: leased-multus-e65d2
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: leased
    uid: 328f3075-7bb3-4d37-9e38-a8bd5c5b7447
  resourceVersion: '1099'
  uid: ea29aa99-1879-403d-ad00-8a8cdb782be4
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
        shareID: f9301572-0986-48b1-a4ed-887525b5d17d
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:46Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:46Z'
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
          mac: 8e:f9:cd:08:c6:65
          state:
            name: macv7e63-348cd1
            tag: macvlan-47cdc9e9/ea29aa99-1879-403d-ad00-8a8cdb782be4/net1/macvlan-uplink0-b1e6cdab8c-mv/f9301572-0986-48b1-a4ed-887525b5d17d
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4qitz_go/netns/cni-2193437d-0660-4564-a5d4-6da79a944e03
        netnsCookie: 7:4026532448
        podName: leased
        podNamespace: default
        podUID: 328f3075-7bb3-4d37-9e38-a8bd5c5b7447
        sandbox: 8f13c37446da4ce38f479a2072a54553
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
        name: macv7e63-348cd1
        tag: macvlan-47cdc9e9/ea29aa99-1879-403d-ad00-8a8cdb782be4/net1/macvlan-uplink0-b1e6cdab8c-mv/f9301572-0986-48b1-a4ed-887525b5d17d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv7e63-348cd1
        tag: macvlan-47cdc9e9/ea29aa99-1879-403d-ad00-8a8cdb782be4/net1/macvlan-uplink0-b1e6cdab8c-mv/f9301572-0986-48b1-a4ed-887525b5d17d
      pluginVersion: 0.1.7
      pool: dragoman.dev/fragments
      shareID: f9301572-0986-48b1-a4ed-887525b5d17d
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/ea29aa99-1879-403d-ad00-8a8cdb782be4/net1/macvlan-uplink0-b1e6cdab8c-mv/f9301572-0986-48b1-a4ed-887525b5d17d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/ea29aa99-1879-403d-ad00-8a8cdb782be4/net1/macvlan-uplink0-b1e6cdab8c-mv/f9301572-0986-48b1-a4ed-887525b5d17d
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: 8e:f9:cd:08:c6:65
        master: null
        mtu: 1500
        name: macv7e63-348cd1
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
        identity: tag:macvlan-47cdc9e9/ea29aa99-1879-403d-ad00-8a8cdb782be4/net1/macvlan-uplink0-b1e6cdab8c-mv/f9301572-0986-48b1-a4ed-887525b5d17d
        link: macv7e63-348cd1
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 8e:f9:cd:08:c6:65
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: f9301572-0986-48b1-a4ed-887525b5d17d
  reservedFor:
  - name: leased
    resource: pods
    uid: 328f3075-7bb3-4d37-9e38-a8bd5c5b7447
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 377c322f0f1262ef114a
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-05T06:04:45Z'
  generateName: routed-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"675b41fd-498c-475a-9b41-27dd425b0b9b"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: routed-multus-133fe
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: routed
    uid: c180f229-5c6c-4a41-a38e-f52c4def521e
  resourceVersion: '1101'
  uid: d5fdbced-9f8b-4cae-a4ae-f1db56b5633a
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
        shareID: 675b41fd-498c-475a-9b41-27dd425b0b9b
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:46Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:46Z'
      message: attached to pod default/routed
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.83/24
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
          - 198.18.2.83/24
          mac: 5e:75:80:95:f7:90
          state:
            name: macv7487-117974
            tag: macvlan-47cdc9e9/d5fdbced-9f8b-4cae-a4ae-f1db56b5633a/net1/macvlan-uplink0-b1e6cdab8c-mv/675b41fd-498c-475a-9b41-27dd425b0b9b
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-4qitz_go/netns/cni-77e8aae5-51b2-41a4-9a92-752e71f48455
        netnsCookie: 7:4026532580
        podName: routed
        podNamespace: default
        podUID: c180f229-5c6c-4a41-a38e-f52c4def521e
        sandbox: 95df7c25634847798693e6772964ee67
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
        name: macv7487-117974
        tag: macvlan-47cdc9e9/d5fdbced-9f8b-4cae-a4ae-f1db56b5633a/net1/macvlan-uplink0-b1e6cdab8c-mv/675b41fd-498c-475a-9b41-27dd425b0b9b
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv7487-117974
        tag: macvlan-47cdc9e9/d5fdbced-9f8b-4cae-a4ae-f1db56b5633a/net1/macvlan-uplink0-b1e6cdab8c-mv/675b41fd-498c-475a-9b41-27dd425b0b9b
      pluginVersion: 0.1.7
      pool: dragoman.dev/fragments
      shareID: 675b41fd-498c-475a-9b41-27dd425b0b9b
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/d5fdbced-9f8b-4cae-a4ae-f1db56b5633a/net1/macvlan-uplink0-b1e6cdab8c-mv/675b41fd-498c-475a-9b41-27dd425b0b9b
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/d5fdbced-9f8b-4cae-a4ae-f1db56b5633a/net1/macvlan-uplink0-b1e6cdab8c-mv/675b41fd-498c-475a-9b41-27dd425b0b9b
        ifindex: 18
        kind: macvlan
        linkmode: 0
        mac: 5e:75:80:95:f7:90
        master: null
        mtu: 1500
        name: macv7487-117974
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
        identity: tag:macvlan-47cdc9e9/d5fdbced-9f8b-4cae-a4ae-f1db56b5633a/net1/macvlan-uplink0-b1e6cdab8c-mv/675b41fd-498c-475a-9b41-27dd425b0b9b
        link: macv7487-117974
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 5e:75:80:95:f7:90
      interfaceName: net1
      ips:
      - 198.18.2.83/24
    pool: sandbox
    shareID: 675b41fd-498c-475a-9b41-27dd425b0b9b
  reservedFor:
  - name: routed
    resource: pods
    uid: c180f229-5c6c-4a41-a38e-f52c4def521e
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/origin: network default/confined
    multus.dragoman.dev/definition: default/confined
  creationTimestamp: '2027-01-05T06:04:42Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-confined-3c228e534b
  resourceVersion: '1046'
  uid: 03a3a02f-4e45-487b-a4d2-e5cf9066a366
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
  - lastTransitionTime: '2027-01-05T06:04:43Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-05T06:04:43Z'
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
  creationTimestamp: '2027-01-05T06:04:42Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-routed-0b651acffa
  resourceVersion: '1047'
  uid: cccb3b7e-282d-4339-b454-29d2b6f7a502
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
  - lastTransitionTime: '2027-01-05T06:04:43Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-05T06:04:43Z'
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
  creationTimestamp: '2027-01-05T06:04:45Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.82-31
  resourceVersion: '1074'
  uid: 7e76ddfc-ddcf-4d44-ada1-cc1c37899886
spec:
  cidr: 198.18.2.82/31
  nodeName: sandbox
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2027-01-05T06:04:45Z'
  generation: 2
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1085'
  uid: 43f7d534-7720-406d-91ce-e1dac296f7be
spec:
  allocations:
    '82':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
    '83':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.82
  creationTimestamp: '2027-01-05T06:04:45Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.82
  namespace: kube-system
  resourceVersion: '1084'
  uid: 615826d2-0ee6-4310-b2ba-20faa20164f1
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.83
  creationTimestamp: '2027-01-05T06:04:46Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.83
  namespace: kube-system
  resourceVersion: '1086'
  uid: 4b5ddeef-02bd-42ed-ad0a-bea6f08dec88
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  creationTimestamp: '2027-01-05T06:04:39Z'
  generation: 3
  name: 00000-net.dragoman.dev-sandbox-2a70b488
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Node
    name: sandbox
    uid: 4cd5de3b-f9d2-4d29-97fc-369ea95e8697
  resourceVersion: '1035'
  uid: c08d0b69-86d8-4f98-8d1d-f8fb7a47b4c1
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
        string: c6:f7:f8:54:8a:5e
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
        string: 1e:45:d0:9e:98:af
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
        string: 56:d8:79:a8:72:e2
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
        string: 06:e4:90:80:ec:a6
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
      timeAdded: '2027-01-05T06:04:43Z'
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
