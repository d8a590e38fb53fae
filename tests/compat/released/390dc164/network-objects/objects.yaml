apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-09T22:15:36Z'
  generation: 1
  name: checked
  resourceVersion: '1150'
  uid: 3b53f4cd-d654-4f69-9b25-2b9828f76f3e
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
  - lastTransitionTime: '2027-01-09T22:15:46Z'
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
  creationTimestamp: '2027-01-09T22:15:36Z'
  generation: 2
  name: edited
  resourceVersion: '1156'
  uid: 3fcf9bb9-10b1-48dc-af89-483ac5429ed5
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
  - lastTransitionTime: '2027-01-09T22:15:52Z'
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
  creationTimestamp: '2027-01-09T22:15:36Z'
  generation: 1
  name: san
  resourceVersion: '1119'
  uid: e10b1b0e-5954-4084-ba48-4a1c0a9cd7d4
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
  - lastTransitionTime: '2027-01-09T22:15:46Z'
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
  creationTimestamp: '2027-01-09T22:15:36Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1010'
  uid: e42a201b-68f6-4664-9f66-a544595806b6
spec:
  replicas: 2
---
apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-09T22:15:34Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: 19ddb4c2-bbb3-468e-9504-e6b97fa2719f
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-09T22:15:36Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 19ddb4c2-bbb3-468e-9504-e6b97fa2719f
  resourceVersion: '1160'
  uid: ceabc133-8eaf-4d7f-901b-b64885b1de50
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
      version: 0.1.10
    pools:
    - name: dragoman.dev/fragments
    stops: []
  conditions:
  - lastTransitionTime: '2027-01-09T22:15:36Z'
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
  renewTime: '2027-01-09T22:15:55Z'
  unhealthy: []
  validSeconds: 40
  withheld: []
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network checked
    dragoman.dev/precedence: 2027-01-09T22:15:36Z checked
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: checked
  creationTimestamp: '2027-01-09T22:15:42Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.checked.e75646474b
  resourceVersion: '1024'
  uid: 1acf8b01-6b1c-4bbc-9bcf-19a45c9b4850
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
    dragoman.dev/precedence: 2027-01-09T22:15:36Z deleted
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/kept-for-claims-until: '2027-01-09T22:15:46Z'
    network.dragoman.dev/network: deleted
  creationTimestamp: '2027-01-09T22:15:43Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.deleted.d72cf424cb
  resourceVersion: '1159'
  uid: 47931475-1190-43c7-80f7-4526d1a91935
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
    dragoman.dev/precedence: 2027-01-09T22:15:49Z ~1799532949770761657 edited
    dragoman.dev/record: '{"access":{"names":["default","team"],"selector":null},"closedWire":{"parent":"uplink1","vlans":[]},"retired":""}'
    dragoman.dev/retired: ''
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: edited
  creationTimestamp: '2027-01-09T22:15:49Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.edited.1b07d158f3
  resourceVersion: '1144'
  uid: 662bca5c-319d-4475-b81e-9d9bdad1bae4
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
    dragoman.dev/precedence: 2027-01-09T22:15:36Z edited
    dragoman.dev/record: '{"access":{"names":["default","team"],"selector":null},"closedWire":{"parent":"uplink0","vlans":[]},"retired":""}'
    dragoman.dev/retired: ''
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/kept-for-claims-until: '2027-01-09T22:15:46Z'
    network.dragoman.dev/network: edited
  creationTimestamp: '2027-01-09T22:15:43Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.edited.cae2c2ac7d
  resourceVersion: '1163'
  uid: 3640a45c-7737-476f-b74b-82dacb0056e3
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
    dragoman.dev/precedence: 2027-01-09T22:15:36Z san
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: san
  creationTimestamp: '2027-01-09T22:15:43Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.san.c4c68996e6
  resourceVersion: '1034'
  uid: 0e479ee3-a627-4ef2-8f89-29519a89dc30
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
    dragoman.dev/precedence: 2027-01-09T22:15:36Z checked
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: checked
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 3b53f4cd-d654-4f69-9b25-2b9828f76f3e
  creationTimestamp: '2027-01-09T22:15:46Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: checked
  resourceVersion: '1069'
  uid: 1009c46b-028f-4e18-b6ed-0949d90e27bc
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
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: checked
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-checked-3b6ae9e4e2"
        && device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:15:34Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 60d6cce4-2a9f-4894-b6d1-f27f6a4c4060
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:15:34Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: ec1fd5f3-87b9-4ae8-9ded-c04250fd5a61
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
    dragoman.dev/precedence: 2027-01-09T22:15:49Z ~1799532949770761657 edited
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: edited
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: 3fcf9bb9-10b1-48dc-af89-483ac5429ed5
  creationTimestamp: '2027-01-09T22:15:46Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: edited
  resourceVersion: '1155'
  uid: 1461184d-0852-4657-9a63-75516173ede9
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
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: edited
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
    dragoman.dev/precedence: 2027-01-09T22:15:36Z san
    network.dragoman.dev/driver: net.dragoman.dev
    network.dragoman.dev/network: san
    network.dragoman.dev/one-link-per-pod: 'true'
    network.dragoman.dev/uid: e10b1b0e-5954-4084-ba48-4a1c0a9cd7d4
  creationTimestamp: '2027-01-09T22:15:46Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: san
  resourceVersion: '1050'
  uid: 726829b8-f9ea-46b7-83cb-ada799aabd9c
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
  - opaque:
      driver: version.networks.dragoman.dev
      parameters:
        network: san
  selectors:
  - cel:
      expression: device.attributes["net.dragoman.dev"].?entry.orValue("") == "network-san-5cd3051dd9"
        && device.attributes["net.dragoman.dev"].?parentMtu.orValue(1400) >= 1400
        && device.driver == "net.dragoman.dev"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:36Z'
  generation: 2
  name: checked
  namespace: default
  resourceVersion: '1110'
  uid: eb272ef0-2dbf-44d0-b3ed-0336fda56a06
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
        resourceID: net.dragoman.dev/guard=052b9085-5e89-4587-97fa-d9c19a8c1bde.container-0-request-0.network-checked-3b6ae9e4e2-port.eeb520b2-b376-413b-9138-14d302da188a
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
    resourceClaimName: checked-extended-resources-24340
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:36Z'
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
  resourceVersion: '1113'
  uid: d48ae3e7-0a5e-4872-a726-e85e11762298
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
        resourceID: net.dragoman.dev/guard=11fbeb27-dc65-4683-8519-ce446073b6bc.container-0-request-0.network-san-5cd3051dd9-mv.f433b357-81eb-47a0-96d1-46bf5f852dfe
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
    resourceClaimName: db-0-extended-resources-806da
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:49Z'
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
  resourceVersion: '1141'
  uid: 3ed06ee0-57e0-401f-8ff5-261562c59188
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
        resourceID: net.dragoman.dev/guard=96453282-73a3-4b59-a7c9-5d60f20100d6.container-1-request-0.network-san-5cd3051dd9-mv.865ecc59-c595-4f21-8738-d29f4e9e441b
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
    resourceClaimName: db-1-extended-resources-73f68
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:36Z'
  generation: 2
  name: deleted
  namespace: default
  resourceVersion: '1103'
  uid: 98c75f43-aa37-4d04-a1dd-c633dd0c2b28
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
        resourceID: net.dragoman.dev/guard=3dad565a-7016-4f80-88a4-714f2425b7d0.container-0-request-0.network-deleted-294bb6396c-mv.4a42eb29-5e2f-4569-b33d-550f015db666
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
    resourceClaimName: deleted-extended-resources-64bdb
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:36Z'
  generation: 2
  name: edited
  namespace: default
  resourceVersion: '1107'
  uid: 0c86f508-211a-4fa4-af6c-35eb6a296770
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
        resourceID: net.dragoman.dev/guard=acd11408-625b-4b23-b339-e80c541525b0.container-0-request-0.network-edited-ad015ee637-mv.872d22fd-38b3-47c0-aa8d-ad6d2a3814bd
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
    resourceClaimName: edited-extended-resources-e551a
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:46Z'
  generateName: checked-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-checked-3b6ae9e4e2-port","shareID":"eeb520b2-b376-413b-9138-14d302da188a"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: checked-extended-resources-24340
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: checked
    uid: eb272ef0-2dbf-44d0-b3ed-0336fda56a06
  resourceVersion: '1099'
  uid: 052b9085-5e89-4587-97fa-d9c19a8c1bde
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
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: checked
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-checked-3b6ae9e4e2-port
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: eeb520b2-b376-413b-9138-14d302da188a
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:48Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:48Z'
      message: attached to pod default/checked
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.114/24
        detect_conflicts: false
        drawn:
        - 198.18.4.114/24
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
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
          - 198.18.4.114/24
          mac: 02:9e:69:06:dc:aa
          mtu: 1500
          state:
            name: netw54e1-6b251c
            tag: bridge-411849ac/052b9085-5e89-4587-97fa-d9c19a8c1bde/container-0-request-0/network-checked-3b6ae9e4e2-port/eeb520b2-b376-413b-9138-14d302da188a
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan:
            mac: 02:9e:69:06:dc:aa
            noOffload: true
            outside: 10
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2c_w71bn/netns/cni-f202d953-1e32-4973-bec0-25ad6606847a
        netnsCookie: 7:4026539468
        podName: checked
        podNamespace: default
        podUID: eb272ef0-2dbf-44d0-b3ed-0336fda56a06
        sandbox: 2bc04ee987f94fc8a8b35e88bf9247e1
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
        name: netw54e1-6b251c
        tag: bridge-411849ac/052b9085-5e89-4587-97fa-d9c19a8c1bde/container-0-request-0/network-checked-3b6ae9e4e2-port/eeb520b2-b376-413b-9138-14d302da188a
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/network-checked-3b6ae9e4e2-port
      manager: bridge
      plan:
        name: netw54e1-6b251c
        tag: bridge-411849ac/052b9085-5e89-4587-97fa-d9c19a8c1bde/container-0-request-0/network-checked-3b6ae9e4e2-port/eeb520b2-b376-413b-9138-14d302da188a
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: checked
      pool: dragoman.dev/fragments
      private:
        create: true
        vlans: []
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: true
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: eeb520b2-b376-413b-9138-14d302da188a
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/052b9085-5e89-4587-97fa-d9c19a8c1bde/container-0-request-0/network-checked-3b6ae9e4e2-port/eeb520b2-b376-413b-9138-14d302da188a
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/052b9085-5e89-4587-97fa-d9c19a8c1bde/container-0-request-0/network-checked-3b6ae9e4e2-port/eeb520b2-b376-413b-9138-14d302da188a
        ifindex: 11
        kind: veth
        linkmode: 0
        mac: 02:9e:69:06:dc:aa
        master: null
        mtu: 1500
        name: netw54e1-6b251c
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
        identity: tag:bridge-411849ac/052b9085-5e89-4587-97fa-d9c19a8c1bde/container-0-request-0/network-checked-3b6ae9e4e2-port/eeb520b2-b376-413b-9138-14d302da188a
        link: netw54e1-6b251c
    device: network-checked-3b6ae9e4e2-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:9e:69:06:dc:aa
      interfaceName: checked
      ips:
      - 198.18.4.114/24
    pool: sandbox
    shareID: eeb520b2-b376-413b-9138-14d302da188a
  reservedFor:
  - name: checked
    resource: pods
    uid: eb272ef0-2dbf-44d0-b3ed-0336fda56a06
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:46Z'
  generateName: db-0-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-san-5cd3051dd9-mv","shareID":"f433b357-81eb-47a0-96d1-46bf5f852dfe"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-0-extended-resources-806da
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db-0
    uid: d48ae3e7-0a5e-4872-a726-e85e11762298
  resourceVersion: '1104'
  uid: 11fbeb27-dc65-4683-8519-ce446073b6bc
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
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: san
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-san-5cd3051dd9-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: f433b357-81eb-47a0-96d1-46bf5f852dfe
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:48Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:48Z'
      message: attached to pod default/db-0
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.99/24
        - 2001:db8:1:0:d9f0:b696:37af:ac83/64
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: 72:7c:c0:2d:60:de
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: san
          reservation: default.db-0.40d8b2e4239e
          reservationSpec:
            device: /container-0-request-0/0
            mac: 72:7c:c0:2d:60:de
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
          - 198.18.1.99/24
          - 2001:db8:1:0:d9f0:b696:37af:ac83/64
          mac: 72:7c:c0:2d:60:de
          mtu: 1400
          state:
            mac: 82:46:0b:06:80:9e
            name: netwf2d7-b5f916
            tag: macvlan-47cdc9e9/11fbeb27-dc65-4683-8519-ce446073b6bc/container-0-request-0/network-san-5cd3051dd9-mv/f433b357-81eb-47a0-96d1-46bf5f852dfe
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2c_w71bn/netns/cni-92a586f6-496e-42dd-9f78-17844c12a4fd
        netnsCookie: 7:4026539405
        podName: db-0
        podNamespace: default
        podUID: d48ae3e7-0a5e-4872-a726-e85e11762298
        sandbox: 3c1f75e7c7a74ee198262da9b04b5e6e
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
        mac: 82:46:0b:06:80:9e
        name: netwf2d7-b5f916
        tag: macvlan-47cdc9e9/11fbeb27-dc65-4683-8519-ce446073b6bc/container-0-request-0/network-san-5cd3051dd9-mv/f433b357-81eb-47a0-96d1-46bf5f852dfe
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-san-5cd3051dd9-mv
      manager: macvlan
      plan:
        name: netwf2d7-b5f916
        tag: macvlan-47cdc9e9/11fbeb27-dc65-4683-8519-ce446073b6bc/container-0-request-0/network-san-5cd3051dd9-mv/f433b357-81eb-47a0-96d1-46bf5f852dfe
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: san
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: false
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: f433b357-81eb-47a0-96d1-46bf5f852dfe
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/11fbeb27-dc65-4683-8519-ce446073b6bc/container-0-request-0/network-san-5cd3051dd9-mv/f433b357-81eb-47a0-96d1-46bf5f852dfe
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/11fbeb27-dc65-4683-8519-ce446073b6bc/container-0-request-0/network-san-5cd3051dd9-mv/f433b357-81eb-47a0-96d1-46bf5f852dfe
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: 82:46:0b:06:80:9e
        master: null
        mtu: 1500
        name: netwf2d7-b5f916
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
        identity: tag:macvlan-47cdc9e9/11fbeb27-dc65-4683-8519-ce446073b6bc/container-0-request-0/network-san-5cd3051dd9-mv/f433b357-81eb-47a0-96d1-46bf5f852dfe
        link: netwf2d7-b5f916
    device: network-san-5cd3051dd9-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 72:7c:c0:2d:60:de
      interfaceName: san
      ips:
      - 198.18.1.99/24
      - 2001:db8:1:0:d9f0:b696:37af:ac83/64
    pool: sandbox
    shareID: f433b357-81eb-47a0-96d1-46bf5f852dfe
  reservedFor:
  - name: db-0
    resource: pods
    uid: d48ae3e7-0a5e-4872-a726-e85e11762298
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:49Z'
  generateName: db-1-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-san-5cd3051dd9-mv","shareID":"865ecc59-c595-4f21-8738-d29f4e9e441b"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-1-extended-resources-73f68
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db-1
    uid: 3ed06ee0-57e0-401f-8ff5-261562c59188
  resourceVersion: '1148'
  uid: 96453282-73a3-4b59-a7c9-5d60f20100d6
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
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: san
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-san-5cd3051dd9-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-1-request-0
        shareID: 865ecc59-c595-4f21-8738-d29f4e9e441b
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:49Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:49Z'
      message: attached to pod default/db-1
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.106/24
        - 2001:db8:1:0:9a68:b78b:b54b:eabb/64
        detect_conflicts: false
        drawn: []
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: a6:b1:05:0b:7f:14
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
        routes: []
        shared: false
        skips_probe: false
        state:
          pool: san
          reservation: default.db-1.f9f531d61aae
          reservationSpec:
            device: /container-0-request-0/0
            mac: a6:b1:05:0b:7f:14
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
          - 198.18.1.106/24
          - 2001:db8:1:0:9a68:b78b:b54b:eabb/64
          mac: a6:b1:05:0b:7f:14
          mtu: 1400
          state:
            mac: ba:85:a4:e2:59:63
            name: netw2482-9ff918
            tag: macvlan-47cdc9e9/96453282-73a3-4b59-a7c9-5d60f20100d6/container-1-request-0/network-san-5cd3051dd9-mv/865ecc59-c595-4f21-8738-d29f4e9e441b
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2c_w71bn/netns/cni-50dc5300-94e3-49ec-a21c-1e70eb92abc6
        netnsCookie: 7:4026539535
        podName: db-1
        podNamespace: default
        podUID: 3ed06ee0-57e0-401f-8ff5-261562c59188
        sandbox: d78985407c3840bf80a4572be078818c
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
        mac: ba:85:a4:e2:59:63
        name: netw2482-9ff918
        tag: macvlan-47cdc9e9/96453282-73a3-4b59-a7c9-5d60f20100d6/container-1-request-0/network-san-5cd3051dd9-mv/865ecc59-c595-4f21-8738-d29f4e9e441b
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-san-5cd3051dd9-mv
      manager: macvlan
      plan:
        name: netw2482-9ff918
        tag: macvlan-47cdc9e9/96453282-73a3-4b59-a7c9-5d60f20100d6/container-1-request-0/network-san-5cd3051dd9-mv/865ecc59-c595-4f21-8738-d29f4e9e441b
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: san
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: false
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: 865ecc59-c595-4f21-8738-d29f4e9e441b
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/96453282-73a3-4b59-a7c9-5d60f20100d6/container-1-request-0/network-san-5cd3051dd9-mv/865ecc59-c595-4f21-8738-d29f4e9e441b
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/96453282-73a3-4b59-a7c9-5d60f20100d6/container-1-request-0/network-san-5cd3051dd9-mv/865ecc59-c595-4f21-8738-d29f4e9e441b
        ifindex: 20
        kind: macvlan
        linkmode: 0
        mac: ba:85:a4:e2:59:63
        master: null
        mtu: 1500
        name: netw2482-9ff918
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
        identity: tag:macvlan-47cdc9e9/96453282-73a3-4b59-a7c9-5d60f20100d6/container-1-request-0/network-san-5cd3051dd9-mv/865ecc59-c595-4f21-8738-d29f4e9e441b
        link: netw2482-9ff918
    device: network-san-5cd3051dd9-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: a6:b1:05:0b:7f:14
      interfaceName: san
      ips:
      - 198.18.1.106/24
      - 2001:db8:1:0:9a68:b78b:b54b:eabb/64
    pool: sandbox
    shareID: 865ecc59-c595-4f21-8738-d29f4e9e441b
  reservedFor:
  - name: db-1
    resource: pods
    uid: 3ed06ee0-57e0-401f-8ff5-261562c59188
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:46Z'
  generateName: deleted-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-deleted-294bb6396c-mv","shareID":"4a42eb29-5e2f-4569-b33d-550f015db666"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: deleted-extended-resources-64bdb
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: deleted
    uid: 98c75f43-aa37-4d04-a1dd-c633dd0c2b28
  resourceVersion: '1095'
  uid: 3dad565a-7016-4f80-88a4-714f2425b7d0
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
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: deleted
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-deleted-294bb6396c-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 4a42eb29-5e2f-4569-b33d-550f015db666
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:48Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:48Z'
      message: attached to pod default/deleted
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.3.216/24
        detect_conflicts: false
        drawn:
        - 198.18.3.216/24
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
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
          - 198.18.3.216/24
          mac: 42:e6:75:67:f4:68
          mtu: 1500
          state:
            mac: 42:e6:75:67:f4:68
            name: netw54ea-a5fcd7
            tag: macvlan-47cdc9e9/3dad565a-7016-4f80-88a4-714f2425b7d0/container-0-request-0/network-deleted-294bb6396c-mv/4a42eb29-5e2f-4569-b33d-550f015db666
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2c_w71bn/netns/cni-60c0ed1c-720b-4ba1-ad6c-78d5b78884ae
        netnsCookie: 7:4026539340
        podName: deleted
        podNamespace: default
        podUID: 98c75f43-aa37-4d04-a1dd-c633dd0c2b28
        sandbox: c151fc9f3cf74bd89b9191d8e3b6047e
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
        mac: 42:e6:75:67:f4:68
        name: netw54ea-a5fcd7
        tag: macvlan-47cdc9e9/3dad565a-7016-4f80-88a4-714f2425b7d0/container-0-request-0/network-deleted-294bb6396c-mv/4a42eb29-5e2f-4569-b33d-550f015db666
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-deleted-294bb6396c-mv
      manager: macvlan
      plan:
        name: netw54ea-a5fcd7
        tag: macvlan-47cdc9e9/3dad565a-7016-4f80-88a4-714f2425b7d0/container-0-request-0/network-deleted-294bb6396c-mv/4a42eb29-5e2f-4569-b33d-550f015db666
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: deleted
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: true
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: 4a42eb29-5e2f-4569-b33d-550f015db666
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/3dad565a-7016-4f80-88a4-714f2425b7d0/container-0-request-0/network-deleted-294bb6396c-mv/4a42eb29-5e2f-4569-b33d-550f015db666
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/3dad565a-7016-4f80-88a4-714f2425b7d0/container-0-request-0/network-deleted-294bb6396c-mv/4a42eb29-5e2f-4569-b33d-550f015db666
        ifindex: 9
        kind: macvlan
        linkmode: 0
        mac: 42:e6:75:67:f4:68
        master: null
        mtu: 1500
        name: netw54ea-a5fcd7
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
        identity: tag:macvlan-47cdc9e9/3dad565a-7016-4f80-88a4-714f2425b7d0/container-0-request-0/network-deleted-294bb6396c-mv/4a42eb29-5e2f-4569-b33d-550f015db666
        link: netw54ea-a5fcd7
    device: network-deleted-294bb6396c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 42:e6:75:67:f4:68
      interfaceName: deleted
      ips:
      - 198.18.3.216/24
    pool: sandbox
    shareID: 4a42eb29-5e2f-4569-b33d-550f015db666
  reservedFor:
  - name: deleted
    resource: pods
    uid: 98c75f43-aa37-4d04-a1dd-c633dd0c2b28
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-09T22:15:46Z'
  generateName: edited-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-edited-ad015ee637-mv","shareID":"872d22fd-38b3-47c0-aa8d-ad6d2a3814bd"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: edited-extended-resources-e551a
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: edited
    uid: 0c86f508-211a-4fa4-af6c-35eb6a296770
  resourceVersion: '1094'
  uid: acd11408-625b-4b23-b339-e80c541525b0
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
      - opaque:
          driver: version.networks.dragoman.dev
          parameters:
            network: edited
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: network-edited-ad015ee637-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: container-0-request-0
        shareID: 872d22fd-38b3-47c0-aa8d-ad6d2a3814bd
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:48Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:48Z'
      message: attached to pod default/edited
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.136/24
        detect_conflicts: false
        drawn:
        - 198.18.2.136/24
        forwarding: false
        gateways: []
        is_mac_unproven: false
        mac: null
        needs_link: false
        remote_subnets: []
        replaces_routes: false
        role: null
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
          - 198.18.2.136/24
          mac: 36:ed:0f:5b:cc:e7
          mtu: 1500
          state:
            mac: 36:ed:0f:5b:cc:e7
            name: netw3b59-39d54a
            tag: macvlan-47cdc9e9/acd11408-625b-4b23-b339-e80c541525b0/container-0-request-0/network-edited-ad015ee637-mv/872d22fd-38b3-47c0-aa8d-ad6d2a3814bd
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2c_w71bn/netns/cni-ac467562-6037-4646-93b7-15bfa4a457c2
        netnsCookie: 7:4026539275
        podName: edited
        podNamespace: default
        podUID: 0c86f508-211a-4fa4-af6c-35eb6a296770
        sandbox: 35d37f285c5640aa8a94d26243b053c4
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
        mac: 36:ed:0f:5b:cc:e7
        name: netw3b59-39d54a
        tag: macvlan-47cdc9e9/acd11408-625b-4b23-b339-e80c541525b0/container-0-request-0/network-edited-ad015ee637-mv/872d22fd-38b3-47c0-aa8d-ad6d2a3814bd
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-edited-ad015ee637-mv
      manager: macvlan
      plan:
        name: netw3b59-39d54a
        tag: macvlan-47cdc9e9/acd11408-625b-4b23-b339-e80c541525b0/container-0-request-0/network-edited-ad015ee637-mv/872d22fd-38b3-47c0-aa8d-ad6d2a3814bd
      pluginVersion: 0.1.10
      podNetwork:
        kind: dragoman-network
        name: edited
      pool: dragoman.dev/fragments
      safeguards:
        attempt: null
        cluster_networks: []
        is_router_confined: true
        muted: false
        no_advertised_default: true
        prefers_assigned_ipv6: true
        probe: true
        routes_ipv6_multicast: true
      shareID: 872d22fd-38b3-47c0-aa8d-ad6d2a3814bd
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/acd11408-625b-4b23-b339-e80c541525b0/container-0-request-0/network-edited-ad015ee637-mv/872d22fd-38b3-47c0-aa8d-ad6d2a3814bd
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/acd11408-625b-4b23-b339-e80c541525b0/container-0-request-0/network-edited-ad015ee637-mv/872d22fd-38b3-47c0-aa8d-ad6d2a3814bd
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: 36:ed:0f:5b:cc:e7
        master: null
        mtu: 1500
        name: netw3b59-39d54a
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
        identity: tag:macvlan-47cdc9e9/acd11408-625b-4b23-b339-e80c541525b0/container-0-request-0/network-edited-ad015ee637-mv/872d22fd-38b3-47c0-aa8d-ad6d2a3814bd
        link: netw3b59-39d54a
    device: network-edited-ad015ee637-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 36:ed:0f:5b:cc:e7
      interfaceName: edited
      ips:
      - 198.18.2.136/24
    pool: sandbox
    shareID: 872d22fd-38b3-47c0-aa8d-ad6d2a3814bd
  reservedFor:
  - name: edited
    resource: pods
    uid: 0c86f508-211a-4fa4-af6c-35eb6a296770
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
  creationTimestamp: '2027-01-09T22:15:42Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: checked
  resourceVersion: '1132'
  uid: f4e91d08-95df-4b4b-b3d4-2a15d9caed7a
