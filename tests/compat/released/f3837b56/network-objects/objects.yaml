apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 1
  name: checked
  resourceVersion: '1144'
  uid: b1fbec73-6994-4fa8-9658-2389915095a8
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
  - lastTransitionTime: '2027-01-08T00:47:43Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 253
  nodes: 1
  observedGeneration: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 2
  name: edited
  resourceVersion: '1151'
  uid: 2c1af58b-377c-47a1-8962-621becbf251f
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
  - lastTransitionTime: '2027-01-08T00:47:47Z'
    message: ''
    observedGeneration: 2
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 253
  nodes: 1
  observedGeneration: 2
---
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 1
  name: san
  resourceVersion: '1148'
  uid: 80831838-0d89-4a7e-8ef8-9696d7e8034f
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
  - lastTransitionTime: '2027-01-08T00:47:43Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  freeAddresses: 251
  nodes: 1
  observedGeneration: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1010'
  uid: 8e2b53d5-e894-4ed0-b863-7c578044799a
spec:
  replicas: 2
---
apiVersion: v1
kind: Node
metadata:
  annotations:
    dragoman.dev/sandbox: 'true'
  creationTimestamp: '2027-01-08T00:47:24Z'
  generation: 1
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: sandbox
    kubernetes.io/os: linux
  name: sandbox
  resourceVersion: '1001'
  uid: 5de1f411-144f-43cc-b7ed-5d5bb80d39c5
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 5de1f411-144f-43cc-b7ed-5d5bb80d39c5
  resourceVersion: '1040'
  uid: 448aff20-a43a-441c-ba34-4632801e89a2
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
    pools:
    - name: dragoman.dev/fragments
    stops: []
  chainTime: '2027-01-08T00:47:42Z'
  conditions:
  - lastTransitionTime: '2027-01-08T00:47:35Z'
    message: ''
    observedGeneration: 0
    reason: Healthy
    status: 'True'
    type: Healthy
  links:
  - lo
  - uplink0
  - uplink0-wire
  - uplink1
  - uplink1-wire
  notes: []
  podUID: ''
  problems: []
  renewTime: '2027-01-08T00:47:42Z'
  unhealthy: []
  validSeconds: 40
  withheld: []
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network checked
    dragoman.dev/precedence: 2027-01-08T00:47:35Z checked
    network.dragoman.dev/network: checked
  creationTimestamp: '2027-01-08T00:47:40Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.checked.e75646474b
  resourceVersion: '1024'
  uid: de715758-e0b5-444b-84e8-9756a595f1f2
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
    dragoman.dev/precedence: 2027-01-08T00:47:35Z deleted
    network.dragoman.dev/kept-for-claims-until: '2027-01-08T00:47:43Z'
    network.dragoman.dev/network: deleted
  creationTimestamp: '2027-01-08T00:47:40Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.deleted.d72cf424cb
  resourceVersion: '1154'
  uid: 983d596b-d598-40bf-b7e6-3d0f55393ce8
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
    dragoman.dev/precedence: 2027-01-08T00:47:35Z edited
    network.dragoman.dev/network: edited
  creationTimestamp: '2027-01-08T00:47:45Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.edited.1b07d158f3
  resourceVersion: '1138'
  uid: 749c1056-cdde-4762-a6c5-29a1e007eda0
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
    dragoman.dev/precedence: 2027-01-08T00:47:35Z edited
    network.dragoman.dev/kept-for-claims-until: '2027-01-08T00:47:43Z'
    network.dragoman.dev/network: edited
  creationTimestamp: '2027-01-08T00:47:40Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.edited.cae2c2ac7d
  resourceVersion: '1156'
  uid: c411f22f-5647-459f-bf60-6f18d3eca1a3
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
    dragoman.dev/precedence: 2027-01-08T00:47:35Z san
    network.dragoman.dev/network: san
  creationTimestamp: '2027-01-08T00:47:40Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: network.san.c4c68996e6
  resourceVersion: '1033'
  uid: 5f34452b-a24a-44ee-b402-6daade271592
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
    network.dragoman.dev/network: checked
  creationTimestamp: '2027-01-08T00:47:43Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: checked
  resourceVersion: '1068'
  uid: 568df7aa-4b69-4a71-a976-0d6339a1ef73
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
  creationTimestamp: '2027-01-08T00:47:24Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 31915a8b-f162-4a91-af79-185600a00008
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:47:24Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 3f1031dd-72e2-441d-9bbc-a3babbe57e88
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
    network.dragoman.dev/network: edited
  creationTimestamp: '2027-01-08T00:47:43Z'
  generation: 2
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: edited
  resourceVersion: '1150'
  uid: 4efd9b36-d284-4d79-9b70-68bfe4808790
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
    network.dragoman.dev/network: san
  creationTimestamp: '2027-01-08T00:47:43Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: san
  resourceVersion: '1056'
  uid: 873a5884-b788-4de7-92b0-c0e75dacb801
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
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 2
  name: checked
  namespace: default
  resourceVersion: '1106'
  uid: 61ab9a6a-cb10-4533-b4f3-da6060caedbc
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
        resourceID: net.dragoman.dev/guard=5e5749f5-1f8b-4cb1-9b31-57723f0f010a.container-0-request-0.network-checked-3b6ae9e4e2-port.2f869113-c743-48bf-b78e-296468208128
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
    resourceClaimName: checked-extended-resources-c10c1
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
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
  uid: 39b6a73d-26e1-43fe-b9a6-4c7ae87f1851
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
        resourceID: net.dragoman.dev/guard=1fb925e4-d41b-4e07-b0c0-33db7e5c2ddd.container-0-request-0.network-san-5cd3051dd9-mv.5452a78a-8885-4960-a501-465780e55957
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
    resourceClaimName: db-0-extended-resources-8517e
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:47:44Z'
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
  resourceVersion: '1135'
  uid: be10cbd2-cca1-4703-984f-1afca170de6b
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
        resourceID: net.dragoman.dev/guard=3cd746d1-0dc2-46fd-8b81-3ba71e850df5.container-1-request-0.network-san-5cd3051dd9-mv.5e7d054d-229c-4e4a-86c4-bf79b53912a0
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
    resourceClaimName: db-1-extended-resources-8e3ef
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 2
  name: deleted
  namespace: default
  resourceVersion: '1091'
  uid: 6e58a1fb-5c9f-4b7c-adc4-edc15ad99a49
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
        resourceID: net.dragoman.dev/guard=f2538d87-828b-4a7c-9feb-74b99082ba24.container-0-request-0.network-deleted-294bb6396c-mv.1736db1a-0c68-46a6-b81d-c6269af247e6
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
    resourceClaimName: deleted-extended-resources-eeb1a
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 2
  name: edited
  namespace: default
  resourceVersion: '1100'
  uid: 823d5de8-e326-414a-a3d8-79a8e84b17aa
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
        resourceID: net.dragoman.dev/guard=00d14ccd-ef3c-4bbe-bbd0-c000935af3f8.container-0-request-0.network-edited-ad015ee637-mv.d00d5799-cde3-4684-bb22-255f5b1d767a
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
    resourceClaimName: edited-extended-resources-8308b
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
  creationTimestamp: '2027-01-08T00:47:43Z'
  generateName: checked-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-checked-3b6ae9e4e2-port","shareID":"2f869113-c743-48bf-b78e-296468208128"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: checked-extended-resources-c10c1
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: checked
    uid: 61ab9a6a-cb10-4533-b4f3-da6060caedbc
  resourceVersion: '1111'
  uid: 5e5749f5-1f8b-4cb1-9b31-57723f0f010a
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
        shareID: 2f869113-c743-48bf-b78e-296468208128
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:44Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:44Z'
      message: attached to pod default/checked
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.128/24
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: false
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
          - 198.18.4.128/24
          mac: 02:76:83:e0:b7:a5
          mtu: 1500
          state:
            name: netw4e0f-a77774
            tag: bridge-411849ac/5e5749f5-1f8b-4cb1-9b31-57723f0f010a/container-0-request-0/network-checked-3b6ae9e4e2-port/2f869113-c743-48bf-b78e-296468208128
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan:
            mac: 02:76:83:e0:b7:a5
            noOffload: true
            outside: 12
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-utrr6dou/netns/cni-81f82376-cf85-4d53-8ee2-fd135e6d2f35
        netnsCookie: 7:4026532566
        podName: checked
        podNamespace: default
        podUID: 61ab9a6a-cb10-4533-b4f3-da6060caedbc
        sandbox: 0ee57ca5ed1e4151bdfe2c302c54dc5e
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
        name: netw4e0f-a77774
        tag: bridge-411849ac/5e5749f5-1f8b-4cb1-9b31-57723f0f010a/container-0-request-0/network-checked-3b6ae9e4e2-port/2f869113-c743-48bf-b78e-296468208128
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/network-checked-3b6ae9e4e2-port
      manager: bridge
      plan:
        name: netw4e0f-a77774
        tag: bridge-411849ac/5e5749f5-1f8b-4cb1-9b31-57723f0f010a/container-0-request-0/network-checked-3b6ae9e4e2-port/2f869113-c743-48bf-b78e-296468208128
      pluginVersion: 0.1.8
      pool: dragoman.dev/fragments
      private:
        create: true
        vlans: []
      shareID: 2f869113-c743-48bf-b78e-296468208128
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/5e5749f5-1f8b-4cb1-9b31-57723f0f010a/container-0-request-0/network-checked-3b6ae9e4e2-port/2f869113-c743-48bf-b78e-296468208128
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/5e5749f5-1f8b-4cb1-9b31-57723f0f010a/container-0-request-0/network-checked-3b6ae9e4e2-port/2f869113-c743-48bf-b78e-296468208128
        ifindex: 13
        kind: veth
        linkmode: 0
        mac: 02:76:83:e0:b7:a5
        master: null
        mtu: 1500
        name: netw4e0f-a77774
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
        identity: tag:bridge-411849ac/5e5749f5-1f8b-4cb1-9b31-57723f0f010a/container-0-request-0/network-checked-3b6ae9e4e2-port/2f869113-c743-48bf-b78e-296468208128
        link: netw4e0f-a77774
    device: network-checked-3b6ae9e4e2-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:76:83:e0:b7:a5
      interfaceName: checked
      ips:
      - 198.18.4.128/24
    pool: sandbox
    shareID: 2f869113-c743-48bf-b78e-296468208128
  reservedFor:
  - name: checked
    resource: pods
    uid: 61ab9a6a-cb10-4533-b4f3-da6060caedbc
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-08T00:47:43Z'
  generateName: db-0-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-san-5cd3051dd9-mv","shareID":"5452a78a-8885-4960-a501-465780e55957"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-0-extended-resources-8517e
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db-0
    uid: 39b6a73d-26e1-43fe-b9a6-4c7ae87f1851
  resourceVersion: '1117'
  uid: 1fb925e4-d41b-4e07-b0c0-33db7e5c2ddd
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
        shareID: 5452a78a-8885-4960-a501-465780e55957
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:44Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:44Z'
      message: attached to pod default/db-0
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.194/24
        - 2001:db8:1:0:cf26:1775:69df:8ccd/64
        detect_conflicts: false
        gateways: []
        mac: c2:b4:a9:d1:53:aa
        needs_link: false
        routes: []
        shared: false
        state:
          pool: san
          reservation: default.db-0.40d8b2e4239e
          reservationSpec:
            device: /container-0-request-0/0
            mac: c2:b4:a9:d1:53:aa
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
          - 198.18.1.194/24
          - 2001:db8:1:0:cf26:1775:69df:8ccd/64
          mac: c2:b4:a9:d1:53:aa
          mtu: 1400
          state:
            mac: 86:d6:d1:d9:80:67
            name: netwb529-8219b5
            tag: macvlan-47cdc9e9/1fb925e4-d41b-4e07-b0c0-33db7e5c2ddd/container-0-request-0/network-san-5cd3051dd9-mv/5452a78a-8885-4960-a501-465780e55957
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-utrr6dou/netns/cni-2bb8c1f7-0723-4770-85d5-430d925f555d
        netnsCookie: 7:4026532365
        podName: db-0
        podNamespace: default
        podUID: 39b6a73d-26e1-43fe-b9a6-4c7ae87f1851
        sandbox: 5a68e84e488944aca9d7598f37dd35fe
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
        mac: 86:d6:d1:d9:80:67
        name: netwb529-8219b5
        tag: macvlan-47cdc9e9/1fb925e4-d41b-4e07-b0c0-33db7e5c2ddd/container-0-request-0/network-san-5cd3051dd9-mv/5452a78a-8885-4960-a501-465780e55957
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-san-5cd3051dd9-mv
      manager: macvlan
      plan:
        name: netwb529-8219b5
        tag: macvlan-47cdc9e9/1fb925e4-d41b-4e07-b0c0-33db7e5c2ddd/container-0-request-0/network-san-5cd3051dd9-mv/5452a78a-8885-4960-a501-465780e55957
      pluginVersion: 0.1.8
      pool: dragoman.dev/fragments
      shareID: 5452a78a-8885-4960-a501-465780e55957
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/1fb925e4-d41b-4e07-b0c0-33db7e5c2ddd/container-0-request-0/network-san-5cd3051dd9-mv/5452a78a-8885-4960-a501-465780e55957
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/1fb925e4-d41b-4e07-b0c0-33db7e5c2ddd/container-0-request-0/network-san-5cd3051dd9-mv/5452a78a-8885-4960-a501-465780e55957
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: 86:d6:d1:d9:80:67
        master: null
        mtu: 1500
        name: netwb529-8219b5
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
        identity: tag:macvlan-47cdc9e9/1fb925e4-d41b-4e07-b0c0-33db7e5c2ddd/container-0-request-0/network-san-5cd3051dd9-mv/5452a78a-8885-4960-a501-465780e55957
        link: netwb529-8219b5
    device: network-san-5cd3051dd9-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c2:b4:a9:d1:53:aa
      interfaceName: san
      ips:
      - 198.18.1.194/24
      - 2001:db8:1:0:cf26:1775:69df:8ccd/64
    pool: sandbox
    shareID: 5452a78a-8885-4960-a501-465780e55957
  reservedFor:
  - name: db-0
    resource: pods
    uid: 39b6a73d-26e1-43fe-b9a6-4c7ae87f1851
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-08T00:47:44Z'
  generateName: db-1-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-san-5cd3051dd9-mv","shareID":"5e7d054d-229c-4e4a-86c4-bf79b53912a0"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-1-extended-resources-8e3ef
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db-1
    uid: be10cbd2-cca1-4703-984f-1afca170de6b
  resourceVersion: '1142'
  uid: 3cd746d1-0dc2-46fd-8b81-3ba71e850df5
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
        shareID: 5e7d054d-229c-4e4a-86c4-bf79b53912a0
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:45Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:45Z'
      message: attached to pod default/db-1
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.123/24
        - 2001:db8:1:0:b5d3:8574:d0bc:bffd/64
        detect_conflicts: false
        gateways: []
        mac: b6:8a:1e:c5:99:7a
        needs_link: false
        routes: []
        shared: false
        state:
          pool: san
          reservation: default.db-1.b507bc7ba5ef
          reservationSpec:
            device: /container-1-request-0/0
            mac: b6:8a:1e:c5:99:7a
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
          - 198.18.1.123/24
          - 2001:db8:1:0:b5d3:8574:d0bc:bffd/64
          mac: b6:8a:1e:c5:99:7a
          mtu: 1400
          state:
            mac: ba:3c:b8:f3:ee:2e
            name: netwf99e-bd1366
            tag: macvlan-47cdc9e9/3cd746d1-0dc2-46fd-8b81-3ba71e850df5/container-1-request-0/network-san-5cd3051dd9-mv/5e7d054d-229c-4e4a-86c4-bf79b53912a0
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-utrr6dou/netns/cni-4bc4f171-a9f6-4c69-bf5f-ed9bcdd4447f
        netnsCookie: 7:4026532503
        podName: db-1
        podNamespace: default
        podUID: be10cbd2-cca1-4703-984f-1afca170de6b
        sandbox: b56ec63e3a584dba8cc2360e28b4ff24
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
        mac: ba:3c:b8:f3:ee:2e
        name: netwf99e-bd1366
        tag: macvlan-47cdc9e9/3cd746d1-0dc2-46fd-8b81-3ba71e850df5/container-1-request-0/network-san-5cd3051dd9-mv/5e7d054d-229c-4e4a-86c4-bf79b53912a0
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-san-5cd3051dd9-mv
      manager: macvlan
      plan:
        name: netwf99e-bd1366
        tag: macvlan-47cdc9e9/3cd746d1-0dc2-46fd-8b81-3ba71e850df5/container-1-request-0/network-san-5cd3051dd9-mv/5e7d054d-229c-4e4a-86c4-bf79b53912a0
      pluginVersion: 0.1.8
      pool: dragoman.dev/fragments
      shareID: 5e7d054d-229c-4e4a-86c4-bf79b53912a0
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/3cd746d1-0dc2-46fd-8b81-3ba71e850df5/container-1-request-0/network-san-5cd3051dd9-mv/5e7d054d-229c-4e4a-86c4-bf79b53912a0
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/3cd746d1-0dc2-46fd-8b81-3ba71e850df5/container-1-request-0/network-san-5cd3051dd9-mv/5e7d054d-229c-4e4a-86c4-bf79b53912a0
        ifindex: 20
        kind: macvlan
        linkmode: 0
        mac: ba:3c:b8:f3:ee:2e
        master: null
        mtu: 1500
        name: netwf99e-bd1366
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
        identity: tag:macvlan-47cdc9e9/3cd746d1-0dc2-46fd-8b81-3ba71e850df5/container-1-request-0/network-san-5cd3051dd9-mv/5e7d054d-229c-4e4a-86c4-bf79b53912a0
        link: netwf99e-bd1366
    device: network-san-5cd3051dd9-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: b6:8a:1e:c5:99:7a
      interfaceName: san
      ips:
      - 198.18.1.123/24
      - 2001:db8:1:0:b5d3:8574:d0bc:bffd/64
    pool: sandbox
    shareID: 5e7d054d-229c-4e4a-86c4-bf79b53912a0
  reservedFor:
  - name: db-1
    resource: pods
    uid: be10cbd2-cca1-4703-984f-1afca170de6b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-08T00:47:43Z'
  generateName: deleted-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-deleted-294bb6396c-mv","shareID":"1736db1a-0c68-46a6-b81d-c6269af247e6"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: deleted-extended-resources-eeb1a
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: deleted
    uid: 6e58a1fb-5c9f-4b7c-adc4-edc15ad99a49
  resourceVersion: '1093'
  uid: f2538d87-828b-4a7c-9feb-74b99082ba24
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
        shareID: 1736db1a-0c68-46a6-b81d-c6269af247e6
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:44Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:44Z'
      message: attached to pod default/deleted
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.3.128/24
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: false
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
          - 198.18.3.128/24
          mac: 22:36:86:eb:3b:b2
          mtu: 1500
          state:
            mac: 22:36:86:eb:3b:b2
            name: netwf8c8-a318e2
            tag: macvlan-47cdc9e9/f2538d87-828b-4a7c-9feb-74b99082ba24/container-0-request-0/network-deleted-294bb6396c-mv/1736db1a-0c68-46a6-b81d-c6269af247e6
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-utrr6dou/netns/cni-2db9af7d-fc54-476e-b45e-311d887cd054
        netnsCookie: 7:4026532430
        podName: deleted
        podNamespace: default
        podUID: 6e58a1fb-5c9f-4b7c-adc4-edc15ad99a49
        sandbox: 593988c158234685acb8ce0796bd80ec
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
        mac: 22:36:86:eb:3b:b2
        name: netwf8c8-a318e2
        tag: macvlan-47cdc9e9/f2538d87-828b-4a7c-9feb-74b99082ba24/container-0-request-0/network-deleted-294bb6396c-mv/1736db1a-0c68-46a6-b81d-c6269af247e6
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-deleted-294bb6396c-mv
      manager: macvlan
      plan:
        name: netwf8c8-a318e2
        tag: macvlan-47cdc9e9/f2538d87-828b-4a7c-9feb-74b99082ba24/container-0-request-0/network-deleted-294bb6396c-mv/1736db1a-0c68-46a6-b81d-c6269af247e6
      pluginVersion: 0.1.8
      pool: dragoman.dev/fragments
      shareID: 1736db1a-0c68-46a6-b81d-c6269af247e6
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/f2538d87-828b-4a7c-9feb-74b99082ba24/container-0-request-0/network-deleted-294bb6396c-mv/1736db1a-0c68-46a6-b81d-c6269af247e6
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/f2538d87-828b-4a7c-9feb-74b99082ba24/container-0-request-0/network-deleted-294bb6396c-mv/1736db1a-0c68-46a6-b81d-c6269af247e6
        ifindex: 9
        kind: macvlan
        linkmode: 0
        mac: 22:36:86:eb:3b:b2
        master: null
        mtu: 1500
        name: netwf8c8-a318e2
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
        identity: tag:macvlan-47cdc9e9/f2538d87-828b-4a7c-9feb-74b99082ba24/container-0-request-0/network-deleted-294bb6396c-mv/1736db1a-0c68-46a6-b81d-c6269af247e6
        link: netwf8c8-a318e2
    device: network-deleted-294bb6396c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 22:36:86:eb:3b:b2
      interfaceName: deleted
      ips:
      - 198.18.3.128/24
    pool: sandbox
    shareID: 1736db1a-0c68-46a6-b81d-c6269af247e6
  reservedFor:
  - name: deleted
    resource: pods
    uid: 6e58a1fb-5c9f-4b7c-adc4-edc15ad99a49
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/extended-resource-claim: 'true'
  creationTimestamp: '2027-01-08T00:47:43Z'
  generateName: edited-extended-resources-
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"network-edited-ad015ee637-mv","shareID":"d00d5799-cde3-4684-bb22-255f5b1d767a"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: edited-extended-resources-8308b
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: edited
    uid: 823d5de8-e326-414a-a3d8-79a8e84b17aa
  resourceVersion: '1094'
  uid: 00d14ccd-ef3c-4bbe-bbd0-c000935af3f8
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
        shareID: d00d5799-cde3-4684-bb22-255f5b1d767a
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:44Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:44Z'
      message: attached to pod default/edited
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.96/24
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: false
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
          - 198.18.2.96/24
          mac: d6:79:98:27:70:08
          mtu: 1500
          state:
            mac: d6:79:98:27:70:08
            name: netw8ce6-e649f7
            tag: macvlan-47cdc9e9/00d14ccd-ef3c-4bbe-bbd0-c000935af3f8/container-0-request-0/network-edited-ad015ee637-mv/d00d5799-cde3-4684-bb22-255f5b1d767a
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-utrr6dou/netns/cni-58e9c7d6-776f-47ea-b57c-bbd50e8fb24d
        netnsCookie: 7:4026532367
        podName: edited
        podNamespace: default
        podUID: 823d5de8-e326-414a-a3d8-79a8e84b17aa
        sandbox: 1c4663505f354139a9c390e86f3955bd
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
        mac: d6:79:98:27:70:08
        name: netw8ce6-e649f7
        tag: macvlan-47cdc9e9/00d14ccd-ef3c-4bbe-bbd0-c000935af3f8/container-0-request-0/network-edited-ad015ee637-mv/d00d5799-cde3-4684-bb22-255f5b1d767a
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/network-edited-ad015ee637-mv
      manager: macvlan
      plan:
        name: netw8ce6-e649f7
        tag: macvlan-47cdc9e9/00d14ccd-ef3c-4bbe-bbd0-c000935af3f8/container-0-request-0/network-edited-ad015ee637-mv/d00d5799-cde3-4684-bb22-255f5b1d767a
      pluginVersion: 0.1.8
      pool: dragoman.dev/fragments
      shareID: d00d5799-cde3-4684-bb22-255f5b1d767a
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/00d14ccd-ef3c-4bbe-bbd0-c000935af3f8/container-0-request-0/network-edited-ad015ee637-mv/d00d5799-cde3-4684-bb22-255f5b1d767a
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/00d14ccd-ef3c-4bbe-bbd0-c000935af3f8/container-0-request-0/network-edited-ad015ee637-mv/d00d5799-cde3-4684-bb22-255f5b1d767a
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: d6:79:98:27:70:08
        master: null
        mtu: 1500
        name: netw8ce6-e649f7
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
        identity: tag:macvlan-47cdc9e9/00d14ccd-ef3c-4bbe-bbd0-c000935af3f8/container-0-request-0/network-edited-ad015ee637-mv/d00d5799-cde3-4684-bb22-255f5b1d767a
        link: netw8ce6-e649f7
    device: network-edited-ad015ee637-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: d6:79:98:27:70:08
      interfaceName: edited
      ips:
      - 198.18.2.96/24
    pool: sandbox
    shareID: d00d5799-cde3-4684-bb22-255f5b1d767a
  reservedFor:
  - name: edited
    resource: pods
    uid: 823d5de8-e326-414a-a3d8-79a8e84b17aa
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/origin: network checked
    network.dragoman.dev/network: checked
  creationTimestamp: '2027-01-08T00:47:40Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: checked
  resourceVersion: '1112'
  uid: cb519801-6d77-42a4-8c97-78479a4a916b
