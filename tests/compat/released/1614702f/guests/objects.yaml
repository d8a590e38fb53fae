apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-09T01:44:19Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: a108632a-bc9b-4aef-a6d3-dbc98b220541
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-09T01:44:20Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: a108632a-bc9b-4aef-a6d3-dbc98b220541
  resourceVersion: '1030'
  uid: a32b3308-cda3-4413-96fa-b24f8d4a993d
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
      settingsKey: bridge
      type: bridge
    - attributes:
      - ifName
      - kernelIfName
      package: dragoman-dummy
      publishes: true
      settingsKey: dummy
      type: dummy
      used: true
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
      settingsKey: nodeTag
      type: nodeTag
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
      settingsKey: netdev
      type: netdev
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
    pools: []
    stops: []
  conditions:
  - lastTransitionTime: '2027-01-09T01:44:20Z'
    message: ''
    observedGeneration: 0
    reason: Healthy
    status: 'True'
    type: Healthy
  links:
  - lo
  - uplink0
  - uplink0-wire
  notes: []
  podUID: ''
  problems: []
  renewTime: '2027-01-09T01:44:21Z'
  unhealthy: []
  validSeconds: 40
  withheld: []
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:19Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: b75bdee9-f3d9-4d3a-bcaa-9b3fafba70f3
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:19Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 1f6a10d5-0938-40f1-8545-1bbedfb04a2b
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:20Z'
  generation: 1
  name: guest
  resourceVersion: '1008'
  uid: c2b3d59b-3456-4812-a3c5-ab5c9a6f17e1
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: guests
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:19Z'
  generation: 1
  name: uplink
  resourceVersion: '1005'
  uid: abce07a0-4072-447d-a738-1d2e198fd167
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-09T01:44:20Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1009'
  uid: 7942821a-a96b-40ed-a67a-60c360a1e2c4
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: guest
        name: net
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:44:20Z'
  generation: 2
  name: source
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: 22222222-2222-4222-8222-222222222222
  resourceVersion: '1022'
  uid: 310781ea-42a0-41ab-8b15-666f7567b2f1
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
        resourceID: net.dragoman.dev/guard=a2921769-045e-4117-a5fd-ff9667392a62.net.uplink0-mv.653979e8-30e0-4de8-954e-2b0bf72b7ab7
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
    resourceClaimName: source-nic-c285c
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:44:20Z'
  generation: 2
  labels:
    kubevirt.io/migrationJobUID: target
  name: target
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: 22222222-2222-4222-8222-222222222222
  resourceVersion: '1034'
  uid: 35b9f387-91b6-404d-ba95-453475afb815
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
        resourceID: net.dragoman.dev/guard=a24f5d8d-b62b-42a7-944c-508102a8d1a0.net.uplink0-mv.4ee814e3-062d-4e4a-9dcd-959c469087fe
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
    resourceClaimName: target-nic-240d0
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:44:20Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"653979e8-30e0-4de8-954e-2b0bf72b7ab7"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-c285c
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: 310781ea-42a0-41ab-8b15-666f7567b2f1
  resourceVersion: '1031'
  uid: a2921769-045e-4117-a5fd-ff9667392a62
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
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 653979e8-30e0-4de8-954e-2b0bf72b7ab7
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:20Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:20Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.202/24
        - 2001:db8:4:0:5614:88eb:73f:fc4f/64
        detect_conflicts: false
        forwarding: false
        gateways: []
        mac: null
        needs_link: false
        replaces_routes: false
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: guests
          reservation: default.web.ffbcd2c06e26
          reservationSpec:
            device: net1
            mac: f6:e2:d2:da:5d:65
            namespace: default
            owner:
              kind: VirtualMachineInstance
              name: web
              uid: 22222222-2222-4222-8222-222222222222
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
            value: '4'
      allocationDigest: c6c38a1c070aaab2a7c83da44d80c22b
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.4.202/24
          - 2001:db8:4:0:5614:88eb:73f:fc4f/64
          mac: 6a:16:15:cd:2e:4f
          mtu: 1500
          state:
            mac: 6a:16:15:cd:2e:4f
            name: uplifa9e-f6e79c
            tag: macvlan-47cdc9e9/a2921769-045e-4117-a5fd-ff9667392a62/net/uplink0-mv/653979e8-30e0-4de8-954e-2b0bf72b7ab7
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-rhifr7hq/netns/cni-ba6514d0-ebf5-4216-84bb-4438fdac5967
        netnsCookie: 7:4026532236
        podName: source
        podNamespace: default
        podUID: 310781ea-42a0-41ab-8b15-666f7567b2f1
        sandbox: efa10bcbb7c94824a72e81680e17710e
      config:
        addressFrom:
          pool: guests
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 6a:16:15:cd:2e:4f
        name: uplifa9e-f6e79c
        tag: macvlan-47cdc9e9/a2921769-045e-4117-a5fd-ff9667392a62/net/uplink0-mv/653979e8-30e0-4de8-954e-2b0bf72b7ab7
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplifa9e-f6e79c
        tag: macvlan-47cdc9e9/a2921769-045e-4117-a5fd-ff9667392a62/net/uplink0-mv/653979e8-30e0-4de8-954e-2b0bf72b7ab7
      pluginVersion: 0.1.9
      selectedByName: true
      shareID: 653979e8-30e0-4de8-954e-2b0bf72b7ab7
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/a2921769-045e-4117-a5fd-ff9667392a62/net/uplink0-mv/653979e8-30e0-4de8-954e-2b0bf72b7ab7
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/a2921769-045e-4117-a5fd-ff9667392a62/net/uplink0-mv/653979e8-30e0-4de8-954e-2b0bf72b7ab7
        ifindex: 5
        kind: macvlan
        linkmode: 0
        mac: 6a:16:15:cd:2e:4f
        master: null
        mtu: 1500
        name: uplifa9e-f6e79c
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
        identity: tag:macvlan-47cdc9e9/a2921769-045e-4117-a5fd-ff9667392a62/net/uplink0-mv/653979e8-30e0-4de8-954e-2b0bf72b7ab7
        link: uplifa9e-f6e79c
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 6a:16:15:cd:2e:4f
      interfaceName: net1
      ips:
      - 198.18.4.202/24
      - 2001:db8:4:0:5614:88eb:73f:fc4f/64
    pool: sandbox
    shareID: 653979e8-30e0-4de8-954e-2b0bf72b7ab7
  reservedFor:
  - name: source
    resource: pods
    uid: 310781ea-42a0-41ab-8b15-666f7567b2f1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:44:20Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"4ee814e3-062d-4e4a-9dcd-959c469087fe"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-240d0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: 35b9f387-91b6-404d-ba95-453475afb815
  resourceVersion: '1035'
  uid: a24f5d8d-b62b-42a7-944c-508102a8d1a0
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
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 4ee814e3-062d-4e4a-9dcd-959c469087fe
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:21Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:21Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.202/24
        - 2001:db8:4:0:5614:88eb:73f:fc4f/64
        detect_conflicts: false
        forwarding: false
        gateways: []
        mac: null
        needs_link: false
        replaces_routes: false
        routes: []
        shared: true
        skips_probe: false
        state:
          pool: guests
          reservation: default.web.ffbcd2c06e26
          reservationSpec:
            device: net1
            mac: f6:e2:d2:da:5d:65
            namespace: default
            owner:
              kind: VirtualMachineInstance
              name: web
              uid: 22222222-2222-4222-8222-222222222222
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
            value: '4'
      allocationDigest: c6c38a1c070aaab2a7c83da44d80c22b
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.4.202/24
          - 2001:db8:4:0:5614:88eb:73f:fc4f/64
          mac: ee:8b:2b:ce:06:75
          mtu: 1500
          state:
            mac: ee:8b:2b:ce:06:75
            name: uplia8ea-fd40b9
            tag: macvlan-47cdc9e9/a24f5d8d-b62b-42a7-944c-508102a8d1a0/net/uplink0-mv/4ee814e3-062d-4e4a-9dcd-959c469087fe
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-rhifr7hq/netns/cni-fe803fc7-f9d8-4b47-b137-f9341613f5a9
        netnsCookie: 7:4026532368
        podName: target
        podNamespace: default
        podUID: 35b9f387-91b6-404d-ba95-453475afb815
        sandbox: b42ca252d4bb4a23b7fafd808146d47c
      config:
        addressFrom:
          pool: guests
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: ee:8b:2b:ce:06:75
        name: uplia8ea-fd40b9
        tag: macvlan-47cdc9e9/a24f5d8d-b62b-42a7-944c-508102a8d1a0/net/uplink0-mv/4ee814e3-062d-4e4a-9dcd-959c469087fe
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplia8ea-fd40b9
        tag: macvlan-47cdc9e9/a24f5d8d-b62b-42a7-944c-508102a8d1a0/net/uplink0-mv/4ee814e3-062d-4e4a-9dcd-959c469087fe
      pluginVersion: 0.1.9
      selectedByName: true
      shareID: 4ee814e3-062d-4e4a-9dcd-959c469087fe
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/a24f5d8d-b62b-42a7-944c-508102a8d1a0/net/uplink0-mv/4ee814e3-062d-4e4a-9dcd-959c469087fe
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/a24f5d8d-b62b-42a7-944c-508102a8d1a0/net/uplink0-mv/4ee814e3-062d-4e4a-9dcd-959c469087fe
        ifindex: 7
        kind: macvlan
        linkmode: 0
        mac: ee:8b:2b:ce:06:75
        master: null
        mtu: 1500
        name: uplia8ea-fd40b9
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
        identity: tag:macvlan-47cdc9e9/a24f5d8d-b62b-42a7-944c-508102a8d1a0/net/uplink0-mv/4ee814e3-062d-4e4a-9dcd-959c469087fe
        link: uplia8ea-fd40b9
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: ee:8b:2b:ce:06:75
      interfaceName: net1
      ips:
      - 198.18.4.202/24
      - 2001:db8:4:0:5614:88eb:73f:fc4f/64
    pool: sandbox
    shareID: 4ee814e3-062d-4e4a-9dcd-959c469087fe
  reservedFor:
  - name: target
    resource: pods
    uid: 35b9f387-91b6-404d-ba95-453475afb815
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2027-01-09T01:44:20Z'
  generation: 1
  name: guests
  resourceVersion: '1007'
  uid: 7a44cb95-97ba-4d62-bead-817d17a1f216
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-09T01:44:20Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.ffbcd2c06e26
  resourceVersion: '1029'
  uid: 2d968acc-280f-46c6-9f1a-c7849041a189
