apiVersion: v1
kind: Node
metadata:
  creationTimestamp: '2026-12-27T07:10:40Z'
  generation: 1
  name: sandbox
  resourceVersion: '1001'
  uid: 542f8aa4-2779-4b56-8c1c-1d4e2fe45e43
---
apiVersion: dragoman.dev/v1alpha1
kind: ClusterConfig
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: all
  resourceVersion: '1096'
  uid: c25fa8db-b067-448b-bff3-6660f5963364
spec:
  nodeSelector:
    matchExpressions:
    - key: example.com/off
      operator: DoesNotExist
  spec:
    deviceManagerConfigs:
      bridge:
        bridges:
        - create: true
          name: local0
      macvlan:
        ifaces:
        - count: 8
          parentIfName: uplink0
          shared: true
      netdev:
        selectors:
        - ifNames:
          - spare0
        - drivers:
          - mlx5_core
          vendorIDs:
          - '0x15b3'
      rxQueue:
        ifaces:
        - count: 2
          ifName: ens2f0
      sriov:
        ifaces:
        - bandwidth: 25G
          ifName: ens1f0
          vfCount: 4
        offer: listed
    pools:
    - filter:
        deviceManagers:
        - macvlan
        - netdev
        - bridge
      name: all
status:
  appliedNodes: 1
  conditions:
  - lastTransitionTime: '2026-12-27T07:11:37Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2026-12-27T07:11:37Z'
    message: 'sandbox: RX queues of ens2f0 are not offered: there is no such link'
    observedGeneration: 1
    reason: NodeProblems
    status: 'False'
    type: Healthy
  nodes: 1
  observedGeneration: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeConfig
metadata:
  annotations:
    dragoman.dev/cluster-config: all
  creationTimestamp: '2026-12-27T07:11:36Z'
  generation: 1
  name: sandbox
  resourceVersion: '1104'
  uid: 5723fc4f-45b1-49c0-8317-7e0338f2b9c1
spec:
  deviceManagerConfigs:
    bridge:
      bridges:
      - create: true
        name: local0
    macvlan:
      ifaces:
      - count: 8
        parentIfName: uplink0
        shared: true
    netdev:
      selectors:
      - ifNames:
        - spare0
      - drivers:
        - mlx5_core
        vendorIDs:
        - '0x15b3'
    rxQueue:
      ifaces:
      - count: 2
        ifName: ens2f0
    sriov:
      ifaces:
      - bandwidth: 25G
        ifName: ens1f0
        vfCount: 4
      offer: listed
  pools:
  - filter:
      deviceManagers:
      - macvlan
      - netdev
      - bridge
    name: all
status:
  conditions:
  - lastTransitionTime: '2026-12-27T07:11:37Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2026-12-27T07:11:37Z'
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    observedGeneration: 1
    reason: DevicesNotOffered
    status: 'False'
    type: Healthy
  devices:
    discovered: 4
    inUse: 4
    published: 4
    unhealthy: 0
  observedGeneration: 1
  pools:
  - devices: 3
    inUse: 3
    name: all
    percentUsed: 50
    unhealthy: 0
  - devices: 1
    inUse: 1
    name: dragoman.dev/fragments
    percentUsed: 0
    unhealthy: 0
  problems:
  - advice: check the node's links with ip link, or correct deviceManagerConfigs
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    reason: DevicesNotOffered
  - advice: check the node's links with ip link, or correct deviceManagerConfigs
    message: 'PF ens1f0: the host has no PCI network interface of this name; check
      ifaces[].ifName'
    reason: DevicesNotOffered
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2026-12-27T07:11:06Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: 542f8aa4-2779-4b56-8c1c-1d4e2fe45e43
  resourceVersion: '1095'
  uid: 7da6f6ed-3141-4716-bba6-f1b91bc392c1
spec:
  driver: net.dragoman.dev
  nodeName: sandbox
status:
  conditions:
  - lastTransitionTime: '2026-12-27T07:11:37Z'
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    observedGeneration: 0
    reason: DevicesNotOffered
    status: 'False'
    type: Healthy
  podUID: 11111111-1111-4111-8111-111111111111
  problems:
  - advice: check the node's links with ip link, or correct deviceManagerConfigs
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    reason: DevicesNotOffered
  - advice: check the node's links with ip link, or correct deviceManagerConfigs
    message: 'PF ens1f0: the host has no PCI network interface of this name; check
      ifaces[].ifName'
    reason: DevicesNotOffered
  renewTime: '2026-12-27T07:11:40Z'
  validSeconds: 360
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    multus.dragoman.dev/status: Ready
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1060'
  uid: 63f750a5-946a-4bfc-af97-6415b02d8196
