apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-09T22:15:03Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: 2d92f9f4-1c49-43c5-96cc-ce2493a73ec6
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 2d92f9f4-1c49-43c5-96cc-ce2493a73ec6
  resourceVersion: '1049'
  uid: 850b08fd-c10c-4f9f-8193-4b600edcaf69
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
      version: 0.1.10
    pools:
    - name: dragoman.dev/fragments
    - name: fast
    stops: []
  conditions:
  - lastTransitionTime: '2027-01-09T22:15:23Z'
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
  renewTime: '2027-01-09T22:15:23Z'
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
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 1
  name: bridged
  namespace: default
  resourceVersion: '1068'
  uid: e5593ed0-54de-47c8-a4c4-f2932ca482ab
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
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 1
  name: confined
  namespace: default
  resourceVersion: '1084'
  uid: 78ad7d8c-b424-4b5b-85aa-e13ac469a0e3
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
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 1
  name: fast
  namespace: default
  resourceVersion: '1029'
  uid: e0efcb23-1f9d-4187-abb5-2b86943ef0a0
spec:
  config: '{"plugins": [{"type": "host-device"}]}'
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: Ready
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 1
  name: leased
  namespace: default
  resourceVersion: '1058'
  uid: 61fe30be-cb6c-4130-a953-63f8ea0c5d5f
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
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 1
  name: routed
  namespace: default
  resourceVersion: '1075'
  uid: f4df5f37-1621-4b45-ab64-db411127509b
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
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 1
  name: tagged
  namespace: default
  resourceVersion: '1057'
  uid: f9897ea7-e748-457d-9e1e-1a88be99c2b1
