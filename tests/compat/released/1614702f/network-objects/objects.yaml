apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T01:44:23Z'
  generation: 1
  name: checked
  resourceVersion: '1141'
  uid: 3d9bdaac-3e36-498a-885f-ca9b60c6d0d8
spec:
  entry:
    create: true
  parameters:
    gatewayAddresses:
    - 198.18.4.1/24
    linkPlugins:
      sourceCheck: {}
  parent: cni0
  ranges:
  - 198.18.4.0/24
  type: bridge
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:44:30Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 253
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T01:44:23Z'
  generation: 2
  name: edited
  resourceVersion: '1151'
  uid: 31daa3a7-89bd-492f-8200-59da2922f210
spec:
  namespaces:
  - default
  - team
  parent: uplink1
  ranges:
  - 198.18.2.0/24
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:44:35Z'
    message: ''
    observedGeneration: 2
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 253
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 2
  selectedNodes: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T01:44:23Z'
  generation: 1
  name: san
  resourceVersion: '1146'
  uid: 9e0255c1-a288-4a6c-9fef-cef9b1467065
spec:
  mtu: 1400
  parent: uplink0
  ranges:
  - 198.18.1.0/24
  - 2001:db8:1::/64
  stable: true
  type: macvlan
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:44:30Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 252
  nodes: 1
  nodesShown: 1/1
  observedGeneration: 1
  selectedNodes: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-09T01:44:23Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1010'
  uid: bf6b86fc-530d-4819-83a1-50f587e2ea57
spec:
  replicas: 2
---
apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-09T01:44:21Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: 86bd237c-2c37-4a55-ac98-aee7c715413e
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-09T01:44:23Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 86bd237c-2c37-4a55-ac98-aee7c715413e
  resourceVersion: '1156'
  uid: e5493afc-ee37-4667-9725-d3d837b9cd4e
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
    pools:
    - name: dragoman.dev/fragments
    stops: []
  conditions:
  - lastTransitionTime: '2027-01-09T01:44:23Z'
    message: ''
    observedGeneration: 0
    reason: Healthy
    status: 'True'
    type: Healthy
  links:
  - cni0
  - lo
  - uplink0
  - uplink0-wire
  - uplink1
  - uplink1-wire
  notes: []
  podUID: ''
  problems: []
  renewTime: '2027-01-09T01:44:40Z'
  unhealthy: []
  validSeconds: 40
  withheld: []
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network checked
    dragoman.dev/precedence: 2027-01-09T01:44:23Z checked
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: checked
  creationTimestamp: '2027-01-09T01:44:27Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.checked.e75646474b
  resourceVersion: '1024'
  uid: 3302d3ea-9103-42b4-a336-546bdcae3a10
spec:
  spec:
    deviceManagerConfigs:
      bridge:
        bridges:
        - create: true
          ifName: cni0
          name: network-checked-3b6ae9e4e2
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network deleted
    dragoman.dev/precedence: 2027-01-09T01:44:23Z deleted
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/kept-for-claims-until: '2027-01-09T01:44:30Z'
    network.dragoman.dev/network: deleted
  creationTimestamp: '2027-01-09T01:44:27Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.deleted.d72cf424cb
  resourceVersion: '1154'
  uid: c93ab068-4bf3-4533-abe4-8ba3d895ba95
spec:
  nodeSelector:
    matchExpressions:
    - key: kubernetes.io/hostname
      operator: In
      values:
      - sandbox
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-deleted-294bb6396c
          parentIfName: uplink0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network edited
    dragoman.dev/precedence: 2027-01-09T01:44:32Z ~688952 edited
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: edited
  creationTimestamp: '2027-01-09T01:44:32Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.edited.1b07d158f3
  resourceVersion: '1137'
  uid: 1a1636a2-133c-41c8-8733-f01b94acce4a
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-edited-87255a241d
          parentIfName: uplink1
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network edited
    dragoman.dev/precedence: 2027-01-09T01:44:23Z edited
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/kept-for-claims-until: '2027-01-09T01:44:30Z'
    network.dragoman.dev/network: edited
  creationTimestamp: '2027-01-09T01:44:27Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.edited.cae2c2ac7d
  resourceVersion: '1158'
  uid: df802f15-dd05-4bac-a383-60224f3e170e
