apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-08T00:47:57Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: f1fb7077-43cc-4061-b78e-13045bbabdd1
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-08T00:47:58Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: f1fb7077-43cc-4061-b78e-13045bbabdd1
  resourceVersion: '1031'
  uid: 4b5efad2-3ba6-45dc-891a-62cdbfec67d7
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
    pools: []
    stops: []
  chainTime: '2027-01-08T00:47:59Z'
  conditions:
  - lastTransitionTime: '2027-01-08T00:47:58Z'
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
  renewTime: '2027-01-08T00:47:59Z'
  unhealthy: []
  validSeconds: 40
  withheld: []
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:47:57Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: f6d06350-4513-423e-9285-9a004bcf80bb
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:47:57Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 74bcd76e-9c72-48a5-9260-d40a36c5de5b
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:47:58Z'
  generation: 1
  name: guest
  resourceVersion: '1008'
  uid: f589fae1-34cb-4f60-a851-b7aab3852d54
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
  creationTimestamp: '2027-01-08T00:47:57Z'
  generation: 1
  name: uplink
  resourceVersion: '1005'
  uid: 5dd302c0-7bdb-4fe5-89c7-c10ebdd82285
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-08T00:47:58Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1009'
  uid: 430f3e99-e7cf-4000-9839-bfe594f69a7e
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
  creationTimestamp: '2027-01-08T00:47:58Z'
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
  uid: 7d493d10-a53a-4333-8793-39c9b1b16c8b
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
        resourceID: net.dragoman.dev/guard=7cefd12a-c9c4-49fc-be02-097e82b84297.net.uplink0-mv.f880f468-30c8-4065-8088-9f5b927501c9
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
    resourceClaimName: source-nic-8ffe5
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:47:58Z'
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
  uid: 31ee9bc1-ccdf-438c-a32d-d3fa24ea038a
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
        resourceID: net.dragoman.dev/guard=512af15b-227e-4299-8c71-888f406a7c7d.net.uplink0-mv.2b5f5c4e-952c-490a-8887-b5fd037294eb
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
    resourceClaimName: target-nic-7ca59
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:47:58Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"f880f468-30c8-4065-8088-9f5b927501c9"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-8ffe5
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: 7d493d10-a53a-4333-8793-39c9b1b16c8b
  resourceVersion: '1030'
  uid: 7cefd12a-c9c4-49fc-be02-097e82b84297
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
        shareID: f880f468-30c8-4065-8088-9f5b927501c9
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:58Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.153/24
        - 2001:db8:4:0:6a0d:9911:e1df:4c30/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: false
        state:
          pool: guests
          reservation: default.web.ffbcd2c06e26
          reservationSpec:
            device: net1
            mac: ce:6c:32:ef:2b:40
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
          - 198.18.4.153/24
          - 2001:db8:4:0:6a0d:9911:e1df:4c30/64
          mac: 8a:45:bb:f8:07:ef
          mtu: 1500
          state:
            mac: 8a:45:bb:f8:07:ef
            name: upli85ee-305151
            tag: macvlan-47cdc9e9/7cefd12a-c9c4-49fc-be02-097e82b84297/net/uplink0-mv/f880f468-30c8-4065-8088-9f5b927501c9
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-mk0t3jfk/netns/cni-1ce50937-3f08-404f-a67c-e34f720694e8
        netnsCookie: 7:4026532366
        podName: source
        podNamespace: default
        podUID: 7d493d10-a53a-4333-8793-39c9b1b16c8b
        sandbox: e9fa76a8a1af40eb8e758d7f6e6383f9
      config:
        addressFrom:
          pool: guests
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 8a:45:bb:f8:07:ef
        name: upli85ee-305151
        tag: macvlan-47cdc9e9/7cefd12a-c9c4-49fc-be02-097e82b84297/net/uplink0-mv/f880f468-30c8-4065-8088-9f5b927501c9
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli85ee-305151
        tag: macvlan-47cdc9e9/7cefd12a-c9c4-49fc-be02-097e82b84297/net/uplink0-mv/f880f468-30c8-4065-8088-9f5b927501c9
      pluginVersion: 0.1.8
      selectedByName: true
      shareID: f880f468-30c8-4065-8088-9f5b927501c9
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/7cefd12a-c9c4-49fc-be02-097e82b84297/net/uplink0-mv/f880f468-30c8-4065-8088-9f5b927501c9
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/7cefd12a-c9c4-49fc-be02-097e82b84297/net/uplink0-mv/f880f468-30c8-4065-8088-9f5b927501c9
        ifindex: 5
        kind: macvlan
        linkmode: 0
        mac: 8a:45:bb:f8:07:ef
        master: null
        mtu: 1500
        name: upli85ee-305151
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
        identity: tag:macvlan-47cdc9e9/7cefd12a-c9c4-49fc-be02-097e82b84297/net/uplink0-mv/f880f468-30c8-4065-8088-9f5b927501c9
        link: upli85ee-305151
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 8a:45:bb:f8:07:ef
      interfaceName: net1
      ips:
      - 198.18.4.153/24
      - 2001:db8:4:0:6a0d:9911:e1df:4c30/64
    pool: sandbox
    shareID: f880f468-30c8-4065-8088-9f5b927501c9
  reservedFor:
  - name: source
    resource: pods
    uid: 7d493d10-a53a-4333-8793-39c9b1b16c8b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:47:58Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"2b5f5c4e-952c-490a-8887-b5fd037294eb"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-7ca59
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: 31ee9bc1-ccdf-438c-a32d-d3fa24ea038a
  resourceVersion: '1035'
  uid: 512af15b-227e-4299-8c71-888f406a7c7d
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
        shareID: 2b5f5c4e-952c-490a-8887-b5fd037294eb
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:58Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:58Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.153/24
        - 2001:db8:4:0:6a0d:9911:e1df:4c30/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: true
        state:
          pool: guests
          reservation: default.web.ffbcd2c06e26
          reservationSpec:
            device: net1
            mac: ce:6c:32:ef:2b:40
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
          - 198.18.4.153/24
          - 2001:db8:4:0:6a0d:9911:e1df:4c30/64
          mac: 82:53:65:32:dc:9b
          mtu: 1500
          state:
            mac: 82:53:65:32:dc:9b
            name: upli5fd6-43a97d
            tag: macvlan-47cdc9e9/512af15b-227e-4299-8c71-888f406a7c7d/net/uplink0-mv/2b5f5c4e-952c-490a-8887-b5fd037294eb
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-mk0t3jfk/netns/cni-1dee5859-e2fc-4abf-930a-b45769cab91d
        netnsCookie: 7:4026532433
        podName: target
        podNamespace: default
        podUID: 31ee9bc1-ccdf-438c-a32d-d3fa24ea038a
        sandbox: 6ce6622677074baa8b8c1a31ba30e3da
      config:
        addressFrom:
          pool: guests
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 82:53:65:32:dc:9b
        name: upli5fd6-43a97d
        tag: macvlan-47cdc9e9/512af15b-227e-4299-8c71-888f406a7c7d/net/uplink0-mv/2b5f5c4e-952c-490a-8887-b5fd037294eb
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli5fd6-43a97d
        tag: macvlan-47cdc9e9/512af15b-227e-4299-8c71-888f406a7c7d/net/uplink0-mv/2b5f5c4e-952c-490a-8887-b5fd037294eb
      pluginVersion: 0.1.8
      selectedByName: true
      shareID: 2b5f5c4e-952c-490a-8887-b5fd037294eb
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/512af15b-227e-4299-8c71-888f406a7c7d/net/uplink0-mv/2b5f5c4e-952c-490a-8887-b5fd037294eb
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/512af15b-227e-4299-8c71-888f406a7c7d/net/uplink0-mv/2b5f5c4e-952c-490a-8887-b5fd037294eb
        ifindex: 7
        kind: macvlan
        linkmode: 0
        mac: 82:53:65:32:dc:9b
        master: null
        mtu: 1500
        name: upli5fd6-43a97d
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
        identity: tag:macvlan-47cdc9e9/512af15b-227e-4299-8c71-888f406a7c7d/net/uplink0-mv/2b5f5c4e-952c-490a-8887-b5fd037294eb
        link: upli5fd6-43a97d
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 82:53:65:32:dc:9b
      interfaceName: net1
      ips:
      - 198.18.4.153/24
      - 2001:db8:4:0:6a0d:9911:e1df:4c30/64
    pool: sandbox
    shareID: 2b5f5c4e-952c-490a-8887-b5fd037294eb
  reservedFor:
  - name: target
    resource: pods
    uid: 31ee9bc1-ccdf-438c-a32d-d3fa24ea038a
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2027-01-08T00:47:58Z'
  generation: 1
  name: guests
  resourceVersion: '1007'
  uid: f312d3ab-59c0-4bd0-a8d2-dca47428fd82
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-08T00:47:58Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.ffbcd2c06e26
  resourceVersion: '1029'
  uid: c5b7bf28-f998-4dc3-8aea-9947eb88adc5