spec:
  config: '{"plugins": [{"type": "macvlan", "master": "uplink0.101"}]}'
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/bridged
    dragoman.dev/precedence: 2027-01-09T22:15:07Z default/bridged
    multus.dragoman.dev/definition: default/bridged
  creationTimestamp: '2027-01-09T22:15:21Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-bridged-5fda862b20
  resourceVersion: '1024'
  uid: b0af80d0-8a3a-432e-9df1-0242735ed745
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
    dragoman.dev/precedence: 2027-01-09T22:15:07Z default/confined
    multus.dragoman.dev/definition: default/confined
  creationTimestamp: '2027-01-09T22:15:21Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-confined-9a5bdd844a
  resourceVersion: '1028'
  uid: 0c041e87-86c0-4799-b602-7a4bf6617a6f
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
    dragoman.dev/precedence: 2027-01-09T22:15:07Z default/leased
    multus.dragoman.dev/definition: default/leased
  creationTimestamp: '2027-01-09T22:15:21Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-leased-1694091ae2
  resourceVersion: '1030'
  uid: 427b0379-9bc1-4956-9aa9-8f44ac83bd93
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
    dragoman.dev/precedence: 2027-01-09T22:15:07Z default/routed
    multus.dragoman.dev/definition: default/routed
  creationTimestamp: '2027-01-09T22:15:21Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-routed-4b7b679c5d
  resourceVersion: '1032'
  uid: 48e7e54b-921e-40d1-8d4b-f43c75dad57a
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
    dragoman.dev/precedence: 2027-01-09T22:15:07Z default/tagged
    multus.dragoman.dev/definition: default/tagged
  creationTimestamp: '2027-01-09T22:15:21Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-tagged-869d549005
  resourceVersion: '1034'
  uid: 3eec611d-e97c-45ac-9f55-8ba41a9f1fd9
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
  creationTimestamp: '2027-01-09T22:15:21Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.vf-count
  resourceVersion: '1033'
  uid: 57c45c38-72c4-4c40-aa3d-77413ffeb8e1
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
  creationTimestamp: '2027-01-09T22:15:03Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 61ce406c-6632-4ec1-91db-34b2268576b4
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:15:03Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 17036fa7-87a1-4714-8fdc-b37bea1e0608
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
  creationTimestamp: '2027-01-09T22:15:24Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.bridged
  resourceVersion: '1066'
  uid: 2e9abc11-7305-428a-be8c-5b35ba87775b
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
  creationTimestamp: '2027-01-09T22:15:25Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.confined
  resourceVersion: '1076'
  uid: bee3a3cd-60c8-4056-9498-c597acfce66f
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
  creationTimestamp: '2027-01-09T22:15:21Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.fast
  resourceVersion: '1026'
  uid: 338f7373-3328-40df-aba0-25932a005992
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
  creationTimestamp: '2027-01-09T22:15:24Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.leased
  resourceVersion: '1056'
  uid: 50fdf29e-5783-4d33-aeb1-dd95e1460a07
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
  creationTimestamp: '2027-01-09T22:15:24Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.routed
  resourceVersion: '1065'
  uid: e1b9c291-aa8d-43a2-a34e-2f8ff3fec49d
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
  creationTimestamp: '2027-01-09T22:15:24Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.tagged
  resourceVersion: '1055'
  uid: cd6c3ba1-fc21-452d-999b-5f836b0aa302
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
  creationTimestamp: '2027-01-09T22:15:21Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.vf-count
  resourceVersion: '1035'
  uid: b01a49f0-299f-4a69-9d77-f53bd7a963d0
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
  creationTimestamp: '2027-01-09T22:15:25Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-30591938380889069
  namespace: default
  resourceVersion: '1069'
  uid: 18f07a4d-d2e1-41b1-916c-046224131ce5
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
  creationTimestamp: '2027-01-09T22:15:24Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-3691959936018037
  namespace: default
  resourceVersion: '1059'
  uid: 5ed4df84-8fc8-47a2-ba6b-243f86e46f47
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
  creationTimestamp: '2027-01-09T22:15:25Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-4126972500963200
  namespace: default
  resourceVersion: '1078'
  uid: df770f07-3ec9-4a90-977c-fcef5ec32913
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
  creationTimestamp: '2027-01-09T22:15:22Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-6936307032512972
  namespace: default
  resourceVersion: '1038'
  uid: 771d1665-1dcf-443c-b4e5-0e487a5d582b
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
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.5\"\
      \n        ],\n        \"mac\": \"9e:93:fc:d1:6c:22\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/confined\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.97\"\
      \n        ],\n        \"mac\": \"ba:fc:02:86:fc:ce\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: confined
    multus.dragoman.dev/networks: confined
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: confined
  namespace: default
  resourceVersion: '1103'
  uid: 4a236359-30e5-42cd-a5a0-1d328d1d01b0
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
        resourceID: net.dragoman.dev/guard=6e21f21a-0830-40fc-a836-0a5f525d2330.net1.macvlan-uplink0-b1e6cdab8c-mv.44ba1988-2be0-4242-9f73-6744a0fc2af7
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
    resourceClaimName: confined-multus-cf80f
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"4a:b1:cb:09:b2:f6\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/fast\"\
      ,\n        \"interface\": \"net1\",\n        \"mac\": \"9e:41:52:c3:2e:eb\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"default/fast\",\n        \"interface\": \"net2\",\n        \"mac\": \"4a:ef:08:b7:2e:bb\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"default/fast\",\n        \"interface\": \"net3\",\n        \"mac\": \"66:41:b2:b3:66:c6\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: fast,fast,fast
    multus.dragoman.dev/networks: fast,fast,fast
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: counted
  namespace: default
  resourceVersion: '1052'
  uid: 5d1a30c3-8b9b-4b8d-a095-a01b42b97154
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
        resourceID: net.dragoman.dev/device=29619700-e8dd-4a7b-ba18-7083d0013205.vf-count.vf-count.7e4d7e3c-2899-412a-9a83-9dfd7c41b94c
      - health: Healthy
        resourceID: net.dragoman.dev/device=29619700-e8dd-4a7b-ba18-7083d0013205.net1.nic-nic0
      - health: Healthy
        resourceID: net.dragoman.dev/device=29619700-e8dd-4a7b-ba18-7083d0013205.net2.nic-nic1
      - health: Healthy
        resourceID: net.dragoman.dev/device=29619700-e8dd-4a7b-ba18-7083d0013205.net3.nic-nic2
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
    resourceClaimName: counted-multus-0f263
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.3\"\
      \n        ],\n        \"mac\": \"76:75:75:5b:73:87\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/leased\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"192.0.2.50\"\
      \n        ],\n        \"mac\": \"02:89:50:ec:bf:de\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"192.0.2.1\"\n        ],\n        \"dns\"\
      : {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: leased
    multus.dragoman.dev/networks: leased
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: leased
  namespace: default
  resourceVersion: '1095'
  uid: 377b82e8-6821-4dbd-a77b-2d725d131a65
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
        resourceID: net.dragoman.dev/guard=f354deea-e652-4bfb-b2be-5198295029d9.net1.macvlan-uplink0-b1e6cdab8c-mv.811dcda6-1e25-4c9b-8101-48af13da3c7f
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
    resourceClaimName: leased-multus-49719
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.4\"\
      \n        ],\n        \"mac\": \"ee:ed:a4:fe:78:ee\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/routed\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.96\"\
      \n        ],\n        \"mac\": \"62:c0:90:56:90:8f\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.2\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: '[{"name": "routed", "default-route": ["198.18.2.2"]}]'
    multus.dragoman.dev/networks: '[{"name": "routed", "default-route": ["198.18.2.2"]}]'
  creationTimestamp: '2027-01-09T22:15:07Z'
  generation: 2
  labels:
    multus.dragoman.dev/converted: 'true'
  name: routed
  namespace: default
  resourceVersion: '1100'
  uid: 3ed98477-281f-47a9-b4df-48d0f78a09ce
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
        resourceID: net.dragoman.dev/guard=1b5e6602-7a4e-4f66-9f6c-a5a718bcb556.net1.macvlan-uplink0-b1e6cdab8c-mv.2d5201dd-1d74-4d97-9c97-4d5b19fc9101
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
    resourceClaimName: routed-multus-c609a
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: bd99f94b40145d4e2c30
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-09T22:15:25Z'
  generateName: confined-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"44ba1988-2be0-4242-9f73-6744a0fc2af7"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: confined-multus-cf80f
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: confined
    uid: 4a236359-30e5-42cd-a5a0-1d328d1d01b0
  resourceVersion: '1104'
  uid: 6e21f21a-0830-40fc-a836-0a5f525d2330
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
        shareID: 44ba1988-2be0-4242-9f73-6744a0fc2af7
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:26Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:26Z'
      message: attached to pod default/confined
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.97/24
        detect_conflicts: false
        drawn:
        - 198.18.2.97/24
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
          - 198.18.2.97/24
          mac: ba:fc:02:86:fc:ce
          mtu: 1500
          state:
            mac: ba:fc:02:86:fc:ce
            name: macv6d3f-c4cfdd
            tag: macvlan-47cdc9e9/6e21f21a-0830-40fc-a836-0a5f525d2330/net1/macvlan-uplink0-b1e6cdab8c-mv/44ba1988-2be0-4242-9f73-6744a0fc2af7
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-rto139qo/netns/cni-9efdda96-e999-46aa-851d-d528d5bb54db
        netnsCookie: 7:4026533804
        podName: confined
        podNamespace: default
        podUID: 4a236359-30e5-42cd-a5a0-1d328d1d01b0
        sandbox: 6baca44be0214cbdbcf08881916763a1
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
        mac: ba:fc:02:86:fc:ce
        name: macv6d3f-c4cfdd
        tag: macvlan-47cdc9e9/6e21f21a-0830-40fc-a836-0a5f525d2330/net1/macvlan-uplink0-b1e6cdab8c-mv/44ba1988-2be0-4242-9f73-6744a0fc2af7
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv6d3f-c4cfdd
        tag: macvlan-47cdc9e9/6e21f21a-0830-40fc-a836-0a5f525d2330/net1/macvlan-uplink0-b1e6cdab8c-mv/44ba1988-2be0-4242-9f73-6744a0fc2af7
      pluginVersion: 0.1.10
      pool: dragoman.dev/fragments
      shareID: 44ba1988-2be0-4242-9f73-6744a0fc2af7
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/6e21f21a-0830-40fc-a836-0a5f525d2330/net1/macvlan-uplink0-b1e6cdab8c-mv/44ba1988-2be0-4242-9f73-6744a0fc2af7
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/6e21f21a-0830-40fc-a836-0a5f525d2330/net1/macvlan-uplink0-b1e6cdab8c-mv/44ba1988-2be0-4242-9f73-6744a0fc2af7
        ifindex: 19
        kind: macvlan
        linkmode: 0
        mac: ba:fc:02:86:fc:ce
        master: null
        mtu: 1500
        name: macv6d3f-c4cfdd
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
        identity: tag:macvlan-47cdc9e9/6e21f21a-0830-40fc-a836-0a5f525d2330/net1/macvlan-uplink0-b1e6cdab8c-mv/44ba1988-2be0-4242-9f73-6744a0fc2af7
        link: macv6d3f-c4cfdd
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: ba:fc:02:86:fc:ce
      interfaceName: net1
      ips:
      - 198.18.2.97/24
    pool: sandbox
    shareID: 44ba1988-2be0-4242-9f73-6744a0fc2af7
  reservedFor:
  - name: confined
    resource: pods
    uid: 4a236359-30e5-42cd-a5a0-1d328d1d01b0
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 03522341b417564aa1dc
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-09T22:15:22Z'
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
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"vf-count","shareID":"7e4d7e3c-2899-412a-9a83-9dfd7c41b94c"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: counted-multus-0f263
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: counted
    uid: 5d1a30c3-8b9b-4b8d-a095-a01b42b97154
  resourceVersion: '1053'
  uid: 29619700-e8dd-4a7b-ba18-7083d0013205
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
        shareID: 7e4d7e3c-2899-412a-9a83-9dfd7c41b94c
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
    - lastTransitionTime: '2027-01-09T22:15:22Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:22Z'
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
      pluginVersion: 0.1.10
      pool: dragoman.dev/fragments
      shareID: 7e4d7e3c-2899-412a-9a83-9dfd7c41b94c
      target: null
    device: vf-count
    driver: net.dragoman.dev
    pool: sandbox
    shareID: 7e4d7e3c-2899-412a-9a83-9dfd7c41b94c
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:22Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:22Z'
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
            string: 9e:41:52:c3:2e:eb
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
          mac: 9e:41:52:c3:2e:eb
          mtu: 1500
          state: {}
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-rto139qo/netns/cni-6e62384c-667e-48c1-987f-e667e6659723
        netnsCookie: 7:4026532589
        podName: counted
        podNamespace: default
        podUID: 5d1a30c3-8b9b-4b8d-a095-a01b42b97154
        sandbox: b3de8d3e1be2469b8de2d08a4b9b5c7b
      config:
        podIfName: net1
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic0
      identity: mac:9e:41:52:c3:2e:eb
      manager: netdev
      plan: {}
      pluginVersion: 0.1.10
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
        identity: mac:9e:41:52:c3:2e:eb
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: 9e:41:52:c3:2e:eb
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
        identity: mac:9e:41:52:c3:2e:eb
        link: nic0
    device: nic-nic0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 9e:41:52:c3:2e:eb
      interfaceName: net1
    pool: sandbox
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:23Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:23Z'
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
            string: 4a:ef:08:b7:2e:bb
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
          mac: 4a:ef:08:b7:2e:bb
          mtu: 1500
          state: {}
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-rto139qo/netns/cni-6e62384c-667e-48c1-987f-e667e6659723
        netnsCookie: 7:4026532589
        podName: counted
        podNamespace: default
        podUID: 5d1a30c3-8b9b-4b8d-a095-a01b42b97154
        sandbox: b3de8d3e1be2469b8de2d08a4b9b5c7b
      config:
        podIfName: net2
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic1
      identity: mac:4a:ef:08:b7:2e:bb
      manager: netdev
      plan: {}
      pluginVersion: 0.1.10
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
        identity: mac:4a:ef:08:b7:2e:bb
        ifindex: 8
        kind: veth
        linkmode: 0
        mac: 4a:ef:08:b7:2e:bb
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
        identity: mac:4a:ef:08:b7:2e:bb
        link: nic1
    device: nic-nic1
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 4a:ef:08:b7:2e:bb
      interfaceName: net2
    pool: sandbox
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:23Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:23Z'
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
            string: 66:41:b2:b3:66:c6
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
          mac: 66:41:b2:b3:66:c6
          mtu: 1500
          state: {}
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-rto139qo/netns/cni-6e62384c-667e-48c1-987f-e667e6659723
        netnsCookie: 7:4026532589
        podName: counted
        podNamespace: default
        podUID: 5d1a30c3-8b9b-4b8d-a095-a01b42b97154
        sandbox: b3de8d3e1be2469b8de2d08a4b9b5c7b
      config:
        podIfName: net3
        reportAs:
          name: default/fast
        resourceName: example.com/fast
      device: {}
      distribution: dragoman-netdev
      hostLink: nic2
      identity: mac:66:41:b2:b3:66:c6
      manager: netdev
      plan: {}
      pluginVersion: 0.1.10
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
        identity: mac:66:41:b2:b3:66:c6
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: 66:41:b2:b3:66:c6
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
        identity: mac:66:41:b2:b3:66:c6
        link: nic2
    device: nic-nic2
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 66:41:b2:b3:66:c6
      interfaceName: net3
    pool: sandbox
  reservedFor:
  - name: counted
    resource: pods
    uid: 5d1a30c3-8b9b-4b8d-a095-a01b42b97154
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: c84ca1fcf500a9ad1e40
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-09T22:15:24Z'
  generateName: leased-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"811dcda6-1e25-4c9b-8101-48af13da3c7f"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: leased-multus-49719
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: leased
    uid: 377b82e8-6821-4dbd-a77b-2d725d131a65
  resourceVersion: '1092'
  uid: f354deea-e652-4bfb-b2be-5198295029d9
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
        shareID: 811dcda6-1e25-4c9b-8101-48af13da3c7f
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:25Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:25Z'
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
          mac: 02:89:50:ec:bf:de
          mtu: 1500
          state:
            mac: 02:89:50:ec:bf:de
            name: macv863c-cefa00
            tag: macvlan-47cdc9e9/f354deea-e652-4bfb-b2be-5198295029d9/net1/macvlan-uplink0-b1e6cdab8c-mv/811dcda6-1e25-4c9b-8101-48af13da3c7f
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-rto139qo/netns/cni-c7d4bfe0-91c9-49cb-b4a1-b23f1ae33da5
        netnsCookie: 7:4026532679
        podName: leased
        podNamespace: default
        podUID: 377b82e8-6821-4dbd-a77b-2d725d131a65
        sandbox: 82cdcf627a9949dc9e9bac67dcc01681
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
        mac: 02:89:50:ec:bf:de
        name: macv863c-cefa00
        tag: macvlan-47cdc9e9/f354deea-e652-4bfb-b2be-5198295029d9/net1/macvlan-uplink0-b1e6cdab8c-mv/811dcda6-1e25-4c9b-8101-48af13da3c7f
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv863c-cefa00
        tag: macvlan-47cdc9e9/f354deea-e652-4bfb-b2be-5198295029d9/net1/macvlan-uplink0-b1e6cdab8c-mv/811dcda6-1e25-4c9b-8101-48af13da3c7f
      pluginVersion: 0.1.10
      pool: dragoman.dev/fragments
      shareID: 811dcda6-1e25-4c9b-8101-48af13da3c7f
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/f354deea-e652-4bfb-b2be-5198295029d9/net1/macvlan-uplink0-b1e6cdab8c-mv/811dcda6-1e25-4c9b-8101-48af13da3c7f
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/f354deea-e652-4bfb-b2be-5198295029d9/net1/macvlan-uplink0-b1e6cdab8c-mv/811dcda6-1e25-4c9b-8101-48af13da3c7f
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: 02:89:50:ec:bf:de
        master: null
        mtu: 1500
        name: macv863c-cefa00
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
        identity: tag:macvlan-47cdc9e9/f354deea-e652-4bfb-b2be-5198295029d9/net1/macvlan-uplink0-b1e6cdab8c-mv/811dcda6-1e25-4c9b-8101-48af13da3c7f
        link: macv863c-cefa00
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:89:50:ec:bf:de
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: 811dcda6-1e25-4c9b-8101-48af13da3c7f
  reservedFor:
  - name: leased
    resource: pods
    uid: 377b82e8-6821-4dbd-a77b-2d725d131a65
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 377c322f0f1262ef114a
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2027-01-09T22:15:25Z'
  generateName: routed-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"2d5201dd-1d74-4d97-9c97-4d5b19fc9101"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: routed-multus-c609a
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: routed
    uid: 3ed98477-281f-47a9-b4df-48d0f78a09ce
  resourceVersion: '1097'
  uid: 1b5e6602-7a4e-4f66-9f6c-a5a718bcb556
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
        shareID: 2d5201dd-1d74-4d97-9c97-4d5b19fc9101
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:26Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:26Z'
      message: attached to pod default/routed
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.96/24
        detect_conflicts: false
        drawn:
        - 198.18.2.96/24
        forwarding: false
        gateways:
        - 198.18.2.2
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
          - 198.18.2.96/24
          mac: 62:c0:90:56:90:8f
          mtu: 1500
          state:
            mac: 62:c0:90:56:90:8f
            name: macvc744-d1e08c
            tag: macvlan-47cdc9e9/1b5e6602-7a4e-4f66-9f6c-a5a718bcb556/net1/macvlan-uplink0-b1e6cdab8c-mv/2d5201dd-1d74-4d97-9c97-4d5b19fc9101
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-rto139qo/netns/cni-6c38b09e-96c3-4715-a5a6-397d74e08337
        netnsCookie: 7:4026533616
        podName: routed
        podNamespace: default
        podUID: 3ed98477-281f-47a9-b4df-48d0f78a09ce
        sandbox: 66cef3a9f35e4d959b47e958f0c08968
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
        mac: 62:c0:90:56:90:8f
        name: macvc744-d1e08c
        tag: macvlan-47cdc9e9/1b5e6602-7a4e-4f66-9f6c-a5a718bcb556/net1/macvlan-uplink0-b1e6cdab8c-mv/2d5201dd-1d74-4d97-9c97-4d5b19fc9101
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macvc744-d1e08c
        tag: macvlan-47cdc9e9/1b5e6602-7a4e-4f66-9f6c-a5a718bcb556/net1/macvlan-uplink0-b1e6cdab8c-mv/2d5201dd-1d74-4d97-9c97-4d5b19fc9101
      pluginVersion: 0.1.10
      pool: dragoman.dev/fragments
      shareID: 2d5201dd-1d74-4d97-9c97-4d5b19fc9101
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/1b5e6602-7a4e-4f66-9f6c-a5a718bcb556/net1/macvlan-uplink0-b1e6cdab8c-mv/2d5201dd-1d74-4d97-9c97-4d5b19fc9101
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/1b5e6602-7a4e-4f66-9f6c-a5a718bcb556/net1/macvlan-uplink0-b1e6cdab8c-mv/2d5201dd-1d74-4d97-9c97-4d5b19fc9101
        ifindex: 17
        kind: macvlan
        linkmode: 0
        mac: 62:c0:90:56:90:8f
        master: null
        mtu: 1500
        name: macvc744-d1e08c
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
        identity: tag:macvlan-47cdc9e9/1b5e6602-7a4e-4f66-9f6c-a5a718bcb556/net1/macvlan-uplink0-b1e6cdab8c-mv/2d5201dd-1d74-4d97-9c97-4d5b19fc9101
        link: macvc744-d1e08c
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 62:c0:90:56:90:8f
      interfaceName: net1
      ips:
      - 198.18.2.96/24
    pool: sandbox
    shareID: 2d5201dd-1d74-4d97-9c97-4d5b19fc9101
  reservedFor:
  - name: routed
    resource: pods
    uid: 3ed98477-281f-47a9-b4df-48d0f78a09ce
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 9f86eab376119f96
    dragoman.dev/link: uplink0/0
    dragoman.dev/origin: network default/confined
    multus.dragoman.dev/definition: default/confined
  creationTimestamp: '2027-01-09T22:15:21Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-confined-3c228e534b
  resourceVersion: '1045'
  uid: c189a3ff-182b-45ed-b1b0-dcfa075538ce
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
  - lastTransitionTime: '2027-01-09T22:15:22Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:15:22Z'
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
    dragoman.dev/addresses-digest: 12003c802abca0c8
    dragoman.dev/link: uplink0/0
    dragoman.dev/origin: network default/routed
    multus.dragoman.dev/definition: default/routed
  creationTimestamp: '2027-01-09T22:15:21Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-routed-0b651acffa
  resourceVersion: '1044'
  uid: 7a063c3f-fa44-4efc-8241-11c4f81ff9f5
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
  - lastTransitionTime: '2027-01-09T22:15:22Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:15:22Z'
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
  creationTimestamp: '2027-01-09T22:15:25Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.96-31
  resourceVersion: '1085'
  uid: e5d5bd45-1b19-4156-b6f2-50e85d476abc
