apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-09T22:15:30Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: 2ddc911c-b5ed-4b72-a3f2-bc35f6ffab01
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-09T22:15:32Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 2ddc911c-b5ed-4b72-a3f2-bc35f6ffab01
  resourceVersion: '1019'
  uid: ad3fc3f9-ae70-4454-8d5a-2ec7163586a0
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
      version: 0.1.10
    pools: []
    stops: []
  conditions:
  - lastTransitionTime: '2027-01-09T22:15:32Z'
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
  renewTime: '2027-01-09T22:15:32Z'
  unhealthy: []
  validSeconds: 40
  withheld: []
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:15:30Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 5e4a9993-70a3-46b3-9b4d-62a9b245a4ae
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:15:30Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 9335e7f7-aaf3-426e-b801-e7dc1ea5b3fc
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:15:32Z'
  generation: 1
  name: guest
  resourceVersion: '1008'
  uid: cd927f22-7dec-4d9b-a110-c9dedc23a2c6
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
  creationTimestamp: '2027-01-09T22:15:30Z'
  generation: 1
  name: uplink
  resourceVersion: '1005'
  uid: aadda566-adeb-4f26-a11b-8ce87b601b96
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-09T22:15:32Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1009'
  uid: 4918a430-db50-4cf7-a046-b4f92669b5a4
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
  creationTimestamp: '2027-01-09T22:15:32Z'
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
  uid: 6497c616-abea-47bc-b48c-15a0e84972e2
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
        resourceID: net.dragoman.dev/guard=36d618ac-aaf5-4272-a642-8fc9425bfc5b.net.uplink0-mv.fbe0253a-7fdc-4419-8cc3-20fbc2c0d4c9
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
    resourceClaimName: source-nic-1cce4
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:32Z'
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
  uid: ba596577-9518-4666-b62d-d56ace0a6801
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
        resourceID: net.dragoman.dev/guard=7788004b-afae-4528-afe5-30cb9e1b7e3c.net.uplink0-mv.c0c3b495-1926-4340-94aa-d788a7da7614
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
    resourceClaimName: target-nic-638e7
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:15:32Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"fbe0253a-7fdc-4419-8cc3-20fbc2c0d4c9"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-1cce4
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: 6497c616-abea-47bc-b48c-15a0e84972e2
  resourceVersion: '1030'
  uid: 36d618ac-aaf5-4272-a642-8fc9425bfc5b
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
        shareID: fbe0253a-7fdc-4419-8cc3-20fbc2c0d4c9
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:32Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:32Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.248/24
        - 2001:db8:4:0:ad8e:ebac:6fd8:c035/64
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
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
          pool: guests
          reservation: default.web.ffbcd2c06e26
          reservationSpec:
            device: net1
            mac: 96:54:50:5f:50:aa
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
          - 198.18.4.248/24
          - 2001:db8:4:0:ad8e:ebac:6fd8:c035/64
          mac: f2:e7:c6:30:08:ed
          mtu: 1500
          state:
            mac: f2:e7:c6:30:08:ed
            name: uplif3d5-bdf148
            tag: macvlan-47cdc9e9/36d618ac-aaf5-4272-a642-8fc9425bfc5b/net/uplink0-mv/fbe0253a-7fdc-4419-8cc3-20fbc2c0d4c9
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-_kop86r5/netns/cni-86d25007-2fbc-4164-943b-eed572866c69
        netnsCookie: 7:4026536927
        podName: source
        podNamespace: default
        podUID: 6497c616-abea-47bc-b48c-15a0e84972e2
        sandbox: c86f08b0e5d743c2a71b2c50035f9ce0
      config:
        addressFrom:
          pool: guests
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: f2:e7:c6:30:08:ed
        name: uplif3d5-bdf148
        tag: macvlan-47cdc9e9/36d618ac-aaf5-4272-a642-8fc9425bfc5b/net/uplink0-mv/fbe0253a-7fdc-4419-8cc3-20fbc2c0d4c9
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplif3d5-bdf148
        tag: macvlan-47cdc9e9/36d618ac-aaf5-4272-a642-8fc9425bfc5b/net/uplink0-mv/fbe0253a-7fdc-4419-8cc3-20fbc2c0d4c9
      pluginVersion: 0.1.10
      selectedByName: true
      shareID: fbe0253a-7fdc-4419-8cc3-20fbc2c0d4c9
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/36d618ac-aaf5-4272-a642-8fc9425bfc5b/net/uplink0-mv/fbe0253a-7fdc-4419-8cc3-20fbc2c0d4c9
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/36d618ac-aaf5-4272-a642-8fc9425bfc5b/net/uplink0-mv/fbe0253a-7fdc-4419-8cc3-20fbc2c0d4c9
        ifindex: 5
        kind: macvlan
        linkmode: 0
        mac: f2:e7:c6:30:08:ed
        master: null
        mtu: 1500
        name: uplif3d5-bdf148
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
        identity: tag:macvlan-47cdc9e9/36d618ac-aaf5-4272-a642-8fc9425bfc5b/net/uplink0-mv/fbe0253a-7fdc-4419-8cc3-20fbc2c0d4c9
        link: uplif3d5-bdf148
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: f2:e7:c6:30:08:ed
      interfaceName: net1
      ips:
      - 198.18.4.248/24
      - 2001:db8:4:0:ad8e:ebac:6fd8:c035/64
    pool: sandbox
    shareID: fbe0253a-7fdc-4419-8cc3-20fbc2c0d4c9
  reservedFor:
  - name: source
    resource: pods
    uid: 6497c616-abea-47bc-b48c-15a0e84972e2
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:15:32Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"c0c3b495-1926-4340-94aa-d788a7da7614"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-638e7
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: ba596577-9518-4666-b62d-d56ace0a6801
  resourceVersion: '1035'
  uid: 7788004b-afae-4528-afe5-30cb9e1b7e3c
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
        shareID: c0c3b495-1926-4340-94aa-d788a7da7614
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:33Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:33Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.248/24
        - 2001:db8:4:0:ad8e:ebac:6fd8:c035/64
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: null
        replaces_routes: false
        role: null
        routes: []
        shared: true
        skips_probe: false
        state:
          pool: guests
          reservation: default.web.ffbcd2c06e26
          reservationSpec:
            device: net1
            mac: 96:54:50:5f:50:aa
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
          - 198.18.4.248/24
          - 2001:db8:4:0:ad8e:ebac:6fd8:c035/64
          mac: ee:c9:92:a8:ad:85
          mtu: 1500
          state:
            mac: ee:c9:92:a8:ad:85
            name: uplicdba-fa3c88
            tag: macvlan-47cdc9e9/7788004b-afae-4528-afe5-30cb9e1b7e3c/net/uplink0-mv/c0c3b495-1926-4340-94aa-d788a7da7614
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-_kop86r5/netns/cni-54af255f-66c3-4acc-b17b-a383c672d329
        netnsCookie: 7:4026537451
        podName: target
        podNamespace: default
        podUID: ba596577-9518-4666-b62d-d56ace0a6801
        sandbox: 486d3904e64b449d93e5b2856aee4a88
      config:
        addressFrom:
          pool: guests
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: ee:c9:92:a8:ad:85
        name: uplicdba-fa3c88
        tag: macvlan-47cdc9e9/7788004b-afae-4528-afe5-30cb9e1b7e3c/net/uplink0-mv/c0c3b495-1926-4340-94aa-d788a7da7614
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplicdba-fa3c88
        tag: macvlan-47cdc9e9/7788004b-afae-4528-afe5-30cb9e1b7e3c/net/uplink0-mv/c0c3b495-1926-4340-94aa-d788a7da7614
      pluginVersion: 0.1.10
      selectedByName: true
      shareID: c0c3b495-1926-4340-94aa-d788a7da7614
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/7788004b-afae-4528-afe5-30cb9e1b7e3c/net/uplink0-mv/c0c3b495-1926-4340-94aa-d788a7da7614
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/7788004b-afae-4528-afe5-30cb9e1b7e3c/net/uplink0-mv/c0c3b495-1926-4340-94aa-d788a7da7614
        ifindex: 7
        kind: macvlan
        linkmode: 0
        mac: ee:c9:92:a8:ad:85
        master: null
        mtu: 1500
        name: uplicdba-fa3c88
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
        identity: tag:macvlan-47cdc9e9/7788004b-afae-4528-afe5-30cb9e1b7e3c/net/uplink0-mv/c0c3b495-1926-4340-94aa-d788a7da7614
        link: uplicdba-fa3c88
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: ee:c9:92:a8:ad:85
      interfaceName: net1
      ips:
      - 198.18.4.248/24
      - 2001:db8:4:0:ad8e:ebac:6fd8:c035/64
    pool: sandbox
    shareID: c0c3b495-1926-4340-94aa-d788a7da7614
  reservedFor:
  - name: target
    resource: pods
    uid: ba596577-9518-4666-b62d-d56ace0a6801
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2027-01-09T22:15:32Z'
  generation: 1
  name: guests
  resourceVersion: '1007'
  uid: d4f3d9c9-5cce-4c09-9b48-a6b833d71281
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations: {}
  creationTimestamp: '2027-01-09T22:15:32Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.ffbcd2c06e26
  resourceVersion: '1031'
  uid: 1bec210c-7c42-477e-8efa-de72ceafba7d