spec:
  nodeSelector:
    matchExpressions:
    - key: kubernetes.io/hostname
      operator: In
      values:
      - sandbox
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-edited-ad015ee637
          parentIfName: uplink0
          shared: true
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network san
    dragoman.dev/precedence: 2027-01-09T01:44:23Z san
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: san
  creationTimestamp: '2027-01-09T01:44:27Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.san.c4c68996e6
  resourceVersion: '1033'
  uid: 7aebed06-9f5e-46e3-b2db-2eb66a83f4b7
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          name: network-san-5cd3051dd9
          parentIfName: uplink0
          shared: true
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network checked
    dragoman.dev/precedence: 2027-01-09T01:44:23Z checked
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: checked
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 3d9bdaac-3e36-498a-885f-ca9b60c6d0d8
  creationTimestamp: '2027-01-09T01:44:30Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: checked
  resourceVersion: '1043'
  uid: cc45f7e2-47be-410e-982e-e999b07373d3
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: checked
        gatewayAddresses:
        - 198.18.4.1/24
        keepClusterRoutes: true
        linkPlugins:
          sourceCheck: {}
        locked:
        - '*'
        podIfName: checked
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-checked-3b6ae9e4e2"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:21Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 339bdf3a-375f-4415-a502-d82a12bde2e0
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:21Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 6cd4f7f2-9d27-4cd8-aee5-e9e311b09046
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
    dragoman.dev/origin: network edited
    dragoman.dev/precedence: 2027-01-09T01:44:32Z ~688952 edited
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: edited
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 31daa3a7-89bd-492f-8200-59da2922f210
  creationTimestamp: '2027-01-09T01:44:30Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: edited
  resourceVersion: '1150'
  uid: 890bac45-4582-4b2f-a850-8c3c42684a1b
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: edited
        keepClusterRoutes: true
        locked:
        - '*'
        namespaces:
        - default
        - team
        podIfName: edited
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-edited-87255a241d"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network san
    dragoman.dev/precedence: 2027-01-09T01:44:23Z san
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: san
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 9e0255c1-a288-4a6c-9fef-cef9b1467065
  creationTimestamp: '2027-01-09T01:44:30Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: san
  resourceVersion: '1057'
  uid: 868e3734-bdbf-491c-961c-6eb02fe847af
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: san
        keepClusterRoutes: true
        locked:
        - '*'
        mtu: 1400
        podIfName: san
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-san-5cd3051dd9"
        && device.attributes["net.dragoman.dev"].?parentMtu.orValue(1400) >= 1400
        && device.driver == "net.dragoman.dev"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:44:23Z'
  generation: 2
  name: checked
  namespace: default
  resourceVersion: '1106'
  uid: 8f5af68c-161b-452e-80db-e3b3756199c8
spec:
  containers:
  - image: any
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/checked: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=561f3121-fa8a-46ba-b277-1a36d0075505.container-0-request-0.network-checked-3b6ae9e4e2-port.ac39fba1-8154-4023-9960-2debad6d040b
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/checked
    resourceClaimName: checked-extended-resources-3a474
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:44:23Z'
  generation: 2
  labels:
    statefulset.kubernetes.io/pod-name: db-0
  name: db-0
  namespace: default
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: db
    uid: db
  resourceVersion: '1109'
  uid: 091cc11e-fa10-4cdb-a99f-ab81dd302c2f
spec:
  containers:
  - image: any
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/san: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=ba63c0ba-b567-4216-9756-311f31f2a994.container-0-request-0.network-san-5cd3051dd9-mv.255ca790-0cfa-42d4-bf52-8b469443f84c
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/san
    resourceClaimName: db-0-extended-resources-a3c21
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:44:32Z'
  generation: 2
  labels:
    statefulset.kubernetes.io/pod-name: db-1
  name: db-1
  namespace: default
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: db
    uid: db
  resourceVersion: '1134'
  uid: 9febcb32-def4-4c43-a1d6-3f242ebd79bb
spec:
  containers:
  - image: any
    name: metrics
  - image: any
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/san: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - name: metrics
    ready: true
    restartCount: 0
    state:
      running: {}
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-1-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=fb1e20ec-0d7c-43af-8f8a-cc0199b61284.container-1-request-0.network-san-5cd3051dd9-mv.b8bcf270-5678-4dc9-95b5-008f7bd50f5f
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-1-request-0
      resourceName: deviceclass.resource.kubernetes.io/san
    resourceClaimName: db-1-extended-resources-9b271
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:44:23Z'
  generation: 2
  name: deleted
  namespace: default
  resourceVersion: '1103'
  uid: c3f6d47e-bd14-4519-b18b-69c848ddb9c2
spec:
  containers:
  - image: any
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/deleted: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=ad733425-18db-4be4-a6dc-9cd1241cace5.container-0-request-0.network-deleted-294bb6396c-mv.14affc54-db14-4b16-92fb-d75c266e857c
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/deleted
    resourceClaimName: deleted-extended-resources-608f6
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:44:23Z'
  generation: 2
  name: edited
  namespace: default
  resourceVersion: '1112'
  uid: 2e2e40a7-dafc-4a97-befe-bcc370ec0c0a