spec:
  config: '{"cniVersion": "1.0.0", "type": "macvlan", "master": "uplink0", "ipam":
    {"type": "whereabouts", "range": "198.18.2.0/24", "gateway": "198.18.2.1", "routes":
    [{"dst": "0.0.0.0/0"}]}}'
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2026-12-27T07:11:37Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-lan-ee5dc21dab
  resourceVersion: '1057'
  uid: 52b6da25-226b-4290-8ded-94bf5a0d9bc7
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
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: bridge
  resourceVersion: '1014'
  uid: 7a79ff7c-cdf8-474e-9fbd-a3ea0929d680
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addresses:
        - 198.18.3.2/24
        gatewayAddresses:
        - 198.18.3.1/24
        hairpin: true
        podIfName: net1
        portIsolation: true
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "bridge" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: cni
  resourceVersion: '1012'
  uid: 751a3713-9680-4ee8-a54a-eb5623879de5
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          cni: storage
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: dhcp
  resourceVersion: '1010'
  uid: 7d31e915-f8ee-4227-8ba0-11a2c3d7bd64
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        dhcp: true
        podIfName: net1
        routes:
        - destination: 10.0.0.0/8
          gateway: 192.0.2.9
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2026-12-27T07:11:38Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.lan
  resourceVersion: '1059'
  uid: b9417b78-0b14-4b4a-8e65-2df8bbeadad3
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: default-lan-ffe960de9f
        allowed:
          addresses: {}
          mac: {}
          podIfName: {}
          routes: {}
        locked:
        - '*'
        namespaces:
        - default
        reportAs:
          name: default/lan
        routes:
        - destination: 0.0.0.0/0
          gateway: 198.18.2.1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && has(device.attributes["net.dragoman.dev"].deviceManager)
        && device.attributes["net.dragoman.dev"].deviceManager == "macvlan" && has(device.attributes["net.dragoman.dev"].entry)
        && device.attributes["net.dragoman.dev"].entry == "macvlan-uplink0-b1e6cdab8c"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: nic
  resourceVersion: '1013'
  uid: 6ba6913d-f5d3-4ab5-947f-94dfc3a9c1d0
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        mtu: 1300
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "netdev" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: pool
  resourceVersion: '1011'
  uid: ce35fa56-8b86-4ed7-bac4-5b67378205b5
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: storage
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: stable
  resourceVersion: '1015'
  uid: 0a604f5a-8a7e-4351-930c-c4afa9548689
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: stable
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: bridge
  namespace: default
  resourceVersion: '1024'
  uid: df0628e9-3056-4dfe-818f-454c799aede4
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: bridge
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: cni
  namespace: default
  resourceVersion: '1020'
  uid: 14339e24-2ef1-4ea2-ae12-6becf3ceebea
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: cni
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: dhcp
  namespace: default
  resourceVersion: '1016'
  uid: 6fde7743-72cf-4ebf-8314-b0adec1f9d75
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: dhcp
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: 346d0f8429765d40c304
    multus.dragoman.dev/networks: lan
  creationTimestamp: '2026-12-27T07:11:38Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-1333281795956652
  namespace: default
  resourceVersion: '1061'
  uid: 5430c7d7-edf7-45e5-96d4-f1ffc0226b77
spec:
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
          deviceClassName: multus.default.lan
        name: net1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: nic
  namespace: default
  resourceVersion: '1022'
  uid: 534e4876-c2c8-438c-9593-09250557b5bf
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: nic
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: pool
  namespace: default
  resourceVersion: '1018'
  uid: 0dd3ceaa-ef5a-421c-ad3a-82542f8031de
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: pool
        name: net
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 2
  name: bridge
  namespace: default
  resourceVersion: '1141'
  uid: 6ffa08e0-1f29-4103-9b08-84d1c7719da0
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
    resourceClaimTemplateName: bridge
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Unknown
        resourceID: net.dragoman.dev/device=2b014054-8571-4214-b95c-af51cf129a8d.net.local0-port.dabb4554-7061-4a5b-9050-3999e25b944d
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
    resourceClaimName: bridge-nic-1af6f
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 2
  name: cni
  namespace: default
  resourceVersion: '1142'
  uid: 2bb8d8e0-cc7b-4b23-9bd5-d5adf5c74eb7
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
    resourceClaimTemplateName: cni
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Unknown
        resourceID: net.dragoman.dev/device=bb776208-05e0-4218-9ade-5a91a2b4f4f5.net.uplink0-mv.c3ae5c77-208e-4bf5-81f2-24032591b424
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
    resourceClaimName: cni-nic-0e759
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 2
  name: dhcp
  namespace: default
  resourceVersion: '1121'
  uid: 79c4c159-7a92-4dbf-8795-ff4d74e81dbd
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
    resourceClaimTemplateName: dhcp
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/device=87513373-031a-425c-adf4-72ed5fc20b57.net.uplink0-mv.8beb3622-59ad-491f-815b-cce0b6643221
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
  - name: nic
    resourceClaimName: dhcp-nic-6379e
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.7\"\
      \n        ],\n        \"mac\": \"8a:46:e8:ed:f5:f7\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.72\"\
      \n        ],\n        \"mac\": \"e6:4b:69:16:b2:4c\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: lan
    multus.dragoman.dev/networks: lan
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 2
  labels:
    app: db
    multus.dragoman.dev/converted: 'true'
  name: multus
  namespace: default
  resourceVersion: '1137'
  uid: 97131acd-0f66-4111-a0c6-00b8e84523e8