spec:
  ranges:
  - cidr: 198.18.4.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-08T00:47:41Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T00:47:41Z'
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
    dragoman.dev/origin: network deleted
    dragoman.dev/retired: 'true'
    network.dragoman.dev/kept-for-claims-until: '2027-01-08T00:47:43Z'
    network.dragoman.dev/network: deleted
  creationTimestamp: '2027-01-08T00:47:40Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: deleted
  resourceVersion: '1153'
  uid: cb74d112-3a27-44a1-a0ed-c2b79c69a75f
spec:
  ranges:
  - cidr: 198.18.3.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-08T00:47:41Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T00:47:41Z'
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
    dragoman.dev/origin: network edited
    network.dragoman.dev/network: edited
  creationTimestamp: '2027-01-08T00:47:40Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: edited
  resourceVersion: '1114'
  uid: 6da13d70-4571-40c0-afee-47976ace688c
spec:
  namespaces:
  - default
  - team
  ranges:
  - cidr: 198.18.2.0/24
status:
  conditions:
  - lastTransitionTime: '2027-01-08T00:47:41Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T00:47:41Z'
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
    dragoman.dev/origin: network san
    network.dragoman.dev/network: san
  creationTimestamp: '2027-01-08T00:47:40Z'
  generation: 1
  labels:
    network.dragoman.dev/driver: net.dragoman.dev
  name: san
  resourceVersion: '1146'
  uid: 8a948168-715e-4a39-a46e-8f5d0b3f6a49