spec:
  addresses:
  - 198.18.4.248
  - 2001:db8:4:0:ad8e:ebac:6fd8:c035
  device: net1
  instance: 22222222-2222-4222-8222-222222222222
  lease: 5bf8745fbfbbed8e9723387a3e617492
  mac: 96:54:50:5f:50:aa
  namespace: default
  nodeName: sandbox
  nonce: c15fc58a60ec6030
  owner:
    kind: VirtualMachineInstance
    name: web
    uid: 22222222-2222-4222-8222-222222222222
  podName: source
  podUID: 6497c616-abea-47bc-b48c-15a0e84972e2
  pool: guests
  second:
    instance: 22222222-2222-4222-8222-222222222222
    lease: 624e77a353bc8241120cda61a4bb5b1c
    nodeName: sandbox
    podName: target
    podUID: ba596577-9518-4666-b62d-d56ace0a6801
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:32Z'
  generation: 1
  labels:
    dragoman.dev/holder: 0f1b4ada8a7d6cf4109fb86a9321fcb2
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.248-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.ffbcd2c06e26
    uid: 1bec210c-7c42-477e-8efa-de72ceafba7d
  resourceVersion: '1017'
  uid: e980c1ab-423f-44f0-82fc-d72c7e46d813
spec:
  cidr: 198.18.4.248/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:32Z'
  generation: 1
  labels:
    dragoman.dev/holder: 0f1b4ada8a7d6cf4109fb86a9321fcb2
    dragoman.dev/segment: 2001.0db8.0004.0000.ad8e.ebac.6fd8.c000-120
  name: 2001.0db8.0004.0000.ad8e.ebac.6fd8.c035-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.ffbcd2c06e26
    uid: 1bec210c-7c42-477e-8efa-de72ceafba7d
  resourceVersion: '1018'
  uid: 3bd46b98-d6ee-4764-b68a-390126c31b2a
spec:
  cidr: 2001:db8:4:0:ad8e:ebac:6fd8:c035/128
  nodeName: ''