spec:
  containers:
  - image: any
    name: app
    resources:
      claims:
      - name: multus
  nodeName: sandbox
  resourceClaims:
  - name: multus
    resourceClaimTemplateName: multus-1333281795956652
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:multus
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/device=b3a09bf9-307d-447e-b032-3c13dc622c9d.net1.macvlan-uplink0-b1e6cdab8c-mv.2389e9d1-eb08-49c6-91f8-6c78ea8c922a
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  resourceClaimStatuses:
  - name: multus
    resourceClaimName: multus-multus-dd0cc
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 2
  name: nic
  namespace: default
  resourceVersion: '1129'
  uid: dff6a604-dab7-4842-8194-9fbf60ccc3f6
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
    resourceClaimTemplateName: nic
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Unknown
        message: it is inside a pod, where manager netdev does not see it
        resourceID: net.dragoman.dev/device=0bebfb7b-9ea4-427e-b061-d9aa29c3308d.net.nic-spare0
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
  - name: nic
    resourceClaimName: nic-nic-d5226
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 2
  name: pool
  namespace: default
  resourceVersion: '1132'
  uid: 31149430-b72b-4c7a-87e1-ea82a40365f1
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
    resourceClaimTemplateName: pool
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/device=98d62ab5-7308-45c2-9f99-d8a705bb5336.net.uplink0-mv.b466a657-b0b8-4c55-8da6-3c21f1eeeb24
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: pool-nic-6f4c6
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 2
  name: stable
  namespace: default
  resourceVersion: '1140'
  uid: b9e3ddf2-d8e8-4538-b961-5811ce0f7f9c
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
    resourceClaimName: stable
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/device=68d5aac5-f889-4be3-b2da-6d5dbe46ba11.net.uplink0-mv.4724e3f8-e432-4dcb-8bd9-28945642f085
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-27T07:11:33Z'
  generateName: bridge-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"local0-port","shareID":"dabb4554-7061-4a5b-9050-3999e25b944d"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: bridge-nic-1af6f
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: bridge
    uid: 6ffa08e0-1f29-4103-9b08-84d1c7719da0
  resourceVersion: '1101'
  uid: 2b014054-8571-4214-b95c-af51cf129a8d
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: bridge
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 198.18.3.2/24
            gatewayAddresses:
            - 198.18.3.1/24
            hairpin: true
            podIfName: net1
            portIsolation: true
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: local0-port
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: dabb4554-7061-4a5b-9050-3999e25b944d
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-27T07:11:40Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-27T07:11:40Z'
      message: attached to pod default/bridge
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: local0
          ifName:
            string: local0-port
          parentIfName:
            string: local0
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 198.18.3.2/24
          mac: 02:a7:65:a2:d4:72
          state:
            name: locaeb18-ba2e88
            tag: bridge-411849ac/2b014054-8571-4214-b95c-af51cf129a8d/net/local0-port/dabb4554-7061-4a5b-9050-3999e25b944d
        bootID: 5542303a-9aa7-4065-bd8d-6b5514b5bc04
        netns: /tmp/dragoman-ovlgfin0/netns/cni-9d998036-e453-46a0-b3aa-a909d83c61d1
        netnsCookie: 7:4026532193
        podName: bridge
        podNamespace: default
        podUID: 6ffa08e0-1f29-4103-9b08-84d1c7719da0
        sandbox: 4ea0085a9aed47a2b10ab4cf31465979
      config:
        addresses:
        - 198.18.3.2/24
        gatewayAddresses:
        - 198.18.3.1/24
        hairpin: true
        podIfName: net1
        portIsolation: true
      consumedCapacity:
        links: '1'
      device:
        name: locaeb18-ba2e88
        tag: bridge-411849ac/2b014054-8571-4214-b95c-af51cf129a8d/net/local0-port/dabb4554-7061-4a5b-9050-3999e25b944d
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/local0-port
      manager: bridge
      plan:
        name: locaeb18-ba2e88
        tag: bridge-411849ac/2b014054-8571-4214-b95c-af51cf129a8d/net/local0-port/dabb4554-7061-4a5b-9050-3999e25b944d
      pluginVersion: 0.1.1
      pool: all
      private:
        create: true
        vlans: []
      shareID: dabb4554-7061-4a5b-9050-3999e25b944d
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/2b014054-8571-4214-b95c-af51cf129a8d/net/local0-port/dabb4554-7061-4a5b-9050-3999e25b944d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/2b014054-8571-4214-b95c-af51cf129a8d/net/local0-port/dabb4554-7061-4a5b-9050-3999e25b944d
        ifindex: 8
        kind: veth
        linkmode: 0
        mac: 02:a7:65:a2:d4:72
        master: null
        mtu: 1500
        name: locaeb18-ba2e88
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
        identity: tag:bridge-411849ac/2b014054-8571-4214-b95c-af51cf129a8d/net/local0-port/dabb4554-7061-4a5b-9050-3999e25b944d
        link: locaeb18-ba2e88
    device: local0-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:a7:65:a2:d4:72
      interfaceName: net1
      ips:
      - 198.18.3.2/24
    pool: sandbox
    shareID: dabb4554-7061-4a5b-9050-3999e25b944d
  reservedFor:
  - name: bridge
    resource: pods
    uid: 6ffa08e0-1f29-4103-9b08-84d1c7719da0
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-27T07:11:33Z'
  generateName: cni-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"c3ae5c77-208e-4bf5-81f2-24032591b424"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cni-nic-0e759
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cni
    uid: 2bb8d8e0-cc7b-4b23-9bd5-d5adf5c74eb7
  resourceVersion: '1103'
  uid: bb776208-05e0-4218-9ade-5a91a2b4f4f5
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: cni
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              cni: storage
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: c3ae5c77-208e-4bf5-81f2-24032591b424
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-27T07:11:41Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-27T07:11:41Z'
      message: attached to pod default/cni
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 203.0.113.2/24
        detect_conflicts: false
        gateways:
        - 203.0.113.1
        mac: null
        needs_link: false
        routes: []
        state:
          args: IgnoreUnknown=1;K8S_POD_NAMESPACE=default;K8S_POD_NAME=cni;K8S_POD_UID=2bb8d8e0-cc7b-4b23-9bd5-d5adf5c74eb7;K8S_POD_INFRA_CONTAINER_ID=b0dc914c485d2948bcd0c995ae0da472
          interface: net1
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '8'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 203.0.113.2/24
          mac: 22:f6:5b:b2:fd:0d
          state:
            name: uplid926-53706c
            tag: macvlan-47cdc9e9/bb776208-05e0-4218-9ade-5a91a2b4f4f5/net/uplink0-mv/c3ae5c77-208e-4bf5-81f2-24032591b424
        bootID: 5542303a-9aa7-4065-bd8d-6b5514b5bc04
        netns: /tmp/dragoman-ovlgfin0/netns/cni-4d960b21-68f8-4890-9a05-a6ea824b0fe0
        netnsCookie: 7:4026532366
        podName: cni
        podNamespace: default
        podUID: 2bb8d8e0-cc7b-4b23-9bd5-d5adf5c74eb7
        sandbox: c6c3ffb548b7400e8261adb7fb99f9f4
      config:
        addressFrom:
          cni: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: uplid926-53706c
        tag: macvlan-47cdc9e9/bb776208-05e0-4218-9ade-5a91a2b4f4f5/net/uplink0-mv/c3ae5c77-208e-4bf5-81f2-24032591b424
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplid926-53706c
        tag: macvlan-47cdc9e9/bb776208-05e0-4218-9ade-5a91a2b4f4f5/net/uplink0-mv/c3ae5c77-208e-4bf5-81f2-24032591b424
      pluginVersion: 0.1.1
      pool: all
      selectedByName: true
      shareID: c3ae5c77-208e-4bf5-81f2-24032591b424
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/bb776208-05e0-4218-9ade-5a91a2b4f4f5/net/uplink0-mv/c3ae5c77-208e-4bf5-81f2-24032591b424
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/bb776208-05e0-4218-9ade-5a91a2b4f4f5/net/uplink0-mv/c3ae5c77-208e-4bf5-81f2-24032591b424
        ifindex: 10
        kind: macvlan
        linkmode: 0
        mac: 22:f6:5b:b2:fd:0d
        master: null
        mtu: 1500
        name: uplid926-53706c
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
        identity: tag:macvlan-47cdc9e9/bb776208-05e0-4218-9ade-5a91a2b4f4f5/net/uplink0-mv/c3ae5c77-208e-4bf5-81f2-24032591b424
        link: uplid926-53706c
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 22:f6:5b:b2:fd:0d
      interfaceName: net1
      ips:
      - 203.0.113.2/24
    pool: sandbox
    shareID: c3ae5c77-208e-4bf5-81f2-24032591b424
  reservedFor:
  - name: cni
    resource: pods
    uid: 2bb8d8e0-cc7b-4b23-9bd5-d5adf5c74eb7
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-27T07:11:34Z'
  generateName: dhcp-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"8beb3622-59ad-491f-815b-cce0b6643221"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: dhcp-nic-6379e
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: dhcp
    uid: 79c4c159-7a92-4dbf-8795-ff4d74e81dbd
  resourceVersion: '1105'
  uid: 87513373-031a-425c-adf4-72ed5fc20b57
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: dhcp
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            dhcp: true
            podIfName: net1
            routes:
            - destination: 10.0.0.0/8
              gateway: 192.0.2.9
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 8beb3622-59ad-491f-815b-cce0b6643221
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-27T07:11:41Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-27T07:11:41Z'
      message: attached to pod default/dhcp
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '8'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 192.0.2.50/24
          mac: 96:0c:ed:c2:42:e3
          state:
            name: upli61a1-2b48c9
            tag: macvlan-47cdc9e9/87513373-031a-425c-adf4-72ed5fc20b57/net/uplink0-mv/8beb3622-59ad-491f-815b-cce0b6643221
        bootID: 5542303a-9aa7-4065-bd8d-6b5514b5bc04
        netns: /tmp/dragoman-ovlgfin0/netns/cni-49dba67c-1e67-4b4c-9aa8-07030a75b2f5
        netnsCookie: 7:4026532504
        podName: dhcp
        podNamespace: default
        podUID: 79c4c159-7a92-4dbf-8795-ff4d74e81dbd
        sandbox: 8a45e500b8644e74930e39aca4919658
      config:
        dhcp: true
        podIfName: net1
        routes:
        - destination: 10.0.0.0/8
          gateway: 192.0.2.9
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli61a1-2b48c9
        tag: macvlan-47cdc9e9/87513373-031a-425c-adf4-72ed5fc20b57/net/uplink0-mv/8beb3622-59ad-491f-815b-cce0b6643221
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli61a1-2b48c9
        tag: macvlan-47cdc9e9/87513373-031a-425c-adf4-72ed5fc20b57/net/uplink0-mv/8beb3622-59ad-491f-815b-cce0b6643221
      pluginVersion: 0.1.1
      pool: all
      selectedByName: true
      shareID: 8beb3622-59ad-491f-815b-cce0b6643221
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/87513373-031a-425c-adf4-72ed5fc20b57/net/uplink0-mv/8beb3622-59ad-491f-815b-cce0b6643221
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/87513373-031a-425c-adf4-72ed5fc20b57/net/uplink0-mv/8beb3622-59ad-491f-815b-cce0b6643221
        ifindex: 11
        kind: macvlan
        linkmode: 0
        mac: 96:0c:ed:c2:42:e3
        master: null
        mtu: 1500
        name: upli61a1-2b48c9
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
        identity: tag:macvlan-47cdc9e9/87513373-031a-425c-adf4-72ed5fc20b57/net/uplink0-mv/8beb3622-59ad-491f-815b-cce0b6643221
        link: upli61a1-2b48c9
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 96:0c:ed:c2:42:e3
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: 8beb3622-59ad-491f-815b-cce0b6643221
  reservedFor:
  - name: dhcp
    resource: pods
    uid: 79c4c159-7a92-4dbf-8795-ff4d74e81dbd
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2026-12-27T07:11:38Z'
  generateName: multus-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"2389e9d1-eb08-49c6-91f8-6c78ea8c922a"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: multus-multus-dd0cc
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: multus
    uid: 97131acd-0f66-4111-a0c6-00b8e84523e8
  resourceVersion: '1123'
  uid: b3a09bf9-307d-447e-b032-3c13dc622c9d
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
        deviceClassName: multus.default.lan
      name: net1
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: default-lan-ffe960de9f
            allowed:
              addresses: {}
              mac: {}
              podIfName: {}
              routes: {}
            locked:
            - '*'
            namespaces:
            - default
            reportAs:
              name: default/lan
            routes:
            - destination: 0.0.0.0/0
              gateway: 198.18.2.1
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
        shareID: 2389e9d1-eb08-49c6-91f8-6c78ea8c922a
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-27T07:11:43Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-27T07:11:43Z'
      message: attached to pod default/multus
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.72/24
        detect_conflicts: false
        gateways:
        - 198.18.2.1
        mac: null
        needs_link: false
        routes: []
        state:
          pool: default-lan-ffe960de9f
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
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 198.18.2.72/24
          mac: e6:4b:69:16:b2:4c
          state:
            name: macva824-8d9e99
            tag: macvlan-47cdc9e9/b3a09bf9-307d-447e-b032-3c13dc622c9d/net1/macvlan-uplink0-b1e6cdab8c-mv/2389e9d1-eb08-49c6-91f8-6c78ea8c922a
        bootID: 5542303a-9aa7-4065-bd8d-6b5514b5bc04
        netns: /tmp/dragoman-ovlgfin0/netns/cni-f9e80ec2-af81-4540-b73b-a062c961abf4
        netnsCookie: 7:4026532781
        podName: multus
        podNamespace: default
        podUID: 97131acd-0f66-4111-a0c6-00b8e84523e8
        sandbox: 59e7e5d717e44511b851b67fd4c3f37a
      config:
        addressFrom:
          pool: default-lan-ffe960de9f
        podIfName: net1
        reportAs:
          name: default/lan
        routes:
        - destination: 0.0.0.0/0
          gateway: 198.18.2.1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: macva824-8d9e99
        tag: macvlan-47cdc9e9/b3a09bf9-307d-447e-b032-3c13dc622c9d/net1/macvlan-uplink0-b1e6cdab8c-mv/2389e9d1-eb08-49c6-91f8-6c78ea8c922a
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macva824-8d9e99
        tag: macvlan-47cdc9e9/b3a09bf9-307d-447e-b032-3c13dc622c9d/net1/macvlan-uplink0-b1e6cdab8c-mv/2389e9d1-eb08-49c6-91f8-6c78ea8c922a
      pluginVersion: 0.1.1
      pool: dragoman.dev/fragments
      shareID: 2389e9d1-eb08-49c6-91f8-6c78ea8c922a
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/b3a09bf9-307d-447e-b032-3c13dc622c9d/net1/macvlan-uplink0-b1e6cdab8c-mv/2389e9d1-eb08-49c6-91f8-6c78ea8c922a
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/b3a09bf9-307d-447e-b032-3c13dc622c9d/net1/macvlan-uplink0-b1e6cdab8c-mv/2389e9d1-eb08-49c6-91f8-6c78ea8c922a
        ifindex: 18
        kind: macvlan
        linkmode: 0
        mac: e6:4b:69:16:b2:4c
        master: null
        mtu: 1500
        name: macva824-8d9e99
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
        identity: tag:macvlan-47cdc9e9/b3a09bf9-307d-447e-b032-3c13dc622c9d/net1/macvlan-uplink0-b1e6cdab8c-mv/2389e9d1-eb08-49c6-91f8-6c78ea8c922a
        link: macva824-8d9e99
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: e6:4b:69:16:b2:4c
      interfaceName: net1
      ips:
      - 198.18.2.72/24
    pool: sandbox
    shareID: 2389e9d1-eb08-49c6-91f8-6c78ea8c922a
  reservedFor:
  - name: multus
    resource: pods
    uid: 97131acd-0f66-4111-a0c6-00b8e84523e8
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-27T07:11:34Z'
  generateName: nic-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"nic-spare0"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: nic-nic-d5226
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: nic
    uid: dff6a604-dab7-4842-8194-9fbf60ccc3f6
  resourceVersion: '1108'
  uid: 0bebfb7b-9ea4-427e-b061-d9aa29c3308d
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: nic
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            mtu: 1300
            podIfName: net1
        source: FromClass
      results:
      - device: nic-spare0
        driver: net.dragoman.dev
        pool: sandbox
        request: net
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-27T07:11:41Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-27T07:11:41Z'
      message: attached to pod default/nic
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
            string: spare0
          mac:
            string: be:0d:d8:2d:dd:e1
          mtu:
            int: 1400
          rdma:
            bool: false
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips: []
          mac: be:0d:d8:2d:dd:e1
          state: {}
        bootID: 5542303a-9aa7-4065-bd8d-6b5514b5bc04
        netns: /tmp/dragoman-ovlgfin0/netns/cni-eca685d2-e3ab-4184-b445-52f90a43994c
        netnsCookie: 7:4026532642
        podName: nic
        podNamespace: default
        podUID: dff6a604-dab7-4842-8194-9fbf60ccc3f6
        sandbox: d6712ed391a74e07a22d822154be2c27
      config:
        mtu: 1300
        podIfName: net1
      device: {}
      distribution: dragoman-netdev
      hostLink: spare0
      identity: mac:be:0d:d8:2d:dd:e1
      manager: netdev
      plan: {}
      pluginVersion: 0.1.1
      pool: all
      selectedByName: true
      snapshot:
        addresses:
        - address: 198.18.0.1
          cacheinfo:
            cstamp: 161322
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 161322
          family: 2
          flags: 128
          index: 6
          label: spare0
          local: 198.18.0.1
          prefixlen: 24
          scope: 0
        - address: 2001:db8:1::1
          cacheinfo:
            cstamp: 161322
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 161322
          family: 10
          flags: 130
          index: 6
          prefixlen: 64
          scope: 0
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
        identity: mac:be:0d:d8:2d:dd:e1
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: be:0d:d8:2d:dd:e1
        master: null
        mtu: 1400
        name: spare0
        neighbours:
        - cacheinfo:
            ndm_confirmed: 6121
            ndm_refcnt: 0
            ndm_updated: 6121
            ndm_used: 6121
          dst: 198.18.0.9
          family: 2
          flags: 0
          ifindex: 6
          lladdr: 02:00:00:00:00:09
          ndm_type: 1
          probes: 0
          state: 128
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes:
        - dst: 198.19.1.0
          dst_len: 24
          family: 2
          flags: 0
          gateway: 198.18.0.2
          oif: 6
          proto: 3
          scope: 0
          src_len: 0
          table: 100
          tos: 0
          type: 1
        - dst: 198.19.0.0
          dst_len: 24
          family: 2
          flags: 0
          gateway: 198.18.0.2
          oif: 6
          priority: 7
          proto: 3
          scope: 0
          src_len: 0
          table: 254
          tos: 0
          type: 1
        rules:
        - action: 1
          dst_len: 0
          family: 2
          flags: 0
          priority: 100
          protocol: 0
          res1: 0
          res2: 0
          src: 198.18.0.1
          src_len: 32
          suppress_prefixlen: 4294967295
          table: 100
          tos: 0
        sysctls:
          ipv4: {}
          ipv6: {}
        up: true
        version: 1
      target:
        identity: mac:be:0d:d8:2d:dd:e1
        link: spare0
    device: nic-spare0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: be:0d:d8:2d:dd:e1
      interfaceName: net1
    pool: sandbox
  reservedFor:
  - name: nic
    resource: pods
    uid: dff6a604-dab7-4842-8194-9fbf60ccc3f6
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-27T07:11:34Z'
  generateName: pool-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"b466a657-b0b8-4c55-8da6-3c21f1eeeb24"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: pool-nic-6f4c6
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: pool
    uid: 31149430-b72b-4c7a-87e1-ea82a40365f1
  resourceVersion: '1111'
  uid: 98d62ab5-7308-45c2-9f99-d8a705bb5336
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: pool
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: storage
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: b466a657-b0b8-4c55-8da6-3c21f1eeeb24
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-27T07:11:42Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-27T07:11:42Z'
      message: attached to pod default/pool
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.51.100.4/29
        detect_conflicts: false
        gateways:
        - 198.51.100.1
        mac: null
        needs_link: false
        routes:
        - advmss: null
          destination: 10.1.0.0/16
          gateway: 198.51.100.1
          metric: 5
          mtu: null
          scope: null
          source: null
          table: null
        state:
          pool: storage
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '8'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 198.51.100.4/29
          mac: f6:56:7f:d4:88:12
          state:
            name: uplid113-0d9607
            tag: macvlan-47cdc9e9/98d62ab5-7308-45c2-9f99-d8a705bb5336/net/uplink0-mv/b466a657-b0b8-4c55-8da6-3c21f1eeeb24
        bootID: 5542303a-9aa7-4065-bd8d-6b5514b5bc04
        netns: /tmp/dragoman-ovlgfin0/netns/cni-73858391-1d58-4665-86ac-5c5af14119bd
        netnsCookie: 7:4026532710
        podName: pool
        podNamespace: default
        podUID: 31149430-b72b-4c7a-87e1-ea82a40365f1
        sandbox: e2f033923fe441ffbcd8e9a3a89cb417
      config:
        addressFrom:
          pool: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: uplid113-0d9607
        tag: macvlan-47cdc9e9/98d62ab5-7308-45c2-9f99-d8a705bb5336/net/uplink0-mv/b466a657-b0b8-4c55-8da6-3c21f1eeeb24
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplid113-0d9607
        tag: macvlan-47cdc9e9/98d62ab5-7308-45c2-9f99-d8a705bb5336/net/uplink0-mv/b466a657-b0b8-4c55-8da6-3c21f1eeeb24
      pluginVersion: 0.1.1
      pool: all
      selectedByName: true
      shareID: b466a657-b0b8-4c55-8da6-3c21f1eeeb24
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/98d62ab5-7308-45c2-9f99-d8a705bb5336/net/uplink0-mv/b466a657-b0b8-4c55-8da6-3c21f1eeeb24
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/98d62ab5-7308-45c2-9f99-d8a705bb5336/net/uplink0-mv/b466a657-b0b8-4c55-8da6-3c21f1eeeb24
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: f6:56:7f:d4:88:12
        master: null
        mtu: 1500
        name: uplid113-0d9607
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
        identity: tag:macvlan-47cdc9e9/98d62ab5-7308-45c2-9f99-d8a705bb5336/net/uplink0-mv/b466a657-b0b8-4c55-8da6-3c21f1eeeb24
        link: uplid113-0d9607
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: f6:56:7f:d4:88:12
      interfaceName: net1
      ips:
      - 198.51.100.4/29
    pool: sandbox
    shareID: b466a657-b0b8-4c55-8da6-3c21f1eeeb24
  reservedFor:
  - name: pool
    resource: pods
    uid: 31149430-b72b-4c7a-87e1-ea82a40365f1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"4724e3f8-e432-4dcb-8bd9-28945642f085"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: stable
  namespace: default
  resourceVersion: '1124'
  uid: 68d5aac5-f889-4be3-b2da-6d5dbe46ba11
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: stable
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addressFrom:
              pool: stable
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 4724e3f8-e432-4dcb-8bd9-28945642f085
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-27T07:11:43Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-27T07:11:43Z'
      message: attached to pod default/stable
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.105/24
        detect_conflicts: false
        gateways: []
        mac: 1e:e6:c2:0d:9c:4f
        needs_link: false
        routes: []
        state:
          network: blue
          pool: stable
          reservation: default.stable.624c93b68244
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '8'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 198.18.1.105/24
          mac: 1e:e6:c2:0d:9c:4f
          state:
            name: uplicd1a-d2200b
            tag: macvlan-47cdc9e9/68d5aac5-f889-4be3-b2da-6d5dbe46ba11/net/uplink0-mv/4724e3f8-e432-4dcb-8bd9-28945642f085
        bootID: 5542303a-9aa7-4065-bd8d-6b5514b5bc04
        netns: /tmp/dragoman-ovlgfin0/netns/cni-a53cf20d-e8dd-4979-935d-ea84b68254b4
        netnsCookie: 7:4026532846
        podName: stable
        podNamespace: default
        podUID: b9e3ddf2-d8e8-4538-b961-5811ce0f7f9c
        sandbox: bb820ea526074a0d88084dfe5d30d70d
      config:
        addressFrom:
          pool: stable
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: uplicd1a-d2200b
        tag: macvlan-47cdc9e9/68d5aac5-f889-4be3-b2da-6d5dbe46ba11/net/uplink0-mv/4724e3f8-e432-4dcb-8bd9-28945642f085
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplicd1a-d2200b
        tag: macvlan-47cdc9e9/68d5aac5-f889-4be3-b2da-6d5dbe46ba11/net/uplink0-mv/4724e3f8-e432-4dcb-8bd9-28945642f085
      pluginVersion: 0.1.1
      pool: all
      selectedByName: true
      shareID: 4724e3f8-e432-4dcb-8bd9-28945642f085
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/68d5aac5-f889-4be3-b2da-6d5dbe46ba11/net/uplink0-mv/4724e3f8-e432-4dcb-8bd9-28945642f085
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/68d5aac5-f889-4be3-b2da-6d5dbe46ba11/net/uplink0-mv/4724e3f8-e432-4dcb-8bd9-28945642f085
        ifindex: 19
        kind: macvlan
        linkmode: 0
        mac: 7e:5e:a4:ec:ce:4a
        master: null
        mtu: 1500
        name: uplicd1a-d2200b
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
        identity: tag:macvlan-47cdc9e9/68d5aac5-f889-4be3-b2da-6d5dbe46ba11/net/uplink0-mv/4724e3f8-e432-4dcb-8bd9-28945642f085
        link: uplicd1a-d2200b
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 1e:e6:c2:0d:9c:4f
      interfaceName: net1
      ips:
      - 198.18.1.105/24
    pool: sandbox
    shareID: 4724e3f8-e432-4dcb-8bd9-28945642f085
  reservedFor:
  - name: stable
    resource: pods
    uid: b9e3ddf2-d8e8-4538-b961-5811ce0f7f9c
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    dragoman.dev/network: lan
    dragoman.dev/selector: app=db
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1030'
  uid: c58781a9-12e3-4609-ae32-b5e8e0b77ff1
