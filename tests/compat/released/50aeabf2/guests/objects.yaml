apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-05T06:04:50Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: 23f86a68-3b81-4231-8777-a06d12c905b7
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:50Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: b6858ee6-b656-487c-9cce-dd7030229c07
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:50Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 5f17ee2d-8854-40f9-8393-dfa101251634
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:50Z'
  generation: 1
  name: guest
  resourceVersion: '1008'
  uid: a9085900-0123-43c6-84c0-bf7083f7e21e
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
  creationTimestamp: '2027-01-05T06:04:50Z'
  generation: 1
  name: uplink
  resourceVersion: '1005'
  uid: 688e8ed4-3b96-4015-b33a-dcc17febcb84
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-05T06:04:50Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1009'
  uid: b8d65f4e-6280-4eff-9938-386c568cedd8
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
  creationTimestamp: '2027-01-05T06:04:50Z'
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
  uid: 176e29d4-8ce7-47d9-bc2b-81a1ec43896e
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
        resourceID: net.dragoman.dev/guard=4b6a488d-6366-4178-8ad7-8cafa6570a46.net.uplink0-mv.8988d768-b7fc-4114-bac9-a242faa844ea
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
    resourceClaimName: source-nic-4ed2f
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-05T06:04:50Z'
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
  resourceVersion: '1032'
  uid: e2cf113e-b57d-465f-92fc-db2fbf2ef870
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
        resourceID: net.dragoman.dev/guard=d5d769dc-e761-4cc1-adc7-05ad9dcb8e0c.net.uplink0-mv.6824c0d3-597d-4cd0-8282-88d775fc4fd1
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
    resourceClaimName: target-nic-fbd7a
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:04:50Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"8988d768-b7fc-4114-bac9-a242faa844ea"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-4ed2f
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: 176e29d4-8ce7-47d9-bc2b-81a1ec43896e
  resourceVersion: '1033'
  uid: 4b6a488d-6366-4178-8ad7-8cafa6570a46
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
        shareID: 8988d768-b7fc-4114-bac9-a242faa844ea
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:51Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:51Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.154/24
        - 2001:db8:4:0:27a2:4667:c850:f5d8/64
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
            mac: 82:d1:f7:d2:c9:32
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
          - 198.18.4.154/24
          - 2001:db8:4:0:27a2:4667:c850:f5d8/64
          mac: 56:2b:89:3d:50:a8
          state:
            name: upli2a17-0ea9aa
            tag: macvlan-47cdc9e9/4b6a488d-6366-4178-8ad7-8cafa6570a46/net/uplink0-mv/8988d768-b7fc-4114-bac9-a242faa844ea
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-prfwbs0s/netns/cni-f2bc4cc1-d7cc-4d9d-9e71-8a50c1689b40
        netnsCookie: 7:4026532509
        podName: source
        podNamespace: default
        podUID: 176e29d4-8ce7-47d9-bc2b-81a1ec43896e
        sandbox: 313da416bfad482e8e85805ec7b69f67
      config:
        addressFrom:
          pool: guests
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli2a17-0ea9aa
        tag: macvlan-47cdc9e9/4b6a488d-6366-4178-8ad7-8cafa6570a46/net/uplink0-mv/8988d768-b7fc-4114-bac9-a242faa844ea
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli2a17-0ea9aa
        tag: macvlan-47cdc9e9/4b6a488d-6366-4178-8ad7-8cafa6570a46/net/uplink0-mv/8988d768-b7fc-4114-bac9-a242faa844ea
      pluginVersion: 0.1.7
      selectedByName: true
      shareID: 8988d768-b7fc-4114-bac9-a242faa844ea
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/4b6a488d-6366-4178-8ad7-8cafa6570a46/net/uplink0-mv/8988d768-b7fc-4114-bac9-a242faa844ea
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/4b6a488d-6366-4178-8ad7-8cafa6570a46/net/uplink0-mv/8988d768-b7fc-4114-bac9-a242faa844ea
        ifindex: 5
        kind: macvlan
        linkmode: 0
        mac: 56:2b:89:3d:50:a8
        master: null
        mtu: 1500
        name: upli2a17-0ea9aa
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
        identity: tag:macvlan-47cdc9e9/4b6a488d-6366-4178-8ad7-8cafa6570a46/net/uplink0-mv/8988d768-b7fc-4114-bac9-a242faa844ea
        link: upli2a17-0ea9aa
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 56:2b:89:3d:50:a8
      interfaceName: net1
      ips:
      - 198.18.4.154/24
      - 2001:db8:4:0:27a2:4667:c850:f5d8/64
    pool: sandbox
    shareID: 8988d768-b7fc-4114-bac9-a242faa844ea
  reservedFor:
  - name: source
    resource: pods
    uid: 176e29d4-8ce7-47d9-bc2b-81a1ec43896e
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:04:50Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"6824c0d3-597d-4cd0-8282-88d775fc4fd1"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-fbd7a
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: e2cf113e-b57d-465f-92fc-db2fbf2ef870
  resourceVersion: '1034'
  uid: d5d769dc-e761-4cc1-adc7-05ad9dcb8e0c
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
        shareID: 6824c0d3-597d-4cd0-8282-88d775fc4fd1
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:51Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:51Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.154/24
        - 2001:db8:4:0:27a2:4667:c850:f5d8/64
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
            mac: 82:d1:f7:d2:c9:32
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
          - 198.18.4.154/24
          - 2001:db8:4:0:27a2:4667:c850:f5d8/64
          mac: 22:a2:80:42:70:2d
          state:
            name: uplic3ec-c4bb3d
            tag: macvlan-47cdc9e9/d5d769dc-e761-4cc1-adc7-05ad9dcb8e0c/net/uplink0-mv/6824c0d3-597d-4cd0-8282-88d775fc4fd1
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-prfwbs0s/netns/cni-8d41e7c8-4cfa-4412-8a66-6e649c62015f
        netnsCookie: 7:4026532576
        podName: target
        podNamespace: default
        podUID: e2cf113e-b57d-465f-92fc-db2fbf2ef870
        sandbox: 23164decb2974f9b9500ec054779330f
      config:
        addressFrom:
          pool: guests
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: uplic3ec-c4bb3d
        tag: macvlan-47cdc9e9/d5d769dc-e761-4cc1-adc7-05ad9dcb8e0c/net/uplink0-mv/6824c0d3-597d-4cd0-8282-88d775fc4fd1
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplic3ec-c4bb3d
        tag: macvlan-47cdc9e9/d5d769dc-e761-4cc1-adc7-05ad9dcb8e0c/net/uplink0-mv/6824c0d3-597d-4cd0-8282-88d775fc4fd1
      pluginVersion: 0.1.7
      selectedByName: true
      shareID: 6824c0d3-597d-4cd0-8282-88d775fc4fd1
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/d5d769dc-e761-4cc1-adc7-05ad9dcb8e0c/net/uplink0-mv/6824c0d3-597d-4cd0-8282-88d775fc4fd1
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/d5d769dc-e761-4cc1-adc7-05ad9dcb8e0c/net/uplink0-mv/6824c0d3-597d-4cd0-8282-88d775fc4fd1
        ifindex: 7
        kind: macvlan
        linkmode: 0
        mac: 22:a2:80:42:70:2d
        master: null
        mtu: 1500
        name: uplic3ec-c4bb3d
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
        identity: tag:macvlan-47cdc9e9/d5d769dc-e761-4cc1-adc7-05ad9dcb8e0c/net/uplink0-mv/6824c0d3-597d-4cd0-8282-88d775fc4fd1
        link: uplic3ec-c4bb3d
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 22:a2:80:42:70:2d
      interfaceName: net1
      ips:
      - 198.18.4.154/24
      - 2001:db8:4:0:27a2:4667:c850:f5d8/64
    pool: sandbox
    shareID: 6824c0d3-597d-4cd0-8282-88d775fc4fd1
  reservedFor:
  - name: target
    resource: pods
    uid: e2cf113e-b57d-465f-92fc-db2fbf2ef870
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2027-01-05T06:04:50Z'
  generation: 1
  name: guests
  resourceVersion: '1007'
  uid: 91a7f3a9-d388-4708-a8dd-182c1fabac49
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-05T06:04:50Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.ffbcd2c06e26
  resourceVersion: '1029'
  uid: fbb37659-afcc-4e1f-a97e-48330443e088