spec:
  ranges:
  - cidr: 198.18.1.0/24
  - cidr: 2001:db8:1::/64
  stable: true
status:
  conditions:
  - lastTransitionTime: '2027-01-08T00:47:41Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T00:47:41Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 251
  links:
  - parent: uplink0
    vlan: 0
  observedGeneration: 1
  otherGateways: []
  size: 254
  unclaimed: 251
  used: 2
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-08T00:47:43Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.db-0.40d8b2e4239e
  resourceVersion: '1086'
  uid: 3725f16a-6021-49af-bee1-7cb0213a0e93
spec:
  addresses:
  - 198.18.1.194
  - 2001:db8:1:0:cf26:1775:69df:8ccd
  device: /container-0-request-0/0
  lease: 998a00b85ddbf21ffcc7de0cafdcb72c
  mac: c2:b4:a9:d1:53:aa
  namespace: default
  nodeName: sandbox
  nonce: 58efdf5818e00701
  owner:
    kind: StatefulSet
    name: db
    ordinal: 0
  podName: db-0
  podUID: 39b6a73d-26e1-43fe-b9a6-4c7ae87f1851
  pool: san
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-08T00:47:44Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.db-1.b507bc7ba5ef
  resourceVersion: '1130'
  uid: db6bce29-0d69-4fa2-a529-b1e727f248d9