spec:
  clusterIP: None
  ipFamilies:
  - IPv4
  publishNotReadyAddresses: true
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 198.18.2.72
  conditions:
    ready: true
    serving: false
    terminating: false
  nodeName: sandbox
  targetRef:
    kind: Pod
    name: multus
    namespace: default
    uid: 97131acd-0f66-4111-a0c6-00b8e84523e8
kind: EndpointSlice
metadata:
  creationTimestamp: '2026-12-27T07:11:44Z'
  generation: 1
  labels:
    endpointslice.kubernetes.io/managed-by: endpoints.dragoman.dev
    kubernetes.io/service-name: lan
    service.kubernetes.io/headless: ''
  name: lan-6a677cd1-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Service
    name: lan
    uid: c58781a9-12e3-4609-ae32-b5e8e0b77ff1
  resourceVersion: '1125'
  uid: d370c3c7-c4e1-4f04-a841-a0795da6256b
ports: []
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2026-12-27T07:11:37Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-lan-ffe960de9f
  resourceVersion: '1134'
  uid: f3a422f5-2a17-47eb-9a84-2f4d629567ef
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
  - lastTransitionTime: '2026-12-27T07:11:38Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-27T07:11:38Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 252
  observedGeneration: 1
  size: 253
  unclaimed: 251
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: stable
  resourceVersion: '1133'
  uid: 52329291-ad41-4574-b683-3184f9976525