spec:
  addresses:
  - 198.18.4.153
  - 2001:db8:4:0:6a0d:9911:e1df:4c30
  device: net1
  instance: 22222222-2222-4222-8222-222222222222
  lease: 475cfd0d9bb28417459901ba23cece00
  mac: ce:6c:32:ef:2b:40
  namespace: default
  nodeName: sandbox
  nonce: 00e62d42e4f2c0c9
  owner:
    kind: VirtualMachineInstance
    name: web
    uid: 22222222-2222-4222-8222-222222222222
  podName: source
  podUID: 7d493d10-a53a-4333-8793-39c9b1b16c8b
  pool: guests
  second:
    instance: 22222222-2222-4222-8222-222222222222
    lease: db49c5dba21262e7cb91df9b6020a840
    nodeName: sandbox
    podName: target
    podUID: 31ee9bc1-ccdf-438c-a32d-d3fa24ea038a
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:47:58Z'
  generation: 1
  labels:
    dragoman.dev/holder: 66daba3093a08290618759f87f290e5e
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.153-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.ffbcd2c06e26
    uid: c5b7bf28-f998-4dc3-8aea-9947eb88adc5
  resourceVersion: '1017'
  uid: 1381a9c5-b279-4c70-ab76-d74cbb3f769f
spec:
  cidr: 198.18.4.153/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:47:58Z'
  generation: 1
  labels:
    dragoman.dev/holder: 66daba3093a08290618759f87f290e5e
    dragoman.dev/segment: 2001.0db8.0004.0000.6a0d.9911.e1df.4c00-120
  name: 2001.0db8.0004.0000.6a0d.9911.e1df.4c30-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.ffbcd2c06e26
    uid: c5b7bf28-f998-4dc3-8aea-9947eb88adc5
  resourceVersion: '1018'
  uid: 405b4f6f-2d3d-46e2-9115-2cb207b0da8f
spec:
  cidr: 2001:db8:4:0:6a0d:9911:e1df:4c30/128
  nodeName: ''