spec:
  ranges:
  - cidr: 198.18.4.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:15:43Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:15:43Z'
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
    network.dragoman.dev/kept-for-claims-until: '2027-01-09T22:15:46Z'
    network.dragoman.dev/network: deleted
    network.dragoman.dev/served-classes: '[["b5b96c3457e0", "bc34b11464e4", "74234e98afe7"]]'
  creationTimestamp: '2027-01-09T22:15:43Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: deleted
  resourceVersion: '1158'
  uid: 5e5c8488-7ced-4e3a-b980-829a274a546d
spec:
  ranges:
  - cidr: 198.18.3.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:15:43Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:15:43Z'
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
  creationTimestamp: '2027-01-09T22:15:43Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: edited
  resourceVersion: '1154'
  uid: db8e59b9-0d9a-499e-8470-78ac4a462138
spec:
  namespaces:
  - default
  - team
  ranges:
  - cidr: 198.18.2.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:15:43Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:15:43Z'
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
  creationTimestamp: '2027-01-09T22:15:43Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: san
  resourceVersion: '1152'
  uid: 1c179703-1fe1-49d3-b58d-3715b18f89a9
spec:
  ranges:
  - cidr: 198.18.1.0/24
  - cidr: 2001:db8:1::/64
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-09T22:15:43Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-09T22:15:43Z'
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
    dragoman.dev/first-use: '{"claim":"11fbeb27-dc65-4683-8519-ce446073b6bc","drawnFamilies":[4,6],"nonce":"3a842102d30140fe"}'
    dragoman.dev/last-use: '{"podUID": "d48ae3e7-0a5e-4872-a726-e85e11762298", "podCreated":
      "2027-01-09T22:15:36Z", "link": "/container-0-request-0/0", "class": "san",
      "position": 0}'
  creationTimestamp: '2027-01-09T22:15:47Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.db-0.40d8b2e4239e
  resourceVersion: '1086'
  uid: 75ca7ecd-2496-4fce-ab9d-6b44d918e2e7
