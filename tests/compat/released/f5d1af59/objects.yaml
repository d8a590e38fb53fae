apiVersion: v1
kind: Node
metadata:
  creationTimestamp: '2026-12-30T11:00:54Z'
  generation: 1
  labels:
    example.com/zone: a
  name: sandbox
  resourceVersion: '1003'
  uid: acf717ba-0539-4f3d-8389-516c90fa296a
---
apiVersion: dragoman.dev/v1alpha1
kind: ClusterConfig
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: all
  resourceVersion: '1107'
  uid: 7828845d-4a2e-4161-bf0d-7e5b7f586abe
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
        - name: uplinked
        - name: bare
      macvlan:
        ifaces:
        - count: 16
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
      nodeTag:
        tags:
        - name: in-no-pool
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
  - lastTransitionTime: '2026-12-30T11:01:34Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2026-12-30T11:01:35Z'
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
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: sandbox
  resourceVersion: '1201'
  uid: ec7b2a37-5bc6-4325-9139-fc12cc346c25
spec:
  deviceManagerConfigs:
    bridge:
      bridges:
      - create: true
        name: local0
      - name: uplinked
      - name: bare
    macvlan:
      ifaces:
      - count: 16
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
    nodeTag:
      tags:
      - name: in-no-pool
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
  - lastTransitionTime: '2026-12-30T11:01:33Z'
    message: ''
    observedGeneration: 1
    reason: Applied
    status: 'True'
    type: Applied
  - lastTransitionTime: '2026-12-30T11:01:34Z'
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    observedGeneration: 1
    reason: DevicesNotOffered
    status: 'False'
    type: Healthy
  devices:
    discovered: 8
    inUse: 5
    published: 7
    unhealthy: 1
  observedGeneration: 1
  pools:
  - devices: 5
    inUse: 3
    name: all
    percentUsed: 29
    unhealthy: 1
  - devices: 2
    inUse: 2
    name: dragoman.dev/fragments
    percentUsed: 0
    unhealthy: 0
  problems:
  - advice: check the node's links with ip link, or correct the network's definition
      or deviceManagerConfigs
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    reason: DevicesNotOffered
  - advice: check the node's links with ip link, or correct the network's definition
      or deviceManagerConfigs
    message: 'PF ens1f0: the host has no PCI network interface of this name; check
      ifaces[].ifName'
    reason: DevicesNotOffered
  - advice: it recovers when that cause is gone; for a link, check the cable and ip
      link
    message: 'uplinked-port is unhealthy: bridge uplinked has no working uplink: eth9
      is down'
    reason: DeviceUnhealthy
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeReport
metadata:
  creationTimestamp: '2026-12-30T11:01:12Z'
  generation: 1
  name: sandbox.net.dragoman.dev
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: sandbox
    uid: acf717ba-0539-4f3d-8389-516c90fa296a
  resourceVersion: '1205'
  uid: 5f65db54-b936-44fd-9b7b-63cb7b27c2a0
spec:
  driver: net.dragoman.dev
  nodeName: sandbox
status:
  conditions:
  - lastTransitionTime: '2026-12-30T11:01:35Z'
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    observedGeneration: 0
    reason: DevicesNotOffered
    status: 'False'
    type: Healthy
  links:
  - bare
  - eth9
  - lo
  - local0
  - spare0
  - spare0-wire
  - uplink0
  - uplink0-wire
  - uplinked
  - wire9
  podUID: 11111111-1111-4111-8111-111111111111
  problems:
  - advice: check the node's links with ip link, or correct the network's definition
      or deviceManagerConfigs
    message: 'RX queues of ens2f0 are not offered: there is no such link'
    reason: DevicesNotOffered
  - advice: check the node's links with ip link, or correct the network's definition
      or deviceManagerConfigs
    message: 'PF ens1f0: the host has no PCI network interface of this name; check
      ifaces[].ifName'
    reason: DevicesNotOffered
  - advice: it recovers when that cause is gone; for a link, check the cable and ip
      link
    message: 'uplinked-port is unhealthy: bridge uplinked has no working uplink: eth9
      is down'
    reason: DeviceUnhealthy
  renewTime: '2026-12-30T11:01:46Z'
  unhealthy:
  - cause: 'bridge uplinked has no working uplink: eth9 is down'
    devices:
    - uplinked-port
  validSeconds: 360
  withheld:
  - cause: no pool matches it
    entries:
    - in-no-pool
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  annotations:
    k8s.v1.cni.cncf.io/nodeSelector: example.com/zone=a
    multus.dragoman.dev/status: 'Ready; ipam.routes: the default route over this link
      also takes the pod''s traffic to Services and cluster DNS; to keep that on eth0,
      annotate the definition with multus.dragoman.dev/keep-cluster-routes: "true"'
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1157'
  uid: 9f4bb5a2-6312-46bf-9a86-8673c72ba4a6
spec:
  config: '{"cniVersion": "1.0.0", "type": "macvlan", "master": "uplink0", "ipam":
    {"type": "whereabouts", "range": "198.18.2.0/24", "gateway": "198.18.2.1", "routes":
    [{"dst": "0.0.0.0/0"}]}}'
---
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  annotations:
    dragoman.dev/origin: network default/lan
    dragoman.dev/precedence: 2026-12-30T11:01:32Z default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default-lan-0f467acfac
  resourceVersion: '1069'
  uid: 2a594f4b-94db-4cf9-b7ee-140ac29f4277
spec:
  nodeSelector:
    matchLabels:
      example.com/zone: a
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
        - count: 1000
          mode: bridge
          name: macvlan-uplink0-b1e6cdab8c
          parentIfName: uplink0
          shared: true
      nodeTag:
        tags:
        - name: label-zone-a-3408214cc0
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: bridge
  resourceVersion: '1026'
  uid: 0f3694e0-64bc-4e34-b5cc-57df9052865a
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
        == "bridge" && device.attributes["net.dragoman.dev"].pool == "all" && device.attributes["net.dragoman.dev"].entry
        == "local0"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: cni
  resourceVersion: '1024'
  uid: 4ef5da73-c199-4365-b096-82623ce5cce2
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
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: dhcp
  resourceVersion: '1022'
  uid: 33cc7c95-540e-4d3c-8291-d0451ac3f198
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
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: guest
  resourceVersion: '1029'
  uid: 08dd883e-d7bd-4f38-989a-785a67c59d6b
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addressFrom:
          pool: guests
        ipamClaim:
          name: web.lan
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  annotations:
    dragoman.dev/origin: network default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2026-12-30T11:01:38Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.default.lan
  resourceVersion: '1149'
  uid: 99f7670e-3cec-4531-9fb2-bb86c66cbeea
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
  annotations:
    dragoman.dev/origin: network default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2026-12-30T11:01:38Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus.nodes-default-lan-0b04ce2dbb
  resourceVersion: '1148'
  uid: 16b33f7e-42db-4c08-afe7-8b660e9887bb
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && has(device.attributes["net.dragoman.dev"].deviceManager)
        && device.attributes["net.dragoman.dev"].deviceManager == "nodeTag" && has(device.attributes["net.dragoman.dev"].entry)
        && device.attributes["net.dragoman.dev"].entry == "label-zone-a-3408214cc0"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: nic
  resourceVersion: '1025'
  uid: 1d304452-b8bd-456e-a36a-6565ffc51baa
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
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: pool
  resourceVersion: '1023'
  uid: 759cefc3-4290-410b-b94c-a2a510dae3e4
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
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: reached
  resourceVersion: '1027'
  uid: 83ebde12-b6d1-4859-bf97-371688cabed3
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        addresses:
        - 198.18.5.5/24
        - 2001:db8:2::5/64
        linkPlugins:
          group:
            id: 7
          nodeAccess:
            enabled: true
        podIfName: net1
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan" && device.attributes["net.dragoman.dev"].pool == "all"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: stable
  resourceVersion: '1028'
  uid: 18b54f70-48f3-44d9-99a7-741c8867ff88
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
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: bridge
  namespace: default
  resourceVersion: '1038'
  uid: 8c1421d1-b664-4953-b38a-99afb6a11fcb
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
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: cni
  namespace: default
  resourceVersion: '1034'
  uid: 3229af11-4180-43a1-99be-b4ea2477710e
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
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: dhcp
  namespace: default
  resourceVersion: '1030'
  uid: 4d28eddf-826b-41d4-a7d6-197716f0fd3c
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
  creationTimestamp: '2026-12-30T11:01:39Z'
  generation: 1
  name: guest
  namespace: default
  resourceVersion: '1170'
  uid: 6e8057dd-5f20-4de3-8355-2c22bc67fabc
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: guest
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: a56dc32c730f20a86674
    multus.dragoman.dev/networks: lan
  creationTimestamp: '2026-12-30T11:01:38Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: multus-1333281795956652
  namespace: default
  resourceVersion: '1151'
  uid: 4a25326d-9e31-4bd7-aba8-343962530819