spec:
  containers:
  - image: any
    name: app
    resources:
      limits:
        deviceclass.resource.kubernetes.io/edited: 1
  nodeName: sandbox
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:<extended-resources>/container-0-request-0
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=075177f2-4a6c-44c0-8491-c57749990385.container-0-request-0.network-edited-ad015ee637-mv.befcade9-654c-4a45-aa73-4ea982fa9096
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  extendedResourceClaimStatus:
    requestMappings:
    - containerName: app
      requestName: container-0-request-0
      resourceName: deviceclass.resource.kubernetes.io/edited
    resourceClaimName: edited-extended-resources-0c688
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T01:44:30Z'
  generateName: checked-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-checked-3b6ae9e4e2-port","shareID":"ac39fba1-8154-4023-9960-2debad6d040b"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: checked-extended-resources-3a474
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: checked
    uid: 8f5af68c-161b-452e-80db-e3b3756199c8
  resourceVersion: '1092'
  uid: 561f3121-fa8a-46ba-b277-1a36d0075505
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: checked
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: checked
            gatewayAddresses:
            - 198.18.4.1/24
            keepClusterRoutes: true
            linkPlugins:
              sourceCheck: {}
            locked:
            - '*'
            podIfName: checked
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-checked-3b6ae9e4e2-port
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: ac39fba1-8154-4023-9960-2debad6d040b
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:31Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:31Z'
      message: attached to pod default/checked
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.216/24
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
          pool: checked
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-checked-3b6ae9e4e2
          hasUplink:
            bool: false
          ifName:
            string: network-checked-3b6ae9e4e2-port
          parentIfName:
            string: cni0
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: e532cc493fe8696ea46c57992cd97ba3
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: checked
          ips:
          - 198.18.4.216/24
          mac: 02:a0:d4:53:5e:5a
          mtu: 1500
          state:
            name: netw39f3-9b41af
            tag: bridge-411849ac/561f3121-fa8a-46ba-b277-1a36d0075505/container-0-request-0/network-checked-3b6ae9e4e2-port/ac39fba1-8154-4023-9960-2debad6d040b
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan:
            mac: 02:a0:d4:53:5e:5a
            noOffload: true
            outside: 9
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-uheq2zc6/netns/cni-411a1e89-03d5-42f1-852a-19df9068ebe7
        netnsCookie: 7:4026532372
        podName: checked
        podNamespace: default
        podUID: 8f5af68c-161b-452e-80db-e3b3756199c8
        sandbox: 1bdf06557117432f9fe61f7a9c4972a8
      config:
        addressFrom:
          pool: checked
        clusterNetworks:
        - 10.96.0.0/12
        gatewayAddresses:
        - 198.18.4.1/24
        keepClusterRoutes: true
        linkPlugins:
          sourceCheck: {}
        podIfName: checked
      consumedCapacity:
        links: '1'
      device:
        name: netw39f3-9b41af
        tag: bridge-411849ac/561f3121-fa8a-46ba-b277-1a36d0075505/container-0-request-0/network-checked-3b6ae9e4e2-port/ac39fba1-8154-4023-9960-2debad6d040b
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/network-checked-3b6ae9e4e2-port
      manager: bridge
      plan:
        name: netw39f3-9b41af
        tag: bridge-411849ac/561f3121-fa8a-46ba-b277-1a36d0075505/container-0-request-0/network-checked-3b6ae9e4e2-port/ac39fba1-8154-4023-9960-2debad6d040b
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      private:
        create: true
        vlans: []
      safeguards:
        no_advertised_default: true
        probe: true
      shareID: ac39fba1-8154-4023-9960-2debad6d040b
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/561f3121-fa8a-46ba-b277-1a36d0075505/container-0-request-0/network-checked-3b6ae9e4e2-port/ac39fba1-8154-4023-9960-2debad6d040b
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/561f3121-fa8a-46ba-b277-1a36d0075505/container-0-request-0/network-checked-3b6ae9e4e2-port/ac39fba1-8154-4023-9960-2debad6d040b
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: 02:a0:d4:53:5e:5a
        master: null
        mtu: 1500
        name: netw39f3-9b41af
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
        identity: tag:bridge-411849ac/561f3121-fa8a-46ba-b277-1a36d0075505/container-0-request-0/network-checked-3b6ae9e4e2-port/ac39fba1-8154-4023-9960-2debad6d040b
        link: netw39f3-9b41af
    device: network-checked-3b6ae9e4e2-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:a0:d4:53:5e:5a
      interfaceName: checked
      ips:
      - 198.18.4.216/24
    pool: sandbox
    shareID: ac39fba1-8154-4023-9960-2debad6d040b
  reservedFor:
  - name: checked
    resource: pods
    uid: 8f5af68c-161b-452e-80db-e3b3756199c8
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T01:44:30Z'
  generateName: db-0-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-san-5cd3051dd9-mv","shareID":"255ca790-0cfa-42d4-bf52-8b469443f84c"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-0-extended-resources-a3c21
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db-0
    uid: 091cc11e-fa10-4cdb-a99f-ab81dd302c2f
  resourceVersion: '1098'
  uid: ba63c0ba-b567-4216-9756-311f31f2a994
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: san
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: san
            keepClusterRoutes: true
            locked:
            - '*'
            mtu: 1400
            podIfName: san
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-san-5cd3051dd9-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 255ca790-0cfa-42d4-bf52-8b469443f84c
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:31Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:31Z'
      message: attached to pod default/db-0
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.12/24
        - 2001:db8:1:0:a897:aa16:2777:3025/64
        detect_conflicts: false
        forwarding: false
        gateways: []
        mac: ea:bc:6b:49:4b:1f
        needs_link: false
        replaces_routes: false
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: san
          reservation: default.db-0.40d8b2e4239e
          reservationSpec:
            device: /container-0-request-0/0
            mac: ea:bc:6b:49:4b:1f
            namespace: default
            owner:
              kind: StatefulSet
              name: db
              ordinal: 0
            pool: san
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-san-5cd3051dd9
          ifName:
            string: network-san-5cd3051dd9-mv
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
      allocationDigest: 0a06b456b60435a62677ea120ac6e14e
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: san
          ips:
          - 198.18.1.12/24
          - 2001:db8:1:0:a897:aa16:2777:3025/64
          mac: ea:bc:6b:49:4b:1f
          mtu: 1400
          state:
            mac: 26:3e:3e:5c:20:3b
            name: netweeb5-d6b62b
            tag: macvlan-47cdc9e9/ba63c0ba-b567-4216-9756-311f31f2a994/container-0-request-0/network-san-5cd3051dd9-mv/255ca790-0cfa-42d4-bf52-8b469443f84c
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-uheq2zc6/netns/cni-4fa07cbd-cdd6-4bc6-8e96-60e6cdf8cd5e
        netnsCookie: 7:4026532503
        podName: db-0
        podNamespace: default
        podUID: 091cc11e-fa10-4cdb-a99f-ab81dd302c2f
        sandbox: f6307ca09b68407786521cee917a9cb0
      config:
        addressFrom:
          pool: san
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        mtu: 1400
        podIfName: san
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 26:3e:3e:5c:20:3b
        name: netweeb5-d6b62b
        tag: macvlan-47cdc9e9/ba63c0ba-b567-4216-9756-311f31f2a994/container-0-request-0/network-san-5cd3051dd9-mv/255ca790-0cfa-42d4-bf52-8b469443f84c
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-san-5cd3051dd9-mv
      manager: macvlan
      plan:
        name: netweeb5-d6b62b
        tag: macvlan-47cdc9e9/ba63c0ba-b567-4216-9756-311f31f2a994/container-0-request-0/network-san-5cd3051dd9-mv/255ca790-0cfa-42d4-bf52-8b469443f84c
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      safeguards:
        no_advertised_default: false
        probe: true
      shareID: 255ca790-0cfa-42d4-bf52-8b469443f84c
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/ba63c0ba-b567-4216-9756-311f31f2a994/container-0-request-0/network-san-5cd3051dd9-mv/255ca790-0cfa-42d4-bf52-8b469443f84c
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/ba63c0ba-b567-4216-9756-311f31f2a994/container-0-request-0/network-san-5cd3051dd9-mv/255ca790-0cfa-42d4-bf52-8b469443f84c
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: 26:3e:3e:5c:20:3b
        master: null
        mtu: 1500
        name: netweeb5-d6b62b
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
        identity: tag:macvlan-47cdc9e9/ba63c0ba-b567-4216-9756-311f31f2a994/container-0-request-0/network-san-5cd3051dd9-mv/255ca790-0cfa-42d4-bf52-8b469443f84c
        link: netweeb5-d6b62b
    device: network-san-5cd3051dd9-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: ea:bc:6b:49:4b:1f
      interfaceName: san
      ips:
      - 198.18.1.12/24
      - 2001:db8:1:0:a897:aa16:2777:3025/64
    pool: sandbox
    shareID: 255ca790-0cfa-42d4-bf52-8b469443f84c
  reservedFor:
  - name: db-0
    resource: pods
    uid: 091cc11e-fa10-4cdb-a99f-ab81dd302c2f
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T01:44:32Z'
  generateName: db-1-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-san-5cd3051dd9-mv","shareID":"b8bcf270-5678-4dc9-95b5-008f7bd50f5f"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-1-extended-resources-9b271
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db-1
    uid: 9febcb32-def4-4c43-a1d6-3f242ebd79bb
  resourceVersion: '1142'
  uid: fb1e20ec-0d7c-43af-8f8a-cc0199b61284
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: san
      name: container-1-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: san
            keepClusterRoutes: true
            locked:
            - '*'
            mtu: 1400
            podIfName: san
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-san-5cd3051dd9-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-1-request-0
        shareID: b8bcf270-5678-4dc9-95b5-008f7bd50f5f
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:32Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:32Z'
      message: attached to pod default/db-1
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.200/24
        - 2001:db8:1:0:4998:6f84:dbb6:32f3/64
        detect_conflicts: false
        forwarding: false
        gateways: []
        mac: 52:3c:b6:99:38:49
        needs_link: false
        replaces_routes: false
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: san
          reservation: default.db-1.f9f531d61aae
          reservationSpec:
            device: /container-0-request-0/0
            mac: 52:3c:b6:99:38:49
            namespace: default
            owner:
              kind: StatefulSet
              name: db
              ordinal: 1
            pool: san
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-san-5cd3051dd9
          ifName:
            string: network-san-5cd3051dd9-mv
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
      allocationDigest: 3746d45cd4373b9c6e5a05fd719f48ed
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: san
          ips:
          - 198.18.1.200/24
          - 2001:db8:1:0:4998:6f84:dbb6:32f3/64
          mac: 52:3c:b6:99:38:49
          mtu: 1400
          state:
            mac: 8e:f5:b0:b5:e5:aa
            name: netw8adc-bc1f73
            tag: macvlan-47cdc9e9/fb1e20ec-0d7c-43af-8f8a-cc0199b61284/container-1-request-0/network-san-5cd3051dd9-mv/b8bcf270-5678-4dc9-95b5-008f7bd50f5f
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-uheq2zc6/netns/cni-532d2a90-bfa6-4a00-85af-5f8cf5f3d8e6
        netnsCookie: 7:4026532569
        podName: db-1
        podNamespace: default
        podUID: 9febcb32-def4-4c43-a1d6-3f242ebd79bb
        sandbox: e2abdd16ac674938a187244ae87752ff
      config:
        addressFrom:
          pool: san
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        mtu: 1400
        podIfName: san
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: 8e:f5:b0:b5:e5:aa
        name: netw8adc-bc1f73
        tag: macvlan-47cdc9e9/fb1e20ec-0d7c-43af-8f8a-cc0199b61284/container-1-request-0/network-san-5cd3051dd9-mv/b8bcf270-5678-4dc9-95b5-008f7bd50f5f
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-san-5cd3051dd9-mv
      manager: macvlan
      plan:
        name: netw8adc-bc1f73
        tag: macvlan-47cdc9e9/fb1e20ec-0d7c-43af-8f8a-cc0199b61284/container-1-request-0/network-san-5cd3051dd9-mv/b8bcf270-5678-4dc9-95b5-008f7bd50f5f
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      safeguards:
        no_advertised_default: false
        probe: true
      shareID: b8bcf270-5678-4dc9-95b5-008f7bd50f5f
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/fb1e20ec-0d7c-43af-8f8a-cc0199b61284/container-1-request-0/network-san-5cd3051dd9-mv/b8bcf270-5678-4dc9-95b5-008f7bd50f5f
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/fb1e20ec-0d7c-43af-8f8a-cc0199b61284/container-1-request-0/network-san-5cd3051dd9-mv/b8bcf270-5678-4dc9-95b5-008f7bd50f5f
        ifindex: 20
        kind: macvlan
        linkmode: 0
        mac: 8e:f5:b0:b5:e5:aa
        master: null
        mtu: 1500
        name: netw8adc-bc1f73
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
        identity: tag:macvlan-47cdc9e9/fb1e20ec-0d7c-43af-8f8a-cc0199b61284/container-1-request-0/network-san-5cd3051dd9-mv/b8bcf270-5678-4dc9-95b5-008f7bd50f5f
        link: netw8adc-bc1f73
    device: network-san-5cd3051dd9-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 52:3c:b6:99:38:49
      interfaceName: san
      ips:
      - 198.18.1.200/24
      - 2001:db8:1:0:4998:6f84:dbb6:32f3/64
    pool: sandbox
    shareID: b8bcf270-5678-4dc9-95b5-008f7bd50f5f
  reservedFor:
  - name: db-1
    resource: pods
    uid: 9febcb32-def4-4c43-a1d6-3f242ebd79bb
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T01:44:30Z'
  generateName: deleted-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-deleted-294bb6396c-mv","shareID":"14affc54-db14-4b16-92fb-d75c266e857c"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: deleted-extended-resources-608f6
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: deleted
    uid: c3f6d47e-bd14-4519-b18b-69c848ddb9c2
  resourceVersion: '1088'
  uid: ad733425-18db-4be4-a6dc-9cd1241cace5
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: deleted
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: deleted
            keepClusterRoutes: true
            locked:
            - '*'
            podIfName: deleted
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-deleted-294bb6396c-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 14affc54-db14-4b16-92fb-d75c266e857c
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:31Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:31Z'
      message: attached to pod default/deleted
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.3.30/24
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
          pool: deleted
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-deleted-294bb6396c
          ifName:
            string: network-deleted-294bb6396c-mv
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
      allocationDigest: c6771789df61b71268aa4a21d1c028e0
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: deleted
          ips:
          - 198.18.3.30/24
          mac: be:65:00:02:d7:4e
          mtu: 1500
          state:
            mac: be:65:00:02:d7:4e
            name: netw9075-4434ca
            tag: macvlan-47cdc9e9/ad733425-18db-4be4-a6dc-9cd1241cace5/container-0-request-0/network-deleted-294bb6396c-mv/14affc54-db14-4b16-92fb-d75c266e857c
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-uheq2zc6/netns/cni-d4c9a0dd-18af-4c8c-a811-1eec95a0242e
        netnsCookie: 7:4026532267
        podName: deleted
        podNamespace: default
        podUID: c3f6d47e-bd14-4519-b18b-69c848ddb9c2
        sandbox: bbed3eeee0e0498c8b9bf9b7b01bf0fc
      config:
        addressFrom:
          pool: deleted
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: deleted
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: be:65:00:02:d7:4e
        name: netw9075-4434ca
        tag: macvlan-47cdc9e9/ad733425-18db-4be4-a6dc-9cd1241cace5/container-0-request-0/network-deleted-294bb6396c-mv/14affc54-db14-4b16-92fb-d75c266e857c
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-deleted-294bb6396c-mv
      manager: macvlan
      plan:
        name: netw9075-4434ca
        tag: macvlan-47cdc9e9/ad733425-18db-4be4-a6dc-9cd1241cace5/container-0-request-0/network-deleted-294bb6396c-mv/14affc54-db14-4b16-92fb-d75c266e857c
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      safeguards:
        no_advertised_default: true
        probe: true
      shareID: 14affc54-db14-4b16-92fb-d75c266e857c
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/ad733425-18db-4be4-a6dc-9cd1241cace5/container-0-request-0/network-deleted-294bb6396c-mv/14affc54-db14-4b16-92fb-d75c266e857c
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/ad733425-18db-4be4-a6dc-9cd1241cace5/container-0-request-0/network-deleted-294bb6396c-mv/14affc54-db14-4b16-92fb-d75c266e857c
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: be:65:00:02:d7:4e
        master: null
        mtu: 1500
        name: netw9075-4434ca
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
        identity: tag:macvlan-47cdc9e9/ad733425-18db-4be4-a6dc-9cd1241cace5/container-0-request-0/network-deleted-294bb6396c-mv/14affc54-db14-4b16-92fb-d75c266e857c
        link: netw9075-4434ca
    device: network-deleted-294bb6396c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: be:65:00:02:d7:4e
      interfaceName: deleted
      ips:
      - 198.18.3.30/24
    pool: sandbox
    shareID: 14affc54-db14-4b16-92fb-d75c266e857c
  reservedFor:
  - name: deleted
    resource: pods
    uid: c3f6d47e-bd14-4519-b18b-69c848ddb9c2
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T01:44:30Z'
  generateName: edited-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-edited-ad015ee637-mv","shareID":"befcade9-654c-4a45-aa73-4ea982fa9096"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: edited-extended-resources-0c688
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: edited
    uid: 2e2e40a7-dafc-4a97-befe-bcc370ec0c0a
  resourceVersion: '1100'
  uid: 075177f2-4a6c-44c0-8491-c57749990385