spec:
  addresses:
  - 198.18.1.99
  - 2001:db8:1:0:d9f0:b696:37af:ac83
  device: /container-0-request-0/0
  lease: 04b3ebb7dc4a4910b9a7ed5716433687
  mac: 72:7c:c0:2d:60:de
  namespace: default
  nodeName: sandbox
  nonce: 3a842102d30140fe
  owner:
    kind: StatefulSet
    name: db
    ordinal: 0
  podName: db-0
  podUID: d48ae3e7-0a5e-4872-a726-e85e11762298
  pool: san
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  annotations:
    dragoman.dev/last-use: '{"podUID": "3ed06ee0-57e0-401f-8ff5-261562c59188", "podCreated":
      "2027-01-09T22:15:49Z", "link": "/container-1-request-0/0", "class": "san",
      "position": 0}'
  creationTimestamp: '2027-01-09T22:15:47Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 4
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.db-1.f9f531d61aae
  resourceVersion: '1135'
  uid: 797a8ba8-0ff4-4056-8d5c-4795e8e2d74e
spec:
  addresses:
  - 198.18.1.106
  - 2001:db8:1:0:9a68:b78b:b54b:eabb
  device: /container-0-request-0/0
  lease: a4057775458c553d9515f1d0cd7c9dcf
  mac: a6:b1:05:0b:7f:14
  namespace: default
  nodeName: sandbox
  nonce: fc721f0d9d735eb5
  owner:
    kind: StatefulSet
    name: db
    ordinal: 1
  podName: db-1
  podUID: 3ed06ee0-57e0-401f-8ff5-261562c59188
  pool: san
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:47Z'
  generation: 1
  labels:
    dragoman.dev/holder: be7c62d862cc1f9ef419718433651044
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.106-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-1.f9f531d61aae
    uid: 797a8ba8-0ff4-4056-8d5c-4795e8e2d74e
  resourceVersion: '1082'
  uid: fe2ac52e-6b52-4c43-bb6d-2a535897e36e