spec:
  addresses:
  - 198.18.4.154
  - 2001:db8:4:0:27a2:4667:c850:f5d8
  device: net1
  instance: 22222222-2222-4222-8222-222222222222
  lease: 49a1134b1eb2a19caf0042a49c2ee98a
  mac: 82:d1:f7:d2:c9:32
  namespace: default
  nodeName: sandbox
  nonce: 97baa9dd46c1c1f0
  owner:
    kind: VirtualMachineInstance
    name: web
    uid: 22222222-2222-4222-8222-222222222222
  podName: source
  podUID: 176e29d4-8ce7-47d9-bc2b-81a1ec43896e
  pool: guests
  second:
    instance: 22222222-2222-4222-8222-222222222222
    lease: 9ab28ac7317a7a5ccc2856157c8612b7
    nodeName: sandbox
    podName: target
    podUID: e2cf113e-b57d-465f-92fc-db2fbf2ef870
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-05T06:04:50Z'
  generation: 1
  labels:
    dragoman.dev/holder: 82125e832ece75a17d5904321e727e66
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.154-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.ffbcd2c06e26
    uid: fbb37659-afcc-4e1f-a97e-48330443e088
  resourceVersion: '1017'
  uid: 837e11a0-2795-4cef-9df1-6ea77c68c066
spec:
  cidr: 198.18.4.154/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-05T06:04:50Z'
  generation: 1
  labels:
    dragoman.dev/holder: 82125e832ece75a17d5904321e727e66
    dragoman.dev/segment: 2001.0db8.0004.0000.27a2.4667.c850.f500-120
  name: 2001.0db8.0004.0000.27a2.4667.c850.f5d8-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.ffbcd2c06e26
    uid: fbb37659-afcc-4e1f-a97e-48330443e088
  resourceVersion: '1018'
  uid: 30b2f7fd-bbf0-4963-8a1a-42783c43daed
spec:
  cidr: 2001:db8:4:0:27a2:4667:c850:f5d8/128
  nodeName: ''