spec:
  devices:
    requests:
    - exactly:
        allocationMode: ExactCount
        count: 1
        deviceClassName: edited
      name: container-0-request-0
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: edited
            keepClusterRoutes: true
            locked:
            - '*'
            namespaces:
            - default
            - team
            podIfName: edited
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-edited-ad015ee637-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: befcade9-654c-4a45-aa73-4ea982fa9096
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:32Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:32Z'
      message: attached to pod default/edited
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.32/24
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
          pool: edited
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: network-edited-ad015ee637
          ifName:
            string: network-edited-ad015ee637-mv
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
      allocationDigest: 0d292f83fb67f85d0d3f692abc9c5efd
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: edited
          ips:
          - 198.18.2.32/24
          mac: c2:7b:e8:00:6a:1c
          mtu: 1500
          state:
            mac: c2:7b:e8:00:6a:1c
            name: netw32ce-76147b
            tag: macvlan-47cdc9e9/075177f2-4a6c-44c0-8491-c57749990385/container-0-request-0/network-edited-ad015ee637-mv/befcade9-654c-4a45-aa73-4ea982fa9096
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-uheq2zc6/netns/cni-958acd8d-8a0e-4927-adcf-6dcda2d274b9
        netnsCookie: 7:4026532438
        podName: edited
        podNamespace: default
        podUID: 2e2e40a7-dafc-4a97-befe-bcc370ec0c0a
        sandbox: 0c64f2962ff4459eafc75f2068c024c0
      config:
        addressFrom:
          pool: edited
        clusterNetworks:
        - 10.96.0.0/12
        keepClusterRoutes: true
        podIfName: edited
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: c2:7b:e8:00:6a:1c
        name: netw32ce-76147b
        tag: macvlan-47cdc9e9/075177f2-4a6c-44c0-8491-c57749990385/container-0-request-0/network-edited-ad015ee637-mv/befcade9-654c-4a45-aa73-4ea982fa9096
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-edited-ad015ee637-mv
      manager: macvlan
      plan:
        name: netw32ce-76147b
        tag: macvlan-47cdc9e9/075177f2-4a6c-44c0-8491-c57749990385/container-0-request-0/network-edited-ad015ee637-mv/befcade9-654c-4a45-aa73-4ea982fa9096
      pluginVersion: 0.1.9
      pool: dragoman.dev/fragments
      safeguards:
        no_advertised_default: true
        probe: true
      shareID: befcade9-654c-4a45-aa73-4ea982fa9096
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/075177f2-4a6c-44c0-8491-c57749990385/container-0-request-0/network-edited-ad015ee637-mv/befcade9-654c-4a45-aa73-4ea982fa9096
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/075177f2-4a6c-44c0-8491-c57749990385/container-0-request-0/network-edited-ad015ee637-mv/befcade9-654c-4a45-aa73-4ea982fa9096
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: c2:7b:e8:00:6a:1c
        master: null
        mtu: 1500
        name: netw32ce-76147b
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
        identity: tag:macvlan-47cdc9e9/075177f2-4a6c-44c0-8491-c57749990385/container-0-request-0/network-edited-ad015ee637-mv/befcade9-654c-4a45-aa73-4ea982fa9096
        link: netw32ce-76147b
    device: network-edited-ad015ee637-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c2:7b:e8:00:6a:1c
      interfaceName: edited
      ips:
      - 198.18.2.32/24
    pool: sandbox
    shareID: befcade9-654c-4a45-aa73-4ea982fa9096
  reservedFor:
  - name: edited
    resource: pods
    uid: 2e2e40a7-dafc-4a97-befe-bcc370ec0c0a
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 42abf18be8c7e1ba
    dragoman.dev/link: cni0/0
    dragoman.dev/origin: network checked
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: checked
    network.dragoman.dev/served-classes: '[["6bfe173aefba", "6fa9daa692d7", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T01:44:27Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: checked
  resourceVersion: '1093'
  uid: 1bc19fe1-44f7-4ad0-85e9-42743da0864c
