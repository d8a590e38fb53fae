apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-03T07:48:43Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: 726c9ee4-b093-4491-b115-c3dc82655d6c
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-03T07:48:45Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 726c9ee4-b093-4491-b115-c3dc82655d6c
  resourceVersion: '1020'
  uid: 25f4fbb5-72c9-4caa-b84b-262f81d1729d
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
    pools: []
    stops: []
  chainTime: '2027-01-03T07:48:45Z'
  conditions:
  - lastTransitionTime: '2027-01-03T07:48:45Z'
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
  renewTime: '2027-01-03T07:48:45Z'
  unhealthy: []
  validSeconds: 40
  withheld: []
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-03T07:48:43Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: b5df8c36-0651-445c-96b4-a5a947f39483
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-03T07:48:43Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 5517881d-1203-49bc-bcba-141b643c4174
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-03T07:48:44Z'
  generation: 1
  name: guest
  resourceVersion: '1008'
  uid: 698b9cec-3e8c-4dd2-a118-804091c50b40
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
  creationTimestamp: '2027-01-03T07:48:43Z'
  generation: 1
  name: uplink
  resourceVersion: '1005'
  uid: adb193c0-00d3-4e20-82f3-be39b4df9c9a
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-03T07:48:44Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1009'
  uid: 0d3b2681-e416-4ebb-b360-447e83742c6c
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
  creationTimestamp: '2027-01-03T07:48:44Z'
  generation: 2
  name: source
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: 22222222-2222-4222-8222-222222222222
  resourceVersion: '1023'
  uid: ff1e5c85-f2ef-42a6-9a0f-db4c45c10006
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
        resourceID: net.dragoman.dev/guard=2f1fe70b-123a-4460-8cba-0595c046c4cb.net.uplink0-mv.dcf123a3-7945-40b1-9a60-1f4d35ebbb20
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
    resourceClaimName: source-nic-82339
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-03T07:48:45Z'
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
  uid: 1cfc4394-e158-4b22-893e-6c3e82bb7e90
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
        resourceID: net.dragoman.dev/guard=e320ae16-0ec2-4038-a5ec-9d5b8f7d3941.net.uplink0-mv.4ea83c9d-bcb4-4550-895a-34a958824ba4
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
    resourceClaimName: target-nic-03a48
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:44Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"dcf123a3-7945-40b1-9a60-1f4d35ebbb20"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-82339
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: ff1e5c85-f2ef-42a6-9a0f-db4c45c10006
  resourceVersion: '1031'
  uid: 2f1fe70b-123a-4460-8cba-0595c046c4cb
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
        shareID: dcf123a3-7945-40b1-9a60-1f4d35ebbb20
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:45Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:45Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.171/24
        - 2001:db8:4:0:dff8:2af8:ae5c:91aa/64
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
            mac: 8e:41:31:e3:e1:55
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.4.171/24
          - 2001:db8:4:0:dff8:2af8:ae5c:91aa/64
          mac: 52:11:2a:ac:5f:08
          state:
            name: upli35d0-df4007
            tag: macvlan-47cdc9e9/2f1fe70b-123a-4460-8cba-0595c046c4cb/net/uplink0-mv/dcf123a3-7945-40b1-9a60-1f4d35ebbb20
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-1m9czxnq/netns/cni-0ce0f4e0-e6a5-47af-9ed8-0f2f07c98c10
        netnsCookie: 7:4026532238
        podName: source
        podNamespace: default
        podUID: ff1e5c85-f2ef-42a6-9a0f-db4c45c10006
        sandbox: 0b3fafbe46e04858bbbe76a2ccd1bf50
      config:
        addressFrom:
          pool: guests
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli35d0-df4007
        tag: macvlan-47cdc9e9/2f1fe70b-123a-4460-8cba-0595c046c4cb/net/uplink0-mv/dcf123a3-7945-40b1-9a60-1f4d35ebbb20
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli35d0-df4007
        tag: macvlan-47cdc9e9/2f1fe70b-123a-4460-8cba-0595c046c4cb/net/uplink0-mv/dcf123a3-7945-40b1-9a60-1f4d35ebbb20
      pluginVersion: 0.1.5
      selectedByName: true
      shareID: dcf123a3-7945-40b1-9a60-1f4d35ebbb20
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/2f1fe70b-123a-4460-8cba-0595c046c4cb/net/uplink0-mv/dcf123a3-7945-40b1-9a60-1f4d35ebbb20
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/2f1fe70b-123a-4460-8cba-0595c046c4cb/net/uplink0-mv/dcf123a3-7945-40b1-9a60-1f4d35ebbb20
        ifindex: 5
        kind: macvlan
        linkmode: 0
        mac: 52:11:2a:ac:5f:08
        master: null
        mtu: 1500
        name: upli35d0-df4007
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
        identity: tag:macvlan-47cdc9e9/2f1fe70b-123a-4460-8cba-0595c046c4cb/net/uplink0-mv/dcf123a3-7945-40b1-9a60-1f4d35ebbb20
        link: upli35d0-df4007
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 52:11:2a:ac:5f:08
      interfaceName: net1
      ips:
      - 198.18.4.171/24
      - 2001:db8:4:0:dff8:2af8:ae5c:91aa/64
    pool: sandbox
    shareID: dcf123a3-7945-40b1-9a60-1f4d35ebbb20
  reservedFor:
  - name: source
    resource: pods
    uid: ff1e5c85-f2ef-42a6-9a0f-db4c45c10006
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:45Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"4ea83c9d-bcb4-4550-895a-34a958824ba4"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-03a48
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: 1cfc4394-e158-4b22-893e-6c3e82bb7e90
  resourceVersion: '1035'
  uid: e320ae16-0ec2-4038-a5ec-9d5b8f7d3941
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
        shareID: 4ea83c9d-bcb4-4550-895a-34a958824ba4
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:45Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:45Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.171/24
        - 2001:db8:4:0:dff8:2af8:ae5c:91aa/64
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
            mac: 8e:41:31:e3:e1:55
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 198.18.4.171/24
          - 2001:db8:4:0:dff8:2af8:ae5c:91aa/64
          mac: d2:60:22:9a:3a:f6
          state:
            name: upli326c-c103f4
            tag: macvlan-47cdc9e9/e320ae16-0ec2-4038-a5ec-9d5b8f7d3941/net/uplink0-mv/4ea83c9d-bcb4-4550-895a-34a958824ba4
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-1m9czxnq/netns/cni-1e5ba734-024a-4e5f-9515-0e8f96b58459
        netnsCookie: 7:4026532375
        podName: target
        podNamespace: default
        podUID: 1cfc4394-e158-4b22-893e-6c3e82bb7e90
        sandbox: 5b283ab250354cceb838ecb4a2d7a6d9
      config:
        addressFrom:
          pool: guests
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli326c-c103f4
        tag: macvlan-47cdc9e9/e320ae16-0ec2-4038-a5ec-9d5b8f7d3941/net/uplink0-mv/4ea83c9d-bcb4-4550-895a-34a958824ba4
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli326c-c103f4
        tag: macvlan-47cdc9e9/e320ae16-0ec2-4038-a5ec-9d5b8f7d3941/net/uplink0-mv/4ea83c9d-bcb4-4550-895a-34a958824ba4
      pluginVersion: 0.1.5
      selectedByName: true
      shareID: 4ea83c9d-bcb4-4550-895a-34a958824ba4
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/e320ae16-0ec2-4038-a5ec-9d5b8f7d3941/net/uplink0-mv/4ea83c9d-bcb4-4550-895a-34a958824ba4
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/e320ae16-0ec2-4038-a5ec-9d5b8f7d3941/net/uplink0-mv/4ea83c9d-bcb4-4550-895a-34a958824ba4
        ifindex: 7
        kind: macvlan
        linkmode: 0
        mac: d2:60:22:9a:3a:f6
        master: null
        mtu: 1500
        name: upli326c-c103f4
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
        identity: tag:macvlan-47cdc9e9/e320ae16-0ec2-4038-a5ec-9d5b8f7d3941/net/uplink0-mv/4ea83c9d-bcb4-4550-895a-34a958824ba4
        link: upli326c-c103f4
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: d2:60:22:9a:3a:f6
      interfaceName: net1
      ips:
      - 198.18.4.171/24
      - 2001:db8:4:0:dff8:2af8:ae5c:91aa/64
    pool: sandbox
    shareID: 4ea83c9d-bcb4-4550-895a-34a958824ba4
  reservedFor:
  - name: target
    resource: pods
    uid: 1cfc4394-e158-4b22-893e-6c3e82bb7e90
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2027-01-03T07:48:44Z'
  generation: 1
  name: guests
  resourceVersion: '1007'
  uid: 6134552a-6003-4a9d-b68f-f910f5a9d3e6
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-03T07:48:45Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.ffbcd2c06e26
  resourceVersion: '1030'
  uid: 72370f2e-af90-4bbc-86b0-39af897839bf