spec:
  addresses:
  - 198.18.1.123
  - 2001:db8:1:0:b5d3:8574:d0bc:bffd
  device: /container-1-request-0/0
  lease: 03171c108b2a64d0f84c50ccdb901808
  mac: b6:8a:1e:c5:99:7a
  namespace: default
  nodeName: sandbox
  nonce: 35b9c06be03aec75
  owner:
    kind: StatefulSet
    name: db
    ordinal: 1
  podName: db-1
  podUID: be10cbd2-cca1-4703-984f-1afca170de6b
  pool: san
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2027-01-08T00:47:43Z'
  finalizers: []
  generation: 3
  labels: {}
  name: default.db-1.f9f531d61aae
  resourceVersion: '1116'
  uid: b8862362-2eae-493a-8ff6-3a97ebf98bda
spec:
  addresses:
  - 198.18.1.33
  - 2001:db8:1:0:9145:7cbc:6649:d814
  device: /container-0-request-0/0
  mac: c2:39:6f:ba:47:47
  namespace: default
  owner:
    kind: StatefulSet
    name: db
    ordinal: 1
  pool: san
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:47:44Z'
  generation: 1
  labels:
    dragoman.dev/holder: 764d4ab145cfe0e744be864abbc08908
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.123-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-1.b507bc7ba5ef
    uid: db6bce29-0d69-4fa2-a529-b1e727f248d9
  resourceVersion: '1128'
  uid: 8512c6f4-ee64-4758-9216-6f2bad349b8b