spec:
  metadata:
    annotations:
      multus.dragoman.dev/claim-hash: a56dc32c730f20a86674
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
      - exactly:
          deviceClassName: multus.nodes-default-lan-0b04ce2dbb
        name: node1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: nic
  namespace: default
  resourceVersion: '1036'
  uid: 38345049-e8f1-4011-8607-ff39b42c45f5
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
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: pool
  namespace: default
  resourceVersion: '1032'
  uid: ce6d7b7f-eadf-412e-bab4-c5a582005f6c
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: pool
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: reached
  namespace: default
  resourceVersion: '1040'
  uid: a732d03f-cb9f-46cb-8a03-e8d71d81d610
spec:
  spec:
    devices:
      requests:
      - exactly:
          deviceClassName: reached
        name: net
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 2
  name: bridge
  namespace: default
  resourceVersion: '1127'
  uid: de50070f-8376-4d7c-8dfa-791cdf7705f1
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
      - health: Healthy
        resourceID: net.dragoman.dev/device=3230f600-f85c-4f01-b14a-d4f2bdec7c82.net.local0-port.ce5a17ac-e1f0-47f2-8c96-e25a1e9e2871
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
    resourceClaimName: bridge-nic-f36c1
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 2
  name: cni
  namespace: default
  resourceVersion: '1134'
  uid: 6962d64b-059e-4a6c-9649-97c674332638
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
      - health: Healthy
        resourceID: net.dragoman.dev/device=64b46c10-c0c4-487e-8c38-3bcd00fa9dab.net.uplink0-mv.76f04962-2c57-44fd-b5af-9605b44f7bf7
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
    resourceClaimName: cni-nic-e8178
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 2
  name: dhcp
  namespace: default
  resourceVersion: '1131'
  uid: 528d4d55-75e2-4f1f-9fdb-76c2bed9fe61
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
        resourceID: net.dragoman.dev/device=bfcadbc5-31ed-44a6-bf33-237a87a28e67.net.uplink0-mv.7305c49c-9286-4fdb-8359-261a47f23244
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
    resourceClaimName: dhcp-nic-5854f
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.9\"\
      \n        ],\n        \"mac\": \"f6:32:a3:45:7d:4c\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"net1\",\n        \"ips\": [\n            \"198.18.2.172\"\
      \n        ],\n        \"mac\": \"e6:0a:5f:55:dc:24\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"198.18.2.1\"\n        ],\n        \"\
      dns\": {}\n    }\n]"
    k8s.v1.cni.cncf.io/networks: lan
    multus.dragoman.dev/networks: lan
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 2
  labels:
    app: db
    multus.dragoman.dev/converted: 'true'
  name: multus
  namespace: default
  resourceVersion: '1168'
  uid: 9e4d5b79-2669-4787-958b-47c08de79730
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
        resourceID: net.dragoman.dev/device=ba75bc7f-a933-498f-9722-0641986ac0aa.net1.macvlan-uplink0-b1e6cdab8c-mv.1f670b21-abc5-4cff-be5c-92c1bc648ad0
      - health: Healthy
        resourceID: net.dragoman.dev/device=ba75bc7f-a933-498f-9722-0641986ac0aa.node1.label-zone-a-3408214cc0.5f6d9efb-e6d6-4385-8113-f97624b2666b
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.9
  podIPs:
  - ip: 10.244.0.9
  resourceClaimStatuses:
  - name: multus
    resourceClaimName: multus-multus-24ff0
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 2
  name: nic
  namespace: default
  resourceVersion: '1147'
  uid: b9b6cbc8-aab7-4a8b-b0e6-e31030e620aa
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
        message: the netdev manager cannot check it while it is inside a pod
        resourceID: net.dragoman.dev/device=454913b2-6a42-47e0-86e1-f32d88bbb47e.net.nic-spare0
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
    resourceClaimName: nic-nic-55d89
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 2
  name: pool
  namespace: default
  resourceVersion: '1140'
  uid: 7e7517bd-d1d5-4821-8b79-f9e55e8a4e39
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
        resourceID: net.dragoman.dev/device=a473eebc-a55f-4511-876c-e8fe48d77008.net.uplink0-mv.9a5ab5d2-a8bf-4072-b1ab-6d38d5300cf1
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
  - name: nic
    resourceClaimName: pool-nic-46259
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 2
  name: reached
  namespace: default
  resourceVersion: '1137'
  uid: 286beaf5-4b7e-408b-9450-70c38784e5fb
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
    resourceClaimTemplateName: reached
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/device=9a485ea8-777c-4fb3-8d49-c5e287cc6ada.net.uplink0-mv.0c99448c-4fdd-454c-bdb0-3bce576f481a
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
    resourceClaimName: reached-nic-a8928
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-30T11:01:39Z'
  generation: 2
  name: source
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1187'
  uid: 23a185d7-3947-4591-8bf8-367f37fc18e0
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
        resourceID: net.dragoman.dev/device=b32f770f-be12-455a-b13d-e898123667ab.net.uplink0-mv.2a93ae17-ee85-4ebb-96cd-6c83bc81136d
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.10
  podIPs:
  - ip: 10.244.0.10
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: source-nic-d730d
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 2
  name: stable
  namespace: default
  resourceVersion: '1146'
  uid: 1d30b007-16b6-4d1c-8a16-5adbec15db1c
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
        resourceID: net.dragoman.dev/device=ef24376c-27df-4ac7-ab96-83f27e267370.net.uplink0-mv.dae7e697-fc01-4d91-9214-e8585d0170e4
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
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-30T11:01:39Z'
  generation: 2
  name: target
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachineInstance
    name: web
    uid: VirtualMachineInstance
  resourceVersion: '1199'
  uid: 7af15b74-2eda-4ce3-8401-68345fc7bd6a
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
        resourceID: net.dragoman.dev/device=086e52d3-6bfd-451a-9e13-9efe89b916cb.net.uplink0-mv.29ac8de1-9719-4442-ad62-61a2848320a1
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.11
  podIPs:
  - ip: 10.244.0.11
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: target-nic-1cd6e
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T11:01:32Z'
  generateName: bridge-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"local0-port","shareID":"ce5a17ac-e1f0-47f2-8c96-e25a1e9e2871"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: bridge-nic-f36c1
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: bridge
    uid: de50070f-8376-4d7c-8dfa-791cdf7705f1
  resourceVersion: '1112'
  uid: 3230f600-f85c-4f01-b14a-d4f2bdec7c82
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
        shareID: ce5a17ac-e1f0-47f2-8c96-e25a1e9e2871
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T11:01:35Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T11:01:35Z'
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
          hasUplink:
            bool: false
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
          mac: 02:d9:40:14:72:e8
          state:
            name: loca00fe-8ac004
            tag: bridge-411849ac/3230f600-f85c-4f01-b14a-d4f2bdec7c82/net/local0-port/ce5a17ac-e1f0-47f2-8c96-e25a1e9e2871
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-tgxt6id9/netns/cni-bfff3782-517d-4966-ac36-6deebd96cbc5
        netnsCookie: 7:4026533328
        podName: bridge
        podNamespace: default
        podUID: de50070f-8376-4d7c-8dfa-791cdf7705f1
        sandbox: 08a59e7f49124379956e7379c8e46ccc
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
        name: loca00fe-8ac004
        tag: bridge-411849ac/3230f600-f85c-4f01-b14a-d4f2bdec7c82/net/local0-port/ce5a17ac-e1f0-47f2-8c96-e25a1e9e2871
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/local0-port
      manager: bridge
      plan:
        name: loca00fe-8ac004
        tag: bridge-411849ac/3230f600-f85c-4f01-b14a-d4f2bdec7c82/net/local0-port/ce5a17ac-e1f0-47f2-8c96-e25a1e9e2871
      pluginVersion: 0.1.2
      pool: all
      private:
        create: true
        vlans: []
      shareID: ce5a17ac-e1f0-47f2-8c96-e25a1e9e2871
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/3230f600-f85c-4f01-b14a-d4f2bdec7c82/net/local0-port/ce5a17ac-e1f0-47f2-8c96-e25a1e9e2871
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/3230f600-f85c-4f01-b14a-d4f2bdec7c82/net/local0-port/ce5a17ac-e1f0-47f2-8c96-e25a1e9e2871
        ifindex: 12
        kind: veth
        linkmode: 0
        mac: 02:d9:40:14:72:e8
        master: null
        mtu: 1500
        name: loca00fe-8ac004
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
        identity: tag:bridge-411849ac/3230f600-f85c-4f01-b14a-d4f2bdec7c82/net/local0-port/ce5a17ac-e1f0-47f2-8c96-e25a1e9e2871
        link: loca00fe-8ac004
    device: local0-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:d9:40:14:72:e8
      interfaceName: net1
      ips:
      - 198.18.3.2/24
    pool: sandbox
    shareID: ce5a17ac-e1f0-47f2-8c96-e25a1e9e2871
  reservedFor:
  - name: bridge
    resource: pods
    uid: de50070f-8376-4d7c-8dfa-791cdf7705f1
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T11:01:32Z'
  generateName: cni-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"76f04962-2c57-44fd-b5af-9605b44f7bf7"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cni-nic-e8178
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cni
    uid: 6962d64b-059e-4a6c-9649-97c674332638
  resourceVersion: '1117'
  uid: 64b46c10-c0c4-487e-8c38-3bcd00fa9dab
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
        shareID: 76f04962-2c57-44fd-b5af-9605b44f7bf7
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T11:01:35Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T11:01:35Z'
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
        shared: false
        state:
          args: IgnoreUnknown=1;K8S_POD_NAMESPACE=default;K8S_POD_NAME=cni;K8S_POD_UID=6962d64b-059e-4a6c-9649-97c674332638;K8S_POD_INFRA_CONTAINER_ID=05bd43e6e80f1717f3663f2d94ea959b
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
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 203.0.113.2/24
          mac: 1e:05:4e:10:fb:dd
          state:
            name: upli8d4d-0f2f0d
            tag: macvlan-47cdc9e9/64b46c10-c0c4-487e-8c38-3bcd00fa9dab/net/uplink0-mv/76f04962-2c57-44fd-b5af-9605b44f7bf7
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-tgxt6id9/netns/cni-09027513-1453-4da4-838c-015673dc907c
        netnsCookie: 7:4026533456
        podName: cni
        podNamespace: default
        podUID: 6962d64b-059e-4a6c-9649-97c674332638
        sandbox: b2c46c6f5ff14b2fb611ed9eae7262ab
      config:
        addressFrom:
          cni: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli8d4d-0f2f0d
        tag: macvlan-47cdc9e9/64b46c10-c0c4-487e-8c38-3bcd00fa9dab/net/uplink0-mv/76f04962-2c57-44fd-b5af-9605b44f7bf7
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli8d4d-0f2f0d
        tag: macvlan-47cdc9e9/64b46c10-c0c4-487e-8c38-3bcd00fa9dab/net/uplink0-mv/76f04962-2c57-44fd-b5af-9605b44f7bf7
      pluginVersion: 0.1.2
      pool: all
      selectedByName: true
      shareID: 76f04962-2c57-44fd-b5af-9605b44f7bf7
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/64b46c10-c0c4-487e-8c38-3bcd00fa9dab/net/uplink0-mv/76f04962-2c57-44fd-b5af-9605b44f7bf7
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/64b46c10-c0c4-487e-8c38-3bcd00fa9dab/net/uplink0-mv/76f04962-2c57-44fd-b5af-9605b44f7bf7
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: 1e:05:4e:10:fb:dd
        master: null
        mtu: 1500
        name: upli8d4d-0f2f0d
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
        identity: tag:macvlan-47cdc9e9/64b46c10-c0c4-487e-8c38-3bcd00fa9dab/net/uplink0-mv/76f04962-2c57-44fd-b5af-9605b44f7bf7
        link: upli8d4d-0f2f0d
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 1e:05:4e:10:fb:dd
      interfaceName: net1
      ips:
      - 203.0.113.2/24
    pool: sandbox
    shareID: 76f04962-2c57-44fd-b5af-9605b44f7bf7
  reservedFor:
  - name: cni
    resource: pods
    uid: 6962d64b-059e-4a6c-9649-97c674332638
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T11:01:32Z'
  generateName: dhcp-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"7305c49c-9286-4fdb-8359-261a47f23244"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: dhcp-nic-5854f
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: dhcp
    uid: 528d4d55-75e2-4f1f-9fdb-76c2bed9fe61
  resourceVersion: '1116'
  uid: bfcadbc5-31ed-44a6-bf33-237a87a28e67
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
        shareID: 7305c49c-9286-4fdb-8359-261a47f23244
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T11:01:35Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T11:01:35Z'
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
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 192.0.2.50/24
          mac: fe:d0:ba:6f:c5:99
          state:
            name: uplibdde-5ce478
            tag: macvlan-47cdc9e9/bfcadbc5-31ed-44a6-bf33-237a87a28e67/net/uplink0-mv/7305c49c-9286-4fdb-8359-261a47f23244
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-tgxt6id9/netns/cni-364aa0ab-ce92-437e-85fe-04fcd5d29749
        netnsCookie: 7:4026533393
        podName: dhcp
        podNamespace: default
        podUID: 528d4d55-75e2-4f1f-9fdb-76c2bed9fe61
        sandbox: a9809f88e0934d08a89efde7026af8cb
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
        name: uplibdde-5ce478
        tag: macvlan-47cdc9e9/bfcadbc5-31ed-44a6-bf33-237a87a28e67/net/uplink0-mv/7305c49c-9286-4fdb-8359-261a47f23244
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplibdde-5ce478
        tag: macvlan-47cdc9e9/bfcadbc5-31ed-44a6-bf33-237a87a28e67/net/uplink0-mv/7305c49c-9286-4fdb-8359-261a47f23244
      pluginVersion: 0.1.2
      pool: all
      selectedByName: true
      shareID: 7305c49c-9286-4fdb-8359-261a47f23244
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/bfcadbc5-31ed-44a6-bf33-237a87a28e67/net/uplink0-mv/7305c49c-9286-4fdb-8359-261a47f23244
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/bfcadbc5-31ed-44a6-bf33-237a87a28e67/net/uplink0-mv/7305c49c-9286-4fdb-8359-261a47f23244
        ifindex: 15
        kind: macvlan
        linkmode: 0
        mac: fe:d0:ba:6f:c5:99
        master: null
        mtu: 1500
        name: uplibdde-5ce478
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
        identity: tag:macvlan-47cdc9e9/bfcadbc5-31ed-44a6-bf33-237a87a28e67/net/uplink0-mv/7305c49c-9286-4fdb-8359-261a47f23244
        link: uplibdde-5ce478
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: fe:d0:ba:6f:c5:99
      interfaceName: net1
      ips:
      - 192.0.2.50/24
    pool: sandbox
    shareID: 7305c49c-9286-4fdb-8359-261a47f23244
  reservedFor:
  - name: dhcp
    resource: pods
    uid: 528d4d55-75e2-4f1f-9fdb-76c2bed9fe61
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    multus.dragoman.dev/claim-hash: a56dc32c730f20a86674
    resource.kubernetes.io/pod-claim-name: multus
  creationTimestamp: '2026-12-30T11:01:38Z'
  generateName: multus-multus-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"label-zone-a-3408214cc0","shareID":"5f6d9efb-e6d6-4385-8113-f97624b2666b"}
          : {}
          ? k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"macvlan-uplink0-b1e6cdab8c-mv","shareID":"1f670b21-abc5-4cff-be5c-92c1bc648ad0"}
          : {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: multus-multus-24ff0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: multus
    uid: 9e4d5b79-2669-4787-958b-47c08de79730
  resourceVersion: '1165'
  uid: ba75bc7f-a933-498f-9722-0641986ac0aa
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
    - exactly:
        deviceClassName: multus.nodes-default-lan-0b04ce2dbb
      name: node1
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
        requests:
        - net1
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            podIfName: net1
        requests:
        - net1
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: macvlan-uplink0-b1e6cdab8c-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net1
        shareID: 1f670b21-abc5-4cff-be5c-92c1bc648ad0
      - consumedCapacity:
          claims: '1'
        device: label-zone-a-3408214cc0
        driver: net.dragoman.dev
        pool: sandbox
        request: node1
        shareID: 5f6d9efb-e6d6-4385-8113-f97624b2666b
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T11:01:38Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T11:01:39Z'
      message: attached to pod default/multus
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.2.172/24
        detect_conflicts: false
        gateways:
        - 198.18.2.1
        mac: null
        needs_link: false
        routes: []
        shared: false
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
          - 198.18.2.172/24
          mac: e6:0a:5f:55:dc:24
          state:
            name: macv26c6-2cfa80
            tag: macvlan-47cdc9e9/ba75bc7f-a933-498f-9722-0641986ac0aa/net1/macvlan-uplink0-b1e6cdab8c-mv/1f670b21-abc5-4cff-be5c-92c1bc648ad0
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-tgxt6id9/netns/cni-527119a7-1472-4bd2-8194-5ebbddd7245b
        netnsCookie: 7:4026533729
        podName: multus
        podNamespace: default
        podUID: 9e4d5b79-2669-4787-958b-47c08de79730
        sandbox: 997f9cf88f154763877f280e834dca47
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
        name: macv26c6-2cfa80
        tag: macvlan-47cdc9e9/ba75bc7f-a933-498f-9722-0641986ac0aa/net1/macvlan-uplink0-b1e6cdab8c-mv/1f670b21-abc5-4cff-be5c-92c1bc648ad0
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/macvlan-uplink0-b1e6cdab8c-mv
      manager: macvlan
      plan:
        name: macv26c6-2cfa80
        tag: macvlan-47cdc9e9/ba75bc7f-a933-498f-9722-0641986ac0aa/net1/macvlan-uplink0-b1e6cdab8c-mv/1f670b21-abc5-4cff-be5c-92c1bc648ad0
      pluginVersion: 0.1.2
      pool: dragoman.dev/fragments
      shareID: 1f670b21-abc5-4cff-be5c-92c1bc648ad0
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/ba75bc7f-a933-498f-9722-0641986ac0aa/net1/macvlan-uplink0-b1e6cdab8c-mv/1f670b21-abc5-4cff-be5c-92c1bc648ad0
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/ba75bc7f-a933-498f-9722-0641986ac0aa/net1/macvlan-uplink0-b1e6cdab8c-mv/1f670b21-abc5-4cff-be5c-92c1bc648ad0
        ifindex: 27
        kind: macvlan
        linkmode: 0
        mac: e6:0a:5f:55:dc:24
        master: null
        mtu: 1500
        name: macv26c6-2cfa80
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
        identity: tag:macvlan-47cdc9e9/ba75bc7f-a933-498f-9722-0641986ac0aa/net1/macvlan-uplink0-b1e6cdab8c-mv/1f670b21-abc5-4cff-be5c-92c1bc648ad0
        link: macv26c6-2cfa80
    device: macvlan-uplink0-b1e6cdab8c-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: e6:0a:5f:55:dc:24
      interfaceName: net1
      ips:
      - 198.18.2.172/24
    pool: sandbox
    shareID: 1f670b21-abc5-4cff-be5c-92c1bc648ad0
  - conditions:
    - lastTransitionTime: '2026-12-30T11:01:38Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T11:01:38Z'
      message: containers can open it
      reason: Available
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: label-zone-a-3408214cc0
        capacity:
          claims:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: 1M
      apiVersion: status.dragoman.dev/v1
      config: {}
      consumedCapacity:
        claims: '1'
      device: {}
      distribution: dragoman-multus
      hostLink: null
      identity: tag:nodeTag/label-zone-a-3408214cc0
      linkSource: none
      manager: nodeTag
      plan: {}
      pluginVersion: 0.1.2
      pool: dragoman.dev/fragments
      shareID: 5f6d9efb-e6d6-4385-8113-f97624b2666b
      target: null
    device: label-zone-a-3408214cc0
    driver: net.dragoman.dev
    pool: sandbox
    shareID: 5f6d9efb-e6d6-4385-8113-f97624b2666b
  reservedFor:
  - name: multus
    resource: pods
    uid: 9e4d5b79-2669-4787-958b-47c08de79730
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T11:01:32Z'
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
  name: nic-nic-55d89
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: nic
    uid: b9b6cbc8-aab7-4a8b-b0e6-e31030e620aa
  resourceVersion: '1111'
  uid: 454913b2-6a42-47e0-86e1-f32d88bbb47e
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
    - lastTransitionTime: '2026-12-30T11:01:35Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T11:01:35Z'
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
            string: 3e:2d:45:ab:9d:c4
          mtu:
            int: 1400
          rdma:
            bool: false
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips: []
          mac: 3e:2d:45:ab:9d:c4
          state: {}
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-tgxt6id9/netns/cni-a108dfbd-012c-41ef-ba6b-51b835db55c1
        netnsCookie: 7:4026533263
        podName: nic
        podNamespace: default
        podUID: b9b6cbc8-aab7-4a8b-b0e6-e31030e620aa
        sandbox: 757bb9aeb88d4d9c947a1b8b5bee236f
      config:
        mtu: 1300
        podIfName: net1
      device: {}
      distribution: dragoman-netdev
      hostLink: spare0
      identity: mac:3e:2d:45:ab:9d:c4
      manager: netdev
      plan: {}
      pluginVersion: 0.1.2
      pool: all
      selectedByName: true
      snapshot:
        addresses:
        - address: 198.18.0.1
          cacheinfo:
            cstamp: 102185
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 102185
          family: 2
          flags: 128
          index: 6
          label: spare0
          local: 198.18.0.1
          prefixlen: 24
          scope: 0
        - address: 2001:db8:1::1
          cacheinfo:
            cstamp: 102185
            ifa_preferred: 4294967295
            ifa_valid: 4294967295
            tstamp: 102185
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
        identity: mac:3e:2d:45:ab:9d:c4
        ifindex: 6
        kind: veth
        linkmode: 0
        mac: 3e:2d:45:ab:9d:c4
        master: null
        mtu: 1400
        name: spare0
        neighbours:
        - cacheinfo:
            ndm_confirmed: 4042
            ndm_refcnt: 0
            ndm_updated: 4042
            ndm_used: 4042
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
        identity: mac:3e:2d:45:ab:9d:c4
        link: spare0
    device: nic-spare0
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 3e:2d:45:ab:9d:c4
      interfaceName: net1
    pool: sandbox
  reservedFor:
  - name: nic
    resource: pods
    uid: b9b6cbc8-aab7-4a8b-b0e6-e31030e620aa
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T11:01:32Z'
  generateName: pool-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"9a5ab5d2-a8bf-4072-b1ab-6d38d5300cf1"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: pool-nic-46259
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: pool
    uid: 7e7517bd-d1d5-4821-8b79-f9e55e8a4e39
  resourceVersion: '1122'
  uid: a473eebc-a55f-4511-876c-e8fe48d77008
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
        shareID: 9a5ab5d2-a8bf-4072-b1ab-6d38d5300cf1
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T11:01:36Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T11:01:36Z'
      message: attached to pod default/pool
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.51.100.6/29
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
        shared: false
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
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 198.51.100.6/29
          mac: 4a:45:09:ee:74:3e
          state:
            name: upli72f1-d5a5ee
            tag: macvlan-47cdc9e9/a473eebc-a55f-4511-876c-e8fe48d77008/net/uplink0-mv/9a5ab5d2-a8bf-4072-b1ab-6d38d5300cf1
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-tgxt6id9/netns/cni-36bb0393-0c7d-4706-b86f-bbc0541e0650
        netnsCookie: 7:4026533589
        podName: pool
        podNamespace: default
        podUID: 7e7517bd-d1d5-4821-8b79-f9e55e8a4e39
        sandbox: 0cf54d3b8af448bdb3b766f6e5e1439f
      config:
        addressFrom:
          pool: storage
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli72f1-d5a5ee
        tag: macvlan-47cdc9e9/a473eebc-a55f-4511-876c-e8fe48d77008/net/uplink0-mv/9a5ab5d2-a8bf-4072-b1ab-6d38d5300cf1
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli72f1-d5a5ee
        tag: macvlan-47cdc9e9/a473eebc-a55f-4511-876c-e8fe48d77008/net/uplink0-mv/9a5ab5d2-a8bf-4072-b1ab-6d38d5300cf1
      pluginVersion: 0.1.2
      pool: all
      selectedByName: true
      shareID: 9a5ab5d2-a8bf-4072-b1ab-6d38d5300cf1
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/a473eebc-a55f-4511-876c-e8fe48d77008/net/uplink0-mv/9a5ab5d2-a8bf-4072-b1ab-6d38d5300cf1
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/a473eebc-a55f-4511-876c-e8fe48d77008/net/uplink0-mv/9a5ab5d2-a8bf-4072-b1ab-6d38d5300cf1
        ifindex: 19
        kind: macvlan
        linkmode: 0
        mac: 4a:45:09:ee:74:3e
        master: null
        mtu: 1500
        name: upli72f1-d5a5ee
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
        identity: tag:macvlan-47cdc9e9/a473eebc-a55f-4511-876c-e8fe48d77008/net/uplink0-mv/9a5ab5d2-a8bf-4072-b1ab-6d38d5300cf1
        link: upli72f1-d5a5ee
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 4a:45:09:ee:74:3e
      interfaceName: net1
      ips:
      - 198.51.100.6/29
    pool: sandbox
    shareID: 9a5ab5d2-a8bf-4072-b1ab-6d38d5300cf1
  reservedFor:
  - name: pool
    resource: pods
    uid: 7e7517bd-d1d5-4821-8b79-f9e55e8a4e39
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T11:01:32Z'
  generateName: reached-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"0c99448c-4fdd-454c-bdb0-3bce576f481a"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: reached-nic-a8928
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: reached
    uid: 286beaf5-4b7e-408b-9450-70c38784e5fb
  resourceVersion: '1118'
  uid: 9a485ea8-777c-4fb3-8d49-c5e287cc6ada
spec:
  devices:
    requests:
    - exactly:
        deviceClassName: reached
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 198.18.5.5/24
            - 2001:db8:2::5/64
            linkPlugins:
              group:
                id: 7
              nodeAccess:
                enabled: true
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 0c99448c-4fdd-454c-bdb0-3bce576f481a
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T11:01:35Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T11:01:35Z'
      message: attached to pod default/reached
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
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 198.18.5.5/24
          - 2001:db8:2::5/64
          mac: 5a:41:c3:b3:2e:19
          state:
            name: uplif67e-e1baa6
            tag: macvlan-47cdc9e9/9a485ea8-777c-4fb3-8d49-c5e287cc6ada/net/uplink0-mv/0c99448c-4fdd-454c-bdb0-3bce576f481a
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        - pending: false
          plan:
            group: 0
          type: group
        - pending: false
          plan:
            parent: 3
          type: nodeAccess
        netns: /tmp/dragoman-tgxt6id9/netns/cni-f77f2ce6-0f10-41f4-bf6b-f725827d9e77
        netnsCookie: 7:4026533524
        podName: reached
        podNamespace: default
        podUID: 286beaf5-4b7e-408b-9450-70c38784e5fb
        sandbox: 0de611c28c114a2d9ca6441554814629
      config:
        addresses:
        - 198.18.5.5/24
        - 2001:db8:2::5/64
        linkPlugins:
          group:
            id: 7
          nodeAccess:
            enabled: true
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: uplif67e-e1baa6
        tag: macvlan-47cdc9e9/9a485ea8-777c-4fb3-8d49-c5e287cc6ada/net/uplink0-mv/0c99448c-4fdd-454c-bdb0-3bce576f481a
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplif67e-e1baa6
        tag: macvlan-47cdc9e9/9a485ea8-777c-4fb3-8d49-c5e287cc6ada/net/uplink0-mv/0c99448c-4fdd-454c-bdb0-3bce576f481a
      pluginVersion: 0.1.2
      pool: all
      selectedByName: true
      shareID: 0c99448c-4fdd-454c-bdb0-3bce576f481a
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/9a485ea8-777c-4fb3-8d49-c5e287cc6ada/net/uplink0-mv/0c99448c-4fdd-454c-bdb0-3bce576f481a
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/9a485ea8-777c-4fb3-8d49-c5e287cc6ada/net/uplink0-mv/0c99448c-4fdd-454c-bdb0-3bce576f481a
        ifindex: 16
        kind: macvlan
        linkmode: 0
        mac: 5a:41:c3:b3:2e:19
        master: null
        mtu: 1500
        name: uplif67e-e1baa6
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
        identity: tag:macvlan-47cdc9e9/9a485ea8-777c-4fb3-8d49-c5e287cc6ada/net/uplink0-mv/0c99448c-4fdd-454c-bdb0-3bce576f481a
        link: uplif67e-e1baa6
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 5a:41:c3:b3:2e:19
      interfaceName: net1
      ips:
      - 198.18.5.5/24
      - 2001:db8:2::5/64
    pool: sandbox
    shareID: 0c99448c-4fdd-454c-bdb0-3bce576f481a
  reservedFor:
  - name: reached
    resource: pods
    uid: 286beaf5-4b7e-408b-9450-70c38784e5fb
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T11:01:39Z'
  generateName: source-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"2a93ae17-ee85-4ebb-96cd-6c83bc81136d"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: source-nic-d730d
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: source
    uid: 23a185d7-3947-4591-8bf8-367f37fc18e0
  resourceVersion: '1194'
  uid: b32f770f-be12-455a-b13d-e898123667ab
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
            ipamClaim:
              name: web.lan
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 2a93ae17-ee85-4ebb-96cd-6c83bc81136d
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T11:01:39Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T11:01:39Z'
      message: attached to pod default/source
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.77/24
        - 2001:db8:4:0:6916:8a8d:c939:623/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: false
        state:
          pool: guests
          reservation: default.web.lan.5f94717a2fa5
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
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 198.18.4.77/24
          - 2001:db8:4:0:6916:8a8d:c939:623/64
          mac: da:88:5f:78:a8:12
          state:
            name: uplic7a6-ed2bb1
            tag: macvlan-47cdc9e9/b32f770f-be12-455a-b13d-e898123667ab/net/uplink0-mv/2a93ae17-ee85-4ebb-96cd-6c83bc81136d
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-tgxt6id9/netns/cni-6a254aff-82dc-421e-9855-1298a61ac820
        netnsCookie: 7:4026533796
        podName: source
        podNamespace: default
        podUID: 23a185d7-3947-4591-8bf8-367f37fc18e0
        sandbox: 261a31ab075c4dd1bbf6fbc343a48ed0
      config:
        addressFrom:
          pool: guests
        ipamClaim:
          name: web.lan
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: uplic7a6-ed2bb1
        tag: macvlan-47cdc9e9/b32f770f-be12-455a-b13d-e898123667ab/net/uplink0-mv/2a93ae17-ee85-4ebb-96cd-6c83bc81136d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplic7a6-ed2bb1
        tag: macvlan-47cdc9e9/b32f770f-be12-455a-b13d-e898123667ab/net/uplink0-mv/2a93ae17-ee85-4ebb-96cd-6c83bc81136d
      pluginVersion: 0.1.2
      pool: all
      selectedByName: true
      shareID: 2a93ae17-ee85-4ebb-96cd-6c83bc81136d
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/b32f770f-be12-455a-b13d-e898123667ab/net/uplink0-mv/2a93ae17-ee85-4ebb-96cd-6c83bc81136d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/b32f770f-be12-455a-b13d-e898123667ab/net/uplink0-mv/2a93ae17-ee85-4ebb-96cd-6c83bc81136d
        ifindex: 29
        kind: macvlan
        linkmode: 0
        mac: da:88:5f:78:a8:12
        master: null
        mtu: 1500
        name: uplic7a6-ed2bb1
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
        identity: tag:macvlan-47cdc9e9/b32f770f-be12-455a-b13d-e898123667ab/net/uplink0-mv/2a93ae17-ee85-4ebb-96cd-6c83bc81136d
        link: uplic7a6-ed2bb1
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: da:88:5f:78:a8:12
      interfaceName: net1
      ips:
      - 198.18.4.77/24
      - 2001:db8:4:0:6916:8a8d:c939:623/64
    pool: sandbox
    shareID: 2a93ae17-ee85-4ebb-96cd-6c83bc81136d
  reservedFor:
  - name: source
    resource: pods
    uid: 23a185d7-3947-4591-8bf8-367f37fc18e0
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"dae7e697-fc01-4d91-9214-e8585d0170e4"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: stable
  namespace: default
  resourceVersion: '1128'
  uid: ef24376c-27df-4ac7-ab96-83f27e267370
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
        shareID: dae7e697-fc01-4d91-9214-e8585d0170e4
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T11:01:36Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T11:01:36Z'
      message: attached to pod default/stable
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.1.207/24
        detect_conflicts: false
        gateways: []
        mac: 6a:c0:cf:5b:b7:8f
        needs_link: false
        routes: []
        shared: false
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
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 198.18.1.207/24
          mac: 6a:c0:cf:5b:b7:8f
          state:
            name: upli1fa6-57a8f7
            tag: macvlan-47cdc9e9/ef24376c-27df-4ac7-ab96-83f27e267370/net/uplink0-mv/dae7e697-fc01-4d91-9214-e8585d0170e4
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-tgxt6id9/netns/cni-dc0da020-d1a6-4407-824f-c2a1c490e664
        netnsCookie: 7:4026533261
        podName: stable
        podNamespace: default
        podUID: 1d30b007-16b6-4d1c-8a16-5adbec15db1c
        sandbox: 3fab4de348794f6c9b797197ba7a4284
      config:
        addressFrom:
          pool: stable
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli1fa6-57a8f7
        tag: macvlan-47cdc9e9/ef24376c-27df-4ac7-ab96-83f27e267370/net/uplink0-mv/dae7e697-fc01-4d91-9214-e8585d0170e4
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli1fa6-57a8f7
        tag: macvlan-47cdc9e9/ef24376c-27df-4ac7-ab96-83f27e267370/net/uplink0-mv/dae7e697-fc01-4d91-9214-e8585d0170e4
      pluginVersion: 0.1.2
      pool: all
      selectedByName: true
      shareID: dae7e697-fc01-4d91-9214-e8585d0170e4
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/ef24376c-27df-4ac7-ab96-83f27e267370/net/uplink0-mv/dae7e697-fc01-4d91-9214-e8585d0170e4
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/ef24376c-27df-4ac7-ab96-83f27e267370/net/uplink0-mv/dae7e697-fc01-4d91-9214-e8585d0170e4
        ifindex: 24
        kind: macvlan
        linkmode: 0
        mac: da:88:67:77:e9:14
        master: null
        mtu: 1500
        name: upli1fa6-57a8f7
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
        identity: tag:macvlan-47cdc9e9/ef24376c-27df-4ac7-ab96-83f27e267370/net/uplink0-mv/dae7e697-fc01-4d91-9214-e8585d0170e4
        link: upli1fa6-57a8f7
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 6a:c0:cf:5b:b7:8f
      interfaceName: net1
      ips:
      - 198.18.1.207/24
    pool: sandbox
    shareID: dae7e697-fc01-4d91-9214-e8585d0170e4
  reservedFor:
  - name: stable
    resource: pods
    uid: 1d30b007-16b6-4d1c-8a16-5adbec15db1c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T11:01:39Z'
  generateName: target-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"29ac8de1-9719-4442-ad62-61a2848320a1"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: target-nic-1cd6e
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: target
    uid: 7af15b74-2eda-4ce3-8401-68345fc7bd6a
  resourceVersion: '1200'
  uid: 086e52d3-6bfd-451a-9e13-9efe89b916cb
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
            ipamClaim:
              name: web.lan
            podIfName: net1
        source: FromClass
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 29ac8de1-9719-4442-ad62-61a2848320a1
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T11:01:40Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T11:01:40Z'
      message: attached to pod default/target
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      addresses:
        addresses:
        - 198.18.4.77/24
        - 2001:db8:4:0:6916:8a8d:c939:623/64
        detect_conflicts: false
        gateways: []
        mac: null
        needs_link: false
        routes: []
        shared: true
        state:
          pool: guests
          reservation: default.web.lan.5f94717a2fa5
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
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: net1
          ips:
          - 198.18.4.77/24
          - 2001:db8:4:0:6916:8a8d:c939:623/64
          mac: de:79:93:0e:4d:ed
          state:
            name: upli3be1-d94cb9
            tag: macvlan-47cdc9e9/086e52d3-6bfd-451a-9e13-9efe89b916cb/net/uplink0-mv/29ac8de1-9719-4442-ad62-61a2848320a1
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-tgxt6id9/netns/cni-6fd77ff9-96a2-4888-bbb9-33333a44fb62
        netnsCookie: 7:4026533863
        podName: target
        podNamespace: default
        podUID: 7af15b74-2eda-4ce3-8401-68345fc7bd6a
        sandbox: 3b67adb86a6c4604bebce4584cda26bd
      config:
        addressFrom:
          pool: guests
        ipamClaim:
          name: web.lan
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli3be1-d94cb9
        tag: macvlan-47cdc9e9/086e52d3-6bfd-451a-9e13-9efe89b916cb/net/uplink0-mv/29ac8de1-9719-4442-ad62-61a2848320a1
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli3be1-d94cb9
        tag: macvlan-47cdc9e9/086e52d3-6bfd-451a-9e13-9efe89b916cb/net/uplink0-mv/29ac8de1-9719-4442-ad62-61a2848320a1
      pluginVersion: 0.1.2
      pool: all
      selectedByName: true
      shareID: 29ac8de1-9719-4442-ad62-61a2848320a1
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/086e52d3-6bfd-451a-9e13-9efe89b916cb/net/uplink0-mv/29ac8de1-9719-4442-ad62-61a2848320a1
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/086e52d3-6bfd-451a-9e13-9efe89b916cb/net/uplink0-mv/29ac8de1-9719-4442-ad62-61a2848320a1
        ifindex: 31
        kind: macvlan
        linkmode: 0
        mac: de:79:93:0e:4d:ed
        master: null
        mtu: 1500
        name: upli3be1-d94cb9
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
        identity: tag:macvlan-47cdc9e9/086e52d3-6bfd-451a-9e13-9efe89b916cb/net/uplink0-mv/29ac8de1-9719-4442-ad62-61a2848320a1
        link: upli3be1-d94cb9
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: de:79:93:0e:4d:ed
      interfaceName: net1
      ips:
      - 198.18.4.77/24
      - 2001:db8:4:0:6916:8a8d:c939:623/64
    pool: sandbox
    shareID: 29ac8de1-9719-4442-ad62-61a2848320a1
  reservedFor:
  - name: target
    resource: pods
    uid: 7af15b74-2eda-4ce3-8401-68345fc7bd6a
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    dragoman.dev/network: lan
    dragoman.dev/selector: app=db
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: lan
  namespace: default
  resourceVersion: '1046'
  uid: 7095f16a-788c-4f36-a626-dc8ee2249044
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
  - 198.18.2.172
  conditions:
    ready: true
    serving: false
    terminating: false
  nodeName: sandbox
  targetRef:
    kind: Pod
    name: multus
    namespace: default
    uid: 9e4d5b79-2669-4787-958b-47c08de79730
kind: EndpointSlice
metadata:
  creationTimestamp: '2026-12-30T11:01:39Z'
  generation: 1
  labels:
    endpointslice.kubernetes.io/managed-by: endpoints.dragoman.dev
    kubernetes.io/service-name: lan
    service.kubernetes.io/headless: ''
  name: lan-d5f97d8e-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Service
    name: lan
    uid: 7095f16a-788c-4f36-a626-dc8ee2249044
  resourceVersion: '1177'
  uid: 7b58a32e-03d4-4029-89e3-3668b71ea2be
ports: []
---
apiVersion: k8s.cni.cncf.io/v1alpha1
kind: IPAMClaim
metadata:
  creationTimestamp: '2026-12-30T11:01:39Z'
  generation: 1
  name: web.lan
  namespace: default
  ownerReferences:
  - apiVersion: kubevirt.io/v1
    controller: true
    kind: VirtualMachine
    name: web
    uid: VirtualMachine
  resourceVersion: '1183'
  uid: a75eeec6-c10c-4f1c-83de-2c7ddd7f85a9
spec:
  interface: net1
  network: guests
status:
  ips:
  - 198.18.4.77/24
  - 2001:db8:4:0:6916:8a8d:c939:623/64
  ownerPod:
    name: source
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  annotations:
    dragoman.dev/origin: network default/lan
    multus.dragoman.dev/definition: default/lan
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  labels:
    multus.dragoman.dev/driver: net.dragoman.dev
  name: default-lan-ffe960de9f
  resourceVersion: '1178'
  uid: 268a010a-ef91-4248-8d3f-2f538abe30ff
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
  - lastTransitionTime: '2026-12-30T11:01:33Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-30T11:01:33Z'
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
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: guests
  resourceVersion: '1196'
  uid: 59bca79d-155e-4225-b7d1-701d268f55fa
spec:
  ranges:
  - cidr: 198.18.4.0/24
  - cidr: 2001:db8:4::/64
status:
  conditions:
  - lastTransitionTime: '2026-12-30T11:01:33Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-30T11:01:33Z'
    message: ''
    reason: Available
    status: 'False'
    type: Low
  free: 253
  observedGeneration: 1
  size: 254
  unclaimed: 253
  used: 1
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: stable
  resourceVersion: '1141'
  uid: 2d4c6298-3800-4008-bab8-ac39f6bbdabf
spec:
  network: blue
  ranges:
  - cidr: 198.18.1.0/24
    start: 198.18.1.10
  stable: true
status:
  conditions:
  - lastTransitionTime: '2026-12-30T11:01:33Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-30T11:01:33Z'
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
  creationTimestamp: '2026-12-30T11:01:32Z'
  generation: 1
  name: storage
  resourceVersion: '1142'
  uid: 08752016-5880-4f4a-8d02-40c4448f722e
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
  - lastTransitionTime: '2026-12-30T11:01:33Z'
    message: ''
    reason: Valid
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-30T11:01:33Z'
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
  creationTimestamp: '2026-12-30T11:01:35Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 2
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.stable.624c93b68244
  resourceVersion: '1110'
  uid: db0fb9ab-6ecd-4128-8738-0ea94c623316
spec:
  addresses:
  - 198.18.1.207@blue
  device: net/0
  lease: e9e64356def1e5ced83e766b54eebfe8
  mac: 6a:c0:cf:5b:b7:8f
  namespace: default
  nodeName: sandbox
  nonce: a78e75dca33c461b
  owner:
    kind: ResourceClaim
    name: stable
  podName: stable
  podUID: 1d30b007-16b6-4d1c-8a16-5adbec15db1c
  pool: stable
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressReservation
metadata:
  creationTimestamp: '2026-12-30T11:01:39Z'
  finalizers:
  - dragoman.dev/address-in-use
  generation: 3
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/second-holder: de15642875c4d34bf62a5b7cb697fcf1
  name: default.web.lan.5f94717a2fa5
  resourceVersion: '1195'
  uid: b4dce15a-b599-4307-9de6-7cb2ae509ca6
spec:
  addresses:
  - 198.18.4.77
  - 2001:db8:4:0:6916:8a8d:c939:623
  device: VirtualMachineInstance web
  instance: VirtualMachineInstance
  lease: 2f60e1912a5eb758b68330f7b333179a
  mac: 36:cd:a1:d9:37:fc
  namespace: default
  nodeName: sandbox
  nonce: b158c1e361ef847c
  owner:
    kind: IPAMClaim
    name: web.lan
    uid: a75eeec6-c10c-4f1c-83de-2c7ddd7f85a9
  podName: source
  podUID: 23a185d7-3947-4591-8bf8-367f37fc18e0
  pool: guests
  second:
    instance: VirtualMachineInstance
    lease: f21d21ecd86546a0054be3e8693465fd
    nodeName: sandbox
    podName: target
    podUID: 7af15b74-2eda-4ce3-8401-68345fc7bd6a
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2026-12-30T11:01:35Z'
  generation: 1
  labels:
    dragoman.dev/holder: 38b932c5d2762f4d5d2a30196de13115.named
    dragoman.dev/segment: 5b7714e1d96ce0b944fb99c9398282ba
  name: 198.18.1.207-32.blue
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.stable.624c93b68244
    uid: db0fb9ab-6ecd-4128-8738-0ea94c623316
  resourceVersion: '1109'
  uid: 741ccc12-200f-4962-9379-b35677422eb6
spec:
  cidr: 198.18.1.207/32@blue
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2026-12-30T11:01:38Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.18.2.0-24
  name: 198.18.2.172-31
  resourceVersion: '1158'
  uid: c869c488-da18-43d6-bf49-91e9cccfa228
spec:
  cidr: 198.18.2.172/31
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2026-12-30T11:01:39Z'
  generation: 1
  labels:
    dragoman.dev/holder: c1edb3ea3f4a90dcd4db845c1896c0bf
    dragoman.dev/segment: 198.18.4.0-24
  name: 198.18.4.77-32
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.5f94717a2fa5
    uid: b4dce15a-b599-4307-9de6-7cb2ae509ca6
  resourceVersion: '1180'
  uid: 7d742e7e-a266-4383-9e22-9534d7d3e735
spec:
  cidr: 198.18.4.77/32
  nodeName: ''
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2026-12-30T11:01:34Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
    dragoman.dev/segment: 198.51.100.0-24
  name: 198.51.100.6-32
  resourceVersion: '1104'
  uid: d8b229b0-fe7d-4d05-8101-57b63467faaf
spec:
  cidr: 198.51.100.6/32
  nodeName: sandbox
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressBlock
metadata:
  creationTimestamp: '2026-12-30T11:01:39Z'
  generation: 1
  labels:
    dragoman.dev/holder: c1edb3ea3f4a90dcd4db845c1896c0bf
    dragoman.dev/segment: 2001.0db8.0004.0000.6916.8a8d.c939.0600-120
  name: 2001.0db8.0004.0000.6916.8a8d.c939.0623-128
  ownerReferences:
  - apiVersion: dragoman.dev/v1alpha1
    kind: AddressReservation
    name: default.web.lan.5f94717a2fa5
    uid: b4dce15a-b599-4307-9de6-7cb2ae509ca6
  resourceVersion: '1181'
  uid: 305f8880-f70c-498e-9005-1d88acab2b76
spec:
  cidr: 2001:db8:4:0:6916:8a8d:c939:623/128
  nodeName: ''
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: IPPool
metadata:
  creationTimestamp: '2026-12-30T11:01:38Z'
  generation: 1
  name: 198.18.2.0-24
  namespace: kube-system
  resourceVersion: '1159'
  uid: 76ecb3ec-8fa4-4a38-86e9-555cc537b4c1
spec:
  allocations:
    '172':
      id: dragoman/net.dragoman.dev/sandbox
      podref: ''
  range: 198.18.2.0/24
---
apiVersion: whereabouts.cni.cncf.io/v1alpha1
kind: OverlappingRangeIPReservation
metadata:
  annotations:
    dragoman.dev/address: 198.18.2.172
  creationTimestamp: '2026-12-30T11:01:38Z'
  generation: 1
  labels:
    dragoman.dev/holder: de15642875c4d34bf62a5b7cb697fcf1
  name: 198.18.2.172
  namespace: kube-system
  resourceVersion: '1160'
  uid: 5d2c93ae-b275-49ca-8987-37ac2a1e5463
spec:
  containerid: dragoman/net.dragoman.dev/sandbox
  podref: ''