spec:
  ranges:
  - cidr: 198.18.4.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:44:28Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:44:28Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  links:
  - parent: cni0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 252
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: d297242839a5d555
    dragoman.dev/link: uplink0/0
    dragoman.dev/origin: network deleted
    dragoman.dev/retired: 'true'
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/kept-for-claims-until: '2027-01-09T01:44:30Z'
    network.dragoman.dev/network: deleted
    network.dragoman.dev/served-classes: '[["b5b96c3457e0", "bc34b11464e4", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T01:44:27Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: deleted
  resourceVersion: '1153'
  uid: 812c4d56-24cb-490c-a7f2-fccfae4e093a
spec:
  ranges:
  - cidr: 198.18.3.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:44:28Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:44:28Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  links:
  - parent: uplink0
    vlan: 0
  observedGeneration: 1
  size: 254
  unclaimed: 252
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: 10d9639306e695dc
    dragoman.dev/link: uplink1/0
    dragoman.dev/origin: network edited
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: edited
    network.dragoman.dev/served-classes: '[["c09ab24b1e9c", "3cb803d7ab31", "74234e98afe7"],
      ["4ea36e777b20", "450abebdd244", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T01:44:27Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: edited
  resourceVersion: '1149'
  uid: 3f17d244-ce70-4ef0-82bb-ef2fd7a5d0f5
spec:
  namespaces:
  - default
  - team
  ranges:
  - cidr: 198.18.2.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:44:28Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:44:28Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  links:
  - parent: uplink0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 252
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/addresses-digest: f75660f5b2f4cbbd
    dragoman.dev/link: uplink0/0
    dragoman.dev/origin: network san
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: san
    network.dragoman.dev/served-classes: '[["cb8f46c0837f", "98bd2af6daf9", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T01:44:27Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: san
  resourceVersion: '1145'
  uid: 79e74a88-2ee3-4320-9296-7c9395b3f189
spec:
  ranges:
  - cidr: 198.18.1.0/24
  - cidr: 2001:db8:1::/64
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-09T01:44:28Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T01:44:28Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 252
  links:
  - parent: uplink0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 252
  used: 2
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/last-use: '{"podUID": "091cc11e-fa10-4cdb-a99f-ab81dd302c2f", "podCreated":
      "2027-01-09T01:44:23Z", "link": "/container-0-request-0/0", "class": "san",
      "position": 0}'
  creationTimestamp: '2027-01-09T01:44:30Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.db-0.40d8b2e4239e
  resourceVersion: '1082'
  uid: f4e65999-a2ce-436c-933e-e315d819a253