spec:
  cidr: 198.18.1.123/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:47:43Z'
  generation: 1
  labels:
    dragoman.dev/holder: 0d5ceb64fbabe97a176a3b3d4bb9fc76
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.194-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-0.40d8b2e4239e
    uid: 3725f16a-6021-49af-bee1-7cb0213a0e93
  resourceVersion: '1082'
  uid: 55fbb1c5-9695-4b78-a094-7843bbbd3e7e
spec:
  cidr: 198.18.1.194/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:47:43Z'
  generation: 1
  labels:
    dragoman.dev/holder: bcdb4c954a8af40ca5805a39adff7b74
    dragoman.dev/segment: 198.18.1.0-24
  name: 198.18.1.33-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-1.f9f531d61aae
    uid: b8862362-2eae-493a-8ff6-3a97ebf98bda
  resourceVersion: '1080'
  uid: 69c1b2a1-6f57-4554-93f1-6c29af11989d
spec:
  cidr: 198.18.1.33/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:47:43Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.96-31
  resourceVersion: '1075'
  uid: b49fafbd-ce19-44af-b4bc-900de2ec41da
spec:
  cidr: 198.18.2.96/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:47:43Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.3.0-24
  name: 198.18.3.128-31
  resourceVersion: '1076'
  uid: 52fffeb7-e7c5-48e1-9b0f-54016cc08f58