spec:
  cidr: 198.18.1.106/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:47Z'
  generation: 1
  labels:
    dragoman.dev/holder: de2297c3727010eb2a1478e67466a91f
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.99-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-0.40d8b2e4239e
    uid: 75ca7ecd-2496-4fce-ab9d-6b44d918e2e7
  resourceVersion: '1081'
  uid: 93e882e6-bdea-4964-a4b9-6cd994d92378
spec:
  cidr: 198.18.1.99/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:47Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.136-31
  resourceVersion: '1076'
  uid: b3ff5884-455a-43ef-bcf8-a2d05b206f1f
spec:
  cidr: 198.18.2.136/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:47Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.3.0-24
  name: 198.18.3.216-31
  resourceVersion: '1079'
  uid: 8b62ae3d-bcb4-4447-b232-70a262f3974c
spec:
  cidr: 198.18.3.216/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:47Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.114-31
  resourceVersion: '1083'
  uid: a2e2f7fa-5f2c-4e90-97b9-8ac9f7bf7a7d
spec:
  cidr: 198.18.4.114/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:47Z'
  generation: 1
  labels:
    dragoman.dev/holder: be7c62d862cc1f9ef419718433651044
    dragoman.dev/segment: 2001.0db8.0001.0000.9a68.b78b.b54b.ea00-120
  name: 2001.0db8.0001.0000.9a68.b78b.b54b.eabb-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-1.f9f531d61aae
    uid: 797a8ba8-0ff4-4056-8d5c-4795e8e2d74e
  resourceVersion: '1085'
  uid: 374df2b2-def6-4c43-880b-580938c253e0
spec:
  cidr: 2001:db8:1:0:9a68:b78b:b54b:eabb/128
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-09T22:15:47Z'
  generation: 1
  labels:
    dragoman.dev/holder: de2297c3727010eb2a1478e67466a91f
    dragoman.dev/segment: 2001.0db8.0001.0000.d9f0.b696.37af.ac00-120
  name: 2001.0db8.0001.0000.d9f0.b696.37af.ac83-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-0.40d8b2e4239e
    uid: 75ca7ecd-2496-4fce-ab9d-6b44d918e2e7
  resourceVersion: '1084'
  uid: 3d20da2b-1bc3-46b8-8f46-0fc0e9f398b0
spec:
  cidr: 2001:db8:1:0:d9f0:b696:37af:ac83/128
  nodeName: ''
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  creationTimestamp: '2027-01-09T22:15:36Z'
  generation: 3
  name: 00000-net.dragoman.dev-sandbox-2a70b488
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Node
    name: sandbox
    uid: 19ddb4c2-bbb3-468e-9504-e6b97fa2719f
  resourceVersion: '1149'
  uid: ebbb2671-32cc-4d05-a3d9-454fd939f776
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