spec:
  addresses:
  - 198.18.1.12
  - 2001:db8:1:0:a897:aa16:2777:3025
  device: /container-0-request-0/0
  lease: 0c9f05154b1ab8ad7ff9e410bf8fe3fb
  mac: ea:bc:6b:49:4b:1f
  namespace: default
  nodeName: sandbox
  nonce: 71da35d2c3ffcb05
  owner:
    kind: StatefulSet
    name: db
    ordinal: 0
  podName: db-0
  podUID: 091cc11e-fa10-4cdb-a99f-ab81dd302c2f
  pool: san
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/last-use: '{"podUID": "9febcb32-def4-4c43-a1d6-3f242ebd79bb", "podCreated":
      "2027-01-09T01:44:32Z", "link": "/container-1-request-0/0", "class": "san",
      "position": 0}'
  creationTimestamp: '2027-01-09T01:44:30Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 4
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.db-1.f9f531d61aae
  resourceVersion: '1129'
  uid: ee37050b-08d5-43ef-8c77-ff53d2a4a652
spec:
  addresses:
  - 198.18.1.200
  - 2001:db8:1:0:4998:6f84:dbb6:32f3
  device: /container-0-request-0/0
  lease: e5b83502a626a35a10aad9b477c8b297
  mac: 52:3c:b6:99:38:49
  namespace: default
  nodeName: sandbox
  nonce: e93612f5679e2872
  owner:
    kind: StatefulSet
    name: db
    ordinal: 1
  podName: db-1
  podUID: 9febcb32-def4-4c43-a1d6-3f242ebd79bb
  pool: san
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:44:30Z'
  generation: 1
  labels:
    dragoman.dev/holder: 4b1fa4510af2b0d442a87e71e0478a19
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.12-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-0.40d8b2e4239e
    uid: f4e65999-a2ce-436c-933e-e315d819a253
  resourceVersion: '1079'
  uid: 547eb87c-0d84-4e87-a008-361c2bd10383