spec:
  cidr: 198.18.3.128/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:47:43Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.128-31
  resourceVersion: '1078'
  uid: 44cdfb94-48ae-4eed-b29b-9022aa3004a5
spec:
  cidr: 198.18.4.128/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:47:43Z'
  generation: 1
  labels:
    dragoman.dev/holder: bcdb4c954a8af40ca5805a39adff7b74
    dragoman.dev/segment: 2001.0db8.0001.0000.9145.7cbc.6649.d800-120
  name: 2001.0db8.0001.0000.9145.7cbc.6649.d814-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-1.f9f531d61aae
    uid: b8862362-2eae-493a-8ff6-3a97ebf98bda
  resourceVersion: '1083'
  uid: 61015990-e240-4579-bd15-afb8ee5abafb
spec:
  cidr: 2001:db8:1:0:9145:7cbc:6649:d814/128
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:47:44Z'
  generation: 1
  labels:
    dragoman.dev/holder: 764d4ab145cfe0e744be864abbc08908
    dragoman.dev/segment: 2001.0db8.0001.0000.b5d3.8574.d0bc.bf00-120
  name: 2001.0db8.0001.0000.b5d3.8574.d0bc.bffd-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-1.b507bc7ba5ef
    uid: db6bce29-0d69-4fa2-a529-b1e727f248d9
  resourceVersion: '1129'
  uid: 45680d96-ea70-4e59-a5b0-164b6ba9de4e
spec:
  cidr: 2001:db8:1:0:b5d3:8574:d0bc:bffd/128
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2027-01-08T00:47:43Z'
  generation: 1
  labels:
    dragoman.dev/holder: 0d5ceb64fbabe97a176a3b3d4bb9fc76
    dragoman.dev/segment: 2001.0db8.0001.0000.cf26.1775.69df.8c00-120
  name: 2001.0db8.0001.0000.cf26.1775.69df.8ccd-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.db-0.40d8b2e4239e
    uid: 3725f16a-6021-49af-bee1-7cb0213a0e93
  resourceVersion: '1085'
  uid: b81f60f5-4be0-4db3-b892-e1b161aeda2f
spec:
  cidr: 2001:db8:1:0:cf26:1775:69df:8ccd/128
  nodeName: ''
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 3
  name: 00000-net.dragoman.dev-sandbox-2a70b488
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Node
    name: sandbox
    uid: 5de1f411-144f-43cc-b7ed-5d5bb80d39c5
  resourceVersion: '1143'
  uid: c17b32a1-81c6-4157-87fe-533dd8f2e0b2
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