spec:
  network: blue
  ranges:
  - cidr: 198.18.1.0/24
    start: 198.18.1.10
  stable: true
status:
  conditions:
  - lastTransitionTime: '2026-12-27T07:11:35Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-27T07:11:35Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 244
  network: blue
  observedGeneration: 1
  size: 245
  unclaimed: 244
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2026-12-27T07:11:33Z'
  generation: 1
  name: storage
  resourceVersion: '1115'
  uid: 7a8c0a75-5d17-4d4e-abfd-693e21276179
spec:
  namespaces:
  - default
  ranges:
  - cidr: 198.51.100.0/29
    exclude:
    - 198.51.100.2
    gateway: 198.51.100.1
  routes:
  - destination: 10.1.0.0/16
    metric: 5
status:
  conditions:
  - lastTransitionTime: '2026-12-27T07:11:35Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-27T07:11:35Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 3
  observedGeneration: 1
  size: 4
  unclaimed: 3
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2026-12-27T07:11:40Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.stable.624c93b68244
  resourceVersion: '1102'
  uid: 2d665ee9-d447-48b0-a0b5-78690d9c43ce
spec:
  addresses:
  - 198.18.1.105@blue
  device: net/0
  lease: 2bf7b14c8ce82c30a60003d9cecf279a
  mac: 1e:e6:c2:0d:9c:4f
  namespace: default
  nodeName: sandbox
  nonce: b6857f6a22a82701
  owner:
    kind: ResourceClaim
    name: stable
  podName: stable
  podUID: b9e3ddf2-d8e8-4538-b961-5811ce0f7f9c
  pool: stable
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2026-12-27T07:11:40Z'
  generation: 1
  labels:
    dragoman.dev/holder: ef9e29090de1648f4147cd1b7c278171.named
    dragoman.dev/segment: 5b7714e1d96ce0b944fb99c9398282ba
  name: 198.18.1.105-32.blue
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.stable.624c93b68244
    uid: 2d665ee9-d447-48b0-a0b5-78690d9c43ce
  resourceVersion: '1099'
  uid: da6651f2-1931-4a18-9722-be53cb6157cd
spec:
  cidr: 198.18.1.105/32@blue
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2026-12-27T07:11:40Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.72-31
  resourceVersion: '1100'
  uid: 5adbaabb-c5d0-42f6-87d2-86c99b0d71e3
spec:
  cidr: 198.18.2.72/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2026-12-27T07:11:40Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.51.100.0-24
  name: 198.51.100.4-32
  resourceVersion: '1097'
  uid: 14c660e0-6346-4e19-b72a-74179379e303
spec:
  cidr: 198.51.100.4/32
  nodeName: sandbox