spec:
  cidr: 198.18.1.12/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:44:31Z'
  generation: 1
  labels:
    dragoman.dev/holder: 8bd886615f4d35f51f5e9e4e4713fba1
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.200-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-1.f9f531d61aae
    uid: ee37050b-08d5-43ef-8c77-ff53d2a4a652
  resourceVersion: '1084'
  uid: 5cecf854-485f-43d5-994f-e77ccd4460a6
spec:
  cidr: 198.18.1.200/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:44:30Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.32-31
  resourceVersion: '1081'
  uid: ffa21d65-54a9-491e-9d78-57a32928090a
spec:
  cidr: 198.18.2.32/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:44:30Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.3.0-24
  name: 198.18.3.30-31
  resourceVersion: '1076'
  uid: 4ea3d4a8-d667-4f33-b5bc-60842693bd5c
spec:
  cidr: 198.18.3.30/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:44:30Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.216-31
  resourceVersion: '1078'
  uid: 173274a4-fc52-443c-b585-c60d0baad9ed
spec:
  cidr: 198.18.4.216/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:44:31Z'
  generation: 1
  labels:
    dragoman.dev/holder: 8bd886615f4d35f51f5e9e4e4713fba1
    dragoman.dev/segment: 2001.0db8.0001.0000.4998.6f84.dbb6.3200-120
  name: 2001.0db8.0001.0000.4998.6f84.dbb6.32f3-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-1.f9f531d61aae
    uid: ee37050b-08d5-43ef-8c77-ff53d2a4a652
  resourceVersion: '1085'
  uid: f95a11c7-475d-4fd6-9b75-e44033bd0497