spec:
  cidr: 198.18.2.96/31
  nodeName: sandbox
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2027-01-09T22:15:25Z'
  generation: 2
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1088'
  uid: cc35b281-3eb8-4c9c-af45-caf829596527
spec:
  allocations:
    '96':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
    '97':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.96
  creationTimestamp: '2027-01-09T22:15:25Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.96
  namespace: kube-system
  resourceVersion: '1087'
  uid: 82be33d2-0e4a-48ad-aefe-857e68ef82fe
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.97
  creationTimestamp: '2027-01-09T22:15:25Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.97
  namespace: kube-system
  resourceVersion: '1089'
  uid: ed4bd139-950a-418b-ae41-9bacde4eb476
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  creationTimestamp: '2027-01-09T22:15:06Z'
  generation: 3
  name: 00000-net.dragoman.dev-sandbox-2a70b488
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Node
    name: sandbox
    uid: 2d92f9f4-1c49-43c5-96cc-ce2493a73ec6
  resourceVersion: '1037'
  uid: 5a01d263-c282-4e3d-95de-dd6c0553009d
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
        string: 9e:41:52:c3:2e:eb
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
        string: 4a:ef:08:b7:2e:bb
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
        string: 66:41:b2:b3:66:c6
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
        string: 26:e0:66:1d:0f:ee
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
      timeAdded: '2027-01-09T22:15:22Z'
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