spec:
  addresses:
  - 198.18.4.171
  - 2001:db8:4:0:dff8:2af8:ae5c:91aa
  device: net1
  instance: 22222222-2222-4222-8222-222222222222
  lease: f3d4de33aea4162061b70dc357a170e4
  mac: 8e:41:31:e3:e1:55
  namespace: default
  nodeName: sandbox
  nonce: 8e7d7fbfae49f253
  owner:
    kind: VirtualMachineInstance
    name: web
    uid: 22222222-2222-4222-8222-222222222222
  podName: source
  podUID: ff1e5c85-f2ef-42a6-9a0f-db4c45c10006
  pool: guests
  second:
    instance: 22222222-2222-4222-8222-222222222222
    lease: d6ca650593499c8b7accecd678a6be4c
    nodeName: sandbox
    podName: target
    podUID: 1cfc4394-e158-4b22-893e-6c3e82bb7e90
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-03T07:48:45Z'
  generation: 1
  labels:
    dragoman.dev/holder: 913e5302d9557e4a30596d2d1756dfb3
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.171-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.ffbcd2c06e26
    uid: 72370f2e-af90-4bbc-86b0-39af897839bf
  resourceVersion: '1017'
  uid: 0a3fa071-e0af-4d3f-b85c-103f26d6795d
spec:
  cidr: 198.18.4.171/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-03T07:48:45Z'
  generation: 1
  labels:
    dragoman.dev/holder: 913e5302d9557e4a30596d2d1756dfb3
    dragoman.dev/segment: 2001.0db8.0004.0000.dff8.2af8.ae5c.9100-120
  name: 2001.0db8.0004.0000.dff8.2af8.ae5c.91aa-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.ffbcd2c06e26
    uid: 72370f2e-af90-4bbc-86b0-39af897839bf
  resourceVersion: '1018'
  uid: ec24bec2-ab5e-4cc3-8b62-a0e8b9727dd9
spec:
  cidr: 2001:db8:4:0:dff8:2af8:ae5c:91aa/128
  nodeName: ''