spec:
  addresses:
  - 198.18.4.202
  - 2001:db8:4:0:5614:88eb:73f:fc4f
  device: net1
  instance: 22222222-2222-4222-8222-222222222222
  lease: 2c6adec74e45d44c0443276876b0d08c
  mac: f6:e2:d2:da:5d:65
  namespace: default
  nodeName: sandbox
  nonce: d1bdd0831d34d8f2
  owner:
    kind: VirtualMachineInstance
    name: web
    uid: 22222222-2222-4222-8222-222222222222
  podName: source
  podUID: 310781ea-42a0-41ab-8b15-666f7567b2f1
  pool: guests
  second:
    instance: 22222222-2222-4222-8222-222222222222
    lease: 3e0a711ce472d3c189e68767873798e2
    nodeName: sandbox
    podName: target
    podUID: 35b9f387-91b6-404d-ba95-453475afb815
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:44:20Z'
  generation: 1
  labels:
    dragoman.dev/holder: 7bddb4546da0211d4fb85e498bfa3dc3
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.202-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.ffbcd2c06e26
    uid: 2d968acc-280f-46c6-9f1a-c7849041a189
  resourceVersion: '1017'
  uid: 674034a4-492a-4444-8ac6-d43c9487fa58
spec:
  cidr: 198.18.4.202/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:44:20Z'
  generation: 1
  labels:
    dragoman.dev/holder: 7bddb4546da0211d4fb85e498bfa3dc3
    dragoman.dev/segment: 2001.0db8.0004.0000.5614.88eb.073f.fc00-120
  name: 2001.0db8.0004.0000.5614.88eb.073f.fc4f-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.ffbcd2c06e26
    uid: 2d968acc-280f-46c6-9f1a-c7849041a189
  resourceVersion: '1018'
  uid: b4bd15b0-c10f-41e0-94a9-89dea5d7b496
spec:
  cidr: 2001:db8:4:0:5614:88eb:73f:fc4f/128
  nodeName: ''