spec:
  cidr: 2001:db8:1:0:4998:6f84:dbb6:32f3/128
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T01:44:30Z'
  generation: 1
  labels:
    dragoman.dev/holder: 4b1fa4510af2b0d442a87e71e0478a19
    dragoman.dev/segment: 2001.0db8.0001.0000.a897.aa16.2777.3000-120
  name: 2001.0db8.0001.0000.a897.aa16.2777.3025-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-0.40d8b2e4239e
    uid: f4e65999-a2ce-436c-933e-e315d819a253
  resourceVersion: '1080'
  uid: 0c849a44-6d18-435e-9893-c050dc01cf9b
spec:
  cidr: 2001:db8:1:0:a897:aa16:2777:3025/128
  nodeName: ''
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  creationTimestamp: '2027-01-09T01:44:23Z'
  generation: 3
  name: 00000-net.dragoman.dev-sandbox-2a70b488
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Node
    name: sandbox
    uid: 86bd237c-2c37-4a55-ac98-aee7c715413e
  resourceVersion: '1147'
  uid: 5c57e5e8-2b72-41a4-addf-ff9d21a3e6a5
spec:
  devices:
  - attributes:
      deviceManager:
        string: dummy
      ifName:
        string: dummy0
      kernelIfName:
        string: dummy0
      pool:
        string: ''
    name: dummy0
  - attributes:
      deviceManager:
        string: dummy
      ifName:
        string: dummy1
      kernelIfName:
        string: dummy1
      pool:
        string: ''
    name: dummy1
  - attributes:
      deviceManager:
        string: dummy
      ifName:
        string: dummy2
      kernelIfName:
        string: dummy2
      pool:
        string: ''
    name: dummy2
  - attributes:
      deviceManager:
        string: dummy
      ifName:
        string: dummy3
      kernelIfName:
        string: dummy3
      pool:
        string: ''
    name: dummy3
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: bridge
      entry:
        string: network-checked-3b6ae9e4e2
      hasUplink:
        bool: false
      ifName:
        string: network-checked-3b6ae9e4e2-port
      parentIfName:
        string: cni0
      pool:
        string: dragoman.dev/fragments
    capacity:
      links:
        requestPolicy:
          default: '1'
          validValues:
          - '1'
        value: '1000'
    name: network-checked-3b6ae9e4e2-port
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-deleted-294bb6396c
      ifName:
        string: network-deleted-294bb6396c-mv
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
    name: network-deleted-294bb6396c-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-edited-87255a241d
      ifName:
        string: network-edited-87255a241d-mv
      mode:
        string: bridge
      parentIfName:
        string: uplink1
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
    name: network-edited-87255a241d-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-edited-ad015ee637
      ifName:
        string: network-edited-ad015ee637-mv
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
    name: network-edited-ad015ee637-mv
  - allowMultipleAllocations: true
    attributes:
      deviceManager:
        string: macvlan
      entry:
        string: network-san-5cd3051dd9
      ifName:
        string: network-san-5cd3051dd9-mv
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
    name: network-san-5cd3051dd9-mv
  driver: net.dragoman.dev
  nodeName: sandbox
  pool:
    generation: 1
    name: sandbox
    resourceSliceCount: 1
